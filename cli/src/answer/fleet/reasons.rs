//! Words the reasons why the result for a cluster is incomplete.

use callboard_text::phrases::display_host;
use callboard_validator::words::names::folded;
use jiff::SignedDuration;

use crate::json::fleet::{ClusterCauseV1, ClusterReadingV1};
use crate::json::parts::{LabelV1, LineV1};

/// The [`ClusterReadingV1::part`] of a whole result of the replica query.
pub(crate) const RESULT: &str = "result";
/// The [`ClusterReadingV1::part`] of any other file.
pub(crate) const EXPORT: &str = "export";
const STALE: &str = "stale";
const UNDECIDED: &str = "undecided";

/// Returns whether a [`ClusterReadingV1::part`] is one that the replica query cannot supply.
pub(crate) fn is_of_export(part: &str) -> bool {
    [EXPORT, "service", "resource", "checkpoint", "account"].contains(&part)
}

fn name_reading(ClusterReadingV1 { server, part, .. }: &ClusterReadingV1) -> String {
    let what = match part.as_str() {
        RESULT | EXPORT => part.clone(),
        _ => format!("{} list", part.replace('-', " ")),
    };
    if server.is_empty() { what } else { format!("{what} from {}", display_host(server)) }
}

pub(crate) fn missing_cluster() -> ClusterCauseV1 {
    ClusterCauseV1::new("missing".to_owned(), "no result".to_owned())
}

pub(crate) fn missing(reading: &ClusterReadingV1) -> ClusterCauseV1 {
    let key = format!("missing/{}/{}", reading.part, folded(&reading.server));
    ClusterCauseV1::new(key, format!("no {}", name_reading(reading)))
}

pub(crate) fn older_than_others(reading: &ClusterReadingV1, age: SignedDuration) -> ClusterCauseV1 {
    let days = (age.as_hours() + 12) / 24;
    ClusterCauseV1::new(
        STALE.to_owned(),
        format!("stale {}, {days} days older than the newest", name_reading(reading)),
    )
}

pub(crate) fn not_renewed(reading: &ClusterReadingV1) -> ClusterCauseV1 {
    ClusterCauseV1::new(
        STALE.to_owned(),
        format!("stale {}, no newer than in the earlier report", name_reading(reading)),
    )
}

pub(crate) fn unreadable(file: &str, why: &str) -> ClusterCauseV1 {
    let name = file.rsplit('/').next().unwrap_or(file);
    ClusterCauseV1::new(format!("unreadable/{}", folded(name)), format!("cannot read {name} ({why})"))
}

/// Returns whether [`unreadable`] has made a reason.
pub(crate) fn is_unreadable(reason: &ClusterCauseV1) -> bool {
    reason.key.starts_with("unreadable/")
}

pub(crate) fn undecided(doubt: Option<&LineV1>) -> ClusterCauseV1 {
    let text = match doubt {
        Some(LineV1 { label: LabelV1::Unknown, text, .. }) => format!("it is not known {text}"),
        Some(line) => line.text.clone(),
        None => "some facts are missing".to_owned(),
    };
    ClusterCauseV1::new(UNDECIDED.to_owned(), text)
}

pub(crate) fn unread_server(server: &str, doubt: &LineV1) -> ClusterCauseV1 {
    ClusterCauseV1::new(format!("{UNDECIDED}/{}", folded(server)), doubt.text.clone())
}

/// Returns whether a reason comes from the cluster's own report, and not from its files or its history.
pub(crate) fn is_undecided(reason: &ClusterCauseV1) -> bool {
    reason.key.starts_with(UNDECIDED)
}

/// Returns whether a reason is about a server or file that was not read, and not about a fact that none supplies.
pub(crate) fn is_unread(reason: &ClusterCauseV1) -> bool {
    reason.key != UNDECIDED
}

/// Returns the part and the folded server of a reason that [`missing`] has made.
pub(crate) fn missing_part(reason: &ClusterCauseV1) -> Option<(&str, &str)> {
    reason.key.strip_prefix("missing/")?.split_once('/')
}

/// Returns the folded name of the one server that a reason is about.
pub(crate) fn server_of(reason: &ClusterCauseV1) -> Option<&str> {
    let server = match missing_part(reason) {
        Some((_, server)) => server,
        None => reason.key.strip_prefix(UNDECIDED)?.strip_prefix('/')?,
    };
    (!server.is_empty()).then_some(server)
}
