//! The encryption type of a service ticket (`chains:C-80` to `C-85`, KB5073381).
//!
//! The KDC takes the types of the account that owns the SPN, or the domain's default if the account has none.
//! It drops the types that its policy forbids, and uses the strongest remaining type for which the account
//! has a key. If the policy forbids all of the default, a recent Windows takes what the policy allows.

use super::account::Account;
use super::kdc::Kdc;
use super::policy::{DomainPolicy, KdcUpdate};
use super::refusal::{KrbError, Refusal};

/// A bit set in the format of `msDS-SupportedEncryptionTypes` ([MS-KILE] 2.2.7).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct EncTypes(u32);

impl EncTypes {
    /// The value 4, which allows only RC4.
    pub const RC4: Self = Self(0x04);
    /// The value 24, which allows AES128 and AES256.
    pub const AES: Self = Self(0x18);
    /// The value 28, which allows AES and RC4. Windows computers and managed service accounts have it.
    pub const AES_AND_RC4: Self = Self(0x1C);
    /// The bits of `msDS-SupportedEncryptionTypes` for DES, RC4 and AES tickets. The higher bits announce
    /// other features.
    const TICKET_CIPHER_BITS: u32 = 0x1F;

    /// Wraps a raw bit mask of encryption types, from an attribute, a registry value or a policy.
    pub fn from_bits(bits: u32) -> Self {
        Self(bits)
    }

    /// Returns the encryption types as the bit mask that Windows stores.
    pub fn bits(self) -> u32 {
        self.0
    }

    /// Whether the set includes a cipher.
    pub fn has(self, cipher: Cipher) -> bool {
        self.0 & cipher as u32 != 0
    }

    /// Whether the bit mask includes any encryption type for tickets. Windows treats other values, such as 0,
    /// as not set.
    pub(crate) fn has_ticket_cipher(self) -> bool {
        self.0 & Self::TICKET_CIPHER_BITS != 0
    }
}

/// An encryption type for Kerberos tickets, with its bit in `msDS-SupportedEncryptionTypes`. DES is left out
/// because no supported Windows enables it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Cipher {
    /// RC4-HMAC, whose key is the NT hash of the password.
    Rc4 = 0x04,
    /// The Kerberos encryption type AES128-CTS-HMAC-SHA1-96.
    Aes128 = 0x08,
    /// The Kerberos encryption type AES256-CTS-HMAC-SHA1-96.
    Aes256 = 0x10,
}

impl Cipher {
    const STRONGEST_FIRST: [Cipher; 3] = [Cipher::Aes256, Cipher::Aes128, Cipher::Rc4];

    /// Returns the cipher's short name in Microsoft's documentation.
    pub fn name(self) -> &'static str {
        match self {
            Cipher::Rc4 => "RC4",
            Cipher::Aes128 => "AES128",
            Cipher::Aes256 => "AES256",
        }
    }
}

/// The reason why the KDC has no encryption type for an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CipherMismatch {
    /// Only AES may be used, and the account has no AES keys. Setting its password again creates them.
    NoAesKeys,
    /// The policy of the domain controllers forbids every encryption type that the account supports.
    NoAllowedType,
}

impl From<CipherMismatch> for Refusal {
    fn from(mismatch: CipherMismatch) -> Refusal {
        let (why, rules): (_, &'static [&'static str]) = match mismatch {
            CipherMismatch::NoAesKeys => (
                "the ticket must use AES, and the account has no AES keys because its password is too old",
                &["chains:C-81", "chains:C-82", "chains:C-83"],
            ),
            CipherMismatch::NoAllowedType => (
                "the domain controller allows none of the encryption types of the account",
                &["chains:C-80", "chains:C-81", "chains:C-83"],
            ),
        };
        Refusal::kerberos(KrbError::KDC_ERR_ETYPE_NOSUPP, why, rules)
    }
}

impl Kdc<'_> {
    /// Chooses the encryption type of service tickets for an account.
    pub fn ticket_cipher(self, service: &Account) -> Result<Cipher, CipherMismatch> {
        let own = service.enc_types.filter(|types| types.has_ticket_cipher());
        let types = own.unwrap_or_else(|| self.default_enc_types());
        // Before that update, such accounts were seen to be refused.
        let takes_policy = self.forbids_default_of(service)
            && self.policy.effective_kdc_update() >= KdcUpdate::CONFIGURABLE_DEFAULT_ENC_TYPES;
        let mut allowed =
            self.allowed_ciphers().filter(|cipher| takes_policy || types.has(*cipher)).peekable();
        if allowed.peek().is_none() {
            return Err(CipherMismatch::NoAllowedType);
        }
        // Samba prefers an RC4 ticket to a refusal, even if the account's types exclude RC4.
        let fallback =
            || self.allowed_ciphers().find(|cipher| self.mode.is_samba() && *cipher == Cipher::Rc4);
        allowed
            .find(|cipher| service.has_key_for_cipher(*cipher))
            .or_else(fallback)
            .ok_or(CipherMismatch::NoAesKeys)
    }

    /// Whether an account has no encryption types of its own, and the policy of Windows forbids the default ones.
    fn forbids_default_of(self, service: &Account) -> bool {
        !service.enc_types.is_some_and(EncTypes::has_ticket_cipher)
            && !self.mode.is_samba()
            && !self.allowed_ciphers().any(|cipher| self.default_enc_types().has(cipher))
    }

    /// Whether the policy may refuse tickets for an account after all. No source gives the update from which
    /// Windows takes what the policy allows; it was measured with builds of 2026.
    pub(crate) fn may_refuse_by_policy(self, service: &Account) -> bool {
        self.policy.effective_kdc_update() < KdcUpdate::AES_BY_DEFAULT && self.forbids_default_of(service)
    }

    /// Whether tickets for an account exist only because `DefaultDomainSupportedEncTypes` keeps RC4 after the
    /// update of April 2026. Microsoft says that it does, and a published measurement says that it does not
    /// (`chains:C-84`).
    pub(crate) fn relies_on_disputed_default(self, service: &Account) -> bool {
        let without = Kdc { policy: DomainPolicy { default_enc_types: None, ..self.policy }, ..self };
        self.policy.effective_kdc_update() >= KdcUpdate::AES_BY_DEFAULT
            && self.ticket_cipher(service).is_ok()
            && without.ticket_cipher(service).is_err()
    }

    /// Checks that a client's account has a key of an allowed encryption type to log on with. Only the
    /// domain's policy restricts the types here, not its default encryption types (`chains:C-85`).
    pub(super) fn check_client_has_allowed_key(self, client: &Account) -> Result<(), Refusal> {
        if self.allowed_ciphers().any(|cipher| client.has_key_for_cipher(cipher)) {
            return Ok(());
        }
        let why =
            "the account cannot log on, because it has no key of a type that the domain controller allows";
        Err(Refusal::kerberos(KrbError::KDC_ERR_ETYPE_NOSUPP, why, &["chains:C-81", "chains:C-82"]))
    }

    /// Returns the encryption types for an account that sets none of its own (`chains:C-81`, `C-84`).
    fn default_enc_types(self) -> EncTypes {
        let has_update = |update| self.policy.effective_kdc_update() >= update;
        let is_configurable = self.mode.is_samba() || has_update(KdcUpdate::CONFIGURABLE_DEFAULT_ENC_TYPES);
        match self.policy.default_enc_types.filter(|types| is_configurable && types.has_ticket_cipher()) {
            Some(configured) => configured,
            None if !self.mode.is_samba() && has_update(KdcUpdate::AES_BY_DEFAULT) => EncTypes::AES,
            None => EncTypes::RC4,
        }
    }

    fn allowed_ciphers(self) -> impl Iterator<Item = Cipher> {
        let policy = self.policy.allowed_enc_types.filter(|types| types.has_ticket_cipher());
        Cipher::STRONGEST_FIRST
            .into_iter()
            .filter(move |cipher| policy.is_none_or(|types| types.has(*cipher)))
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::delegation::account::AccountKind;
    use crate::delegation::directory::Directory;
    use crate::delegation::mode::KdcMode;

    fn cipher_under_policy(
        policy: DomainPolicy,
        has_aes_keys: bool,
        attribute: Option<u32>,
    ) -> Result<Cipher, CipherMismatch> {
        let enc_types = attribute.map(EncTypes);
        let account = Account { enc_types, has_aes_keys, ..Account::new("svc", AccountKind::User) };
        Kdc { policy, ..Kdc::new(&Directory::default(), KdcMode::Windows) }.ticket_cipher(&account)
    }

    fn policy_with_update(update: &str) -> DomainPolicy {
        DomainPolicy { kdc_update: update.parse().ok(), ..DomainPolicy::default() }
    }

    #[test]
    fn c_83_windows_before_and_since_april_2026() {
        let (rc4, aes, refused) = (Ok(Cipher::Rc4), Ok(Cipher::Aes256), Err(CipherMismatch::NoAesKeys));
        for (has_aes_keys, attribute, before, since) in [
            (true, None, rc4, aes),
            (true, Some(0), rc4, aes),
            (true, Some(0x5_0000), rc4, aes),
            (false, None, rc4, refused),
            (true, Some(4), rc4, rc4),
            (false, Some(24), refused, refused),
            (false, Some(28), rc4, rc4),
            (true, Some(28), aes, aes),
        ] {
            assert_eq!(
                cipher_under_policy(policy_with_update("2026-03"), has_aes_keys, attribute),
                before,
                "{attribute:?}"
            );
            assert_eq!(
                cipher_under_policy(policy_with_update("2026-04"), has_aes_keys, attribute),
                since,
                "{attribute:?}"
            );
        }
    }

    #[test]
    fn c_84_the_registry_value_replaces_the_default_of_the_update() {
        let with = |bits, update| DomainPolicy {
            default_enc_types: Some(EncTypes(bits)),
            ..policy_with_update(update)
        };
        assert_eq!(cipher_under_policy(with(0x27, "2026-07"), false, None), Ok(Cipher::Rc4));
        assert_eq!(cipher_under_policy(with(0x18, "2025-12"), false, None), Err(CipherMismatch::NoAesKeys));
        assert_eq!(cipher_under_policy(with(0x18, "2022-10"), false, None), Ok(Cipher::Rc4));
    }

    #[test]
    fn c_81_the_policy_removes_types() {
        let aes_only = |update| DomainPolicy {
            allowed_enc_types: Some(EncTypes(0x7FFF_FFF8)),
            ..policy_with_update(update)
        };
        assert_eq!(
            cipher_under_policy(aes_only("2026-04"), true, Some(4)),
            Err(CipherMismatch::NoAllowedType)
        );
        assert_eq!(cipher_under_policy(aes_only("2026-04"), false, Some(28)), Err(CipherMismatch::NoAesKeys));
        assert_eq!(cipher_under_policy(aes_only("2025-12"), true, None), Ok(Cipher::Aes256));
        assert_eq!(cipher_under_policy(aes_only("2025-12"), false, None), Err(CipherMismatch::NoAesKeys));
        assert_eq!(cipher_under_policy(aes_only("2026-04"), true, None), Ok(Cipher::Aes256));
    }
}
