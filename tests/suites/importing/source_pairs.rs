//! `gate` takes a plan from one source and an export from another.

use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::collecting::collector_script;
use callboard_tests::saved_results;
use callboard_tests::served::run_script;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;
use serde_json::Value;

/// Returns the cluster as typed, as queried and, if wanted, as collected.
fn sources(text: &str, servers: &str, collects: bool) -> (TestFolder, Vec<String>) {
    let change = TestFolder::between(text, "");
    let mut names = vec!["current.toml"];
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    if collects {
        run_script(&change, &collector_script(&change, "all", ""));
        names.push("all");
    }
    // An export must be newer than the source of its plan.
    for (folder, day) in [("earlier", 0), ("queried", 100_000)] {
        std::fs::create_dir(change.path(folder)).unwrap();
        for server in servers.split_whitespace() {
            change.write(
                &format!("{folder}/{server}.json"),
                &saved_results::json_rows(&saved_results::run_query(&change, server, "", day)).to_string(),
            );
        }
    }
    names.extend((!servers.is_empty()).then_some("queried"));
    let paths = names.iter().map(|name| change.path(name)).collect();
    (change, paths)
}

fn assert_each_pair_agrees(clusters: &[(&str, &str)], collects: bool) {
    let mut wrong = Vec::new();
    for (shipped, servers) in clusters {
        let folder = if *shipped == "ssis-not-clustered" { "stand-alone" } else { shipped };
        let text = estate(shipped, &[])
            .replace(&format!("= \"{folder}/"), &format!("= \"shipped:estates/{folder}/"));
        let (change, same) = sources(&text, servers, collects);
        // A manual failover mode alone could be the first step of the plan.
        let manual = text
            .replace("\"AUTOMATIC\"", "\"MANUAL\"")
            .replace("\"SYNCHRONOUS_COMMIT\"", "\"ASYNCHRONOUS_COMMIT\"");
        let changed = (manual != text).then(|| sources(&manual, servers, collects));
        for planned in same.iter().map(|path| path.replace("queried", "earlier")) {
            let said = change.run(&format!("plan {planned} --change patch --override test -o @plan.json"));
            assert_eq!(said.code, 0, "{shipped}: {said:?}");
            let plan: Value = serde_json::from_str(&change.read("plan.json")).unwrap();
            let exports = same
                .iter()
                .map(|one| (one, true))
                .chain(changed.iter().flat_map(|(_, all)| all).map(|one| (one, false)));
            for (export, is_same) in exports {
                // A typed estate has no logins and jobs.
                let option = if export.ends_with(".toml") { " --unchecked" } else { "" };
                let said = change.run(&format!(
                    "gate @plan.json --approved {} --current {export}{option}",
                    plan["hash"].as_str().unwrap()
                ));
                if (said.code == 0, said.err.contains("ASYNCHRONOUS")) != (is_same, !is_same) {
                    wrong.push(format!("{shipped}, {planned}, {export}: {}{}", said.out, said.err));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test(thorough)]
fn a_typed_estate_and_the_query_pass_each_others_gate_until_a_mode_changes() {
    assert_each_pair_agrees(&[("two-data-centers", "N1 N2 N3")], false);
}

#[test]
#[ignore = "long: in .ci/full"]
fn all_sources_pass_each_others_gate_until_a_mode_changes() {
    let clusters = [
        ("two-data-centers", "N1 N2 N3"),
        ("contoso", ""),
        ("ssis-same-role", ""),
        ("ssis-own-role", ""),
        ("ssis-not-clustered", ""),
    ];
    assert_each_pair_agrees(&clusters, true);
}
