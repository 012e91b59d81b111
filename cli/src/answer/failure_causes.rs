//! Explains why a role stays offline or an administrator's action fails, and what to do about it.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::verdict::{FailedOrder, OfflineCause, OrderCause, OrderFailure, ResourceFailure};
use callboard_sim::world::reason::Reason;

use super::availability::recovery;
use super::wording::{node, nodes, resource, role};
use crate::text::phrases::{agree, duration, list};

pub(super) fn failure(estate: &Estate, failure: &ResourceFailure) -> String {
    format!(
        "{} fails on {} ({})",
        resource(estate, failure.resource),
        node(estate, failure.node),
        failure.reason
    )
}

/// Returns the availability group in a role. SQL Server manages its possible owners, so advice must never
/// suggest changing them.
pub(super) fn availability_group(estate: &Estate, role: GroupId) -> Option<ResourceId> {
    estate.groups[role].resources.iter().copied().find(|one| estate.resources[*one].is_availability_group())
}

/// Describes why an administrator's action failed, and returns the advice if there is any.
pub(super) fn explain_failed_action(estate: &Estate, order: &FailedOrder) -> (String, Option<String>) {
    let what = match (order.failure, &order.cause) {
        (OrderFailure::Refused(..), Some(OrderCause::NotAPossibleOwner(..))) => {
            "the cluster refuses".to_owned()
        }
        (OrderFailure::Refused(verb, _), _) => format!("the cluster refuses `{}`", verb.info().name),
        (OrderFailure::DrainFailed(one), _) => {
            format!("the drain fails: role {} can't move", role(estate, one))
        }
        (OrderFailure::NotOnlineOn(one, on), _) => {
            format!("role {} does not come online on {}", role(estate, one), node(estate, on))
        }
        (OrderFailure::DoesNotStay(one, on), _) => {
            format!("role {} does not stay on {}", role(estate, one), node(estate, on))
        }
        (OrderFailure::RoleNotOnline(one), _) => format!("role {} does not come online", role(estate, one)),
        (OrderFailure::ResourceNotOnline(one), _) => {
            format!("{} does not come online", resource(estate, one))
        }
        (OrderFailure::DoesNotJoin(one), _) => format!("{} does not join the cluster", node(estate, one)),
    };
    let Some(cause) = &order.cause else { return (what, None) };
    if let OrderCause::Replicas(refusal) = cause {
        return recovery::explain_failed_action(estate, order.failure, refusal, &what);
    }
    let group = match order.failure {
        OrderFailure::Refused(_, Object::Group(one)) | OrderFailure::DrainFailed(one) => {
            availability_group(estate, one)
        }
        _ => None,
    };
    let to_do = match (cause, order.failure) {
        (OrderCause::NotAPossibleOwner(..), _)
        | (OrderCause::Recorded(Reason::NoEligibleNode | Reason::TargetNotEligible), _)
            if group.is_some() =>
        {
            group.map(|group| recovery::fail_over_instead(estate, group))
        }
        (OrderCause::NotAPossibleOwner(to, _), _) => Some(format!(
            "Choose another node, or prepare {} and make it a possible owner.",
            node(estate, *to)
        )),
        (OrderCause::CandidatesPaused(paused), _) => {
            Some(format!("First resume {}: a paused node takes no roles.", nodes(estate, *paused)))
        }
        (OrderCause::AntiAffinity, OrderFailure::DrainFailed(one)) => Some(format!(
            "Plan for the downtime of {}, or set ClusterEnforcedAntiAffinity to 0 first.",
            role(estate, one)
        )),
        (_, OrderFailure::DrainFailed(one)) => Some(format!(
            "Make sure that {} can move to another node, or plan for its downtime.",
            role(estate, one)
        )),
        (OrderCause::Failure(failed), OrderFailure::DoesNotStay(..)) => Some(format!(
            "Remove what makes {} fail on {}: a real failover would fail there too.",
            resource(estate, failed.resource),
            node(estate, failed.node)
        )),
        _ => None,
    };
    (format!("{what}, because {}", order_cause(estate, cause)), to_do)
}

fn order_cause(estate: &Estate, cause: &OrderCause) -> String {
    match cause {
        OrderCause::Recorded(reason) => reason.to_string(),
        OrderCause::NotAPossibleOwner(to, barred) => format!(
            "{} is not a possible owner of {}",
            node(estate, *to),
            list(barred.iter().map(|one| resource(estate, *one)), "and")
        ),
        OrderCause::CandidatesPaused(paused) => {
            format!("{} {} paused", nodes(estate, *paused), agree(paused.len() as usize, "is", "are"))
        }
        OrderCause::AntiAffinity => {
            "enforced anti-affinity keeps it apart from a role on each other node".to_owned()
        }
        OrderCause::Failure(failed) => failure(estate, failed),
        OrderCause::Replicas(_) => "no replica can take the role".to_owned(),
        OrderCause::State(because) => because.text.clone(),
    }
}

/// Returns why a role stays offline, and the advice. `gone` has the nodes that were lost during the run.
pub(super) fn explain_offline_role(
    estate: &Estate,
    id: GroupId,
    cause: &OfflineCause,
    gone: NodeSet,
) -> (String, String) {
    let name = role(estate, id);
    match cause {
        OfflineCause::NoQuorum => (
            "the cluster has no quorum".to_owned(),
            "Bring the lost nodes, network or witness back. If you can't, force quorum on one node."
                .to_owned(),
        ),
        OfflineCause::NoPossibleOwner(owners) => {
            let (count, owners) = (owners.len() as usize, nodes(estate, *owners));
            let to_do = if availability_group(estate, id).is_some() {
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
                    agree(count, "is a possible owner", "are possible owners")
                ),
                to_do,
            )
        }
        OfflineCause::CandidatesPaused(left) => {
            let (count, left) = (left.len() as usize, nodes(estate, *left));
            (
                format!("only {left} could take {name}, and {} paused", agree(count, "it is", "they are")),
                format!("Resume {left}."),
            )
        }
        OfflineCause::AntiAffinity => (
            format!("enforced anti-affinity keeps {name} apart from a role on each node that is left"),
            if gone.is_empty() {
                "Move the other role away, or set ClusterEnforcedAntiAffinity to 0.".to_owned()
            } else {
                format!("Bring {} back, or set ClusterEnforcedAntiAffinity to 0.", nodes(estate, gone))
            },
        ),
        OfflineCause::Hung(hung) => {
            let hung = resource(estate, *hung);
            (
                format!("the cluster shows {hung} as Online and does not notice that it hangs"),
                format!("Restart {hung}, and monitor it from outside the cluster."),
            )
        }
        OfflineCause::NoAddressInSubnet(owner) => (
            format!("a role can't run on {} without an address in that node's subnet", node(estate, *owner)),
            format!(
                "Bring {} back. To prevent this, give each role an address in every subnet.",
                nodes(estate, gone)
            ),
        ),
        OfflineCause::FailoverThreshold { failure: failed, limit, period } => (
            format!(
                "{}, and {name} does not fail over because it has reached its failover threshold ({limit} \
                 in {})",
                failure(estate, failed),
                duration(*period)
            ),
            format!("Bring {name} online. For a failover drill, raise its FailoverThreshold first."),
        ),
        OfflineCause::AvailabilityGroup(outage) => {
            (recovery::reason(estate, outage), recovery::to_do(estate, outage))
        }
        OfflineCause::Failed { failure: failed, .. } if failed.reason == Reason::InstanceDoesNotRun => (
            failure(estate, failed),
            format!("Start SQL Server on {}, then bring {name} online.", node(estate, failed.node)),
        ),
        OfflineCause::Failed { failure: failed, resources } => (
            failure(estate, failed),
            format!(
                "Remove what makes {} fail, then bring {name} online.",
                list(resources.iter().map(|one| resource(estate, *one)), "and")
            ),
        ),
        OfflineCause::StoppedBySetting(one, property) => (
            format!(
                "a change of `{property}` stops {}, on whichever node you make it",
                resource(estate, *one)
            ),
            format!("Plan an outage, and bring {name} online afterwards."),
        ),
        OfflineCause::State(because) => {
            let why = because.as_ref().map_or("nothing starts it", |because| &because.text);
            let or_node = if gone.is_empty() {
                String::new()
            } else {
                format!(", if need be after {} is back", nodes(estate, gone))
            };
            (format!("for {name}, {why}"), format!("Bring {name} online{or_node}."))
        }
    }
}
