//! The simulated Active Directory accounts, with the attributes that `collect.ps1` queries.

use callboard_sim::delegation::account::{Account, AccountKind, UserAccountControl};
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::domain::directory;
use serde_json::{Value as Json, json};

/// Returns the Active Directory accounts as JSON: those that the estate states, and those that `callboard
/// hop` assumes for it.
pub(super) fn accounts_to_json(estate: &Estate) -> Json {
    directory(estate).accounts.iter().map(account_attributes).collect()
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
