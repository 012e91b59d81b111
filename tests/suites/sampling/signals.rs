//! A long command that gets a signal prints what it has so far.

use std::process::{Child, Command, Output, Stdio};
use std::thread;
use std::time::Duration;

/// The least and the most CPU time before a signal, in hundredths of a second.
const MIN_CPU_TIME: u64 = 30;
const MAX_CPU_TIME: u64 = 3_000;

fn start(arguments: &[&str]) -> Child {
    let mut program = Command::new(callboard_tests::program());
    program.args(arguments).current_dir(callboard_tests::workspace()).stdin(Stdio::null());
    program.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap()
}

/// Reads from `/proc` a process's CPU time in hundredths of a second, and whether it handles SIGINT.
fn cpu_time_and_handler(program: &Child) -> (u64, bool) {
    const SIGINT: u64 = 1 << 1;
    let read = |file: &str| std::fs::read_to_string(format!("/proc/{}/{file}", program.id())).unwrap();
    let stat = read("stat");
    let fields: Vec<&str> = stat.rsplit_once(')').unwrap().1.split_whitespace().collect();
    let handled = read("status").lines().find_map(|line| line.strip_prefix("SigCgt:").map(str::to_owned));
    let handled = u64::from_str_radix(handled.unwrap().trim(), 16).unwrap();
    (fields[11].parse::<u64>().unwrap() + fields[12].parse::<u64>().unwrap(), handled & SIGINT != 0)
}

/// Sends a signal after the program has used some CPU time. Wall time would make the test depend on machine
/// load.
fn interrupted(signal: &str, arguments: &[&str], after: u64) -> Output {
    let mut program = start(arguments);
    loop {
        let (worked, listens) = cpu_time_and_handler(&program);
        if listens && worked > after {
            break;
        }
        if worked > MAX_CPU_TIME {
            program.kill().unwrap();
            panic!("{arguments:?} does not listen to Ctrl-C");
        }
        thread::sleep(Duration::from_millis(5));
    }
    // The signal is sent twice, as `timeout` does.
    let sent = Command::new("kill")
        .arg(signal)
        .args([program.id().to_string(), program.id().to_string()])
        .status()
        .unwrap();
    assert!(sent.success());
    program.wait_with_output().unwrap()
}

fn ended_before_first_run(output: &Output) -> bool {
    String::from_utf8_lossy(&output.stderr).contains("stopped before the first run")
}

#[test(thorough)]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs signals and /proc")]
fn long_commands_print_partial_results_when_interrupted() {
    let pair = "tests/oracle/two_node_coverage.toml";
    for (signal, arguments) in ["-INT", "-TERM", "-HUP"].into_iter().zip([
        &["sample", pair, "--runs", "1000000000"][..],
        &["sample", pair, "--runs", "1000000000", "--rare"],
        &["sweep", "scenarios/estates/n3.toml", "--faults", "9", "--max-states", "1000000000"],
    ]) {
        // How long the first run takes depends on the machine, and before it there is no result to print.
        let mut after = MIN_CPU_TIME;
        let mut output = interrupted(signal, arguments, after);
        while ended_before_first_run(&output) {
            after *= 2;
            output = interrupted(signal, arguments, after);
        }
        let out = String::from_utf8(output.stdout).unwrap();
        assert!(out.contains("INCOMPLETE"), "{arguments:?}: {:?}\n{out}", output.status);
    }
}

#[test(thorough)]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs signals and /proc")]
fn a_very_long_run_can_be_interrupted_and_its_trace_is_truncated() {
    let estate = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(
        &estate,
        "windows-server = '2019'\nnode = [{ name = 'N1' }]\nrates = { mttf = '1s', mttr = '1s' }",
    )
    .unwrap();
    let sample = ["sample", estate.path().to_str().unwrap(), "--years", "100", "--run", "0"];
    let output = interrupted("-TERM", &sample[..4], MIN_CPU_TIME);
    assert!(ended_before_first_run(&output), "{output:?}");
    let output = start(&[&sample[..], &["--format", "lines"]].concat()).wait_with_output().unwrap();
    assert!(output.status.success() && output.stderr.starts_with(b"INCOMPLETE"));
}
