//! The simulated operating system of a node: services, processes, registry, files, updates, restarts and
//! event log.

use callboard_sim::live::LoggedEvent;
use callboard_sim::model::availability_group::ReplicaInstance;
use callboard_sim::model::ids::{NodeId, ResourceId};
use callboard_sim::model::platform::Platform;
use callboard_sim::model::scenario::Action;
use callboard_sim::model::service::CLUSTER_SERVICE;
use callboard_sim::model::service::instance_of_engine_service;
use callboard_sim::world::{ClusterService, ResourceState};
use callboard_validator::change::{
    Key, Kind, LiveCluster, Refusal, RegistryData, Repair, Setting, TextFile, Value, Volume,
    format_icacls_rights,
};
use callboard_validator::words::accounts::built_in_sid;
use callboard_validator::words::accounts::normalize_account;
use callboard_validator::words::names::same_name;
use callboard_validator::words::resource_types::ResourceType;
use serde_json::{Value as Json, json};

use super::installations::{Installation, find_table};
use super::language::{WindowsLanguage, service_start_name};
use super::requests::CmdletRequest;
use super::{data_files, instances, ssis};

pub(super) fn node_os_to_json(cluster: &LiveCluster, id: NodeId) -> Json {
    let (estate, world, described) = (cluster.estate(), cluster.simulation().world(), cluster.description());
    let name = &estate.cluster.nodes[id].name;
    let (registry, extras) = (described.registry(name), described.unsimulated_state(Kind::Node, name));
    let running = || {
        world.resources_on(estate, id).into_iter().filter(|one| {
            world.resources[*one].state == ResourceState::Online && !world.resources[*one].broken
        })
    };
    let shared = estate.resources.pairs().filter(|(disk, one)| {
        one.is_disk()
            && world.owner_of(estate, *disk) != id
            && world.serving(estate, *disk)
            && described.is_shared_volume(&one.name)
    });
    let disks = running()
        .map(|one| &estate.resources[one])
        .filter(|one| one.is_disk())
        .chain(shared.map(|(_, one)| one));
    let volumes = disks.map(|disk| Volume::Disk(disk.name.clone())).chain([Volume::Local(name.clone())]);
    let installations = Installation::all(cluster, id);
    let has_tempdb = |letter: char| {
        installations
            .iter()
            .flat_map(|one| one.tempdb_folders())
            .any(|path| path.to_uppercase().starts_with(letter))
    };
    let drives = ('C'..='Z').filter(|letter| {
        cluster
            .volume_of(name, &format!("{letter}:"))
            .is_ok_and(|volume| *letter == 'C' || has_tempdb(*letter) || volume.kind() == Kind::Resource)
    });
    let processes =
        running().filter(|one| estate.resources[*one].type_name == ResourceType::GenericApplication.name());
    let process = |one: ResourceId| {
        let (name, since) = (&estate.resources[one].name, world.resources[one].since.0);
        json!({ "Resource": name, "Since": since })
    };
    let entries = registry.into_iter().flat_map(|all| all.values()).map(
        |(key, name, data)| json!({ "Key": key, "Name": name, "Type": data.type_name(), "Text": data.text }),
    );

    let mut of_instances: Vec<Json> = installations.iter().flat_map(|one| one.registry_values()).collect();
    if registry.is_none() {
        of_instances.extend(ssis::default_entries(cluster, id));
    }
    of_instances.extend(ssis::dcom_entries(cluster, id));
    let keys = registry.into_iter().flat_map(|all| all.keys()).map(|key| json!(key));
    let contents = volumes
        .flat_map(|volume| volume_entries(cluster, &volume))
        .chain(ssis::contents_of_setup(cluster, id));
    let is_restart_stated = extras.last_restart_time.is_none() && described.has_restart_pending(name);
    let mut machine = json!({
        "Name": name,
        "IsOn": cluster.require_powered_on(name).is_ok(),
        "Platform": Platform::NAMED.iter().find(|(_, one)| *one == estate.cluster.platform).map(|(name, _)| name),
        "Restarted": extras.last_restart_time,
        "RestartPending": extras.is_restart_pending || is_restart_stated,
        "Updates": extras.installed_updates,
        "Services": node_services(cluster, id),
        "Processes": processes.map(process).collect::<Json>(),
        "Keys": keys.chain(of_instances.iter().map(|value| value["Key"].clone())).collect::<Json>(),
        "Entries": entries.chain(of_instances).collect::<Json>(),
        "Drives": drives.collect::<String>(),
        "Contents": contents.chain(installations.iter().flat_map(|one| one.visible_folders())).collect::<Json>(),
    });
    if !installations.is_empty() {
        machine["Certificates"] = installations.iter().filter_map(|one| one.certificate()).collect();
    }
    machine
}

fn volume_entries(cluster: &LiveCluster, volume: &Volume) -> Vec<Json> {
    let described = cluster.description();
    let mut all = data_files::entries(cluster, volume);
    for setting in described.file_and_folder_settings(volume) {
        all.extend(data_files::original_entry(cluster, &setting));
        all.extend(file_system_entries(cluster, &setting));
        if let Setting::File(_, path) = &setting {
            for reader in described.file_readers(volume, path).unwrap_or_default() {
                let account = WindowsLanguage::detect(cluster).localized_account(&reader);
                all.push(json!({ "Path": path, "Account": account, "Rights": "R" }));
            }
        }
    }
    if let Volume::Disk(disk) = volume {
        let roots = described.text_values(disk, Key::Volumes);
        let folders =
            roots.iter().map(|root| root.trim_end_matches('\\')).filter(|root| root.contains(":\\"));
        all.extend(folders.map(|root| json!({ "Path": root, "IsMountPoint": true })));
    }
    all
}

fn file_system_entries(cluster: &LiveCluster, setting: &Setting) -> Vec<Json> {
    match (setting, cluster.read(setting)) {
        (Setting::File(_, path), Value::File(file)) if file.is_utf16 => {
            vec![json!({ "Path": path, "Text": file.text, "Utf16": true })]
        }
        (Setting::File(_, path), Value::File(file)) => vec![json!({ "Path": path, "Text": file.text })],
        (Setting::Rights { path, account, .. }, letters) => {
            vec![json!({
                "Path": path,
                "Account": WindowsLanguage::detect(cluster).localized_account(account),
                "Rights": letters.to_string(),
            })]
        }
        (Setting::Folder(_, path), _) => vec![json!({ "Path": path })],
        _ => Vec::new(),
    }
}

fn node_services(cluster: &LiveCluster, node: NodeId) -> Vec<Json> {
    let (estate, world) = (cluster.estate(), cluster.simulation().world());
    let host = &estate.cluster.nodes[node].name;
    let mut entries = vec![json!({
        "Name": CLUSTER_SERVICE,
        "Runs": world.nodes[node].cluster != ClusterService::Stopped,
        "StartType": "Automatic",
        "Account": "LocalSystem",
    })];
    entries.extend(instances::instance_services(cluster, node));
    for (id, service) in estate.services_on(node).map(|id| (id, &estate.services[id])) {
        if instances::is_removed_service(cluster, node, &service.name) {
            continue;
        }
        let at = entries
            .iter()
            .position(|known| known["Name"].as_str().is_some_and(|name| same_name(name, &service.name)))
            .unwrap_or(entries.len());
        if at == entries.len() {
            entries.push(json!({ "Name": service.name, "Runs": world.services[id].is_some() }));
        }
        let stated = find_table(
            cluster.description().value(host, Key::Services),
            Key::InstalledService,
            &service.name,
        );
        if Key::Stopped.to_windows_number(&stated[Key::Stopped]) == Some(1) {
            entries[at]["Runs"] = json!(false);
        }
        entries[at]["StartType"] = json!(
            cluster
                .read(&Setting::StartType { node: host.clone(), service: service.name.clone() })
                .to_string()
        );
        if !cluster
            .read(&Setting::ServiceAccount { node: host.clone(), service: service.name.clone() })
            .is_equivalent_to(&Value::None)
            || entries[at]["Account"].is_null()
        {
            entries[at]["Account"] = json!(service_start_name(&service.account));
        }
        let mut replicas =
            estate.replicas.iter().filter(|one| one.instance == ReplicaInstance::StandAlone(id));
        if let Some(account) = replicas.find_map(|one| one.account.as_deref())
            && stated["account"].is_null()
        {
            entries[at]["Account"] = json!(service_start_name(account));
        }
    }
    for entry in &mut entries {
        if let (Some(_), Some(account)) =
            (entry["Name"].as_str().and_then(instance_of_engine_service), entry["Account"].as_str())
        {
            entry["Account"] = json!(with_domain(cluster, account));
        }
    }
    super::releases::add_program_paths(cluster, node, &mut entries);
    entries.iter_mut().for_each(ssis::add_program_path);
    entries
}

/// Windows keeps the account of a service with its domain, which an estate may leave out.
fn with_domain(cluster: &LiveCluster, account: &str) -> String {
    if account.contains(['\\', '@']) || built_in_sid(account).is_some() {
        return account.to_owned();
    }
    let domain = cluster.description().value("", Key::Directory)[Key::Domain].as_str().unwrap_or("DOMAIN");
    format!(r"{domain}\{account}")
}

/// Returns a node's event log entries, newest first.
pub(super) fn node_events(log: &[LoggedEvent], node: &str) -> Json {
    let of_node = log.iter().rev().filter(|event| same_name(&event.node, node));
    of_node
        .map(|one| json!({ "At": one.at.0, "Source": one.source, "Id": one.id, "Message": one.text }))
        .collect()
}

/// Records the restart of a node, which completes its pending updates.
pub(super) fn record_restart(cluster: &mut LiveCluster, request: CmdletRequest<'_>) -> Result<(), Refusal> {
    let extras = cluster.unsimulated_state_mut(Kind::Node, request.str_field("name"))?;
    (extras.last_restart_time, extras.is_restart_pending) =
        (request.0["text"].as_str().map(str::to_owned), false);
    Ok(())
}

/// Empties a node's list of files to replace at a restart. The node must still answer.
pub(super) fn complete_renames(cluster: &mut LiveCluster, request: CmdletRequest<'_>) -> Result<(), Refusal> {
    let renames = Setting::RegistryValue {
        node: request.string_field("name"),
        key: r"SYSTEM\CurrentControlSet\Control\Session Manager".to_owned(),
        name: "PendingFileRenameOperations".to_owned(),
    };
    if matches!(cluster.read(&renames), Value::Data(_)) {
        cluster.write(&renames, &Value::None)
    } else {
        Ok(())
    }
}

pub(super) fn execute_machine_request(
    cluster: &mut LiveCluster,
    request: CmdletRequest<'_>,
) -> Result<(), Refusal> {
    let [node, name, key, path, text] =
        ["on", "name", "key", "path", "text"].map(|field| request.string_field(field));
    let volume = cluster.volume_of(&node, &path);
    let (setting, to) = match request.str_field("do") {
        "start-service" => (Setting::Service { node, service: name }, Value::RUNNING),
        "stop-service" => (Setting::Service { node, service: name }, Value::STOPPED),
        "start-type" => (Setting::StartType { node, service: name }, Value::Text(text)),
        "remove-service" => (Setting::StartType { node, service: name }, Value::None),
        "service-account" if !request.str_field("resource").is_empty() => {
            if cluster.service(&node, &name).is_ok() {
                cluster
                    .write(&Setting::ServiceAccount { node, service: name }, &Value::Text(text.clone()))?;
            }
            (instances::service_account_setting(request.str_field("resource")), Value::Other(json!(text)))
        }
        "service-account" => (Setting::ServiceAccount { node, service: name }, Value::Text(text)),
        "sql-setup" => return instances::simulate_sql_setup(cluster, request),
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
        "delete-folder" => {
            let volume = volume?;
            data_files::delete_below(cluster, &volume, &path)?;
            (Setting::Folder(volume, path), Value::None)
        }
        "write-data" => return data_files::set(cluster, &volume?, path, Some(text)),
        "write-configuration" => return data_files::set_configuration(cluster, &volume?, path, text),
        "delete-data" => return data_files::set(cluster, &volume?, path, None),
        // No cmdlet sends this request, but a stored state can contain it.
        "write-file" => (
            Setting::File(volume?, path),
            Value::File(TextFile { text, is_utf16: request.0["utf16"] == true }),
        ),
        "delete-file" => {
            let volume = volume?;
            data_files::set(cluster, &volume, path.clone(), None)?;
            (Setting::File(volume, path), Value::None)
        }
        "rights" => (
            Setting::Rights { volume: volume?, path, account: normalize_account(&name) },
            Value::Text(format_icacls_rights(&request.string_list_field("rights"))),
        ),
        "updates" => {
            cluster.require_powered_on(&node)?;
            let extras = cluster.unsimulated_state_mut(Kind::Node, &node)?;
            (extras.installed_updates, extras.is_restart_pending) =
                (Some(request.string_list_field("updates")), true);
            return Ok(());
        }
        "restart" => {
            complete_renames(cluster, request)?;
            cluster.start_action(&Action::NodeReboot(cluster.require_powered_on(&name)?))?;
            return record_restart(cluster, request);
        }
        other => return Err(Refusal(format!("there is no request `{other}`"))),
    };
    cluster.write(&setting, &to)?;
    let is_repaired = to != Value::None;
    for repair in repairs_by(cluster, &setting) {
        cluster.set_repaired(&repair, is_repaired)?;
        if let Repair::CreateFolder { node, service, path } = repair {
            cluster.unsimulated_state_mut(Kind::Node, &node)?.tempdb_folders.push([service, path]);
        }
    }
    Ok(())
}

/// Returns the repairs whose keys in the estate a command on a folder or service outdates.
fn repairs_by(cluster: &LiveCluster, setting: &Setting) -> Vec<Repair> {
    match setting {
        Setting::Folder(Volume::Local(node), path) => {
            let installations = cluster.node(node).into_iter().flat_map(|id| Installation::all(cluster, id));
            installations.filter_map(|one| one.repair_of_folder(path)).collect()
        }
        Setting::Service { node, service } => {
            let stated =
                find_table(cluster.description().value(node, Key::Services), Key::InstalledService, service);
            let start = Repair::StartService { node: node.clone(), service: service.clone() };
            Vec::from_iter((!stated[Key::Stopped].is_null()).then_some(start))
        }
        _ => Vec::new(),
    }
}
