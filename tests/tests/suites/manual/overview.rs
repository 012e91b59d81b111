//! `callboard --help` lists the commands in groups.

use callboard_tests::callboard;

#[test]
fn the_help_lists_every_command_of_the_man_page_once() {
    let help = callboard(&["--help"]).out;
    let (commands, _) = help.split_once("\nOptions:").expect("the options follow the commands");
    let headings: Vec<&str> = commands.lines().filter(|line| line.ends_with(':')).collect();
    assert_eq!(
        headings,
        ["Everyday commands:", "Commands for changes:", "Commands for teaching:", "More commands:"]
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
