//! Adds test clients to an estate, such as one on each node.

use crate::delegation::hop;
use crate::model::client::{Access, Client, ConnectName, NameTarget};
use crate::model::estate::Estate;
use crate::model::ids::*;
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

/// Adds a client on a computer, with the user and permissions of the estate's first client.
pub(crate) fn add_client(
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
        is_assumed: false,
        has_assumed_server: template
            .is_some_and(|template| template.has_assumed_server && template.connects_to == connects_to),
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

            let added = ClientId::from_index(rights.len() - 1);
            let local = &mut estate.stores[store].local_rights;
            let of_first = local.clone().into_iter().filter(|((client, _), _)| Some(*client) == first);
            local.extend(of_first.map(|((_, node), rights)| ((added, node), rights)));
        }
    }
}
