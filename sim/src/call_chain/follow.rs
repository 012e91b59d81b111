//! Follows a chain from its client to its last service, one call after the other.

use std::collections::BTreeSet;

use super::assumption::ChainAssumption;
use super::connect::{Connection, Failure};
use super::fault::{Cause, Fault};
use super::logon::{Credential, Logon, Principal};
use super::message;
use super::outcome::{ChainOutcome, ChainVerdict};
use super::route::Route;
use crate::delegation::mode::Mode;
use crate::model::call::Identity;
use crate::second_hop::placement::Placement;

/// Simulates a route with its roles on the nodes of `placement`.
pub fn follow(route: &Route, placement: &Placement, mode: Mode) -> ChainOutcome {
    let mut state: Result<Logon, (usize, Failure)> = Ok(client_logon(route));
    let mut hops = Vec::with_capacity(route.legs.len());
    let mut assumptions = domain_assumptions(route);
    for index in 0..route.legs.len() {
        let mut connection = Connection::new(route, placement, mode, index);
        state = state.and_then(|logon| connection.open(logon).map_err(|failure| (index, failure)));
        hops.push(connection.finish(&mut assumptions));
    }
    let (verdict, ends_at, causes) = match state {
        Ok(logon) => (logon.principal.verdict, None, lost_user(route, logon.principal.verdict)),
        Err((index, failure)) => (failure.verdict, Some(index), failure.causes),
    };
    for cause in &causes {
        let rules = &mut hops[cause.hop].rules;
        rules.extend(cause.fault.rules());
        rules.sort_unstable();
        rules.dedup();
    }
    let assumptions = assumptions.into_iter().collect();
    let mut outcome = ChainOutcome { verdict, hops, ends_at, causes, message: None, assumptions };
    outcome.message = message::of(route, placement, &outcome);
    outcome
}

fn client_logon(route: &Route) -> Logon {
    let client = &route.client;
    Logon {
        principal: Principal::of(route, &client.user, &client.computer, ChainVerdict::AsUser),
        credential: Credential::Password(client.credentials.clone()),
        may_impersonate: true,
    }
}

/// A service that drops the user only by default is worth a remark. One that the estate sets up that way is
/// not.
fn lost_user(route: &Route, verdict: ChainVerdict) -> Vec<Cause> {
    let drops_by_default = |hop: &usize| {
        route.legs[*hop].call.acts_as.is_none()
            && !route.legs[hop - 1].service.service_type.row().impersonates
    };
    let hop = (1..route.legs.len()).find(drops_by_default).filter(|_| verdict == ChainVerdict::AsService);
    Vec::from_iter(hop.map(|hop| Cause { hop, fault: Fault::NotImpersonating }))
}

fn domain_assumptions(route: &Route) -> BTreeSet<ChainAssumption> {
    let identities = route.legs.iter().flat_map(|leg| &leg.service.identities).chain([&route.client.user]);
    let domains: BTreeSet<String> = identities
        .filter_map(|identity| match identity {
            Identity::Domain { domain, .. } => domain.as_deref().map(str::to_lowercase),
            _ => None,
        })
        .collect();
    let one_domain = (domains.len() > 1).then_some(ChainAssumption::OneDomain);
    let short_names = route.context.dns_name.is_none().then_some(ChainAssumption::ShortNames);
    one_domain.into_iter().chain(short_names).collect()
}
