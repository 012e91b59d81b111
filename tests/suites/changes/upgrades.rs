//! Plans that take the nodes to a new release or subnet, and the mixed states on the way.

use callboard_tests::changes::{FCI, TestFolder, estate};
use serde_json::{Value, json};

const PAIR: &str = "replica-pair";
const NETWORK: &str =
    "network = [{ name = 'Public', address = '192.0.2.0', address-mask = '255.255.255.0' }]";
const THIRD_NODE: &str = "node = [{ name = 'A3' }]";

fn releases(windows: &str, sql: &str) -> String {
    format!("windows-server = '{windows}'\nsql-server = '{sql}'")
}

fn plan(shipped: &str, current: &[&str], desired: &[&str]) -> Value {
    TestFolder::between(&estate(shipped, current), &estate(shipped, desired)).plan("").1
}

fn new_subnet(current: &str) -> Value {
    TestFolder::between(current, &current.replace("192.0.2.", "203.0.113.")).plan("").1
}

fn each<'a>(list: &'a Value, key: &str) -> Vec<&'a str> {
    list.as_array().unwrap().iter().map(|one| one[key].as_str().unwrap()).collect()
}

/// The titles that begin with one of some words, of a plan that is open and simulated throughout. `!` marks a
/// point of no return.
fn steps(plan: &Value, words: &[&str]) -> Vec<String> {
    assert_eq!(plan["gate"]["open"], true, "{:#}", plan["gate"]);
    let steps = plan["steps"].as_array().unwrap();
    assert!(steps.iter().all(|step| step["simulated"] == true));
    let title = |step: &Value| {
        format!(
            "{}{}",
            step["title"].as_str().unwrap(),
            if step["point_of_no_return"] == true { "!" } else { "" }
        )
    };
    steps.iter().map(title).filter(|title| words.iter().any(|word| title.starts_with(word))).collect()
}

/// The titles of the steps without a way back.
fn final_steps(plan: &Value) -> Vec<&str> {
    let steps = plan["steps"].as_array().unwrap().iter();
    steps.filter(|step| step["no_way_back"].is_string()).map(|step| step["title"].as_str().unwrap()).collect()
}

const WORK: [&str; 4] = ["Install", "Fail", "Raise", "Give"];

#[test(thorough)]
fn windows_goes_node_by_node_and_the_level_rises_last() {
    let plan = plan(PAIR, &[], &[&releases("2022", "2019")]);
    let raise = "Raise the functional level of the cluster to Windows Server 2022";
    assert_eq!(
        steps(&plan, &WORK),
        [
            "Install Windows Server 2022 on N2",
            "Fail Sales AG over to N2",
            "Install Windows Server 2022 on N1",
            "Fail Sales AG over to N1",
            &format!("{raise}!"),
        ]
    );
    assert_eq!(final_steps(&plan), [raise]);
    assert_eq!(each(&plan["steps"], "title").last(), Some(&raise));
}

#[test(thorough)]
fn sql_server_goes_first_if_the_new_windows_does_not_support_the_old_one() {
    let plan = plan(PAIR, &[&releases("2019", "2016")], &[&releases("2022", "2019")]);
    assert_eq!(
        steps(&plan, &WORK)[..4],
        [
            "Install SQL Server 2019 on N2",
            "Fail Sales AG over to N2!",
            "Install SQL Server 2019 on N1",
            "Install Windows Server 2022 on N1",
        ]
    );
}

#[test]
fn a_half_done_upgrade_gets_the_remaining_steps_and_ssisdb_stays_out_of_them() {
    let catalog = "resource = [{ name = 'Sales AG', databases = ['Sales', 'SSISDB'] }]";
    let half = "node = [{ name = 'N2', sql-server = '2022' }]";
    let plan = plan(PAIR, &[catalog, half], &[catalog, &releases("2019", "2022")]);
    assert_eq!(
        steps(&plan, &["Install", "Fail", "Remove", "Add"]),
        [
            "Remove the database SSISDB from Sales AG",
            "Fail Sales AG over to N2!",
            "Install SQL Server 2022 on N1",
            "Fail Sales AG over to N1",
            "Add the database SSISDB to Sales AG",
        ]
    );
}

#[test]
fn setup_moves_a_failover_cluster_instance_once_half_of_its_nodes_are_upgraded() {
    let plan = plan(FCI, &[THIRD_NODE, &releases("2019", "2019")], &[THIRD_NODE, &releases("2019", "2022")]);
    assert_eq!(
        steps(&plan, &WORK),
        ["Install SQL Server 2022 on A2", "Install SQL Server 2022 on A3", "Install SQL Server 2022 on A1!"]
    );
    assert_eq!(each(&plan["warnings"], "kind"), ["databases-upgraded", "single-owner"]);
}

#[test(thorough)]
fn new_servers_join_with_the_new_releases() {
    let current = estate(PAIR, &[&releases("2016", "2019")]);
    let desired = estate(PAIR, &[&releases("2019", "2022")]).replace("N1", "M1").replace("N2", "M2");
    assert_eq!(
        steps(&TestFolder::between(&current, &desired).plan("").1, &["Install", "Fail", "Evict", "Raise"]),
        [
            "Fail Sales AG over to M1!",
            "Evict the node N1",
            "Evict the node N2",
            "Raise the functional level of the cluster to Windows Server 2019!",
        ]
    );
}

#[test(thorough)]
fn a_release_that_cannot_follow_or_is_not_supported_closes_the_gate() {
    for (from, to, reason) in [
        (("2016", "2019"), ("2022", "2019"), "release-cannot-follow"),
        (("2019", "2019"), ("2016", "2019"), "release-cannot-follow"),
        (("2012", "2016"), ("2012 R2", "2016"), "release-cannot-follow"),
        (("2019", "2019"), ("2019", "2017"), "release-cannot-follow"),
        (("2019", "2012"), ("2019", "2025"), "release-cannot-follow"),
        (("2019", "2016"), ("2022", "2016"), "release-not-supported"),
        (("2016", "2019"), ("2016", "2025"), "release-not-supported"),
    ] {
        let plan = plan(PAIR, &[&releases(from.0, from.1)], &[&releases(to.0, to.1)]);
        assert_eq!(each(&plan["gate"]["reasons"], "kind"), [reason], "{from:?} to {to:?}");
    }
}

#[test(thorough)]
fn the_same_releases_written_in_another_way_are_no_change() {
    let on_nodes =
        "node = [{ name = 'N1', sql-server = '2022' }, { name = 'N2', sql-server = 'SQL Server 2022' }]";
    assert_eq!(plan(PAIR, &[on_nodes], &[&releases("2019", "2022")])["steps"], json!([]));
}

#[test(thorough)]
fn a_new_subnet_takes_the_roles_ahead_and_can_be_undone_until_the_listener_loses_its_old_address() {
    let plan = new_subnet(&estate(PAIR, &[NETWORK]));
    assert_eq!(
        steps(&plan, &["Rename the network", "Give", "Add", "Remove", "Fail", "Take"]),
        [
            "Rename the network Public to Public (old)",
            "Give N2 an address in 203.0.113.0/24",
            "Add 203.0.113.60 to the listener SALESLSN",
            "Fail Sales AG over to N2",
            "Give N1 an address in 203.0.113.0/24",
            "Remove the listener SALESLSN from Sales AG!",
            "Add the listener SALESLSN to Sales AG",
            "Fail Sales AG over to N1",
        ]
    );
    assert_eq!(final_steps(&plan), ["Remove the listener SALESLSN from Sales AG"]);
}

#[test]
fn a_role_that_cannot_go_ahead_waits_for_the_person() {
    let alone = "resource = [{ name = 'SQL Server', possible-owners = ['A1'] }]";
    let plan = new_subnet(&estate(FCI, &[alone]));
    assert_eq!(plan["gate"]["open"], true, "{:#}", plan["gate"]);
    let outage = &plan["interruptions"][0];
    assert_eq!((&outage["of"], &outage["waits_for_person"]), (&json!("SQL Server"), &json!(true)));
}

fn what_if(shipped: &str, patch: &str, steps: &str) -> Value {
    let said = TestFolder::between(&estate(shipped, &[patch]), "")
        .run(&format!("what-if @current.toml {steps} --format json"));
    serde_json::from_str::<Value>(&said.out).unwrap_or_else(|_| panic!("{}", said.err))["answer"].take()
}

#[test]
fn nothing_fails_over_or_back_to_an_older_release() {
    for (shipped, patch, steps) in [
        (PAIR, "node = [{ name = 'N1', sql-server = '2022' }]", "node-power-off N1"),
        (
            PAIR,
            "node = [{ name = 'N2', sql-server = '2022' }]",
            "failover Sales to=N2 then node-power-off N2",
        ),
        (FCI, "sql-server = '2019'\nnode = [{ name = 'A1', sql-server = '2022' }]", "node-power-off A1"),
    ] {
        assert_eq!(what_if(shipped, patch, steps)["verdict"], "no", "{patch}");
    }
    assert_ne!(
        what_if(PAIR, "node = [{ name = 'N2', sql-server = '2022' }]", "node-power-off N1")["verdict"],
        "no"
    );
}

#[test(thorough)]
fn a_recovery_prefers_a_secondary_that_still_gets_data() {
    let upgraded = "node = [{ name = 'N1', sql-server = '2022' }, { name = 'N3', sql-server = '2022' }]";
    let answer = what_if("two-data-centers", upgraded, "node-power-off N1");
    let steps =
        answer["advice"].as_array().unwrap().iter().filter_map(|one| one["commands"].as_array()).flatten();
    let failovers = steps.filter(|step| step["command"].to_string().contains("FAILOVER"));
    assert_eq!(failovers.map(|step| &step["server"]).collect::<Vec<_>>(), ["N3"], "{answer}");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_gate_and_the_script_check_the_upgraded_node_before_setup_moves_the_role() {
    let change = TestFolder::between(include_str!("../../fixtures/instance-to-upgrade.toml"), "");
    let scripts =
        [include_str!("../../powershell/round-trip.ps1"), include_str!("../../powershell/upgrade-trip.ps1")];
    callboard_tests::served::run_script(&change, &scripts.concat());
}
