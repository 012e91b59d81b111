//! Tasks for resources.

use std::collections::BTreeMap;

use callboard_sim::model::registry::is_at_or_below;
use callboard_validator::change::{AVAILABLE_STORAGE, Kind, LiveCluster, Setting, Value, Witness};
use callboard_validator::words::names::{folded, same_name};

use super::Milestone::*;
use super::{Task, in_sequence, is_plain, machines, setting_task};
use crate::analysis::plan::differences::Differences;
use crate::analysis::plan::step::Tie;

fn has(names: &[String], name: &str) -> bool {
    names.iter().any(|one| same_name(one, name))
}

fn is_online(cluster: &LiveCluster, resource: &str) -> bool {
    cluster.read(&Setting::State(resource.to_owned())) == Value::ONLINE
}

fn providers(cluster: &LiveCluster, resource: &str) -> Vec<String> {
    cluster.description().dependencies(resource).concat()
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

fn witness_kind(cluster: &LiveCluster, resource: &str) -> Option<Witness> {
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
    matches!(setting, Setting::Property(_, property) if property.needs_restart())
}

/// Whether a resource loses a dependency on an alternative that is online, which it can't while it runs (`wsfc:W-DEP-10`).
fn loses_alternative(all: &Differences<'_>, name: &str, to: &Value) -> bool {
    all.current
        .description()
        .dependencies(name)
        .iter()
        .filter(|any| any.len() > 1)
        .flatten()
        .any(|one| is_online(all.current, one) && !has(&to.names(), one))
}

/// What is online and has to stop, for good or for a while, with all that can't run without it.
pub(super) fn to_stop(all: &Differences<'_>) -> Vec<String> {
    let mut open = only_in(all, all.current);
    open.extend(machines::resources_to_restart(all));
    for (setting, to) in &all.wanted {
        match setting {
            Setting::State(name) if *to == Value::OFFLINE => open.push(name.clone()),
            Setting::Property(name, _) if needs_restart(setting) => open.push(name.clone()),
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
            has(&providers(&all.desired, one), &name)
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
            let letting_go: Vec<_> =
                running.into_iter().filter(|one| !has(&providers(&all.desired, one), name)).collect();
            let task = Task::new(format!("Take {name} offline"))
                .set(Setting::State(name.clone()), Value::OFFLINE)
                .after_all(Stopped, &stopping)
                .after_all(Configured, &letting_go)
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
pub(super) fn creations(all: &Differences<'_>) -> Vec<Task> {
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
            Task::new(format!("Create the resource {name} in the role {role}, offline"))
                .set(Setting::Resource(name.clone()), resource)
                .set_all(all.wanted_of(Kind::Resource, name, &is_plain), Tie::Creation)
                .after(RoleCreated, role)
                .after(Removed, name)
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
            Task::new(format!("Remove the resource {name}"))
                .set_all(all.lost_with(Kind::Resource, name), Tie::Removal)
                .set(Setting::Resource(name.clone()), Value::None)
                .after(Stopped, name)
                .after(Released, name)
                .after(CheckpointRemoved, name)
                .gives(Removed, name)
                .gives_all(Released, &providers(all.current, name))
                .gives(RoleEmptied, all.current.description().role_of(name))
        })
        .collect()
}

pub(super) fn settings(all: &Differences<'_>) -> Vec<Task> {
    let mut tasks = Vec::new();
    for name in
        all.desired.description().names(Kind::Resource).iter().filter(|name| all.stays(Kind::Resource, name))
    {
        let task =
            |fits: &dyn Fn(&Setting) -> bool| setting_task(name, all.wanted_of(Kind::Resource, name, fits));
        tasks.push(task(&|setting| matches!(setting, Setting::Property(..)) && !needs_restart(setting)));
        tasks.push(task(&needs_restart).after(Stopped, name).gives(Configured, name));
        tasks.extend(possible_owners(all, name));
        tasks.extend(dependencies(all, name));
    }
    tasks
}

fn possible_owners(all: &Differences<'_>, name: &str) -> Vec<Task> {
    let setting = Setting::PossibleOwners(name.to_owned());
    let Some(new) = all.target(&setting).map(Value::names) else { return Vec::new() };
    let task = |nodes| setting_task(name, vec![(setting.clone(), Value::Set(nodes))]).after(NodesAdded, "");
    let last = task(new.clone()).after(OwnersWidened, name).gives(NodesFree, "");
    let (mut both, role) = (all.current.read(&setting).names(), all.current.description().role_of(name));
    if all.current.owner(role).is_some_and(|owner| has(&new, owner)) {
        return vec![last];
    }
    // The role has to get from a node of the old list to one of the new.
    let added: Vec<String> = new.into_iter().filter(|node| !has(&both, node)).collect();
    both.extend(added);
    vec![task(both).gives(OwnersWidened, name), last.after(RolePlaced, role)]
}

fn dependencies(all: &Differences<'_>, name: &str) -> Vec<Task> {
    let (old, new, setting) =
        (all.current.description(), all.desired.description(), Setting::Dependencies(name.to_owned()));
    let task = |parts| {
        setting_task(name, vec![(setting.clone(), Value::Dependencies(parts))])
            .after(Stopped, name)
            .gives(Configured, name)
    };
    // A provider that ends in another role would be taken along, and one that is made anew can't stay in the expression.
    let must_part = |provider: &String| match all.stays(Kind::Resource, provider) {
        true => !same_name(new.role_of(provider), new.role_of(name)),
        false => new.has(Kind::Resource, provider) || !same_name(old.role_of(name), new.role_of(name)),
    };
    let (parting, staying): (Vec<_>, Vec<_>) = providers(all.current, name).into_iter().partition(must_part);
    let mut tasks = Vec::new();
    if !parting.is_empty() {
        let mut kept = old.dependencies(name);
        kept.iter_mut().for_each(|any| any.retain(|provider| !has(&parting, provider)));
        kept.retain(|any| !any.is_empty());
        tasks.push(task(kept).gives(Detached, old.role_of(name)).gives_all(Released, &parting));
    }
    if !parting.is_empty() || all.target(&setting).is_some() {
        let wanted = providers(&all.desired, name);
        tasks.push(
            task(new.dependencies(name))
                .after(Detached, old.role_of(name))
                .after(Regrouped, name)
                .after_all(Created, &wanted)
                .after_all(Regrouped, &wanted)
                .gives_all(Released, &staying),
        );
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

/// A resource that changes its role.
struct Regrouping<'a> {
    resource: &'a str,
    from: &'a str,
    to: &'a str,
}

impl<'a> Regrouping<'a> {
    fn all(all: &'a Differences<'_>) -> impl Iterator<Item = Regrouping<'a>> {
        all.wanted.iter().filter_map(|one| match one {
            (Setting::Resource(resource), Value::Resource { role, .. })
                if all.stays(Kind::Resource, resource) =>
            {
                // Set-ClusterQuorum takes its disk from Available Storage, and puts it back there.
                let from = witness_kind(all.current, resource)
                    .map_or(all.current.description().role_of(resource), |_| AVAILABLE_STORAGE);
                witness_kind(&all.desired, resource).is_none().then_some(Regrouping {
                    resource,
                    from,
                    to: role,
                })
            }
            _ => None,
        })
    }

    /// Both roles must be on one node (`wsfc:W-GRP-06`): the role that is easier to move, and the one that it goes to.
    fn meeting(&self, all: &Differences<'_>) -> Option<(&'a str, &'a str)> {
        let estate = all.current.estate();
        let weight = |role: &str| {
            all.current
                .role(role)
                .ok()
                .map(|id| &estate.groups[id].resources)
                .map(|own| (own.iter().any(|one| estate.resources[*one].is_database()), own.len()))
        };
        let pair =
            if weight(self.from) < weight(self.to) { (self.from, self.to) } else { (self.to, self.from) };
        (!same_name(self.from, AVAILABLE_STORAGE) && !same_name(self.to, AVAILABLE_STORAGE)).then_some(pair)
    }
}

/// Where a role first has to meet another.
pub(super) fn first_node_of<'a>(all: &'a Differences<'_>, role: &str) -> Option<&'a str> {
    let (_, host) =
        Regrouping::all(all).filter_map(|one| one.meeting(all)).find(|(guest, _)| same_name(guest, role))?;
    all.current.owner(host)
}

pub(super) fn regroupings(all: &Differences<'_>) -> Vec<Task> {
    let (mut tasks, mut moved) = (Vec::new(), BTreeMap::new());
    for one @ Regrouping { resource, from, to } in Regrouping::all(all) {
        let ready = |title| {
            Task::new(title)
                .after(RoleCreated, to)
                .after(Stopped, resource)
                .after(Detached, from)
                .after(WitnessSet, "")
        };
        if let Some((guest, host)) = one.meeting(all)
            && let Some(node) = moved.get(&folded(host)).copied().or(all.current.owner(host))
        {
            moved.insert(folded(guest), node);
            tasks.push(
                ready(format!("Move the role {guest} to {node}, where {host} is"))
                    .set(Setting::Owner(guest.to_owned()), Value::Text(node.to_owned())),
            );
        }
        let setting = Setting::Resource(resource.to_owned());
        tasks.push(
            ready(format!("Move {resource} into the role {to}"))
                .set(setting.clone(), all.desired.read(&setting))
                .gives(Regrouped, resource)
                .gives(Configured, resource)
                .gives(RoleEmptied, from)
                .gives(RoleRegrouped, from)
                .gives(RoleRegrouped, to),
        );
    }
    in_sequence(tasks)
}
