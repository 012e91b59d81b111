//! The nodes, replicas and witness that a run leaves away, although the question did not ask for that.

use super::effects::RunEffects;
use super::failures::CommandFailure;
use super::missing_evidence::MissingEvidence;
use super::orders::CommandFailureCause;
use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::why::{StateReason, reasons_for_state};
use crate::engine::due;
use crate::model::availability_group::ReplicaInstance;
use crate::model::estate::Estate;
use crate::model::expectation::Subject;
use crate::model::ids::{NodeId, NodeSet, ReplicaId};
use crate::model::object::Object;
use crate::model::service::StartType;
use crate::model::time::SimTime;
use crate::model::verb::Action;
use crate::world::event::Event;
use crate::world::reason::Reason;
use crate::world::{Machine, World};

/// A part of a running cluster that is away at the end of a run, with the reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Absence {
    /// These nodes run, but cannot reach all members.
    Partitioned(NodeSet),
    /// This node runs, and is no member for another reason.
    Node(NodeId, StateReason),
    /// This secondary gets no data, although its node is a member.
    Replica(ReplicaId, ReplicaAbsence),
    /// The witness can't come online.
    Witness(StateReason),
    /// The witness would work, but has no vote until the cluster retries it at this time.
    WitnessUntilRetry(SimTime),
}

/// The reason why a secondary replica gets no data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReplicaAbsence {
    /// Its instance, which has this startup type, does not run.
    Stopped(StartType),
    /// Its instance does not respond.
    Hung,
    /// Its node has no connection to the primary's.
    Unreachable,
    /// Its instance has an older release than the primary.
    Older,
    /// Its copy of a database has lost its files.
    DatabaseLost,
}

impl Absence {
    /// Lists what `actions` leave away, the nodes first. It omits what they or the `effects` already say.
    pub fn find(
        estate: &Estate,
        actions: &[&Action],
        (before, after): (&World, &World),
        effects: &RunEffects,
    ) -> Vec<Absence> {
        if after.working_members().is_empty()
            || effects.missing_evidence.contains(&MissingEvidence::RunUnfinished)
        {
            return Vec::new();
        }
        let mut away = expected_members(actions, before).difference(after.members_of_any_cluster());
        for command in &effects.failed_commands {
            match (command.failure, &command.cause) {
                (CommandFailure::NodeDoesNotJoin(node), _)
                | (
                    CommandFailure::Refused(_, Object::Node(node)),
                    Some(CommandFailureCause::RecordedInTrace(
                        Reason::ClusterServiceManual | Reason::ClusterServiceDisabled,
                    )),
                ) => away.remove(node),
                _ => {}
            }
        }
        let mut all = nodes(estate, after, away);
        all.extend(AvailabilityGroupView::all(estate, after).flat_map(|view| replicas(view, before)));
        all.extend(witness(estate, before, after));
        all
    }
}

/// Returns the nodes that would be members if only the starts and stops among `actions` counted.
fn expected_members(actions: &[&Action], before: &World) -> NodeSet {
    let mut members = before.working_members();
    for action in actions {
        match **action {
            Action::NodeStart { node, .. } | Action::NodeReboot(node) => members.insert(node),
            Action::NodeStop { node, .. } => members.remove(node),
            _ => {}
        }
    }
    members
}

fn nodes(estate: &Estate, world: &World, away: NodeSet) -> Vec<Absence> {
    let (mut partitioned, mut others) = (NodeSet::EMPTY, Vec::new());
    for node in away.iter() {
        let state = &world.nodes[node];
        // Only an action turns a machine off, freezes it or pulls its cables.
        if state.machine != Machine::On || state.cut_off || world.links.frozen_nodes.contains(node) {
            continue;
        }
        let reaches = |member| world.links.can_communicate(&estate.cluster, node, member);
        if world.working_members().iter().all(reaches) {
            let reason = reasons_for_state(estate, world, Subject::Node(node)).into_iter().next();
            others.extend(reason.map(|reason| Absence::Node(node, reason)));
        } else {
            partitioned.insert(node);
        }
    }
    (!partitioned.is_empty()).then_some(Absence::Partitioned(partitioned)).into_iter().chain(others).collect()
}

fn replicas(view: AvailabilityGroupView<'_>, before: &World) -> Vec<Absence> {
    let earlier = AvailabilityGroupView { world: before, ..view };
    let is_member = |view: AvailabilityGroupView<'_>, replica| {
        view.world.working_members().contains(view.replica_node(replica))
    };
    let absence = |replica: ReplicaId| {
        let reason = match view.estate.replicas[replica].instance {
            ReplicaInstance::StandAlone(service) if !view.is_instance_running(replica) => {
                ReplicaAbsence::Stopped(view.estate.services[service].start_type)
            }
            ReplicaInstance::StandAlone(_) if view.is_instance_hung(replica) => ReplicaAbsence::Hung,
            _ if view.world.replica(replica).has_lost_database => ReplicaAbsence::DatabaseLost,
            _ if view.is_older_than_primary(replica) => ReplicaAbsence::Older,
            _ if view.is_replica_up(replica) && !view.reaches_primary(replica) => ReplicaAbsence::Unreachable,
            // A failover cluster instance that is down is reported as a role.
            _ => return None,
        };
        Some(Absence::Replica(replica, reason))
    };
    view.secondaries()
        .filter(|one| view.has_active_primary() && is_member(view, *one))
        .filter(|one| earlier.is_replica_up(*one) || !is_member(earlier, *one))
        .filter_map(absence)
        .collect()
}

fn witness(estate: &Estate, before: &World, after: &World) -> Option<Absence> {
    let resource = estate.cluster.witness?.resource;
    // Only `witness-loss` clears `witness_reachable`.
    if !before.serving(estate, resource) || after.serving(estate, resource) || !after.witness_reachable {
        return None;
    }
    let damage = (after.resources[resource].faults.corrupt.then_some(Reason::FileSystemCorrupt))
        .or(after.lacks_path(estate, resource).then_some(Reason::DiskMissing));
    if let Some(reason) = damage {
        return Some(Absence::Witness(StateReason { text: reason.to_string(), rules: reason.rules() }));
    }
    let due = due::all(estate, after).into_iter().find(|due| due.event == Event::WitnessRetryDue);
    match due {
        Some(retry) if !after.witness_is_lost() => Some(Absence::WitnessUntilRetry(retry.at)),
        _ => reasons_for_state(estate, after, Subject::Resource(resource))
            .into_iter()
            .next()
            .map(Absence::Witness),
    }
}
