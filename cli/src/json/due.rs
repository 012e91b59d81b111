//! Pending events in `what-if/1` and `state/1`.

use callboard_sim::due::{self, UpcomingEvent};
use callboard_sim::model::estate::Estate;
use callboard_sim::record_text;
use schemars::JsonSchema;
use serde::Serialize;

/// An event that is still scheduled when the simulation ends.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "DueV1")]
pub(crate) struct PendingEventV1 {
    /// The time at which the event will happen.
    pub(crate) at_ms: u64,
    /// The name of the affected object.
    pub(crate) object: String,
    /// A description of the event.
    pub(crate) text: String,
    /// The ids of the rules that determine the event's time.
    pub(crate) rules: Vec<&'static str>,
}

impl PendingEventV1 {
    /// Converts a pending event to JSON, with ids resolved to names.
    pub(crate) fn of(estate: &Estate, due: &UpcomingEvent) -> PendingEventV1 {
        PendingEventV1 {
            at_ms: due.at.0,
            object: record_text::object_name(estate, due.object),
            text: due::text(estate, due),
            rules: due::rules(due.event).to_vec(),
        }
    }
}
