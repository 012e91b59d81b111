//! The simulated cluster, asked by a real PowerShell.
#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::process::Command;

use callboard_tests::changes::Change;
use callboard_tests::powershell;
use callboard_tests::skips::skip_test;
use serde_json::{Value, json};

/// A PowerShell in the folder of a change, whose cluster is `current.toml`.
pub(crate) fn session(change: &Change) -> Option<Command> {
    if cfg!(windows) {
        skip_test("the PowerShell module of `serve` does not run on Windows");
        return None;
    }
    let mut command = powershell::command().inspect_err(|why| skip_test(why)).ok()?;
    assert_eq!(change.run("serve --module @modules").code, 0);
    let program = command.get_program().to_owned();
    command.env("PWSH", program).current_dir(change.0.path()).env_remove("COMPUTERNAME").envs([
        ("PSModulePath", change.path("modules").as_str()),
        ("CALLBOARD_PROGRAM", callboard_tests::program()),
        ("CALLBOARD_CLUSTER", "current.toml"),
        ("XDG_CACHE_HOME", env!("CARGO_TARGET_TMPDIR")),
        ("TESTS", powershell::file("").to_str().unwrap()),
        ("NO_COLOR", "1"),
    ]);
    Some(command)
}

/// Runs a script that must not fail, with `harness.ps1`. Tells whether there was a PowerShell.
pub(crate) fn holds(change: &Change, script: &str) -> bool {
    let Some(mut command) = session(change) else { return false };
    change.write("test.ps1", &format!(". $env:HARNESS; $null = . {{ {script}\n}}"));
    let output =
        command.env("HARNESS", powershell::file("harness.ps1")).args(["-File", "test.ps1"]).output().unwrap();
    assert!(
        output.status.success(),
        "{}{}",
        String::from_utf8_lossy(&output.stderr),
        String::from_utf8_lossy(&output.stdout)
    );
    true
}

/// The answers of a cluster to requests of the protocol.
pub(crate) fn answers(estate: &str, requests: &[Value]) -> Vec<Value> {
    let input = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&input, requests.iter().map(|request| request.to_string() + "\n").collect::<String>())
        .unwrap();
    let said = Command::new(callboard_tests::program())
        .args(["serve", estate])
        .stdin(input.reopen().unwrap())
        .output()
        .unwrap();
    assert!(said.status.success(), "{}", String::from_utf8_lossy(&said.stderr));
    serde_json::Deserializer::from_slice(&said.stdout).into_iter().map(Result::unwrap).collect()
}

#[test]
fn a_property_that_is_not_simulated_reads_as_it_was_set() {
    let set = json!({ "do": "set", "of": "ClusterGroup", "name": "SQLG", "property": "Description", "value": "Ticket 42" });
    let said = answers("shipped:k2", &[json!({ "do": "sync" }), set]);
    let changed: Vec<_> = said[1]["changed"].as_object().unwrap().values().collect();
    assert!(changed.len() == 1 && changed[0]["Description"] == "Ticket 42", "{changed:?}");
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_module_behaves_like_the_real_one() {
    holds(
        &Change::between("", ""),
        r#"
        $ErrorActionPreference = 'Continue'; $env:STANDIN_MODULE = "$PWD/modules/FailoverClusters"
        $run = Invoke-Pester "$env:TESTS/module/FailoverClusters.Tests.ps1" -PassThru
        Assert-Same ($run.FailedCount, ($run.PassedCount -ge 100)) '0 True'"#,
    );
}

/// github.com/knandu/control-plane-experiment, docs/day-05.6.md.
#[test]
fn checkpoints_do_what_was_measured_on_a_live_cluster() {
    holds(&Change::of("m3", "windows-server = '2025'", ""), include_str!("../../powershell/checkpoints.ps1"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_node_has_drives_a_registry_services_and_a_log() {
    holds(&Change::of("k2", "", ""), include_str!("../../powershell/node.ps1"));
}

#[test]
fn microsofts_order_ends_online_with_the_old_configuration() {
    holds(
        &Change::of("k2-before", "", ""),
        r"
        Open-Cluster
        $key = 'SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'
        Add-ClusterResource SSIS SQLG 'Generic Service' | Set-ClusterParameter ServiceName MsDtsServer130
        Add-ClusterCheckpoint SSIS -RegistryCheckpoint $key
        Stop-Service MsDtsServer130
        Set-ItemProperty HKLM:\$key '(default)' 'S:\MsDtsSrvr.ini.xml'
        Assert-Same (Start-ClusterResource SSIS).State Online
        Assert-Same (Get-Item HKLM:\$key).GetValue('') 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml'",
    );
}

#[test]
fn a_state_file_belongs_to_one_estate_and_nothing_else_is_written_to() {
    let change = Change::of("k2", "", "");
    change.write("k2.state", "");
    assert_eq!(change.run("serve @current.toml --state @k2.state --export @first").code, 0);
    let estate = change.read("desired.toml");
    for line in [
        "serve shipped:k2d --state @k2.state --export @other",
        "serve @current.toml --state @desired.toml --export @other",
    ] {
        let said = change.run(line);
        assert!(said.code == 2 && said.err.contains("not the state of this estate"), "{}", said.err);
    }
    assert_eq!(change.read("desired.toml"), estate);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_shared_volume_comes_online_without_a_role() {
    let estate = include_str!("../../fixtures/shared-volume.toml")
        .replace("group = 'Volume1'", "group = 'Volume1'\nstate = 'Offline'");
    holds(
        &Change::between(&estate, ""),
        r"
        Open-Cluster
        Assert-Same ((Get-ClusterSharedVolume).State, ((Get-ClusterGroup).Name -contains 'Volume1')) 'Offline False'
        Assert-Same (Get-ClusterSharedVolume -Name 'Volume1' | Start-ClusterResource).State Online",
    );
}
