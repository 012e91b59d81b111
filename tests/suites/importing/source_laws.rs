//! A cluster with faults has not changed just because it was typed, queried or collected.

use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::{collector_script, query_output};
use callboard_tests::faults::{Fault, cluster};
use callboard_tests::layouts::Layout;
use callboard_tests::plans::approve;
use callboard_tests::served::run_script;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;

/// `names` has a fault that every source shows and a fix plan repairs.
fn assert_unchanged(layout: Layout, names: &[&str]) {
    let all = Fault::of(&[layout]);
    let faults = Vec::from_iter(names.iter().map(|name| all.iter().find(|one| one.name == *name).unwrap()));
    let files = TestFolder::between(
        &cluster(&faults, &Vec::from_iter(faults.iter().map(|one| one.patch.as_str()))),
        "",
    );
    files.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    run_script(&files, &collector_script(&files, "collected", ""));
    std::fs::create_dir(files.path("queried")).unwrap();
    for server in if layout == Layout::TwoGroups { ["N1", "N2"] } else { ["SQLV1", "N3"] } {
        files.write(&format!("queried/{server}.txt"), &query_output(&files, server, ""));
    }
    // Either export must be able to follow the other, so both get one time.
    for source in ["queried", "collected"] {
        files.run(&format!("import @{source} -o @{source}-estate"));
        let name = format!("{source}-estate/estate.toml");
        let text = files.read(&name);
        let lines = text
            .lines()
            .map(|line| if line.starts_with("read-at") { "read-at = '2026-01-01T00:00:00Z'" } else { line });
        files.write(&name, &Vec::from_iter(lines).join("\n"));
    }
    let sources = ["current.toml", "queried-estate", "collected-estate"];
    let mut wrong = Vec::new();
    for (at, planned) in sources.iter().enumerate() {
        let gate = approve(&files, &format!("plan{at}"), &format!("@{planned} --change fix"));
        for current in sources {
            let said = files.run(&format!("{gate} @{current}"));
            let warns = said.out.lines().any(|line| {
                line.contains("new since")
                    || line.starts_with("Warning") && !line.contains("like the plan's own")
            });
            if said.code != 0 || warns {
                wrong.push(format!("{planned} to {current}\n{}{}", said.out, said.err));
            }
        }
    }
    assert!(wrong.is_empty(), "{names:?} in {}:\n{}", files.0.keep().display(), wrong.join("\n"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_an_unchanged_cluster_gets_go_for_each_pair_of_sources() {
    assert_unchanged(
        Layout::TwoGroups,
        &["manual failover", "missing login", "stopped Agent", "missing tempdb folder"],
    );
}

#[test]
#[ignore = "long: in .ci/full"]
fn other_unchanged_clusters_get_go_for_each_pair_of_sources() {
    assert_unchanged(
        Layout::TwoGroups,
        &["permissions of SYSTEM", "suspended by SQL Server", "two SIDs", "failed witness"],
    );
    assert_unchanged(Layout::TwoGroups, &["stopped endpoint", "disabled login", "asynchronous partner"]);
    assert_unchanged(
        Layout::GroupOnInstance,
        &["disabled SYSTEM", "suspended by a user", "no private key", "no CONNECT"],
    );
}
