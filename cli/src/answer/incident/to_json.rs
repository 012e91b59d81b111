//! Converts the described logs to their part of `explain/1`.

use callboard_diagnosis::log_errors::{ErrorState, KnownError, LogErrors, OpenFault};
use callboard_validator::logs::{Downtime, Host, Incident};

use super::described::{DescribedChange, DescribedIncident, DescribedLogs, DescribedRecord};
use super::errors::{describe_error, describe_fault};
use super::position::Position;
use super::{LogFiles, clock, to_sentences};
use crate::json::incident::{
    ChangeV1, IncidentV1, LogAnalysisV1, LogPositionV1, LogRecordV1, LoggedErrorV1, OutageV1, UnresolvedV1,
};

impl DescribedLogs {
    pub(crate) fn into_json(self, errors: &LogErrors, files: &LogFiles) -> LogAnalysisV1 {
        let history = self.history().into_iter();
        LogAnalysisV1 {
            history: history
                .map(|change| change.to_json(&self.incidents[change.incident].found, files))
                .collect(),
            notes: self.notes(),
            incidents: self.incidents.into_iter().map(|incident| incident.into_json(files)).collect(),
            warnings: self.warnings.into_iter().map(|record| record.into_json(files)).collect(),
            errors: errors.known.iter().map(|error| error_to_json(error, files)).collect(),
            unresolved: errors.open.iter().map(|fault| fault_to_json(fault, files)).collect(),
            lines: self.line_count,
            clock: self.clock,
            understood: self.is_understood,
            unsettled: to_sentences(&self.open_questions),
        }
    }
}

impl DescribedIncident {
    fn into_json(self, files: &LogFiles) -> IncidentV1 {
        let found = &self.found;
        let outage = found.outage.as_ref().map(|outage| OutageV1 {
            first_sign: Position::of(&outage.first_sign).to_json(files),
            end: outage.end.as_ref().map(|end| Position::of(end).to_json(files)),
            away_ms: self.downtime_ms(),
            recovery: outage.recovery,
            waited: found.has_waited(),
        });

        IncidentV1 {
            cause: found.cause.name(),
            certain: found.is_cause_certain,
            consequences: found.consequences.iter().map(|cause| cause.name()).collect(),
            first: self.first().to_json(files),
            clock: clock::zone_word(found.first_cause_observation.clock),
            node: found.node.clone(),
            role: found.role.clone(),
            intent: found.intent(),
            changes: self.changes.iter().map(|change| change.to_json(found, files)).collect(),
            outage,
            summary: self.summary(),
            reasons: self.reasons,
            ruled_out: self.ruled_out,
            problem: self.problem,
            timeline: self.timeline.into_iter().map(|record| record.into_json(files)).collect(),
            cannot_tell: self.cannot_tell,
            to_do: self.to_do,
            rehearse: self.rehearse,
        }
    }
}

impl DescribedChange {
    fn to_json(&self, incident: &Incident, files: &LogFiles) -> ChangeV1 {
        let change = &self.found;
        ChangeV1 {
            place: self.position().to_json(files),
            clock: clock::zone_word(change.observation.clock),
            role: change.role.clone(),
            from: change.from.as_ref().and_then(name_of),
            to: change.to.as_ref().and_then(name_of),
            outcome: self.outcome_keyword(),
            simulated: self.simulated.clone().map(Box::new),
            away_ms: self.downtime_ms(),
            away_is: change.downtime.map(|downtime| match downtime {
                Downtime::Exactly(_) => "exact",
                Downtime::AtLeast(_) => "at-least",
                Downtime::AtMost(_) => "at-most",
            }),
            cause: incident.cause.name(),
            certain: incident.is_cause_certain,
        }
    }
}

fn name_of(host: &Host) -> Option<String> {
    match host {
        Host::Named(name) => Some(name.clone()),
        Host::WriterOf(_) => None,
    }
}

impl DescribedRecord {
    fn into_json(self, files: &LogFiles) -> LogRecordV1 {
        LogRecordV1 { place: self.position.to_json(files), text: self.text }
    }
}

impl Position {
    pub(super) fn to_json(self, files: &LogFiles) -> LogPositionV1 {
        LogPositionV1 {
            time: self.timestamp(),
            logged_time: self.logged_timestamp(),
            file: Some(files[self.place.file_index].0.clone()).filter(|name| !name.is_empty()),
            line: self.place.line,
        }
    }
}

fn error_to_json(error: &KnownError, files: &LogFiles) -> LoggedErrorV1 {
    LoggedErrorV1 {
        id: error.message.entry().id,
        text: describe_error(error),
        count: error.count,
        last: Position::as_logged(error.last).to_json(files),
        state: match error.state {
            ErrorState::Unresolved => "unresolved",
            ErrorState::Logged => "logged",
            ErrorState::InIncident => "in-incident",
            ErrorState::Routine | ErrorState::Notice => "routine",
            ErrorState::Resolved => "resolved",
        },
    }
}

fn fault_to_json(fault: &OpenFault, files: &LogFiles) -> UnresolvedV1 {
    UnresolvedV1 {
        text: describe_fault(fault),
        subjects: fault.subjects.iter().filter(|name| !name.is_empty()).cloned().collect(),
        last: Position::as_logged(fault.latest.last).to_json(files),
        reason: fault.reason.as_ref().map(|reason| reason.entry().id),
        may_have_ended: fault.latest.is_translated,
    }
}
