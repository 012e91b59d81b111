//! Adds test clients to an estate, such as one on each node.

use crate::delegation::hop;
use crate::model::client::{Access, Client, ConnectName, NameTarget};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::storage::StoreKind;

/// The user name of added clients if the estate has no client to copy.
const DEFAULT_USER: &str = "somebody";

/// Adds a client on every node that has none. Each copies the user and the server name of the estate's first
/// client.
pub fn with_client_on_each_node(mut estate: Estate) -> Estate {
    let typed = estate.clients.iter().next().and_then(|first| first.connects_to.clone());
    for node in estate.cluster.nodes.ids() {
        if estate.clients.iter().any(|client| client.node == Some(node)) {
            continue;
        }
        let name = estate.cluster.nodes[node].name.clone();
        let own = ConnectName { name: name.clone(), target: NameTarget::Node(node) };
        add_client(&mut estate, &name, Some(node), typed.clone().or(Some(own)));
    }
    estate
}

/// Gives each client without a server name that of the clustered SQL Server, which leads to the SSIS service of its
/// owner node, or else that of the first node. Returns the name, if a client needed it.
#[doc(hidden)]
pub fn assume_server_name(estate: &mut Estate) -> Option<String> {
    let clients: Vec<_> =
        estate.clients.ids().filter(|id| estate.clients[*id].connects_to.is_none()).collect();
    let engines = estate.resources.iter().filter(|one| matches!(one.kind, ResourceKind::SqlServer { .. }));
    let of_engine = engines.flat_map(|engine| estate.network_names(engine.group)).find_map(|id| {
        let ResourceKind::NetworkName { dns_name } = &estate.resources[id].kind else { return None };
        Some(ConnectName { name: dns_name.clone(), target: NameTarget::NetworkName(id) })
    });
    let (id, node) = estate.cluster.nodes.pairs().next()?;
    let typed =
        of_engine.unwrap_or_else(|| ConnectName { name: node.name.clone(), target: NameTarget::Node(id) });
    for client in &clients {
        estate.clients[*client].connects_to = Some(typed.clone());
    }
    (!clients.is_empty()).then_some(typed.name)
}

/// Adds a client on a computer, with the user and permissions of the estate's first client.
pub fn add_client(
    estate: &mut Estate,
    computer: &str,
    node: Option<NodeId>,
    connects_to: Option<ConnectName>,
) -> ClientId {
    let first = estate.clients.ids().next();
    let template = first.map(|first| &estate.clients[first]);
    let client = Client {
        name: computer.to_owned(),
        computer: computer.to_owned(),
        node,
        user: template.map_or_else(|| DEFAULT_USER.to_owned(), |template| template.user.clone()),
        credentials: template
            .map_or_else(|| hop::ClientSettings::new(DEFAULT_USER), |template| template.credentials.clone()),
        connects_to,
    };
    let client = estate.clients.push(client);
    copy_client_permissions(estate, first);
    estate.domain.clear_directory_cache();
    client
}

/// Gives the most recently added client the DCOM and folder permissions of the client `first`.
pub(crate) fn copy_client_permissions(estate: &mut Estate, first: Option<ClientId>) {
    for node in estate.cluster.nodes.ids() {
        let dcom = &mut estate.cluster.nodes[node].dcom;
        let access = first.map_or(Access::NotStated, |first| dcom[first.index()]);
        dcom.push(access);
    }
    for store in estate.stores.ids() {
        if let StoreKind::Folder { rights, .. } = &mut estate.stores[store].kind {
            rights.push(first.and_then(|first| rights[first.index()]));
        }
    }
}

renamed! { add => add_client, with_node_seats => with_client_on_each_node }
