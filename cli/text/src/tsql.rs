//! Builds T-SQL statements for an administrator to run. All names are escaped.

use callboard_sim::model::availability_group::SystemPermission;
use callboard_sim::model::replica_health::LoginFault;

pub use callboard_validator::words::accounts::{LOCAL_SYSTEM_LOGIN, LOCAL_SYSTEM_SID};

use super::printable;

/// The sentence that goes with a statement about an endpoint.
pub const ENDPOINT_NAME_NOTICE: &str =
    "If the endpoint has another name, use that of sys.database_mirroring_endpoints.";

/// Quotes a name as a bracket-delimited identifier.
pub fn quote_identifier(name: &str) -> String {
    format!("[{}]", printable(name).replace(']', "]]"))
}

/// Returns the statement for a planned failover, to be run on the target replica.
pub fn failover_statement(group: &str) -> String {
    format!("ALTER AVAILABILITY GROUP {} FAILOVER", quote_identifier(group))
}

/// Returns the statement for a forced failover, to be run on the target replica.
pub fn forced_failover_statement(group: &str) -> String {
    format!("ALTER AVAILABILITY GROUP {} FORCE_FAILOVER_ALLOW_DATA_LOSS", quote_identifier(group))
}

/// Returns the statement that sets how many secondaries must confirm a commit, to be run on the primary.
pub fn required_secondaries_statement(group: &str, count: &str) -> String {
    format!(
        "ALTER AVAILABILITY GROUP {} SET (REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT = {count})",
        quote_identifier(group)
    )
}

/// Returns the statement that takes a snapshot of a database, with placeholders for its data file.
pub fn snapshot_statement(database: &str) -> String {
    format!(
        "CREATE DATABASE {} ON (NAME = [DATA FILE], FILENAME = N'PATH.ss') AS SNAPSHOT OF {}",
        quote_identifier(&format!("{database}_lost")),
        quote_identifier(database)
    )
}

/// Returns a full backup that leaves the backup chain alone. Its folder is a placeholder.
pub fn copy_only_backup_statement(database: &str) -> String {
    let file = database.replace(|letter: char| !letter.is_alphanumeric(), "_");
    format!("BACKUP DATABASE {} TO DISK = N'FOLDER\\{file}.bak' WITH COPY_ONLY", quote_identifier(database))
}

/// Returns the statement that resumes data movement for one database, to be run on the secondary.
pub fn resume_data_movement_statement(database: &str) -> String {
    format!("ALTER DATABASE {} SET HADR RESUME", quote_identifier(database))
}

/// Returns the statement that grants permissions to `NT AUTHORITY\SYSTEM`, the account of the cluster.
pub fn grant_to_local_system_statement(permissions: impl Iterator<Item = SystemPermission>) -> String {
    let names: Vec<&str> = permissions.map(SystemPermission::name).collect();
    format!("GRANT {} TO [{LOCAL_SYSTEM_LOGIN}]", names.join(", "))
}

pub fn repair_local_system_login_statement(fault: LoginFault) -> String {
    match fault {
        LoginFault::Missing => format!("CREATE LOGIN [{LOCAL_SYSTEM_LOGIN}] FROM WINDOWS"),
        LoginFault::Disabled => format!("ALTER LOGIN [{LOCAL_SYSTEM_LOGIN}] ENABLE"),
    }
}

/// Returns the sentence that goes with a statement about that account.
pub fn local_system_name_notice() -> String {
    format!("If Windows is not English, use the name that SUSER_SNAME({LOCAL_SYSTEM_SID}) gives.")
}

/// Quotes text as a Unicode string literal.
pub fn quote_literal(text: &str) -> String {
    format!("N'{}'", printable(text).replace('\'', "''"))
}

/// Returns the statement that sets a replica option, given the key of that option in the estate file. To be
/// run on the primary.
pub fn modify_replica_statement(group: &str, replica: &str, key: &str, value: &str) -> String {
    let (group, replica, option) =
        (quote_identifier(group), quote_literal(replica), key.replace('-', "_").to_uppercase());
    format!("ALTER AVAILABILITY GROUP {group} MODIFY REPLICA ON {replica} WITH ({option} = {value})")
}

/// Returns the statement that removes a secondary replica, to be run on the primary.
pub fn remove_replica_statement(group: &str, replica: &str) -> String {
    format!(
        "ALTER AVAILABILITY GROUP {} REMOVE REPLICA ON {}",
        quote_identifier(group),
        quote_literal(replica)
    )
}

/// Returns a query for one column of a replica's row in `sys.availability_replicas`.
pub fn replica_column_query(group: &str, replica: &str, column: &str) -> String {
    format!(
        "SELECT r.{column} FROM sys.availability_replicas r JOIN sys.availability_groups g ON g.group_id = \
         r.group_id WHERE g.name = {} AND r.replica_server_name = {}",
        quote_literal(group),
        quote_literal(replica)
    )
}

/// Returns a query with a row for each replica and database of a group, to be run on the primary. It starts
/// from the databases of the group, so that one which a replica has not joined is listed too.
pub fn replica_health_query(group: &str) -> String {
    health_query("", &format!("WHERE g.name = {}", quote_literal(group)))
}

pub fn health_query_of_all_groups() -> String {
    health_query("g.name, ", "ORDER BY g.name")
}

fn health_query(first_column: &str, ending: &str) -> String {
    format!(
        "SELECT {first_column}r.replica_server_name, s.is_local, s.role_desc, s.connected_state_desc, a.database_name, \
         r.availability_mode_desc, \
         c.is_database_joined, c.is_failover_ready, d.synchronization_state_desc, d.is_suspended, \
         s.recovery_health_desc, d.database_state_desc, d.redo_queue_size, d.redo_rate FROM \
         sys.availability_groups g JOIN sys.availability_replicas r ON r.group_id = g.group_id LEFT JOIN \
         sys.availability_databases_cluster a ON a.group_id = g.group_id LEFT JOIN \
         sys.dm_hadr_availability_replica_states s ON s.replica_id = r.replica_id LEFT JOIN \
         sys.dm_hadr_database_replica_cluster_states c ON c.replica_id = r.replica_id AND \
         c.group_database_id = a.group_database_id LEFT JOIN sys.dm_hadr_database_replica_states d ON \
         d.replica_id = r.replica_id AND d.group_database_id = a.group_database_id {ending}"
    )
}

/// Returns a query for the copies that have not joined and whose last automatic seeding has failed. The view
/// keeps every attempt, also after a join by hand and on a former primary, so only the primary gives rows.
pub fn failed_seeding_query(group: &str) -> String {
    format!(
        "SELECT r.replica_server_name, a.database_name, s.failure_state_desc FROM sys.availability_groups g \
         JOIN sys.dm_hadr_automatic_seeding s ON s.ag_id = g.group_id JOIN sys.availability_replicas r ON \
         r.replica_id = s.ag_remote_replica_id JOIN sys.availability_databases_cluster a ON \
         a.group_database_id = s.ag_db_id JOIN sys.dm_hadr_availability_replica_states p ON p.group_id = \
         g.group_id AND p.is_local = 1 AND p.role_desc = N'PRIMARY' WHERE g.name = {} AND s.current_state = \
         N'FAILED' AND NOT EXISTS (SELECT 1 FROM sys.dm_hadr_database_replica_cluster_states c WHERE \
         c.replica_id = r.replica_id AND c.group_database_id = a.group_database_id AND \
         c.is_database_joined = 1) AND NOT EXISTS \
         (SELECT 1 FROM sys.dm_hadr_automatic_seeding later WHERE later.ag_db_id = s.ag_db_id AND \
         later.ag_remote_replica_id = s.ag_remote_replica_id AND later.start_time > s.start_time)",
        quote_literal(group)
    )
}
