//! Explains why a role stays offline or an administrator's action fails, and what to do about it.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::verdict::{
    CommandFailure, CommandFailureCause, FailedCommand, OfflineCause, ResourceFailure,
};
use callboard_sim::world::reason::Reason;

use super::availability::recovery;
use super::wording::{format_node, format_nodes, format_resource, format_resources, format_role};
use crate::text::phrases::{display_duration, singular_or_plural};

pub(super) fn describe_resource_failure(estate: &Estate, failure: &ResourceFailure) -> String {
    let (resource, node) = (format_resource(estate, failure.resource), format_node(estate, failure.node));
    format!("{resource} fails on {node} ({})", failure.reason)
}

/// Returns the availability group in a role. SQL Server manages its possible owners, so advice must never
/// suggest changing them.
pub(super) fn availability_group_of_role(estate: &Estate, role: GroupId) -> Option<ResourceId> {
    estate.groups[role].resources.iter().copied().find(|one| estate.resources[*one].is_availability_group())
}

/// Describes why an administrator's action failed, and returns the advice if there is any.
pub(super) fn explain_failed_action(estate: &Estate, order: &FailedCommand) -> (String, Option<String>) {
    let (role, node) = (|id| format_role(estate, id), |id| format_node(estate, id));
    let what = match (order.failure, &order.cause) {
        (CommandFailure::Refused(..), Some(CommandFailureCause::NotAPossibleOwner(..))) => {
            "the cluster refuses".to_owned()
        }
        (CommandFailure::Refused(verb, _), _) => format!("the cluster refuses `{}`", verb.info().name),
        (CommandFailure::DrainFailed(one), _) => {
            format!("the drain fails: role {} can't move", role(one))
        }
        (CommandFailure::NotOnlineOnTarget(one, on), _) => {
            format!("role {} does not come online on {}", role(one), node(on))
        }
        (CommandFailure::RoleLeavesTarget(one, on), _) => {
            format!("role {} does not stay on {}", role(one), node(on))
        }
        (CommandFailure::RoleNotOnline(one), _) => {
            format!("role {} does not come online", role(one))
        }
        (CommandFailure::ResourceNotOnline(one), _) => {
            format!("{} does not come online", format_resource(estate, one))
        }
        (CommandFailure::NodeDoesNotJoin(one), _) => {
            format!("{} does not join the cluster", node(one))
        }
    };
    let Some(cause) = &order.cause else { return (what, None) };
    if let CommandFailureCause::ReplicaState(refusal) = cause {
        return recovery::explain_failed_action(estate, order.failure, refusal, &what);
    }
    let group = match order.failure {
        CommandFailure::Refused(_, Object::Group(one)) | CommandFailure::DrainFailed(one) => {
            availability_group_of_role(estate, one)
        }
        _ => None,
    };
    let to_do = match (cause, order.failure) {
        (CommandFailureCause::NotAPossibleOwner(..), _)
        | (CommandFailureCause::RecordedInTrace(Reason::NoEligibleNode | Reason::TargetNotEligible), _)
            if group.is_some() =>
        {
            group.map(|group| recovery::sql_failover_advice(estate, group))
        }
        (CommandFailureCause::NotAPossibleOwner(to, _), _) => {
            Some(format!("Choose another node, or prepare {} and make it a possible owner.", node(*to)))
        }
        (CommandFailureCause::CandidateNodesPaused(paused), _) => {
            Some(format!("First resume {}: a paused node takes no roles.", format_nodes(estate, *paused)))
        }
        (CommandFailureCause::BlockedByAntiAffinity, CommandFailure::DrainFailed(one)) => Some(format!(
            "Plan for the downtime of {}, or set ClusterEnforcedAntiAffinity to 0 first.",
            role(one)
        )),
        (_, CommandFailure::DrainFailed(one)) => {
            Some(format!("Make sure that {} can move to another node, or plan for its downtime.", role(one)))
        }
        (CommandFailureCause::ResourceFailed(failed), CommandFailure::RoleLeavesTarget(..)) => Some(format!(
            "Remove what makes {} fail on {}: a real failover would fail there too.",
            format_resource(estate, failed.resource),
            node(failed.node)
        )),
        _ => None,
    };
    (format!("{what}, because {}", describe_action_failure(estate, cause)), to_do)
}

fn describe_action_failure(estate: &Estate, cause: &CommandFailureCause) -> String {
    match cause {
        CommandFailureCause::RecordedInTrace(reason) => reason.to_string(),
        CommandFailureCause::NotAPossibleOwner(to, barred) => format!(
            "{} is not a possible owner of {}",
            format_node(estate, *to),
            format_resources(estate, barred)
        ),
        CommandFailureCause::CandidateNodesPaused(paused) => {
            format!(
                "{} {} paused",
                format_nodes(estate, *paused),
                singular_or_plural(paused.len() as usize, "is", "are")
            )
        }
        CommandFailureCause::BlockedByAntiAffinity => {
            "enforced anti-affinity keeps it apart from a role on each other node".to_owned()
        }
        CommandFailureCause::ResourceFailed(failed) => describe_resource_failure(estate, failed),
        CommandFailureCause::ReplicaState(_) => "no replica can take the role".to_owned(),
        CommandFailureCause::DerivedFromFinalState(because) => because.text.clone(),
    }
}

/// Returns why a role stays offline, and the advice. `lost_nodes` has the nodes that were lost during the
/// run.
pub(super) fn explain_offline_role(
    estate: &Estate,
    id: GroupId,
    cause: &OfflineCause,
    lost_nodes: NodeSet,
) -> (String, String) {
    let name = format_role(estate, id);
    match cause {
        OfflineCause::NoQuorum => (
            "the cluster has no quorum".to_owned(),
            "Bring the lost nodes, network or witness back. If you can't, force quorum on one node."
                .to_owned(),
        ),
        OfflineCause::NoPossibleOwner(owners) => explain_no_possible_owner(estate, id, &name, *owners),
        OfflineCause::CandidateNodesPaused(paused) => explain_paused_candidates(estate, &name, *paused),
        OfflineCause::BlockedByAntiAffinity => explain_anti_affinity(estate, &name, lost_nodes),
        OfflineCause::ResourceHung(hung) => {
            let hung = format_resource(estate, *hung);
            (
                format!("the cluster shows {hung} as Online and does not notice that it hangs"),
                format!("Restart {hung}, and monitor it from outside the cluster."),
            )
        }
        OfflineCause::NoAddressInSubnet(owner) => (
            format!(
                "a role can't run on {} without an address in that node's subnet",
                format_node(estate, *owner)
            ),
            format!(
                "Bring {} back. To prevent this, give each role an address in every subnet.",
                format_nodes(estate, lost_nodes)
            ),
        ),
        OfflineCause::FailoverThresholdReached { failure: failed, limit, period } => (
            format!(
                "{}, and {name} does not fail over because it has reached its failover threshold ({limit} \
                 in {})",
                describe_resource_failure(estate, failed),
                display_duration(*period)
            ),
            format!("Bring {name} online. For a failover drill, raise its FailoverThreshold first."),
        ),
        OfflineCause::AvailabilityGroupDown(outage) => {
            (recovery::describe_outage_cause(estate, outage), recovery::recovery_advice(estate, outage))
        }
        OfflineCause::ResourcesFailed { failure: failed, .. }
            if failed.reason == Reason::InstanceDoesNotRun =>
        {
            (
                describe_resource_failure(estate, failed),
                format!(
                    "Start SQL Server on {}, then bring {name} online.",
                    format_node(estate, failed.node)
                ),
            )
        }
        OfflineCause::ResourcesFailed { failure: failed, resources } => (
            describe_resource_failure(estate, failed),
            format!(
                "Remove what makes {} fail, then bring {name} online.",
                format_resources(estate, resources)
            ),
        ),
        OfflineCause::StoppedByPropertyChange(one, property) => (
            format!(
                "a change of `{property}` stops {}, on whichever node you make it",
                format_resource(estate, *one)
            ),
            format!("Plan an outage, and bring {name} online afterwards."),
        ),
        OfflineCause::DerivedFromFinalState(because) => {
            let why = because.as_ref().map_or("nothing starts it", |because| &because.text);
            let or_node = if lost_nodes.is_empty() {
                String::new()
            } else {
                format!(", if need be after {} is back", format_nodes(estate, lost_nodes))
            };
            (format!("for {name}, {why}"), format!("Bring {name} online{or_node}."))
        }
    }
}

fn explain_no_possible_owner(estate: &Estate, id: GroupId, name: &str, owners: NodeSet) -> (String, String) {
    let (count, owners) = (owners.len() as usize, format_nodes(estate, owners));
    let to_do = if availability_group_of_role(estate, id).is_some() {
        format!(
            "Bring {owners} back, or force a failover of {name} in SQL Server, which can lose data. \
             To prevent this, give it a synchronous replica with automatic failover."
        )
    } else {
        format!(
            "Bring {owners} back. To prevent this, make another node a possible owner of every \
             resource in {name}."
        )
    };
    (
        format!(
            "only {owners} {} of {name}",
            singular_or_plural(count, "is a possible owner", "are possible owners")
        ),
        to_do,
    )
}

fn explain_paused_candidates(estate: &Estate, name: &str, paused: NodeSet) -> (String, String) {
    let (count, paused) = (paused.len() as usize, format_nodes(estate, paused));
    (
        format!(
            "only {paused} could take {name}, and {} paused",
            singular_or_plural(count, "it is", "they are")
        ),
        format!("Resume {paused}."),
    )
}

fn explain_anti_affinity(estate: &Estate, name: &str, lost_nodes: NodeSet) -> (String, String) {
    (
        format!("enforced anti-affinity keeps {name} apart from a role on each node that is left"),
        if lost_nodes.is_empty() {
            "Move the other role away, or set ClusterEnforcedAntiAffinity to 0.".to_owned()
        } else {
            format!(
                "Bring {} back, or set ClusterEnforcedAntiAffinity to 0.",
                format_nodes(estate, lost_nodes)
            )
        },
    )
}
