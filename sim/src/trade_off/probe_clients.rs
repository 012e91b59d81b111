//! The clients used to test access: those of the estate, one outside the cluster, and one on every node.

use std::collections::BTreeMap;

use super::subject::{MeasuredPair, Ssis};
use crate::model::client::{Access, ConnectName, NameTarget};
use crate::model::cluster::Node;
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::second_hop::seats::add_client;

/// An estate extended with test clients on every node.
#[derive(Debug, Clone)]
pub struct ProbeClients {
    /// The estate with the test clients added. They copy the settings of its first client.
    pub estate: Estate,
    /// The clients to report, grouped so that those of one list always get the same answer about msdb. They
    /// are the estate's own, at least one outside the cluster, and one on each node.
    pub shown: Vec<Vec<ClientId>>,
    /// For each node, a client there that connects to the node's own SSIS service.
    pub local: IdVec<NodeId, ClientId>,
    /// Whether the client outside the cluster was added, because the estate has none.
    pub third_is_assumed: bool,
    /// The server name assumed for clients for which the estate states none.
    pub assumed_name: Option<String>,
}

impl ProbeClients {
    /// Copies an estate and adds the test clients and default server names.
    pub fn of(estate: &Estate, subject: &MeasuredPair) -> ProbeClients {
        let mut estate = estate.clone();
        let default = default_server_name(&estate, subject);
        let mut assumed_name = None;
        for client in
            estate.clients.ids().filter(|id| estate.clients[*id].connects_to.is_none()).collect::<Vec<_>>()
        {
            estate.clients[client].connects_to.clone_from(&default);
            assumed_name = default.as_ref().map(|name| name.name.clone());
        }
        let third_is_assumed = !estate.clients.iter().any(|client| client.node.is_none());
        let typed = estate.clients.iter().next().and_then(|client| client.connects_to.clone());
        let typed = typed.or(default);
        if third_is_assumed {
            add_client(&mut estate, "(assumed)", None, typed.clone());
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

/// The default server name of clients: a network name in SSIS's group, preferring one that SSIS depends on.
/// If SSIS is not clustered, it is SQL Server's name, whose node always has an SSIS service.
fn default_server_name(estate: &Estate, subject: &MeasuredPair) -> Option<ConnectName> {
    let anchor = match subject.ssis {
        Ssis::Clustered(resource) => resource,
        Ssis::StandAlone(_) => subject.sql,
    };
    let mut names: Vec<ResourceId> = estate.network_names(estate.resources[anchor].group).collect();
    names.sort_by_key(|name| estate.dependency_path(anchor, *name).is_empty());
    let name = *names.first()?;
    let ResourceKind::NetworkName { dns_name } = &estate.resources[name].kind else { return None };
    Some(ConnectName { name: dns_name.clone(), target: NameTarget::NetworkName(name) })
}

renamed! { Seats => ProbeClients }
