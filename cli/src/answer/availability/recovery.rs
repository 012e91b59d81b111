//! Explains why an availability group stays down or refuses an action, and what an administrator must do.

use callboard_sim::model::availability_group::{SynchronizationState, SystemPermission};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet, ResourceId};
use callboard_sim::model::verb::Verb;
use callboard_sim::verdict::availability::{
    AvailabilityGroupOutage, FailoverObstacle, GroupOutageCause, IneligibleReplica, ReplicaCommandFailure,
};
use callboard_sim::verdict::{CommandFailure, FailedCommand};
use callboard_sim::world::reason::Reason;

use super::quoted_group_name;
use crate::analysis::recovery::{Detour, Workaround, is_by_cluster};
use crate::answer::failure_causes::advice_to_resume;
use crate::answer::wording::{format_node, format_nodes, format_resource, format_role};
use crate::text::phrases::{display_duration, join_list};
use crate::text::tsql;

/// Describes why a replica cannot become the primary, as a clause.
fn describe_failover_obstacle(estate: &Estate, obstacle: FailoverObstacle, on: NodeId) -> String {
    let on = format_node(estate, on);
    match obstacle {
        FailoverObstacle::SystemAccountLacksPermissions => {
            format!("NT AUTHORITY\\SYSTEM lacks permissions on {on} (41131)")
        }
        FailoverObstacle::NoListenerAddress => {
            format!("the listener has no address for the subnet of {on} (19456)")
        }
        FailoverObstacle::NodePaused => format!("{on} is paused"),
        FailoverObstacle::NotAPossibleOwner => format!("the possible owners were set by hand, and lack {on}"),
        FailoverObstacle::ManualFailoverMode => format!("{on} has manual failover"),
        FailoverObstacle::ManualFailoverModeOnPrimary => "the primary has manual failover".to_owned(),
        FailoverObstacle::OlderRelease => format!("{on} has an older release of SQL Server than the primary"),
        FailoverObstacle::NotSynchronized => format!("{on} is not synchronized"),
        FailoverObstacle::DataMovementSuspended => format!("data movement to {on} is suspended"),
        FailoverObstacle::InstanceStopped => format!("SQL Server does not run on {on}"),
        FailoverObstacle::InstanceHangs => format!("SQL Server does not respond on {on}"),
        FailoverObstacle::NotInCluster => format!("{on} is out of the cluster"),
        FailoverObstacle::NodeDown => format!("{on} is down"),
        FailoverObstacle::AsynchronousCommitOnPrimary => "the primary is asynchronous".to_owned(),
        FailoverObstacle::AsynchronousCommit => format!("{on} is asynchronous"),
    }
}

/// Whether a replica gets no data from the start. It is simulated as suspended, but the estate states no cause:
/// it may as well be disconnected, reverting, or lack a database.
fn starts_without_data(estate: &Estate, unfit: &IneligibleReplica) -> bool {
    unfit.obstacle == FailoverObstacle::DataMovementSuspended
        && estate.replicas[unfit.replica].synchronization_state == SynchronizationState::NotSynchronizing
}

fn describe_failover_obstacles(estate: &Estate, unfit: &[IneligibleReplica]) -> String {
    let mut clauses: Vec<String> = unfit
        .iter()
        .map(|replica| match starts_without_data(estate, replica) {
            true => format!("{} is NOT SYNCHRONIZING", format_node(estate, replica.node)),
            false => describe_failover_obstacle(estate, replica.obstacle, replica.node),
        })
        .collect();
    clauses.dedup();
    join_list(clauses, "and")
}

/// Describes why an availability group stays down, as a clause.
pub(in crate::answer) fn describe_outage_cause(estate: &Estate, outage: &AvailabilityGroupOutage) -> String {
    let name = quoted_group_name(estate, outage.availability_group);
    let primary = || match outage.primary_replica_obstacle {
        Some(one) => describe_failover_obstacle(estate, one, outage.primary_node),
        None => format!("{name} has failed"),
    };
    match &outage.cause {
        GroupOutageCause::NoQuorum => "the cluster has no quorum".to_owned(),
        GroupOutageCause::ForcedQuorum => {
            format!("quorum was forced, so only a forced failover brings {name} online (41125)")
        }
        GroupOutageCause::TooFewSynchronizedSecondaries { required, unfit } => format!(
            "the cluster shows {name} as Online, but nothing can be committed (988): \
             REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT is {required}{}{}",
            if unfit.is_empty() { "" } else { ", and " },
            describe_failover_obstacles(estate, unfit)
        ),
        GroupOutageCause::FailoverThresholdReached { limit, period } => format!(
            "{}, and {name} does not fail over because it has reached its failover threshold ({limit} in {})",
            primary(),
            display_duration(*period)
        ),
        GroupOutageCause::NoFailoverTarget(unfit) if unfit.is_empty() => {
            format!("{}, and there is no other replica", primary())
        }
        GroupOutageCause::NoFailoverTarget(unfit) => {
            format!(
                "{}, and no replica takes over: {}",
                primary(),
                describe_failover_obstacles(estate, unfit)
            )
        }
    }
}

/// Returns the change that lets a replica take over, if a mistake in its setup keeps it from that.
pub(in crate::answer) fn prevention(estate: &Estate, outage: &AvailabilityGroupOutage) -> Option<String> {
    let GroupOutageCause::NoFailoverTarget(unfit) = &outage.cause else { return None };
    let nearest = unfit.first()?;
    let remedy = lowercase_first(&replica_repair_advice(estate, nearest));
    let end = match nearest.obstacle {
        FailoverObstacle::SystemAccountLacksPermissions => "",
        FailoverObstacle::NoListenerAddress => ".",
        _ => return None,
    };
    Some(format!("To let {} take over, {remedy}{end}", format_node(estate, nearest.node)))
}

/// Lowercases the first letter of a sentence, which must be ASCII, to embed it in another.
fn lowercase_first(sentence: &str) -> String {
    let (first, rest) = sentence.split_at(1);
    first.to_lowercase() + rest
}

/// Returns true if no replica of the group is synchronous, so that the primary is not, whichever that is.
fn has_asynchronous_partners_only(estate: &Estate, unfit: &IneligibleReplica) -> bool {
    let group = estate.replicas[unfit.replica].availability_group;
    estate
        .replicas
        .iter()
        .filter(|one| one.availability_group == group)
        .all(|one| !one.modes.is_synchronous())
}

/// Returns the advice for making a replica able to take over, without a final period.
pub(super) fn replica_repair_advice(estate: &Estate, unfit: &IneligibleReplica) -> String {
    let (on, replica) = (format_node(estate, unfit.node), &estate.replicas[unfit.replica]);
    match unfit.obstacle {
        FailoverObstacle::SystemAccountLacksPermissions => {
            let all = || SystemPermission::NAMED.iter().map(|(_, permission)| *permission).collect();
            let missing: Vec<SystemPermission> = replica.missing_permissions.clone().unwrap_or_else(all);
            format!(
                "Run on {on}, with the name from SUSER_SNAME({}) if Windows is not English: {}",
                tsql::LOCAL_SYSTEM_SID,
                tsql::grant_to_local_system_statement(missing.into_iter())
            )
        }
        FailoverObstacle::NoListenerAddress => format!("Give the listener an address in the subnet of {on}"),
        FailoverObstacle::NodePaused => format!("Resume {on}"),
        FailoverObstacle::NotAPossibleOwner
        | FailoverObstacle::ManualFailoverMode
        | FailoverObstacle::ManualFailoverModeOnPrimary => {
            format!(
                "Run on {on}: {}",
                tsql::failover_statement(&estate.resources[replica.availability_group].name)
            )
        }
        FailoverObstacle::OlderRelease => {
            format!("Upgrade SQL Server on {on}, and wait until it is synchronized")
        }
        FailoverObstacle::NotSynchronized => format!("Wait until {on} is synchronized"),
        FailoverObstacle::DataMovementSuspended if starts_without_data(estate, unfit) => {
            let cure = match replica.missing_databases.is_empty() {
                true => format!("Reconnect {on} or resume data movement to it"),
                false => format!("Join the missing databases on {on}"),
            };
            format!("{cure}, and wait until it is synchronized")
        }
        FailoverObstacle::DataMovementSuspended => {
            format!("Resume data movement to {on}, and wait until it is synchronized")
        }
        FailoverObstacle::AsynchronousCommitOnPrimary => {
            format!("Make the primary synchronous, and wait until {on} is synchronized")
        }
        // A pair commits synchronously only if both replicas are set so (`ag:AG-03`).
        FailoverObstacle::AsynchronousCommit if has_asynchronous_partners_only(estate, unfit) => {
            format!("Make both {on} and the primary synchronous, and wait until {on} is synchronized")
        }
        FailoverObstacle::AsynchronousCommit => {
            format!("Make {on} synchronous, and wait until it is synchronized")
        }
        FailoverObstacle::InstanceStopped => format!("Start SQL Server on {on}"),
        FailoverObstacle::InstanceHangs => format!("Restart SQL Server on {on}"),
        FailoverObstacle::NotInCluster | FailoverObstacle::NodeDown => format!("Bring {on} back"),
    }
}

/// Returns why an action on an availability group failed, and the advice. `what` is the generic failure
/// clause for any role.
pub(in crate::answer) fn explain_failed_action(
    estate: &Estate,
    failed: &FailedCommand,
    refusal: &ReplicaCommandFailure,
    what: &str,
) -> (String, Option<String>) {
    let failure = failed.failure;
    let name = quoted_group_name(estate, refusal.availability_group);
    let remedy = match Workaround::of(estate, failed) {
        Some(workaround) => Some(describe_workaround(estate, workaround, &name)),
        None => advice_after_refusal(estate, failure, refusal),
    };
    if let Some(instance) = refusal.carrying_instance {
        let instance = format_resource(estate, instance);
        return (format!("{what}, because {name} goes only with its instance {instance}"), remedy);
    }
    let why = match (refusal.sql_server_reason, refusal.ineligible_replicas.as_slice(), refusal.target_node) {
        (Some(reason @ (Reason::QuorumWasForced | Reason::AlreadyPrimary | Reason::Locked)), ..)
        | (Some(reason), [], _) => reason.to_string(),
        (None, [], Some(target)) => format!("{name} has no replica on {}", format_node(estate, target)),
        (_, [IneligibleReplica { obstacle: FailoverObstacle::AsynchronousCommit, node: on, .. }], _) => {
            format!("{} is asynchronous, so it is never synchronized", format_node(estate, *on))
        }
        (_, unfit, _) => describe_failover_obstacles(estate, unfit),
    };
    let clause = match refusal.sql_server_reason.map(Reason::sql_error) {
        Some(Some(number)) => {
            format!("SQL Server refuses ({number}): {}", why.replace(&format!(" ({number})"), ""))
        }
        Some(None) => format!("SQL Server refuses: {why}"),
        None => format!("{what}, because {why}"),
    };
    let stays =
        refusal.online_primary_node.filter(|_| matches!(failure, CommandFailure::Refused(Verb::Failover, _)));
    let stays = stays.map(|on| format!(". Role {name} stays online on {}", format_node(estate, on)));
    (clause + &stays.unwrap_or_default(), remedy)
}

fn describe_workaround(estate: &Estate, workaround: Workaround, group_name: &str) -> String {
    let is_first = workaround.is_preparation;
    match workaround.detour {
        Detour::Resume(paused) => advice_to_resume(estate, paused),
        Detour::MoveInstance { role, to } => format!(
            "{} role {}{}: {group_name} follows its instance.",
            if is_first { "First move" } else { "Move" },
            format_role(estate, role),
            to.map(|to| format!(" to {}", format_node(estate, to))).unwrap_or_default()
        ),
        Detour::FailOver { availability_group, to } => format!(
            "{} over in SQL Server. Run on {}: {}",
            if is_first { "First fail" } else { "Fail" },
            format_node(estate, to),
            tsql::failover_statement(&estate.resources[availability_group].name)
        ),
    }
}

fn advice_after_refusal(
    estate: &Estate,
    failure: CommandFailure,
    refusal: &ReplicaCommandFailure,
) -> Option<String> {
    let name = &estate.resources[refusal.availability_group].name;
    match refusal.sql_server_reason {
        Some(Reason::AutomaticNeedsSynchronous) => {
            return Some(
                "Make a replica synchronous before it gets automatic failover, and manual before it \
                     becomes asynchronous."
                    .to_owned(),
            );
        }
        Some(Reason::TooManyReplicasInMode) => {
            return Some("First take another replica out of that mode.".to_owned());
        }
        Some(Reason::QuorumWasForced) => {
            return Some(format!(
                "Run on the replica that is to go on: {}",
                tsql::forced_failover_statement(name)
            ));
        }
        Some(Reason::AlreadyPrimary | Reason::Locked) => return None,
        _ if matches!(failure, CommandFailure::Refused(Verb::Set | Verb::Resume, _)) => return None,
        _ => {}
    }
    let alternative = refusal.working_failover_target.filter(|ready| Some(*ready) != refusal.target_node);
    let instead = alternative.map(|ready| {
        format!(
            "Fail over to {}{}.",
            format_node(estate, ready),
            if is_by_cluster(failure) { " in SQL Server" } else { "" }
        )
    });
    let remedy = refusal.ineligible_replicas.first().map(|unfit| {
        let is_statement = unfit.obstacle == FailoverObstacle::SystemAccountLacksPermissions
            || (FailoverObstacle::NotAPossibleOwner..=FailoverObstacle::ManualFailoverModeOnPrimary)
                .contains(&unfit.obstacle);
        replica_repair_advice(estate, unfit) + if is_statement { "" } else { "." }
    });
    match (instead, remedy) {
        (Some(instead), Some(remedy)) => Some(format!("{instead} Or {}", lowercase_first(&remedy))),
        (instead, remedy) => instead.or(remedy),
    }
}

/// Returns the advice to fail over in SQL Server, for when the cluster refuses to move an availability group
/// whose replicas are unknown.
pub(in crate::answer) fn sql_failover_advice(estate: &Estate, resource: ResourceId) -> String {
    format!(
        "SQL Server decides where {} may go. To move it, run on a synchronized secondary: {}",
        quoted_group_name(estate, resource),
        tsql::failover_statement(&estate.resources[resource].name)
    )
}

/// Returns the advice for resuming the replicas that a forced failover has suspended.
pub(super) fn resume_replicas_advice(
    estate: &Estate,
    resource: ResourceId,
    suspended: NodeSet,
    diverged: NodeSet,
) -> String {
    let known = estate.availability_group(resource).and_then(|group| group.databases.as_ref()?.first());
    let statement = tsql::resume_data_movement_statement(known.map_or("NAME", String::as_str));
    let save = match diverged.is_empty() {
        true => "Resume".to_owned(),
        false => {
            format!(
                "Afterwards, save the rows that only {} has, because resuming rolls them back. Then resume",
                format_nodes(estate, diverged)
            )
        }
    };
    format!("{save} each database on {}, as in: {statement}", format_nodes(estate, suspended))
}
