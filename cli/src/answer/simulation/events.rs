//! Clauses about the event that decides a run, and about whatever stays away at its end.

use callboard_sim::model::cluster::HangRecoveryAction;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::service::StartType;
use callboard_sim::model::time::SimTime;
use callboard_sim::record::{Record, RecordKind};
use callboard_sim::verdict::{Absence, ReplicaAbsence};
use callboard_sim::world::reason::Reason;
use callboard_text::phrases::{display_duration, display_host, singular_or_plural};

use super::AssessedRun;
use crate::answer::Statement;
use crate::answer::phrases::actions::describe_action;
use crate::answer::phrases::wording::{format_node, format_nodes};
use crate::json::parts::LabelV1;

const MAX_ABSENCES: usize = 3;

/// Describes, as a clause, a measure of Windows that hits more than the part that failed.
pub(super) fn describe_intervention(estate: &Estate, record: &Record) -> Option<String> {
    let name = |node| format_node(estate, node);
    Some(match record.what {
        RecordKind::ClusterServiceHung { node, action: HangRecoveryAction::Bugcheck } => {
            format!("Windows stops {} with a bugcheck (0x9E) and restarts it", name(node))
        }
        RecordKind::ClusterServiceHung { node, action: HangRecoveryAction::EndProcess } => {
            format!("Windows ends the Cluster service on {}", name(node))
        }
        RecordKind::NodeStateChanged { node, .. } if matches!(record.reason, Reason::NoReplies { .. }) => {
            format!("the cluster removes {}, which is not responding", name(node))
        }
        RecordKind::NodeQuarantined { node, .. } => format!("the cluster quarantines {}", name(node)),
        RecordKind::MonitorRestarted { node } => format!(
            "the cluster ends a Resource Hosting Subsystem (RHS) on {}, with all resources in it",
            name(node)
        ),
        _ => return None,
    })
}

/// Describes the gravest such measure in a run.
pub(super) fn deciding_event(assessed: &AssessedRun<'_>) -> Option<String> {
    let stops_machine = |record: &Record| {
        matches!(record.what, RecordKind::ClusterServiceHung { action: HangRecoveryAction::Bugcheck, .. })
    };
    let (record, clause) = (assessed.run.trace.iter())
        .filter_map(|record| Some((record, describe_intervention(assessed.estate(), record)?)))
        .min_by_key(|(record, _)| !stops_machine(record))?;
    let more = match record.what {
        _ if stops_machine(record) => ": non-clustered services there stop too".to_owned(),
        RecordKind::NodeQuarantined { .. } => format!(": {}", record.reason),
        _ => String::new(),
    };
    Some(format!("{}, {clause}{more}", describe_delay(assessed, record.at)))
}

/// Says how long after the latest step something happens. It names that step unless it is the first.
fn describe_delay(assessed: &AssessedRun<'_>, at: SimTime) -> String {
    let steps = &assessed.injected_actions;
    let latest = steps.iter().rfind(|(start, _)| *start <= at);
    let delay = display_duration(at.since(latest.map_or(SimTime::START, |(start, _)| *start)));
    match latest.filter(|(start, _)| *start > steps[0].0) {
        Some((_, action)) => format!("{delay} after {}", describe_action(assessed.estate(), action)),
        None => format!("after {delay}"),
    }
}

/// Says why nodes, replicas or the witness are away at the end.
pub(super) fn describe_absences(assessed: &AssessedRun<'_>) -> Vec<Statement> {
    let mut clauses = Vec::new();
    for clause in assessed.absences().iter().map(|absence| describe_absence(assessed, absence)) {
        // One instance can have the replicas of many groups.
        if !clauses.contains(&clause) {
            clauses.push(clause);
        }
    }

    let state = |clause| Statement::new(LabelV1::Effect, clause);
    let mut statements = Vec::from_iter(clauses.into_iter().map(state));
    if statements.len() > MAX_ABSENCES {
        let more = statements.split_off(MAX_ABSENCES - 1).len();
        statements.push(state(format!("{more} more components stay down")).with_option("--show after"));
    }
    statements
}

fn describe_absence(assessed: &AssessedRun<'_>, absence: &Absence) -> String {
    let estate = assessed.estate();
    match absence {
        Absence::Partitioned(nodes) => format!(
            "{} {} cannot reach all other nodes",
            format_nodes(estate, *nodes),
            singular_or_plural(
                nodes.len() as usize,
                "stays out of the cluster: it",
                "stay out of the cluster: they"
            )
        ),
        Absence::Node(node, reason) => {
            format!("{} stays out of the cluster: {}", format_node(estate, *node), reason.text)
        }
        Absence::Replica(replica, reason) => {
            let reason = match reason {
                ReplicaAbsence::Stopped(StartType::Automatic) => "its SQL Server is not running",
                ReplicaAbsence::Stopped(StartType::Manual) => {
                    "its SQL Server is not running, and does not start at boot (startup type Manual)"
                }
                ReplicaAbsence::Stopped(StartType::Disabled) => "its SQL Server service is disabled",
                ReplicaAbsence::Hung => "its SQL Server does not respond",
                ReplicaAbsence::Unreachable => "it cannot reach the primary",
                ReplicaAbsence::Older => "it runs an older version of SQL Server than the primary",
                ReplicaAbsence::DatabaseLost => "its copy of a database has lost its files",
            };
            format!(
                "replica {} is not synchronizing: {reason}",
                display_host(&estate.replicas[*replica].server_name)
            )
        }
        Absence::Witness(reason) => format!("the witness stays offline: {}", reason.text),
        Absence::WitnessUntilRetry(at) => {
            let start =
                estate.cluster.witness.and_then(|witness| assessed.run.offline_since(witness.resource));
            let length = display_duration(at.since(start.unwrap_or(assessed.run.last.now)));
            format!("the witness stays offline until the cluster retries it after {length}")
        }
    }
}
