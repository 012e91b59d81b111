//! A change can always be finished or left in a safe state, and its script accepts what its plan has accepted.

use callboard_tests::changes::{TestFolder, estate};
use callboard_tests::drawn::sample;
use callboard_tests::faults::{Fault, cluster};
use callboard_tests::layouts::Layout::{self, Group, Instance};
use callboard_tests::served::run_script;
use serde_json::{Value as Json, json};

const PATCH: &str = "--change patch --update KB5040001";
const DR_TEST: &str = "--change dr-test --to N3";
const FUNCTIONS: &str = ". $env:TESTS/trips.ps1; . $env:TESTS/safeguards.ps1; . $env:TESTS/way-out.ps1";
/// The number of plans with an accepted fault that run to the end and back.
const ROUND_TRIPS: usize = 6;

/// Plans a change of a group with the automatic partners N1 and N2, and the asynchronous replica N3.
fn of_group(options: &str) -> TestFolder {
    TestFolder::between(&estate("two-data-centers", &[]), "").handed_over(options)
}

fn instance_patch() -> TestFolder {
    TestFolder::between(&Instance.with(&[]), "").handed_over(PATCH)
}

fn step_titles(change: &TestFolder) -> Vec<String> {
    let plan: Json = serde_json::from_str(&change.read("plan.json")).unwrap();
    plan["steps"].as_array().unwrap().iter().map(|step| step["title"].as_str().unwrap().to_owned()).collect()
}

fn assert_trials(change: &TestFolder, trials: &[Json]) {
    change.write("trials.json", &json!(trials).to_string());
    run_script(change, &format!("{FUNCTIONS}; Test-WayOutLaw"));
}

/// Tries each event before each step. A stop leads on to the rollback, so only every third stage also starts with one.
fn assert_way_out_everywhere(change: &TestFolder) {
    let count = step_titles(change).len();
    let forward = (0..count).map(|done| (done, false));
    let back = (1..=count).rev().step_by(3).map(|done| (done, true));

    let trials = forward.chain(back).flat_map(|(done, undo)| {
        let events = ["bystander", "paused node", "witness", "failback"];
        events.map(|event| json!({ "done": done, "undo": undo, "event": event }))
    });
    assert_trials(change, &Vec::from_iter(trials));
}

/// Runs functions of `way-out.ps1`, each in the folder of its change.
fn assert_cases(cases: &[(&str, &TestFolder)]) {
    let calls = cases.iter().map(|(test, one)| format!("Open-Folder '{}'; {test}\n", one.0.path().display()));
    run_script(cases[0].1, &format!("{FUNCTIONS}\n{}", String::from_iter(calls)));
}

#[test]
fn a_patch_whose_witness_fails_after_the_first_step_has_a_way_out() {
    assert_trials(&instance_patch(), &[json!({ "done": 1, "undo": false, "event": "witness" })]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_disturbed_patch_of_a_group_has_a_way_out() {
    assert_way_out_everywhere(&of_group(PATCH));
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_disturbed_patch_of_an_instance_has_a_way_out() {
    assert_way_out_everywhere(&instance_patch());
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_disturbed_dr_test_has_a_way_out() {
    assert_way_out_everywhere(&of_group(DR_TEST));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_six_most_dangerous_disturbances_have_a_way_out() {
    let trial = |change: &TestFolder, event: &str, before: &str, undo: bool, ends: &str| {
        let done = step_titles(change).iter().position(|title| title.contains(before)).expect(before);
        json!({ "done": done, "undo": undo, "event": event, "ends": ends })
    };

    let patch = of_group(PATCH);
    let dr_node_stays_down =
        trial(&patch, "paused node", "on N3 and restart", false, "^NOT FULLY ROLLED BACK");
    let partner_stays_down =
        trial(&patch, "paused node", "on N2 and restart", false, "N2 keeps manual failover");
    let rollback_would_lose_quorum =
        trial(&patch, "witness", "Resume N3", true, "cannot run without the witness");
    let witness_is_lost_at_the_end = trial(&patch, "witness", "Resume N1", false, "^DONE, but the witness");
    let early_failback = trial(&patch, "failback", "automatic failover", false, r"^DONE\.");
    assert_trials(
        &patch,
        &[
            dr_node_stays_down,
            partner_stays_down,
            rollback_would_lose_quorum,
            witness_is_lost_at_the_end,
            early_failback,
        ],
    );

    let test = of_group(DR_TEST);
    let bystander_is_lost_during_the_test =
        trial(&test, "bystander", "Test the applications", false, "^DONE, but N2");
    assert_trials(&test, &[bystander_is_lost_during_the_test]);
}

/// Returns a pattern for the refusal that the answer of a plan has announced, if any.
fn announced_refusal(answer: &str) -> Option<&'static str> {
    let announcements = [
        ("the script waits until the redo queue", "Redo queue of the replica"),
        ("the script does not start while the database", "is SUSPECT"),
        ("has another version of SQL Server", "Version of SQL Server on"),
        ("has a restart pending", "Pending restart of"),
    ];
    announcements.into_iter().find(|(words, _)| answer.contains(words)).map(|(_, refusal)| refusal)
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_script_refuses_a_fault_that_its_patch_has_accepted() {
    let mut changes = Vec::new();
    let mut plans = Vec::new();
    for fault in Fault::of(&[Layout::THREE_NODES, Layout::COLLECTABLE].concat()) {
        let change = TestFolder::between(&cluster(&[&fault], &[&fault.patch]), "");
        let said = change.run(&format!("plan @current.toml {PATCH} --override accepted -o @plan.json"));
        if said.code == 0 && change.run("apply @plan.json --backend script").code == 0 {
            let name = format!("{} on {} in {:?}", fault.name, fault.node, fault.layout);
            plans.push(
                json!({ "name": name, "folder": change.0.path(), "announced": announced_refusal(&said.out) }),
            );
            changes.push(change);
        }
    }
    println!("{} patches may run", plans.len());
    assert!(plans.len() > 80);

    let seed = std::env::var("PROPTEST_RNG_SEED").map_or(0, |text| text.parse().unwrap());
    let runnable = Vec::from_iter(plans.iter_mut().filter(|plan| plan["announced"].is_null()));
    for plan in sample(seed, runnable, ROUND_TRIPS) {
        plan["travels"] = json!(true);
    }
    changes[0].write("plans.json", &json!(plans).to_string());
    run_script(&changes[0], &format!("{FUNCTIONS}; Test-AcceptedFaultLaw"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_patch_accepts_ordinary_progress_and_continues_after_it_was_made_safe() {
    let patch = of_group(PATCH);
    assert_cases(&["Test-NodeReturns", "Test-UpdatedNode", "Test-EarlyCheck"].map(|test| (test, &patch)));
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_group_on_a_clustered_instance_is_patched_and_rolled_back() {
    let change = TestFolder::between(&Layout::GroupOnInstance.with(&[]), "").handed_over(PATCH);
    assert_cases(&[(r"Test-Trip patch -RunSql -Done '^DONE\.'", &change)]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_restored_mode_blocks_commits_or_opens_the_way_to_a_newer_version() {
    assert_cases(&[("Test-NewerVersion", &of_group(PATCH)), ("Test-RequiredSecondary", &of_group(DR_TEST))]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_result_names_new_faults_and_earlier_runs_whatever_the_clock_does() {
    let moved = TestFolder::between(&Instance.with(&[]), &Instance.with(&[&Instance.moved_to("N2")]));
    assert_cases(&[
        ("Test-FaultAfterLastRestart", &instance_patch()),
        ("Test-OfflineAtTheEnd", &instance_patch()),
        ("Test-FinishedWithoutProgressFile", &moved.handed_over("")),
        ("Test-ClockSetBack", &of_group(DR_TEST)),
    ]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn harmless_differences_in_logins_and_jobs_stop_no_dr_test() {
    let reporting =
        "replica = [{ name = 'N3', availability-mode = 'ASYNCHRONOUS_COMMIT', allow-connections = 'ALL' }]";
    let with = |keys: &str| {
        let object =
            format!("server-object = [{{ name = 'extra', availability-group = 'Orders AG', {keys} }}]");
        Group.with(&[reporting, &object])
    };
    let unknown_to_plan =
        |keys| TestFolder::between(&Group.with(&[reporting]), &with(keys)).handed_over(DR_TEST);

    let retired_job = unknown_to_plan("kind = 'job', disabled-on = ['N1'], missing-on = ['N3']");
    let reporting_login = unknown_to_plan("kind = 'login', missing-on = ['N1', 'N2']");
    let unused_sid = unknown_to_plan("kind = 'login', needed = false, differs-on = ['N3']");
    let wrong_sid = with("kind = 'login', differs-on = ['N3']");
    let approved_sid =
        TestFolder::between(&wrong_sid, &wrong_sid).handed_over(&format!("{DR_TEST} --override accepted"));
    let all = [&retired_job, &reporting_login, &unused_sid, &approved_sid];
    assert_cases(&all.map(|change| ("Test-HarmlessDifference", change)));
}

#[test(thorough)]
fn another_spelling_of_an_account_and_an_unused_sid_are_no_faults() {
    assert_cases(&[("Test-AccountRow", &TestFolder::between("", ""))]);
}

#[test(thorough)]
fn the_answer_announces_a_wait_for_redo() {
    let answer = |redo: &str| {
        let queue = format!("replica = [{{ name = 'N2', redo-time = '{redo}' }}]");
        TestFolder::between(&Group.with(&[&queue]), &Group.with(&[&queue, &Group.moved_to("N2")]))
            .plan("")
            .0
            .out
    };

    let long = answer("180s");
    assert!(long.contains("the script waits until the redo queue of \"Orders AG\" on N2"), "{long}");
    assert!(!answer("30s").contains("the script waits"));
}

#[test]
fn the_checklist_of_a_failback_waits_only_for_its_target() {
    let checklist = of_group(DR_TEST).read("checklist.md");
    let may_go_on = |title: &str, replica: &str| {
        let step =
            checklist.split("\n### ").find(|step| step.lines().next().unwrap().ends_with(title)).unwrap();
        let wait =
            step.lines().find(|line| line.contains(&format!("Before: Wait until {replica} is CONNECTED")));
        wait.unwrap().contains("go on")
    };

    assert!(may_go_on("back to N1", "N2"));
    assert!(!may_go_on("back to N1", "N1"));
    assert!(!may_go_on("over to N3", "N2"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn an_outage_during_a_change_comes_first_with_the_command_that_ends_it() {
    let test = of_group(DR_TEST);
    assert_cases(&[
        ("Test-LostPrimary N2", &of_group(PATCH)),
        ("Test-LostPrimary N2", &TestFolder::of("replica-pair", "", "").handed_over(PATCH)),
        ("Test-LostPrimary N1", &test),
        ("Test-MovedOutsidePlan", &of_group(PATCH)),
        ("Test-OtherHomeNode", &test),
        ("Test-LostActiveNode", &TestFolder::of("ssis-same-role", "", "").handed_over(PATCH)),
    ]);
}

const MANUAL_PARTNER: &str = "replica = [{ name = 'N2', failover-mode = 'MANUAL' }]";

#[test]
#[ignore = "long: in .ci/full"]
fn gate_and_script_refuse_automatic_failover_to_a_replica_that_was_upgraded_after_the_plan() {
    let upgraded = Group.with(&[MANUAL_PARTNER, "replica = [{ name = 'N2', sql-server = '2025' }]"]);
    let change = TestFolder::between(&Group.with(&[MANUAL_PARTNER]), &upgraded).handed_over("--change fix");
    let (_, plan) = change.plan("--change fix");

    let said = change.run(&format!(
        "gate @plan.json --approved {} --current @desired.toml",
        plan["hash"].as_str().unwrap()
    ));
    assert!(said.err.contains("No go") && said.err.contains("N2"), "{said:?}");
    assert_cases(&[("Test-UpgradeAfterFixPlan", &change)]);
}

#[test]
fn a_fix_plan_gives_no_automatic_failover_to_a_replica_whose_version_could_not_be_read() {
    let read = "replica = [{ name = 'N1', product-version = '15.0.2000.5' }]";
    let stopped = "node = [{ name = 'N2', service = [{ name = 'MSSQLSERVER', stopped = true }] }]";

    let (said, plan) =
        TestFolder::between(&Group.with(&[MANUAL_PARTNER, read, stopped]), "").plan("--change fix");
    assert!(!plan["steps"].to_string().contains("N2 of Orders AG to automatic"), "{}", said.out);
}
