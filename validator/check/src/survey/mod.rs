//! The name-resolution stage. A [`Survey`] is an estate file with its names resolved to indexes and its
//! referenced files loaded. Rules inspect it, and it is then lowered to the simulator's model. It may still
//! be invalid.
//!
//! `package_stores` is the one place that resolves the folders of an SSIS configuration. `script` reads the steps
//! of scenarios and what-ifs alike. `workstation` is the one place that assumes a client computer.

mod access;
pub(crate) mod after;
mod barred_nodes;
pub(crate) mod build;
mod callers;
pub(crate) mod capacity;
mod cloud;
pub(crate) mod computer_names;
pub mod dependencies;
pub mod directory;
mod disks;
pub mod files;
pub(crate) mod flaws;
mod heartbeats;
mod hosts;
pub(crate) mod identifiers;
pub mod instance_names;
mod intent;
pub mod keys;
pub(crate) mod listeners;
pub(crate) mod package_stores;
mod partners;
pub mod paths;
pub(crate) mod placement;
mod providers;
pub mod registry;
mod releases;
pub(crate) mod replicas;
pub mod rights;
pub mod script;
pub mod server_names;
pub(crate) mod server_objects;
pub(crate) mod services;
mod sites;
pub(crate) mod space;
pub(crate) mod sql_hosts;
pub(crate) mod ssis;
mod ssis_files;
mod ssis_leftovers;
pub(crate) mod stores;
mod subnets;
pub mod trusts;
pub(crate) mod unknown;
pub(crate) mod witness;
pub(crate) mod workstation;

use std::collections::{BTreeSet, HashMap};
use std::ops::Deref;
use std::sync::{Arc, OnceLock};

use callboard_sim::delegation::trust::Trusts;
use callboard_sim::model::client::Access;
use callboard_sim::model::platform::Platform;
use callboard_sim::model::version::{SqlVersion, SsisReleaseNames, WindowsVersion};

use crate::document::estate::AcknowledgeDocument;
use crate::document::estate::{ClientDocument, EstateDocument};
use crate::source::{Located, Place};
use crate::words::{accounts, names};
use dependencies::{DependencyProblem, Expression};
use files::{FileFacts, FolderFacts};
use registry::{CheckpointFacts, RegistryValues};

pub use crate::words::names::{folded, same_name};
pub use crate::words::resource_types::ResourceType;

/// The version-specific SSIS service name and registry key that validation rules expect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SsisNameProfile {
    /// The name of this set of expected SSIS names (service and registry key), such as `seed-strict` or
    /// `sql2016`.
    pub name: &'static str,
    /// The expected name of the SSIS Windows service.
    pub service_name: &'static str,
    /// The expected SQL Server version number in registry keys and paths, such as `130`.
    pub number: &'static str,
    /// The expected registry key for the path of the configuration file, relative to HKLM.
    pub configuration_key: &'static str,
}

/// The SSIS service name and registry key exactly as Microsoft's original procedure for clustering SSIS gives
/// them, whichever release is installed.
pub(crate) const ORIGINAL_PROCEDURE_PROFILE: SsisNameProfile = SsisNameProfile {
    name: "seed-strict",
    service_name: "MsDtsServer",
    number: "100",
    configuration_key: r"SOFTWARE\Microsoft\Microsoft SQL Server\100\SSIS\ServiceConfigFile",
};

/// Returns the SSIS service name and registry key that validation rules expect for a SQL Server release.
pub(crate) fn ssis_profile_for_release(version: SqlVersion) -> SsisNameProfile {
    const PROFILE_NAMES: [&str; 10] = [
        "sql2005",
        "sql2008",
        "sql2008r2",
        "sql2012",
        "sql2014",
        "sql2016",
        "sql2017",
        "sql2019",
        "sql2022",
        "sql2025",
    ];
    let SsisReleaseNames { number, service_name, configuration_key, .. } = *version.ssis_names();
    SsisNameProfile { name: PROFILE_NAMES[version as usize], service_name, number, configuration_key }
}

/// An estate file after name resolution: objects refer to each other by index, and referenced files are
/// loaded.
#[derive(Debug, Clone)]
pub struct Survey {
    /// The deserialized estate file.
    pub document: EstateDocument,
    /// The acknowledgments that have expired. They are taken out of `document`, so that nothing applies them.
    pub expired_acknowledgments: Vec<Located<AcknowledgeDocument>>,
    /// The domains that the file names or shows, and the valid trusts between them.
    pub(crate) trusts: Arc<Trusts>,
    /// The Windows Server release, if the file states a valid one.
    pub windows: Option<WindowsVersion>,
    /// The SQL Server release, if the file states a valid one.
    pub sql: Option<SqlVersion>,
    /// The SSIS service name and registry key that validation rules expect. `None` if the file states neither
    /// a SQL Server release nor a profile.
    pub profile: Option<SsisNameProfile>,
    /// The place where the nodes run.
    pub platform: Platform,
    /// The cluster nodes, in file order.
    pub nodes: Vec<NodeFacts>,
    /// Cluster networks, in the order of the file.
    pub networks: Vec<NetworkFacts>,
    /// The roles (resource groups), in file order.
    pub groups: Vec<GroupFacts>,
    /// The cluster resources, in file order.
    pub resources: Vec<ResourceFacts>,
    /// The drive letters and mount points of the clustered disks.
    pub volumes: paths::Volumes,
    /// The SSIS configuration files on nodes, disks and shares.
    pub files: Vec<FileFacts>,
    /// The SSIS package folders on nodes, disks and shares.
    pub folders: Vec<FolderFacts>,
    /// The registry checkpoints of all resources.
    pub checkpoints: Vec<CheckpointFacts>,
    /// The clients that use SSIS, in file order. Clients that only make a `[[call]]` to another service are
    /// in `calling_clients` instead, and are removed from `document` too.
    pub clients: Vec<ClientFacts>,
    /// The clients that start a `[[call]]` to a service, in file order.
    pub(crate) calling_clients: Vec<Located<ClientDocument>>,
    /// The availability group replicas, sorted by the resource index of their group and then in file order.
    pub replicas: Vec<replicas::ReplicaFacts>,
    /// The objects that differ between replicas, sorted by group, kind and name.
    pub server_objects: Vec<server_objects::ServerObjectFacts>,
    /// The clients that bypass a listener, sorted by group and name.
    pub direct_clients: Vec<server_objects::DirectClientFacts>,
    /// The duplicate and missing names of nodes, roles and other objects. Any of them prevents a simulation.
    pub name_problems: Vec<NameProblem>,
    /// The source location for findings about the estate file as a whole.
    pub place: Place,
    /// The indexes of the resources that run SSIS. Cached, because every SSIS rule needs them.
    ssis_resource_indexes: Vec<usize>,
    pub(crate) ssis_leftovers: Vec<ssis_leftovers::Leftover>,
    /// Maps a lowercase service name to its installations, as (node index, service index) in node order.
    service_installations: HashMap<String, Vec<(usize, usize)>>,
    sql_servers: Vec<(usize, String, String)>,
    dependency_problems: Vec<DependencyProblem>,
    identifier_problems: OnceLock<identifiers::IdentifierProblems>,
    flaws: OnceLock<flaws::Flaws>,
    host_index: OnceLock<hosts::HostIndex>,
    path_index: OnceLock<package_stores::PathIndex>,
    ssis_configurations: OnceLock<Vec<package_stores::ResolvedConfiguration>>,
    default_possible_owners: PossibleOwnerNodes,
    /// The services that are assumed to be installed because the node's services were not read, as (node
    /// index, name).
    pub(crate) services_assumed_installed: BTreeSet<(usize, String)>,
    /// The keys listed under `unknown`, whose values were not read from the real cluster.
    pub(crate) keys_listed_as_unknown: BTreeSet<(unknown::EstateTableRef, &'static str)>,
    /// The nodes, disks and shares for which the estate lists files or folders, even if the list is empty.
    locations_with_file_lists: BTreeSet<files::FileLocation>,
    node_names: NameIndex,
    pub(crate) network_names: NameIndex,
    pub(crate) group_names: NameIndex,
    pub(crate) resource_names: NameIndex,
    pub(crate) client_names: NameIndex,
}

/// A case-insensitive map from a name to the index of the first object that has it.
#[derive(Debug, Clone, Default)]
pub(crate) struct NameIndex(HashMap<String, usize>);

impl NameIndex {
    fn get(&self, name: &str) -> Option<usize> {
        self.0.get(&folded(name)).copied()
    }

    /// Returns the indexes of the named objects, such as nodes or roles, sorted by name.
    pub(crate) fn indexes_sorted_by_name(&self) -> Vec<usize> {
        let mut named: Vec<(&str, usize)> =
            self.0.iter().map(|(name, index)| (name.as_str(), *index)).collect();
        named.sort_unstable();
        named.into_iter().map(|(_, index)| index).collect()
    }

    /// Registers a name for `index`. If it is already in use, returns the index of the earlier object.
    fn insert_if_absent(&mut self, name: &str, index: usize) -> Option<usize> {
        let first = *self.0.entry(folded(name)).or_insert(index);
        (first != index).then_some(first)
    }
}

/// A node, role or other object whose name is missing or not unique.
#[derive(Debug, Clone)]
pub struct NameProblem {
    /// The kind of object, such as "node" or "resource".
    pub kind: &'static str,
    /// The duplicate name. Empty if the name is missing.
    pub name: String,
    /// The source location of the duplicate name, or of the node, role or other object that has no name.
    pub place: Place,
    /// The source location of the first use of a duplicate name. `None` if the name is missing.
    pub first: Option<Place>,
}

/// A cluster node, with its registry and services resolved.
#[derive(Debug, Clone)]
pub struct NodeFacts {
    /// The computer name of the node.
    pub name: Located<String>,
    /// The node's cluster NodeID, which orders the nodes.
    pub number: u16,
    /// The values in the node's registry export.
    pub registry: RegistryValues,
    /// Whether the estate has a readable registry export for this node.
    pub registry_known: bool,
    /// The Windows services installed on the node.
    pub services: Vec<ServiceFacts>,
    /// The accounts that have remote DCOM access to SSIS. `None` if not stated.
    pub dcom: Option<Vec<String>>,
    /// The Windows Server release on the node, if the file states a valid one.
    pub windows: Option<WindowsVersion>,
    /// The SQL Server release on the node, if it states one of its own.
    pub sql_server: Option<SqlVersion>,
}

/// The name of the default network, which connects all nodes if an estate lists no networks.
pub const DEFAULT_NETWORK_NAME: &str = "Cluster Network 1";

/// A cluster network, with its nodes resolved.
#[derive(Debug, Clone)]
pub struct NetworkFacts {
    /// The name of the network.
    pub name: Located<String>,
    /// The indexes of the nodes that are connected to the network.
    pub nodes: Vec<usize>,
}

/// A Windows service that is installed on a node.
#[derive(Debug, Clone)]
pub struct ServiceFacts {
    /// The short service name, such as `MsDtsServer130`.
    pub name: Located<String>,
}

/// A role (resource group), with its nodes and resources resolved.
#[derive(Debug, Clone)]
pub struct GroupFacts {
    /// The name of the role.
    pub name: Located<String>,
    /// The index of the owner node, if the file names a valid one.
    pub owner: Option<usize>,
    /// The indexes of the preferred owner nodes, best first.
    pub preferred: Vec<usize>,
    /// The indexes of the resources in the role.
    pub members: Vec<usize>,
    common_possible_owners: PossibleOwnerNodes,
}

impl GroupFacts {
    /// Whether this is `Cluster Group`, the role that holds the cluster's name and witness.
    pub(crate) fn is_core(&self) -> bool {
        same_name(&self.name.value, "Cluster Group")
    }
}

/// The indexes of the nodes that can own a resource or role. The list is reference-counted, so that resources
/// with default owners can share it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PossibleOwnerNodes(Arc<[usize]>);

impl PossibleOwnerNodes {
    fn ptr_eq(&self, other: &PossibleOwnerNodes) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl FromIterator<usize> for PossibleOwnerNodes {
    fn from_iter<I: IntoIterator<Item = usize>>(nodes: I) -> Self {
        PossibleOwnerNodes(nodes.into_iter().collect())
    }
}

impl Deref for PossibleOwnerNodes {
    type Target = [usize];

    fn deref(&self) -> &[usize] {
        &self.0
    }
}

impl<'a> IntoIterator for &'a PossibleOwnerNodes {
    type Item = &'a usize;
    type IntoIter = std::slice::Iter<'a, usize>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

/// A cluster resource, with its role, owners and dependencies resolved.
#[derive(Debug, Clone)]
pub struct ResourceFacts {
    /// The name of the resource.
    pub name: Located<String>,
    /// The resource type, such as a disk or an IP address.
    pub kind: ResourceType,
    /// The index of the resource's role, if the file names a valid one.
    pub group: Option<usize>,
    /// The indexes of the possible owner nodes. All nodes if the file lists none.
    pub owners: PossibleOwnerNodes,
    /// The listed possible owners that are not nodes of the estate.
    pub unknown_owners: Vec<Located<String>>,
    /// The resources that this one depends on.
    pub depends_on: Expression,
}

/// A user on a client computer, with defaults filled in.
#[derive(Debug, Clone)]
pub struct ClientFacts {
    /// The name by which script steps and `[[promise]]` tables refer to the client.
    pub name: Located<String>,
    /// The name of the computer that the user works on.
    pub computer: String,
    /// The index of the client's computer among the nodes, if it is a cluster node.
    pub node: Option<usize>,
    /// The account name of the user.
    pub user: String,
    /// The account names of the user and the user's groups.
    pub principals: Vec<String>,
    /// The server name that the user types in Management Studio, if the estate states it.
    pub connects_to: Option<Located<String>>,
    /// The client's position among all `[[client]]` tables of the file.
    pub position: usize,
    /// Whether callboard has added the client, so that it has no table in the file.
    pub is_assumed: bool,
}

impl ClientFacts {
    /// Decides whether a DCOM access list admits the user. A SID that was not resolved to a name may be one of the
    /// user's groups, so it proves no denial.
    pub(crate) fn dcom_access(&self, allowed: &[String]) -> Access {
        if allowed.iter().any(|name| self.matches_principal(name)) {
            Access::Granted
        } else if allowed.iter().any(|name| accounts::is_unresolved_sid(name)) {
            Access::NotStated
        } else {
            Access::Denied
        }
    }

    /// Whether an access list entry matches the client's user or one of the user's groups.
    pub(crate) fn matches_principal(&self, name: &str) -> bool {
        accounts::acl_entry_covers_account(name, &self.user)
            || self.principals.iter().any(|group| accounts::acl_entry_names_account(name, group))
    }
}

impl Survey {
    /// Finds the index of a node by its short or DNS name.
    pub fn node(&self, name: &str) -> Option<usize> {
        self.node_names.get(name).or_else(|| self.node_names.get(names::short_computer_name(name)))
    }

    /// Finds the index of a cluster network by name.
    pub(crate) fn network(&self, name: &str) -> Option<usize> {
        self.network_names.get(name)
    }

    /// Returns the indexes of the nodes in a site.
    pub(crate) fn nodes_of_site(&self, site: &str) -> Vec<usize> {
        let stated = |node: &usize| self.document.node[*node].value.site.text();
        (0..self.nodes.len())
            .filter(|node| stated(node).is_some_and(|stated| same_name(stated, site)))
            .collect()
    }

    /// Finds the index of a role by name, which may have the prefix `role:`.
    pub fn group(&self, name: &str) -> Option<usize> {
        self.group_names.get(name).or_else(|| self.group_names.get(names::strip_role_prefix(name)?))
    }

    /// Finds the index of a resource by name, which may have the prefix `resource:`.
    pub fn resource(&self, name: &str) -> Option<usize> {
        self.resource_names.get(name).or_else(|| self.resource_names.get(names::strip_resource_prefix(name)?))
    }

    /// Iterates over the clients for which the estate file states a user account (the key `user`).
    pub(crate) fn clients_with_explicit_user(&self) -> impl Iterator<Item = &ClientFacts> {
        let stated =
            |(_, document): &(&ClientFacts, &Located<ClientDocument>)| document.value.user.0.is_some();
        self.clients.iter().zip(&self.document.client).filter(stated).map(|(client, _)| client)
    }

    /// Lists the client computers that are not cluster nodes, for use in a message.
    pub(crate) fn describe_client_computers(&self) -> String {
        let non_nodes = self.clients.iter().filter(|client| client.node.is_none() && !client.is_assumed);
        let names: Vec<&str> = non_nodes.map(|client| client.name.value.as_str()).collect();
        if names.is_empty() { "any client computer".to_owned() } else { names.join(", ") }
    }

    /// Finds the index of a client by name.
    pub(crate) fn client(&self, name: &str) -> Option<usize> {
        self.client_names.get(name)
    }

    /// Iterates over the indexes of the resources in a role.
    pub(crate) fn resources_in(&self, group: usize) -> impl Iterator<Item = usize> + '_ {
        self.groups[group].members.iter().copied()
    }

    /// Iterates over the indexes of the resources of one type.
    pub fn resources_of_type(&self, kind: ResourceType) -> impl Iterator<Item = usize> {
        (0..self.resources.len()).filter(move |resource| self.resources[*resource].kind == kind)
    }

    /// Returns the nodes that are possible owners of every resource that a role needs there.
    pub(crate) fn possible_owners_of_role(&self, group: usize) -> &[usize] {
        &self.groups[group].common_possible_owners
    }

    fn find_common_owners(&self, group: usize) -> PossibleOwnerNodes {
        let has_own_list = |one: &usize| !self.resources[*one].owners.ptr_eq(&self.default_possible_owners);
        let mut limited = self.resources_in(group).filter(has_own_list).peekable();
        if limited.peek().is_none() {
            return self.default_possible_owners.clone();
        }
        let mut hosts = self.default_possible_owners.to_vec();
        for resource in limited {
            hosts.retain(|node| !self.bars_role(resource, *node));
        }
        hosts.into_iter().collect()
    }

    /// Describes the possible owners of a resource for a message, such as "can run only on N1".
    pub(crate) fn describe_possible_owners(&self, resource: usize) -> String {
        let owners = self.resources[resource].owners.iter().map(|node| self.nodes[*node].name.value.as_str());
        let owners: Vec<&str> = owners.collect();
        if owners.is_empty() {
            "has no possible owner".to_owned()
        } else {
            format!("can run only on {}", owners.join(", "))
        }
    }

    /// Whether all names are unique and all dependencies are valid, so that the estate can be converted to
    /// the simulator's model.
    pub(crate) fn is_structurally_valid(&self) -> bool {
        self.name_problems.is_empty() && self.dependency_problems.is_empty()
    }
}
