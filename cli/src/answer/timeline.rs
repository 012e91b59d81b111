//! Builds the short timeline of a run for the answer.

use callboard_sim::impact::RoleImpact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_sim::model::time::SimTime;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::world::{NodeState, ResourceState};

use super::actions::describe_action;
use super::impact::AssessedRun;
use super::wording::{format_node, format_resource, format_role};
use crate::text::phrases::display_duration;

/// Returns the timeline rows: the injected steps, the cluster's reactions, and the state changes of `roles`.
pub(super) fn timeline_rows(assessed: &AssessedRun<'_>, roles: &[RoleImpact]) -> Vec<Vec<String>> {
    let actions = assessed
        .injected_actions
        .iter()
        .map(|(at, action)| (*at, describe_action(assessed.estate(), action)));
    let mut moments: Vec<(SimTime, String)> = actions
        .chain(assessed.run.trace.iter().filter_map(|record| {
            Some((record.at, describe_timeline_event(assessed.estate(), roles, record)?))
        }))
        .collect();
    moments.sort_by_key(|(at, _)| *at);
    moments.dedup_by(|later, earlier| later.1 == earlier.1);
    moments.into_iter().map(|(at, text)| vec![display_duration(Millis(at.0)), text]).collect()
}

/// Describes a trace record for the timeline of `roles`; `None` if the timeline does not show it.
pub(crate) fn describe_timeline_event(
    estate: &Estate,
    roles: &[RoleImpact],
    record: &Record,
) -> Option<String> {
    let is_affected = |group| roles.iter().any(|hit| hit.role == group);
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
        _ => return None,
    })
}
