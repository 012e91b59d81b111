//! The data of `fleet.html`: the answer, and a row for every cluster.

use serde::Serialize;

use crate::answer::fleet::{self, Fleet, cells};
use crate::json::fleet::ClusterRowV1;
use crate::json::parts::{CommandV1, PartsV1};

#[derive(Serialize)]
pub(crate) struct FleetPage<'a> {
    parts: &'a PartsV1,
    is_compared: bool,
    rows: Vec<PageRow<'a>>,
}

#[derive(Serialize)]
struct PageRow<'a> {
    cluster: &'a ClusterRowV1,
    label: String,
    day: String,
    since: String,
    why: String,
    /// The number of its full report on the page, if it has one.
    tab: Option<usize>,
    command: Option<CommandV1>,
    /// Whether the next step is to read its full report.
    is_next: bool,
}

impl<'a> FleetPage<'a> {
    /// `tabs` has an entry for each cluster.
    pub(crate) fn new(all: &Fleet<'a>, parts: &'a PartsV1, tabs: &[Option<usize>]) -> FleetPage<'a> {
        let rows = all.clusters.iter().zip(all.notes).zip(cells::labels(all.clusters)).zip(tabs);
        let rows = rows.map(|(((cluster, notes), label), tab)| PageRow {
            cluster,
            label,
            day: cells::day(cluster.read_at.as_deref()),
            since: cells::since(cluster),
            why: cells::why(cluster, notes),
            tab: *tab,
            command: fleet::report_command(cluster),
            is_next: fleet::report_command(cluster).is_some_and(|own| parts.next.commands == [own]),
        });
        FleetPage { parts, is_compared: all.earlier.is_some(), rows: rows.collect() }
    }
}
