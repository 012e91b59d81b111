//! Compares a plan with an export of another kind. SQL Server's views show only a part of a cluster, and none of
//! the names of its networks, its witness and the resources of its listeners.

use callboard_sim::decisions::placement::possible_owners;
use callboard_sim::model::resource::{Resource, ResourceKind};
use callboard_validator::change::{Key, Kind, LiveCluster, Setting, Value};
use callboard_validator::words::names::{folded, same_name};

use super::addresses::non_empty_text;

pub(super) fn is_from_query(cluster: &LiveCluster) -> bool {
    cluster.description().has_only_availability_groups()
}

/// Whether `cluster` lacks an object of `other` that its source would not show.
pub(super) fn cannot_show(cluster: &LiveCluster, other: &LiveCluster, kind: Kind, name: &str) -> bool {
    if !is_from_query(cluster) || is_from_query(other) || cluster.description().has(kind, name) {
        return false;
    }
    let estate = other.estate();
    let is_shown = |id| {
        let is_part_of = |(group, one): (_, &Resource)| {
            one.is_availability_group() && (group == id || !estate.dependency_path(group, id).is_empty())
        };
        let resource: &Resource = &estate.resources[id];
        matches!(
            resource.kind,
            ResourceKind::AvailabilityGroup
                | ResourceKind::NetworkName { .. }
                | ResourceKind::IpAddress { .. }
        ) && estate.resources.pairs().any(is_part_of)
    };
    match kind {
        Kind::Network => true,
        Kind::Role => {
            other.role(name).is_ok_and(|role| !estate.groups[role].resources.iter().any(|one| is_shown(*one)))
        }
        Kind::Resource => other.resource(name).is_ok_and(|id| !is_shown(id)),
        Kind::Estate | Kind::Cluster | Kind::Quorum | Kind::Node => false,
    }
}

/// The query shows the nodes of a clustered instance, but not which of its resources limits them. Returns whether
/// it agrees with another source on the nodes for the role of a resource.
pub(super) fn agree_on_nodes_of_instance(both: [&LiveCluster; 2], resource: &str) -> bool {
    let [one, other] = both.map(|cluster| {
        let estate = cluster.estate();
        let role = estate.resources[cluster.resource(resource).ok()?].group;
        let nodes = possible_owners(estate, role).iter().map(|node| estate.cluster.nodes[node].name.clone());
        estate.availability_group_in_role(role).is_none().then(|| Value::Set(nodes.collect()))
    });
    is_from_query(both[0]) != is_from_query(both[1])
        && one.zip(other).is_some_and(|(one, other)| one.is_equivalent_to(&other))
}

/// Says what only the plan knows, if its export showed more than this one.
pub fn describe_unshown(export: &LiveCluster, planned: &LiveCluster) -> Option<&'static str> {
    (is_from_query(export) && !is_from_query(planned)).then_some(
        "the cluster's own settings, paused nodes and roles without an AG; the query does not show them",
    )
}

/// An object, by what all sources know of it.
struct Identity {
    kind: Kind,
    name: String,
    /// Its place in the cluster, such as the role and type of a resource.
    place: String,
    /// Its subnet, address or DNS name, if that is stated.
    value: Option<String>,
}

fn identities(cluster: &LiveCluster) -> Vec<Identity> {
    let estate = cluster.estate();
    let mut all = Vec::new();
    for network in estate.cluster.networks.iter() {
        all.push(Identity {
            kind: Kind::Network,
            name: network.name.clone(),
            place: String::new(),
            value: cluster.subnet_of(&network.name),
        });
    }
    for role in estate.groups.iter() {
        let members = || role.resources.iter().map(|id| &estate.resources[*id]);
        let purpose = members().find_map(|one| match &one.kind {
            ResourceKind::AvailabilityGroup => Some(folded(&one.name)),
            ResourceKind::SqlServer { virtual_server_name, .. } => Some(folded(virtual_server_name)),
            _ => None,
        });
        let Some(place) = purpose.or(role.core.then(String::new)) else { continue };
        for resource in members() {
            let value = [Key::DnsName, Key::Address]
                .into_iter()
                .find_map(|key| non_empty_text(cluster.read(&Setting::from_key(&resource.name, key))));
            all.push(Identity {
                kind: Kind::Resource,
                name: resource.name.clone(),
                place: format!("{place}/{}", folded(&resource.type_name)),
                value,
            });
        }
        all.push(Identity { kind: Kind::Role, name: role.name.clone(), place, value: None });
    }
    all
}

/// Gives the objects of an export the names that they have in a plan, where either has made its names up.
pub fn with_names_of(mut export: LiveCluster, planned: [&LiveCluster; 2]) -> LiveCluster {
    if is_from_query(&export) == is_from_query(planned[0]) {
        return export;
    }
    let known = Vec::from_iter(planned.into_iter().flat_map(identities));
    for own in identities(&export)
        .iter()
        .filter(|own| planned.iter().all(|one| !one.description().has(own.kind, &own.name)))
    {
        let twins = known.iter().filter(|other| {
            (other.kind, &other.place) == (own.kind, &own.place)
                && own
                    .value
                    .as_ref()
                    .zip(other.value.as_ref())
                    .is_none_or(|(one, another)| same_name(one, another))
                && !export.description().has(other.kind, &other.name)
        });
        let nodes = |cluster: &LiveCluster, one: &Identity| Value::Set(cluster.nodes_of_network(&one.name));
        let twin = twins.min_by_key(|twin| {
            (twin.value.is_none(), !nodes(&export, own).is_equivalent_to(&nodes(planned[0], twin)))
        });
        // An object that cannot be renamed shows up as a difference.
        if let Some(twin) = twin {
            export.rename(own.kind, &own.name, &twin.name).ok();
        }
    }
    export
}
