//! The Active Directory domain of an estate: its stated accounts, and the full directory derived from them on
//! demand.

use std::sync::{Arc, OnceLock};

use crate::delegation::account::{AccountKind, UserAccountControl};
use crate::delegation::account_state::AccountState;
use crate::delegation::directory::Directory;
use crate::delegation::encryption::EncTypes;
use crate::delegation::policy::DomainPolicy;
use crate::delegation::trust::Trusts;

/// The Active Directory domain of the estate.
#[derive(Debug, Clone, Default)]
pub struct Domain {
    /// The DNS name of the domain. Without one, hosts have short names only.
    pub dns_name: Option<String>,
    /// The domain accounts that the estate file lists.
    pub stated: Vec<StatedAccount>,
    /// The settings of the domain controllers.
    pub controller_policy: DomainPolicy,
    /// The other domains, and the trusts with them.
    pub trusts: Arc<Trusts>,
    /// The SPNs of which `stated` has every holder.
    pub searched_spns: Vec<String>,
    directory_cache: OnceLock<DirectoryWithDefaults>,
}

/// The Active Directory attributes that the estate gives for an account.
#[derive(Debug, Clone, Default)]
pub struct StatedAccount {
    /// `sAMAccountName`: the logon name of the account.
    pub name: String,
    /// The type of the account, if the estate gives it.
    pub kind: Option<AccountKind>,
    /// The `userAccountControl` flags, other than those for the account type.
    pub flags: UserAccountControl,
    /// `servicePrincipalName`: the account's Kerberos service names, if stated.
    pub spns: Option<Vec<String>>,
    /// `msDS-AllowedToDelegateTo`: the services that the account may call in a user's name.
    pub allowed_to_delegate_to: Vec<String>,
    /// `msDS-AllowedToActOnBehalfOfOtherIdentity`: the accounts that may call this one in a user's name.
    pub allowed_to_act: Vec<String>,
    /// Whether the account is a member of the group Protected Users.
    pub protected: bool,
    /// The Active Directory groups of the account, other than Protected Users.
    pub groups: Vec<String>,
    /// `msDS-SupportedEncryptionTypes`: the account's Kerberos encryption types, if the estate gives them; 0
    /// means that the attribute is not set.
    pub encryption_types: Option<EncTypes>,
    /// Whether the account has AES keys, if the estate says so.
    pub has_aes_keys: Option<bool>,
    /// Whether any service may read the account's group memberships, if the estate says so.
    pub token_groups_readable: Option<bool>,
    /// The accounts and groups with the right "Allowed to authenticate", if the estate lists them.
    pub allowed_to_authenticate: Option<Vec<String>>,
    /// Whether a search of the directory did not find the account.
    pub is_missing: bool,
    /// The states that stop a logon, other than the flag ACCOUNTDISABLE.
    pub states: Vec<AccountState>,
}

/// All accounts of a domain: those that the estate lists, and those that it implies.
#[derive(Debug, Clone, Default)]
pub struct DirectoryWithDefaults {
    /// The accounts that the estate lists, plus default ones for nodes, network names and users.
    pub(crate) directory: Directory,
    /// Sentences that describe what was assumed about accounts where the estate is silent.
    pub assumed: Vec<String>,
}

impl Domain {
    /// Creates a domain with the given accounts.
    pub fn new(dns_name: Option<String>, stated: Vec<StatedAccount>) -> Self {
        Domain {
            dns_name,
            stated,
            controller_policy: DomainPolicy::default(),
            trusts: Arc::default(),
            searched_spns: Vec::new(),
            directory_cache: OnceLock::new(),
        }
    }

    /// Returns all listed and implied accounts of the domain, calling `make` to build them on first use.
    pub(crate) fn full_directory(
        &self,
        make: impl FnOnce() -> DirectoryWithDefaults,
    ) -> &DirectoryWithDefaults {
        self.directory_cache.get_or_init(make)
    }

    /// Discards the cached directory of accounts. Call it after the estate has changed.
    pub fn clear_directory_cache(&mut self) {
        self.directory_cache = OnceLock::new();
    }
}
