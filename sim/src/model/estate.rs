//! The estate: the static description of a cluster and everything around it.

use std::cmp::Reverse;

use super::assumptions::Assumptions;
use super::availability_group::{AvailabilityGroup, Listener, Replica};
use super::call::CallGraph;
use super::client::Client;
use super::cluster::Cluster;
use super::domain::Domain;
use super::group::Group;
use super::group_set::{AffinityRule, GroupSet};
use super::ids::*;
use super::object::Object;
use super::promise::Promise;
use super::rates::Rates;
use super::registry::{Checkpoint, Entry};
use super::resource::{Resource, ResourceKind};
use super::service::{Service, ServiceKind};
use super::ssis::{Configuration, IntendedConfig, ServiceConfig, SqlTarget};
use super::storage::{File, FilePath, Store};
use super::transfer::Transfer;
use super::unknown::UnknownFact;
use super::version::SqlVersion;

/// A cluster with its roles, services, files and clients. A run reads it and never changes it.
#[derive(Debug, Clone)]
pub struct Estate {
    /// The name of the estate, which describes one cluster.
    pub name: String,
    /// The SQL Server release of the SSIS service, and of each instance that has no other.
    pub sql_server: Option<SqlVersion>,
    /// The cluster and its nodes.
    pub cluster: Cluster,
    /// The groups (clustered roles), sorted by name.
    pub groups: IdVec<GroupId, Group>,
    /// Every group except the core group `Cluster Group`, highest priority first.
    pub by_priority: Vec<GroupId>,
    /// The groups that contain a virtual machine.
    pub virtual_machines: Vec<GroupId>,
    /// The group sets, which order the start of groups, sorted by name; empty before Windows Server 2016.
    pub group_sets: IdVec<GroupSetId, GroupSet>,
    /// The enabled affinity rules; empty before Windows Server 2022.
    pub affinity_rules: Vec<AffinityRule>,
    /// The cluster resources, sorted by name.
    pub resources: IdVec<ResourceId, Resource>,
    /// The Windows services of all nodes, sorted by node.
    pub services: IdVec<ServiceId, Service>,
    /// The SSIS clients, sorted by name.
    pub clients: IdVec<ClientId, Client>,
    /// The names of the registry values that the simulation tracks.
    pub entries: IdVec<EntryId, Entry>,
    /// The distinct strings that registry values can hold, each stored once.
    pub data: IdVec<DataId, String>,
    /// Maps each string that a registry value can hold to the SSIS configuration file at that path; `None`
    /// for an empty string.
    pub configuration_paths: IdVec<DataId, Option<FilePath>>,
    /// The registry checkpoints that exist at the start, followed by those that the script adds.
    pub checkpoints: IdVec<CheckpointId, Checkpoint>,
    /// The SSIS configuration files that exist at the start or that the script creates.
    pub files: IdVec<FileId, File>,
    /// The content of each SSIS configuration file when the scenario starts; `None` if the file does not
    /// exist.
    pub file_contents: IdVec<FileId, Option<ContentId>>,
    /// Every SSIS configuration that a file can hold. The first is the built-in default.
    pub contents: IdVec<ContentId, ServiceConfig>,
    /// The folders and msdb databases that can hold SSIS packages.
    pub stores: IdVec<StoreId, Store>,
    /// The names of the SSIS packages.
    pub packages: IdVec<PackageId, String>,
    /// For each SSIS service, the registry values that can hold the path of its configuration file. The first
    /// that exists is used.
    pub configuration_entries: IdVec<ServiceId, Vec<EntryId>>,
    /// For each SSIS service, the configuration file that it falls back to when the registry names none
    /// (event 274).
    pub default_files: IdVec<ServiceId, Option<FileId>>,
    /// The intended configuration of each clustered SSIS service.
    pub intended: Vec<IntendedConfig>,
    /// The SSIS package size and network speed, which determine how long a package takes to load from or save
    /// to msdb.
    pub transfer: Transfer,
    /// The promises that the estate claims.
    pub promises: Vec<Promise>,
    /// The values that are assumed for undocumented behavior of Windows and SQL Server.
    pub assumptions: Assumptions,
    /// The Active Directory domain and its relevant accounts.
    pub domain: Domain,
    /// The failure rates and repair times from which downtime is estimated.
    pub rates: Rates,
    /// The SQL Server instance that non-clustered SSIS services should use, if the estate names one.
    pub stand_alone_sql: Option<SqlTarget>,
    /// The settings that could not be imported from the real cluster.
    pub unknown: Vec<UnknownFact>,
    /// Whether the real cluster can have further roles, because the estate was read from SQL Server.
    pub has_only_availability_groups: bool,
    /// Whether the estate rests on the answers and defaults of `callboard new`.
    pub is_from_answers: bool,
    #[doc(hidden)]
    pub import_warnings: Vec<super::unknown::ImportWarning>,
    /// The availability groups whose replicas the estate lists, in the order of their resource ids.
    pub availability_groups: Vec<AvailabilityGroup>,
    /// The replicas of all availability groups, sorted by group.
    pub replicas: IdVec<ReplicaId, Replica>,
    /// The listeners of all availability groups, whether or not the estate lists their replicas.
    pub listeners: Vec<Listener>,
    /// The availability groups for which the estate lists neither replicas nor possible owners, whose
    /// failover targets are therefore unknown.
    pub availability_groups_with_unknown_owners: Vec<ResourceId>,
    /// The clients and services that call each other, for checking credential delegation.
    pub call_graph: CallGraph,
    /// Whether work may be skipped that cannot change an answer. Tests turn that off, and compare.
    #[doc(hidden)]
    pub allows_shortcuts: bool,
    #[doc(hidden)]
    pub database_disks: super::storage::DatabaseDisks,
}

/// Returns every group except the core group `Cluster Group`, highest priority first (`wsfc:W-START-01`).
pub fn in_priority_order(groups: &IdVec<GroupId, Group>) -> Vec<GroupId> {
    let mut order: Vec<GroupId> = groups.ids().filter(|group| !groups[*group].core).collect();
    order.sort_by_key(|group| Reverse(groups[*group].priority));
    order
}

/// Returns the groups that contain a virtual machine.
pub fn virtual_machines(groups: &IdVec<GroupId, Group>) -> Vec<GroupId> {
    groups.ids().filter(|group| groups[*group].virtual_machine).collect()
}

impl Estate {
    /// Lets each availability group start, although the instance of its primary is stopped.
    #[doc(hidden)]
    pub fn ignore_stopped_primaries(&mut self) {
        for group in &mut self.availability_groups {
            group.stopped_instances.clear();
        }
    }

    /// Lets clients reach a role on a node, although the cloud network does not follow its address by itself.
    #[doc(hidden)]
    pub fn route_role_to(&mut self, role: GroupId, node: NodeId) {
        for id in self.groups[role].resources.clone() {
            let unreachable = &mut self.resources[id].unreachable_on;
            *unreachable = unreachable.difference(NodeSet::of(node));
        }
    }

    /// Returns the import warnings that `earlier` lacks. Only texts are compared, because each export has its
    /// own file names.
    #[doc(hidden)]
    pub fn import_warnings_since<'a>(
        &'a self,
        earlier: &'a Estate,
    ) -> impl Iterator<Item = &'a super::unknown::ImportWarning> {
        let is_known = |text: &String| earlier.import_warnings.iter().any(|known| known.text == *text);
        self.import_warnings.iter().filter(move |warning| warning.could_decide && !is_known(&warning.text))
    }

    /// Returns the core group `Cluster Group`, if the estate has one.
    pub fn core_group(&self) -> Option<GroupId> {
        self.groups.find(|group| group.core)
    }

    /// Returns the `Network Name` resources of a group, sorted by name.
    pub fn network_names(&self, group: GroupId) -> impl Iterator<Item = ResourceId> {
        self.groups[group]
            .resources
            .iter()
            .copied()
            .filter(|resource| matches!(self.resources[*resource].kind, ResourceKind::NetworkName { .. }))
    }

    /// Returns the intended configuration of a resource, if it is a clustered SSIS service.
    pub fn intended_config(&self, resource: ResourceId) -> Option<&IntendedConfig> {
        self.intended.iter().find(|intended| intended.resource == resource)
    }

    /// Returns whether a resource appears only in OR dependencies, so that none of its dependents needs this
    /// particular resource (`wsfc:W-DEP-06`).
    pub fn is_alternative(&self, resource: ResourceId) -> bool {
        let needs_it_alone = |dependent: &ResourceId| {
            self.resources[*dependent].depends_on.parts.iter().any(|part| part.any_of == [resource])
        };
        let dependents = &self.resources[resource].dependents;
        if dependents.is_empty() {
            self.is_assumed_redundant_address(resource)
        } else {
            !dependents.iter().any(needs_it_alone)
        }
    }

    /// Returns whether a resource is an IP address of a subnet in which a node has no adapter.
    pub fn is_outside_subnet(&self, resource: ResourceId, node: NodeId) -> bool {
        let address = &self.resources[resource];
        let ResourceKind::IpAddress { network } = address.kind else { return false };
        address.nodes_in_other_subnets.contains(node)
            || network.is_some_and(|network| !self.cluster.networks[network].nodes.contains(node))
    }

    /// Returns whether an IP address is the standby address of an online network name: it is in another
    /// subnet than the role's owner node. Windows shows it as Offline, and starts it when the role moves to
    /// that subnet.
    pub fn is_standby_address(&self, resource: ResourceId) -> bool {
        let address = &self.resources[resource];
        self.is_outside_subnet(resource, self.groups[address.group].owner_node)
            && self.is_alternative(resource)
            && address.dependents.iter().any(|name| self.resources[*name].starts_online)
    }

    /// Returns whether an IP address is assumed to be one of several alternatives for a network name, because
    /// its role's dependencies were not imported and the role has, or seems to have, addresses in different networks.
    fn is_assumed_redundant_address(&self, resource: ResourceId) -> bool {
        let address = &self.resources[resource];
        let role = address.group;
        if self.unknown.is_empty() || !matches!(address.kind, ResourceKind::IpAddress { .. }) {
            return false;
        }

        let members = self.groups[role].resources.iter().map(|member| &self.resources[*member]);
        let mut addresses =
            members.clone().filter(|member| matches!(member.kind, ResourceKind::IpAddress { .. }));
        let mut names = members.filter(|member| matches!(member.kind, ResourceKind::NetworkName { .. }));
        // A plain listing has no networks. There, only the states show which address is for another subnet.
        let looks_like_standby = !address.starts_online
            && !address.starts_failed
            && self.is_unknown(Object::Resource(resource), "network")
            && addresses.clone().any(|other| other.starts_online)
            && names.any(|name| name.starts_online);

        (looks_like_standby || addresses.any(|other| other.kind != address.kind))
            && self.unknown.iter().any(|fact| fact.key == "depends-on" && fact.role(self) == Some(role))
    }

    /// Whether a resource is the telemetry service beside a database, which no client uses. Any other service
    /// may matter to somebody, whatever its restart policy says.
    pub fn is_helper(&self, resource: ResourceId) -> bool {
        let info = &self.resources[resource];
        // No client needs the second resource of SSIS either.
        if info.is_leftover {
            return true;
        }
        let service_name = if let ResourceKind::GenericService { service_name, .. } = &info.kind {
            service_name.as_str()
        } else if info.kind == ResourceKind::Other
            && self.is_unknown(Object::Resource(resource), "service-name")
        {
            ""
        } else {
            return false;
        };
        let mut members = self.groups[info.group].resources.iter();
        super::service::is_telemetry(&info.name, service_name)
            && members.any(|other| self.resources[*other].is_sql_instance_or_availability_group())
    }

    /// Returns the resources that must work for clients to use a role. This excludes IP addresses that are
    /// only one option of an OR dependency, and helpers of a database (such as its agent) that the estate
    /// keeps offline.
    pub fn required_resources(&self, role: GroupId) -> impl Iterator<Item = ResourceId> {
        let members = &self.groups[role].resources;
        let is_switched_off = |resource: ResourceId| {
            !self.resources[resource].starts_online
                && !self.resources[resource].is_sql_instance_or_availability_group()
                && self.intended_config(resource).is_none()
                && members.iter().any(|other| self.resources[*other].is_sql_instance_or_availability_group())
        };
        members
            .iter()
            .copied()
            .filter(move |resource| !self.is_alternative(*resource) && !is_switched_off(*resource))
            .filter(move |resource| !self.database_disks.unneeded.contains(resource))
    }

    /// Returns the dependency path from `dependent` (exclusive) down to `provider`. It is empty if
    /// `dependent` can be online without `provider`.
    pub fn dependency_path(&self, dependent: ResourceId, provider: ResourceId) -> Vec<ResourceId> {
        let mut requires_via: IdVec<ResourceId, Option<ResourceId>> =
            self.resources.iter().map(|_| None).collect();
        requires_via[provider] = Some(provider);
        let mut to_visit = vec![provider];
        while let Some(current) = to_visit.pop() {
            for candidate in &self.resources[current].dependents {
                let mut parts = self.resources[*candidate].depends_on.parts.iter();
                let needs = parts.any(|part| part.any_of.iter().all(|one| requires_via[*one].is_some()));
                if requires_via[*candidate].is_none() && needs {
                    requires_via[*candidate] = Some(current);
                    to_visit.push(*candidate);
                }
            }
        }
        let next = |resource: &ResourceId| requires_via[*resource].filter(|_| *resource != provider);
        std::iter::successors(Some(dependent), next).skip(1).collect()
    }

    /// Returns the Windows services that are installed on a node.
    pub fn services_on(&self, node: NodeId) -> impl Iterator<Item = ServiceId> + use<> {
        let position = |comes_before: fn(NodeId, NodeId) -> bool| {
            self.services.as_slice().partition_point(|service| comes_before(service.node, node))
        };
        (position(|host, node| host < node)..position(|host, node| host <= node)).map(ServiceId::from_index)
    }

    /// Returns the Windows service that a Generic Service resource controls on a node.
    pub fn service_of(&self, resource: ResourceId, node: NodeId) -> Option<ServiceId> {
        match &self.resources[resource].kind {
            ResourceKind::GenericService { installed, .. } => installed[node],
            _ => None,
        }
    }

    /// Returns whether a service is an SSIS service.
    pub fn is_ssis(&self, service: ServiceId) -> bool {
        matches!(self.services[service].kind, ServiceKind::Ssis(_))
    }

    /// Returns the configuration that SSIS uses, given the content of its configuration file: that content if
    /// it is valid, one without package folders if it is unknown, and the built-in defaults if it is invalid.
    pub fn configuration(&self, content: ContentId) -> &Configuration {
        static EMPTY_SSIS_CONFIGURATION: Configuration =
            Configuration { stop_executing_packages_on_shutdown: true, folders: Vec::new() };
        match (&self.contents[content], &self.contents[super::ssis::built_in_defaults()]) {
            (ServiceConfig::Valid(own), _) => own,
            (ServiceConfig::Unknown, _) => &EMPTY_SSIS_CONFIGURATION,
            (_, ServiceConfig::Valid(defaults)) => defaults,
            _ => unreachable!("lowering puts the valid built-in defaults first"),
        }
    }
}
