//! Gives missing facts their most helpful values. A chain that fails with these fails with any.

use std::sync::Arc;

use crate::call_chain::change::account_mut;
use crate::call_chain::route::CallRoute;
use crate::delegation::account::UserAccountControl;
use crate::delegation::encryption::EncTypes;
use crate::delegation::s4u2self::AUTHORIZATION_ACCESS_GROUP;
use crate::delegation::spn;
use crate::delegation::trust::{Trust, TrustDirection, TrustKind, in_domain_of};
use crate::model::call::ProcessIdentity;
use crate::second_hop::placement::RolePlacement;

/// Puts all domains into one forest, which allows whatever any trust allows.
pub(in crate::call_chain) fn in_one_forest(mut route: CallRoute) -> CallRoute {
    let domains = Vec::from_iter(route.trusts.domain_names().map(str::to_owned));
    for other in domains.iter().skip(1) {
        let direction = TrustDirection { trusted: other.clone(), trusting: domains[0].clone() };
        Arc::make_mut(&mut route.trusts).add_trust(Trust::new(direction, TrustKind::WithinForest));
    }
    route
}

/// Runs the service of a call under the account that has its SPN. No other can decrypt the ticket.
pub(super) fn with_spn_holder_as_account(
    mut route: CallRoute,
    placement: &RolePlacement,
    hop: usize,
) -> CallRoute {
    if let Some(name) = requested_spn(&route, placement, hop).and_then(|spn| route.spn_owners(&spn).1.pop()) {
        route.legs[hop].service.identity_per_node.fill(ProcessIdentity::DomainAccount { name, domain: None });
    }
    route
}

/// Gives an account the SPNs of its services that no other has, and every kind of delegation from it and to it.
pub(super) fn with_every_right(mut route: CallRoute, placement: &RolePlacement, name: &str) -> CallRoute {
    let targets =
        Vec::from_iter((0..route.legs.len()).filter_map(|hop| requested_spn(&route, placement, hop)));
    let mut own_spns = spns_of_services(&route, placement, name);
    let mut everybody = Vec::new();
    for other in &mut route.directory.accounts {
        own_spns.retain(|own| !other.spns.iter().any(|held| spn::same(held, own)));
        // The account may be in any group that the other accepts.
        other.allowed_to_act.push(name.to_owned());
        everybody.push(other.name.clone());
    }

    let account = account_mut(&mut route, name);
    account.add_spns(own_spns);
    // Protocol transition needs some SPN.
    account.add_spns([format!("other/{name}")]);
    account.flags = account
        .flags
        .with(UserAccountControl::TRUSTED_FOR_DELEGATION)
        .with(UserAccountControl::TRUSTED_TO_AUTH_FOR_DELEGATION);
    account.enc_types = Some(EncTypes::AES_AND_RC4);
    account.groups.extend(everybody.iter().map(|user| in_domain_of(user, AUTHORIZATION_ACCESS_GROUP)));
    account.allowed_to_delegate_to = targets;
    account.allowed_to_act = everybody;
    route
}

/// Lets a name that may be wrong stand for any account of any domain, such as the holder of its service's SPN.
pub(super) fn with_any_account(mut route: CallRoute, placement: &RolePlacement, name: &str) -> CallRoute {
    let own_spns = spns_of_services(&route, placement, name);
    for other in &mut route.directory.accounts {
        other.spns.retain(|held| !own_spns.iter().any(|own| spn::same(held, own)));
    }
    with_every_right(in_one_forest(route), placement, name)
}

/// Lists the SPNs whose tickets are decrypted with the key of an account.
fn spns_of_services(route: &CallRoute, placement: &RolePlacement, account: &str) -> Vec<String> {
    let decrypts = |hop: &usize| {
        route
            .endpoint(*hop, placement)
            .decrypting_account()
            .is_some_and(|key| key.eq_ignore_ascii_case(account))
    };
    (0..route.legs.len()).filter(decrypts).filter_map(|hop| requested_spn(route, placement, hop)).collect()
}

fn requested_spn(route: &CallRoute, placement: &RolePlacement, hop: usize) -> Option<String> {
    route.endpoint(hop, placement).requested_spn(&route.legs[hop].call)
}
