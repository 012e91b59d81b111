//! Chooses the error message that users see for a failing call chain, from the table of service types.

use super::fault::{ChainFault, NoKerberosReason, NtlmBlocker};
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

pub(super) fn error_message(
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
) -> Option<String> {
    let (first, last) = (&outcome.failure_causes.first()?.fault, &outcome.failure_causes.last()?.fault);
    let hop = outcome.stopped_at_hop.unwrap_or(route.legs.len() - 1);
    let target = route.endpoint(hop, placement);
    let messages = target.type_info().refusal_messages;
    let has_no_spn = matches!(
        first,
        ChainFault::NoKerberos(NoKerberosReason::SpnNotRegistered | NoKerberosReason::SpnDuplicate(_))
    );
    let message = match (outcome.verdict, last) {
        (ChainVerdict::Anonymous, _) => messages.anonymous_logon_message,
        (ChainVerdict::AsServiceAccount, _) => messages.no_permission_message,
        (ChainVerdict::Refused, ChainFault::ShareCalledByNodeName) => SHARE_NOT_FOUND_MESSAGE,
        (ChainVerdict::Refused, ChainFault::WrongDecryptionKey { .. }) => messages.wrong_ticket_key_message,
        (ChainVerdict::Refused, _) if has_no_spn && outcome.hops[hop].protocol == HopProtocol::CredSsp => {
            CREDSSP_WITHOUT_SPN_MESSAGE
        }
        (ChainVerdict::Refused, ChainFault::NtlmBarred(NtlmBlocker::KerberosOnlyCaller))
            if has_no_spn && hop == 0 =>
        {
            UNKNOWN_SPN_MESSAGE
        }
        (ChainVerdict::Refused, ChainFault::NtlmBarred(_) | ChainFault::DomainNotTrusted { .. }) => {
            messages.ntlm_refused_message
        }
        (ChainVerdict::Refused, ChainFault::NotAllowedToAuthenticate { .. })
            if !target.service.service_type.is_web_site() && !target.type_info().has_sql_logins =>
        {
            AUTHENTICATION_FIREWALL_MESSAGE
        }
        (ChainVerdict::Refused, ChainFault::PackageNeedsWindowsLogin) => PACKAGE_NEEDS_WINDOWS_LOGIN_MESSAGE,
        (ChainVerdict::Refused, _) => messages.other_refusal_message,
        _ => return None,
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
