//! Laws between `what-if`, `sweep` and `explain`, on small estates with the usual defects.

use std::collections::BTreeSet;
use std::fmt::Write;

use callboard_tests::answers::{shown, shown_under};
use callboard_tests::fresh::read;
use callboard_tests::{Overlay, callboard_on};
use proptest::prelude::*;
use serde_json::Value;

/// A cluster with the roles `A` and `B`, each an address, a name and a service. `A` starts on N1.
#[derive(Debug, Clone)]
struct Untidy {
    nodes: Vec<Node>,
    /// The state of the witness, if there is one.
    witness: Option<&'static str>,
    dynamic_quorum: bool,
    /// The position of the node that owns `B`.
    owner_of_b: usize,
    /// A node that is no possible owner of the service of `A`.
    barred: Option<usize>,
    prefers_last_node: bool,
    /// Whether a failure of the service of `A` fails the role over.
    fails_over: bool,
    kept_apart: bool,
}

#[derive(Debug, Clone)]
struct Node {
    state: &'static str,
    has_vote: bool,
    has_service: bool,
}

/// The keys that can be hidden, for every object that has them.
const KEYS: [&str; 9] = [
    "possible-owners",
    "preferred-owners",
    "service",
    "node-weight",
    "state",
    "dynamic-quorum",
    "quorum-resource",
    "anti-affinity-class-names",
    "cluster-enforced-anti-affinity",
];

/// The keys that can be hidden for one node or the witness alone.
const KEYS_OF_ONE_OBJECT: [&str; 7] =
    ["N2.service", "N3.service", "N2.node-weight", "N3.node-weight", "N3.state", "N4.state", "Witness.state"];

const STEPS: [&[&str]; 6] =
    [&["lose", "N1"], &["lose", "N2"], &["move", "A"], &["drain", "N1"], &["reboot", "N1"], &["patch", "N1"]];

fn mostly(usual: bool) -> impl Strategy<Value = bool> {
    prop::bool::weighted(if usual { 0.8 } else { 0.2 })
}

fn untidy() -> impl Strategy<Value = Untidy> {
    let state = prop::sample::select(&["Up", "Up", "Up", "Up", "Up", "Paused", "Down"][..]);
    let node = (state, mostly(true), mostly(true)).prop_map(|(state, has_vote, has_service)| Node {
        state,
        has_vote,
        has_service,
    });
    let witness = prop::sample::select(&[None, Some("Online"), Some("Online"), Some("Offline")][..]);
    let flags = (mostly(true), mostly(false), any::<bool>(), mostly(false));
    (prop::collection::vec(node, 2..=4), witness, flags, 0..2usize, prop::option::weighted(0.3, 1..4usize))
        .prop_map(
            |(
                mut nodes,
                witness,
                (dynamic_quorum, prefers_last_node, fails_over, kept_apart),
                owner,
                barred,
            )| {
                nodes[0] = Node { state: "Up", has_vote: true, has_service: true };
                nodes[1].state = if nodes[1].state == "Down" { "Up" } else { nodes[1].state };
                let owner_of_b = if kept_apart { 1 } else { owner };
                Untidy {
                    nodes,
                    witness,
                    dynamic_quorum,
                    owner_of_b,
                    barred,
                    prefers_last_node,
                    fails_over,
                    kept_apart,
                }
            },
        )
}

/// One to three keys to hide, separated by spaces.
fn hidden_keys() -> impl Strategy<Value = String> {
    prop::sample::subsequence([&KEYS[..], &KEYS_OF_ONE_OBJECT].concat(), 1..=3)
        .prop_map(|keys| keys.join(" "))
}

impl Untidy {
    /// The estate, with the keys in `hidden` listed as unknown instead of stated.
    fn text(&self, hidden: &str) -> String {
        let is_hidden = |key: &str| hidden.split(' ').any(|one| one == key);
        let keys = |object: &str, keys: &[(&str, String)]| {
            let (unknown, stated): (Vec<_>, Vec<_>) =
                keys.iter().partition(|(key, _)| is_hidden(key) || is_hidden(&format!("{object}.{key}")));
            let unknown: Vec<_> = unknown.iter().map(|(key, _)| key).collect();
            let stated = stated.iter().filter(|(_, value)| !value.is_empty());
            let stated: String = stated.map(|(key, value)| [key, " = ", value, "\n"].concat()).collect();
            format!("{stated}unknown = {unknown:?}\n")
        };
        let names = |nodes: &mut dyn Iterator<Item = usize>| {
            format!("{:?}", nodes.map(|at| format!("N{}", at + 1)).collect::<Vec<_>>())
        };
        let mut text = format!(
            "windows-server = '2022'\n[cluster]\n{}[quorum]\n{}",
            keys(
                "",
                &[
                    ("cluster-enforced-anti-affinity", u8::from(self.kept_apart).to_string()),
                    ("dynamic-quorum", u8::from(self.dynamic_quorum).to_string()),
                ]
            ),
            keys("", &[("quorum-resource", self.witness.map_or(String::new(), |_| "'Witness'".to_owned()))]),
        );
        for (at, node) in self.nodes.iter().enumerate() {
            let service_of_a =
                if node.has_service { "{ name = 'SvcA', start-type = 'Manual' }, " } else { "" };
            let name = format!("N{}", at + 1);
            let settings = [
                ("state", format!("'{}'", node.state)),
                ("node-weight", u8::from(node.has_vote).to_string()),
                ("service", format!("[{service_of_a}{{ name = 'SvcB', start-type = 'Manual' }}]")),
            ];
            let _ = write!(text, "[[node]]\nname = '{name}'\n{}", keys(&name, &settings));
        }
        text += "[[group]]\nname = 'Cluster Group'\nowner-node = 'N1'\n";
        text += "[[resource]]\nname = 'Cluster IP'\ntype = 'IP Address'\ngroup = 'Cluster Group'\n";
        if let Some(state) = self.witness.filter(|_| !is_hidden("quorum-resource")) {
            let state = keys("Witness", &[("state", format!("'{state}'"))]);
            let _ = write!(
                text,
                "[[resource]]\nname = 'Witness'\ntype = 'Cloud Witness'\ngroup = 'Cluster Group'\n{state}"
            );
        }
        let count = self.nodes.len();
        for (role, owner) in [("A", 0), ("B", self.owner_of_b)] {
            let is_a = role == "A";
            let classes = if self.kept_apart { "['Apart']".to_owned() } else { String::new() };
            let owners = names(&mut (0..count).filter(|at| !is_a || Some(*at) != self.barred));
            let preferred = if is_a && self.prefers_last_node {
                names(&mut [count - 1].into_iter())
            } else {
                String::new()
            };
            let _ = write!(
                text,
                "[[group]]\nname = '{role}'\nowner-node = 'N{}'\n{}\
                 [[resource]]\nname = '{role} Service'\ntype = 'Generic Service'\ngroup = '{role}'\nservice-name = 'Svc{role}'\n\
                 restart-action = {}\n{}",
                owner + 1,
                keys(role, &[("preferred-owners", preferred), ("anti-affinity-class-names", classes)]),
                if is_a && !self.fails_over { 1 } else { 2 },
                keys(role, &[("possible-owners", owners)]),
            );
        }
        text + "[[promise]]\ngroup = 'A'\nis = 'Online'\nafter = 'any-one-loss'\n"
    }
}

fn ask(estate: &str, command: &[&str], rest: &[&str]) -> Value {
    let files = Overlay([("estate.toml".to_owned(), estate.as_bytes().to_vec())].into());
    let said = callboard_on(files, &[command, &["estate.toml"], rest, &["--format", "json"]].concat());
    serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{command:?} {rest:?}: {}\n{estate}", said.err))
}

fn what_if(estate: &str, steps: &[&str]) -> Value {
    ask(estate, &["what-if"], steps)["answer"].take()
}

fn verdict(answer: &Value) -> &str {
    answer["verdict"].as_str().unwrap()
}

fn has_reason(answer: &Value, kinds: &[&str]) -> bool {
    answer["reasons"]
        .as_array()
        .is_some_and(|all| all.iter().any(|one| kinds.contains(&one["kind"].as_str().unwrap())))
}

const HARMS: [&str; 3] = ["role-offline", "wrong-configuration", "order-failed"];

/// SSIS leaves N2 for one of three nodes at random, and has no checkpoint that would correct its registry.
/// The client is left out too: with one, the random choice is noticed for another reason.
#[test(thorough)]
fn a_wrong_configuration_is_found_on_whichever_node_has_it() {
    const ESTATE: &str = "scenarios/estates/four.toml";
    let two = read("scenarios/estates/ssis-own-role.toml");
    let between = |from: &str, to: &str| &two[two.find(from).unwrap()..two.find(to).unwrap()];
    let first = between("[[node]]\nname = \"N1\"", "[[node]]\nname = \"N2\"");
    let default_file = r"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Binn\\MsDtsSrvr.ini.xml";
    let key = r"HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile";
    let registry = format!("Windows Registry Editor Version 5.00\n\n[{key}]\n@=\"{default_file}\"\n");
    for wrong in [None, Some(1), Some(3), Some(4)] {
        let node = |id| {
            let file = if wrong == Some(id) { "wrong.reg" } else { "k2d/n2.reg" };
            first
                .replace("\"N1\"", &format!("\"N{id}\""))
                .replace("node-id = 1", &format!("node-id = {id}"))
                .replace("k2d/n1.reg", file)
        };
        let estate = two
            .replace(first, &[1, 3, 4].map(node).concat())
            .replace(between("[[checkpoint]]", "[timings.online]"), "")
            .replace("2012 R2", "2019")
            .replace("kb3153887 = \"missing\"", "");
        let files = [(ESTATE, estate), ("scenarios/estates/wrong.reg", registry.clone())];
        let files = Overlay(files.map(|(name, text)| (name.to_owned(), text.into_bytes())).into());
        let said = callboard_on(files, &["what-if", ESTATE, "lose", "N2", "--format", "json"]);
        let result: Value = serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{}", said.err));
        assert_eq!(verdict(&result["answer"]).starts_with("yes"), wrong.is_none(), "{wrong:?}: {}", said.out);
    }
}

/// Without dynamic quorum an offline witness still counts: two of three nodes are then only two of four votes.
#[test]
fn a_witness_that_was_not_read_may_be_offline() {
    let held = |dynamic_quorum, hidden| {
        let cluster = Untidy {
            nodes: vec![Node { state: "Up", has_vote: true, has_service: true }; 3],
            witness: Some("Offline"),
            dynamic_quorum,
            owner_of_b: 0,
            barred: None,
            prefers_last_node: false,
            fails_over: true,
            kept_apart: false,
        };
        ask(&cluster.text(hidden), &["sweep"], &["--only", "nodes"])["promises"][0]["held"].take()
    };
    assert_eq!(held(false, ""), false);
    assert_eq!(held(false, "quorum-resource"), Value::Null);
    assert_eq!(held(true, "quorum-resource"), true);
}

/// Each of two unread facts is harmless alone. The answer names both, and not a third that was unread too.
#[test(thorough)]
fn unread_facts_that_do_harm_only_together_leave_the_answer_unknown() {
    let cases = [
        (3, None, ["dynamic-quorum", "quorum-resource"]),
        (3, Some("Online"), ["dynamic-quorum", "Witness.state"]),
        (3, Some("Online"), ["N3.node-weight", "Witness.state"]),
        (3, Some("Online"), ["N2.service", "N3.state"]),
        (2, Some("Online"), ["anti-affinity-class-names", "cluster-enforced-anti-affinity"]),
    ];
    for (nodes, witness, pair) in cases {
        let cluster = Untidy {
            nodes: vec![Node { state: "Up", has_vote: true, has_service: true }; nodes],
            witness,
            dynamic_quorum: true,
            owner_of_b: 1,
            barred: None,
            prefers_last_node: false,
            fails_over: true,
            kept_apart: false,
        };
        let held = |hidden| {
            ask(&cluster.text(hidden), &["sweep"], &["--only", "nodes"])["promises"][0]["held"].take()
        };
        for one in pair {
            assert_eq!(verdict(&what_if(&cluster.text(one), &["lose", "N1"])), "yes-if", "{one}");
            assert_eq!(held(one), true, "{one}");
        }
        let both = format!("{} {} preferred-owners", pair[0], pair[1]);
        assert_eq!(held(&both), Value::Null, "{pair:?}");
        let answer = what_if(&cluster.text(&both), &["lose", "N1"]);
        assert_eq!(verdict(&answer), "unknown", "{pair:?}");
        let reasons = answer["reasons"].as_array().unwrap().iter();
        let named: BTreeSet<&str> = reasons
            .filter(|one| one["kind"] == "missing-fact")
            .map(|one| one["detail"].as_str().unwrap())
            .collect();
        assert_eq!(named, pair.map(|one| one.rsplit('.').next().unwrap()).into(), "{answer:#}");
    }
}

/// The cluster stops while N1 restarts. `A` then starts on N2 only if it prefers N2, or if a witness keeps N2 running.
#[test(thorough)]
fn an_unread_service_counts_where_another_unread_fact_sends_the_role() {
    let mut cluster = missing_on_the_third_node();
    cluster.nodes.remove(1);
    (cluster.witness, cluster.dynamic_quorum, cluster.owner_of_b) = (None, false, 0);
    let verdict_without = |hidden| verdict(&what_if(&cluster.text(hidden), &["reboot", "N1"])).to_owned();
    assert_eq!(verdict_without("N2.service"), "yes");
    assert_eq!(verdict_without("N2.service preferred-owners"), "unknown");
    assert_eq!(verdict_without("N2.service quorum-resource"), "unknown");
}

/// When the cluster starts again, `A` waits for its preferred owner N3, and `B` takes the only node that `A` may use.
#[test(thorough)]
fn roles_that_are_kept_apart_may_differ_in_an_unread_key() {
    let mut cluster = missing_on_the_third_node();
    (cluster.nodes[1].has_vote, cluster.nodes[2].state) = (false, "Down");
    let cluster =
        Untidy { witness: None, barred: Some(1), prefers_last_node: true, kept_apart: true, ..cluster };
    assert_eq!(verdict(&what_if(&cluster.text(""), &["reboot", "N1"])), "no");
    assert_eq!(verdict(&what_if(&cluster.text("preferred-owners"), &["reboot", "N1"])), "unknown");
}

#[test(thorough)]
fn harm_that_other_unread_votes_avoid_is_no_definite_no() {
    let node = |state, has_vote, has_service| Node { state, has_vote, has_service };
    let first = node("Up", true, true);
    let cases = [
        // With the default weight of N3, the cluster would have two of four votes before anything happens.
        (
            vec![first.clone(), node("Up", true, false), node("Down", false, false)],
            "Offline",
            "N3.node-weight",
        ),
        // With either default, the cluster runs on and leaves the role on N2, where its service is missing.
        (vec![first, node("Up", false, false)], "Online", "node-weight dynamic-quorum"),
    ];
    for (nodes, witness, hidden) in cases {
        let cluster = Untidy {
            nodes,
            witness: Some(witness),
            dynamic_quorum: false,
            owner_of_b: 0,
            ..missing_on_the_third_node()
        };
        assert_eq!(verdict(&what_if(&cluster.text(""), &["reboot", "N1"])), "yes");
        assert_eq!(verdict(&what_if(&cluster.text(hidden), &["reboot", "N1"])), "unknown", "{hidden}");
    }
}

#[test(thorough)]
fn an_assumption_counts_in_every_spelling_that_is_accepted() {
    let outage = |assumption: &str| {
        let estate = format!(
            "windows-server = '2012 R2'\nnode = [{{ name = 'N1' }}, {{ name = 'N2' }}, {{ name = 'N3' }}]\n\
             group = [{{ name = 'A', owner-node = 'N2' }}]\n\
             resource = [{{ name = 'D', type = 'Physical Disk', group = 'A' }}]\n[assumptions]\n{assumption}"
        );
        what_if(&estate, &["lose", "N2"])["roles"][0]["offline_ms"].as_u64().unwrap()
    };
    // The update raises the threshold from 5 missed heartbeats to 10, one second apart.
    for spelling in ["kb3153887 = 'missing'", "kb3153887 = 'Missing'", "KB3153887 = 'MISSING'"] {
        assert_eq!(outage("") - outage(spelling), 5_000, "{spelling}");
    }
}

proptest! {
    #![proptest_config(callboard_tests::cases::cases(48))]

    #[test]
    fn reading_less_never_improves_a_verdict(
        cluster in untidy(), hidden in hidden_keys(), steps in prop::sample::select(&STEPS[..]),
    ) {
        let mut result = ask(&cluster.text(""), &["what-if"], steps);
        // Nodes that are Up and have no quorum can't have been read from a cluster, so no unread fact is assumed
        // to have such a value.
        if result["before"]["quorum"]["held"] == false {
            return Ok(());
        }
        let (full, less) = (result["answer"].take(), what_if(&cluster.text(&hidden), steps));
        let rank = |answer| ["yes", "yes-if", "unknown", "no"].iter().position(|one| *one == verdict(answer)).unwrap();
        // `no` may become `unknown`: that is no improvement, only less knowledge.
        prop_assert!(rank(&less) >= rank(&full).min(2), "{full}\n{less}\n{}", cluster.text(""));
        prop_assert!(verdict(&less) != "no" || verdict(&full) == "no", "a false alarm: {less:#}\n{}", cluster.text(""));
        if verdict(&less) == "unknown" {
            prop_assert!(has_reason(&less, &["missing-fact", "random-choice", "not-simulated"]), "{less:#}");
        }
    }

    #[test]
    fn a_verdict_holds_for_every_seed(cluster in untidy(), steps in prop::sample::select(&STEPS[..])) {
        let estate = cluster.text("");
        let typical = what_if(&estate, steps);
        for seed in ["1", "2", "3"] {
            let drawn = what_if(&estate, &[steps, &["--seed", seed]].concat());
            prop_assert_eq!(verdict(&drawn), verdict(&typical), "seed {}: {:#}\n{}", seed, drawn, estate);
            prop_assert!(!verdict(&typical).starts_with("yes") || !has_reason(&drawn, &HARMS), "{drawn:#}");
        }
    }

    #[test]
    fn the_loss_of_a_node_has_one_outcome_in_every_command(cluster in untidy()) {
        let estate = cluster.text("");
        let (result, swept) = (ask(&estate, &["what-if"], &["lose", "N1"]), ask(&estate, &["sweep"], &["--only", "nodes"]));
        let answer = &result["answer"];
        if result["before"]["quorum"]["held"] == false {
            prop_assert!(shown(&swept["answer"]).contains("is down before"));
            return Ok(());
        }
        let points = swept["points_of_failure"].as_array().unwrap();
        let is_lasting = |point: &&Value| point["outage_ms"].is_null() && point["resource"] != "Cluster IP" && point["resource"] != "Witness";
        let sweep_finds_loss = points.iter().filter(is_lasting).any(|point| point["fault"] == "node-power-off N1");
        prop_assert_eq!(sweep_finds_loss, !verdict(answer).starts_with("yes"), "{:#}\n{}", answer, estate);

        let state = ask(&estate, &["explain", "state"], &["A", "--then", "lose", "N1"]);
        let placement = ask(&estate, &["explain", "placement"], &["A"]);
        let chosen = placement["nodes"].as_array().unwrap().iter().find(|node| node["verdict"] == "chosen");
        let role = answer["roles"].as_array().unwrap().iter().find(|role| role["role"] == "A").unwrap();
        if role["offline_ms"].is_null() {
            prop_assert_ne!(&state["states"][0]["because"], &serde_json::json!([]));
            let has_doubt = has_reason(&placement["answer"], &["random-choice"]) || placement["blocked"] == true;
            prop_assert!(has_doubt || chosen.is_none_or(|node| node["why"] != serde_json::json!([])), "{placement:#}\n{estate}");
        } else {
            prop_assert_eq!(&state["states"][0]["state"], &format!("Online@{}", role["node"].as_str().unwrap()));
        }
    }

    #[test(thorough)]
    fn reading_less_keeps_no_broken_promise(cluster in untidy(), hidden in hidden_keys()) {
        let held = |estate: String| ask(&estate, &["sweep"], &["--only", "nodes"])["promises"][0]["held"].take();
        if held(cluster.text("")) == false {
            prop_assert_ne!(held(cluster.text(&hidden)), true, "{}", cluster.text(&hidden));
        }
    }

    #[test(thorough)]
    fn a_stop_of_the_cluster_is_shown_as_a_problem(cluster in untidy(), steps in prop::sample::select(&STEPS[..])) {
        let result = ask(&cluster.text(""), &["what-if"], steps);
        let stops = result["before"]["quorum"]["held"] == true && result["after"]["quorum"]["held"] == false;
        prop_assert!(!stops || has_reason(&result["answer"], &["cluster-stops"]));
        if has_reason(&result["answer"], &["cluster-stops"]) {
            prop_assert!(shown_under(&result["answer"], &["caution", "problem"]).contains("whole cluster"), "{:#}", result["answer"]);
        }
    }
}

/// Three nodes and a witness; the service of `A` is missing on N3, and its failure does not fail the role over.
fn missing_on_the_third_node() -> Untidy {
    let node = |has_service| Node { state: "Up", has_vote: true, has_service };
    Untidy {
        nodes: vec![node(true), node(true), node(false)],
        witness: Some("Online"),
        dynamic_quorum: true,
        owner_of_b: 1,
        barred: None,
        prefers_last_node: false,
        fails_over: false,
        kept_apart: false,
    }
}

#[test(thorough)]
fn a_random_pick_decides_only_where_its_outcomes_differ() {
    let mut cluster = missing_on_the_third_node();
    let answer = what_if(&cluster.text(""), &["lose", "N1"]);
    assert_eq!(verdict(&answer), "unknown");
    assert_eq!(
        answer["reasons"][0],
        serde_json::json!({"kind": "random-choice", "detail": "placement", "role": "A"})
    );

    cluster.fails_over = true;
    let answer = what_if(&cluster.text(""), &["lose", "N1"]);
    assert_eq!(verdict(&answer), "yes-if", "the role goes on from N3 to N2");
    assert!(!has_reason(&answer, &["random-choice"]));

    (cluster.fails_over, cluster.nodes[1].has_service) = (false, false);
    assert_eq!(verdict(&what_if(&cluster.text(""), &["lose", "N1"])), "no");
}

#[test(thorough)]
fn an_unread_fact_that_changes_nothing_leaves_the_verdict_definite() {
    let mut cluster = missing_on_the_third_node();
    cluster.nodes[2].has_service = true;
    for hidden in ["preferred-owners", "anti-affinity-class-names", "dynamic-quorum"] {
        let answer = what_if(&cluster.text(hidden), &["move", "A"]);
        assert_eq!((hidden, verdict(&answer)), (hidden, "yes"));
    }
    let answer = what_if(&cluster.text("possible-owners"), &["move", "A"]);
    assert_eq!(verdict(&answer), "unknown");
    assert_eq!(answer["reasons"][0]["resource"], "A Service");
}

#[test(thorough)]
fn a_move_that_falls_back_fails_also_before_a_further_step() {
    let mut cluster = missing_on_the_third_node();
    cluster.nodes.remove(1);
    (cluster.fails_over, cluster.owner_of_b) = (true, 0);
    for steps in [&["move", "A"][..], &["move", "A", "then", "move", "B"]] {
        let answer = what_if(&cluster.text(""), steps);
        assert_eq!((verdict(&answer), &answer["reasons"][0]["detail"]), ("no", &Value::from("move-failed")));
    }
}
