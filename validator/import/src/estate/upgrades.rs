//! Recognizes a failover cluster instance in the middle of a rolling upgrade.
//!
//! Setup keeps a node off the possible owners while its major version differs from that of the running instance. An
//! estate states only the cause: the node stays on the list, and has a `sql-server` of its own. The model then bars it.

use callboard_check::words::names::same_name;
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::version::SqlVersion;

use super::EstateBuilder;
use super::services::ClusteredInstance;
use crate::inventory::InventoryObject;
use crate::record::ObjectKind;

/// A node that Setup keeps off the possible owners of all clustered instances that are installed on it.
pub(super) struct BarredNode {
    name: String,
    release: SqlVersion,
    /// The roles of those instances.
    roles: Vec<String>,
}

impl EstateBuilder<'_> {
    /// Returns the version of the clustered instances on a node, if Setup has barred the node because of it.
    pub(super) fn barred_release(&self, node: &str) -> Option<SqlVersion> {
        self.barred_nodes.iter().find(|barred| barred.name == node).map(|barred| barred.release)
    }

    pub(super) fn find_barred_nodes(&self, instances: &[ClusteredInstance<'_>]) -> Vec<BarredNode> {
        let nodes = self.inventory.objects_of_kind(ObjectKind::Node).into_iter();
        nodes.filter_map(|node| self.as_barred(node.name(), instances)).collect()
    }

    /// A node has only one `sql-server`, so its instances must agree on the version.
    fn as_barred(&self, node: &str, instances: &[ClusteredInstance<'_>]) -> Option<BarredNode> {
        let installed = Vec::from_iter(instances.iter().filter(|one| one.release_on(node).is_some()));
        let release = installed.first()?.release_on(node)?;
        let agrees = |instance: &&ClusteredInstance<'_>| {
            instance.is_kept_off_for_its_version(node)
                && instance.release_on(node) == Some(release)
                && instance.running_release() == self.sql_server
        };

        installed.iter().all(agrees).then(|| BarredNode {
            name: node.to_owned(),
            release,
            roles: installed.iter().filter_map(|one| one.role()).map(str::to_owned).collect(),
        })
    }

    /// Returns the possible owners of a resource together with the nodes that Setup has taken off them; `None` if it
    /// has taken off none. Setup edits the list of the instance or of its network name.
    pub(super) fn owners_with_barred_nodes(&self, resource: &InventoryObject) -> Option<Vec<String>> {
        let kinds = [ResourceType::SqlServer, ResourceType::NetworkName].map(ResourceType::name);
        resource.text_fact("type").filter(|kind| kinds.contains(kind))?;
        let role = resource.text_fact("group")?;
        let listed = resource.list_fact("possible-owners").filter(|owners| !owners.is_empty())?;

        let mut owners = listed.to_vec();
        for node in &self.barred_nodes {
            let is_listed = listed.iter().any(|owner| same_name(owner, &node.name));
            if !is_listed && node.roles.iter().any(|own| same_name(own, role)) {
                owners.push(node.name.clone());
            }
        }
        (owners.len() > listed.len()).then_some(owners)
    }
}
