//! A change script runs once at a time in its folder, and says in its log how it was started.

use callboard_tests::changes::{TestFolder, clustering_ssis};
use callboard_tests::served::run_script;

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_second_start_is_refused_and_changes_nothing() {
    run_script(&clustering_ssis().handed_over(""), ". $env:TESTS/second-start.ps1");
}

#[test(thorough)]
fn an_unchecked_run_says_so_on_the_console_and_in_its_log() {
    run_script(
        &TestFolder::of("m2w", "", "resource = [{ name = 'App', restart-delay = 100 }]").handed_over(""),
        "
        Open-Cluster
        Invoke-Apply 0 '^DONE'
        Assert-Same @((Get-Content apply-*.log) -match 'unchecked').Count 0
        Assert-Same (@(./apply.ps1 -Unchecked 6>&1)[0] -match 'with --unchecked') True
        ./apply.ps1 -Unchecked -Json
        Assert-Same @((Get-Content apply-*.log) -match 'with --unchecked').Count 2",
    );
}
