//! Statements of T-SQL for a person to run. Names stay names, whatever characters they have.

use callboard_sim::model::availability_group::SystemPermission;

use super::printable;

/// A delimited identifier.
fn identifier(name: &str) -> String {
    format!("[{}]", printable(name).replace(']', "]]"))
}

/// A planned failover, to be run on its target.
pub(crate) fn failover(group: &str) -> String {
    format!("ALTER AVAILABILITY GROUP {} FAILOVER", identifier(group))
}

/// A forced failover, to be run on its target.
pub(crate) fn forced_failover(group: &str) -> String {
    format!("ALTER AVAILABILITY GROUP {} FORCE_FAILOVER_ALLOW_DATA_LOSS", identifier(group))
}

/// Lets the primary commit without any secondary.
pub(crate) fn require_no_secondary(group: &str) -> String {
    format!(
        "ALTER AVAILABILITY GROUP {} SET (REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT = 0)",
        identifier(group)
    )
}

/// Resumes data movement for one database, to be run on the secondary.
pub(crate) fn resume(database: &str) -> String {
    format!("ALTER DATABASE {} SET HADR RESUME", identifier(database))
}

/// Gives the cluster permissions on an instance.
pub(crate) fn grant_to_system(permissions: impl Iterator<Item = SystemPermission>) -> String {
    let names: Vec<&str> = permissions.map(SystemPermission::name).collect();
    format!("GRANT {} TO [NT AUTHORITY\\SYSTEM]", names.join(", "))
}

/// A Unicode string literal.
fn literal(text: &str) -> String {
    format!("N'{}'", printable(text).replace('\'', "''"))
}

/// Sets an option of a replica, named by its key in an estate. To be run on the primary.
pub(crate) fn modify_replica(group: &str, replica: &str, key: &str, value: &str) -> String {
    let (group, replica, option) =
        (identifier(group), literal(replica), key.replace('-', "_").to_uppercase());
    format!("ALTER AVAILABILITY GROUP {group} MODIFY REPLICA ON {replica} WITH ({option} = {value})")
}

/// Removes a secondary replica, to be run on the primary.
pub(crate) fn remove_replica(group: &str, replica: &str) -> String {
    format!("ALTER AVAILABILITY GROUP {} REMOVE REPLICA ON {}", identifier(group), literal(replica))
}

/// A query for the state of each database of a replica, to be run on the primary.
pub(crate) fn synchronization_states(group: &str, replica: &str) -> String {
    format!(
        "SELECT DB_NAME(d.database_id), d.synchronization_state_desc FROM sys.dm_hadr_database_replica_states d \
         JOIN sys.availability_replicas r ON r.replica_id = d.replica_id \
         JOIN sys.availability_groups g ON g.group_id = r.group_id \
         WHERE g.name = {} AND r.replica_server_name = {}",
        literal(group),
        literal(replica)
    )
}
