//! Tells planned incidents from unplanned ones.

use super::cause::Cause;
use super::history::RoleKind;
use super::incident::Incident;
use super::observation::Observation;
use super::read::LogKind;

/// Whether somebody wanted an incident.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Intent {
    Planned,
    ProbablyPlanned,
    Fault,
    Unknown,
}

impl Incident {
    #[doc(hidden)]
    pub fn intent(&self) -> Intent {
        if self.failed_start().is_some() || self.failed_takeover.is_some() || self.has_waited() {
            return Intent::Fault;
        }
        if self.is_requested_stop() {
            // The cluster sends the same request when it restarts an instance that has failed a health check.
            let is_clustered = self.changes.iter().any(|change| change.kind == RoleKind::Instance);
            return if is_clustered { Intent::Unknown } else { Intent::Planned };
        }
        match self.cause {
            Cause::Unknown => Intent::Unknown,
            cause if !cause.is_planned() => Intent::Fault,
            _ if self.is_cause_certain => Intent::Planned,
            _ => Intent::ProbablyPlanned,
        }
    }

    /// Whether the cause is that SQL Server was asked to stop, and nothing went wrong with that.
    pub fn is_requested_stop(&self) -> bool {
        let is_unexpected_end = |one: &Observation| {
            one.cause() == Some(Cause::SqlStopped)
                && !one.is_from_sql_server
                && !matches!(one.log_kind, LogKind::ClusterLog | LogKind::ExtendedEvents)
        };
        let is_side_effect =
            |later: &Cause| later.is_planned() || matches!(later, Cause::LeaseExpired | Cause::QuorumLost);
        self.cause == Cause::SqlStopped
            && self.timeline.iter().any(Observation::is_stop_request)
            && !self.timeline.iter().any(is_unexpected_end)
            && self.consequences.iter().all(is_side_effect)
    }
}
