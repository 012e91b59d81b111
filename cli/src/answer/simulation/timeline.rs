//! Builds the short timeline of a run for the answer.

use std::collections::BTreeSet;

use callboard_sim::impact::{Gap, RoleImpact};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet, ResourceId};
use callboard_sim::model::server_object::Cost;
use callboard_sim::model::time::Millis;
use callboard_sim::model::time::SimTime;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::verdict::{Absence, OfflineCause, RunEffects};
use callboard_sim::world::reason::Reason;
use callboard_sim::world::{NodeState, ResourceState};
use callboard_text::phrases::display_duration;

use super::{AssessedRun, events};
use crate::answer::phrases::actions::describe_action;
use crate::answer::phrases::failure_causes::describe_offline_cause;
use crate::answer::phrases::wording::{format_node, format_resource, format_role};

/// Returns the timeline rows: the injected steps, the cluster's reactions, and the state changes of `roles`.
pub(super) fn timeline_rows(assessed: &AssessedRun<'_>, roles: &[RoleImpact]) -> Vec<Vec<String>> {
    let (estate, absences) = (assessed.estate(), assessed.absences());
    let actions = assessed.injected_actions.iter().map(|(at, action)| (*at, describe_action(estate, action)));
    let events = assessed.run.trace.iter().filter_map(|record| {
        let text = describe_timeline_event(estate, roles, record)?;
        Some((record.at, text + reservation(assessed, &absences, record)))
    });
    let mut moments: Vec<(SimTime, String)> =
        actions.chain(events).chain(returns(assessed, roles, &absences)).collect();
    moments.sort_by_key(|(at, _)| *at);
    moments.dedup_by(|later, earlier| later.1 == earlier.1);
    add_lasting_outages(&mut moments, estate, assessed.effects(), roles);
    moments.into_iter().map(|(at, text)| vec![display_duration(Millis(at.0)), text]).collect()
}

/// Ends a sorted timeline with those of `roles` that stay offline, so that their last move does not read as a recovery.
pub(crate) fn add_lasting_outages(
    moments: &mut Vec<(SimTime, String)>,
    estate: &Estate,
    effects: &RunEffects,
    roles: &[RoleImpact],
) {
    let Some(&(end, _)) = moments.last() else { return };
    for lost in
        effects.roles_left_offline.iter().filter(|lost| lost.recovers_at.is_none() && lost.impact.is_whole)
    {
        let role = lost.impact.role;
        if let Some(cause) = &lost.cause
            && !matches!(cause, OfflineCause::OutOfReach(_))
            && roles.iter().any(|hit| hit.role == role)
        {
            let why = describe_offline_cause(estate, role, cause);
            moments.push((end, format!("role {} stays offline: {why}", format_role(estate, role))));
        }
    }
}

/// Returns the words that keep a row from promising more than the sentences do.
fn reservation(assessed: &AssessedRun<'_>, absences: &[Absence], record: &Record) -> &'static str {
    let (estate, wrong) = (assessed.estate(), &assessed.effects().lasting_consequences.wrong_starts);
    let lacks_replica = |node| {
        absences.iter().any(|one| matches!(one, Absence::Replica(replica, _) if estate.replica_nodes(*replica) == NodeSet::of(node)))
    };
    match record.what {
        RecordKind::ResourceStateChanged { resource, to: ResourceState::Online, .. }
            if wrong.get(&resource).is_some_and(|(node, _)| record.node == Some(*node)) =>
        {
            ", with the wrong configuration"
        }
        RecordKind::ResourceStateChanged { resource, to: ResourceState::Online, .. }
            if record.node.is_some_and(|node| lacks_needed_object(estate, resource, node)) =>
        {
            ", but not working"
        }
        RecordKind::NodeStateChanged { node, from: NodeState::Joining, .. } if lacks_replica(node) => {
            ", without its replica"
        }
        _ => "",
    }
}

/// Returns whether a resource is an availability group whose replica on a node lacks a needed login or job.
pub(crate) fn lacks_needed_object(estate: &Estate, resource: ResourceId, node: NodeId) -> bool {
    let replica =
        estate.availability_group(resource).and_then(|group| estate.replica_able_to_run_on(group, node));
    replica.is_some_and(|replica| !Gap::find(estate, replica, Cost::NotWorking).is_empty())
}

/// Returns a row for each return that the other rows would hide: of a failed resource outside `roles`, such
/// as the witness, and of whatever the cluster retries after the run.
fn returns(assessed: &AssessedRun<'_>, roles: &[RoleImpact], absences: &[Absence]) -> Vec<(SimTime, String)> {
    let (estate, mut failed, mut rows) = (assessed.estate(), BTreeSet::new(), Vec::new());
    for record in &assessed.run.trace {
        let RecordKind::ResourceStateChanged { resource, to, .. } = record.what else { continue };
        if to == ResourceState::Failed && roles.iter().all(|hit| hit.role != estate.resources[resource].group)
        {
            failed.insert(resource);
        } else if to == ResourceState::Online && failed.remove(&resource) {
            rows.push((record.at, format!("{} is online again", format_resource(estate, resource))));
        }
    }
    rows.extend(assessed.effects().roles_left_offline.iter().filter_map(|lost| {
        Some((
            lost.recovers_at?,
            format!("the cluster brings role {} back", format_role(estate, lost.impact.role)),
        ))
    }));
    rows.extend(absences.iter().filter_map(|absence| match absence {
        Absence::WitnessUntilRetry(at) => Some((*at, "the cluster retries the witness".to_owned())),
        _ => None,
    }));
    rows
}

/// Describes a trace record for the timeline of `roles`; `None` if the timeline does not show it.
pub(crate) fn describe_timeline_event(
    estate: &Estate,
    roles: &[RoleImpact],
    record: &Record,
) -> Option<String> {
    let is_affected = |group| roles.iter().any(|hit| hit.role == group);
    let stays_offline =
        |group| roles.iter().any(|hit| hit.role == group && hit.offline.is_none() && hit.is_whole);
    let is_interrupted = |one| roles.iter().any(|hit| hit.resources.contains(&one));
    Some(match record.what {
        RecordKind::NodeUnreachable { node: silent } => {
            format!(
                "{} loses contact with {}",
                format_node(estate, record.node?),
                format_node(estate, silent)
            )
        }
        RecordKind::WitnessTaken => {
            format!("{} wins the witness and keeps quorum", format_node(estate, record.node?))
        }
        RecordKind::QuorumLost { .. } => format!("{} loses quorum", format_node(estate, record.node?)),
        RecordKind::NodeStateChanged {
            node: back,
            from: NodeState::Joining,
            to: NodeState::Up | NodeState::Paused,
        } => format!("{} is back in the cluster", format_node(estate, back)),
        RecordKind::Refused { verb, .. } => format!("`{}` is refused", verb.info().name),
        RecordKind::DrainMoveFailed { group } => format!("role {} can't move", format_role(estate, group)),
        RecordKind::NodePruned { node } => format!("the cluster removes {}", format_node(estate, node)),
        RecordKind::ClusterFormed if record.reason == Reason::Forced => {
            format!("{} starts a cluster with forced quorum", format_node(estate, record.node?))
        }
        RecordKind::ForcedPartitionMet { node } => {
            format!("{} gives way to the cluster with forced quorum", format_node(estate, node))
        }
        RecordKind::ClusterFormed => "the cluster starts".to_owned(),
        RecordKind::ClusterServiceNotStarted { node } => {
            format!("{} has booted, without its Cluster service", format_node(estate, node))
        }
        RecordKind::FailoverRefused { group, .. } if is_affected(group) => {
            format!("role {} has reached its failover threshold", format_role(estate, group))
        }
        RecordKind::CommitsBlocked { resource, blocked } => {
            let state = if blocked { "can't commit" } else { "can commit again" };
            format!("{} {state}", format_resource(estate, resource))
        }
        // "Takes over" would read as a recovery.
        RecordKind::GroupMoved { group, to, .. } if stays_offline(group) => {
            format!("role {} moves to {}", format_role(estate, group), format_node(estate, to))
        }
        RecordKind::GroupMoved { group, to, .. } if is_affected(group) => {
            format!("{} takes over role {}", format_node(estate, to), format_role(estate, group))
        }
        RecordKind::ResourceStateChanged { resource: one, to, .. } => match to {
            ResourceState::Failed => format!("the cluster marks {} as failed", format_resource(estate, one)),
            ResourceState::Online if is_interrupted(one) => {
                format!("{} is online", format_resource(estate, one))
            }
            ResourceState::OfflinePending if is_interrupted(one) => {
                format!("{} stops", format_resource(estate, one))
            }
            _ => return None,
        },
        _ => return events::describe_intervention(estate, record),
    })
}
