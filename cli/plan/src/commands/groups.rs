//! The work in SQL Server for a change of a whole availability group: its existence, databases, options and
//! listener.

use callboard_text::tsql::{quote_identifier, quote_literal};
use callboard_validator::change::{GroupOperation, GroupSpec, GroupTask, Key, Setting, SqlOption};
use serde_json::Value as Json;

use super::statements::{self, alter_group, modify_listener, modify_replica};
use super::work::{GroupWork, SqlWork};
use super::{SettingTransition, reads};
use crate::file::SqlActionV1;
use crate::planner::differences::groups::can_remove_address;
use crate::planner::seeding::{is_seeded_automatically, stated_seeding_mode};

pub(super) fn group_work(task: &GroupTask, transition: &SettingTransition<'_>) -> SqlWork {
    let group = task.availability_group.as_str();
    let mut change = GroupWork::new(group, transition);
    let (statement, effect) = match task.directed(transition.is_undo) {
        GroupOperation::Create(spec) => return change.create(spec),
        GroupOperation::AddDatabase(name) => return change.add_database(&name),
        GroupOperation::Drop(_) => {
            (format!("DROP AVAILABILITY GROUP {}", quote_identifier(group)), change.reads.group_exists(false))
        }
        GroupOperation::RemoveDatabase(name) => (
            alter_group(group, &format!("REMOVE DATABASE {}", quote_identifier(&name))),
            change.reads.has_database(&name, false),
        ),
        GroupOperation::SetOption { key, to, .. } => {
            let Some(option) = SqlOption::of(key) else { return change.work };
            let assignment = statements::assignment(option, &to).unwrap_or_default();
            (alter_group(group, &format!("SET ({assignment})")), change.reads.option(option, &to))
        }
        GroupOperation::AddListener(spec) => {
            (statements::add_listener(group, &spec), change.reads.listener())
        }
        GroupOperation::RemoveListener(spec) => (
            alter_group(group, &format!("REMOVE LISTENER {}", quote_literal(&spec.name))),
            change.reads.listener(),
        ),
        GroupOperation::AddAddress { listener, address } => {
            let addition = format!("ADD IP {}", statements::address_and_mask(&address));
            (modify_listener(group, &listener, &addition), change.reads.listener())
        }
        GroupOperation::RemoveAddress { .. } if address_for_cmdlet(transition).is_some() => {
            change.work.actions.push(SqlActionV1::by_person(&change.primary, change.reads.listener()));
            return change.work;
        }
        GroupOperation::RemoveAddress { listener, address } => {
            let removal = format!("REMOVE IP ({})", quote_literal(&address.address));
            (modify_listener(group, &listener, &removal), change.reads.listener())
        }
        GroupOperation::SetPort { listener, to: Some(port), .. } => {
            (modify_listener(group, &listener, &format!("PORT = {port}")), change.reads.port(&listener, port))
        }
        GroupOperation::SetPort { listener, to: None, .. } => {
            change.work.note(format!("The port goes with the listener {listener}, in a later step."));
            return change.work;
        }
    };
    change.on_primary(statement, effect);
    change.work
}

/// Returns the resource of an address that a cmdlet must remove, because the release has no `REMOVE IP`. Only
/// an undo does that: to make the listener anew would interrupt its clients.
pub(super) fn address_for_cmdlet(transition: &SettingTransition<'_>) -> Option<String> {
    let Setting::GroupTaskDone(task) = transition.setting else { return None };
    let (group, before) = (&task.availability_group, transition.cluster_before);
    let GroupOperation::RemoveAddress { address, .. } = task.directed(transition.is_undo) else {
        return None;
    };
    let listeners = before.listeners(group).into_iter().filter(|_| !can_remove_address(before, group));
    let mut all = listeners.flat_map(|one| one.address_resources.into_iter().zip(one.spec.addresses));
    all.find(|(_, one)| one.address == address.address).map(|(resource, _)| resource)
}

impl GroupWork<'_> {
    fn create(mut self, mut spec: GroupSpec) -> SqlWork {
        let secondaries = self.secondaries();
        [self.primary.clone()].iter().chain(&secondaries).for_each(|replica| self.prepare_instance(replica));
        // SQL Server creates or finds the system databases of a contained group, and refuses a list with them.
        if let Some(listed) = &mut spec.databases {
            listed.retain(|name| !self.after.is_system_database_of(self.group, name));
        }
        self.reuses_system_databases = self.is_undo && !self.after.system_databases(self.group).is_empty();
        if self.reuses_system_databases {
            secondaries.iter().for_each(|replica| self.drop_system_copies(replica));
        }
        let replicas = spec.replicas.iter().map(|table| self.completed(table)).collect();
        let definition = GroupSpec { replicas, ..spec.clone() };
        let statement = statements::create_group(self.group, &definition, self.reuses_system_databases);
        self.on_primary(statement, self.reads.group_exists(true));
        secondaries.iter().for_each(|replica| self.join(replica));
        if self.reuses_system_databases {
            spec.replicas.iter().for_each(|table| self.restore_seeding_mode(table));
        }
        self.work
    }

    /// Asks to drop a secondary's copies of the system databases, because seeding cannot replace them.
    fn drop_system_copies(&mut self, replica: &str) {
        for database in self.after.system_databases(self.group) {
            let statement = format!("DROP DATABASE IF EXISTS {}", quote_identifier(&database));
            self.work.statements.push(SqlActionV1::run(replica, statement));
            let sentence = format!(
                "Keep the system databases of {} on {}: they hold its logins and jobs. Drop only their copies \
                 on the secondaries, which are seeded again.",
                self.group, self.primary
            );
            self.work.ask(replica, sentence, reads::has_no_loose_copy(replica, &database));
        }
    }

    /// Gives a replica its manual seeding back, once the system databases are seeded.
    fn restore_seeding_mode(&mut self, table: &Json) {
        let replica = table[Key::ReplicaServerName].as_str().unwrap_or_default();
        if !is_seeded_automatically(self.after, self.group, replica) {
            self.set_key(replica, Key::SeedingMode, &table[Key::SeedingMode]);
        }
    }

    fn add_database(mut self, name: &str) -> SqlWork {
        let (restored, seeded): (Vec<_>, Vec<_>) =
            self.secondaries().into_iter().partition(|one| self.joins_by_hand(one, name));
        self.restore(name, &restored);
        let unstated = seeded.iter().filter(|one| stated_seeding_mode(self.after, self.group, one).is_none());
        for replica in unstated {
            let statement = modify_replica(self.group, replica, "SEEDING_MODE = AUTOMATIC");
            self.work.run(&self.primary, statement, None);
        }
        seeded.iter().for_each(|replica| self.allow_seeding(replica, None));
        let addition = alter_group(self.group, &format!("ADD DATABASE {}", quote_identifier(name)));
        self.on_primary(addition, self.reads.has_database(name, true));
        restored.iter().for_each(|replica| self.join_database(replica, name));
        self.work
    }
}
