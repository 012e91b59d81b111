//! What becomes of packages in a life: what the engine says when it plays each of them, and what can be told beforehand.

use std::collections::BTreeSet;

use callboard_sim::choices::Nominal;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::rates::PackageRuns;
use callboard_sim::model::scenario::{Action, Scenario, ScriptStep, ServiceTarget, StartKind};
use callboard_sim::model::time::{Millis, SimTime, Timing};
use callboard_sim::model::verb::Verb;
use callboard_sim::record::{Object, Record, RecordKind};
use callboard_sim::run::run;
use callboard_sim::sample::sampled_estate::SampledEstate;
use callboard_sim::sample::simulated_run::RunSimulator;
use callboard_sim::sample::watch::Availability;
use callboard_tests::{Overlay, Said, callboard_on, workspace};
use callboard_validator::check;

fn text_of(name: &str) -> String {
    std::fs::read_to_string(workspace().join(name)).unwrap()
}

fn estate(name: &str, rates: &str) -> Estate {
    let file = format!("{}/with-rates.toml", name.rsplit_once('/').unwrap().0);
    let files = Overlay([(file.clone(), format!("{}\n{rates}", text_of(name)).into_bytes())].into());
    let report = check::estate(&files, &file);
    *report.estate.unwrap_or_else(|| panic!("{name}: {:?}", report.findings))
}

/// What nature did in a life, as lines of a script.
fn script_of(trace: &[Record]) -> Vec<ScriptStep> {
    let action = |verb: Verb, object: Object| match (verb, object) {
        (Verb::NodePowerOff, Object::Node(node)) => Action::NodePowerOff(node),
        (Verb::NodeStart, Object::Node(node)) => Action::NodeStart { node, how: StartKind::Normal },
        (Verb::ServiceKill, Object::Resource(resource)) => {
            Action::ServiceKill(ServiceTarget::Resource(resource))
        }
        (Verb::ServiceKill, Object::Service(service)) => Action::ServiceKill(ServiceTarget::Service(service)),
        other => panic!("{other:?} is none of the failures that were stated"),
    };
    let line = |record: &Record| match record.what {
        RecordKind::Injected { verb, object } => {
            Some(ScriptStep { at: record.at, action: action(verb, object) })
        }
        _ => None,
    };
    trace.iter().filter_map(line).collect()
}

/// Every start of a package whose schedule is fixed, as lines of a script: any start tells all of them.
fn starts(runs: &PackageRuns, trace: &[Record], horizon: SimTime) -> Vec<ScriptStep> {
    let (Timing::Fixed(every), Timing::Fixed(lasts)) = (runs.every, runs.lasts) else {
        panic!("the schedule is fixed")
    };
    let start = trace.iter().find_map(|record| match record.what {
        RecordKind::PackageLost { package, since } if package == runs.package => Some(since),
        RecordKind::Refused { verb: Verb::PackageRun, object: Object::Package(package) }
            if package == runs.package =>
        {
            Some(record.at)
        }
        _ => None,
    });
    let first = start.expect("something was lost").0 % every.0;
    let action = Action::PackageRun { service: runs.service, package: runs.package, lasts };
    (0..)
        .map(|number| SimTime(first + number * every.0))
        .skip_while(|at| *at == SimTime::START)
        .take_while(|at| *at <= horizon)
        .map(|at| ScriptStep { at, action: action.clone() })
        .collect()
}

/// Lost runs with their starts and ends, and runs without a service.
fn fates(trace: &[Record], runs: &PackageRuns) -> (Vec<(SimTime, SimTime)>, usize) {
    let lost = trace.iter().filter_map(|record| match record.what {
        RecordKind::PackageLost { package, since } if package == runs.package => Some((since, record.at)),
        _ => None,
    });
    let refused = trace.iter().filter(|record| {
        matches!(record.what, RecordKind::Refused { verb: Verb::PackageRun, object: Object::Package(package) }
            if package == runs.package)
    });
    (lost.collect(), refused.count())
}

const RATES: &str = "
[rates]
mttf = \"200h\"
mttr = \"5h\"
[[rates.failure]]
do = \"service-kill\"
target = \"SSIS\"
mttf = \"100h\"
[[rates.package-run]]
target = \"SSIS\"
package = \"Short\"
every = \"30min\"
lasts = \"7min\"
[[rates.package-run]]
target = \"SSIS\"
package = \"Long\"
every = \"4h\"
lasts = \"9h\"
[[rates.package-run]]
target = \"MsDtsServer130\"
node = \"N1\"
package = \"Fixed\"
every = \"3h\"
lasts = \"1h\"
";

#[test(thorough)]
fn packages_have_the_fate_that_the_engine_gives_them_when_it_plays_each() {
    for name in ["ssis-same-role", "k2a", "ssis-own-role"] {
        let estate = estate(&format!("scenarios/estates/{name}.toml"), RATES);
        let study = SampledEstate::of(&estate, Availability::Quorum, Millis::hours(24 * 120)).unwrap();
        let mut without_service = 0;
        for life in 0..3 {
            // When in their period heartbeats are sent is drawn in a life, and here it is not: with this seed no package
            // starts in the second in which that matters.
            let (tally, trace, _) = RunSimulator::of(&study).simulate_with_trace(4, life);
            let horizon = study.scenario.horizon;
            let mut script = script_of(&trace);
            for runs in &estate.rates.package_runs {
                script.extend(starts(runs, &trace, horizon));
            }
            script.sort_by_key(|line| line.at);
            let played = Scenario { script, horizon, ..Scenario::without_script(estate.clone()) };
            let played = run(&played, &mut Nominal);
            for (runs, work) in estate.rates.package_runs.iter().zip(&tally.work) {
                let package = &estate.packages[runs.package];
                let (lost, refused) = fates(&trace, runs);
                let (lost_there, refused_there) = fates(&played.trace, runs);
                let other = lost.iter().zip(&lost_there).find(|(here, there)| here != there);
                assert_eq!(other, None, "{name} {life} {package}");
                let counts = (lost_there.len(), refused_there);
                assert_eq!((lost.len(), refused), counts, "{name} {life} {package}");
                assert!(!lost.is_empty(), "{name} {life} {package}");
                without_service += refused;
                let time: u64 = lost.iter().map(|(since, at)| at.since(*since).0).sum();
                let counted = (work.lost, work.lost_time, work.refused);
                assert_eq!(counted, (lost.len() as u64, time, refused as u64), "{name} {life} {package}");
            }
        }
        assert!(without_service > 10, "{name}: {without_service}");
    }
}

/// Remembered courses change nothing for packages either, and packages change no life.
#[test(thorough)]
fn packages_change_no_life_and_what_is_remembered_changes_no_package() {
    let bare = RATES.split_once("[[rates.package-run]]").unwrap().0;
    for name in ["ssis-same-role", "k2a", "ssis-own-role"] {
        let path = format!("scenarios/estates/{name}.toml");
        let (with, without) = (estate(&path, RATES), estate(&path, bare));
        let study = |estate: &Estate| {
            SampledEstate::of(estate, Availability::Quorum, Millis::hours(24 * 2000)).unwrap()
        };
        let (with, without) = (study(&with), study(&without));
        let (mut remembered, mut played) = (RunSimulator::of(&with), RunSimulator::uncached(&with));
        let mut idle = RunSimulator::of(&without);
        for life in 0..3 {
            let mut seen = remembered.simulate(9, life);
            assert_eq!(seen, played.simulate(9, life), "{name}, life {life}");
            assert!(seen.work.iter().all(|work| work.lost > 10), "{:?}", seen.work);
            seen.work.clear();
            assert_eq!(seen, idle.simulate(9, life), "{name}, life {life}");
        }
    }
}

const PAIR: &str = "
windows-server = \"2019\"
sql-server = \"2016\"
[[node]]
name = \"N1\"
[[node.service]]
name = \"MsDtsServer130\"
start-type = \"Manual\"
[[node]]
name = \"N2\"
[[node.service]]
name = \"MsDtsServer130\"
start-type = \"Manual\"
[[group]]
name = \"G\"
owner-node = \"N1\"
[[resource]]
name = \"SSIS\"
type = \"Generic Service\"
group = \"G\"
service-name = \"MsDtsServer130\"
restart-threshold = 1000000
";

fn sampled(rates: &str, more: &[&str]) -> Said {
    let files = Overlay([("it.toml".to_owned(), format!("{PAIR}{rates}").into_bytes())].into());
    callboard_on(files, &[&["sample", "it.toml", "--of", "SSIS"], more].concat())
}

/// A process that ends once in a hundred hours, by itself; packages that start at random moments. What ends with it on
/// average is the mean of the shorter of a package's length and the time since the process started, over the time from start
/// to start.
#[test(thorough)]
fn as_much_is_lost_as_a_memoryless_service_loses() {
    let rates = "[[rates.failure]]
do = \"service-kill\"
target = \"SSIS\"
mttf = \"100h\"
[[rates.package-run]]
target = \"SSIS\"
package = \"P\"
every = { exponential = \"2h\" }
lasts = \"50h\"
";
    let said = sampled(rates, &["--runs", "400", "--years", "2", "--confidence", "99.9", "--format", "json"]);
    assert_eq!(said.code, 0, "{}", said.err);
    let sample: serde_json::Value = serde_json::from_str(&said.out).unwrap();
    let package = &sample["packages"][0];
    let kills = 24.0 * 365.0 / 100.0;
    let lost = kills * 100.0 * (1.0 - f64::exp(-0.5)) / 2.0;
    let end = |name: &str| package["lost_per_year"][name].as_f64().unwrap();
    assert!(end("low") < lost && lost < end("high"), "{lost}: {package}");
    assert!(end("high") - end("low") < 0.05 * lost, "{package}");
    let started =
        package["started_per_year"].as_f64().unwrap() + package["refused_per_year"].as_f64().unwrap();
    assert!((started / (24.0 * 365.0 / 2.0) - 1.0).abs() < 0.01, "{package}");
    // Of those that are lost the work is the mean age of what runs.
    let age = lost_age(100.0, 50.0) / (100.0 * (1.0 - f64::exp(-0.5)));
    let found = package["lost_ms_per_year"].as_f64().unwrap() / end("mean") / 3.6e6;
    assert!((found / age - 1.0).abs() < 0.02, "{found} h, expected {age} h");
}

/// The mean of half the square of the shorter of a memoryless time and a fixed one.
fn lost_age(mean: f64, most: f64) -> f64 {
    let (steps, mut sum) = (100_000, 0.0);
    for step in 0..steps {
        let age = most * (f64::from(step) + 0.5) / f64::from(steps);
        sum += age * f64::exp(-age / mean) * most / f64::from(steps);
    }
    sum
}

const BUSY: &str = "[rates]
mttf = \"300h\"
mttr = \"3h\"
[[rates.package-run]]
target = \"SSIS\"
package = \"P\"
every = { uniform = [\"10min\", \"1h\"] }
lasts = { exponential = \"20min\" }
";

/// Two packages with one schedule are two packages, and two lives are two lives.
#[test(thorough)]
fn every_package_of_every_life_starts_at_its_own_moments() {
    let package = BUSY.split_once("[[rates").unwrap().1;
    let rates = format!("{BUSY}[[rates{package}");
    let started = |life: &str| {
        let said = sampled(&rates, &["--years", "1", "--run", life, "--format", "json"]);
        let json: serde_json::Value = serde_json::from_str(&said.out).unwrap();
        let count = |package: usize, what: &str| json["packages"][package][what].as_u64().unwrap();
        [0, 1].map(|package| count(package, "started") + count(package, "refused"))
    };
    let all: BTreeSet<u64> = ["0", "1", "2"].iter().flat_map(|life| started(life)).collect();
    assert_eq!(all.len(), 6, "{all:?}");
}

#[test(thorough)]
fn shards_lose_together_what_one_process_loses() {
    let arguments = ["--runs", "31", "--years", "1", "--seed", "4"];
    let whole = sampled(BUSY, &[&arguments[..], &["-v"]].concat());
    assert!(
        whole.out.contains("  P through SSIS: ") && whole.out.contains("\n    aborted: "),
        "{}",
        whole.out
    );
    let mut files = Overlay::default();
    for shard in ["0/3", "1/3", "2/3"] {
        let line = sampled(BUSY, &[&arguments[..], &["--shard", shard]].concat());
        files.0.insert(shard.replace('/', "-"), line.out.into_bytes());
    }
    let merged = callboard_on(files, &["merge", "0-3", "1-3", "2-3", "-v"]);
    assert_eq!((merged.code, merged.out), (0, whole.out), "{}", merged.err);
}

#[test(thorough)]
fn one_life_tells_what_it_lost() {
    let arguments = ["--run", "2", "--years", "1", "-v"];
    let said = sampled(BUSY, &arguments);
    let told = said.out.matches("package P interrupted: ").count();
    let last = said.out.lines().last().unwrap();
    assert!(told > 3 && last.contains(&format!(" {told} aborted after ")), "{told}: {last}");
    let json: serde_json::Value =
        serde_json::from_str(&sampled(BUSY, &[&arguments[..], &["--format", "json"]].concat()).out).unwrap();
    assert_eq!(json["packages"][0]["lost"], told);
    let times: Vec<u64> =
        json["trace"].as_array().unwrap().iter().map(|record| record["t_ms"].as_u64().unwrap()).collect();
    assert!(times.is_sorted());
}

#[test]
fn schedules_that_make_no_sense_are_refused_where_they_stand() {
    let run = |target: &str, more: &str| {
        format!(
            "[rates]\nmttf = 100\nmttr = 1\n[[rates.package-run]]\ntarget = \"{target}\"\npackage = \"P\"\n{more}"
        )
    };
    for (rates, says) in [
        (run("SSIS", "every = \"1h\"\n"), "needs `lasts`"),
        (run("SSIS", "lasts = \"1h\"\n"), "needs `every`"),
        (run("SSIS", "every = \"1ms\"\nlasts = \"1h\"\n"), "not a valid duration for `every`"),
        (run("SSIS", "every = \"1h\"\nlasts = \"31d\"\n"), "not a valid duration for `lasts`"),
        (
            run("SSIS", "every = { uniform = [\"0s\", \"2h\"] }\nlasts = \"1h\"\n"),
            "not a valid duration for `every`",
        ),
        (run("SSIX", "every = \"1h\"\nlasts = \"1h\"\n"), "did you mean `SSIS`?"),
        (run("SSIS", "every = \"1h\"\nlast = \"1h\"\n"), "did you mean `lasts`?"),
        (
            "[rates]\nmttf = 100\nmttr = 1\n[[rates.package-run]]\ntarget = \"SSIS\"\nevery = 1\nlasts = 1\n"
                .to_owned(),
            "`package`",
        ),
    ] {
        let said = sampled(&rates, &["--runs", "2"]);
        assert_eq!(said.code, 2, "{rates}{}", said.out);
        assert!(said.err.contains(says), "{rates}{}", said.err);
    }
    assert_eq!(sampled(&run("SSIS", "every = 1\nlasts = \"10min\"\n"), &["--runs", "2"]).code, 0);
}
