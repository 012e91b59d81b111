//! Words why a replica gets no data or lags, where the export shows it.

use callboard_plan::only_command;
use callboard_sim::impact::fix::Fix;
use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::down_state::DownState;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{Flaw, FlawKind};
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::replica_health::{EndpointFault, SuspendCause, UnusableState};
use callboard_sim::model::stall::{Excess, Stall};
use callboard_text::phrases::{display_duration, display_host, join_list};
use callboard_text::takeover::describe_fix;
use callboard_text::{fixes, printable, tsql};

use crate::answer::{FixId, Statement};
use crate::json::parts::CommandV1;

pub(crate) struct StallWording {
    pub(crate) clause: String,
    pub(crate) fix: String,
}

/// Several groups have no databases in common, so `names_databases` is false for them.
pub(crate) fn describe(
    estate: &Estate,
    id: ReplicaId,
    stall: Stall<'_>,
    names_databases: bool,
) -> StallWording {
    let replica = &estate.replicas[id];
    let server = display_host(&replica.server_name);
    let cause = match stall {
        Stall::ServerDown => {
            let state = down_state(estate, id);
            let recovers = if state == DownState::ServerDown { "runs" } else { "is back in the cluster" };
            StallWording {
                clause: format!("its server {}", state.predicate()),
                fix: format!("check that it catches up once the server {recovers}"),
            }
        }
        Stall::SecondPrimary => StallWording {
            clause: format!("the group has two primaries: {server} also runs as one, so their data diverges"),
            fix: "keep clients away from one of them, and save its changes before it rejoins".to_owned(),
        },
        Stall::InstanceStopped => {
            StallWording { clause: format!("SQL Server is stopped on {server}"), fix: advise_start(&server) }
        }
        Stall::UnfitEndpoint(host, fault) => unfit_endpoint(&estate.replicas[host], fault),
        Stall::NoPrimary => StallWording {
            clause: "it is RESOLVING, because the group has no primary".to_owned(),
            fix: "check that it catches up once the group is online".to_owned(),
        },
        Stall::Resolving => StallWording {
            clause: "it is RESOLVING".to_owned(),
            fix: format!(
                "check that {server} reaches the cluster, and look in its error log for why it has no role"
            ),
        },
        Stall::UnusableOnPrimary(primary) => unusable_on_primary(&estate.replicas[primary]),
        Stall::Endpoint(flaw) => endpoint(estate, replica, flaw),
        Stall::Disconnected(error) => StallWording {
            clause: failed_connection(error),
            fix: format!(
                "check that {server} runs, and that it and the primary reach each other's endpoints"
            ),
        },
        Stall::NotJoined(names) => {
            let databases = list_databases(names);
            StallWording {
                clause: format!("it has not joined {databases}"),
                fix: format!("seed or restore {databases} on {server}, and join the AG there"),
            }
        }
        Stall::Unusable(state) => unusable_databases(replica, state),
        Stall::SuspendedOnPrimary(primary) => {
            let StallWording { clause, fix } = suspension(&estate.replicas[primary], names_databases);
            StallWording { clause: format!("{clause} on the primary"), fix }
        }
        Stall::Suspended => suspension(replica, names_databases),
        Stall::Unexplained => {
            let databases =
                join_list(estate.unexplained_databases(id).into_iter().map(|name| display_host(name)), "and");
            StallWording {
                clause: format!("{server} gets no data for {databases}, for a reason that was not read"),
                fix: format!("look in the error log of {server} for why {databases} stopped synchronizing"),
            }
        }
    };
    match Fix::of_stall(estate, id, stall).filter(|_| names_databases) {
        Some(fix) => StallWording { fix: fixes::describe(estate, &fix), ..cause },
        None => cause,
    }
}

pub(crate) fn advise_start(server: &str) -> String {
    format!("look in the error log of {server} for why it stopped, and start it and its Agent")
}

/// Returns the state of the node of a replica that the cluster lists as Down.
pub(crate) fn down_state(estate: &Estate, id: ReplicaId) -> DownState {
    estate.replica_nodes(id).iter().next().map_or(DownState::ServerDown, |node| DownState::of(estate, node))
}

/// Returns all the work that gets data to a replica, in order; `None` if the estate states no reason.
pub(super) fn advise(estate: &Estate, id: ReplicaId) -> Option<Statement> {
    let mut stalls = estate.stalls(id);
    stalls.retain(|stall| *stall != Stall::ServerDown);
    let mut steps = precautions(estate, id);
    steps.extend(stalls.iter().map(|stall| describe(estate, id, *stall, true).fix));
    let fixes: Option<Vec<Fix>> = stalls.iter().map(|stall| Fix::of_stall(estate, id, *stall)).collect();
    let command = fixes.and_then(|fixes| only_command(estate, &fixes)).map(CommandV1::on_server);
    let advice = Statement::to_do(steps.join("; then ")).with_commands(command);
    (!steps.is_empty()).then(|| advice.advising([FixId::of_data_movement(estate, id)]))
}

/// Returns the steps to take before a replica gets data again, so that no automatic failover upgrades its databases.
pub(crate) fn precautions(names: &dyn fixes::Names, id: ReplicaId) -> Vec<String> {
    let estate = names.estate();
    let repairs = estate.stalls(id).into_iter().filter_map(|stall| Fix::of_stall(estate, id, stall));
    fixes::precautions(names, &Vec::from_iter(repairs))
}

pub(crate) fn list_databases(names: &[String]) -> String {
    join_list(names.iter().map(|name| display_host(name)), "and")
}

fn unusable_databases(replica: &Replica, state: UnusableState) -> StallWording {
    let own = replica.health.unusable_databases.iter().filter(|(_, own)| *own == state);
    let names = Vec::from_iter(own.map(|(name, _)| display_host(name)));
    let (noun, verb) = if names.len() == 1 { ("database", "is") } else { ("databases", "are") };
    let database = join_list(names, "and");
    let server = display_host(&replica.server_name);
    let step = match state {
        UnusableState::Suspect => {
            format!("find the cause in the error log of {server}, then resume or reseed {database} there")
        }
        UnusableState::Reverting | UnusableState::Initializing => {
            format!("wait until {database} synchronizes on {server}, or reseed it")
        }
    };
    StallWording {
        clause: format!("{noun} {database} {verb} {} there", printable(&replica.name_of_state(state))),
        fix: format!("{step}; do not force a failover, after which it would not start"),
    }
}

fn unusable_on_primary(primary: &Replica) -> StallWording {
    let databases = primary.health.unusable_databases.iter().map(|(name, state)| {
        format!("{} is {}", display_host(name), printable(&primary.name_of_state(*state)))
    });
    StallWording {
        clause: format!("database {} on the primary", join_list(databases, "and")),
        fix: format!(
            "look in the error log of {} for the cause, or for the progress of a recovery",
            display_host(&primary.server_name)
        ),
    }
}

fn unfit_endpoint(host: &Replica, fault: EndpointFault) -> StallWording {
    let server = display_host(&host.server_name);
    match fault {
        EndpointFault::Missing => StallWording {
            clause: format!("{server} has no database mirroring endpoint"),
            fix: format!("create the endpoint on {server}, and grant the other replicas CONNECT on it"),
        },
        EndpointFault::Authentication => StallWording {
            clause: format!("the endpoint of {server} takes another authentication than that of the primary"),
            fix: format!("on {server}, run ALTER ENDPOINT with the AUTHENTICATION of the primary"),
        },
    }
}

/// Returns the predicate for a replica that is far behind.
pub(crate) fn describe_excess(estate: &Estate, excess: Excess) -> String {
    let limit = display_duration(estate.assumptions.time(Assumption::TolerableLag));
    let measured = match excess {
        Excess::SendQueue(_) => return "had a long send queue at collection time".to_owned(),
        Excess::Lag(lag) => format!("was {} behind", display_duration(lag)),
        Excess::RedoLag(lag) => {
            format!("has every commit, but its redo was {} behind", display_duration(lag))
        }
        Excess::RedoTime(time) => format!("needed about {} for its redo queue", display_duration(time)),
    };
    format!("{measured} at collection time (assumed limit: {limit})")
}

fn failed_connection(error: &str) -> String {
    format!("its last connection failed: {}", printable(error.trim_end_matches('.')))
}

fn endpoint(estate: &Estate, replica: &Replica, flaw: &Flaw) -> StallWording {
    let clause = match &replica.health.connect_error {
        Some(error) if flaw.kind != FlawKind::EndpointStopped => failed_connection(error),
        _ if flaw.subject == replica.server_name => flaw.kind.info().summary.to_owned(),
        _ => format!("the endpoint of the primary {} is not started", display_host(&flaw.subject)),
    };
    StallWording { clause, fix: describe_fix(estate, flaw) }
}

fn suspension(replica: &Replica, names_databases: bool) -> StallWording {
    let reason = replica.health.suspend_reason.as_deref();
    let databases = &replica.suspended_databases;
    let first = match replica.health.suspend_cause() {
        SuspendCause::Unread => {
            "look in its error log for why it was suspended, save any changes that a forced failover has left behind"
        }
        SuspendCause::User => "ask why somebody suspended it",
        SuspendCause::ForcedFailover => "save the changes that the forced failover left behind",
        SuspendCause::Error => "correct the cause in its error log, such as a full disk",
    };
    let mut clause = "data movement is suspended".to_owned();
    clause.extend(reason.map(|reason| format!(" ({})", printable(reason))));
    if names_databases && !databases.is_empty() {
        clause += &format!(" for {}", list_databases(databases));
    }
    let statement = match &databases[..] {
        [only] if names_databases => format!("`{}`", printable(&tsql::resume_data_movement_statement(only))),
        _ => "ALTER DATABASE with SET HADR RESUME".to_owned(),
    };

    StallWording {
        clause,
        fix: format!("{first}, then run {statement} on {}", display_host(&replica.server_name)),
    }
}

/// A small queue is normal, and explains no lag.
pub(crate) fn send_queue(replica: &Replica) -> Option<StallWording> {
    let megabytes = replica.health.send_queue? / 1024;
    (megabytes > 0).then(|| StallWording {
        clause: format!("{megabytes} MB of log had not been sent to it"),
        fix: format!("check the network to {}, and its log disk", display_host(&replica.server_name)),
    })
}
