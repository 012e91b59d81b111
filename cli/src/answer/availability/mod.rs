//! Describes the effects of a run on SQL Server availability groups.

pub(super) mod data_loss;
pub(super) mod notes;
pub(super) mod recovery;
pub(super) mod side_effects;
pub(crate) mod sweep;
pub(super) mod upgrade;

use callboard_sim::model::availability_group::SystemPermission;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;

use super::wording::format_role;
use crate::json::parts::CommandV1;
use crate::text::tsql;

/// The advice on how to find out the replicas of an availability group and their states.
pub(super) const QUERY_REPLICA_STATES_ADVICE: &str =
    "run the query of `callboard import --query` on the primary, and import its result";

/// Returns the quoted name of an availability group's role.
fn quoted_group_name(estate: &Estate, availability_group: ResourceId) -> String {
    format_role(estate, estate.resources[availability_group].group)
}

/// Lists the statements with which advice about the availability groups of an estate can end.
pub(super) fn statements_in_advice(estate: &Estate) -> Vec<CommandV1> {
    let mut statements = Vec::new();
    for (id, group) in estate.resources.pairs().filter(|(_, one)| one.is_availability_group()) {
        let database = estate.availability_group(id).and_then(|group| group.databases.as_ref()?.first());
        statements.extend([
            tsql::failover_statement(&group.name),
            tsql::forced_failover_statement(&group.name),
            tsql::resume_data_movement_statement(database.map_or("NAME", String::as_str)),
        ]);
    }
    let all = SystemPermission::NAMED.iter().map(|(_, permission)| *permission);
    statements.push(tsql::grant_to_local_system_statement(all));
    for missing in estate.replicas.iter().filter_map(|replica| replica.missing_permissions.as_ref()) {
        statements.push(tsql::grant_to_local_system_statement(missing.iter().copied()));
    }
    statements.into_iter().map(CommandV1::on_server).collect()
}
