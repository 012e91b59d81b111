//! The simulated operating system of a node: services, processes, registry, files, updates, restarts and
//! event log.

use callboard_sim::live::LoggedEvent;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::scenario::Action;
use callboard_sim::model::service::CLUSTER_SERVICE;
use callboard_sim::world::{ClusterService, ResourceState};
use callboard_validator::change::{
    Kind, LiveCluster, Refusal, RegistryData, Setting, TextFile, Value, Volume, rights_in_letters,
};
use callboard_validator::words::accounts::plain_spelling;
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

use super::instances;
use super::language::{Language, start_name};
use super::requests::CmdletRequest;

pub(super) fn machine_object(cluster: &LiveCluster, id: NodeId) -> Json {
    let (estate, world, described) = (cluster.estate(), cluster.simulation().world(), cluster.description());
    let name = &estate.cluster.nodes[id].name;
    let (registry, extras) = (described.registry(name), described.extras(Kind::Node, name));
    let running = || {
        world.resources_on(estate, id).into_iter().filter(|one| {
            world.resources[*one].state == ResourceState::Online && !world.resources[*one].broken
        })
    };
    let disks = running().map(|one| &estate.resources[one]).filter(|one| one.is_disk());
    let contents = disks
        .map(|disk| Volume::Disk(disk.name.clone()))
        .chain([Volume::Local(name.clone())])
        .flat_map(|volume| described.contents(&volume));
    let drives = ('C'..='Z').filter(|letter| {
        cluster
            .volume_of(name, &format!("{letter}:"))
            .is_ok_and(|volume| *letter == 'C' || volume.kind() == Kind::Resource)
    });
    let processes = running().filter(|one| estate.resources[*one].type_name == "Generic Application");
    let process = |one: ResourceId| {
        let (name, since) = (&estate.resources[one].name, world.resources[one].since.0);
        json!({ "Resource": name, "Since": since })
    };
    let entries = registry.into_iter().flat_map(|all| all.values()).map(
        |(key, name, data)| json!({ "Key": key, "Name": name, "Type": data.type_name(), "Text": data.text }),
    );
    json!({
        "Name": name,
        "IsOn": cluster.reach(name).is_ok(),
        "Restarted": extras.restarted,
        "RestartPending": extras.is_restart_pending,
        "Updates": extras.updates,
        "Services": services(cluster, id),
        "Processes": processes.map(process).collect::<Json>(),
        "Keys": registry.into_iter().flat_map(|all| all.keys()).collect::<Json>(),
        "Entries": entries.collect::<Json>(),
        "Drives": drives.collect::<String>(),
        "Contents": contents.flat_map(|setting| content(cluster, &setting)).collect::<Json>(),
    })
}

fn content(cluster: &LiveCluster, setting: &Setting) -> Vec<Json> {
    match (setting, cluster.read(setting)) {
        (Setting::File(_, path), Value::File(file)) if file.is_utf16 => {
            vec![json!({ "Path": path, "Text": file.text, "Utf16": true })]
        }
        (Setting::File(_, path), Value::File(file)) => vec![json!({ "Path": path, "Text": file.text })],
        (Setting::Rights { path, account, .. }, letters) => {
            vec![json!({
                "Path": path,
                "Account": Language::of(cluster).account(account),
                "Rights": letters.to_string(),
            })]
        }
        (Setting::Folder(volume, path), _) => cluster
            .description()
            .packages(volume, path)
            .iter()
            .map(|package| json!({ "Path": format!("{path}\\{package}.dtsx"), "Text": "" }))
            .chain([json!({ "Path": path })])
            .collect(),
        _ => Vec::new(),
    }
}

fn services(cluster: &LiveCluster, node: NodeId) -> Vec<Json> {
    let (estate, world) = (cluster.estate(), cluster.simulation().world());
    let host = &estate.cluster.nodes[node].name;
    let mut all = vec![json!({
        "Name": CLUSTER_SERVICE,
        "Runs": world.nodes[node].cluster != ClusterService::Stopped,
        "StartType": "Automatic",
        "Account": "LocalSystem",
    })];
    all.extend(instances::services(cluster, node));
    for (id, service) in estate.services_on(node).map(|id| (id, &estate.services[id])) {
        let at = all
            .iter()
            .position(|known| known["Name"].as_str().is_some_and(|name| same_name(name, &service.name)))
            .unwrap_or(all.len());
        if at == all.len() {
            all.push(json!({ "Name": service.name, "Runs": world.services[id].is_some() }));
        }
        all[at]["StartType"] = json!(
            cluster
                .read(&Setting::StartType { node: host.clone(), service: service.name.clone() })
                .to_string()
        );
        if !cluster
            .read(&Setting::ServiceAccount { node: host.clone(), service: service.name.clone() })
            .means(&Value::None)
            || all[at]["Account"].is_null()
        {
            all[at]["Account"] = json!(start_name(&service.account));
        }
    }
    all
}

/// Returns a node's event log entries, newest first.
pub(super) fn events(all: &[LoggedEvent], node: &str) -> Json {
    let of_node = all.iter().rev().filter(|event| same_name(&event.node, node));
    of_node
        .map(|one| json!({ "At": one.at.0, "Source": one.source, "Id": one.id, "Message": one.text }))
        .collect()
}

/// Records the restart of a node, which completes its pending updates.
pub(super) fn note_restart(cluster: &mut LiveCluster, request: CmdletRequest<'_>) -> Result<(), Refusal> {
    let extras = cluster.extras_mut(Kind::Node, request.text("name"))?;
    (extras.restarted, extras.is_restart_pending) = (request.0["text"].as_str().map(str::to_owned), false);
    Ok(())
}

pub(super) fn execute(cluster: &mut LiveCluster, request: CmdletRequest<'_>) -> Result<(), Refusal> {
    let [node, name, key, path, text] =
        ["on", "name", "key", "path", "text"].map(|field| request.owned(field));
    let volume = cluster.volume_of(&node, &path);
    let (setting, to) = match request.text("do") {
        "start-service" => (Setting::Service { node, service: name }, Value::RUNNING),
        "stop-service" => (Setting::Service { node, service: name }, Value::STOPPED),
        "start-type" => (Setting::StartType { node, service: name }, Value::Text(text)),
        "remove-service" => (Setting::StartType { node, service: name }, Value::None),
        "service-account" if !request.text("resource").is_empty() => {
            if cluster.service(&node, &name).is_ok() {
                cluster
                    .write(&Setting::ServiceAccount { node, service: name }, &Value::Text(text.clone()))?;
            }
            (instances::account_of(request.text("resource")), Value::Other(json!(text)))
        }
        "service-account" => (Setting::ServiceAccount { node, service: name }, Value::Text(text)),
        "sql-setup" => return instances::run_setup(cluster, request),
        "drive-letter" => return cluster.change_drive_letter(&node, &path, &text),
        "create-key" => return cluster.create_key(&node, &key),
        "delete-key" => return cluster.delete_key(&node, &key),
        "set-value" => {
            let kind = request.0["type"]
                .as_u64()
                .and_then(|kind| kind.try_into().ok())
                .unwrap_or(RegistryData::STRING);
            (Setting::RegistryValue { node, key, name }, Value::Data(RegistryData { kind, text }))
        }
        "delete-value" => (Setting::RegistryValue { node, key, name }, Value::None),
        "create-folder" => (Setting::Folder(volume?, path), Value::PRESENT),
        "delete-folder" => (Setting::Folder(volume?, path), Value::None),
        "write-file" => (
            Setting::File(volume?, path),
            Value::File(TextFile { text, is_utf16: request.0["utf16"] == true }),
        ),
        "delete-file" => (Setting::File(volume?, path), Value::None),
        "rights" => (
            Setting::Rights { volume: volume?, path, account: plain_spelling(&name) },
            Value::Text(rights_in_letters(&request.texts("rights"))),
        ),
        "updates" => {
            cluster.reach(&node)?;
            let extras = cluster.extras_mut(Kind::Node, &node)?;
            (extras.updates, extras.is_restart_pending) = (Some(request.texts("updates")), true);
            return Ok(());
        }
        "restart" => {
            cluster.order(&Action::NodeReboot(cluster.reach(&name)?))?;
            return note_restart(cluster, request);
        }
        other => return Err(Refusal(format!("there is no request `{other}`"))),
    };
    cluster.write(&setting, &to)
}
