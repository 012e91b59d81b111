//! Explains why an availability group stays down or refuses an action, and what an administrator must do.

use callboard_sim::decisions::availability::recovery::RecoveryAction;
use callboard_sim::model::availability_group::SystemPermission;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet, ResourceId};
use callboard_sim::model::verb::Verb;
use callboard_sim::verdict::OrderFailure;
use callboard_sim::verdict::availability::{GroupCause, GroupOutage, Obstacle, ReplicaRefusal, UnfitReplica};
use callboard_sim::world::reason::Reason;

use super::group_name;
use crate::answer::wording::{node, nodes};
use crate::text::phrases::{duration, list};
use crate::text::tsql;

/// Describes why a replica cannot become the primary, as a clause.
fn describe_obstacle(estate: &Estate, obstacle: Obstacle, on: NodeId) -> String {
    let on = node(estate, on);
    match obstacle {
        Obstacle::SystemLacksPermissions => format!("NT AUTHORITY\\SYSTEM lacks permissions on {on} (41131)"),
        Obstacle::NoListenerAddress => format!("the listener has no address for the subnet of {on} (19456)"),
        Obstacle::NodePaused => format!("{on} is paused"),
        Obstacle::NotAPossibleOwner => format!("the possible owners were set by hand, and lack {on}"),
        Obstacle::ManualFailover => format!("{on} has manual failover"),
        Obstacle::ManualPrimary => "the primary has manual failover".to_owned(),
        Obstacle::NotSynchronized => format!("{on} is not synchronized"),
        Obstacle::Suspended => format!("data movement to {on} is suspended"),
        Obstacle::InstanceStopped => format!("SQL Server does not run on {on}"),
        Obstacle::InstanceHangs => format!("SQL Server does not respond on {on}"),
        Obstacle::NotInCluster => format!("{on} is out of the cluster"),
        Obstacle::NodeDown => format!("{on} is down"),
        Obstacle::AsynchronousPrimary => "the primary is asynchronous".to_owned(),
        Obstacle::Asynchronous => format!("{on} is asynchronous"),
    }
}

fn describe_obstacles(estate: &Estate, unfit: &[UnfitReplica]) -> String {
    let mut clauses: Vec<String> =
        unfit.iter().map(|one| describe_obstacle(estate, one.obstacle, one.node)).collect();
    clauses.dedup();
    list(clauses, "and")
}

/// Describes why an availability group stays down, as a clause.
pub(in crate::answer) fn reason(estate: &Estate, outage: &GroupOutage) -> String {
    let name = group_name(estate, outage.availability_group);
    let primary = || match outage.primary_obstacle {
        Some(one) => describe_obstacle(estate, one, outage.primary),
        None => format!("{name} has failed"),
    };
    match &outage.cause {
        GroupCause::NoQuorum => "the cluster has no quorum".to_owned(),
        GroupCause::ForcedQuorum => {
            format!("quorum was forced, so only a forced failover brings {name} online (41125)")
        }
        GroupCause::TooFewSecondaries { required, unfit } => format!(
            "the cluster shows {name} as Online, but nothing can be committed (988): \
             REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT is {required}{}{}",
            if unfit.is_empty() { "" } else { ", and " },
            describe_obstacles(estate, unfit)
        ),
        GroupCause::FailoverThreshold { limit, period } => format!(
            "{}, and {name} does not fail over because it has reached its failover threshold ({limit} in {})",
            primary(),
            duration(*period)
        ),
        GroupCause::NoTarget(unfit) if unfit.is_empty() => {
            format!("{}, and there is no other replica", primary())
        }
        GroupCause::NoTarget(unfit) => {
            format!("{}, and no replica takes over: {}", primary(), describe_obstacles(estate, unfit))
        }
    }
}

/// Returns the advice for bringing an availability group back online.
pub(in crate::answer) fn to_do(estate: &Estate, outage: &GroupOutage) -> String {
    let (resource, name) = (outage.availability_group, &estate.resources[outage.availability_group].name);
    if let GroupCause::TooFewSecondaries { unfit, .. } = &outage.cause {
        let repair =
            unfit.iter().min().map_or("Reconnect the secondaries".to_owned(), |one| remedy(estate, one));
        let primary = node(estate, outage.primary);
        return format!(
            "{repair}. Or give up that protection, and run on {primary}: {}",
            tsql::require_no_secondary(name)
        );
    }
    let nearest = match &outage.cause {
        GroupCause::NoTarget(unfit) => unfit.first(),
        _ => None,
    };
    let is_lossless = outage.recovery.is_some_and(|(recovery, _)| !recovery.can_lose_data);
    match nearest {
        _ if outage.primary_obstacle == Some(Obstacle::NodePaused)
            && outage.cause != GroupCause::ForcedQuorum =>
        {
            return format!(
                "Resume {}, and bring {} online there.",
                node(estate, outage.primary),
                group_name(estate, resource)
            );
        }
        Some(one) if one.obstacle == Obstacle::SystemLacksPermissions && !is_lossless => {
            return format!("{}; {}", remedy(estate, one), tsql::failover(name));
        }
        Some(one) if one.obstacle == Obstacle::NodePaused && outage.primary_obstacle.is_some() => {
            return format!("{}, and run there: {}", remedy(estate, one), tsql::failover(name));
        }
        _ => {}
    }
    let restore = lossless_repair(estate, outage, is_lossless);
    let Some((recovery, on)) = outage.recovery else {
        return match restore {
            Some(restore) => {
                let is_stale =
                    |one: &&UnfitReplica| one.obstacle.is_absence() && !outage.absent.contains(one);
                let otherwise = nearest.filter(is_stale).map(|one| {
                    format!(
                        " If you can't, {} and force a failover there, which can lose data.",
                        lowercase_first(&remedy(estate, one))
                    )
                });
                format!("{restore}: that loses nothing.{}", otherwise.unwrap_or_default())
            }
            None => {
                format!("Repair a replica of {}, then bring the role online.", group_name(estate, resource))
            }
        };
    };
    let on = node(estate, on);
    let go_on = |run: &str| match recovery.action {
        RecoveryAction::StartRole => format!("Bring {} online.", group_name(estate, resource)),
        RecoveryAction::PlannedFailover => format!("{run} on {on}: {}", tsql::failover(name)),
        RecoveryAction::ForcedFailover if recovery.forces_quorum => {
            format!("force quorum on {on} and run there: {}", tsql::forced_failover(name))
        }
        RecoveryAction::ForcedFailover => format!("{run} on {on}: {}", tsql::forced_failover(name)),
    };
    match restore.filter(|_| recovery.can_lose_data || recovery.forces_quorum) {
        Some(restore) => format!("{restore}: that loses nothing. If you can't, {}", go_on("run")),
        None => go_on("Run"),
    }
}

/// Returns the repair that brings an availability group back without data loss, if one is needed.
fn lossless_repair(estate: &Estate, outage: &GroupOutage, can_go_on_without_loss: bool) -> Option<String> {
    let Some(first) = outage.absent.first().filter(|_| !can_go_on_without_loss) else {
        let is_stopped = outage.cause == GroupCause::NoQuorum;
        return is_stopped.then(|| "Bring the lost nodes, network or witness back".to_owned());
    };
    let alike: NodeSet =
        outage.absent.iter().filter(|one| one.obstacle == first.obstacle).map(|one| one.node).collect();
    let any = list(alike.iter().map(|one| node(estate, one)), "or");
    let then = if outage.cause == GroupCause::ForcedQuorum { " and force the failover there" } else { "" };
    Some(restore_replica_advice(first.obstacle, &any) + then)
}

/// Lowercases the first letter of a sentence, which must be ASCII, to embed it in another.
fn lowercase_first(sentence: &str) -> String {
    let (first, rest) = sentence.split_at(1);
    first.to_lowercase() + rest
}

fn restore_replica_advice(absence: Obstacle, nodes: &str) -> String {
    match absence {
        Obstacle::InstanceStopped => format!("Start SQL Server on {nodes}"),
        Obstacle::InstanceHangs => format!("Restart SQL Server on {nodes}"),
        _ => format!("Bring {nodes} back"),
    }
}

/// Returns the advice for making a replica able to take over, without a final period.
pub(super) fn remedy(estate: &Estate, unfit: &UnfitReplica) -> String {
    let (on, replica) = (node(estate, unfit.node), &estate.replicas[unfit.replica]);
    match unfit.obstacle {
        Obstacle::SystemLacksPermissions => {
            let all = || SystemPermission::NAMED.iter().map(|(_, permission)| *permission).collect();
            let missing: Vec<SystemPermission> = replica.missing_permissions.clone().unwrap_or_else(all);
            format!("Run on {on}: {}", tsql::grant_to_system(missing.into_iter()))
        }
        Obstacle::NoListenerAddress => format!("Give the listener an address in the subnet of {on}"),
        Obstacle::NodePaused => format!("Resume {on}"),
        Obstacle::NotAPossibleOwner | Obstacle::ManualFailover | Obstacle::ManualPrimary => {
            format!("Run on {on}: {}", tsql::failover(&estate.resources[replica.availability_group].name))
        }
        Obstacle::NotSynchronized => format!("Wait until {on} is synchronized"),
        Obstacle::Suspended => format!("Resume data movement to {on}, and wait until it is synchronized"),
        Obstacle::AsynchronousPrimary => {
            format!("Make the primary synchronous, and wait until {on} is synchronized")
        }
        Obstacle::Asynchronous => format!("Make {on} synchronous, and wait until it is synchronized"),
        Obstacle::InstanceStopped | Obstacle::InstanceHangs | Obstacle::NotInCluster | Obstacle::NodeDown => {
            restore_replica_advice(unfit.obstacle, &on)
        }
    }
}

/// Returns why an action on an availability group failed, and the advice. `what` is the generic failure
/// clause for any role.
pub(in crate::answer) fn explain_failed_action(
    estate: &Estate,
    failure: OrderFailure,
    refusal: &ReplicaRefusal,
    what: &str,
) -> (String, Option<String>) {
    let name = group_name(estate, refusal.availability_group);
    let why = match (refusal.reason, refusal.unfit.as_slice(), refusal.target) {
        (Some(reason @ (Reason::QuorumWasForced | Reason::AlreadyPrimary | Reason::Locked)), ..)
        | (Some(reason), [], _) => reason.to_string(),
        (None, [], Some(target)) => format!("{name} has no replica on {}", node(estate, target)),
        (_, [UnfitReplica { obstacle: Obstacle::Asynchronous, node: on, .. }], _) => {
            format!("{} is asynchronous, so it is never synchronized", node(estate, *on))
        }
        (_, unfit, _) => describe_obstacles(estate, unfit),
    };
    let clause = match refusal.reason.map(Reason::sql_error) {
        Some(Some(number)) => {
            format!("SQL Server refuses ({number}): {}", why.replace(&format!(" ({number})"), ""))
        }
        Some(None) => format!("SQL Server refuses: {why}"),
        None => format!("{what}, because {why}"),
    };
    let stays = refusal.primary.filter(|_| matches!(failure, OrderFailure::Refused(Verb::Failover, _)));
    let stays = stays.map(|on| format!(". Role {name} stays online on {}", node(estate, on)));
    (clause + &stays.unwrap_or_default(), advice_after_refusal(estate, failure, refusal))
}

fn advice_after_refusal(estate: &Estate, failure: OrderFailure, refusal: &ReplicaRefusal) -> Option<String> {
    let name = &estate.resources[refusal.availability_group].name;
    let is_by_cluster =
        matches!(failure, OrderFailure::DrainFailed(_) | OrderFailure::Refused(Verb::Move, _));
    match (refusal.reason, refusal.alternative) {
        (Some(Reason::AutomaticNeedsSynchronous), _) => {
            return Some(
                "Make a replica synchronous before it gets automatic failover, and manual before it \
                     becomes asynchronous."
                    .to_owned(),
            );
        }
        (Some(Reason::TooManyReplicasInMode), _) => {
            return Some("First take another replica out of that mode.".to_owned());
        }
        (Some(Reason::QuorumWasForced), _) => {
            return Some(format!("Run on the replica that is to go on: {}", tsql::forced_failover(name)));
        }
        (Some(Reason::AlreadyPrimary | Reason::Locked), _) => return None,
        _ if matches!(failure, OrderFailure::Refused(Verb::Set | Verb::Resume, _)) => return None,
        (None, Some(ready)) if is_by_cluster && refusal.target.is_none_or(|target| target == ready) => {
            let first = if matches!(failure, OrderFailure::DrainFailed(_)) { "First fail" } else { "Fail" };
            return Some(format!(
                "{first} over in SQL Server. Run on {}: {}",
                node(estate, ready),
                tsql::failover(name)
            ));
        }
        _ => {}
    }
    let alternative = refusal.alternative.filter(|ready| Some(*ready) != refusal.target);
    let instead = alternative.map(|ready| {
        format!("Fail over to {}{}.", node(estate, ready), if is_by_cluster { " in SQL Server" } else { "" })
    });
    let remedy = refusal.unfit.first().map(|unfit| {
        let is_statement = unfit.obstacle == Obstacle::SystemLacksPermissions
            || (Obstacle::NotAPossibleOwner..=Obstacle::ManualPrimary).contains(&unfit.obstacle);
        remedy(estate, unfit) + if is_statement { "" } else { "." }
    });
    match (instead, remedy) {
        (Some(instead), Some(remedy)) => Some(format!("{instead} Or {}", lowercase_first(&remedy))),
        (instead, remedy) => instead.or(remedy),
    }
}

/// Returns the advice to fail over in SQL Server, for when the cluster refuses to move an availability group
/// whose replicas are unknown.
pub(in crate::answer) fn fail_over_instead(estate: &Estate, resource: ResourceId) -> String {
    format!(
        "SQL Server decides where {} may go. To move it, run on a synchronized secondary: {}",
        group_name(estate, resource),
        tsql::failover(&estate.resources[resource].name)
    )
}

/// Returns the advice for resuming the replicas that a forced failover has suspended.
pub(super) fn resume(estate: &Estate, resource: ResourceId, suspended: NodeSet, diverged: NodeSet) -> String {
    let known = estate.availability_group(resource).and_then(|group| group.databases.as_ref()?.first());
    let statement = tsql::resume(known.map_or("NAME", String::as_str));
    let save = match diverged.is_empty() {
        true => "Resume".to_owned(),
        false => {
            format!("Copy out what only {} has: resuming rolls it back. Then resume", nodes(estate, diverged))
        }
    };
    format!("{save} each database on {}, as in: {statement}", nodes(estate, suspended))
}
