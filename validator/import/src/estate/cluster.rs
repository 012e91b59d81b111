//! Writes the top-level keys, the quorum, the networks and the nodes of an imported cluster's estate file.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use callboard_check::survey::keys::CONFIGURATION_VALUE;
use callboard_check::words::names::{folded, strip_prefix_ignore_case};
use callboard_check::words::releases;
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::platform::Platform;
use callboard_sim::model::unknown::{WarnedState, WarningKind};
use callboard_sim::model::version::{SqlVersion, WindowsVersion, ssis_versions_of_service};
use jiff::Timestamp;

use super::EstateBuilder;
use super::artefacts::{FileTablesByLocation, StorageLocation};
use super::replicas::sql_release_of;
use super::roles::{has_known_role, is_built_in, resource_type_of};
use super::section::EstateSection;
use super::services::ClusteredInstance;
use crate::health::{awaits_restart, has_adapter_failed};
use crate::implied::{ONLY_GROUPS_PROPERTY, has_lost_its_vote};
use crate::inventory::{
    ALL_SERVICES_KNOWN_PROPERTY, COLLECTION_TIME_PROPERTY, DEFAULTS_OMITTED_PROPERTY, FactValue,
    InventoryObject,
};
use crate::notes::Note;
use crate::record::ObjectKind;
use crate::views::MEMBER_STATE_PROPERTY;

const FUNCTIONAL_LEVELS: [(i64, WindowsVersion); 5] = [
    (8, WindowsVersion::Ws2012R2),
    (9, WindowsVersion::Ws2016),
    (10, WindowsVersion::Ws2019),
    (11, WindowsVersion::Ws2022),
    (12, WindowsVersion::Ws2025),
];
const NETWORK_ROLE_CLUSTER_AND_CLIENT: i64 = 3;

/// Finds the only online file share or cloud witness. These resource types have no other use (`wsfc:W-Q-02`).
fn find_only_witness<'a>(resources: &[&'a InventoryObject]) -> Option<&'a InventoryObject> {
    let is_witness = |resource: &&InventoryObject| {
        has_known_role(resource)
            && matches!(
                resource_type_of(resource),
                Some(ResourceType::FileShareWitness | ResourceType::CloudWitness)
            )
    };
    let mut witnesses: Vec<&InventoryObject> = resources.iter().copied().filter(is_witness).collect();
    // A witness that is Offline or Failed may be left over from an earlier configuration.
    witnesses.retain(|resource| resource.text_fact("State").is_none_or(|state| state == "Online"));
    witnesses.pop().filter(|_| witnesses.is_empty())
}

impl EstateBuilder<'_> {
    pub(super) fn add_cluster(&mut self) {
        let inventory = self.inventory;
        let fact = |key| inventory.cluster()?.text_fact(key);
        let mut cluster = inventory.cluster().map_or_else(
            || EstateSection::new("[cluster]", ""),
            |cluster| EstateSection::from_object("[cluster]", cluster),
        );
        if !inventory.cluster().is_some_and(|cluster| cluster.has_fact(DEFAULTS_OMITTED_PROPERTY)) {
            cluster.mark_unknown_if_missing(&["same-subnet-threshold", "cross-subnet-threshold"]);
        }
        let nodes = inventory.objects_of_kind(ObjectKind::Node);
        let is_from_sql_server =
            nodes.iter().any(|node| node.has_same_source("State", MEMBER_STATE_PROPERTY));
        if is_from_sql_server {
            cluster.mark_unknown_if_missing(&["dynamic-quorum"]);
        }

        let mut top = EstateSection::new("", &cluster.source_file_and_line);
        top.set_text("name", fact("name"));
        self.windows = self.detect_windows_version();
        top.set_text("windows-server", self.windows.map(WindowsVersion::name));
        let resources = inventory.objects_of_kind(ObjectKind::Resource);
        self.sql_server = self.detect_sql_version(&resources);
        self.note_unasked_instance(&resources);
        top.set_text("sql-server", self.sql_server.map(|release| release.ssis_names().name));
        top.mark_unknown_if_missing(&["windows-server"]);
        let is_platform = |word: &&str| Platform::NAMED.iter().any(|(name, _)| name == word);
        top.set_text(
            "platform",
            nodes.iter().find_map(|node| node.text_fact("Platform").filter(is_platform)),
        );
        if inventory.cluster().is_some_and(|cluster| cluster.has_fact(ONLY_GROUPS_PROPERTY)) {
            top.set_value("only-availability-groups", FactValue::Number(1));
        } else if is_from_sql_server
            && inventory.objects_of_kind(ObjectKind::Group).into_iter().all(is_built_in)
        {
            top.mark_unknown_if_missing(&["group"]);
        }
        let has_all_resources = inventory.listed_object_kinds.contains(&ObjectKind::Resource)
            && resources.iter().all(|resource| has_known_role(resource) || resource.is_shared_volume())
            && !self.has_role_with_missing_resources(&resources);
        for (key, is_known) in [
            ("node", inventory.listed_object_kinds.contains(&ObjectKind::Node)),
            (
                "network",
                inventory.listed_object_kinds.contains(&ObjectKind::Network)
                    || inventory.listed_object_kinds.contains(&ObjectKind::Interface),
            ),
            ("resource", has_all_resources),
            ("checkpoint", inventory.fully_listed_kinds.contains(&ObjectKind::Checkpoint)),
        ] {
            if !is_known {
                top.mark_unknown_if_missing(&[key]);
            }
        }

        let mut quorum = EstateSection::new("[quorum]", &cluster.source_file_and_line);
        let witness = fact("QuorumResource").and_then(|name| inventory.get(ObjectKind::Resource, &[name]));
        for (key, object, name) in [
            ("quorum-resource", inventory.cluster(), "QuorumResource"),
            ("quorum-type", inventory.cluster(), "QuorumType"),
            ("arbitration-delay", witness, "ArbitrationDelay"),
        ] {
            quorum
                .keys
                .extend(object.and_then(|object| Some((key.to_owned(), object.facts.get(name)?.clone()))));
        }
        if !quorum.keys.contains_key("quorum-resource")
            && let Some(witness) = find_only_witness(&resources)
        {
            self.notes.push_assumption(format!(
                "`{}` is the witness, because of its type; the output of Get-ClusterQuorum tells",
                witness.name()
            ));
            quorum.set_text("quorum-resource", Some(witness.name()));
        }
        quorum.mark_unknown_if_missing(&["quorum-resource"]);
        self.toml_sections.extend([top, cluster, quorum]);

        let has_adapters =
            nodes.iter().all(|node| !inventory.children_of(ObjectKind::Interface, &[node.name()]).is_empty());
        for network in inventory.objects_of_kind(ObjectKind::Network) {
            let mut section = EstateSection::from_object("[[network]]", network);
            let members: Vec<String> = nodes
                .iter()
                .filter(|node| inventory.get(ObjectKind::Interface, &[node.name(), network.name()]).is_some())
                .map(|node| node.name().to_owned())
                .collect();
            let failed = members.iter().filter(|node| has_adapter_failed(inventory, node, network.name()));
            section.set_value("failed-adapters", FactValue::List(failed.cloned().collect()));
            if has_adapters && !members.is_empty() {
                section.set_value("nodes", FactValue::List(members));
            }
            section.mark_unknown_if_missing(&["nodes", "role"]);
            self.toml_sections.push(section);
        }
    }

    /// Determines the release of SQL Server from what is installed. Anybody can type any service name into a resource,
    /// so that counts only if nothing else shows the release of SSIS.
    fn detect_sql_version(&self, resources: &[&InventoryObject]) -> Option<SqlVersion> {
        let of_kind = |kind| self.inventory.objects_of_kind(kind).into_iter();
        let release = |service: &str| ssis_versions_of_service(service).next();
        let engine = of_kind(ObjectKind::Instance).filter_map(sql_release_of).min();
        let Some(typed) =
            resources.iter().filter_map(|resource| release(resource.text_fact("service-name")?)).max()
        else {
            return engine;
        };
        let installed: BTreeSet<_> =
            of_kind(ObjectKind::Service).filter_map(|service| release(service.name())).collect();
        let ssis = installed.get(&typed).or(installed.last()).copied();
        // Microsoft's procedure gives the name of 2005 for every release.
        let is_from_procedure = ssis.is_none() && typed == SqlVersion::Sql2005;
        let is_collected = of_kind(ObjectKind::Node).any(|node| node.has_fact(COLLECTION_TIME_PROPERTY));
        engine.filter(|_| is_collected || is_from_procedure).or(ssis).or(Some(typed))
    }

    /// Keeps the release of SSIS from passing for an answer of SQL Server, which the collector may have skipped.
    fn note_unasked_instance(&mut self, resources: &[&InventoryObject]) {
        let of_kind = |kind| self.inventory.objects_of_kind(kind).into_iter();
        let is_unasked = self.sql_server.is_some()
            && of_kind(ObjectKind::Instance).all(|instance| sql_release_of(instance).is_none())
            && of_kind(ObjectKind::Node).any(|node| node.has_fact(COLLECTION_TIME_PROPERTY));
        let instance = resources.iter().find(|one| resource_type_of(one) == Some(ResourceType::SqlServer));
        let Some(instance) = instance.filter(|_| is_unasked) else { return };

        let text = "no instance has answered, so `sql-server` is the release of SSIS".to_owned();
        let state = WarnedState {
            kind: WarningKind::Unasked,
            object: instance.name().to_owned(),
            availability_group: None,
        };
        let place = EstateSection::from_object("[[resource]]", instance).source_file_and_line;
        self.notes.exclusions.push(Note::of_state(&place, text, state));
    }

    /// Determines the Windows Server version of the cluster. During a rolling upgrade it behaves like the
    /// release of its functional level.
    fn detect_windows_version(&mut self) -> Option<WindowsVersion> {
        let cluster = self.inventory.cluster();
        let mut found = BTreeSet::new();
        for object in self.inventory.objects_of_kind(ObjectKind::Node).into_iter().chain(cluster) {
            match object
                .text_fact("BuildNumber")
                .map(|build| releases::parse_windows_release(build).ok_or(build))
            {
                Some(Ok(release)) => {
                    found.insert(release);
                }
                Some(Err(build)) => self.notes.push_skipped_input(
                    &object.facts["BuildNumber"].at,
                    format!("the build {build}, which is no known release of Windows Server"),
                ),
                None => {}
            }
        }
        // The functional level alone does not identify the release, because it stays lower until somebody
        // raises it.
        let level = cluster.and_then(|cluster| cluster.number_fact("ClusterFunctionalLevel"));
        let behind = FUNCTIONAL_LEVELS
            .iter()
            .find(|(known, release)| Some(*known) == level && Some(release) < found.first());
        let behind = behind.map(|(_, release)| *release);
        if let (Some(older), Some(newer)) = (behind.or(found.first().copied()), found.last())
            && older != *newer
        {
            self.notes
                .remarks
                .push(format!("an upgrade from Windows Server {older} to {newer} is not finished"));
        }
        let behind = behind.filter(|level| found.last().is_some_and(|newest| level.admits(*newest)));
        behind.or(found.first().copied()).or_else(|| WindowsVersion::named(cluster?.text_fact("Release")?))
    }

    pub(super) fn add_nodes(&mut self, contents: &mut FileTablesByLocation) {
        let inventory = self.inventory;
        let resources = inventory.objects_of_kind(ObjectKind::Resource).into_iter();
        let instances: Vec<_> =
            resources.filter_map(|resource| ClusteredInstance::of(inventory, resource)).collect();
        self.barred_nodes = self.find_barred_nodes(&instances);
        let mut nodes = inventory.objects_of_kind(ObjectKind::Node);
        let has_dcom_access = nodes.iter().any(|node| node.has_fact("dcom-access"));
        // A node without an id is numbered by its position, which could collide with another node's id.
        nodes.sort_by_key(|node| node.number_fact("node-id").unwrap_or(i64::MAX));
        let are_numbered = nodes.iter().all(|node| node.has_fact("node-id"))
            || nodes
                .iter()
                .zip(1..)
                .all(|(node, position)| node.number_fact("node-id").is_none_or(|id| id == position));
        for node in nodes {
            let mut section = EstateSection::from_object("[[node]]", node);
            if !are_numbered && let Some(id) = section.keys.remove("node-id") {
                self.notes.push_skipped_input(
                    &id.at,
                    format!("the id of `{}`, because those of other nodes are in no file", node.name()),
                );
            }
            match node.text_fact("State") {
                Some("Up") => section.set_value("state", FactValue::LeftOut),
                state => section.set_text("state", state.filter(|state| *state != "Joining")),
            }
            let adapters = inventory.children_of(ObjectKind::Interface, &[node.name()]).into_iter();
            let addresses = adapters.filter_map(|one| one.text_fact("Address"));
            section.set_value("addresses", FactValue::List(addresses.map(str::to_owned).collect()));
            if has_dcom_access && node.number_fact("HasDefaultDcom") == Some(1) {
                section.set_value("default-dcom-access", FactValue::Flag(true));
            }
            if awaits_restart(node) {
                section.set_value("restart-pending", FactValue::Flag(true));
            }
            if has_lost_its_vote(node) {
                section.set_value("dynamic-weight", FactValue::Number(0));
            }
            let release = node.text_fact("BuildNumber").and_then(releases::parse_windows_release);
            let newer = release.filter(|own| self.windows.and_then(WindowsVersion::rolls_to) == Some(*own));
            section.set_text("windows-server", newer.map(WindowsVersion::name));
            section.set_text("sql-server", self.barred_release(node.name()).map(|own| own.ssis_names().name));
            section.set_text("subnet", self.node_subnet(node).as_deref());
            section.set_text("site", self.node_site(node));
            section.set_text("registry", self.write_registry_export(node).as_deref());
            if node.has_fact(COLLECTION_TIME_PROPERTY) && self.has_ssis(node) {
                section.set_value("looked-for-values", FactValue::List(vec![CONFIGURATION_VALUE.to_owned()]));
                contents.note_visit(StorageLocation::Node(folded(node.name())));
            }
            let read_at =
                node.number_fact(COLLECTION_TIME_PROPERTY).and_then(|at| Timestamp::from_second(at).ok());
            section.set_text("read-at", read_at.map(|at| at.to_string()).as_deref());
            section.mark_unknown_if_missing(&["node-id", "state"]);
            for (key, is_known) in [
                ("node-weight", node.has_fact(DEFAULTS_OMITTED_PROPERTY)),
                ("service", node.has_fact(ALL_SERVICES_KNOWN_PROPERTY)),
            ] {
                if !is_known {
                    section.mark_unknown_if_missing(&[key]);
                }
            }
            let files =
                contents.take_tables_for_location(&StorageLocation::Node(folded(node.name())), &mut section);
            self.toml_sections.push(section);
            self.add_services(node.name(), &instances);
            self.toml_sections.extend(files);
        }
    }

    fn has_ssis(&self, node: &InventoryObject) -> bool {
        let services = self.inventory.children_of(ObjectKind::Service, &[node.name()]);
        services.iter().any(|service| ssis_versions_of_service(service.name()).next().is_some())
    }

    /// Returns the subnet of the node's first client network.
    fn node_subnet(&self, node: &InventoryObject) -> Option<String> {
        let mut networks = self
            .inventory
            .children_of(ObjectKind::Interface, &[node.name()])
            .into_iter()
            .filter_map(|adapter| self.inventory.get(ObjectKind::Network, &[adapter.name()]));
        let network =
            networks.find(|network| network.number_fact("role") == Some(NETWORK_ROLE_CLUSTER_AND_CLIENT))?;
        let with_mask = || {
            Some(format!(
                "{}/{}",
                network.text_fact("address")?,
                network.text_fact("address-mask")?.parse::<Ipv4Addr>().ok()?.to_bits().count_ones()
            ))
        };
        Some(with_mask().unwrap_or_else(|| network.name().to_owned()))
    }

    fn node_site<'t>(&'t self, node: &'t InventoryObject) -> Option<&'t str> {
        /// The depth of the fault domain hierarchy: node, chassis, rack and site.
        const FAULT_DOMAIN_LEVELS: usize = 4;
        let named = |name: &str| self.inventory.get(ObjectKind::FaultDomain, &[name]);
        let mut upward =
            std::iter::successors(named(node.name()), |domain| named(domain.text_fact("ParentName")?))
                .take(FAULT_DOMAIN_LEVELS);
        let printed = || {
            node.list_fact("FaultDomain")?
                .iter()
                .find_map(|domain| strip_prefix_ignore_case(domain, "Site:"))
                .filter(|site| !site.is_empty())
        };
        upward
            .find(|domain| domain.text_fact("Type") == Some("Site"))
            .map(InventoryObject::name)
            .or_else(printed)
    }
}
