//! The state of a cluster at one moment, in `runs/1` and `what-if/1`. All names are borrowed from the estate.

use std::collections::BTreeMap;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::model::ssis::FolderStore;
use callboard_sim::quorum;
use callboard_sim::status::GroupStatus;
use callboard_sim::world::{LoadedSsisConfig, World};
use callboard_sim::{record_text, ssis};
use schemars::JsonSchema;
use serde::Serialize;

/// The state of every role, resource and node at one moment.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct StatusV1<'a> {
    /// The state of each role (resource group), by name.
    pub(crate) groups: BTreeMap<&'a str, GroupV1<'a>>,
    /// The state of each resource, by name.
    pub(crate) resources: BTreeMap<&'a str, ResourceV1<'a>>,
    /// The state of each node, by name.
    pub(crate) nodes: BTreeMap<&'a str, NodeV1>,
    /// The state of the quorum.
    pub(crate) quorum: QuorumV1,
}

/// The state of a role (resource group).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub(crate) struct GroupV1<'a> {
    /// The role's state, such as `Online`.
    pub(crate) state: &'static str,
    /// The node that owns the role.
    pub(crate) owner: &'a str,
    /// The `StatusInformation` flags that are set: `queued for move`, `waiting to start`,
    /// `anti-affinity conflict`.
    pub(crate) status: Vec<&'static str>,
}

/// The state of a cluster resource.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub(crate) struct ResourceV1<'a> {
    /// The resource's state, such as `Online`.
    pub(crate) state: &'static str,
    /// The node that owns the resource's role.
    pub(crate) node: &'a str,
    /// The `StatusInformation` flags that are set: `locked`.
    pub(crate) status: Vec<&'static str>,
    /// The configuration that an online SSIS service has loaded: `as-intended`, `wrong-file`, `wrong-values`,
    /// `defaults` or `default-file`.
    pub(crate) effective: Option<&'static str>,
    /// Whether a restart of the SSIS service would load a different configuration.
    pub(crate) stale: Option<bool>,
    /// The configuration values that the SSIS service is using.
    pub(crate) in_force: Option<LoadedConfigurationV1<'a>>,
}

/// The configuration that a running SSIS service has loaded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "InForceV1")]
pub(crate) struct LoadedConfigurationV1<'a> {
    /// The file or default that the configuration was loaded from.
    pub(crate) source: String,
    /// Every `ServerName` of the SSIS configuration, as the file has it.
    pub(crate) server_names: Vec<&'a str>,
    /// Every `StorePath` of the SSIS configuration, as the file has it.
    pub(crate) store_paths: Vec<&'a str>,
}

/// The state of a cluster node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub(crate) struct NodeV1 {
    /// The node's state, such as `Up`.
    pub(crate) state: &'static str,
    /// The node's current quorum vote: 0 or 1.
    pub(crate) vote: u8,
    /// The node's `StatusInformation`, such as `Normal`, `DrainInProgress`, `DrainCompleted` or
    /// `DrainFailed`.
    pub(crate) status: &'static str,
}

/// The state of the cluster's quorum.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub(crate) struct QuorumV1 {
    /// Whether the cluster has quorum and is running.
    pub(crate) held: bool,
    /// The number of votes that the running cluster holds.
    pub(crate) votes: u32,
    /// The number of votes needed for a majority.
    pub(crate) needed: u32,
}

impl<'a> StatusV1<'a> {
    /// Captures the state of every role, resource and node in `world`.
    pub fn of(estate: &'a Estate, world: &World) -> Self {
        let groups = estate.groups.pairs();
        let resources = estate.resources.pairs();
        let nodes = estate.cluster.nodes.pairs();
        let holds = quorum::holds_witness(estate, world, world.view);
        StatusV1 {
            groups: groups.map(|(id, info)| (info.name.as_str(), group_status(estate, world, id))).collect(),
            resources: resources
                .map(|(id, info)| (info.name.as_str(), resource_status(estate, world, id)))
                .collect(),
            nodes: nodes.map(|(id, info)| (info.name.as_str(), node_status(world, id))).collect(),
            quorum: QuorumV1 {
                held: !world.view.is_empty(),
                votes: world.votes.held_by(world.view, holds),
                needed: world.votes.needed(),
            },
        }
    }

    /// Returns only the entries that differ from `other`. The quorum is always included.
    pub(crate) fn differing_from(&self, other: &StatusV1<'a>) -> StatusV1<'a> {
        fn differing_entries<'k, V: Clone + PartialEq>(
            ours: &BTreeMap<&'k str, V>,
            theirs: &BTreeMap<&'k str, V>,
        ) -> BTreeMap<&'k str, V> {
            let differs = |(name, ours): &(&&str, &V)| theirs.get(*name) != Some(*ours);
            ours.iter().filter(differs).map(|(name, value)| (*name, value.clone())).collect()
        }
        StatusV1 {
            groups: differing_entries(&self.groups, &other.groups),
            resources: differing_entries(&self.resources, &other.resources),
            nodes: differing_entries(&self.nodes, &other.nodes),
            quorum: self.quorum.clone(),
        }
    }
}

fn node_name(estate: &Estate, node: NodeId) -> &str {
    &estate.cluster.nodes[node].name
}

fn group_status<'a>(estate: &'a Estate, world: &World, group: GroupId) -> GroupV1<'a> {
    GroupV1 {
        state: world.group_state(estate, group).name(),
        owner: node_name(estate, world.groups[group].owner),
        status: GroupStatus::of(estate, world, group).into_iter().map(GroupStatus::name).collect(),
    }
}

fn resource_status<'a>(estate: &'a Estate, world: &World, resource: ResourceId) -> ResourceV1<'a> {
    ResourceV1 {
        state: world.resources[resource].state.name(),
        node: node_name(estate, world.owner_of(estate, resource)),
        status: if estate.resources[resource].locked { vec!["locked"] } else { Vec::new() },
        effective: ssis::effective_config(estate, world, resource).map(ssis::EffectiveConfig::name),
        stale: ssis::is_loaded_config_stale(estate, world, resource),
        in_force: ssis::running_service_and_config(estate, world, resource)
            .map(|(_, loaded)| loaded_configuration(estate, loaded)),
    }
}

fn node_status(world: &World, node: NodeId) -> NodeV1 {
    NodeV1 {
        state: world.node_state(node).name(),
        vote: u8::from(world.votes.nodes.contains(node)),
        status: world.nodes[node].status.name(),
    }
}

fn loaded_configuration(estate: &Estate, loaded: LoadedSsisConfig) -> LoadedConfigurationV1<'_> {
    let folders = &estate.configuration(loaded.content).folders;
    let server_names = folders.iter().filter_map(|folder| match &folder.store {
        FolderStore::SqlServer { server_name, .. } => Some(server_name.as_str()),
        FolderStore::FileSystem { .. } => None,
    });
    let store_paths = folders.iter().filter_map(|folder| match &folder.store {
        FolderStore::FileSystem { store_path, .. } => Some(store_path.as_str()),
        FolderStore::SqlServer { .. } => None,
    });
    LoadedConfigurationV1 {
        source: record_text::source_text(estate, loaded),
        server_names: server_names.collect(),
        store_paths: store_paths.collect(),
    }
}
