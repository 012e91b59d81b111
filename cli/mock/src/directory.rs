//! The simulated Active Directory accounts, with the attributes that `collect.ps1` queries.

use std::collections::BTreeSet;

use callboard_sim::delegation::account::{Account, AccountKind, UserAccountControl};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::service::NetworkIdentity;
use callboard_sim::second_hop::domain::directory;
use callboard_validator::words::accounts;
use callboard_validator::words::names::folded;
use serde_json::{Value as Json, json};

const COMPUTED_FLAGS: [(FlawKind, u32); 2] =
    [(FlawKind::AccountLockedOut, 0x10), (FlawKind::PasswordExpired, 0x80_0000)];
const DELETIONS: [FlawKind; 3] =
    [FlawKind::AccountDeleted, FlawKind::NameCannotStart, FlawKind::ComputerObjectDeleted];

/// Returns the Active Directory accounts as JSON: those that the estate states, and those that `callboard
/// hop` assumes for it.
pub(super) fn accounts_to_json(estate: &Estate) -> Json {
    let flaws: BTreeSet<(FlawKind, String)> = (estate.resources.iter().flat_map(|resource| &resource.flaws))
        .map(|flaw| (flaw.kind, plain_name(&flaw.subject)))
        .collect();
    let attributes = |account: &Account| {
        let has = |kind| flaws.contains(&(kind, plain_name(&account.name)));
        let mut all = account_attributes(account);
        let bits = COMPUTED_FLAGS.iter().filter(|(kind, _)| has(*kind)).map(|(_, bit)| bit);
        all["msDS-User-Account-Control-Computed"] = json!(bits.sum::<u32>());
        // The attribute counts from 1601, and 0 means never.
        all["accountExpires"] = json!(u8::from(has(FlawKind::AccountExpired)));
        (!DELETIONS.into_iter().any(has)).then_some(all)
    };
    let mut all = directory(estate).accounts.clone();
    // The account that only a replica names exists too.
    for written in estate.replicas.iter().filter_map(|replica| replica.account.as_deref()) {
        let is_known = all.iter().any(|known| plain_name(&known.name) == plain_name(written));
        if !is_known && NetworkIdentity::of(written) != NetworkIdentity::Machine {
            all.push(Account::new(accounts::Account::of(written).name.to_owned(), AccountKind::User));
        }
    }
    all.iter().filter_map(attributes).collect()
}

fn plain_name(account: &str) -> String {
    folded(accounts::Account::of(account).name.trim_end_matches('$'))
}

fn account_attributes(account: &Account) -> Json {
    let classes: &[&str] = match account.kind {
        AccountKind::User => &["user"],
        AccountKind::Computer | AccountKind::VirtualComputerObject => &["user", "computer"],
        AccountKind::ManagedServiceAccount => &["user", "computer", "msDS-GroupManagedServiceAccount"],
    };
    let bits = (0..u32::BITS)
        .map(|bit| 1 << bit)
        .filter(|bit| account.flags.has(UserAccountControl::from_bits(*bit)));
    json!({
        "sAMAccountName": account.name,
        "objectClass": classes,
        "userAccountControl": bits.sum::<u32>(),
        "servicePrincipalName": account.spns,
        "msDS-AllowedToDelegateTo": account.allowed_to_delegate_to,
        "Trustees": account.allowed_to_act,
    })
}
