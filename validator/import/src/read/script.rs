//! Reads a T-SQL script that creates availability groups, into rows like those of the query.

use std::collections::BTreeMap;

use callboard_check::words::names::{folded, same_computer, same_name};
use callboard_tsql::{
    self as tsql, GroupAction, GroupDefinition, ListenerDefinition, OptionName, OptionValue, Setting,
    Statement,
};

use crate::hosts::host_of_server_name;
use crate::record::{ExportRecord, ParsedExport};
use crate::views::{ADDED_BY_SCRIPT, CREATOR_COLUMN, SCRIPT_MARKER};

/// The most rows that one group gives: its replicas times its databases.
const MAX_ROWS: usize = 20_000;

/// The columns of the query that have the value of an option.
const COLUMNS: [(OptionName, &str); 19] = [
    (OptionName::EndpointUrl, "endpoint_url"),
    (OptionName::SeedingMode, "seeding_mode_desc"),
    (OptionName::BackupPriority, "backup_priority"),
    (OptionName::SecondaryConnections, "secondary_role_allow_connections_desc"),
    (OptionName::PrimaryConnections, "primary_role_allow_connections_desc"),
    (OptionName::ReadOnlyRoutingUrl, "read_only_routing_url"),
    (OptionName::DtcSupport, "dtc_support"),
    (OptionName::AutomatedBackupPreference, "automated_backup_preference_desc"),
    (OptionName::Basic, "basic_features"),
    (OptionName::Contained, "is_contained"),
    (OptionName::AvailabilityMode, "availability_mode_desc"),
    (OptionName::FailoverMode, "failover_mode_desc"),
    (OptionName::SessionTimeout, "session_timeout"),
    (OptionName::FailureConditionLevel, "failure_condition_level"),
    (OptionName::HealthCheckTimeout, "health_check_timeout"),
    (OptionName::DbFailover, "db_failover"),
    (OptionName::RequiredSynchronizedSecondaries, "required_synchronized_secondaries_to_commit"),
    (OptionName::ClusterType, "cluster_type_desc"),
    (OptionName::Distributed, "is_distributed"),
];

/// Whether a line of the text begins a statement that creates or changes an availability group.
pub(super) fn is_script(text: &str) -> bool {
    text.lines().any(|line| {
        let mut words = line.split_whitespace();
        let mut is_next = |known: &[&str]| {
            words.next().is_some_and(|word| known.iter().any(|one| one.eq_ignore_ascii_case(word)))
        };
        is_next(&["CREATE", "ALTER"]) && is_next(&["AVAILABILITY"])
    })
}

/// A group as the statements so far have left it.
struct Group {
    definition: GroupDefinition,
    listeners: Vec<ListenerDefinition>,
    line: usize,
    /// Whether the script creates the group, rather than adding to one that exists.
    is_created: bool,
    /// The server of the `:Connect` before CREATE.
    created_on: Option<String>,
}

pub(super) fn read_script(text: &str, export: &mut ParsedExport) -> Result<(), String> {
    export.format = "T-SQL script";
    let mut groups: BTreeMap<String, Group> = BTreeMap::new();
    for item in tsql::read(text).map_err(|why| format!("line {}: {}", why.line, why.message))? {
        let line = item.line;
        match item.statement {
            Ok(Statement::CreateGroup(mut definition)) => {
                let listeners = definition.listener.take().into_iter().collect();
                groups.insert(
                    folded(&definition.name),
                    Group { definition, listeners, line, is_created: true, created_on: item.server },
                );
            }
            Ok(Statement::AlterGroup { group, action }) => {
                let group = groups.entry(folded(&group)).or_insert_with(|| Group::existing(group, line));
                let is_addition = matches!(action, GroupAction::AddReplica(_) | GroupAction::AddListener(_));
                if group.apply(action) && !group.is_created && !is_addition {
                    export.push_skipped_item(line, "a change of a group that this script does not create");
                }
            }
            Ok(Statement::DropGroup(name)) => drop(groups.remove(&folded(&name))),
            Err(why) if why.statement.contains("AVAILABILITY") => {
                export.findings.push((why.line, format!("{} was not read: {}", why.statement, why.message)));
                // Without this statement, the other ones would give a group that has never existed.
                return Ok(());
            }
            Ok(_) | Err(_) => {}
        }
    }
    for group in groups.values() {
        if group.definition.replicas.len() * group.definition.databases.len() > MAX_ROWS {
            return Err(format!("line {}: the group has too many replicas and databases", group.line));
        }
        export.records.extend(group.replica_rows().chain(group.listener_rows()));
    }
    Ok(())
}

impl Group {
    fn existing(name: String, line: usize) -> Group {
        let definition = GroupDefinition {
            name,
            options: Vec::new(),
            databases: Vec::new(),
            replicas: Vec::new(),
            listener: None,
        };
        Group { definition, listeners: Vec::new(), line, is_created: false, created_on: None }
    }

    /// Carries out a statement, and returns whether it changes the definition of a group.
    fn apply(&mut self, action: GroupAction) -> bool {
        let Group { definition: group, listeners, .. } = self;
        let is_among = |names: &[String], name: &str| names.iter().any(|one| same_name(one, name));
        let position = |name: &str| listeners.iter().position(|one| same_name(&one.name, name));
        match action {
            GroupAction::Set(options) => set(&mut group.options, options),
            GroupAction::AddDatabase(names) => group.databases.extend(names),
            GroupAction::RemoveDatabase(names) => group.databases.retain(|name| !is_among(&names, name)),
            GroupAction::AddReplica(replicas) => group.replicas.extend(replicas),
            GroupAction::RemoveReplica(names) => group.replicas.retain(|one| !is_among(&names, &one.server)),
            GroupAction::ModifyReplica(new) => {
                if let Some(old) = group.replicas.iter_mut().find(|old| same_name(&old.server, &new.server)) {
                    set(&mut old.options, new.options);
                }
            }
            GroupAction::AddListener(listener) => listeners.push(listener),
            GroupAction::RemoveListener(name) => listeners.retain(|one| !same_name(&one.name, &name)),
            GroupAction::AddListenerAddress { listener, address } => {
                if let Some(at) = position(&listener) {
                    listeners[at].addresses.push(address);
                }
            }
            GroupAction::RemoveListenerAddress { listener, address } => {
                if let Some(at) = position(&listener) {
                    listeners[at].addresses.retain(|one| one.address != address.address);
                }
            }
            GroupAction::SetListenerPort { listener, port } => {
                if let Some(at) = position(&listener) {
                    listeners[at].port = Some(port);
                }
            }
            _ => return false,
        }
        true
    }

    fn row(&self, cells: &[(&str, &str)]) -> ExportRecord {
        let marker = if self.is_created { "created" } else { ADDED_BY_SCRIPT };
        let row = ExportRecord { line: self.line, ..ExportRecord::default() }
            .with_text_property(SCRIPT_MARKER, marker);
        cells.iter().fold(row, |row, (column, text)| row.with_text_property(column, text))
    }

    /// Returns the replica on which the group is created, and which so is its first primary. A group has one
    /// replica on a host, and `:Connect` may have a port in place of the instance.
    fn creator(&self) -> Option<&str> {
        let host = host_of_server_name(self.created_on.as_deref()?);
        let mut servers = self.definition.replicas.iter().map(|replica| replica.server.as_str());
        servers.find(|server| same_computer(host_of_server_name(server), host))
    }

    /// Lists a row for each database on each replica.
    fn replica_rows(&self) -> impl Iterator<Item = ExportRecord> {
        let group = &self.definition;
        let databases: BTreeMap<String, &String> =
            group.databases.iter().filter(|_| self.is_created).map(|name| (folded(name), name)).collect();
        let creator = self.creator().unwrap_or_default();
        group.replicas.iter().flat_map(move |replica| {
            let options = replica.options.iter().chain(group.options.iter().filter(|_| self.is_created));
            let row = options.fold(
                self.row(&[
                    ("name", &group.name),
                    ("replica_server_name", &replica.server),
                    (CREATOR_COLUMN, creator),
                ]),
                with_option,
            );
            let rows = databases.values().map(|name| row.clone().with_text_property("database_name", name));
            rows.chain(databases.is_empty().then(|| row.clone())).collect::<Vec<_>>()
        })
    }

    /// Lists a row for each address of each listener.
    fn listener_rows(&self) -> impl Iterator<Item = ExportRecord> {
        self.listeners.iter().flat_map(|listener| {
            let port = listener.port.map_or_default(|port| port.to_string());
            let row = self.row(&[
                ("group_name", &self.definition.name),
                ("dns_name", &listener.name),
                ("port", &port),
            ]);
            let addresses = listener.addresses.iter().map(|one| {
                let row = row.clone().with_text_property("ip_address", &one.address);
                row.with_text_property("ip_subnet_mask", one.mask.as_deref().unwrap_or_default())
            });
            addresses.chain([row.clone()]).collect::<Vec<_>>()
        })
    }
}

fn set(options: &mut Vec<Setting>, new: Vec<Setting>) {
    options.retain(|old| new.iter().all(|one| one.name != old.name));
    options.extend(new);
}

fn with_option(row: ExportRecord, option: &Setting) -> ExportRecord {
    let Some((_, column)) = COLUMNS.iter().find(|(name, _)| *name == option.name) else { return row };
    match &option.value {
        OptionValue::Word("ON") => row.with_text_property(column, "1"),
        OptionValue::Word("OFF") => row.with_text_property(column, "0"),
        OptionValue::Word(word) => row.with_text_property(column, word),
        OptionValue::Number(number) => row.with_text_property(column, &number.to_string()),
        OptionValue::Text(text) => row.with_text_property(column, text),
        OptionValue::Routes(_) => row,
    }
}
