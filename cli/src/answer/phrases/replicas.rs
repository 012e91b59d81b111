//! Explains why an availability group stays down or refuses an action, and what an administrator must do.

use std::collections::BTreeSet;

use callboard_diagnosis::recovery::{Detour, Workaround, is_by_cluster};
use callboard_sim::impact::fix::Fix;
use callboard_sim::model::availability_group::{Replica, SynchronizationState};
use callboard_sim::model::down_state::DownState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet, ResourceId};
use callboard_sim::model::server_object::ServerObjectKind;
use callboard_sim::model::verb::Verb;
use callboard_sim::verdict::availability::{
    AvailabilityGroupOutage, FailoverObstacle, GroupOutageCause, IneligibleReplica, ReplicaCommandFailure,
};
use callboard_sim::verdict::{CommandFailure, FailedCommand};
use callboard_sim::world::reason::Reason;
use callboard_text::fixes::{Names, describe_all};
use callboard_text::phrases::{display_duration, display_host, join_list};
use callboard_text::side_effects::{HOW_TO_COMPARE, describe_not_compared};
use callboard_text::tsql;

use super::wording::{format_node, format_nodes, format_resource, format_role, quoted_group_name};
use super::{fixes, stalls};
use crate::answer::{FixId, Statement};
use crate::json::parts::{CommandV1, LabelV1};

/// Describes why a replica cannot become the primary, as a clause.
fn describe_failover_obstacle(estate: &Estate, obstacle: FailoverObstacle, on: NodeId) -> String {
    let error = obstacle.sql_error().map_or_default(|number| format!(" ({number})"));
    describe_obstacle_alone(estate, obstacle, on) + &error
}

fn describe_obstacle_alone(estate: &Estate, obstacle: FailoverObstacle, node: NodeId) -> String {
    let on = format_node(estate, node);
    match obstacle {
        FailoverObstacle::SystemAccountLacksPermissions => {
            format!("NT AUTHORITY\\SYSTEM lacks permissions on {on}")
        }
        FailoverObstacle::NoListenerAddress => {
            format!("the listener has no address for the subnet of {on}")
        }
        FailoverObstacle::NodePaused => format!("{on} is paused"),
        FailoverObstacle::NotAPossibleOwner => {
            format!("the possible owners were set manually and exclude {on}")
        }
        FailoverObstacle::ManualFailoverMode => format!("{on} is set to manual failover"),
        FailoverObstacle::ManualFailoverModeOnPrimary => "the primary is set to manual failover".to_owned(),
        FailoverObstacle::OlderRelease => {
            format!("{on} runs an older version of SQL Server than the primary")
        }
        FailoverObstacle::NotSynchronized => format!("{on} is not synchronized"),
        FailoverObstacle::DatabaseLost => format!("a database on {on} has lost its files"),
        FailoverObstacle::DataMovementSuspended => format!("data movement to {on} is suspended"),
        FailoverObstacle::InstanceStopped => format!("SQL Server is not running on {on}"),
        FailoverObstacle::InstanceHangs => format!("SQL Server is not responding on {on}"),
        FailoverObstacle::NotInCluster => format!("{on} is out of the cluster"),
        FailoverObstacle::NodeDown => format!("{on} {}", DownState::of(estate, node).predicate()),
        FailoverObstacle::AsynchronousCommitOnPrimary => "the primary is asynchronous".to_owned(),
        FailoverObstacle::AsynchronousCommit => format!("{on} is asynchronous"),
    }
}

/// Whether a replica gets no data from the start. It need not be suspended then.
fn starts_without_data(estate: &Estate, unfit: &IneligibleReplica) -> bool {
    unfit.obstacle == FailoverObstacle::DataMovementSuspended
        && estate.replicas[unfit.replica].synchronization_state == SynchronizationState::NotSynchronizing
}

pub(crate) fn describe_failover_obstacles(estate: &Estate, unfit: &[IneligibleReplica]) -> String {
    let mut clauses: Vec<String> = unfit
        .iter()
        .map(|replica| match starts_without_data(estate, replica) {
            true => estate.why_without_data(replica.replica, &format_node(estate, replica.node)),
            false => describe_failover_obstacle(estate, replica.obstacle, replica.node),
        })
        .collect();
    clauses.dedup();
    join_list(clauses, "and")
}

/// Describes why an availability group stays down, as a clause.
pub(crate) fn describe_outage_cause(estate: &Estate, outage: &AvailabilityGroupOutage) -> String {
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
            format!("{}, and {name} has no other replica", primary())
        }
        GroupOutageCause::NoFailoverTarget(unfit) => {
            format!(
                "{}, and no replica of {name} takes over: {}",
                primary(),
                describe_failover_obstacles(estate, unfit)
            )
        }
    }
}

pub(super) fn advice_to_resume(estate: &Estate, paused: NodeSet) -> Statement {
    let resumes = Vec::from_iter(paused.iter().map(|node| Fix::resume_node(estate, node)));
    fixes::advise(estate, LabelV1::ToDo, &resumes, ", because a paused node takes no roles")
}

pub(crate) fn failover_command(estate: &Estate, group: ResourceId) -> CommandV1 {
    CommandV1::on_server(tsql::failover_statement(&estate.resources[group].name))
}

/// Returns the advice for making a replica able to take over: its fix, or else what the state of the run calls for.
pub(crate) fn advise_on_obstacle(names: &dyn Names, unfit: &IneligibleReplica, ending: &str) -> Statement {
    use FailoverObstacle::*;
    let estate = names.estate();
    let on = format_node(estate, unfit.node);
    let group = estate.replicas[unfit.replica].availability_group;
    let wait = format!("wait until {on} is synchronized");
    let to_do = |clause: String| Statement::to_do(clause + ending);
    match unfit.obstacle {
        SystemAccountLacksPermissions | NoListenerAddress | NodePaused | OlderRelease => {
            fixes::advise(estate, LabelV1::ToDo, unfit.fix(estate).as_slice(), ending)
        }
        // A pair commits synchronously only if both replicas are set so (`ag:AG-03`). The run may have changed the
        // primary, so no command is given.
        AsynchronousCommit => {
            let mut replicas = estate.replicas.iter().filter(|one| one.availability_group == group);
            let too = if replicas.any(|one| one.modes.is_synchronous()) { "" } else { ", the primary too" };
            let fix = [Fix::Synchronous(unfit.replica)];
            let advice = to_do(format!("{}{too}, and {wait}", describe_all(names, &fix).concat()));
            if names.stands_for_many() { advice } else { advice.advising(FixId::of_all(estate, &fix)) }
        }
        AsynchronousCommitOnPrimary => to_do(format!("set the primary to synchronous commit, and {wait}")),
        NotAPossibleOwner | ManualFailoverMode | ManualFailoverModeOnPrimary => {
            to_do(format!("run a manual failover on {on}")).with_commands([failover_command(estate, group)])
        }
        NotSynchronized => to_do(wait),
        DatabaseLost => to_do(format!("restore or reseed the lost database on {on}, and then {wait}")),
        DataMovementSuspended if starts_without_data(estate, unfit) => stalls::advise(estate, unfit.replica)
            .unwrap_or_else(|| {
                to_do(format!(
                    "reconnect {on} or resume data movement to it and wait until it is synchronized"
                ))
            }),
        DataMovementSuspended => {
            to_do(format!("resume data movement to {on} and wait until it is synchronized"))
        }
        InstanceStopped => to_do(format!("start SQL Server on {on}")),
        InstanceHangs => to_do(format!("restart SQL Server on {on}")),
        NotInCluster | NodeDown => to_do(format!("bring {on} back")),
    }
}

/// Returns why an action on an availability group failed, and the advice. `what` is the generic failure
/// clause for any role.
pub(crate) fn explain_failed_action(
    estate: &Estate,
    failed: &FailedCommand,
    refusal: &ReplicaCommandFailure,
    what: &str,
) -> (String, Option<Statement>) {
    let failure = failed.failure;
    let name = quoted_group_name(estate, refusal.availability_group);
    let remedy = match Workaround::of(estate, failed) {
        Some(workaround) => Some(describe_workaround(estate, workaround, &name)),
        None => advice_after_refusal(estate, failure, refusal),
    };
    if let Some(instance) = refusal.carrying_instance {
        let instance = format_resource(estate, instance);
        return (format!("{what}, because {name} moves only with its instance {instance}"), remedy);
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
    let is_given =
        |number| refusal.ineligible_replicas.iter().any(|one| one.obstacle.sql_error() == Some(number));
    // The error for "no secondary is ready" is about synchronization, so it does not fit one that has all data.
    let has_other_error = refusal.sql_server_reason == Some(Reason::NoReadySecondary)
        && refusal.ineligible_replicas.first().is_some_and(|one| {
            one.obstacle.sql_error().is_some() || one.obstacle == FailoverObstacle::NodePaused
        });
    let clause = match refusal.sql_server_reason.map(Reason::sql_error) {
        Some(Some(number)) if !is_given(number) && !has_other_error => {
            format!("SQL Server refuses ({number}): {why}")
        }
        // SQL Server may accept that statement, without an effect.
        Some(_) if refusal.sql_server_reason == Some(Reason::ResumeIsNotEnough) => why,
        Some(_) if matches!(failure, CommandFailure::Refused(Verb::Failover, _)) => {
            format!("SQL Server refuses the failover: {why}")
        }
        Some(_) => format!("SQL Server refuses: {why}"),
        None => format!("{what}, because {why}"),
    };
    let stays =
        refusal.online_primary_node.filter(|_| matches!(failure, CommandFailure::Refused(Verb::Failover, _)));
    let stays = stays.map(|on| format!("; {name} stays online on {}", format_node(estate, on)));
    (clause + &stays.unwrap_or_default(), remedy)
}

fn describe_workaround(estate: &Estate, workaround: Workaround, group_name: &str) -> Statement {
    let first = if workaround.is_preparation { "first " } else { "" };
    match workaround.detour {
        Detour::Resume(paused) => advice_to_resume(estate, paused),
        Detour::MoveInstance { role, to } => Statement::to_do(format!(
            "{first}move role {}{}: {group_name} follows its instance",
            format_role(estate, role),
            to.map_or_default(|to| format!(" to {}", format_node(estate, to)))
        )),
        Detour::FailOver { availability_group, to } => {
            Statement::to_do(format!("{first}fail over in SQL Server, on {}", format_node(estate, to)))
                .with_commands([failover_command(estate, availability_group)])
        }
    }
}

fn advice_after_refusal(
    estate: &Estate,
    failure: CommandFailure,
    refusal: &ReplicaCommandFailure,
) -> Option<Statement> {
    match refusal.sql_server_reason {
        Some(Reason::AutomaticNeedsSynchronous) => {
            return Some(Statement::to_do(
                "set synchronous commit before automatic failover, and manual failover before asynchronous commit",
            ));
        }
        Some(Reason::TooManyReplicasInMode) => {
            return Some(Statement::to_do("first take another replica out of that mode"));
        }
        Some(Reason::QuorumWasForced) => {
            let force = tsql::forced_failover_statement(&estate.resources[refusal.availability_group].name);
            let advice = Statement::to_do("force the failover on the replica that should become the primary");
            return Some(advice.with_commands([CommandV1::on_server(force)]));
        }
        Some(Reason::ResumeIsNotEnough) => {
            let group = estate.availability_group(refusal.availability_group)?;
            let replica = estate.replica_able_to_run_on(group, refusal.target_node?)?;
            return stalls::advise(estate, replica);
        }
        Some(Reason::AlreadyPrimary | Reason::Locked) => return None,
        _ if matches!(failure, CommandFailure::Refused(Verb::Set | Verb::Resume, _)) => return None,
        _ => {}
    }
    let alternative = refusal.working_failover_target.filter(|ready| Some(*ready) != refusal.target_node);
    let tool = if is_by_cluster(failure) { " in SQL Server" } else { "" };
    let instead =
        alternative.map(|ready| format!("fail over to {}{tool} instead", format_node(estate, ready)));
    let Some(unfit) = refusal.ineligible_replicas.first() else { return instead.map(Statement::to_do) };
    let advice = advise_on_obstacle(estate, unfit, "");
    Some(match instead {
        Some(instead) => advice.after_alternative(instead),
        None => advice,
    })
}

/// Returns the advice to fail over in SQL Server, for when the cluster refuses to move an availability group
/// whose replicas are unknown.
pub(crate) fn sql_failover_advice(estate: &Estate, resource: ResourceId) -> Statement {
    let name = quoted_group_name(estate, resource);
    Statement::to_do(format!(
        "SQL Server controls where {name} can run, so fail over from a synchronized secondary"
    ))
    .with_commands([failover_command(estate, resource)])
}

/// Returns the advice for resuming the replicas that a forced failover has suspended.
pub(crate) fn resume_replicas_advice(
    estate: &Estate,
    resource: ResourceId,
    suspended: NodeSet,
    diverged: NodeSet,
) -> Statement {
    let known = estate.availability_group(resource).and_then(|group| group.databases.as_ref()?.first());
    let statement = tsql::resume_data_movement_statement(known.map_or("NAME", String::as_str));
    let save = if diverged.is_empty() {
        String::new()
    } else {
        format!(
            "save the rows on {} that the new primary lacks, because resuming rolls them back; then ",
            format_nodes(estate, diverged)
        )
    };
    Statement::to_do(format!("{save}resume each database on {}", format_nodes(estate, suspended)))
        .with_commands([CommandV1::on_server(statement)])
}

/// Says which kinds of object were not compared between the replicas.
pub(crate) fn not_compared(estate: &Estate, kinds: &[ServerObjectKind]) -> Statement {
    let question = describe_not_compared(kinds);
    if estate.replicas.iter().all(|replica| replica.compared.is_empty()) {
        let clause = format!("{question} (run the replica query: `callboard import --query`)");
        return Statement::new(LabelV1::NotChecked, clause).with_detail(HOW_TO_COMPARE);
    }
    let mut missing = missing_lists(estate);
    missing.retain(|(_, kind)| kinds.contains(kind));
    let servers = BTreeSet::from_iter(missing.iter().map(|(replica, _)| display_host(&replica.server_name)));
    let have_all_answered = missing.iter().all(|(replica, _)| !replica.compared.is_empty());
    let advice = if have_all_answered {
        "check the rights that the replica query names"
    } else {
        "run the replica query there"
    };
    let servers = join_list(servers, "and");
    Statement::new(
        LabelV1::NotChecked,
        format!("{question}: no complete, current list from {servers}; {advice}"),
    )
}

/// Lists each kind of server object that stays behind in a failover, with the replicas on which it was not read.
pub(crate) fn missing_lists(estate: &Estate) -> Vec<(&Replica, ServerObjectKind)> {
    let mut missing = Vec::new();
    for group in estate.availability_groups.iter().filter(|group| group.replicas.len() > 1) {
        for replica in group.replicas.iter().map(|id| &estate.replicas[*id]) {
            let kinds = group.kinds_left_behind().filter(|kind| !replica.compared.contains(kind));
            missing.extend(kinds.map(|kind| (replica, kind)));
        }
    }
    missing
}
