//! Manual operations in SQL Server on the replicas of an availability group.

use std::fmt;

use callboard_check::document::keys::{Key, UNREAD_KEYS_LIST_KEY};
use callboard_check::words::keywords::same_word;
use callboard_check::words::names::same_name;
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact::Gap;
use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::availability_group::{
    AvailabilityMode, ModeChange, ReplicaInstance, SynchronizationState,
};
use callboard_sim::model::ids::{ReplicaId, ServiceId};
use callboard_sim::model::scenario::Action;
use callboard_sim::model::server_object::Difference;
use callboard_sim::model::time::Millis;
use serde_json::Value as Json;

use super::cluster::{LiveCluster, Refusal};
use super::deferred_modes::ReplicaEdit;
use super::description::{ClusterDescription, Kind};
use super::object::{list_items, list_items_mut, text_or_empty};
use super::options::SqlOption;

/// The longest wait for a replica to catch up.
const MAX_CATCH_UP_TIME: Millis = Millis::hours(24);

/// The assumed time for which a stand-alone instance is down while it restarts.
const INSTANCE_RESTART_TIME: Millis = Millis::seconds(10);

/// A manual task in SQL Server on one replica of an availability group. No cmdlet shows its result, so only
/// its completion is tracked.
#[derive(Debug, Clone)]
pub struct ReplicaTask {
    /// The resource name of the availability group.
    pub availability_group: String,
    /// The name of the replica, as in SQL Server's `replica_server_name`.
    pub replica: String,
    /// The operation to perform on the replica.
    pub operation: ReplicaOperation,
}

/// An operation on a replica, with the data needed to undo it.
#[derive(Debug, Clone)]
#[allow(missing_docs, reason = "the fields are the old and the new value")]
pub enum ReplicaOperation {
    /// Changes the availability or failover mode (`MODIFY REPLICA`).
    SetMode { from: ModeChange, to: ModeChange },
    /// Waits until the replica is synchronized, before a planned failover. The number identifies that
    /// failover within a change plan.
    Synchronize(usize),
    /// Changes any other key of the replica. Null means that the key is omitted.
    SetEstateKey { key: Key, from: Json, to: Json },
    /// Adds the replica that this estate table describes (`ADD REPLICA`).
    Add(Json),
    /// Removes the replica that this estate table describes (`REMOVE REPLICA`).
    Remove(Json),
    /// Copies or enables an object that the replica does not have as the others do. A job is copied disabled.
    Supply(Gap),
}

impl ReplicaOperation {
    /// Returns the replica operation that undoes this one. `None` for a wait, and for an object that was
    /// supplied: no operation opens a gap again.
    pub fn inverse(&self) -> Option<ReplicaOperation> {
        Some(match self.clone() {
            Self::SetMode { from, to } => Self::SetMode { from: to, to: from },
            Self::Synchronize(_) | Self::Supply(_) => return None,
            Self::SetEstateKey { key, from, to } => Self::SetEstateKey { key, from: to, to: from },
            Self::Add(table) => Self::Remove(table),
            Self::Remove(table) => Self::Add(table),
        })
    }
}

impl fmt::Display for ReplicaTask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ReplicaTask { availability_group: group, replica, operation } = self;
        match operation {
            ReplicaOperation::SetMode { to, .. } => {
                write!(f, "Change of the replica {replica} of {group} to {}", to.key_and_value().1)
            }
            ReplicaOperation::Synchronize(number) => {
                write!(f, "Wait for the replica {replica} of {group} before failover {number}")
            }
            ReplicaOperation::SetEstateKey { key, .. } => {
                write!(f, "Change of {} of the replica {replica} of {group}", key.name())
            }
            ReplicaOperation::Add(_) => write!(f, "Addition of the replica {replica} to {group}"),
            ReplicaOperation::Remove(_) => write!(f, "Removal of the replica {replica} from {group}"),
            ReplicaOperation::Supply(gap) => {
                let action = if gap.difference == Difference::Disabled { "Enabling" } else { "Copy" };
                write!(f, "{action} of the {} {} on {replica}", gap.kind.info().noun, gap.name)
            }
        }
    }
}

fn is_table_of_replica(table: &Json, group: &str, replica: &str) -> bool {
    same_name(text_or_empty(&table[Key::ReplicaGroup]), group)
        && same_name(text_or_empty(&table[Key::ReplicaServerName]), replica)
}

impl ClusterDescription {
    /// Returns the estate table of a replica. Null if there is no such replica.
    pub fn replica_table(&self, group: &str, replica: &str) -> &Json {
        let mut all = list_items(self.value("", Key::Replicas)).iter();
        all.find(|table| is_table_of_replica(table, group, replica)).unwrap_or(&Json::Null)
    }

    /// Like [`Self::replica_table`], but searches only if the table is not at the `likely` position.
    #[doc(hidden)]
    pub fn replica_table_near(&self, likely: usize, group: &str, replica: &str) -> &Json {
        let table = list_items(self.value("", Key::Replicas)).get(likely);
        let table = table.filter(|table| is_table_of_replica(table, group, replica));
        table.unwrap_or_else(|| self.replica_table(group, replica))
    }

    /// Returns true if the estate has only what SQL Server shows of the cluster.
    pub fn is_from_sql_server(&self) -> bool {
        Key::OnlyAvailabilityGroups.to_windows_number(self.value("", Key::OnlyAvailabilityGroups)) == Some(1)
    }

    pub(super) fn replicas_mut(&mut self) -> &mut Vec<Json> {
        list_items_mut(&mut self.table_mut(Kind::Estate, "")[Key::Replicas])
    }

    pub(super) fn set_replica_value(&mut self, group: &str, replica: &str, key: &str, value: Json) {
        let mut all = self.replicas_mut().iter_mut();
        if let Some(table) = all.find(|table| is_table_of_replica(table, group, replica)) {
            table[key] = value;
        }
    }
}

impl LiveCluster {
    /// Returns the availability group of a resource, if the estate states its replicas.
    pub fn availability_group(&self, resource: &str) -> Option<AvailabilityGroupView<'_>> {
        let (estate, world) = (self.estate(), self.simulation.world());
        Some(AvailabilityGroupView {
            estate,
            world,
            group: estate.availability_group(self.resource(resource).ok()?)?,
        })
    }

    /// Returns the availability group in a role, if the estate states its replicas.
    pub fn availability_group_in_role(&self, role: &str) -> Option<AvailabilityGroupView<'_>> {
        let (estate, world) = (self.estate(), self.simulation.world());
        Some(AvailabilityGroupView {
            estate,
            world,
            group: estate.availability_group_in_role(self.role(role).ok()?)?,
        })
    }

    /// Finds a replica by name, and returns it with its availability group.
    pub fn find_replica(
        &self,
        group: &str,
        name: &str,
    ) -> Result<(AvailabilityGroupView<'_>, ReplicaId), Refusal> {
        let has_name = |id: &ReplicaId| same_name(&self.estate().replicas[*id].server_name, name);
        self.availability_group(group)
            .and_then(|view| Some((view, view.group.replicas.iter().copied().find(has_name)?)))
            .ok_or_else(|| Refusal(format!("{group} has no replica {name}")))
    }

    /// Performs a task on a replica, or undoes it.
    pub(super) fn perform_replica_task(&mut self, work: &ReplicaTask, is_undo: bool) -> Result<(), Refusal> {
        let operation = if is_undo { self.inverse_of(work) } else { Some(work.operation.clone()) };
        let next = match operation {
            None => return Ok(()),
            Some(ReplicaOperation::SetMode { to, .. }) => return self.set_replica_mode(work, to),
            Some(ReplicaOperation::Synchronize(_)) => return self.wait_until_synchronized(work),
            Some(ReplicaOperation::SetEstateKey { key, to, .. }) => {
                // An undo restores what SQL Server had, even where the estate does not state all of it.
                if !is_undo {
                    self.check_routing(&work.availability_group, key, &to)
                        .map_err(|error| Refusal(error.message))?;
                }
                self.set_replica_key(work, key, to)?
            }
            Some(ReplicaOperation::Supply(gap)) => {
                if self.deferred_logins.defer(work) {
                    return Ok(());
                }
                let mut next = self.snapshot();
                next.supply(&work.availability_group, &[gap]);
                next
            }
            Some(ReplicaOperation::Add(table)) => {
                return self
                    .change_atomically(|cluster| cluster.add_replica(&work.availability_group, &table));
            }
            Some(ReplicaOperation::Remove(_)) => {
                self.require_primary(&work.availability_group)?;
                let (view, replica) = self.find_replica(&work.availability_group, &work.replica)?;
                if replica == view.primary() {
                    return Err(Refusal(format!(
                        "{} is the primary; fail the group over first",
                        work.replica
                    )));
                }
                self.leave_copies(&work.availability_group, |server, _| same_name(server, &work.replica));
                let mut next = self.snapshot();
                next.remove_replica(&work.availability_group, &work.replica);
                next
            }
        };
        self.commit_description(next)
    }

    fn add_replica(&mut self, group: &str, table: &Json) -> Result<(), Refusal> {
        self.require_primary(group)?;
        let mut next = self.snapshot();
        // Beside the others of its group, the table is at the position of its id.
        let tables = next.replicas_mut();
        let last = tables.iter().rposition(|one| same_name(text_or_empty(&one[Key::ReplicaGroup]), group));
        tables.insert(last.map_or(tables.len(), |at| at + 1), table.clone());
        self.commit_description(next)?;
        self.admit_replica(group, table)
    }

    /// Checks a replica that has just been added against what its release and edition allow, and lets it
    /// catch up.
    pub(super) fn admit_replica(&mut self, group: &str, table: &Json) -> Result<(), Refusal> {
        SqlOption::of_replica()
            .try_for_each(|option| self.check_option(group, option.key, &table[option.key]))?;
        let (view, replica) = self.find_replica(group, text_or_empty(&table[Key::ReplicaServerName]))?;
        let limits = self.replica_limits(group);
        let modes = || view.group.replicas.iter().map(|id| view.world.replica(*id).modes);
        let counts = [
            ("replicas", modes().count(), limits.max_replicas),
            (
                "synchronous replicas",
                modes().filter(|one| one.is_synchronous()).count(),
                limits.max_synchronous_replicas,
            ),
            (
                "replicas with automatic failover",
                modes().filter(|one| one.is_automatic()).count(),
                limits.max_automatic_failover_replicas,
            ),
        ];
        if let Some((what, _, limit)) = counts.into_iter().find(|(_, count, limit)| count > limit) {
            return Err(Refusal(if self.is_basic_group(group) {
                format!("{group} is a basic group, which has at most {limit} {what}")
            } else {
                format!("this release of SQL Server allows {limit} {what} in a group")
            }));
        }
        if replica != view.primary() {
            self.simulate(|simulation| simulation.resynchronize_replica(replica));
        }
        Ok(())
    }

    fn set_replica_mode(&mut self, work: &ReplicaTask, change: ModeChange) -> Result<(), Refusal> {
        let (view, replica) = self.find_replica(&work.availability_group, &work.replica)?;
        let (availability_group, node) = (view.group.resource, view.replica_node(replica));
        // The mode of the primary counts for each of its secondaries.
        let secondaries = view
            .secondaries()
            .filter(|one| replica == view.primary() && view.world.replica(*one).modes.is_synchronous());
        let affected = secondaries
            .chain([replica])
            .map(|one| (view.estate.replicas[one].server_name.clone(), *view.world.replica(one)));
        let affected: Vec<_> = affected.filter(|(_, state)| !state.is_suspended).collect();
        self.start_action(&Action::ModifyReplica { availability_group, node, change })?;
        let edit =
            |replica, key, value| ReplicaEdit { group: work.availability_group.clone(), replica, key, value };
        let (key, value) = change.key_and_value();
        let mut edits = vec![edit(work.replica.clone(), key, Some(value))];
        // A stated SYNCHRONIZING is normal for an asynchronous replica, but marks a synchronous one as
        // lagging for good.
        let ModeChange::Availability(mode) = change else { return self.edit_modes(edits) };
        for (server, state) in affected {
            let stays_behind = state.never_synchronizes && mode == AvailabilityMode::SynchronousCommit;
            let stated = stays_behind.then_some(SynchronizationState::Synchronizing.name());
            edits.push(edit(server, Key::SynchronizationState.name(), stated));
        }
        self.edit_modes(edits)
    }

    fn wait_until_synchronized(&mut self, work: &ReplicaTask) -> Result<(), Refusal> {
        self.simulate(|simulation| simulation.settle(MAX_CATCH_UP_TIME));
        let (view, replica) = self.find_replica(&work.availability_group, &work.replica)?;
        if !view.is_replica_up(replica) || !view.has_all_commits(replica) {
            let why = if !view.is_replica_up(replica) {
                "its instance does not run".to_owned()
            } else if view.world.replica(replica).is_suspended {
                view.estate.why_without_data(replica, &work.replica)
            } else {
                "it does not catch up".to_owned()
            };
            return Err(Refusal(format!("{} never becomes SYNCHRONIZED, because {why}", work.replica)));
        }
        if self.defers_modes() && !view.estate.replicas[replica].synchronization_state_is_unknown {
            return Ok(());
        }
        // Whoever waited has now seen the state, so it is no longer unknown.
        let mut next = self.snapshot();
        next.set_replica_value(&work.availability_group, &work.replica, UNREAD_KEYS_LIST_KEY, Json::Null);
        self.commit_description(next)
    }

    fn set_replica_key(
        &mut self,
        work: &ReplicaTask,
        key: Key,
        value: Json,
    ) -> Result<ClusterDescription, Refusal> {
        let (view, replica) = self.find_replica(&work.availability_group, &work.replica)?;
        let (availability_group, node) = (view.group.resource, view.replica_node(replica));
        let suspends = same_word(text_or_empty(&value), SynchronizationState::NotSynchronizing.name());
        match (key, view.estate.replicas[replica].instance) {
            // The simulated server sets this key after a join or a new connection too.
            (Key::SynchronizationState, _)
                if !suspends && view.is_replica_up(replica) && view.needs_more_than_resume(replica) =>
            {
                self.simulate(|simulation| simulation.end_stall(replica, node));
            }
            (Key::SynchronizationState, _) if !suspends => {
                self.start_action(&Action::ResumeReplica { availability_group, node })?;
            }
            (Key::SynchronizationState, _) if replica == view.primary() => {
                return Err(Refusal(format!(
                    "{} is the primary; suspend its secondaries instead",
                    work.replica
                )));
            }
            (Key::SynchronizationState | Key::GrantedToSystem, _)
                if !view.is_instance_responding(replica) =>
            {
                return Err(Refusal(format!("the instance {} does not run", work.replica)));
            }
            (Key::SynchronizationState, _) => self.simulate(|simulation| simulation.suspend_replica(replica)),
            (Key::ReplicaAccount, ReplicaInstance::StandAlone(service)) => {
                return self.set_instance_account(service, &value);
            }
            _ if SqlOption::of(key).is_some() => {
                self.require_primary(&work.availability_group)?;
                self.check_option(&work.availability_group, key, &value)?;
            }
            _ => {}
        }
        let mut next = self.snapshot();
        next.set_replica_value(&work.availability_group, &work.replica, key.name(), value);
        Ok(next)
    }

    /// Restarts a stand-alone instance under another account, as Configuration Manager does. The account
    /// changes for its service and for each of its replicas.
    fn set_instance_account(
        &mut self,
        service: ServiceId,
        account: &Json,
    ) -> Result<ClusterDescription, Refusal> {
        self.simulate(|simulation| {
            simulation.stop_service(service);
            simulation.wait(INSTANCE_RESTART_TIME);
            simulation.start_service(service).map(|()| simulation.settle(SETTLE_TIMEOUT))
        })?;
        let (estate, mut next) = (self.estate(), self.snapshot());
        let installed = &estate.services[service];
        let node = &estate.cluster.nodes[installed.node].name;
        for table in next.table_mut(Kind::Node, node)[Key::Services].as_array_mut().into_iter().flatten() {
            if same_name(text_or_empty(&table[Key::InstalledService]), &installed.name) {
                table[Key::ServiceAccount] = account.clone();
            }
        }
        for one in estate.replicas.iter().filter(|one| one.instance == ReplicaInstance::StandAlone(service)) {
            let group = &estate.resources[one.availability_group].name;
            next.set_replica_value(group, &one.server_name, Key::ReplicaAccount.name(), account.clone());
        }
        Ok(next)
    }

    /// Removes from a copy of the cluster description the possible and preferred owners that SQL Server has
    /// since overwritten (`ag:AG-40`).
    pub(super) fn drop_overwritten_owner_lists(&self, snapshot: &mut ClusterDescription) {
        let (estate, world) = (self.estate(), self.simulation.world());
        for group in &estate.availability_groups {
            let (resource, state) =
                (&estate.resources[group.resource], world.availability_group(group.resource));
            if !state.keeps_stated_possible_owners {
                snapshot.set_value(&resource.name, Key::PossibleOwners, Json::Null);
            }
            if !state.keeps_stated_preferred_owners {
                snapshot.set_value(&estate.groups[resource.group].name, Key::PreferredOwners, Json::Null);
            }
        }
    }
}
