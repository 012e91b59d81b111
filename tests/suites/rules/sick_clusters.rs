//! `validate` tells about a sick cluster, and skips none.

use std::fs;

use callboard_tests::{Said, callboard};
use serde_json::Value;

const HEALTHY: &str = "Name,Id,State\nN1,1,Up\nN2,2,Up\n
Name,OwnerNode,State\nSales,N1,Online\nCluster Group,N1,Online\n
Name,State,OwnerGroup,ResourceType\nDisk,Online,Sales,Physical Disk\nWitness,Online,Cluster Group,Cloud Witness\n
Name,State,Metric,Role\nPublic,Up,70000,3\n";

fn on_folder(command: &str, files: &[(&str, &str)], options: &[&str]) -> Said {
    let folder = callboard_tests::scratch::folder();
    for (name, text) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    callboard(&[&[command, folder.path().to_str().unwrap()], options].concat())
}

/// The exit code with `--fail-on warning`, and the rules of the warnings and errors.
fn alarms(files: &[(&str, &str)]) -> (u8, Vec<String>) {
    let said = on_folder(
        "validate",
        files,
        &["--windows-server", "2022", "--fail-on", "warning", "--format", "json"],
    );
    let result: Value = serde_json::from_str(&said.out).expect(&said.err);
    let findings = result["findings"].as_array().unwrap().iter().filter(|one| one["severity"] != "info");
    (said.code, findings.map(|one| one["rule"].as_str().unwrap().to_owned()).collect())
}

#[test(thorough)]
fn each_sickness_of_an_export_is_a_warning() {
    assert_eq!(alarms(&[("c.txt", HEALTHY)]), (0, vec![]));
    for (healthy, sick, rule) in [
        ("N2,2,Up", "N2,2,Down", "CLU039"),
        ("N2,2,Up", "N2,2,Paused", "CLU039"),
        ("Disk,Online", "Disk,Failed", "CLU040"),
        ("Witness,Online", "Witness,Failed", "CLU040"),
        ("Sales,N1,Online", "Sales,N1,Failed", "CLU041"),
        ("Public,Up", "Public,Partitioned", "CLU041"),
    ] {
        let text = HEALTHY.replace(healthy, sick);
        let (code, mut rules) = alarms(&[("c.txt", &text)]);
        rules.dedup();
        assert_eq!((code, rules), (1, vec![rule.to_owned()]), "{sick}");
        for format in ["text", "sarif", "junit", "github", "csv"] {
            let said =
                on_folder("validate", &[("c.txt", &text)], &["--windows-server", "2022", "--format", format]);
            let state = sick.rsplit(',').next().unwrap().to_lowercase();
            assert!(said.out.to_lowercase().contains(&state), "{sick} as {format}");
        }
    }
}

#[test(thorough)]
fn every_cluster_of_a_folder_is_checked() {
    let sick = HEALTHY.replace("Disk,Online", "Disk,Failed");
    let other = HEALTHY.replace("N1", "M1").replace("N2", "M2");
    let estate = "windows-server = '2022'\nnode = [{ name = 'A' }, { name = 'B' }, { name = 'C' }]";
    for files in [
        [("east/estate.toml", estate), ("west/c.txt", &sick)],
        [("east.toml", estate), ("west.txt", &sick)],
        [("east/c.txt", HEALTHY), ("far/west/c.txt", &sick)],
        [("east.txt", &other), ("west.txt", &sick)],
        [("Cargo.toml", "[package]"), ("west/c.txt", &sick)],
    ] {
        assert_eq!(alarms(&files), (1, vec!["CLU040".to_owned()]), "{files:?}");
    }
    let without_release =
        on_folder("validate", &[("east.toml", estate), ("west/c.txt", HEALTHY)], &["--fail-on", "warning"]);
    assert!(without_release.code == 1 && without_release.out.contains("west"), "{without_release:?}");
    assert_eq!(on_folder("validate", &[("east.toml", estate), ("west/estate.toml", "")], &[]).code, 1);
}

#[test(thorough)]
fn the_text_groups_the_findings_of_a_rule_and_json_keeps_each() {
    let resources = (1..=50)
        .map(|at| format!("[[resource]]\nname = 'R{at}'\ntype = 'Generic Application'\ngroup = 'G'\n"));
    let estate = format!(
        "windows-server = '2022'\nnode = [{{ name = 'A' }}]\ngroup = [{{ name = 'G' }}]\n{}",
        resources.collect::<String>()
    );
    let text = on_folder("validate", &[("estate.toml", &estate)], &["--only", "CLU010"]).out;
    assert!(text.matches("CLU010 ").count() == 1 && text.contains("49 more"), "{text}");
    let json = on_folder("validate", &[("estate.toml", &estate)], &["--format", "json"]).out;
    let json: Value = serde_json::from_str(&json).unwrap();
    assert_eq!(json["findings"].as_array().unwrap().iter().filter(|one| one["rule"] == "CLU010").count(), 50);
}

#[test(thorough)]
fn a_listing_of_the_resources_of_some_roles_is_not_taken_for_all() {
    let verdict = |text: &str| {
        let said = on_folder(
            "what-if",
            &[("c.txt", text)],
            &["lose", "N2", "--windows-server", "2022", "--format", "json"],
        );
        serde_json::from_str::<Value>(&said.out).unwrap()["answer"]["verdict"].clone()
    };
    assert_ne!(verdict(HEALTHY), "no", "the witness that is Online votes");
    assert_eq!(verdict(&HEALTHY.replace("Sales,N1,Online", "Sales,N1,Online\nStock,N2,Online")), "unknown");
}
