//! Every output of every command that takes an estate, made from generated estates.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use callboard_tests::sql_estates::{self, Pair};
use callboard_tests::tools::Tool;
use callboard_tests::{Said, callboard};
use serde_json::Value;

/// The files of one seed.
struct Files {
    current: String,
    desired: String,
    scenario: String,
    /// Where its plan is to be stored.
    plan: String,
    /// The folder for its change script.
    script: String,
    questions: Vec<Vec<String>>,
}

impl Files {
    fn write(folder: &Path, seed: u64) -> Files {
        let Pair { current, desired, questions } = sql_estates::pair(seed);
        let path = |name: &str| folder.join(format!("{seed}-{name}")).display().to_string();
        let write = |name: &str, text: &str| {
            fs::write(path(name), text).unwrap();
            path(name)
        };
        let script = "script = [{ at = '0s', do = 'node-power-off', target = 'N1' }]";
        let scenario = format!("title = 'Drawn'\nestate = '{seed}-current.toml'\n{script}");
        Files {
            current: write("current.toml", &current),
            desired: write("desired.toml", &desired),
            scenario: write("scenario.toml", &scenario),
            plan: path("plan.json"),
            script: path("script"),
            questions,
        }
    }

    /// The arguments of `plan`: mostly for the desired estate, else for a patch or a cure.
    fn plan_arguments(&self, seed: u64) -> Vec<&str> {
        match seed % 5 {
            0 => vec!["plan", &self.current, "--change", "patch"],
            1 => vec!["plan", &self.current, "--change", "fix"],
            _ => vec!["plan", &self.current, &self.desired],
        }
    }
}

/// Asks a command for its formats, so that a new one is tried too.
fn formats_of(command: &str) -> Vec<String> {
    let refusal = callboard(&[command, "--format", "?"]).err;
    let (_, list) = refusal.split_once("possible values: ").unwrap_or_else(|| panic!("{refusal}"));
    list.split(']').next().unwrap().split(',').map(|format| format.trim().to_owned()).collect()
}

/// Fails unless the call gave a whole document of its format, or said why it could not.
fn assert_whole(said: &Said, format: &str, call: &[&str]) {
    if said.code == 2 {
        return assert!(!said.err.is_empty(), "{call:?} ends without a reason");
    }
    let is_whole = match format {
        "json" | "sarif" => serde_json::from_str::<Value>(&said.out).is_ok(),
        "html" => said.out.starts_with("<!doctype html>") && said.out.ends_with("</html>\n"),
        "text" | "brief" => said.out.ends_with('\n'),
        _ => true,
    };
    assert!(is_whole, "{call:?} as {format}: {said:?}");
}

/// Each estate takes the next format of each command, and so all are made several times at a fraction of the cost.
#[test(thorough)]
fn each_command_makes_each_of_its_formats() {
    const ESTATES: u64 = 36;
    let folder = callboard_tests::scratch::folder();
    let mut wanted = BTreeSet::from(["the change script".to_owned()]);
    let mut made = BTreeSet::new();
    for seed in 0..ESTATES {
        let files = Files::write(folder.path(), seed);
        let turn = usize::try_from(seed).unwrap();
        let question = files.questions[turn % files.questions.len()].iter().map(String::as_str);
        let mut calls = vec![
            vec!["validate", &files.current],
            ["what-if", &files.current].into_iter().chain(question).collect(),
            vec!["run", &files.scenario],
        ];
        // The dear commands take turns.
        match seed % 3 {
            0 => calls.push(vec!["report", &files.current, "-o", "-"]),
            1 => {
                calls.push(vec!["sweep", &files.current, "--threads", "1"]);
                calls.push(vec!["diff", &files.current, &files.desired]);
            }
            _ => {
                callboard(&[&files.plan_arguments(seed)[..], &["-o", &files.plan]].concat());
                calls.push(vec!["report", &files.plan, "-o", "-"]);
                calls.push(vec!["apply", &files.plan]);
                let script = callboard(&["apply", &files.plan, "--backend", "script", "-o", &files.script]);
                let is_written = Path::new(&files.script).join("apply.ps1").exists();
                assert!(script.code == 0 || !is_written, "{seed}: {script:?}");
                made.extend(is_written.then(|| "the change script".to_owned()));
            }
        }
        calls.push(files.plan_arguments(seed));
        for call in calls {
            let formats = formats_of(call[0]);
            wanted.extend(formats.iter().map(|format| format!("{} {format}", call[0])));
            let format = &formats[(turn / 3 + turn % 3) % formats.len()];
            let said = callboard(&[&call[..], &["--format", format]].concat());
            assert_whole(&said, format, &call);
            if said.code != 2 {
                made.insert(format!("{} {format}", call[0]));
            }
        }
    }
    assert_eq!(&wanted - &made, BTreeSet::new());
}

#[test(thorough)]
fn the_generator_makes_each_kind_of_estate_and_most_can_be_simulated() {
    let folder = callboard_tests::scratch::folder();
    let all: Vec<Files> = (0..100).map(|seed| Files::write(folder.path(), seed)).collect();
    let is_usable =
        |files: &&Files| callboard(&["what-if", &files.current, "pause", "N1", "--format=lines"]).code == 0;
    let usable: Vec<String> =
        all.iter().filter(is_usable).map(|files| fs::read_to_string(&files.current).unwrap()).collect();
    assert!(usable.len() >= 90, "{}", usable.len());
    for kind in [
        "replica-server-name = 'N",
        "replica-server-name = 'NAME",
        "type = 'SQL Server'",
        "type = 'Virtual Machine'",
        "platform = 'azure'",
        "platform = 'aws'",
        "MANUAL'\nsql-server",
        "unknown = ['synchronization-state']",
        "restart-threshold = 4294967295",
        "failover-period = 0",
    ] {
        assert!(usable.iter().any(|estate| estate.contains(kind)), "{kind}");
    }
}

/// `ESTATES=FIRST..END` chooses other seeds. The files of a call that fails are kept.
#[test]
#[ignore = "long: in .ci/full"]
fn thousands_of_estates_get_their_report_plan_and_script_in_time() {
    const CPU_SECONDS: u32 = 5;
    if cfg!(windows) {
        Tool::Unix.abandon_test();
    }
    let seeds = std::env::var("ESTATES").unwrap_or_else(|_| "0..2000".to_owned());
    let (first, end) = seeds.split_once("..").expect("ESTATES is FIRST..END");
    let folder = callboard_tests::scratch::folder();
    let mut failures = Vec::new();
    for seed in first.parse().unwrap()..end.parse().unwrap() {
        let files = Files::write(folder.path(), seed);
        for call in [
            vec!["report", &files.current, "-o", "-"],
            [&files.plan_arguments(seed)[..], &["-o", &files.plan]].concat(),
            vec!["report", &files.plan, "-o", "-"],
            vec!["apply", &files.plan, "--backend", "script", "-o", &files.script],
        ] {
            // A process of its own has a CPU time of its own, and the system ends it at the limit.
            let limited = format!("ulimit -t {CPU_SECONDS}; exec \"$0\" \"$@\"");
            let mut command = std::process::Command::new("sh");
            let status = command
                .args(["-c", &limited, callboard_tests::program()])
                .args(&call)
                .output()
                .unwrap()
                .status;
            if !matches!(status.code(), Some(0..=2)) {
                println!("{}: {status}", call.join(" "));
                failures.push(seed);
            }
        }
    }
    if !failures.is_empty() {
        panic!("the seeds {failures:?} fail; their files are in {}", folder.keep().display());
    }
}
