//! Finds the collected readers that lose their secondary, for `what-if` and `plan` alike.
//!
//! Read-only routing excuses nothing: running queries end, and a client that names the server is not rerouted.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::history::record::{Record, RecordKind};
use callboard_sim::model::availability_group::{ReplicaInstance, SecondaryConnections};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::states::{NodeState, ResourceState};
use callboard_sim::world::World;
use callboard_text::phrases::{display_host, join_list};
use callboard_validator::words::names::same_name;

/// The way in which readers lose a replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReaderLoss {
    /// The instance stops, restarts or leaves the cluster.
    Disconnected,
    /// The replica is removed, or allows no connections.
    LockedOut,
    /// The replica no longer admits clients without read-only intent.
    NeedsIntent,
    /// The replica runs, but gets no data.
    NoData,
}

/// The readers that lose one instance in the same way, whichever of its groups they read.
#[derive(Clone, PartialEq)]
pub struct LostReaders {
    pub server: String,
    pub(crate) hosts: BTreeSet<String>,
    pub loss: ReaderLoss,
}

impl LostReaders {
    /// Compares two states. `is_restarted` says whether a replica of the first was down at some time between them.
    pub fn find(
        before: (&Estate, &World),
        after: (&Estate, &World),
        is_restarted: impl Fn(AvailabilityGroupView<'_>, ReplicaId) -> bool,
    ) -> Vec<LostReaders> {
        let mut found: BTreeMap<_, BTreeSet<String>> = BTreeMap::new();
        for earlier in AvailabilityGroupView::all(before.0, before.1) {
            for id in earlier.group.replicas.iter().copied() {
                let replica = &earlier.estate.replicas[id];
                if !replica.readers.is_empty()
                    && earlier.is_replica_up(id)
                    && let Some(loss) = find_loss(earlier, id, after, is_restarted(earlier, id))
                {
                    found
                        .entry((replica.server_name.clone(), loss))
                        .or_default()
                        .extend(replica.readers.clone());
                }
            }
        }

        found.into_iter().map(|((server, loss), hosts)| LostReaders { server, hosts, loss }).collect()
    }

    pub fn name(&self) -> String {
        format!("readers on {}", join_list(self.hosts.iter().map(|host| display_host(host)), "and"))
    }

    /// Describes the loss as a clause.
    pub fn describe(&self) -> String {
        let readers = self.name();
        let server = display_host(&self.server);
        match self.loss {
            ReaderLoss::Disconnected => format!("{readers} lose their connections to {server}"),
            ReaderLoss::LockedOut => format!("{readers} can no longer read from {server}"),
            ReaderLoss::NeedsIntent => {
                format!("{readers} need ApplicationIntent=ReadOnly to read from {server}")
            }
            ReaderLoss::NoData => format!("{readers} get no current data from {server}"),
        }
    }
}

fn find_loss(
    earlier: AvailabilityGroupView<'_>,
    old: ReplicaId,
    after: (&Estate, &World),
    is_restarted: bool,
) -> Option<ReaderLoss> {
    let Some((now, new)) = find_again(earlier, old, after) else { return Some(ReaderLoss::LockedOut) };
    let allowed_before = earlier.estate.replicas[old].secondary_connections;
    let allowed = now.estate.replicas[new].secondary_connections;

    if allowed == SecondaryConnections::No && allowed != allowed_before {
        Some(ReaderLoss::LockedOut)
    } else if is_restarted || !now.is_replica_up(new) {
        Some(ReaderLoss::Disconnected)
    } else if allowed == SecondaryConnections::ReadOnly && allowed_before == SecondaryConnections::All {
        Some(ReaderLoss::NeedsIntent)
    } else {
        (now.has_active_primary() && earlier.takes_part(old) && !now.takes_part(new))
            .then_some(ReaderLoss::NoData)
    }
}

/// Finds a replica in a later estate, in which ids can differ and its group's resource or role can have a new name.
fn find_again<'a>(
    earlier: AvailabilityGroupView<'_>,
    replica: ReplicaId,
    (estate, world): (&'a Estate, &'a World),
) -> Option<(AvailabilityGroupView<'a>, ReplicaId)> {
    let old = &earlier.estate.resources[earlier.group.resource];
    let now = AvailabilityGroupView::all(estate, world).find(|view| {
        let new = &estate.resources[view.group.resource];
        same_name(&new.name, &old.name)
            || same_name(&estate.groups[new.group].name, &earlier.estate.groups[old.group].name)
    })?;

    let server = &earlier.estate.replicas[replica].server_name;
    let id = now.group.replicas.iter().find(|id| same_name(&estate.replicas[**id].server_name, server))?;
    Some((now, *id))
}

/// Returns whether a trace shows that a replica's instance stopped, or that its node left the cluster.
pub fn is_down_in(trace: &[Record], view: AvailabilityGroupView<'_>, replica: ReplicaId) -> bool {
    let instance = view.estate.replicas[replica].instance;
    trace.iter().any(|record| match record.what {
        RecordKind::ServiceStopped { service } => instance == ReplicaInstance::StandAlone(service),
        RecordKind::ResourceStateChanged { resource, from: ResourceState::Online, .. } => {
            instance == ReplicaInstance::Clustered(resource)
        }
        RecordKind::NodeStateChanged { node, to, .. } => {
            node == view.replica_node(replica) && !matches!(to, NodeState::Up | NodeState::Paused)
        }
        _ => false,
    })
}
