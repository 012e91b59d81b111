//! Whatever happens to nodes, networks and the witness, and in whatever order: every side finds out, and votes add up.

use callboard::library::BuiltInFileReader;
use callboard_sim::chain;
use callboard_sim::choices::Seeded;
use callboard_sim::properties::INVARIANTS;
use callboard_sim::quiescence::Quiescence;
use callboard_sim::run::observe;
use callboard_sim::world::{ResourceState, World};
use callboard_tests::cases::cases;
use callboard_validator::survey::script::asked::RequestedAction;
use callboard_validator::what_if::read_and_validate;
use proptest::prelude::*;
use proptest::sample::select;

const ESTATES: &[(&str, usize)] =
    &[("ag2", 2), ("ag2w", 2), ("ssis-same-role", 2), ("app3", 3), ("m3w", 3), ("m4w", 4), ("m5", 5)];

/// `A` and `B` are nodes.
#[rustfmt::skip]
const STEPS: &[&str] = &[
    "node-power-off A", "node-power-off A lasts=1s", "node-start A", "node-start A how=force-quorum", "node-reboot A", "node-stop A",
    "network-cut A", "network-cut A lasts=1s", "network-cut A lasts=300ms", "network-cut between=A,B",
    "network-cut between=A,B lasts=12s", "network-cut between=A,B how=one-way", "network-heal", "node-hang A lasts=3s",
    "node-hang A lasts=30s", "service-kill ClusSvc node=A", "witness-loss", "witness-loss lasts=2s", "fail Witness",
    "node-hang A", "offline Witness", "disk-path-loss Witness node=A", "disk-corrupt Witness", "set cluster property=dynamic-quorum value=0",
];

const PAUSES_MS: &[u64] = &[0, 400, 1_000, 5_300, 8_000, 10_300, 25_000, 100_000];

fn hold(estate: &str, steps: &[String], seed: u64) {
    let asked: Vec<_> = steps
        .iter()
        .map(|step| RequestedAction { words: step.split(' ').map(str::to_owned).collect(), at: None })
        .collect();
    let chain =
        read_and_validate(&BuiltInFileReader, &format!("shipped:estates/{estate}.toml"), &asked, None)
            .unwrap()
            .chain;
    let case = format!("what-if shipped:{estate} --seed {seed} {}", steps.join(" then "));
    let mut scenario = chain.scenario.clone();
    let played = chain::simulate(&chain, &mut Seeded::new(seed)).unwrap();
    assert!(played.rest < Quiescence::UnderWay, "it never becomes stable: {case}");
    scenario.horizon = played.run.last.now;
    observe(&scenario, &mut Seeded::new(seed), |world: &World| {
        for property in INVARIANTS {
            assert!(
                (property.violations)(scenario.estate_version(world.estate), world).is_empty(),
                "{}: {case}",
                property.name
            );
        }
    });
    let (world, cluster) = (&played.run.last, &scenario.estate_version(played.run.last.estate).cluster);
    // A machine that stands still to the end finds out nothing.
    if steps.iter().any(|step| step.starts_with("node-hang") && !step.contains("lasts")) {
        return;
    }
    assert!(world.view == world.working_members(), "a lost member is never missed: {case}");
    assert!(
        world.view.iter().all(|node| world.links.reachable_nodes(cluster, node, world.view) == world.view),
        "a split is never noticed: {case}"
    );
    assert!(
        world.others.iter().all(|side| side.forced || side.unaware),
        "the losing side never stops: {case}"
    );
    let has_failed = cluster
        .witness
        .is_some_and(|witness| world.resources[witness.resource].state == ResourceState::Failed);
    assert!(
        !(has_failed
            && world.votes.witness
            && cluster.dynamic_quorum
            && !world.forced
            && !world.view.is_empty()),
        "a failed witness votes: {case}"
    );
}

#[test]
fn every_side_finds_out_and_votes_add_up() {
    let steps = proptest::collection::vec((select(STEPS), 0..60_usize, 0..60_usize, select(PAUSES_MS)), 1..7);
    proptest!(cases(1500), |((estate, nodes) in select(ESTATES), steps in steps, seed in 0..9_u64)| {
        let mut at = 0;
        let step = |(words, a, b, pause): (&str, usize, usize, u64)| {
            at += pause;
            let [a, b] = [a, a + 1 + b % (nodes - 1)].map(|node| format!("N{}", node % nodes + 1));
            let has_witness = estate.ends_with('w') || estate == "ssis-same-role";
            let words = if words.contains("Witness") && !has_witness { "node-start A" } else { words };
            format!("{} at={at}ms", words.replace('A', &a).replace('B', &b))
        };
        hold(estate, &steps.into_iter().map(step).collect::<Vec<_>>(), seed);
    });
}

#[test]
fn the_last_member_leaves_the_cluster_to_a_forced_node_that_it_has_not_missed_yet() {
    let steps = [
        "network-cut between=N1,N2",
        "service-kill ClusSvc node=N2",
        "node-reboot N1",
        "node-start N2 how=force-quorum",
    ];
    hold("ag2", &steps.map(|step| format!("{step} at=0ms")), 0);
}

#[test]
fn a_witness_that_is_kept_offline_before_it_started_has_no_vote() {
    let steps = ["node-hang N1 at=0s", "fail Witness at=0s", "fail Witness at=25s", "offline Witness at=26s"];
    hold("ssis-same-role", &steps.map(str::to_owned), 0);
}

#[test]
fn a_witness_whose_failure_stopped_the_cluster_starts_when_it_forms_again() {
    let asked = "what-if shipped:k2 node-hang N1 at=0s then fail Witness at=0s then fail Witness at=25s --format json";
    let said = callboard_tests::callboard(&asked.split(' ').collect::<Vec<_>>());
    let result: serde_json::Value = serde_json::from_str(&said.out).expect("it is JSON");
    assert_eq!(result["run"]["final"]["resources"]["Witness"]["state"], "Online");
}

#[test]
fn static_votes_that_had_to_wait_for_a_node_are_counted() {
    let steps = [
        "network-cut between=N1,N2 at=0s",
        "offline Witness at=25s",
        "node-hang N3 lasts=3s at=25s",
        "set cluster property=dynamic-quorum value=0 at=25s",
    ];
    hold("m3w", &steps.map(str::to_owned), 0);
}

#[test]
fn a_forced_node_takes_over_from_members_that_are_frozen() {
    let cases = [
        ("m3", "node-hang N1 at=0s then node-power-off N3 at=0s", "Down"),
        ("m3", "node-hang N1 lasts=5min at=0s then node-power-off N3 at=0s", "Up"),
        ("m3", "node-hang N1 lasts=5min at=0s then node-hang N3 lasts=5min at=0s", "Up"),
        ("m5", "node-hang N1 at=0s then node-hang N3 at=0s then node-hang N4 at=0s", "Down"),
    ];
    for (estate, faults, first_node) in cases {
        let steps = format!("{faults} then node-start N2 how=force-quorum at=60s");
        hold(estate, &Vec::from_iter(steps.split(" then ").map(str::to_owned)), 0);
        let asked = format!("what-if shipped:{estate} {steps} --format json");
        let said = callboard_tests::callboard(&asked.split(' ').collect::<Vec<_>>());
        let result: serde_json::Value = serde_json::from_str(&said.out).expect("it is JSON");
        let end = &result["run"]["final"];
        assert_eq!(end["resources"]["App"]["state"], "Online", "{asked}");
        assert_ne!(end["groups"]["G"]["owner"].as_str().expect("it has one"), "N1", "{asked}");
        assert_eq!(end["nodes"]["N1"]["state"], first_node, "{asked}");
    }
}
