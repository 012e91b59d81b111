//! Copies an estate with SSIS moved into or out of SQL Server's role, the two layouts that Microsoft
//! compares.

use crate::model::client::{ConnectName, NameTarget};
use crate::model::estate::{Estate, in_priority_order, virtual_machines};
use crate::model::ids::*;
use crate::model::resource::ResourceKind;

/// Copies an estate with SSIS in the role of a SQL Server, and with all clients connecting to that role's
/// network name. Returns `None` if the role has no network name.
pub(crate) fn with_ssis_in_sql_role(
    estate: &Estate,
    ssis: ResourceId,
    sql: ResourceId,
) -> Option<(Estate, ConnectName)> {
    let group = estate.resources[sql].group;
    let name = estate.network_names(group).next()?;
    let ResourceKind::NetworkName { dns_name } = &estate.resources[name].kind else { return None };
    let typed = ConnectName { name: dns_name.clone(), target: NameTarget::NetworkName(name) };
    let mut changed = estate.clone();
    let old = changed.resources[ssis].group;
    let is_own_disk = |one: &ResourceId| {
        estate.resources[*one].is_disk() && estate.resources[*one].dependents.iter().all(|user| *user == ssis)
    };
    for moved in estate.groups[old].resources.iter().copied().filter(is_own_disk).chain([ssis]) {
        changed.groups[old].resources.retain(|resource| *resource != moved);
        changed.groups[group].resources.push(moved);
        changed.resources[moved].group = group;
    }
    changed.groups[group].resources.sort();
    set_all_server_names(&mut changed, &typed);
    Some((changed, typed))
}

/// Copies an estate with SSIS alone in a new role on `node`, and with all clients connecting to that node's
/// name.
pub fn with_ssis_in_own_role(estate: &Estate, ssis: ResourceId, node: NodeId) -> Estate {
    let mut changed = estate.clone();
    let old = changed.resources[ssis].group;
    let mut own = changed.groups[old].clone();
    own.name = format!("{} apart", changed.resources[ssis].name);
    (own.resources, own.owner_node, own.core) = (vec![ssis], node, false);
    changed.groups[old].resources.retain(|resource| *resource != ssis);
    let group = changed.groups.push(own);
    changed.by_priority = in_priority_order(&changed.groups);
    changed.virtual_machines = virtual_machines(&changed.groups);
    let resource = &mut changed.resources[ssis];
    resource.group = group;
    resource.depends_on.parts.clear();
    for provider in changed.resources.ids() {
        changed.resources[provider].dependents.retain(|dependent| *dependent != ssis);
    }
    let name = changed.cluster.nodes[node].name.clone();
    set_all_server_names(&mut changed, &ConnectName { name, target: NameTarget::Node(node) });
    changed
}

fn set_all_server_names(estate: &mut Estate, typed: &ConnectName) {
    for client in estate.clients.ids() {
        estate.clients[client].connects_to = Some(typed.clone());
    }
}
