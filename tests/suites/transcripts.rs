//! Sessions at a terminal: each file below `transcripts/` is shell commands, with what they print in `#>` lines.
//!
//! A line `## SENTENCE` begins a case and says what it shows. Each file is a test, such as `transcripts::plan/edits.sh`.

use std::path::Path;
use std::process::{Command, Stdio};

use callboard::disk::files_below;
use callboard_tests::harness::Harness;
use callboard_tests::{program, workspace};

/// What all cases begin with. A folder may add its own `prelude.sh`.
const PRELUDE: &str = include_str!("../transcripts/prelude.sh");
const PRINTED: &str = "#>";
/// The first line of a file that the quick tests leave out, like `#[test(thorough)]`.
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

/// How the cases of a file differ from what it says. `UPDATE=1` writes them down instead.
fn differences(path: &Path) -> Vec<String> {
    let text = std::fs::read_to_string(path).unwrap();
    let prelude = std::fs::read_to_string(path.with_file_name("prelude.sh")).unwrap_or_default();
    let tier = if text.starts_with(THOROUGH) { THOROUGH } else { "" };
    let lines: Vec<&str> = text[tier.len()..].split_inclusive('\n').collect();
    let cases = lines.chunk_by(|_, next| !next.starts_with("## "));
    let (written, today): (Vec<_>, Vec<_>) =
        cases.map(|case| (case.concat(), replayed(&prelude, case))).unzip();
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(path, tier.to_owned() + &today.concat()).unwrap();
        return Vec::new();
    }
    let differing = written.iter().zip(&today).filter(|(written, today)| written != today);
    differing
        .map(|(written, today)| {
            let (title, diff) =
                (written.lines().next().unwrap(), similar::TextDiff::from_lines(written, today));
            format!("{}: {title}\n{}", path.display(), diff.unified_diff())
        })
        .collect()
}

/// Adds a test for each file.
pub(crate) fn add_to(harness: &mut Harness) {
    let folder = workspace().join("tests/transcripts");
    let ignored_because = (!cfg!(target_os = "linux")).then_some("the transcripts need sh and the GNU tools");

    for path in files_below(&folder, &["sh"]).into_iter().filter(|path| !path.ends_with("prelude.sh")) {
        let name =
            format!("transcripts::{}", path.strip_prefix(&folder).unwrap().display()).replace('\\', "/");
        let is_thorough = std::fs::read_to_string(&path).unwrap().starts_with(THOROUGH);

        harness.add(name, is_thorough, ignored_because, move || {
            let found = differences(&path);
            assert!(found.is_empty(), "{}", found.join("\n"));
        });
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
