//! The attributes of a directory account that affect delegation.

use super::account_state::AccountState;
use super::encryption::{Cipher, EncTypes};
use super::mode::KdcMode;
use super::spn;
use super::trust::in_domain_of;

/// The flags in the Active Directory attribute `userAccountControl` (`delegation:D-60`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct UserAccountControl(u32);

impl UserAccountControl {
    /// The account is disabled.
    pub const ACCOUNTDISABLE: Self = Self(0x0000_0002);
    /// The account is an ordinary user account.
    pub(crate) const NORMAL_ACCOUNT: Self = Self(0x0000_0200);
    /// The account belongs to a member computer or to a cluster network name.
    pub(crate) const WORKSTATION_TRUST_ACCOUNT: Self = Self(0x0000_1000);
    /// The account belongs to a domain controller.
    pub(crate) const SERVER_TRUST_ACCOUNT: Self = Self(0x0000_2000);
    /// The account's password does not expire. This does not affect delegation.
    pub(crate) const DONT_EXPIRE_PASSWORD: Self = Self(0x0001_0000);
    /// The account is trusted for unconstrained delegation, so its service tickets have the flag
    /// ok-as-delegate (`delegation:D-04`).
    pub const TRUSTED_FOR_DELEGATION: Self = Self(0x0008_0000);
    /// "Account is sensitive and cannot be delegated" (`delegation:D-05`, `D-15`).
    pub const NOT_DELEGATED: Self = Self(0x0010_0000);
    /// Kerberos pre-authentication is not required. This does not affect delegation.
    pub(crate) const DONT_REQUIRE_PREAUTH: Self = Self(0x0040_0000);
    /// The account may use protocol transition: it can delegate for users who did not log on with Kerberos
    /// (`delegation:D-15`, `D-25`).
    pub const TRUSTED_TO_AUTH_FOR_DELEGATION: Self = Self(0x0100_0000);

    /// Every known flag, with its name in Active Directory.
    pub const NAMED: [(&'static str, Self); 9] = [
        ("ACCOUNTDISABLE", Self::ACCOUNTDISABLE),
        ("NORMAL_ACCOUNT", Self::NORMAL_ACCOUNT),
        ("WORKSTATION_TRUST_ACCOUNT", Self::WORKSTATION_TRUST_ACCOUNT),
        ("SERVER_TRUST_ACCOUNT", Self::SERVER_TRUST_ACCOUNT),
        ("DONT_EXPIRE_PASSWORD", Self::DONT_EXPIRE_PASSWORD),
        ("TRUSTED_FOR_DELEGATION", Self::TRUSTED_FOR_DELEGATION),
        ("NOT_DELEGATED", Self::NOT_DELEGATED),
        ("DONT_REQUIRE_PREAUTH", Self::DONT_REQUIRE_PREAUTH),
        ("TRUSTED_TO_AUTH_FOR_DELEGATION", Self::TRUSTED_TO_AUTH_FOR_DELEGATION),
    ];

    /// Looks up a flag by its name in Active Directory.
    pub fn named(name: &str) -> Option<Self> {
        Self::NAMED.iter().find(|(known, _)| *known == name).map(|(_, bit)| *bit)
    }

    /// Wraps a raw `userAccountControl` value, keeping unknown bits.
    pub fn from_bits(bits: u32) -> Self {
        Self(bits)
    }

    /// Whether all bits of `flag` are set.
    pub fn has(self, flag: Self) -> bool {
        self.0 & flag.0 == flag.0
    }

    /// Returns a copy with the bits of `flag` set.
    #[must_use]
    pub fn with(self, flag: Self) -> Self {
        Self(self.0 | flag.0)
    }

    /// Returns a copy with the bits of `flag` cleared.
    #[must_use]
    pub(crate) fn without(self, flag: Self) -> Self {
        Self(self.0 & !flag.0)
    }
}

/// The type of a directory account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum AccountKind {
    /// A user account, which a person or a service can use.
    User,
    /// A computer account. LocalSystem and NETWORK SERVICE use it on the network (`delegation:D-37`).
    Computer,
    /// The computer account of a cluster network name that has Kerberos enabled (`delegation:D-36`).
    VirtualComputerObject,
    /// A managed service account. Its object class derives from `computer`, but services run under it as
    /// under a user account.
    ManagedServiceAccount,
}

impl AccountKind {
    /// Whether the account's object class is or derives from `computer`. Only then does its `HOST/` SPN cover
    /// other service classes (`delegation:D-34`).
    pub(crate) fn is_computer(self) -> bool {
        self != AccountKind::User
    }
}

/// An Active Directory account, with the attributes that affect Kerberos.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Account {
    /// The account's `sAMAccountName`. Computer names end in `$`, and names in another domain than the
    /// estate's begin with its prefix, as in `WEST\DB1$`.
    pub name: String,
    /// The type of the account.
    pub kind: AccountKind,
    /// The account's `userAccountControl` flags.
    pub flags: UserAccountControl,
    /// The service principal names (SPNs) registered for the account.
    pub spns: Vec<String>,
    /// The SPNs to which the account may delegate: `msDS-AllowedToDelegateTo` (`delegation:D-20`).
    pub allowed_to_delegate_to: Vec<String>,
    /// The accounts and groups that may delegate to this account: `msDS-AllowedToActOnBehalfOfOtherIdentity`
    /// (`delegation:D-22`).
    pub allowed_to_act: Vec<String>,
    /// Whether the account is a member of the Protected Users group (`delegation:D-64`).
    pub protected: bool,
    /// The account's groups other than Protected Users. Resource-based delegation checks them
    /// (`delegation:D-22`).
    pub groups: Vec<String>,
    /// The account's `msDS-SupportedEncryptionTypes`, if that is set (`chains:C-80`).
    pub enc_types: Option<EncTypes>,
    /// Whether the account has AES keys. It has none if its password was last set before the domain supported
    /// AES (`chains:C-82`).
    pub has_aes_keys: bool,
    /// Whether any service may read the user's `tokenGroupsGlobalAndUniversal`, as S4U2Self requires
    /// (`chains:C-72`).
    pub token_groups_readable: bool,
    /// The accounts and groups with the right "Allowed to authenticate" on this account, if they are known
    /// (`chains:T-17`).
    pub allowed_to_authenticate: Option<Vec<String>>,
    /// The states that stop a logon, other than the flag ACCOUNTDISABLE.
    pub states: Vec<AccountState>,
}

impl Account {
    /// Creates an account without SPNs or delegation rights, in the default group for its kind.
    pub fn new(name: impl Into<String>, kind: AccountKind) -> Self {
        let (flags, group) = match kind {
            AccountKind::User => (UserAccountControl::NORMAL_ACCOUNT, "Domain Users"),
            _ => (UserAccountControl::WORKSTATION_TRUST_ACCOUNT, "Domain Computers"),
        };
        let name = name.into();
        Account {
            groups: vec![in_domain_of(&name, group)],
            name,
            kind,
            flags,
            spns: Vec::new(),
            allowed_to_delegate_to: Vec::new(),
            allowed_to_act: Vec::new(),
            protected: false,
            enc_types: kind.is_computer().then_some(EncTypes::AES_AND_RC4),
            has_aes_keys: true,
            token_groups_readable: true,
            allowed_to_authenticate: None,
            states: Vec::new(),
        }
    }

    /// Registers the SPNs that the account does not have yet.
    pub(crate) fn add_spns(&mut self, spns: impl IntoIterator<Item = String>) {
        for new in spns {
            if !self.spns.iter().any(|known| spn::same(known, &new)) {
                self.spns.push(new);
            }
        }
    }

    /// Whether Active Directory holds a Kerberos key of this encryption type for the account.
    pub(crate) fn has_key_for_cipher(&self, cipher: Cipher) -> bool {
        cipher == Cipher::Rc4 || self.has_aes_keys
    }

    /// Whether service tickets can be issued for the account. That needs an SPN (`delegation:D-13`), except
    /// for computer accounts on Samba.
    pub(crate) fn is_service(&self, mode: KdcMode) -> bool {
        !self.spns.is_empty() || (mode.is_samba() && self.kind.is_computer())
    }

    /// Whether the account belongs to a domain controller, as its flags or its `ldap/` SPN show.
    pub fn is_domain_controller(&self) -> bool {
        let is_ldap = |spn: &String| spn.get(..5).is_some_and(|class| class.eq_ignore_ascii_case("ldap/"));
        self.flags.has(UserAccountControl::SERVER_TRUST_ACCOUNT) || self.spns.iter().any(is_ldap)
    }

    /// Whether the account is disabled.
    pub fn is_disabled(&self) -> bool {
        self.flags.has(UserAccountControl::ACCOUNTDISABLE)
    }

    /// Iterates over the states that keep the account from logging on.
    pub fn blocking_states(&self) -> impl Iterator<Item = AccountState> {
        self.is_disabled().then_some(AccountState::Disabled).into_iter().chain(self.states.iter().copied())
    }

    /// Whether the account is marked "sensitive and cannot be delegated".
    pub fn is_sensitive(&self) -> bool {
        self.flags.has(UserAccountControl::NOT_DELEGATED)
    }

    /// Whether the account is trusted for unconstrained delegation.
    pub fn is_trusted_for_delegation(&self) -> bool {
        self.flags.has(UserAccountControl::TRUSTED_FOR_DELEGATION)
    }

    /// Whether the account may use Kerberos protocol transition.
    pub(crate) fn is_trusted_to_auth(&self) -> bool {
        self.flags.has(UserAccountControl::TRUSTED_TO_AUTH_FOR_DELEGATION)
    }

    /// Whether a trustee in a security descriptor names this account or one of its groups.
    pub(crate) fn matches_trustee(&self, trustee: &str) -> bool {
        self.name.eq_ignore_ascii_case(trustee)
            || self.groups.iter().any(|group| group.eq_ignore_ascii_case(trustee))
            || (self.protected && trustee.eq_ignore_ascii_case(&in_domain_of(&self.name, "Protected Users")))
    }
}
