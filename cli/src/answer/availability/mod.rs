//! Describes the effects of a run on SQL Server availability groups.

pub(super) mod data_loss;
pub(super) mod notes;
pub(super) mod recovery;
pub(super) mod side_effects;
pub(crate) mod sweep;
pub(super) mod upgrade;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;

use super::wording::format_role;

/// The advice on how to find out the replicas of an availability group and their states.
pub(super) const QUERY_REPLICA_STATES_ADVICE: &str =
    "run the query of `callboard import --query` on the primary, and import its result";

/// Returns the quoted name of an availability group's role.
fn quoted_group_name(estate: &Estate, availability_group: ResourceId) -> String {
    format_role(estate, estate.resources[availability_group].group)
}
