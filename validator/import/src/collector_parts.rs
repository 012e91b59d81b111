//! The facts that each part of `collect.ps1` supplies, and the clusters whose verdict can depend on them.

use std::collections::BTreeMap;
use std::fmt;

use callboard_check::words::accounts::same_account;
use callboard_check::words::names::{folded, same_name};
use callboard_check::words::resource_types::ResourceType;
use callboard_sim::model::service::instance_of_engine_service;
use callboard_sim::model::version::ssis_versions_of_service;
use serde::{Deserialize, Serialize};

use super::estate::{is_built_in, resource_type_of};
use super::health::is_node_down;
use super::hosts::host_of_server_name;
use super::inventory::{Fact, FactValue, Inventory, InventoryObject};
use super::notes::{Bearing, Note, Notes};
use super::record::{ObjectKind, ParsedExport};

/// The clusters for which a part can decide.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Relevance {
    /// All.
    Always,
    /// None.
    Never,
    /// Those in which a role has a choice of targets.
    ThreeNodes,
    /// Those with several roles for clients.
    SeveralRoles,
    /// Those with a Generic Service or Generic Application.
    GenericServices,
    /// Those with a role that is no availability group.
    SharedStorage,
    /// Those with a Cluster Shared Volume.
    SharedVolumes,
    /// Those with an SSIS service.
    Ssis,
    /// All, unless the error is about an instance that no role uses.
    UsedInstance,
    /// All, unless the error is about the account of a service that no role uses.
    UsedAccount,
}

/// One block of the collector.
#[derive(Debug)]
pub struct CollectorPart {
    /// Its name in the script and in the file.
    pub name: &'static str,
    /// The clusters that need it.
    pub relevance: Relevance,
    /// The facts that it supplies.
    pub facts: &'static str,
}

/// The parts in the order of the script.
#[rustfmt::skip]
pub const COLLECTOR_PARTS: &[CollectorPart] = &[
    CollectorPart { name: "cluster", relevance: Relevance::Always, facts: "heartbeats and other settings of the cluster" },
    CollectorPart { name: "quorum", relevance: Relevance::Always, facts: "the witness" },
    CollectorPart { name: "nodes", relevance: Relevance::Always, facts: "nodes, their states and votes" },
    CollectorPart { name: "networks", relevance: Relevance::Always, facts: "networks and their roles" },
    CollectorPart { name: "network_interfaces", relevance: Relevance::Always, facts: "adapters and their states" },
    CollectorPart { name: "groups", relevance: Relevance::Always, facts: "roles and their policies" },
    CollectorPart { name: "preferred_owners", relevance: Relevance::ThreeNodes, facts: "the order of failover targets" },
    CollectorPart { name: "resources", relevance: Relevance::Always, facts: "resources, their states and policies" },
    CollectorPart { name: "possible_owners", relevance: Relevance::Always, facts: "possible owners" },
    CollectorPart { name: "dependencies", relevance: Relevance::Always, facts: "dependencies" },
    CollectorPart { name: "checkpoints", relevance: Relevance::GenericServices, facts: "registry checkpoints" },
    CollectorPart { name: "parameters", relevance: Relevance::Always, facts: "addresses, names and their status, health checks" },
    CollectorPart { name: "shared_volumes", relevance: Relevance::SharedStorage, facts: "Cluster Shared Volumes" },
    CollectorPart { name: "shared_volume_owners", relevance: Relevance::SharedVolumes, facts: "their possible owners" },
    CollectorPart { name: "resource_types", relevance: Relevance::Never, facts: "default intervals of health checks" },
    CollectorPart { name: "volumes", relevance: Relevance::SharedStorage, facts: "drive letters and mount points" },
    CollectorPart { name: "fault_domains", relevance: Relevance::ThreeNodes, facts: "sites" },
    CollectorPart { name: "group_sets", relevance: Relevance::SeveralRoles, facts: "the start order of roles" },
    CollectorPart { name: "affinity_rules", relevance: Relevance::SeveralRoles, facts: "roles that are kept apart" },
    CollectorPart { name: "other_nodes", relevance: Relevance::Always, facts: "the parts from `computer` to `ssis_dcom`, of the other nodes" },
    CollectorPart { name: "computer", relevance: Relevance::Always, facts: "the name, release and platform of the node, and a pending restart" },
    CollectorPart { name: "services", relevance: Relevance::Always, facts: "services, their accounts and states" },
    CollectorPart { name: "ssis_registry", relevance: Relevance::Ssis, facts: "the name of the SSIS configuration file" },
    CollectorPart { name: "ssis_files", relevance: Relevance::Ssis, facts: "that file, and the rights on its folders" },
    CollectorPart { name: "ssis_dcom", relevance: Relevance::Ssis, facts: "who may connect to SSIS" },
    CollectorPart { name: "sql_server", relevance: Relevance::UsedInstance, facts: "all that the query reads" },
    CollectorPart { name: "sql_folders", relevance: Relevance::UsedInstance, facts: "the folders of databases" },
    CollectorPart { name: "sql_installations", relevance: Relevance::UsedInstance, facts: "builds, tempdb folders and TLS certificates" },
    CollectorPart { name: "accounts", relevance: Relevance::UsedAccount, facts: "the states and SPNs of accounts" },
];

/// A row of `not_read` in the collector's file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UnreadPart {
    pub(super) part: String,
    pub(super) reason: String,
}

impl fmt::Display for UnreadPart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}` could not be read: {}", self.part, self.reason)
    }
}

impl UnreadPart {
    /// Returns the instance or account with which the collector begins the reason.
    fn subject(&self) -> Option<&str> {
        let (lead, _) = self.reason.split_once(": ")?;
        ["The instance ", "The folders of ", "The account "].iter().find_map(|words| lead.strip_prefix(words))
    }

    /// Returns the node or instance that did not answer.
    fn server(&self) -> Option<&str> {
        let (lead, _) = self.reason.split_once(": ")?;
        lead.strip_prefix("The node ").or(self.subject().filter(|_| self.part != "accounts"))
    }

    fn host(&self) -> Option<&str> {
        self.server().or(self.subject()).map(host_of_server_name)
    }
}

/// Gives each finding about an unread part its server and its bearing. If its node is down, the error needs no other
/// explanation.
pub(super) fn weigh_unread(inventory: &Inventory, notes: &mut Notes) {
    let mut known = BTreeMap::new();
    for note in &mut notes.findings {
        let Some(unread) = &note.unread_part else { continue };
        note.server = unread.server().map(str::to_owned);
        if let Some(node) = unread.host().filter(|node| is_node_down(inventory, node)) {
            note.bearing = Bearing::NodeDown(node.to_owned());
            notes.script_errors.retain(|(_, error)| error.message != unread.reason);
        }

        let Some(part) = COLLECTOR_PARTS.iter().find(|part| part.name == unread.part) else { continue };
        let key = (part.relevance, unread.subject().map(str::to_owned));
        if !*known.entry(key).or_insert_with(|| could_decide(part.relevance, unread.subject(), inventory)) {
            note.bearing = Bearing::Harmless;
        }
    }
}

/// Lists the parts that a file lacks, although today's collector would have run them. Their facts were not
/// collected. The estate itself shows what `-ThisNode` has left out.
pub(super) fn skipped_parts(has: impl Fn(&str) -> bool, windows_build: Option<u32>) -> Vec<&'static str> {
    const NOT_WITH_THIS_NODE: [&str; 4] = ["other_nodes", "sql_server", "sql_folders", "sql_installations"];
    const WINDOWS_2016: u32 = 14393;
    const WINDOWS_2022: u32 = 20348;
    let is_due = |part: &str| match part {
        "computer" | "services" | "ssis_registry" | "ssis_files" | "ssis_dcom" => true,
        // The other nodes run only those.
        _ if !has("schema") => false,
        "fault_domains" | "group_sets" => windows_build >= Some(WINDOWS_2016),
        "affinity_rules" => windows_build >= Some(WINDOWS_2022),
        _ => !NOT_WITH_THIS_NODE.contains(&part) || NOT_WITH_THIS_NODE.into_iter().any(&has),
    };
    COLLECTOR_PARTS.iter().map(|part| part.name).filter(|part| is_due(part) && !has(part)).collect()
}

/// Lists the parts that did not run as not checked, where they could matter. The next file of the collector replaces
/// that list.
pub(super) fn note_skipped(exports: &[ParsedExport], inventory: &mut Inventory, notes: &mut Notes) {
    const PROPERTY: &str = "SkippedParts";
    let collected = exports.iter().filter_map(|export| Some((export.skipped_parts.as_ref()?, &export.name)));
    if let Some((_, file)) = collected.clone().max_by_key(|(parts, _)| parts.len())
        && inventory.cluster().is_some()
    {
        let parts = collected.flat_map(|(parts, _)| parts).map(|part| (*part).to_owned());
        inventory.set(
            ObjectKind::Cluster,
            &[],
            PROPERTY,
            Fact { value: FactValue::List(parts.collect()), at: file.clone() },
        );
    }
    let Some(cluster) = inventory.cluster() else { return };
    let skipped = cluster.list_fact(PROPERTY).unwrap_or_default();
    let matters = |part: &&CollectorPart| {
        skipped.iter().any(|name| name == part.name) && could_decide(part.relevance, None, inventory)
    };
    let parts = Vec::from_iter(COLLECTOR_PARTS.iter().filter(matters));
    let what = match parts[..] {
        [] => return,
        [part] => format!("{}: the collector did not run its part `{}`", part.facts, part.name),
        [first, second] => {
            format!("{}; {}: the collector did not run those parts", first.facts, second.facts)
        }
        _ => format!(
            "the parts that the collector did not run: {}",
            Vec::from_iter(parts.iter().map(|part| part.name)).join(", ")
        ),
    };
    let text = format!("{what}; `callboard import --collector` writes the whole script");
    notes.exclusions.push(Note::new(&cluster.facts[PROPERTY].at, text));
}

fn could_decide(relevance: Relevance, subject: Option<&str>, inventory: &Inventory) -> bool {
    let resources = inventory.objects_of_kind(ObjectKind::Resource);
    let count = |kind| resources.iter().filter(|one| resource_type_of(one) == Some(kind)).count();
    let roles =
        inventory.objects_of_kind(ObjectKind::Group).into_iter().filter(|one| !is_built_in(one)).count();
    // What a resource is may be unread too.
    let is_any_unidentified = resources.is_empty()
        || resources.iter().any(|one| {
            !one.has_fact("type") && !one.is_shared_volume()
                || resource_type_of(one) == Some(ResourceType::GenericService)
                    && !one.has_fact("service-name")
        });
    match relevance {
        Relevance::GenericServices | Relevance::Ssis if is_any_unidentified => true,
        Relevance::Always => true,
        Relevance::Never => false,
        Relevance::ThreeNodes => inventory.objects_of_kind(ObjectKind::Node).len() > 2,
        Relevance::SeveralRoles => roles > 1,
        Relevance::GenericServices => {
            count(ResourceType::GenericService) + count(ResourceType::GenericApplication) > 0
        }
        Relevance::SharedStorage => roles > count(ResourceType::AvailabilityGroup),
        Relevance::SharedVolumes => resources.iter().any(|one| one.is_shared_volume()),
        Relevance::Ssis => resources
            .iter()
            .filter_map(|one| one.text_fact("service-name"))
            .chain(inventory.objects_of_kind(ObjectKind::Service).into_iter().map(InventoryObject::name))
            .any(|name| ssis_versions_of_service(name).next().is_some()),
        Relevance::UsedInstance => subject.is_none_or(|server| may_serve_role(server, inventory)),
        Relevance::UsedAccount => subject.is_none_or(|account| may_run_role(account, inventory)),
    }
}

/// Any instance may have a replica of a group that none has listed.
fn may_serve_role(server: &str, inventory: &Inventory) -> bool {
    let is_on_node = inventory.get(ObjectKind::Node, &[host_of_server_name(server)]).is_some();
    let resources = inventory.objects_of_kind(ObjectKind::Resource).into_iter();
    let groups =
        resources.filter(|resource| resource_type_of(resource) == Some(ResourceType::AvailabilityGroup));

    !is_on_node
        || groups.count() > inventory.objects_of_kind(ObjectKind::AvailabilityGroup).len()
        || server.contains(',')
        || inventory
            .objects_of_kind(ObjectKind::Replica)
            .iter()
            .any(|replica| same_name(replica.name(), server))
}

fn may_run_role(account: &str, inventory: &Inventory) -> bool {
    let mut services = inventory.objects_of_kind(ObjectKind::Service);
    services.retain(|service| service.text_fact("account").is_some_and(|own| same_account(own, account)));
    // No start depends on the computer account of a node.
    services.is_empty() && !account.ends_with('$')
        || services.into_iter().any(|service| is_for_role(service, inventory))
}

fn is_for_role(service: &InventoryObject, inventory: &Inventory) -> bool {
    let name = service.name();
    let mut clustered = inventory
        .objects_of_kind(ObjectKind::Resource)
        .into_iter()
        .filter_map(|one| one.text_fact("service-name"));
    instance_of_engine_service(name).is_some()
        || folded(name).contains("agent")
        || clustered.any(|own| same_name(own, name))
}
