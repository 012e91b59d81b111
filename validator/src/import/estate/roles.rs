//! Writes roles, resources, and the tables that refer to them.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use super::Draft;
use super::artefacts::{Contents, Location};
use super::section::Section;
use super::shared_volumes;
use crate::import::inventory::{DEFAULTS, Setting, Thing};
use crate::import::record::Kind;
use crate::words::names::{folded, same_name};
use crate::words::resource_types::ResourceType;
use crate::words::subnets::Subnet;

const CORE_GROUP: &str = "Cluster Group";
const BUILT_IN_GROUPS: [&str; 2] = [CORE_GROUP, "Available Storage"];
const AVAILABLE_STORAGE: &str = "Available Storage";

/// Whether the role of a resource is known. An estate can't have a resource without one.
pub(super) fn is_placed(resource: &Thing) -> bool {
    resource.text("group").is_some()
}

pub(super) fn type_of(resource: &Thing) -> Option<ResourceType> {
    resource.text("type").map(ResourceType::named)
}

/// Returns the folded names of the roles that own these resources.
fn roles_of(resources: &[&Thing]) -> BTreeSet<String> {
    resources.iter().filter_map(|one| one.text("group").map(folded)).collect()
}

/// Returns the service names of the database engine and the agent of a failover cluster instance.
pub(super) fn services_of_instance(resource: &Thing) -> Option<[String; 2]> {
    let instance =
        resource.text("instance-name").filter(|_| type_of(resource) == Some(ResourceType::SqlServer))?;
    Some(if same_name(instance, "MSSQLSERVER") {
        ["MSSQLSERVER", "SQLSERVERAGENT"].map(str::to_owned)
    } else {
        ["MSSQL", "SQLAgent"].map(|service| format!("{service}${instance}"))
    })
}

impl<'a> Draft<'a> {
    pub(super) fn add_roles(&mut self, contents: &mut Contents) {
        let inventory = self.inventory;
        let (mut resources, unplaced): (Vec<&Thing>, Vec<&Thing>) =
            inventory.all(Kind::Resource).into_iter().partition(|one| is_placed(one));
        for resource in unplaced.into_iter().filter(|one| !one.is_shared_volume()) {
            let mut skip = |at: &str, what: &str| {
                self.notes.skip(at, format!("{what}the resource `{}`, whose role is in no file; add the output of Get-ClusterResource", resource.name()));
            };
            skip(&resource.at, "");
            resource
                .facts
                .iter()
                .filter(|(key, _)| *key != DEFAULTS)
                .for_each(|(key, fact)| skip(&fact.at, &format!("`{key} = {}` of ", fact.value)));
        }
        resources.sort_by_cached_key(|one| one.text("group").map(folded));
        // An estate has the English names of the two roles that every cluster has.
        let translated =
            [(CORE_GROUP, self.core_group(&resources)), (AVAILABLE_STORAGE, self.group_of_type(2))];
        let english = |role: &str| {
            let (name, _) =
                translated.iter().find(|(_, real)| real.is_some_and(|real| same_name(real, role)))?;
            inventory.get(Kind::Group, &[name]).is_none().then_some(*name)
        };
        let of_databases: BTreeSet<String> = resources
            .iter()
            .filter(|one| type_of(one) == Some(ResourceType::AvailabilityGroup))
            .filter_map(|one| one.text("group").map(folded))
            .collect();
        let with_resources = roles_of(&resources);
        for role in inventory.all(Kind::Group) {
            let mut section = Section::of("[[group]]", role);
            if let Some(name) = english(role.name()) {
                section.put_text("name", Some(name));
                section.put_text("real-name", Some(role.name()));
            }
            if of_databases.contains(&folded(role.name())) {
                section.put("preferred-owners", Setting::LeftOut);
            }
            let (is_empty, is_offline) = (
                !resources.is_empty() && !with_resources.contains(&folded(role.name())),
                role.text("State") == Some("Offline"),
            );
            if is_offline && (is_empty || !role.has("persistent-state")) {
                section.put("persistent-state", Setting::Number(0));
            }
            self.add_primary_node(role, &mut section);
            section.needs(&["owner-node", "preferred-owners"]);
            if !role.has(DEFAULTS) {
                section.needs(&["anti-affinity-class-names"]);
            }
            self.sections.push(section);
        }
        let spare = spare_addresses(&resources);
        for resource in &resources {
            let mut section = self.resource(resource, spare.contains(resource.name()));
            if let Some(name) = resource.text("group").and_then(english) {
                section.put_text("group", Some(name));
            }
            let files = contents.take(&Location::Disk(folded(resource.name())), &mut section);
            self.sections.extend([section].into_iter().chain(files));
        }
        self.add_types(&resources);
        for (kind, heading) in [(Kind::GroupSet, "[[group-set]]"), (Kind::AffinityRule, "[[affinity-rule]]")]
        {
            self.sections.extend(inventory.all(kind).into_iter().map(|one| Section::of(heading, one)));
        }
        self.add_checkpoints();
    }

    fn group_of_type(&self, group_type: i64) -> Option<&'a str> {
        let mut roles = self.inventory.all(Kind::Group).into_iter();
        roles.find(|role| role.number("GroupType") == Some(group_type)).map(Thing::name)
    }

    /// Whether the resource listing seems filtered: some role has no resources, although an empty role would be Offline.
    pub(super) fn lacks_resources_of_a_role(&self, resources: &[&'a Thing]) -> bool {
        let with_resources = roles_of(resources);
        let is_built_in = |role: &Thing| {
            matches!(role.number("GroupType"), Some(1 | 2))
                || BUILT_IN_GROUPS.iter().any(|name| same_name(name, role.name()))
        };
        !self.inventory.complete.contains(&Kind::Resource)
            && self.inventory.all(Kind::Group).into_iter().any(|role| {
                !with_resources.contains(&folded(role.name()))
                    && role.text("State") != Some("Offline")
                    && !is_built_in(role)
            })
    }

    /// Finds the name of the core group, which is in the language of the server.
    fn core_group(&self, resources: &[&'a Thing]) -> Option<&'a str> {
        let inventory = self.inventory;
        let by_name = || inventory.get(Kind::Resource, &[inventory.cluster()?.text("ClusterNameResource")?]);
        let by_witness = || {
            resources.iter().copied().find(|one| {
                matches!(type_of(one), Some(ResourceType::FileShareWitness | ResourceType::CloudWitness))
                    || inventory.cluster().and_then(|cluster| cluster.text("QuorumResource"))
                        == Some(one.name())
            })
        };
        self.group_of_type(1).or_else(|| by_name().or_else(by_witness)?.text("group"))
    }

    pub(super) fn resource(&mut self, resource: &Thing, is_spare: bool) -> Section {
        let (inventory, mut section) = (self.inventory, Section::of("[[resource]]", resource));
        match resource.text("State") {
            Some("Online") => section.put("state", Setting::LeftOut),
            state @ Some("Offline" | "Failed") => section.put_text("state", state),
            // If the state is unknown, a resource that is configured to stay offline is assumed to be offline.
            None if resource.number("persistent-state") == Some(0) => {
                section.put_text("state", Some("Offline"));
            }
            _ => {}
        }
        if is_spare && resource.number("persistent-state").is_none() {
            section.put("persistent-state", Setting::Number(1));
        }
        let nodes = inventory.all(Kind::Node);
        if inventory.listed.contains(&Kind::Node)
            && resource.list("possible-owners").is_some_and(|owners| owners.len() == nodes.len())
        {
            section.put("possible-owners", Setting::LeftOut);
        }
        match type_of(resource) {
            Some(ResourceType::PhysicalDisk) => self.add_volumes(resource, &mut section),
            Some(ResourceType::IpAddress) if self.is_outside_network(resource) => {
                section.needs(&["network", "subnet-mask"]);
            }
            Some(ResourceType::IpAddress) => section.needs(&["network"]),
            Some(ResourceType::NetworkName) => section.needs(&["dns-name"]),
            Some(ResourceType::GenericService) => section.needs(&["service-name"]),
            Some(ResourceType::SqlServer) => {
                self.add_names_of_instance(resource, &mut section);
                section.needs(&["instance-name"]);
                let account = |[engine, _]: [String; 2]| {
                    nodes.iter().find_map(|node| {
                        inventory.get(Kind::Service, &[node.name(), &engine])?.text("account")
                    })
                };
                section.put_text("service-account", services_of_instance(resource).and_then(account));
            }
            Some(ResourceType::AvailabilityGroup) => self.add_availability_group(resource, &mut section),
            _ => {}
        }
        section.needs(&["type", "state", "depends-on", "possible-owners"]);
        if !resource.has(DEFAULTS) {
            section.needs(if resource.has("pending-timeout") {
                &["restart-action", "deadlock-timeout"]
            } else {
                &["restart-action"]
            });
        }
        section
    }

    fn add_volumes(&self, disk: &Thing, section: &mut Section) {
        let volumes = self.inventory.below(Kind::Volume, &[disk.name()]);
        if let [only] = volumes[..] {
            section.keys.extend(Section::of("", only).keys.into_iter().filter(|(key, _)| key != "name"));
        }
        if !volumes.is_empty() {
            section.put(
                "volumes",
                Setting::List(volumes.into_iter().flat_map(paths_of).map(str::to_owned).collect()),
            );
        }
        shared_volumes::mark(disk, section);
        section.needs(&["volumes"]);
    }

    /// Whether an IP address is outside its network. Only its subnet mask can then show that it belongs to a load balancer.
    fn is_outside_network(&self, resource: &Thing) -> bool {
        let networks = self.inventory.all(Kind::Network);
        let is_its =
            |network: &&&Thing| resource.text("network").is_none_or(|name| same_name(name, network.name()));
        let subnets: Vec<Subnet> = (networks.iter().filter(is_its))
            .filter_map(|network| Subnet::parse(network.text("address")?, network.text("address-mask")))
            .collect();
        let address = resource.text("address").and_then(|address| address.parse::<Ipv4Addr>().ok());
        address.is_some_and(|address| {
            !address.is_unspecified()
                && !subnets.is_empty()
                && !subnets.iter().any(|subnet| subnet.contains(address))
        })
    }

    fn add_types(&mut self, resources: &[&Thing]) {
        let used: BTreeSet<&str> = resources.iter().filter_map(|one| one.text("type")).collect();
        let types = used
            .iter()
            .filter_map(|name| self.inventory.get(Kind::ResourceType, &[name]))
            .map(|one| Section::of("[[resource-type]]", one));
        self.sections
            .extend(types.filter(|section| {
                section.keys.values().any(|fact| matches!(fact.value, Setting::Number(_)))
            }));
        let plain: Vec<&str> =
            used.into_iter().filter(|name| ResourceType::named(name) == ResourceType::Other).collect();
        if !plain.is_empty() {
            self.notes.remarks.push(format!("these types are simulated as plain resources, with their dependencies, times and policies: {}", plain.join(", ")));
        }
    }

    fn add_checkpoints(&mut self) {
        for checkpoint in self.inventory.all(Kind::Checkpoint) {
            if !self.inventory.get(Kind::Resource, &[checkpoint.owner()]).is_some_and(is_placed) {
                self.notes.skip(
                    &checkpoint.at,
                    format!("a checkpoint of `{}`, which is not in the estate", checkpoint.owner()),
                );
                continue;
            }
            let mut section = Section::new("[[checkpoint]]", &checkpoint.at);
            section.put_text("resource", Some(checkpoint.owner()));
            section.put_text("key", Some(checkpoint.name()));
            self.sections.push(section);
        }
    }
}

/// Returns the drive letter and the mount points of a volume.
pub(super) fn paths_of(volume: &Thing) -> BTreeSet<&str> {
    let paths =
        volume.list("MountPoints").unwrap_or_default().iter().map(String::as_str).chain([volume.name()]);
    paths.filter(|path| !path.starts_with(r"\\?\")).map(|path| path.trim_end_matches('\\')).collect()
}

/// Finds the IP addresses of other subnets, which are Offline by design while their network name is Online.
fn spare_addresses<'t>(resources: &[&'t Thing]) -> BTreeSet<&'t str> {
    let is = |one: &Thing, kind, state| one.text("State") == Some(state) && type_of(one) == Some(kind);
    let of_role = |role: &[&'t Thing]| {
        let names: Vec<Option<String>> = role
            .iter()
            .filter(|one| is(one, ResourceType::NetworkName, "Online"))
            .map(|name| name.has("depends-on").then(|| folded(name.text("depends-on").unwrap_or_default())))
            .collect();
        let is_named = |address: &str| {
            names.iter().any(|needs| {
                needs.as_ref().is_none_or(|needs| needs.contains(&format!("[{}]", folded(address))))
            })
        };
        role.iter()
            .filter(|one| is(one, ResourceType::IpAddress, "Offline") && is_named(one.name()))
            .map(|one| one.name())
            .collect::<Vec<_>>()
    };
    resources.chunk_by(|a, b| a.text("group") == b.text("group")).flat_map(of_role).collect()
}
