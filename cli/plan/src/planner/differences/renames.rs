//! Detects renamed roles, resources and networks. They are renamed first, and the rest is planned under the
//! new names.
//!
//! A rename is detected only if the match is unique. Disks are never matched, because a replacement disk has
//! the same drive letter as the old one.

use std::collections::BTreeSet;

use callboard_sim::model::resource::ResourceKind;
use callboard_validator::change::{
    AVAILABLE_STORAGE, Key, Kind, LiveCluster, Refusal, Setting, Value, Witness,
};
use callboard_validator::survey::DEFAULT_NETWORK_NAME;
use callboard_validator::words::names::{folded, same_name};

use crate::planner::addresses::{non_empty_text, property_setting};
use crate::planner::step::{Lifecycle, PlanStep, SettingChange};

/// Maximum number of object names that only one estate has. If both estates have more, they have little in
/// common and no renames are detected.
const MAX_RENAME_CANDIDATES: usize = 200;

type RenameMatcher = fn(&LiveCluster, &str, &LiveCluster, &str) -> bool;

/// Returns the steps for the `stated` pairs of old and new name, and then those for the detected ones.
pub(super) fn rename_steps(
    start: &LiveCluster,
    desired: &LiveCluster,
    stated: &[[String; 2]],
) -> Result<Vec<PlanStep>, Refusal> {
    let mut steps: Vec<PlanStep> = Vec::new();
    for [old, new] in stated {
        let current = steps.last().map_or(start, PlanStep::cluster_after);
        let has = |names: Vec<String>, name| names.iter().any(|candidate| same_name(candidate, name));
        let is_match = |kind: &Kind| {
            has(names_only_in_first(current, desired, *kind), old)
                && has(names_only_in_first(desired, current, *kind), new)
        };
        let kind =
            [Kind::Resource, Kind::Role, Kind::Network].into_iter().find(is_match).ok_or_else(|| {
                Refusal(format!(
                    "{old} cannot be renamed to {new}: only the current estate must have the first name, and \
                 only the desired estate the second"
                ))
            })?;
        steps.push(rename_step(current, kind, old, new)?);
    }
    // Matched resources identify the roles, and matched roles then identify more resources.
    let phases: [(Kind, RenameMatcher); 4] = [
        (Kind::Resource, is_same_resource),
        (Kind::Role, is_same_role),
        (Kind::Resource, is_same_resource),
        (Kind::Network, is_same_network),
    ];
    for (kind, is_match) in phases {
        for (old, new) in
            unambiguous_renames(steps.last().map_or(start, PlanStep::cluster_after), desired, kind, is_match)
        {
            steps.push(rename_step(steps.last().map_or(start, PlanStep::cluster_after), kind, &old, &new)?);
        }
    }
    let current = steps.last().map_or(start, PlanStep::cluster_after);
    if let Some(name) = contested_witness_name(current, desired) {
        steps.push(rename_step(current, Kind::Resource, &name, &format!("{name} (old)"))?);
    }
    Ok(steps)
}

/// Returns the name that the old and the new witness share, if both must exist for a while. A disk is added
/// before it becomes the witness, and removed afterwards.
fn contested_witness_name(current: &LiveCluster, desired: &LiveCluster) -> Option<String> {
    let is_disk = |kind: &Witness| matches!(kind, Witness::Disk | Witness::DiskOnly);
    match [current, desired].map(|one| one.read(&Setting::Witness)) {
        [Value::Witness(old_kind, old), Value::Witness(new_kind, new)] => {
            (same_name(&old, &new) && is_disk(&old_kind) != is_disk(&new_kind)).then_some(old)
        }
        _ => None,
    }
}

pub(super) fn rename_step(
    cluster: &LiveCluster,
    kind: Kind,
    old: &str,
    new: &str,
) -> Result<PlanStep, Refusal> {
    let setting = Setting::ObjectName { kind, old: old.to_owned(), new: new.to_owned() };
    let change =
        SettingChange::simulate(cluster, &setting, &Value::Text(new.to_owned()), Lifecycle::Kept, &[])?;
    let title = format!("Rename the {} {old} to {new}", kind.display_name());
    Ok(PlanStep { title, changes: vec![change], is_simulated: true, point_of_no_return: None })
}

fn names_only_in_first(one: &LiveCluster, other: &LiveCluster, kind: Kind) -> Vec<String> {
    let mut names = one.description().names(kind);
    names.retain(|name| !other.description().has(kind, name));
    names
}

fn unambiguous_renames(
    current: &LiveCluster,
    desired: &LiveCluster,
    kind: Kind,
    is_match: RenameMatcher,
) -> Vec<(String, String)> {
    let (removed, new) =
        (names_only_in_first(current, desired, kind), names_only_in_first(desired, current, kind));
    if removed.len().min(new.len()) > MAX_RENAME_CANDIDATES {
        return Vec::new();
    }
    let all = removed.iter().flat_map(|old| new.iter().map(move |new| (old, new)));
    let candidates: Vec<_> = all.filter(|(old, new)| is_match(current, old, desired, new)).collect();
    let is_unique = |(old, new): &&(&String, &String)| {
        candidates.iter().filter(|(one, other)| one == old || other == new).count() == 1
    };
    candidates.iter().filter(is_unique).map(|(old, new)| ((*old).clone(), (*new).clone())).collect()
}

/// Returns the address, DNS name, service name, command line or instance name that identifies a resource.
fn resource_identifier(cluster: &LiveCluster, name: &str) -> Option<String> {
    let instance =
        Setting::Other { kind: Kind::Resource, name: name.to_owned(), key: Key::InstanceName.name() };
    let properties = [Key::Address, Key::DnsName, Key::ServiceName, Key::CommandLine]
        .map(|key| property_setting(name, key));
    properties
        .iter()
        .chain([&instance])
        .find_map(|setting| non_empty_text(cluster.read(setting)))
        .map(|value| folded(&value))
}

fn is_same_resource(current: &LiveCluster, old: &str, desired: &LiveCluster, new: &str) -> bool {
    let (before, after) = (current.description(), desired.description());
    let is_simple_setting = |cluster: &LiveCluster, name: &str| {
        let estate = cluster.estate();
        let is_witness = |id| estate.cluster.witness.is_some_and(|witness| witness.resource == id);
        cluster.resource(name).is_ok_and(|id| !estate.resources[id].is_disk() && !is_witness(id))
    };
    if !same_name(before.type_of(old), after.type_of(new))
        || !is_simple_setting(current, old)
        || !is_simple_setting(desired, new)
    {
        return false;
    }
    let (old_role, new_role) = (before.role_of(old), after.role_of(new));
    let may_be_renamed = !after.has(Kind::Role, old_role) && !before.has(Kind::Role, new_role);
    match (resource_identifier(current, old), resource_identifier(desired, new)) {
        (one, other) if one != other => false,
        (one, _) => same_name(old_role, new_role) || may_be_renamed && one.is_some(),
    }
}

/// Returns true if both roles contain the same resources, counting only those that exist in both estates.
fn is_same_role(current: &LiveCluster, old: &str, desired: &LiveCluster, new: &str) -> bool {
    let shared = |cluster: &LiveCluster, role: &str, other: &LiveCluster| {
        let estate = cluster.estate();
        let role = &estate.groups[cluster.role(role).ok()?];
        let names = role.resources.iter().map(|id| &estate.resources[*id].name);
        let mut names: Vec<String> =
            names.filter(|name| other.resource(name).is_ok()).map(|name| folded(name)).collect();
        names.sort();
        (!role.core && !same_name(&role.name, AVAILABLE_STORAGE) && !names.is_empty()).then_some(names)
    };
    shared(current, old, desired).is_some_and(|names| Some(names) == shared(desired, new, current))
}

/// Matches two networks by subnet. If a subnet is not stated, matches them by their nodes and IP addresses.
fn is_same_network(current: &LiveCluster, old: &str, desired: &LiveCluster, new: &str) -> bool {
    let subnet = |cluster: &LiveCluster, name: &str| {
        non_empty_text(cluster.read(&Setting::Other {
            kind: Kind::Network,
            name: name.to_owned(),
            key: Key::NetworkAddress.name(),
        }))
    };
    let members = |cluster: &LiveCluster, name: &str| {
        let estate = cluster.estate();
        let nodes = cluster.nodes_of_network(name).into_iter().map(|node| folded(&node));
        let addresses = estate
            .resources
            .iter()
            .filter(|resource| matches!(resource.kind, ResourceKind::IpAddress { .. }))
            .filter(|resource| {
                cluster.network_of_address(&resource.name).is_some_and(|network| same_name(&network, name))
            })
            .filter_map(|resource| resource_identifier(cluster, &resource.name));
        nodes.chain(addresses).collect::<BTreeSet<String>>()
    };
    match (subnet(current, old), subnet(desired, new)) {
        (Some(one), Some(other)) => same_name(&one, &other),
        // This is the implicit network of an estate that lists none, not a rename.
        (_, None) if new == DEFAULT_NETWORK_NAME => false,
        _ => members(current, old) == members(desired, new),
    }
}
