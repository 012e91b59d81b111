//! The program where nothing else is: in a folder without the project, as after `cargo install`.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use callboard::disk::DiskFiles;
use callboard_tests::{Said, callboard_in};
use callboard_validator::rules::RULES;
use serde_json::Value;

const SCENARIO: &str = "shipped:s02-different-group-failover";

/// The working folder of this suite. Nothing in it is the project's.
fn elsewhere() -> &'static Path {
    static FOLDER: OnceLock<PathBuf> = OnceLock::new();
    FOLDER.get_or_init(|| {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("installed");
        std::fs::create_dir_all(&folder).unwrap();
        folder
    })
}

fn callboard(arguments: &[&str]) -> Said {
    callboard_in(elsewhere(), DiskFiles, arguments)
}

/// A folder in the working folder with these files.
fn with_files(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = elsewhere().join(name);
    std::fs::create_dir_all(&folder).unwrap();
    files.iter().for_each(|(file, text)| std::fs::write(folder.join(file), text).unwrap());
    folder
}

#[test]
fn the_commands_of_rule_pages_work() {
    let mut count = 0;
    for rule in RULES {
        let spans = rule.page.split('`').skip(1).step_by(2);
        for command in spans.filter_map(|span| span.strip_prefix("callboard ")) {
            let said = callboard(&command.split_whitespace().collect::<Vec<_>>());
            assert_eq!((said.code, said.err.as_str()), (0, ""), "{}: callboard {command}", rule.code);
            count += 1;
        }
        let explained = callboard(&["explain", rule.code]);
        assert_eq!(explained.code, 0, "{}", rule.code);
    }
    assert!(count > 50, "{count} commands were found");
}

#[test]
fn every_command_takes_a_shipped_file() {
    for (arguments, code) in [
        (&["validate", "shipped:k2d"][..], 0),
        (&["run", SCENARIO], 0),
        (&["what-if", "shipped:k2d", "node-power-off", "N2"], 0),
        (&["sweep", "shipped:k2d-rates", "--faults", "1", "--only", "nodes"], 1),
        (&["sample", "shipped:k2d-rates", "--runs", "5", "--years", "1"], 0),
        (&["hop", "shipped:k2d"], 0),
        // It is read; what a lesson tries has no recorded answer to compare with.
        (&["hop", "verify", "shipped:double-hop.json"], 4),
        (&["compare", "shipped:k2", "shipped:k2d", "shipped:stand-alone"], 0),
        (&["diff", "shipped:k2", "shipped:k2d"], 0),
        (&["diff", "shipped:s23a-static-votes", "shipped:s23b-the-node-without-the-vote-dies"], 0),
        (&["explain", "placement", "shipped:k2", "SSIS"], 0),
        (&["explain", "state", "shipped:k2", "SSIS"], 0),
        (&["lesson", "shipped:quorum"], 0),
    ] {
        let said = callboard(arguments);
        assert_eq!((said.code, said.out.is_empty()), (code, false), "{arguments:?}: {}", said.err);
    }
}

#[test]
fn a_file_of_the_users_own_may_build_on_a_shipped_one() {
    let scenario = "title = \"mine\"\nestate = \"shipped:k2d\"\n[[script]]\nat = \"0s\"\ndo = \"node-power-off\"\ntarget = \"N2\"\n[expect]\nvalidate = [\"DEL001:warning\"]\n";
    let folder = with_files("mine", &[("s.toml", scenario)]);
    let said = callboard(&["run", folder.join("s.toml").to_str().unwrap(), "--format", "json"]);
    let runs: Value = serde_json::from_str(&said.out).unwrap();
    assert_eq!(runs["runs"][0]["final"]["resources"]["SSIS"]["node"], "N1", "{}", said.err);
}

/// `callboard explain shipped:k2d > estate.toml`
#[test]
fn a_shipped_file_can_be_copied_and_still_finds_what_it_names() {
    for name in ["shipped:k2d", "shipped:s10-steps-to-the-letter", "shipped:s27-one-bracket-short"] {
        let copied = callboard(&["explain", name]);
        let folder = with_files("copied", &[("copy.toml", &copied.out)]);
        let [original, copy] = [name, folder.join("copy.toml").to_str().unwrap()].map(|file| {
            let said = callboard(&["validate", file, "--format", "json"]);
            let report: Value = serde_json::from_str(&said.out).unwrap();
            let codes = |finding: &Value| (finding["code"].clone(), finding["message"].clone());
            report["findings"].as_array().unwrap().iter().map(codes).collect::<Vec<_>>()
        });
        assert!(!original.is_empty() && copy == original, "{name}");
    }
    let folder = callboard(&["explain", "shipped:estates"]);
    assert!(folder.code == 2 && folder.err.contains("ssis-own-role"), "{}", folder.err);
}

#[test]
fn a_wrong_name_says_what_is_near() {
    for (name, told) in [
        ("shipped:ssis-own-rol", "did you mean `shipped:ssis-own-role`?"),
        ("shipped:s01-same-group-fialover", "did you mean `shipped:s01-same-group-failover`?"),
        ("shipped:quorun", "did you mean `shipped:quorum`?"),
        ("shipped:zzz", "these folders ship with callboard: shipped:"),
        ("shipped:n1.reg", "it could be shipped:estates/k2/n1.reg, shipped:estates/k2d/n1.reg"),
    ] {
        let said = callboard(&["validate", name]);
        assert_eq!((said.code, said.out.as_str()), (2, ""), "{name}");
        assert!(said.err.contains(told), "{name}: {}", said.err);
    }
    let folder = callboard(&["what-if", "shipped:estates", "node-power-off", "N1"]);
    assert!(folder.code == 2 && folder.err.contains("such as `shipped:estates/"), "{}", folder.err);
}

#[test]
fn names_from_before_the_files_were_moved_still_find_them() {
    for (name, count) in [
        ("scenarios/s01-same-group-failover.toml", 1),
        ("scenarios/conformance/w-hb-02-windows-server-2019.toml", 1),
        // The folders of today are found too, where the project is not at hand.
        ("scenarios/delegation", 6),
    ] {
        let said = callboard(&["run", name, "--format", "json"]);
        let runs: Value = serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{name}: {}", said.err));
        assert_eq!((said.code, runs["runs"].as_array().unwrap().len()), (0, count), "{name}");
    }
    let scenario = "title = \"mine\"\nestate = \"../callboard/scenarios/conformance/estates/m3w.toml\"\n[expect]\nverdict = \"yes\"\n";
    let folder = with_files("former", &[("s.toml", scenario)]);
    assert_eq!(callboard(&["run", folder.join("s.toml").to_str().unwrap()]).code, 0);
}

#[test]
fn a_counter_example_on_a_shipped_estate_can_be_played() {
    let file = with_files("found", &[]).join("found.toml");
    let file = file.to_str().unwrap();
    let swept = ["sweep", "shipped:k2d-rates", "--faults", "1", "--only", "nodes", "--force"];
    assert_eq!(callboard(&[&swept[..], &["--counterexample", file]].concat()).code, 1);
    let played = callboard(&["run", file]);
    assert!(played.code == 1 && played.out.contains("Promised: C1"), "{}{}", played.out, played.err);
}

#[test]
fn a_shipped_file_is_never_written_to() {
    let written = callboard(&[
        "validate",
        "shipped:s27-one-bracket-short",
        "shipped:estates/k2/default.reg",
        "shipped:k2a",
        "--suggest",
        "--write",
    ]);
    assert!(!written.out.contains("changed"), "{}", written.out);
    let found =
        callboard(&["sweep", "shipped:k2", "--only", "witness", "--counterexample", "shipped:mine.toml"]);
    assert_eq!(found.code, 2);
    assert!(found.err.contains("never changed; name a file of your own"), "{}", found.err);
}

#[test]
fn files_of_other_programs_are_skipped_and_counted() {
    let cargo = "[package]\nname = \"mine\"\nversion = \"1.0.0\"\n[dependencies]\nserde = \"1\"\n";
    let scenario = "title = \"mine\"\nestate = \"shipped:k2\"\n[expect]\nworks = [\"SQLG\"]\n";
    let folder = with_files(
        "mixed",
        &[("Cargo.toml", cargo), ("pom.xml", "<project><name>mine</name></project>"), ("s.toml", scenario)],
    );
    let folder = folder.to_str().unwrap();
    let run = callboard(&["run", folder]);
    assert!(run.code == 0 && run.out.contains("skipped 1 file of other programs"), "{}{}", run.out, run.err);
    let validate = callboard(&["validate", folder, "--format", "json"]);
    assert!(
        validate.code == 0 && validate.err.contains("skipped 2 files"),
        "{}{}",
        validate.out,
        validate.err
    );
    assert!(!validate.out.contains("Cargo.toml"), "{}", validate.out);
    let asked = callboard(&["validate", &format!("{folder}/Cargo.toml")]);
    assert_eq!(asked.code, 1, "a file that is asked for is checked: {}", asked.out);
}
