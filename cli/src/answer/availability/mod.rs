//! Words for the effects of a run on availability groups.

pub(super) mod data_loss;
pub(super) mod notes;
pub(super) mod recovery;
pub(crate) mod sweep;
pub(super) mod upgrade;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ResourceId;

use super::wording::role;

/// The way to learn the replicas of a group and their states.
pub(super) const READ_REPLICAS: &str =
    "run the query of `callboard import --query` on the primary, and import its result";

/// A group, by the name of its role.
fn group(estate: &Estate, availability_group: ResourceId) -> String {
    role(estate, estate.resources[availability_group].group)
}
