//! Chooses the error message that users see for a failing call chain, from the table of service types.

use super::fault::{ChainFault, NoKerberosReason, NtlmBlocker, UnknownOutcomeReason};
use super::outcome::{CallChainOutcome, ChainVerdict, HopProtocol};
use super::route::CallRoute;
use crate::second_hop::placement::RolePlacement;

/// The error for a share that does not exist under the name that was called (`chains:C-23`).
const SHARE_NOT_FOUND_MESSAGE: &str = "The network name cannot be found.";
/// The error of WinRM for CredSSP without a `WSMAN` SPN (`chains:C-46`).
const CREDSSP_WITHOUT_SPN_MESSAGE: &str = "A computer policy does not allow the delegation of the user credentials to the target computer because the computer is not trusted. (0x803381A4)";
/// The error of MIT Kerberos for an SPN that no account has (`chains:C-56`).
const UNKNOWN_SPN_MESSAGE: &str = "Server not found in Kerberos database";
/// The error for a user whom selective authentication does not admit (`chains:T-17`).
const AUTHENTICATION_FIREWALL_MESSAGE: &str = "The computer you are signing into is protected by an authentication firewall. The specified account is not allowed to authenticate to the computer.";
/// Error 27123 of the SSIS catalog (`chains:T-35`).
const PACKAGE_NEEDS_WINDOWS_LOGIN_MESSAGE: &str = "The operation cannot be started by an account that uses SQL Server Authentication. Start the operation with an account that uses Integrated Authentication.";

/// The ways in which a call fails that have a message of their own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Rejection {
    Anonymous,
    NoPermission,
    ShareNotFound,
    WrongKey,
    CredSspWithoutSpn,
    UnknownSpn,
    NtlmRefused,
    AuthenticationFirewall,
    PackageNeedsWindowsLogin,
    Other,
}

/// Returns the call at which users get an error, and which.
pub(super) fn rejection(route: &CallRoute, outcome: &CallChainOutcome) -> Option<(usize, Rejection)> {
    let outcome = outcome.leading_branch();
    let first = &outcome.failure_causes.first()?.fault;
    let last = &outcome.failure_causes.last()?.fault;
    let hop = outcome.stopped_at_hop.unwrap_or(route.legs.len() - 1);
    match outcome.verdict {
        ChainVerdict::Anonymous => return Some((hop, Rejection::Anonymous)),
        ChainVerdict::AsServiceAccount => return Some((hop, Rejection::NoPermission)),
        ChainVerdict::Refused => {}
        ChainVerdict::AsUser | ChainVerdict::AsStoredLogin | ChainVerdict::Unknown => return None,
    }
    let kind = route.legs[hop].service.service_type;
    let has_kerberos_driver = !route.legs[hop].call.driver.falls_back_to_ntlm();
    let has_no_spn = matches!(
        first,
        ChainFault::NoKerberos(
            NoKerberosReason::SpnNotRegistered
                | NoKerberosReason::SpnDuplicate(_)
                | NoKerberosReason::CalledByIpAddress
        )
    );
    let rejection = match last {
        ChainFault::ShareCalledByNodeName => Rejection::ShareNotFound,
        ChainFault::WrongDecryptionKey { .. }
        | ChainFault::OutcomeUnknown(UnknownOutcomeReason::AccountNotStated(_)) => Rejection::WrongKey,
        _ if has_no_spn && outcome.hops[hop].protocol == HopProtocol::CredSsp => Rejection::CredSspWithoutSpn,
        ChainFault::NtlmBarred(NtlmBlocker::KerberosOnlyCaller)
            if has_no_spn && (hop == 0 || has_kerberos_driver) =>
        {
            Rejection::UnknownSpn
        }
        ChainFault::NtlmBarred(_)
        | ChainFault::DomainNotTrusted { .. }
        | ChainFault::OutcomeUnknown(
            UnknownOutcomeReason::TrustNotStated(_)
            | UnknownOutcomeReason::NeedsMatchingLocalAccount(_)
            | UnknownOutcomeReason::AccountNotFound(_),
        ) if !has_kerberos_driver => Rejection::NtlmRefused,
        ChainFault::NotAllowedToAuthenticate { .. }
        | ChainFault::OutcomeUnknown(UnknownOutcomeReason::RightToAuthenticate { .. })
            if !kind.is_web_site() && !kind.properties().has_sql_logins =>
        {
            Rejection::AuthenticationFirewall
        }
        ChainFault::PackageNeedsWindowsLogin => Rejection::PackageNeedsWindowsLogin,
        _ => Rejection::Other,
    };
    Some((hop, rejection))
}

pub(super) fn error_message(
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
) -> Option<String> {
    let (hop, rejection) = rejection(route, outcome)?;
    let target = route.endpoint(hop, placement);
    let messages = target.type_info().refusal_messages;
    let message = match rejection {
        Rejection::Anonymous => messages.anonymous_logon_message,
        Rejection::NoPermission => messages.no_permission_message,
        Rejection::ShareNotFound => SHARE_NOT_FOUND_MESSAGE,
        Rejection::WrongKey => messages.wrong_ticket_key_message,
        Rejection::CredSspWithoutSpn => CREDSSP_WITHOUT_SPN_MESSAGE,
        Rejection::UnknownSpn => UNKNOWN_SPN_MESSAGE,
        Rejection::NtlmRefused => messages.ntlm_refused_message,
        Rejection::AuthenticationFirewall => AUTHENTICATION_FIREWALL_MESSAGE,
        Rejection::PackageNeedsWindowsLogin => PACKAGE_NEEDS_WINDOWS_LOGIN_MESSAGE,
        Rejection::Other => messages.other_refusal_message,
    };
    let caller = hop.checked_sub(1).map(|before| route.legs[before].service.service_type.properties());
    let reports = caller.filter(|row| outcome.verdict == ChainVerdict::Anonymous || !row.falls_back_to_ntlm);
    let report = reports.and_then(|row| {
        row.delegation_failure_messages
            .iter()
            .find(|(to, _)| to.is_none_or(|to| to == target.service.service_type))
    });
    let template = report.map_or_else(|| message.to_owned(), |(_, text)| text.replace("{message}", message));
    // A template has one placeholder at most, so a name that looks like one is never replaced.
    Some(match template.contains("{account}") {
        true => template.replace("{account}", outcome.account_at_last_service().unwrap_or_default()),
        false => template.replace("{host}", &target.called_host(&route.legs[hop].call)),
    })
}
