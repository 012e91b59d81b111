//! What SQL Server knows and no estate key holds: who has joined, and each copy of each database.
//!
//! The engine has one state for all databases of a replica. It takes a replica as suspended while any of its
//! copies is suspended or missing, so that it is no failover target (`ag:AG-07`).

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::SynchronizationState;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::world::replicas::ReplicaSessionState;
use callboard_validator::change::{Key, LiveCluster, Refusal, ReplicaOperation, ReplicaTask, Setting, Value};
use callboard_validator::tsql::{OptionName, OptionValue};
use callboard_validator::words::names::{folded, same_name};
use serde_json::{Value as Json, json};

use super::instance::Instance;
use super::settings::{Fault, Settings};

/// The state of all instances. Every map is by folded name.
#[derive(Debug, Clone, Default)]
pub(crate) struct SqlState {
    groups: BTreeMap<String, GroupState>,
    instances: BTreeMap<String, InstanceState>,
}

/// The options that have no estate key.
pub(super) type Options = BTreeMap<OptionName, OptionValue>;

#[derive(Debug, Clone, Default)]
pub(super) struct GroupState {
    pub(super) options: Options,
    /// Whether it was created without databases. Else an estate without `databases` only does not name them.
    pub(super) is_empty: bool,
    /// The databases that were suspended on the primary.
    pub(super) suspended: BTreeSet<String>,
    replicas: BTreeMap<String, ReplicaState>,
    /// The folded name of the last primary that was online.
    primary: Option<String>,
    /// The moment at which the group came online after its last failover.
    failed_over_at: Option<SimTime>,
}

#[derive(Debug, Clone, Default)]
pub(super) struct ReplicaState {
    pub(super) options: Options,
    pub(super) awaits_join: bool,
    /// The moment from which it is connected, while that lies ahead. `JOIN` returns before it.
    pub(super) connects_at: Option<SimTime>,
    /// Whether automatic seeding that begins now fails.
    fails_to_seed: bool,
    /// `GRANT CREATE ANY DATABASE`.
    pub(super) may_create_databases: bool,
    /// The copies that are not simply joined.
    copies: BTreeMap<String, CopyState>,
    /// Every attempt of automatic seeding, the oldest first. SQL Server keeps the failed ones too.
    pub(super) seeding_attempts: Vec<SeedingAttempt>,
    /// Whether the engine had the replica suspended at the last reconciliation.
    was_suspended: bool,
}

#[derive(Debug, Clone)]
pub(super) struct SeedingAttempt {
    /// The folded name.
    pub(super) database: String,
    pub(super) began_at: SimTime,
    pub(super) has_failed: bool,
}

/// The state of a database of the group on one replica.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum CopyState {
    Joined,
    Suspended,
    /// It has not joined, and automatic seeding may bring it.
    Missing,
    /// It has left with `SET HADR OFF`.
    Left,
    Seeding,
    /// Automatic seeding has failed, and is not tried again until a statement allows it anew.
    SeedingFailed,
}

impl CopyState {
    pub(super) fn is_joined(self) -> bool {
        matches!(self, CopyState::Joined | CopyState::Suspended)
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct InstanceState {
    /// The databases that are in no group.
    pub(super) databases: BTreeMap<String, Database>,
    /// The endpoint, if a statement has made or changed it.
    pub(super) endpoint: Option<Endpoint>,
    /// The logins that a statement has made or has given a permission.
    pub(super) logins: BTreeMap<String, Login>,
    /// Whether the estate had only basic groups on it.
    pub(super) is_standard_edition: bool,
}

#[derive(Debug, Clone)]
pub(super) struct Database {
    pub(super) name: String,
    pub(super) is_restoring: bool,
    pub(super) has_full_recovery: bool,
    pub(super) has_backup: bool,
}

impl Database {
    /// Returns a database that is fit for a group.
    pub(super) fn new(name: &str, is_restoring: bool) -> Database {
        Database { name: name.to_owned(), is_restoring, has_full_recovery: true, has_backup: true }
    }
}

#[derive(Debug, Clone)]
pub(super) struct Endpoint {
    pub(super) name: String,
    pub(super) port: u16,
    pub(super) is_started: bool,
}

#[derive(Debug, Clone)]
pub(super) struct Login {
    pub(super) name: String,
    pub(super) permissions: BTreeSet<String>,
}

/// A replica, with all that is known about it.
#[derive(Clone, Copy)]
pub(super) struct Member<'a> {
    pub(super) cluster: &'a LiveCluster,
    pub(super) view: AvailabilityGroupView<'a>,
    pub(super) id: ReplicaId,
    pub(super) group_state: &'a GroupState,
    pub(super) state: &'a ReplicaState,
}

impl<'a> Member<'a> {
    pub(super) fn group(self) -> &'a str {
        &self.view.estate.resources[self.view.group.resource].name
    }

    pub(super) fn server(self) -> &'a str {
        &self.view.estate.replicas[self.id].server_name
    }

    pub(super) fn instance(self) -> Instance {
        Instance::named(self.view.estate, self.server())
    }

    pub(super) fn is_on(self, instance: &Instance) -> bool {
        same_name(&self.instance().name, &instance.name)
    }

    /// Whether it is the primary, or was the last one.
    pub(crate) fn is_primary(self) -> bool {
        self.view.primary() == self.id
    }

    /// Returns the value of a key of the replica in the estate.
    pub(super) fn stated(self, key: Key) -> &'a Json {
        &self.cluster.description().replica_table(self.group(), self.server())[key]
    }

    /// Returns the databases of the group. One with the group's name stands for those that are not listed.
    pub(super) fn databases(self) -> Vec<&'a str> {
        match &self.view.group.databases {
            Some(listed) => listed.iter().map(String::as_str).collect(),
            None if self.group_state.is_empty => Vec::new(),
            None => vec![self.group()],
        }
    }

    pub(super) fn copy(self, database: &str) -> CopyState {
        let name = folded(database);
        match self.state.copies.get(&name) {
            None if self.group_state.suspended.contains(&name) => CopyState::Suspended,
            known => known.copied().unwrap_or(CopyState::Joined),
        }
    }

    fn is_cut_off(self) -> bool {
        self.view.world.replica(self.id).is_suspended
            && self.cluster.description().is_cut_off(self.view.estate, self.id)
    }

    /// Whether it is the running primary, or has a session with it, as the primary sees it.
    pub(super) fn is_connected(self) -> bool {
        if self.is_cut_off()
            || self.stated(Key::ConnectError).is_string() && self.view.world.replica(self.id).is_suspended
        {
            return false;
        }

        let state = self.view.world.replica(self.id);
        let has_session = match state.is_suspended {
            true => self.view.reaches_primary(self.id),
            false => state.session != ReplicaSessionState::Disconnected,
        };
        self.view.has_active_primary() && !self.state.is_joining() && (self.is_primary() || has_session)
    }

    /// Returns the error of its last attempt to connect. An endpoint that refuses it leaves one too.
    pub(super) fn connect_error(self) -> Option<&'a str> {
        self.stated(Key::ConnectError)
            .as_str()
            .or(self.is_cut_off().then_some("Connection handshake failed."))
    }

    /// Whether it is a new primary whose databases have not yet recovered, which takes them `delay`.
    pub(super) fn is_recovering(self, delay: Millis) -> bool {
        self.is_primary()
            && self.group_state.failed_over_at.is_some_and(|at| self.view.world.now < at + delay)
    }

    pub(super) fn synchronization(self, database: &str) -> SynchronizationState {
        match self.copy(database) {
            CopyState::Joined if self.is_connected() => match self.view.world.replica(self.id).is_suspended {
                // It is suspended for the sake of another database.
                true if self.view.is_synchronous(self.id) => SynchronizationState::Synchronized,
                true => SynchronizationState::Synchronizing,
                false => self.view.synchronization_state(self.id),
            },
            CopyState::Suspended if self.is_primary() => self.view.synchronization_state(self.id),
            _ => SynchronizationState::NotSynchronizing,
        }
    }

    pub(super) fn is_failover_ready(self, database: &str) -> bool {
        match self.view.world.replica(self.id).is_suspended {
            _ if self.is_primary() => self.view.world.replica(self.id).modes.is_synchronous(),
            true => self.synchronization(database) == SynchronizationState::Synchronized,
            false => self.copy(database) == CopyState::Joined && self.view.has_all_commits(self.id),
        }
    }
}

/// Performs an operation on a replica, as a plan does.
pub(super) fn change_replica(
    cluster: &mut LiveCluster,
    group: &str,
    replica: &str,
    operation: ReplicaOperation,
) -> Result<(), Refusal> {
    let task = ReplicaTask { availability_group: group.to_owned(), replica: replica.to_owned(), operation };
    cluster.write(&Setting::ReplicaTaskDone(Box::new(task)), &Value::DONE)
}

pub(super) fn set_key(key: Key, to: Json) -> ReplicaOperation {
    ReplicaOperation::SetEstateKey { key, from: Json::Null, to }
}

impl GroupState {
    /// Notes that a forced failover has suspended every copy on the secondaries (`ag:AG-51`).
    pub(super) fn note_forced_failover(&mut self) {
        self.suspended.clear();
        self.replicas.values_mut().for_each(|replica| replica.was_suspended = false);
    }
}

impl ReplicaState {
    fn is_joining(&self) -> bool {
        self.awaits_join || self.connects_at.is_some()
    }

    pub(super) fn retry_seeding(&mut self) {
        for copy in self.copies.values_mut().filter(|copy| **copy == CopyState::SeedingFailed) {
            *copy = CopyState::Missing;
        }
    }

    pub(super) fn set_copy(&mut self, database: &str, copy: CopyState) {
        match copy {
            CopyState::Joined => self.copies.remove(&folded(database)),
            _ => self.copies.insert(folded(database), copy),
        };
    }
}

impl SqlState {
    pub(crate) fn new(cluster: &mut LiveCluster) -> SqlState {
        let (mut state, estate) = (SqlState::default(), cluster.estate());
        for replica in estate.replicas.iter() {
            let is_stalled = replica.synchronization_state == SynchronizationState::NotSynchronizing;
            let suspended: &[String] = if is_stalled { &replica.suspended_databases } else { &[] };
            if suspended.is_empty() && replica.missing_databases.is_empty() {
                continue;
            }
            let known =
                state.replica_mut(&estate.resources[replica.availability_group].name, &replica.server_name);
            suspended.iter().for_each(|name| known.set_copy(name, CopyState::Suspended));
            replica.missing_databases.iter().for_each(|name| known.set_copy(name, CopyState::Missing));
            known.was_suspended = true;
        }
        for server in estate.replicas.iter().map(|replica| &replica.server_name) {
            state.instance_mut(&Instance::named(estate, server)).is_standard_edition =
                cluster.basic_group_of_standard_edition(server).is_some();
        }
        state.reconcile(cluster);
        state
    }

    /// Lets time pass. It stops wherever a replica connects, because its seeding begins then.
    pub(crate) fn wait(&mut self, cluster: &mut LiveCluster, time: Millis) {
        let mut left = time;
        loop {
            let now = cluster.simulation().world().now;
            let connections = self
                .groups
                .values()
                .flat_map(|group| group.replicas.values())
                .filter_map(|one| one.connects_at);
            let part = connections.filter(|at| *at > now).map(|at| at.since(now)).fold(left, Millis::min);
            cluster.simulate(|simulation| simulation.wait(part));
            self.reconcile(cluster);
            left = Millis(left.0 - part.0);
            if left == Millis::ZERO || cluster.simulation().world().now == now {
                return;
            }
        }
    }

    /// Takes over the faults that act between statements.
    pub(crate) fn note_faults(&mut self, cluster: &LiveCluster, settings: &Settings) {
        for (server, replica) in self.groups.values_mut().flat_map(|group| &mut group.replicas) {
            replica.fails_to_seed =
                settings.has(&Instance::named(cluster.estate(), server).name, Fault::SeedingFails);
        }
    }

    pub(super) fn is_standard_edition(&self, instance: &Instance) -> bool {
        self.instance(instance).is_some_and(|state| state.is_standard_edition)
    }

    /// Returns the replicas of all groups.
    pub(super) fn members<'a>(&'a self, cluster: &'a LiveCluster) -> impl Iterator<Item = Member<'a>> {
        AvailabilityGroupView::all(cluster.estate(), cluster.simulation().world()).flat_map(move |view| {
            let group_state = self.groups.get(&folded(&view.estate.resources[view.group.resource].name));
            view.group.replicas.iter().filter_map(move |&id| {
                let state = group_state?.replicas.get(&folded(&view.estate.replicas[id].server_name))?;
                Some(Member { cluster, view, id, group_state: group_state?, state })
            })
        })
    }

    pub(super) fn members_of<'a>(
        &'a self,
        cluster: &'a LiveCluster,
        group: &'a str,
    ) -> impl Iterator<Item = Member<'a>> {
        self.members(cluster).filter(move |member| same_name(member.group(), group))
    }

    /// Whether an instance has had a replica or has run a statement.
    pub(super) fn knows(&self, instance: &Instance) -> bool {
        self.instance(instance).is_some()
    }

    pub(super) fn instance(&self, instance: &Instance) -> Option<&InstanceState> {
        self.instances.get(&folded(&instance.name))
    }

    /// Returns a database of an instance that is in no group.
    pub(super) fn database(&self, instance: &Instance, name: &str) -> Option<&Database> {
        self.instance(instance)?.databases.get(&folded(name))
    }

    pub(super) fn instance_mut(&mut self, instance: &Instance) -> &mut InstanceState {
        self.instances.entry(folded(&instance.name)).or_default()
    }

    pub(super) fn group_mut(&mut self, group: &str) -> &mut GroupState {
        self.groups.entry(folded(group)).or_default()
    }

    pub(super) fn replica_mut(&mut self, group: &str, server: &str) -> &mut ReplicaState {
        self.group_mut(group).replicas.entry(folded(server)).or_default()
    }

    /// Brings this state and the engine into agreement, after either has changed.
    pub(crate) fn reconcile(&mut self, cluster: &mut LiveCluster) {
        let estate = cluster.estate();
        let replicas: Vec<(String, String)> = (estate.replicas.iter())
            .map(|replica| {
                (estate.resources[replica.availability_group].name.clone(), replica.server_name.clone())
            })
            .collect();
        self.groups.retain(|name, group| {
            group.replicas.retain(|server, _| {
                replicas.iter().any(|it| same_name(&it.0, name) && same_name(&it.1, server))
            });
            !group.replicas.is_empty()
        });
        for (group, server) in &replicas {
            self.instance_mut(&Instance::named(cluster.estate(), server));
            let now = cluster.simulation().world().now;
            self.replica_mut(group, server).connects_at.take_if(|at| *at <= now);
            self.note_primary(cluster, group);
            self.advance_copies(cluster, group, server);
            self.state_missing_databases(cluster, group, server);
            self.tell_engine(cluster, group, server);
            // Seeding that takes no time has ended by now.
            self.advance_copies(cluster, group, server);
        }
    }

    fn note_primary(&mut self, cluster: &LiveCluster, group: &str) {
        let Some(view) = cluster.availability_group(group).filter(|view| view.has_active_primary()) else {
            return;
        };
        let primary = folded(&view.estate.replicas[view.primary()].server_name);
        let state = self.group_mut(group);
        if state.primary.as_ref().is_some_and(|last| *last != primary) {
            state.failed_over_at = Some(view.world.resources[view.group.resource].since);
        }
        state.primary = Some(primary);
    }

    fn member<'a>(&'a self, cluster: &'a LiveCluster, group: &str, server: &str) -> Option<Member<'a>> {
        let (view, id) = cluster.find_replica(group, server).ok()?;
        let group_state = self.groups.get(&folded(group))?;
        Some(Member { cluster, view, id, group_state, state: group_state.replicas.get(&folded(server))? })
    }

    /// Takes over what the engine has suspended, and starts and ends automatic seeding.
    fn advance_copies(&mut self, cluster: &mut LiveCluster, group: &str, server: &str) {
        let Some(member) = self.member(cluster, group, server) else { return };
        let (id, instance, engine) = (member.id, member.instance(), *member.view.world.replica(member.id));
        let seeds = member.state.may_create_databases
            && member.stated(Key::SeedingMode).as_str().is_some_and(|mode| same_name(mode, "AUTOMATIC"));
        let is_in_the_way = |name: &str| self.database(&instance, name).is_some_and(|old| !old.is_restoring);
        let next = |name: &str| match member.state.copies.get(&folded(name)).copied() {
            _ if member.is_primary() => CopyState::Joined,
            None if engine.is_suspended && !member.state.was_suspended && !member.is_cut_off() => {
                CopyState::Suspended
            }
            Some(CopyState::Missing) if seeds && member.is_connected() && !is_in_the_way(name) => {
                if member.state.fails_to_seed { CopyState::SeedingFailed } else { CopyState::Seeding }
            }
            Some(CopyState::Seeding)
                if member.is_connected() && engine.session != ReplicaSessionState::CatchingUp =>
            {
                CopyState::Joined
            }
            known => known.unwrap_or(CopyState::Joined),
        };
        let copies = member.databases().into_iter().map(|name| (folded(name), next(name)));
        let copies: BTreeMap<_, _> = copies.filter(|(_, copy)| *copy != CopyState::Joined).collect();
        let newly = |state: CopyState| -> Vec<String> {
            let is_new = |name: &String| member.state.copies.get(name) != Some(&state);
            copies
                .iter()
                .filter(|(name, copy)| **copy == state && is_new(name))
                .map(|it| it.0.clone())
                .collect()
        };
        let (begun, failed, now) =
            (newly(CopyState::Seeding), newly(CopyState::SeedingFailed), member.view.world.now);
        if !begun.is_empty() {
            self.instance_mut(&instance).databases.retain(|name, _| !begun.contains(name));
            cluster.simulate(|simulation| simulation.resynchronize_replica(id));
        }
        let state = self.replica_mut(group, server);
        state.copies = copies;
        for (databases, has_failed) in [(begun, false), (failed, true)] {
            for database in databases {
                // Queries find the last attempt by its time, so no two have the same.
                let earliest = state.seeding_attempts.last().map_or(now, |last| SimTime(last.began_at.0 + 1));
                state.seeding_attempts.push(SeedingAttempt {
                    database,
                    began_at: now.max(earliest),
                    has_failed,
                });
            }
        }
    }

    /// Keeps the key `missing-databases` true, for an export.
    fn state_missing_databases(&self, cluster: &mut LiveCluster, group: &str, server: &str) {
        let Some(member) = self.member(cluster, group, server) else { return };
        let is_missing = |name: &&str| {
            matches!(member.copy(name), CopyState::Missing | CopyState::Left | CopyState::SeedingFailed)
        };
        let missing: Vec<&str> = member.databases().into_iter().filter(is_missing).collect();
        let stated = &member.view.estate.replicas[member.id].missing_databases;
        if missing.iter().map(|name| folded(name)).collect::<BTreeSet<_>>()
            != stated.iter().map(|name| folded(name)).collect()
        {
            let operation = set_key(Key::MissingDatabases, json!((!missing.is_empty()).then_some(missing)));
            // While the cluster is down nothing can be written. It is tried again after the next request.
            let _ = change_replica(cluster, group, server, operation);
        }
    }

    fn tell_engine(&mut self, cluster: &mut LiveCluster, group: &str, server: &str) {
        let Some(member) = self.member(cluster, group, server) else { return };
        let is_stalled = |name: &&str| !matches!(member.copy(name), CopyState::Joined | CopyState::Seeding);
        let suspends = !member.is_primary()
            && (member.state.is_joining()
                || member.is_cut_off()
                || member.databases().iter().any(is_stalled));
        let (id, is_suspended) = (member.id, member.view.world.replica(member.id).is_suspended);
        if suspends != is_suspended || suspends != member.state.was_suspended {
            let stated = suspends.then_some(SynchronizationState::NotSynchronizing.name());
            let operation = set_key(Key::SynchronizationState, json!(stated));
            // An instance that is down takes no command. Resuming it is tried again after the next request.
            if change_replica(cluster, group, server, operation).is_err() && suspends {
                cluster.simulate(|simulation| simulation.suspend_replica(id));
            }
        }
        self.replica_mut(group, server).was_suspended = cluster.simulation().world().replica(id).is_suspended;
    }
}
