//! Explains the error code that a resource reported before it failed.

use callboard_diagnosis::reference::messages::find::{LoggedMessage, MatchQuality, MessageSearchResult};
use callboard_diagnosis::reference::messages::{Entry, find_by_status_code};
use callboard_validator::logs::{Cause, Incident, Observation};

use super::fill_placeholders;
use crate::json::parts::{CommandV1, StepV1};

/// An error code that a resource reported in a log, with its explanation if callboard knows the code.
pub(super) struct ResourceError<'a> {
    log_observation: &'a Observation,
    code: u32,
    known_explanation: Option<&'static Entry>,
}

impl<'a> ResourceError<'a> {
    pub(super) fn from_observation(observation: &'a Observation) -> Option<ResourceError<'a>> {
        let code = observation.error_code()?;
        Some(ResourceError {
            log_observation: observation,
            code,
            known_explanation: find_by_status_code(code),
        })
    }

    /// Finds the first error code that a resource logged during an incident, if the incident's diagnosed
    /// cause does not already say why the resource failed. Prefers a code that callboard can explain.
    pub(super) fn find_in_incident(incident: &'a Incident) -> Option<ResourceError<'a>> {
        let is_open = matches!(incident.cause, Cause::Unknown | Cause::FailoverThresholdReached)
            || incident.failed_takeover.is_some();
        let is_of_attempt =
            |one: &&Observation| incident.failed_takeover.as_ref().is_none_or(|failed| failed.spans(one));
        let errors =
            incident.timeline.iter().filter(is_of_attempt).filter_map(ResourceError::from_observation);
        errors.min_by_key(|error| error.known_explanation.is_none()).filter(|_| is_open)
    }

    /// Returns the text of a resource error for the incident's timeline.
    pub(super) fn timeline_text(&self) -> String {
        self.describe_with_prefix("{resource} reports")
    }

    /// Returns the clause about a resource error for the incident's summary.
    pub(super) fn summary_clause(&self) -> String {
        self.describe_with_prefix("{resource} failed after")
    }

    /// Returns what a resource's logged error does not reveal, worded to complete the sentence "This log
    /// can't tell ...".
    pub(super) fn open_question(cause: Cause) -> &'static str {
        match cause {
            Cause::FailoverThresholdReached => "whether each earlier failure had the same error",
            _ => "what led to that error",
        }
    }

    pub(super) fn known_message(&self) -> Option<LoggedMessage> {
        let found = MessageSearchResult::of(vec![self.known_explanation?], MatchQuality::Full);
        Some(LoggedMessage { text: self.code.to_string(), found })
    }

    pub(super) fn next_step(&self) -> StepV1 {
        if self.known_explanation.is_some() {
            return StepV1::new("after the fix, bring the role online if it is still failed", []);
        }
        let clause = format!(
            "read line {}, and look up the error before you bring the role online",
            self.log_observation.line
        );
        StepV1::new(clause, [CommandV1::on_server(format!("certutil -error {}", self.format_code()))])
    }

    fn describe_with_prefix(&self, start: &str) -> String {
        let meaning = self.known_explanation.map_or_default(|entry| format!(": {}", entry.title));
        format!(
            "{} error {}{meaning}",
            fill_placeholders(start, &self.log_observation.mentioned_names, None),
            self.format_code()
        )
    }

    /// Formats the error code: a Win32 error in decimal, and a 32-bit status value in hexadecimal.
    fn format_code(&self) -> String {
        if u16::try_from(self.code).is_ok() { self.code.to_string() } else { format!("0x{:08X}", self.code) }
    }
}
