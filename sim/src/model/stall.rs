//! Why a secondary gets no data when a run starts.

use super::availability_group::SynchronizationState;
use super::estate::Estate;
use super::flaw::{Flaw, FlawKind};
use super::ids::ReplicaId;
use super::replica_health::UnusableState;

/// One reason. They are in the order of dependence: the repair of each needs those above it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stall<'a> {
    ServerDown,
    /// The endpoint of the replica, or that of the primary, is stopped or refuses the other side.
    Endpoint(&'a Flaw),
    /// The last connection failed with this error, and nothing above explains that.
    Disconnected(&'a str),
    NotJoined(&'a [String]),
    Unusable(UnusableState),
    /// A database that is suspended on the primary reaches no secondary.
    SuspendedOnPrimary(ReplicaId),
    Suspended,
}

impl Stall<'_> {
    /// Returns whether it is still there after `SET HADR RESUME` on the running secondary.
    pub(crate) fn outlasts_resume(self) -> bool {
        match self {
            Stall::ServerDown | Stall::Suspended | Stall::Unusable(UnusableState::Suspect) => false,
            Stall::Endpoint(_)
            | Stall::Disconnected(_)
            | Stall::NotJoined(_)
            | Stall::Unusable(UnusableState::Reverting | UnusableState::Initializing)
            | Stall::SuspendedOnPrimary(_) => true,
        }
    }
}

impl Estate {
    /// Lists the stated reasons why a replica is NOT SYNCHRONIZING, the root first. There may be none.
    #[doc(hidden)]
    pub fn stalls(&self, replica: ReplicaId) -> Vec<Stall<'_>> {
        let group = self.availability_group(self.replicas[replica].availability_group);
        group.map_or_else(Vec::new, |group| self.stalls_under(group.initial_primary, replica))
    }

    /// The same under any primary, since a failover leaves the faults of the first one behind.
    pub(crate) fn stalls_under(&self, primary: ReplicaId, id: ReplicaId) -> Vec<Stall<'_>> {
        let replica = &self.replicas[id];
        if id == primary || replica.synchronization_state != SynchronizationState::NotSynchronizing {
            return Vec::new();
        }
        let mut all = self.connection_stalls(primary, id);
        if !replica.missing_databases.is_empty() {
            all.push(Stall::NotJoined(&replica.missing_databases));
        }
        let is_in =
            |state: &UnusableState| replica.health.unusable_databases.iter().any(|(_, own)| own == state);
        all.extend(UnusableState::ALL.into_iter().filter(is_in).map(Stall::Unusable));
        if self.is_first_primary(primary) && self.has_suspension(primary) {
            all.push(Stall::SuspendedOnPrimary(primary));
        }
        all.extend(self.has_suspension(id).then_some(Stall::Suspended));
        all
    }

    fn connection_stalls(&self, primary: ReplicaId, id: ReplicaId) -> Vec<Stall<'_>> {
        let (replica, nodes) = (&self.replicas[id], self.replica_nodes(id));
        if nodes.iter().all(|node| !self.cluster.nodes[node].starts_up) {
            return vec![Stall::ServerDown];
        }
        let error = replica.health.connect_error.as_deref();
        let cuts_off = |flaw: &&Flaw| {
            let is_of_pair =
                |one: &ReplicaId| self.replicas[*one].server_name.eq_ignore_ascii_case(&flaw.subject);
            // Other flaws leave an open connection alone, so only a failed attempt points to them.
            let has_effect = flaw.kind == FlawKind::EndpointStopped
                || flaw.kind.stops_reconnect() && error.is_some() && nodes.contains(flaw.node);
            has_effect && [id, primary].iter().any(is_of_pair)
        };
        let mut flaws =
            Vec::from_iter(self.resources[replica.availability_group].flaws.iter().filter(cuts_off));
        // A failover cluster instance has its flaw on each of its nodes.
        flaws.sort_by_key(|flaw| (flaw.kind as usize, &flaw.subject));
        flaws.dedup_by(|one, other| one.kind == other.kind && one.subject == other.subject);
        if flaws.is_empty() {
            Vec::from_iter(error.filter(|_| self.is_first_primary(primary)).map(Stall::Disconnected))
        } else {
            flaws.into_iter().map(Stall::Endpoint).collect()
        }
    }

    fn is_first_primary(&self, replica: ReplicaId) -> bool {
        let group = self.availability_group(self.replicas[replica].availability_group);
        group.is_some_and(|group| group.initial_primary == replica)
    }

    /// SQL Server also suspends a database that it cannot use, which is a reason of its own.
    fn has_suspension(&self, replica: ReplicaId) -> bool {
        let replica = &self.replicas[replica];
        let unusable = &replica.health.unusable_databases;
        replica.suspended_databases.iter().any(|name| unusable.iter().all(|(own, _)| own != name))
            || unusable.is_empty() && replica.health.suspend_reason.is_some()
    }

    /// Words the root of a stall. A replica without any stated one was suspended in the run.
    #[doc(hidden)]
    pub fn why_without_data(&self, id: ReplicaId, name: &str) -> String {
        let replica = &self.replicas[id];
        // Whatever the root is, the reader must not answer it with a forced failover.
        if let Some((database, state)) = replica.health.unusable_databases.first() {
            return format!(
                "database {database} is {} on {name}, and would not start after a forced failover",
                state.name()
            );
        }
        let suspended = format!("data movement to {name} is suspended");
        match self.stalls(id).first() {
            Some(Stall::Endpoint(_) | Stall::Disconnected(_)) => format!("{name} is DISCONNECTED"),
            Some(Stall::NotJoined([only])) => format!("{name} has not joined the database {only}"),
            Some(Stall::NotJoined([first, others @ ..])) => {
                format!("{name} has not joined the database {first} and {} more", others.len())
            }
            Some(Stall::Suspended | Stall::SuspendedOnPrimary(_)) => suspended,
            None if replica.synchronization_state != SynchronizationState::NotSynchronizing => suspended,
            None | Some(Stall::ServerDown | Stall::Unusable(_) | Stall::NotJoined([])) => {
                format!("{name} is NOT SYNCHRONIZING")
            }
        }
    }
}
