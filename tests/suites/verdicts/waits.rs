//! A what-if is judged over the whole time of a temporary fault.

use callboard_tests::cases::share_of;
use callboard_tests::changes::TestFolder;
use callboard_tests::drawn;
use callboard_tests::json::items;
use callboard_tests::layouts::Layout::Group;
use serde_json::Value;

const MANUAL: &str = "replica = [{ name = 'N2', failover-mode = 'MANUAL' }]";

fn what_if(patches: &[&str], steps: &str) -> String {
    TestFolder::between(&Group.with(patches), "").run(&format!("what-if @current.toml {steps}")).out
}

#[test(thorough)]
fn a_role_that_waits_for_its_server_gets_the_downtime_and_the_cause() {
    let objective = "promise = [{ group = 'Orders', is = 'Online', within = '4h', after = 'any-one-loss' }]";
    for (patch, steps, verdict) in [
        ("", "lose N1 lasts=72h", "NO"),
        ("", "lose N1 then start N1 at=2h", "NO"),
        ("", "lose N1 lasts=10min", "YES"),
        (objective, "lose N1 lasts=2h", "YES"),
    ] {
        let said = what_if(&[MANUAL, patch], steps);
        let first = said.lines().next().unwrap();
        assert!(first.starts_with(verdict) && first.contains("Orders is down for"), "{steps}: {said}");
        assert!(said.contains("manual failover"), "{steps}: {said}");
    }
}

#[test]
fn ordered_downtime_and_a_fault_that_the_cluster_survives_keep_their_verdict() {
    for steps in ["lose N1 lasts=72h", "stop Orders then lose N3 lasts=2h then start Orders"] {
        assert!(what_if(&[], steps).starts_with("YES"), "{steps}");
    }
}

#[test(thorough)]
fn the_downtime_limit_of_a_scenario_counts_as_the_objective_also_in_a_stored_plan() {
    let folder = TestFolder::between(
        &Group.with(&[MANUAL]),
        &Group.with(&[MANUAL, "cluster.same-subnet-threshold = 30"]),
    );
    folder.run("what-if @current.toml lose N1 lasts=1h --save-scenario @wait.toml");
    assert_eq!(folder.run("run @wait.toml").code, 1);

    // Version 0.2.4 saved the simulated downtime as the limit.
    folder.write("wait.toml", &folder.read("wait.toml").replace("\"5min\"", "\"2h\""));
    assert_eq!(folder.run("run @wait.toml").code, 0, "{}", folder.read("wait.toml"));
    folder.handed_over("--scenarios @wait.toml");
}

#[test]
fn a_fault_that_leaves_a_role_offline_is_never_a_yes_if_it_lasts_three_days() {
    let mut compared = 0;
    for seed in 0..share_of(24) {
        let genes = drawn::bytes(seed.into(), 4);
        let pick = |at: usize, choices: &[&'static str]| choices[usize::from(genes[at]) % choices.len()];
        let estate = Group.with(&[
            pick(0, &["", MANUAL, "replica = [{ name = 'N2', synchronization-state = 'SYNCHRONIZING' }]"]),
            pick(
                1,
                &[
                    "",
                    "node = [{ name = 'N3', state = 'Down' }]",
                    "node = [{ name = 'N2', state = 'Paused' }]",
                ],
            ),
            pick(2, &["", "node = [{ name = 'N2', node-weight = 0 }]"]),
        ]);
        let folder = TestFolder::between(&estate, "");
        let fault = pick(3, &["node-power-off N1", "node-hang N1", "node-power-off N2", "network-cut N1"]);
        let ask = |more: &str| {
            let said = folder.run(&format!("what-if @current.toml {fault} {more} --format json"));
            said.out.parse::<Value>().unwrap_or_else(|_| panic!("{said:?}"))["answer"].clone()
        };

        if items(&ask("")["roles"]).iter().any(|role| role["needs_person"] == true) {
            compared += 1;
            assert!(!ask("lasts=72h")["verdict"].as_str().unwrap().starts_with("yes"), "{fault} on {estate}");
            assert!(
                !ask("lasts=10s")["reasons"].to_string().contains("waits-for-repair"),
                "{fault} on {estate}"
            );
        }
    }
    assert!(compared > 0);
}
