//! Builds a table of access to SSIS package stores: the result for every client, store and assignment of
//! roles to owner nodes.

use super::follow::{StoreAccess, simulate_store_access};
use super::kdc_only::find_kdc_remedies;
use super::placement::RolePlacement;
use super::remedy::{DeniedRequest, Remedy, remedies};
use super::target::StoreTarget;
use crate::delegation::mode::KdcMode;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::world::World;

/// The maximum number of rows in the table of which client can reach which SSIS package store.
pub const MAX_ROWS: usize = 4_096;

/// Whether one client can reach one SSIS package store, for one assignment of roles to owner nodes.
#[derive(Debug, Clone)]
pub struct Row {
    /// The client that makes the request.
    pub client: ClientId,
    /// The package store that the client requests.
    pub target: StoreTarget,
    /// The owner nodes of the roles for this row.
    pub placement: RolePlacement,
    /// The result of the request.
    pub followed: StoreAccess,
    /// The changes that make the denied request succeed in a way that Microsoft supports.
    pub remedies: Vec<Remedy>,
    /// The changes with which the KDC would allow the request, although Microsoft does not support that.
    pub kdc_only: Vec<Remedy>,
}

/// The clients, package stores and owner nodes for which access to SSIS packages is simulated.
#[derive(Debug, Clone, Default)]
pub struct Selection {
    /// The clients to include; all if the list is empty.
    pub clients: Vec<ClientId>,
    /// The package stores to include; all if the list is empty.
    pub targets: Vec<StoreTarget>,
    /// Whether to test the roles only on the owner nodes that the estate states.
    pub as_stated: bool,
}

/// Builds the table of which client can reach which SSIS package store. Returns `None` if it would have more
/// than [`MAX_ROWS`] rows.
pub fn table(estate: &Estate, mode: KdcMode, selection: &Selection) -> Option<Vec<Row>> {
    table_in_states(estate, mode, selection, &|placement| placement.world(estate))
}

/// Like [`table`], in the state that `state_of` gives for each assignment of roles to owner nodes.
pub fn table_in_states(
    estate: &Estate,
    mode: KdcMode,
    selection: &Selection,
    state_of: &dyn Fn(&RolePlacement) -> World,
) -> Option<Vec<Row>> {
    let clients: Vec<ClientId> = match selection.clients.as_slice() {
        [] => estate.clients.ids().collect(),
        selected => selected.to_vec(),
    };
    let targets = match selection.targets.as_slice() {
        [] => StoreTarget::all(estate),
        selected => selected.to_vec(),
    };
    let requests = clients.len() * targets.len();
    let placements = match selection.as_stated {
        true => vec![RolePlacement::stated(estate)],
        false => RolePlacement::all(estate, MAX_ROWS)?,
    };
    if requests * placements.len() > MAX_ROWS {
        return None;
    }
    let mut rows = Vec::new();
    for placement in &placements {
        let world = state_of(placement);
        for client in &clients {
            for target in &targets {
                let (client, target) = (*client, *target);
                let followed = simulate_store_access(estate, &world, mode, client, target);
                let denied = DeniedRequest {
                    estate,
                    placement,
                    world: &world,
                    mode,
                    client,
                    target,
                    followed: &followed,
                };
                let (remedies, kdc_only) = (remedies(denied), find_kdc_remedies(denied));
                rows.push(Row { client, target, placement: placement.clone(), followed, remedies, kdc_only });
            }
        }
    }
    let order = |target: &StoreTarget| targets.iter().position(|known| known == target);
    rows.sort_by_key(|row| (row.client, order(&row.target)));
    Some(rows)
}
