//! The T-SQL statements of a plan that change an availability group. All names are escaped.

use callboard_text::tsql::{quote_identifier, quote_literal};
use callboard_validator::change::{
    AddressSpec, GROUP_KINDS, GroupSpec, Key, ListenerSpec, NO_ROUTING, RoutingList, SqlOption,
};
use callboard_validator::tsql::OptionName;
use serde_json::Value as Json;

/// The folder in the statements that a person completes, because no estate names a place for backups.
pub(super) const BACKUP_FOLDER: &str = r"\\SERVER\SHARE";

pub(super) fn alter_group(group: &str, action: &str) -> String {
    format!("ALTER AVAILABILITY GROUP {} {action}", quote_identifier(group))
}

pub(super) fn set_hadr(database: &str, action: &str) -> String {
    format!("ALTER DATABASE {} SET HADR {action}", quote_identifier(database))
}

/// The clauses of a replica that hold options, with the keys of those.
const ROLE_CLAUSES: [(&str, [Key; 2]); 2] = [
    ("SECONDARY_ROLE", [Key::AllowConnections, Key::RoutingUrl]),
    ("PRIMARY_ROLE", [Key::PrimaryAllowConnections, Key::RoutingList]),
];

/// Returns `NAME = VALUE` for a value of the estate, in the clause of its role if it has one. `None` if it has
/// no value, and no default.
pub(super) fn assignment(option: SqlOption, stated: &Json) -> Option<String> {
    let bare = bare_assignment(option, stated)?;
    let role = ROLE_CLAUSES.iter().find(|(_, keys)| keys.contains(&option.key));
    Some(role.map_or_else(|| bare.clone(), |(role, _)| format!("{role} ({bare})")))
}

fn bare_assignment(option: SqlOption, stated: &Json) -> Option<String> {
    let value = option.value(stated)?;
    let value = match option.key {
        Key::DbFailover => if value == "0" { "OFF" } else { "ON" }.to_owned(),
        Key::RoutingUrl if value == NO_ROUTING => value,
        Key::EndpointUrl | Key::RoutingUrl => quote_literal(&value),
        Key::RoutingList if !RoutingList::read(stated).0.is_empty() => {
            format!("({})", RoutingList::read(stated).format(quote_literal))
        }
        _ => value,
    };
    Some(format!("{} = {value}", option.name.keyword()))
}

pub(super) fn modify_replica(group: &str, replica: &str, assignment: &str) -> String {
    alter_group(group, &format!("MODIFY REPLICA ON {} WITH ({assignment})", quote_literal(replica)))
}

/// Returns a replica with the options that its table states.
fn replica_definition(table: &Json) -> String {
    let stated = |key: Key| {
        let option = SqlOption::of(key)?;
        // A new replica has no routing, and not every release takes NONE for that.
        if table[key].is_null() || option.value(&table[key])? == NO_ROUTING {
            return None;
        }
        bare_assignment(option, &table[key])
    };
    let is_in_role = |key: &Key| ROLE_CLAUSES.iter().any(|(_, keys)| keys.contains(key));
    let plain = SqlOption::of_replica().map(|option| option.key).filter(|key| !is_in_role(key));
    let mut options: Vec<String> = plain.filter_map(stated).collect();
    for (role, keys) in ROLE_CLAUSES {
        let inner: Vec<String> = keys.into_iter().filter_map(stated).collect();
        if !inner.is_empty() {
            options.push(format!("{role} ({})", inner.join(", ")));
        }
    }
    let name = table[Key::ReplicaServerName].as_str().unwrap_or_default();
    format!("{} WITH ({})", quote_literal(name), options.join(", "))
}

pub(super) fn add_replica(group: &str, table: &Json) -> String {
    alter_group(group, &format!("ADD REPLICA ON {}", replica_definition(table)))
}

/// Returns the statement that creates a group. Options that have their default are left out, because an older
/// release does not know them.
pub(super) fn create_group(group: &str, spec: &GroupSpec, reuses_system_databases: bool) -> String {
    let option = |(key, value): &(Key, Json)| match SqlOption::of(*key) {
        Some(option) => assignment(option, value).filter(|_| !option.is_same(value, &Json::Null)),
        None => GROUP_KINDS
            .iter()
            .find(|(kind, _)| kind == key && key.to_windows_number(value) == Some(1))
            .map(|(_, name)| name.keyword().to_owned()),
    };
    let reuse = reuses_system_databases.then(|| OptionName::ReuseSystemDatabases.keyword().to_owned());
    let options: Vec<String> = spec.options.iter().filter_map(option).chain(reuse).collect();
    let databases: Vec<String> = spec.databases.iter().flatten().map(|name| quote_identifier(name)).collect();
    format!(
        "CREATE AVAILABILITY GROUP {}{} FOR {}REPLICA ON {}",
        quote_identifier(group),
        if options.is_empty() { String::new() } else { format!(" WITH ({})", options.join(", ")) },
        if databases.is_empty() { String::new() } else { format!("DATABASE {} ", databases.join(", ")) },
        Vec::from_iter(spec.replicas.iter().map(replica_definition)).join(", ")
    )
}

pub(super) fn address_and_mask(spec: &AddressSpec) -> String {
    if spec.is_ipv6() {
        return format!("({})", quote_literal(&spec.address));
    }
    format!("({}, {})", quote_literal(&spec.address), quote_literal(spec.mask.as_deref().unwrap_or_default()))
}

pub(super) fn add_listener(group: &str, spec: &ListenerSpec) -> String {
    let (name, addresses) =
        (quote_literal(&spec.name), Vec::from_iter(spec.addresses.iter().map(address_and_mask)));
    alter_group(
        group,
        &format!("ADD LISTENER {name} (WITH IP ({}), PORT = {})", addresses.join(", "), spec.port),
    )
}

pub(super) fn modify_listener(group: &str, listener: &str, change: &str) -> String {
    alter_group(group, &format!("MODIFY LISTENER {} ({change})", quote_literal(listener)))
}

/// Returns the statements that back up a database and its log, and those that restore both for a secondary.
/// The backups leave the regular chain of backups alone.
pub(super) fn backup_and_restore(database: &str) -> [[String; 2]; 2] {
    let name = quote_identifier(database);
    let files = [("DATABASE", "bak"), ("LOG", "trn")]
        .map(|(what, extension)| (what, quote_literal(&format!(r"{BACKUP_FOLDER}\{database}.{extension}"))));
    [
        files
            .clone()
            .map(|(what, file)| format!("BACKUP {what} {name} TO DISK = {file} WITH COPY_ONLY, INIT")),
        files.map(|(what, file)| format!("RESTORE {what} {name} FROM DISK = {file} WITH NORECOVERY")),
    ]
}
