//! The states in which an account cannot log on, and what a domain controller answers for each.

use super::mode::KdcMode;
use super::refusal::{KrbError, NtStatus, Refusal};

/// A state of an account that stops a new logon (`chains:Y-13`). Tickets that it already has stay valid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum AccountState {
    Disabled,
    LockedOut,
    Expired,
    PasswordExpired,
}

impl AccountState {
    /// The states that `userAccountControl` does not hold, by their keys.
    pub const NAMED: [(&'static str, Self); 3] = [
        ("locked-out", Self::LockedOut),
        ("expired", Self::Expired),
        ("password-expired", Self::PasswordExpired),
    ];

    pub(super) fn reason(self) -> &'static str {
        match self {
            Self::Disabled => "the account is disabled",
            Self::LockedOut => "the account is locked out",
            Self::Expired => "the account has expired",
            Self::PasswordExpired => "the account's password has expired",
        }
    }

    pub(crate) fn rules(self) -> &'static [&'static str] {
        if self == Self::Disabled { &["delegation:D-60"] } else { &["chains:Y-13"] }
    }

    /// The answer to a request for a TGT.
    pub(super) fn logon_refusal(self, mode: KdcMode) -> Refusal {
        let (error, status) = match self {
            Self::Disabled => (KrbError::KDC_ERR_CLIENT_REVOKED, Some(NtStatus::STATUS_ACCOUNT_DISABLED)),
            Self::LockedOut | Self::Expired => (KrbError::KDC_ERR_CLIENT_REVOKED, None),
            Self::PasswordExpired => (KrbError::KDC_ERR_KEY_EXPIRED, None),
        };
        Refusal {
            ntstatus: status.filter(|_| mode != KdcMode::Samba417),
            ..Refusal::kerberos(error, self.reason(), self.rules())
        }
    }

    /// The answer to S4U2Self for a user in this state. It needs no password.
    pub(super) fn transition_refusal(self, mode: KdcMode) -> Option<Refusal> {
        let (of_samba, why) = match self {
            Self::Disabled => (KrbError::KDC_ERR_POLICY, "the user's account is disabled"),
            Self::LockedOut => (KrbError::KDC_ERR_CLIENT_REVOKED, "the user's account is locked out"),
            Self::Expired => (KrbError::KDC_ERR_NAME_EXP, "the user's account has expired"),
            Self::PasswordExpired => return None,
        };
        let rules = &["delegation:D-14"];
        Some(if mode.is_samba() {
            Refusal::kerberos(of_samba, why, rules)
        } else {
            Refusal::of_unknown_code(why, rules)
        })
    }
}
