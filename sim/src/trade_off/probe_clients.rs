//! The clients used to test access: those of the estate, one outside the cluster, and one on every node.

use std::collections::BTreeMap;

use super::subject::{MeasuredPair, Ssis};
use crate::model::client::{Access, ConnectName, NameTarget};
use crate::model::cluster::Node;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::second_hop::seats::add_client;

/// An estate extended with test clients on every node.
#[derive(Debug, Clone)]
pub struct ProbeClients {
    /// The estate with the test clients added. They copy the settings of its first client.
    pub(crate) estate: Estate,
    /// The clients to report, grouped so that those of one list always get the same answer about msdb. They
    /// are the estate's own, at least one outside the cluster, and one on each node.
    pub(crate) shown: Vec<Vec<ClientId>>,
    /// For each node, a client there that connects to the node's own SSIS service.
    pub(crate) local: IdVec<NodeId, ClientId>,
    /// Whether the client outside the cluster was added, because the estate has none.
    pub third_is_assumed: bool,
    /// The server name assumed for clients for which the estate states none.
    pub assumed_name: Option<String>,
}

impl ProbeClients {
    /// Copies an estate and adds the test clients.
    pub(crate) fn of(estate: &Estate, subject: &MeasuredPair) -> ProbeClients {
        let mut estate = estate.clone();
        let assumed_name = (estate.clients.iter().filter(|client| client.has_assumed_server))
            .find_map(|client| Some(client.connects_to.as_ref()?.name.clone()));
        let third_is_assumed = estate.clients.iter().all(|client| client.is_assumed || client.node.is_some());
        let typed = estate.clients.iter().next().and_then(|client| client.connects_to.clone());
        if estate.clients.iter().all(|client| client.node.is_some()) {
            add_client(&mut estate, "(assumed)", None, typed.clone());
        }
        // The layouts are compared, and not the rights of a user whom nobody has named.
        if let Some(assumed) = estate.clients.find(|client| client.is_assumed) {
            for node in estate.cluster.nodes.ids() {
                estate.cluster.nodes[node].dcom[assumed.index()] = Access::NotStated;
            }
        }
        let mut shown: Vec<ClientId> = estate.clients.ids().collect();
        let names: Vec<(NodeId, String)> =
            estate.cluster.nodes.pairs().map(|(id, node)| (id, node.name.clone())).collect();
        let mut local = IdVec::new();
        for (node, name) in names {
            let own = ConnectName { name: name.clone(), target: NameTarget::Node(node) };
            let here = add_client(&mut estate, &name, Some(node), Some(own));
            local.push(here);
            shown.push(match subject.ssis {
                Ssis::Clustered(_) => add_client(&mut estate, &name, Some(node), typed.clone()),
                Ssis::StandAlone(_) => here,
            });
        }
        ProbeClients {
            shown: group_by_msdb_access(&estate, shown),
            estate,
            local,
            third_is_assumed,
            assumed_name,
        }
    }
}

/// Everything that decides whether a client can reach the packages in msdb: its computer, what its server
/// name resolves to, and its DCOM access on each node.
type MsdbAccessInputs = (Option<NodeId>, Option<(u8, usize)>, Vec<u8>);

fn group_by_msdb_access(estate: &Estate, clients: Vec<ClientId>) -> Vec<Vec<ClientId>> {
    let mut clients_by_key: BTreeMap<MsdbAccessInputs, Vec<ClientId>> = BTreeMap::new();
    for client in clients {
        let facts = &estate.clients[client];
        let target = facts.connects_to.as_ref().map(|name| match name.target {
            NameTarget::Nothing => (0, 0),
            NameTarget::Node(node) => (1, node.index()),
            NameTarget::NetworkName(name) => (2, name.index()),
        });
        let dcom_access = |node: &Node| match node.dcom[client.index()] {
            Access::Granted => 0,
            Access::Denied => 1,
            Access::NotStated => 2,
        };
        let dcom_accesses = estate.cluster.nodes.iter().map(dcom_access).collect();
        clients_by_key.entry((facts.node, target, dcom_accesses)).or_default().push(client);
    }
    clients_by_key.into_values().collect()
}
