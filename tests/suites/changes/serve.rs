//! The simulated cluster, asked by a real PowerShell.

use callboard_tests::changes::TestFolder;
use callboard_tests::powershell;
use callboard_tests::served::{run_script, serve_requests};

use serde_json::json;

#[test(thorough)]
fn a_property_that_is_not_simulated_reads_as_it_was_set() {
    let set = json!({ "do": "set", "of": "ClusterGroup", "name": "SQLG", "property": "Description", "value": "Ticket 42" });
    let said = serve_requests("shipped:k2", &[json!({ "do": "sync" }), set]);
    let changed: Vec<_> = said[1]["changed"].as_object().unwrap().values().collect();
    assert!(changed.len() == 1 && changed[0]["Description"] == "Ticket 42", "{changed:?}");
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_module_behaves_like_the_real_one() {
    powershell::with_pester();
    run_script(
        &TestFolder::between("", ""),
        r#"
        $ErrorActionPreference = 'Continue'; $env:STANDIN_MODULE = "$PWD/modules/FailoverClusters"
        $run = Invoke-Pester "$env:TESTS/module/FailoverClusters.Tests.ps1" -PassThru
        Assert-Same ($run.FailedCount, ($run.PassedCount -ge 100)) '0 True'"#,
    );
}

/// github.com/knandu/control-plane-experiment, docs/day-05.6.md.
#[test(thorough)]
fn checkpoints_do_what_was_measured_on_a_live_cluster() {
    run_script(
        &TestFolder::of("m3", "windows-server = '2025'", ""),
        include_str!("../../powershell/checkpoints.ps1"),
    );
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_node_has_drives_a_registry_services_and_a_log() {
    run_script(&TestFolder::of("ssis-same-role", "", ""), include_str!("../../powershell/node.ps1"));
}

#[test(thorough)]
fn microsofts_order_ends_online_with_the_old_configuration() {
    run_script(
        &TestFolder::of("ssis-before", "", ""),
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

#[test(thorough)]
fn a_state_file_belongs_to_one_estate_and_nothing_else_is_written_to() {
    let change = TestFolder::of("ssis-same-role", "", "");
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
    run_script(
        &TestFolder::between(&estate, ""),
        r"
        Open-Cluster
        Assert-Same ((Get-ClusterSharedVolume).State, ((Get-ClusterGroup).Name -contains 'Volume1')) 'Offline False'
        Assert-Same (Get-ClusterSharedVolume -Name 'Volume1' | Start-ClusterResource).State Online",
    );
}
