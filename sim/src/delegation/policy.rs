//! Settings of the domain controllers that apply to every account: update level, encryption types and NTLM.

use std::fmt;
use std::str::FromStr;

use super::encryption::EncTypes;

/// The domain-wide Kerberos and NTLM settings. The default is a fully updated domain with unchanged settings.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct DomainPolicy {
    /// The newest Windows update on any domain controller. `None` stands for [`KdcUpdate::NEWEST`].
    pub kdc_update: Option<KdcUpdate>,
    /// The registry value `DefaultDomainSupportedEncTypes`, if it is set.
    pub default_enc_types: Option<EncTypes>,
    /// The policy "Configure encryption types allowed for Kerberos", if it is set.
    pub allowed_enc_types: Option<EncTypes>,
    /// Whether computers accept NTLM from the network.
    pub ntlm: NtlmPolicy,
}

impl DomainPolicy {
    /// Returns the configured update level of the domain controllers, or else the newest known one.
    pub fn effective_kdc_update(self) -> KdcUpdate {
        self.kdc_update.unwrap_or(KdcUpdate::NEWEST)
    }
}

/// The policy "Restrict NTLM: NTLM authentication in this domain".
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum NtlmPolicy {
    /// Clients fall back to NTLM when they get no Kerberos ticket.
    #[default]
    Allowed,
    /// A connection to another computer fails without a Kerberos ticket.
    Blocked,
}

/// A monthly Windows update, written as year and month: `2026-04`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct KdcUpdate {
    year: u16,
    month: u8,
}

impl KdcUpdate {
    /// The update KB5021131, which introduced `DefaultDomainSupportedEncTypes`.
    pub const CONFIGURABLE_DEFAULT_ENC_TYPES: Self = Self { year: 2022, month: 11 };
    /// The update KB5073381, since which an account without its own encryption types gets AES instead of RC4.
    pub const AES_BY_DEFAULT: Self = Self { year: 2026, month: 4 };
    /// The newest Windows update with a known effect on the KDC. Later updates are simulated like this one.
    pub const NEWEST: Self = Self { year: 2026, month: 7 };
}

impl FromStr for KdcUpdate {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parse = || {
            let (year, month) = text.trim().split_once('-')?;
            let update = KdcUpdate { year: year.parse().ok()?, month: month.parse().ok()? };
            ((2000..=2099).contains(&update.year) && (1..=12).contains(&update.month)).then_some(update)
        };
        parse().ok_or_else(|| {
            format!("write the year and month of the update, such as {}", Self::AES_BY_DEFAULT)
        })
    }
}

impl fmt::Display for KdcUpdate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{:02}", self.year, self.month)
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn an_update_is_a_year_and_a_month() {
        assert_eq!(" 2026-4 ".parse(), Ok(KdcUpdate::AES_BY_DEFAULT));
        assert_eq!(KdcUpdate::AES_BY_DEFAULT.to_string(), "2026-04");
        assert!("2025-12".parse::<KdcUpdate>().is_ok_and(|update| update < KdcUpdate::AES_BY_DEFAULT));
        for wrong in ["", "2026", "04-2026", "2026-13", "2026-00", "26-04", "KB5073381"] {
            assert!(wrong.parse::<KdcUpdate>().is_err(), "{wrong}");
        }
    }
}
