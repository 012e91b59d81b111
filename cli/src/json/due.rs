//! What is still to come, as `what-if/1` and `state/1` have it.

use callboard_sim::due::{self, Due};
use callboard_sim::model::estate::Estate;
use callboard_sim::telling;
use schemars::JsonSchema;
use serde::Serialize;

/// Something that is due.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DueV1 {
    /// When.
    pub at_ms: u64,
    /// What it is about.
    pub object: String,
    /// What will be true.
    pub text: String,
    /// The rules that set the moment.
    pub rules: Vec<&'static str>,
}

impl DueV1 {
    /// The same with names.
    pub fn of(estate: &Estate, due: &Due) -> DueV1 {
        DueV1 {
            at_ms: due.at.0,
            object: telling::object_name(estate, due.object),
            text: due::text(estate, due),
            rules: due::rules(due.event).to_vec(),
        }
    }
}
