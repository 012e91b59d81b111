//! Writes the services of a node, and what they show of the failover cluster instances.

use callboard_check::survey::paths::{self, PathKind, Volumes};
use callboard_check::words::accounts::same_account;
use callboard_check::words::names::{folded, same_name};
use callboard_check::words::releases::parse_sql_release;
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::version::SqlVersion;

use super::EstateBuilder;
use super::roles::instance_service_names;
use super::section::EstateSection;
use crate::health::{is_stopped_agent, is_stopped_cluster_service, is_stopped_replica};
use crate::inventory::{ALL_SERVICES_KNOWN_PROPERTY, FactValue, Inventory, InventoryObject};
use crate::record::ObjectKind;

const FOLDER_KEYS: [(&str, &str); 3] = [
    ("SystemFolders", "system-folders"),
    ("TempdbFolders", "tempdb-folders"),
    ("DataFolders", "data-folders"),
];

pub(super) fn is_possible_owner(resource: &InventoryObject, node: &str) -> bool {
    let owners = resource.list_fact("possible-owners").unwrap_or_default();
    owners.is_empty() || owners.iter().any(|owner| same_name(owner, node))
}

/// A failover cluster instance, with the names of its engine and Agent services.
pub(super) struct ClusteredInstance<'a> {
    inventory: &'a Inventory,
    resource: &'a InventoryObject,
    services: [String; 2],
}

impl<'a> ClusteredInstance<'a> {
    pub(super) fn of(inventory: &'a Inventory, resource: &'a InventoryObject) -> Option<Self> {
        Some(ClusteredInstance { inventory, resource, services: instance_service_names(resource)? })
    }

    fn may_run_on(&self, node: &str) -> bool {
        is_possible_owner(self.resource, node)
    }

    pub(super) fn role(&self) -> Option<&'a str> {
        self.resource.text_fact("group")
    }

    /// Returns the version of this instance on a node, if the exports show its build there.
    pub(super) fn release_on(&self, node: &str) -> Option<SqlVersion> {
        let engine = self.inventory.get(ObjectKind::Service, &[node, &self.services[0]])?;
        parse_sql_release(engine.text_fact("product-version")?).filter(|_| !self.has_namesake_on(node))
    }

    pub(super) fn running_release(&self) -> Option<SqlVersion> {
        let role = self.inventory.get(ObjectKind::Group, &[self.role()?])?;
        self.release_on(role.text_fact("owner-node")?)
    }

    /// Returns whether a node has another major version than the running instance, and is no possible owner of the
    /// instance or of its network name.
    pub(super) fn is_kept_off_for_its_version(&self, node: &str) -> bool {
        let is_barring_name = |resource: &InventoryObject| {
            resource.text_fact("type") == Some(ResourceType::NetworkName.name())
                && resource.text_fact("group") == self.role()
                && !is_possible_owner(resource, node)
        };
        let resources = || self.inventory.objects_of_kind(ObjectKind::Resource).into_iter();

        self.release_on(node).zip(self.running_release()).is_some_and(|(own, running)| own != running)
            && (!self.may_run_on(node) || resources().any(is_barring_name))
    }

    fn is_disabled_on(&self, node: &str) -> bool {
        let mut services =
            self.services.iter().filter_map(|name| self.inventory.get(ObjectKind::Service, &[node, name]));
        services.any(|service| service.text_fact("start-type") == Some("Disabled"))
    }

    /// Returns whether another node has a stand-alone instance whose services have the same names.
    fn has_namesake_on(&self, node: &str) -> bool {
        let engine = self.inventory.get(ObjectKind::Service, &[node, &self.services[0]]);
        !self.may_run_on(node) && engine.is_some_and(|one| one.text_fact("start-type") == Some("Automatic"))
    }

    fn nodes(&self) -> impl Iterator<Item = &'a InventoryObject> {
        self.inventory
            .objects_of_kind(ObjectKind::Node)
            .into_iter()
            .filter(|node| self.may_run_on(node.name()))
    }

    fn installations(&self, service: &str) -> impl Iterator<Item = &'a InventoryObject> {
        self.nodes().filter_map(move |node| self.inventory.get(ObjectKind::Service, &[node.name(), service]))
    }

    fn has_one_account(&self, service: &str) -> bool {
        let mut accounts = self.installations(service).filter_map(|one| one.text_fact("account"));
        accounts.next().is_none_or(|first| accounts.all(|other| same_account(first, other)))
    }

    /// Returns whether the exports say more of a service than its resource implies.
    fn is_worth_listing(&self, service: &str) -> bool {
        let lacks_it = |node: &InventoryObject| {
            node.has_fact(ALL_SERVICES_KNOWN_PROPERTY)
                && self.inventory.get(ObjectKind::Service, &[node.name(), service]).is_none()
        };
        self.installations(&self.services[0]).any(|one| one.has_fact("product-version"))
            || self.installations(service).any(|one| one.text_fact("start-type") == Some("Disabled"))
            || self.nodes().any(lacks_it)
            || !self.has_one_account(service)
    }

    pub(super) fn add_folders(&self, section: &mut EstateSection) {
        for (property, key) in FOLDER_KEYS {
            let fact = self.installations(&self.services[0]).find_map(|service| service.facts.get(property));
            section.keys.extend(fact.map(|fact| (key.to_owned(), fact.clone())));
        }
    }

    /// Returns the folders that are on no clustered disk, which a passive node cannot see. `None` if the role
    /// has storage whose volumes are not known.
    fn local_folders(&self, folders: &[String]) -> Option<Vec<String>> {
        let inventory = self.inventory;
        let mut volumes = Volumes::new();
        for volume in inventory.objects_of_kind(ObjectKind::Volume) {
            let mounted = volume.list_fact("MountPoints").unwrap_or_default().iter().map(String::as_str);
            volumes
                .extend(mounted.chain([volume.name()]).map(|path| (paths::normalize_volume_path(path), 0)));
        }
        let local: Vec<String> =
            folders.iter().filter(|path| paths::kind(path, &volumes) == PathKind::Local).cloned().collect();
        let is_unread_storage = |one: &InventoryObject| {
            let kind = one.text_fact("type").unwrap_or_default();
            // Replication software has types of its own, such as `DataKeeper Volume`.
            (kind == ResourceType::PhysicalDisk.name() || folded(kind).contains("volume"))
                && one.text_fact("group") == self.resource.text_fact("group")
                && inventory.children_of(ObjectKind::Volume, &[one.name()]).is_empty()
        };
        (local.is_empty()
            || !inventory.objects_of_kind(ObjectKind::Resource).into_iter().any(is_unread_storage))
        .then_some(local)
    }
}

impl EstateBuilder<'_> {
    pub(super) fn add_services(&mut self, node: &str, instances: &[ClusteredInstance<'_>]) {
        for service in self.inventory.children_of(ObjectKind::Service, &[node]) {
            let name = service.name();
            let mut section = EstateSection::from_object("[[node.service]]", service);
            let mut missing = service.list_fact("MissingFolders").map(<[String]>::to_vec);
            if let Some(instance) = instances
                .iter()
                .find(|one| one.services.iter().any(|own| same_name(own, name)))
                .filter(|one| !one.has_namesake_on(node))
            {
                // These two say why a node that is no possible owner must not simply become one.
                let is_unfit = instance.is_disabled_on(node) || instance.is_kept_off_for_its_version(node);
                let is_listed = is_unfit || instance.may_run_on(node) && instance.is_worth_listing(name);
                if !is_listed {
                    continue;
                }
                // The resource has that account, and a plan changes it there.
                if same_name(name, &instance.services[0]) && instance.has_one_account(name) {
                    section.keys.remove("account");
                }
                missing = missing.and_then(|folders| instance.local_folders(&folders));
            }
            section.set_value("missing-folders", missing.map_or(FactValue::LeftOut, FactValue::List));
            if is_stopped_agent(self.inventory, service)
                || is_stopped_replica(self.inventory, service)
                || is_stopped_cluster_service(self.inventory, service)
            {
                section.set_value("stopped", FactValue::Flag(true));
            }
            section.stated_if_empty = &["missing-folders"];
            self.toml_sections.push(section);
        }
    }
}
