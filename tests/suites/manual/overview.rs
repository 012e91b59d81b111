//! The help lists the commands in groups, with examples that work.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use callboard_tests::changes::TestFolder;
use callboard_tests::fresh::read;
use callboard_tests::manual::hand_written_pages;
use callboard_tests::{callboard, workspace};
use serde_json::Value;

/// Lists the commands of the man page, in alphabetical order.
fn all_commands() -> Vec<String> {
    let man = callboard(&["man"]).out.replace("\\-", "-");
    let names = man.lines().filter_map(|line| line.strip_prefix("callboard-")?.strip_suffix("(1)"));
    let mut all = Vec::from_iter(names.map(str::to_owned));
    all.sort_unstable();
    all
}

/// A new command fails here until the quick tests run it.
#[test]
fn every_command_runs() {
    // Each call has the start of its output. Later calls read the files of earlier ones.
    const CALLS: [(&str, &str); 25] = [
        ("help", "Validates"),
        ("example", "CLUSTERS"),
        ("new cluster --servers SQL1,SQL2 --witness file-share --windows-server 2019 -o @new.toml", ""),
        ("import tests/fixtures/exports/alma.collected.json -o @imported", "IMPORTED"),
        ("report @current.toml -o @page.html", "NOTHING TO FIX"),
        ("what-if @current.toml lose N1", "YES"),
        ("validate @new.toml", "NO ERRORS"),
        ("hop shipped:ssis-same-role", "WORKS"),
        ("explain CLU009", "# CLU009"),
        ("lesson quorum --answers", "Quorum"),
        ("compare shipped:k2 shipped:k2d", "TRADE-OFF"),
        ("diff @current.toml @desired.toml", "SAME"),
        ("run shipped:s02-different-group-failover", "PASS"),
        ("plan @current.toml --change patch -o @plan.json", "READY"),
        ("apply @plan.json", "READY"),
        ("gate @plan.json --approved HASH --current @current.toml", "GO"),
        ("sample shipped:k2d-rates --runs 2 --years 1 --shard 0/1 -o @part.json", ""),
        ("merge @part.json", "SAMPLED"),
        ("sweep @current.toml --faults 1 --only nodes", "SWEPT"),
        ("serve --module @modules", ""),
        ("redact @current.toml -o @redacted", "REDACTED"),
        ("rules", "SSIS001"),
        ("schema estate", "{"),
        ("completions bash", "_callboard"),
        ("man", ".ie"),
    ];
    let folder = TestFolder::of("replica-pair", "", "");

    for (call, start) in CALLS {
        let said = if call.contains("HASH") {
            let plan: Value = folder.read("plan.json").parse().unwrap();
            folder.run(&call.replace("HASH", plan["hash"].as_str().unwrap()))
        } else {
            folder.run(call)
        };
        assert!(said.code == 0 && said.out.starts_with(start), "{call}: {said:?}");
    }

    let called = BTreeSet::from_iter(CALLS.iter().filter_map(|(call, _)| call.split(' ').next()));
    assert_eq!(Vec::from_iter(called), all_commands());
}

#[test]
fn the_help_lists_every_command_of_the_man_page_once() {
    let help = callboard(&["help"]).out;
    let (commands, _) = help.split_once("\nOptions:").expect("the options follow the commands");
    let headings: Vec<&str> = commands.lines().filter(|line| line.ends_with(':')).collect();
    assert_eq!(
        headings,
        ["Everyday commands:", "Commands for changes:", "Commands for testing:", "More commands:"]
    );
    let mut listed: Vec<&str> =
        commands.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next()).collect();
    listed.push("help");
    listed.sort_unstable();

    assert_eq!(listed, all_commands());
    assert!(commands.lines().all(|line| line.len() <= 100), "{commands}");

    let completions = callboard(&["completions", "fish"]).out;
    assert!(listed.iter().all(|name| completions.contains(&format!("-a \"{name}\""))));
}

const EVERYDAY: [&str; 7] = ["example", "import", "report", "what-if", "validate", "hop", "explain"];

#[test(thorough)]
fn the_short_help_fits_a_screen_and_still_names_every_command() {
    let (short, full) = (callboard(&["--help"]).out, callboard(&["help"]).out);
    assert!(short.lines().count() <= 32, "{short}");
    let (commands, _) = full.split_once("\nOptions:").expect("the options follow the commands");
    let words: Vec<&str> = short.split([' ', ',', '\n']).collect();
    for name in commands.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next()) {
        assert!(words.contains(&name), "{name}");
    }
}

#[test(thorough)]
fn every_everyday_command_has_examples() {
    for (command, flag) in EVERYDAY.iter().flat_map(|command| [(command, "-h"), (command, "--help")]) {
        let help = callboard(&[command, flag]).out;
        let (_, examples) = help.split_once("\nExamples:\n").expect(command);
        assert!(examples.matches(&format!("  callboard {command} ")).count() >= 2, "{examples}");
    }
}

#[test(thorough)]
fn the_help_of_every_command_has_an_example() {
    let help = callboard(&["help"]).out;
    let (commands, _) = help.split_once("\nOptions:").expect("the options follow the commands");
    let names = commands.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    for command in
        names.chain(["new cluster", "new chain", "hop verify", "explain state", "explain placement"])
    {
        let help = callboard(&Vec::from_iter(command.split(' ').chain(["--help"]))).out;
        let (_, examples) = help.split_once("\nExample").expect(command);
        assert!(examples.contains(&format!("  callboard {command}")), "{examples}");
        assert_eq!(unlisted_examples(&help), [""; 0], "{command}");
    }
}

/// Finds the shipped estates that a text names, and `callboard example` does not list.
fn unlisted_examples(text: &str) -> Vec<&str> {
    static LIST: LazyLock<String> = LazyLock::new(|| callboard(&["example"]).out);
    let names = text.split("shipped:").skip(1);
    names
        .filter_map(|rest| rest.split(|c: char| !c.is_alphanumeric() && c != '-').next())
        .filter(|name| workspace().join(format!("scenarios/estates/{name}.toml")).exists())
        .filter(|name| !LIST.contains(&format!("\n{name} ")))
        .collect()
}

#[test]
fn the_manual_calls_examples_by_their_listed_names() {
    assert_eq!(unlisted_examples("shipped:k2a, shipped:contoso"), ["k2a"]);
    for page in hand_written_pages().into_iter().chain(["README.md".to_owned()]) {
        assert_eq!(unlisted_examples(&read(&page)), [""; 0], "{page}");
    }
}

#[test(thorough)]
fn every_listed_example_can_be_copied_and_read() {
    assert!(!callboard(&["example"]).out.contains("m4w"));
    let list = callboard(&["example", "--all"]).out;
    let names = list.lines().filter_map(|line| line.trim_start().split_once("  ")).map(|(name, _)| name);
    let folder = callboard_tests::scratch::folder();
    let copies = names.map(|name| {
        let file = if name.ends_with(".json") { name.replace('/', "-") } else { format!("{name}.toml") };
        let copy = folder.path().join(file).display().to_string();
        assert_eq!(callboard(&["example", name, "-o", &copy]).out, "");
        let said = callboard(&["validate", &copy, "--only", "SYN", "--fail-on", "warning"]);
        assert_eq!(said.code, 0, "{said:?}");
    });
    assert!(copies.count() > 30);
}
