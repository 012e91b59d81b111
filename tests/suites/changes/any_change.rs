//! A request that combines changes is as safe as a single one, up to a migration to new servers.

use callboard_tests::changes::TestFolder;
use callboard_tests::served::run_script;
use callboard_tests::tables::{assert_seeds_hold, long_seed_range};

fn assert_passes(calls: &str) {
    run_script(&TestFolder::between("", ""), &format!(". $env:TESTS/migration.ps1; {calls}"));
}

#[test]
fn a_sample_of_the_requests_holds() {
    assert_seeds_hold("any-change", if cfg!(thorough) { "130-165" } else { "144" });
}

#[test]
#[ignore = "long: in .ci/full"]
fn many_requests_hold() {
    assert_seeds_hold("any-change", &long_seed_range());
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_migration_ends_or_rolls_back_by_what_is_printed() {
    assert_passes("New-Migration; Test-WholeMigration; Test-LostPrimary 0 NEW1");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_migration_rolls_back_whenever_the_old_primary_is_lost() {
    assert_passes("New-Migration; 0..4 | ForEach-Object { Test-LostPrimary $_ ERP2 }");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_script_names_outages_and_restarts_and_ends_its_rollback() {
    assert_passes(
        "Test-MissingListener; New-Patch; Test-PendingRename; Test-FinishedRollback; Test-WaitingNode",
    );
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_clustered_instances_move_to_new_nodes() {
    assert_passes("Test-ClusteredMigration");
}

fn assert_disturbed_runs(calls: &str) {
    run_script(&TestFolder::between("", ""), &format!(". $env:TESTS/disturbed.ps1; {calls}"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_migration_ends_without_its_lost_old_servers() {
    assert_disturbed_runs("Test-LossAfterFailover");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_rollback_sends_no_role_back_to_where_the_plan_had_it() {
    assert_disturbed_runs("Test-ThirdNode; Test-SingleMove");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_migration_that_is_disturbed_around_its_failover_ends_or_rolls_back() {
    assert_disturbed_runs(
        "Test-LossBeforeFailover; Test-EarlyFailover; Test-LostNewPrimary; Test-SameVersion",
    );
}

#[test]
#[ignore = "long: in .ci/full"]
fn clustered_instances_move_or_return_although_a_node_is_lost() {
    assert_disturbed_runs("Test-LostInstanceNode");
}

#[test]
#[ignore = "long: in .ci/full"]
fn routing_lists_basic_groups_and_a_newer_windows_migrate() {
    assert_disturbed_runs("Test-RoutingLists; Test-BasicGroup; Test-MixedMode");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_script_without_its_unreachable_lines_fits_and_runs() {
    assert_passes("Test-ShortenedScript");
}
