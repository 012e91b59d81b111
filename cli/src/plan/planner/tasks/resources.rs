//! Plan tasks that create, configure, start, stop and remove cluster resources.

use std::collections::BTreeSet;

use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_validator::change::{AVAILABLE_STORAGE, Key, Kind, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::disks::{DiskWork, volumes_setting};
use super::regrouping::visited_nodes;
use super::{Task, is_simple_setting, machines, setting_task};
use crate::plan::planner::differences::Differences;
use crate::plan::planner::step::Lifecycle;
use crate::plan::planner::{addresses, services};

pub(super) fn contains_name(names: &[String], name: &str) -> bool {
    names.iter().any(|one| same_name(one, name))
}

fn is_online(cluster: &LiveCluster, resource: &str) -> bool {
    cluster.read(&Setting::State(resource.to_owned())) == Value::ONLINE
}

fn providers(cluster: &LiveCluster, resource: &str) -> Vec<String> {
    cluster.description().dependencies(resource).concat()
}

/// Returns the resources that a resource depends on, directly or indirectly.
pub(super) fn all_providers<'a>(
    cluster: &'a LiveCluster,
    resource: &str,
) -> impl Iterator<Item = &'a Resource> + use<'a> {
    let resources = &cluster.estate().resources;
    let (mut waiting, mut seen) = (Vec::from_iter(cluster.resource(resource)), BTreeSet::new());
    while let Some(next) = waiting.pop() {
        waiting.extend(resources[next].depends_on.providers().filter(|provider| seen.insert(*provider)));
    }
    seen.into_iter().map(|one| &resources[one])
}

/// Returns true if an instance loses all network names, or all addresses, that it listens on. It binds new
/// ones only at startup.
fn loses_endpoints(all: &Differences<'_>, instance: &str) -> bool {
    let kinds: [fn(&Resource) -> bool; 2] = [
        |one| matches!(one.kind, ResourceKind::NetworkName { .. }),
        |one| matches!(one.kind, ResourceKind::IpAddress { .. }),
    ];
    let later: Vec<String> = all_providers(&all.desired, instance).map(|one| one.name.clone()).collect();
    kinds.iter().any(|is_of_kind| {
        let used = all_providers(all.current, instance)
            .filter(|one| is_of_kind(one) && is_online(all.current, &one.name));
        used.map(|one| contains_name(&later, &one.name)).max() == Some(false)
    })
}

/// Returns the instances that must restart to bind new network names or addresses.
fn instances_to_rebind(all: &Differences<'_>) -> Vec<String> {
    let instances = all.current.estate().resources.iter().filter(|one| services::is_instance(one));
    instances.map(|one| one.name.clone()).filter(|name| loses_endpoints(all, name)).collect()
}

fn dependents(cluster: &LiveCluster, resource: &str) -> Vec<String> {
    let all = &cluster.estate().resources;
    cluster
        .resource(resource)
        .iter()
        .flat_map(|id| &all[*id].dependents)
        .map(|id| all[*id].name.clone())
        .collect()
}

pub(super) fn witness_kind(cluster: &LiveCluster, resource: &str) -> Option<Witness> {
    match cluster.read(&Setting::Witness) {
        Value::Witness(kind, name) if same_name(&name, resource) => Some(kind),
        _ => None,
    }
}

/// Returns the resources that exist only in `cluster`, except the witnesses that `Set-ClusterQuorum` creates
/// and removes.
fn only_in(all: &Differences<'_>, cluster: &LiveCluster) -> Vec<String> {
    let names = all
        .wanted
        .iter()
        .filter_map(|(setting, _)| if let Setting::Resource(name) = setting { Some(name) } else { None });
    names
        .filter(|name| {
            cluster.resource(name).is_ok()
                && !all.is_in_both(Kind::Resource, name)
                && !matches!(witness_kind(cluster, name), Some(Witness::Share(_) | Witness::Cloud))
        })
        .cloned()
        .collect()
}

fn needs_restart(setting: &Setting) -> bool {
    matches!(setting, Setting::Property(..) | Setting::Other { .. }) && setting.effect().needs_restart()
}

/// Returns true if a resource loses an OR dependency that is online. Windows refuses that while the resource
/// runs (`wsfc:W-DEP-10`).
fn loses_or_dependency(all: &Differences<'_>, name: &str, to: &Value) -> bool {
    all.current.description().dependencies(name).iter().filter(|any| any.len() > 1).flatten().any(|one| {
        is_online(all.current, one)
            && !(contains_name(&to.names(), one) && all.is_in_both(Kind::Resource, one))
            && !may_stop_first(all, name, one)
    })
}

/// Returns true if `provider` goes offline permanently while another OR dependency keeps `dependent` online.
fn may_stop_first(all: &Differences<'_>, dependent: &str, provider: &str) -> bool {
    let carries = |other: &String| {
        all.is_in_both(Kind::Resource, other)
            && is_online(all.current, other)
            && is_online(&all.desired, other)
            && contains_name(&providers(&all.desired, dependent), other)
    };
    !is_online(&all.desired, provider)
        && all
            .current
            .description()
            .dependencies(dependent)
            .iter()
            .all(|any| !contains_name(any, provider) || any.iter().any(carries))
}

/// Returns the online resources that must stop, temporarily or permanently, including their dependents.
pub(super) fn to_stop(all: &Differences<'_>, disks: &DiskWork) -> Vec<String> {
    let mut open = only_in(all, all.current);
    open.extend(machines::resources_to_restart(all));
    open.extend(disks.users().cloned());
    open.extend(instances_to_rebind(all));
    for (setting, to) in &all.wanted {
        match setting {
            Setting::State(name) if *to == Value::OFFLINE => open.push(name.clone()),
            Setting::Property(name, _) | Setting::Other { name, .. } if needs_restart(setting) => {
                open.push(name.clone());
            }
            Setting::Dependencies(name) if loses_or_dependency(all, name, to) => open.push(name.clone()),
            _ => {}
        }
    }
    let mut stopped = Vec::new();
    while let Some(name) = open.pop() {
        if !is_online(all.current, &name) || contains_name(&stopped, &name) {
            continue;
        }
        stopped.push(name.clone());
        let has_no_other = |any: &Vec<String>| {
            contains_name(any, &name)
                && any.iter().all(|one| contains_name(&stopped, one) || !is_online(all.current, one))
        };
        open.extend(dependents(all.current, &name).into_iter().filter(|one| {
            (contains_name(&providers(&all.desired, one), &name) || may_stop_first(all, one, &name))
                && all.current.description().dependencies(one).iter().any(has_no_other)
        }));
    }
    stopped
}

pub(super) fn stop_tasks(all: &Differences<'_>, stopped: &[String]) -> Vec<Task> {
    stopped
        .iter()
        .map(|name| {
            let (stopping, running): (Vec<_>, Vec<_>) =
                dependents(all.current, name).into_iter().partition(|one| contains_name(stopped, one));
            let detaching: Vec<_> = running
                .into_iter()
                .filter(|one| {
                    !contains_name(&providers(&all.desired, one), name) && !may_stop_first(all, one, name)
                })
                .collect();
            let task = Task::new(format!("Take {name} offline"))
                .set(Setting::State(name.clone()), Value::OFFLINE)
                .after_all(Stopped, &stopping)
                .after(Prepared, name)
                .after(FilesMoved, name)
                .after_all(DependenciesRemoved, &detaching)
                .provides(Stopped, name);
            if witness_kind(all.current, name).is_some() { task.after(WitnessSet, "") } else { task }
        })
        .collect()
}

pub(super) fn start_tasks(all: &Differences<'_>, stopped: &[String]) -> Vec<Task> {
    let mut tasks = Vec::new();
    for name in
        all.desired.description().names(Kind::Resource).iter().filter(|name| is_online(&all.desired, name))
    {
        let state = Setting::State(name.clone());
        if !contains_name(stopped, name) && all.target(&state).is_none()
            || matches!(witness_kind(&all.desired, name), Some(Witness::Share(_) | Witness::Cloud))
                && !contains_name(stopped, name)
        {
            continue;
        }
        let task = Task::new(format!("Bring {name} online"))
            .set(state, Value::ONLINE)
            .after(Created, name)
            .after(Stopped, name)
            .after(Configured, name)
            .after_all(Started, &providers(&all.desired, name))
            .provides(Started, name);
        // A stopped resource starts only after its role has moved, to avoid a second outage.
        tasks.push(if contains_name(stopped, name) {
            task.after(RolePlaced, all.desired.description().role_of(name))
        } else {
            task
        });
    }
    tasks
}

/// Builds the tasks that create resources. Policies are set in the same step, because by default a failing
/// resource fails over its whole role.
pub(super) fn creation_tasks(all: &Differences<'_>, disks: &DiskWork) -> Vec<Task> {
    only_in(all, &all.desired)
        .iter()
        .map(|name| {
            let role = if witness_kind(&all.desired, name).is_some() {
                AVAILABLE_STORAGE
            } else {
                all.desired.description().role_of(name)
            };
            let resource = Value::Resource {
                kind: all.desired.description().type_of(name).to_owned(),
                role: role.to_owned(),
            };
            let providers = providers(&all.desired, name);
            let limited_later = !possible_owner_tasks(all, name).is_empty();
            let is_set_at_once = |setting: &Setting| {
                is_simple_setting(setting)
                    && !(limited_later && matches!(setting, Setting::PossibleOwners(_)))
            };
            Task::new(format!("Create the resource {name} in the role {role}, offline"))
                .set(Setting::Resource(name.clone()), resource)
                // The new disk has no letter yet, because the old disk still holds it.
                .implying(Vec::from_iter(
                    disks.changes_letter(name).then(|| (volumes_setting(name), Value::None)),
                ))
                .set_all(all.changes_of(Kind::Resource, name, &is_set_at_once), Lifecycle::Created)
                .after(RoleCreated, role)
                .after(Removed, name)
                .after(ServicesInstalled, "")
                .after(NodesAdded, "")
                .after_all(Created, &providers)
                .after_all(Regrouped, &providers)
                .provides(Created, name)
        })
        .collect()
}

pub(super) fn removal_tasks(all: &Differences<'_>) -> Vec<Task> {
    only_in(all, all.current)
        .iter()
        .map(|name| {
            let (old, providers) = (all.current.description(), providers(all.current, name));
            let is_in_the_way = providers.iter().any(|one| {
                all.is_in_both(Kind::Resource, one)
                    && !same_name(old.role_of(one), all.desired.description().role_of(one))
            });
            let task = Task::new(format!("Remove the resource {name}"))
                .set_all(all.settings_lost_with(Kind::Resource, name), Lifecycle::Removed)
                .set(Setting::Resource(name.clone()), Value::None)
                .after(Stopped, name)
                .after(Released, name)
                .after(CheckpointRemoved, name)
                .after(FilesMoved, name)
                .provides(Removed, name)
                .provides_all(Released, &providers)
                .provides(RoleEmptied, old.role_of(name))
                .provides(NodesFree, "");
            if is_in_the_way { task.provides(Detached, old.role_of(name)) } else { task }
        })
        .collect()
}

pub(super) fn setting_tasks(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks: Vec<Task> =
        only_in(all, &all.desired).iter().flat_map(|name| possible_owner_tasks(all, name)).collect();
    for name in all
        .desired
        .description()
        .names(Kind::Resource)
        .iter()
        .filter(|name| all.is_in_both(Kind::Resource, name))
    {
        let task =
            |fits: &dyn Fn(&Setting) -> bool| setting_task(name, all.changes_of(Kind::Resource, name, fits));
        tasks.push(task(&|setting| matches!(setting, Setting::Property(..)) && !needs_restart(setting)));
        tasks.extend(
            restart_setting_tasks(all, name)
                .into_iter()
                .map(|task| task.after(Stopped, name).provides(Configured, name)),
        );
        tasks.extend(possible_owner_tasks(all, name));
        tasks.extend(dependency_tasks(all, name));
    }
    tasks
}

/// Builds the tasks for the settings that take effect only at the resource's next start.
fn restart_setting_tasks(all: &Differences<'_>, name: &str) -> Vec<Task> {
    let (mut properties, by_person): (Vec<_>, Vec<_>) = all
        .changes_of(Kind::Resource, name, &needs_restart)
        .into_iter()
        .partition(|(setting, _)| matches!(setting, Setting::Property(..)));
    let mut tasks = Vec::from_iter(new_subnet(all, name, &mut properties));
    tasks.push(setting_task(name, properties));
    for (setting, to) in by_person {
        tasks.push(match setting.key() {
            Some(Key::SqlServiceAccount) => {
                let on_nodes =
                    service_accounts(all, name).into_iter().map(|account| (account, to.clone())).collect();
                Task::new(format!("Let {name} log on as {to}")).set(setting, to).implying(on_nodes)
            }
            _ => Task::new(setting.to_string().replacen("The", "Change the", 1)).set(setting, to),
        });
    }
    tasks
}

/// If the subnet changes, moves address, network and mask from `properties` into one task. Windows accepts
/// them only together.
fn new_subnet(all: &Differences<'_>, name: &str, properties: &mut Vec<(Setting, Value)>) -> Option<Task> {
    let address = addresses::property(name, Key::Address);
    let to = all.target(&address)?.clone();
    let companions = addresses::subnet_changes(all.current, &all.desired, name);
    if companions.is_empty() {
        return None;
    }
    properties
        .retain(|(setting, _)| !matches!(setting.key(), Some(Key::Address | Key::Network | Key::SubnetMask)));
    // A key that neither estate states is not written, so that its value is still derived.
    let stated = [Key::Network, Key::SubnetMask].into_iter().filter_map(|key| {
        let setting = addresses::property(name, key);
        let value =
            companions.iter().find(|(one, _)| *one == key).map(|(_, value)| Value::Text(value.clone()));
        let is_stated =
            [all.current, &all.desired].iter().any(|cluster| cluster.read(&setting) != Value::None);
        is_stated.then(|| (setting, value.unwrap_or(Value::None)))
    });
    let network =
        addresses::network_of(&all.desired, name).map(|network| format!(" in {network}")).unwrap_or_default();
    Some(
        Task::new(format!("Give {name} the address {to}{network}"))
            .set(address, to)
            .implying(stated.collect()),
    )
}

/// Returns an instance's service account setting on each node that lists the service. SQL Server
/// Configuration Manager changes them all at once.
fn service_accounts(all: &Differences<'_>, instance: &str) -> Vec<Setting> {
    let Some(service) =
        services::instance_of(all.current, instance).map(|one| services::engine_service(&one))
    else {
        return Vec::new();
    };
    let nodes = all
        .current
        .description()
        .names(Kind::Node)
        .into_iter()
        .filter(|node| all.is_in_both(Kind::Node, node));
    nodes
        .map(|node| Setting::ServiceAccount { node, service: service.clone() })
        .filter(|account| all.current.read(account) != Value::None)
        .collect()
}

/// Builds the tasks that set a resource's possible owners. It must be allowed on every node that its role
/// visits, so the list may first grow and then shrink.
fn possible_owner_tasks(all: &Differences<'_>, name: &str) -> Vec<Task> {
    let (setting, visited) = (Setting::PossibleOwners(name.to_owned()), visited_nodes(all, name));
    let (mut wide, wanted) = (all.current.read(&setting).names(), all.target(&setting).map(Value::names));
    let task = |nodes| {
        setting_task(name, vec![(setting.clone(), Value::Set(nodes))])
            .after(NodesAdded, "")
            .provides(NodesFree, "")
    };
    if let Some(wanted) =
        wanted.clone().filter(|wanted| visited.iter().all(|node| contains_name(wanted, node)))
    {
        return all
            .is_in_both(Kind::Resource, name)
            .then(|| task(wanted).provides(OwnersWidened, ""))
            .into_iter()
            .collect();
    }
    let is_limited =
        all.is_in_both(Kind::Resource, name) && all.current.description().states(name, Key::PossibleOwners);
    let lacking: Vec<String> =
        visited.into_iter().filter(|node| is_limited && !contains_name(&wide, node)).collect();
    let last = wanted.or((!lacking.is_empty()).then(|| wide.clone()));
    let last = last.map(|nodes| {
        task(nodes)
            .after(Created, name)
            .after(OwnersWidened, "")
            .after(Regrouped, name)
            .after(RolePlaced, all.desired.description().role_of(name))
    });
    let first = (!lacking.is_empty()).then(|| {
        wide.extend(lacking);
        task(wide).provides(OwnersWidened, "")
    });
    first.into_iter().chain(last).collect()
}

fn dependency_tasks(all: &Differences<'_>, name: &str) -> Vec<Task> {
    let (old, new, setting) =
        (all.current.description(), all.desired.description(), Setting::Dependencies(name.to_owned()));
    let task = |parts| {
        let mut instances = instances_to_rebind(all);
        instances
            .retain(|instance| all_providers(all.current, instance).any(|one| same_name(&one.name, name)));
        setting_task(name, vec![(setting.clone(), Value::Dependencies(parts))])
            .after_all(Stopped, &instances)
            .provides_all(Configured, &instances)
            .after(Stopped, name)
            .after(Prepared, name)
            .provides(Configured, name)
    };
    // Normally one command replaces the expression. Old dependencies are removed first if a resource changes
    // its role, which would drag them along, or is re-created.
    let is_rearranged = all.wanted.iter().any(|(one, _)| {
        matches!(
            one,
            Setting::Resource(name)
                if old.has(Kind::Resource, name) && new.has(Kind::Resource, name)
        )
    });
    let wanted = providers(&all.desired, name);
    let must_be_removed = |provider: &String| {
        is_rearranged && !(all.is_in_both(Kind::Resource, provider) && contains_name(&wanted, provider))
    };
    let (removed, staying): (Vec<_>, Vec<_>) =
        providers(all.current, name).into_iter().partition(must_be_removed);
    let mut tasks = Vec::new();
    if !removed.is_empty() {
        let mut kept = old.dependencies(name);
        kept.iter_mut().for_each(|any| any.retain(|provider| !contains_name(&removed, provider)));
        kept.retain(|any| !any.is_empty());
        tasks.push(
            task(kept)
                .provides(DependenciesRemoved, name)
                .provides(Detached, old.role_of(name))
                .provides_all(Released, &removed),
        );
    }
    if !removed.is_empty() || all.target(&setting).is_some() {
        let last = task(new.dependencies(name))
            .after(Detached, old.role_of(name))
            .after(Regrouped, name)
            .after_all(Created, &wanted)
            .after_all(Regrouped, &wanted);
        tasks.push(if is_rearranged {
            last
        } else {
            last.provides(DependenciesRemoved, name).provides_all(Released, &staying)
        });
    }
    tasks
}

pub(super) fn checkpoint_tasks(all: &Differences<'_>, stopped: &[String]) -> Vec<Task> {
    let setting =
        |name: &str, key: &str| Setting::Checkpoint { resource: name.to_owned(), key: key.to_owned() };
    let add = |name: &str, key: &str| {
        Task::new(format!("Save the registry key with the resource {name}"))
            .set(setting(name, key), Value::PRESENT)
            .after(Created, name)
            .after(CheckpointRemoved, name)
            .provides(Configured, name)
    };
    let mut tasks = Vec::new();
    for (name, key, _) in all.current.description().checkpoints() {
        let goes = all.target(&setting(name, key)) == Some(&Value::None)
            || contains_name(&only_in(all, all.current), name);
        // A checkpoint does not track edits while its resource is offline, so it must be removed and added
        // again.
        let is_renewed = (contains_name(stopped, name) || !is_online(all.current, name))
            && all.wanted.iter().any(|(one, _)| {
                matches!(
                    one,
                    Setting::RegistryValue { key: edited, node, .. }
                        if is_at_or_below(edited, key) && machines::owns(all.current, node, name)
                )
            });
        if goes || is_renewed {
            tasks.push(
                Task::new(format!("Remove the registry checkpoint of {name}"))
                    .set(setting(name, key), Value::None)
                    .after(Stopped, name)
                    .provides(CheckpointRemoved, name),
            );
            tasks.extend((!goes).then(|| add(name, key)));
        }
    }
    for (one, to) in &all.wanted {
        if let (Setting::Checkpoint { resource, key }, true) = (one, *to == Value::PRESENT) {
            tasks.push(add(resource, key));
        }
    }
    tasks
}
