//! Runs PowerShell scripts and protocol requests against the simulated cluster of `callboard serve`.

use std::process::Command;

use serde_json::Value;

use crate::changes::TestFolder;
use crate::tools::Tool;
use crate::{powershell, workspace};

/// Returns a command that starts PowerShell in the folder, with `current.toml` as its cluster.
/// Without PowerShell, the test is ignored.
pub fn session(change: &TestFolder) -> Command {
    if cfg!(windows) {
        Tool::Unix.abandon_test();
    }
    let mut command = powershell::command();
    assert_eq!(change.run("serve --module @modules").code, 0);
    let program = command.get_program().to_owned();
    command.env("PWSH", program).current_dir(change.0.path()).env_remove("COMPUTERNAME").envs([
        ("PSModulePath", change.path("modules").as_str()),
        ("CALLBOARD_PROGRAM", crate::program()),
        ("CALLBOARD_CLUSTER", "current.toml"),
        ("CALLBOARD_SQL_ENCRYPTION", "required"),
        ("XDG_CACHE_HOME", workspace().join("target/tmp").to_str().unwrap()),
        ("TESTS", powershell::file("").to_str().unwrap()),
        ("NO_COLOR", "1"),
    ]);
    command
}

/// Runs a script that must not fail, with `harness.ps1`.
pub fn run_script(change: &TestFolder, script: &str) {
    let mut command = session(change);
    change.write("test.ps1", &format!(". $env:HARNESS; $null = . {{ {script}\n}}"));
    let output =
        command.env("HARNESS", powershell::file("harness.ps1")).args(["-File", "test.ps1"]).output().unwrap();
    assert!(
        output.status.success(),
        "{}{}",
        String::from_utf8_lossy(&output.stderr),
        String::from_utf8_lossy(&output.stdout)
    );
}

/// Returns the answers of a cluster to requests of the protocol.
pub fn serve_requests(estate: &str, requests: &[Value]) -> Vec<Value> {
    let input = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&input, requests.iter().map(|request| request.to_string() + "\n").collect::<String>())
        .unwrap();
    let said = Command::new(crate::program())
        .args(["serve", estate])
        .stdin(input.reopen().unwrap())
        .output()
        .unwrap();
    assert!(said.status.success(), "{}", String::from_utf8_lossy(&said.stderr));
    serde_json::Deserializer::from_slice(&said.stdout).into_iter().map(Result::unwrap).collect()
}
