//! `CREATE`, `ALTER` and `DROP AVAILABILITY GROUP`.

use callboard_sim::live::SETTLE_TIMEOUT;
use callboard_sim::model::availability_group::{FailoverMode, ModeChange};
use callboard_sim::model::scenario::Action;
use callboard_sim::model::version::SqlVersion;
use callboard_sim::world::reason::Reason;
use callboard_validator::change::{GroupOperation, GroupSpec, Key, ReplicaOperation};
use callboard_validator::tsql::{
    GroupAction, GroupDefinition, OptionName, ReplicaDefinition, ServerError, Setting, errors,
};
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

use super::instance::Instance;
use super::state::{CopyState, Member, change_replica, set_key};
use super::{Answer, Session, numbered, refuse};

/// The options that `ALTER AVAILABILITY GROUP ... SET` takes.
const SETTABLE: [OptionName; 7] = [
    OptionName::AutomatedBackupPreference,
    OptionName::FailureConditionLevel,
    OptionName::HealthCheckTimeout,
    OptionName::DbFailover,
    OptionName::DtcSupport,
    OptionName::RequiredSynchronizedSecondaries,
    OptionName::ClusterConnectionOptions,
];

fn failover_error(reason: Reason) -> ServerError {
    let number = match reason {
        Reason::AlreadyPrimary => errors::ALREADY_PRIMARY,
        Reason::QuorumWasForced => errors::QUORUM_WAS_FORCED,
        Reason::AlreadyMoving => errors::FAILOVER_IN_PROGRESS,
        Reason::ReplicaLacksQuorum => errors::NO_QUORUM,
        Reason::NodeIsPaused | Reason::TargetNotEligible => errors::CANNOT_MOVE_ROLE,
        Reason::NoListenerAddress => errors::CANNOT_BRING_ONLINE,
        _ => errors::NOT_READY_FOR_FAILOVER,
    };
    ServerError::new(number, format!("the failover is refused: {reason}"))
}

impl Session<'_> {
    /// Returns this instance's replica of a group, whether or not it has joined.
    fn replica_here<'a>(&'a self, group: &'a str) -> Option<Member<'a>> {
        self.state.members_of(self.cluster, group).find(|member| member.is_on(&self.instance))
    }

    /// Returns this instance's replica of a group.
    pub(super) fn local<'a>(&'a self, group: &'a str) -> Answer<Member<'a>> {
        let missing = || {
            ServerError::new(
                errors::NOT_FOUND_OR_DENIED,
                format!("{} has no availability group {group}", self.instance.name),
            )
        };
        self.replica_here(group).filter(|member| !member.state.awaits_join).ok_or_else(missing)
    }

    fn require_primary(&self, group: &str) -> Answer {
        let local = self.local(group)?;
        let primary = &local.view.estate.replicas[local.view.primary()].server_name;
        match local.view.has_active_primary() {
            true if local.is_primary() => Ok(()),
            true => refuse(
                errors::ONLY_ON_PRIMARY,
                format!("this statement runs only on the primary of {group}, which is {primary}"),
            ),
            false => {
                refuse(errors::GROUP_OPERATION_FAILED, format!("{group} is not online, so it has no primary"))
            }
        }
    }

    fn require_quorum(&self) -> Answer {
        match self.instance.node(self.cluster) {
            None => refuse(
                errors::NODE_NOT_IN_CLUSTER,
                format!("{} is not a node of the cluster", self.instance.host()),
            ),
            Some(_) if self.instance.has_quorum(self.cluster) => Ok(()),
            Some(_) => refuse(errors::NO_QUORUM, format!("the node of {} has no quorum", self.instance.name)),
        }
    }

    fn require_edition(&self, is_basic: bool) -> Answer {
        if self.state.is_standard_edition(&self.instance) && !is_basic {
            return refuse(
                errors::NOT_IN_THIS_EDITION,
                format!("{} has Standard Edition, which has only basic groups", self.instance.name),
            );
        }
        Ok(())
    }

    pub(super) fn require_release(&self, since: SqlVersion, what: &str) -> Answer {
        match self.instance.release(self.cluster) {
            release if release < since => refuse(
                errors::INCORRECT_SYNTAX,
                format!("SQL Server {release} has no {what}, which came with {since}"),
            ),
            _ => Ok(()),
        }
    }

    pub(super) fn change_group(&mut self, group: &str, operation: &GroupOperation, number: i32) -> Answer {
        self.cluster.change_group(group, operation).map_err(numbered(number))
    }

    pub(super) fn create_group(&mut self, definition: &GroupDefinition) -> Answer {
        let GroupDefinition { name, databases, replicas, .. } = definition;
        self.require_release(SqlVersion::Sql2012, "availability groups")?;
        self.require_quorum()?;
        let options = self.sort_options(&definition.options)?;
        if self.cluster.availability_group(name).is_some() {
            return refuse(errors::GROUP_EXISTS, format!("the availability group {name} already exists"));
        }
        let is_here = |replica: &&ReplicaDefinition| {
            same_name(&Instance::named(self.cluster.estate(), &replica.server).name, &self.instance.name)
        };
        let Some(primary) = replicas.iter().find(is_here) else {
            return refuse(
                errors::NO_LOCAL_REPLICA,
                format!("none of the replicas is this instance, {}", self.instance.name),
            );
        };
        let databases = &[databases.clone(), self.reused_system_databases(definition)?].concat();
        databases.iter().try_for_each(|database| self.take_for_group(database))?;
        let spec = GroupSpec {
            primary: primary.server.clone(),
            options: options.keys,
            databases: (!databases.is_empty()).then(|| databases.clone()),
            replicas: replicas
                .iter()
                .map(|replica| self.replica_table(name, replica))
                .collect::<Answer<_>>()?,
        };
        self.change_group(name, &GroupOperation::Create(spec), errors::CREATE_FAILED)?;
        self.require_edition(self.cluster.is_basic_group(name))?;
        self.cluster.check_initial_seeding(name, "MANUAL").map_err(numbered(errors::CREATE_FAILED))?;
        let state = self.state.group_mut(name);
        (state.options, state.is_empty) = (options.others, databases.is_empty());
        replicas.iter().try_for_each(|replica| self.note_new_replica(name, replica))?;
        definition.listener.iter().try_for_each(|listener| self.add_listener(name, listener))
    }

    fn replica_table(&self, group: &str, replica: &ReplicaDefinition) -> Answer<Json> {
        let instance = Instance::named(self.cluster.estate(), &replica.server);
        if instance.node(self.cluster).is_none() && instance.stated(self.cluster.estate()).is_none() {
            return refuse(
                errors::NODE_NOT_IN_CLUSTER,
                format!("{} is not a node of the cluster", instance.host()),
            );
        }
        // What no statement can say about a replica, such as its account, comes from the spare estate.
        let spare = self.cluster.addable_objects().replica_table(group, &replica.server);
        let mut table = json!({});
        for key in [Key::ReplicaAccount, Key::GrantedToSystem, Key::CatchUpTime, Key::ReplicaSqlServer] {
            table[key] = spare[key].clone();
        }
        (table[Key::ReplicaGroup], table[Key::ReplicaServerName]) = (json!(group), json!(replica.server));
        self.sort_options(&replica.options)?.keys.into_iter().for_each(|(key, value)| table[key] = value);
        Ok(table)
    }

    fn note_new_replica(&mut self, group: &str, replica: &ReplicaDefinition) -> Answer {
        let list = &self.cluster.description().replica_table(group, &replica.server)[Key::RoutingList];
        self.cluster.check_routing(group, Key::RoutingList, list)?;
        let options = self.sort_options(&replica.options)?.others;
        let (view, id) =
            self.cluster.find_replica(group, &replica.server).map_err(numbered(errors::CREATE_FAILED))?;
        let state = self.state.replica_mut(group, &replica.server);
        (state.options, state.awaits_join) = (options, id != view.primary());
        view.group
            .databases
            .iter()
            .flatten()
            .for_each(|database| state.set_copy(database, CopyState::Missing));
        Ok(())
    }

    pub(super) fn drop_group(&mut self, group: &str) -> Answer {
        let local = self.local(group)?;
        let (group, is_primary) = (local.group().to_owned(), local.is_primary());
        self.require_quorum()?;
        if !local.view.has_active_primary() {
            return Err(ServerError::not_simulated("dropping a group that is not online"));
        }
        self.release_copies(&group, |member, _| Some(!(is_primary && member.is_primary())));
        let spec = self.cluster.group_spec(&group).expect("the group has this instance's replica");
        self.change_group(&group, &GroupOperation::Drop(spec), errors::DROP_FAILED)
    }

    pub(super) fn alter_group(&mut self, group: &str, action: &GroupAction) -> Answer {
        use GroupAction::*;
        if *action == Join {
            return self.join(group);
        }
        let group = &self.local(group)?.group().to_owned();
        if !matches!(
            action,
            Failover | ForceFailover | GrantCreateAnyDatabase | DenyCreateAnyDatabase | Offline
        ) {
            self.require_primary(group)?;
        }
        match action {
            Failover | ForceFailover => self.fail_over(group, *action == ForceFailover),
            GrantCreateAnyDatabase | DenyCreateAnyDatabase => {
                self.require_release(SqlVersion::Sql2016, "automatic seeding")?;
                let server = self.local(group)?.server().to_owned();
                let state = self.state.replica_mut(group, &server);
                state.may_create_databases = *action == GrantCreateAnyDatabase;
                state.retry_seeding();
                Ok(())
            }
            Offline => {
                let resource = self.local(group)?.view.group.resource;
                self.cluster
                    .start_action(&Action::OfflineResource(resource))
                    .map_err(numbered(errors::NO_QUORUM))
            }
            Set(settings) => self.set_options(group, settings),
            AddDatabase(names) => names.iter().try_for_each(|name| self.add_database(group, name)),
            RemoveDatabase(names) => names.iter().try_for_each(|name| self.remove_database(group, name)),
            AddReplica(replicas) => replicas.iter().try_for_each(|replica| self.add_replica(group, replica)),
            ModifyReplica(replica) => self.modify_replica(group, replica),
            RemoveReplica(servers) => {
                servers.iter().try_for_each(|server| self.remove_replica(group, server))
            }
            _ => self.alter_listener(group, action),
        }
    }

    fn set_options(&mut self, group: &str, settings: &[Setting]) -> Answer {
        if let Some(fixed) = settings.iter().find(|setting| !SETTABLE.contains(&setting.name)) {
            return refuse(
                errors::INCORRECT_SYNTAX,
                format!("only CREATE AVAILABILITY GROUP takes {}", fixed.name.keyword()),
            );
        }
        let options = self.sort_options(settings)?;
        self.state.group_mut(group).options.extend(options.others);
        options.keys.into_iter().try_for_each(|(key, to)| {
            self.change_group(
                group,
                &GroupOperation::SetOption { key, from: Json::Null, to },
                errors::GROUP_OPERATION_FAILED,
            )
        })
    }

    fn add_replica(&mut self, group: &str, replica: &ReplicaDefinition) -> Answer {
        if self.cluster.find_replica(group, &replica.server).is_ok() {
            return refuse(
                errors::REPLICA_EXISTS,
                format!("{group} already has the replica {}", replica.server),
            );
        }
        let operation = ReplicaOperation::Add(self.replica_table(group, replica)?);
        change_replica(self.cluster, group, &replica.server, operation)
            .map_err(numbered(errors::INVALID_MODES))?;
        self.note_new_replica(group, replica)
    }

    fn modify_replica(&mut self, group: &str, replica: &ReplicaDefinition) -> Answer {
        let server = &replica.server;
        self.cluster.find_replica(group, server).map_err(numbered(errors::NOT_FOUND_OR_DENIED))?;
        let mut options = self.sort_options(&replica.options)?;
        // The options change one by one, and automatic failover needs synchronous commit throughout.
        let is_automatic = replica.failover_mode() == Some(FailoverMode::Automatic);
        options.keys.sort_by_key(|(key, _)| (*key == Key::FailoverMode) == is_automatic);
        self.state.replica_mut(group, server).options.extend(options.others);
        for (key, to) in options.keys {
            self.cluster.check_routing(group, key, &to)?;
            if key == Key::SeedingMode {
                self.state.replica_mut(group, server).retry_seeding();
            }
            let mode = match key {
                Key::AvailabilityMode => replica.availability_mode().map(ModeChange::Availability),
                Key::FailoverMode => replica.failover_mode().map(ModeChange::Failover),
                _ => None,
            };
            let operation =
                mode.map_or_else(|| set_key(key, to), |to| ReplicaOperation::SetMode { from: to, to });
            change_replica(self.cluster, group, server, operation)
                .map_err(numbered(errors::INVALID_MODES))?;
        }
        Ok(())
    }

    fn remove_replica(&mut self, group: &str, server: &str) -> Answer {
        let (_, id) =
            self.cluster.find_replica(group, server).map_err(numbered(errors::NOT_FOUND_OR_DENIED))?;
        self.release_copies(group, |member, _| (member.id == id).then_some(true));
        change_replica(self.cluster, group, server, ReplicaOperation::Remove(Json::Null))
            .map_err(numbered(errors::GROUP_OPERATION_FAILED))
    }

    fn join(&mut self, group: &str) -> Answer {
        self.require_quorum()?;
        let name = &self.instance.name;
        let Some(local) = self.replica_here(group) else {
            return refuse(
                errors::JOIN_FAILED,
                format!("{group} has no replica {name}: run ADD REPLICA on the primary first"),
            );
        };
        if !local.state.awaits_join {
            return refuse(errors::REPLICA_ALREADY_JOINED, format!("{name} has already joined {group}"));
        }
        self.require_edition(self.cluster.is_basic_group(group))?;
        if !local.view.has_listener_address(local.id) {
            return refuse(
                errors::NO_ADDRESS_IN_SUBNET,
                format!("the listener of {group} has no address in the subnet of {name}"),
            );
        }
        if !self.viewer().endpoint().is_started {
            return refuse(errors::JOIN_FAILED, format!("the endpoint of {name} is not started"));
        }
        if !local.view.has_active_primary() || !local.view.reaches_primary(local.id) {
            return refuse(errors::JOIN_FAILED, format!("{name} cannot connect to the primary of {group}"));
        }
        let server = local.server().to_owned();
        let connects_at = self.cluster.simulation().world().now + self.settings.delay;
        let state = self.state.replica_mut(group, &server);
        state.awaits_join = false;
        state.connects_at = Some(connects_at);
        Ok(())
    }

    /// Starts a failover. A planned one returns before it is done.
    fn fail_over(&mut self, group: &str, is_forced: bool) -> Answer {
        let local = self.local(group)?;
        local.view.check_manual_failover(local.id, is_forced).map_err(failover_error)?;
        let (availability_group, to) = (local.view.group.resource, Some(local.view.replica_node(local.id)));
        let (target, moves) = (local.id, !local.is_primary());
        let action = Action::Failover { availability_group, to, allow_data_loss: is_forced };
        self.cluster.start_action(&action).map_err(numbered(errors::CANNOT_MOVE_ROLE))?;
        if is_forced {
            self.cluster.simulate(|simulation| simulation.settle(SETTLE_TIMEOUT));
            if moves && self.local(group)?.view.primary() == target {
                self.state.group_mut(group).note_forced_failover();
            }
        }
        Ok(())
    }
}
