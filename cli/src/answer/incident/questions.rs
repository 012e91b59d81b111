//! Lists what the logs leave open about the cause of an incident.

use callboard_validator::logs::{Cause, Doubt, Incident, LogSource, SystemEvent};

use super::advice::IncidentAdvice;
use super::resource_error::ResourceError;
use super::{LogFiles, history, is_in_error_logs_only, outage, reasons};

pub(super) fn open_questions(
    incident: &Incident,
    has_error_code: bool,
    knows_obstacle: bool,
    files: &LogFiles,
) -> Vec<String> {
    let cause = incident.cause;
    let is_told = incident
        .doubts
        .iter()
        .any(|doubt| matches!(doubt, Doubt::OldLogMissing | Doubt::OldLogSilent | Doubt::OldLogTranslated));
    let by_error_log = match cause {
        Cause::Unknown => {
            Some("whether this was a planned move or a failed health check; cluster.log shows that")
        }
        Cause::AdminMove if !incident.is_cause_certain => Some(
            "whether a failed health check took the role offline instead, which looks the same here; cluster.log shows that",
        ),
        Cause::QuorumLost => {
            Some("whether the Cluster service lost quorum or was stopped; cluster.log shows that")
        }
        Cause::NodeStopped if !incident.is_cause_certain => {
            Some("whether the Cluster service was stopped or lost quorum; cluster.log shows that")
        }
        _ => None,
    };
    let lacks_cluster_log =
        is_in_error_logs_only(incident) && !incident.given_logs.contains(&LogSource::ClusterLog);
    let mut questions = match by_error_log.filter(|_| lacks_cluster_log) {
        _ if is_told && cause == Cause::Unknown => Vec::new(),
        Some(question) => vec![question],
        None => general_questions(incident, has_error_code),
    };
    // The logs of the cluster show whether the node went down with SQL Server.
    let is_settled = |later: &Cause| matches!(later, Cause::HeartbeatsLost | Cause::SqlStopped);
    if let Some(question) = reasons::open_question(incident) {
        questions = vec![question];
    } else if incident.fatal_exception().is_some() {
        questions = vec!["what raised the exception; the memory dump shows that"];
    } else if let Some(event) = &incident.system_event {
        questions = match event {
            SystemEvent::WindowsCrash => vec!["whether Windows crashed, was reset or lost power"],
            SystemEvent::ServiceCrash => vec!["why the process ended"],
            SystemEvent::ShutdownRequest { .. } if outage::requester(incident).is_some() => Vec::new(),
            SystemEvent::ShutdownRequest { .. } => vec!["who requested the shutdown"],
        };
    } else if cause == Cause::Crashed && incident.consequences.iter().any(is_settled) {
        questions = vec!["why it ended"];
    } else if incident.has_lost_node_survived() {
        questions = vec!["whether that node was cut off or frozen"];
    }
    questions
        .into_iter()
        .map(str::to_owned)
        .chain(history::open_questions(incident, knows_obstacle, files))
        .collect()
}

fn general_questions(incident: &Incident, has_error_code: bool) -> Vec<&'static str> {
    let cause = incident.cause;
    let mut questions = vec![if has_error_code {
        ResourceError::open_question(cause)
    } else {
        IncidentAdvice::for_cause(cause).open_question
    }];
    if !incident.is_cause_certain && cause != Cause::Unknown {
        questions.push("whether this came first or only came with the failure; read the minutes before it");
    }
    questions
}
