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
