//! Explains the error code that a resource reported before it failed.

use callboard_validator::logs::{Cause, Incident, Observation};

use super::fill;
use crate::reference::messages::{Entry, by_status};
use crate::text::phrases::sentence;

/// An error code of a resource, with its entry if it is known.
pub(super) struct ResourceError<'a> {
    observation: &'a Observation,
    code: u32,
    entry: Option<&'static Entry>,
}

impl<'a> ResourceError<'a> {
    pub(super) fn of(observation: &'a Observation) -> Option<ResourceError<'a>> {
        let code = observation.error_code()?;
        Some(ResourceError { observation, code, entry: by_status(code) })
    }

    /// The first error of an incident whose cause does not say why a resource failed. A known error is preferred.
    pub(super) fn behind(incident: &'a Incident) -> Option<ResourceError<'a>> {
        let is_open = matches!(incident.cause, Cause::Unknown | Cause::ThresholdUsedUp);
        let errors = incident.timeline.iter().filter_map(ResourceError::of);
        errors.min_by_key(|error| error.entry.is_none()).filter(|_| is_open)
    }

    /// The row of the timeline.
    pub(super) fn row(&self) -> String {
        self.described("{resource} reports")
    }

    /// A sentence for the summary.
    pub(super) fn summary(&self) -> String {
        sentence(&self.described("{resource} failed after"))
    }

    /// Continues "This log can't tell".
    pub(super) fn cannot_tell(cause: Cause) -> &'static str {
        match cause {
            Cause::ThresholdUsedUp => "whether each earlier failure had the same error",
            _ => "what led to that error",
        }
    }

    pub(super) fn to_do(&self) -> String {
        let fix = match self.entry {
            Some(entry) => format!("{} {}", entry.cause, entry.fix),
            None => format!(
                "Read line {}, and look up the error with `certutil -error {}`.",
                self.observation.line,
                self.number()
            ),
        };
        format!("{fix} Then bring the role online if it is still failed.")
    }

    fn described(&self, start: &str) -> String {
        let meaning = self.entry.map(|entry| format!(": {}", entry.title)).unwrap_or_default();
        format!("{} error {}{meaning}", fill(start, &self.observation.names), self.number())
    }

    /// Win32 errors are written in decimal, and 32-bit status values in hexadecimal.
    fn number(&self) -> String {
        if u16::try_from(self.code).is_ok() { self.code.to_string() } else { format!("0x{:08X}", self.code) }
    }
}
