//! The change script and the check list, run by a real PowerShell against the simulated cluster.

use callboard_tests::changes::{SHARE_FOR_DISK, TestFolder, clustering_ssis, estate, everyday};
use callboard_tests::drawn_changes::drawn_change;
use callboard_tests::plans::assert_arrived;
use callboard_tests::powershell;
use callboard_tests::served::{run_script, session};

#[test]
#[ignore = "long: in .ci/full"]
fn killed_after_any_command_the_documented_procedure_finishes_or_goes_back() {
    let change = clustering_ssis().handed_over("");
    run_script(&change, "Test-EveryKill; Test-Checklist");
    assert_eq!(assert_arrived(&change), 2 * (17 + 12) + 3);
    // `diff` shares no code with `plan`.
    let differences = |state: &str, goal| -> Vec<String> {
        let all = callboard_validator::settings::differences(
            &callboard::files(),
            &change.path(&format!("{state}.state.d/estate.toml")),
            &change.path(goal),
        );
        all.into_iter().map(|one| one.key.unwrap_or(one.object)).collect()
    };
    assert_eq!(differences("on-2", "desired.toml"), ["packages", "placement"]);
    assert_eq!(differences("back-whole", "current.toml"), [""; 0]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn everyday_changes_arrive_and_go_back_by_script_and_by_hand() {
    let changes: Vec<_> =
        everyday().into_iter().map(|(name, change)| (name, change.handed_over(""))).collect();
    // One PowerShell for all: its start takes longer than a change.
    let script = changes.iter().map(|(name, change)| {
        format!("Write-Host '{name}'; Open-Folder '{}'; Test-ThereAndBack\n", change.0.path().display())
    });
    run_script(&changes[0].1, &script.collect::<String>());
    for (name, change) in &changes {
        println!("{name}");
        assert_eq!(assert_arrived(change), 4);
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_script_gives_no_order_that_a_stricter_cluster_would_refuse() {
    let paused = TestFolder::of("ssis-same-role", "", "node = [{ name = 'N2', state = 'Paused' }]");
    let all = everyday().into_iter().map(|(_, change)| change).take(4).chain([paused]);
    let changes: Vec<TestFolder> = all.map(|change| change.handed_over("--override accepted")).collect();
    let each = changes.iter().map(|one| format!("Open-Folder '{}'; Test-Strictly\n", one.0.path().display()));
    let all_were_used = "Assert-Same $Seen.Count $Refusals.Count";
    run_script(
        &changes[0],
        &format!(". $env:TESTS/strict-cluster.ps1\n{}{all_were_used}", each.collect::<String>()),
    );
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_killed_before_the_new_witness_has_its_name_the_script_finishes() {
    run_script(
        &TestFolder::of("ssis-same-role", "", SHARE_FOR_DISK).handed_over(""),
        r"
        Open-Cluster
        $null = Set-ClusterQuorum -NodeAndFileShareMajority '\\FS1\clu1'
        Invoke-Apply 3 'State of Share' -WhatIf
        Assert-Same (Get-ClusterQuorum).QuorumResource.Name 'File Share Witness'
        Assert-Same (Invoke-Apply 0 '^DONE').changed 'True'
        Assert-Same (Get-ClusterQuorum).QuorumResource.Name 'Share'
        Assert-Same (Invoke-Apply 0 '^DONE').changed 'False'",
    );
}

#[test]
#[ignore = "long: in .ci/full"]
fn killed_after_any_command_every_everyday_change_finishes_or_goes_back() {
    for (name, change) in everyday() {
        let change = change.handed_over("");
        run_script(&change, "Test-EveryKill");
        println!("{name}: {} kills", assert_arrived(&change) / 2);
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_process_that_is_really_killed_is_followed_by_another() {
    let change = clustering_ssis().handed_over("");
    let mut first = session(&change);
    let dies =
        "function Add-ClusterCheckpoint { [Diagnostics.Process]::GetCurrentProcess().Kill() }; ./apply.ps1";
    assert_eq!(
        first
            .env("CALLBOARD_STATE", "on-killed.state")
            .args(["-Command", dies])
            .output()
            .unwrap()
            .status
            .code(),
        None
    );
    run_script(
        &change,
        "Open-Cluster on-killed.state; Assert-Same (Invoke-Apply 0 '^DONE').steps[7, 8].outcome 'already done'",
    );
    assert_eq!(assert_arrived(&change), 1);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_script_refuses_previews_stops_and_says_why() {
    run_script(
        &clustering_ssis().handed_over("--override CHG4711"),
        include_str!("../../powershell/refusals.ps1"),
    );
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_nodes_are_patched_in_turns_with_a_person() {
    run_script(
        &TestFolder::of("ssis-same-role", "", "").handed_over("--change patch --since 2020-01-01T00:00Z"),
        "
        Open-Cluster
        Invoke-Apply 3010 'Install the updates on N2'; Invoke-Apply 3010 'Install the updates on N2' -Done
        # A restart alone patches nothing.
        Restart-Computer N2 -Wait; Invoke-Apply 3010 'Check that the updates are installed on N2'
        Assert-Same (Get-ClusterNode N2).State Paused
        # A drain that fails is tried again, or rolled back.
        Set-ClusterOwnerNode -Resource SSIS -Owners N1
        Invoke-Apply 1 'drain Failed' -Done; Invoke-Apply 1 'cannot be rolled back' -Undo
        Assert-Same (Get-ClusterNode).State 'Up Up'
        Invoke-Apply 1 'drain Failed'; Set-ClusterOwnerNode -Resource SSIS -Owners N1, N2
        Invoke-Apply 3010 'on N1'; Restart-Computer N1 -Wait
        Invoke-Apply 0 '(?s)^DONE.*Not verified by the script: step 2; step 5' -Done
        Invoke-Apply 0 '(?s)^DONE.*changed nothing'

        # Both nodes have restarted for another reason since the plan was made.
        Remove-Item progress-*.txt; Open-Cluster; Restart-Computer N2 -Wait; Restart-Computer N1 -Wait; Start-Sleep 600
        Invoke-Apply 3010 'installed on N2.*make a new plan' -Done
        Invoke-Apply 3010 'installed on N1.*make a new plan' -Done",
    );
    run_script(
        &TestFolder::of("ssis-same-role", "", "").handed_over("--change patch --update kb5031989"),
        "
        Open-Cluster
        Invoke-Apply 3010 'Install KB5031989 on N2'; Invoke-Command N2 { wusa kb5031989.msu }
        Invoke-Apply 3010 'N2 has a pending restart'; Restart-Computer N2 -Wait; Invoke-Apply 3010 'on N1'
        Invoke-Apply 3010 'Remove KB5031989 on N2' -Undo; Invoke-Command N2 { wusa /uninstall /kb:5031989 }
        Invoke-Apply 3010 'N2 has a pending restart' -Undo; Restart-Computer N2 -Wait
        Invoke-Apply 0 '^UNDONE' -Undo",
    );
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_person_adds_a_disk_and_confirms_what_nobody_can_read() {
    let desired =
        estate("ssis-own-role", &[r"node = [{ name = 'N2', dcom-access = ['CONTOSO\OPS', 'CONTOSO\BI'] }]"]);
    run_script(&TestFolder::between(&estate("ssis-same-role", &[]), &desired).handed_over(""), "
        $env:CALLBOARD_SPARE = 'desired.toml'; Open-Cluster
        Invoke-Apply 3010 'dcom-access.*BI.*-Done'
        Invoke-Apply 3010 'Add the Physical Disk P: to the role ISG' -Done
        Get-ClusterAvailableDisk | Add-ClusterDisk | Move-ClusterResource -Group ISG
        Invoke-Apply 0 '^DONE'
        Assert-Same (Get-ClusterResource SSIS | ForEach-Object { $_.State; $_.OwnerGroup; $_.OwnerNode }) 'Online ISG N2'");
}

/// Each name as a role, a resource, a provider and a value, beside the others.
fn assert_names_stay_data(names: &[String]) {
    let things = |thing: &dyn Fn(&str, &str) -> String| {
        names
            .iter()
            .map(|name| {
                thing(
                    &toml::Value::from(format!("a{name}z")).to_string(),
                    &toml::Value::from(format!("b{name}z")).to_string(),
                )
            })
            .collect::<Vec<_>>()
            .join(",\n")
    };
    let kind = "type = 'Generic Application'";
    let both = format!(
        "group = [{}]\nresource = [{}]",
        things(&|a, _| format!("{{ name = {a} }}")),
        things(&|a, _| format!("{{ name = {a}, {kind}, group = {a} }}"))
    );
    let desired = format!(
        "resource = [{}]",
        things(&|a, b| format!(
            "{{ name = {b}, {kind}, group = {a}, command-line = {b}, depends-on = [{a}] }}"
        ))
    );
    let change = TestFolder::of("m2w", &both, &desired).handed_over("");
    assert!(change.read("apply.ps1").is_ascii());
    let script = r"
        $plan = [Management.Automation.Language.Parser]::ParseFile('apply.ps1', [ref] $null, [ref] $null).EndBlock.Statements | Where-Object { $_.Left -match '^\$(Plan|Steps)$' }
        Assert-Same $plan.Count 2
        Assert-Same $plan.Right.FindAll({ $args[0].GetType().Name -match '^(Expandable|SubExpr|Variable|Member|InvokeMember)' -and $args[0].Extent.Text -ne '$true' }, $true) ''
        Test-ThereAndBack";
    run_script(&change, script);
    assert_eq!(assert_arrived(&change), 4);
}

#[test(thorough)]
fn a_run_resumes_where_readings_and_marks_put_it() {
    let mut shell = powershell::command();
    let output = shell.arg("-File").arg(powershell::file("position.ps1")).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[test(thorough)]
fn every_stored_progress_file_gives_its_position_and_keeps_its_marks() {
    let mut shell = powershell::command();
    let folder = tempfile::tempdir().unwrap();
    shell.arg("-File").arg(powershell::file("stored-progress.ps1")).arg(folder.path());
    let output = shell.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[test(thorough)]
fn no_name_is_code() {
    let long = "x".repeat(260);
    let names = [
        "'\u{2018}\u{2019}\u{201a}\u{201b}; throw 1; '",
        "\"\u{201c}\u{201d}\u{201e}$(throw 2)`",
        "#> throw 3 <#\r\n```\nthrow 4",
        "*",
        "[a-z] or [b",
        "x",
        "x\u{202e}\u{200f}",
        "\\u0027 \u{1f600}##vso[x]",
        &long,
    ];
    assert_names_stay_data(&names.map(str::to_owned));
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_name_of_the_reference_is_code() {
    let all: serde_json::Value =
        serde_json::from_slice(&std::fs::read(powershell::file("reference/hostile-names.json")).unwrap())
            .unwrap();
    let names: Vec<String> = all["names"]
        .as_array()
        .unwrap()
        .iter()
        .zip(0..)
        .map(|(one, at)| format!("{at}{}", one["name"].as_str().unwrap()))
        .collect();
    names.chunks(12).for_each(assert_names_stay_data);
}

#[test(thorough)]
fn a_function_is_the_same_in_every_script_and_names_are_legible() {
    let witness = r"resource = [{ name = 'File Share Witness', share-path = '\\WIT2\share$' }]";
    let role = r#"group = [{ name = "Ops' role" }]"#;
    let scripts =
        [TestFolder::of("two-subnets", "", witness), TestFolder::of("m2", "", role), clustering_ssis()]
            .map(|change| change.handed_over("").read("apply.ps1"));
    let runners = scripts.each_ref().map(|script| script.split_once("# THE RUNNER").unwrap().1);
    let mut functions = std::collections::BTreeMap::new();
    for function in runners.iter().flat_map(|runner| runner.split("\nfunction ").skip(1)) {
        let mut lines = function.lines();
        let signature = lines.next().unwrap();
        let body = Vec::from_iter(lines.take_while(|line| line.starts_with(' ')));
        assert_eq!(*functions.entry(signature).or_insert(body.clone()), body);
    }
    assert!(functions.len() > 20 && runners.iter().all(|runner| runner.is_ascii()));
    assert!(scripts[0].contains(r"-Path '\\WIT2\share$'") && scripts[1].contains("-Name 'Ops'' role'"));
    // The limit of Configuration Manager, which runs only plans that need no other node.
    assert!(scripts[..2].iter().all(|script| script.len() < 50_000));
}

#[test(thorough)]
fn a_small_fix_without_sql_fits_configuration_manager() {
    for fault in ["node = [{ name = 'N2', state = 'Paused' }]", "group = [{ name = 'SQLG', priority = 0 }]"] {
        let script =
            TestFolder::of("ssis-same-role", fault, "").handed_over("--change fix").read("apply.ps1");
        assert!(script.contains("IsFix     = $true") && script.len() < 50_000, "{fault}: {}", script.len());
    }
}

/// Runs a script on the German cluster, with the functions for collect, import, edit, plan, apply, gate and undo.
fn holds_in_german(script: &str) {
    let functions =
        [include_str!("../../powershell/round-trip.ps1"), include_str!("../../powershell/everyday.ps1")];
    run_script(
        &TestFolder::between(include_str!("../../powershell/german.toml"), ""),
        &(functions.concat() + script),
    );
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_patch_with_fail_back_ends_with_each_instance_on_its_own_node() {
    let estate = include_str!("../../random/any-mistake/clusters/two-instances/estate.toml");
    let script =
        [include_str!("../../powershell/round-trip.ps1"), include_str!("../../powershell/fail-back.ps1")];
    run_script(&TestFolder::between(estate, ""), &script.concat());
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_german_server_has_its_own_names_and_inherited_rights() {
    holds_in_german(include_str!("../../powershell/german.ps1"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn everyday_changes_go_from_the_collector_to_the_gate_and_back() {
    holds_in_german(
        "Test-ReplaceNode; Test-Disk L; Test-Address; Test-Rename; Test-Account; Test-Witness; Test-Patch",
    );
}

#[test]
#[ignore = "long: in .ci/full"]
fn further_changes_go_from_the_collector_to_the_gate_and_back() {
    holds_in_german("Test-AddNode; Test-Disk N");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_script_has_nothing_that_powershell_4_lacks() {
    let change = TestFolder::of("replica-pair", "", "").handed_over("--change patch");
    // The lists have no aliases. Server 2012 has only this name of the parameter, and later releases keep it.
    run_script(
        &change,
        r#"
        . "$env:TESTS/checker/compat.ps1"
        $optional = [IO.Directory]::GetFiles("$env:TESTS/../../cli/plan/apply", '*.ps1') -notlike '*runner.ps1' | ForEach-Object { [IO.File]::ReadAllText($_) }
        Assert-Same (Find-Incompatible ((Get-Content -Raw apply.ps1) + ($optional -join "`n"))).What 'Set-ClusterQuorum has no -NodeAndFileShareMajority in Windows Server 2016'"#,
    );
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_powershell_backend_asks_passes_switches_on_and_believes_only_the_result() {
    let change = clustering_ssis().handed_over("");
    let session = session(&change);
    let apply = |powershell: &std::ffi::OsStr, switches: &str, code, says: &str| {
        let output = std::process::Command::new(callboard_tests::program())
            .current_dir(change.0.path())
            .envs(session.get_envs().filter_map(|(name, value)| Some((name, value?))))
            .env("CALLBOARD_STATE", "back-backend.state")
            .args(["apply", "plan.json", "--backend", "powershell", "--powershell"])
            .arg(powershell)
            .args(switches.split_whitespace())
            .output()
            .unwrap();
        let said = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.code() == Some(code) && said.contains(says), "{switches}: {said}");
    };
    apply(session.get_program(), "", 2, "add --yes");
    apply(session.get_program(), "--what-if", 0, "Step 10, preview");
    apply(session.get_program(), "--yes --step", 0, "Done up to step 1 of 10");
    apply(session.get_program(), "--yes --undo", 0, "Step 1, undone");
    apply("true".as_ref(), "--yes", 2, "could not be checked");
    apply("true".as_ref(), "--yes --unchecked", 1, "unknown what was changed");
    apply(change.path("none").as_ref(), "--yes --unchecked", 2, "nothing was changed");
    assert_eq!(assert_arrived(&change), 1);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_script_reads_drawn_changes_as_they_were_rehearsed() {
    for seed in 0..10 {
        let change = drawn_change(seed).handed_over("--override drawn");
        // Each run has to find its place again.
        let script =
            "Open-Cluster on-stepwise.state; while ((Invoke-Apply 0 -Step).message -cnotmatch '^DONE') { }";
        run_script(&change, script);
        assert_eq!(assert_arrived(&change), 1);
    }
}
