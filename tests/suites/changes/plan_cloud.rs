//! Plans that need a person at a load balancer, or in the network of Azure or AWS.

use callboard_tests::changes::TestFolder;
use callboard_tests::groups::{BALANCED, SUBNET_EACH};
use serde_json::Value;

fn plan_of(estate: &str, old: &str, new: &str) -> Value {
    assert!(estate.contains(old), "{old}");
    TestFolder::between(estate, &estate.replace(old, new)).plan("").1
}

/// The work outside the cluster, as `STEP/STEPS: CHANGE`.
fn outside(plan: &Value) -> Vec<String> {
    let steps = plan["steps"].as_array().unwrap();
    assert!(plan["gate"]["open"] == true && plan["answer"]["verdict"] == "unknown", "{:#}", plan["gate"]);
    let unsimulated = steps.iter().filter(|step| step["simulated"] == false && step["who"] == "person");
    let place = |step: &Value| match step["id"].as_u64().unwrap() {
        1 => "first".to_owned(),
        id if id == steps.len() as u64 => "last".to_owned(),
        id => format!("before {}", steps[id as usize]["title"].as_str().unwrap()),
    };
    unsimulated
        .map(|step| format!("{}: {}", place(step), step["changes"][0]["what"].as_str().unwrap()))
        .collect()
}

#[test]
fn the_load_balancer_gets_the_new_before_the_cluster_and_loses_the_old_after_it() {
    assert_eq!(
        outside(&plan_of(BALANCED, "10.5.0.20", "10.5.0.21")),
        [
            "first: Addition of the front end 10.5.0.21, a probe of port 59999 for 10.5.0.21, a rule for 10.5.0.21:1433",
            "last: Removal of a rule for 10.5.0.20:1433, a probe of port 59999 for 10.5.0.20, the front end 10.5.0.20",
        ]
    );
    assert_eq!(
        outside(&plan_of(BALANCED, "port = 1433", "port = 1444")),
        [
            "first: Addition of a network rule for port 1444, a rule for 10.5.0.20:1444",
            "last: Removal of a rule for 10.5.0.20:1433",
        ]
    );
    assert_eq!(
        outside(&plan_of(BALANCED, "AZ2", "AZ3")),
        [
            "first: Addition of network rules for AZ3, AZ3 in the back-end pool of Crm",
            "last: Removal of AZ2 in the back-end pool of Crm, network rules for AZ2",
        ]
    );
}

#[test]
fn a_probe_changes_with_its_port_and_clients_are_cut_off_meanwhile() {
    let plan = plan_of(BALANCED, "59999", "58888");
    assert!(outside(&plan)[0].starts_with("before Set ProbePort"), "{:?}", outside(&plan));
    assert!(plan["warnings"].as_array().unwrap().iter().any(|one| one["kind"] == "unreachable"));
}

#[test(thorough)]
fn an_address_is_assigned_to_its_machine_and_goes_to_its_successor() {
    assert_eq!(
        outside(&plan_of(SUBNET_EACH, "10.2.0.20", "10.2.0.21")),
        ["first: Addition of the address 10.2.0.21 on W2", "last: Removal of the address 10.2.0.20 on W2"]
    );
    let handover = "before Remove the replica W2 from Crm: Change from the address 10.2.0.20 on W2 to the address 10.2.0.20 on W3";
    assert_eq!(outside(&plan_of(SUBNET_EACH, "W2", "W3"))[1], handover);
}

#[test(thorough)]
fn other_changes_in_a_cloud_need_nobody_there() {
    let plan = plan_of(BALANCED, "failover-threshold = 6", "failover-threshold = 7");
    assert_eq!((&plan["answer"]["verdict"], plan["steps"].as_array().unwrap().len()), (&"yes".into(), 1));
}

#[test(thorough)]
fn a_listener_is_not_made_anew_without_a_probe_port_that_was_not_read() {
    let unread = BALANCED.replace("probe-port = 59999", "unknown = ['probe-port']");
    let plan = plan_of(&unread, "dns-name = 'crmlsn'", "dns-name = 'saleslsn'");
    assert_eq!(plan["gate"]["open"], false);
    assert!(plan["gate"]["unread"].to_string().contains("ProbePort"), "{:#}", plan["gate"]);
}

#[test(thorough)]
fn a_new_name_of_a_clustered_instance_cuts_off_its_clients() {
    let current = include_str!("../../fixtures/clustered-primary.toml");
    let alone = current
        .split(" { name = \"FinAG_10.1")
        .next()
        .unwrap()
        .replace(", { name = \"FinAG\", owner-node = \"FC1\" }", "")
        + "]";
    let plan = plan_of(&alone, "\"FINSQL\"", "\"FINSQL2\"");
    assert!(plan["warnings"].to_string().contains("no client reaches FINSQL."), "{:#}", plan["warnings"]);
}

#[test]
fn a_port_that_is_in_use_closes_the_gate() {
    for (old, new) in [("port = 1433", "port = 5022"), ("59999", "1433")] {
        let plan = plan_of(BALANCED, old, new);
        assert!(
            plan["gate"]["open"] == false && plan["gate"].to_string().contains("both need port"),
            "{new}"
        );
    }
}
