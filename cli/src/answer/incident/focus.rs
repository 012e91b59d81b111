//! Chooses what an answer about logs begins with: what was asked, what is unresolved, or the incidents.

use callboard_diagnosis::log_errors::{ErrorState, LogErrors};
use callboard_diagnosis::reference::messages::find::LoggedMessage;
use callboard_validator::logs::{Cause, Intent, LastingKind};

use super::described::{DescribedIncident, DescribedLogs};

/// What an answer says besides the incidents.
pub(crate) struct Focus<'a> {
    pub(crate) errors: &'a LogErrors,
    /// The one error that gets its cause and its fix.
    pub(crate) known: Option<LoggedMessage>,
    /// Whether that error has nothing to do with the incidents.
    pub(crate) is_apart: bool,
    pub(crate) opening: Opening,
}

/// The subject of line 1.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Opening {
    OpenFault,
    KnownError,
    Incidents,
}

/// What the user has asked beside the logs.
#[derive(Default)]
pub(crate) struct Asked {
    pub(crate) message: Option<LoggedMessage>,
    pub(crate) is_about_outage: bool,
}

impl<'a> Focus<'a> {
    pub(crate) fn choose(logs: &DescribedLogs, errors: &'a LogErrors, asked: Asked) -> Focus<'a> {
        let incident = logs.lead_incident();
        let has_error = incident.is_some_and(|one| one.error.is_some());
        let is_unexplained = !has_error && incident.is_none_or(|one| one.found.cause == Cause::Unknown);
        let (error, message) = errors
            .lead()
            .filter(|(error, _)| match error.state {
                ErrorState::InIncident => is_unexplained,
                ErrorState::Logged => error.is_asked || error.follows_incidents,
                ErrorState::Routine => error.is_asked || incident.is_none() && errors.open.is_empty(),
                ErrorState::Unresolved | ErrorState::Resolved | ErrorState::Notice => false,
            })
            .unzip();
        let is_apart =
            asked.message.is_none() && error.is_some_and(|one| one.state != ErrorState::InIncident);
        let is_error_asked = is_apart && error.is_some_and(|one| one.is_asked)
            || asked.message.is_some() && incident.is_none();
        let known = asked.message.or(message).filter(|_| is_apart || !has_error);
        let is_still_down = incident.is_some_and(DescribedIncident::is_pending);
        let is_planned = incident
            .is_some_and(|one| matches!(one.found.intent(), Intent::Planned | Intent::ProbablyPlanned));
        let opening = match errors.open.first() {
            _ if incident.is_some() && asked.is_about_outage => Opening::Incidents,
            Some(fault) if fault.is_asked => Opening::OpenFault,
            _ if is_error_asked => Opening::KnownError,
            Some(_) if incident.is_none() => Opening::OpenFault,
            Some(fault)
                if !is_still_down
                    && (fault.follows_incidents || is_planned)
                    && fault.latest.kind != LastingKind::Disconnected =>
            {
                Opening::OpenFault
            }
            None if incident.is_none() && known.is_some() => Opening::KnownError,
            Some(_) | None => Opening::Incidents,
        };
        // Beside an open fault, the table is enough for an older error.
        let is_older = error
            .zip(errors.open.first())
            .is_some_and(|(error, fault)| error.last.order() < fault.latest.last.order());
        let known = known.filter(|_| opening != Opening::OpenFault || is_error_asked || !is_older);
        Focus { errors, known, is_apart, opening }
    }

    /// Returns whether the answer gives the usual cause and fix of `known`. Beside an incident with a cause it does
    /// not, because that advice can be to fetch the very logs that show the cause.
    pub(crate) fn has_general_advice(&self, logs: &DescribedLogs) -> bool {
        self.opening == Opening::KnownError
            || self.is_apart
            || logs.lead_incident().is_none_or(|one| one.found.cause == Cause::Unknown)
    }

    /// Returns the known message that explains line 1, or else the one beside it.
    pub(crate) fn message<'s>(&'s self, logs: &'s DescribedLogs) -> Option<&'s LoggedMessage> {
        match self.opening {
            Opening::OpenFault => {
                self.errors.open.first().and_then(|one| one.reason.as_ref().or(one.message.as_ref()))
            }
            Opening::KnownError => self.known.as_ref(),
            Opening::Incidents => {
                logs.lead_incident().and_then(|one| one.error.as_ref()).or(self.known.as_ref())
            }
        }
    }
}
