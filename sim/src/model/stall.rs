//! Why a secondary gets no data when a run starts, or gets it too late.

use std::collections::BTreeSet;

use super::assumptions::{Assumption, Assumptions};
use super::availability_group::SynchronizationState;
use super::estate::Estate;
use super::flaw::{Flaw, FlawKind};
use super::ids::ReplicaId;
use super::replica_health::{EndpointFault, ReportedRole, UnusableState};
use super::spelling::same_name;
use super::time::Millis;
use super::unknown::WarningKind;

/// The unsent log from which a replica is far behind, in KB (assumed). Commits wait for a synchronous one.
const SYNCHRONOUS_SEND_QUEUE_LIMIT: u32 = 1024 * 1024;
const ASYNCHRONOUS_SEND_QUEUE_LIMIT: u32 = 10 * 1024 * 1024;

/// One reason. They are in the order of dependence: the repair of each needs those above it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stall<'a> {
    /// It runs as a primary too, so the two copies diverge.
    SecondPrimary,
    ServerDown,
    InstanceStopped,
    /// The endpoint of this replica, which can be the primary, takes no connection.
    UnfitEndpoint(ReplicaId, EndpointFault),
    /// The endpoint of the replica, or that of the primary, is stopped or refuses the other side.
    Endpoint(&'a Flaw),
    /// The last connection failed with this error, and nothing above explains that.
    Disconnected(&'a str),
    /// It is RESOLVING, because its group is down.
    NoPrimary,
    /// It is RESOLVING while its group runs elsewhere.
    Resolving,
    NotJoined(&'a [String]),
    /// The primary cannot use a database, and so sends nothing of it.
    UnusableOnPrimary(ReplicaId),
    Unusable(UnusableState),
    /// A database that is suspended on the primary reaches no secondary.
    SuspendedOnPrimary(ReplicaId),
    Suspended,
    /// The reasons above concern some databases, and another one is NOT SYNCHRONIZING without any.
    Unexplained,
}

/// The log that a secondary, or the other side of a distributed group, has yet to apply.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Backlog {
    /// The age of the commits that it has not received.
    pub lag: Option<Millis>,
    /// In KB.
    pub send_queue: Option<u32>,
    pub redo_time: Option<Millis>,
    /// The age of the commits that it has received, but not redone.
    pub redo_lag: Option<Millis>,
    pub is_synchronous: bool,
}

/// The part of a [`Backlog`] that is above its limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Excess {
    Lag(Millis),
    SendQueue(u32),
    RedoLag(Millis),
    RedoTime(Millis),
}

impl Backlog {
    pub fn excess(self, assumptions: &Assumptions) -> Option<Excess> {
        let is_long =
            |time: &Millis| *time > Millis::ZERO && *time >= assumptions.time(Assumption::TolerableLag);
        let limit =
            if self.is_synchronous { SYNCHRONOUS_SEND_QUEUE_LIMIT } else { ASYNCHRONOUS_SEND_QUEUE_LIMIT };
        (self.lag.filter(is_long).map(Excess::Lag))
            .or(self.send_queue.filter(|size| *size >= limit).map(Excess::SendQueue))
            .or(self.redo_lag.filter(is_long).map(Excess::RedoLag))
            // `tolerable-redo` is the limit for the target of a failover.
            .or(self.redo_time.filter(|time| !self.is_synchronous && is_long(time)).map(Excess::RedoTime))
    }
}

impl Stall<'_> {
    /// Returns whether it leaves the replica without a connection, and so concerns all its databases.
    pub fn is_disconnection(self) -> bool {
        match self {
            Stall::SecondPrimary
            | Stall::ServerDown
            | Stall::InstanceStopped
            | Stall::UnfitEndpoint(..)
            | Stall::Endpoint(_)
            | Stall::Disconnected(_)
            | Stall::NoPrimary
            | Stall::Resolving => true,
            Stall::NotJoined(_)
            | Stall::UnusableOnPrimary(_)
            | Stall::Unusable(_)
            | Stall::SuspendedOnPrimary(_)
            | Stall::Unexplained
            | Stall::Suspended => false,
        }
    }

    /// Returns whether it is still there after `SET HADR RESUME` on the running secondary.
    pub(crate) fn outlasts_resume(self) -> bool {
        match self {
            Stall::NoPrimary
            | Stall::Resolving
            | Stall::ServerDown
            | Stall::InstanceStopped
            | Stall::Suspended
            | Stall::Unusable(UnusableState::Suspect) => false,
            Stall::SecondPrimary
            | Stall::UnfitEndpoint(..)
            | Stall::UnusableOnPrimary(_)
            | Stall::Endpoint(_)
            | Stall::Disconnected(_)
            | Stall::NotJoined(_)
            | Stall::Unusable(UnusableState::Reverting | UnusableState::Initializing)
            | Stall::Unexplained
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

    /// Returns whether a secondary was DISCONNECTED, and none of its stalls says why.
    #[doc(hidden)]
    pub fn is_disconnected_without_reason(&self, id: ReplicaId) -> bool {
        let replica = &self.replicas[id];
        let group = &self.resources[replica.availability_group].name;
        let mut states = self.import_warnings.iter().filter_map(|warning| warning.state.as_ref());
        let is_disconnected = states.any(|state| {
            state.kind == WarningKind::Disconnected
                && same_name(&state.object, &replica.server_name)
                && state.availability_group.as_ref().is_some_and(|name| same_name(name, group))
        });
        is_disconnected && !self.stalls(id).iter().any(|stall| stall.is_disconnection())
    }

    /// Returns the worst state of the databases that a secondary gets data for; `None` if none is known to get any.
    #[doc(hidden)]
    pub fn moving_state(&self, id: ReplicaId) -> Option<SynchronizationState> {
        let replica = &self.replicas[id];
        if replica.synchronization_state != SynchronizationState::NotSynchronizing {
            // Without the primary, an export shows only that such a replica is not ready for a failover.
            return (!self.is_server_down(id)).then_some(replica.synchronization_state);
        }
        let implied = replica.health.moving_lag.map(|_| SynchronizationState::Synchronizing);
        let state = replica.health.moving_state.or(implied)?;
        (!self.stalls(id).into_iter().any(Stall::is_disconnection)).then_some(state)
    }

    /// Returns the backlog of the databases that a secondary gets data for. Queues are read for the whole replica, so
    /// they do not count while one of its databases is stopped.
    #[doc(hidden)]
    pub fn backlog(&self, id: ReplicaId) -> Option<Backlog> {
        let replica = &self.replicas[id];
        let primary = &self.replicas[self.availability_group(replica.availability_group)?.initial_primary];
        let state = self.moving_state(id)?;

        let are_all_moving = state == replica.synchronization_state;
        let is_synchronous = replica.modes.is_synchronous() && primary.modes.is_synchronous();
        let has_every_commit = is_synchronous
            && state == SynchronizationState::Synchronized
            && !replica.synchronization_state_is_unknown;
        Some(Backlog {
            lag: replica.moving_lag().filter(|_| !has_every_commit),
            send_queue: replica.health.send_queue.filter(|_| are_all_moving),
            redo_time: replica.redo_time.filter(|_| are_all_moving),
            redo_lag: replica.health.redo_lag,
            is_synchronous,
        })
    }

    /// Returns what puts a secondary that does get data too far behind.
    #[doc(hidden)]
    pub fn excess_backlog(&self, id: ReplicaId) -> Option<Excess> {
        self.backlog(id)?.excess(&self.assumptions)
    }

    /// Lists the databases that are NOT SYNCHRONIZING on a secondary, without a reason there or on the primary.
    #[doc(hidden)]
    pub fn unexplained_databases(&self, id: ReplicaId) -> Vec<&String> {
        let replica = &self.replicas[id];
        let Some(group) = self.availability_group(replica.availability_group) else { return Vec::new() };
        let explained = BTreeSet::from_iter(
            replica.stopped_databases().chain(self.replicas[group.initial_primary].stopped_databases()),
        );
        replica.health.stalled_databases.iter().filter(|name| !explained.contains(name)).collect()
    }

    /// Lists the stalls under any primary, since a failover leaves the faults of the first one behind.
    pub(crate) fn stalls_under(&self, primary: ReplicaId, id: ReplicaId) -> Vec<Stall<'_>> {
        let replica = &self.replicas[id];
        if id == primary || replica.synchronization_state != SynchronizationState::NotSynchronizing {
            return Vec::new();
        }
        let mut all = self.connection_stalls(primary, id);
        if !replica.missing_databases.is_empty() {
            all.push(Stall::NotJoined(&replica.missing_databases));
        }
        if self.is_first_primary(primary) && !self.replicas[primary].health.unusable_databases.is_empty() {
            all.push(Stall::UnusableOnPrimary(primary));
        }
        let is_in =
            |state: &UnusableState| replica.health.unusable_databases.iter().any(|(_, own)| own == state);
        all.extend(UnusableState::ALL.into_iter().filter(is_in).map(Stall::Unusable));
        if self.is_first_primary(primary) && self.has_suspension(primary) {
            all.push(Stall::SuspendedOnPrimary(primary));
        }
        all.extend(self.has_suspension(id).then_some(Stall::Suspended));

        let names_databases =
            [id, primary].iter().any(|host| self.replicas[*host].stopped_databases().next().is_some());
        let is_connected = !all.iter().any(|stall| stall.is_disconnection());
        if names_databases && is_connected && !self.unexplained_databases(id).is_empty() {
            all.push(Stall::Unexplained);
        }
        all
    }

    fn connection_stalls(&self, primary: ReplicaId, id: ReplicaId) -> Vec<Stall<'_>> {
        let (replica, nodes) = (&self.replicas[id], self.replica_nodes(id));
        let role = replica.health.reported_role.filter(|_| self.is_first_primary(primary));
        // Each half of a split cluster takes the other for down.
        if role == Some(ReportedRole::Primary) {
            return vec![Stall::SecondPrimary];
        }
        if self.is_server_down(id) {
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
        let mut all = Vec::from_iter(replica.health.is_instance_stopped.then_some(Stall::InstanceStopped));
        for host in [primary, id] {
            all.extend(
                self.replicas[host].health.endpoint_fault.map(|fault| Stall::UnfitEndpoint(host, fault)),
            );
        }
        all.extend(flaws.into_iter().map(Stall::Endpoint));
        let is_resolving = role == Some(ReportedRole::Resolving);
        if is_resolving && !self.resources[replica.availability_group].starts_online {
            all.push(Stall::NoPrimary);
        }
        if all.is_empty() {
            all.extend(error.filter(|_| self.is_first_primary(primary)).map(Stall::Disconnected));
            all.extend(is_resolving.then_some(Stall::Resolving));
        }
        all
    }

    fn is_server_down(&self, replica: ReplicaId) -> bool {
        self.replica_nodes(replica).iter().all(|node| !self.cluster.nodes[node].starts_up)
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
                replica.name_of_state(*state)
            );
        }
        let suspended = format!("data movement to {name} is suspended");
        match self.stalls(id).first() {
            Some(Stall::SecondPrimary) => format!("{name} is a second primary"),
            Some(Stall::InstanceStopped) => format!("SQL Server is stopped on {name}"),
            Some(Stall::NoPrimary | Stall::Resolving) => format!("{name} is RESOLVING"),
            Some(Stall::UnfitEndpoint(..) | Stall::Endpoint(_) | Stall::Disconnected(_)) => {
                format!("{name} is DISCONNECTED")
            }
            Some(Stall::NotJoined([only])) => format!("{name} has not joined the database {only}"),
            Some(Stall::NotJoined([first, others @ ..])) => {
                format!("{name} has not joined the database {first} and {} more", others.len())
            }
            Some(Stall::Suspended | Stall::SuspendedOnPrimary(_)) => suspended,
            None if replica.synchronization_state != SynchronizationState::NotSynchronizing => suspended,
            None
            | Some(
                Stall::ServerDown
                | Stall::UnusableOnPrimary(_)
                | Stall::Unusable(_)
                | Stall::NotJoined([])
                | Stall::Unexplained,
            ) => {
                format!("{name} is NOT SYNCHRONIZING")
            }
        }
    }
}
