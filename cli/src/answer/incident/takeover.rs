//! Says that a takeover failed, and with which error.

use callboard_diagnosis::reference::messages::find::{LoggedMessage, search_start_error};
use callboard_text::phrases::{display_host, quoted_name};
use callboard_validator::logs::{Cause, FailedTakeover, Incident, LogSource};

use super::next_step;
use super::resource_error::ResourceError;
use crate::answer::phrases::known_message::GET_CLUSTER_LOGS;
use crate::json::parts::{CommandV1, StepV1};

pub(super) struct TakeoverFailure {
    pub(super) title: String,
    /// The reason in a clause, if the logs have it.
    pub(super) why: Option<String>,
    pub(super) known: Option<LoggedMessage>,
    pub(super) next: StepV1,
}

impl TakeoverFailure {
    pub(super) fn of(incident: &Incident, code: Option<&ResourceError<'_>>) -> Option<TakeoverFailure> {
        let FailedTakeover { role, target, error, failure, .. } = incident.failed_takeover.as_deref()?;
        let target = display_host(target);
        let mut described = TakeoverFailure {
            title: format!("role {} did not come online on {target}", quoted_name(role)),
            why: None,
            known: None,
            next: StepV1::new(
                format!(
                    "fix that on {target} before the next failover, and bring the role online if it is still failed"
                ),
                [],
            ),
        };
        if let Some(error) = error {
            let text = error.error_text();
            // The name of the resource is no part of the message.
            let message = text.split_once(">: ").map_or(text, |(_, message)| message);
            described.known = search_start_error(message);
            let quote = || format!("the cluster could not connect to SQL Server: \"{}\"", message.trim());
            described.why = Some(
                described.known.as_ref().map_or_else(quote, |known| known.found.matches[0].title.to_owned()),
            );
        } else if let Some(cause) = failure.cause().or_else(|| obstacle(incident)) {
            described.why = Some(match cause {
                Cause::SystemPermissionsMissing => {
                    "the cluster's login is missing or lacks permissions in SQL Server".to_owned()
                }
                Cause::ReplicaNotSynchronized => "the replica was not synchronized".to_owned(),
                _ => super::describe_cause(incident, cause),
            });
            described.next = next_step::after_cause(cause, &incident.given_logs);
        } else if let Some(code) = code {
            described.why = Some(code.summary_clause());
            described.known = code.known_message();
            described.next = code.next_step();
        } else {
            let inquiry =
                match next_step::name_missing([LogSource::ClusterLog, LogSource::ErrorLog], incident) {
                    Some(missing) => format!("give {missing} of {target} to `callboard explain`"),
                    None => format!("check that each resource of the role can start on {target}"),
                };
            let is_back = incident.outage.as_ref().is_some_and(|outage| outage.end.is_some());
            let first = if is_back { "" } else { "bring the role online where it ran before; then " };
            let lacks_cluster_log = !incident.given_logs.contains(&LogSource::ClusterLog);
            described.next = StepV1::new(
                format!("{first}{inquiry}"),
                lacks_cluster_log.then(|| CommandV1::on_server(GET_CLUSTER_LOGS)),
            );
        }
        Some(described)
    }

    pub(super) fn clause(&self) -> String {
        self.why.as_ref().map_or_else(|| self.title.clone(), |why| format!("{}: {why}", self.title))
    }
}

/// Finds a later cause of the incident that keeps a role from starting.
fn obstacle(incident: &Incident) -> Option<Cause> {
    use Cause::*;
    let stops_start = |cause: &Cause| {
        matches!(
            cause,
            SystemPermissionsMissing
                | ReplicaNotSynchronized
                | StorageLost
                | AddressConflict
                | NetworkNameFailed
        )
    };
    incident.consequences.iter().copied().find(stops_start)
}
