//! Changes that go through SQL Server, made and taken back by the script in a real PowerShell. A new round
//! trip is one row of `trips`.

use callboard_tests::changes::{FCI, TestFolder, estate};
use callboard_tests::plans::assert_arrived;
use callboard_tests::served::run_script;
use callboard_tests::{drawn, groups};
use serde_json::Value;

const PATCH: &str = "--change patch --update KB5050001";
const AUTOMATIC: &str = "availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'AUTOMATIC'";
const ASYNCHRONOUS: &str = "availability-mode = 'ASYNCHRONOUS_COMMIT', failover-mode = 'MANUAL'";
const ON_N2: &str = "group = [{ name = 'Sales', owner-node = 'N2' }]";
const ON_N3: &str = "group = [{ name = 'Sales', owner-node = 'N3' }]";
const GERMAN: &str = "group = [{ name = 'Cluster Group', real-name = 'Clustergruppe' }]";
const ONE_REQUIRED: &str =
    "resource = [{ name = 'Sales AG', required-synchronized-secondaries-to-commit = 1 }]";
const NETWORK: &str =
    "network = [{ name = 'Public', address = '192.0.2.0', address-mask = '255.255.255.0' }]";
const NO_LISTENER: &str = "resource = [{ name = 'Sales IP', remove = true }, { name = 'SALESLSN', remove = true }, \
                           { name = 'Sales AG', depends-on = false }]";

/// Three nodes with replicas of these modes on N1, N2 and so on, which take ten minutes to catch up.
fn sales(modes: &[&str], patches: &[&str]) -> String {
    let replicas = (1..).zip(modes).map(|(node, modes)| {
        format!("{{ availability-group = 'Sales AG', replica-server-name = 'N{node}', {modes}, catch-up-time = 600 }}")
    });
    let base = format!(
        "node = [{{ name = 'N3' }}]\ngroup = [{{ name = 'Cluster Group', owner-node = false }}]\n\
         resource = [{{ name = 'Sales IP', subnet-mask = '255.255.255.0' }}]\nreplica = [{}]",
        replicas.collect::<Vec<_>>().join(", ")
    );
    estate("replica-pair", &[&[base.as_str()][..], patches].concat())
}

/// The name of each trip, the estates at its start and its end, and the options of `plan`.
fn trips() -> Vec<(&'static str, String, String, &'static str)> {
    let (pair, three) = ([AUTOMATIC; 2], [AUTOMATIC, AUTOMATIC, ASYNCHRONOUS]);
    let (plain, with) = (sales(&three, &[]), |patch| sales(&three, &[patch]));
    let (instance, moved) = (estate(FCI, &[]), |estate: &str| estate.replace("192.0.2.", "203.0.113."));
    let locked_out = format!("{AUTOMATIC}, granted-to-system = ['CONNECT SQL']");
    vec![
        ("patch night", plain.clone(), with(ON_N2), PATCH),
        (
            "patch night with a required secondary",
            sales(&[AUTOMATIC; 3], &[ONE_REQUIRED]),
            sales(&[AUTOMATIC; 3], &[ONE_REQUIRED, ON_N2]),
            PATCH,
        ),
        ("planned failover", plain.clone(), with(ON_N2), ""),
        ("failover to an asynchronous replica", plain.clone(), with(ON_N3), ""),
        (
            "new database",
            plain.clone(),
            with("resource = [{ name = 'Sales AG', databases = ['Audit', 'Sales'] }]"),
            "",
        ),
        ("new replica", sales(&pair, &[]), plain.clone(), ""),
        ("removed replica", plain.clone(), sales(&pair, &[]), ""),
        ("new listener", with(NO_LISTENER), plain.clone(), ""),
        (
            "permissions of SYSTEM in German",
            sales(&[AUTOMATIC, &locked_out], &[GERMAN]),
            sales(&pair, &[GERMAN]),
            "",
        ),
        ("removed replica in German", with(GERMAN), sales(&pair, &[GERMAN]), ""),
        (
            "new server of a basic group",
            groups::BASIC.to_owned(),
            groups::BASIC.replace("'S2', avail", "'S3', avail"),
            "--override accepted",
        ),
        ("upgrade of Windows", plain.clone(), with("windows-server = '2022'"), ""),
        ("upgrade of SQL Server", plain, with("sql-server = '2022'"), ""),
        ("upgrade of a clustered instance", instance.clone(), estate(FCI, &["sql-server = '2022'"]), ""),
        ("subnet of a group", with(NETWORK), moved(&with(NETWORK)), ""),
        ("subnet of a clustered instance", instance.clone(), moved(&instance), ""),
    ]
}

fn travel(is_chosen: impl Fn(&str) -> bool, script: &str) -> Vec<TestFolder> {
    let chosen = trips().into_iter().filter(|(name, ..)| is_chosen(name));
    travel_along(
        chosen.map(|(name, current, desired, options)| {
            (name, TestFolder::between(&current, &desired), options)
        }),
        script,
    )
}

/// Runs a script in the folder of each trip, all in one PowerShell, and checks the states that it leaves. The
/// variable `TRIP` narrows the choice to the names that contain it.
fn travel_along(
    trips: impl Iterator<Item = (&'static str, TestFolder, &'static str)>,
    script: &str,
) -> Vec<TestFolder> {
    let wanted = std::env::var("TRIP").unwrap_or_default();
    let (names, changes): (Vec<_>, Vec<_>) = trips
        .filter(|(name, ..)| name.contains(&wanted))
        .map(|(name, change, options)| (name, change.handed_over(options)))
        .unzip();
    let each = names.iter().zip(&changes).map(|(name, change)| {
        format!("Write-Host '{name}'; Open-Folder '{}'; {script}\n", change.0.path().display())
    });
    let all = format!(". $env:TESTS/trips.ps1\n{}", each.collect::<String>());
    if let Some(first) = changes.first() {
        run_script(first, &all);
    }
    for (name, change) in names.iter().zip(&changes) {
        println!("{name}: {} states", assert_arrived(change));
    }
    changes
}

/// The simulated cluster was offline no more than the plan says, on the way that a state file records.
fn assert_outages_are_named(change: &TestFolder, state: &str) {
    let plan: Value = serde_json::from_str(&change.read("plan.json")).unwrap();
    let mut requests: Vec<Value> =
        change.read(state).lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
    requests.push(serde_json::json!({ "do": "downtime" }));
    let answers = callboard_tests::served::serve_requests(&change.path("current.toml"), &requests);
    let downtimes = answers.last().unwrap()["result"].as_object().unwrap();
    for (name, millis) in downtimes {
        let named = plan["interruptions"].as_array().unwrap().iter().find(|one| one["of"] == **name);
        let fits = |one: &Value| {
            one["waits_for_person"] == true
                || millis.as_u64().unwrap() <= 1000 * (one["seconds"].as_u64().unwrap() + 5)
        };
        assert!(named.is_some_and(fits), "{name} was offline for {millis} ms: {:#}", plan["interruptions"]);
    }
    assert_eq!(downtimes.is_empty(), plan["interruptions"].as_array().unwrap().is_empty(), "{downtimes:?}");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_failover_arrives_and_goes_back_with_run_sql() {
    travel(|name| name == "failover to an asynchronous replica", "Test-Trip script -RunSql");
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_trip_arrives_and_goes_back_and_causes_only_the_outages_of_its_plan() {
    for change in travel(|_| true, "Test-Trip script -RunSql; Test-Trip person") {
        assert_outages_are_named(&change, "on-script.state");
        assert_outages_are_named(&change, "on-person.state");
    }
}

/// Three replicas whose modes and delays a seed draws, with a change that takes them down in turns.
fn draw_change(seed: u64) -> TestFolder {
    let mut genes = drawn::bytes(seed, 8).into_iter().map(usize::from);
    let mut pick = |all: &[&'static str]| all[genes.next().unwrap() % all.len()];
    let modes =
        [AUTOMATIC, pick(&[AUTOMATIC, groups::MANUAL]), pick(&[AUTOMATIC, groups::MANUAL, ASYNCHRONOUS])];
    let (required, delay) = (pick(&["", "", ONE_REQUIRED]), pick(&["= 120", "= 600", "= 1500"]));
    let estate = |patch| sales(&modes, &[required, patch]).replace("= 600", delay);
    let goal = pick(&["", "", ON_N3, "sql-server = '2022'", "windows-server = '2022'"]);
    TestFolder::between(&estate(""), &estate(goal)).handed_over(if goal.is_empty() { PATCH } else { "" })
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_person_who_takes_no_time_causes_no_outage_that_the_plan_does_not_name() {
    let changes: Vec<TestFolder> = (0..12).map(draw_change).collect();
    let each = changes.iter().map(|change| {
        let folder = change.0.path().display();
        format!("Open-Folder '{folder}'; Open-Trip on.state; Assert-End (Invoke-Trip) 0 '^DONE'\n")
    });
    run_script(&changes[0], &format!(". $env:TESTS/trips.ps1\n{}", each.collect::<String>()));
    changes.iter().for_each(|change| assert_outages_are_named(change, "on.state"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_ordinary_change_of_a_group_arrives_and_goes_back() {
    // `serve` has no Configuration Manager, and installs no new instance.
    let is_served = |name: &str| !["change the service account", "replace an instance"].contains(&name);
    let all = groups::ordinary().into_iter().filter(|(name, ..)| is_served(name));
    travel_along(all.map(|(name, change, _)| (name, change, "")), "Test-Trip script -RunSql");
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_trip_arrives_and_goes_back_without_a_connection() {
    // The script of a clustered instance makes no connection.
    travel(|name| !name.contains("clustered instance"), "Test-TripWithoutConnection");
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_trip_survives_a_kill_after_any_command() {
    // A person moves an adapter with two commands. Between them the script refuses to undo, and says why.
    travel(|name| !name.contains("subnet"), "Test-Trip script -RunSql; Test-TripKills script");
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_script_stops_refuses_and_asks_where_sql_server_is_not_as_rehearsed() {
    travel(|name| name == "patch night", include_str!("../../powershell/sql-refusals.ps1"));
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_script_checks_rights_notices_failed_seeding_and_waits_for_slow_queries_and_databases() {
    travel(|name| name == "new replica", ". $env:TESTS/sql-waits.ps1; Test-NewReplica");
    travel(|name| name == "upgrade of SQL Server", ". $env:TESTS/sql-waits.ps1; Test-Recovery");
}

/// Runs a script with the functions of `dr-test.ps1`, for an availability group, for a failover cluster instance
/// with a DR replica, and for one without. The variable `TRIP` narrows the choice.
fn test_dr(is_chosen: impl Fn(&str) -> bool, script: &str) {
    let with_dr_replica = "replica = [
        { availability-group = 'Sales AG', replica-server-name = 'SQLV1', availability-mode = 'ASYNCHRONOUS_COMMIT', failover-mode = 'MANUAL' },
        { availability-group = 'Sales AG', replica-server-name = 'N3', availability-mode = 'ASYNCHRONOUS_COMMIT', failover-mode = 'MANUAL' }]";
    let all = [
        ("group", estate("two-data-centers", &[]), "--change dr-test"),
        (
            "instance with a DR replica",
            estate("clustered-replica", &[with_dr_replica]),
            "--change dr-test --to N3",
        ),
        ("instance alone", estate(FCI, &[]), "--change dr-test"),
    ];
    let wanted = std::env::var("TRIP").unwrap_or_default();
    for (_, current, options) in all.iter().filter(|(name, ..)| is_chosen(name) && name.contains(&wanted)) {
        let change = TestFolder::between(current, current).handed_over(options);
        run_script(&change, &format!(". $env:TESTS/trips.ps1; . $env:TESTS/dr-test.ps1; {script}"));
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_a_dr_test_ends_where_it_began_and_runs_again_only_when_told_to() {
    test_dr(|name| name == "group", "Test-Repeat");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_dr_test_works_by_hand_and_can_be_abandoned() {
    test_dr(|_| true, "Test-ByHand; Test-Abandon");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_dr_test_survives_a_kill_in_each_step() {
    test_dr(|_| true, "Test-DrKills");
}

/// Runs one function of `failover-checks.ps1`.
fn check(change: TestFolder, options: &str, function: &str) {
    let script = format!(". $env:TESTS/trips.ps1; . $env:TESTS/failover-checks.ps1; {function}");
    run_script(&change.handed_over(options), &script);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_target_of_a_failover_is_checked_on_the_day_also_in_a_rollback() {
    let pair = |patch| sales(&[AUTOMATIC; 2], &["sql-server = '2019'", patch]);
    check(
        TestFolder::between(&pair(""), &pair(ON_N2)),
        "",
        "Test-GroupVersion; Test-Readiness; Test-Expiry; Test-LastLines",
    );
    let moved = estate(FCI, &["group = [{ name = 'SQL', owner-node = 'A2' }]"]);
    check(TestFolder::between(&estate(FCI, &[]), &moved), "", "Test-InstanceVersion");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_drain_and_a_group_without_listed_replicas_are_checked_too() {
    check(TestFolder::between(&estate(FCI, &[]), ""), PATCH, "Test-DrainVersion");
    let unlisted = |patch| estate("replica-pair", &["replica = false", patch]);
    check(TestFolder::between(&unlisted(""), &unlisted(ON_N2)), "", "Test-UnlistedTarget");
}

#[test]
#[ignore = "long: in .ci/full"]
fn an_old_seeding_failure_stops_nothing_and_a_copy_is_joined_with_the_documented_rights() {
    let with = |databases: &str| {
        let modes = format!("{AUTOMATIC}, seeding-mode = 'AUTOMATIC'");
        sales(&[&modes, &modes], &[&groups::resource("Sales AG", &format!("databases = [{databases}]"))])
    };
    let change = TestFolder::between(&with("'Sales'"), &with("'Sales', 'Stock'")).handed_over("");
    run_script(&change, ". $env:TESTS/trips.ps1; . $env:TESTS/sql-waits.ps1; Test-OldSeedingFailure");
    travel(|name| name == "removed replica", ". $env:TESTS/sql-waits.ps1; Test-JoinRights");
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_person_changes_the_load_balancer_before_and_after_the_cluster() {
    let change = TestFolder::between(groups::BALANCED, &groups::BALANCED.replace("10.5.0.20", "10.5.0.21"));
    travel_along(
        [("load balancer", change, "")].into_iter(),
        "Test-Trip script -Done '(?s)^DONE.*Not verified.*step 1'",
    );
}
