//! From one export to each SSIS layout and back, against the simulated cluster.

use callboard_tests::changes::{TestFolder, erp};
use callboard_tests::served::run_script;
use callboard_tests::ssis_layouts::{OUTSIDE, OWN, SAME, SECOND_INSTANCE, SHARED_VOLUMES, TWO_FOLDERS};
use callboard_validator::import::EXPORT_SCRIPT_TEXT;

const NAMED_ON_THREE: &str = r"resource = [{ name = 'SQL Server', instance-name = 'ERP' }]
[[node]]
name = 'ERPDB03'
registry = 'local.reg'
service = [{ name = 'MsDtsServer150', start-type = 'Automatic' }]
file = [{ path = 'C:\Program Files\Microsoft SQL Server\150\DTS\Binn\MsDtsSrvr.ini.xml', from = 'local.ini.xml' }]";
const TWO_VERSIONS: &str = include_str!("../../fixtures/erp/two-versions.patch");
const WITH_PACKAGES: &str = r"node = [{ name = 'ERPDB02', folder = [{ path = 'C:\Program Files\Microsoft SQL Server\150\DTS\Packages', packages = ['Load'] }] }]";

fn run(change: &TestFolder, script: &str) {
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    run_script(change, &format!(". $env:TESTS/ssis-trip.ps1; Open-Cluster; {script}"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_ssis_is_clustered_from_an_export_and_rolled_back() {
    run(&erp(&[WITH_PACKAGES]), &format!("Test-Trip '{SAME}' -Packages 1"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_layout_is_set_up_and_rolled_back_on_each_kind_of_cluster() {
    for (patch, instance) in [("", ""), (NAMED_ON_THREE, ""), (SECOND_INSTANCE, " --sql-role ERPSQL")] {
        run(
            &erp(&[patch]),
            &[SAME, OWN, OUTSIDE].map(|layout| format!("Test-Trip '{layout}{instance}'")).join("\n"),
        );
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_layout_follows_each_other() {
    let tour = [SAME, OWN, OUTSIDE, OWN, SAME, OUTSIDE, SAME];
    run(&erp(&[]), &tour.map(|layout| format!("Set-Layout '{layout}'")).join("\n"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_script_goes_on_after_setup() {
    let install = r"New-Service -Name MsDtsServer150 -StartupType Manual -BinaryPathName MsDtsSrvr.exe";
    let script =
        format!("Set-Layout '{SAME}' -Asks install -Work {{ Invoke-Command ERPDB03 {{ {install} }} }}");
    run(&erp(&["node = [{ name = 'ERPDB03' }]"]), &script);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_script_changes_nothing_if_a_file_exists_that_an_earlier_collector_skipped() {
    let change = erp(&[
        r"resource = [{ name = 'Cluster Disk 2', file = [{ path = 'E:\SSIS\MsDtsSrvr.ini.xml', from = 'local.ini.xml' }] }]",
    ]);
    assert_eq!(
        change.run(&format!("plan tests/fixtures/erp/collected-by-0.2.2.json {SAME} -o @plan.json")).code,
        0
    );
    assert_eq!(change.run("apply @plan.json --backend script").code, 0);
    run(
        &change,
        "Open-Cluster kept.state; Invoke-Apply 3 'SSIS'; Assert-Same @(Find-Command kept.state).Count 0",
    );
}

#[test]
#[ignore = "long: in .ci/full"]
fn untidy_clusters_keep_their_packages() {
    for (patch, options, count) in [
        (TWO_FOLDERS, "same-role --ssis-disk Files", 4),
        (TWO_VERSIONS, "same-role --ssis-drive E --ssis-version 2019", 4),
        (SHARED_VOLUMES, "not-clustered --ssis-disk Data", 2),
    ] {
        run(&erp(&[patch]), &format!("Test-Trip '--change ssis --ssis {options}' -Packages {count}"));
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_copy_survives_an_interruption_and_touches_no_file_of_a_user() {
    run(&erp(&[TWO_FOLDERS]), &format!("Test-Copy '{SAME}'"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_begun_run_of_a_stale_plan_is_finished_by_its_script() {
    run(&erp(&[WITH_PACKAGES]), ". $env:TESTS/stale-run.ps1; Test-StaleRunToEnd");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_begun_run_of_a_stale_plan_is_rolled_back_by_its_script() {
    run(&erp(&[WITH_PACKAGES]), ". $env:TESTS/stale-run.ps1; Test-StaleRunBack");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_begun_run_of_a_stale_plan_is_finished_and_rolled_back_without_its_script() {
    run(&erp(&[WITH_PACKAGES]), ". $env:TESTS/stale-run.ps1; Test-StaleRunWithoutScript");
}
