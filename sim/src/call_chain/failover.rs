//! Finds the chains that work in one state of a cluster and not in a later one.

use super::follow::follow;
use super::outcome::ChainOutcome;
use super::route::{Route, routes_where};
use crate::delegation::mode::Mode;
use crate::model::call::CalledService;
use crate::model::estate::Estate;
use crate::second_hop::placement::Placement;
use crate::world::World;

/// A chain that no longer works for certain.
#[derive(Debug, Clone)]
pub struct ChainChange {
    /// The chain.
    pub route: Route,
    /// The owner nodes of its roles afterwards.
    pub placement: Placement,
    /// The result afterwards: broken or unknown.
    pub outcome: ChainOutcome,
}

/// The chains that work in `before`, and are broken or unknown in `after` because a role has another owner.
pub fn worse_after(estate: &Estate, before: &World, after: &World) -> Vec<ChainChange> {
    let has_moved = |service: &CalledService| {
        service.role.is_some_and(|role| before.groups[role].owner != after.groups[role].owner)
    };
    if !estate.calls.services.iter().any(has_moved) {
        return Vec::new();
    }
    let change = |route: Route| {
        let roles = route.roles();
        let placement_in =
            |world: &World| Placement(roles.iter().map(|role| (*role, world.groups[*role].owner)).collect());
        let placement = placement_in(after);
        let outcome = follow(&route, &placement, Mode::Windows);
        let is_worse =
            !outcome.verdict.works() && follow(&route, &placement_in(before), Mode::Windows).verdict.works();
        is_worse.then_some(ChainChange { route, placement, outcome })
    };
    routes_where(estate, has_moved).into_iter().filter_map(change).collect()
}
