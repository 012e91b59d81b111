//! Tracks the failovers of availability groups during a run, with their possible data loss and the changes to
//! their listeners.

use std::collections::BTreeMap;

use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::availability::listener::{DnsRegistration, ListenerConnectionDelay};
use crate::history::record::{Record, RecordKind, StepOutput};
use crate::model::availability_group::{DataLoss, FailoverKind};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, IdVec, NodeId, ReplicaId, ResourceId};
use crate::model::time::{Millis, SimTime};
use crate::world::reason::Reason;
use crate::world::replicas::ReplicaSessionState;
use crate::world::{MoveCause, ResourceState, World};

/// A failover of an availability group: one that happened, or one that is still needed at the end of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Failover {
    /// The resource of the availability group.
    pub availability_group: ResourceId,
    /// The node of the new primary replica.
    pub new_primary_node: NodeId,
    /// The new primary replica; `None` if the estate states no replicas.
    pub replica: Option<ReplicaId>,
    /// Whether the failover is automatic, planned or forced. A move or a drain counts as planned.
    pub kind: FailoverKind,
    /// The time of the failover; `None` if it is waiting for a person.
    pub at: Option<SimTime>,
    /// The committed data that the failover can lose.
    pub data_loss: DataLoss,
    /// The fact that the estate lacks and on which the failover's success depends, if any.
    pub missing_fact: Option<MissingFailoverInput>,
    /// The other primary that went on committing in a cluster of its own, if one did.
    #[doc(hidden)]
    pub rival: Option<RivalPrimary>,
}

/// An old primary that commits beside a cluster with forced quorum. Only one side can keep its commits.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RivalPrimary {
    pub node: NodeId,
    /// The time for which it has done so.
    pub time: Millis,
    /// Whether it still does.
    pub goes_on: bool,
}

impl Failover {
    /// Returns whether the failover has happened, and can have lost committed data.
    #[doc(hidden)]
    pub fn has_lost_data(&self) -> bool {
        self.at.is_some() && matches!(self.data_loss, DataLoss::Possible { .. })
    }

    /// Adds the commits of the old primary to the loss. While it goes on, the loss has no figure.
    fn add_rival(&mut self, rival: RivalPrimary) {
        let lag = match self.data_loss {
            DataLoss::None => Some(Millis::ZERO),
            DataLoss::Unknown => None,
            DataLoss::Possible { estimate } => estimate,
        };
        let estimate = lag.filter(|_| !rival.goes_on).map(|lag| lag + rival.time);
        self.data_loss = DataLoss::Possible { estimate };
        self.rival = Some(rival);
    }
}

/// Information that the estate lacks, without which the success of a failover is unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MissingFailoverInput {
    /// The synchronization state of the new primary was not read from the real cluster.
    SynchronizationState,
    /// The estate states neither replicas nor possible owners.
    Replicas,
}

/// The DNS registration of a listener at the start and at the end of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListenerChange {
    /// The listener's DNS registration at the start of the run.
    pub initial_registration: DnsRegistration,
    /// The listener's latest DNS registration.
    pub latest_registration: DnsRegistration,
}

impl ListenerChange {
    /// Returns the reconnection delay at the end of the run for a client that was connected at the start,
    /// with or without `MultiSubnetFailover=True`.
    pub fn reconnect_delay(&self, multi_subnet_failover: bool) -> ListenerConnectionDelay {
        self.latest_registration.client_delay(&self.initial_registration, multi_subnet_failover)
    }
}

/// How far a replica is behind the primary.
#[derive(Debug, Clone, Copy)]
struct ReplicaLag {
    /// The replica's lag when it last received the log.
    last_connected_lag: Option<Millis>,
    /// The time for which the primary has run without the replica, since the replica last received the log.
    time_disconnected: Millis,
    is_disconnected: bool,
    is_failover_ready: bool,
}

/// Collects failovers from the states and trace records of a run.
#[derive(Debug, Default)]
pub(crate) struct FailoverLog {
    has_availability_groups: bool,
    now: SimTime,
    replica_lags: IdVec<ReplicaId, ReplicaLag>,
    /// For each availability group, the idle period in which its lags were last updated.
    idle_periods: Vec<Option<u64>>,
    /// The availability groups whose replicas the estate does not list, each with the node on which it was
    /// last online.
    groups_without_replicas: Vec<(ResourceId, NodeId)>,
    /// The roles whose last move was planned: a command, a drain or a failback.
    roles_moved_as_planned: Vec<GroupId>,
    /// The replicas that were forced online on the other side of a network split, while that side has not yet
    /// replaced the running cluster.
    split_brain_primaries: Vec<ReplicaId>,
    /// The rival of each forced failover that has one, by its position in `failovers`.
    rivals: BTreeMap<usize, RivalPrimary>,
    /// The rivals in the groups whose forced failover is yet to come.
    early_rivals: BTreeMap<ResourceId, RivalPrimary>,
    failovers: Vec<Failover>,
    listener_changes: Vec<ListenerChange>,
}

impl FailoverLog {
    pub(crate) fn new(estate: &Estate, world: &World) -> FailoverLog {
        let groups =
            estate.resources.ids().filter(|resource| estate.resources[*resource].is_availability_group());
        let unstated = groups.filter(|resource| estate.availability_group(*resource).is_none());
        let unstated: Vec<_> =
            unstated.map(|resource| (resource, world.owner_of(estate, resource))).collect();
        let lag = |(replica, info): (ReplicaId, &crate::model::availability_group::Replica)| {
            let is_ready = world.replica(replica).is_failover_ready;
            let connected = info.estimated_data_loss.or(is_ready.then_some(Millis::ZERO));
            ReplicaLag {
                last_connected_lag: connected,
                time_disconnected: Millis::ZERO,
                is_disconnected: false,
                is_failover_ready: is_ready,
            }
        };
        let listeners =
            estate.listeners.iter().map(|listener| DnsRegistration::new(estate, world, *listener));
        let mut log = FailoverLog {
            has_availability_groups: !unstated.is_empty() || !estate.replicas.is_empty(),
            now: world.now,
            replica_lags: estate.replicas.pairs().map(lag).collect(),
            groups_without_replicas: unstated,
            listener_changes: listeners
                .map(|first| ListenerChange {
                    latest_registration: first.clone(),
                    initial_registration: first,
                })
                .collect(),
            ..FailoverLog::default()
        };
        log.observe(estate, world, &StepOutput::default());
        log
    }

    /// Updates the log of availability group failovers after a simulation step.
    #[inline]
    pub(crate) fn observe(&mut self, estate: &Estate, world: &World, step: &StepOutput) {
        if self.has_availability_groups {
            let passed = world.now.since(std::mem::replace(&mut self.now, world.now));
            self.replica_lags
                .iter_mut()
                .filter(|lag| lag.is_disconnected)
                .for_each(|lag| lag.time_disconnected = lag.time_disconnected + passed);
            step.records.iter().for_each(|record| self.observe_record(estate, world, record));
            if !(world.others.is_empty() && self.rivals.is_empty() && self.early_rivals.is_empty()) {
                self.update_rivals(estate, world, passed);
            }
            self.idle_periods.resize(estate.availability_groups.len(), None);
            for (at, view) in AvailabilityGroupView::all(estate, world).enumerate() {
                let period = step.idle_groups.idle_period(at);
                if period.is_none() || period != self.idle_periods[at] {
                    self.idle_periods[at] = period;
                    self.update_lags(view);
                }
            }
        }
    }

    fn update_rivals(&mut self, estate: &Estate, world: &World, passed: Millis) {
        for rival in self.rivals.values_mut().chain(self.early_rivals.values_mut()) {
            if std::mem::take(&mut rival.goes_on) {
                rival.time = rival.time + passed;
            }
        }

        for view in AvailabilityGroupView::all(estate, world) {
            let Some(node) = view.rival_primary_node() else { continue };
            let group = view.group.resource;
            let forced = self.failovers.iter().rposition(|failover| {
                failover.availability_group == group && failover.kind == FailoverKind::Forced
            });
            let new = RivalPrimary { node, time: Millis::ZERO, goes_on: true };
            let rival = match forced {
                Some(position) => self.rivals.entry(position).or_insert(new),
                None => self.early_rivals.entry(group).or_insert(new),
            };
            *rival = RivalPrimary { time: rival.time, ..new };
        }

        // A second primary whose side has stopped takes nothing over, so its next failover is a new one.
        self.split_brain_primaries.retain(|replica| {
            let request =
                world.availability_group(estate.replicas[*replica].availability_group).failover_request;
            request.is_some_and(|request| request.target_replica == *replica)
        });
    }

    fn update_lags(&mut self, view: AvailabilityGroupView<'_>) {
        let is_active = view.has_active_primary();
        let is_committing = is_active && !view.world.resources[view.group.resource].faults.is_commit_blocked;
        for replica in view.group.replicas.iter().copied() {
            let (state, lag) = (view.world.replica(replica), &mut self.replica_lags[replica]);
            let is_ready = view.has_all_commits(replica);
            lag.is_disconnected = is_committing
                && matches!(
                    state.session,
                    ReplicaSessionState::Unresponsive | ReplicaSessionState::Disconnected
                );
            if is_ready && (!lag.is_failover_ready || replica == view.primary()) {
                lag.last_connected_lag = Some(Millis::ZERO);
            }
            if is_active && state.session == ReplicaSessionState::Connected {
                lag.time_disconnected = Millis::ZERO;
                if !is_ready {
                    lag.last_connected_lag = view.estate.replicas[replica].estimated_data_loss;
                }
            }
            lag.is_failover_ready = is_ready;
        }
    }

    fn estimate_data_loss(&self, replica: ReplicaId, is_possible: bool, is_unknown: bool) -> DataLoss {
        let lag = self.replica_lags[replica];
        match is_possible {
            true => DataLoss::Possible {
                estimate: lag.last_connected_lag.map(|connected| connected + lag.time_disconnected),
            },
            false if is_unknown => DataLoss::Unknown,
            false => DataLoss::None,
        }
    }

    fn observe_record(&mut self, estate: &Estate, world: &World, record: &Record) {
        match (&record.what, record.node) {
            (RecordKind::GroupMoved { group, cause, .. }, _) => {
                self.roles_moved_as_planned.retain(|role| role != group);
                if matches!(cause, MoveCause::Operator | MoveCause::Drain | MoveCause::Failback) {
                    self.roles_moved_as_planned.push(*group);
                }
            }
            (&RecordKind::PrimaryChanged { to, kind, can_lose_data, state_is_unknown, .. }, Some(node)) => {
                if let Some(known) = self.split_brain_primaries.iter().position(|replica| *replica == to) {
                    self.split_brain_primaries.remove(known);
                    if kind == FailoverKind::Forced {
                        return;
                    }
                }
                let is_second = record.reason == Reason::SecondPrimary;
                self.split_brain_primaries.extend(is_second.then_some(to));
                let resource = estate.replicas[to].availability_group;
                // SQL Server refuses any other failover to a replica that is not synchronized, so only a
                // forced one loses data.
                let is_forced = kind == FailoverKind::Forced;
                if let Some(rival) = self.early_rivals.remove(&resource).filter(|rival| rival.node != node) {
                    self.rivals.insert(self.failovers.len(), rival);
                }
                self.failovers.push(Failover {
                    availability_group: resource,
                    new_primary_node: node,
                    replica: Some(to),
                    kind: if kind == FailoverKind::Automatic {
                        self.failover_kind_of_move(estate, resource)
                    } else {
                        kind
                    },
                    at: Some(record.at),
                    data_loss: self.estimate_data_loss(
                        to,
                        can_lose_data || is_second,
                        state_is_unknown && is_forced,
                    ),
                    missing_fact: state_is_unknown.then_some(MissingFailoverInput::SynchronizationState),
                    rival: None,
                });
            }
            (&RecordKind::ResourceStateChanged { resource, to: ResourceState::Online, .. }, Some(node)) => {
                self.observe_resource_online(estate, world, resource, node);
            }
            _ => {}
        }
    }

    fn failover_kind_of_move(&self, estate: &Estate, resource: ResourceId) -> FailoverKind {
        match self.roles_moved_as_planned.contains(&estate.resources[resource].group) {
            true => FailoverKind::Planned,
            false => FailoverKind::Automatic,
        }
    }

    fn observe_resource_online(
        &mut self,
        estate: &Estate,
        world: &World,
        resource: ResourceId,
        node: NodeId,
    ) {
        if let Some(change) = self
            .listener_changes
            .iter_mut()
            .find(|change| change.initial_registration.listener.resource == resource)
            && let Some(listener) = estate.listeners.iter().find(|listener| listener.resource == resource)
        {
            change.latest_registration = DnsRegistration::new(estate, world, *listener);
        }
        let Ok(position) = self.groups_without_replicas.binary_search_by_key(&resource, |(group, _)| *group)
        else {
            return;
        };
        if std::mem::replace(&mut self.groups_without_replicas[position].1, node) != node {
            self.failovers.push(Failover {
                availability_group: resource,
                new_primary_node: node,
                replica: None,
                kind: self.failover_kind_of_move(estate, resource),
                at: Some(world.now),
                data_loss: DataLoss::Unknown,
                missing_fact: estate
                    .availability_groups_with_unknown_owners
                    .contains(&resource)
                    .then_some(MissingFailoverInput::Replicas),
                rival: None,
            });
        }
    }

    /// Returns the failovers so far, followed by those that offline availability groups still need.
    pub(crate) fn completed_and_pending_failovers(&self, estate: &Estate, world: &World) -> Vec<Failover> {
        let mut all = self.failovers.clone();
        for (position, rival) in &self.rivals {
            all[*position].add_rival(*rival);
        }
        all.extend(AvailabilityGroupView::all(estate, world).filter_map(|view| self.pending_failover(view)));
        all
    }

    fn pending_failover(&self, view: AvailabilityGroupView<'_>) -> Option<Failover> {
        let (replica, kind) = view.needed_failover()?;
        let is_unknown = view.world.replica(replica).sync_state_is_unknown;
        let mut failover = Failover {
            availability_group: view.group.resource,
            new_primary_node: view.replica_node(replica),
            replica: Some(replica),
            kind,
            at: None,
            data_loss: self.estimate_data_loss(
                replica,
                !view.has_all_commits(replica),
                is_unknown && kind == FailoverKind::Forced,
            ),
            missing_fact: is_unknown.then_some(MissingFailoverInput::SynchronizationState),
            rival: None,
        };

        let rival = self.early_rivals.get(&view.group.resource);
        if let Some(rival) = rival.filter(|rival| rival.node != failover.new_primary_node) {
            failover.add_rival(*rival);
        }
        Some(failover)
    }

    pub(crate) fn into_listener_changes(self) -> Vec<ListenerChange> {
        self.listener_changes
    }
}
