//! Error messages as facts: which calls one can be about, and whether a simulated chain gives it.

use super::fault::{ChainFault, NtlmBlocker};
use super::message::{Rejection, rejection};
use super::outcome::{CallChainOutcome, HopProtocol};
use super::route::CallRoute;
use crate::delegation::trust::logon_name;
use crate::model::call::CallAccount;
use crate::model::fact::{ChainFact, FactOwner};
use crate::model::service_type::{AcceptedProtocols, ServiceType};

/// A family of messages that have the same causes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Symptom {
    /// ANONYMOUS LOGON, or what another service says of a caller without credentials.
    Anonymous,
    /// "Cannot generate SSPI context".
    SspiContext,
    /// The certificate is refused, before any logon.
    Certificate,
    /// Errors 18452 and 17806: the server refuses the credentials.
    UntrustedDomain,
    /// No domain controller answers.
    NoController,
    /// The service cannot decrypt the ticket.
    WrongKey,
    /// "Login failed for user": an account has arrived, and is not let in.
    LoginFailed,
    /// HTTP 401, 401.1 or 401.2.
    Unauthorized,
    /// HTTP 401.3, or a database that a login may not open.
    Forbidden,
    /// "Access is denied".
    AccessDenied,
    /// "Server not found in Kerberos database".
    UnknownSpn,
    /// The domain controller has no encryption type for the ticket.
    EncryptionType,
    /// The logon works, with NTLM.
    UsesNtlm,
    /// The clocks differ too much.
    ClockSkew,
    /// The caller has no valid TGT.
    NoTgt,
    /// A reverse proxy gets no ticket.
    ProxyWithoutTicket,
    /// The share does not exist under that name.
    ShareNotFound,
    /// A policy keeps CredSSP from sending the password.
    CredSspPolicy,
    /// Selective authentication does not admit the user.
    AuthenticationFirewall,
    /// Error 27123 of the SSIS catalog.
    PackageNeedsWindowsLogin,
    /// callboard does not know the message.
    Unknown,
    /// A linked server has no mapping for the login.
    NoLoginMapping,
    /// An account is disabled, locked out or expired, or its password has expired.
    AccountBlocked,
    /// The message states a reason that no other family has.
    Stated,
}

/// The content of a message that somebody got.
#[derive(Debug, Clone)]
pub struct ReportedError {
    /// The family of the message.
    pub symptom: Symptom,
    /// The kinds of service that a call with this message can go to; empty for all.
    pub targets: &'static [ServiceType],
    /// The account that the message names, as it is written there.
    pub account: Option<String>,
    /// Whether the message says that the connection uses TCP.
    pub is_over_tcp: bool,
    /// The id of the known message, if it states its reason.
    pub reason: Option<&'static str>,
    /// The database that the message names.
    pub database: Option<String>,
    /// The second meaning of a message that has two.
    pub other_symptom: Option<Symptom>,
}

impl ReportedError {
    /// Returns the message in its second meaning, if it has one.
    pub fn other_meaning(&self) -> Option<ReportedError> {
        Some(ReportedError {
            symptom: self.other_symptom?,
            other_symptom: Some(self.symptom),
            ..self.clone()
        })
    }

    /// Whether the message names an account, whatever domain each is written with.
    pub fn names(&self, account: &str) -> bool {
        self.account
            .as_deref()
            .is_some_and(|named| logon_name(named).eq_ignore_ascii_case(logon_name(account)))
    }

    pub(super) fn can_be_about(&self, route: &CallRoute, hop: usize) -> bool {
        let leg = &route.legs[hop];
        let kind = leg.service.service_type;
        let caller = hop.checked_sub(1).map(|before| route.legs[before].service.service_type);
        // A service that cannot open its files as the user refuses the user in its own words.
        let is_passed_on = kind == ServiceType::FileShare
            && caller.is_some_and(|caller| {
                let has_such_words = self.symptom == Symptom::AccessDenied
                    || self.symptom == Symptom::Unauthorized && caller.is_web_site();
                has_such_words && self.targets.contains(&caller)
            });
        if !self.targets.is_empty() && !self.targets.contains(&kind) && !is_passed_on {
            return false;
        }

        match self.symptom {
            Symptom::ProxyWithoutTicket => caller == Some(ServiceType::ReverseProxy),
            Symptom::NoLoginMapping => caller == Some(ServiceType::SqlServer),
            Symptom::Certificate | Symptom::Forbidden | Symptom::Stated | Symptom::Unknown => true,
            _ => leg.service.accepted_protocols != Some(AcceptedProtocols::None),
        }
    }

    /// Returns the call at which a simulated chain gives the message for a reason that the simulation knows.
    pub(super) fn hop_in(&self, route: &CallRoute, outcome: &CallChainOutcome) -> Option<usize> {
        let mut hops = (0..route.legs.len()).filter(|hop| self.can_be_about(route, *hop));
        hops.find(|hop| self.appears_at(route, outcome.leading_branch(), *hop))
    }

    fn appears_at(&self, route: &CallRoute, outcome: &CallChainOutcome, hop: usize) -> bool {
        use Rejection::{Anonymous, NoPermission, NtlmRefused, Other, UnknownSpn, WrongKey};

        let call = &outcome.hops[hop];
        let rejection =
            rejection(route, outcome).filter(|(at, _)| *at == hop).map(|(_, rejection)| rejection);
        let is = |wanted: &[Rejection]| rejection.is_some_and(|one| wanted.contains(&one));
        let last_fault = outcome.failure_causes.last().map(|cause| &cause.fault);
        let is_blocked = outcome.failure_causes.iter().any(|cause| cause.fault.blocked_account().is_some());
        match self.symptom {
            Symptom::AccountBlocked => is_blocked && rejection.is_some(),
            Symptom::NoTgt => is_blocked && is(&[Other]),
            Symptom::Anonymous => is(&[Anonymous]),
            Symptom::SspiContext => {
                let is_ntlm_blocked = last_fault == Some(&ChainFault::NtlmBarred(NtlmBlocker::DomainPolicy));
                is(&[WrongKey, UnknownSpn, Other]) || is(&[NtlmRefused]) && is_ntlm_blocked
            }
            Symptom::UntrustedDomain => is(&[NtlmRefused]) || is_blocked && is(&[Other]),
            Symptom::WrongKey => is(&[WrongKey]),
            Symptom::AccessDenied if route.legs[hop].service.service_type == ServiceType::WinRm => {
                is(&[NoPermission, NtlmRefused, Other])
            }
            Symptom::Unauthorized | Symptom::AccessDenied => {
                is(&[Anonymous, NoPermission, WrongKey, NtlmRefused, Other])
            }
            Symptom::UnknownSpn => is(&[UnknownSpn]),
            Symptom::EncryptionType => {
                rejection.is_some() && matches!(last_fault, Some(ChainFault::NoCommonEncryptionType { .. }))
            }
            Symptom::ProxyWithoutTicket => rejection.is_some(),
            Symptom::ShareNotFound => is(&[Rejection::ShareNotFound]),
            Symptom::CredSspPolicy => is(&[Rejection::CredSspWithoutSpn]),
            Symptom::AuthenticationFirewall => is(&[Rejection::AuthenticationFirewall]),
            Symptom::PackageNeedsWindowsLogin => is(&[Rejection::PackageNeedsWindowsLogin]),
            Symptom::UsesNtlm => call.ntlm_reason.is_some() && call.protocol == HopProtocol::Ntlm,
            Symptom::LoginFailed => call
                .authenticated_account
                .as_deref()
                .is_some_and(|arrived| self.names_service(route, hop, arrived)),
            Symptom::Certificate
            | Symptom::NoController
            | Symptom::Forbidden
            | Symptom::ClockSkew
            | Symptom::Stated
            | Symptom::NoLoginMapping
            | Symptom::Unknown => false,
        }
    }

    /// Whether a service calls as itself although the estate does not say so, and the message can name its account.
    fn names_service(&self, route: &CallRoute, hop: usize, arrived: &str) -> bool {
        let drops_user = |at: &usize| match &route.legs[*at].call.calling_account {
            Some(account) => *account == CallAccount::OwnServiceAccount,
            None => !route.legs[at - 1].service.service_type.properties().impersonates_caller,
        };
        let Some(at) = (1..=hop).rev().find(drops_user) else { return false };
        if route.states(&FactOwner::Call(route.legs[at].call.index_in_file), ChainFact::CallAs) {
            return false;
        }
        let may_be_any_service = self.account.as_ref().is_none_or(|named| named.contains('\\'))
            && !self.names(&route.client.credentials.user);
        self.names(arrived) || route.legs[at - 1].service.identity_is_assumed && may_be_any_service
    }
}
