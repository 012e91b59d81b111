//! Answers use what an estate implies, and state nothing that was not read.

use callboard_tests::{Overlay, callboard_on, fresh};
use serde_json::Value;

fn ask(estate: &str, command: &str, words: &[&str]) -> Value {
    let files = Overlay([("e.toml".to_owned(), estate.as_bytes().to_vec())].into());
    let said = callboard_on(files, &[&[command, "e.toml"], words, &["--format", "json"]].concat());
    serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{}", said.err))
}

/// The pair of replicas, with lines added after the last of each of these texts.
fn pair_with(additions: &[(&str, &str)]) -> String {
    let mut estate = fresh::read("scenarios/estates/replica-pair.toml");
    for (after, lines) in additions {
        estate.insert_str(estate.rfind(after).unwrap() + after.len(), &format!("\n{lines}"));
    }
    estate
}

fn has_reason(answer: &Value, field: &str, word: &str) -> bool {
    answer["reasons"].as_array().unwrap().iter().any(|reason| reason[field] == word)
}

const SECONDARY: &str = "replica-server-name = \"N2\"";
const TWO_SUBNETS: [(&str, &str); 2] =
    [("\nname = \"N1\"", "subnet = '192.0.2.0/24'"), ("\nname = \"N2\"", "subnet = '198.51.100.0/24'")];

#[test]
fn an_address_stays_in_the_subnet_of_its_nodes() {
    let estate = pair_with(&TWO_SUBNETS);
    assert_eq!(ask(&estate, "what-if", &["lose", "N1"])["answer"]["verdict"], "no");
    assert_eq!(ask(&estate, "validate", &[])["findings"][0]["rule"], "CLU028");

    let second =
        "[[resource]]\nname = 'Far IP'\ntype = 'IP Address'\ngroup = 'Sales'\naddress = '198.51.100.60'";
    let estate = estate.replace(r#"["Sales IP"]"#, "'[Sales IP] or [Far IP]'") + second;
    let result = ask(&estate, "what-if", &["lose", "N1"]);
    let states = ["Sales IP", "Far IP"].map(|name| result["after"]["resources"][name]["state"].clone());
    assert_eq!(states, ["Offline", "Online"]);
    assert_eq!(result["answer"]["listeners"][0]["listener"], "SALESLSN");
}

#[test(thorough)]
fn a_failover_to_an_unread_replica_promises_nothing() {
    let estate = pair_with(&[(SECONDARY, "unknown = ['synchronization-state']")]);
    for words in [&["lose", "N1"][..], &["patch", "N1"], &["failover", "Sales AG", "to=N2"]] {
        assert_eq!(ask(&estate, "what-if", words)["answer"]["data_loss"][0]["loss"], "unknown", "{words:?}");
        assert_eq!(ask(&pair_with(&[]), "what-if", words)["answer"]["data_loss"][0]["loss"], "none");
    }
}

#[test(thorough)]
fn each_failover_to_a_newer_release_upgrades_the_databases() {
    let estate = pair_with(&[(SECONDARY, "sql-server = '2022'")]);
    for words in [&["lose", "N1"][..], &["patch"], &["service-kill", "Sales AG"]] {
        assert!(
            has_reason(&ask(&estate, "what-if", words)["answer"], "kind", "databases-upgraded"),
            "{words:?}"
        );
    }
    assert!(!has_reason(&ask(&estate, "what-if", &["lose", "N2"])["answer"], "kind", "databases-upgraded"));
}

#[test(thorough)]
fn a_loop_leaves_its_role_offline_until_its_cause_ends() {
    for (role_keys, disk_keys) in [
        ("", ", restart-threshold = 4294967295"),
        ("", ", restart-period = 0"),
        ("", ", restart-threshold = 4294967295, restart-delay = 0"),
        (", failover-period = 0", ""),
        (", failover-threshold = 4000000000", ""),
    ] {
        let estate = format!(
            "windows-server = '2019'\nnode = [{{ name = 'N1' }}, {{ name = 'N2' }}]\n\
             group = [{{ name = 'Files'{role_keys} }}]\n\
             resource = [{{ name = 'Disk', type = 'Physical Disk', group = 'Files'{disk_keys} }}]"
        );
        let answer = &ask(&estate, "what-if", &["disk-corrupt", "Disk"])["answer"];
        assert!(
            answer["verdict"] == "no" && has_reason(answer, "detail", "keeps-failing"),
            "{estate}\n{answer}"
        );
        let repaired = ask(
            &estate,
            "what-if",
            &["disk-corrupt", "Disk", "--then", "repair", "Disk", "fault=disk-corrupt"],
        );
        assert_eq!(repaired["after"]["resources"]["Disk"]["state"], "Online", "{estate}");
    }
}
