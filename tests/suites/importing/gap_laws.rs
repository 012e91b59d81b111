//! A part that fails costs only the answers that need it, and never makes a cluster look better.

use std::collections::BTreeSet;

use callboard_tests::answers::output_on_one_line;
use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::collector_script;
use callboard_tests::flaws::ask;
use callboard_tests::replica_results::{REVOKED, Results, cluster_with_replicas};
use callboard_tests::served::run_script;
use callboard_validator::import::{COLLECTOR_PARTS, EXPORT_SCRIPT_TEXT};
use serde_json::{Value, json};

/// Returns the results once for each part of the query, with an error in that part.
fn with_each_part_failed(results: &Results) -> Vec<(String, String)> {
    let ends = results.0.iter().filter(|row| row["fact"] == "WAS_READ");
    let parts: BTreeSet<&str> = ends.filter_map(|row| row["fact_name"].as_str()).collect();
    assert!(parts.contains("permission"));
    let mut all = Vec::new();
    for part in parts {
        let mut failed = results.clone();
        for row in failed.0.iter_mut().filter(|row| row["fact"] == "WAS_READ" && row["fact_name"] == part) {
            row["fact"] = json!("NOT_READ");
            row["fact_state"] = json!("207:3");
            row["fact_name"] = json!(format!("{part}: Invalid column name."));
        }
        all.push((part.to_owned(), failed.to_json()));
    }
    all
}

fn assert_never_better(before: &str, afterwards: Vec<(String, String)>) {
    let change = TestFolder::between("", "");
    change.write("before.json", before);
    change.run("report @before.json -o @week1.json");
    for (part, after) in afterwards {
        change.write("after.json", &after);
        let said = output_on_one_line(&change, "diff @before.json @after.json");
        assert!(!said.starts_with("BETTER"), "{part}: {said}");
        let report = ask(&change, "report @after.json --since @week1.json");
        for cluster in report["clusters"].as_array().unwrap() {
            let causes = cluster["causes"].as_array().unwrap();
            assert!(causes.iter().all(|cause| cause["state"] != "fixed"), "{part}: {causes:?}");
        }
    }
}

#[test(thorough)]
fn a_failed_part_of_the_query_is_named_with_its_error() {
    let change = TestFolder::between("", "");
    for (part, text) in with_each_part_failed(&Results::of("", 0)) {
        change.write("all.json", &text);
        let said = output_on_one_line(&change, "report @all.json -o @page.html");
        assert!(said.starts_with("NOTHING TO FIX") && said.contains("error 207 in line 3"), "{part}: {said}");
    }
}

#[test(thorough)]
fn a_failed_part_of_the_query_restores_no_permission() {
    assert_never_better(&Results::of(REVOKED, 0).to_json(), with_each_part_failed(&Results::of(REVOKED, 7)));
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_failed_part_of_the_query_fixes_nothing() {
    for keys in [
        "log-backups = [],",
        "lacks-connect = ['N1'],",
        "endpoint-certificate = 'expired',",
        "redo-time = 3000,",
        "lacks-trustworthy = ['Ledger'],",
        "suspect-databases = ['Ledger'],",
    ] {
        assert_never_better(&Results::of(keys, 0).to_json(), with_each_part_failed(&Results::of(keys, 7)));
    }
}

/// Returns the collector's file for a pair.
fn collected(keys: &str) -> String {
    let change = TestFolder::between(&cluster_with_replicas(2, "kind = 'job'", keys), "");
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    let script =
        collector_script(&change, "all", "") + "Get-ChildItem all | Copy-Item -Destination all.json\n";
    run_script(&change, &script);
    change.read("all.json")
}

fn with_each_block_failed(file: &str) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for part in COLLECTOR_PARTS {
        let mut failed: Value = file.parse().unwrap();
        failed[part.name] = Value::Null;
        failed["not_read"] = json!([{ "Part": part.name, "Reason": "Access is denied." }]);
        // The format is recognized by its first key.
        failed.as_object_mut().unwrap().remove("schema");
        all.push((part.name.to_owned(), failed.to_string().replacen('{', r#"{"schema":"collected/1","#, 1)));
    }
    all
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_failed_part_of_the_collector_costs_only_what_it_could_decide() {
    let sound = collected("");
    let faulty = collected(REVOKED);
    let change = TestFolder::between("", "");
    let mut harmless = Vec::new();
    for (part, text) in with_each_block_failed(&sound) {
        change.write("all.json", &text);
        let said = output_on_one_line(&change, "report @all.json -o @page.html");
        assert!(said.contains("Access is denied"), "{part}: {said}");
        if said.starts_with("NOTHING TO FIX") {
            harmless.push(part);
        } else {
            assert!(said.starts_with("UNKNOWN"), "{part}: {said}");
        }
    }
    assert_eq!(
        harmless,
        [
            "preferred_owners",
            "checkpoints",
            "shared_volumes",
            "shared_volume_owners",
            "resource_types",
            "volumes",
            "fault_domains",
            "group_sets",
            "affinity_rules",
            "ssis_registry",
            "ssis_files",
            "ssis_dcom"
        ]
    );
    assert_never_better(&faulty, with_each_block_failed(&faulty));
}

#[test]
fn the_names_of_files_do_not_decide_a_contradiction() {
    for states in [["Up", "Paused"], ["Paused", "Up"]] {
        let change = TestFolder::between("", "");
        for (file, state) in ["a.csv", "b.csv"].into_iter().zip(states) {
            change.write(file, &format!("Name,State,NodeWeight\nN1,Up,1\nN2,{state},1\n"));
        }
        change.run("import @a.csv @b.csv -o @out");
        let estate = change.read("out/estate.toml");
        assert!(
            estate.contains("which is newer") && estate.contains("\"state\"") && !estate.contains("state = "),
            "{estate}"
        );
    }
}
