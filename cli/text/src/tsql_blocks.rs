//! Blocks of T-SQL that check many availability groups, and then change them all.

use std::collections::BTreeSet;

use callboard_sim::model::time::Millis;

use super::tsql::{quote_identifier, quote_literal};

const NAMES_PER_LINE: usize = 8;

const LOCAL_REPLICAS: &str = "FROM sys.availability_groups g
    JOIN sys.availability_replicas r ON r.group_id = g.group_id
    JOIN sys.dm_hadr_availability_replica_states s ON s.replica_id = r.replica_id
    WHERE s.is_local = 1";

/// The name of a group, and a statement about it.
pub(crate) type GroupStatement<'a> = (&'a str, &'a str);

/// Returns the number of groups, and the condition that selects them.
fn select_groups(work: &[GroupStatement<'_>]) -> (usize, String) {
    let mut seen = BTreeSet::new();
    let groups = work.iter().filter(|(group, _)| seen.insert(*group));
    let names = Vec::from_iter(groups.map(|(group, _)| quote_literal(group)));
    let lines = Vec::from_iter(names.chunks(NAMES_PER_LINE).map(|line| line.join(", ")));
    (names.len(), format!("AND g.name IN ({})", lines.join(",\n        ")))
}

/// Returns a statement that fails unless `server` has a local replica of each group that meets `condition`.
fn require(server: &str, work: &[GroupStatement<'_>], condition: &str, complaint: &str) -> String {
    let (count, groups) = select_groups(work);
    format!(
        "IF (SELECT COUNT(*) {LOCAL_REPLICAS}{condition} AND UPPER(r.replica_server_name) = UPPER({})
      {groups}) <> {count}
    THROW 51000, N'Nothing was changed: this is another server, or {complaint}.', 1",
        quote_literal(server)
    )
}

/// Returns a block of statements that must run on the primary, and are harmless to repeat.
pub fn on_primary(server: &str, work: &[GroupStatement<'_>]) -> String {
    let check =
        require(server, work, " AND s.role_desc = N'PRIMARY'", "it is not the primary of every group");
    run_until_error(&check, work.iter().map(|(_, statement)| (*statement).to_owned()))
}

/// Returns a block of failovers to `server`. It passes over the groups that are there already, so that it can finish or
/// reverse a block that has stopped halfway.
pub fn failovers(server: &str, work: &[GroupStatement<'_>], max_redo: Millis) -> String {
    let is_target = require(server, work, "", "it has no replica of some group");
    let (_, groups) = select_groups(work);
    // The rate is 0 until something has been redone. The script assumes 1 MB/s then too. THROW reserves the percent sign.
    let check = format!(
        "{is_target};
DECLARE @refusal nvarchar(2048) = (SELECT MIN(N'Nothing was changed: ' + REPLACE(g.name, N'%', N'%%')
        + N' is not ready to fail over to this server.') {LOCAL_REPLICAS} AND s.role_desc <> N'PRIMARY'
      {groups}
      AND (s.role_desc <> N'SECONDARY' OR ISNULL(s.connected_state_desc, N'') <> N'CONNECTED'
        OR EXISTS (SELECT 1 FROM sys.dm_hadr_database_replica_cluster_states c
          WHERE c.replica_id = r.replica_id AND c.is_failover_ready = 0)
        OR EXISTS (SELECT 1 FROM sys.dm_hadr_database_replica_states d WHERE d.replica_id = r.replica_id
          AND d.redo_queue_size > {} * CASE WHEN d.redo_rate > 1024 THEN d.redo_rate ELSE 1024 END)));
IF @refusal IS NOT NULL THROW 51000, @refusal, 1;
DECLARE @here nvarchar(max) = N'';
SELECT @here += N',' + QUOTENAME(g.name) {LOCAL_REPLICAS} AND s.role_desc = N'PRIMARY'",
        max_redo.0 / 1000
    );
    let statements = work.iter().map(|(group, statement)| {
        format!(
            "IF CHARINDEX({}, @here) = 0 {statement}",
            quote_literal(&format!(",{}", quote_identifier(group)))
        )
    });
    run_until_error(&check, statements)
}

/// Without TRY, SQL Server goes on after most errors.
fn run_until_error(check: &str, statements: impl Iterator<Item = String>) -> String {
    let statements = Vec::from_iter(statements).join(";\n    ");
    format!("{check};\nBEGIN TRY\n    {statements};\nEND TRY\nBEGIN CATCH\n    THROW;\nEND CATCH")
}
