//! `plan`, `apply` and `gate`, as far as they need no PowerShell.

use callboard_tests::answers::{has_irreversible_steps, has_no_steps, labelled};
use callboard_tests::callboard;
use callboard_tests::changes::{SHARE_FOR_DISK, TestFolder, clustering_ssis, estate, everyday};
use callboard_tests::fresh::{assert_golden, read};
use callboard_tests::schemas::Schema;
use serde_json::{Value, json};

const NO_WITNESS: &str = "quorum = false\nresource = [{ name = 'Witness', remove = true }]";
const ONLY_N1: &str = "resource = [{ name = 'App', possible-owners = ['N1'] }]";
const PROMISE: &str = "promise = [{ group = 'G', is = 'Online', after = 'any-one-loss' }]";

#[track_caller]
fn assert_says(change: &TestFolder, line: &str, code: u8, words: &str) {
    let said = change.run(line);
    assert!(
        said.code == code && (said.out.contains(words) || said.err.contains(words)),
        "{line}: {}\n{}{}",
        said.code,
        said.out,
        said.err
    );
}

#[track_caller]
fn assert_plan(change: &TestFolder, code: u8, words: &str) {
    assert_says(change, "plan @current.toml @desired.toml -o @plan.json --show gate,steps", code, words);
}

#[test(thorough)]
fn everyday_changes_are_ready_and_have_a_way_back() {
    let schema = cfg!(thorough).then(|| Schema::of("plan"));
    let mut text = String::new();
    for (name, change) in everyday() {
        let (said, plan) = change.plan("");
        let other_lines = said.out.lines().count() - plan["steps"].as_array().unwrap().len();
        assert!(
            said.code == 0 && other_lines <= 19 && !has_irreversible_steps(&said.out),
            "{name}: {}",
            said.out
        );
        if let Some(schema) = &schema {
            schema.assert_valid(&plan);
        }
        text += &format!("{name}: {}\n", said.out.lines().next().unwrap());
        text += &labelled(&said.out, &["Change", "Outage"]);
        for step in plan["steps"].as_array().unwrap() {
            text += &format!("  {}\n", step["title"].as_str().unwrap());
        }
    }
    assert_golden("everyday-plans", &text);
}

#[test(thorough)]
fn the_check_list_of_the_documented_procedure() {
    let checklist = clustering_ssis().handed_over("").read("checklist.md");
    // The checksum changes with every line of the runner.
    let checksum = checklist.lines().find(|line| line.starts_with("SHA-256")).unwrap();
    assert_golden("checklist", &checklist.replace(checksum, "SHA-256"));
}

#[test(thorough)]
fn every_shipped_estate_is_as_it_should_be() {
    for file in std::fs::read_dir(callboard_tests::workspace().join("scenarios/estates"))
        .unwrap()
        .map(|entry| entry.unwrap().path().display().to_string())
    {
        if file.ends_with(".toml")
            && callboard_validator::check::estate(&callboard::files(), &file).estate.is_some()
        {
            assert!(has_no_steps(&callboard(&["plan", &file, &file]).out), "{file}");
        }
    }
}

#[test(thorough)]
fn another_spelling_or_a_default_is_no_change() {
    let respelled = "resource = [{ name = 'SSIS', restart-action = 'RestartNoNotify', restart-period = '15min', possible-owners = 'n2, N1', depends-on = '[disk s] and [SQL Server]' }]";
    assert_plan(&TestFolder::of("ssis-same-role", "", respelled), 0, "NOTHING TO DO  ");
}

#[test(thorough)]
fn a_new_error_closes_the_gate_and_an_older_one_does_not() {
    let flaw = "resource = [{ name = 'SSIS', depends-on = ['SQL Server'] }]\ncheckpoint = false";
    let change = TestFolder::of("ssis-same-role", "", flaw);
    assert_plan(&change, 1, "introduces the error SSIS010");
    assert_says(&change, "apply @plan.json --backend script", 1, "SSIS010");
    assert!(!change.0.path().join("apply.ps1").exists());
    assert_plan(&TestFolder::of("ssis-same-role", flaw, SHARE_FOR_DISK), 0, "Existing error SSIS010");
}

#[test(thorough)]
fn a_promise_that_held_closes_the_gate_whichever_estate_makes_it() {
    for (current, desired) in [(PROMISE, PROMISE), (PROMISE, ""), ("", PROMISE)] {
        assert_plan(
            &TestFolder::between(&estate("m2w", &[current]), &estate("m2w", &[desired, ONLY_N1])),
            1,
            "that is met today would be missed",
        );
    }
    assert_plan(
        &TestFolder::of("m2w", &format!("{PROMISE}\n{ONLY_N1}"), "group = [{ name = 'G', priority = 3000 }]"),
        0,
        "missed, with or without this change",
    );
    assert_says(
        &TestFolder::of("m2w", PROMISE, ""),
        "plan @current.toml --change patch",
        0,
        "would miss a recovery objective",
    );
}

#[test(thorough)]
fn a_failure_needs_a_way_on_or_back() {
    assert_plan(
        &TestFolder::of("ssis-same-role", "", NO_WITNESS),
        1,
        "is lost in step 1, SQL Server and SSIS would stay offline until that is repaired",
    );
    assert_says(
        &TestFolder::of("m2w", "", ONLY_N1),
        "plan @current.toml @desired.toml --show failures",
        0,
        "If N1 is lost, it leaves App offline until you",
    );
    assert_says(
        &TestFolder::of("m2", "cluster.dynamic-quorum = 0", ""),
        "plan @current.toml --change patch",
        1,
        "loses quorum",
    );
    assert_says(
        &TestFolder::of("m2w", ONLY_N1, ""),
        "plan @current.toml --change patch --override yes",
        1,
        "\"Drain N1\" cannot be done",
    );
}

#[test(thorough)]
fn what_works_here_and_not_on_the_next_node_closes_the_gate() {
    let accepted =
        "checkpoint = false\nnode = [{ name = 'N2', registry = 'shipped:estates/k2/default.reg' }]";
    assert_plan(
        &TestFolder::of("ssis-same-role", "", accepted),
        1,
        "When the role SQLG is on N2, SSIS is Online with a wrong configuration",
    );
}

#[test(thorough)]
fn an_override_is_in_every_output() {
    let change = TestFolder::of("ssis-same-role", "", NO_WITNESS).handed_over("--override CHG4711");
    let (_, plan) = change.plan("--override CHG4711");
    for file in ["plan.json", "apply.ps1", "checklist.md", "ansible.yml"] {
        assert!(change.read(file).contains("CHG4711"), "{file}");
    }
    let gate =
        format!("gate @plan.json --current @current.toml --approved {}", plan["hash"].as_str().unwrap());
    for line in [
        "plan @current.toml @desired.toml --override CHG4711 --format brief",
        "apply @plan.json",
        "apply @plan.json --backend script --format json",
        &gate,
    ] {
        assert_says(&change, line, 0, "CHG4711");
    }
    assert_says(&change, "plan @current.toml @desired.toml --override=", 2, "say why");
}

#[test(thorough)]
fn an_old_value_that_was_not_read_keeps_the_gate_closed() {
    for (unread, desired, command) in [
        (
            "group = [{ name = 'SQLG', unknown = ['anti-affinity-class-names'] }]",
            "group = [{ name = 'SQLG', auto-failback-type = 1 }]",
            "AutoFailbackType of SQLG: not collected",
        ),
        (
            "group = [{ name = 'SQLG', unknown = 'preferred-owners' }]",
            "group = [{ name = 'SQLG', preferred-owners = ['N1'] }]",
            "Get-ClusterGroup -Name 'SQLG' | Get-ClusterOwnerNode",
        ),
        (
            "resource = [{ name = 'SQLV1', unknown = ['restart-action'] }]",
            "resource = [{ name = 'SQLV1', restart-action = 2 }]",
            "Get-ClusterResource -Name 'SQLV1'",
        ),
        (
            "node = [{ name = 'N2', registry = false }]",
            "node = [{ name = 'N2', registry = 'shipped:estates/k2/n2.reg' }]",
            "Get-ItemProperty",
        ),
        (
            "resource = [{ name = 'SQL IP', address = false }]",
            "resource = [{ name = 'SQL IP', address = '192.0.2.9' }]",
            "Get-ClusterParameter -Name Address",
        ),
        (
            "resource = [{ name = 'SQL Server Agent', unknown = ['possible-owners'] }]",
            "resource = [{ name = 'SQL Server Agent', remove = true }]",
            "Get-ClusterOwnerNode",
        ),
    ] {
        let (said, plan) = TestFolder::of("ssis-same-role", unread, desired).plan("--override hurry");
        assert!(
            said.code == 1 && said.out.contains(command) && plan["answer"]["verdict"] == "unknown",
            "{unread}: {}",
            said.out
        );
    }
}

#[test(thorough)]
fn the_gate_wants_the_hash_and_an_export_that_fits_some_point() {
    let (first, second) =
        ("cluster.cross-subnet-threshold = 20", "group = [{ name = 'SQLG', priority = 3000 }]");
    let change = TestFolder::of("ssis-same-role", "", &format!("{first}\n{second}"));
    let hash = change.plan("").1["hash"].as_str().unwrap().to_uppercase();
    for (export, code, words) in [
        (&[][..], 0, "next is step 1"),
        (&[first], 0, "next is step 2"),
        (&[first, second], 0, "nothing is left"),
        (&["group = [{ name = 'Cluster Group', owner-node = 'N1' }]"], 0, "next is step 1"),
        (&[second], 2, "Priority of SQLG: should be 2000, is 3000"),
        (&["node = [{ name = 'N2', state = 'Paused' }]"], 2, "Node N2: should be Up, is Paused"),
        (&["resource = [{ name = 'SSIS', possible-owners = ['N1'] }]"], 2, "Possible owners of SSIS"),
        (&["group = [{ name = 'SQLG', unknown = ['priority'] }]"], 2, "does not show"),
        (&["cluster.name = 'CLU2'"], 2, "from the cluster CLU2"),
    ] {
        change.write("export.toml", &estate("ssis-same-role", export));
        assert_says(
            &change,
            &format!("gate @plan.json --approved {hash} --current @export.toml"),
            code,
            words,
        );
        assert_says(&change, "apply @plan.json --current @export.toml", if code == 0 { 0 } else { 3 }, words);
    }
    let said = change.run(&format!("gate @plan.json --approved {} --current @current.toml", &hash[..63]));
    assert!(said.code == 2 && said.out.is_empty() && !said.err.to_uppercase().contains(&hash));
}

#[test(thorough)]
fn an_edited_plan_is_refused_and_one_in_another_encoding_is_not() {
    let change = clustering_ssis();
    let (_, plan) = change.plan("");
    for (field, value) in [
        ("/steps/0/changes/0/do/command", json!("Get-Date")),
        ("/origin/override", json!("trust me")),
        ("/steps", json!([])),
        ("/hash", Value::Null),
        ("/version", json!("9.9.9")),
        ("/answer/sentences/0", json!("Changes nothing.")),
    ] {
        let mut edited = plan.clone();
        *edited.pointer_mut(field).unwrap() = value;
        change.write("edited.json", &edited.to_string());
        assert_says(&change, "apply @edited.json --backend script", 2, "it was edited");
    }
    // `Value` sorts the keys, as `jq -S` does.
    change.write("sorted.json", &plan.to_string());
    assert_says(&change, "apply @sorted.json", 0, "READY  ");
    let redirected = format!("\u{feff}{}", change.read("plan.json").replace('\n', "\r\n"));
    std::fs::write(
        change.path("plan.json"),
        redirected.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>(),
    )
    .unwrap();
    assert_says(&change, "apply @plan.json", 0, "READY  ");
}

/// A folder whose `plan.json` was written by version 0.1.0, and the hash of that plan.
fn stored(name: &str) -> (TestFolder, String) {
    let (change, text) =
        (TestFolder::between("", ""), read(&format!("tests/fixtures/stored-plans/{name}.json")));
    change.write("plan.json", &text);
    (change, serde_json::from_str::<Value>(&text).unwrap()["hash"].as_str().unwrap().to_owned())
}

#[test(thorough)]
fn a_plan_of_an_earlier_version_keeps_its_hash() {
    let (change, hash) = stored("patch");
    assert_says(&change, &format!("gate @plan.json --approved {hash} --current shipped:m2w"), 0, "GO  ");
    let earlier_script = format!("# An earlier runner, for {hash}");
    change.write("apply.ps1", &earlier_script);
    assert_says(&change, "apply @plan.json --backend script", 0, "kept as apply.ps1.old");
    assert_eq!(change.read("apply.ps1.old"), earlier_script);
    assert!(change.read("apply.ps1").contains(&hash) && change.read("checklist.md").contains(&hash));
    change.write("plan.json", &change.read("plan.json").replacen("Read-", "Remove-", 1));
    assert_says(&change, "apply @plan.json", 2, "it was edited");
    assert_says(&stored("reworded").0, "apply @plan.json", 0, "READY  ");
}

#[test(thorough)]
fn a_plan_without_a_version_that_copies_no_packages_is_stale() {
    let (change, _) = stored("cluster-ssis");
    assert_says(&change, "apply @plan.json", 3, "Copy the packages");
    assert_says(&change, "plan @plan.json -o @again.json", 0, "READY  ");
}

#[test(thorough)]
fn a_stored_patch_plan_keeps_its_hash_and_its_time_and_now_asks_for_a_confirmation() {
    let (change, hash) = stored("patch-since");
    assert_says(&change, &format!("gate @plan.json --approved {hash} --current shipped:m2w"), 0, "GO  ");
    assert_says(&change, "apply @plan.json --backend script", 0, "Wrote");
    let script = change.read("apply.ps1");
    assert!(script.contains(&hash) && script.contains("-Since '2026-03-14T20:00:00Z'"));
    assert!(script.contains("Signoff = 'Check that the updates are installed on N2"));
}

#[test(thorough)]
fn a_plan_from_before_run_sql_keeps_its_hash_and_runs_no_statement() {
    let (change, hash) = stored("patch-replicas");
    assert_says(
        &change,
        &format!("gate @plan.json --approved {hash} --current shipped:replica-pair"),
        0,
        "GO  ",
    );
    assert_says(&change, "apply @plan.json --backend script", 0, "Wrote");
    let script = change.read("apply.ps1");
    assert!(script.contains("NoRunSql  = $true") && script.contains("Read-Replica -Group 'Sales AG'"));
    assert_says(&change, "plan @plan.json -o @again.json", 0, "READY  ");
    assert_says(&change, "apply @again.json --backend script -o @again", 0, "Wrote");
    assert!(!change.read("again/apply.ps1").contains("NoRunSql  = $true"));
}

#[test(thorough)]
fn a_plan_that_makes_a_listener_with_cmdlets_is_stale() {
    let (change, _) = stored("listener-by-cmdlets");
    assert_says(&change, "apply @plan.json", 3, "Add-ClusterResource");
    assert_says(&change, "plan @plan.json -o @again.json", 0, "READY  ");
}

#[test(thorough)]
fn a_plan_is_made_again_from_the_estates_that_it_carries() {
    let change = clustering_ssis();
    let (_, plan) = change.plan("");
    assert_eq!(plan["version"], env!("CARGO_PKG_VERSION"));
    assert_says(&change, "plan @plan.json -o @again.json", 0, plan["hash"].as_str().unwrap());
    assert_says(&change, "plan @current.toml", 2, "add the desired estate");

    let accepted = TestFolder::of("ssis-same-role", "", NO_WITNESS).handed_over("--override CHG4711");
    assert_says(&accepted, "plan @plan.json", 1, "blocked by a safety check");
}

#[test(thorough)]
fn a_role_that_has_moved_to_a_node_that_goes_makes_the_plan_stale() {
    let anywhere = "group = [{ name = 'G', preferred-owners = false }]";
    let evict = "node = [{ name = 'N4', remove = true }]\ncluster.cross-subnet-threshold = 30";
    let change = TestFolder::of("m4w", anywhere, evict);
    let (_, plan) = change.plan("");
    let requires = plan["steps"][1]["requires"].as_array().unwrap();
    let facts: Vec<_> = requires.iter().map(|fact| format!("{} {}", fact["what"], fact["is"])).collect();
    assert_eq!(facts[..2], [r#""Roles on N4" "none""#, r#""Node N1" "Up""#]);
    for (node, code, words) in
        [("N3", 0, "next is step 1"), ("N4", 3, "Owner node of G: should be N1, is N4")]
    {
        change.write(
            "export.toml",
            &estate("m4w", &[anywhere, &format!("group = [{{ name = 'G', owner-node = '{node}' }}]")]),
        );
        assert_says(&change, "apply @plan.json --current @export.toml", code, words);
    }
}

#[test(thorough)]
fn neither_an_export_nor_the_script_of_another_plan_is_replaced() {
    let change = clustering_ssis().handed_over("");
    let signed = change.read("apply.ps1") + "\r\n# SIG # Begin signature block\r\n";
    change.write("apply.ps1", &signed);
    assert_says(&change, "apply @plan.json --backend script", 0, "apply.ps1");
    change.plan("--change patch");
    assert_says(&change, "apply @plan.json --backend script", 2, "another plan");
    assert_eq!(change.read("apply.ps1"), signed);
    change.write("cluster.json", "{}");
    assert_says(&change, "plan @current.toml @desired.toml -o @cluster.json", 2, "not a plan");
}

#[test(thorough)]
fn a_plan_carries_no_secret_that_it_does_not_need() {
    let secrets = "resource = [{ name = 'App', startup-parameters = '-p hunter2' }]\nnode = [{ name = 'N1', registry = 'n1.reg' }]";
    let change = TestFolder::of("m2w", secrets, ONLY_N1);
    change.write("n1.reg", "Windows Registry Editor Version 5.00\n\n[HKEY_LOCAL_MACHINE\\SOFTWARE\\App]\n\"Password\"=\"hunter2\"\n");
    assert!(!change.plan("").1.to_string().contains("hunter2"));
    assert!(
        !TestFolder::of(
            "ssis-same-role",
            "resource = [{ name = 'SSIS', startup-parameters = '-p hunter1' }]",
            "resource = [{ name = 'SSIS', startup-parameters = '-p hunter2' }]"
        )
        .plan("-v")
        .0
        .out
        .contains("hunter")
    );
}

#[test(thorough)]
fn a_second_address_of_one_subnet_comes_and_goes_without_an_outage() {
    let second = "resource = [{ name = 'IP 2', type = 'IP Address', group = 'SQLG', address = '192.0.2.11' }, { name = 'SQLV1', depends-on = '[SQL IP] or [IP 2]' }]";
    let (one, two) = (estate("ssis-same-role", &[]), estate("ssis-same-role", &[second]));
    for change in [TestFolder::between(&one, &two), TestFolder::between(&two, &one)] {
        let (said, plan) = change.plan("");
        assert!(
            said.code == 0 && plan["interruptions"] == json!([]) && !has_irreversible_steps(&said.out),
            "{}",
            said.out
        );
    }
}

#[test(thorough)]
fn nothing_goes_offline_for_good_unless_the_desired_estate_says_so() {
    assert_plan(
        &TestFolder::of("m2w", ONLY_N1, "group = [{ name = 'G', owner-node = 'N2' }]"),
        1,
        "on N2, where App cannot be online",
    );
    assert_plan(
        &TestFolder::of("ssis-own-role", "", "resource = [{ name = 'Disk S', state = 'Offline' }]"),
        1,
        "leaves SQL Server offline",
    );
    assert_plan(
        &TestFolder::of("m2w", "", "resource = [{ name = 'App', state = 'Offline' }]"),
        0,
        "is offline from step 1 on",
    );
}

#[test(thorough)]
fn ssis_is_not_missed_on_a_node_whose_services_were_not_read() {
    let finds = |keys: &str| {
        TestFolder::of("ssis-before", &format!("node = [{{ name = 'N2', service = false{keys} }}]"), "")
            .run("validate @current.toml -v")
            .out
            .contains("installed on other nodes")
    };
    assert!(finds("") && !finds(", unknown = ['service']"));
}

#[test(thorough)]
fn a_role_without_a_stated_owner_moves_only_if_it_must() {
    let (unstated, only_n2) = ("group = [{ name = 'G', owner-node = false }]", ONLY_N1.replace("N1", "N2"));
    assert_plan(
        &TestFolder::of(
            "m2w",
            &format!("{only_n2}\ngroup = [{{ name = 'G', owner-node = 'N2' }}]"),
            unstated,
        ),
        0,
        "NOTHING TO DO  ",
    );
    assert_plan(
        &TestFolder::of("m2w", ONLY_N1, &format!("{only_n2}\n{unstated}")),
        0,
        "Move the role G to N2",
    );
}

#[test(thorough)]
fn nothing_stops_before_it_is_known_what_depends_on_it() {
    let unread = "resource = [{ name = 'SQLV1', depends-on = false, unknown = ['depends-on'] }]";
    let change =
        TestFolder::of("ssis-same-role", unread, "resource = [{ name = 'SQL IP', address = '192.0.2.11' }]");
    assert_plan(&change, 1, "Dependencies of SQLV1");
    assert_plan(
        &TestFolder::of("ssis-same-role", unread, "group = [{ name = 'SQLG', priority = 3000 }]"),
        0,
        "UNKNOWN  ",
    );
}

#[test(thorough)]
fn an_address_must_be_able_to_come_online() {
    let both = "network = [{ name = 'LAN', address = '192.0.2.0', address-mask = '255.255.255.0' }]
        resource = [{ name = 'A', type = 'IP Address', group = 'G', network = 'LAN', address = '192.0.2.10', subnet-mask = '255.255.255.0' },
                    { name = 'B', type = 'IP Address', group = 'G', address = '192.0.2.40' }]";
    for (keys, code, words) in [
        ("address = '192.0.2.300'", 1, "is not an IP address"),
        ("address = '10.9.9.9'", 1, "is not a host address of network `LAN`, 192.0.2.0/24"),
        ("address = '192.0.2.0'", 1, "is not a host address"),
        ("address = '192.0.2.255'", 1, "is not a host address"),
        ("address = '192.0.2.40'", 1, "CLU032"),
        ("subnet-mask = '255.0.255.0'", 1, "is not a subnet mask"),
        ("address = '192.0.2.254'", 0, "READY  "),
        ("address = '10.9.9.9', subnet-mask = '255.255.255.255'", 0, "READY  "),
    ] {
        assert_plan(
            &TestFolder::of("m2w", both, &format!("resource = [{{ name = 'A', {keys} }}]")),
            code,
            words,
        );
    }
}

#[test(thorough)]
fn sql_server_keeps_its_disks_and_a_witness_is_on_the_network() {
    let k2 = estate("ssis-same-role", &[]);
    assert_plan(
        &TestFolder::between(&k2, &k2.replace("Disk S", "Data")),
        0,
        "Move the files and packages from Disk S to Data",
    );
    assert_plan(
        &TestFolder::of("ssis-same-role", "", "resource = [{ name = 'SQL Server', depends-on = ['SQLV1'] }]"),
        1,
        "CLU035",
    );
    assert_plan(
        &TestFolder::of("ssis-same-role", "", &SHARE_FOR_DISK.replace(r"\\", r"C:\")),
        1,
        "The witness needs a path like",
    );
}

#[test(thorough)]
fn a_person_drains_the_node_of_a_replica() {
    let script = |shipped| TestFolder::of(shipped, "", "").handed_over("--change patch").read("apply.ps1");
    assert!(script("ssis-same-role").contains("| Suspend-ClusterNode"));
    let with_replicas = script("ag2w");
    assert!(
        with_replicas.contains("replicas are synchronized")
            && !with_replicas.contains("| Suspend-ClusterNode")
    );
}

#[test(thorough)]
fn a_title_names_all_that_changes_its_role() {
    let both = "group = [{ name = 'H', owner-node = 'N1' }]
        resource = [{ name = 'Data', type = 'Physical Disk', group = 'G' },
                    { name = 'Log', type = 'Physical Disk', group = 'G', depends-on = ['Data'] }]";
    let moved = "resource = [{ name = 'Data', group = 'H' }, { name = 'Log', group = 'H' }]";
    assert_plan(&TestFolder::of("m2w", both, moved), 0, "Move Data into the role H, and with it Log");
}

#[test(thorough)]
fn a_plan_is_a_plain_yes_only_if_nobody_must_act_and_nothing_stays_offline() {
    let verdict = |shipped, desired, goal| {
        let said =
            TestFolder::of(shipped, "", desired).run(&format!("plan @current.toml {goal} --format json"));
        serde_json::from_str::<Value>(&said.out).unwrap()["answer"]["verdict"].take()
    };
    assert_eq!(verdict("m2w", "group = [{ name = 'G', priority = 3000 }]", "@desired.toml"), "yes");
    assert_eq!(verdict("m2w", "resource = [{ name = 'App', state = 'Offline' }]", "@desired.toml"), "yes-if");
    assert_eq!(verdict("m2w", "", "--change patch"), "yes-if");
}
