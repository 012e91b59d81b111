//! Finds the stores that are on another (virtual) server than the SSIS service that a user connects to (`ssis:S-21`).

use callboard_sim::decisions::double_hop::StoreSide;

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

/// Whether SSIS and a store are on the same node always, never or sometimes.
#[derive(Clone, Copy, PartialEq)]
enum Placements {
    SameNode,
    DifferentNodes,
    Either,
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
            Msdb::Instance(InstanceRef::Clustered(sql)) => self.double_hop(
                entry,
                StoreSide::ClusteredInstance(self.resources[sql].group),
                Placements::Either,
            ),
            Msdb::Instance(InstanceRef::StandAlone(home, _)) => {
                let connects_there = entry == EntryPoint::Nearest && self.ssis_release_on(home).is_some();
                self.double_hop_to_server(entry, node, StoreServer::Node(home)).filter(|_| !connects_there)
            }
            Msdb::Listener { access_point, .. } => {
                // A listener leads to the instance of a node.
                self.double_hop(entry, StoreSide::Computer, self.placements_of(entry, access_point))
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
        let (side, placements) = match server {
            StoreServer::Unknown => return None,
            StoreServer::Outside => (StoreSide::Computer, Placements::DifferentNodes),
            StoreServer::Node(home) if home == node => (StoreSide::Computer, Placements::SameNode),
            StoreServer::Node(_) if matches!(entry, EntryPoint::Node(_)) => {
                (StoreSide::Computer, Placements::DifferentNodes)
            }
            StoreServer::Node(_) => (StoreSide::Computer, Placements::Either),
            StoreServer::AccessPoint(name) => {
                (StoreSide::AccessPoint(self.resources[name].group), self.placements_of(entry, name))
            }
        };
        self.double_hop(entry, side, placements)
    }

    fn placements_of(&self, entry: EntryPoint, access_point: usize) -> Placements {
        let move_together = matches!(entry, EntryPoint::Resource(own) | EntryPoint::AccessPoint(own) if self.shares_group(access_point, own));
        if move_together { Placements::SameNode } else { Placements::Either }
    }

    /// Applies the simulator's rule to the best and the worst placement.
    fn double_hop(
        &self,
        entry: EntryPoint,
        side: StoreSide<Option<usize>>,
        placements: Placements,
    ) -> Option<DoubleHop> {
        let role =
            if let EntryPoint::Resource(ssis) = entry { Some(self.resources[ssis].group) } else { None };
        if side.is_separate_from(role, placements != Placements::DifferentNodes) {
            return Some(DoubleHop::Always);
        }
        side.is_separate_from(role, placements == Placements::SameNode).then_some(DoubleHop::WhileApart)
    }
}
