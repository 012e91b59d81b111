//! A rollback, and each list of commands that the script prints, is as safe as the change itself.

use callboard_tests::changes::TestFolder;
use callboard_tests::fresh::read;
use callboard_tests::served::run_script;

const PATCH: &str = "--change patch";
const NAMED_PATCH: &str = "--change patch --update KB5040001";
const FUNCTIONS: &str =
    "'trips', 'safeguards', 'way-out', 'way-back' | ForEach-Object { . $env:TESTS/$_.ps1 }";

fn fixture(name: &str) -> String {
    read(&format!("tests/fixtures/way-back/{name}.toml"))
}

fn planned(name: &str, options: &str) -> TestFolder {
    TestFolder::between(&fixture(name), "").handed_over(options)
}

fn three_equal_replicas() -> String {
    fixture("mixed-versions").replace(r#", sql-server = "2022""#, "")
}

/// The group Hr has instances of its own, with a newer build.
fn patch_of_two_instances() -> TestFolder {
    let engines = r#"service = [{ name = "MSSQL$HR", start-type = "Automatic" }, "#;
    let estate = fixture("two-primaries").replace("service = [", engines);
    let estate = ["N1", "N2"].iter().fold(estate, |text, node| {
        let replica = r#""Hr", replica-server-name = "#;
        text.replace(
            &format!(r#"{replica}"{node}""#),
            &format!(r"{replica}'{node}\HR', product-version = '15.0.9000.1'"),
        )
    });
    TestFolder::between(&estate, "").handed_over(NAMED_PATCH)
}

fn upgrade_of(old: &str) -> TestFolder {
    let new = old.replace(r#"sql-server = "2019""#, r#"sql-server = "2022""#);
    TestFolder::between(old, &new).handed_over("")
}

fn upgrade() -> TestFolder {
    upgrade_of(&three_equal_replicas())
}

/// Runs functions of `way-back.ps1`, each in the folder of its change.
fn assert_cases(cases: &[(&str, &TestFolder)]) {
    let calls = cases.iter().map(|(test, one)| format!("Open-Folder '{}'; {test}\n", one.0.path().display()));
    run_script(cases[0].1, &format!("{FUNCTIONS}\n{}", String::from_iter(calls)));
}

/// Only a patch that names its update can be rolled back completely. The other one leaves the rest to a printed list.
fn assert_law(name: &str) {
    assert_cases(&[
        ("Test-WayBackLaw", &planned(name, PATCH)),
        ("Test-WayBackLaw -Stride 3", &planned(name, NAMED_PATCH)),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_patch_of_two_primaries_can_be_abandoned_before_each_step() {
    assert_law("two-primaries");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_patch_of_mixed_versions_can_be_abandoned_before_each_step() {
    assert_law("mixed-versions");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_patch_of_an_instance_can_be_abandoned_before_each_step() {
    assert_law("instance");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_no_rollback_moves_a_working_role_to_a_node_that_awaits_its_restart() {
    let instance = fixture("instance");
    let moved = instance.replace(r#")", owner-node = "N1""#, r#")", owner-node = "N2""#);
    let paused = instance.replace(r#"{ name = "N2","#, r#"{ name = "N2", state = "Paused","#);
    assert_cases(&[
        ("Test-ResumeAfterPause", &TestFolder::between(&instance, &paused).handed_over("")),
        ("Test-PendingRestart", &planned("two-primaries", PATCH)),
        ("Test-MoveBack", &TestFolder::between(&instance, &moved).handed_over("")),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_printed_commands_end_an_outage_without_upgrading_the_databases() {
    assert_cases(&[
        ("Test-OutageOfTwoGroups", &planned("two-primaries", PATCH)),
        ("Test-NewerReplicaComesLast", &planned("mixed-versions", NAMED_PATCH)),
        ("Test-OutageInUpgrade", &upgrade()),
        ("Test-FailedInstance", &planned("instance", NAMED_PATCH)),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_advice_for_an_outage_endangers_nothing_else() {
    assert_cases(&[
        ("Test-OutageWhileSetupIsDue", &upgrade_of(&fixture("two-primaries"))),
        ("Test-OutageBesideWorkingGroup", &patch_of_two_instances()),
        ("Test-LostQuorum", &planned("two-primaries", PATCH)),
        ("Test-LostNodeInUpgrade", &upgrade_of(&fixture("instance"))),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_rollback_allows_for_what_was_done_by_hand() {
    assert_cases(&[
        ("Test-NodeResumedByHand", &planned("mixed-versions", NAMED_PATCH)),
        ("Test-RemovedReplica", &upgrade()),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_fix_resumes_an_automatic_partner_that_was_upgraded_after_the_plan() {
    let fix = |place: &str, fault: &str| {
        let faulty = three_equal_replicas().replace(place, &format!("{place} {fault},"));
        TestFolder::between(&faulty, "").handed_over("--change fix")
    };
    let suspended = "synchronization-state = 'NOT SYNCHRONIZING', suspend-reason = 'SUSPEND_FROM_USER', suspended-databases = ['OrdDb']";
    assert_cases(&[
        ("Test-UpgradedPartner", &fix(r#"{ name = "N2","#, "state = 'Paused'")),
        ("Test-UpgradedPartner; Test-PartnerMadeManual", &fix(r#"server-name = "N2","#, suspended)),
        ("Test-UpgradedManualReplica", &fix(r#"{ name = "N3","#, "state = 'Paused'")),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn an_update_of_sql_server_counts_only_if_the_instances_have_its_build() {
    assert_cases(&[
        ("Test-SqlUpdate 15.0.4385.2", &planned("instance", NAMED_PATCH)),
        ("Test-SqlUpdate 15.0.2000.0", &planned("two-primaries", NAMED_PATCH)),
        ("Test-HalfInstalledUpdate", &patch_of_two_instances()),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_check_mode_of_ansible_reaches_only_the_script() {
    assert_cases(&[("Test-AnsibleCheckMode", &planned("instance", PATCH))]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_export_of_the_mock_keeps_a_stopped_instance() {
    assert_cases(&[("Test-ExportOfStoppedInstance", &TestFolder::between(&three_equal_replicas(), ""))]);
}
