//! NTLM logons. They authenticate a user to one server, but give that server no credentials to pass on
//! (`delegation:D-40`, `D-41`).

use super::directory::Directory;
use super::hop::{ClientSettings, ImpersonationLevel, MiddleService};
use super::kdc::Kdc;
use super::policy::NtlmPolicy;
use super::refusal::{ErrorCode, Refusal};

/// The account that a server sees when a service connects without credentials.
pub const ANONYMOUS_LOGON: &str = "NT AUTHORITY\\ANONYMOUS LOGON";

/// The result of an NTLM logon.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum NtlmReply {
    /// The NTLM logon succeeds.
    Accepted,
    /// The NTLM logon is refused.
    Refused(Refusal),
}

/// Decides a user's NTLM logon. Accounts that cannot log on and members of Protected Users are refused
/// (`delegation:D-60`, `D-64`).
pub(crate) fn authenticate(directory: &Directory, user: &str) -> NtlmReply {
    let account = directory.account(user);
    if let Some(state) = account.and_then(|account| account.blocking_states().next()) {
        return NtlmReply::Refused(Refusal::of_unknown_code(state.reason(), state.rules()));
    }
    match account {
        Some(account) if account.protected => NtlmReply::Refused(Refusal {
            error: ErrorCode::NotEstablished,
            ntstatus: None,
            why: "members of Protected Users cannot use NTLM",
            rules: &["delegation:D-64"],
        }),
        _ => NtlmReply::Accepted,
    }
}

impl Kdc<'_> {
    /// Decides an NTLM logon from another computer, by the domain's policy and the user's account.
    pub(crate) fn check_ntlm_logon(self, user: &str) -> NtlmReply {
        match self.policy.ntlm {
            NtlmPolicy::Blocked => NtlmReply::Refused(ntlm_blocked_refusal()),
            NtlmPolicy::Allowed => authenticate(self.directory, user),
        }
    }
}

/// Returns the refusal of an NTLM logon in a domain that blocks NTLM.
pub(crate) fn ntlm_blocked_refusal() -> Refusal {
    Refusal::of_unknown_code("the connection needs NTLM, which the domain blocks", &["chains:C-90"])
}

/// Returns the error with which SQL Server or a file server refuses an anonymous logon (`delegation:D-41`).
pub(crate) fn anonymous_refused(is_sql_server: bool) -> Refusal {
    let error = match is_sql_server {
        true => ErrorCode::Sql(18456),
        false => ErrorCode::Hresult(0x8007_0005, "E_ACCESSDENIED"),
    };
    Refusal {
        error,
        ntstatus: None,
        why: "the service has no user credentials, so the server sees an anonymous logon",
        rules: &["delegation:D-41"],
    }
}

/// The identity that a service can use after a client has logged on to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Impersonation {
    /// The service connects as its client.
    AsClient,
    /// The service connects under its own account (`delegation:D-42`, `D-53`).
    AsItself,
    /// The client allows the service to identify the user, but not to impersonate the user
    /// (`delegation:D-52`).
    LevelTooLow,
}

/// Decides whether the service acts as its client (`delegation:D-50` to `D-53`). Over a network, the level
/// anonymous is raised to identify.
pub(crate) fn impersonation(client: &ClientSettings, front: &MiddleService) -> Impersonation {
    match (front.impersonates, client.level) {
        (false, _) => Impersonation::AsItself,
        (true, ImpersonationLevel::Anonymous | ImpersonationLevel::Identify) => Impersonation::LevelTooLow,
        (true, ImpersonationLevel::Impersonate | ImpersonationLevel::Delegate) => Impersonation::AsClient,
    }
}
