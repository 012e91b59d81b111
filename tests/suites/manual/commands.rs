//! Each `$ callboard ...` in a code block of the README and of `docs/` prints the lines below it.
//!
//! The commands of a page run in order, in a temporary folder that has only
//! the files of the page's `file=NAME` blocks. A line `...` stands for any number of lines. `UPDATE=1`
//! rewrites the output that differs. Pages show the path of the temporary folder as `/path/to`.
//!
//! Commands that a page shows without their output run afterwards, and must not end in an error.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Stdio};

use callboard_tests::fresh::read;
use callboard_tests::manual::{Manual, all_pages};
use callboard_tests::{program, workspace};
use tempfile::TempDir;

const SKIP: &str = "...";

/// Whether the output consists of the shown lines, with any lines in place of each `...`.
fn fits(shown: &[&str], output: &[&str]) -> bool {
    match shown.split_first() {
        None => output.is_empty(),
        Some((&SKIP, rest)) => (0..=output.len()).any(|skipped| fits(rest, &output[skipped..])),
        Some((line, rest)) => output.first() == Some(line) && fits(rest, &output[1..]),
    }
}

/// Returns the lines of the output that a page should show. Each excerpt between `...` lines keeps its
/// length, and begins at the line that is most like its old first line.
fn refreshed<'a>(shown: &[&'a str], output: &[&'a str]) -> Vec<&'a str> {
    if fits(shown, output) {
        return shown.to_vec();
    }
    let excerpts: Vec<&[&str]> = shown.split(|line| *line == SKIP).collect();
    let (mut lines, mut rest) = (Vec::new(), output);
    for (index, excerpt) in excerpts.iter().enumerate() {
        let is_last = index + 1 == excerpts.len();
        let start = match excerpt.first() {
            _ if index == 0 => 0,
            None => rest.len(),
            Some(first) => {
                let shared = |line: &str| line.bytes().zip(first.bytes()).take_while(|(a, b)| a == b).count();
                (0..rest.len()).min_by_key(|at| Reverse(shared(rest[*at]))).unwrap_or(0)
            }
        };
        let end = if is_last { rest.len() } else { rest.len().min(start + excerpt.len()) };
        lines.extend_from_slice(&rest[start..end]);
        lines.extend((!is_last).then_some(SKIP));
        rest = &rest[end..];
    }
    lines
}

/// Creates the working folder for the commands of a page.
fn working_folder(page: &str) -> TempDir {
    let folder = callboard_tests::scratch::folder();
    for block in &Manual::parse(page).blocks {
        let Some(path) = block.file().map(|name| folder.path().join(name)) else { continue };
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, &block.text).unwrap();
    }

    folder
}

/// Runs a shell command, and returns standard output and standard error as a terminal shows them.
fn output_of(command: &str, folder: &Path) -> String {
    let output = Command::new("sh")
        .args(["-c", &format!("exec 2>&1\ncallboard() {{ \"$PROGRAM\" \"$@\"; }}\n{command}")])
        .current_dir(folder)
        .env_clear()
        .env("CALLBOARD_NOW", env!("CALLBOARD_NOW"))
        .envs([("PATH", "/usr/bin:/bin"), ("LC_ALL", "C.UTF-8"), ("PROGRAM", program())])
        .stdin(Stdio::null())
        .output()
        .unwrap();
    String::from_utf8_lossy(&output.stdout)
        .replace(folder.canonicalize().unwrap().to_str().unwrap(), "/path/to")
}

/// Returns the page with the output that its commands print now, and the number of commands.
fn with_real_output(page: &str, folder: &TempDir) -> (String, usize) {
    let lines: Vec<&str> = page.lines().collect();
    let (mut fresh, mut commands) = (String::new(), 0);
    for part in lines.chunk_by(|_, next| !next.starts_with("$ ") && !next.starts_with("```")) {
        let Some(command) = part[0].strip_prefix("$ ").filter(|command| command.starts_with("callboard "))
        else {
            fresh += &(part.join("\n") + "\n");
            continue;
        };
        let blank = part.iter().rev().take_while(|line| line.is_empty()).count();
        let (shown, gap) = part[1..].split_at(part.len() - 1 - blank);
        let output = output_of(command, folder.path());
        let printed: Vec<&str> = output.trim_end().lines().map(str::trim_end).collect();
        // A page must not skip the message of a command that fails.
        let hides_error = output.starts_with("error:") && shown.first() == Some(&SKIP);
        let now = if hides_error { printed } else { refreshed(shown, &printed) };
        fresh += &([&part[..1], &now[..], gap].concat().join("\n") + "\n");
        commands += 1;
    }
    (fresh, commands)
}

/// Lists the commands in code spans and code blocks that have no prompt, in the order of the page.
fn other_commands(page: &str) -> Vec<&str> {
    let mut all = Vec::new();
    let mut is_code = false;
    let mut is_output = false;
    for line in page.lines().map(str::trim) {
        if line.starts_with("```") {
            is_code = !is_code;
            is_output = false;
        } else if is_code {
            is_output |= line.starts_with("$ ");
            all.extend((!is_output).then_some(line));
        } else {
            all.extend(line.split('`').skip(1).step_by(2));
        }
    }
    let mut seen = BTreeSet::new();
    all.retain(|text| {
        text.starts_with("callboard ") && !text.starts_with("callboard = ") && seen.insert(*text)
    });
    all
}

/// Runs them with a cluster as `prod` and `estate.toml`. A command that needs another file of the reader gets only as
/// far as that file, which still checks its options.
fn failures_of_other_commands(page: &str, folder: &TempDir) -> Vec<String> {
    const PLACEHOLDERS: [&str; 6] = [" NAME", " CODE", " COMMAND", " ID", "...", "$"];
    let commands = other_commands(page);
    if commands.iter().any(|command| command.contains(" prod") || command.contains(" estate.toml")) {
        output_of(
            "mkdir -p prod; for to in . prod; do callboard example k2 -o $to/estate.toml; done",
            folder.path(),
        );
    }
    let failure = |command: &&str| {
        let output = output_of(command, folder.path());
        let error = output.lines().find(|line| line.starts_with("error: ") || line.starts_with("sh: "))?;
        let is_only_a_name = command.split(" #").next()?.split_whitespace().count() <= 3
            && (error.contains("required arguments") || command.starts_with("callboard new"));
        let needs_own_file = error.contains("there is no such file") && !error.contains("shipped:");
        (!is_only_a_name && !needs_own_file).then(|| format!("{command}\n  {error}\n"))
    };
    commands
        .iter()
        .filter(|command| !PLACEHOLDERS.iter().any(|word| command.contains(word)))
        .filter_map(failure)
        .collect()
}

#[test(thorough)]
#[cfg_attr(not(unix), ignore = "it needs sh")]
fn a_wrong_command_in_the_prose_is_noticed() {
    let page = "`callboard report x --fix`, `callboard what-if prod lose N9`, `callboard report mine`\n```sh\ncallboard run shipped:nope\n```";
    assert_eq!(failures_of_other_commands(page, &working_folder(page)).len(), 3);
}

/// Runs the commands of some pages, and returns how many of them show their output.
fn assert_commands_work(pages: impl IntoIterator<Item = String>) -> usize {
    let (mut differences, mut total) = (String::new(), 0);
    for name in pages {
        let page = read(&name);
        let folder = working_folder(&page);
        let (fresh, commands) = with_real_output(&page, &folder);
        differences.extend(
            failures_of_other_commands(&page, &folder).iter().map(|failure| format!("{name}: {failure}")),
        );
        total += commands;
        if fresh.lines().eq(page.lines()) {
            continue;
        }
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(workspace().join(&name), fresh).unwrap();
        } else {
            let diff = similar::TextDiff::from_lines(&page, &fresh);
            differences += &diff.unified_diff().header(&name, "callboard").to_string();
        }
    }
    assert!(differences.is_empty(), "{differences}\nIf the new output is right, run the tests with UPDATE=1");
    total
}

#[test]
#[cfg_attr(not(unix), ignore = "it needs sh")]
fn every_command_prints_what_the_readme_shows() {
    assert_ne!(assert_commands_work(["README.md".to_owned()]), 0);
}

#[test(thorough)]
#[cfg_attr(not(unix), ignore = "it needs sh")]
fn every_command_prints_what_its_page_shows() {
    let total = assert_commands_work(all_pages().into_iter().chain(["scenarios/README.md".to_owned()]));
    assert!(total >= 20, "only {total} commands were found");
}

#[test]
fn dots_skip_lines_and_nothing_else_does() {
    let output = ["a", "b", "c", "d"];
    for shown in [&output[..], &["..."], &["a", "...", "d"], &["...", "b", "...", "c", "..."]] {
        assert!(fits(shown, &output), "{shown:?}");
    }
    for shown in [&output[..0], &output[..3], &output[1..], &["...", "c"], &["...", "c", "...", "b", "..."]] {
        assert!(!fits(shown, &output), "{shown:?}");
        assert!(fits(&refreshed(shown, &output), &output), "{shown:?}");
    }
}

#[test]
fn a_refresh_keeps_the_excerpts() {
    let output = ["offline for 9 s", "a", "N1: 9 s", "b", "Assumed: 2"];
    let shown = ["offline for 5 s", "...", "N1: 5 s", "...", "Assumed: 1"];
    assert_eq!(refreshed(&shown, &output), ["offline for 9 s", "...", "N1: 9 s", "...", "Assumed: 2"]);
    assert_eq!(refreshed(&["old"], &output), output);
}
