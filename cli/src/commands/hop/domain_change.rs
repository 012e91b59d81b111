//! `--kdc-update` and `--ntlm`: a change to the domain, whose effect is compared with the state before it.

use std::collections::BTreeSet;

use callboard_sim::delegation::policy::{DomainPolicy, KdcUpdate, NtlmPolicy};
use callboard_sim::model::estate::Estate;
use callboard_text::phrases::{display_host, join_list, singular_or_plural};
use clap::ValueEnum;

#[derive(Debug, Default, clap::Args)]
pub(super) struct DomainChange {
    /// Show what stops working when the domain controllers get this update, such as 2026-04
    #[arg(long, value_name = "YEAR-MONTH")]
    kdc_update: Option<KdcUpdate>,
    /// Show what stops working with this NTLM policy in the domain
    #[arg(long, value_enum, value_name = "POLICY")]
    ntlm: Option<NtlmOption>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum NtlmOption {
    /// Clients fall back to NTLM.
    Allowed,
    /// A connection without a Kerberos ticket fails.
    Blocked,
}

impl DomainChange {
    /// Applies `--kdc-update` and `--ntlm` to an estate, and returns the previous domain policy; `None` if
    /// neither option was given.
    pub(super) fn apply_to_estate(&self, estate: &mut Estate) -> Option<DomainPolicy> {
        self.describe_change()?;
        let mut before = estate.domain.controller_policy;
        if self.kdc_update.is_some() {
            // The default is the newest update, against which no update would change anything.
            before.kdc_update.get_or_insert(KdcUpdate::CONFIGURABLE_DEFAULT_ENC_TYPES);
        }
        let ntlm = self.ntlm.map_or(before.ntlm, |ntlm| match ntlm {
            NtlmOption::Allowed => NtlmPolicy::Allowed,
            NtlmOption::Blocked => NtlmPolicy::Blocked,
        });
        estate.domain.controller_policy =
            DomainPolicy { kdc_update: self.kdc_update.or(before.kdc_update), ntlm, ..before };
        estate.domain.clear_directory_cache();
        Some(before)
    }

    /// Describes the domain change as the start of a clause, such as "with NTLM blocked"; `None` if there
    /// is no change.
    pub(super) fn describe_change(&self) -> Option<String> {
        let update = self.kdc_update.map(|update| format!("the {update} update on the domain controllers"));
        let ntlm = self
            .ntlm
            .map(|ntlm| format!("NTLM {}", if ntlm == NtlmOption::Blocked { "blocked" } else { "allowed" }));
        let parts: Vec<String> = update.into_iter().chain(ntlm).collect();
        (!parts.is_empty()).then(|| format!("with {}", parts.join(" and ")))
    }

    /// Returns a caveat if the update makes AES the default, and the estate does not state whether its
    /// service accounts have AES keys.
    pub(super) fn aes_keys_caveat(&self, estate: &Estate, before: DomainPolicy) -> Option<String> {
        let brings_aes = before.effective_kdc_update() < KdcUpdate::AES_BY_DEFAULT
            && estate.domain.controller_policy.effective_kdc_update() >= KdcUpdate::AES_BY_DEFAULT;
        let states_keys = |name: &str| {
            estate
                .domain
                .stated
                .iter()
                .any(|one| one.name.eq_ignore_ascii_case(name) && one.has_aes_keys.is_some())
        };
        let identities = estate.call_graph.services.iter().flat_map(|service| &service.identity_per_node);
        let accounts = identities.filter_map(|identity| identity.directory_account_on(""));
        let unstated: BTreeSet<String> =
            accounts.filter(|name| !name.ends_with('$') && !states_keys(name)).collect();
        (self.kdc_update.is_some() && brings_aes && !unstated.is_empty()).then(|| {
            format!(
                "whether {} {} AES keys; that is assumed until you set `has-aes-keys`",
                join_list(unstated.iter().map(|name| display_host(name)), "and"),
                singular_or_plural(unstated.len(), "has", "have")
            )
        })
    }
}
