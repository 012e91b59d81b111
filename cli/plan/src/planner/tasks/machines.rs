//! Plan tasks for Windows services, registry values, folders and files.
//!
//! SSIS reads its registry entry and its configuration file only at startup. It is stopped before either
//! changes, so that the undo also starts it last.

use callboard_sim::model::registry::is_at_or_below;
use callboard_validator::change::{Key, LiveCluster, Setting, Value, Volume, parent_of};
use callboard_validator::survey::paths::{canonical, file_name};
use callboard_validator::words::accounts::same_account;
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::Task;
use crate::planner::differences::{Differences, read_setting_even_offline};
use crate::planner::services::{WindowsServiceKind, resources_of_service};
use crate::planner::step::Lifecycle;

/// A Windows service on one node.
#[derive(Clone, Copy)]
struct NodeService<'a> {
    node: &'a str,
    service: &'a str,
}

impl NodeService<'_> {
    fn label(self) -> String {
        format!("{} on {}", self.service, self.node)
    }

    fn state_setting(self) -> Setting {
        Setting::Service { node: self.node.to_owned(), service: self.service.to_owned() }
    }
}

pub(super) fn node_owns_resource(cluster: &LiveCluster, node: &str, resource: &str) -> bool {
    cluster.owner(cluster.description().role_of(resource)).is_some_and(|owner| same_name(owner, node))
}

/// Returns the SSIS services that read this registry value or file at startup, or that need these rights for it.
fn services_reading_setting<'a>(
    differences: &Differences,
    cluster: &'a LiveCluster,
    setting: &Setting,
) -> Vec<NodeService<'a>> {
    let estate = cluster.estate();
    let mut readers = Vec::new();
    for (id, service) in estate.services.pairs().filter(|(id, _)| estate.is_ssis(*id)) {
        let (host, entries) = (&estate.cluster.nodes[service.node], estate.configuration_entries[id].iter());
        let file = || {
            let named =
                entries.clone().find_map(|entry| host.registry[*entry]).map(|data| &estate.data[data]);
            named.or(estate.default_files[id].map(|file| &estate.files[file].path))
        };
        let reads = match setting {
            Setting::RegistryValue { node, key, name } => {
                same_name(node, &host.name)
                    && entries.clone().any(|entry| {
                        same_name(&estate.entries[*entry].key, key)
                            && same_name(&estate.entries[*entry].value, name)
                    })
            }
            Setting::File(Volume::Local(node), _) | Setting::Rights { volume: Volume::Local(node), .. }
                if !same_name(node, &host.name) =>
            {
                false
            }
            Setting::File(_, path) => file().is_some_and(|read| canonical(read) == canonical(path)),
            Setting::Rights { volume, path, account } => file().is_some_and(|read| {
                [&service.account, &format!(r"NT SERVICE\{}", service.name)]
                    .iter()
                    .any(|own| same_account(account, own))
                    && is_at_or_below(&canonical(read), &canonical(path))
                    && cluster.description().file_readers(volume, read).is_some()
            }),
            Setting::Other { .. } if setting.key() == Some(Key::Shares) => file().is_some_and(|read| {
                !differences
                    .current
                    .description()
                    .has_same_file_on_share(differences.desired.description(), read)
            }),
            _ => false,
        };
        if reads {
            readers.push(NodeService { node: &host.name, service: &service.name });
        }
    }
    readers
}

fn reconfigured_services<'a>(differences: &'a Differences) -> impl Iterator<Item = NodeService<'a>> {
    differences.changes.iter().flat_map(|(setting, _)| match setting {
        Setting::ServiceAccount { node, service }
            if differences.service_class(service) != WindowsServiceKind::NotSimulated =>
        {
            vec![NodeService { node, service }]
        }
        _ => services_reading_setting(differences, &differences.current, setting),
    })
}

pub(super) fn resources_to_restart(differences: &Differences) -> Vec<String> {
    reconfigured_services(differences)
        .flat_map(|one| {
            // The SQL Server tools stop a clustered instance, no matter which node they run on.
            let stops_anywhere =
                differences.service_class(one.service) == WindowsServiceKind::ClusteredSqlInstance;
            resources_of_service(&differences.current, one.service).into_iter().filter(move |resource| {
                stops_anywhere || node_owns_resource(&differences.current, one.node, resource)
            })
        })
        .collect()
}

/// Orders a task after the stop, and before the start, of every service that reads its setting.
pub(super) fn schedule_while_services_stopped(
    mut task: Task,
    differences: &Differences,
    setting: &Setting,
) -> Task {
    for one in services_reading_setting(differences, &differences.current, setting) {
        task = task
            .requires(ServiceStopped, &one.label())
            .requires_each(ResourceStopped, &resources_of_service(&differences.current, one.service));
    }
    for one in services_reading_setting(differences, &differences.desired, setting) {
        task = task
            .provides(ServiceConfigured, &one.label())
            .provides_each(ResourceConfigured, &resources_of_service(&differences.desired, one.service));
    }
    task.requires(ServicesInstalled, "")
}

/// Returns the services that the plan changes. A service on the node that owns its cluster resource comes
/// last, so that ending the outage does not depend on another node.
fn changed_services<'a>(differences: &'a Differences) -> Vec<NodeService<'a>> {
    let changed = differences.changes.iter().filter_map(|(setting, _)| match setting {
        Setting::StartType { node, service }
        | Setting::ServiceAccount { node, service }
        | Setting::Service { node, service } => Some(NodeService { node, service }),
        _ => None,
    });
    let mut services: Vec<NodeService<'_>> = changed.chain(reconfigured_services(differences)).collect();
    services.sort_by_cached_key(|one| {
        (
            resources_of_service(&differences.desired, one.service)
                .iter()
                .any(|resource| node_owns_resource(&differences.desired, one.node, resource)),
            one.label().to_lowercase(),
        )
    });
    services.dedup_by(|one, other| same_name(&one.label(), &other.label()));
    services
}

/// Returns whether a new service is to run outside the cluster, and reads a setting that the plan changes.
fn is_reconfigured_after_setup(differences: &Differences, new: NodeService<'_>) -> bool {
    let mut readers = (differences.changes.iter())
        .flat_map(|(setting, _)| services_reading_setting(differences, &differences.desired, setting));
    differences.desired_value(&new.state_setting()) == Some(&Value::RUNNING)
        && readers.any(|one| same_name(&one.label(), &new.label()))
}

fn is_disabled(start_type: &Value) -> bool {
    start_type.is_equivalent_to(&Value::Text("Disabled".to_owned()))
}

pub(super) fn service_tasks(differences: &Differences) -> Vec<Task> {
    let (mut tasks, restarted) =
        (Vec::new(), reconfigured_services(differences).map(NodeService::label).collect::<Vec<_>>());
    for one in changed_services(differences) {
        let (name, node, service) = (one.label(), one.node.to_owned(), one.service.to_owned());
        let task = |title| {
            Task::new(title)
                .provides(ServiceConfigured, &name)
                .provides_each(ResourceConfigured, &resources_of_service(&differences.desired, one.service))
        };
        let start_type = Setting::StartType { node: node.clone(), service: service.clone() };
        let class = differences.service_class(one.service);
        let stops = class != WindowsServiceKind::ClusteredSqlInstance
            && differences.current.read(&one.state_setting()) == Value::RUNNING
            && (differences.desired_value(&one.state_setting()) == Some(&Value::STOPPED)
                || restarted.iter().any(|other| same_name(other, &name)));
        let mut stop = task(format!("Stop {name}"));
        match differences.desired_value(&start_type).cloned() {
            None => {}
            Some(Value::None) => tasks.push(
                task(format!("Uninstall {name}"))
                    .with_write(start_type, Value::None)
                    .requires(ServiceStopped, &name)
                    .requires_each(ResourceStopped, &resources_of_service(&differences.current, one.service)),
            ),
            Some(to) if differences.current.read(&start_type) == Value::None => {
                tasks.push(
                    task(format!("Install {name}"))
                        .with_write(start_type, to)
                        .provides(ServicesInstalled, &name)
                        .provides(ServicesInstalled, ""),
                );
                // Setup starts the service with its own configuration.
                tasks.extend(is_reconfigured_after_setup(differences, one).then(|| {
                    task(format!("Stop {name}"))
                        .with_write(one.state_setting(), Value::STOPPED)
                        .requires(ServicesInstalled, &name)
                        .provides(ServicesInstalled, "")
                }));
            }
            // A rollback can start a disabled service only after it has restored the startup type.
            Some(to) if stops && differences.current.description().has_user_edits() && is_disabled(&to) => {
                tasks.push(
                    task(format!("Disable {name}"))
                        .with_write(start_type, to)
                        .requires(ServiceStopped, &name),
                );
            }
            Some(to) if stops => {
                stop =
                    task(format!("Stop {name}, and set its startup type to {to}")).with_write(start_type, to);
            }
            Some(to) => tasks.push(
                task(format!("Set the start type of {name} to {to}"))
                    .with_write(start_type, to)
                    .requires_each(ResourceStopped, &resources_of_service(&differences.current, one.service)),
            ),
        }
        tasks.extend(
            stops.then(|| {
                stop.with_write(one.state_setting(), Value::STOPPED).provides(ServiceStopped, &name)
            }),
        );
        let account = Setting::ServiceAccount { node, service };
        tasks.extend(differences.desired_value(&account).map(|to| {
            let task = task(format!("Run {name} as {to}")).with_write(account.clone(), to.clone());
            match class {
                WindowsServiceKind::NotSimulated => task,
                _ => task
                    .requires(ServiceStopped, &name)
                    .requires_each(ResourceStopped, &resources_of_service(&differences.current, one.service)),
            }
        }));
    }
    tasks
}

pub(super) fn service_start_tasks(differences: &Differences) -> Vec<Task> {
    let runs = |one: &NodeService<'_>| {
        differences
            .desired_value(&one.state_setting())
            .cloned()
            .unwrap_or_else(|| differences.current.read(&one.state_setting()))
            == Value::RUNNING
    };
    changed_services(differences)
        .into_iter()
        .filter(|one| {
            matches!(
                differences.service_class(one.service),
                WindowsServiceKind::Simulated | WindowsServiceKind::NotSimulated
            )
        })
        .filter(runs)
        .map(|one| {
            Task::new(format!("Start {}", one.label()))
                .with_write(one.state_setting(), Value::RUNNING)
                .requires(ServiceConfigured, &one.label())
                .provides_each(ResourceConfigured, &groups_with_stopped_primary(differences, one.node))
                .requires_each(ResourceStopped, &resources_of_service(&differences.current, one.service))
        })
        .collect()
}

/// Such a group would fail over if it were brought online before its instance.
fn groups_with_stopped_primary(differences: &Differences, node: &str) -> Vec<String> {
    let estate = differences.current.estate();
    let stopped = estate.availability_groups.iter().filter(|group| {
        let mut hosts = estate.replica_nodes(group.initial_primary).iter();
        group.is_primary_stopped() && hosts.any(|host| same_name(&estate.cluster.nodes[host].name, node))
    });
    stopped.map(|group| estate.resources[group.resource].name.clone()).collect()
}

pub(super) fn registry_tasks(differences: &Differences) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &differences.changes {
        let Setting::RegistryValue { node, key, name } = setting else { continue };
        let title = match (
            to,
            services_reading_setting(differences, &differences.desired, setting).is_empty(),
            if name.is_empty() { file_name(key) } else { name },
        ) {
            (Value::None, _, name) => format!("Delete the registry value {name} on {node}"),
            (_, true, name) => format!("Set the registry value {name} on {node}"),
            (_, false, _) => format!("Point SSIS on {node} to {to}"),
        };
        let checkpointing_resources = |cluster: &LiveCluster| -> Vec<String> {
            cluster
                .description()
                .checkpoints()
                .filter(|(_, root, _)| is_at_or_below(key, root))
                .map(|(resource, ..)| resource.to_owned())
                .collect()
        };
        let task = Task::new(title)
            .with_write(setting.clone(), to.clone())
            .requires_each(CheckpointRemoved, &checkpointing_resources(&differences.current))
            .provides_each(RegistryEdited, &checkpointing_resources(&differences.desired));
        tasks.push(schedule_while_services_stopped(task, differences, setting));
    }
    tasks
}

pub(super) fn file_and_folder_tasks(differences: &Differences) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &differences.changes {
        let (Setting::Folder(volume, path)
        | Setting::File(volume, path)
        | Setting::Rights { volume, path, .. }) = setting
        else {
            continue;
        };
        let place = match volume {
            Volume::Local(node) => format!("{path} on {node}"),
            Volume::Disk(_) => path.clone(),
        };
        let is_folder_right = |one: &Setting| matches!(one, Setting::Rights { path: of, .. } if of == path);
        let parents: Vec<String> =
            std::iter::successors(parent_of(path), |folder| parent_of(folder)).map(str::to_owned).collect();
        let create = |title| {
            Task::new(title)
                .with_writes(missing_folders(differences, volume, &parents), Lifecycle::Kept)
                .with_write(setting.clone(), to.clone())
                .requires_each(FolderCreated, &parents)
        };
        let task = match (setting, to) {
            (Setting::Folder(..), Value::None) => {
                let rights = differences
                    .current
                    .description()
                    .file_and_folder_settings(volume)
                    .into_iter()
                    .filter(is_folder_right)
                    .map(|one| (one, Value::None));
                Task::new(format!("Delete the empty folder {place}"))
                    .with_writes(rights.collect(), Lifecycle::Removed)
                    .with_write(setting.clone(), Value::None)
                    .requires(FolderEmptied, path)
                    .provides_each(FolderEmptied, &parents)
            }
            (Setting::Folder(..), _) => create(format!("Create the folder {place}, and set its permissions"))
                .with_writes(
                    differences.changes_of_object(volume.kind(), volume.name(), &is_folder_right),
                    Lifecycle::Created,
                )
                .provides(FolderCreated, path),
            (Setting::Rights { account, .. }, _) => {
                Task::new(format!("Set the rights of {account} in {place}"))
                    .with_write(setting.clone(), to.clone())
                    .requires(FolderCreated, path)
            }
            (_, Value::None) => Task::new(format!("Delete {place}"))
                .with_write(setting.clone(), Value::None)
                .provides_each(FolderEmptied, &parents),
            _ => create(format!("Write {place}")),
        };
        tasks.push(schedule_while_services_stopped(
            task.requires(ResourceStarted, volume.name()).requires(DriveLetterSet, volume.name()),
            differences,
            setting,
        ));
    }
    tasks
}

/// Orders a task before every start of SSIS with its new configuration.
pub(super) fn before_ssis_starts(mut task: Task, differences: &Differences) -> Task {
    let estate = differences.desired.estate();
    for (_, service) in estate.services.pairs().filter(|(id, _)| estate.is_ssis(*id)) {
        let one = NodeService { node: &estate.cluster.nodes[service.node].name, service: &service.name };
        task = task
            .provides(ServiceConfigured, &one.label())
            .provides_each(ResourceConfigured, &resources_of_service(&differences.desired, one.service));
    }
    task
}

pub(super) fn package_copy_tasks(differences: &Differences) -> Vec<Task> {
    let mut tasks = Vec::new();
    for moved in &differences.store_moves {
        let target = moved.to.volume.as_ref().map_or("", Volume::name);
        let disks = moved.from.iter().filter_map(|from| Some(from.volume.as_ref()?.name().to_owned()));
        let disks = Vec::from_iter(disks.filter(|disk| disk != target && differences.is_disk_retired(disk)));
        let task = Task::new(format!("Copy the packages to {}", moved.to))
            .with_write(Setting::PackagesCopied(Box::new(moved.clone())), Value::DONE)
            .requires(ServicesInstalled, "")
            .requires(FolderCreated, &moved.to.path)
            .requires(ResourceStarted, target)
            .requires(DriveLetterSet, target)
            .provides_each(ResourceReadyToStop, &disks)
            .provides_each(ResourceUnreferenced, &disks)
            .provides_each(FilesMoved, &disks);
        let task = if moved.is_scripted { after_ssis_stops(task, differences) } else { task };
        tasks.push(before_ssis_starts(task, differences));
    }
    tasks
}

/// Orders a copy after the stop of SSIS, so that nobody saves a package in the old folder afterwards.
fn after_ssis_stops(task: Task, differences: &Differences) -> Task {
    let readers = differences
        .changes
        .iter()
        .flat_map(|(setting, _)| services_reading_setting(differences, &differences.current, setting));
    readers.fold(task, |task, one| {
        task.requires(ServiceStopped, &one.label())
            .requires_each(ResourceStopped, &resources_of_service(&differences.current, one.service))
    })
}

/// Returns the parent folders to create, outermost first. Only for cluster disks, because an estate lists too
/// little of a local drive.
fn missing_folders(differences: &Differences, volume: &Volume, parents: &[String]) -> Vec<(Setting, Value)> {
    let roots = differences.desired.description().mount_points(volume.name());
    let inside = parents
        .iter()
        .take_while(|folder| matches!(volume, Volume::Disk(_)) && !roots.contains(&canonical(folder)));
    let mut missing: Vec<_> = inside
        .map(|folder| Setting::Folder(volume.clone(), folder.clone()))
        .filter(|folder| read_setting_even_offline(&differences.current, folder) == Value::None)
        .map(|folder| (folder, Value::PRESENT))
        .collect();
    missing.reverse();
    missing
}
