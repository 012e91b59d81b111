//! The planner's shortcuts for a rolling patch change no result.

use std::collections::BTreeMap;
use std::sync::Arc;

use callboard_sim::model::time::Millis;
use callboard_tests::changes::TestFolder;
use callboard_tests::drawn_changes::healthy_estate;
use callboard_tests::{drawn, estates, flaws, groups};
use callboard_validator::change::{ClusterDescription, LiveCluster, Setting, StateValidator, Value};
use callboard_validator::files::MemoryFiles;
use callboard_validator::finding::Report;

fn findings_and_model(report: &Report) -> (Vec<String>, String) {
    let findings = report.findings.iter();
    let mut findings = Vec::from_iter(
        findings.map(|one| format!("{} {:?} {} {}", one.code, one.severity, one.object, one.message)),
    );
    findings.sort();
    (findings, format!("{:?}", report.estate))
}

/// Drains, stops and starts each node, and takes each resource offline. Returns the number of states.
fn assert_states_are_validated_alike(text: &str) -> usize {
    let files = MemoryFiles(BTreeMap::from([("a.toml".to_owned(), text.as_bytes().to_vec())]));
    let Some(description) = ClusterDescription::read(&files, "a.toml") else { return 0 };
    let Ok(mut cluster) = LiveCluster::new(description, ClusterDescription::default()) else { return 0 };
    let mut writes = Vec::new();
    for node in cluster.estate().cluster.nodes.iter() {
        let states = [Value::PAUSED, Value::DOWN, Value::UP];
        writes.extend(states.map(|state| (Setting::Node(node.name.clone()), state)));
    }
    let resources = cluster.estate().resources.iter();
    writes.extend(resources.map(|resource| (Setting::State(resource.name.clone()), Value::OFFLINE)));
    let (mut validator, mut count) = (StateValidator::default(), 0);
    validator.report(&Arc::new(cluster.snapshot()));
    for (setting, value) in writes {
        if cluster.write(&setting, &value).is_ok() {
            cluster.simulate(|simulation| simulation.wait(Millis::seconds(120)));
            let state = Arc::new(cluster.snapshot());
            let [reused, fresh] = [validator.report(&state), state.report()];
            assert_eq!(findings_and_model(&reused), findings_and_model(&fresh), "{setting}: {value}\n{text}");
            count += 1;
        }
    }
    count
}

#[test(thorough)]
fn a_state_gets_the_findings_and_the_model_of_an_estate_that_was_written_anew() {
    let tidy = (0..4).map(|seed| healthy_estate(&drawn::bytes(seed, 99)));
    let untidy = (0..6).map(|seed| estates::made(&drawn::bytes(seed, 400)).estate());
    // Which node has the odd build depends on the owner.
    let builds = flaws::of_instances().into_iter().filter(|flaw| flaw.patch.contains("product-version"));
    let with_sql = [flaws::instance(1, ""), groups::between(&[], &[]).read("current.toml")];
    let with_sql = with_sql.into_iter().chain(builds.map(|flaw| flaws::instance(1, &flaw.patch)));
    let states: usize =
        tidy.chain(untidy).chain(with_sql).map(|text| assert_states_are_validated_alike(&text)).sum();
    assert!(states > 100, "{states}");
}

/// Ten nodes and one role, which the typical outcome of draining N1 moves to N2.
fn ten_nodes([usual, of_n7]: [&str; 2], rest: &str) -> String {
    let node =
        |number| format!("[[node]]\nname = 'N{number}'\n{}\n", if number == 7 { of_n7 } else { usual });
    let nodes: String = (1..=10).map(node).collect();
    format!(
        "windows-server = '2022'\n{nodes}[[group]]\nname = 'App'\nowner-node = 'N1'\n\
         [[resource]]\nname = 'Program'\ngroup = 'App'\n{rest}\n"
    )
}

#[test]
fn a_patch_finds_one_odd_node_among_ten() {
    let verdict = |text: &str| TestFolder::between(text, "").run("what-if @current.toml patch N1").out;
    let said = verdict(&ten_nodes(["", ""], "type = 'Generic Application'"));
    assert!(said.starts_with("YES  "), "{said}");
    let [manual, disabled] =
        ["Manual", "Disabled"].map(|start| format!("service = [{{ name = 'Svc', start-type = '{start}' }}]"));
    for (keys, rest, words) in [
        (
            [&*manual, &*disabled],
            "type = 'Generic Service'\nservice-name = 'Svc'\nrestart-action = 1",
            "UNKNOWN",
        ),
        (["", "capacity.memory = 1"], "type = 'Generic Application'\nload.memory = 8", "N7 is overloaded"),
    ] {
        let said = verdict(&ten_nodes(keys, rest));
        assert!(said.contains(words), "{said}");
    }
}

/// The capacity of N7 limits no role, but it makes callboard try each role on each node.
#[test(thorough)]
fn one_outcome_among_identical_nodes_gives_the_answer_of_all() {
    for rest in [
        "type = 'Generic Application'",
        "type = 'Generic Application'\nonline-time = '10min'",
        "type = 'Physical Disk'\nrestart-action = 0",
        "type = 'Virtual Machine'",
    ] {
        let [one, all] = ["", "capacity.memory = 1"].map(|of_n7| {
            let change = TestFolder::between(&ten_nodes(["", of_n7], rest), "");
            let said = change.run("what-if @current.toml patch N1 N2").out;
            Vec::from_iter(said.lines().filter(|line| !line.contains("current.toml")).map(str::to_owned))
        });
        assert!(one.len() > 2, "{one:?}");
        assert_eq!(one, all, "{rest}");
    }
}

/// The idle resources make the plan so large that its halves are checked on two threads.
#[test(thorough)]
fn a_broken_promise_is_found_in_both_halves_of_a_small_and_a_large_plan() {
    let rest = "type = 'Generic Application'\npossible-owners = ['N1', 'N2']\n\
                [[promise]]\ngroup = 'App'\nis = 'Online'\nafter = 'any-one-loss'\n\
                [[group]]\nname = 'Idle'\nowner-node = 'N1'";
    let idle = |number| {
        format!(
            "[[resource]]\nname = 'R{number}'\ngroup = 'Idle'\ntype = 'Generic Application'\nstate = 'Offline'\n"
        )
    };
    for count in [1, 1000] {
        let text = ten_nodes(["", ""], rest) + &String::from_iter((0..count).map(idle));
        let said = TestFolder::between(&text, "").run("plan @current.toml --change patch --format json").out;
        let plan: serde_json::Value = serde_json::from_str(&said).unwrap();
        let steps = plan["steps"].as_array().unwrap().iter();
        let missed = steps.filter(|step| step["checks"].to_string().contains("is missed: App is Online"));
        assert_eq!(
            Vec::from_iter(missed.map(|step| step["title"].as_str().unwrap())),
            ["Drain N2", "Update and restart N2", "Drain N1", "Update and restart N1"],
        );
    }
}
