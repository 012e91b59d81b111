//! Tasks for resources.

use std::collections::BTreeSet;

use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_validator::change::{AVAILABLE_STORAGE, Key, Kind, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::disks::{DiskWork, volumes};
use super::regrouping::nodes_on_the_way;
use super::{Task, is_plain, machines, setting_task};
use crate::plan::planner::differences::Differences;
use crate::plan::planner::step::Tie;
use crate::plan::planner::{addresses, services};

pub(super) fn has(names: &[String], name: &str) -> bool {
    names.iter().any(|one| same_name(one, name))
}

fn is_online(cluster: &LiveCluster, resource: &str) -> bool {
    cluster.read(&Setting::State(resource.to_owned())) == Value::ONLINE
}

fn providers(cluster: &LiveCluster, resource: &str) -> Vec<String> {
    cluster.description().dependencies(resource).concat()
}

/// The resources that a resource depends on, directly or not.
pub(super) fn below<'a>(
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

/// Whether an instance loses all the names, or all the addresses, on which it listens. It binds new ones only when it starts.
fn loses_endpoints(all: &Differences<'_>, instance: &str) -> bool {
    let kinds: [fn(&Resource) -> bool; 2] = [
        |one| matches!(one.kind, ResourceKind::NetworkName { .. }),
        |one| matches!(one.kind, ResourceKind::IpAddress { .. }),
    ];
    let later: Vec<String> = below(&all.desired, instance).map(|one| one.name.clone()).collect();
    kinds.iter().any(|is_of_kind| {
        let used =
            below(all.current, instance).filter(|one| is_of_kind(one) && is_online(all.current, &one.name));
        used.map(|one| has(&later, &one.name)).max() == Some(false)
    })
}

/// The instances that have to restart for other names or addresses.
fn rebinding(all: &Differences<'_>) -> Vec<String> {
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

/// The resources of one estate that the other lacks, but for those that `Set-ClusterQuorum` makes and removes.
fn only_in(all: &Differences<'_>, cluster: &LiveCluster) -> Vec<String> {
    let names = all
        .wanted
        .iter()
        .filter_map(|(setting, _)| if let Setting::Resource(name) = setting { Some(name) } else { None });
    names
        .filter(|name| {
            cluster.resource(name).is_ok()
                && !all.stays(Kind::Resource, name)
                && !matches!(witness_kind(cluster, name), Some(Witness::Share(_) | Witness::Cloud))
        })
        .cloned()
        .collect()
}

fn needs_restart(setting: &Setting) -> bool {
    matches!(setting, Setting::Property(..) | Setting::Other { .. }) && setting.effect().needs_restart()
}

/// Whether a resource loses a dependency on an alternative that is online, which it can't while it runs (`wsfc:W-DEP-10`).
fn loses_alternative(all: &Differences<'_>, name: &str, to: &Value) -> bool {
    all.current.description().dependencies(name).iter().filter(|any| any.len() > 1).flatten().any(|one| {
        is_online(all.current, one)
            && !(has(&to.names(), one) && all.stays(Kind::Resource, one))
            && !may_stop_first(all, name, one)
    })
}

/// Whether a provider goes offline for good, and another alternative carries its dependent meanwhile.
fn may_stop_first(all: &Differences<'_>, dependent: &str, provider: &str) -> bool {
    let carries = |other: &String| {
        all.stays(Kind::Resource, other)
            && is_online(all.current, other)
            && is_online(&all.desired, other)
            && has(&providers(&all.desired, dependent), other)
    };
    !is_online(&all.desired, provider)
        && all
            .current
            .description()
            .dependencies(dependent)
            .iter()
            .all(|any| !has(any, provider) || any.iter().any(carries))
}

/// What is online and has to stop, for good or for a while, with all that can't run without it.
pub(super) fn to_stop(all: &Differences<'_>, disks: &DiskWork) -> Vec<String> {
    let mut open = only_in(all, all.current);
    open.extend(machines::resources_to_restart(all));
    open.extend(disks.users().cloned());
    open.extend(rebinding(all));
    for (setting, to) in &all.wanted {
        match setting {
            Setting::State(name) if *to == Value::OFFLINE => open.push(name.clone()),
            Setting::Property(name, _) | Setting::Other { name, .. } if needs_restart(setting) => {
                open.push(name.clone());
            }
            Setting::Dependencies(name) if loses_alternative(all, name, to) => open.push(name.clone()),
            _ => {}
        }
    }
    let mut stopped = Vec::new();
    while let Some(name) = open.pop() {
        if !is_online(all.current, &name) || has(&stopped, &name) {
            continue;
        }
        stopped.push(name.clone());
        let has_no_other = |any: &Vec<String>| {
            has(any, &name) && any.iter().all(|one| has(&stopped, one) || !is_online(all.current, one))
        };
        open.extend(dependents(all.current, &name).into_iter().filter(|one| {
            (has(&providers(&all.desired, one), &name) || may_stop_first(all, one, &name))
                && all.current.description().dependencies(one).iter().any(has_no_other)
        }));
    }
    stopped
}

pub(super) fn stops(all: &Differences<'_>, stopped: &[String]) -> Vec<Task> {
    stopped
        .iter()
        .map(|name| {
            let (stopping, running): (Vec<_>, Vec<_>) =
                dependents(all.current, name).into_iter().partition(|one| has(stopped, one));
            let letting_go: Vec<_> = running
                .into_iter()
                .filter(|one| !has(&providers(&all.desired, one), name) && !may_stop_first(all, one, name))
                .collect();
            let task = Task::new(format!("Take {name} offline"))
                .set(Setting::State(name.clone()), Value::OFFLINE)
                .after_all(Stopped, &stopping)
                .after(Prepared, name)
                .after(FilesMoved, name)
                .after_all(DependenciesRemoved, &letting_go)
                .gives(Stopped, name);
            if witness_kind(all.current, name).is_some() { task.after(WitnessSet, "") } else { task }
        })
        .collect()
}

pub(super) fn starts(all: &Differences<'_>, stopped: &[String]) -> Vec<Task> {
    let mut tasks = Vec::new();
    for name in
        all.desired.description().names(Kind::Resource).iter().filter(|name| is_online(&all.desired, name))
    {
        let state = Setting::State(name.clone());
        if !has(stopped, name) && all.target(&state).is_none()
            || matches!(witness_kind(&all.desired, name), Some(Witness::Share(_) | Witness::Cloud))
                && !has(stopped, name)
        {
            continue;
        }
        let task = Task::new(format!("Bring {name} online"))
            .set(state, Value::ONLINE)
            .after(Created, name)
            .after(Stopped, name)
            .after(Configured, name)
            .after_all(Started, &providers(&all.desired, name))
            .gives(Started, name);
        // One outage is better than two.
        tasks.push(if has(stopped, name) {
            task.after(RolePlaced, all.desired.description().role_of(name))
        } else {
            task
        });
    }
    tasks
}

/// With its policies in the same step: by the defaults, a new resource that fails moves its whole role.
pub(super) fn creations(all: &Differences<'_>, disks: &DiskWork) -> Vec<Task> {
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
            let limited_later = !possible_owners(all, name).is_empty();
            let is_set_at_once = |setting: &Setting| {
                is_plain(setting) && !(limited_later && matches!(setting, Setting::PossibleOwners(_)))
            };
            Task::new(format!("Create the resource {name} in the role {role}, offline"))
                .set(Setting::Resource(name.clone()), resource)
                // The old disk still has its letter.
                .implying(Vec::from_iter(disks.reletters(name).then(|| (volumes(name), Value::None))))
                .set_all(all.wanted_of(Kind::Resource, name, &is_set_at_once), Tie::Creation)
                .after(RoleCreated, role)
                .after(Removed, name)
                .after(ServicesInstalled, "")
                .after(NodesAdded, "")
                .after_all(Created, &providers)
                .after_all(Regrouped, &providers)
                .gives(Created, name)
        })
        .collect()
}

pub(super) fn removals(all: &Differences<'_>) -> Vec<Task> {
    only_in(all, all.current)
        .iter()
        .map(|name| {
            let (old, providers) = (all.current.description(), providers(all.current, name));
            let is_in_the_way = providers.iter().any(|one| {
                all.stays(Kind::Resource, one)
                    && !same_name(old.role_of(one), all.desired.description().role_of(one))
            });
            let task = Task::new(format!("Remove the resource {name}"))
                .set_all(all.lost_with(Kind::Resource, name), Tie::Removal)
                .set(Setting::Resource(name.clone()), Value::None)
                .after(Stopped, name)
                .after(Released, name)
                .after(CheckpointRemoved, name)
                .after(FilesMoved, name)
                .gives(Removed, name)
                .gives_all(Released, &providers)
                .gives(RoleEmptied, old.role_of(name))
                .gives(NodesFree, "");
            if is_in_the_way { task.gives(Detached, old.role_of(name)) } else { task }
        })
        .collect()
}

pub(super) fn settings(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks: Vec<Task> =
        only_in(all, &all.desired).iter().flat_map(|name| possible_owners(all, name)).collect();
    for name in
        all.desired.description().names(Kind::Resource).iter().filter(|name| all.stays(Kind::Resource, name))
    {
        let task =
            |fits: &dyn Fn(&Setting) -> bool| setting_task(name, all.wanted_of(Kind::Resource, name, fits));
        tasks.push(task(&|setting| matches!(setting, Setting::Property(..)) && !needs_restart(setting)));
        tasks.extend(
            while_offline(all, name)
                .into_iter()
                .map(|task| task.after(Stopped, name).gives(Configured, name)),
        );
        tasks.extend(possible_owners(all, name));
        tasks.extend(dependencies(all, name));
    }
    tasks
}

/// The settings that count only from the next start.
fn while_offline(all: &Differences<'_>, name: &str) -> Vec<Task> {
    let (mut properties, by_person): (Vec<_>, Vec<_>) = all
        .wanted_of(Kind::Resource, name, &needs_restart)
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

/// Takes address, network and mask out of the properties if the subnet changes. Windows accepts them only together.
fn new_subnet(all: &Differences<'_>, name: &str, properties: &mut Vec<(Setting, Value)>) -> Option<Task> {
    let address = addresses::property(name, Key::Address);
    let to = all.target(&address)?.clone();
    let companions = addresses::companions(all.current, &all.desired, name);
    if companions.is_empty() {
        return None;
    }
    properties
        .retain(|(setting, _)| !matches!(setting.key(), Some(Key::Address | Key::Network | Key::SubnetMask)));
    // An estate that leaves a key out goes on deriving its value.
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

/// The account of an instance on each node that lists its service. SQL Server Configuration Manager changes them all.
fn service_accounts(all: &Differences<'_>, instance: &str) -> Vec<Setting> {
    let Some(service) =
        services::instance_of(all.current, instance).map(|one| services::engine_service(&one))
    else {
        return Vec::new();
    };
    let nodes =
        all.current.description().names(Kind::Node).into_iter().filter(|node| all.stays(Kind::Node, node));
    nodes
        .map(|node| Setting::ServiceAccount { node, service: service.clone() })
        .filter(|account| all.current.read(account) != Value::None)
        .collect()
}

/// A resource has to be allowed on each node that its role passes, so its list may first grow and shrink at the end.
fn possible_owners(all: &Differences<'_>, name: &str) -> Vec<Task> {
    let (setting, visited) = (Setting::PossibleOwners(name.to_owned()), nodes_on_the_way(all, name));
    let (mut wide, wanted) = (all.current.read(&setting).names(), all.target(&setting).map(Value::names));
    let task = |nodes| {
        setting_task(name, vec![(setting.clone(), Value::Set(nodes))])
            .after(NodesAdded, "")
            .gives(NodesFree, "")
    };
    if let Some(wanted) = wanted.clone().filter(|wanted| visited.iter().all(|node| has(wanted, node))) {
        return all
            .stays(Kind::Resource, name)
            .then(|| task(wanted).gives(OwnersWidened, ""))
            .into_iter()
            .collect();
    }
    let is_limited =
        all.stays(Kind::Resource, name) && all.current.description().states(name, Key::PossibleOwners);
    let lacking: Vec<String> = visited.into_iter().filter(|node| is_limited && !has(&wide, node)).collect();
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
        task(wide).gives(OwnersWidened, "")
    });
    first.into_iter().chain(last).collect()
}

fn dependencies(all: &Differences<'_>, name: &str) -> Vec<Task> {
    let (old, new, setting) =
        (all.current.description(), all.desired.description(), Setting::Dependencies(name.to_owned()));
    let task = |parts| {
        let mut instances = rebinding(all);
        instances.retain(|instance| below(all.current, instance).any(|one| same_name(&one.name, name)));
        setting_task(name, vec![(setting.clone(), Value::Dependencies(parts))])
            .after_all(Stopped, &instances)
            .gives_all(Configured, &instances)
            .after(Stopped, name)
            .after(Prepared, name)
            .gives(Configured, name)
    };
    // One command from the old expression to the new is best. But a resource that changes its role would take old providers
    // along, and one that is made anew can't stay in the expression.
    let is_rearranged = all.wanted.iter().any(|(one, _)| matches!(one, Setting::Resource(name) if old.has(Kind::Resource, name) && new.has(Kind::Resource, name)));
    let wanted = providers(&all.desired, name);
    let must_part =
        |provider: &String| is_rearranged && !(all.stays(Kind::Resource, provider) && has(&wanted, provider));
    let (parting, staying): (Vec<_>, Vec<_>) = providers(all.current, name).into_iter().partition(must_part);
    let mut tasks = Vec::new();
    if !parting.is_empty() {
        let mut kept = old.dependencies(name);
        kept.iter_mut().for_each(|any| any.retain(|provider| !has(&parting, provider)));
        kept.retain(|any| !any.is_empty());
        tasks.push(
            task(kept)
                .gives(DependenciesRemoved, name)
                .gives(Detached, old.role_of(name))
                .gives_all(Released, &parting),
        );
    }
    if !parting.is_empty() || all.target(&setting).is_some() {
        let last = task(new.dependencies(name))
            .after(Detached, old.role_of(name))
            .after(Regrouped, name)
            .after_all(Created, &wanted)
            .after_all(Regrouped, &wanted);
        tasks.push(if is_rearranged {
            last
        } else {
            last.gives(DependenciesRemoved, name).gives_all(Released, &staying)
        });
    }
    tasks
}

pub(super) fn checkpoints(all: &Differences<'_>, stopped: &[String]) -> Vec<Task> {
    let setting =
        |name: &str, key: &str| Setting::Checkpoint { resource: name.to_owned(), key: key.to_owned() };
    let add = |name: &str, key: &str| {
        Task::new(format!("Save the registry key with the resource {name}"))
            .set(setting(name, key), Value::PRESENT)
            .after(Created, name)
            .after(CheckpointRemoved, name)
            .gives(Configured, name)
    };
    let mut tasks = Vec::new();
    for (name, key, _) in all.current.description().checkpoints() {
        let goes =
            all.target(&setting(name, key)) == Some(&Value::None) || has(&only_in(all, all.current), name);
        // A checkpoint saves nothing while its resource is offline, so it has to take a new copy.
        let is_renewed = (has(stopped, name) || !is_online(all.current, name)) && all.wanted.iter().any(|(one, _)| matches!(one, Setting::RegistryValue { key: edited, node, .. } if is_at_or_below(edited, key) && machines::owns(all.current, node, name)));
        if goes || is_renewed {
            tasks.push(
                Task::new(format!("Remove the registry checkpoint of {name}"))
                    .set(setting(name, key), Value::None)
                    .after(Stopped, name)
                    .gives(CheckpointRemoved, name),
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
