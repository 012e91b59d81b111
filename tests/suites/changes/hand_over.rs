//! What a change board reads, signs and audits: the summary, the checksum, the log and the headers.

use callboard_tests::callboard;
use callboard_tests::changes::TestFolder;
use callboard_tests::served::run_script;
use callboard_validator::import::{COLLECTOR_PARTS, EXPORT_SCRIPT_TEXT};

const SIGNATURE: &str = "\r\n# SIG # Begin signature block\r\n# MIIF+g==\r\n# SIG # End signature block\r\n";
const FIX: &str = "shipped:tutorial/before.json --change fix";

fn written(plan: &str) -> TestFolder {
    let change = TestFolder::between("", "");
    change.run(&format!("plan {plan} -o @plan.json"));
    assert_eq!(change.run("apply @plan.json --backend script").code, 0);
    change
}

fn header(script: &str) -> &str {
    script.split_inclusive("#>").next().unwrap()
}

fn release() -> String {
    callboard(&["--version"]).out.trim().to_owned()
}

#[test(thorough)]
fn the_header_the_checklist_and_the_page_show_the_same_fix() {
    let change = written(FIX);
    let script = change.read("apply.ps1");
    let page = change.run("report @plan.json -o -").out.replace("&gt;", ">");
    for text in [header(&script), &change.read("checklist.md"), &page] {
        for fact in [
            "SALESCLU",
            "stays offline if SQL1 fails",
            "FAILOVER_MODE of the replica SQL2 of Sales: MANUAL -> AUTOMATIC",
            "WITH (FAILOVER_MODE = AUTOMATIC);",
            "WITH (FAILOVER_MODE = MANUAL);",
            "On SQL1, you have ALTER ANY AVAILABILITY GROUP",
            &release(),
        ] {
            assert!(text.contains(fact), "{fact}: {text}");
        }
    }
    assert!(header(&script).lines().count() <= 30 && header(&script).contains(r".\apply.ps1 -RunSql -Undo"));
    assert_eq!(change.run(&format!("plan {FIX} --format checklist")).out, change.read("checklist.md"));
}

#[test(thorough)]
fn the_checklist_of_a_patch_names_the_update_and_has_each_step_in_order() {
    let list = written("shipped:tutorial/after.json --change patch --update KB5031989").read("checklist.md");
    let row =
        "| 4 | Install KB5031989 on SQL2 and restart | manual on SQL2 | nothing | uninstall KB5031989 |";
    assert!(list.lines().take(12).any(|line| line == row) && list.lines().count() < 330, "{list}");
    for step in list.split("\n### ").skip(1) {
        let labels = ["- [ ] Before:", "- [ ] **Do:**", "- [ ] After:"];
        let order = Vec::from_iter(
            step.lines().filter_map(|line| labels.iter().position(|one| line.starts_with(one))),
        );
        assert!(order.is_sorted() && order.contains(&1), "{step}");
    }
    assert_eq!(list.matches("If the command fails, nothing is interrupted.").count(), 1);
    assert!(
        !list.contains("Cluster Name is offline") && list.contains("After: State of Cluster Name: Online")
    );
}

#[test(thorough)]
fn the_gate_takes_only_the_script_of_the_plan_with_or_without_a_signature() {
    let change =
        TestFolder::of("m2w", "", "resource = [{ name = 'App', restart-delay = 100 }]").handed_over("");
    let plan: serde_json::Value = change.read("plan.json").parse().unwrap();
    let hash = plan["hash"].as_str().unwrap();
    let gate = |option: &str| {
        change.run(&format!("gate @plan.json --approved {hash} --current @current.toml{option}"))
    };
    let script = change.read("apply.ps1");
    let release_line = script.lines().find(|line| line.starts_with("    Release ")).unwrap();
    for good in [script.clone(), format!("{script}{SIGNATURE}")] {
        change.write("apply.ps1", &good);
        assert!(gate(" --script @apply.ps1").code == 0 && !gate("").out.contains("apply.ps1"));
    }
    assert_eq!(gate(" --script @missing.ps1").code, 2);
    for (bad, why, is_replaced) in [
        (script.replace("-Value 100", "-Value 101"), "was edited", false),
        (format!("{script}{SIGNATURE}Get-Date"), "was edited", false),
        (
            format!("{script}{}", SIGNATURE.replace("# MIIF+g==", "#Requires -Modules Other")),
            "was edited",
            false,
        ),
        (script.replace("\r\n", "\n"), "other line endings", false),
        (script.replace(hash, &"0".repeat(64)), "another plan", false),
        (script.replace(release_line, ""), "states no release", true),
        (script.replace(release_line, "    Release   = '0.0.1'"), "is from callboard 0.0.1", true),
    ] {
        change.write("apply.ps1", &bad);
        let refused = gate(" --script @apply.ps1");
        assert!(
            refused.code == 2 && refused.err.contains(why) && refused.err.contains("write it again"),
            "{}",
            refused.err
        );
        let beside = gate("");
        let is_edit = ["was edited", "states no release"].contains(&why);
        let (code, text) = if is_edit { (2, &beside.err) } else { (0, &beside.out) };
        assert!(beside.code == code && text.contains(why), "{beside:?}");
        change.run("apply @plan.json --backend script");
        assert_eq!(change.read("apply.ps1") == script, is_replaced, "{why}");
    }
}

fn changing_a_password() -> TestFolder {
    let job = "resource = [{ name = 'Job', type = 'Generic Application', group = 'G', command-line = 'a -p hunter1' }]";
    let desired =
        "resource = [{ name = 'Job', command-line = 'a -p hunter2' }, { name = 'App', restart-delay = 100 }]";
    TestFolder::of("m2w", job, desired).handed_over("")
}

#[test(thorough)]
fn no_output_of_the_script_shows_a_command_line() {
    run_script(&changing_a_password(), ". $env:TESTS/secrets.ps1");
}

#[test(thorough)]
fn each_run_is_logged_without_secrets_and_needs_no_log() {
    let change = changing_a_password();
    assert!(!header(&change.read("apply.ps1")).contains("hunter"));
    run_script(
        &change,
        r#"
        Assert-Same ((Get-Content -Raw checklist.md) -match (Get-FileHash apply.ps1).Hash) True
        Open-Cluster
        $preview = ./apply.ps1 -WhatIf 6>&1 | Out-String -Width 999
        Assert-Same ($preview -match '(?s)desired estate.*RestartDelay of App: 500 -> 100.*Rollback: .*-Value 500') True
        Invoke-Apply 0 '^DONE'; Invoke-Apply 0 '^UNDONE' -Undo
        Get-ClusterResource Job | Set-ClusterParameter CommandLine 'a -p hunter3'; Invoke-Apply 3 'CommandLine of Job'
        $file = (Get-Item apply-*.log).FullName; $log = Get-Content $file
        Assert-Same ($log -notmatch "^\d{4}-\S+  .*\\$([Environment]::UserName)  N1  \S") ''
        Assert-Same ($log -match 'Ended with' -replace '.* ') '0. 0. 0. 3.'
        Assert-Same ("$log" -match '-Value 100 .*reported no error.*Done: RestartDelay of App: 500 -> 100') True
        Assert-Same ($log -match 'hunter') ''
        Remove-Item $file; $null = New-Item -ItemType Directory $file
        Open-Cluster; Invoke-Apply 0 '(?s)^DONE.*log beside this script could not be written'"#,
    );
}

#[test]
fn the_collectors_state_their_release() {
    for call in [
        &["import", "--collector"][..],
        &["import", "--weekly"],
        &["hop", "shipped:linked-server", "--collector"],
    ] {
        assert!(header(&callboard(call).out).contains(&release()), "{call:?}: correct the line RELEASE");
    }
}

/// The words of the collector's header, each with the starts of the names of the parts and views that it covers.
const DISCLOSED: &[(&str, &str)] = &[
    ("quorum, nodes, networks", "cluster quorum nodes network fault_domains sys.dm_hadr_cluster"),
    ("roles", "group affinity_rules"),
    ("shared volumes", "shared_volume volumes"),
    (
        "resources with policies, owners, dependencies",
        "resource preferred_owners possible_owners dependencies checkpoints parameters",
    ),
    ("other nodes", "other_nodes"),
    ("restart is pending", "computer"),
    ("services of SQL Server", "services sys.dm_server_services"),
    ("SSIS its configuration files", "ssis_registry ssis_files ssis_dcom"),
    ("each instance its folders", "sql_folders sql_installations sys.master_files"),
    ("SPNs", "accounts"),
    ("availability groups", "sql_server sys.availability_ sys.dm_hadr_"),
    ("endpoints", "sys.database_mirroring_endpoints"),
    ("of certificates", "sys.certificates"),
    ("server settings and startup parameters", "sys.configurations sys.dm_server_registry"),
    ("databases with their settings", "sys.databases sys.database_recovery_status"),
    ("backup times", "dbo.backupset"),
    ("open transactions", "sys.dm_tran_"),
    ("log counters", "sys.dm_os_performance_counters sys.dm_os_sys_info"),
    ("volumes with their free space", "sys.dm_os_volume_stats"),
    ("CLR and master keys", "sys.dm_clr_appdomains sys.master_key_passwords"),
    ("logins and their SIDs", "sys.server_principals"),
    ("members of server roles", "sys.server_role_members"),
    ("permissions", "sys.server_permissions"),
    ("database users", "sys.database_principals"),
    ("names of jobs", "dbo.sysjobs"),
    ("linked servers", "sys.servers"),
    ("identities of credentials", "sys.credentials"),
    ("logins and hosts that are connected", "sys.dm_exec_connections sys.dm_exec_sessions"),
];

#[test]
fn the_header_of_the_collector_names_all_that_it_reads() {
    let said = Vec::from_iter(header(EXPORT_SCRIPT_TEXT).split_whitespace()).join(" ");
    let words = EXPORT_SCRIPT_TEXT.split(|one: char| !one.is_ascii_alphanumeric() && !"._".contains(one));
    let views = words.filter_map(|word| Some(&word[word.find("sys.").or(word.find("dbo."))?..]));
    let is_named = |source: &&str| {
        let mut rows = DISCLOSED.iter().filter(|(words, _)| said.contains(words));
        rows.any(|(_, starts)| starts.split(' ').any(|start| source.starts_with(start)))
    };
    let sources = views.chain(COLLECTOR_PARTS.iter().map(|part| part.name));
    let missing = Vec::from_iter(sources.filter(|one| !is_named(one)));
    assert!(
        missing.is_empty(),
        "name these in the headers of collect.ps1 and weekly.ps1, in docs/security.md, and above: {missing:?}"
    );
}

#[test(thorough)]
fn each_document_of_the_ssis_plan_says_once_between_which_steps_not_to_stop() {
    let change = callboard_tests::changes::clustering_ssis().handed_over("");
    assert_eq!(change.run("report @plan.json -o @page.html").code, 0);
    for name in ["apply.ps1", "checklist.md", "page.html"] {
        let text = change.read(name);
        assert!(text.contains("Once begun, finish or roll back"), "{name}");
        assert!(!text.contains("no step brings it online"), "{name}");
    }
    assert!(!change.read("checklist.md").contains("Error SSIS"));
}

#[test(thorough)]
fn an_ssis_resource_that_still_has_its_local_configuration_needs_no_override() {
    let estate = "tests/fixtures/half-clustered-ssis/cluster.toml";
    for layout in ["same-role", "not-clustered"] {
        let said = callboard(&["plan", estate, "--change", "ssis", "--ssis", layout]);
        assert!(said.out.starts_with("READY"), "{layout}: {}", said.out);
    }
}

#[test(thorough)]
fn apply_says_when_a_script_without_sql_is_too_long_for_configuration_manager() {
    for (new_roles, is_too_long) in [(1, false), (30, true)] {
        let roles: String =
            (0..new_roles).map(|number| format!("[[group]]\nname = 'Ops{number}'\n")).collect();
        let change = TestFolder::of("m2", "", &roles);
        change.plan("");
        let said = change.run("apply @plan.json --backend script -o @out");
        assert_eq!(change.read("out/apply.ps1").len() >= 50_000, is_too_long);
        assert_eq!(said.out.contains("Configuration Manager"), is_too_long, "{}", said.out);
    }
}
