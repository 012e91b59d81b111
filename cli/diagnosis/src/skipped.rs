//! Finds what the collector has left out, as it does with `-ThisNode`.
//!
//! The estate shows that by itself, so a stored import folder gets the same answer as its export.

use callboard_sim::model::availability_group::Replica;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, NodeSet};
use callboard_sim::model::object::Object;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::unknown::{ImportWarning, UnknownFact, WarningKind};
use callboard_validator::words::names::same_name;

/// The servers that a verdict needs, and that neither the collector nor another file has read.
pub struct Skipped {
    pub nodes: NodeSet,
    /// Whether a failover cluster instance, or every replica of an availability group, is among them.
    pub has_sql_server: bool,
}

impl Skipped {
    /// Returns `None` if nothing was skipped, or the collector has not run. A server that the collector tried and
    /// could not read is left out, because it has an import warning.
    pub fn find(estate: &Estate) -> Option<Skipped> {
        if estate.cluster.nodes.iter().all(|node| node.read_at.is_none()) {
            return None;
        }

        let all = estate.cluster.nodes.pairs().map(|(id, _)| id);
        let nodes: NodeSet = all.filter(|node| is_node_skipped(estate, *node)).collect();
        let has_failed_server =
            estate.import_warnings.iter().any(|warning| warning.server.is_some() && warning.state.is_none());
        let has_sql_server = !has_failed_server && lacks_sql_server(estate, !nodes.is_empty());
        (has_sql_server || !nodes.is_empty()).then_some(Skipped { nodes, has_sql_server })
    }
}

/// A list of its services, or the result of the query on one of its instances, stands in for the collector.
fn is_node_skipped(estate: &Estate, id: NodeId) -> bool {
    let node = &estate.cluster.nodes[id];
    let mut warned = estate.import_warnings.iter().filter_map(|warning| warning.server.as_deref());
    let mut queried = estate.replicas.pairs().filter(|(_, replica)| was_queried(replica));

    node.starts_up
        && node.read_at.is_none()
        && estate.unknown.contains(&UnknownFact { of: Object::Node(id), key: "service" })
        && !warned.any(|server| same_name(server, &node.name))
        && !queried.any(|(replica, _)| estate.replica_nodes(replica) == NodeSet::of(id))
}

fn lacks_sql_server(estate: &Estate, has_skipped_node: bool) -> bool {
    let mut instances =
        estate.resources.iter().filter(|one| matches!(one.kind, ResourceKind::SqlServer { .. }));
    let mut groups = estate.resources.pairs().filter(|(_, one)| one.is_availability_group());

    // An instance that has answered may have named no folder, but it has told its release.
    let is_unasked = has_skipped_node
        || estate.sql_server.is_none()
        || estate.import_warnings.iter().any(is_about_unasked);
    is_unasked && instances.any(|instance| instance.checked_on.folders.is_empty())
        || groups.any(|(id, _)| {
            !estate.replicas.iter().any(|replica| replica.availability_group == id && was_queried(replica))
        })
}

/// Whether it is the import's record that only SSIS has told the release.
pub fn is_about_unasked(warning: &ImportWarning) -> bool {
    warning.state.as_ref().is_some_and(|state| state.kind == WarningKind::Unasked)
}

/// Results of an older query have no time.
fn was_queried(replica: &Replica) -> bool {
    replica.read_at.is_some() || !replica.compared.is_empty() || replica.log_backups.is_some()
}
