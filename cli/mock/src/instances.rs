//! The simulated SQL Server failover cluster instances on a node: their services, and Setup's Add node and
//! Remove node.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::{agent_service_name, engine_service_name};
use callboard_validator::change::{Key, LiveCluster, Refusal, Setting, Value};
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

use super::language::service_start_name;
use super::requests::CmdletRequest;

/// Returns each SQL Server resource with the name of its instance.
fn sql_instances(estate: &Estate) -> impl Iterator<Item = (ResourceId, &str)> {
    estate.resources.pairs().filter_map(|(id, one)| match &one.kind {
        ResourceKind::SqlServer { instance_name, .. } => Some((id, instance_name.as_str())),
        _ => None,
    })
}

fn agent_resources(estate: &Estate, engine: ResourceId) -> impl Iterator<Item = ResourceId> {
    let dependents = estate.resources[engine].dependents.iter().copied();
    dependents
        .filter(|dependent_id| matches!(estate.resources[*dependent_id].kind, ResourceKind::SqlServerAgent))
}

/// The state of an instance that Setup has removed from a node.
const REMOVED: Value = Value::Word("removed");

/// Returns whether a service that the estate lists has left a node with its instance.
pub(super) fn is_removed_service(cluster: &LiveCluster, node: NodeId, service: &str) -> bool {
    let estate = cluster.estate();
    sql_instances(estate).any(|(engine, instance)| {
        [engine_service_name(instance), agent_service_name(instance)]
            .iter()
            .any(|name| same_name(name, service))
            && cluster.read(&instance_installed_setting(estate, engine, node)) == REMOVED
    })
}

fn instance_installed_setting(estate: &Estate, engine: ResourceId, node: NodeId) -> Setting {
    let (node, resource) = (estate.cluster.nodes[node].name.clone(), estate.resources[engine].name.clone());
    Setting::InstanceSetupOnNode { node, resource }
}

pub(super) fn service_account_setting(engine: &str) -> Setting {
    Setting::from_key(engine, Key::SqlServiceAccount)
}

/// Marks each SQL Server instance as installed only on the nodes that are its possible owners.
pub(super) fn install_on_possible_owners(cluster: &mut LiveCluster) {
    let estate = cluster.estate();
    let missing: Vec<Setting> = sql_instances(estate)
        .flat_map(|(engine, _)| estate.cluster.nodes.ids().map(move |node| (engine, node)))
        .filter(|(engine, node)| !estate.resources[*engine].possible_owners.contains(*node))
        .map(|(engine, node)| instance_installed_setting(estate, engine, node))
        .collect();
    for setting in missing {
        // The write fails for a node that is down, but such a node shows no services anyway.
        let _ = cluster.write(&setting, &Value::None);
    }
}

/// Returns the engine and agent services of each instance that is installed on a node.
pub(super) fn instance_services(cluster: &LiveCluster, node: NodeId) -> Vec<Json> {
    let (estate, world, mut services_on_node) = (cluster.estate(), cluster.simulation().world(), Vec::new());
    let service = |id: ResourceId, name: String| {
        let account = cluster.read(&service_account_setting(&estate.resources[id].name));
        json!({
            "Name": name,
            "Runs": (world.serving(estate, id) || world.is_out_of_reach(estate, id)) && world.owner_of(estate, id) == node,
            "StartType": "Manual",
            "Account": (!account.is_equivalent_to(&Value::None)).then(|| service_start_name(&account.to_string()).to_owned()),
            "Resource": estate.resources[id].name,
        })
    };
    for (engine, instance) in sql_instances(estate) {
        if cluster.read(&instance_installed_setting(estate, engine, node)) == Value::PRESENT {
            let agents = agent_resources(estate, engine).map(|agent| (agent, agent_service_name(instance)));
            for (id, name) in [(engine, engine_service_name(instance))].into_iter().chain(agents) {
                let mut flaws = estate.resources[id].flaws.iter();
                if !flaws.any(|flaw| flaw.node == node && flaw.kind == FlawKind::ServiceMissing) {
                    services_on_node.push(service(id, name));
                }
            }
        }
    }
    services_on_node
}

/// Simulates SQL Server Setup adding a node to an instance or removing it. An added node becomes a possible
/// owner.
pub(super) fn simulate_sql_setup(
    cluster: &mut LiveCluster,
    request: CmdletRequest<'_>,
) -> Result<(), Refusal> {
    let (name, host, adds) =
        (request.str_field("name"), request.str_field("on"), request.str_field("how") == "add");
    let (estate, node) = (cluster.estate(), cluster.require_powered_on(host)?);
    let (engine, _) = sql_instances(estate)
        .find(|(_, instance)| same_name(instance, name))
        .ok_or_else(|| format!("the cluster has no instance {name}"))?;
    let setting = instance_installed_setting(estate, engine, node);
    // A node that has joined shows the services that its spare estate lists, so Setup can remove those too.
    let service = engine_service_name(name);
    let is_listed = estate.services_on(node).any(|id| same_name(&estate.services[id].name, &service));
    let state = cluster.read(&setting);
    let is_installed = state == Value::PRESENT || !adds && is_listed && state != REMOVED;
    if is_installed == adds {
        return Err(Refusal(format!(
            "{name} is {} installed on {host}",
            if adds { "already" } else { "not" }
        )));
    }
    if !adds && cluster.simulation().world().owner_of(estate, engine) == node {
        return Err(Refusal(format!("{host} owns {name}: move its role to another node first")));
    }
    let resources = agent_resources(estate, engine).chain([engine]).map(|id| &estate.resources[id]);
    let lacking: Vec<Setting> = resources
        .filter(|resource| adds && !resource.possible_owners.contains(node))
        .map(|resource| Setting::PossibleOwners(resource.name.clone()))
        .collect();
    for owners in lacking {
        let names = cluster.read(&owners).names().into_iter().chain([host.to_owned()]);
        cluster.write(&owners, &Value::Set(names.collect()))?;
    }
    cluster.write(&setting, &if adds { Value::PRESENT } else { REMOVED })
}
