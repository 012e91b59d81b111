//! One simulated run as lanes on a time axis and as a list of events.

use std::collections::BTreeSet;

use callboard_sim::chain::{Chain, ChainOutcome};
use callboard_sim::choices::{Nominal, Seeded};
use callboard_sim::impact::{self, RoleImpact};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet};
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::record::RecordKind;
use callboard_sim::run;
use callboard_sim::verdict::Assessment;
use callboard_sim::world::World;
use schemars::JsonSchema;
use serde::Serialize;

use super::axis::{AxisV1, WIDTH};
use super::lanes::{Lane, State, Status, Subject};
use crate::answer::{actions, timeline};
use crate::json::answer::AnswerV1;
use crate::text::phrases::{duration, list, name, sentence};

const MAX_NODE_LANES: usize = 6;
const MAX_ROLE_LANES: usize = 8;
const MAX_EVENTS: usize = 60;

/// A what-if with its result.
pub(super) struct SimulatedRun<'a> {
    pub(super) chain: &'a Chain,
    pub(super) played: &'a ChainOutcome,
    pub(super) assessment: &'a Assessment,
    pub(super) seed: Option<u64>,
}

/// The timeline of one what-if.
#[derive(Serialize, JsonSchema)]
pub(super) struct ReplayV1 {
    /// The answer of `what-if` to the same question.
    pub(super) answer: AnswerV1,
    /// A sentence that divides the longest outage into its phases.
    phases: Option<String>,
    axis: AxisV1,
    lanes: Vec<LaneV1>,
    events: Vec<EventV1>,
    /// The number of interrupted roles that have no lane.
    more_roles: usize,
    /// The number of later events that are not listed.
    more_events: usize,
}

#[derive(Serialize, JsonSchema)]
struct LaneV1 {
    /// `node`, `witness` or `role`.
    kind: &'static str,
    name: String,
    segments: Vec<SegmentV1>,
}

/// A time in which the status does not change.
#[derive(Serialize, JsonSchema)]
struct SegmentV1 {
    /// Null for the status before the first step.
    from_ms: Option<u64>,
    /// Its start and its length on the axis, in thousandths of the width.
    position: u64,
    width: u64,
    status: Status,
}

#[derive(Serialize, JsonSchema)]
struct EventV1 {
    at_ms: u64,
    text: String,
}

impl ReplayV1 {
    pub(super) fn of(run: &SimulatedRun<'_>, answer: AnswerV1) -> ReplayV1 {
        let estate = run.estate();
        let interrupted = &run.assessment.effects.roles;
        let roles = &interrupted[..interrupted.len().min(MAX_ROLE_LANES)];
        let nodes = run.involved_nodes(roles);
        let lanes = run.lanes(nodes, roles);
        let mut events = run.events(nodes, roles, &lanes);
        let more_events = events.split_off(events.len().min(MAX_EVENTS)).len();
        let changes = lanes.iter().flat_map(|lane| &lane.changes).map(|(at, _)| *at);
        let axis = AxisV1::of(&changes.chain(events.iter().map(|(at, _)| *at)).collect::<BTreeSet<_>>());
        ReplayV1 {
            answer,
            phases: lanes.iter().find_map(|lane| phases(estate, lane)),
            lanes: lanes.iter().map(|lane| LaneV1::of(estate, lane, &axis)).collect(),
            events: events
                .into_iter()
                .map(|(at, text)| EventV1 { at_ms: at.0, text: sentence(&text) })
                .collect(),
            axis,
            more_roles: interrupted.len() - roles.len(),
            more_events,
        }
    }

    /// Whether the cluster shows a role as Online at the end, although it does not answer.
    pub(super) fn ends_unresponsive(&self, role: &str) -> bool {
        let lane = self.lanes.iter().find(|lane| lane.kind == "role" && lane.name == role);
        lane.and_then(|lane| lane.segments.last())
            .is_some_and(|last| last.status.state == State::Unresponsive)
    }
}

impl LaneV1 {
    fn of(estate: &Estate, lane: &Lane, axis: &AxisV1) -> LaneV1 {
        let (kind, name) = match lane.subject {
            Subject::Node(node) => ("node", estate.cluster.nodes[node].name.clone()),
            Subject::Witness => ("witness", "Witness".to_owned()),
            Subject::Role(role, _) => ("role", estate.groups[role].name.clone()),
        };
        let changes = lane.changes.iter().map(|(at, status)| (Some(at.0), axis.position(*at), status));
        let ends = changes.clone().map(|(_, position, _)| position).chain([WIDTH]);
        let segments = [(None, 0, &lane.initial)].into_iter().chain(changes).zip(ends).map(
            |((from_ms, position, status), end)| SegmentV1 {
                from_ms,
                position,
                width: end - position,
                status: status.clone(),
            },
        );
        LaneV1 { kind, name, segments: segments.collect() }
    }
}

impl SimulatedRun<'_> {
    fn estate(&self) -> &Estate {
        self.chain.scenario.in_force(self.played.run.last.estate)
    }

    /// Chooses the nodes that get a lane: the owners of the roles first, then those that change their state.
    fn involved_nodes(&self, roles: &[RoleImpact]) -> NodeSet {
        let (before, run) = (&self.played.before, &self.played.run);
        let owners =
            roles.iter().flat_map(|hit| [before.groups[hit.role].owner, run.last.groups[hit.role].owner]);
        let changed = run.trace.iter().filter_map(|record| match record.what {
            RecordKind::NodeStateChanged { node, .. } => Some(node),
            _ => None,
        });
        let mut chosen = NodeSet::EMPTY;
        let is_new = |node: &NodeId| {
            let is_new = !chosen.contains(*node);
            chosen.insert(*node);
            is_new
        };
        owners
            .chain(changed)
            .chain(self.estate().cluster.nodes.ids())
            .filter(is_new)
            .take(MAX_NODE_LANES)
            .collect()
    }

    /// Simulates the run again and records every state, which its trace does not hold.
    fn lanes(&self, nodes: NodeSet, roles: &[RoleImpact]) -> Vec<Lane> {
        let (estate, before) = (self.estate(), &self.played.before);
        let of_role = |hit: &RoleImpact| {
            let mut used = impact::services(estate, hit.role);
            used.retain(|one| before.serving(estate, *one) && !hit.resources.contains(one));
            used.extend(&hit.resources);
            Subject::Role(hit.role, used)
        };
        let witness = estate.cluster.witness.map(|_| Subject::Witness);
        let subjects = nodes.iter().map(Subject::Node).chain(witness).chain(roles.iter().map(of_role));
        let mut lanes: Vec<Lane> = subjects.map(|subject| Lane::new(subject, estate, before)).collect();
        let script = self.chain.script(&self.played.starts);
        let start = script.first().map_or(SimTime::START, |step| step.at);
        let scenario = Scenario { script, horizon: self.played.run.last.now, ..self.chain.scenario.clone() };
        let observe = |world: &World| {
            for lane in lanes.iter_mut().filter(|_| world.now >= start) {
                lane.observe(scenario.in_force(world.estate), world);
            }
        };
        match self.seed {
            None => run::observe(&scenario, &mut Nominal, observe),
            Some(seed) => run::observe(&scenario, &mut Seeded::new(seed), observe),
        };
        lanes.retain(|lane| !matches!(lane.subject, Subject::Witness) || !lane.changes.is_empty());
        lanes
    }

    /// Lists the steps, the timeline of `what-if`, and the moments from which the cluster shows a role wrongly.
    fn events(&self, nodes: NodeSet, roles: &[RoleImpact], lanes: &[Lane]) -> Vec<(SimTime, String)> {
        let estate = self.estate();
        let script = self.chain.script(&self.played.starts);
        let steps = script.iter().map(|step| (step.at, actions::describe_action(estate, &step.action)));
        let records =
            self.played.run.trace.iter().filter(|record| record.node.is_none_or(|on| nodes.contains(on)));
        let recorded =
            records.filter_map(|record| Some((record.at, timeline::event(estate, roles, record)?)));
        let mut events: Vec<_> = steps.chain(recorded).collect();
        for lane in lanes {
            let Subject::Role(role, _) = lane.subject else { continue };
            let role = name(&estate.groups[role].name);
            events.extend(lane.changes.iter().filter_map(|(at, status)| match status.state {
                State::Unresponsive => {
                    Some((*at, format!("role {role} stops answering; the cluster has not noticed yet")))
                }
                State::Wrong => {
                    Some((*at, format!("role {role} is shown as Online, but has the wrong configuration")))
                }
                _ => None,
            }));
        }
        events.sort_by_key(|(at, _)| *at);
        events.dedup();
        events
    }
}

/// Divides the outage of a role that comes back; `None` if it has only one phase.
fn phases(estate: &Estate, lane: &Lane) -> Option<String> {
    let Subject::Role(role, _) = lane.subject else { return None };
    if !matches!(lane.last().state, State::Online | State::Wrong) {
        return None;
    }
    let time_in = |state: State| {
        let spans = lane.changes.windows(2).filter(|pair| pair[0].1.state == state);
        Millis(spans.map(|pair| pair[1].0.since(pair[0].0).0).sum())
    };
    let all = [
        (State::Unresponsive, "until the cluster notices"),
        (State::Offline, "to stop and wait"),
        (State::Starting, "to start"),
    ];
    let parts: Vec<String> = all
        .into_iter()
        .map(|(state, purpose)| (time_in(state), purpose))
        .filter(|(time, _)| *time > Millis::ZERO)
        .map(|(time, purpose)| format!("{} {purpose}", duration(time)))
        .collect();
    (parts.len() > 1)
        .then(|| format!("The outage of {}: {}.", name(&estate.groups[role].name), list(parts, "and")))
}
