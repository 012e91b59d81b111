//! Writes the roles and resources of an imported cluster, and the TOML tables that refer to them, into its
//! estate file.

use callboard_check::words::names::{folded, same_name};
use callboard_check::words::resource_types::ResourceType;
use callboard_check::words::subnets::Subnet;
use callboard_sim::model::service::{agent_service_name, engine_service_name};
use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use super::EstateBuilder;
use super::artefacts::{FileTablesByLocation, StorageLocation};
use super::section::EstateSection;
use super::shared_volumes;
use crate::implied::{IMPLIED_ADDRESS_PROPERTY, ONLY_GROUPS_PROPERTY};
use crate::inventory::{DEFAULTS_OMITTED_PROPERTY, FactValue, InventoryObject};
use crate::record::ObjectKind;

pub(crate) const CORE_GROUP: &str = "Cluster Group";
const BUILT_IN_GROUPS: [&str; 2] = [CORE_GROUP, "Available Storage"];
const AVAILABLE_STORAGE: &str = "Available Storage";

/// Whether an export names the role that a resource belongs to. An estate can't have a resource without a
/// role.
pub(super) fn has_known_role(resource: &InventoryObject) -> bool {
    resource.text_fact("group").is_some()
}

pub(crate) fn resource_type_of(resource: &InventoryObject) -> Option<ResourceType> {
    resource.text_fact("type").map(ResourceType::named)
}

/// Returns the lowercase names of the roles that contain these resources.
fn role_names_of(resources: &[&InventoryObject]) -> BTreeSet<String> {
    resources.iter().filter_map(|resource| resource.text_fact("group").map(folded)).collect()
}

/// Returns the service names of the database engine and the agent of a failover cluster instance.
pub(super) fn instance_service_names(resource: &InventoryObject) -> Option<[String; 2]> {
    let instance = resource
        .text_fact("instance-name")
        .filter(|_| resource_type_of(resource) == Some(ResourceType::SqlServer))?;
    Some([engine_service_name(instance), agent_service_name(instance)])
}

/// Writes a `VirtualServerName` that was read as empty. Without the key, an estate means the right name.
fn state_empty_server_name(section: &mut EstateSection) {
    if let Some(fact) =
        section.keys.get_mut("virtual-server-name").filter(|fact| fact.value == FactValue::LeftOut)
    {
        fact.value = FactValue::from_text("");
    }
}

/// Whether a group is one that every cluster has, and that Failover Cluster Manager does not list as a role.
pub(crate) fn is_built_in(role: &InventoryObject) -> bool {
    matches!(role.number_fact("GroupType"), Some(1 | 2))
        || BUILT_IN_GROUPS.iter().any(|name| same_name(name, role.name()))
}

impl<'a> EstateBuilder<'a> {
    pub(super) fn add_roles(&mut self, contents: &mut FileTablesByLocation) {
        let inventory = self.inventory;
        let (mut resources, unplaced): (Vec<&InventoryObject>, Vec<&InventoryObject>) = inventory
            .objects_of_kind(ObjectKind::Resource)
            .into_iter()
            .partition(|object| has_known_role(object));
        for resource in unplaced.into_iter().filter(|object| !object.is_shared_volume()) {
            let mut skip = |at: &str, what: &str| {
                self.notes.push_skipped_input(at, format!("{what}the resource `{}`, whose role is in no file; add the output of Get-ClusterResource", resource.name()));
            };
            skip(&resource.at, "");
            resource
                .facts
                .iter()
                .filter(|(key, _)| *key != DEFAULTS_OMITTED_PROPERTY)
                .for_each(|(key, fact)| skip(&fact.at, &format!("`{key} = {}` of ", fact.value)));
        }
        resources.sort_by_cached_key(|object| object.text_fact("group").map(folded));
        // An estate has the English names of the two roles that every cluster has.
        let translated = [
            (CORE_GROUP, self.find_core_group(&resources)),
            (AVAILABLE_STORAGE, self.find_role_by_group_type(2)),
        ];
        let english = |role: &str| {
            let (name, _) =
                translated.iter().find(|(_, real)| real.is_some_and(|real| same_name(real, role)))?;
            inventory.get(ObjectKind::Group, &[name]).is_none().then_some(*name)
        };
        let availability_group_roles: BTreeSet<String> = resources
            .iter()
            .filter(|object| resource_type_of(object) == Some(ResourceType::AvailabilityGroup))
            .filter_map(|object| object.text_fact("group").map(folded))
            .collect();
        let with_resources = role_names_of(&resources);
        for role in inventory.objects_of_kind(ObjectKind::Group) {
            let mut section = EstateSection::from_object("[[group]]", role);
            if let Some(name) = english(role.name()) {
                section.set_text("name", Some(name));
                section.set_text("real-name", Some(role.name()));
            }
            if availability_group_roles.contains(&folded(role.name())) {
                section.set_value("preferred-owners", FactValue::LeftOut);
            }
            let (is_empty, is_offline) = (
                !resources.is_empty() && !with_resources.contains(&folded(role.name())),
                role.text_fact("State") == Some("Offline"),
            );
            if is_offline && (is_empty || !role.has_fact("persistent-state")) {
                section.set_value("persistent-state", FactValue::Number(0));
            }
            self.infer_owner_from_primary(role, &mut section);
            section.mark_unknown_if_missing(&["owner-node", "preferred-owners"]);
            if !role.has_fact(DEFAULTS_OMITTED_PROPERTY) {
                section.mark_unknown_if_missing(&["anti-affinity-class-names"]);
            }
            self.toml_sections.push(section);
        }
        let standby_addresses = find_other_subnet_addresses(&resources);
        for resource in &resources {
            let mut section =
                self.build_resource_section(resource, standby_addresses.contains(resource.name()));
            if let Some(name) = resource.text_fact("group").and_then(english) {
                section.set_text("group", Some(name));
            }
            let files = contents
                .take_tables_for_location(&StorageLocation::Disk(folded(resource.name())), &mut section);
            self.toml_sections.extend([section].into_iter().chain(files));
        }
        self.add_resource_types(&resources);
        for (kind, heading) in
            [(ObjectKind::GroupSet, "[[group-set]]"), (ObjectKind::AffinityRule, "[[affinity-rule]]")]
        {
            self.toml_sections.extend(
                inventory
                    .objects_of_kind(kind)
                    .into_iter()
                    .map(|object| EstateSection::from_object(heading, object)),
            );
        }
        self.add_checkpoints();
    }

    fn find_role_by_group_type(&self, group_type: i64) -> Option<&'a str> {
        let mut roles = self.inventory.objects_of_kind(ObjectKind::Group).into_iter();
        roles.find(|role| role.number_fact("GroupType") == Some(group_type)).map(InventoryObject::name)
    }

    /// Whether the export seems to list only some of the resources: a role has none, and yet is not Offline,
    /// as an empty role would be.
    pub(super) fn has_role_with_missing_resources(&self, resources: &[&'a InventoryObject]) -> bool {
        let with_resources = role_names_of(resources);
        !self.inventory.fully_listed_kinds.contains(&ObjectKind::Resource)
            && self.inventory.objects_of_kind(ObjectKind::Group).into_iter().any(|role| {
                !with_resources.contains(&folded(role.name()))
                    && role.text_fact("State") != Some("Offline")
                    && !is_built_in(role)
            })
    }

    /// Finds the name of the core role ("Cluster Group"), which Windows translates into the server's
    /// language.
    fn find_core_group(&self, resources: &[&'a InventoryObject]) -> Option<&'a str> {
        let inventory = self.inventory;
        let by_name =
            || inventory.get(ObjectKind::Resource, &[inventory.cluster()?.text_fact("ClusterNameResource")?]);
        let by_witness = || {
            resources.iter().copied().find(|resource| {
                matches!(
                    resource_type_of(resource),
                    Some(ResourceType::FileShareWitness | ResourceType::CloudWitness)
                ) || inventory.cluster().and_then(|cluster| cluster.text_fact("QuorumResource"))
                    == Some(resource.name())
            })
        };
        self.find_role_by_group_type(1).or_else(|| by_name().or_else(by_witness)?.text_fact("group"))
    }

    pub(super) fn build_resource_section(
        &mut self,
        resource: &InventoryObject,
        is_standby_address: bool,
    ) -> EstateSection {
        let (inventory, mut section) = (self.inventory, EstateSection::from_object("[[resource]]", resource));
        match resource.text_fact("State") {
            Some("Online") => section.set_value("state", FactValue::LeftOut),
            state @ Some("Offline" | "Failed") => section.set_text("state", state),
            // If the state is unknown, a resource that is configured to stay offline is assumed to be
            // offline.
            None if resource.number_fact("persistent-state") == Some(0) => {
                section.set_text("state", Some("Offline"));
            }
            _ => {}
        }
        if is_standby_address && resource.number_fact("persistent-state").is_none() {
            section.set_value("persistent-state", FactValue::Number(1));
        }
        let nodes = inventory.objects_of_kind(ObjectKind::Node);
        let with_barred = self.owners_with_barred_nodes(resource);
        let owners = with_barred.as_deref().or(resource.list_fact("possible-owners"));
        if inventory.listed_object_kinds.contains(&ObjectKind::Node)
            && owners.is_some_and(|owners| owners.len() == nodes.len())
        {
            section.set_value("possible-owners", FactValue::LeftOut);
        } else if let Some(owners) = with_barred {
            section.set_value("possible-owners", FactValue::List(owners));
        }
        match resource_type_of(resource) {
            Some(ResourceType::PhysicalDisk) => self.add_volumes(resource, &mut section),
            Some(ResourceType::IpAddress) if self.is_address_outside_subnet(resource) => {
                section.mark_unknown_if_missing(&["network", "subnet-mask"]);
            }
            Some(ResourceType::IpAddress) => section.mark_unknown_if_missing(&["network"]),
            Some(ResourceType::NetworkName) => section.mark_unknown_if_missing(&["dns-name"]),
            Some(ResourceType::GenericService) => section.mark_unknown_if_missing(&["service-name"]),
            // An Agent that runs shows that it can do without the parameter.
            Some(ResourceType::SqlServerAgent) if resource.text_fact("State") == Some("Failed") => {
                state_empty_server_name(&mut section);
            }
            Some(ResourceType::SqlServer) => {
                state_empty_server_name(&mut section);
                self.infer_instance_names(resource, &mut section);
                section.mark_unknown_if_missing(&["instance-name"]);
                let account = |[engine, _]: [String; 2]| {
                    nodes.iter().find_map(|node| {
                        inventory.get(ObjectKind::Service, &[node.name(), &engine])?.text_fact("account")
                    })
                };
                section.set_text("service-account", instance_service_names(resource).and_then(account));
                if let Some(instance) = super::services::ClusteredInstance::of(inventory, resource) {
                    instance.add_folders(&mut section);
                }
            }
            Some(ResourceType::AvailabilityGroup) => self.add_availability_group(resource, &mut section),
            _ => {}
        }
        // `only-availability-groups` says that for the whole estate.
        if resource.has_fact(IMPLIED_ADDRESS_PROPERTY)
            && !inventory.cluster().is_some_and(|cluster| cluster.has_fact(ONLY_GROUPS_PROPERTY))
        {
            section.mark_unknown_if_missing(&["probe-port"]);
        }
        section.mark_unknown_if_missing(&["type", "state", "depends-on", "possible-owners"]);
        if !resource.has_fact(DEFAULTS_OMITTED_PROPERTY) {
            section.mark_unknown_if_missing(if resource.has_fact("pending-timeout") {
                &["restart-action", "deadlock-timeout"]
            } else {
                &["restart-action"]
            });
        }
        section
    }

    fn add_volumes(&self, disk: &InventoryObject, section: &mut EstateSection) {
        let volumes = self.inventory.children_of(ObjectKind::Volume, &[disk.name()]);
        if let [only] = volumes[..] {
            section.keys.extend(
                EstateSection::from_object("", only).keys.into_iter().filter(|(key, _)| key != "name"),
            );
        }
        if !volumes.is_empty() {
            section.set_value(
                "volumes",
                FactValue::List(volumes.into_iter().flat_map(volume_paths).map(str::to_owned).collect()),
            );
        }
        shared_volumes::set_default_mount_folder(disk, section);
        section.mark_unknown_if_missing(&["volumes"]);
    }

    /// Whether an IP Address resource is outside the subnet of its cluster network. Only its subnet mask can
    /// then show that the address belongs to a load balancer.
    fn is_address_outside_subnet(&self, resource: &InventoryObject) -> bool {
        let networks = self.inventory.objects_of_kind(ObjectKind::Network);
        let is_own_network = |network: &&&InventoryObject| {
            resource.text_fact("network").is_none_or(|name| same_name(name, network.name()))
        };
        let subnets: Vec<Subnet> = (networks.iter().filter(is_own_network))
            .filter_map(|network| {
                Subnet::parse(network.text_fact("address")?, network.text_fact("address-mask"))
            })
            .collect();
        let address = resource.text_fact("address").and_then(|address| address.parse::<Ipv4Addr>().ok());
        address.is_some_and(|address| {
            !address.is_unspecified()
                && !subnets.is_empty()
                && !subnets.iter().any(|subnet| subnet.contains(address))
        })
    }

    fn add_resource_types(&mut self, resources: &[&InventoryObject]) {
        let used: BTreeSet<&str> = resources.iter().filter_map(|object| object.text_fact("type")).collect();
        let types = used
            .iter()
            .filter_map(|name| self.inventory.get(ObjectKind::ResourceType, &[name]))
            .map(|object| EstateSection::from_object("[[resource-type]]", object));
        self.toml_sections.extend(
            types.filter(|section| {
                section.keys.values().any(|fact| matches!(fact.value, FactValue::Number(_)))
            }),
        );
        let unsimulated_types: Vec<&str> =
            used.into_iter().filter(|name| ResourceType::named(name) == ResourceType::Other).collect();
        if !unsimulated_types.is_empty() {
            self.notes.remarks.push(format!("these types are simulated as plain resources, with their dependencies, times and policies: {}", unsimulated_types.join(", ")));
        }
    }

    fn add_checkpoints(&mut self) {
        for checkpoint in self.inventory.objects_of_kind(ObjectKind::Checkpoint) {
            if !self
                .inventory
                .get(ObjectKind::Resource, &[checkpoint.parent_name()])
                .is_some_and(has_known_role)
            {
                self.notes.push_skipped_input(
                    &checkpoint.at,
                    format!("a checkpoint of `{}`, which is not in the estate", checkpoint.parent_name()),
                );
                continue;
            }
            let mut section = EstateSection::new("[[checkpoint]]", &checkpoint.at);
            section.set_text("resource", Some(checkpoint.parent_name()));
            section.set_text("key", Some(checkpoint.name()));
            self.toml_sections.push(section);
        }
    }
}

/// Returns the drive letter and the mount points of a volume.
pub(super) fn volume_paths(volume: &InventoryObject) -> BTreeSet<&str> {
    let paths =
        volume.list_fact("MountPoints").unwrap_or_default().iter().map(String::as_str).chain([volume.name()]);
    paths.filter(|path| !path.starts_with(r"\\?\")).map(|path| path.trim_end_matches('\\')).collect()
}

/// Finds the IP addresses of other subnets, which are Offline by design while their network name is Online.
fn find_other_subnet_addresses<'t>(resources: &[&'t InventoryObject]) -> BTreeSet<&'t str> {
    let has_type_and_state = |resource: &InventoryObject, kind, state| {
        resource.text_fact("State") == Some(state) && resource_type_of(resource) == Some(kind)
    };
    let standby_in_role = |role: &[&'t InventoryObject]| {
        let names: Vec<Option<String>> = role
            .iter()
            .filter(|resource| has_type_and_state(resource, ResourceType::NetworkName, "Online"))
            .map(|name| {
                name.has_fact("depends-on").then(|| folded(name.text_fact("depends-on").unwrap_or_default()))
            })
            .collect();
        let is_named = |address: &str| {
            names.iter().any(|expression| {
                expression
                    .as_ref()
                    .is_none_or(|expression| expression.contains(&format!("[{}]", folded(address))))
            })
        };
        role.iter()
            .filter(|resource| {
                has_type_and_state(resource, ResourceType::IpAddress, "Offline") && is_named(resource.name())
            })
            .map(|resource| resource.name())
            .collect::<Vec<_>>()
    };
    resources
        .chunk_by(|a, b| a.text_fact("group") == b.text_fact("group"))
        .flat_map(standby_in_role)
        .collect()
}
