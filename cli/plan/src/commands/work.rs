//! Collects what one change of an availability group does in SQL Server, including how a secondary gets its
//! copies of the databases.

use callboard_text::tsql::quote_identifier;
use callboard_validator::change::{Key, LiveCluster, SqlOption};
use callboard_validator::words::names::same_name;
use serde_json::{Value as Json, json};

use super::SettingTransition;
use super::reads::{self, Reads};
use super::sql::{instruction, replica_servers};
use super::statements::{self, BACKUP_FOLDER, alter_group, set_hadr};
use crate::file::{SqlActionV1, SqlFactV1};
use crate::planner::seeding::{endpoint_url, is_seeded_automatically};

/// The work of a change in SQL Server, in one direction.
#[derive(Default)]
pub(crate) struct SqlWork {
    /// What the script runs or asks for, and reads.
    pub(super) actions: Vec<SqlActionV1>,
    /// What a person pastes: the statements of `actions`, and those that need a path filled in.
    pub(crate) statements: Vec<SqlActionV1>,
    /// Sentences about the work that no statement does.
    notes: Vec<String>,
}

impl SqlWork {
    pub(super) fn run(&mut self, server: &str, statement: String, effect: Option<SqlFactV1>) {
        self.push(SqlActionV1 { effect, ..SqlActionV1::run(server, statement) });
    }

    pub(super) fn push(&mut self, action: SqlActionV1) {
        self.statements.push(SqlActionV1 { effect: None, ..action.clone() });
        self.actions.push(action);
    }

    /// Returns the sentences that go with the statements; `None` without either.
    pub(crate) fn notes(&self) -> Option<String> {
        (!self.notes.is_empty() && !self.statements.is_empty()).then(|| self.notes.join(" "))
    }

    pub(super) fn note(&mut self, sentence: String) {
        if !self.notes.contains(&sentence) {
            self.notes.push(sentence);
        }
    }

    pub(super) fn ask(&mut self, server: &str, sentence: String, effect: SqlFactV1) {
        self.note(sentence);
        self.actions.push(SqlActionV1::by_person(server, effect));
    }

    /// Words the work as a task for a person.
    pub(super) fn task(&self) -> String {
        [self.notes.join(" "), instruction(&self.statements)].join(" ").trim().to_owned()
    }
}

/// A change of one group, while its work is put together.
pub(super) struct GroupWork<'a> {
    pub(super) group: &'a str,
    pub(super) primary: String,
    pub(super) reads: Reads<'a>,
    pub(super) work: SqlWork,
    pub(super) before: &'a LiveCluster,
    pub(super) after: &'a LiveCluster,
    /// Whether the work takes a removal back, so that the instances are as that left them.
    pub(super) is_undo: bool,
    /// Whether the work creates a contained group again from its old master and msdb, which must be seeded.
    pub(super) reuses_system_databases: bool,
}

impl<'a> GroupWork<'a> {
    pub(super) fn new(group: &'a str, transition: &SettingTransition<'a>) -> GroupWork<'a> {
        let SettingTransition { cluster_before: before, cluster_after: after, is_undo, .. } = *transition;
        let primary = [before, after].into_iter().flat_map(|one| replica_servers(one, group)).next();
        let (primary, reads) = (primary.unwrap_or_default(), Reads::new(group, transition));
        GroupWork {
            group,
            primary,
            reads,
            work: SqlWork::default(),
            before,
            after,
            is_undo,
            reuses_system_databases: false,
        }
    }

    pub(super) fn on_primary(&mut self, statement: String, effect: SqlFactV1) {
        self.work.run(&self.primary, statement, Some(effect));
    }

    pub(super) fn secondaries(&self) -> Vec<String> {
        replica_servers(self.after, self.group).into_iter().skip(1).collect()
    }

    pub(super) fn is_seeded(&self, replica: &str) -> bool {
        self.reuses_system_databases
            || !self.is_undo && is_seeded_automatically(self.after, self.group, replica)
    }

    /// Returns true if a secondary must join a restored copy of a database. Seeding fails on an old one.
    pub(super) fn joins_by_hand(&self, replica: &str, database: &str) -> bool {
        let is_dropped =
            self.reuses_system_databases && self.after.is_system_database_of(self.group, database);
        !self.is_seeded(replica) || self.before.has_old_copy(replica, database) && !is_dropped
    }

    /// Returns the table of a new replica with the options that its statement needs, and that its release has.
    pub(super) fn completed(&self, table: &Json) -> Json {
        let (mut table, release) = (table.clone(), self.after.group_release(self.group));
        let name = table[Key::ReplicaServerName].as_str().unwrap_or_default().to_owned();
        table[Key::EndpointUrl] = json!(endpoint_url(self.after, self.group, &name));
        if self.is_seeded(&name) {
            table[Key::SeedingMode] = json!("AUTOMATIC");
        }
        SqlOption::of_replica()
            .filter(|one| !one.exists_in(release))
            .for_each(|one| table[one.key] = Json::Null);
        table
    }

    /// Asks for an instance that can take a replica, unless it had this one before.
    pub(super) fn prepare_instance(&mut self, replica: &str) {
        if !self.is_undo {
            let url = endpoint_url(self.after, self.group, replica);
            let sentence = format!("{replica} must have Always On enabled, and a started endpoint at {url}.");
            self.work.ask(replica, sentence, reads::instance_is_prepared(replica));
        }
    }

    pub(super) fn allow_seeding(&mut self, replica: &str, effect: Option<SqlFactV1>) {
        self.start_if_down(replica);
        let grant = SqlActionV1::run(replica, alter_group(self.group, "GRANT CREATE ANY DATABASE"));
        self.work.push(SqlActionV1 { effect, starts_seeding: Some(self.group.to_owned()), ..grant });
    }

    fn start_if_down(&mut self, replica: &str) {
        if let Ok((view, id)) = self.after.find_replica(self.group, replica)
            && let node = &view.estate.cluster.nodes[view.replica_node(id)]
            && !node.starts_up
        {
            self.work.note(format!("First start {}, which is down.", node.name));
        }
    }

    /// Joins a secondary to the group, and gives it every database.
    pub(super) fn join(&mut self, replica: &str) {
        self.start_if_down(replica);
        self.work.run(replica, alter_group(self.group, "JOIN"), Some(self.reads.has_joined(replica)));
        let all_joined = self.reads.databases_have_joined(replica, None);
        match self.reads.databases() {
            Some(databases) => {
                let (restored, seeded): (Vec<_>, Vec<_>) =
                    databases.iter().partition(|one| self.joins_by_hand(replica, one));
                for database in restored {
                    self.restore(database, &[replica.to_owned()]);
                    self.join_database(replica, database);
                }
                let mut unlisted = self.after.system_databases(self.group);
                unlisted.retain(|name| !databases.iter().any(|listed| same_name(listed, name)));
                if self.is_seeded(replica) {
                    let seeds_any = !seeded.is_empty() || !unlisted.is_empty();
                    self.allow_seeding(replica, seeds_any.then_some(all_joined));
                } else if !unlisted.is_empty() {
                    let sentence = format!(
                        "Afterwards give {replica} a copy of {}, restored WITH NORECOVERY, and join it there with \
                         SET HADR AVAILABILITY GROUP. The logins and jobs of {} depend on that.",
                        unlisted.join(" and "),
                        self.group
                    );
                    self.work.ask(replica, sentence, all_joined);
                }
            }
            None if self.is_seeded(replica) => self.allow_seeding(replica, Some(all_joined)),
            None => {
                let sentence = format!(
                    "Afterwards give {replica} a copy of each database of {}, restored WITH NORECOVERY. When \
                     the replica is CONNECTED, join it there with SET HADR AVAILABILITY GROUP.",
                    self.group
                );
                self.work.ask(replica, sentence, all_joined);
            }
        }
    }

    /// Asks for a restored copy of a database on secondaries.
    pub(super) fn restore(&mut self, database: &str, replicas: &[String]) {
        replicas.iter().for_each(|replica| self.start_if_down(replica));
        let (old, replicas): (Vec<_>, Vec<_>) =
            replicas.iter().partition(|one| self.before.has_old_copy(one, database));
        if !old.is_empty() {
            let sentence = "The old copies are joined again. First restore on them, WITH NORECOVERY, the log \
                            backups that were taken since they left their group.";
            self.work.note(sentence.to_owned());
        }
        if replicas.is_empty() {
            return;
        }
        let [backups, restores] = statements::backup_and_restore(database);
        for backup in backups.map(|one| SqlActionV1::run(&self.primary, one)) {
            if !self.work.statements.contains(&backup) {
                self.work.statements.push(backup);
            }
        }
        for replica in replicas {
            self.work.statements.extend(restores.clone().map(|one| SqlActionV1::run(replica, one)));
            let sentence = format!(
                "Pause the log backup jobs, and replace {BACKUP_FOLDER} by a folder that the instances share. \
                 Resume the jobs after this step."
            );
            self.work.ask(replica, sentence, reads::has_copy(replica, database));
        }
    }

    pub(super) fn join_database(&mut self, replica: &str, database: &str) {
        let statement = set_hadr(database, &format!("AVAILABILITY GROUP = {}", quote_identifier(self.group)));
        self.work.push(SqlActionV1 {
            effect: Some(self.reads.databases_have_joined(replica, Some(database))),
            // JOIN returns before the replica is connected, and until then this gets error 35250.
            awaits: Some(self.reads.is_connected(replica)),
            ..SqlActionV1::run(replica, statement)
        });
    }
}
