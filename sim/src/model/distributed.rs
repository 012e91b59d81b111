//! The links of distributed availability groups. Their other side is in another cluster, and is not simulated.

use super::estate::Estate;
use super::ids::ResourceId;
use super::stall::Backlog;

/// The state of a link at the time of an export, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkState {
    /// The two primary replicas are not connected.
    Disconnected,
    /// A database is not synchronizing, or has not caught up on a synchronous link.
    Unhealthy,
    /// No result shows both its connection and its health.
    Unread,
    /// Connected and healthy.
    Healthy,
}

impl LinkState {
    /// Whether it is known to be at fault.
    pub fn is_broken(self) -> bool {
        matches!(self, LinkState::Disconnected | LinkState::Unhealthy)
    }
}

/// The link from an availability group to the other member of a distributed group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Link {
    /// The name of the distributed group, if the estate has it.
    pub distributed_group: Option<String>,
    /// The name of the other availability group.
    pub partner: String,
    /// The stated state.
    pub state: LinkState,
    /// Its queues, if they are too long. SQL Server calls an asynchronous link healthy however far it is behind.
    pub backlog: Option<Backlog>,
}

impl Link {
    /// Whether it is broken or far behind.
    pub fn is_at_fault(&self) -> bool {
        self.state.is_broken() || self.backlog.is_some()
    }
}

impl Estate {
    /// Iterates over the links, each with the resource of its availability group.
    #[doc(hidden)]
    pub fn links(&self) -> impl Iterator<Item = (ResourceId, &Link)> {
        self.availability_groups
            .iter()
            .flat_map(|group| group.links.iter().map(|link| (group.resource, link)))
    }
}
