//! Finds the call chains that stop working when a cluster role fails over to another node.

use super::answer::MAX_SIMULATIONS_PER_QUERY;
use super::follow::simulate_chain;
use super::outcome::CallChainOutcome;
use super::route::{CallRoute, routes_through_roles};
use crate::delegation::mode::KdcMode;
use crate::model::call::short_host_name;
use crate::model::estate::Estate;
use crate::model::ids::GroupId;
use crate::second_hop::placement::RolePlacement;
use crate::world::World;

/// A call chain that worked before a failover, and is broken or unknown after it.
#[derive(Debug, Clone)]
pub struct ChainRegression {
    /// The call chain that stopped working.
    pub route: CallRoute,
    /// The owner nodes of the chain's roles after the failover.
    pub owners_after_failover: RolePlacement,
    /// The cluster roles whose owner node has changed, or all roles of the call chain if only a setting has
    /// changed. Never empty.
    pub moved_roles: Vec<GroupId>,
    /// The result of the call chain after the failover.
    pub outcome_after_failover: CallChainOutcome,
}

impl ChainRegression {
    /// Simulates a call chain with its roles on other owner nodes, and returns `None` if it still works
    /// there.
    fn detect(
        route: &CallRoute,
        before: &RolePlacement,
        placement: RolePlacement,
    ) -> Option<ChainRegression> {
        let outcome = simulate_chain(route, &placement, KdcMode::Windows);
        let moved = placement.0.iter().filter(|owner| !before.0.contains(owner));
        let moved = if placement == *before { route.roles() } else { moved.map(|(role, _)| *role).collect() };
        (!outcome.verdict.is_success()).then(|| ChainRegression {
            route: route.clone(),
            owners_after_failover: placement,
            moved_roles: moved,
            outcome_after_failover: outcome,
        })
    }

    /// Whether two call chains that stopped working are the same chain and fail alike, ignoring which nodes
    /// own the roles.
    pub(crate) fn is_same_regression(&self, other: &ChainRegression) -> bool {
        let calls = |change: &ChainRegression| {
            change.route.legs.iter().map(|leg| leg.call.index_in_file).collect::<Vec<_>>()
        };
        self.outcome_after_failover.equals_ignoring_nodes(&other.outcome_after_failover)
            && calls(self) == calls(other)
    }
}

/// Lists the call chains that work in `before`, but not in `after` because a role has another owner. A chain
/// whose client or service is offline is left out: that is an outage, not a problem with credentials.
pub(crate) fn regressions_after_failover(
    estate: &Estate,
    before: &World,
    after: &World,
) -> Vec<ChainRegression> {
    regressions_after_change((estate, before), (estate, after))
}

/// Lists the call chains that stop working after a failover or a changed setting, such as a service account.
/// Both estates must have the same services and calls.
pub(crate) fn regressions_after_change(
    before: (&Estate, &World),
    after: (&Estate, &World),
) -> Vec<ChainRegression> {
    let is_reconfigured = before.1.estate != after.1.estate;
    let is_affected = |role: Option<GroupId>| {
        role.is_some_and(|role| is_reconfigured || before.1.groups[role].owner != after.1.groups[role].owner)
    };
    if !after.0.call_graph.service_roles().map(Some).any(is_affected) {
        return Vec::new();
    }
    let routes = routes_through_roles(after.0, is_affected);
    let earlier_routes = is_reconfigured.then(|| routes_through_roles(before.0, is_affected));
    let change = |(route, earlier_route): (&CallRoute, &CallRoute)| {
        let mut resources = route.legs.iter().filter_map(|leg| leg.service.resource);
        let computer = short_host_name(&route.client.computer);
        let clients_node = after.0.cluster.nodes.find(|node| node.name.eq_ignore_ascii_case(computer));
        let is_online = clients_node.is_none_or(|node| after.1.is_alive(node))
            && resources.all(|resource| after.1.serving(after.0, resource));
        let [earlier, later] = [before.1, after.1].map(|world| {
            RolePlacement(route.roles().into_iter().map(|role| (role, world.groups[role].owner)).collect())
        });
        (is_online && chain_works_with_owners(earlier_route, &earlier))
            .then(|| ChainRegression::detect(route, &earlier, later))?
    };
    routes.iter().zip(earlier_routes.as_ref().unwrap_or(&routes)).filter_map(change).collect()
}

/// Counts the call chains that are certain to fail with the stated owner nodes.
pub(crate) fn count_broken_chains(estate: &Estate) -> usize {
    let is_broken = |route: &&CallRoute| {
        let stated = RolePlacement::from_stated_owners(estate, &route.roles());
        simulate_chain(route, &stated, KdcMode::Windows).verdict.is_broken()
    };
    routes_through_roles(estate, |_| true).iter().filter(is_broken).count()
}

/// Lists the distinct failures that working call chains would have if their roles ran on other possible
/// owners. The returned flag is false if some chain has too many combinations of owners to try.
pub(crate) fn regressions_on_other_owners(estate: &Estate) -> (Vec<ChainRegression>, bool) {
    let (mut changes, mut is_complete, mut budget) = (Vec::new(), true, MAX_SIMULATIONS_PER_QUERY);
    for route in routes_through_roles(estate, |role| role.is_some()) {
        let stated = RolePlacement::from_stated_owners(estate, &route.roles());
        if !chain_works_with_owners(&route, &stated) {
            continue;
        }
        let placements = RolePlacement::all_for_roles(estate, &route.roles(), budget).unwrap_or_default();
        is_complete &= !placements.is_empty();
        budget -= placements.len();
        let first = changes.len();
        for change in
            placements.into_iter().filter_map(|placement| ChainRegression::detect(&route, &stated, placement))
        {
            if !changes[first..].iter().any(|known| change.is_same_regression(known)) {
                changes.push(change);
            }
        }
    }
    (changes, is_complete)
}

fn chain_works_with_owners(route: &CallRoute, placement: &RolePlacement) -> bool {
    simulate_chain(route, placement, KdcMode::Windows).verdict.is_success()
}
