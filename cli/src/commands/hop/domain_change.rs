//! `--kdc-update` and `--ntlm`: a change to the domain, whose effect is compared with the state before it.

use std::collections::BTreeSet;

use callboard_sim::delegation::policy::{DomainPolicy, KdcUpdate, NtlmPolicy};
use callboard_sim::model::estate::Estate;
use clap::ValueEnum;

use crate::text::phrases::{agree, host, list};

#[derive(Debug, clap::Args)]
pub(super) struct DomainChange {
    /// Show what stops working when the domain controllers get this update, such as 2026-04
    #[arg(long, value_name = "YEAR-MONTH")]
    kdc_update: Option<KdcUpdate>,
    /// Show what stops working with this NTLM policy in the domain
    #[arg(long, value_enum, value_name = "POLICY")]
    ntlm: Option<Ntlm>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Ntlm {
    /// Clients fall back to NTLM.
    Allowed,
    /// A connection without a Kerberos ticket fails.
    Blocked,
}

impl DomainChange {
    /// Makes the change in an estate, and returns the settings before it. `None` if no change is asked for.
    pub(super) fn apply(&self, estate: &mut Estate) -> Option<DomainPolicy> {
        self.phrase()?;
        let mut before = estate.domain.policy;
        if self.kdc_update.is_some() {
            // The default is the newest update, against which no update would change anything.
            before.kdc_update.get_or_insert(KdcUpdate::CONFIGURABLE_DEFAULT);
        }
        let ntlm = self.ntlm.map_or(before.ntlm, |ntlm| match ntlm {
            Ntlm::Allowed => NtlmPolicy::Allowed,
            Ntlm::Blocked => NtlmPolicy::Blocked,
        });
        estate.domain.policy =
            DomainPolicy { kdc_update: self.kdc_update.or(before.kdc_update), ntlm, ..before };
        estate.domain.forget();
        Some(before)
    }

    /// The start of a sentence about the change: "With NTLM blocked".
    pub(super) fn phrase(&self) -> Option<String> {
        let update =
            self.kdc_update.map(|update| format!("the update of {update} on the domain controllers"));
        let ntlm = self
            .ntlm
            .map(|ntlm| format!("NTLM {}", if ntlm == Ntlm::Blocked { "blocked" } else { "allowed" }));
        let parts: Vec<String> = update.into_iter().chain(ntlm).collect();
        (!parts.is_empty()).then(|| format!("With {}", parts.join(" and ")))
    }

    /// The fact that decides whether the change to AES breaks a chain, if the estate leaves it to the
    /// default.
    pub(super) fn caveat(&self, estate: &Estate, before: DomainPolicy) -> Option<String> {
        let brings_aes = before.update() < KdcUpdate::AES_BY_DEFAULT
            && estate.domain.policy.update() >= KdcUpdate::AES_BY_DEFAULT;
        let states_keys = |name: &str| {
            estate
                .domain
                .stated
                .iter()
                .any(|one| one.name.eq_ignore_ascii_case(name) && one.has_aes_keys.is_some())
        };
        let identities = estate.calls.services.iter().flat_map(|service| &service.identities);
        let accounts = identities.filter_map(|identity| identity.account_on(""));
        let unstated: BTreeSet<String> =
            accounts.filter(|name| !name.ends_with('$') && !states_keys(name)).collect();
        (self.kdc_update.is_some() && brings_aes && !unstated.is_empty()).then(|| {
            format!(
                "whether {} {} AES keys; that is assumed until you state `has-aes-keys`",
                list(unstated.iter().map(|name| host(name)), "and"),
                agree(unstated.len(), "has", "have")
            )
        })
    }
}
