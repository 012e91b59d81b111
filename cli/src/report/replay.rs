//! The report's timeline of one simulated failure: a row of states over time for each node, role and witness,
//! and a list of events.

use std::collections::BTreeSet;

use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::choices::{Nominal, Seeded};
use callboard_sim::impact::{self, RoleImpact};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet};
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::record::RecordKind;
use callboard_sim::run::{self, SplitBrainPeriod};
use callboard_sim::verdict::Assessment;
use callboard_sim::world::World;
use callboard_text::phrases::{display_duration, join_list, quoted_name, to_sentence};
use schemars::JsonSchema;
use serde::Serialize;

use super::axis::{AXIS_WIDTH, TimeAxisV1};
use super::drawing::drawn_replicas;
use super::lanes::{LabeledState, TimelineLane, TimelineLaneObject, UserVisibleState};
use super::replica_states::{ReplicaChangeV1, ReplicaTrack};
use crate::answer::phrases::actions;
use crate::answer::phrases::wording::format_node;
use crate::answer::simulation::timeline;
use crate::answer::{Answer, FinishedAnswer, Unknown};
use crate::json::answer::AnswerV1;
use crate::json::parts::LabelV1;

const MAX_NODES_IN_TIMELINE: usize = 6;
const MAX_ROLES_IN_TIMELINE: usize = 8;
const MAX_LISTED_EVENTS: usize = 60;

/// The inputs and results of one `what-if` simulation.
pub(super) struct WhatIfSimulation<'a> {
    /// The sequence of actions that was simulated.
    pub(super) action_sequence: &'a WhatIfSequence,
    pub(super) outcome: &'a WhatIfSequenceOutcome,
    pub(super) assessment: &'a Assessment,
    pub(super) seed: Option<u64>,
}

/// The timeline of one `what-if` simulation.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "ReplayV1")]
pub(super) struct FailureTimelineV1 {
    /// The short answer that `callboard what-if` gives for the same fault.
    #[schemars(with = "AnswerV1")]
    pub(super) answer: FinishedAnswer,
    /// The typed form of `answer.unknown`.
    #[serde(skip)]
    pub(super) unknown: Vec<Unknown>,
    /// The worst result in the answer, as a sentence.
    #[serde(skip)]
    pub(super) worst_result: Option<String>,
    /// A sentence that divides the outage of a role into its phases, such as detection and restart.
    phases: Option<String>,
    axis: TimeAxisV1,
    lanes: Vec<TimelineLaneV1>,
    /// The states of the drawn replicas that change.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    replicas: Vec<ReplicaChangeV1>,
    /// The periods in which a second node runs a role that has a lane.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    second_owners: Vec<SecondOwnerV1>,
    events: Vec<TimelineEventV1>,
    /// The number of interrupted roles that have no lane in the timeline.
    more_roles: usize,
    /// The number of later events that the timeline does not list.
    more_events: usize,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "LaneV1")]
struct TimelineLaneV1 {
    /// The kind of object that the lane shows: `node`, `witness` or `role`.
    kind: &'static str,
    name: String,
    segments: Vec<TimelineSegmentV1>,
}

/// A period in a timeline lane during which the state does not change.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "SegmentV1")]
struct TimelineSegmentV1 {
    /// The start of the period in milliseconds; null for the state before the first step.
    from_ms: Option<u64>,
    /// The start of the period on the time axis, in thousandths of the axis width.
    position: u64,
    /// The length of the period on the time axis, in thousandths of the axis width.
    width: u64,
    status: LabeledState,
}

/// A period in which a removed node keeps running a role that the cluster has given to another node.
#[derive(Serialize, JsonSchema)]
struct SecondOwnerV1 {
    role: String,
    node: String,
    from_ms: u64,
    /// The end of the period; null if it lasts to the end of the run.
    to_ms: Option<u64>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "EventV1")]
struct TimelineEventV1 {
    at_ms: u64,
    text: String,
}

impl FailureTimelineV1 {
    pub(super) fn from_run(run: &WhatIfSimulation<'_>, answer: Answer) -> FailureTimelineV1 {
        let estate = run.final_estate();
        let interrupted = run.affected_roles();
        let roles = &interrupted[..interrupted.len().min(MAX_ROLES_IN_TIMELINE)];
        let nodes = run.choose_timeline_nodes(roles);
        let (lanes, replicas) = run.record_states(nodes, roles);
        let mut overlaps = answer.overlaps.clone();
        overlaps.retain(|overlap| roles.iter().any(|hit| hit.role == overlap.role));
        let mut events = run.collect_events(nodes, roles, &lanes, &overlaps);
        let more_events = events.split_off(events.len().min(MAX_LISTED_EVENTS)).len();

        let changes = lanes.iter().flat_map(|lane| &lane.state_changes).map(|(at, _)| *at);
        let mut times = BTreeSet::from_iter(changes.chain(events.iter().map(|(at, _)| *at)));
        // The replay must not end before the last replica has settled.
        let settled = replicas.iter().filter_map(ReplicaTrack::last_change).max();
        times.extend(settled.max(times.last().copied()));
        let axis = TimeAxisV1::from_times(&times);

        FailureTimelineV1 {
            unknown: answer.unknown.clone(),
            worst_result: answer.first_sentence(&[LabelV1::Problem, LabelV1::Caution, LabelV1::Data]),
            answer: answer.finish(),
            phases: lanes.iter().find_map(|lane| describe_outage_phases(estate, lane)),
            lanes: lanes.iter().map(|lane| TimelineLaneV1::from_lane(estate, lane, &axis)).collect(),
            replicas: replicas.iter().flat_map(|track| track.to_json(estate)).collect(),
            second_owners: overlaps
                .iter()
                .map(|overlap| SecondOwnerV1 {
                    role: estate.groups[overlap.role].name.clone(),
                    node: estate.cluster.nodes[overlap.node].name.clone(),
                    from_ms: overlap.from.0,
                    to_ms: overlap.to.map(|to| to.0),
                })
                .collect(),
            events: events
                .into_iter()
                .map(|(at, text)| TimelineEventV1 { at_ms: at.0, text: to_sentence(&text) })
                .collect(),
            axis,
            more_roles: interrupted.len() - roles.len(),
            more_events,
        }
    }

    /// Returns true if the cluster shows the role as Online at the end of the timeline, although it does not
    /// answer.
    pub(super) fn role_ends_unresponsive(&self, role: &str) -> bool {
        let lane = self.lanes.iter().find(|lane| lane.kind == "role" && lane.name == role);
        lane.and_then(|lane| lane.segments.last())
            .is_some_and(|last| last.status.state == UserVisibleState::Unresponsive)
    }
}

impl TimelineLaneV1 {
    fn from_lane(estate: &Estate, lane: &TimelineLane, axis: &TimeAxisV1) -> TimelineLaneV1 {
        let (kind, name) = match lane.tracked_object {
            TimelineLaneObject::Node(node) => ("node", estate.cluster.nodes[node].name.clone()),
            TimelineLaneObject::Witness => ("witness", "Witness".to_owned()),
            TimelineLaneObject::Role(role, _) => ("role", estate.groups[role].name.clone()),
        };
        let changes =
            lane.state_changes.iter().map(|(at, status)| (Some(at.0), axis.position_at(*at), status));
        let ends = changes.clone().map(|(_, position, _)| position).chain([AXIS_WIDTH]);
        let segments = [(None, 0, &lane.initial_status)].into_iter().chain(changes).zip(ends).map(
            |((from_ms, position, status), end)| TimelineSegmentV1 {
                from_ms,
                position,
                width: end - position,
                status: status.clone(),
            },
        );
        TimelineLaneV1 { kind, name, segments: segments.collect() }
    }
}

impl WhatIfSimulation<'_> {
    fn final_estate(&self) -> &Estate {
        self.action_sequence.scenario.estate_version(self.outcome.run.last.estate)
    }

    /// Returns the interrupted roles, and those that stop working although they stay Online.
    fn affected_roles(&self) -> Vec<RoleImpact> {
        let effects = &self.assessment.effects;
        let mut roles = effects.interrupted_roles.clone();
        for group in effects.availability_group_effects.groups_not_working() {
            let role = self.final_estate().resources[group].group;
            if roles.iter().all(|hit| hit.role != role) {
                roles.push(RoleImpact {
                    role,
                    resources: vec![group],
                    is_whole: true,
                    offline: Some(Millis::ZERO),
                    outages: 0,
                    redo: Millis::ZERO,
                });
            }
        }
        roles
    }

    /// Chooses the nodes that get a timeline lane: the owners of the interrupted roles first, then nodes
    /// whose state changes, then the others.
    fn choose_timeline_nodes(&self, roles: &[RoleImpact]) -> NodeSet {
        let (before, run) = (&self.outcome.before, &self.outcome.run);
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
            .chain(self.final_estate().cluster.nodes.ids())
            .filter(is_new)
            .take(MAX_NODES_IN_TIMELINE)
            .collect()
    }

    /// Repeats the simulation to record the state of each node, role and drawn replica after every step, which
    /// the trace does not hold.
    fn record_states(&self, nodes: NodeSet, roles: &[RoleImpact]) -> (Vec<TimelineLane>, Vec<ReplicaTrack>) {
        let (estate, before) = (self.final_estate(), &self.outcome.before);
        let role_subject = |hit: &RoleImpact| {
            let mut used = impact::services(estate, hit.role);
            used.retain(|resource| before.serving(estate, *resource) && !hit.resources.contains(resource));
            used.extend(&hit.resources);
            TimelineLaneObject::Role(hit.role, used)
        };
        let witness = estate.cluster.witness.map(|_| TimelineLaneObject::Witness);
        let subjects =
            nodes.iter().map(TimelineLaneObject::Node).chain(witness).chain(roles.iter().map(role_subject));
        let mut lanes: Vec<TimelineLane> =
            subjects.map(|subject| TimelineLane::new(subject, estate, before)).collect();
        let first_estate = self.action_sequence.scenario.estate_version(before.estate);
        let drawn = drawn_replicas(first_estate, before).into_iter();
        let mut replicas = Vec::from_iter(drawn.filter_map(|id| ReplicaTrack::new(first_estate, before, id)));

        let script = self.action_sequence.script(&self.outcome.starts);
        let start = script.first().map_or(SimTime::START, |step| step.at);
        let scenario =
            Scenario { script, horizon: self.outcome.run.last.now, ..self.action_sequence.scenario.clone() };
        let observe = |world: &World| {
            if world.now >= start {
                let estate = scenario.estate_version(world.estate);
                lanes.iter_mut().for_each(|lane| lane.record_status(estate, world));
                replicas.iter_mut().for_each(|track| track.record(estate, world));
            }
        };
        match self.seed {
            None => run::observe(&scenario, &mut Nominal, observe),
            Some(seed) => run::observe(&scenario, &mut Seeded::new(seed), observe),
        };
        lanes.retain(|lane| {
            !matches!(lane.tracked_object, TimelineLaneObject::Witness) || !lane.state_changes.is_empty()
        });
        (lanes, replicas)
    }

    /// Lists the events of a simulated failure in order: the injected faults and commands, the cluster's
    /// reactions, and the moments from which the cluster shows a broken role as Online.
    fn collect_events(
        &self,
        nodes: NodeSet,
        roles: &[RoleImpact],
        lanes: &[TimelineLane],
        overlaps: &[SplitBrainPeriod],
    ) -> Vec<(SimTime, String)> {
        let estate = self.final_estate();
        let script = self.action_sequence.script(&self.outcome.starts);
        let steps = script.iter().map(|step| (step.at, actions::describe_action(estate, &step.action)));
        let records =
            self.outcome.run.trace.iter().filter(|record| record.node.is_none_or(|on| nodes.contains(on)));
        let recorded = records.filter_map(|record| {
            Some((record.at, timeline::describe_timeline_event(estate, roles, record)?))
        });
        let mut events: Vec<_> = steps.chain(recorded).collect();
        for lane in lanes {
            let TimelineLaneObject::Role(role, _) = lane.tracked_object else { continue };
            let role = quoted_name(&estate.groups[role].name);
            events.extend(lane.state_changes.iter().filter_map(|(at, status)| match status.state {
                UserVisibleState::Unresponsive => {
                    Some((*at, format!("role {role} stops answering; the cluster has not noticed yet")))
                }
                UserVisibleState::Wrong => {
                    Some((*at, format!("role {role} is shown as Online, but has the wrong configuration")))
                }
                UserVisibleState::NotWorking => {
                    Some((*at, format!("role {role} is shown as Online, but is not working")))
                }
                UserVisibleState::Online
                | UserVisibleState::Starting
                | UserVisibleState::Offline
                | UserVisibleState::Unknown => None,
            }));
        }
        for overlap in overlaps {
            let node = format_node(estate, overlap.node);
            let role = quoted_name(&estate.groups[overlap.role].name);
            events.push((overlap.from, format!("split brain: {node} still runs role {role}")));
            events.extend(
                overlap.to.map(|to| (to, format!("split brain ends: {node} stops running role {role}"))),
            );
        }
        events.sort_by_key(|(at, _)| *at);
        events.dedup();
        timeline::add_lasting_outages(&mut events, estate, &self.assessment.effects, roles);
        events
    }
}

/// Describes how a role's outage divides into detection, waiting and starting. Returns `None` if the role
/// does not come back, or if the outage has only one phase.
fn describe_outage_phases(estate: &Estate, lane: &TimelineLane) -> Option<String> {
    let TimelineLaneObject::Role(role, _) = lane.tracked_object else { return None };
    if !matches!(
        lane.last_status().state,
        UserVisibleState::Online | UserVisibleState::Wrong | UserVisibleState::NotWorking
    ) {
        return None;
    }
    let time_in = |state: UserVisibleState| {
        let spans = lane.state_changes.windows(2).filter(|pair| pair[0].1.state == state);
        Millis(spans.map(|pair| pair[1].0.since(pair[0].0).0).sum())
    };
    let all = [
        (UserVisibleState::Unresponsive, "until the cluster notices"),
        (UserVisibleState::Offline, "to stop and wait"),
        (UserVisibleState::Starting, "to start"),
    ];
    let parts: Vec<String> = all
        .into_iter()
        .map(|(state, purpose)| (time_in(state), purpose))
        .filter(|(time, _)| *time > Millis::ZERO)
        .map(|(time, purpose)| format!("{} {purpose}", display_duration(time)))
        .collect();
    (parts.len() > 1).then(|| {
        format!("The outage of {}: {}.", quoted_name(&estate.groups[role].name), join_list(parts, "and"))
    })
}
