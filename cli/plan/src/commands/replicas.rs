//! The work in SQL Server for a failover, and for a change of one replica.

use callboard_sim::model::availability_group::{SynchronizationState, SystemPermission};
use callboard_text::tsql;
use callboard_validator::change::{Key, LiveCluster, ReplicaOperation, ReplicaTask, RoutingList, SqlOption};
use callboard_validator::words::keywords::same_word;
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

use super::sql::replica_servers;
use super::work::{GroupWork, SqlWork};
use super::{SettingTransition, statements};

/// Returns the work for a planned failover; `None` if the estate does not list the role's replicas.
pub(super) fn failover_work(role: &str, transition: &SettingTransition<'_>) -> Option<SqlWork> {
    let before = transition.cluster_before;
    let view = before.availability_group_in_role(role)?;
    let target =
        view.estate.replica_able_to_run_on(view.group, before.node(&transition.to.to_string()).ok()?)?;
    let statement = tsql::failover_statement(&view.estate.resources[view.group.resource].name);
    let mut work = SqlWork::default();
    work.note(
        "Let long transactions end first (DBCC OPENTRAN). Never force the failover: if SQL Server refuses it, wait until the replica is SYNCHRONIZED."
            .to_owned(),
    );
    work.run(&view.estate.replicas[target].server_name, statement, None);
    Some(work)
}

/// Returns the work for an operation on a replica, or for its undo.
pub(super) fn replica_work(task: &ReplicaTask, transition: &SettingTransition<'_>) -> SqlWork {
    let ReplicaTask { availability_group: group, replica, operation } = task;
    let mut change = GroupWork::new(group, transition);
    let directed =
        if transition.is_undo { transition.cluster_after.inverse_of(task) } else { Some(operation.clone()) };
    match directed {
        Some(ReplicaOperation::Supply(gap)) => super::server_objects::supply(&mut change.work, &gap),
        None => match operation {
            ReplicaOperation::Supply(gap) => super::server_objects::take_back(&mut change.work, gap),
            _ => change.work.note("A wait leaves nothing to take back.".to_owned()),
        },
        Some(ReplicaOperation::Synchronize(_)) => {
            change.work.note(format!("Wait until every database of {group} is SYNCHRONIZED on {replica}."));
        }
        Some(ReplicaOperation::SetMode { to, .. }) => {
            let (name, value) = to.key_and_value();
            let key =
                if name == Key::FailoverMode.name() { Key::FailoverMode } else { Key::AvailabilityMode };
            change.set_key(replica, key, &json!(value));
        }
        Some(ReplicaOperation::SetEstateKey { key, to, .. }) => change.set_key(replica, key, &to),
        Some(ReplicaOperation::Add(table)) => {
            change.prepare_instance(replica);
            let statement = statements::add_replica(group, &change.completed(&table));
            change.on_primary(statement, change.reads.has_replica(replica, true));
            change.join(replica);
            change.restore_routing_lists(replica);
        }
        Some(ReplicaOperation::Remove(_)) => {
            change.on_primary(
                tsql::remove_replica_statement(group, replica),
                change.reads.has_replica(replica, false),
            );
        }
    }
    change.work
}

impl GroupWork<'_> {
    pub(super) fn set_key(&mut self, replica: &str, key: Key, to: &Json) {
        match (key, SqlOption::of(key)) {
            (Key::RoutingUrl, _)
                if to.as_str().is_none_or(str::is_empty) && !self.after.can_clear_routing_url(self.group) =>
            {
                self.work.note(format!(
                    "The routing address of {replica} stays, because this release cannot take it away. It has no \
                     effect while no list names {replica}."
                ));
            }
            (_, Some(option)) => {
                let assignment = statements::assignment(option, to).unwrap_or_default();
                let statement = statements::modify_replica(self.group, replica, &assignment);
                self.on_primary(statement, self.reads.replica_option(replica, option, to));
            }
            (Key::SynchronizationState, _) => {
                let state = to.as_str().unwrap_or_default();
                self.set_data_movement(
                    replica,
                    same_word(state, SynchronizationState::NotSynchronizing.name()),
                );
            }
            (Key::GrantedToSystem, _) => self.set_permissions(replica),
            _ => self.work.note(format!(
                "In SQL Server Configuration Manager, let the instance {replica} log on as {}, and let it \
                 restart. Do not use services.msc. Move its SPNs to that account, unless the next step does.",
                to.as_str().unwrap_or("its old account")
            )),
        }
    }

    /// SQL Server has dropped a removed replica from every routing list, so its return needs those again.
    fn restore_routing_lists(&mut self, replica: &str) {
        let described = self.after.description();
        if !self.is_undo {
            return;
        }

        for other in replica_servers(self.after, self.group).iter().filter(|other| !same_name(other, replica))
        {
            let list = &described.replica_table(self.group, other)[Key::RoutingList];
            if RoutingList::read(list).names().any(|name| same_name(name, replica)) {
                self.set_key(other, Key::RoutingList, list);
            }
        }
    }

    fn set_data_movement(&mut self, replica: &str, suspends: bool) {
        let (action, of_any) =
            (if suspends { "SUSPEND" } else { "RESUME" }, self.reads.suspension(replica, None, suspends));
        let Some(databases) = self.reads.databases() else {
            let sentence = format!(
                "On {replica}, run ALTER DATABASE ... SET HADR {action} for each database of {}.",
                self.group
            );
            return self.work.ask(replica, sentence, of_any);
        };
        // A replica counts as suspended if any database is, so a step that resumes it cannot tell which are.
        let is_each_known = suspends != self.is_undo;
        for (database, number) in databases.iter().zip(1..) {
            let effect = match is_each_known {
                true => Some(self.reads.suspension(replica, Some(database), suspends)),
                false => (number == databases.len()).then(|| of_any.clone()),
            };
            self.work.run(replica, statements::set_hadr(database, action), effect);
        }
    }

    fn set_permissions(&mut self, replica: &str) {
        let found = self.before.find_replica(self.group, replica).ok();
        if let Some(fault) = found.and_then(|(view, id)| view.estate.replicas[id].system_login_fault()) {
            self.work.repair_system_login(replica, fault);
        }
        let is_granted = |cluster: &LiveCluster, permission: SystemPermission| {
            cluster.find_replica(self.group, replica).is_ok_and(|(view, id)| {
                !view.estate.replicas[id].missing_permissions.iter().flatten().any(|one| *one == permission)
            })
        };
        for &(_, permission) in SystemPermission::NAMED {
            let [had, has] = [self.before, self.after].map(|cluster| is_granted(cluster, permission));
            if had != has {
                self.work.permit_system(replica, permission, has);
            }
        }
    }
}
