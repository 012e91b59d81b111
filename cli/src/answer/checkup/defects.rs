//! Words what is broken now.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::causes::{excess_redo, failed_beside, failed_providers};
use callboard_sim::impact::fix::{Fix, Need};
use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::down_state::DownState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use callboard_sim::model::replica_health::ReportedRole;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::stall::{Excess, Stall};
use callboard_sim::model::time::Millis;
use callboard_sim::verdict::diagnosis::{Defect, cannot_commit};
use callboard_text::fixes::{self, name_replica};
use callboard_text::phrases::{display_duration, display_host, join_list, name_few, singular_or_plural};
use callboard_text::printable;
use callboard_text::side_effects::describe_gaps;
use callboard_text::takeover::{describe_fix, describe_flaw};
use callboard_validator::words::names::same_name;

use super::naming::Naming;
use super::{full_logs, remedies};
use crate::answer::phrases::wording::{
    describe_wrong_configuration, format_node, format_nodes, format_resource, format_resources, format_role,
};
use crate::answer::phrases::{links, packages, stalls};
use crate::json::checkup::ProblemV1;

pub(super) const HOP_ADVICE: &str = "choose one of the fixes that `callboard hop` simulates";

const SEE_WAY_BACK: &str = "follow the steps with which `callboard report` begins";

/// Fills in `summary`, `fix` and `command`.
pub(super) fn describe(estate: &Naming<'_>, defect: &Defect, problem: &mut ProblemV1) {
    problem.summary = summarize(estate, defect);
    if let Some(service) = service_installed_nowhere(estate, defect) {
        problem.fix =
            vec![format!("correct the service name, or install the service: no node has `{service}`")];
        return;
    }
    problem.fix = vec![advise(estate, defect)];
    if is_commit_blocked(estate, defect) {
        problem.cause = Some("too few secondaries are synchronized".to_owned());
        return;
    }
    add_replica_causes(estate, defect, problem);
    if let Defect::Offline(role, named) = defect {
        let failed = failed_beside(estate, *role, named).into_iter();
        problem
            .further_causes
            .extend(failed.map(|one| format!("{} has failed", format_resource(estate, one))));
        if let Some(group) =
            estate.availability_group_in_role(*role).filter(|group| named.contains(&group.resource))
        {
            let primary = group.initial_primary;
            if estate.replicas[primary].health.is_instance_stopped {
                problem.cause = Some(stalls::describe(estate, primary, Stall::InstanceStopped, false).clause);
            } else if group
                .replicas
                .iter()
                .any(|id| estate.replicas[*id].health.reported_role == Some(ReportedRole::Resolving))
            {
                problem.summary += ", and has no primary (RESOLVING)";
                // A role that somebody has taken offline only needs a start.
                if estate.groups[*role].persistent_state || estate.resources[group.resource].starts_failed {
                    problem.fix = vec![SEE_WAY_BACK.to_owned()];
                }
                return;
            }
        }
        problem.command = Some("Get-ClusterLog -TimeSpan 60".to_owned());
        add_start_obstacles(estate, named, problem);
    } else if let Defect::LogFull(primary, log) = defect {
        problem.cause = full_logs::describe_waits(&log.waits(&estate.replicas[*primary].health));
    } else if let Defect::LogNearlyFull(primary, held) = defect {
        problem.cause = Some(full_logs::describe_holder(&estate.replicas[*primary], held));
    } else if let Defect::PackagesUnserved(unserved) = defect {
        problem.cause = Some(packages::describe_why_unserved(estate, *unserved));
    } else if let Defect::LockedOut(_, logins) = defect {
        problem.cause = Some(describe_gaps(logins));
    } else if let Defect::NodePaused(node) = defect {
        remedies::describe_fixes(estate, &[Fix::resume_node(estate, *node)], problem);
    } else if let Defect::WitnessOffline(witness) = defect {
        problem.fix.splice(..0, fixes::precautions(estate, &[Fix::BringOnline(*witness)]));
    }
}

/// Replaces the advice to find out why services are offline, where the estate shows what they wait for or lack.
fn add_start_obstacles(estate: &Estate, offline: &[ResourceId], problem: &mut ProblemV1) {
    let mut steps = Vec::new();
    let failed = BTreeSet::from_iter(offline.iter().flat_map(|one| failed_providers(estate, *one)));
    if !failed.is_empty() {
        steps.push(format!(
            "find out why {} {} failed, with `callboard explain` on the cluster log",
            format_resources(estate, &failed),
            singular_or_plural(failed.len(), "has", "have")
        ));
    }

    let mut flaws = offline.iter().flat_map(|one| &estate.resources[*one].flaws);
    let wrong_name = flaws.find(|flaw| {
        matches!(flaw.kind, FlawKind::VirtualServerNameStale | FlawKind::VirtualServerNameEmpty)
    });
    if let Some(flaw) = wrong_name {
        problem.command = None;
        problem.further_causes.push(describe_flaw(estate, flaw));
        steps.extend([describe_fix(estate, flaw), "bring the role online".to_owned()]);
    }

    if !steps.is_empty() {
        problem.fix = steps;
    }
}

/// Replaces the advice to find out why a replica gets no data or lags, where the estate shows it.
fn add_replica_causes(estate: &Naming<'_>, defect: &Defect, problem: &mut ProblemV1) {
    let (mut clauses, mut steps) = (Vec::new(), Vec::new());
    if let Defect::ReplicaWithoutData(id) = *defect {
        steps = stalls::precautions(estate, id);
        let is_out_of_cluster = estate.stalls(id).contains(&Stall::ServerDown)
            && stalls::down_state(estate, id) != DownState::ServerDown;
        if estate.is_disconnected_without_reason(id) {
            clauses.push("it is DISCONNECTED".to_owned());
            steps.push(stalls::describe(estate, id, Stall::Disconnected(""), false).fix);
        }
        for stall in estate.stalls(id) {
            let cause = stalls::describe(estate, id, stall, estate.is_own());
            // The summary has the databases that were not joined.
            if !matches!(stall, Stall::NotJoined(_)) && !clauses.contains(&cause.clause) {
                clauses.push(cause.clause);
            }
            // Without the cluster, a replica cannot recover its databases, so their state proves no damage.
            if !(is_out_of_cluster && matches!(stall, Stall::Unusable(_))) {
                steps.push(cause.fix);
            }
        }
    } else if let Defect::ReplicaFarBehind(id) = *defect
        && let Some(Excess::RedoLag(_) | Excess::RedoTime(_)) = estate.excess_backlog(id)
    {
        let server = display_host(&estate.replicas[id].server_name);
        steps.push(format!("look on {server} for a reader that blocks redo, or for a slow data disk"));
    } else if let Defect::ReplicaBehind(id) | Defect::ReplicaFarBehind(id) = *defect
        && estate.backlog(id).is_some_and(|backlog| backlog.send_queue.is_some())
        && let Some(cause) = stalls::send_queue(&estate.replicas[id])
    {
        clauses.push(cause.clause);
        steps.push(cause.fix);
    }
    let mut clauses = clauses.into_iter();
    // A database can have been left out long before the other faults began.
    if defect.replica().is_some_and(|id| estate.replicas[id].missing_databases.is_empty()) {
        problem.cause = clauses.next().or(problem.cause.take());
    }
    problem.further_causes.extend(clauses);
    if let Defect::ReplicaFarBehind(id) = *defect
        && let Some(redo) = excess_redo(estate, id).filter(|redo| Some(*redo) != estate.excess_backlog(id))
    {
        problem.further_causes.push(format!("it also {}", stalls::describe_excess(estate, redo)));
    }
    if !steps.is_empty() {
        problem.fix = steps;
    }
}

pub(super) fn is_commit_blocked(estate: &Estate, defect: &Defect) -> bool {
    matches!(defect, Defect::Offline(_, resources) if resources.iter().all(|one| cannot_commit(estate, *one)))
}

/// Finds a reason for an offline resource that needs no look at the cluster log.
fn service_installed_nowhere<'a>(estate: &'a Estate, defect: &Defect) -> Option<&'a str> {
    let Defect::Offline(_, resources) = defect else { return None };
    resources.iter().find_map(|resource| match &estate.resources[*resource].kind {
        ResourceKind::GenericService { service_name, installed, .. }
            if installed.iter().all(Option::is_none) =>
        {
            Some(service_name.as_str())
        }
        _ => None,
    })
}

pub(super) fn summarize(estate: &Naming<'_>, defect: &Defect) -> String {
    match defect {
        Defect::NoQuorum if !estate.nodes_without_quorum().is_empty() => describe_lost_quorum(estate),
        Defect::NoQuorum => "the cluster is down, because its running nodes have no quorum".to_owned(),
        Defect::ForcedQuorum => "the cluster runs with forced quorum".to_owned(),
        Defect::Offline(role, _) if is_commit_blocked(estate, defect) => {
            format!("role {} is Online, but cannot commit", format_role(estate, *role))
        }
        Defect::Offline(role, resources) => {
            format!("{} offline", name_offline_part(estate, *role, resources))
        }
        Defect::WrongConfiguration(service, effective) => format!(
            "{} runs with the wrong configuration: {}",
            format_resource(estate, *service),
            describe_wrong_configuration(*effective)
        ),
        Defect::PackagesUnserved(unserved) => packages::describe_unserved(estate, *unserved),
        Defect::BrokenChains(count) => {
            format!(
                "{count} {}",
                singular_or_plural(*count, "authentication path fails", "authentication paths fail")
            )
        }
        Defect::LogFull(primary, log) => format!(
            "the log of {} on {} is full and cannot grow, so writes fail (error 9002)",
            display_host(&log.database),
            display_host(&estate.replicas[*primary].server_name)
        ),
        Defect::LogNearlyFull(primary, held) => full_logs::summarize_held(&estate.replicas[*primary], held),
        Defect::LockedOut(primary, _) => {
            format!("clients are locked out of {}", name_replica(estate, *primary))
        }
        Defect::DatabaseUnusable(primary, name) => {
            let replica = &estate.replicas[*primary];
            format!(
                "{} on the primary {}, so clients cannot use it",
                state_unusable(replica, name),
                display_host(&replica.server_name)
            )
        }
        Defect::PartnerStopped(group, server) => format!(
            "SQL Server is stopped on {}, the failover partner of {}",
            display_host(server),
            format_role(estate, estate.resources[*group].group)
        ),
        Defect::BrokenLink(group, link) => links::describe_state(estate, *group, link),
        Defect::NodeDown(node) => {
            format!("server {} {}", format_node(estate, *node), DownState::of(estate, *node).predicate())
        }
        Defect::NodePaused(node) => {
            format!("server {} is paused, so no role can fail over to it", format_node(estate, *node))
        }
        Defect::WitnessOffline(witness) => {
            format!("the witness {} is not online, so it has no vote", format_resource(estate, *witness))
        }
        Defect::ReplicaWithoutData(replica) => {
            let name = name_replica(estate, *replica);
            match (
                list_missing_databases(estate, *replica),
                describe_lag(estate.replicas[*replica].estimated_data_loss),
            ) {
                (Some(databases), _) => format!("{name} has not joined {databases}"),
                // The lag has grown since it was measured, so it is only a lower bound.
                (None, Some(lag)) => {
                    format!("{name} is not synchronizing, and is at least {lag} behind")
                }
                (None, None) => format!("{name} is not synchronizing"),
            }
        }
        Defect::LongRedo(replica) => format!(
            "a failover to {} would need about {} of redo (assumed limit: {})",
            name_replica(estate, *replica),
            display_duration(estate.replicas[*replica].redo_time.unwrap_or_default()),
            display_duration(estate.assumptions.time(Assumption::TolerableRedo))
        ),
        // One reading shows no trend: the replica may have caught up since.
        Defect::ReplicaBehind(replica) => match describe_lag(estate.replicas[*replica].moving_lag()) {
            Some(lag) => {
                format!("{} had not caught up, and was {lag} behind", name_replica(estate, *replica))
            }
            None => format!("{} has not caught up", name_replica(estate, *replica)),
        },
        Defect::ReplicaFarBehind(replica) => format!(
            "{} {}",
            name_replica(estate, *replica),
            estate.excess_backlog(*replica).map_or_else(
                || "was far behind".to_owned(),
                |excess| stalls::describe_excess(estate, excess)
            )
        ),
    }
}

/// Says only what the nodes without quorum show. The others may well run.
fn describe_lost_quorum(estate: &Estate) -> String {
    let seen = estate.nodes_without_quorum();
    let mut text = format!(
        "{} {} no quorum",
        format_nodes(estate, seen),
        singular_or_plural(seen.len() as usize, "has", "have")
    );

    let resolving =
        estate.replicas.iter().filter(|one| one.health.reported_role == Some(ReportedRole::Resolving));
    let groups = BTreeSet::from_iter(resolving.map(|one| format_resource(estate, one.availability_group)));
    if !groups.is_empty() {
        let has = singular_or_plural(groups.len(), "has", "have");
        text += &format!(
            ", and {} {has} no primary there (RESOLVING)",
            name_few(groups.into_iter().collect(), "and")
        );
    }
    let unseen = estate.cluster.all_nodes().difference(seen);
    if estate.is_known_only_without_quorum() {
        text += "; the other nodes are not known";
    } else if !unseen.is_empty() {
        text += &format!("; {} may still run", format_nodes(estate, unseen));
    }
    text
}

fn advise(estate: &Estate, defect: &Defect) -> String {
    let server = |replica: &ReplicaId| display_host(&estate.replicas[*replica].server_name);
    match defect {
        Defect::NoQuorum if !estate.nodes_without_quorum().is_empty() => SEE_WAY_BACK.to_owned(),
        Defect::NoQuorum => {
            "start nodes, or repair the witness, until more than half of the votes are back".to_owned()
        }
        Defect::ForcedQuorum => "start the other nodes with -PreventQuorum until most votes are back, so \
                                 that they form no second cluster"
            .to_owned(),
        Defect::Offline(..) if is_commit_blocked(estate, defect) => {
            "repair its secondaries, or lower REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT until then"
                .to_owned()
        }
        Defect::Offline(_, resources) => {
            let state = if resources.iter().all(|one| estate.resources[*one].starts_failed) {
                singular_or_plural(resources.len(), "has failed", "have failed")
            } else {
                singular_or_plural(resources.len(), "is offline", "are offline")
            };
            format!(
                "find out why {} {state}, and bring {} online once that is repaired; `callboard explain` reads the \
                 cluster log",
                format_resources(estate, resources),
                singular_or_plural(resources.len(), "it", "them")
            )
        }
        Defect::WrongConfiguration(service, _) => {
            format!("correct the configuration of {}, and restart it", format_resource(estate, *service))
        }
        Defect::LogFull(primary, log) => full_logs::advise(&estate.replicas[*primary], log),
        Defect::LogNearlyFull(primary, held) => full_logs::advise_on_held(&estate.replicas[*primary], held),
        Defect::LockedOut(primary, _) => fixes::describe(estate, &Fix::Supply(*primary)),
        Defect::DatabaseUnusable(primary, name) => {
            (FlawKind::DatabaseSuspect.info().fix)(&display_host(name), &server(primary))
        }
        Defect::PartnerStopped(_, server) => stalls::advise_start(&display_host(server)),
        Defect::BrokenLink(_, link) => links::advise(link),
        Defect::PackagesUnserved(unserved) => packages::describe_how_to_serve(estate, *unserved),
        Defect::BrokenChains(_) => HOP_ADVICE.to_owned(),
        Defect::NodeDown(node) => advise_on_node(estate, *node),
        Defect::NodePaused(node) => fixes::describe(estate, &Fix::resume_node(estate, *node)),
        Defect::WitnessOffline(_) => {
            "check that every node reaches the witness, and bring it online".to_owned()
        }
        Defect::ReplicaWithoutData(replica) if estate.is_older_than_primary(*replica) => {
            fixes::describe(estate, &Fix::Provide(Need::Upgrade(*replica)))
        }
        Defect::ReplicaWithoutData(replica) => format!(
            "find out why {} is not synchronizing: check connected_state_desc in \
             sys.dm_hadr_availability_replica_states and suspend_reason_desc in \
             sys.dm_hadr_database_replica_states",
            server(replica)
        ),
        Defect::ReplicaBehind(replica) => format!(
            "find out why {} lags: check log_send_queue_size in sys.dm_hadr_database_replica_states",
            server(replica)
        ),
        Defect::ReplicaFarBehind(replica) | Defect::LongRedo(replica) => format!(
            "find out why {} lags: check log_send_queue_size and redo_queue_size in \
             sys.dm_hadr_database_replica_states",
            server(replica)
        ),
    }
}

fn advise_on_node(estate: &Estate, id: NodeId) -> String {
    let node = format_node(estate, id);
    match DownState::of(estate, id) {
        DownState::ServerDown => format!("find out why {node} is down, and start it"),
        DownState::Quarantined => format!(
            "find out in cluster.log why {node} kept leaving the cluster, then end its quarantine with \
             Start-ClusterNode -ClearQuarantine"
        ),
        DownState::ClusterServiceStopped => format!(
            "look in the System log of {node} for why its Cluster service stopped, check that it is not \
             disabled, and run Start-ClusterNode"
        ),
        DownState::Isolated | DownState::OutOfCluster | DownState::WithoutQuorum | DownState::Unseen => {
            format!("check that the Cluster service runs on {node}, and reaches the other nodes on port 3343")
        }
    }
}

fn list_missing_databases(estate: &Estate, replica: ReplicaId) -> Option<String> {
    let names = &estate.replicas[replica].missing_databases;
    (!names.is_empty()).then(|| stalls::list_databases(names))
}

fn describe_lag(lag: Option<Millis>) -> Option<String> {
    lag.filter(|lag| *lag > Millis::ZERO).map(display_duration)
}

/// Says that a primary keeps its log for the secondaries that get no data (`ag:AG-132`).
pub(super) fn describe_held_log(estate: &Estate, defects: &[Defect]) -> Option<String> {
    let holds_log = |id: &ReplicaId| {
        let is_down = estate.replica_nodes(*id).iter().all(|node| defects.contains(&Defect::NodeDown(node)));
        is_down
            || defects.contains(&Defect::ReplicaWithoutData(*id))
                && !estate.stalls(*id).contains(&Stall::NoPrimary)
                && estate.replicas[*id].missing_databases.is_empty()
    };
    let names: BTreeSet<String> = estate
        .replicas
        .ids()
        .filter(holds_log)
        .map(|id| display_host(&estate.replicas[id].server_name))
        .collect();
    let verb = singular_or_plural(names.len(), "synchronizes", "synchronize");
    (!names.is_empty() && !defects.contains(&Defect::NoQuorum)).then(|| {
        format!(
            "the primary's log cannot be truncated, and grows until {} {verb} again",
            join_list(names, "and")
        )
    })
}

/// Says that replication and change data capture wait for the secondaries that get no data.
pub(super) fn describe_stalled_capture(estate: &Estate, defects: &[Defect]) -> Vec<String> {
    let mut clauses = Vec::new();
    for group in estate.availability_groups.iter().filter(|_| !defects.contains(&Defect::NoQuorum)) {
        let primary = &estate.replicas[group.initial_primary];
        for &id in group.replicas.iter().filter(|id| **id != group.initial_primary) {
            let replica = &estate.replicas[id];
            let is_awaited = !primary.has_trace_flag_1448
                || primary.modes.is_synchronous() && replica.modes.is_synchronous();
            let is_down =
                estate.replica_nodes(id).iter().all(|node| defects.contains(&Defect::NodeDown(node)));
            if !is_awaited || !is_down && !defects.contains(&Defect::ReplicaWithoutData(id)) {
                continue;
            }
            let named = Vec::from_iter(replica.stopped_databases().chain(&replica.health.stalled_databases));
            let is_cut_off =
                is_down || named.is_empty() || estate.stalls(id).iter().any(|stall| stall.is_disconnection());
            let stalled = group
                .replicated_databases
                .iter()
                .filter(|name| is_cut_off || named.iter().any(|one| same_name(one, name)));
            let stalled = Vec::from_iter(stalled.map(|name| display_host(name)));
            if !stalled.is_empty() {
                clauses.push(format!(
                    "replication or CDC waits for {}, and reads no changes of {} until it synchronizes",
                    name_replica(&Naming::own(estate), id),
                    join_list(stalled, "and")
                ));
            }
        }
    }
    clauses
}

/// Names some resources of a role with their verb. The main resource often has the name of its role.
pub(super) fn name_offline_part(estate: &Estate, role: GroupId, resources: &[ResourceId]) -> String {
    let names = format_resources(estate, resources);
    let role = format_role(estate, role);
    if names == role {
        format!("role {role} is")
    } else {
        format!("{names} of role {role} {}", singular_or_plural(resources.len(), "is", "are"))
    }
}

/// Words the state that keeps clients out of a database, such as "database Sales is SUSPECT".
pub(super) fn state_unusable(replica: &Replica, database: &str) -> String {
    let own = replica.health.unusable_databases.iter().filter(|(own, _)| own == database);
    let states = join_list(own.map(|(_, state)| replica.name_of_state(*state)), "and");

    format!("database {} is {}", display_host(database), printable(&states))
}
