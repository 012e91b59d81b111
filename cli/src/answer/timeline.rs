//! Builds the short timeline of a run for the answer.

use callboard_sim::impact::RoleImpact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;
use callboard_sim::model::time::SimTime;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::world::{NodeState, ResourceState};

use super::actions::describe_action;
use super::impact::AssessedRun;
use super::wording::{node, resource, role};
use crate::text::phrases::duration;

/// Returns the timeline rows: the injected steps, the cluster's reactions, and the state changes of `roles`.
pub(super) fn rows(of: &AssessedRun<'_>, roles: &[RoleImpact]) -> Vec<Vec<String>> {
    let done = of.steps.iter().map(|(at, action)| (*at, describe_action(of.estate(), action)));
    let mut moments: Vec<(SimTime, String)> = done
        .chain(of.run.trace.iter().filter_map(|record| Some((record.at, event(of.estate(), roles, record)?))))
        .collect();
    moments.sort_by_key(|(at, _)| *at);
    moments.dedup_by(|later, earlier| later.1 == earlier.1);
    moments.into_iter().map(|(at, text)| vec![duration(Millis(at.0)), text]).collect()
}

/// Words a record for the timeline of some roles; `None` if it is of no interest there.
pub(crate) fn event(estate: &Estate, roles: &[RoleImpact], record: &Record) -> Option<String> {
    let is_hit = |group| roles.iter().any(|hit| hit.role == group);
    let is_missed = |one| roles.iter().any(|hit| hit.resources.contains(&one));
    Some(match record.what {
        RecordKind::NodeUnreachable { node: silent } => {
            format!("{} loses contact with {}", node(estate, record.node?), node(estate, silent))
        }
        RecordKind::WitnessTaken => {
            format!("{} wins the witness and keeps quorum", node(estate, record.node?))
        }
        RecordKind::QuorumLost { .. } => format!("{} loses quorum", node(estate, record.node?)),
        RecordKind::NodeStateChanged {
            node: back,
            from: NodeState::Joining,
            to: NodeState::Up | NodeState::Paused,
        } => format!("{} is back in the cluster", node(estate, back)),
        RecordKind::GroupMoved { group, to, .. } if is_hit(group) => {
            format!("{} takes over role {}", node(estate, to), role(estate, group))
        }
        RecordKind::ResourceStateChanged { resource: one, to, .. } => match to {
            ResourceState::Failed => format!("the cluster marks {} as failed", resource(estate, one)),
            ResourceState::Online if is_missed(one) => format!("{} is online", resource(estate, one)),
            ResourceState::OfflinePending if is_missed(one) => format!("{} stops", resource(estate, one)),
            _ => return None,
        },
        _ => return None,
    })
}
