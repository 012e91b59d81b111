//! Plans for availability groups with replicas: the rolling upgrade, other modes, another primary.

use callboard_tests::answers::labelled;
use callboard_tests::changes::{TestFolder, estate};
use serde_json::Value;

const AUTOMATIC: &str = "availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'AUTOMATIC'";
const MANUAL: &str = "availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'MANUAL'";
const ASYNCHRONOUS: &str = "availability-mode = 'ASYNCHRONOUS_COMMIT', failover-mode = 'MANUAL'";
const ON_N2: &str = "group = [{ name = 'Sales', owner-node = 'N2' }]";

/// The estate `replica-pair` with replicas of these keys on N1, N2 and so on.
fn sales(replicas: &[&str], patch: &str) -> String {
    let tables: Vec<String> = (1..)
        .zip(replicas)
        .map(|(node, keys)| {
            format!("{{ availability-group = 'Sales AG', replica-server-name = 'N{node}', {keys} }}")
        })
        .collect();
    estate("replica-pair", &[&format!("replica = [{}]", tables.join(", ")), patch])
}

fn patch(estate: &str) -> Value {
    TestFolder::between(estate, "").plan("--change patch").1
}

fn plan(current: &str, desired: &str) -> Value {
    TestFolder::between(current, desired).plan("").1
}

fn each<'a>(list: &'a Value, key: &str) -> Vec<&'a str> {
    list.as_array().unwrap().iter().map(|one| one[key].as_str().unwrap()).collect()
}

/// The titles of a plan whose gate is open, in short, with one for the three steps that patch a node.
fn steps(plan: &Value) -> Vec<String> {
    assert_eq!(plan["gate"]["open"], true, "{:#}", plan["gate"]);
    let titles = each(&plan["steps"], "title").into_iter();
    let short = |title: &str| {
        ["the replica ", "replica ", " of Sales AG", " of Orders AG"]
            .iter()
            .fold(title.to_owned(), |title, words| title.replace(words, ""))
    };
    titles.filter(|title| !title.starts_with("Drain") && !title.starts_with("Resume")).map(short).collect()
}

fn task(plan: &Value, step: usize, way: &str) -> String {
    plan["steps"][step - 1]["changes"][0][way]["parameters"]["Task"].as_str().unwrap().to_owned()
}

#[test(thorough)]
fn patching_follows_the_rolling_upgrade() {
    let plan = patch(&estate("two-data-centers", &[]));
    assert_eq!(
        steps(&plan),
        [
            "Set N1 to manual failover",
            "Set N2 to manual failover",
            "Update and restart N3",
            "Update and restart N2",
            "Fail Orders AG over to N2",
            "Update and restart N1",
            "Set N1 to automatic failover",
            "Set N2 to automatic failover",
        ]
    );
    let statement = "ALTER AVAILABILITY GROUP [Orders AG] MODIFY REPLICA ON N'N2' WITH (FAILOVER_MODE = ";
    assert_eq!(task(&plan, 2, "do"), format!("Connect to N1, and run in master: {statement}MANUAL);"));
    assert_eq!(task(&plan, 14, "do"), format!("Connect to N2, and run in master: {statement}AUTOMATIC);"));
    assert!(task(&plan, 9, "do").ends_with("ALTER AVAILABILITY GROUP [Orders AG] FAILOVER;"));
    assert_eq!(plan["steps"][8]["changes"][0]["read"]["command"], "Read-Owner");
    assert_eq!(plan["steps"][2]["who"], "script");
    assert_eq!(each(&plan["interruptions"], "of"), ["Orders AG"]);
    assert!(
        each(&plan["warnings"], "text")
            .contains(&"From step 1 to step 14, Orders AG has no automatic failover.")
    );
    assert_eq!(each(&plan["answer"]["data_loss"], "loss"), ["none"]);
    assert!(!plan.to_string().contains("FORCE_FAILOVER"));
}

/// The replicas that the script waits for in one list of a step, each with its state.
fn awaited(step: &Value, list: &str) -> Vec<String> {
    let facts =
        step[list].as_array().unwrap().iter().filter(|fact| fact["read"]["command"] == "Read-Replica");
    let texts = facts
        .map(|fact| [&fact["read"]["parameters"]["Replica"], &fact["is"]].map(|one| one.as_str().unwrap()));
    texts.map(|both| both.join(" ")).collect()
}

#[test(thorough)]
fn each_replica_is_healthy_again_before_the_next_goes_down() {
    let plan = patch(&estate("two-data-centers", &[]));
    let step =
        |title: &str| plan["steps"].as_array().unwrap().iter().find(|one| one["title"] == title).unwrap();
    let all = ["N1 PRIMARY", "N2 SYNCHRONIZED", "N3 SYNCHRONIZING"];
    assert_eq!(awaited(step("Update and restart N3"), "requires"), all[..2]);
    assert_eq!(awaited(step("Update and restart N3"), "results"), all);
    assert_eq!(awaited(step("Drain N2"), "requires"), [all[0], all[2]]);
    assert_eq!(awaited(step("Fail Orders AG over to N2"), "requires"), all);
    assert_eq!(awaited(step("Update and restart N1"), "undo_requires"), ["N2 PRIMARY", all[2]]);
    assert_eq!(awaited(&plan, "proofs"), ["N1 SYNCHRONIZED", "N2 PRIMARY", all[2]]);
    assert_eq!(awaited(&plan, "undo_proofs"), all);
    assert_eq!(awaited(&plan["steps"][0], "results"), [""; 0]);
}

#[test(thorough)]
fn the_rehearsal_waits_for_a_replica_only_in_a_step_that_waits_for_it() {
    let slow = |modes: &str| format!("{modes}, catch-up-time = 7200");
    let (near, far) = (slow(AUTOMATIC), slow(ASYNCHRONOUS));
    let three = |patch: &str| sales(&[&near, &near, &far], &format!("node = [{{ name = 'N3' }}]\n{patch}"));
    let others =
        ["group = [{ name = 'Sales', owner-node = 'N3' }]", "sql-server = '2022'", "windows-server = '2022'"];
    let plans = others.map(|other| plan(&three(""), &three(other)));
    for plan in plans.into_iter().chain([patch(&three(""))]) {
        let slow: Vec<_> = plan["steps"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|step| step["seconds"].as_u64() >= Some(7200))
            .collect();
        assert!(!slow.is_empty(), "{}", plan["title"]);
        assert!(slow.iter().all(|step| !awaited(step, "results").is_empty()), "{}", plan["title"]);
    }
    // Seeding lasts as long as the size of the database demands, so it has no figure.
    let seeding =
        plan(&three(""), &three("resource = [{ name = 'Sales AG', databases = ['Audit', 'Sales'] }]"));
    let step = &seeding["steps"][0];
    assert!(step["open_ended"] == true && !awaited(step, "results").is_empty(), "{step:#}");
}

#[test(thorough)]
fn an_outage_that_lasts_as_long_as_an_update_has_no_figure() {
    let required = "resource = [{ name = 'Sales AG', required-synchronized-secondaries-to-commit = 1 }]";
    let (said, plan) =
        TestFolder::between(&sales(&[AUTOMATIC, AUTOMATIC], required), "").plan("--change patch");
    assert_eq!(plan["interruptions"][0]["waits_for_person"], true);
    assert!(labelled(&said.out, &["Outage"]).contains("as long as the updates take"));
    assert!(each(&plan["warnings"], "kind").contains(&"commits-wait"));
    let plan = patch(&sales(&[AUTOMATIC; 3], &format!("node = [{{ name = 'N3' }}]\n{required}")));
    assert_eq!(plan["interruptions"][0]["waits_for_person"], false);
    assert!(!each(&plan["warnings"], "kind").contains(&"commits-wait"));
}

#[test(thorough)]
fn a_failover_past_the_partner_says_why() {
    for (state, why) in [
        ("NOT SYNCHRONIZING", Some("gets no data")),
        ("SYNCHRONIZING", Some("is not SYNCHRONIZED")),
        ("SYNCHRONIZED", None),
    ] {
        let partner = format!("{AUTOMATIC}, synchronization-state = '{state}'");
        let plan = patch(&sales(&[AUTOMATIC, &partner, ASYNCHRONOUS], "node = [{ name = 'N3' }]"));
        let said = each(&plan["warnings"], "text")
            .into_iter()
            .find_map(|text| text.split_once("over to N3, because N2 "));
        assert_eq!(said.and_then(|(_, rest)| rest.split('.').next()), why);
    }
}

#[test(thorough)]
fn a_person_looks_at_unlisted_replicas_before_an_eviction_and_after_an_update() {
    let unlisted = |patch: &str| {
        sales(&[], &format!("resource = [{{ name = 'Sales AG', possible-owners = ['N1', 'N2'] }}]\n{patch}"))
    };
    let plan = plan(&unlisted("node = [{ name = 'N3' }]"), &unlisted(""));
    let eviction = plan["steps"].as_array().unwrap().last().unwrap();
    assert!(eviction["requires"].to_string().contains("[Sales AG] REMOVE REPLICA ON N'N3'"), "{eviction:#}");
    assert!(patch(&unlisted(""))["steps"][4]["results"].to_string().contains("SQL Server runs on N1"));
}

#[test(thorough)]
fn what_if_and_the_plan_patch_alike() {
    for name in [
        "ssis-same-role",
        "ssis-own-role",
        "m4w",
        "two-subnets",
        "replica-pair",
        "two-data-centers",
        "clustered-replica",
    ] {
        let change = TestFolder::between(&estate(name, &[]), "");
        let plan = change.plan("--change patch").1;
        let planned = each(&plan["steps"], "title")
            .into_iter()
            .filter_map(|title| title.strip_prefix("Update and restart "));
        let mut planned: Vec<&str> = planned.collect();
        let last = planned.pop().unwrap();
        let said = change.run("what-if @current.toml patch --format json").out;
        assert!(said.contains(&format!(" patch of {} and {last}", planned.join(", "))), "{name}: {said}");
    }
}

#[test(thorough)]
fn an_asynchronous_secondary_is_synchronous_only_for_the_night() {
    let imported = format!("{ASYNCHRONOUS}, synchronization-state = 'SYNCHRONIZING'");
    assert_eq!(
        steps(&patch(&sales(&[MANUAL, &imported], ""))),
        [
            "Update and restart N2",
            "Set N2 to synchronous commit",
            "Fail Sales AG over to N2",
            "Update and restart N1",
            "Fail Sales AG over to N1",
            "Set N2 to asynchronous commit",
        ]
    );
}

#[test(thorough)]
fn the_cluster_moves_a_clustered_primary() {
    assert_eq!(
        steps(&patch(&estate("clustered-replica", &[]))),
        [
            "Update and restart N2",
            "Update and restart N3",
            "Move the role Instance to N2",
            "Update and restart N1"
        ]
    );
}

#[test(thorough)]
fn the_gate_closes_only_if_no_target_gets_ready() {
    for (state, cause) in
        [("SYNCHRONIZING", "N2 is not synchronized"), ("NOT SYNCHRONIZING", "N2 is NOT SYNCHRONIZING")]
    {
        let behind = format!("{MANUAL}, synchronization-state = '{state}'");
        let (said, plan) =
            TestFolder::between(&sales(&[MANUAL, &behind], ""), "").plan("--change patch --override now");
        assert_eq!((said.code, &plan["gate"]["open"]), (1, &Value::Bool(false)));
        assert!(said.out.contains(cause), "{}", said.out);
    }
    for keys in ["unknown = ['synchronization-state']", "catch-up-time = 7200"] {
        let plan = patch(&sales(&[AUTOMATIC, &format!("{AUTOMATIC}, {keys}")], ""));
        assert!(steps(&plan).contains(&"Fail Sales AG over to N2".to_owned()));
    }
}

#[test(thorough)]
fn patching_warns_of_ssisdb() {
    for (database, warns) in [("SSISDB", true), ("Sales", false)] {
        let databases = format!("resource = [{{ name = 'Sales AG', databases = ['{database}'] }}]");
        let plan = patch(&sales(&[MANUAL, MANUAL], &databases));
        assert_eq!(each(&plan["warnings"], "kind").contains(&"ssisdb-in-group"), warns);
    }
}

#[test(thorough)]
fn names_stay_names_in_statements() {
    let text = sales(&[AUTOMATIC, AUTOMATIC], "").replace("Sales AG", "A]; DROP 'x");
    let plan = patch(&text);
    assert!(task(&plan, 1, "do").contains("GROUP [A]]; DROP 'x] MODIFY"));
    assert!(plan["sql"]["groups"][0]["query"].as_str().unwrap().ends_with("g.name = N'A]; DROP ''x'"));
}

#[test(thorough)]
fn modes_change_in_an_order_that_sql_server_accepts() {
    let (near, far) = (sales(&[AUTOMATIC, AUTOMATIC], ""), sales(&[AUTOMATIC, ASYNCHRONOUS], ""));
    assert_eq!(steps(&plan(&near, &far)), ["Set N2 to manual failover", "Set N2 to asynchronous commit"]);
    let back = plan(&far, &near);
    assert_eq!(steps(&back), ["Set N2 to synchronous commit", "Set N2 to automatic failover"]);
    assert!(task(&back, 1, "undo").ends_with("WITH (AVAILABILITY_MODE = ASYNCHRONOUS_COMMIT);"));
    assert!(back["steps"].as_array().unwrap().iter().all(|step| step["no_way_back"].is_null()));
}

#[test(thorough)]
fn a_synchronous_replica_makes_room_only_at_the_limit() {
    for (release, expected) in [
        ("2016", ["Set N3 to asynchronous commit", "Set N4 to synchronous commit"]),
        ("2019", ["Set N4 to synchronous commit", "Set N3 to asynchronous commit"]),
    ] {
        let nodes = format!("sql-server = '{release}'\nnode = [{{ name = 'N3' }}, {{ name = 'N4' }}]");
        let current = sales(&[AUTOMATIC, AUTOMATIC, MANUAL, ASYNCHRONOUS], &nodes);
        assert_eq!(
            steps(&plan(&current, &sales(&[AUTOMATIC, AUTOMATIC, ASYNCHRONOUS, MANUAL], &nodes))),
            expected
        );
    }
}

#[test(thorough)]
fn another_primary_is_a_planned_failover() {
    let owners = "group = [{ name = 'Sales', owner-node = 'N2', preferred-owners = ['N2'] }]
        resource = [{ name = 'Sales AG', possible-owners = ['N2'] }]";
    let manual = plan(&sales(&[MANUAL, MANUAL], ""), &sales(&[MANUAL, MANUAL], owners));
    assert_eq!(steps(&manual), ["Fail Sales AG over to N2"]);
    assert_eq!(each(&manual["steps"], "who"), ["person"]);
    assert_eq!(manual["left_out"]["settings"].as_array().unwrap().len(), 2);
    assert_eq!(
        steps(&plan(&sales(&[MANUAL, ASYNCHRONOUS], ""), &sales(&[ASYNCHRONOUS, MANUAL], ON_N2))),
        ["Set N2 to synchronous commit", "Fail Sales AG over to N2", "Set N1 to asynchronous commit"]
    );
}

#[test(thorough)]
fn no_difference_of_a_replica_is_ignored() {
    const N3: &str = "node = [{ name = 'N3' }]";
    let current = sales(&[MANUAL, MANUAL], N3);
    let with = |key: &str| sales(&[MANUAL, &format!("{MANUAL}, {key}")], N3);
    let keys = [
        "session-timeout = 30",
        "account = 'CORP\\sql'",
        "granted-to-system = []",
        "synchronization-state = 'NOT SYNCHRONIZING'",
    ];
    for desired in keys.map(with).into_iter().chain([sales(&[MANUAL], N3), sales(&[MANUAL; 3], N3)]) {
        let plan = plan(&current, &desired);
        assert_eq!(each(&plan["steps"], "who"), ["person"], "{desired}");
        assert_eq!(plan["steps"][0]["simulated"], true, "{desired}");
    }
    for (desired, list) in [
        (with("catch-up-time = 5"), "/left_out/inputs"),
        (with("synchronization-state = 'SYNCHRONIZING'"), "/left_out/states"),
        (sales(&[], N3), "/not_included"),
    ] {
        let plan = plan(&current, &desired);
        assert_eq!(
            (steps(&plan).len(), plan.pointer(list).unwrap().as_array().unwrap().len()),
            (0, 1),
            "{desired}"
        );
    }
    let (said, plan) = TestFolder::between(&sales(&[], N3), &current).plan("");
    assert!(plan["gate"]["open"] == false && said.out.contains("--query"), "{}", said.out);
}

#[test(thorough)]
fn a_stored_plan_is_stale_only_if_replicas_that_it_knows_have_changed() {
    let gate = |change: &TestFolder, plan: &Value, export: &str| {
        change.write("export.toml", export);
        change
            .run(&format!(
                "gate @plan.json --approved {} --current @export.toml",
                plan["hash"].as_str().unwrap()
            ))
            .code
    };
    let without = sales(&[], "resource = [{ name = 'Sales AG', possible-owners = ['N1', 'N2'] }]");
    let change = TestFolder::between(&without, "");
    let plan = change.plan("--change patch").1;
    assert_eq!(gate(&change, &plan, &sales(&[AUTOMATIC, AUTOMATIC], "")), 0);

    let change = TestFolder::between(&sales(&[AUTOMATIC, AUTOMATIC], ""), "").handed_over("--change patch");
    let plan = serde_json::from_str(&change.read("plan.json")).unwrap();
    let measured = format!("{MANUAL}, estimated-data-loss = 3");
    assert_eq!(gate(&change, &plan, &sales(&[MANUAL, &measured], ON_N2)), 0);
    assert_eq!(gate(&change, &plan, &sales(&[AUTOMATIC, ASYNCHRONOUS], "")), 2);
}
