//! What can be broken in a cluster, and which of those things are outages.

use super::log_space::{FullLog, NearlyFullLog};
use super::{Gap, is_needed_by_clients};
use crate::decisions::served::UnservedStore;
use crate::decisions::ssis::EffectiveConfig;
use crate::model::distributed::Link;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::stall::Stall;

/// Something that is wrong in one state of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Defect {
    /// The nodes that run have no quorum.
    NoQuorum,
    /// Clients can't use these resources of a role.
    Offline(GroupId, Vec<ResourceId>),
    /// A service is Online with a wrong configuration.
    WrongConfiguration(ResourceId, EffectiveConfig),
    /// This many chains of calls fail.
    BrokenChains(usize),
    /// A node is down.
    NodeDown(NodeId),
    /// The witness has no vote.
    WitnessOffline(ResourceId),
    /// A secondary replica gets no data.
    ReplicaWithoutData(ReplicaId),
    /// A synchronous replica has not caught up.
    ReplicaBehind(ReplicaId),
    /// A node takes no roles.
    NodePaused(NodeId),
    /// The cluster runs without a majority, because somebody has forced quorum.
    ForcedQuorum,
    /// A replica was further behind than the assumption `tolerable-lag`, or had too long a queue.
    ReplicaFarBehind(ReplicaId),
    /// A synchronous replica needed longer for its redo queue than the assumption `tolerable-redo`.
    LongRedo(ReplicaId),
    /// A link of this availability group to another cluster is disconnected, unhealthy or far behind.
    BrokenLink(ResourceId, Link),
    /// A log on this primary is full and cannot grow.
    LogFull(ReplicaId, FullLog),
    /// A log on this primary is nearly full, and the next log backup will not free it.
    LogNearlyFull(ReplicaId, NearlyFullLog),
    /// These logins are needed, and do not work on this primary.
    LockedOut(ReplicaId, Vec<Gap>),
    /// This database is suspect, or otherwise not online, on this primary.
    DatabaseUnusable(ReplicaId, String),
    /// SSIS does not serve this store on the node to which its clients connect.
    PackagesUnserved(UnservedStore),
    /// This instance is stopped. It is the failover partner of a group whose replicas were not read.
    PartnerStopped(ResourceId, String),
}

/// The order in which answers list defects.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub enum Urgency {
    /// Two primaries lose more data with every commit.
    SplitBrain,
    Outage,
    /// An outage that somebody may have intended.
    TakenOffline,
    Other,
}

impl Defect {
    /// Returns whether clients cannot connect, log in or write now.
    pub fn is_outage(&self, estate: &Estate) -> bool {
        match self {
            Defect::NoQuorum | Defect::LogFull(..) | Defect::LockedOut(..) | Defect::DatabaseUnusable(..) => {
                true
            }
            Defect::Offline(..) => !self.resources_missed_by_clients(estate).is_empty(),
            Defect::WrongConfiguration(..)
            | Defect::PackagesUnserved(_)
            | Defect::BrokenChains(_)
            | Defect::NodeDown(_)
            | Defect::NodePaused(_)
            | Defect::WitnessOffline(_)
            | Defect::ForcedQuorum
            | Defect::ReplicaWithoutData(_)
            | Defect::PartnerStopped(..)
            | Defect::ReplicaBehind(_)
            | Defect::ReplicaFarBehind(_)
            | Defect::LongRedo(_)
            | Defect::BrokenLink(..)
            | Defect::LogNearlyFull(..) => false,
        }
    }

    /// Returns whether clients notice it: it is an outage, or SSIS shows them the wrong packages.
    #[doc(hidden)]
    pub fn is_noticed_by_clients(&self, estate: &Estate) -> bool {
        self.is_outage(estate) || matches!(self, Defect::WrongConfiguration(..) | Defect::PackagesUnserved(_))
    }

    /// Lists the offline resources that clients use. They do not use SQL Server Agent, or the cluster's own name.
    pub fn resources_missed_by_clients(&self, estate: &Estate) -> Vec<ResourceId> {
        let Defect::Offline(_, resources) = self else { return Vec::new() };
        let is_used = |one: &ResourceId| {
            is_needed_by_clients(estate, *one) && estate.resources[*one].kind != ResourceKind::SqlServerAgent
        };
        resources.iter().copied().filter(is_used).collect()
    }

    #[doc(hidden)]
    pub fn urgency(&self, estate: &Estate) -> Urgency {
        let is_stopped = |one: &ResourceId| !estate.resources[*one].persistent_state;
        let has_failed = |one: &ResourceId| estate.resources[*one].starts_failed;

        if self.replica().is_some_and(|id| estate.stalls(id).contains(&Stall::SecondPrimary)) {
            Urgency::SplitBrain
        } else if !self.is_outage(estate) {
            Urgency::Other
        } else if let Defect::Offline(role, resources) = self
            && resources.iter().all(is_stopped)
            && !estate.groups[*role].resources.iter().any(has_failed)
        {
            Urgency::TakenOffline
        } else {
            Urgency::Outage
        }
    }

    /// Returns the role that is broken; `None` for a defect of a node or of the whole cluster.
    pub fn role(&self, estate: &Estate) -> Option<GroupId> {
        let resource = match *self {
            Defect::Offline(role, _) => return Some(role),
            Defect::WrongConfiguration(resource, _)
            | Defect::BrokenLink(resource, _)
            | Defect::PartnerStopped(resource, _) => resource,
            Defect::ReplicaWithoutData(replica)
            | Defect::ReplicaBehind(replica)
            | Defect::ReplicaFarBehind(replica)
            | Defect::LongRedo(replica)
            | Defect::LogFull(replica, _)
            | Defect::LogNearlyFull(replica, _)
            | Defect::LockedOut(replica, _)
            | Defect::DatabaseUnusable(replica, _) => estate.replicas[replica].availability_group,
            Defect::NoQuorum
            | Defect::ForcedQuorum
            | Defect::WitnessOffline(_)
            | Defect::PackagesUnserved(_)
            | Defect::BrokenChains(_)
            | Defect::NodeDown(_)
            | Defect::NodePaused(_) => return None,
        };
        Some(estate.resources[resource].group)
    }

    /// Returns the database on the primary that is broken, if it is one.
    pub fn database(&self) -> Option<&str> {
        if let Defect::LogFull(_, FullLog { database, .. })
        | Defect::LogNearlyFull(_, NearlyFullLog { log: FullLog { database, .. }, .. })
        | Defect::DatabaseUnusable(_, database) = self
        {
            Some(database)
        } else {
            None
        }
    }

    /// Returns the replica that is broken, if it is one.
    pub fn replica(&self) -> Option<ReplicaId> {
        match *self {
            Defect::ReplicaWithoutData(replica)
            | Defect::ReplicaBehind(replica)
            | Defect::LongRedo(replica)
            | Defect::ReplicaFarBehind(replica) => Some(replica),
            _ => None,
        }
    }
}
