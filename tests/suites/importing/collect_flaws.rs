//! A flaw that is put into a simulated cluster comes back from the collector and the import.

use callboard_tests::answers::what_if_lost;
use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::{collector_script, query_output};
use callboard_tests::flaws;
use callboard_tests::flaws::conditions;
use callboard_tests::served::run_script;
use callboard_validator::import::EXPORT_SCRIPT_TEXT;

/// Collects an estate into the folder `all`, after these commands.
fn collected(text: &str, before: &str) -> TestFolder {
    let change = TestFolder::between(text, "");
    change.write("collect.ps1", EXPORT_SCRIPT_TEXT);
    run_script(&change, &collector_script(&change, "all", before));
    change
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_flaw_of_an_instance_comes_back_with_its_verdict() {
    let mut wrong = Vec::new();
    for (seed, flaw) in (200..).zip(flaws::of_instances()) {
        let change = collected(&flaws::instance(seed, &flaw.patch), "");
        let [whole, read] = ["current.toml", "all"].map(|file| what_if_lost(&change, file, "SQL1"));
        let said = change.run("what-if @all lose SQL1").out;
        if read["verdict"] != whole["verdict"] || !said.contains(flaw.words) {
            wrong.push(format!("{}\n{said}", flaw.patch));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_start_passes_only_on_a_node_that_was_read() {
    let text = flaws::instance(0, "");
    let sound = collected(&text, "");
    let said = sound.run("report @all -o @page.html").out;
    assert!(!said.contains("\nProblem") && !said.contains("\nWarning"), "{said}");
    assert_eq!(conditions(&sound, "all")[1], "passed");
    let unread = collected(&text, "Stop-Computer SQL2 -Force; Start-Sleep 60");
    assert_eq!(conditions(&unread, "all")[1], "unknown");
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_flaw_of_a_replica_comes_back_from_the_query() {
    let on_primary = "resource = [{ name = 'Orders AG', automated-backup-preference = 'PRIMARY' }]";
    let without_job = ("log-backups = []\nlog-backup-jobs = []", "Log backup");
    for (keys, words) in flaws::OF_REPLICAS.into_iter().chain([without_job]) {
        let change = TestFolder::between(&flaws::group(keys, on_primary), "");
        std::fs::create_dir(change.path("all")).expect("the folder is ours");
        for node in ["N1", "N2", "N3"] {
            change.write(&format!("all/{node}.txt"), &query_output(&change, node, ""));
        }
        let said = change.run("what-if @all lose N1");
        assert!(said.out.contains(words), "{keys}\n{}{}", said.out, said.err);
    }
}
