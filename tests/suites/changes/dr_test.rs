//! `plan --change dr-test`: which roles go where, and what the plan says.

use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::groups::{self, ASYNCHRONOUS, AUTOMATIC, MANUAL, replicas, resource, with_keys};
use callboard_tests::json::step_titles;

const SUSPENDED: &str = "synchronization-state = 'NOT SYNCHRONIZING'";

/// A second group on the three nodes of `two-data-centers`, with more keys for its DR replica.
fn with_second_group(keys: &str) -> TestFolder {
    let mut text = estate(
        "two-data-centers",
        &["group = [{ name = 'Stock', owner-node = 'N2' }]
           resource = [{ name = 'Stock', type = 'SQL Server Availability Group', group = 'Stock' }]"],
    );
    for (node, modes, more) in [("N1", AUTOMATIC, ""), ("N2", AUTOMATIC, ""), ("N3", ASYNCHRONOUS, keys)] {
        let modes = modes.replace(", ", "\n");
        text += &format!(
            "\n[[replica]]\navailability-group = 'Stock'\nreplica-server-name = '{node}'\n{modes}\n{more}\n"
        );
    }
    TestFolder::between(&text, "")
}

fn shipped(name: &str) -> TestFolder {
    TestFolder::between(&estate(name, &[]), "")
}

#[test(thorough)]
fn it_goes_to_the_dr_site_without_data_loss_and_restores_the_modes() {
    let change = groups::between(&[], &[]).handed_over("--change dr-test");
    let (said, plan) = change.plan("--change dr-test");
    assert_eq!(
        step_titles(&plan),
        [
            "Set replica N3 of Orders AG to synchronous commit",
            "Fail Orders AG over to N3",
            "Test the applications",
            "Fail Orders AG back to N1",
            "Set replica N3 of Orders AG to asynchronous commit",
        ]
    );
    assert!(said.out.starts_with("READY  DR test in 5 steps"), "{}", said.out);
    let checklist = change.read("checklist.md");
    assert!(checklist.contains("| 2. Fail Orders AG over to N3 | Orders AG (10 s) | | | | |"), "{checklist}");
    assert!(!plan["steps"].to_string().contains("FORCE_FAILOVER"));
    assert!(!checklist.contains("Roll back step 4"), "rolling the failback back would fail over again");
}

#[test(thorough)]
fn the_wait_for_dns_follows_the_listener() {
    let cases = [
        ("register-all-providers-ip = 1", "without MultiSubnetFailover=True can wait 21 s"),
        ("register-all-providers-ip = 0, host-record-ttl = 600", "for 10 min or more (HostRecordTTL)"),
        ("unknown = ['register-all-providers-ip']", "DNS settings were not collected"),
    ];
    for (keys, words) in cases {
        let said = groups::between(&[&resource("ORDLSN", keys)], &[]).plan("--change dr-test").0;
        assert!(said.out.contains(words), "{}", said.out);
    }
}

#[test]
fn only_the_dr_replica_is_blamed_for_its_collation() {
    let change =
        TestFolder::between(&callboard_tests::flaws::group("collation = 'Latin1_General_CS_AS'", ""), "");
    let said = change.plan("--change dr-test --to N2").0.out;
    assert!(
        said.contains("N2 has a different server collation") && !said.contains("N1 has a different"),
        "{said}"
    );
}

#[test(thorough)]
fn with_one_site_it_tests_the_other_node() {
    let plan = shipped("replica-pair").plan("--change dr-test").1;
    assert_eq!(
        step_titles(&plan),
        ["Fail Sales AG over to N2", "Test the applications", "Fail Sales AG back to N1"]
    );
}

#[test(thorough)]
fn options_choose_the_target_and_the_roles() {
    let change = with_second_group("");
    let failovers = |options: &str| {
        let plan = change.plan(&format!("--change dr-test {options}")).1;
        Vec::from_iter(
            step_titles(&plan).into_iter().filter(|title| title.contains(" over to ")).map(str::to_owned),
        )
    };
    assert_eq!(failovers(""), ["Fail Orders AG over to N3", "Fail Stock over to N3"]);
    assert_eq!(failovers("--role stock --to recovery"), ["Fail Stock over to N3"]);
    assert_eq!(failovers("--to N2"), ["Fail Orders AG over to N2"]);
    for (options, words) in [("--to N9", "choose N1, N2, N3"), ("--role Stok", "has Orders and Stock")] {
        let said = change.run(&format!("plan @current.toml --change dr-test {options}"));
        assert!(said.code == 2 && said.err.contains(words), "{said:?}");
    }
    assert_eq!(change.run("plan @current.toml --change patch --to N2").code, 2);
}

#[test]
fn a_role_that_cannot_go_is_named_and_left_out_unless_it_was_asked_for() {
    let change = with_second_group(SUSPENDED);
    let (said, plan) = change.plan("--change dr-test");
    assert!(
        said.code == 0 && said.out.contains("Stock is not tested: N3 cannot take it over"),
        "{}",
        said.out
    );
    assert!(step_titles(&plan).iter().all(|title| !title.contains("Stock")));
    assert_eq!(change.plan("--change dr-test --role Stock").0.code, 1);
}

#[test]
fn a_broken_dr_replica_blocks_the_test_and_does_not_turn_it_into_a_local_one() {
    for (keys, words) in [(SUSPENDED, "N3 is NOT SYNCHRONIZING"), ("sql-server = '2022'", "no failback")] {
        let said =
            groups::between(&[&with_keys(["", "", keys])], &[]).plan("--change dr-test --override anyway").0;
        assert!(said.code == 1 && said.out.contains(words), "{}", said.out);
    }
}

#[test(thorough)]
fn another_replica_makes_room_if_the_version_allows_no_more_synchronous_ones() {
    let nodes = "windows-server = '2016'\nsql-server = '2016'\nnode = [{ name = 'N4', site = 'Main', subnet = '192.0.2.0/24' }]
        network = [{ name = 'Main network', nodes = ['N1', 'N2', 'N4'] }]";
    let full = replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC), ("N3", ASYNCHRONOUS), ("N4", MANUAL)]);
    let (said, plan) = groups::between(&[nodes, &full], &[]).plan("--change dr-test");
    assert_eq!(said.code, 0, "{}", said.out);
    let titles = step_titles(&plan);
    assert_eq!(titles[0], "Set replica N4 of Orders AG to asynchronous commit");
    assert_eq!(titles[titles.len() - 1], "Set replica N4 of Orders AG to synchronous commit");
}

#[test]
fn an_instance_that_would_not_start_blocks_the_test_with_the_cause() {
    let said = shipped("second-node").plan("--change dr-test").0;
    let cause = said.out.lines().find(|line| line.starts_with("Cause")).unwrap();
    assert!(said.code == 1 && cause.contains("tempdb folder"), "{}", said.out);
}

#[test(thorough)]
fn a_replica_can_be_removed_from_a_copy_that_still_lists_what_it_lacked() {
    let lacking = "server-object = [{ kind = 'login', name = 'shop', availability-group = 'Orders AG', missing-on = ['N3'] }]";
    let pair = replicas(&[("N1", AUTOMATIC), ("N2", AUTOMATIC)]);
    let (said, plan) = groups::between(&[lacking], &[lacking, &pair]).plan("");
    assert_eq!(step_titles(&plan), ["Remove the replica N3 from Orders AG"], "{}", said.out);
}

#[test(thorough)]
fn a_pending_restart_is_checked_at_the_start_unless_a_step_restarts_the_node_first() {
    for (change, expected) in [("dr-test", &["N3", "N1"][..]), ("patch", &[])] {
        let (_, plan) = groups::between(&[], &[]).plan(&format!("--change {change}"));
        let needs = plan["needs"].as_array().unwrap().iter();
        let nodes: Vec<_> =
            needs.filter_map(|one| one["what"].as_str()?.strip_prefix("Pending restart of ")).collect();
        assert_eq!(nodes, expected, "{change}");
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_condition_that_is_false_from_the_start_changes_nothing() {
    for (options, more) in [("--change dr-test", "Test-StopHalfway"), ("--change patch --update KB1", "")] {
        let script =
            format!(". $env:TESTS/trips.ps1; . $env:TESTS/preconditions.ps1; Test-FalseFromStart; {more}");
        callboard_tests::served::run_script(
            &TestFolder::of("two-data-centers", "", "").handed_over(options),
            &script,
        );
    }
}
