//! The Active Directory domain of an estate: its stated accounts, and the full directory derived from them on
//! demand.

use std::sync::OnceLock;

use crate::delegation::account::{AccountKind, UserAccountControl};
use crate::delegation::directory::Directory;
use crate::delegation::encryption::EncTypes;
use crate::delegation::policy::DomainPolicy;

/// The Active Directory domain of the estate.
#[derive(Debug, Clone, Default)]
pub struct Domain {
    /// Its DNS name; without one, hosts have short names only.
    pub dns_name: Option<String>,
    /// The accounts that the estate states.
    pub stated: Vec<StatedAccount>,
    /// The settings of its domain controllers.
    pub policy: DomainPolicy,
    known: OnceLock<Known>,
}

/// The Active Directory attributes that the estate gives for an account.
#[derive(Debug, Clone, Default)]
pub struct StatedAccount {
    /// `sAMAccountName`: the logon name of the account.
    pub name: String,
    /// The account type, if stated.
    pub kind: Option<AccountKind>,
    /// The `userAccountControl` flags, other than those for the account type.
    pub flags: UserAccountControl,
    /// `servicePrincipalName`: the account's Kerberos service names, if stated.
    pub spns: Option<Vec<String>>,
    /// `msDS-AllowedToDelegateTo`: the services that the account may call in a user's name.
    pub allowed_to_delegate_to: Vec<String>,
    /// `msDS-AllowedToActOnBehalfOfOtherIdentity`: the accounts that may call this one in a user's name.
    pub allowed_to_act: Vec<String>,
    /// Member of Protected Users.
    pub protected: bool,
    /// The other groups that the account is a member of.
    pub groups: Vec<String>,
    /// `msDS-SupportedEncryptionTypes`, when stated; 0 means that it is not set.
    pub enc_types: Option<EncTypes>,
    /// Whether it has AES keys, when stated.
    pub has_aes_keys: Option<bool>,
    /// Whether any service may read its group list, when stated.
    pub token_groups_readable: Option<bool>,
}

/// The stated and the implied accounts of a domain.
#[derive(Debug, Clone, Default)]
pub struct Known {
    /// The stated accounts, plus the default ones for nodes, network names and users.
    pub directory: Directory,
    /// Sentences that describe what was assumed where the estate is silent.
    pub assumed: Vec<String>,
}

impl Domain {
    /// Creates a domain with the given accounts.
    pub fn new(dns_name: Option<String>, stated: Vec<StatedAccount>) -> Self {
        Domain { dns_name, stated, policy: DomainPolicy::default(), known: OnceLock::new() }
    }

    /// Returns the full directory, calling `make` to build it on first use.
    pub fn known(&self, make: impl FnOnce() -> Known) -> &Known {
        self.known.get_or_init(make)
    }

    /// Discards the cached directory. Call it after the estate has changed.
    pub fn forget(&mut self) {
        self.known = OnceLock::new();
    }
}
