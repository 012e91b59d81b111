//! Words why a replica gets no data or lags, where the export shows it.

use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::replica_health::UnusableState;
use callboard_sim::verdict::diagnosis::Defect;

use super::naming::Naming;
use crate::text::phrases::{display_host, join_list};
use crate::text::printable;

pub(super) struct Cause {
    pub(super) clause: String,
    pub(super) fix: String,
}

pub(super) fn find(estate: &Naming<'_>, defect: &Defect) -> Vec<Cause> {
    let Some(replica) = defect.replica().map(|id| &estate.replicas[id]) else { return Vec::new() };
    match defect {
        Defect::ReplicaWithoutData(id) => {
            let unusable =
                UnusableState::ALL.into_iter().filter_map(|state| unusable_databases(replica, state));
            let connection = stopped_server(estate, *id).or_else(|| lost_connection(replica));
            unusable.chain(connection).chain(suspension(replica, estate.is_own())).collect()
        }
        Defect::ReplicaBehind(_) | Defect::ReplicaFarBehind(_) => Vec::from_iter(send_queue(replica)),
        _ => Vec::new(),
    }
}

fn unusable_databases(replica: &Replica, state: UnusableState) -> Option<Cause> {
    let own = replica.health.unusable_databases.iter().filter(|(_, own)| *own == state);
    let names = Vec::from_iter(own.map(|(name, _)| display_host(name)));
    let (noun, verb) = match names.len() {
        0 => return None,
        1 => ("database", "is"),
        _ => ("databases", "are"),
    };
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
    Some(Cause {
        clause: format!("{noun} {database} {verb} {} there", state.name()),
        fix: format!("{step}; do not force a failover, after which it would not start"),
    })
}

fn stopped_server(estate: &Estate, replica: ReplicaId) -> Option<Cause> {
    let is_down = estate.replica_nodes(replica).iter().all(|node| !estate.cluster.nodes[node].starts_up);
    is_down.then(|| Cause {
        clause: "its server is down".to_owned(),
        fix: "check that it catches up once the server runs".to_owned(),
    })
}

fn lost_connection(replica: &Replica) -> Option<Cause> {
    let server = display_host(&replica.server_name);
    if replica.health.is_endpoint_stopped {
        let info = FlawKind::EndpointStopped.info();
        return Some(Cause { clause: info.summary.to_owned(), fix: (info.fix)(&server, &server) });
    }
    let error = printable(replica.health.connect_error.as_ref()?.trim_end_matches('.'));
    Some(Cause {
        clause: format!("its last connection failed: {error}"),
        fix: format!("check that {server} runs, and that it and the primary reach each other's endpoints"),
    })
}

/// Several groups have no databases in common, so `names_databases` is false for them.
fn suspension(replica: &Replica, names_databases: bool) -> Option<Cause> {
    let reason = replica.health.suspend_reason.as_deref();
    let databases = &replica.suspended_databases;
    if reason.is_none() && databases.is_empty() {
        return None;
    }
    // SQL Server suspends a database that it cannot use, which has a cause of its own.
    let unusable = &replica.health.unusable_databases;
    if !unusable.is_empty() && databases.iter().all(|name| unusable.iter().any(|(own, _)| own == name)) {
        return None;
    }
    let first = match reason.unwrap_or_default() {
        "" => "look in its error log for why it was suspended",
        "SUSPEND_FROM_USER" => "ask why somebody suspended it",
        "SUSPEND_FROM_PARTNER" => "save the changes that the forced failover left behind",
        _ => "correct the cause in its error log, such as a full disk",
    };
    let mut clause = "data movement is suspended".to_owned();
    clause.extend(reason.map(|reason| format!(" ({})", printable(reason))));
    if names_databases && !databases.is_empty() {
        clause += &format!(" for {}", join_list(databases.iter().map(|name| display_host(name)), "and"));
    }
    Some(Cause {
        clause,
        fix: format!(
            "{first}, then run ALTER DATABASE with SET HADR RESUME on {}",
            display_host(&replica.server_name)
        ),
    })
}

/// A small queue is normal, and explains no lag.
fn send_queue(replica: &Replica) -> Option<Cause> {
    let megabytes = replica.health.send_queue? / 1024;
    (megabytes > 0).then(|| Cause {
        clause: format!("{megabytes} MB of log had not been sent to it"),
        fix: format!("check the network to {}, and its log disk", display_host(&replica.server_name)),
    })
}
