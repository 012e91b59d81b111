//! Tasks for services, registries, folders and files.
//!
//! SSIS reads its registry entry and its file only when it starts. It stops before either changes, so that the undo too starts
//! it last.

use callboard_sim::model::registry::is_at_or_below;
use callboard_validator::change::{LiveCluster, Setting, Value, Volume, parent_of};
use callboard_validator::survey::paths::{canonical, file_name};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::Task;
use crate::plan::planner::differences::{Differences, stated};
use crate::plan::planner::services::{ServiceClass, resources_of_service};
use crate::plan::planner::step::Tie;

/// A service on a node.
#[derive(Clone, Copy)]
struct Installed<'a> {
    node: &'a str,
    service: &'a str,
}

impl Installed<'_> {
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

/// The services that read a setting when they start.
fn readers<'a>(cluster: &'a LiveCluster, setting: &Setting) -> Vec<Installed<'a>> {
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
            readers.push(Installed { node: &host.name, service: &service.name });
        }
    }
    readers
}

fn reconfigured<'a>(all: &'a Differences<'_>) -> impl Iterator<Item = Installed<'a>> {
    all.wanted.iter().flat_map(|(setting, _)| match setting {
        Setting::ServiceAccount { node, service } if all.class_of(service) != ServiceClass::Foreign => {
            vec![Installed { node, service }]
        }
        _ => readers(all.current, setting),
    })
}

pub(super) fn resources_to_restart(all: &Differences<'_>) -> Vec<String> {
    reconfigured(all)
        .flat_map(|one| {
            // The tools of SQL Server stop a clustered instance on whichever node they run.
            let stops_anywhere = all.class_of(one.service) == ServiceClass::Instance;
            resources_of_service(all.current, one.service)
                .into_iter()
                .filter(move |resource| stops_anywhere || owns(all.current, one.node, resource))
        })
        .collect()
}

/// A task comes after the stop of what reads its setting, and before the start.
fn between_stop_and_start(mut task: Task, all: &Differences<'_>, setting: &Setting) -> Task {
    for one in readers(all.current, setting) {
        task = task
            .after(ServiceStopped, &one.name())
            .after_all(Stopped, &resources_of_service(all.current, one.service));
    }
    for one in readers(&all.desired, setting) {
        task = task
            .gives(ServiceConfigured, &one.name())
            .gives_all(Configured, &resources_of_service(&all.desired, one.service));
    }
    task.after(ServicesInstalled, "")
}

/// The services that have work, those on the owner of their resource last: it should not depend on another node to end the outage.
fn concerned<'a>(all: &'a Differences<'_>) -> Vec<Installed<'a>> {
    let changed = all.wanted.iter().filter_map(|(setting, _)| match setting {
        Setting::StartType { node, service }
        | Setting::ServiceAccount { node, service }
        | Setting::Service { node, service } => Some(Installed { node, service }),
        _ => None,
    });
    let mut services: Vec<Installed<'_>> = changed.chain(reconfigured(all)).collect();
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

pub(super) fn services(all: &Differences<'_>) -> Vec<Task> {
    let (mut tasks, restarted) = (Vec::new(), reconfigured(all).map(Installed::name).collect::<Vec<_>>());
    for one in concerned(all) {
        let (name, node, service) = (one.name(), one.node.to_owned(), one.service.to_owned());
        let task = |title| {
            Task::new(title)
                .gives(ServiceConfigured, &name)
                .gives_all(Configured, &resources_of_service(&all.desired, one.service))
        };
        let start_type = Setting::StartType { node: node.clone(), service: service.clone() };
        let class = all.class_of(one.service);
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
                tasks.push(task(format!("Install {name}")).set(start_type, to).gives(ServicesInstalled, ""));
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
        tasks.extend(stops.then(|| stop.set(one.state(), Value::STOPPED).gives(ServiceStopped, &name)));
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
    let runs = |one: &Installed<'_>| {
        all.target(&one.state()).cloned().unwrap_or_else(|| all.current.read(&one.state())) == Value::RUNNING
    };
    concerned(all)
        .into_iter()
        .filter(|one| matches!(all.class_of(one.service), ServiceClass::Simulated | ServiceClass::Foreign))
        .filter(runs)
        .map(|one| {
            Task::new(format!("Start {}", one.name()))
                .set(one.state(), Value::RUNNING)
                .after(ServiceConfigured, &one.name())
                .after_all(Stopped, &resources_of_service(all.current, one.service))
        })
        .collect()
}

pub(super) fn registries(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for (setting, to) in &all.wanted {
        let Setting::RegistryValue { node, key, name } = setting else { continue };
        let title = match (
            to,
            readers(&all.desired, setting).is_empty(),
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
            .gives_all(RegistryEdited, &saving(&all.desired));
        tasks.push(between_stop_and_start(task, all, setting));
    }
    tasks
}

pub(super) fn contents(all: &Differences<'_>) -> Vec<Task> {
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
                .set_all(missing_folders(all, volume, &parents), Tie::None)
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
                    .set_all(rights.collect(), Tie::Removal)
                    .set(setting.clone(), Value::None)
                    .after(FolderEmptied, path)
                    .gives_all(FolderEmptied, &parents)
            }
            (Setting::Folder(..), _) => create(format!("Create the folder {place}, with its rights"))
                .set_all(all.wanted_of(volume.kind(), volume.name(), &is_its_right), Tie::Creation)
                .gives(FolderCreated, path),
            (Setting::Rights { account, .. }, _) => {
                Task::new(format!("Set the rights of {account} in {place}"))
                    .set(setting.clone(), to.clone())
                    .after(FolderCreated, path)
            }
            (_, Value::None) => Task::new(format!("Delete {place}"))
                .set(setting.clone(), Value::None)
                .gives_all(FolderEmptied, &parents),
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

/// From the top down. An estate lists too little of a local drive to tell.
fn missing_folders(all: &Differences<'_>, volume: &Volume, parents: &[String]) -> Vec<(Setting, Value)> {
    let roots = all.desired.description().mount_points(volume.name());
    let inside = parents
        .iter()
        .take_while(|folder| matches!(volume, Volume::Disk(_)) && !roots.contains(&canonical(folder)));
    let mut missing: Vec<_> = inside
        .map(|folder| Setting::Folder(volume.clone(), folder.clone()))
        .filter(|folder| stated(all.current, folder) == Value::None)
        .map(|folder| (folder, Value::PRESENT))
        .collect();
    missing.reverse();
    missing
}
