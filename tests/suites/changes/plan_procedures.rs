//! The everyday procedures of a plan, what it does not simulate, and the warnings that it shares with `what-if`.

use std::collections::BTreeSet;

use callboard_tests::answers::{has_irreversible_steps, labelled};
use callboard_tests::changes::{FCI, TestFolder, estate, new_disk, with_a_person};
use callboard_tests::fresh::assert_golden;
use serde_json::{Value, json};

const CLUSTER_SERVICE: &str =
    "node = [{ name = 'A1', service = [{ name = 'ClusSvc', start-type = 'Automatic' }] }]";

/// Each step as `WHO: TITLE`.
fn steps(plan: &Value) -> Vec<String> {
    let line =
        |step: &Value| format!("{}: {}", step["who"].as_str().unwrap(), step["title"].as_str().unwrap());
    plan["steps"].as_array().unwrap().iter().map(line).collect()
}

fn each(list: &Value, key: &str) -> Vec<Value> {
    list.as_array().unwrap().iter().map(|one| one[key].clone()).collect()
}

fn plan(both: &str, desired: &str) -> Value {
    TestFolder::of(FCI, both, desired).plan("").1
}

#[test(thorough)]
fn procedures_with_a_person_are_ready_and_name_their_source() {
    let mut text = String::new();
    for (name, change) in with_a_person() {
        let (said, plan) = change.plan("");
        assert!(said.code == 0 && !has_irreversible_steps(&said.out), "{name}: {}", said.out);
        let hash = plan["hash"].as_str().unwrap();
        for export in ["current", "desired"] {
            let gate = change.run(&format!("gate @plan.json --approved {hash} --current @{export}.toml"));
            assert_eq!(gate.code, 0, "{name}, {export}: {}", gate.err);
        }
        let list = change.run("plan @current.toml @desired.toml --format checklist").out;
        let headings: Vec<&str> = list.lines().filter(|line| line.starts_with("## ")).take(4).collect();
        assert_eq!(headings, ["## The change", "## Risks", "## Rollback", "## Approval"]);
        assert!(list.contains("](https://learn.microsoft.com/"), "{name}: {list}");
        assert!(!list.lines().any(|line| line.ends_with("...")), "{name}: {list}");
        text += &format!("{name}: {}\n  {}\n", said.out.lines().next().unwrap(), steps(&plan).join("\n  "));
        text += &labelled(&said.out, &["Change", "Outage"]);
    }
    assert_golden("procedure-plans", &text);
}

#[test(thorough)]
fn files_move_while_their_user_is_offline_and_before_their_disk_goes() {
    let app = "resource = [{ name = 'SQL Server', type = 'Generic Application', command-line = 'app' }, { name = 'SQL Server Agent', remove = true }]";
    for (both, letter) in [("", "L:"), ("", "N:"), (app, "L:"), (app, "N:")] {
        let plan = plan(both, &new_disk(letter));
        let steps = steps(&plan);
        let at = |title: &str| {
            steps.iter().position(|step| step == title).unwrap_or_else(|| panic!("{title}: {steps:#?}"))
        };
        let moved = at("person: Move the files from Log to Log New");
        assert!(at("script: Bring Log New online") < at("script: Take SQL Server offline"));
        assert!(at("script: Take SQL Server offline") < moved && moved < at("script: Take Log offline"));
        assert!(moved < at("script: Bring SQL Server online"));
        assert_eq!(plan["gate"]["open"], true);
        assert_eq!(plan["interruptions"][0]["waits_for_person"], true);
    }
}

#[test(thorough)]
fn a_disk_is_renamed_only_if_the_user_says_so() {
    let change = TestFolder::of(FCI, "", &new_disk("L:"));
    assert!(each(&change.plan("").1["warnings"], "kind").contains(&json!("disk-taken-as-new")));
    let change = TestFolder::of(FCI, "", &new_disk("L:").replace("Log New", "Journal"));
    assert_eq!(steps(&change.plan("--rename Log=Journal").1), ["script: Rename the resource Log to Journal"]);
    assert_eq!(change.run("apply @plan.json").code, 0);
    assert_eq!(change.run("plan @current.toml @desired.toml --rename Data=Journal").code, 2);
}

#[test]
fn a_stored_plan_that_rebuilds_a_name_is_opened_and_made_again() {
    let change = TestFolder::between("", "");
    change.write("plan.json", include_str!("../../fixtures/stored-plans/rebuilds-a-name.json"));
    let said = change.run("apply @plan.json");
    assert!(
        said.code == 3 && said.out.contains("Add-ClusterResource") && said.out.contains("Rename"),
        "{}",
        said.out
    );
    let again = change.run("plan @plan.json").out;
    assert!(again.starts_with("READY  1 step") && again.contains("Rename the resource SQL Name"), "{again}");
}

#[test(thorough)]
fn a_new_subnet_is_one_call_and_a_mask_of_the_old_one_closes_the_gate() {
    let moved = "resource = [{ name = 'SQL IP', address = '198.51.100.20', network = 'New' }]";
    let changes = plan("", moved)["steps"][4]["changes"].take();
    let call = |address, network, mask| json!({ "Value": address, "Network": network, "Mask": mask });
    assert_eq!(changes.as_array().unwrap().len(), 1);
    assert_eq!(changes[0]["do"]["parameters"], call("198.51.100.20", "New", "255.255.255.128"));
    assert_eq!(changes[0]["undo"]["parameters"], call("192.0.2.20", "Old", "255.255.255.0"));
    assert_eq!(plan("", &moved.replace(" }", ", subnet-mask = '255.255.255.128' }"))["gate"]["open"], true);
    let unnamed = "resource = [{ name = 'SQL IP', network = false }]";
    let derived = plan(unnamed, "resource = [{ name = 'SQL IP', address = '198.51.100.20' }]");
    assert_eq!(derived["steps"][4]["changes"], changes);
    let stated = "resource = [{ name = 'SQL IP', subnet-mask = '255.255.255.0' }]";
    assert!(each(&plan(stated, moved)["gate"]["reasons"], "kind").contains(&json!("mask-differs")));
}

#[test(thorough)]
fn sql_server_restarts_when_another_resource_takes_the_place_of_its_address_or_name() {
    let current = estate(FCI, &[]);
    for [name, value, new] in [["SQL IP", "192.0.2.20", "192.0.2.21"], ["SQL Name", "ASHSQL", "ASHDB"]] {
        let (said, plan) =
            TestFolder::between(&current, &current.replace(name, "Other").replace(value, new)).plan("");
        assert!(
            said.code == 0 && each(&plan["interruptions"], "of").contains(&json!("SQL Server")),
            "{}",
            said.out
        );
    }
}

#[test(thorough)]
fn a_network_comes_and_goes_with_its_only_node() {
    let west = "node = [{ name = 'A3' }]
        network = [{ name = 'Old', nodes = ['A1', 'A2'] }, { name = 'New', nodes = ['A1', 'A2'] }, { name = 'West', address = '203.0.113.0', address-mask = '255.255.255.0', nodes = ['A3'] }]
        resource = [{ name = 'SQL Server', possible-owners = ['A1', 'A2'] }]";
    let [without, with] = [&[][..], &[west]].map(|patches| estate(FCI, patches));
    for change in [TestFolder::between(&without, &with), TestFolder::between(&with, &without)] {
        let (said, plan) = change.plan("");
        assert!(
            said.code == 0 && !steps(&plan).concat().contains("West") && !has_irreversible_steps(&said.out),
            "{}",
            said.out
        );
    }
}

#[test(thorough)]
fn no_step_stops_the_cluster_service_or_a_clustered_instance() {
    for service in ["ClusSvc", "MSSQLSERVER", "SQLSERVERAGENT"] {
        let listed = CLUSTER_SERVICE.replace("ClusSvc", service);
        assert_eq!(steps(&plan(&listed, "node = [{ name = 'A1', service = false }]")), [""; 0], "{service}");
        let disabled = plan(&listed, &listed.replace("Automatic", "Disabled"));
        assert!(each(&disabled["gate"]["reasons"], "kind").contains(&json!("service-disabled")), "{service}");
    }
}

#[test(thorough)]
fn a_change_without_a_known_effect_is_unknown_and_for_a_person() {
    let foreign = CLUSTER_SERVICE.replace("ClusSvc", "LanmanServer");
    for (both, desired) in [
        ("", "resource = [{ name = 'Data', file-system = 'ReFS' }]"),
        (&foreign, &foreign.replace("Automatic", "Disabled")),
    ] {
        let change = TestFolder::of(FCI, both, desired);
        let (said, plan) = change.plan("");
        assert_eq!((said.code, &plan["answer"]["verdict"]), (0, &json!("unknown")), "{desired}");
        assert_eq!(
            (&plan["steps"][0]["who"], &plan["steps"][0]["simulated"]),
            (&json!("person"), &json!(false))
        );
        let change = change.handed_over("");
        for text in [
            said.out,
            change.read("checklist.md"),
            change.read("plan.json"),
            change.run("apply @plan.json").out,
        ] {
            assert!(
                text.contains("not simulated")
                    && !text.to_lowercase().contains("nothing is interrupted")
                    && !text.contains("no outage"),
                "{text}"
            );
        }
    }
}

#[test(thorough)]
fn the_agent_and_the_name_of_the_cluster_count_as_interrupted() {
    for (desired, name) in [
        ("resource = [{ name = 'SQL Server Agent', separate-monitor = 1 }]", "SQL Server Agent"),
        ("resource = [{ name = 'Cluster Name', separate-monitor = 1 }]", "Cluster Name"),
        ("group = [{ name = 'SQL', owner-node = 'A2' }]", "SQL Server"),
    ] {
        assert_eq!(each(&plan("", desired)["interruptions"], "of"), [name]);
    }
    let moved = plan("", "group = [{ name = 'Cluster Group', owner-node = 'A2' }]");
    assert!(each(&moved["interruptions"], "of").is_empty(), "a move of the name is no outage");
}

#[test(thorough)]
fn separate_outages_are_told_apart_and_wait_for_nobody() {
    let apart = "group = [{ name = 'Files', owner-node = 'A2' }]\nresource = [{ name = 'Share Disk', type = 'Physical Disk', group = 'Files' }]";
    let (_, plan) = TestFolder::of(FCI, apart, "").plan("--change patch");
    let disk =
        plan["interruptions"].as_array().unwrap().iter().find(|one| one["of"] == "Share Disk").unwrap();
    assert_eq!(each(&disk["outages"], "from_step"), [1, 4]);
    assert_eq!(each(&disk["outages"], "to_step"), [1, 4]);
    let (_, plan) = TestFolder::of("ag2w", "", "").plan("--change patch");
    assert!(each(&plan["interruptions"], "waits_for_person").iter().all(|waits| *waits == false));
}

#[test(thorough)]
fn an_overload_and_a_wrong_configuration_are_found_in_the_step_that_brings_them() {
    let loaded = "node = [{ name = 'A1', capacity = { memory = 64 } }, { name = 'A2', capacity = { memory = 64 } }]
        group = [{ name = 'App', owner-node = 'A2' }]
        resource = [{ name = 'SQL Server', load = { memory = 48 } }, { name = 'Job', type = 'Generic Application', group = 'App', load = { memory = 48 } }]";
    let moved = TestFolder::of(FCI, loaded, "group = [{ name = 'App', owner-node = 'A1' }]");
    for goal in ["", "--change patch"] {
        assert!(each(&moved.plan(goal).1["warnings"], "kind").contains(&json!("overload")), "{goal}");
    }
    let unprepared =
        "checkpoint = false\nnode = [{ name = 'N2', registry = 'shipped:estates/k2/default.reg' }]";
    let moved =
        TestFolder::of("ssis-same-role", unprepared, "group = [{ name = 'SQLG', owner-node = 'N2' }]");
    for goal in ["", "--change patch"] {
        assert!(
            each(&moved.plan(goal).1["gate"]["reasons"], "kind").contains(&json!("wrong-configuration")),
            "{goal}"
        );
    }
}

#[test(thorough)]
fn a_patch_plan_has_the_risks_and_the_doubts_of_what_if() {
    let picky = "node = [{ name = 'N1', service = [{ name = 'Web' }] }, { name = 'N2', service = [{ name = 'Web' }] }, { name = 'N3' }]";
    for (shipped, both) in [(FCI, ""), ("m2", ""), ("m2w", ""), ("m4w", ""), ("m2w", picky)] {
        let change = TestFolder::of(shipped, both, "");
        let answer =
            |line: &str| serde_json::from_str::<Value>(&change.run(line).out).unwrap()["answer"].take();
        let faults = |answer: &Value| -> BTreeSet<String> {
            answer["risks"].as_array().into_iter().flatten().map(|risk| risk["fault"].to_string()).collect()
        };
        let what_if = answer("what-if @current.toml patch --format json");
        let plan = answer("plan @current.toml --change patch --format json");
        assert!(faults(&what_if).is_subset(&faults(&plan)), "{shipped}: {what_if}\n{plan}");
        let ends_well = |answer: &Value| answer["verdict"].as_str().unwrap().starts_with("yes");
        assert!(ends_well(&what_if) || !ends_well(&plan), "{shipped}: {what_if}\n{plan}");
    }
    let list = TestFolder::of(FCI, "", "").run("plan @current.toml --change patch --format checklist").out;
    assert!(list.contains("While A2 is paused or down, the whole cluster could stop if A1"), "{list}");
}

#[test(thorough)]
fn a_release_without_cmdlets_gets_no_script() {
    let old = "windows-server = '2008'\nsql-server = '2008'";
    let plan = plan(old, "group = [{ name = 'SQL', owner-node = 'A2' }]");
    assert_eq!(each(&plan["gate"]["reasons"], "kind"), ["no-cmdlets"]);
}
