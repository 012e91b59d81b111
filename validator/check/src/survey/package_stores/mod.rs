//! Resolves each folder of an SSIS configuration, for each node that can run the service.
//!
//! A folder leads to a known store, to something that certainly does not exist, or to something that the estate does
//! not describe. Rules read the result here, and the planner reads it from the model. Neither interprets a name.

mod double_hops;
mod in_use;
mod paths;
mod servers;
mod similar_names;

pub(crate) use double_hops::{DoubleHop, EntryPoint};
pub(super) use paths::PathIndex;
pub(crate) use paths::{Existence, PathForm, ResolvedFolder, ResolvedStorePath};
pub(crate) use servers::{Absence, Msdb, NameForm, ResolvedServerName};

use callboard_sim::impact::cause::{CauseId, CauseKind};

use super::files::ConfigurationFile;
use super::{ResourceType, Survey};
use crate::artefact::service_configuration::FolderKind;
use crate::source::{Located, Place};

/// The server to which SSIS connects for a file share or an unlisted instance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StoreServer {
    Node(usize),
    /// The network name or IP address with this resource index.
    AccessPoint(usize),
    Outside,
    /// Any computer, because the cluster's own names were not all collected.
    Unknown,
}

/// A configuration file that SSIS reads, with the meaning of each folder.
#[derive(Debug, Clone)]
pub(crate) struct ResolvedConfiguration {
    /// The SSIS resource; `None` for services outside the cluster.
    pub(crate) resource: Option<usize>,
    /// The nodes that can run SSIS with this file.
    pub(crate) nodes: Vec<usize>,
    pub(crate) file: ConfigurationFile,
    pub(crate) msdb_folders: Vec<MsdbFolder>,
    pub(crate) file_folders: Vec<FileFolder>,
}

/// A top-level folder, with the meaning of its `ServerName` or `StorePath`.
#[derive(Debug, Clone)]
pub(crate) struct ConfiguredFolder<T> {
    /// The name that users see.
    pub(crate) title: String,
    pub(crate) start_tag: Place,
    pub(crate) written: Located<String>,
    pub(crate) resolved: T,
}

pub(crate) type MsdbFolder = ConfiguredFolder<ResolvedServerName>;
pub(crate) type FileFolder = ConfiguredFolder<ResolvedStorePath>;

/// A result that is either the same on all nodes, or differs between them.
#[derive(Debug, Clone)]
pub(crate) enum ByNode<T> {
    Same(T),
    /// One result for each node of the estate, in file order.
    Each(Vec<T>),
}

impl ResolvedConfiguration {
    /// Identifies a rule's finding about one folder: by the SSIS resource, or else by each of `nodes`.
    pub(crate) fn causes(
        &self,
        survey: &Survey,
        rule: &'static str,
        title: &str,
        nodes: &[usize],
    ) -> Vec<CauseId> {
        let cause = || CauseId::new(CauseKind::Rule(rule));
        match self.resource {
            Some(ssis) => vec![cause().of(&survey.resources[ssis].name.value).about(title)],
            None => {
                nodes.iter().map(|node| cause().on(&survey.nodes[*node].name.value).about(title)).collect()
            }
        }
    }

    /// Returns the advice that makes SSIS read this file again.
    pub(crate) fn restart_advice(&self) -> &'static str {
        if self.resource.is_some() { "restart the SSIS resource" } else { "restart the SSIS service" }
    }
}

impl<T> ByNode<T> {
    pub(crate) fn on(&self, node: usize) -> &T {
        match self {
            ByNode::Same(result) => result,
            ByNode::Each(results) => &results[node],
        }
    }

    /// Returns the result, if it does not depend on the node.
    pub(crate) fn same(&self) -> Option<&T> {
        match self {
            ByNode::Same(result) => Some(result),
            ByNode::Each(_) => None,
        }
    }
}

impl Survey {
    /// Returns the shared files of the SSIS resources, or without such a resource the files of the nodes' own services.
    pub(crate) fn ssis_configurations(&self) -> &[ResolvedConfiguration] {
        self.ssis_configurations.get_or_init(|| self.resolve_configurations())
    }

    /// Iterates over the files of an SSIS resource, or for `None` over those of the unclustered services.
    pub(crate) fn configurations_of(
        &self,
        ssis: Option<usize>,
    ) -> impl Iterator<Item = &ResolvedConfiguration> {
        self.ssis_configurations().iter().filter(move |configuration| configuration.resource == ssis)
    }

    /// Iterates over the files of the SSIS resources in the role of `member`, unless that is the role of `ssis`.
    pub(crate) fn configurations_in_other_role(
        &self,
        ssis: usize,
        member: usize,
    ) -> impl Iterator<Item = &ResolvedConfiguration> {
        self.ssis_configurations().iter().filter(move |configuration| {
            !self.shares_group(ssis, member)
                && configuration.resource.is_some_and(|other| self.shares_group(other, member))
        })
    }

    /// Returns the failover cluster instances that an SSIS resource or the unclustered services list, in file order.
    pub(crate) fn listed_instances(&self, ssis: Option<usize>) -> Vec<usize> {
        let mut instances = Vec::new();
        for folder in self.configurations_of(ssis).flat_map(|configuration| &configuration.msdb_folders) {
            instances.extend(folder.resolved.clustered_instance().filter(|sql| !instances.contains(sql)));
        }
        instances
    }

    /// Whether somebody has pointed SSIS at a server that exists or may exist, or has left it only file system folders.
    /// Setup's dot is no such choice.
    pub(crate) fn has_chosen_server(&self, ssis: Option<usize>) -> bool {
        let is_chosen =
            |folder: &MsdbFolder| folder.resolved.mistake.is_none() && !folder.resolved.is_default_of_setup;
        self.configurations_of(ssis).any(|configuration| {
            let has_only_files = configuration.file.folders(FolderKind::SqlServer).next().is_none()
                && !configuration.file_folders.is_empty();
            has_only_files || configuration.msdb_folders.iter().any(is_chosen)
        })
    }

    /// Returns the network name that a service sees as its computer name. That needs `UseNetworkName` and a
    /// dependency on the name (`wsfc:W-GS-06`).
    pub(crate) fn service_network_name(&self, resource: usize) -> Option<usize> {
        self.document.resource[resource].value.use_network_name.value().filter(|flag| flag.0)?;
        let mut providers = self.resources[resource].depends_on.providers().filter_map(|one| one.resource);
        providers.find(|provider| self.resources[*provider].kind == ResourceType::NetworkName)
    }

    fn resolve_configurations(&self) -> Vec<ResolvedConfiguration> {
        let mut all = Vec::new();
        for &ssis in &self.ssis_resource_indexes {
            // The file of a resource that no node may own still deserves a check.
            let owners = &self.resources[ssis].owners;
            let nodes = if owners.is_empty() { &self.default_possible_owners } else { owners };
            let files = self.shared_configurations(ssis);
            all.extend(files.map(|file| self.resolve_configuration(file, Some(ssis), nodes.to_vec())));
        }
        if !self.ssis_resource_indexes.is_empty() {
            return all;
        }

        for (node, version) in self.unclustered_ssis_services() {
            let Some(file) = self.stand_alone_file(node, version).and_then(|file| file.content.as_ref())
            else {
                continue;
            };
            match all.iter_mut().find(|known| known.file.name == file.name) {
                Some(known) if known.nodes.contains(&node) => {}
                Some(known) => known.nodes.push(node),
                None => all.push(self.resolve_configuration(file, None, vec![node])),
            }
        }
        all
    }

    pub(crate) fn resolve_configuration(
        &self,
        file: &ConfigurationFile,
        resource: Option<usize>,
        nodes: Vec<usize>,
    ) -> ResolvedConfiguration {
        let computer_name = resource.and_then(|ssis| self.service_network_name(ssis));
        ResolvedConfiguration {
            resource,
            nodes,
            file: file.clone(),
            msdb_folders: resolve_each(file, FolderKind::SqlServer, |name| {
                self.resolve_server_name(name, computer_name)
            }),
            file_folders: resolve_each(file, FolderKind::FileSystem, |path| self.resolve_store_path(path)),
        }
    }

    fn on_each_node<T>(&self, resolve: impl Fn(usize) -> T) -> ByNode<T> {
        ByNode::Each((0..self.nodes.len()).map(resolve).collect())
    }

    /// Returns the server for a host that matches no part of the cluster.
    fn unmatched_server(&self, host: &str) -> StoreServer {
        if self.may_be_unread_host(host) { StoreServer::Unknown } else { StoreServer::Outside }
    }
}

fn resolve_each<T>(
    file: &ConfigurationFile,
    kind: FolderKind,
    resolve: impl Fn(&str) -> T,
) -> Vec<ConfiguredFolder<T>> {
    let folders = file.folders(kind).filter_map(|folder| {
        let written = folder.location.clone()?;
        let resolved = resolve(&written.value);
        Some(ConfiguredFolder {
            title: folder.title().to_owned(),
            start_tag: folder.place,
            written,
            resolved,
        })
    });
    folders.collect()
}
