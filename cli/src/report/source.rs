//! The date and origin of the facts on a page, by which a reader tells a stale page from a fresh one.

use callboard_plan::export_age::{Reading, readings};
use callboard_sim::model::estate::Estate;
use jiff::tz::Offset;
use schemars::JsonSchema;
use serde::Serialize;

/// When and where the facts of an estate were read from its cluster.
#[derive(Serialize, JsonSchema)]
pub(super) struct SourceV1 {
    /// The day of the oldest reading, in UTC, as `YYYY-MM-DD`.
    from: String,
    /// The day of the newest reading.
    to: String,
    /// The nodes on which the collector ran.
    nodes: Vec<String>,
}

impl SourceV1 {
    /// Returns `None` if no node or replica has a `read-at` that is a time.
    pub(super) fn of(estate: &Estate) -> Option<SourceV1> {
        let mut days = Vec::new();
        let mut nodes = Vec::new();
        for Reading { server: name, time } in readings(estate) {
            days.push(Offset::UTC.to_datetime(time).date());
            let host = name.split('\\').next().unwrap_or(name).to_owned();
            if !nodes.contains(&host) {
                nodes.push(host);
            }
        }
        Some(SourceV1 { from: days.iter().min()?.to_string(), to: days.iter().max()?.to_string(), nodes })
    }
}
