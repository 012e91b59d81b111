//! Sessions at a terminal: each file below `transcripts/` is shell commands, with what they print in `#>` lines.
//!
//! A line `## SENTENCE` begins a case and says what it shows. Each file is a test, such as `transcripts::plan/edits.sh`.

use std::path::Path;
use std::process::{Command, Stdio};

use callboard::disk::{files_below, portable_file_name};
use callboard_tests::harness::Harness;
use callboard_tests::{program, workspace};

/// What all cases begin with. A folder may add its own `prelude.sh`.
const PRELUDE: &str = include_str!("../transcripts/prelude.sh");
const PRINTED: &str = "#>";
/// The line below the title of a case that the quick tests leave out, like `#[test(thorough)]`.
const THOROUGH: &str = "# Tier: thorough\n";
/// Printed in place of each block of `#>` lines, to tell whose output is whose.
const MARK: &str = "<end of block>\n";

/// A case with what its commands print today. What follows the last block makes a further one.
fn replayed(prelude: &str, case: &[&str]) -> String {
    let is_printed = |line: &str| line.starts_with(PRINTED);
    let blocks = || case.chunk_by(|one, next| is_printed(one) == is_printed(next));
    let script: String = blocks()
        .map(|block| if is_printed(block[0]) { format!("printf '{MARK}'\n") } else { block.concat() })
        .collect();
    let output = output_of(&format!("{prelude}{script}"));
    let mut outputs = output.split(MARK);
    let quoted = |output: &str| -> String {
        output.lines().map(|line| format!("{PRINTED} {line}").trim_end().to_owned() + "\n").collect()
    };
    let mut text = String::new();
    for block in blocks() {
        text += &match is_printed(block[0]).then(|| outputs.next().expect("the shell goes on to the end")) {
            Some("") => format!("{PRINTED}\n"),
            Some(output) => quoted(output),
            None => block.concat(),
        };
    }
    text + &quoted(outputs.next().unwrap_or_default())
}

fn output_of(script: &str) -> String {
    let folder = callboard_tests::scratch::folder();
    let folder = folder.path().canonicalize().unwrap();
    let output = Command::new("sh")
        .args(["-c", &format!("exec 2>&1\n{PRELUDE}{script}")])
        .current_dir(&folder)
        .env_clear()
        .envs([("PATH", "/usr/bin:/bin"), ("LC_ALL", "C.UTF-8"), ("PROGRAM", program())])
        .env("PROJECT", workspace())
        .env("CALLBOARD_NOW", env!("CALLBOARD_NOW"))
        .stdin(Stdio::null())
        .output()
        .unwrap();
    String::from_utf8_lossy(&output.stdout).replace(folder.to_str().unwrap(), "FOLDER")
}

/// Splits the lines of a file into its cases.
fn cases<'a>(lines: &'a [&'a str]) -> impl Iterator<Item = &'a [&'a str]> {
    lines.chunk_by(|_, next| !next.starts_with("## "))
}

fn is_thorough(case: &[&str]) -> bool {
    case.get(1) == Some(&THOROUGH)
}

/// Asserts that the cases of a file print what it says. `UPDATE=1` writes that down instead.
fn assert_cases_hold(path: &Path, has_thorough_cases: bool) {
    let text = std::fs::read_to_string(path).unwrap();
    let prelude = std::fs::read_to_string(path.with_file_name("prelude.sh")).unwrap_or_default();
    let lines: Vec<&str> = text.split_inclusive('\n').collect();

    let written = Vec::from_iter(cases(&lines).map(<[&str]>::concat));
    let today = Vec::from_iter(cases(&lines).map(|case| {
        if has_thorough_cases || !is_thorough(case) { replayed(&prelude, case) } else { case.concat() }
    }));
    if std::env::var_os("UPDATE").is_some() {
        return std::fs::write(path, today.concat()).unwrap();
    }

    let mut differences = String::new();
    for (written, today) in written.iter().zip(&today).filter(|(written, today)| written != today) {
        let title = written.lines().next().unwrap();
        let diff = similar::TextDiff::from_lines(written, today);
        differences += &format!("{}: {title}\n{}\n", path.display(), diff.unified_diff());
    }
    assert!(differences.is_empty(), "{differences}If the new output is right, run the test with UPDATE=1");
}

/// Adds a test for each file. In the quick tests, its thorough cases count as a second test, which is ignored.
pub(crate) fn add_to(harness: &mut Harness) {
    let folder = workspace().join("tests/transcripts");
    let ignored_because = (!cfg!(target_os = "linux")).then_some("the transcripts need sh and the GNU tools");
    let runs_all = harness.runs_thorough_tests();

    for path in files_below(&folder, &["sh"]).into_iter().filter(|path| !path.ends_with("prelude.sh")) {
        let name = format!("transcripts::{}", portable_file_name(path.strip_prefix(&folder).unwrap()));
        let text = std::fs::read_to_string(&path).unwrap();
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        let has_quick_cases = cases(&lines).any(|case| case[0].starts_with("## ") && !is_thorough(case));

        if has_quick_cases && !runs_all && cases(&lines).any(is_thorough) {
            let path = path.clone();
            harness.add(format!("{name}::thorough"), true, ignored_because, move || {
                assert_cases_hold(&path, true);
            });
        }
        let has_thorough_cases = runs_all || !has_quick_cases;
        harness.add(name, !has_quick_cases, ignored_because, move || {
            assert_cases_hold(&path, has_thorough_cases);
        });
    }
}

#[test]
fn a_tier_is_stated_only_below_a_title() {
    for path in files_below(&workspace().join("tests/transcripts"), &["sh"]) {
        let text = std::fs::read_to_string(&path).unwrap();
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        let marks = lines.iter().filter(|line| line.to_lowercase().starts_with("# tier")).count();
        let thorough = cases(&lines).filter(|case| is_thorough(case)).count();
        assert_eq!(marks, thorough, "{}: write {THOROUGH:?} directly below a title", path.display());
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "the transcripts need sh and the GNU tools")]
fn output_is_written_below_its_command_and_never_lost() {
    let case = [
        "echo a; echo\n",
        "#> stale\n",
        "#> lines\n",
        "true\n",
        "#> gone\n",
        "callboard --nonsense | tail -1\n",
    ];
    assert_eq!(
        replayed("", &case),
        "echo a; echo\n#> a\n#>\ntrue\n#>\ncallboard --nonsense | tail -1\n#> [exit 2]\n"
    );
}
