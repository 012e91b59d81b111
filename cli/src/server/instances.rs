//! The simulated SQL Server failover cluster instances on a node: their services, and Setup's Add node and
//! Remove node.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::{Key, LiveCluster, Refusal, Setting, Value};
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

use super::language::start_name;
use super::requests::CmdletRequest;

const DEFAULT_INSTANCE: &str = "MSSQLSERVER";

/// Returns each SQL Server resource with the name of its instance.
fn instances(estate: &Estate) -> impl Iterator<Item = (ResourceId, &str)> {
    estate.resources.pairs().filter_map(|(id, one)| match &one.kind {
        ResourceKind::SqlServer { instance_name, .. } => Some((id, instance_name.as_str())),
        _ => None,
    })
}

fn agents(estate: &Estate, engine: ResourceId) -> impl Iterator<Item = ResourceId> {
    let dependents = estate.resources[engine].dependents.iter().copied();
    dependents.filter(|one| matches!(estate.resources[*one].kind, ResourceKind::SqlServerAgent))
}

fn installation(estate: &Estate, engine: ResourceId, node: NodeId) -> Setting {
    let (node, resource) = (estate.cluster.nodes[node].name.clone(), estate.resources[engine].name.clone());
    Setting::Instance { node, resource }
}

pub(super) fn account_of(engine: &str) -> Setting {
    Setting::of_key(engine, Key::SqlServiceAccount)
}

/// Marks each instance as installed only on its possible owners.
pub(super) fn install_on_owners(cluster: &mut LiveCluster) {
    let estate = cluster.estate();
    let missing: Vec<Setting> = instances(estate)
        .flat_map(|(engine, _)| estate.cluster.nodes.ids().map(move |node| (engine, node)))
        .filter(|(engine, node)| !estate.resources[*engine].possible_owners.contains(*node))
        .map(|(engine, node)| installation(estate, engine, node))
        .collect();
    for setting in missing {
        // The write fails for a node that is down, but such a node shows no services anyway.
        let _ = cluster.write(&setting, &Value::None);
    }
}

/// Returns the engine and agent services of each instance that is installed on a node.
pub(super) fn services(cluster: &LiveCluster, node: NodeId) -> Vec<Json> {
    let (estate, world, mut all) = (cluster.estate(), cluster.simulation().world(), Vec::new());
    let service = |id: ResourceId, name: String| {
        let account = cluster.read(&account_of(&estate.resources[id].name));
        json!({
            "Name": name,
            "Runs": world.serving(estate, id) && world.owner_of(estate, id) == node,
            "StartType": "Manual",
            "Account": (!account.means(&Value::None)).then(|| start_name(&account.to_string()).to_owned()),
            "Resource": estate.resources[id].name,
        })
    };
    for (engine, instance) in instances(estate) {
        let name = |default: &str, prefix: &str| match same_name(instance, DEFAULT_INSTANCE) {
            true => default.to_owned(),
            false => format!("{prefix}${instance}"),
        };
        if cluster.read(&installation(estate, engine, node)) == Value::PRESENT {
            all.push(service(engine, name(DEFAULT_INSTANCE, "MSSQL")));
            all.extend(
                agents(estate, engine).map(|agent| service(agent, name("SQLSERVERAGENT", "SQLAgent"))),
            );
        }
    }
    all
}

/// Simulates SQL Server Setup adding a node to an instance or removing it. An added node becomes a possible
/// owner.
pub(super) fn run_setup(cluster: &mut LiveCluster, request: CmdletRequest<'_>) -> Result<(), Refusal> {
    let (name, host, adds) = (request.text("name"), request.text("on"), request.text("how") == "add");
    let (estate, node) = (cluster.estate(), cluster.reach(host)?);
    let (engine, _) = instances(estate)
        .find(|(_, instance)| same_name(instance, name))
        .ok_or_else(|| format!("the cluster has no instance {name}"))?;
    let setting = installation(estate, engine, node);
    if (cluster.read(&setting) == Value::PRESENT) == adds {
        return Err(Refusal(format!(
            "{name} is {} installed on {host}",
            if adds { "already" } else { "not" }
        )));
    }
    if !adds && cluster.simulation().world().owner_of(estate, engine) == node {
        return Err(Refusal(format!("{host} owns {name}: move its role to another node first")));
    }
    let resources = agents(estate, engine).chain([engine]).map(|id| &estate.resources[id]);
    let lacking: Vec<Setting> = resources
        .filter(|one| adds && !one.possible_owners.contains(node))
        .map(|one| Setting::PossibleOwners(one.name.clone()))
        .collect();
    for owners in lacking {
        let names = cluster.read(&owners).names().into_iter().chain([host.to_owned()]);
        cluster.write(&owners, &Value::Set(names.collect()))?;
    }
    cluster.write(&setting, &if adds { Value::PRESENT } else { Value::None })
}
