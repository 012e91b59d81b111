//! What does not move with an availability group, and what a failure does besides the outage.

use callboard_tests::answers::shown;
use callboard_tests::changes::TestFolder;
use callboard_tests::groups::{NO_LISTENER, between, primary, resource, with_keys};
use serde_json::Value;

const COMPARED: &str = "compared = ['login', 'job', 'linked-server', 'credential', 'database']";
const READABLE: &str = "allow-connections = 'READ_ONLY'";
const FORCE_TO_N3: &str = "failover Orders to N3 allow-data-loss=true";

/// The shipped estate with N1 and N2 as partners and N3 far away, with these patches.
fn estate(patches: &[&str]) -> TestFolder {
    between(patches, &[])
}

fn object(kind: &str, keys: &str) -> String {
    format!("server-object = [{{ kind = '{kind}', name = 'thing', availability-group = 'Orders', {keys} }}]")
}

fn what_if(change: &TestFolder, question: &str) -> Value {
    let said = change.run(&format!("what-if @current.toml {question} --format json"));
    serde_json::from_str::<Value>(&said.out).unwrap_or_else(|_| panic!("{said:?}"))["answer"].take()
}

fn kinds(list: &Value) -> Vec<&str> {
    list.as_array().into_iter().flatten().map(|one| one["kind"].as_str().unwrap()).collect()
}

fn is_not_working(answer: &Value) -> bool {
    let has_reason = kinds(&answer["reasons"]).contains(&"not-working");
    assert!(!has_reason || answer["verdict"] == "no", "{answer:#}");
    has_reason
}

#[test(thorough)]
fn only_a_replica_that_becomes_the_primary_counts() {
    for (kind, keys, question, expected) in [
        ("login", "missing-on = ['N2']", "lose N1", true),
        ("login", "differs-on = ['n2']", "failover Orders to N2", true),
        ("login", "disabled-on = ['N2']", "lose N1", true),
        ("credential", "missing-on = ['N3']", FORCE_TO_N3, true),
        ("job", "missing-on = ['N2']", "lose N1", true),
        ("job", "disabled-on = ['N2']", "lose N1", false),
        ("login", "missing-on = ['N2'], needed = 0", "lose N1", false),
        ("login", "missing-on = ['N3']", "lose N1", false),
        ("login", "missing-on = ['N2']", "lose N2", false),
        ("login", "missing-on = ['N1']", "lose N2", false),
        ("login", "missing-on = ['N2']", "failover Orders to N2 then failover Orders to N1", true),
        ("login", "missing-on = ['N2', 'N3'], disabled-on = ['N1']", "lose N1", false),
    ] {
        let answer = what_if(&estate(&[&object(kind, keys)]), question);
        assert_eq!(is_not_working(&answer), expected, "{kind}, {keys}, {question}");
    }
}

#[test(thorough)]
fn a_contained_group_takes_only_its_logins_and_jobs_along() {
    let contained = format!("sql-server = '2022'\n{}", resource("Orders AG", "contained = 1"));
    for (kind, expected) in [("login", false), ("job", false), ("database", true)] {
        let answer = what_if(&estate(&[&contained, &object(kind, "missing-on = ['N2']")]), "lose N1");
        assert_eq!(is_not_working(&answer), expected, "{kind}");
    }
}

#[test]
fn a_lost_database_moves_the_group_only_with_db_failover_and_a_partner() {
    let on = resource("Orders AG", "db-failover = 1");
    for (patches, question, new_primary) in [
        (&[][..], "lose Billing", None),
        (&[&*on], "lose Billing", Some("N2")),
        (&[&*on], "lose N2 then lose Billing", None),
        (&[], "lose Billing then failover Orders to N2", Some("N2")),
    ] {
        let answer = what_if(&estate(patches), question);
        assert_eq!(answer["data_loss"][0]["to"].as_str(), new_primary, "{question}: {answer:#}");
        assert_eq!(is_not_working(&answer), new_primary.is_none(), "{question}");
    }
    let back = what_if(&estate(&[&on]), "lose Billing then failover Orders to N1");
    assert!(kinds(&back["reasons"]).contains(&"order-failed"), "{back:#}");
}

#[test(thorough)]
fn each_side_effect_is_said_only_where_it_applies() {
    const WORDS: [&str; 9] = [
        "keep growing",
        "backups are skipped",
        "lose their replica",
        "land on the primary",
        "are refused",
        "of redo on",
        "match on all replicas",
        "no listener",
        "app3",
    ];
    let [log, backups, readers, on_primary, refused, redo, unread, no_listener, client] = WORDS;
    let keys = |more: [&str; 3]| {
        with_keys(
            more.map(|keys| [COMPARED, keys].join(", ").trim_end_matches(", ").to_owned())
                .each_ref()
                .map(String::as_str),
        )
    };
    let sound = keys([""; 3]);
    let only_secondary = resource("Orders AG", "automated-backup-preference = 'SECONDARY_ONLY'");
    let routes = |list: &str| keys([&format!("read-only-routing-list = {list}"), READABLE, READABLE]);
    let direct = "direct-client = [{ availability-group = 'Orders', host = 'APP3', connects-to = 'N1' }]";
    let cases: &[(&[&str], &str, &[&str])] = &[
        (&[&sound], "failover Orders to N2", &[]),
        (&[&sound], "lose witness", &[]),
        (&[&sound], "lose N3", &[log]),
        (&[&sound], "lose N3 then start N3", &[]),
        (&[], "failover Orders to N2", &[unread]),
        (&[&with_keys([COMPARED, "", COMPARED])], "failover Orders to N2", &[unread]),
        (&[&sound, &only_secondary], "lose N2", &[log]),
        (&[&keys(["", "", "backup-priority = 0"]), &only_secondary], "lose N2", &[log, backups]),
        (&[&keys(["", "", "backup-priority = 0"]), &only_secondary], "patch N2", &[backups]),
        (&[&keys(["", "", "backup-priority = 0"])], "lose N2", &[log]),
        (&[&keys(["", READABLE, ""])], "lose N2", &[log, readers]),
        (&[&routes("['N2', 'N3']")], "lose N2", &[log]),
        (&[&routes("[['N2', 'N3']]")], "lose N3", &[log]),
        (&[&routes("['N2']")], "lose N2", &[log, refused]),
        (&[&routes("['N2', 'N1']")], "lose N2", &[log, on_primary]),
        (&[&routes("['N2']")], "failover Orders to N2", &[on_primary]),
        (&[&keys(["", "redo-time = 420", ""])], "failover Orders to N2", &[redo]),
        (&[&keys(["", "", "redo-time = 420"])], "failover Orders to N2", &[]),
        (&[&sound, NO_LISTENER], "failover Orders to N2", &[no_listener]),
        (&[&sound, direct], "failover Orders to N2", &[client]),
        (&[&sound, direct], "lose witness", &[]),
    ];
    for (patches, question, expected) in cases {
        let answer = what_if(&estate(patches), question);
        let text = shown(&answer).to_lowercase();
        let said: Vec<&str> = WORDS.into_iter().filter(|words| text.contains(words)).collect();
        assert_eq!(said, *expected, "{question} with {patches:?}: {text}");
        let verdict = if expected.contains(&redo) { "no" } else { "yes" };
        assert!(answer["verdict"].as_str().unwrap().starts_with(verdict), "{question}: {answer:#}");
    }
}

#[test(thorough)]
fn a_plan_that_ends_on_a_replica_with_a_gap_is_refused() {
    let gap = object("login", "missing-on = ['N2']");
    let (_, plan) = between(&[&gap], &[&gap, &primary("N2")]).plan("");
    assert_eq!(kinds(&plan["gate"]["reasons"]), ["not-working"]);
    let (_, plan) = between(&[&gap], &[&gap, &primary("N2")]).plan("--override accepted");
    assert_eq!(plan["gate"]["open"], true);
}

#[test]
fn a_replica_can_be_removed_although_other_tables_name_it() {
    let local = callboard_tests::groups::replicas(&[
        ("N1", callboard_tests::groups::AUTOMATIC),
        ("N2", callboard_tests::groups::AUTOMATIC),
    ]);
    let routed = with_keys(["read-only-routing-list = ['N3']", "", READABLE]);
    let (_, plan) = between(&[&routed, &object("job", "missing-on = ['N3']")], &[&local]).plan("");
    assert_eq!(plan["gate"]["open"], true, "{plan:#}");
    assert!(plan["steps"][0].to_string().contains("READ_ONLY_ROUTING_LIST = NONE"), "{plan:#}");
    assert!(kinds(&plan["warnings"]).contains(&"readers-on-primary"), "{plan:#}");
}

#[test(thorough)]
fn a_gap_is_a_mistake_where_the_group_counts_on_the_replica() {
    for (kind, keys, expected) in [
        ("login", "differs-on = ['N2']", 1),
        ("linked-server", "missing-on = ['N3']", 1),
        ("job", "missing-on = ['N2', 'N3']", 2),
        ("job", "disabled-on = ['N2']", 0),
        ("login", "missing-on = ['N2'], needed = 0", 0),
    ] {
        let said = estate(&[&object(kind, keys)]).run("report @current.toml --format json");
        let diagnosis = serde_json::from_str::<Value>(&said.out).unwrap()["estates"][0]["diagnosis"].take();
        let mistakes = diagnosis["mistakes"].as_array().unwrap();
        assert_eq!(mistakes.len(), expected, "{kind}, {keys}: {diagnosis:#}");
        assert!(
            mistakes
                .iter()
                .all(|one| one["remedy"] == "change" && one["cause"].to_string().contains("thing"))
        );
        assert_eq!(diagnosis["other_side"].to_string().contains("thing"), expected == 0, "{diagnosis:#}");
    }
}

#[test(thorough)]
fn a_plan_closes_a_gap_before_it_fails_over() {
    let compared = with_keys([COMPARED; 3]);
    let (_, plan) =
        between(&[&compared, &object("job", "missing-on = ['N2']")], &[&compared, &primary("N2")]).plan("");
    assert_eq!(plan["gate"]["open"], true, "{plan:#}");
    for (step, words) in ["-DisableOnDestination", "sp_update_job"].into_iter().enumerate() {
        let step = plan["steps"][step].to_string();
        assert!(step.contains(words) && step.contains("FROM msdb.dbo.sysjobs"), "{plan:#}");
    }
    // An estate that has compared nothing does not say that the gap is closed.
    let (_, plan) = between(&[&object("job", "missing-on = ['N2']")], &[]).plan("");
    assert!(plan["steps"].as_array().unwrap().is_empty(), "{plan:#}");
}
