//! Blocks of T-SQL that check many availability groups, and then change them all.

use std::collections::BTreeSet;

use callboard_sim::model::time::Millis;

use super::tsql::quote_literal;

const NAMES_PER_LINE: usize = 8;

/// Returns a statement that fails unless the local replica of each group has this role and meets `condition`.
fn require(server: &str, groups: &BTreeSet<&str>, role: &str, condition: &str, complaint: &str) -> String {
    let names = Vec::from_iter(groups.iter().map(|name| quote_literal(name)));
    let names = Vec::from_iter(names.chunks(NAMES_PER_LINE).map(|line| line.join(", "))).join(",\n        ");
    format!(
        "IF (SELECT COUNT(*) FROM sys.availability_groups g
    JOIN sys.availability_replicas r ON r.group_id = g.group_id
    JOIN sys.dm_hadr_availability_replica_states s ON s.replica_id = r.replica_id
    WHERE s.is_local = 1 AND s.role_desc = N'{role}' AND UPPER(r.replica_server_name) = UPPER({}){condition}
    AND g.name IN ({names})) <> {}
    THROW 51000, N'Nothing was changed: this is another server, or {complaint}.', 1",
        quote_literal(server),
        groups.len()
    )
}

pub(crate) fn require_primary(server: &str, groups: &BTreeSet<&str>) -> String {
    require(server, groups, "PRIMARY", "", "it is not the primary of every group")
}

pub(crate) fn require_failover_target(server: &str, groups: &BTreeSet<&str>, max_redo: Millis) -> String {
    // The rate is 0 until something has been redone. The script assumes 1 MB/s then too.
    let condition = format!(
        "
    AND s.connected_state_desc = N'CONNECTED'
    AND NOT EXISTS (SELECT 1 FROM sys.dm_hadr_database_replica_cluster_states c
        WHERE c.replica_id = r.replica_id AND c.is_failover_ready = 0)
    AND NOT EXISTS (SELECT 1 FROM sys.dm_hadr_database_replica_states d WHERE d.replica_id = r.replica_id
        AND d.redo_queue_size > {} * CASE WHEN d.redo_rate > 1024 THEN d.redo_rate ELSE 1024 END)",
        max_redo.0 / 1000
    );
    require(server, groups, "SECONDARY", &condition, "a group is not ready to fail over to it")
}

/// Without TRY, SQL Server goes on after most errors.
pub(crate) fn run_until_error<'a>(check: &str, statements: impl Iterator<Item = &'a str>) -> String {
    let statements = Vec::from_iter(statements).join(";\n    ");
    format!("{check};\nBEGIN TRY\n    {statements};\nEND TRY\nBEGIN CATCH\n    THROW;\nEND CATCH")
}
