//! The help lists the commands in groups, with examples that work.

use callboard_tests::callboard;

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

    let man = callboard(&["man"]).out.replace("\\-", "-");
    let mut all: Vec<&str> =
        man.lines().filter_map(|line| line.strip_prefix("callboard-")?.strip_suffix("(1)")).collect();
    all.sort_unstable();
    assert_eq!(listed, all);
    assert!(commands.lines().all(|line| line.len() <= 100), "{commands}");

    let completions = callboard(&["completions", "fish"]).out;
    assert!(listed.iter().all(|name| completions.contains(&format!("-a \"{name}\""))));
}

const EVERYDAY: [&str; 7] = ["example", "import", "report", "what-if", "validate", "hop", "explain"];

#[test]
fn the_short_help_fits_a_screen_and_still_names_every_command() {
    let (short, full) = (callboard(&["--help"]).out, callboard(&["help"]).out);
    assert!(short.lines().count() <= 32, "{short}");
    let (commands, _) = full.split_once("\nOptions:").expect("the options follow the commands");
    let words: Vec<&str> = short.split([' ', ',', '\n']).collect();
    for name in commands.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next()) {
        assert!(words.contains(&name), "{name}");
    }
}

#[test]
fn every_everyday_command_has_examples() {
    for (command, flag) in EVERYDAY.iter().flat_map(|command| [(command, "-h"), (command, "--help")]) {
        let help = callboard(&[command, flag]).out;
        let (_, examples) = help.split_once("\nExamples:\n").expect(command);
        assert!(examples.matches(&format!("  callboard {command} ")).count() >= 2, "{examples}");
    }
}

#[test]
fn every_listed_example_can_be_copied_and_read() {
    assert!(!callboard(&["example"]).out.contains("m4w"));
    let list = callboard(&["example", "--all"]).out;
    let names = list.lines().filter_map(|line| line.split_once("  ")).map(|(name, _)| name);
    let folder = tempfile::tempdir().unwrap();
    let copies = names.map(|name| {
        let copy = folder.path().join(format!("{name}.toml")).display().to_string();
        assert_eq!(callboard(&["example", name, "-o", &copy]).out, "");
        let findings = callboard(&["validate", &copy, "--only", "SYN"]).out;
        assert!(findings.starts_with("NO ERRORS"), "{findings}");
    });
    assert!(copies.count() > 30);
}
