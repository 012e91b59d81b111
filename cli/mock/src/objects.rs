//! Converts the cluster to the objects that the cmdlets return. References are names, and states are strings.

use std::collections::BTreeSet;

use callboard_sim::model::ids::{GroupId, NetworkId, NodeId, ResourceId};
use callboard_sim::model::resource::{MaintenanceMode, ResourceKind};
use callboard_sim::model::states::NodeStatus;
use callboard_sim::model::version::WindowsVersion;
use callboard_text::sha256;
use callboard_validator::change::{AVAILABLE_STORAGE, Key, Kind, LiveCluster, Setting};
use callboard_validator::keys::TableKind;
use callboard_validator::words::names::same_name;
use callboard_validator::words::resource_types::{RESOURCE_TYPES, ResourceType, ResourceTypeInfo};
use callboard_validator::words::subnets::Subnet;
use serde_json::{Map, Value as Json, json};

use super::language::{WindowsLanguage, localized_role};
use super::{machines, properties};

/// Each Windows Server release with its major version, minor version, build and cluster functional level.
const WINDOWS_BUILDS: [(&str, [u32; 4]); 8] = [
    ("2008", [6, 0, 6002, 5]),
    ("2008 R2", [6, 1, 7601, 6]),
    ("2012", [6, 2, 9200, 7]),
    ("2012 R2", [6, 3, 9600, 8]),
    ("2016", [10, 0, 14393, 9]),
    ("2019", [10, 0, 17763, 10]),
    ("2022", [10, 0, 20348, 11]),
    ("2025", [10, 0, 26100, 12]),
];

pub(super) fn guid_from_text(text: &str) -> String {
    let digits = sha256(text.as_bytes());
    [0..8, 8..12, 12..16, 16..20, 20..32].map(|part| &digits[part]).join("-")
}

/// Returns a cluster object's GUID. An estate states only the GUID of the cluster itself, so the others are
/// derived from each object's original name.
pub(super) fn object_guid(cluster: &LiveCluster, kind: Kind, name: &str) -> String {
    let described = cluster.description();
    let stated = || described.text_value("", Key::ClusterId).filter(|_| kind == Kind::Cluster);
    described
        .unsimulated_state(kind, name)
        .id
        .as_deref()
        .or_else(stated)
        .map_or_else(|| guid_from_text(&format!("{} {name}", kind.display_name())), str::to_owned)
}

pub(super) fn windows_build(windows: WindowsVersion) -> [u32; 4] {
    WINDOWS_BUILDS.iter().find(|(release, _)| *release == windows.name()).map_or([0; 4], |(_, build)| *build)
}

/// Returns every cluster object, keyed by `TYPE/ID`.
pub(super) fn cluster_objects(cluster: &LiveCluster) -> Map<String, Json> {
    let estate = cluster.estate();
    let mut objects = Map::new();
    let mut add = |of_type: &str, mut object: Json| {
        if object["Id"].is_null() {
            object["Id"] = object["Name"].clone();
        }
        objects.insert(format!("{of_type}/{}", object["Id"].as_str().unwrap_or_default()), object);
    };
    let named = |kind, name: &str, mut object: Json| {
        if object["Name"].is_null() {
            object["Name"] = json!(name);
        }
        if object["Id"].is_null() {
            object["Id"] = json!(object_guid(cluster, kind, name));
        }
        properties::add_properties(&mut object, cluster, kind, name, false);
        object
    };
    add("Cluster", named(Kind::Cluster, "", cluster_object(cluster)));
    add(
        "ClusterQuorumSettings",
        json!({
            "QuorumResource": estate.cluster.witness.map(|witness| &estate.resources[witness.resource].name),
            "QuorumType": if estate.cluster.disk_only { "DiskOnly" } else { "Majority" },
        }),
    );
    for (id, one) in estate.cluster.nodes.pairs() {
        add("ClusterNode", named(Kind::Node, &one.name, node_object(cluster, id)));
        add("Machine", machines::node_os_to_json(cluster, id));
    }
    for (id, network) in estate.cluster.networks.pairs() {
        add("ClusterNetwork", named(Kind::Network, &network.name, network_object(cluster, id)));
        for (node, name) in network.nodes.iter().map(|node| (node, &estate.cluster.nodes[node].name)) {
            let mut network = network.name.clone();
            if let Some(subnet) = separate_subnet(cluster, node) {
                network = format!("Cluster Network {}", subnet.network_address);
                let mut object = network_object(cluster, id);
                object["Address"] = json!(subnet.network_address.to_string());
                object["AddressMask"] = json!(subnet.mask().to_string());
                object["Name"] = json!(network);
                object["Id"] = json!(guid_from_text(&network));
                add("ClusterNetwork", named(Kind::Network, &estate.cluster.networks[id].name, object));
            }
            add(
                "ClusterNetworkInterface",
                json!({
                    "Name": format!("{name} - {network}"),
                    "Node": name,
                    "Network": network,
                    "State": adapter_state(cluster, id, node),
                }),
            );
        }
    }
    for (id, one) in estate.groups.pairs().filter(|(id, _)| estate.shared_volume_of_role(*id).is_none()) {
        add("ClusterGroup", named(Kind::Role, &one.name, role_object(cluster, id)));
    }
    for (id, one) in estate.resources.pairs() {
        let mut object = named(Kind::Resource, &one.name, resource_object(cluster, id));
        if estate.shared_volume_of_role(one.group).is_some() {
            object["Folders"] = json!(cluster.description().text_values(&one.name, Key::Volumes));
            add("ClusterSharedVolume", object);
        } else {
            add("ClusterResource", object);
        }
    }
    let types: BTreeSet<&str> = RESOURCE_TYPES
        .iter()
        .map(|row| row.name)
        .chain(estate.resources.iter().map(|resource| resource.type_name.as_str()))
        .collect();
    for name in types {
        add("ClusterResourceType", resource_type_object(cluster, name));
    }
    let spare = cluster.addable_objects();
    for (number, disk) in (1..).zip(
        spare
            .names(Kind::Resource)
            .iter()
            .filter(|name| spare.type_of(name) == ResourceType::PhysicalDisk.name()),
    ) {
        if cluster.resource(disk).is_err() {
            add("ClusterDiskInfo", json!({ "Name": disk, "Number": number }));
        }
    }
    objects
}

/// An estate can have one network for all addresses. Returns the subnet of a node that none of them fits, for
/// which Windows has another network.
fn separate_subnet(cluster: &LiveCluster, node: NodeId) -> Option<Subnet> {
    let estate = cluster.estate();
    let subnet = Subnet::parse(
        cluster.description().text_value(&estate.cluster.nodes[node].name, Key::Subnet)?,
        None,
    )?;
    let mut addresses =
        estate.resources.iter().filter(|one| matches!(one.kind, ResourceKind::IpAddress { .. })).peekable();
    let is_apart =
        addresses.peek().is_some() && addresses.all(|one| one.nodes_in_other_subnets.contains(node));
    (is_apart && estate.cluster.networks.len() == 1).then_some(subnet)
}

fn adapter_state(cluster: &LiveCluster, network: NetworkId, node: NodeId) -> &'static str {
    let world = cluster.simulation().world();
    let is_member = world.view.contains(node);
    if cluster.estate().cluster.networks[network].failed_adapters.contains(node)
        || is_member && world.networks[network].failed.contains(node)
    {
        "Failed"
    } else if is_member {
        "Up"
    } else {
        "Unavailable"
    }
}

fn network_object(cluster: &LiveCluster, id: NetworkId) -> Json {
    let (network, world) = (&cluster.estate().cluster.networks[id], cluster.simulation().world());
    let stated = cluster.description().get(Kind::Network, &network.name);
    let extras = cluster.description().unsimulated_state(Kind::Network, &network.name);
    json!({
        "State": world.networks[id].state.name(),
        "Address": stated[Key::NetworkAddress],
        "AddressMask": stated[Key::NetworkMask],
        "Ipv4Addresses": stated[Key::NetworkAddress].as_str().as_slice(),
        "AutoMetric": !extras.common_properties.contains_key("Metric"),
    })
}

fn resource_type_object(cluster: &LiveCluster, name: &str) -> Json {
    let mut types = cluster.description().value("", Key::ResourceTypes).as_array().into_iter().flatten();
    let stated = types.find(|one| one[Key::TypeName].as_str().is_some_and(|own| same_name(own, name)));
    let mut object = json!({
        "Name": name,
        "DisplayName": name.replace("Share Witness", "Share Quorum Witness"),
        "PendingTimeout": Key::PendingTimeout.row().default_number(),
    });
    properties::add_numeric_properties(
        &mut object,
        stated.unwrap_or(&Json::Null),
        TableKind::ResourceType.keys(),
    );
    object
}

fn cluster_object(cluster: &LiveCluster) -> Json {
    let (estate, world) = (cluster.estate(), cluster.simulation().world());
    json!({
        "Name": if estate.cluster.name.is_empty() { &estate.name } else { &estate.cluster.name },
        "Domain": cluster.description().get(Kind::Estate, "")[Key::Directory][Key::Domain],
        "ClusterFunctionalLevel": windows_build(estate.cluster.windows)[3],
        "WitnessDynamicWeight": u8::from(world.votes.witness),
        "FixQuorum": u8::from(world.forced),
        "AvailableStorage": localized_role(cluster, AVAILABLE_STORAGE),
        "BuiltInAccounts": WindowsLanguage::detect(cluster).built_in_accounts(),
        "Runs": world.answers_commands(),
    })
}

fn node_object(cluster: &LiveCluster, id: NodeId) -> Json {
    let (node, world) = (&cluster.estate().cluster.nodes[id], cluster.simulation().world());
    let [major, minor, build, _] = windows_build(node.windows);
    let drain = match world.nodes[id].status {
        NodeStatus::DrainInProgress => "InProgress",
        NodeStatus::DrainCompleted => "Completed",
        NodeStatus::DrainFailed => "Failed",
        _ => "NotInitiated",
    };
    json!({
        "Id": node.number.to_string(),
        "NodeName": node.name,
        "State": world.node_state(id).name(),
        "StatusInformation": world.nodes[id].status.name(),
        "DrainStatus": drain,
        "DynamicWeight": u8::from(world.votes.nodes.contains(id)),
        "MajorVersion": major,
        "MinorVersion": minor,
        "BuildNumber": build,
    })
}

fn role_object(cluster: &LiveCluster, id: GroupId) -> Json {
    let (estate, world) = (cluster.estate(), cluster.simulation().world());
    let (role, state) = (&estate.groups[id], &world.groups[id]);
    let group_type = |id: &ResourceId| ResourceTypeInfo::named(&estate.resources[*id].type_name).group_type;
    let of_type = match role.resources.iter().filter_map(group_type).min() {
        _ if role.core => "Cluster",
        _ if role.name == AVAILABLE_STORAGE => "AvailableStorage",
        found => found.map_or("Unknown", |(_, of_type)| of_type),
    };
    json!({
        "Name": localized_role(cluster, &role.name),
        "OwnerNode": estate.cluster.nodes[state.owner].name,
        "State": world.group_state(estate, id).name(),
        "GroupType": of_type,
        "IsCoreGroup": role.core || role.name == AVAILABLE_STORAGE,
        "PersistentState": u8::from(state.persistent),
        "DefaultOwner": state.default_owner.map_or(u32::MAX, |node| estate.cluster.nodes[node].number.into()),
        "Owners": cluster.read(&Setting::PreferredOwners(role.name.clone())).names(),
    })
}

fn resource_object(cluster: &LiveCluster, id: ResourceId) -> Json {
    let (estate, world) = (cluster.estate(), cluster.simulation().world());
    let resource = &estate.resources[id];
    let is_witness = estate.cluster.witness.is_some_and(|witness| witness.resource == id);
    let is_cluster_name = cluster.cluster_name_resource() == Some(id);
    let checkpoints: Vec<_> =
        resource.checkpoints.iter().map(|checkpoint_id| &estate.checkpoints[*checkpoint_id].key).collect();
    json!({
        "OwnerGroup": localized_role(cluster, &estate.groups[resource.group].name),
        "OwnerNode": estate.cluster.nodes[world.owner_of(estate, id)].name,
        "ResourceType": resource.type_name,
        "State": world.resources[id].state.name(),
        "PersistentState": u8::from(world.resources[id].wanted),
        "MaintenanceMode": resource.maintenance_mode != MaintenanceMode::Off,
        "IsCoreResource": is_witness || is_cluster_name,
        "IsStorageClassResource": resource.is_disk(),
        "IsNetworkClassResource": matches!(resource.kind, ResourceKind::IpAddress { .. }),
        "Owners": possible_owners(cluster, &resource.name),
        "Dependencies": cluster.description().dependencies(&resource.name),
        "Checkpoints": checkpoints,
        "Parameters": resource_parameters(cluster, id),
        "Partitions": disk_partitions(cluster, &resource.name),
    })
}

/// Owners that were set by hand on an availability group hold until SQL Server sets them again. If a node has no
/// replica, a list of all replicas would look as if it were set by hand.
fn possible_owners(cluster: &LiveCluster, resource: &str) -> Vec<String> {
    let estate = cluster.estate();
    let omits_node = |replicas: &[_]| {
        replicas.len() < estate.cluster.nodes.len()
            && replicas.iter().all(|id| estate.stand_alone_instance(*id).is_some())
    };

    let view = cluster.availability_group(resource);
    match view.filter(|view| view.group.initial_possible_owners.is_some() || omits_node(&view.group.replicas))
    {
        Some(view) => {
            view.possible_owners().iter().map(|node| view.estate.cluster.nodes[node].name.clone()).collect()
        }
        None => cluster.read(&Setting::PossibleOwners(resource.to_owned())).names(),
    }
}

/// Returns one partition object for each drive letter or mount point of a disk.
fn disk_partitions(cluster: &LiveCluster, disk: &str) -> Json {
    let stated = cluster.description().get(Kind::Resource, disk);
    let partition = |root: &String| {
        let mut root = root.clone();
        root.get_mut(..1).map(str::make_ascii_uppercase);
        json!({ "Root": root, "FileSystem": stated[Key::FileSystem], "TotalSize": stated[Key::TotalSize] })
    };
    cluster.description().mount_points(disk).iter().map(partition).collect()
}

fn resource_parameters(cluster: &LiveCluster, id: ResourceId) -> Json {
    let (estate, described) = (cluster.estate(), cluster.description());
    let resource = &estate.resources[id];
    let stated = described.get(Kind::Resource, &resource.name);
    let of_type = ResourceTypeInfo::named(&resource.type_name);
    let mut values = match &resource.kind {
        ResourceKind::IpAddress { network } => {
            let network = network
                .map(|network| &estate.cluster.networks[network].name)
                .filter(|_| !stated[Key::Address].is_null());
            let mask = network.map(|name| &described.get(Kind::Network, name)[Key::NetworkMask]);
            json!({
                "Network": network,
                "SubnetMask": mask,
                "EnableDhcp": 0,
                "EnableNetBIOS": 0,
                "OverrideAddressMatch": 0,
            })
        }
        ResourceKind::NetworkName { dns_name } => {
            json!({
                "Name": dns_name.to_uppercase(),
                "PublishPTRRecords": 0,
                "StatusDNS": Key::StatusDns.to_windows_number(&stated[Key::StatusDns]),
                "StatusKerberos": Key::StatusKerberos.to_windows_number(&stated[Key::StatusKerberos]),
                "StatusNetBIOS": 0,
            })
        }
        ResourceKind::SqlServer { virtual_server_name, instance_name, .. } => {
            json!({ "VirtualServerName": virtual_server_name, "InstanceName": instance_name })
        }
        ResourceKind::SqlServerAgent => {
            json!({
                "VirtualServerName": stated[Key::VirtualServerName],
                "InstanceName": stated[Key::InstanceName],
            })
        }
        ResourceKind::PhysicalDisk => {
            json!({ "DiskIdGuid": format!("{{{}}}", object_guid(cluster, Kind::Resource, &resource.name)) })
        }
        _ if of_type.kind == ResourceType::FileShareWitness => {
            json!({
                "SharePath": stated[Key::SharePath],
                "ArbitrationDelay": estate.cluster.witness.map(|witness| witness.challenge.0 / 1000),
            })
        }
        _ => of_type.blank_properties.iter().map(|name| (*name, "")).collect(),
    };
    properties::add_properties(&mut values, cluster, Kind::Resource, &resource.name, true);
    values
}
