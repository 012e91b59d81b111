//! Plan tasks for Windows services, registry values, folders and files.
//!
//! SSIS reads its registry entry and its configuration file only at startup. It is stopped before either
//! changes, so that the undo also starts it last.

use callboard_sim::model::registry::is_at_or_below;
use callboard_validator::change::{LiveCluster, Setting, Value, Volume, parent_of};
use callboard_validator::survey::paths::{canonical, file_name};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::Task;
use crate::plan::planner::differences::{Differences, stored_value};
use crate::plan::planner::services::{ServiceClass, resources_of_service};
use crate::plan::planner::step::Lifecycle;

/// A Windows service on one node.
#[derive(Clone, Copy)]
struct NodeService<'a> {
    node: &'a str,
    service: &'a str,
}

impl NodeService<'_> {
    fn name(self) -> String {
        format!("{} on {}", self.service, self.node)
    }

    fn state(self) -> Setting {
        Setting::Service { node: self.node.to_owned(), service: self.service.to_owned() }
    }
}

pub(super) fn owns(cluster: &LiveCluster, node: &str, resource: &str) -> bool {
    cluster.owner(cluster.description().role_of(resource)).is_some_and(|owner| same_name(owner, node))
}

/// Returns the SSIS services that read this registry value or file at startup.
fn services_reading<'a>(cluster: &'a LiveCluster, setting: &Setting) -> Vec<NodeService<'a>> {
    let estate = cluster.estate();
    let mut readers = Vec::new();
    for (id, service) in estate.services.pairs().filter(|(id, _)| estate.is_ssis(*id)) {
        let (host, mut entries) =
            (&estate.cluster.nodes[service.node], estate.configuration_entries[id].iter());
        let reads = match setting {
            Setting::RegistryValue { node, key, name } => {
                same_name(node, &host.name)
                    && entries.any(|entry| {
                        same_name(&estate.entries[*entry].key, key)
                            && same_name(&estate.entries[*entry].value, name)
                    })
            }
            Setting::File(Volume::Local(node), _) if !same_name(node, &host.name) => false,
            Setting::File(_, path) => entries
                .find_map(|entry| host.registry[*entry])
                .map(|data| &estate.data[data])
                .or(estate.default_files[id].map(|file| &estate.files[file].path))
                .is_some_and(|read| canonical(read) == canonical(path)),
            _ => false,
        };
        if reads {
            readers.push(NodeService { node: &host.name, service: &service.name });
        }
    }
    readers
}

fn reconfigured_services<'a>(all: &'a Differences<'_>) -> impl Iterator<Item = NodeService<'a>> {
    all.wanted.iter().flat_map(|(setting, _)| match setting {
        Setting::ServiceAccount { node, service } if all.service_class(service) != ServiceClass::Foreign => {
            vec![NodeService { node, service }]
        }
        _ => services_reading(all.current, setting),
    })
}

pub(super) fn resources_to_restart(all: &Differences<'_>) -> Vec<String> {
    reconfigured_services(all)
        .flat_map(|one| {
            // The SQL Server tools stop a clustered instance, no matter which node they run on.
            let stops_anywhere = all.service_class(one.service) == ServiceClass::Instance;
            resources_of_service(all.current, one.service)
                .into_iter()
                .filter(move |resource| stops_anywhere || owns(all.current, one.node, resource))
        })
        .collect()
}

/// Orders a task after the stop, and before the start, of every service that reads its setting.
fn between_stop_and_start(mut task: Task, all: &Differences<'_>, setting: &Setting) -> Task {
    for one in services_reading(all.current, setting) {
        task = task
            .after(ServiceStopped, &one.name())
            .after_all(Stopped, &resources_of_service(all.current, one.service));
    }
    for one in services_reading(&all.desired, setting) {
        task = task
            .provides(ServiceConfigured, &one.name())
            .provides_all(Configured, &resources_of_service(&all.desired, one.service));
    }
    task.after(ServicesInstalled, "")
}

/// Returns the services that the plan changes. Those on their resource's owner node come last, so that ending
/// the outage does not depend on another node.
fn changed_services<'a>(all: &'a Differences<'_>) -> Vec<NodeService<'a>> {
    let changed = all.wanted.iter().filter_map(|(setting, _)| match setting {
        Setting::StartType { node, service }
        | Setting::ServiceAccount { node, service }
        | Setting::Service { node, service } => Some(NodeService { node, service }),
        _ => None,
    });
    let mut services: Vec<NodeService<'_>> = changed.chain(reconfigured_services(all)).collect();
    services.sort_by_cached_key(|one| {
        (
            resources_of_service(&all.desired, one.service)
                .iter()
                .any(|resource| owns(&all.desired, one.node, resource)),
            one.name().to_lowercase(),
        )
    });
    services.dedup_by(|one, other| same_name(&one.name(), &other.name()));
    services
}

pub(super) fn service_tasks(all: &Differences<'_>) -> Vec<Task> {
    let (mut tasks, restarted) =
        (Vec::new(), reconfigured_services(all).map(NodeService::name).collect::<Vec<_>>());
    for one in changed_services(all) {
        let (name, node, service) = (one.name(), one.node.to_owned(), one.service.to_owned());
        let task = |title| {
            Task::new(title)
                .provides(ServiceConfigured, &name)
                .provides_all(Configured, &resources_of_service(&all.desired, one.service))
        };
        let start_type = Setting::StartType { node: node.clone(), service: service.clone() };
        let class = all.service_class(one.service);
        let stops = class != ServiceClass::Instance
            && all.current.read(&one.state()) == Value::RUNNING
            && (all.target(&one.state()) == Some(&Value::STOPPED)
                || restarted.iter().any(|other| same_name(other, &name)));
        let mut stop = task(format!("Stop {name}"));
        match all.target(&start_type).cloned() {
            None => {}
            Some(Value::None) => tasks.push(
                task(format!("Uninstall {name}"))
                    .set(start_type, Value::None)
                    .after(ServiceStopped, &name)
                    .after_all(Stopped, &resources_of_service(all.current, one.service)),
            ),
            Some(to) if all.current.read(&start_type) == Value::None => {
                tasks.push(
                    task(format!("Install {name}")).set(start_type, to).provides(ServicesInstalled, ""),
                );
            }
            Some(to) if stops => {
                stop = task(format!("Stop {name}, with the start type {to}")).set(start_type, to);
            }
            Some(to) => tasks.push(
                task(format!("Set the start type of {name} to {to}"))
                    .set(start_type, to)
                    .after_all(Stopped, &resources_of_service(all.current, one.service)),
            ),
        }
        tasks.extend(stops.then(|| stop.set(one.state(), Value::STOPPED).provides(ServiceStopped, &name)));
        let account = Setting::ServiceAccount { node, service };
        tasks.extend(all.target(&account).map(|to| {
            let task = task(format!("Run {name} as {to}")).set(account.clone(), to.clone());
            match class {
                ServiceClass::Foreign => task,
                _ => task
                    .after(ServiceStopped, &name)
                    .after_all(Stopped, &resources_of_service(all.current, one.service)),
            }
        }));
    }
    tasks
}

pub(super) fn service_starts(all: &Differences<'_>) -> Vec<Task> {
    let runs = |one: &NodeService<'_>| {
        all.target(&one.state()).cloned().unwrap_or_else(|| all.current.read(&one.state())) == Value::RUNNING
    };
    changed_services(all)
        .into_iter()
        .filter(|one| {
            matches!(all.service_class(one.service), ServiceClass::Simulated | ServiceClass::Foreign)
        })
        .filter(runs)
        .map(|one| {
            Task::new(format!("Start {}", one.name()))
                .set(one.state(), Value::RUNNING)
                .after(ServiceConfigured, &one.name())
                .after_all(Stopped, &resources_of_service(all.current, one.service))
        })
        .collect()
}

pub(super) fn registry_tasks(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
        let Setting::RegistryValue { node, key, name } = setting else { continue };
        let title = match (
            to,
            services_reading(&all.desired, setting).is_empty(),
            if name.is_empty() { file_name(key) } else { name },
        ) {
            (Value::None, _, name) => format!("Delete the registry value {name} on {node}"),
            (_, true, name) => format!("Set the registry value {name} on {node}"),
            (_, false, _) => format!("Point SSIS on {node} to {to}"),
        };
        let saving = |cluster: &LiveCluster| -> Vec<String> {
            cluster
                .description()
                .checkpoints()
                .filter(|(_, root, _)| is_at_or_below(key, root))
                .map(|(resource, ..)| resource.to_owned())
                .collect()
        };
        let task = Task::new(title)
            .set(setting.clone(), to.clone())
            .after_all(CheckpointRemoved, &saving(all.current))
            .provides_all(RegistryEdited, &saving(&all.desired));
        tasks.push(between_stop_and_start(task, all, setting));
    }
    tasks
}

pub(super) fn file_tasks(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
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
        let is_its_right = |one: &Setting| matches!(one, Setting::Rights { path: of, .. } if of == path);
        let parents: Vec<String> =
            std::iter::successors(parent_of(path), |folder| parent_of(folder)).map(str::to_owned).collect();
        let create = |title| {
            Task::new(title)
                .set_all(missing_folders(all, volume, &parents), Lifecycle::Kept)
                .set(setting.clone(), to.clone())
                .after_all(FolderCreated, &parents)
        };
        let task = match (setting, to) {
            (Setting::Folder(..), Value::None) => {
                let rights = all
                    .current
                    .description()
                    .contents(volume)
                    .into_iter()
                    .filter(is_its_right)
                    .map(|one| (one, Value::None));
                Task::new(format!("Delete the empty folder {place}"))
                    .set_all(rights.collect(), Lifecycle::Removed)
                    .set(setting.clone(), Value::None)
                    .after(FolderEmptied, path)
                    .provides_all(FolderEmptied, &parents)
            }
            (Setting::Folder(..), _) => create(format!("Create the folder {place}, with its rights"))
                .set_all(all.changes_of(volume.kind(), volume.name(), &is_its_right), Lifecycle::Created)
                .provides(FolderCreated, path),
            (Setting::Rights { account, .. }, _) => {
                Task::new(format!("Set the rights of {account} in {place}"))
                    .set(setting.clone(), to.clone())
                    .after(FolderCreated, path)
            }
            (_, Value::None) => Task::new(format!("Delete {place}"))
                .set(setting.clone(), Value::None)
                .provides_all(FolderEmptied, &parents),
            _ => create(format!("Write {place}")),
        };
        tasks.push(between_stop_and_start(
            task.after(Started, volume.name()).after(LetterSet, volume.name()),
            all,
            setting,
        ));
    }
    tasks
}

/// Returns the parent folders to create, outermost first. Only for cluster disks, because an estate lists too
/// little of a local drive.
fn missing_folders(all: &Differences<'_>, volume: &Volume, parents: &[String]) -> Vec<(Setting, Value)> {
    let roots = all.desired.description().mount_points(volume.name());
    let inside = parents
        .iter()
        .take_while(|folder| matches!(volume, Volume::Disk(_)) && !roots.contains(&canonical(folder)));
    let mut missing: Vec<_> = inside
        .map(|folder| Setting::Folder(volume.clone(), folder.clone()))
        .filter(|folder| stored_value(all.current, folder) == Value::None)
        .map(|folder| (folder, Value::PRESENT))
        .collect();
    missing.reverse();
    missing
}
