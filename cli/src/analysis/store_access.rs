//! Simulates who can manage which SSIS packages, also for clients that name no server.

use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::client::{ConnectName, NameTarget};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{ClientId, Id, NodeId};
use callboard_sim::model::storage::{StoreKind, Volume};
use callboard_sim::second_hop::seats::assume_server_name;
use callboard_sim::second_hop::table::{Row, Selection, table};
use callboard_sim::second_hop::target::StoreTarget;

/// The server names that are assumed for clients without `connects-to`.
#[derive(Default)]
pub(crate) struct AssumedNames {
    /// The name for all stores but the local folders; `None` if no client needed one.
    pub(crate) server: Option<String>,
    /// The clients that reach a local folder by the name of its node.
    clients: Vec<ClientId>,
}

impl AssumedNames {
    /// The first `stated` clients are the estate's own. The others were added, and follow the first.
    pub(crate) fn apply_to(estate: &mut Estate, stated: usize) -> AssumedNames {
        let has_name: Vec<bool> =
            estate.clients.iter().take(stated).map(|client| client.connects_to.is_some()).collect();
        let is_free = |id: &ClientId| has_name.get(id.index()).or(has_name.first()) != Some(&true);
        let clients = estate.clients.ids().filter(is_free).collect();
        AssumedNames { server: assume_server_name(estate), clients }
    }

    /// Returns whether a request goes to another name than [`Self::server`].
    pub(crate) fn has_node_names(&self, estate: &Estate, rows: &[Row]) -> bool {
        rows.iter().any(|row| self.node_for(estate, row).is_some())
    }

    /// Like [`table`], but a folder of a stand-alone service is requested from its own node.
    pub(crate) fn simulate(&self, estate: &Estate, mode: KdcMode, selection: &Selection) -> Option<Vec<Row>> {
        let mut rows = table(estate, mode, selection)?;
        for request in rows.chunk_by_mut(|one, next| (one.client, one.target) == (next.client, next.target)) {
            let Some(node) = self.node_for(estate, &request[0]) else { continue };
            let Row { client, target, .. } = request[0];
            let mut direct = estate.clone();
            let name = estate.cluster.nodes[node].name.clone();
            direct.clients[client].connects_to = Some(ConnectName { name, target: NameTarget::Node(node) });
            let only = Selection { clients: vec![client], targets: vec![target], ..*selection };
            request.iter_mut().zip(table(&direct, mode, &only)?).for_each(|(old, new)| *old = new);
        }
        Some(rows)
    }

    fn node_for(&self, estate: &Estate, row: &Row) -> Option<NodeId> {
        let StoreTarget::Folder(store) = row.target else { return None };
        let StoreKind::Folder { volume: Volume::Local(node), .. } = estate.stores[store].kind else {
            return None;
        };
        let mut clustered = estate.resources.ids().filter_map(|resource| estate.service_of(resource, node));
        (self.clients.contains(&row.client) && !clustered.any(|service| estate.is_ssis(service)))
            .then_some(node)
    }
}
