//! Follows a chain from its client to its last service, one call after the other.

use std::collections::BTreeSet;

use super::across::SessionDoubts;
use super::assumption::ChainAssumption;
use super::change::account_mut;
use super::checks;
use super::connect::{CallFailure, Connection};
use super::defaults;
use super::doubts::{self, Supposition};
use super::fault::{ChainFault, FailureCause};
use super::logon::{Logon, Principal, SessionCredential};
use super::message;
use super::outcome::{CallChainOutcome, ChainVerdict};
use super::route::CallRoute;
use crate::delegation::mode::KdcMode;
use crate::model::call::ProcessIdentity;
use crate::second_hop::placement::RolePlacement;

/// Simulates a call chain, with each of its roles on the owner node that `placement` gives.
pub fn simulate_chain(route: &CallRoute, placement: &RolePlacement, mode: KdcMode) -> CallChainOutcome {
    checks::stop_at_failed_check(route, placement, simulate_settings(route, placement, mode))
}

/// Simulates a call chain as if every check on its computers had passed.
pub(super) fn simulate_settings(
    route: &CallRoute,
    placement: &RolePlacement,
    mode: KdcMode,
) -> CallChainOutcome {
    defaults::doubt_unread_lists(route, placement, mode, follow_calls(route, placement, mode))
}

impl CallRoute {
    /// Whether a call would succeed on Windows if `account` had its SPN on the list for constrained delegation.
    pub fn would_pass_with_list(&self, hop: usize, placement: &RolePlacement, account: &str) -> bool {
        let Some(spn) = self.endpoint(hop, placement).requested_spn(&self.legs[hop].call) else {
            return false;
        };
        let mut route = self.clone();
        account_mut(&mut route, account).allowed_to_delegate_to.push(spn);
        follow_calls(&route, placement, KdcMode::Windows).stopped_at_hop.is_none_or(|end| end > hop)
    }
}

/// Simulates a call chain as if every list of its accounts had been read in full.
pub(super) fn follow_calls(route: &CallRoute, placement: &RolePlacement, mode: KdcMode) -> CallChainOutcome {
    doubts::resolve(route, placement, mode, &[], follow_until_doubt(route, placement, mode, &[]))
}

/// Simulates a call chain up to its first failure, or its first doubt that is not among `supposed`.
pub(super) fn follow_until_doubt(
    route: &CallRoute,
    placement: &RolePlacement,
    mode: KdcMode,
    supposed: &[Supposition],
) -> CallChainOutcome {
    let mut state: Result<Logon, (usize, CallFailure)> = Ok(client_logon(route, placement));
    let mut hops = Vec::with_capacity(route.legs.len());
    let mut assumptions = domain_assumptions(route);
    for index in 0..route.legs.len() {
        let mut connection = Connection::new(route, placement, mode, index, supposed);
        state = state.and_then(|logon| connection.open(logon).map_err(|failure| (index, failure)));
        hops.push(connection.into_hop_outcome(&mut assumptions));
    }
    let (verdict, ends_at, causes) = match state {
        Ok(logon) => (
            logon.principal.verdict_at_last_service,
            None,
            missing_impersonation_causes(route, logon.principal.verdict_at_last_service),
        ),
        Err((index, failure)) => (failure.verdict, Some(index), failure.causes),
    };

    let assumptions = assumptions.into_iter().collect();
    let mut outcome = CallChainOutcome {
        verdict,
        hops,
        stopped_at_hop: ends_at,
        failure_causes: causes,
        error_message: None,
        assumptions,
        branches: Vec::new(),
    };
    outcome.cite_rules_of_causes();
    outcome.error_message = message::error_message(route, placement, &outcome);
    outcome
}

fn client_logon(route: &CallRoute, placement: &RolePlacement) -> Logon {
    let client = &route.client;
    Logon {
        principal: Principal::from_identity(
            route,
            &client.user,
            route.client_computer(placement),
            ChainVerdict::AsUser,
        ),
        credential: SessionCredential::Password(client.credentials.clone()),
        may_impersonate: true,
        doubts: SessionDoubts::default(),
    }
}

/// Returns a failure cause for a service that calls under its own account only because its type does not
/// impersonate by default. A service that the estate configures that way is no cause.
fn missing_impersonation_causes(route: &CallRoute, verdict: ChainVerdict) -> Vec<FailureCause> {
    let drops_by_default = |hop: &usize| {
        route.legs[*hop].call.calling_account.is_none()
            && !route.legs[hop - 1].service.service_type.properties().impersonates_caller
    };
    let hop =
        (1..route.legs.len()).find(drops_by_default).filter(|_| verdict == ChainVerdict::AsServiceAccount);
    Vec::from_iter(
        hop.map(|hop| FailureCause { hop_index: hop, fault: ChainFault::ServiceDoesNotImpersonate }),
    )
}

fn domain_assumptions(route: &CallRoute) -> BTreeSet<ChainAssumption> {
    let identities =
        route.legs.iter().flat_map(|leg| &leg.service.identity_per_node).chain([&route.client.user]);
    let domains: BTreeSet<String> = identities
        .filter_map(|identity| match identity {
            ProcessIdentity::DomainAccount { domain, .. } => domain.as_deref().map(str::to_lowercase),
            _ => None,
        })
        .collect();
    let one_domain = (domains.len() > 1).then_some(ChainAssumption::AccountsInOneDomain);
    let short_names = route.context.dns_domain.is_none().then_some(ChainAssumption::ShortHostNamesInSpns);
    // A NetBIOS name may differ from the DNS name, but more often the domain of an example was left in.
    let same_domain = route.context.dns_domain.as_ref().and_then(|dns_name| {
        let dns_lowercase = dns_name.to_lowercase();
        let is_related = |name: &String| {
            name.ends_with(&dns_lowercase) || dns_lowercase.split('.').any(|label| label == name)
        };
        let unrelated = domains.first().filter(|_| !domains.iter().any(is_related))?;
        Some(ChainAssumption::SameDomain {
            netbios_name: unrelated.to_uppercase(),
            dns_name: dns_name.clone(),
        })
    });
    let is_on_chain = |domain: &str| {
        route
            .directory
            .accounts
            .iter()
            .any(|account| route.trusts.domain_of_account(&account.name) == Some(domain))
    };
    let aliases = route.trusts.aliases().filter(|(_, domain)| is_on_chain(domain)).map(|(alias, domain)| {
        ChainAssumption::DomainOfComputer { alias: alias.to_owned(), dns_name: domain.to_owned() }
    });
    let hosts = route.legs.iter().map(|leg| &leg.service.host);
    let foreign = hosts.filter(|host| route.has_foreign_suffix(host)).cloned();
    [one_domain, short_names, same_domain]
        .into_iter()
        .flatten()
        .chain(aliases)
        .chain(foreign.map(ChainAssumption::HostInOwnDomain))
        .collect()
}
