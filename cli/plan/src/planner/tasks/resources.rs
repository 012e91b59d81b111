//! Plan tasks that create, configure, start, stop and remove cluster resources.

use std::collections::BTreeSet;

use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_validator::change::{AVAILABLE_STORAGE, Key, Kind, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::disks::{DiskChanges, volumes_setting};
use super::regrouping::owner_nodes_during_plan;
use super::{Task, is_plain_stored_setting, machines, setting_task};
use crate::planner::addresses::{property_setting, subnet_changes};
use crate::planner::differences::Differences;
use crate::planner::services::{engine_service_name, is_sql_instance, sql_instance_name};
use crate::planner::step::Lifecycle;

pub(super) fn contains_name(names: &[String], name: &str) -> bool {
    names.iter().any(|candidate| same_name(candidate, name))
}

fn is_online(cluster: &LiveCluster, resource: &str) -> bool {
    cluster.read(&Setting::State(resource.to_owned())) == Value::ONLINE
}

fn direct_dependencies(cluster: &LiveCluster, resource: &str) -> Vec<String> {
    cluster.description().dependencies(resource).concat()
}

/// Returns the resources that a resource depends on, directly or indirectly.
pub(super) fn transitive_dependencies<'a>(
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

/// Returns true if a SQL Server instance loses all network names, or all addresses, that it listens on. It
/// binds new ones only at startup.
fn loses_all_names_or_addresses(differences: &Differences, instance: &str) -> bool {
    let kinds: [fn(&Resource) -> bool; 2] = [
        |one| matches!(one.kind, ResourceKind::NetworkName { .. }),
        |one| matches!(one.kind, ResourceKind::IpAddress { .. }),
    ];
    let later: Vec<String> =
        transitive_dependencies(&differences.desired, instance).map(|one| one.name.clone()).collect();
    kinds.iter().any(|is_of_kind| {
        let used = transitive_dependencies(&differences.current, instance)
            .filter(|one| is_of_kind(one) && is_online(&differences.current, &one.name));
        used.map(|one| contains_name(&later, &one.name)).max() == Some(false)
    })
}

/// Returns the SQL Server instances that must restart to listen on new network names or addresses.
fn instances_needing_restart(differences: &Differences) -> Vec<String> {
    let instances =
        differences.current.estate().resources.iter().filter(|resource| is_sql_instance(resource));
    instances
        .map(|instance| instance.name.clone())
        .filter(|name| loses_all_names_or_addresses(differences, name))
        .collect()
}

fn direct_dependents(cluster: &LiveCluster, resource: &str) -> Vec<String> {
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
fn resources_unique_to_cluster(differences: &Differences, cluster: &LiveCluster) -> Vec<String> {
    let names = differences
        .changes
        .iter()
        .filter_map(|(setting, _)| if let Setting::Resource(name) = setting { Some(name) } else { None });
    names
        .filter(|name| {
            cluster.resource(name).is_ok()
                && !differences.exists_in_both(Kind::Resource, name)
                && !matches!(witness_kind(cluster, name), Some(Witness::Share(_) | Witness::Cloud))
        })
        .cloned()
        .collect()
}

fn needs_restart(setting: &Setting) -> bool {
    matches!(setting, Setting::Property(..) | Setting::Other { .. })
        && setting.when_effective().needs_restart()
}

/// Returns true if a resource stops depending on an online resource that is one alternative of an OR
/// dependency. Windows refuses that while the resource runs (`wsfc:W-DEP-10`).
fn loses_running_alternative_dependency(differences: &Differences, name: &str, to: &Value) -> bool {
    differences.current.description().dependencies(name).iter().filter(|any| any.len() > 1).flatten().any(
        |one| {
            is_online(&differences.current, one)
                && !(contains_name(&to.names(), one) && differences.exists_in_both(Kind::Resource, one))
                && !can_stop_before_dependent(differences, name, one)
        },
    )
}

/// Returns true if the resource `provider` goes offline permanently, while another alternative of the same OR
/// dependency keeps `dependent` online.
fn can_stop_before_dependent(differences: &Differences, dependent: &str, provider: &str) -> bool {
    let stays_online = |other: &String| {
        differences.exists_in_both(Kind::Resource, other)
            && is_online(&differences.current, other)
            && is_online(&differences.desired, other)
            && contains_name(&direct_dependencies(&differences.desired, dependent), other)
    };
    !is_online(&differences.desired, provider)
        && differences
            .current
            .description()
            .dependencies(dependent)
            .iter()
            .all(|any| !contains_name(any, provider) || any.iter().any(stays_online))
}

/// Returns the online resources that must stop, temporarily or permanently, including their dependents.
pub(super) fn resources_to_stop(differences: &Differences, disks: &DiskChanges) -> Vec<String> {
    let mut queue = resources_unique_to_cluster(differences, &differences.current);
    queue.extend(machines::resources_to_restart(differences));
    queue.extend(disks.resources_to_stop().cloned());
    queue.extend(instances_needing_restart(differences));
    for (setting, to) in &differences.changes {
        match setting {
            Setting::State(name) if *to == Value::OFFLINE => queue.push(name.clone()),
            Setting::Property(name, _) | Setting::Other { name, .. } if needs_restart(setting) => {
                queue.push(name.clone());
            }
            Setting::Dependencies(name) if loses_running_alternative_dependency(differences, name, to) => {
                queue.push(name.clone());
            }
            _ => {}
        }
    }
    let mut stopped = Vec::new();
    loop {
        if queue.is_empty() {
            queue = dependents_without_provider(differences, &stopped);
        }
        let Some(name) = queue.pop() else { return stopped };
        if !is_online(&differences.current, &name) || contains_name(&stopped, &name) {
            continue;
        }
        stopped.push(name.clone());
        let has_no_other = |any: &Vec<String>| {
            contains_name(any, &name)
                && any.iter().all(|one| contains_name(&stopped, one) || !is_online(&differences.current, one))
        };
        queue.extend(direct_dependents(&differences.current, &name).into_iter().filter(|one| {
            (contains_name(&direct_dependencies(&differences.desired, one), &name)
                || can_stop_before_dependent(differences, one, &name))
                && differences.current.description().dependencies(one).iter().any(has_no_other)
        }));
    }
}

/// Returns the providers that a resource needs in the desired estate, and that stop during the plan.
fn stopped_providers(differences: &Differences, name: &str, stopped: &[String]) -> Vec<String> {
    let mut parts = differences.desired.description().dependencies(name);
    parts.retain(|any| any.iter().all(|provider| contains_name(stopped, provider)));
    parts.concat()
}

/// Returns the resources that leave one stopped provider for another, and so cannot stay online.
fn dependents_without_provider(differences: &Differences, stopped: &[String]) -> Vec<String> {
    let dependents = stopped.iter().flat_map(|name| direct_dependents(&differences.current, name));
    let running =
        dependents.filter(|name| is_online(&differences.current, name) && !contains_name(stopped, name));
    running.filter(|name| !stopped_providers(differences, name, stopped).is_empty()).collect()
}

pub(super) fn resource_stop_tasks(differences: &Differences, stopped: &[String]) -> Vec<Task> {
    stopped
        .iter()
        .map(|name| {
            let (stopping, running): (Vec<_>, Vec<_>) = direct_dependents(&differences.current, name)
                .into_iter()
                .partition(|one| contains_name(stopped, one));
            let detaching: Vec<_> = running
                .into_iter()
                .filter(|one| {
                    !contains_name(&direct_dependencies(&differences.desired, one), name)
                        && !can_stop_before_dependent(differences, one, name)
                })
                .collect();
            let task = Task::new(format!("Take {name} offline"))
                .with_write(Setting::State(name.clone()), Value::OFFLINE)
                .requires_each(ResourceStopped, &stopping)
                .requires(ResourceReadyToStop, name)
                .requires(FilesMoved, name)
                .requires_each(DependenciesRemoved, &detaching)
                .provides(ResourceStopped, name);
            if witness_kind(&differences.current, name).is_some() {
                task.requires(WitnessSet, "")
            } else if differences.current.availability_group(name).is_some() {
                // A planned failover, and the checks before it, need a primary.
                task.requires(RoleOnFinalNode, differences.current.description().role_of(name))
            } else {
                task
            }
        })
        .collect()
}

pub(super) fn resource_start_tasks(differences: &Differences, stopped: &[String]) -> Vec<Task> {
    let mut tasks = Vec::new();
    for name in differences
        .desired
        .description()
        .names(Kind::Resource)
        .iter()
        .filter(|name| is_online(&differences.desired, name))
    {
        let state = Setting::State(name.clone());
        if !contains_name(stopped, name) && differences.desired_value(&state).is_none()
            || matches!(witness_kind(&differences.desired, name), Some(Witness::Share(_) | Witness::Cloud))
                && !contains_name(stopped, name)
                && differences.desired_value(&Setting::Witness).is_some()
        {
            continue;
        }
        let task = Task::new(format!("Bring {name} online"))
            .with_write(state, Value::ONLINE)
            .requires(ResourceCreated, name)
            .requires(ResourceStopped, name)
            .requires(ResourceConfigured, name)
            .requires_each(ResourceStarted, &direct_dependencies(&differences.desired, name))
            .provides(ResourceStarted, name);
        // A stopped resource starts only after its role has moved, to avoid a second outage.
        tasks.push(if contains_name(stopped, name) {
            task.requires(RoleOnFinalNode, differences.desired.description().role_of(name))
        } else {
            task
        });
    }
    tasks
}

/// Builds the tasks that create resources. Policies are set in the same step, because by default a failing
/// resource fails over its whole role.
pub(super) fn resource_creation_tasks(differences: &Differences, disks: &DiskChanges) -> Vec<Task> {
    resources_unique_to_cluster(differences, &differences.desired)
        .iter()
        .map(|name| {
            let role = if witness_kind(&differences.desired, name).is_some() {
                AVAILABLE_STORAGE
            } else {
                differences.desired.description().role_of(name)
            };
            let resource = Value::Resource {
                kind: differences.desired.description().type_of(name).to_owned(),
                role: role.to_owned(),
            };
            let providers = direct_dependencies(&differences.desired, name);
            let limited_later = !possible_owner_tasks(differences, name).is_empty();
            let is_set_at_once = |setting: &Setting| {
                is_plain_stored_setting(setting)
                    && !(limited_later && matches!(setting, Setting::PossibleOwners(_)))
            };
            Task::new(format!("Create the resource {name} in the role {role}, offline"))
                .with_write(Setting::Resource(name.clone()), resource)
                // The new disk has no letter yet, because the old disk still holds it.
                .with_implied_settings(Vec::from_iter(
                    disks.changes_drive_letter(name).then(|| (volumes_setting(name), Value::None)),
                ))
                .with_writes(
                    differences.changes_of_object(Kind::Resource, name, &is_set_at_once),
                    Lifecycle::Created,
                )
                .requires(RoleCreated, role)
                .requires(ResourceRemoved, name)
                .requires(ServicesInstalled, "")
                .requires(NodesAdded, "")
                .requires_each(ResourceCreated, &providers)
                .requires_each(ResourceInFinalRole, &providers)
                .provides(ResourceCreated, name)
        })
        .collect()
}

pub(super) fn resource_removal_tasks(differences: &Differences) -> Vec<Task> {
    resources_unique_to_cluster(differences, &differences.current)
        .iter()
        .map(|name| {
            let (old, providers) =
                (differences.current.description(), direct_dependencies(&differences.current, name));
            let is_in_the_way = providers.iter().any(|provider| {
                differences.exists_in_both(Kind::Resource, provider)
                    && !same_name(old.role_of(provider), differences.desired.description().role_of(provider))
            });
            let task = Task::new(format!("Remove the resource {name}"))
                .with_writes(differences.settings_lost_on_removal(Kind::Resource, name), Lifecycle::Removed)
                .with_write(Setting::Resource(name.clone()), Value::None)
                .requires(ResourceStopped, name)
                .requires(ResourceUnreferenced, name)
                .requires(CheckpointRemoved, name)
                .requires(FilesMoved, name)
                .provides(ResourceRemoved, name)
                .provides_each(ResourceUnreferenced, &providers)
                .provides(RoleEmptied, old.role_of(name))
                .provides(NodesReadyForDrainOrEviction, "");
            if is_in_the_way { task.provides(CrossRoleDependenciesRemoved, old.role_of(name)) } else { task }
        })
        .collect()
}

pub(super) fn resource_setting_tasks(differences: &Differences, stopped: &[String]) -> Vec<Task> {
    let mut tasks: Vec<Task> = resources_unique_to_cluster(differences, &differences.desired)
        .iter()
        .flat_map(|name| possible_owner_tasks(differences, name))
        .collect();
    for name in differences
        .desired
        .description()
        .names(Kind::Resource)
        .iter()
        .filter(|name| differences.exists_in_both(Kind::Resource, name))
    {
        let task = |filter: &dyn Fn(&Setting) -> bool| {
            setting_task(name, differences.changes_of_object(Kind::Resource, name, filter))
        };
        tasks.push(task(&|setting| matches!(setting, Setting::Property(..)) && !needs_restart(setting)));
        tasks.extend(
            tasks_effective_on_restart(differences, name)
                .into_iter()
                .map(|task| task.requires(ResourceStopped, name).provides(ResourceConfigured, name)),
        );
        tasks.extend(possible_owner_tasks(differences, name));
        tasks.extend(dependency_tasks(differences, name, stopped));
    }
    tasks
}

/// Builds the tasks for the settings that take effect only at the resource's next start.
fn tasks_effective_on_restart(differences: &Differences, name: &str) -> Vec<Task> {
    let (mut properties, by_person): (Vec<_>, Vec<_>) = differences
        .changes_of_object(Kind::Resource, name, &needs_restart)
        .into_iter()
        .partition(|(setting, _)| matches!(setting, Setting::Property(..)));
    let mut tasks = Vec::from_iter(subnet_change_task(differences, name, &mut properties));
    tasks.push(setting_task(name, properties));
    for (setting, to) in by_person {
        tasks.push(match setting.key() {
            Some(Key::SqlServiceAccount) => {
                let on_nodes = service_account_settings(differences, name)
                    .into_iter()
                    .map(|account| (account, to.clone()))
                    .collect();
                Task::new(format!("Let {name} log on as {to}"))
                    .with_write(setting, to)
                    .with_implied_settings(on_nodes)
            }
            _ => super::manual_task(differences, &setting, &to),
        });
    }
    tasks
}

/// If the subnet changes, moves address, network and mask from `properties` into one task. Windows accepts
/// them only together.
fn subnet_change_task(
    differences: &Differences,
    name: &str,
    properties: &mut Vec<(Setting, Value)>,
) -> Option<Task> {
    let address = property_setting(name, Key::Address);
    let to = differences.desired_value(&address)?.clone();
    let companions = subnet_changes(&differences.current, &differences.desired, name);
    if companions.is_empty() {
        return None;
    }
    properties
        .retain(|(setting, _)| !matches!(setting.key(), Some(Key::Address | Key::Network | Key::SubnetMask)));
    // A key that neither estate states is not written, so that its value is still derived.
    let stated = [Key::Network, Key::SubnetMask].into_iter().filter_map(|key| {
        let setting = property_setting(name, key);
        let value =
            companions.iter().find(|(one, _)| *one == key).map(|(_, value)| Value::Text(value.clone()));
        let is_stated = [&differences.current, &differences.desired]
            .iter()
            .any(|cluster| cluster.read(&setting) != Value::None);
        is_stated.then(|| (setting, value.unwrap_or(Value::None)))
    });
    let network =
        differences.desired.network_of_address(name).map_or_default(|network| format!(" in {network}"));
    Some(
        Task::new(format!("Give {name} the address {to}{network}"))
            .with_write(address, to)
            .with_implied_settings(stated.collect()),
    )
}

/// Returns an instance's service account setting on each node that lists the service. SQL Server
/// Configuration Manager changes them all at once.
fn service_account_settings(differences: &Differences, instance: &str) -> Vec<Setting> {
    let Some(service) =
        sql_instance_name(&differences.current, instance).map(|one| engine_service_name(&one))
    else {
        return Vec::new();
    };
    let nodes = differences
        .current
        .description()
        .names(Kind::Node)
        .into_iter()
        .filter(|node| differences.exists_in_both(Kind::Node, node));
    nodes
        .map(|node| Setting::ServiceAccount { node, service: service.clone() })
        .filter(|account| differences.current.read(account) != Value::None)
        .collect()
}

/// Builds the tasks that set a resource's possible owners. It must be allowed on every node that its role
/// visits, so the list may first grow and then shrink.
fn possible_owner_tasks(differences: &Differences, name: &str) -> Vec<Task> {
    let (setting, visited) =
        (Setting::PossibleOwners(name.to_owned()), owner_nodes_during_plan(differences, name));
    let (mut widened, wanted) =
        (differences.current.read(&setting).names(), differences.desired_value(&setting).map(Value::names));
    let task = |nodes| {
        setting_task(name, vec![(setting.clone(), Value::Set(nodes))])
            .requires(NodesAdded, "")
            .provides(NodesReadyForDrainOrEviction, "")
    };
    if let Some(wanted) =
        wanted.clone().filter(|wanted| visited.iter().all(|node| contains_name(wanted, node)))
    {
        return differences
            .exists_in_both(Kind::Resource, name)
            .then(|| task(wanted).provides(PossibleOwnersExtended, ""))
            .into_iter()
            .collect();
    }
    let is_limited = differences.exists_in_both(Kind::Resource, name)
        && differences.current.description().has_explicit_value(name, Key::PossibleOwners);
    let lacking: Vec<String> =
        visited.into_iter().filter(|node| is_limited && !contains_name(&widened, node)).collect();
    let last = wanted.or((!lacking.is_empty()).then(|| widened.clone()));
    let last = last.map(|nodes| {
        task(nodes)
            .requires(ResourceCreated, name)
            .requires(PossibleOwnersExtended, "")
            .requires(ResourceInFinalRole, name)
            .requires(RoleOnFinalNode, differences.desired.description().role_of(name))
    });
    let first = (!lacking.is_empty()).then(|| {
        widened.extend(lacking);
        task(widened).provides(PossibleOwnersExtended, "")
    });
    first.into_iter().chain(last).collect()
}

fn dependency_tasks(differences: &Differences, name: &str, stopped: &[String]) -> Vec<Task> {
    let (old, new, setting) = (
        differences.current.description(),
        differences.desired.description(),
        Setting::Dependencies(name.to_owned()),
    );
    let task = |parts| {
        let mut instances = instances_needing_restart(differences);
        instances.retain(|instance| {
            transitive_dependencies(&differences.current, instance).any(|one| same_name(&one.name, name))
        });
        setting_task(name, vec![(setting.clone(), Value::Dependencies(parts))])
            .requires_each(ResourceStopped, &instances)
            .provides_each(ResourceConfigured, &instances)
            .requires(ResourceStopped, name)
            .requires(ResourceReadyToStop, name)
            .provides(ResourceConfigured, name)
    };
    // Normally one command replaces the expression. Old dependencies are removed first if a resource changes
    // its role, which would drag them along, or is re-created.
    let is_rearranged = differences.changes.iter().any(|(one, _)| {
        matches!(
            one,
            Setting::Resource(name)
                if old.has(Kind::Resource, name) && new.has(Kind::Resource, name)
        )
    });
    let wanted = direct_dependencies(&differences.desired, name);
    let must_be_removed = |provider: &String| {
        is_rearranged
            && !(differences.exists_in_both(Kind::Resource, provider) && contains_name(&wanted, provider))
    };
    let (removed, staying): (Vec<_>, Vec<_>) =
        direct_dependencies(&differences.current, name).into_iter().partition(must_be_removed);
    let mut tasks = Vec::new();
    if !removed.is_empty() {
        let mut kept = old.dependencies(name);
        kept.iter_mut().for_each(|any| any.retain(|provider| !contains_name(&removed, provider)));
        kept.retain(|any| !any.is_empty());
        tasks.push(
            task(kept)
                .provides(DependenciesRemoved, name)
                .provides(CrossRoleDependenciesRemoved, old.role_of(name))
                .provides_each(ResourceUnreferenced, &removed),
        );
    }
    if !removed.is_empty() || differences.desired_value(&setting).is_some() {
        // A resource that stays online would go down with a new provider that has yet to restart.
        let mut restarted = stopped_providers(differences, name, stopped);
        restarted.retain(|_| is_online(&differences.current, name) && !contains_name(stopped, name));
        let last = task(new.dependencies(name))
            .requires_each(ResourceStarted, &restarted)
            .requires(CrossRoleDependenciesRemoved, old.role_of(name))
            .requires(ResourceInFinalRole, name)
            .requires_each(ResourceCreated, &wanted)
            .requires_each(ResourceInFinalRole, &wanted);
        tasks.push(if is_rearranged {
            last
        } else {
            last.provides(DependenciesRemoved, name).provides_each(ResourceUnreferenced, &staying)
        });
    }
    tasks
}

pub(super) fn checkpoint_tasks(differences: &Differences, stopped: &[String]) -> Vec<Task> {
    let setting =
        |name: &str, key: &str| Setting::Checkpoint { resource: name.to_owned(), key: key.to_owned() };
    let add = |name: &str, key: &str| {
        Task::new(format!("Add a registry checkpoint to {name}"))
            .with_write(setting(name, key), Value::PRESENT)
            .requires(ResourceCreated, name)
            .requires(CheckpointRemoved, name)
            .provides(ResourceConfigured, name)
    };
    let mut tasks = Vec::new();
    for (name, key, _) in differences.current.description().checkpoints() {
        let is_removed = differences.desired_value(&setting(name, key)) == Some(&Value::None)
            || contains_name(&resources_unique_to_cluster(differences, &differences.current), name);
        // A checkpoint does not track edits while its resource is offline, so it must be removed and added
        // again.
        let is_renewed = (contains_name(stopped, name) || !is_online(&differences.current, name))
            && differences.changes.iter().any(|(one, _)| {
                matches!(
                    one,
                    Setting::RegistryValue { key: edited, node, .. }
                        if is_at_or_below(edited, key)
                            && machines::node_owns_resource(&differences.current, node, name)
                )
            });
        if is_removed
            || is_renewed
            || differences.current.must_renew_checkpoint(&differences.desired, name, key)
        {
            tasks.push(
                Task::new(format!("Remove the registry checkpoint of {name}"))
                    .with_write(setting(name, key), Value::None)
                    .requires(ResourceStopped, name)
                    .provides(CheckpointRemoved, name),
            );
            tasks.extend((!is_removed).then(|| add(name, key)));
        }
    }
    for (one, to) in &differences.changes {
        if let (Setting::Checkpoint { resource, key }, true) = (one, *to == Value::PRESENT) {
            tasks.push(add(resource, key));
        }
    }
    tasks
}
