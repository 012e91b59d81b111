//! Resources that change their role. Both roles must be on one node for that (`wsfc:W-GRP-06`), so one may have to visit the other.

use callboard_validator::change::{AVAILABLE_STORAGE, Kind, Setting, Value};
use callboard_validator::words::names::same_name;

use super::Milestone::*;
use super::disks::DiskWork;
use super::resources::witness_kind;
use super::{Task, in_sequence};
use crate::plan::planner::differences::Differences;

struct Regrouping<'a> {
    resource: &'a str,
    from: &'a str,
    to: &'a str,
    visit: Option<Visit<'a>>,
}

#[derive(Clone, Copy)]
struct Visit<'a> {
    guest: &'a str,
    host: &'a str,
    node: &'a str,
}

/// In the order in which they happen.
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
        if !all.stays(Kind::Resource, resource) || witness_kind(&all.desired, resource).is_some() {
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
            .map(|node| Visit { guest, host, node });
        found.push(Regrouping { resource, from, to, visit });
    }
    found
}

/// The nodes on which a role meets others.
pub(super) fn visits<'a>(all: &'a Differences<'_>, role: &str) -> Vec<&'a str> {
    regroupings(all)
        .iter()
        .filter_map(|one| one.visit)
        .filter(|visit| same_name(visit.guest, role))
        .map(|visit| visit.node)
        .collect()
}

/// Each node that the roles of a resource are on at some time; none if it stays where it is.
pub(super) fn nodes_on_the_way(all: &Differences<'_>, resource: &str) -> Vec<String> {
    let roles = [all.current, &all.desired].map(|cluster| cluster.description().role_of(resource));
    let mut nodes: Vec<String> = roles
        .iter()
        .filter(|role| !same_name(role, AVAILABLE_STORAGE))
        .flat_map(|role| visits(all, role).into_iter().chain(all.current.owner(role)))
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
    // A disk leaves only after the one that gets its files has come.
    regroupings.sort_by_key(|one| disks.moves_files_of(one.resource));
    for Regrouping { resource, from, to, visit } in regroupings {
        let (setting, wanted) = (
            Setting::Resource(resource.to_owned()),
            all.desired.read(&Setting::Resource(resource.to_owned())),
        );
        // It may have come along with another.
        let ready = |title| {
            Task { unless: Some((setting.clone(), wanted.clone())), ..Task::new(title) }
                .after(RoleCreated, to)
                .after(Stopped, resource)
                .after(FilesMoved, resource)
                .after(Detached, from)
                .after(WitnessSet, "")
                .after(OwnersWidened, "")
        };
        if let Some(Visit { guest, host, node }) = visit {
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
                .gives(Regrouped, resource)
                .gives(Configured, resource)
                .gives(RoleEmptied, from)
                .gives(RoleRegrouped, from)
                .gives(RoleRegrouped, to),
        );
    }
    in_sequence("regrouping", tasks)
}
