//! Plan tasks that move resources to another role. Both roles must be on the same node for that
//! (`wsfc:W-GRP-06`), so one may have to move there temporarily.

use callboard_validator::change::{AVAILABLE_STORAGE, Kind, Setting, Value};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::disks::DiskWork;
use super::resources::witness_kind;
use super::{Task, in_sequence};
use crate::plan::planner::differences::Differences;

/// The move of a resource from one role to another.
struct Regrouping<'a> {
    resource: &'a str,
    from: &'a str,
    to: &'a str,
    visit: Option<TemporaryMove<'a>>,
}

/// The move of the `guest` role to the node of the `host` role, so that they can exchange a resource.
#[derive(Clone, Copy)]
struct TemporaryMove<'a> {
    guest: &'a str,
    host: &'a str,
    node: &'a str,
}

/// Returns the resources that change their role, in the order of their moves.
fn regroupings<'a>(all: &'a Differences<'_>) -> Vec<Regrouping<'a>> {
    let estate = all.current.estate();
    let weight = |role: &str| {
        all.current
            .role(role)
            .ok()
            .map(|id| &estate.groups[id].resources)
            .map(|own| (own.iter().any(|one| estate.resources[*one].is_database()), own.len()))
    };
    let mut found: Vec<Regrouping<'_>> = Vec::new();
    for wanted in &all.wanted {
        let (Setting::Resource(resource), Value::Resource { role: to, .. }) = wanted else { continue };
        // Set-ClusterQuorum takes its disk from Available Storage, and puts it back there.
        if !all.is_in_both(Kind::Resource, resource) || witness_kind(&all.desired, resource).is_some() {
            continue;
        }
        let from = witness_kind(all.current, resource)
            .map_or(all.current.description().role_of(resource), |_| AVAILABLE_STORAGE);
        let mut roles = [to.as_str(), from];
        roles.sort_by_key(|role| (weight(role), role.to_lowercase()));
        let [guest, host] = roles;
        let node = found
            .iter()
            .filter_map(|one| one.visit)
            .rfind(|earlier| same_name(earlier.guest, host))
            .map(|earlier| earlier.node)
            .or(all.current.owner(host));
        let visit = node
            .filter(|_| !roles.iter().any(|role| same_name(role, AVAILABLE_STORAGE)))
            .map(|node| TemporaryMove { guest, host, node });
        found.push(Regrouping { resource, from, to, visit });
    }
    found
}

/// Returns the nodes that a role temporarily moves to, in order to exchange resources with another role.
pub(super) fn temporary_nodes<'a>(all: &'a Differences<'_>, role: &str) -> Vec<&'a str> {
    regroupings(all)
        .iter()
        .filter_map(|one| one.visit)
        .filter(|visit| same_name(visit.guest, role))
        .map(|visit| visit.node)
        .collect()
}

/// Returns every node that a resource's old or new role is on during the plan. Empty if there is only one.
pub(super) fn visited_nodes(all: &Differences<'_>, resource: &str) -> Vec<String> {
    let roles = [all.current, &all.desired].map(|cluster| cluster.description().role_of(resource));
    let mut nodes: Vec<String> = roles
        .iter()
        .filter(|role| !same_name(role, AVAILABLE_STORAGE))
        .flat_map(|role| temporary_nodes(all, role).into_iter().chain(all.current.owner(role)))
        .map(str::to_owned)
        .collect();
    nodes.extend(all.target(&Setting::Owner(roles[1].to_owned())).map(Value::to_string));
    nodes.sort();
    nodes.dedup_by(|one, other| same_name(one, other));
    if nodes.len() > 1 { nodes } else { Vec::new() }
}

pub(super) fn tasks(all: &Differences<'_>, disks: &DiskWork) -> Vec<Task> {
    let mut tasks = Vec::new();
    let mut regroupings = regroupings(all);
    // An old disk leaves the role only after the disk that gets its files has arrived.
    regroupings.sort_by_key(|one| disks.moves_files_of(one.resource));
    for Regrouping { resource, from, to, visit } in regroupings {
        let (setting, wanted) = (
            Setting::Resource(resource.to_owned()),
            all.desired.read(&Setting::Resource(resource.to_owned())),
        );
        // The resource may already have moved along with one of its dependencies.
        let ready = |title| {
            Task { unless: Some((setting.clone(), wanted.clone())), ..Task::new(title) }
                .after(RoleCreated, to)
                .after(Stopped, resource)
                .after(FilesMoved, resource)
                .after(Detached, from)
                .after(WitnessSet, "")
                .after(OwnersWidened, "")
        };
        if let Some(TemporaryMove { guest, host, node }) = visit {
            tasks.push(
                ready(format!("Move the role {host} to {node}"))
                    .set(Setting::Owner(host.to_owned()), Value::Text(node.to_owned())),
            );
            tasks.push(
                ready(format!("Move the role {guest} to {node}, where {host} is"))
                    .set(Setting::Owner(guest.to_owned()), Value::Text(node.to_owned())),
            );
        }
        tasks.push(
            ready(format!("Move {resource} into the role {to}"))
                .set(setting.clone(), wanted.clone())
                .provides(Regrouped, resource)
                .provides(Configured, resource)
                .provides(RoleEmptied, from)
                .provides(RoleRegrouped, from)
                .provides(RoleRegrouped, to),
        );
    }
    in_sequence("regrouping", tasks)
}
