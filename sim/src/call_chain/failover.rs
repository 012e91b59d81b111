//! Finds the chains that work with their roles on some nodes and not on others.

use super::answer::MAX_SIMULATIONS;
use super::follow::follow;
use super::outcome::ChainOutcome;
use super::route::{Route, routes_where};
use crate::delegation::mode::Mode;
use crate::model::call::CalledService;
use crate::model::estate::Estate;
use crate::model::ids::GroupId;
use crate::second_hop::placement::Placement;
use crate::world::World;

/// A chain that worked, and is broken or unknown after a failover.
#[derive(Debug, Clone)]
pub struct ChainChange {
    /// The chain.
    pub route: Route,
    /// The owner nodes of its roles afterwards.
    pub placement: Placement,
    /// The roles whose owner has changed; all of its roles if only a setting has. Never empty.
    pub moved: Vec<GroupId>,
    /// The result afterwards.
    pub outcome: ChainOutcome,
}

impl ChainChange {
    /// Simulates a route in `placement`, and returns `None` if it works there.
    fn of(route: &Route, before: &Placement, placement: Placement) -> Option<ChainChange> {
        let outcome = follow(route, &placement, Mode::Windows);
        let moved = placement.0.iter().filter(|owner| !before.0.contains(owner));
        let moved = if placement == *before { route.roles() } else { moved.map(|(role, _)| *role).collect() };
        (!outcome.verdict.works()).then(|| ChainChange { route: route.clone(), placement, moved, outcome })
    }

    /// Whether both are the same result of the same chain, on whichever nodes.
    pub fn is_like(&self, other: &ChainChange) -> bool {
        let calls =
            |change: &ChainChange| change.route.legs.iter().map(|leg| leg.call.position).collect::<Vec<_>>();
        self.outcome.is_same_result(&other.outcome) && calls(self) == calls(other)
    }
}

/// The chains that work in `before`, and not in `after` because a role has another owner. A chain whose
/// service is offline is left out: that is an outage, not a matter of credentials.
pub fn worse_after(estate: &Estate, before: &World, after: &World) -> Vec<ChainChange> {
    worse_after_change((estate, before), (estate, after))
}

/// The same as [`worse_after`], where a setting such as a service account may have changed as well. Both
/// estates have the same services and calls.
pub fn worse_after_change(before: (&Estate, &World), after: (&Estate, &World)) -> Vec<ChainChange> {
    let is_reconfigured = before.1.estate != after.1.estate;
    let is_affected = |service: &CalledService| {
        service
            .role
            .is_some_and(|role| is_reconfigured || before.1.groups[role].owner != after.1.groups[role].owner)
    };
    if !after.0.calls.services.iter().any(is_affected) {
        return Vec::new();
    }
    let routes = routes_where(after.0, is_affected);
    let earlier_routes = is_reconfigured.then(|| routes_where(before.0, is_affected));
    let change = |(route, earlier_route): (&Route, &Route)| {
        let mut resources = route.legs.iter().filter_map(|leg| leg.service.resource);
        let is_online = resources.all(|resource| after.1.serving(after.0, resource));
        let [earlier, later] = [before.1, after.1].map(|world| {
            Placement(route.roles().into_iter().map(|role| (role, world.groups[role].owner)).collect())
        });
        (is_online && works(earlier_route, &earlier)).then(|| ChainChange::of(route, &earlier, later))?
    };
    routes.iter().zip(earlier_routes.as_ref().unwrap_or(&routes)).filter_map(change).collect()
}

/// The distinct bad results, on other possible owners, of the chains that work as the estate states them. The
/// flag is false if some chain has too many placements to try.
pub fn worse_elsewhere(estate: &Estate) -> (Vec<ChainChange>, bool) {
    let (mut changes, mut is_complete, mut budget) = (Vec::new(), true, MAX_SIMULATIONS);
    for route in routes_where(estate, |service| service.role.is_some()) {
        let stated = Placement::stated_for(estate, &route.roles());
        if !works(&route, &stated) {
            continue;
        }
        let placements = Placement::all_for(estate, &route.roles(), budget).unwrap_or_default();
        is_complete &= !placements.is_empty();
        budget -= placements.len();
        let first = changes.len();
        for change in
            placements.into_iter().filter_map(|placement| ChainChange::of(&route, &stated, placement))
        {
            if !changes[first..].iter().any(|known| change.is_like(known)) {
                changes.push(change);
            }
        }
    }
    (changes, is_complete)
}

fn works(route: &Route, placement: &Placement) -> bool {
    follow(route, placement, Mode::Windows).verdict.works()
}
