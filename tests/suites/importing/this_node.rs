//! The collector reads everything unless it is told not to, and what it has skipped never passes for sound.

use callboard_tests::answers::output_on_one_line;
use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::collecting::query_output;
use callboard_tests::replica_results::cluster_with_replicas;
use callboard_tests::served::run_script;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;

/// Collects into `all` without a switch, and with `-ThisNode` into `one` on the first node and into `each` on all.
fn collected(text: &str) -> TestFolder {
    let change = TestFolder::between(text, "");
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    let script = "
        Open-Cluster; $ProgressPreference = 'SilentlyContinue'; New-Item -ItemType Directory all, one, each
        ./collect.ps1 -Folder all | Set-Content all.said
        ./collect.ps1 -ThisNode -Folder one | Set-Content one.said
        foreach ($node in (Get-ClusterNode).Name) { $env:COMPUTERNAME = $node; ./collect.ps1 -ThisNode -Folder each }";
    run_script(&change, script);
    change
}

fn assert_report(change: &TestFolder, folder: &str, verdict: &str, skipped: Option<&str>) {
    let said = change.run(&format!("report @{folder} -o @page.html")).out;
    let first = said.lines().next().unwrap_or_default();
    let named = first.split_once("the collector skipped ").map(|(_, names)| names);
    assert!(first.starts_with(verdict) && named == skipped, "{folder}: {said}");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_broken_node_shows_by_default_and_a_skipped_one_is_unknown() {
    let change = collected(&estate("second-node", &[]));
    assert!(change.read("all.said").contains("Everything could be read."));
    let said = change.read("one.said");
    assert!(said.contains("-ThisNode: the node SQL2, SQL Server.") && !said.contains("Everything"), "{said}");

    change.run("import @one -o @stored");
    assert_report(&change, "all", "FIX NEEDED", None);
    assert_report(&change, "one", "UNKNOWN", Some("SQL2 and SQL Server"));
    assert_report(&change, "stored", "UNKNOWN", Some("SQL2 and SQL Server"));
    assert_report(&change, "each", "UNKNOWN", Some("SQL Server"));

    let patch =
        |folder| output_on_one_line(&change, &format!("plan @{folder} --change patch --update KB5040001"));
    assert!(patch("one").starts_with("UNKNOWN"), "{}", patch("one"));
    assert!(patch("each").contains("the collector skipped SQL Server"), "{}", patch("each"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_release_of_ssis_is_no_answer_of_sql_server() {
    let change = collected(&estate("ssis-same-role", &[]));
    assert_report(&change, "each", "UNKNOWN", Some("SQL Server"));
    assert!(!output_on_one_line(&change, "report @all -o @page.html").contains("skipped"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_results_of_the_query_stand_in_for_what_was_skipped() {
    let change = collected(&cluster_with_replicas(2, "kind = 'job'", ""));
    assert_report(&change, "all", "NOTHING TO FIX", None);
    assert_report(&change, "one", "UNKNOWN", Some("N2 and SQL Server"));

    for server in ["N1", "N2"] {
        let results = query_output(&change, server, "");
        change.write(&format!("one/{server}.txt"), &results);
        change.write(&format!("each/{server}.txt"), &results);
    }
    assert_report(&change, "each", "NOTHING TO FIX", None);
    assert!(!output_on_one_line(&change, "report @one -o @page.html").contains("skipped"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_cluster_without_sql_server_needs_only_the_file_of_each_node() {
    let change = collected(&estate("m2w", &[]));
    assert_report(&change, "one", "UNKNOWN", Some("N2"));
    assert_report(&change, "each", "NOTHING TO FIX", None);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_replica_that_hides_its_group_is_named_as_unread() {
    let change = TestFolder::between(&cluster_with_replicas(2, "kind = 'job'", ""), "");
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    let script = "
        $env:CALLBOARD_SQL_FAULTS = 'N1=no-view-any-definition'
        Open-Cluster; $ProgressPreference = 'SilentlyContinue'; New-Item -ItemType Directory all
        ./collect.ps1 -Folder all | Set-Content all.said";
    run_script(&change, script);
    assert!(!change.read("all.said").contains("Everything could be read"));
    let said = output_on_one_line(&change, "report @all -o @page.html");
    assert!(!said.starts_with("NOTHING TO FIX") && said.contains("VIEW ANY DEFINITION"), "{said}");
}
