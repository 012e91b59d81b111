//! The built program as a process of its own: what nobody sees from inside.

#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::process::{Child, Command, Output, Stdio};
use std::thread;
use std::time::Duration;

fn start(arguments: &[&str]) -> Child {
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/..");
    let mut program = Command::new(env!("CARGO_BIN_EXE_callboard"));
    program.args(arguments).current_dir(root).stdin(Stdio::null());
    program.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap()
}

/// What the kernel says of a process that runs: hundredths of a second of CPU time, and whether SIGINT has a handler.
fn seen(program: &Child) -> (u64, bool) {
    const SIGINT: u64 = 1 << 1;
    let read = |file: &str| std::fs::read_to_string(format!("/proc/{}/{file}", program.id())).unwrap();
    let stat = read("stat");
    let fields: Vec<&str> = stat.rsplit_once(')').unwrap().1.split_whitespace().collect();
    let handled = read("status").lines().find_map(|line| line.strip_prefix("SigCgt:").map(str::to_owned));
    let handled = u64::from_str_radix(handled.unwrap().trim(), 16).unwrap();
    (fields[11].parse::<u64>().unwrap() + fields[12].parse::<u64>().unwrap(), handled & SIGINT != 0)
}

/// Presses Ctrl-C once the program has worked for a while: it counts work, so that a busy machine changes nothing.
fn interrupted(signal: &str, arguments: &[&str]) -> Output {
    const ENOUGH: u64 = 30;
    const FAR_TOO_MUCH: u64 = 3_000;
    let mut program = start(arguments);
    loop {
        let (worked, listens) = seen(&program);
        if listens && worked > ENOUGH {
            break;
        }
        if worked > FAR_TOO_MUCH {
            program.kill().unwrap();
            panic!("{arguments:?} does not listen to Ctrl-C");
        }
        thread::sleep(Duration::from_millis(5));
    }
    // Twice, as `timeout` does.
    let sent = Command::new("kill")
        .arg(signal)
        .args([program.id().to_string(), program.id().to_string()])
        .status()
        .unwrap();
    assert!(sent.success());
    program.wait_with_output().unwrap()
}

#[test]
fn whatever_takes_long_says_on_ctrl_c_what_it_has() {
    let pair = "tests/oracle/two_node_coverage.toml";
    for (signal, arguments) in ["-INT", "-TERM", "-HUP"].into_iter().zip([
        &["sample", pair, "--runs", "1000000000"][..],
        &["sample", pair, "--runs", "1000000000", "--rare"],
        &["sweep", "scenarios/estates/n3.toml", "--faults", "9", "--max-states", "1000000000"],
    ]) {
        let said = interrupted(signal, arguments);
        let out = String::from_utf8(said.stdout).unwrap();
        assert!(out.contains("INCOMPLETE"), "{arguments:?}: {:?}\n{out}", said.status);
    }
}

#[test]
fn a_run_that_would_take_hours_is_stopped_within_and_shown_only_in_part() {
    let estate = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(
        &estate,
        "windows-server = '2019'\nnode = [{ name = 'N1' }]\nrates = { mttf = '1s', mttr = '1s' }",
    )
    .unwrap();
    let sample = ["sample", estate.path().to_str().unwrap(), "--years", "100", "--run", "0"];
    let said = interrupted("-TERM", &sample[..4]);
    assert!(String::from_utf8_lossy(&said.stderr).contains("stopped before the first run"), "{said:?}");
    let said = start(&[&sample[..], &["--format", "lines"]].concat()).wait_with_output().unwrap();
    assert!(said.status.success() && said.stderr.starts_with(b"INCOMPLETE"));
}
