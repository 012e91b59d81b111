//! A recovery fixes a node before it loses data, and every command states the loss of that recovery.

use callboard_tests::small_clusters::files_with;
use callboard_tests::{callboard_on, workspace};
use serde_json::Value;

const READY: &str = "start-type = 'Manual', missing-folders = []";
const LOCKED_ACCOUNT: &str =
    "[directory]\ndomain = 'corp.example'\n[[directory.account]]\nname = 'locked'\nlocked-out = true\n";

/// The primary is a clustered instance on N1 and N2, and N3 is asynchronous. `on_n2` are keys of the service there.
fn clustered_primary(on_n2: &str) -> String {
    let mut text =
        std::fs::read_to_string(workspace().join("scenarios/estates/clustered-replica.toml")).unwrap();
    for (node, keys) in [("N1", &*format!("{READY}, product-version = '15.0.4335.1'")), ("N2", on_n2)] {
        let name = format!("[[node]]\nname = \"{node}\"\n");
        text = text.replace(&name, &format!("{name}service = [{{ name = 'MSSQLSERVER', {keys} }}]\n"));
    }
    text.replace("\"SYNCHRONOUS", "\"ASYNCHRONOUS") + LOCKED_ACCOUNT
}

fn ask(estate: &str, command: &str, words: &[&str]) -> Value {
    let said =
        callboard_on(files_with(estate), &[&[command, "--format", "json", "estate.toml"], words].concat());
    serde_json::from_str(&said.out).expect(&said.err)
}

fn recoveries(what_if: &Value) -> Vec<&Value> {
    what_if["answer"]["advice"].as_array().unwrap().iter().filter(|one| one["kind"] == "recovery").collect()
}

#[test(thorough)]
fn each_fix_brings_the_instance_back_without_the_lost_node() {
    let narrow = clustered_primary(READY).replacen(r#"["N1", "N2"]"#, r#"["N1"]"#, 1);
    for (estate, fixes) in [
        (
            clustered_primary(r"start-type = 'Manual', missing-folders = ['T:\A', 'U:\B']"),
            &[r"T:\A", r"U:\B"][..],
        ),
        (
            clustered_primary("start-type = 'Disabled', certificate = 'missing'"),
            &["startup type", "certificate"],
        ),
        (clustered_primary(r"start-type = 'Manual', account = 'CORP\locked'"), &["nlock"]),
        (narrow, &["possible owner"]),
    ] {
        let answer = ask(&estate, "what-if", &["lose", "N1"]);
        let ways = recoveries(&answer);
        assert!(ways.iter().all(|way| way["loses_data"] == false), "{fixes:?}: {ways:#?}");
        let way = ways.last().unwrap();
        assert!(fixes.iter().all(|fix| way["text"].as_str().unwrap().contains(fix)), "{fixes:?}: {way:#}");
        assert!(!answer["answer"]["data_loss"].to_string().contains("possible"), "{fixes:?}");

        let mut words = vec!["lose", "N1"];
        for step in way["actions"].as_array().unwrap() {
            words.push("--then");
            words.extend(step.as_array().unwrap().iter().map(|word| word.as_str().unwrap()));
        }
        let after = ask(&estate, "what-if", &words);
        for resource in ["SQL Server", "Sales AG"] {
            let end = &after["run"]["final"]["resources"][resource];
            assert_eq!(
                (end["state"].as_str(), end["node"].as_str()),
                (Some("Online"), Some("N2")),
                "{words:?}"
            );
        }
    }
}

#[test]
fn a_fix_that_is_not_simulated_still_comes_before_the_loss() {
    let estate = clustered_primary("start-type = 'Manual', product-version = '14.0.3456.2'");
    let answer = ask(&estate, "what-if", &["lose", "N1"]);
    let [.., upgrade, forced] = recoveries(&answer)[..] else { panic!("{answer:#}") };
    assert!(upgrade["text"].as_str().unwrap().contains("pgrade the instance on N2"), "{upgrade:#}");
    assert_eq!((&upgrade["simulated"], &forced["loses_data"]), (&false.into(), &true.into()));
}

#[test(thorough)]
fn a_forced_failover_goes_to_the_replica_whose_loss_is_stated() {
    let replica = |node: &str, keys: &str| {
        format!(
            "[[replica]]\navailability-group = 'AG'\nreplica-server-name = '{node}'\nfailover-mode = 'MANUAL'\n\
             availability-mode = 'ASYNCHRONOUS_COMMIT'\n{keys}\n"
        )
    };
    for (on_n2, target) in
        [("granted-to-system = []", "N2"), ("synchronization-state = 'NOT SYNCHRONIZING'", "N3")]
    {
        let estate = "windows-server = '2022'
            sql-server = '2022'
            node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
            group = [{ name = 'Sales', owner-node = 'N1' }]
            resource = [{ name = 'AG', type = 'SQL Server Availability Group', group = 'Sales' }]\n"
            .to_owned()
            + &replica("N1", "")
            + &replica("N2", &format!("estimated-data-loss = 1\n{on_n2}"))
            + &replica("N3", "estimated-data-loss = 20");
        let answer = ask(&estate, "what-if", &["lose", "N1"]);
        let actions = recoveries(&answer).last().unwrap()["actions"].to_string();
        assert!(actions.contains(&format!("to={target}")), "{actions}");
        assert!(answer["answer"].to_string().contains(&format!("failover to {target} can lose")), "{on_n2}");
    }
}

#[test]
fn a_sweep_puts_data_at_risk_only_where_no_fix_helps() {
    let sweep = ask(&clustered_primary(r"start-type = 'Manual', missing-folders = ['T:\A']"), "sweep", &[]);
    let loss_after = |fault: &str| {
        let mut downtimes = sweep["availability_groups"].as_array().unwrap().iter();
        downtimes.find(|one| one["after"].to_string().contains(fault)).expect(fault)["loss"].clone()
    };
    assert_eq!(loss_after("node-power-off N1"), "none");
    assert_eq!(loss_after("disk-corrupt Data"), "possible");
}
