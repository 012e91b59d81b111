//! Simulates the four combinations of Microsoft's two conditions for a double hop: SSIS and SQL Server are
//! separate (virtual) servers, and the client is on neither.

use super::placement::RolePlacement;
use super::regroup::{with_ssis_in_own_role, with_ssis_in_sql_role};
use super::target::StoreTarget;
use crate::decisions::clients::{Answer, ssis_service_on_node};
use crate::delegation::mode::KdcMode;
use crate::model::client::Access;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::scenario::RequestAction;
use crate::model::ssis::SqlTarget;
use crate::world::World;

/// One combination of Microsoft's two conditions for a double hop (SSIS and SQL Server are separate servers;
/// the client is on neither), with its simulated result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DoubleHopCase {
    /// Whether SSIS and SQL Server are separate (virtual) servers.
    pub separate: bool,
    /// Whether the user is at a computer that runs neither SSIS nor SQL Server.
    pub third_computer: bool,
    /// The result of the user's request to SSIS with this layout of servers and client.
    pub answer: Answer,
}

/// Simulates all four combinations of the double-hop conditions for one SQL Server instance. Returns `None`
/// unless both SSIS and the instance are clustered and SSIS is running.
pub fn simulate_double_hop_cases(
    estate: &Estate,
    placement: &RolePlacement,
    _mode: KdcMode,
    target: StoreTarget,
) -> Option<Vec<DoubleHopCase>> {
    let StoreTarget::Msdb(SqlTarget::Clustered { resource: sql, .. }) = target else { return None };
    let world = placement.world(estate);
    let (ssis, node) = find_clustered_ssis(estate, &world)?;
    let client = estate.clients.ids().next()?;
    let same_role = with_ssis_in_sql_role(estate, ssis, sql)?.0;
    let separate_roles = match estate.resources[ssis].group == estate.resources[sql].group {
        true => with_ssis_in_own_role(estate, ssis, node),
        false => estate.clone(),
    };
    let mut cells = Vec::new();
    for (separate, estate) in [(true, separate_roles), (false, same_role)] {
        let world = placement.world(&estate);
        let node = find_clustered_ssis(&estate, &world)?.1;
        for third_computer in [true, false] {
            let mut with_client = estate.clone();
            with_client.clients[client].node = (!third_computer).then_some(node);
            grant_dcom_access(&mut with_client, client);
            let answer = target.request(&with_client, &world, client, RequestAction::List);
            cells.push(DoubleHopCase { separate, third_computer, answer });
        }
    }
    Some(cells)
}

/// Grants a client DCOM access on every node, because a DCOM refusal would hide whether the double hop fails.
fn grant_dcom_access(estate: &mut Estate, client: ClientId) {
    for node in estate.cluster.nodes.ids() {
        estate.cluster.nodes[node].dcom[client.index()] = Access::Granted;
    }
}

fn find_clustered_ssis(estate: &Estate, world: &World) -> Option<(ResourceId, NodeId)> {
    estate.cluster.nodes.ids().find_map(|node| Some((ssis_service_on_node(estate, world, node)?.1.by?, node)))
}
