//! The date and origin of the facts on a page, by which a reader tells a stale page from a fresh one.

use callboard_sim::model::estate::Estate;
use jiff::Timestamp;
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
    /// Returns `None` if no node has a `read-at` that is a time.
    pub(super) fn of(estate: &Estate) -> Option<SourceV1> {
        let (days, nodes): (Vec<_>, Vec<_>) = (estate.cluster.nodes.iter())
            .filter_map(|node| {
                let time: Timestamp = node.read_at.as_ref()?.parse().ok()?;
                Some((Offset::UTC.to_datetime(time).date(), node.name.clone()))
            })
            .unzip();
        Some(SourceV1 { from: days.iter().min()?.to_string(), to: days.iter().max()?.to_string(), nodes })
    }
}
