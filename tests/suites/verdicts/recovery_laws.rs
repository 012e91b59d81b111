//! Laws of recoveries: each does what it says, and none that loses nothing is missed.

use std::collections::{BTreeSet, VecDeque};
use std::fmt::Write;

use callboard_sim::chain::{self, WhatIfSequence};
use callboard_sim::choices::Nominal;
use callboard_sim::impact;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::world::World;
use callboard_tests::small_clusters::files_with;
use callboard_tests::{callboard_on, drawn};
use callboard_validator::asked::RequestedAction;
use callboard_validator::what_if;
use serde_json::Value;

type Words = Vec<String>;

/// The most states that the brute-force search visits.
const MAX_STATES: usize = 150;

/// The names of the nodes, the roles and the network.
struct Names {
    nodes: [&'static str; 4],
    app: &'static str,
    group: &'static str,
    network: &'static str,
}

const PLAIN: Names = Names { nodes: ["N1", "N2", "N3", "N4"], app: "App", group: "Sales", network: "Public" };
const HOSTILE: Names =
    Names { nodes: ["-n", "to=N1", "a,b+c", "\"; x"], app: "--at", group: "how=x'y]", network: "then" };

/// An estate with a clustered service and perhaps an availability group, and the faults to ask about.
struct Case {
    estate: String,
    question: Vec<Words>,
    /// Every repair and start that a person could try.
    moves: Vec<Words>,
}

fn words(parts: &[&str]) -> Words {
    parts.iter().map(|part| (*part).to_owned()).collect()
}

fn case(seed: u64, names: &Names) -> Case {
    let mut bytes = drawn::bytes(seed, 64).into_iter();
    let mut below = |limit: usize| usize::from(bytes.next().unwrap()) % limit;
    let nodes = &names.nodes[..2 + below(3)];
    let (has_witness, has_group) = (below(4) > 0, below(3) > 0);
    let Names { app, group, network, .. } = names;

    let mut estate = "windows-server = \"2022\"\nsql-server = \"2022\"\n".to_owned();
    let mut table =
        |kind: &str, keys: String| writeln!(estate, "[[{kind}]]\n{}", keys.replace(" | ", "\n")).unwrap();
    for (at, node) in nodes.iter().enumerate() {
        let site = if at < nodes.len().div_ceil(2) { "Main" } else { "Far" };
        let weight = u8::from(site == "Main" || below(3) > 0);
        table("node", format!("name = {node:?} | site = {site:?} | node-weight = {weight}"));
        table("node.service", "name = \"Svc\" | start-type = \"Manual\"".to_owned());
    }
    table("network", format!("name = {network:?}"));
    table("group", "name = \"Cluster Group\"".to_owned());
    table(
        "group",
        format!("name = {app:?} | owner-node = {:?} | failover-threshold = {}", nodes[0], below(3)),
    );
    let owners = &nodes[..1 + below(nodes.len())];
    table("resource", format!("name = \"Disk\" | type = \"Physical Disk\" | group = {app:?}"));
    table(
        "resource",
        format!(
            "name = \"Service\" | type = \"Generic Service\" | service-name = \"Svc\" | group = {app:?} | \
             depends-on = [\"Disk\"] | possible-owners = {owners:?} | restart-threshold = {}",
            below(2)
        ),
    );
    if has_group {
        table("group", format!("name = {group:?} | owner-node = {:?}", nodes[0]));
        let required = u8::from(below(4) == 0);
        table(
            "resource",
            format!(
                "name = {group:?} | type = \"SQL Server Availability Group\" | group = {group:?} | \
                 required-synchronized-secondaries-to-commit = {required}"
            ),
        );
        for (at, node) in nodes.iter().enumerate() {
            let modes = [("SYNCHRONOUS", "AUTOMATIC"), ("SYNCHRONOUS", "MANUAL"), ("ASYNCHRONOUS", "MANUAL")];
            let (commit, failover) = modes[below(if at == 0 || at == 1 && required == 1 { 2 } else { 3 })];
            table(
                "replica",
                format!(
                    "availability-group = {group:?} | replica-server-name = {node:?} | \
                     availability-mode = \"{commit}_COMMIT\" | failover-mode = \"{failover}\""
                ),
            );
        }
    }
    if has_witness {
        table(
            "resource",
            "name = \"Witness\" | type = \"Cloud Witness\" | group = \"Cluster Group\"".to_owned(),
        );
        estate.push_str("[quorum]\nquorum-resource = \"Witness\"\n");
    }

    let target = |name: &str| format!("target={name}");
    let mut question = Vec::new();
    for _ in 0..=below(3) {
        let node = nodes[below(nodes.len())];
        let (it, on) = (target(node), format!("node={node}"));
        question.push(match below(14) {
            0 | 1 => words(&["node-power-off", &it]),
            2 | 3 => words(&["site-loss", "Main"]),
            4 => words(&["pause", &it]),
            5 => words(&["network-cut", &it]),
            6 => words(&["network-cut", "between=Main,Far"]),
            7 => words(&["network-cut", &target(network)]),
            8 => words(&[["disk-corrupt", "disk-path-loss"][below(2)], "Disk"]),
            9 => words(&[["service-hang", "service-kill"][below(2)], "Service"]),
            10 if has_witness => words(&["witness-loss"]),
            11 | 12 if has_group => words(&[["service-hang", "service-kill"][below(2)], "MSSQLSERVER", &on]),
            13 => words(&["node-hang", &it]),
            _ => words(&["node-power-off", &target(nodes[0])]),
        });
    }

    let mut moves =
        vec![words(&["network-heal"]), words(&["witness-return"]), words(&["service-kill", "Service"])];
    moves.extend(
        ["fault=disk-corrupt", "fault=disk-path-loss"].map(|fault| words(&["repair", "Disk", fault])),
    );
    moves.push(words(&["online", &target(app)]));
    moves.extend(has_group.then(|| words(&["online", &target(group)])));
    for node in nodes {
        let (it, on, to) = (target(node), format!("node={node}"), format!("to={node}"));
        moves.extend([
            words(&["node-start", &it]),
            words(&["resume", &it]),
            words(&["move", &target(app), &to]),
        ]);
        moves.extend([
            words(&["repair", &it, "fault=node-hang"]),
            words(&["node-start", &it, "how=force-quorum"]),
        ]);
        if has_group {
            moves.extend(["service-kill", "service-start"].map(|verb| words(&[verb, "MSSQLSERVER", &on])));
            moves.push(words(&["failover", &target(group), &to, "allow-data-loss=true"]));
            moves.push(words(&["resume", &target(group), &on]));
        }
    }
    Case { estate, question, moves }
}

impl Case {
    /// Returns the answer to the question with further steps.
    fn ask(&self, more: &[Words]) -> Value {
        let mut arguments = vec!["what-if", "--format", "json", "estate.toml"];
        for (at, step) in self.question.iter().chain(more).enumerate() {
            arguments.extend((at > 0).then_some("--then"));
            arguments.extend(step.iter().map(String::as_str));
        }
        let said = callboard_on(files_with(&self.estate), &arguments);
        assert_eq!(said.code, 0, "{arguments:?}: {}\n{}", said.err, self.estate);
        serde_json::from_str::<Value>(&said.out).unwrap()["answer"].take()
    }

    /// Searches breadth first for a sequence of moves that brings a role online without a loss of data. It
    /// simulates each from the start, and shares nothing with the search under test but the engine.
    fn has_lossless_way(&self, role: &str) -> bool {
        let steps = self.question.iter().chain(&self.moves);
        let asked: Vec<_> = steps.map(|words| RequestedAction { words: words.clone(), at: None }).collect();
        let all = what_if::read(&files_with(&self.estate), "estate.toml", &asked, None).unwrap();
        let estate = &all.scenario.estate;
        let services = impact::services(estate, estate.groups.find(|group| group.name == role).unwrap());
        let mut chain: WhatIfSequence = all.clone();
        let mut open = VecDeque::from([Vec::from_iter(0..self.question.len())]);
        let mut seen = BTreeSet::new();
        while let Some(lines) = open.pop_front().filter(|_| seen.len() < MAX_STATES) {
            chain.scenario.script = lines.iter().map(|line| all.scenario.script[*line].clone()).collect();
            chain.turns = all.turns[..lines.len()].to_vec();
            let run = chain::simulate(&chain, &mut Nominal).unwrap().run;
            if run.failovers.iter().any(|one| one.at.is_some() && one.data_loss != DataLoss::None) {
                continue;
            }
            if services.iter().all(|one| run.last.serving(estate, *one)) {
                return true;
            }
            if seen.insert(timeless(&run.last)) {
                open.extend((self.question.len()..asked.len()).map(|line| [&lines[..], &[line]].concat()));
            }
        }
        false
    }
}

fn timeless(world: &World) -> String {
    let nodes: Vec<_> = world.nodes.iter().map(|node| (node.machine, node.cluster, node.paused)).collect();
    let resources: Vec<_> = world.resources.iter().map(|one| (one.state, one.faults)).collect();
    let owners: Vec<_> = world.groups.iter().map(|group| group.owner).collect();
    let rest = (&world.links, world.witness_reachable, &world.services, &world.replication);
    format!("{nodes:?}{resources:?}{owners:?}{rest:?}")
}

fn offline_roles(answer: &Value) -> BTreeSet<&str> {
    let roles = answer["roles"].as_array().into_iter().flatten();
    roles.filter(|role| role["offline_ms"].is_null()).map(|role| role["role"].as_str().unwrap()).collect()
}

fn recoveries(answer: &Value) -> impl Iterator<Item = &Value> {
    answer["advice"].as_array().unwrap().iter().filter(|advice| advice["kind"] == "recovery")
}

fn actions(of: &Value) -> Vec<Words> {
    serde_json::from_value(of["actions"].clone()).unwrap_or_default()
}

fn restores(way: &Value, role: &str) -> bool {
    way["restores"].as_array().unwrap().iter().any(|one| one == role)
}

fn has_lost_data(answer: &Value) -> bool {
    answer["reasons"].as_array().into_iter().flatten().any(|reason| reason["kind"] == "data-loss")
}

/// Replays each recovery and its way back, and returns the number of recoveries and of ways back.
fn replay_recoveries(seeds: std::ops::Range<u64>, names: &Names) -> (usize, usize) {
    let mut counts = (0, 0);
    for seed in seeds {
        let case = case(seed, names);
        let answer = case.ask(&[]);
        let offline = offline_roles(&answer);
        for way in recoveries(&answer) {
            let context = format!("seed {seed}: {:?}\n{way:#}\n{}", case.question, case.estate);
            let after = case.ask(&actions(way));
            let left: BTreeSet<_> = offline.iter().copied().filter(|role| !restores(way, role)).collect();
            assert!(left.len() < offline.len(), "{context}");
            assert_eq!(offline_roles(&after), left, "{context}");
            assert_eq!(way["loses_data"], has_lost_data(&after), "{context}");
            counts.0 += 1;
            if way["way_back"].is_object() {
                let back = case.ask(&[actions(way), actions(&way["way_back"])].concat());
                assert!(offline_roles(&back).is_subset(&left), "{context}");
                counts.1 += 1;
            }
        }
    }
    counts
}

#[test]
fn the_actions_of_a_few_recoveries_bring_their_roles_online() {
    let (ways, _) = replay_recoveries(0..4, &PLAIN);
    assert!(ways > 0);
}

#[test(thorough)]
fn the_actions_of_a_recovery_bring_its_roles_online() {
    let (ways, ways_back) = replay_recoveries(0..120, &PLAIN);
    assert!(ways > 60 && ways_back > 10, "{ways} recoveries, {ways_back} with a way back");
}

#[test(thorough)]
fn the_actions_of_a_recovery_keep_hostile_names_apart() {
    let (ways, ways_back) = replay_recoveries(0..50, &HOSTILE);
    assert!(ways > 20 && ways_back > 3, "{ways} recoveries, {ways_back} with a way back");
}

#[test(thorough)]
fn a_way_that_loses_nothing_is_offered_first_wherever_there_is_one() {
    let mut witnessed = 0;
    for seed in 0..200 {
        let case = case(seed, &PLAIN);
        let answer = case.ask(&[]);
        for role in offline_roles(&answer) {
            let context = format!("seed {seed}, {role}: {:?}\n{}", case.question, case.estate);
            match recoveries(&answer).find(|way| restores(way, role)).filter(|way| way["loses_data"] == false)
            {
                None => assert!(!case.has_lossless_way(role), "{context}"),
                // A witness that finds nothing would prove nothing.
                Some(way) if witnessed < 12 && actions(way).len() == 1 => {
                    assert!(case.has_lossless_way(role), "{context}");
                    witnessed += 1;
                }
                Some(_) => {}
            }
        }
    }
    assert_eq!(witnessed, 12);
}

#[test(thorough)]
fn a_recovery_needs_each_of_its_steps() {
    for seed in 0..60 {
        let case = case(seed, &PLAIN);
        let answer = case.ask(&[]);
        let Some(way) = recoveries(&answer).next().filter(|way| way["way_back"].is_null()) else { continue };
        for dropped in 0..actions(way).len() {
            let mut fewer = actions(way);
            fewer.remove(dropped);
            let after = case.ask(&fewer);
            let is_worse =
                after["verdict"] == "no" || offline_roles(&after).iter().any(|role| restores(way, role));
            assert!(is_worse, "seed {seed}: {:?} needs no step {dropped} of {way:#}", case.question);
        }
    }
}

#[test(thorough)]
fn a_complete_replica_without_a_network_saves_no_data() {
    let results = "tests/fixtures/replicas/all-results.txt";
    let answer = callboard_tests::callboard(&["what-if", results, "lose", "192.0.2.0/24"]).out;
    assert!(answer.contains("force a failover of \"Sales EU\" to N3"), "{answer}");
    assert!(!answer.contains("loses no committed data"), "{answer}");
    let folder = callboard_tests::scratch::folder();
    let page = folder.path().join("page.html");
    let report = callboard_tests::callboard(&["report", results, "-v", "-o", page.to_str().unwrap()]).out;
    let row = report.lines().find(|line| line.starts_with("network \"192.0.2.0/24\" fails"));
    // The lag of the other replica, and the time until the primary loses quorum.
    assert!(row.is_some_and(|row| row.ends_with("about 25 s")), "{report}");
}
