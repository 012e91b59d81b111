//! Marks the causes of a cluster as new, remaining or fixed. What was not read again is never fixed.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_diagnosis::checkup::causes::{
    self, CauseSnapshot, CauseStatus, Check, ClusterObject, Evidence, Presence, Stage, State, Weight, keys,
};
use callboard_sim::impact::cause::{CauseId, CauseKind};

use super::row::Row;
use super::stored::{self, EarlierRow, Signs};
use crate::answer::fleet::reasons::{RESULT, is_undecided, missing_part, server_of};
use crate::json::accepted::CauseFactV1;
use crate::json::fleet::{CauseStateV1, ClusterCauseV1, ClusterRowV1};

fn to_fault(cause: &ClusterCauseV1) -> CauseStatus {
    CauseStatus { stage: stored::stage_of(cause), ..CauseStatus::new(Weight::of_problem(cause.broken_now)) }
}

fn to_faults(row: &ClusterRowV1, evidence: Evidence) -> CauseSnapshot {
    let facts = |state| {
        row.all_causes()
            .filter(move |cause| cause.state == state)
            .filter_map(|cause| Some((cause.id()?, to_fault(cause))))
    };
    CauseSnapshot {
        shown: facts(CauseStateV1::New).chain(facts(CauseStateV1::Same)).collect(),
        unconfirmed: facts(CauseStateV1::NotChecked).collect(),
        masked: row.masked.iter().flatten().filter_map(CauseFactV1::to_id).collect(),
        evidence,
    }
}

/// A report that does not list its unread checks is taken to have made those of today.
fn restore_evidence(before: &ClusterRowV1, today: &ClusterRowV1) -> Evidence {
    let unread = before.unread_checks.as_ref().or(today.unread_checks.as_ref()).into_iter().flatten();
    let checks = unread.filter_map(|(keyword, places)| Some((Check::named(keyword)?, places)));
    Evidence::of_stored_report(
        checks.flat_map(|(check, places)| places.iter().map(move |place| check.at(place))),
    )
}

pub(super) fn compare(row: &mut Row, stored_row: &EarlierRow) {
    let before = &stored_row.json;
    if !row.was_read() {
        row.json.masked.clone_from(&before.masked);
        row.json.unread_checks.clone_from(&before.unread_checks);
    }
    let mut earlier = to_faults(before, restore_evidence(before, &row.json));
    stored_row.widen_stages(&mut earlier);
    let later = to_faults(&row.json, row.evidence.clone());
    if stored_row.has_withheld_fixes() || lacks_same_servers(&row.json, before) {
        earlier.forget_returned(&later);
    }
    let open = Vec::from_iter(stored_row.open_causes());
    // A cause without `fact` has only a part of an identity, which is enough to ask whether it is gone.
    let partial = open.iter().filter_map(|old| Some((stored::identify(old)?, to_fault(old))));
    earlier.unconfirmed.extend(partial.filter(|(id, _)| !later.shown.contains_key(id)));
    let states = BTreeMap::from_iter(
        causes::compare(&earlier, &later).into_iter().map(|change| (change.id, change.state)),
    );
    let state_of = |id: Option<&CauseId>| states.get(id?).copied();
    let by_id = BTreeMap::from_iter(open.iter().filter_map(|cause| Some((cause.id()?, *cause))));
    let unidentified = stored_row.unidentified_causes();
    // The keys that the causes of today would have among the unidentified ones.
    let mut taken = BTreeSet::new();
    let acknowledged = row.json.acknowledged.iter_mut().flat_map(|all| &mut all.problems);
    for cause in row.json.causes.iter_mut().chain(acknowledged) {
        let id = cause.id();
        let plain = Signs::of_key(&cause.key);
        let signs = id.as_ref().and_then(|id| row.signs.get(id)).unwrap_or(&plain);
        let twin = id.as_ref().and_then(|id| by_id.get(id)).copied();
        let is_shown = twin.is_none() && unidentified.shows(signs);
        let is_known = state_of(id.as_ref()) == Some(State::Same)
            || is_shown && (!cause.broken_now || unidentified.shows_harm(signs));
        let twin = twin.or(unidentified.find(signs).filter(|_| is_shown));
        if let Some(twin) = twin {
            cause.key.clone_from(&twin.key);
        }
        if is_known {
            cause.state = CauseStateV1::Same;
            cause.first_seen.clone_from(twin.map_or(&before.read_at, |twin| &twin.first_seen));
        } else {
            // Nobody has been told of it yet, so it stays new although the cluster may be no worse.
            cause.was_not_checked = state_of(id.as_ref()) == Some(State::NotRead);
            cause.may_have_been_masked = twin.is_none()
                && (unidentified.may_mask(signs)
                    || id.is_some_and(|id| earlier.may_have_hidden(&later, &id)));
        }
        taken.extend(signs.keys.iter().cloned());
    }

    let missing = compare_objects(row, stored_row);
    let carry_over = |old: &ClusterCauseV1| {
        let id = match old.id() {
            _ if old.state >= CauseStateV1::Fixed => return None,
            Some(id) if later.shown.contains_key(&id) => return None,
            Some(id) => Some(id),
            None if taken.contains(&old.key) || unidentified.is_second_key(old) => return None,
            None => stored::identify(old),
        };
        let is_fixed = state_of(id.as_ref()) == Some(State::Fixed)
            && id.as_ref().is_some_and(|id| !row.json.unknown.iter().any(|reason| may_hide(row, reason, id)));
        let lost = missing
            .iter()
            .find(|(one, _)| id.as_ref().is_some_and(|id| row.inventory.may_have_gone_with(one, id)));
        let state = match lost.map(|(_, presence)| presence) {
            None if is_fixed => CauseStateV1::Fixed,
            Some(Presence::Gone) if is_fixed => CauseStateV1::Removed,
            None | Some(Presence::Gone | Presence::NotRead) => CauseStateV1::NotChecked,
        };
        Some(ClusterCauseV1 { state, may_have_been_masked: false, was_not_checked: false, ..old.clone() })
    };
    let own = Vec::from_iter(before.causes.iter().filter_map(carry_over));
    let acknowledged = Vec::from_iter(before.acknowledged_problems().iter().filter_map(carry_over));

    row.json.causes.extend(own);
    row.json.causes.sort_by_key(|cause| cause.state);
    if let Some(all) = &mut row.json.acknowledged {
        all.problems.extend(acknowledged);
        all.problems.sort_by_key(|cause| cause.state);
    }
}

/// Replaces each earlier cause "the replica is not synchronizing" by the databases that explain it today. They are the
/// same fault, so nothing is new or fixed.
pub(super) fn split_stalled_replicas(before: &mut ClusterRowV1, today: &ClusterRowV1) {
    let showed = before.causes.iter().filter(|cause| cause.state <= CauseStateV1::Same);
    let showed = BTreeSet::from_iter(showed.filter_map(ClusterCauseV1::id));
    let shows = BTreeSet::from_iter(today.causes.iter().filter_map(ClusterCauseV1::id));

    for whole in showed.difference(&shows).filter(|id| id.kind == CauseKind::NotSynchronizing) {
        let is_whole = |cause: &&ClusterCauseV1| cause.id().as_ref() == Some(whole);
        let Some(old) = before.causes.iter().find(is_whole).cloned() else { continue };
        let parts = Vec::from_iter(
            shows
                .difference(&showed)
                .filter(|id| (*id).clone().about("") == *whole && stored::may_be_about(&old, &id.item)),
        );
        if parts.is_empty() || to_fault(&old).stage >= Some(Stage::Disconnected) {
            continue;
        }

        before.causes.retain(|cause| cause.id().is_none_or(|id| id != *whole && !parts.contains(&&id)));
        let of_part = |id: &CauseId| ClusterCauseV1 { fact: Some(id.into()), ..old.clone() };
        before.causes.extend(parts.into_iter().map(of_part));
    }
}

/// Returns whether the earlier report was incomplete only because of servers that are still unread.
fn lacks_same_servers(today: &ClusterRowV1, before: &ClusterRowV1) -> bool {
    !before.unknown.is_empty()
        && before
            .unknown
            .iter()
            .all(|old| server_of(old).is_some() && today.unknown.iter().any(|reason| reason.key == old.key))
}

/// Returns whether a reason for an incomplete result can be why a cause no longer shows.
///
/// One server can stay unread for months. A state that the others report must still count as fixed, or its return would
/// not be new. What is concluded from many facts needs all servers.
fn may_hide(row: &Row, reason: &ClusterCauseV1, id: &CauseId) -> bool {
    use CauseKind::*;
    let Some((part, server)) = missing_part(reason) else { return !is_undecided(reason) };
    if server.is_empty() || !row.evidence.has_made_checks_of(id) {
        return true;
    }

    if let Gap(kind) = id.kind {
        [RESULT, kind.info().name].contains(&part) && !row.inventory.are_unrelated(server, &id.server)
    } else if matches!(id.kind, NotSynchronizing | Lag | Redo) {
        part == RESULT && server == id.server
    } else {
        !matches!(
            id.kind,
            NodeDown
                | NodePaused
                | WitnessOffline
                | Offline
                | ManualFailover
                | Asynchronous
                | LogFull
                | LogNearlyFull
        )
    }
}

/// Records the objects that have gone, keeps those that were not read for the next report, and returns both.
fn compare_objects(row: &mut Row, before: &EarlierRow) -> Vec<(ClusterObject, Presence)> {
    if row.excludes_result_of(&before.json) {
        return Vec::new();
    }

    if row.unreadable.is_empty() {
        row.inventory.hosts.extend(row.instances.all.iter().cloned());
    }
    let missing = row.inventory.missing(&before.objects());
    for (object, presence) in &missing {
        match presence {
            Presence::Gone => row.json.gone.push(object.clone()),
            Presence::NotRead => row.json.objects.push(object.clone()),
        }
    }
    missing
}

/// Leaves each key to the cause that had it first.
pub(super) fn make_keys_unique(causes: &mut [ClusterCauseV1]) {
    let mut oldest_first = Vec::from_iter(causes);
    oldest_first.sort_by_key(|cause| Reverse(cause.state));
    let mut taken = BTreeSet::new();
    for cause in oldest_first {
        if !taken.insert(cause.key.clone())
            && let Some(id) = cause.id()
        {
            cause.key = keys::extended(&cause.key, &id);
        }
    }
}
