//! Records why the result for a cluster is incomplete, beside any verdict, and decides which of those reasons are new.

use callboard_diagnosis::checkup::causes::Check;
use callboard_sim::impact::readiness::FlawCheck;
use callboard_validator::words::names::folded;

use super::row::Row;
use super::stored::EarlierRow;
use crate::answer::fleet::reasons::{self, EXPORT, RESULT, is_undecided, missing_part, server_of};
use crate::cluster_exports::grouping::is_named_after;
use crate::json::checkup::StatusV1;
use crate::json::fleet::{CauseStateV1, ClusterCauseV1, ClusterRowV1};

/// Adds the doubts of the cluster's own report, so that each unread server has one reason.
pub(super) fn add_doubts(Row { json: row, doubts, unreadable, .. }: &mut Row) {
    // A node and its default instance are one server.
    let missing = row.unknown.clone();
    row.unknown.retain(|reason| match missing_part(reason) {
        Some((EXPORT, node)) => missing.iter().all(|other| missing_part(other) != Some((RESULT, node))),
        Some(_) | None => true,
    });

    for doubt in doubts.iter() {
        let Some(server) = &doubt.server else { continue };
        let is_listed = row.unknown.iter().filter_map(server_of).any(|listed| listed == folded(server))
            || unreadable.iter().any(|file| is_named_after(file, server));
        if !is_listed {
            row.unknown.push(reasons::unread_server(server, &doubt.line));
        }
    }

    // Other doubts mostly follow from an unread server or file.
    if row.unknown.is_empty() && (row.status == StatusV1::Unknown || !doubts.is_empty()) {
        row.unknown.push(reasons::undecided(doubts.first().map(|doubt| &doubt.line)));
    }
}

/// Marks a reason as the same if the earlier report lacked those facts too.
pub(super) fn compare(reason: &mut ClusterCauseV1, earlier: &EarlierRow) {
    let before = &earlier.json;
    let same = before.unknown.iter().find(|old| old.key == reason.key);
    if let Some(known) = same.or_else(|| before.unknown.iter().find(|old| includes(before, old, reason))) {
        reason.state = CauseStateV1::Same;
        reason.first_seen.clone_from(&known.first_seen);
    } else if is_undecided(reason) && earlier.had_unlisted_doubt(server_of(reason)) {
        reason.state = CauseStateV1::Same;
        reason.first_seen.clone_from(&before.read_at);
    }
}

/// Returns whether an earlier reason has stood for one of today. A server without a result had no job list either.
fn includes(before: &ClusterRowV1, old: &ClusterCauseV1, reason: &ClusterCauseV1) -> bool {
    let Some(server) = server_of(reason).filter(|server| server_of(old) == Some(server)) else {
        let host = server_of(reason).and_then(|server| server.split('\\').next());
        let is_of_host = host.is_some_and(|host| server_of(old) == Some(host) && lacked_export(before, host));
        return is_undecided(reason) && (is_of_host || old.key == reasons::missing_cluster().key);
    };
    match missing_part(reason) {
        None => true,
        Some((EXPORT, _)) => lacked_export(before, server),
        Some(_) => missing_part(old) == Some((RESULT, server)),
    }
}

fn lacked_export(before: &ClusterRowV1, node: &str) -> bool {
    let unread =
        before.unread_checks.as_ref().and_then(|all| all.get(Check::Flaw(FlawCheck::Services).keyword()));
    unread.is_some_and(|nodes| nodes.iter().any(|name| name == node))
}
