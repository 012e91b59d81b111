//! The engine gives the same traces after a change that was not meant to change them. Scenarios say what is right for one
//! rule at a time; this notices when a trace moves where rules meet, on thousands of runs that nobody wrote by hand.
//!
//! A golden holds a digest for each group of runs. The digests are of data, never of sentences. To see what moved, run the
//! suite before and after the change with `REPLAY=FOLDER`, and compare the two folders.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use callboard_sim::choices::{Nominal, Seeded};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::run::{self, Run};
use callboard_sim::sweep::vocabulary;
use callboard_tests::estates::made;
use callboard_tests::fresh::{assert_golden, save_for_comparison};
use callboard_tests::traces::{line, shipped_scenarios, short_name};
use callboard_tests::{Overlay, drawn};
use callboard_validator::check;

/// The faults that disturb a scenario. They are listed, so that a new verb does not change which one is drawn.
const FAULTS: &[&str] = &[
    "node-power-off",
    "fail",
    "service-kill",
    "service-hang",
    "dll-hang",
    "disk-path-loss",
    "disk-corrupt",
    "ip-conflict",
    "network-cut",
    "witness-loss",
    "dns-loss",
    "ad-loss",
];

/// Runs as text, by group.
#[derive(Default)]
struct Traces(BTreeMap<String, String>);

impl Traces {
    fn add(&mut self, group: &str, estate: &Estate, run: &Run) {
        let text = self.0.entry(group.to_owned()).or_default();
        text.extend(run.trace.iter().map(|record| line(estate, record) + "\n"));
        let outages: Vec<_> =
            run.outages.iter().map(|outage| (outage.from.0, outage.to.map(|to| to.0))).collect();
        let held: Vec<_> =
            run.judgements.iter().map(|judgement| (judgement.held, judgement.at.map(|at| at.0))).collect();
        let assumptions: BTreeSet<_> = run.assumptions.iter().map(|assumption| assumption.name()).collect();
        writeln!(text, "{outages:?} {held:?} {assumptions:?}\n").unwrap();
    }

    fn assert_golden(&self, name: &str) {
        let mut digests = String::new();
        for (group, text) in &self.0 {
            save_for_comparison(name, group, text);
            let digest =
                text.bytes().fold(0_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
            writeln!(digests, "{digest:08x} {:6} lines  {group}", text.lines().count()).unwrap();
        }
        assert_golden(name, &digests);
    }
}

#[test(thorough)]
fn drawn_clusters_run_as_their_golden() {
    let mut traces = Traces::default();
    for seed in 0..1_200 {
        let made = made(&drawn::bytes(seed, 400));
        let files = [("estate.toml", made.estate()), ("s.toml", made.scenario())];
        let files = Overlay(files.map(|(name, text)| (name.to_owned(), text.into())).into());
        let Some(check::LoadedScenario { scenario, .. }) = check::scenario(&files, "s.toml").1 else {
            continue;
        };
        let group = format!("seeds from {:04}", seed / 50 * 50);
        traces.add(&group, &scenario.estate, &run::run(&scenario, &mut Seeded::new(seed)));
    }
    traces.assert_golden("replay-drawn");
}

/// Each shipped scenario is disturbed, just when something happens in it, by a fault or by one of its own lines.
#[test(thorough)]
fn disturbed_scenarios_run_as_their_golden() {
    let mut traces = Traces::default();
    for name in shipped_scenarios() {
        let Some(check::LoadedScenario { scenario, .. }) = check::scenario(&Overlay::default(), &name).1
        else {
            continue;
        };
        let mut moments: Vec<SimTime> = run::run(&scenario, &mut Nominal)
            .trace
            .iter()
            .map(|record| record.at)
            .chain([SimTime::START])
            .collect();
        moments.dedup();
        let faults = |verbs: &[&str]| {
            let mut all = vocabulary::faults(&scenario.estate, &FaultClass::ALL_WITH_SITES).unwrap();
            all.retain(|action| verbs.contains(&action.verb().info().name));
            all
        };
        let own = scenario
            .script
            .iter()
            .map(|step| step.action.clone())
            .filter(|action| action.verb().info().name != "set")
            .collect();
        let kinds = [faults(FAULTS), faults(&["node-power-off", "network-cut"]), own];
        let genes = drawn::bytes(name.len() as u64, 36);
        for (genes, actions) in
            genes.chunks(3).zip(kinds.iter().cycle()).filter(|(_, actions)| !actions.is_empty())
        {
            let at = moments[usize::from(genes[0]) % moments.len()] + Millis(u64::from(genes[1] % 2) * 100);
            let mut script = scenario.script.clone();
            script.push(ScriptStep { at, action: actions[usize::from(genes[2]) % actions.len()].clone() });
            script.sort_by_key(|step| step.at);
            traces.add(
                short_name(&name),
                &scenario.estate,
                &run::run(&Scenario { script, ..scenario.clone() }, &mut Nominal),
            );
        }
    }
    traces.assert_golden("replay-disturbed");
}

#[test]
fn each_listed_fault_exists() {
    let path = "scenarios/ssis/failover/s02-different-group-failover.toml";
    let estate = check::scenario(&Overlay::default(), path).1.unwrap().scenario.estate;
    let faults = vocabulary::faults(&estate, &FaultClass::ALL_WITH_SITES).unwrap();
    for name in FAULTS {
        assert!(faults.iter().any(|fault| fault.verb().info().name == *name), "{name}");
    }
}
