//! `apply --backend powershell` collects, tests and changes the simulated cluster in one call.

use std::process::Command;

use callboard_tests::changes::{TestFolder, erp, estate};
use callboard_tests::served::{run_script, session};
use callboard_tests::ssis_layouts::SAME;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;
use serde_json::Value;

/// Collects the cluster, saves a test and makes a plan with it.
fn plan(change: &TestFolder, question: &str, options: &str) {
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    run_script(change, ". $env:TESTS/ssis-trip.ps1; Open-Cluster; Export-Cluster before");
    assert_eq!(change.run(&format!("what-if @before {question} --save-scenario @tests/s.toml")).code, 0);
    let said = change.run(&format!("plan @before {options} --scenarios @tests -o @plan.json"));
    assert_eq!(said.code, 0, "{said:?}");
}

/// Returns the `apply/1` of one call, which must end with `exit`.
#[track_caller]
fn apply(change: &TestFolder, switches: &[&str], exit: u32) -> Value {
    let session = session(change);
    let output = Command::new(callboard_tests::program())
        .current_dir(change.0.path())
        .envs(session.get_envs().filter_map(|(name, value)| Some((name, value?))))
        .env("CALLBOARD_STATE", "real.state")
        .args("apply plan.json --backend powershell --yes --run-sql --format json --powershell".split(' '))
        .arg(session.get_program())
        .args(switches)
        .output()
        .unwrap();
    let result: Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
    assert_eq!(result["exit"], exit, "{result:#}");
    assert_eq!(output.status.code(), i32::try_from(exit % 256).ok());
    result
}

#[track_caller]
fn assert_says(text: &Value, words: &str) {
    assert!(text.to_string().contains(words), "{text:#}");
}

fn patch_node(change: &TestFolder, node: &str, then: &str) {
    run_script(
        change,
        &format!(
            "Open-Cluster real.state; Invoke-Command {node} {{ wusa KB1.msu }}; Restart-Computer {node} -Wait; {then}"
        ),
    );
}

const PASSES: &str = "1 of 1 scenario passes";

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_fix_is_applied_unless_a_scenario_fails_on_the_cluster_of_today() {
    let manual = estate("replica-pair", &[]).replacen("AUTOMATIC", "MANUAL", 1);
    let change = TestFolder::between(&manual, "");
    plan(&change, "failover Sales to=N2", "--change fix");
    change.write(
        "current.toml",
        &manual.replace("replica-server-name = \"N2\"", "replica-server-name = 'N2'\nredo-time = 45"),
    );
    let refused = apply(&change, &[], 3);
    assert_says(&refused["message"], "45 s of redo");
    assert!(refused["changed"] == false && !change.0.path().join("apply.ps1").exists());

    change.write("current.toml", &manual);
    std::fs::remove_file(change.path("real.state")).unwrap();
    let done = apply(&change, &[], 0);
    assert_says(&done["checks"], PASSES);
    assert_eq!(done["steps"][0]["outcome"], "done");
    let undone = apply(&change, &["--undo"], 0);
    assert!(undone["checks"].is_null() && undone["steps"][0]["outcome"] == "undone");
}

#[test]
#[ignore = "long: in .ci/full"]
fn ssis_is_clustered_in_one_call() {
    let change = erp(&[]);
    plan(&change, "lose ERPDB01", SAME);
    let done = apply(&change, &[], 0);
    assert_says(&done["checks"], PASSES);
    assert_says(&done["message"], "DONE");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_patch_goes_on_after_each_restart_and_drift_stops_only_the_failover() {
    let change = TestFolder::between(&estate("replica-pair", &[]), "");
    plan(&change, "lose N1", "--change patch --update KB1");
    assert_says(&apply(&change, &[], 3010)["checks"], PASSES);
    patch_node(&change, "N2", "(Get-Cluster).SameSubnetThreshold = 100");
    assert_says(&apply(&change, &[], 3)["message"], "SameSubnetThreshold");
    run_script(
        &change,
        "Open-Cluster real.state; Assert-Same (Get-ClusterNode N2).State Up; Assert-Same (Get-ClusterGroup Sales).OwnerNode N1
        (Get-Cluster).SameSubnetThreshold = 20",
    );

    // Automatic failover is off until the last steps.
    let passes_at_the_end = "fails today, and passes after the change";
    assert_says(&apply(&change, &[], 3010)["checks"], passes_at_the_end);
    patch_node(&change, "N1", "");
    let done = apply(&change, &[], 0);
    assert_says(&done["checks"], passes_at_the_end);
    assert_says(&done["message"], "DONE");
}
