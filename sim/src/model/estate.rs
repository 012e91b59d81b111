//! The whole estate.

use std::cmp::Reverse;

use super::assumptions::Assumptions;
use super::availability_group::{AvailabilityGroup, Listener, Replica};
use super::client::Client;
use super::cluster::Cluster;
use super::domain::Domain;
use super::group::Group;
use super::group_set::{AffinityRule, GroupSet};
use super::ids::*;
use super::promise::Promise;
use super::rates::Rates;
use super::registry::{Checkpoint, Entry};
use super::resource::{Resource, ResourceKind};
use super::service::{Service, ServiceKind};
use super::ssis::{Configuration, Intended, ServiceConfig, SqlTarget};
use super::storage::{File, FilePath, Store};
use super::transfer::Transfer;
use super::unknown::UnknownFact;
use super::version::SqlVersion;

/// Everything a run reads and never changes.
#[derive(Debug, Clone)]
pub struct Estate {
    /// Its name.
    pub name: String,
    /// The release of SQL Server whose SSIS service is meant.
    pub sql_server: Option<SqlVersion>,
    /// The cluster and its nodes.
    pub cluster: Cluster,
    /// Groups, by name.
    pub groups: IdVec<GroupId, Group>,
    /// Every group but the core group, highest priority first.
    pub by_priority: Vec<GroupId>,
    /// Groups that are virtual machines.
    pub virtual_machines: Vec<GroupId>,
    /// Group sets, by name; none below 2016.
    pub group_sets: IdVec<GroupSetId, GroupSet>,
    /// Enabled affinity rules; none below 2022.
    pub affinity_rules: Vec<AffinityRule>,
    /// Resources, by name.
    pub resources: IdVec<ResourceId, Resource>,
    /// Services of every node, node by node.
    pub services: IdVec<ServiceId, Service>,
    /// Clients, by name.
    pub clients: IdVec<ClientId, Client>,
    /// Registry value names that matter.
    pub entries: IdVec<EntryId, Entry>,
    /// Registry data that appear anywhere.
    pub data: IdVec<DataId, String>,
    /// What each registry datum means as the path of a configuration file; `None` for an empty one.
    pub configuration_paths: IdVec<DataId, Option<FilePath>>,
    /// Checkpoints the scenario starts with, then those it adds.
    pub checkpoints: IdVec<CheckpointId, Checkpoint>,
    /// Files that exist or may come to exist.
    pub files: IdVec<FileId, File>,
    /// Each file's content when the scenario starts.
    pub file_contents: IdVec<FileId, Option<ContentId>>,
    /// Every configuration that any file can hold; the first is the built-in defaults.
    pub contents: IdVec<ContentId, ServiceConfig>,
    /// Where packages can be.
    pub stores: IdVec<StoreId, Store>,
    /// Package names.
    pub packages: IdVec<PackageId, String>,
    /// The registry values that locate a service's configuration, per service: first one that exists wins.
    pub configuration_entries: IdVec<ServiceId, Vec<EntryId>>,
    /// The file an SSIS service falls back to when the registry has no entry (event 274).
    pub default_files: IdVec<ServiceId, Option<FileId>>,
    /// What right means, per clustered SSIS service.
    pub intended: Vec<Intended>,
    /// What it takes to carry a package between SSIS and msdb.
    pub transfer: Transfer,
    /// What it promises.
    pub promises: Vec<Promise>,
    /// Named choices where documentation is silent.
    pub assumptions: Assumptions,
    /// What the domain holds of the accounts that matter.
    pub domain: Domain,
    /// How often things break.
    pub rates: Rates,
    /// The instance that SSIS services outside the cluster should serve, where the estate says so.
    pub stand_alone_sql: Option<SqlTarget>,
    /// What was not read.
    pub unknown: Vec<UnknownFact>,
    /// The availability groups whose replicas are stated, in the order of their resources.
    pub availability_groups: Vec<AvailabilityGroup>,
    /// Their replicas, group by group.
    pub replicas: IdVec<ReplicaId, Replica>,
    /// The listeners of all availability groups, with or without replicas.
    pub listeners: Vec<Listener>,
    /// The availability groups with neither replicas nor possible owners: nothing says where they may go.
    pub unplaced_availability_groups: Vec<ResourceId>,
}

/// Every group but the core group, highest priority first (`wsfc:W-START-01`).
pub fn in_priority_order(groups: &IdVec<GroupId, Group>) -> Vec<GroupId> {
    let mut order: Vec<GroupId> = groups.ids().filter(|group| !groups[*group].core).collect();
    order.sort_by_key(|group| Reverse(groups[*group].priority));
    order
}

/// The groups that are virtual machines.
pub fn virtual_machines(groups: &IdVec<GroupId, Group>) -> Vec<GroupId> {
    groups.ids().filter(|group| groups[*group].virtual_machine).collect()
}

impl Estate {
    /// The core group, if the estate has one.
    pub fn core_group(&self) -> Option<GroupId> {
        self.groups.find(|group| group.core)
    }

    /// The `Network Name` resources of a group, by name.
    pub fn network_names(&self, group: GroupId) -> impl Iterator<Item = ResourceId> {
        self.groups[group]
            .resources
            .iter()
            .copied()
            .filter(|resource| matches!(self.resources[*resource].kind, ResourceKind::NetworkName { .. }))
    }

    /// What right means for a resource, if it is a clustered SSIS service.
    pub fn intended(&self, resource: ResourceId) -> Option<&Intended> {
        self.intended.iter().find(|intended| intended.resource == resource)
    }

    /// Whether everything that depends on a resource names alternatives to it (`wsfc:W-DEP-06`).
    pub fn is_alternative(&self, resource: ResourceId) -> bool {
        let alone = |dependent: &ResourceId| {
            self.resources[*dependent].depends_on.parts.iter().any(|part| part.any_of == [resource])
        };
        let dependents = &self.resources[resource].dependents;
        if dependents.is_empty() { self.may_be_alternative(resource) } else { !dependents.iter().any(alone) }
    }

    /// Whether an address is that of another subnet than its role starts in, for a name that is online. Windows shows it as
    /// Offline, and starts it when the role comes to its subnet.
    pub fn is_standby_address(&self, resource: ResourceId) -> bool {
        let address = &self.resources[resource];
        let ResourceKind::IpAddress { network: Some(network) } = address.kind else { return false };
        !self.cluster.networks[network].nodes.contains(self.groups[address.group].owner_node)
            && self.is_alternative(resource)
            && address.dependents.iter().any(|name| self.resources[*name].starts_online)
    }

    /// Where the dependencies were not read, addresses in different networks are taken for those of one name.
    fn may_be_alternative(&self, resource: ResourceId) -> bool {
        let (kind, role) = (&self.resources[resource].kind, self.resources[resource].group);
        let is_address = |kind: &ResourceKind| matches!(kind, ResourceKind::IpAddress { .. });
        !self.unknown.is_empty()
            && is_address(kind)
            && self.groups[role]
                .resources
                .iter()
                .map(|one| &self.resources[*one].kind)
                .any(|other| is_address(other) && other != kind)
            && self.unknown.iter().any(|fact| fact.key == "depends-on" && fact.role(self) == Some(role))
    }

    /// The resources that must work for clients to use a role. They need neither each address of a name that has several, nor
    /// an agent or other helper of a database that the estate has switched off.
    pub fn needed_in(&self, role: GroupId) -> impl Iterator<Item = ResourceId> {
        let members = &self.groups[role].resources;
        let is_switched_off = |one: ResourceId| {
            !self.resources[one].starts_online
                && !self.resources[one].is_database()
                && self.intended(one).is_none()
                && members.iter().any(|other| self.resources[*other].is_database())
        };
        members.iter().copied().filter(move |one| !self.is_alternative(*one) && !is_switched_off(*one))
    }

    /// What a resource cannot be online without, from its own provider down to `provider`; empty when it can be
    /// online without that one.
    pub fn requirement(&self, dependent: ResourceId, provider: ResourceId) -> Vec<ResourceId> {
        let mut by: IdVec<ResourceId, Option<ResourceId>> = self.resources.iter().map(|_| None).collect();
        by[provider] = Some(provider);
        let mut open = vec![provider];
        while let Some(known) = open.pop() {
            for above in &self.resources[known].dependents {
                let mut parts = self.resources[*above].depends_on.parts.iter();
                let needs = parts.any(|part| part.any_of.iter().all(|one| by[*one].is_some()));
                if by[*above].is_none() && needs {
                    by[*above] = Some(known);
                    open.push(*above);
                }
            }
        }
        let next = |resource: &ResourceId| by[*resource].filter(|_| *resource != provider);
        std::iter::successors(Some(dependent), next).skip(1).collect()
    }

    /// The services of a node.
    pub fn services_on(&self, node: NodeId) -> impl Iterator<Item = ServiceId> + use<> {
        let position = |first: fn(NodeId, NodeId) -> bool| {
            self.services.as_slice().partition_point(|service| first(service.node, node))
        };
        (position(|of, node| of < node)..position(|of, node| of <= node)).map(ServiceId::from_index)
    }

    /// The service behind a generic service resource on a node.
    pub fn service_of(&self, resource: ResourceId, node: NodeId) -> Option<ServiceId> {
        match &self.resources[resource].kind {
            ResourceKind::GenericService { installed, .. } => installed[node],
            _ => None,
        }
    }

    /// Whether a service is an SSIS service.
    pub fn is_ssis(&self, service: ServiceId) -> bool {
        matches!(self.services[service].kind, ServiceKind::Ssis(_))
    }

    /// The configuration a content stands for: its own when valid, no folders when unknown, else the built-in defaults.
    pub fn configuration(&self, content: ContentId) -> &Configuration {
        static NO_FOLDERS: Configuration =
            Configuration { stop_executing_packages_on_shutdown: true, folders: Vec::new() };
        match (&self.contents[content], &self.contents[super::ssis::built_in_defaults()]) {
            (ServiceConfig::Valid(own), _) => own,
            (ServiceConfig::Unknown, _) => &NO_FOLDERS,
            (_, ServiceConfig::Valid(defaults)) => defaults,
            _ => unreachable!("lowering puts the valid built-in defaults first"),
        }
    }
}
