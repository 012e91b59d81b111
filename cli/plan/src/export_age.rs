//! Compares when an export was read with when the estate of a plan was, and with the present. Only the times that an
//! export records count, never the date of a file.

use callboard_sim::model::estate::Estate;
use callboard_validator::words::names::same_name;
use jiff::{SignedDuration, Timestamp};

/// Clocks and time zones are often a little wrong.
const MAX_TIME_AHEAD: SignedDuration = SignedDuration::from_hours(24);

/// The time at which one server was read.
#[derive(Clone, Copy)]
pub struct Reading<'a> {
    pub server: &'a str,
    pub time: Timestamp,
}

/// Lists the recorded times of the nodes and replicas of an estate.
pub fn readings(estate: &Estate) -> impl Iterator<Item = Reading<'_>> {
    let of_nodes = estate.cluster.nodes.iter().map(|node| (&node.name, &node.read_at));
    let of_replicas = estate.replicas.iter().map(|replica| (&replica.server_name, &replica.read_at));
    of_nodes
        .chain(of_replicas)
        .filter_map(|(server, time)| Some(Reading { server, time: time.as_ref()?.parse().ok()? }))
}

/// The age of the stalest part of an export.
pub enum ExportAge<'a> {
    /// The export records no time.
    Unknown,
    /// The plan's estate records no time.
    NotComparable(Reading<'a>),
    /// The server was read this many seconds after it was read for the plan. The number is negative if before.
    Compared(Reading<'a>, i64),
}

impl<'a> ExportAge<'a> {
    pub fn of(export: &'a Estate, planned: &Estate) -> ExportAge<'a> {
        let Some(oldest) = readings(export).min_by_key(|one| one.time) else { return ExportAge::Unknown };
        let earlier: Vec<Reading<'_>> = readings(planned).collect();
        let compared = readings(export).filter_map(|reading| {
            let of_server = earlier.iter().filter(|one| same_name(one.server, reading.server));
            let then =
                of_server.map(|one| one.time).min().or_else(|| earlier.iter().map(|one| one.time).min())?;
            Some((reading, reading.time.as_second() - then.as_second()))
        });
        match compared.min_by_key(|(_, seconds)| *seconds) {
            Some((reading, seconds)) => ExportAge::Compared(reading, seconds),
            None => ExportAge::NotComparable(oldest),
        }
    }

    pub fn is_older_than_plan(&self) -> bool {
        matches!(self, ExportAge::Compared(_, ..0))
    }
}

/// A part of an export that cannot show the cluster of today, with its distance from the present.
pub enum Untimely<'a> {
    Old(Reading<'a>, SignedDuration),
    Ahead(Reading<'a>, SignedDuration),
}

impl<'a> Untimely<'a> {
    pub fn find(export: &'a Estate, now: Timestamp, max_age: SignedDuration) -> Option<Untimely<'a>> {
        let oldest = readings(export).min_by_key(|one| one.time)?;
        let newest = readings(export).max_by_key(|one| one.time)?;
        let (age, lead) = (now.duration_since(oldest.time), newest.time.duration_since(now));

        if age > max_age {
            Some(Untimely::Old(oldest, age))
        } else {
            (lead > MAX_TIME_AHEAD).then_some(Untimely::Ahead(newest, lead))
        }
    }
}
