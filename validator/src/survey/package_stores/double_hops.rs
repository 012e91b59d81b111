//! Finds the stores that are on another (virtual) server than the SSIS service that a user connects to (`ssis:S-21`).

use super::{Msdb, ResolvedConfiguration, StoreServer};
use crate::survey::replicas::InstanceRef;
use crate::survey::witness::ShareServer;
use crate::survey::{ClientFacts, Survey};

/// The way in which users get to an SSIS service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EntryPoint {
    /// SSIS is the cluster resource with this index.
    Resource(usize),
    /// Users connect to the service of one node.
    Node(usize),
    /// Users connect to this network name or IP address, and so to the service of its owner node.
    AccessPoint(usize),
    /// The estate does not say, so users are taken to connect to the node that has the packages.
    Nearest,
}

/// The time during which a store needs a double hop.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DoubleHop {
    Always,
    /// Only while SSIS and the store are on different nodes.
    WhileApart,
}

impl DoubleHop {
    /// Returns the condition with which a message about the double hop ends.
    pub(crate) fn condition(self) -> &'static str {
        match self {
            DoubleHop::Always => "",
            DoubleHop::WhileApart => " while they run on different nodes",
        }
    }
}

impl EntryPoint {
    /// Iterates over the nodes on which users meet a configuration.
    pub(crate) fn nodes_with(self, configuration: &ResolvedConfiguration) -> impl Iterator<Item = usize> {
        configuration.nodes.iter().copied().filter(move |node| match self {
            EntryPoint::Resource(ssis) => configuration.resource == Some(ssis),
            EntryPoint::Node(named) => named == *node,
            EntryPoint::AccessPoint(_) | EntryPoint::Nearest => true,
        })
    }
}

impl Survey {
    /// Lists the client computers that use SSIS outside the cluster, each with its way there.
    pub(crate) fn clients_of_unclustered_ssis(&self) -> Vec<(&ClientFacts, EntryPoint)> {
        let nodes = self.ssis_nodes();
        if nodes.is_empty() || !self.ssis_resource_indexes.is_empty() {
            return Vec::new();
        }

        let entry_point = |client: &ClientFacts| {
            let Some(typed) = &client.connects_to else { return Some(EntryPoint::Nearest) };
            match self.find_share_server(&typed.value)? {
                ShareServer::Node(node) => nodes.contains(&node).then_some(EntryPoint::Node(node)),
                ShareServer::ClientAccessPoint(name) => Some(EntryPoint::AccessPoint(name)),
                ShareServer::ClusterName | ShareServer::Localhost => None,
            }
        };
        let remote = self.clients.iter().filter(|client| client.node.is_none());
        remote.filter_map(|client| Some((client, entry_point(client)?))).collect()
    }

    /// Whether a failover is known to take users to the SSIS service of another node.
    pub(crate) fn do_users_follow_a_role(&self) -> bool {
        !self.ssis_resource_indexes.is_empty() || !self.access_points_of_unclustered_ssis().is_empty()
    }

    /// Lists the network names and addresses to which the users of SSIS outside the cluster are known to connect.
    pub(crate) fn access_points_of_unclustered_ssis(&self) -> Vec<usize> {
        let access_point =
            |(_, entry)| if let EntryPoint::AccessPoint(name) = entry { Some(name) } else { None };
        self.clients_of_unclustered_ssis().into_iter().filter_map(access_point).collect()
    }

    /// Decides whether SSIS on `node` must pass a user's credentials on to reach an msdb.
    pub(crate) fn double_hop_to_msdb(
        &self,
        entry: EntryPoint,
        node: usize,
        msdb: &Msdb,
    ) -> Option<DoubleHop> {
        match *msdb {
            Msdb::Instance(InstanceRef::Clustered(sql)) => {
                let is_in_its_role =
                    matches!(entry, EntryPoint::Resource(ssis) if self.shares_group(ssis, sql));
                (!is_in_its_role).then_some(DoubleHop::Always)
            }
            Msdb::Instance(InstanceRef::StandAlone(home, _)) => {
                let connects_there = entry == EntryPoint::Nearest && self.ssis_release_on(home).is_some();
                self.double_hop_to_server(entry, node, StoreServer::Node(home)).filter(|_| !connects_there)
            }
            Msdb::Listener { access_point, .. } => {
                let hop = self.double_hop_to_server(entry, node, StoreServer::AccessPoint(access_point));
                hop.map(|_| DoubleHop::WhileApart)
            }
            Msdb::Unlisted(server, _) => self.double_hop_to_server(entry, node, server),
            Msdb::Absent(_) => None,
        }
    }

    /// Decides whether SSIS on `node` must pass a user's credentials on to reach a server.
    pub(crate) fn double_hop_to_server(
        &self,
        entry: EntryPoint,
        node: usize,
        server: StoreServer,
    ) -> Option<DoubleHop> {
        match (server, entry) {
            (StoreServer::Unknown, _) => None,
            (StoreServer::Node(home), _) if home == node => None,
            (StoreServer::AccessPoint(name), EntryPoint::Resource(own) | EntryPoint::AccessPoint(own))
                if self.shares_group(name, own) =>
            {
                None
            }
            (StoreServer::Outside, _)
            | (StoreServer::Node(_), EntryPoint::Node(_))
            | (StoreServer::AccessPoint(_), EntryPoint::Resource(_)) => Some(DoubleHop::Always),
            (StoreServer::Node(_) | StoreServer::AccessPoint(_), _) => Some(DoubleHop::WhileApart),
        }
    }
}
