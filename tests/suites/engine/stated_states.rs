//! A state that an estate states has the same votes and consequences as the same state reached in a run.

use std::ops::RangeInclusive;

use callboard_sim::choices::{ChoicePoint, Choices, Nominal};
use callboard_sim::history::record::RecordKind;
use callboard_sim::model::ids::{Id, NodeSet};
use callboard_sim::model::time::Millis;
use callboard_sim::world::{ResourceState, World};
use callboard_tests::cases::cases;
use callboard_tests::small_clusters::{RELEASES, SmallCluster, WITNESSES, what_if};
use proptest::prelude::*;
use proptest::sample::select;

/// `A` is a node.
#[rustfmt::skip]
const NEXT_STEPS: &[&str] = &[
    "node-power-off A", "node-power-off A", "node-stop A how=shutdown", "node-stop A", "node-reboot A", "network-cut A", "node-start A",
    "service-kill ClusSvc node=A", "resume A", "witness-loss", "witness-return", "move Role", "online Role", "fail IP",
];

/// Takes the first or the last option of every choice, so that two runs toss their coins alike.
#[derive(Clone, Copy)]
struct Always {
    last: bool,
}

impl Choices for Always {
    fn pick(&mut self, _: ChoicePoint, weights: &[u32]) -> usize {
        if self.last { weights.len() - 1 } else { 0 }
    }

    fn duration(&mut self, _: ChoicePoint, nominal: Millis, _: RangeInclusive<Millis>) -> Millis {
        nominal
    }
}

/// What can be seen of a cluster. Which of the nodes that are down keeps a vote cannot be stated, so they are only counted.
#[derive(Debug, PartialEq)]
struct Status {
    members: NodeSet,
    voting_members: NodeSet,
    votes: Option<(u32, bool)>,
    resources: Vec<ResourceState>,
    owners: Vec<usize>,
}

fn status(world: &World) -> Status {
    let runs = !world.view.is_empty();
    Status {
        members: world.view,
        voting_members: world.votes.nodes.intersection(world.view),
        votes: runs.then(|| (world.votes.total(), world.votes.witness)),
        resources: world.resources.iter().map(|resource| resource.state).collect(),
        owners: world.groups.iter().map(|group| group.owner.index()).filter(|_| runs).collect(),
    }
}

#[test(thorough)]
fn a_stated_state_equals_the_reached_one() {
    let nodes = proptest::collection::vec(select(&["Up", "Up", "Down", "Down", "Paused"][..]), 2..=5);
    let cluster = (select(RELEASES), any::<bool>(), select(WITNESSES), nodes);
    let witness_state = select(&["Online", "Failed", "Offline"][..]);
    let next = (select(NEXT_STEPS), 0..60_usize);
    proptest!(cases(500), |((release, dynamic, witness, nodes) in cluster, witness_state in witness_state,
                            has_failed: bool, (next, node) in next, last: bool)| {
        let mut cluster = SmallCluster::new(release, dynamic, witness, nodes.len());
        cluster.app_keys = ", restart-action = 1, restart-threshold = 0".to_owned();
        let witness_state = if witness.is_empty() { "Online" } else { witness_state };
        let mut steps = Vec::new();
        steps.extend((witness_state == "Failed").then(|| "witness-loss".to_owned()));
        steps.extend((witness_state == "Offline").then(|| "offline Witness".to_owned()));
        for (state, verb, how) in [("Down", "node-stop", " how=shutdown"), ("Paused", "pause", "")] {
            steps.extend((1..).zip(&nodes).filter(|(_, of)| **of == state).map(|(node, _)| format!("{verb} N{node}{how}")));
        }
        steps.extend(has_failed.then(|| "fail App".to_owned()));
        steps.push(next.replace('A', &format!("N{}", node % nodes.len() + 1)));
        let healthy = cluster.estate();
        let before_last = [&steps[..steps.len() - 1], &["clock time-of-day=00:00".to_owned()]].concat();
        let (chain, reached) = what_if(&healthy, &before_last, &mut Always { last });
        let (estate, reached) = (&chain.scenario.estate, reached.run.last);
        if reached.view.is_empty() {
            return Ok(());
        }

        cluster.nodes = nodes;
        cluster.owners = [0, 1].map(|group| reached.groups[Id::from_index(group)].owner.index());
        if let Some(witness) = estate.cluster.witness {
            cluster.witness_keys = format!(", state = '{}'", reached.resources[witness.resource].state.name());
        }
        if has_failed {
            cluster.app_keys += ", state = 'Failed'";
        }
        let (_, stated) = what_if(&cluster.estate(), &steps[steps.len() - 1..], &mut Always { last });
        prop_assert_eq!(status(&stated.before), status(&reached), "before: {:?}\n{}", steps, cluster.estate());
        // A witness that failed with its host and waits for its retry cannot be told from one that is still lost.
        if stated.before.witness_is_lost() == reached.witness_is_lost() {
            let (_, continued) = what_if(&healthy, &steps, &mut Always { last });
            prop_assert_eq!(status(&stated.run.last), status(&continued.run.last), "after: {:?}\n{}", steps, cluster.estate());
        }
    });
}

#[test]
fn the_last_node_of_four_needs_its_witness() {
    for witness in &WITNESSES[1..4] {
        let mut cluster = SmallCluster::new("2022", true, witness, 4);
        cluster.nodes[1..].fill("Down");
        let (_, outcome) = what_if(&cluster.estate(), &["witness-loss"], &mut Nominal);
        assert_eq!((outcome.before.votes.total(), outcome.before.votes.witness), (3, true), "{witness}");
        assert!(outcome.run.last.view.is_empty(), "{witness}");
    }
}

#[test(thorough)]
fn a_witness_that_is_not_online_has_no_vote_whatever_its_persistent_state() {
    for (witness, state) in
        WITNESSES[1..4].iter().flat_map(|witness| [(witness, "Failed"), (witness, "Offline")])
    {
        // Dynamic quorum leaves one vote, that of N2 here. Without it, one node has one of three.
        for (dynamic, lost) in [(true, "N2"), (false, "N1"), (false, "N2")] {
            let mut cluster = SmallCluster::new("2022", dynamic, witness, 2);
            cluster.witness_keys = format!(", state = '{state}', persistent-state = 1");
            let (_, outcome) = what_if(&cluster.estate(), &[format!("node-power-off {lost}")], &mut Nominal);
            let stops =
                |what: &RecordKind| matches!(what, RecordKind::QuorumLost { cluster_stops: true, .. });
            assert!(
                outcome.run.trace.iter().any(|record| stops(&record.what)),
                "{lost}\n{}",
                cluster.estate()
            );
            assert!(state == "Offline" || outcome.run.last.view.is_empty(), "{lost}\n{}", cluster.estate());
        }
    }
}

#[test]
fn a_failed_resource_is_retried_after_its_retry_period() {
    let mut cluster = SmallCluster::new("2022", true, "", 3);
    cluster.app_keys = ", state = 'Failed'".to_owned();
    for (at, state) in [("9min", ResourceState::Failed), ("11min", ResourceState::Online)] {
        let (_, outcome) = what_if(&cluster.estate(), &[format!("pause N3 at={at}")], &mut Nominal);
        assert_eq!(outcome.run.last.resources[Id::from_index(0)].state, state, "{at}");
    }
}
