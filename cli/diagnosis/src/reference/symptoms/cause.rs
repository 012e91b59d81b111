//! One cause of a logon error, and what the estate knows about it.

use callboard_sim::call_chain::{Odds, Symptom};
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::logon_check::{CallEnd, CheckKind, LogonCheck};
use callboard_sim::model::service_type::ServiceType;

use super::{Situation, findings};

/// Where the estate has the result of a cause's check.
#[derive(Clone, Copy)]
pub enum Proof {
    /// In a `[[logon-check]]` of the computer, or of the account that logs on.
    Check(CheckKind),
    /// In one of the service's account.
    OfService(CheckKind),
    /// In the key for a state of the service's account.
    ServiceState(AccountState),
    /// In other keys.
    Derived(fn(&Situation<'_>) -> Finding),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Finding {
    Open,
    RuledOut,
    /// With what was measured.
    Proved(Option<String>),
}

impl Finding {
    pub(crate) fn is_proved(&self) -> bool {
        matches!(self, Finding::Proved(_))
    }
}

/// The computer on which a command runs.
#[derive(Clone, Copy)]
pub enum Place {
    Caller,
    Server,
    Anywhere,
}

/// What must be restarted for a cure to take effect.
#[derive(Clone, Copy)]
pub enum Restart {
    Service,
    Server,
}

/// One cause. `answer::chains::error` fills in the `{placeholders}`.
pub struct LogonCause {
    pub id: &'static str,
    /// The messages that it can give, each with the odds that it is behind that one. Their
    /// [`VAGUER_MESSAGES`] are implied.
    pub(super) gives: &'static [(Symptom, Odds)],
    pub(crate) applies: fn(&Situation<'_>) -> bool,
    /// The circumstance that it needs, for a reader without a chain; empty if it is the usual one.
    pub only: &'static str,
    pub text: &'static str,
    /// The one command that confirms it.
    pub check: (Place, &'static str),
    /// The output of that command which confirms it.
    pub sign: &'static str,
    pub proof: Proof,
    pub cure: &'static str,
}

/// The failures of Kerberos, each with the vaguer messages in which some kind of service reports it.
const VAGUER_MESSAGES: [(Symptom, &[Symptom]); 5] = {
    use Symptom::*;
    const REFUSALS: &[Symptom] = &[SspiContext, Unauthorized, AccessDenied, ProxyWithoutTicket];
    [
        (WrongKey, REFUSALS),
        (EncryptionType, REFUSALS),
        (AccountBlocked, REFUSALS),
        (AuthenticationFirewall, REFUSALS),
        (Anonymous, &[Unauthorized, AccessDenied, ProxyWithoutTicket]),
    ]
};

impl LogonCause {
    pub(crate) fn odds(&self, symptom: Symptom) -> Option<Odds> {
        self.own_odds(symptom).or_else(|| self.failures_worded_as(symptom).next().map(|_| Odds::Rare))
    }

    /// Returns the odds for the message of a call. Remoting has words of its own for some failures.
    pub(crate) fn odds_at(&self, call: &Situation<'_>) -> Option<Odds> {
        let symptom = call.error.symptom;
        let has_own_words = call.goes_to(ServiceType::WinRm)
            && symptom == Symptom::AccessDenied
            && self
                .failures_worded_as(symptom)
                .all(|failure| matches!(failure, Symptom::WrongKey | Symptom::Anonymous));
        if has_own_words { self.own_odds(symptom) } else { self.odds(symptom) }
    }

    fn own_odds(&self, symptom: Symptom) -> Option<Odds> {
        self.gives.iter().find(|(one, _)| *one == symptom).map(|(_, odds)| *odds)
    }

    fn failures_worded_as(&self, symptom: Symptom) -> impl Iterator<Item = Symptom> {
        let fitting = VAGUER_MESSAGES.into_iter().filter(move |(_, messages)| messages.contains(&symptom));
        fitting.map(|(failure, _)| failure).filter(|failure| self.own_odds(*failure).is_some())
    }

    pub fn kind(&self) -> Option<CheckKind> {
        match self.proof {
            Proof::Check(kind) | Proof::OfService(kind) => Some(kind),
            Proof::ServiceState(_) | Proof::Derived(_) => None,
        }
    }

    /// Whether the cause holds for every call from and to its computer. The questions measure all of these.
    pub(crate) fn is_about_computer(&self) -> bool {
        use CheckKind::*;
        matches!(self.kind(), Some(Clock | SecureChannel | DomainController | KerberosPort | LdapPort))
    }

    /// Returns the key that says the same as the cause, so that the simulation may list it too.
    pub(crate) fn fact(&self, call: &Situation<'_>) -> Option<(FactOwner, ChainFact)> {
        match self.proof {
            Proof::ServiceState(state) => {
                Some((FactOwner::Account(call.checked().key_account()), ChainFact::of_state(state)))
            }
            Proof::Check(CheckKind::Impersonation) => {
                Some((FactOwner::Call(call.call().index_in_file), ChainFact::CallAs))
            }
            Proof::Check(_) | Proof::OfService(_) | Proof::Derived(_) => None,
        }
    }

    /// It is no part of `cure`, because a fix with several cures restarts only once.
    pub fn restart(&self) -> Option<Restart> {
        match self.proof {
            Proof::ServiceState(AccountState::LockedOut) => None,
            Proof::ServiceState(_) | Proof::OfService(CheckKind::ServicePassword) => Some(Restart::Service),
            Proof::Check(CheckKind::SecurityLog) => Some(Restart::Server),
            Proof::Check(_) | Proof::OfService(_) | Proof::Derived(_) => None,
        }
    }

    pub(crate) fn end(&self) -> CallEnd {
        match self.check.0 {
            Place::Caller => CallEnd::Caller,
            Place::Server | Place::Anywhere => CallEnd::Server,
        }
    }

    pub fn result<'a>(&self, call: &Situation<'a>) -> Option<&'a LogonCheck> {
        let checked = call.checked();
        let account = match self.proof {
            Proof::OfService(_) | Proof::ServiceState(_) => checked.key_account(),
            Proof::Check(CheckKind::SqlLogin) => call.refused_sql_login(),
            Proof::Check(_) | Proof::Derived(_) => call.refused_account(),
        };
        checked.check(self.kind()?, self.end(), &account)
    }

    pub fn finding(&self, call: &Situation<'_>) -> Finding {
        match (self.proof, self.result(call)) {
            (Proof::Derived(find), _) => find(call),
            (Proof::ServiceState(state), _) => findings::service_state(call, state),
            (_, None) => Finding::Open,
            (Proof::Check(CheckKind::DatabaseState), Some(check)) => findings::database_state(call, check),
            (_, Some(check)) if check.passed => Finding::RuledOut,
            (_, Some(check)) => Finding::Proved(check.detail.clone()),
        }
    }

    /// Whether the cause explains a message once it is proved. A computer that is cut off from its domain can fail
    /// in any way, and a caller then falls back to NTLM.
    pub(crate) fn explains(&self, symptom: Symptom) -> bool {
        use CheckKind::*;
        use Symptom::*;

        let cuts_off = matches!(
            self.kind(),
            Some(Clock | ControllerClocks | SecureChannel | DomainController | KerberosPort | NameResolution)
        );
        let refuses = matches!(self.kind(), Some(SecurityLog | NetworkLogon | Password));
        self.odds(symptom).is_some()
            || cuts_off && matches!(symptom, SspiContext | NoController | WrongKey | NoTgt)
            || (cuts_off || refuses) && matches!(symptom, UntrustedDomain | Unauthorized | AccessDenied)
            || cuts_off
                && self.end() == CallEnd::Caller
                && matches!(symptom, Anonymous | UsesNtlm | ProxyWithoutTicket)
    }
}

#[cfg(test)]
mod thorough_tests {
    use callboard_sim::model::service_type::SERVICE_TYPES;

    use super::*;
    use crate::reference::messages::logon::recognize;
    use crate::reference::symptoms::all_causes;

    #[test]
    fn a_cause_is_listed_for_each_message_in_which_a_service_reports_its_failure() {
        for service in SERVICE_TYPES {
            let messages = service.refusal_messages;
            let of_delegation =
                service.delegation_failure_messages.iter().map(|(_, text)| (Symptom::Anonymous, *text));
            let of_refusal = [
                (Symptom::WrongKey, messages.wrong_ticket_key_message),
                (Symptom::EncryptionType, messages.other_refusal_message),
                (Symptom::AccountBlocked, messages.other_refusal_message),
                (Symptom::AuthenticationFirewall, messages.other_refusal_message),
                (Symptom::Anonymous, messages.anonymous_logon_message),
            ];

            for (failure, message) in of_refusal.into_iter().chain(of_delegation) {
                let message = message.replace("{host}", "S1").replace("{message}", "ANONYMOUS LOGON");
                let symptom = recognize(&message).symptom;
                for cause in all_causes().filter(|cause| cause.odds(failure).is_some()) {
                    assert!(cause.odds(symptom).is_some(), "{} is no cause of: {message}", cause.id);
                }
            }
        }
    }
}
