//! `callboard sweep` as a user sees it.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use callboard::disk::DiskFiles;
use callboard::io::Io;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::sweep::vocabulary;
use callboard_tests::json::parse_output;
use callboard_tests::schemas::Schema;
use callboard_tests::{Overlay, Said, callboard, callboard_on, workspace};
use callboard_validator::check;
use serde_json::Value;

/// K2 with promises.
fn k2(promises: &str) -> Overlay {
    let k2 = std::fs::read_to_string(workspace().join("scenarios/estates/ssis-same-role.toml")).unwrap();
    Overlay([("scenarios/estates/promising.toml".to_owned(), format!("{k2}{promises}").into_bytes())].into())
}

const K2: &str = "scenarios/estates/promising.toml";
const MSDB: &str =
    "[[promise]]\nclient = \"C1\"\ncan = \"list-msdb\"\nresource = \"SSIS\"\nis = \"as-intended\"\n";

fn promise(within: &str, after: &str) -> String {
    format!("{MSDB}within = \"{within}\"\nafter = \"{after}\"\n")
}

fn sweep(files: Overlay, more: &[&str]) -> Said {
    callboard_on(files, &[&["sweep", K2], more].concat())
}

/// S01 reckons that SSIS is back 46.6 s after the loss of its node.
#[test(thorough)]
fn a_promise_is_held_or_broken_to_the_millisecond() {
    for (within, code, held) in [("46.6s", 0, true), ("46.599s", 1, false)] {
        let said = sweep(k2(&promise(within, "any-one-loss")), &["--format", "json", "--only", "nodes"]);
        let found = parse_output(&said);
        assert_eq!((said.code, &found["promises"][0]["held"]), (code, &Value::Bool(held)), "{said:?}");
        assert_eq!((&found["complete"], &found["faults"]), (&Value::Bool(true), &Value::from(1)));
    }
}

#[test(thorough)]
fn a_sweep_obeys_its_schema_and_keeps_the_names_of_its_contract() {
    let files = k2(&format!("{}{}", promise("30s", "any-one-loss"), promise("1h", "any-two-faults")));
    let said = sweep(files, &["--format", "json", "--only", "nodes,services", "--assumptions"]);
    let found = parse_output(&said);
    Schema::of("sweep").assert_valid(&found);
    assert_eq!(found["schema"], "sweep/1");
    for key in ["faults", "states", "complete", "promises", "points_of_failure", "assumptions_that_matter"] {
        assert!(!found[key].is_null(), "{key}");
    }
    assert!(found["promises"][0]["counterexample"]["facts"].as_array().unwrap().len() > 10);
}

/// Judged as the issue does: one fact a line, a time, names of the estate, a rule; and `run` breaks the same promise.
#[test(thorough)]
fn a_counter_example_is_facts_with_rules_and_breaks_the_same_promise_when_it_is_run() {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("counter-example");
    std::fs::create_dir_all(&folder).unwrap();
    let k2 = std::fs::read_to_string(workspace().join("scenarios/estates/ssis-same-role.toml")).unwrap();
    copy(&workspace().join("scenarios/estates/k2"), &folder.join("k2"));
    let promises = format!("{}{}", promise("30s", "any-one-loss"), promise("10min", "any-two-losses"));
    std::fs::write(folder.join("estate.toml"), format!("{k2}{promises}")).unwrap();
    let (estate, found) = (folder.join("estate.toml"), folder.join("found.toml"));
    let (estate, found) = (estate.to_str().unwrap(), found.to_str().unwrap());
    let said = callboard(&[
        "sweep",
        estate,
        "--only",
        "nodes",
        "--counterexample",
        found,
        "--force",
        "--show=promises",
    ]);
    assert_eq!(said.code, 1, "{said:?}");
    let facts: Vec<&str> = said
        .out
        .lines()
        .skip_while(|line| *line != "promises")
        .filter(|line| line.starts_with("    "))
        .collect();
    assert!(facts.len() > 15, "{}", said.out);
    for fact in facts {
        let time = fact.trim().split("  ").next().unwrap();
        assert!(time.ends_with(['s', 'n']) && time.starts_with(|c: char| c.is_ascii_digit()), "{fact}");
        assert!(fact.ends_with(']') && fact.contains(" [") && !fact.contains("[]"), "{fact}");
    }
    let broken: Vec<&str> = said.out.lines().filter_map(|line| line.strip_prefix("  BROKEN ")).collect();
    assert_eq!(broken.len(), 2, "{}", said.out);
    for (promise, file) in broken.iter().zip([found.to_owned(), found.replace(".toml", "-2.toml")]) {
        let run = callboard(&["run", &file]);
        assert_eq!(run.code, 1, "{run:?}");
        assert!(
            run.out.contains(&format!("expects `promise: {promise}`; found: broken at ")),
            "{promise}\n{}",
            run.out
        );
    }
    let again = callboard(&["sweep", estate, "--only", "nodes", "--counterexample", found]);
    assert_eq!(again.code, 2, "nothing is overwritten: {again:?}");
    assert!(again.err.contains("--force"), "{again:?}");
}

fn copy(from: &std::path::Path, to: &std::path::Path) {
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap().flatten() {
        let to = to.join(entry.file_name());
        match entry.file_type().unwrap().is_dir() {
            true => copy(&entry.path(), &to),
            false => drop(std::fs::copy(entry.path(), to).unwrap()),
        }
    }
}

#[test(thorough)]
fn the_words_are_those_of_somebody_who_runs_clusters_and_nothing_is_claimed_beyond_them() {
    let said = sweep(k2(&promise("120s", "any-two-faults")), &["--only", "nodes,resources", "-v"]);
    assert!(!said.out.to_lowercase().contains("prove"), "{}", said.out);
    for part in
        ["outages by fault", "visited in", "complete  yes", "not simulated", "after node-power-off N1"]
    {
        assert!(said.out.contains(part), "{part}\n{}", said.out);
    }
}

#[test(thorough)]
fn what_was_cut_is_not_complete_and_no_promise_is_called_held() {
    let files = || k2(&promise("3h", "any-two-faults"));
    let whole = parse_output(&sweep(files(), &["--format", "json", "--only", "services"]));
    assert_eq!(whole["promises"][0]["held"], true, "{whole}");
    let cut = parse_output(&sweep(files(), &["--format", "json", "--only", "services", "--max-states", "3"]));
    assert_eq!((&cut["complete"], &cut["promises"][0]["held"]), (&Value::Bool(false), &Value::Null));
    assert!(cut["not_visited"][0].as_str().unwrap().contains("beyond the limit"), "{cut}");
    assert!(cut["states"].as_u64().unwrap() <= 4 && cut["memory_bytes"].as_u64().unwrap() > 0, "{cut}");
}

#[test(thorough)]
fn a_promise_is_only_as_good_as_what_was_tried() {
    let told = |after: &str, more: &[&str]| {
        let found = parse_output(&sweep(k2(&promise("1h", after)), &[&["--format", "json"], more].concat()));
        (found["promises"][0]["held"].clone(), found["promises"][0]["tried"].clone())
    };
    let not_held = |tried: u64| (Value::Null, Value::from(tried));
    assert_eq!(told("any-one-loss", &["--only", "witness"]), not_held(0));
    assert_eq!(told("any-two-faults", &["--only", "witness", "--faults", "1"]), not_held(1));
    assert_eq!(
        told("any-faults", &["--only", "witness", "--faults", "1"]),
        (Value::Bool(true), Value::from(1))
    );
}

#[test(thorough)]
fn the_number_of_threads_changes_no_byte() {
    let said = |threads| {
        let files = k2(&promise("60s", "any-two-faults"));
        sweep(files, &["--format", "json", "--only", "nodes,services,witness", "--threads", threads])
    };
    assert_eq!(said("1"), said("3"));
}

#[test]
fn an_interruption_leaves_what_was_found_so_far() {
    std::env::set_current_dir(workspace()).unwrap();
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let stop = Arc::new(AtomicBool::new(true));
    let mut io = Io { files: Box::new(DiskFiles), stop, ..Io::captured(&mut out, &mut err) };
    let arguments = ["callboard", "sweep", "scenarios/estates/ssis-same-role.toml", "--format", "json"];
    let code = callboard::run(arguments.map(Into::into), &mut io).code();
    drop(io);
    let found: Value = serde_json::from_slice(&out).unwrap();
    assert_eq!((code, &found["complete"]), (0, &Value::Bool(false)), "{found}");
    assert!(found["not_visited"].to_string().contains("after the interruption"), "{found}");
}

/// Nodes and a group that any of them may run.
fn spooler(nodes: usize, more: &str) -> String {
    let nodes: String = (1..=nodes).map(|node| format!("[[node]]\nname = \"N{node}\"\n")).collect();
    format!(
        "windows-server = \"2019\"\n{nodes}[[group]]\nname = \"A\"\nowner-node = \"N1\"\n[[resource]]\nname = \"a\"\ntype = \"Print Spooler\"\ngroup = \"A\"\n{more}"
    )
}

fn plain(text: &str, more: &[&str]) -> Said {
    let files = Overlay([("e.toml".to_owned(), text.as_bytes().to_vec())].into());
    callboard_on(files, &[&["sweep", "e.toml"], more].concat())
}

/// Of four nodes three vote. One after the other any two may go; two voters at once leave one vote of three.
#[test(thorough)]
fn two_losses_at_once_are_worse_than_one_after_the_other() {
    let estate = spooler(4, "[[promise]]\ngroup = \"A\"\nis = \"Online\"\nafter = \"any-two-losses\"\n");
    let held = |mode: &str| {
        let found = parse_output(&plain(&estate, &["--format", "json", "--only", "nodes", "--mode", mode]));
        assert_eq!(found["complete"], true, "{found}");
        found["promises"][0]["held"].clone()
    };
    assert_eq!([held("settled"), held("stormy"), held("both")], [true, false, false].map(Value::Bool));
}

fn run_beside(estate: &str, scenario: &str) -> Said {
    let files = [("e.toml", estate), ("counter-example.toml", scenario)];
    let files = Overlay(files.map(|(name, text)| (name.to_owned(), text.as_bytes().to_vec())).into());
    callboard_on(files, &["run", "counter-example.toml"])
}

/// Detection takes 20.0 s and the regroup 0.6 s; by the textbook the group then comes online on N2 at once. Chance may
/// send it to N3, where the resource may not run at first go, or let it take the longest time that is stated.
#[test(thorough)]
fn chance_takes_every_course_and_a_counter_example_tells_which() {
    let promise =
        "[[promise]]\ngroup = \"A\"\nis = \"Online\"\nwithin = \"26.1s\"\nafter = \"any-one-loss\"\n";
    let slow = spooler(3, &format!("online-time = {{ uniform = [\"2s\", \"9s\"] }}\n{promise}"));
    let elsewhere = spooler(
        3,
        &format!(
            "online-time = \"2s\"\n[[resource]]\nname = \"b\"\ntype = \"Generic Service\"\nservice-name = \"B\"\ngroup = \"A\"\nonline-time = \"5500ms\"\n{promise}"
        ),
    );
    let service = |estate: &str, node: &str| {
        let name = format!("name = \"{node}\"\n");
        estate.replacen(&name, &format!("{name}[[node.service]]\nname = \"B\"\nstart-type = \"Manual\"\n"), 1)
    };
    let elsewhere = service(&service(&elsewhere, "N1"), "N2");
    for (estate, choice) in
        [(&slow, "what = \"online-time\"\ntakes = 9000"), (&elsewhere, "what = \"placement\"\ntakes = 1")]
    {
        let textbook = parse_output(&plain(estate, &["--format", "json", "--only", "nodes", "--textbook"]));
        assert_eq!(textbook["promises"][0]["held"], true, "{textbook}");
        let every = parse_output(&plain(estate, &["--format", "json", "--only", "nodes"]));
        let scenario = every["promises"][0]["counterexample"]["scenario"].as_str().unwrap();
        assert!(scenario.contains(choice), "{scenario}");
        let said = run_beside(estate, scenario);
        assert!(said.code == 1 && said.out.contains("expects `promise: "), "{said:?}");
        let (without, _) = scenario.split_once("\n[[choice]]").unwrap();
        let (_, expect) = scenario.split_once("\n[expect]").unwrap();
        let said = run_beside(estate, &format!("{without}\n[expect]{expect}"));
        assert!(!said.out.contains("expects `promise: "), "{said:?}");
    }
}

/// Detection 5.0 s, regroup 0.6 s, the challenge for the disk of a dead node 6.0 s, the disk itself 10.0 s: 21.6 s.
#[test]
fn an_assumption_that_changes_a_verdict_is_named_and_others_are_not() {
    let files = k2(
        "[[promise]]\nresource = \"Disk S\"\nis = \"Online\"\nwithin = \"22s\"\nafter = \"any-one-loss\"\n",
    );
    let found = parse_output(&sweep(files, &["--format", "json", "--only", "nodes", "--assumptions"]));
    assert_eq!(found["promises"][0]["held"], true, "{found}");
    assert_eq!(found["assumptions_that_matter"], serde_json::json!(["disk-challenge-wait"]), "{found}");
    assert_eq!(found["combinations"]["left_out"], 0);
}

#[test]
fn twins_are_folded_and_said_to_be() {
    let groups: String = (1..=4)
        .map(|group| {
            format!(
                "[[group]]\nname = \"G{group}\"\nowner-node = \"N1\"\npreferred-owners = [\"N1\", \"N2\"]\n[[resource]]\nname = \"r{group}\"\ntype = \"Print Spooler\"\ngroup = \"G{group}\"\n"
            )
        })
        .collect();
    let nodes: String = (1..=5).map(|node| format!("[[node]]\nname = \"N{node}\"\n")).collect();
    let found = parse_output(&plain(
        &format!("windows-server = \"2019\"\n{nodes}{groups}"),
        &["--format", "json", "--only", "nodes,resources"],
    ));
    assert_eq!(found["folded"], 2 * 2 + 3, "N4 and N5 are as N3, G2 to G4 as G1: {found}");
    let points = found["points_of_failure"].as_array().unwrap();
    assert!(points.iter().any(|point| point["fault"] == "fail r1" && point["alike"] == 4), "{found}");
}

#[test]
fn what_cannot_be_swept_is_said_in_one_line() {
    let code = |arguments: &[&str]| callboard(&[&["sweep"], arguments].concat()).code;
    assert_eq!(code(&["scenarios/estates/nowhere.toml"]), 2);
    assert_eq!(code(&["scenarios/estates/ssis-same-role.toml", "--only", "nodez"]), 2);
    assert_eq!(code(&["scenarios/estates/ssis-same-role.toml", "--faults", "0"]), 2);
    let said = plain(&spooler(1, ""), &["--only", "witness"]);
    assert_eq!((said.code, said.err.contains("no fault of these classes")), (4, true), "{said:?}");
}

#[test]
fn the_page_names_every_class_of_faults_with_its_verbs() {
    let page = std::fs::read_to_string(workspace().join("docs/sweep.md")).unwrap();
    let row =
        |class: FaultClass| page.lines().find(|line| line.starts_with(&format!("| `{}` |", class.name())));
    let report = check::estate(
        &DiskFiles,
        workspace().join("scenarios/estates/ssis-same-role.toml").to_str().unwrap(),
    );
    for class in FaultClass::ALL_WITH_SITES {
        let row = row(class).unwrap_or_else(|| panic!("{}", class.name()));
        let faults = vocabulary::scenario(report.estate.as_deref().unwrap(), &[class]).unwrap();
        // K2 has no sites.
        assert_eq!(faults.script.is_empty(), class == FaultClass::Sites, "{}", class.name());
        for step in faults.script {
            assert!(row.contains(&format!("`{}`", step.action.verb().info().name)), "{row}");
            assert_eq!(FaultClass::of(&step.action), Some(class));
            assert!(!FaultClass::rules(&step.action).is_empty());
        }
    }
}

/// How many faults are folded in an estate where N3 and N4 are twins, and G1 and G2, unless `text` is changed so.
fn folded(from: &str, to: &str) -> u64 {
    const TWINS: &str = r#"windows-server = "2019"
[cluster]
dynamic-quorum = 0
[[network]]
name = "LAN"
nodes = ["N1", "N2", "N3", "N4"]
[[node]]
name = "N1"
[[node]]
name = "N2"
[[node]]
name = "N3"
[[node]]
name = "N4"
[[group]]
name = "G1"
owner-node = "N1"
[[group]]
name = "G2"
owner-node = "N1"
[[resource]]
name = "a1"
type = "Physical Disk"
group = "G1"
[[resource]]
name = "b1"
type = "Print Spooler"
group = "G1"
depends-on = ["a1"]
[[resource]]
name = "a2"
type = "Physical Disk"
group = "G2"
[[resource]]
name = "b2"
type = "Print Spooler"
group = "G2"
depends-on = ["a2"]
[[group]]
name = "G3"
owner-node = "N2"
[[resource]]
name = "c"
type = "Print Spooler"
group = "G3"
"#;
    let text = TWINS.replacen(from, to, 1);
    assert!(from.is_empty() || text != TWINS, "{from}");
    let said = plain(&text, &["--format", "json", "--only", "nodes,resources"]);
    parse_output(&said)["folded"].as_u64().unwrap()
}

/// A twin of the nodes is two faults less, a lasting and a short one; so is that of the groups.
#[test(thorough)]
fn whatever_tells_twins_apart_keeps_them_from_being_folded() {
    assert_eq!(folded("", ""), 2 + 2);
    let nodes = [
        ("name = \"N4\"\n", "name = \"N4\"\nnode-weight = 0\n"),
        ("name = \"N4\"\n", "name = \"N4\"\nsite = \"far\"\n"),
        ("name = \"N4\"\n", "name = \"N4\"\nsubnet = \"far\"\n"),
        ("name = \"N4\"\n", "name = \"N4\"\nstate = \"Paused\"\n"),
        ("name = \"N4\"\n", "name = \"N4\"\n[[node.service]]\nname = \"MSSQLSERVER\"\n"),
        ("\"N3\", \"N4\"]", "\"N3\"]"),
        ("dynamic-quorum = 0\n", "dynamic-quorum = 0\nlower-quorum-priority-node-id = 4\n"),
        (
            "name = \"G1\"\n",
            "name = \"G1\"\n[[promise]]\ngroup = \"G1\"\nis = \"Online@N4\"\nafter = \"any-one-loss\"\n[[group]]\nname = \"G4\"\n",
        ),
    ];
    for (from, to) in nodes {
        let expected = if to.contains("promise") { 0 } else { 2 };
        assert_eq!(folded(from, to), expected, "{to}");
    }
    for line in ["preferred-owners = [\"N4\"]", "default-owner = 4"] {
        assert_eq!(folded("name = \"G2\"\n", &format!("name = \"G2\"\n{line}\n")), 0, "{line}");
    }
    for line in [
        "priority = 3000",
        "failover-threshold = 1",
        "auto-failback-type = 1",
        "anti-affinity-class-names = [\"apart\"]",
        "persistent-state = 0",
        "group-start-delay = 500",
        "failover-period = 1",
    ] {
        assert_eq!(folded("name = \"G2\"\n", &format!("name = \"G2\"\n{line}\n")), 2, "{line}");
    }
    for line in ["restart-action = 1", "restart-threshold = 3", "online-time = \"7s\"", "state = \"Offline\""]
    {
        assert_eq!(folded("name = \"b2\"\n", &format!("name = \"b2\"\n{line}\n")), 2, "{line}");
    }
    assert_eq!(folded("name = \"b2\"\n", "name = \"b2\"\npossible-owners = [\"N1\", \"N2\", \"N3\"]\n"), 0);
    assert_eq!(folded("depends-on = [\"a2\"]\n", ""), 2, "what depends on what");
    assert_eq!(
        folded("name = \"b2\"\ntype = \"Print Spooler\"", "name = \"b2\"\ntype = \"DHCP Service\""),
        2
    );
    assert_eq!(folded("group = \"G2\"\ndepends-on", "group = \"G2\"\nlocked = 1\ndepends-on"), 2);
}
