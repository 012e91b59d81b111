//! The script and its rollback never take a working role down, whatever breaks or fails over between two steps.

use callboard_tests::changes::{TestFolder, clustering_ssis};
use callboard_tests::faults::{Fault, cluster};
use callboard_tests::layouts::Layout::{self, Group, Instance, TwoGroups};
use callboard_tests::served::run_script;
use serde_json::{Value as Json, json};

const PATCH: &str = "--change patch --update KB5040001";
const FUNCTIONS: &str = ". $env:TESTS/trips.ps1; . $env:TESTS/safeguards.ps1";

/// A plan, with the faults that the law adds while it runs.
struct Subject {
    change: TestFolder,
    layout: Option<Layout>,
    /// The key of its trials in `fixtures/disturbances.toml`.
    name: &'static str,
}

fn catalogued(layout: Layout, name: &str, node: &str) -> Fault {
    Fault::on_each_node(layout).into_iter().find(|one| one.name == name && one.node == node).expect(name)
}

/// The cluster is set up for a failed adapter, because all trials of a plan share its undisturbed run.
fn estate(layout: Layout, patches: &[&str]) -> String {
    let name = if layout == Group { "adapter-failed" } else { "paused node" };
    cluster(&[&catalogued(layout, name, "N2")], patches)
}

fn planned(layout: Layout, patches: &[&str], options: &str) -> TestFolder {
    TestFolder::between(&estate(layout, patches), "").handed_over(options)
}

fn fix_of(names: &[&str]) -> TestFolder {
    let faults = Vec::from_iter(names.iter().map(|name| catalogued(TwoGroups, name, "N2")));
    let patches = faults.iter().map(|fault| fault.patch.as_str());
    let at_home = "group = [{ name = 'Stock', owner-node = 'N1' }]";
    planned(TwoGroups, &Vec::from_iter(patches.chain([at_home])), "--change fix")
}

impl Subject {
    fn named(name: &'static str) -> Subject {
        let of = |layout, options| (planned(layout, &[], options), Some(layout));
        let (change, layout) = match name {
            "group-patch" => of(Group, PATCH),
            "instance-patch" => of(Instance, PATCH),
            "dr-test" => of(Group, "--change dr-test --to N2"),
            "fix" => (
                fix_of(&["disabled login", "disabled Agent", "missing tempdb folder", "manual failover"]),
                None,
            ),
            "ssis" => (clustering_ssis().handed_over(""), None),
            other => panic!("there is no plan {other}"),
        };
        Subject { change, layout, name }
    }

    /// Returns its rows of the fixture, and writes the estate with the fault of each.
    fn faults(&self) -> Vec<Json> {
        let all: Json =
            toml::from_str(&callboard_tests::fresh::read("tests/fixtures/disturbances.toml")).unwrap();
        let mut rows = all[self.name].as_array().cloned().unwrap_or_default();
        for (at, row) in rows.iter_mut().enumerate().filter(|(_, row)| row["fault"].is_string()) {
            let layout = self.layout.unwrap();
            let fault =
                catalogued(layout, row["fault"].as_str().unwrap(), row["on"].as_str().unwrap_or("N2"));
            let file = format!("fault-{at}.toml");
            self.change
                .write(&file, &estate(layout, &[&fault.patch, row["with"].as_str().unwrap_or_default()]));
            row["estate"] = json!(file);
        }
        rows
    }

    /// Returns a failover before each step and after the last, followed by the rest of the plan or by its rollback.
    fn failovers(&self) -> Vec<Json> {
        let plan: Json = serde_json::from_str(&self.change.read("plan.json")).unwrap();
        let count = plan["steps"].as_array().unwrap().len();
        let forward = (0..count).map(|done| json!({ "done": done }));
        forward.chain((1..=count).map(|done| json!({ "done": done, "undo": true }))).collect()
    }

    fn assert_law(&self, trials: &[Json]) {
        self.change.write("trials.json", &json!(trials).to_string());
        run_script(&self.change, &format!("{FUNCTIONS}; Test-Law"));
    }
}

fn assert_whole_law(name: &'static str) {
    let subject = Subject::named(name);
    subject.assert_law(&[subject.faults(), subject.failovers()].concat());
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_disturbed_patch_of_a_group_takes_it_down() {
    assert_whole_law("group-patch");
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_disturbed_patch_of_an_instance_takes_it_down() {
    assert_whole_law("instance-patch");
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_disturbed_dr_test_takes_a_role_down() {
    assert_whole_law("dr-test");
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_disturbed_fix_takes_a_role_down() {
    assert_whole_law("fix");
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_disturbed_ssis_procedure_takes_a_role_down() {
    assert_whole_law("ssis");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_six_most_dangerous_disturbances_take_no_role_down() {
    // Without its check, each would block commits, leave the role offline, lose data or upgrade its databases for good.
    let chosen: [(&str, &[&str]); 3] = [
        ("group-patch", &["required secondaries"]),
        ("instance-patch", &["service-disabled", "newer-version"]),
        ("dr-test", &["suspended database", "missing login"]),
    ];
    for (name, faults) in chosen {
        let subject = Subject::named(name);
        let mut trials = subject.faults();
        trials.retain(|row| faults.iter().any(|fault| row["fault"] == *fault));
        assert_eq!(trials.len(), faults.len());
        subject.assert_law(&trials);
    }

    // A failover while SSIS is only half set up.
    Subject::named("ssis").assert_law(&[json!({ "done": 3 })]);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_no_check_strands_anybody_and_the_last_lines_are_true() {
    let login = "server-object = [{ name = 'app', availability-group = 'Orders AG', kind = 'login' }]";
    let approved = ["agent-stopped", "missing login"].map(|name| catalogued(Group, name, "N2").patch);
    let moved = |patches: &[&str], options| {
        let desired = estate(Group, &[patches, &[&Group.moved_to("N2")]].concat());
        TestFolder::between(&estate(Group, patches), &desired).handed_over(options)
    };
    let separate = "resource = [{ name = 'SQL Server', separate-monitor = 1 }]";
    let restart = TestFolder::between(&estate(Instance, &[]), &estate(Instance, &[separate]));
    let cases = [
        ("Test-RefusedRead", moved(&[login], "")),
        ("Test-ApprovedFault", moved(&[&approved[0], &approved[1], login], "--override accepted")),
        ("Test-Restart", restart.handed_over("")),
        ("Test-Stranded", fix_of(&["disabled login", "paused node"])),
        ("Test-HarmlessRollback", fix_of(&["disabled Agent", "missing login"])),
    ];
    let calls = cases.iter().map(|(test, one)| format!("Open-Folder '{}'; {test}\n", one.0.path().display()));
    run_script(&cases[0].1, &format!("{FUNCTIONS}\n{}", String::from_iter(calls)));
}

#[test(thorough)]
fn the_checklist_has_the_checks_of_the_script() {
    let patch = planned(Instance, &[], PATCH).read("checklist.md");
    let (start, steps) = patch.split_once("## Steps").unwrap();
    for words in ["collect.ps1", "callboard gate plan.json --approved", "Active Directory"] {
        assert!(start.contains(words), "{words}: {start}");
    }
    assert!(steps.contains(r"The tempdb folder T:\TempDB exists on N2"), "{steps}");

    let fix = fix_of(&["disabled login"]).read("checklist.md");
    let (_, rollback) = fix.split_once("## Rollback steps").unwrap();
    assert!(rollback.contains("If Sales runs on N2, move it back to N1"), "{rollback}");
}
