//! Verdicts, data loss and advice for availability groups, and the laws between commands on estates with replicas.

use std::fmt::Write;

use callboard_tests::answers::{ADVICE, headline, shown, shown_under};
use callboard_tests::json::items;
use callboard_tests::{Overlay, Said, callboard_on, workspace};
use proptest::prelude::*;
use serde_json::{Value, json};

const SITES: &str = "two-data-centers";
const PAIR: &str = "replica-pair";

/// A shipped estate in which the last occurrence of each text is replaced.
fn estate(name: &str, edits: &[(&str, &str)]) -> String {
    let text = std::fs::read_to_string(workspace().join(format!("scenarios/estates/{name}.toml"))).unwrap();
    edits.iter().fold(text, |text, (old, new)| {
        let (before, after) = text.rsplit_once(old).unwrap();
        format!("{before}{new}{after}")
    })
}

/// The pair, with one more line for its secondary.
fn pair_with(line: &str) -> String {
    format!("{}{line}\n", estate(PAIR, &[]))
}

fn run(estates: &[&str], line: &str) -> Said {
    let files = estates
        .iter()
        .zip(["a.toml", "b.toml"])
        .map(|(text, name)| (name.to_owned(), text.as_bytes().to_vec()));
    callboard_on(Overlay(files.collect()), &line.split(' ').collect::<Vec<_>>())
}

fn ask(estates: &[&str], line: &str) -> Value {
    let said = run(estates, &format!("{line} --format json"));
    serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{line}: {}\n{}", said.err, estates[0]))
}

fn what_if(estate: &str, steps: &str) -> Value {
    ask(&[estate], &format!("what-if a.toml {steps}"))["answer"].take()
}

/// Asserts that the lines with these labels have the texts, in this order.
#[track_caller]
fn assert_shows(answer: &Value, labels: &[&str], texts: &[&str]) {
    let lines = shown_under(answer, labels);
    let rest = texts.iter().try_fold(lines.as_str(), |rest, text| Some(rest.split_once(text)?.1));
    assert!(rest.is_some(), "{texts:?} under {labels:?}:\n{}", shown(answer));
}

fn has_reason(answer: &Value, kind: &str) -> bool {
    items(&answer["reasons"]).iter().any(|one| one["kind"] == kind)
}

#[test(thorough)]
fn the_four_usual_questions_get_their_answers() {
    let (sites, manual) = (estate(SITES, &[]), estate(SITES, &[]).replace("\"AUTOMATIC\"", "\"MANUAL\""));
    let lost = what_if(&sites, "lose N1");
    assert_eq!(lost["verdict"], "yes-if");
    assert_eq!(lost["data_loss"][0]["loss"], "none");
    assert_shows(&lost, &["data"], &["no ", "N2", "synchronized"]);

    let disaster = what_if(&sites, "lose N1 N2");
    assert_eq!(disaster["verdict"], "no");
    assert_eq!(
        disaster["data_loss"],
        json!([{"role": "Orders", "to": "N3", "failover": "forced", "done": false, "loss": "possible",
                "estimate_ms": 4000, "databases": ["Billing", "Orders"]}])
    );
    assert_shows(&disaster, &["recover"], &["N1", "Orders", "(simulated)"]);
    assert_shows(
        &disaster,
        &["or"],
        &["data", "-Name 'N3' -FixQuorum", "[Orders AG] FORCE_FAILOVER_ALLOW_DATA_LOSS"],
    );
    assert_eq!(
        items(&disaster["advice"]).iter().map(|one| one["loses_data"] == true).collect::<Vec<_>>(),
        [false, true]
    );

    let patch = what_if(&manual, "patch");
    assert_eq!(patch["verdict"], "yes-if");
    assert!(headline(&patch).contains("N3, N2 and N1"), "{}", headline(&patch));
    assert_shows(&patch, &["outage"], &["Orders", "10 s", "N2"]);
    assert_eq!(patch["data_loss"][0]["loss"], "none");
    assert_eq!(patch["roles"], what_if(&sites, "patch")["roles"]);
    assert!(
        items(&patch["risks"])
            .iter()
            .any(|risk| risk["while_away"] == json!(["N2"]) && risk["data_loss"] == json!(["Orders"]))
    );
    assert_shows(&patch, ADVICE, &["N2", "SYNCHRONIZED", "ALTER AVAILABILITY GROUP [Orders AG] FAILOVER"]);

    let refused = what_if(&sites, "failover Orders to N3");
    assert_eq!((&refused["verdict"], &refused["reasons"][0]["sql_error"]), (&json!("no"), &json!(41142)));
    assert_shows(&refused, ADVICE, &["N2", "N3 of Orders to synchronous"]);
}

#[test(thorough)]
fn only_a_possible_loss_that_has_happened_fails_a_pipeline() {
    let sites = estate(SITES, &[]);
    let forced = "failover Orders to N3 allow-data-loss=true";
    for (steps, concern, code) in [
        (forced, "data-loss", 1),
        (forced, "at-risk", 1),
        (forced, "offline", 0),
        ("failover Orders to N2 allow-data-loss=true", "data-loss", 0),
        ("lose N1 N2", "data-loss", 0),
    ] {
        assert_eq!(
            run(&[&sites], &format!("what-if a.toml {steps} --fail-on {concern}")).code,
            code,
            "{steps} {concern}"
        );
    }
    let answer = what_if(&sites, &format!("{forced} then resume Orders node=N1"));
    assert_eq!((&answer["verdict"], &answer["reasons"][0]["kind"]), (&json!("no"), &json!("data-loss")));
}

#[test(thorough)]
fn a_group_that_stays_down_has_a_cause_and_a_way_forward() {
    let manual = estate(PAIR, &[("\"AUTOMATIC\"", "\"MANUAL\"")]);
    let required =
        estate(PAIR, &[("databases", "required-synchronized-secondaries-to-commit = 1\ndatabases")]);
    for (text, steps, cause, advice) in [
        (&manual, "lose N1", "manual-failover", "ALTER AVAILABILITY GROUP [Sales AG] FAILOVER"),
        (&manual.replace("Sales AG", "A]; --"), "lose N1", "manual-failover", "GROUP [A]]; --] FAILOVER"),
        (
            &pair_with("synchronization-state = 'SYNCHRONIZING'"),
            "lose N1",
            "not-synchronized",
            "bring N1 back",
        ),
        (
            &pair_with("synchronization-state = 'NOT SYNCHRONIZING'"),
            "lose N1",
            "suspended",
            "FORCE_FAILOVER_ALLOW_DATA_LOSS",
        ),
        (
            &pair_with("granted-to-system = ['CONNECT SQL']"),
            "lose N1",
            "system-lacks-permissions",
            "GRANT ALTER ANY AVAILABILITY GROUP, VIEW SERVER STATE TO",
        ),
        (
            &estate(PAIR, &[]),
            "service-kill MSSQLSERVER node=N2 then lose N1",
            "instance-not-running",
            "start SQL Server on N2",
        ),
        (&required, "lose N2", "too-few-secondaries", "bring N2 back"),
        (
            &estate(SITES, &[]),
            "lose N1 N2 then node-start N3 how=force-quorum",
            "forced-quorum",
            "Orders to N3",
        ),
        (
            &estate(PAIR, &[]).replace("Sales AG", "AG"),
            "service-kill AG then service-start AG then service-kill AG",
            "failover-threshold",
            "start SQL Server on N2",
        ),
    ] {
        let answer = what_if(text, steps);
        let offline = items(&answer["reasons"]).iter().find(|one| one["kind"] == "role-offline");
        assert_eq!(
            (&answer["verdict"], offline.map(|one| &one["detail"])),
            (&json!("no"), Some(&json!(cause))),
            "{answer:#}"
        );
        assert_shows(&answer, ADVICE, &[advice]);
    }
}

#[test(thorough)]
fn a_failover_that_misses_its_target_fails() {
    let answer = what_if(&pair_with("granted-to-system = []"), "failover Sales to N2");
    assert_eq!(answer["verdict"], "no");
    assert!(
        has_reason(&answer, "order-failed") && shown_under(&answer, ADVICE).contains("GRANT"),
        "{answer:#}"
    );
}

#[test(thorough)]
fn what_nobody_has_read_about_replicas_is_unknown_where_it_decides() {
    let (unread, unstated) = (pair_with("unknown = ['synchronization-state']"), estate("ag", &[]));
    for (text, steps, verdict) in [
        (&unread, "lose N1", "unknown"),
        (&unread, "failover Sales", "unknown"),
        // Its plan fails over to a replica that may never catch up.
        (&unread, "patch", "unknown"),
        (&unread, "patch N1", "yes-if"),
        (&unread, "lose N2", "yes-if"),
        (&unstated, "lose N1", "unknown"),
    ] {
        let answer = what_if(text, steps);
        assert_eq!(answer["verdict"], verdict, "{steps}: {answer:#}");
        assert!(
            verdict != "unknown"
                || shown_under(&answer, &["unknown", "next"]).contains("callboard import --query"),
            "{answer:#}"
        );
    }
    assert_eq!(what_if(&unstated, "lose N1")["data_loss"][0]["loss"], "unknown");
}

#[test]
fn the_loss_of_a_partner_is_a_risk_if_nobody_has_read_that_another_is_ready() {
    let partner = Replica { modes: ("SYNCHRONOUS_COMMIT", "AUTOMATIC"), state: "", admits_cluster: true };
    let group = Group { replicas: vec![partner; 3], has_witness: true };
    assert_eq!(what_if(&group.text(Read::Everything), "lose N2")["verdict"], "yes");
    assert_eq!(what_if(&group.text(Read::NoStates), "lose N2")["verdict"], "yes-if");
}

#[test(thorough)]
fn clients_of_a_listener_are_told_apart() {
    let synchronous = [("\"ASYNCHRONOUS_COMMIT\"", "\"SYNCHRONOUS_COMMIT\"")];
    let delays = |text: &str, to: &str| {
        let listener = what_if(text, &format!("failover Orders to {to}"))["listeners"][0].clone();
        ["with", "without"].map(|kind| listener[format!("{kind}_multi_subnet_failover")]["up_to_ms"].as_u64())
    };
    let all = estate(SITES, &synchronous);
    let one = all.replace(
        "type = \"Network Name\"",
        "type = \"Network Name\"\nregister-all-providers-ip = 0\nhost-record-ttl = 300",
    );
    assert_eq!(delays(&all, "N3"), [Some(0), Some(21_000)]);
    assert_eq!(delays(&one, "N3"), [Some(300_000); 2]);
    assert_eq!(delays(&one, "N2"), [None; 2]);
}

#[test]
fn ssisdb_gets_a_warning_at_a_failover_and_at_a_patch() {
    let catalog = estate(PAIR, &[("[\"Sales\"]", "[\"Sales\", \"SSISDB\"]")]);
    let says = |steps, words| shown(&what_if(&catalog, steps)).contains(words);
    assert_eq!([says("lose N1", "master key"), says("lose N1", "(912)")], [true, false]);
    assert_eq!([says("lose N2", "SSISDB"), says("patch N2", "(912)")], [false, true]);
}

#[test(thorough)]
fn a_sweep_names_the_pairs_after_which_the_group_is_down() {
    let swept = ask(&[&estate(SITES, &[])], "sweep a.toml --faults 2 --only nodes --mode both --typical");
    let after = |faults: [&str; 2], at_once: bool| {
        let sequence =
            json!({"faults": faults.map(|node| format!("node-power-off {node}")), "at_once": at_once});
        let row =
            items(&swept["availability_groups"]).iter().find(|row| items(&row["after"]).contains(&sequence));
        row.map(|row| json!([row["cause"], row["loss"], row["failover"]["to"], row["offline_ms"]]))
    };
    assert_eq!(after(["N1", "N2"], true), Some(json!(["no-quorum", "possible", "N3", null])));
    assert_eq!(after(["N1", "N3"], true), Some(json!(["no-quorum", "none", "N2", null])));
    assert_eq!(after(["N2", "N1"], false), Some(json!(["replica-down", "possible", "N3", null])));
    assert_eq!(after(["N3", "N1"], false), None);
}

#[test(thorough)]
fn a_diff_notices_other_modes_and_other_data_at_risk() {
    let asynchronous = estate(
        PAIR,
        &[("\"SYNCHRONOUS_COMMIT\"", "\"ASYNCHRONOUS_COMMIT\""), ("\"AUTOMATIC\"", "\"MANUAL\"")],
    );
    let manual = estate(PAIR, &[("\"AUTOMATIC\"", "\"MANUAL\"")]);
    let diff = ask(&[&manual, &asynchronous], "diff a.toml b.toml");
    assert_eq!(diff["settings"][0]["key"], "availability-mode");
    let row = &diff["answer"]["table"]["rows"][0];
    assert_eq!([&row[0], &row[2], &row[3]], ["worse", "no data at risk", "data at risk"]);

    let (near, far) = (
        format!("{asynchronous}estimated-data-loss = 4\n"),
        format!("{asynchronous}estimated-data-loss = 60\n"),
    );
    let changes = ask(&[&far, &near], "diff a.toml b.toml")["differences"].take();
    let of_loss =
        items(&changes).iter().find(|one| items(&one["when"]).contains(&json!("node-power-off N1"))).unwrap();
    assert_eq!(
        of_loss["data_loss"],
        json!([{"object": "Sales", "a": "possible (60000 ms)", "b": "possible (4000 ms)"}])
    );
}

/// A replica, in the words of an estate.
#[derive(Debug, Clone)]
struct Replica {
    modes: (&'static str, &'static str),
    state: &'static str,
    admits_cluster: bool,
}

/// A group whose primary is on N1, with a replica on each node.
#[derive(Debug, Clone)]
struct Group {
    replicas: Vec<Replica>,
    has_witness: bool,
}

fn groups() -> impl Strategy<Value = Group> {
    const AUTOMATIC: (&str, &str) = ("SYNCHRONOUS_COMMIT", "AUTOMATIC");
    let modes = [
        AUTOMATIC,
        AUTOMATIC,
        AUTOMATIC,
        ("SYNCHRONOUS_COMMIT", "MANUAL"),
        ("ASYNCHRONOUS_COMMIT", "MANUAL"),
    ];
    let states = ["", "", "", "SYNCHRONIZING", "NOT SYNCHRONIZING"];
    let replica = (
        prop::sample::select(modes.to_vec()),
        prop::sample::select(states.to_vec()),
        prop::bool::weighted(0.9),
    )
        .prop_map(|(modes, state, admits_cluster)| Replica { modes, state, admits_cluster });
    (prop::collection::vec(replica, 2..=3), prop::bool::weighted(0.8)).prop_map(
        |(mut replicas, has_witness)| {
            (replicas[0].state, replicas[0].admits_cluster) = ("", true);
            Group { replicas, has_witness }
        },
    )
}

/// How much an estate says about the replicas.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Read {
    Everything,
    NoStates,
    NoReplicas,
}

impl Group {
    fn text(&self, read: Read) -> String {
        let mut text = String::from(
            "windows-server = '2022'\nsql-server = '2019'\n\
             group = [{ name = 'Cluster Group', owner-node = 'N1' }, { name = 'A', owner-node = 'N1' }]\n\
             promise = [{ group = 'A', is = 'Online', after = 'any-one-loss' }]\n\
             [[resource]]\nname = 'Cluster IP'\ntype = 'IP Address'\ngroup = 'Cluster Group'\n\
             [[resource]]\nname = 'AG'\ntype = 'SQL Server Availability Group'\ngroup = 'A'\n",
        );
        if self.has_witness {
            text += "[[resource]]\nname = 'Witness'\ntype = 'Cloud Witness'\ngroup = 'Cluster Group'\n[quorum]\nquorum-resource = 'Witness'\n";
        }
        for (number, Replica { modes: (availability, failover), state, admits_cluster }) in
            (1..).zip(&self.replicas)
        {
            let _ = writeln!(text, "[[node]]\nname = 'N{number}'");
            if read == Read::NoReplicas {
                continue;
            }
            let state = match read {
                Read::NoStates if number > 1 => "unknown = ['synchronization-state']\n".to_owned(),
                _ if state.is_empty() => String::new(),
                _ => format!("synchronization-state = '{state}'\n"),
            };
            let _ = write!(
                text,
                "[[replica]]\navailability-group = 'AG'\nreplica-server-name = 'N{number}'\navailability-mode = '{availability}'\n\
                 failover-mode = '{failover}'\n{state}{}",
                if *admits_cluster { "" } else { "granted-to-system = []\n" }
            );
        }
        text
    }
}

const STEPS: [&str; 9] = [
    "lose N1",
    "lose N2",
    "lose N2 then lose N1",
    "service-kill AG",
    "move A",
    "move A to N2",
    "drain N1",
    "failover A to N2",
    "failover A to N2 allow-data-loss=true",
];

fn rank(answer: &Value) -> usize {
    ["yes", "yes-if", "unknown", "no"].iter().position(|one| answer["verdict"] == *one).unwrap()
}

proptest! {
    #![proptest_config(callboard_tests::cases::cases(32))]

    #[test]
    fn reading_less_never_improves_a_verdict(group in groups(), steps in prop::sample::select(&STEPS[..])) {
        let (full, less) = (what_if(&group.text(Read::Everything), steps), what_if(&group.text(Read::NoStates), steps));
        prop_assert!(rank(&less) >= rank(&full).min(2), "{full:#}\n{less:#}");
        prop_assert!(less["verdict"] != "no" || full["verdict"] == "no", "a false alarm: {full:#}\n{less:#}");
        if full["verdict"] == "no" && !steps.starts_with("failover") {
            let unstated = what_if(&group.text(Read::NoReplicas), steps);
            prop_assert!(rank(&unstated) >= 2, "{full:#}\n{unstated:#}");
        }
    }

    #[test]
    fn a_verdict_holds_for_every_seed_and_agrees_with_its_data_loss(group in groups(), steps in prop::sample::select(&STEPS[..])) {
        let estate = group.text(Read::Everything);
        let typical = what_if(&estate, steps);
        for seed in 1..=2 {
            prop_assert_eq!(&what_if(&estate, &format!("{steps} --seed {seed}"))["verdict"], &typical["verdict"]);
        }
        for failover in items(&typical["data_loss"]) {
            prop_assert!(failover["loss"] == "none" || failover["failover"] == "forced", "{typical:#}");
            prop_assert!(failover["loss"] == "none" && failover["done"] == true || rank(&typical) >= 2, "{typical:#}");
        }
        prop_assert!(!shown_under(&typical, ADVICE).contains("owner"), "{typical:#}");
        prop_assert!(typical["verdict"] != "no" || typical["to_do"] != json!([]), "{typical:#}");
    }

    #[test(thorough)]
    fn the_loss_of_the_primary_has_one_outcome_in_every_command(group in groups()) {
        let estate = group.text(Read::Everything);
        let (answer, swept) = (what_if(&estate, "lose N1"), ask(&[&estate], "sweep a.toml --only nodes"));
        let is_lasting = |point: &Value| point["fault"] == "node-power-off N1" && point["resource"] == "AG" && point["outage_ms"].is_null();
        prop_assert_eq!(items(&swept["points_of_failure"]).iter().any(is_lasting), rank(&answer) >= 2, "{:#}", answer);
        if rank(&answer) >= 2 {
            prop_assert_eq!(&swept["promises"][0]["held"], &json!(false));
            prop_assert_ne!(&ask(&[&group.text(Read::NoStates)], "sweep a.toml --only nodes")["promises"][0]["held"], &json!(true));
        } else {
            let state = ask(&[&estate], "explain state a.toml A --then lose N1");
            prop_assert_eq!(&state["states"][0]["state"], &format!("Online@{}", answer["data_loss"][0]["to"].as_str().unwrap()));
        }
    }
}
