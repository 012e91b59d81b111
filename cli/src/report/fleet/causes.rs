//! Marks the causes of a cluster as new, remaining or fixed. What was not read again is never fixed.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::older_reports::{self, OlderReport};
use super::row::Row;
use crate::analysis::checkup::causes::{CauseSet, Comparison, keys};
use crate::json::fleet::{CauseFactV1, CauseStateV1, ClusterCauseV1, ClusterRowV1};

fn to_set(row: &ClusterRowV1) -> CauseSet {
    let facts = |state| row.causes_in(state).filter_map(|cause| Some((cause.id()?, cause.broken_now)));
    CauseSet {
        shown: facts(CauseStateV1::New).chain(facts(CauseStateV1::Same)).collect(),
        unconfirmed: facts(CauseStateV1::NotChecked).collect(),
        masked: row.masked.iter().flatten().filter_map(CauseFactV1::to_id).collect(),
    }
}

pub(super) fn compare(row: &mut Row, before: &ClusterRowV1) {
    if !row.was_read() {
        row.json.masked.clone_from(&before.masked);
    }
    let earlier = to_set(before);
    let later = to_set(&row.json);
    let comparison = Comparison::new(&earlier, &later);
    let open = Vec::from_iter(before.causes.iter().filter(|cause| cause.state != CauseStateV1::Fixed));
    let by_id = BTreeMap::from_iter(open.iter().filter_map(|cause| Some((cause.id()?, *cause))));
    let older = OlderReport::new(before, &open);
    // The keys under which an older report would list the causes of today.
    let mut taken = BTreeSet::new();
    for cause in &mut row.json.causes {
        let id = cause.id();
        let plain = older_reports::Signs::of_key(&cause.key);
        let signs = id.as_ref().and_then(|id| row.signs.get(id)).unwrap_or(&plain);
        let twin = id.as_ref().and_then(|id| by_id.get(id)).copied();
        let is_shown = twin.is_none() && older.shows(signs);
        let is_known = id.as_ref().is_some_and(|id| !comparison.is_new(id))
            || is_shown && (!cause.broken_now || older.shows_harm(signs));
        let twin = twin.or(older.find(signs).filter(|_| is_shown));
        if let Some(twin) = twin {
            cause.key.clone_from(&twin.key);
        }
        if is_known {
            cause.state = CauseStateV1::Same;
            cause.first_seen.clone_from(twin.map_or(&before.read_at, |twin| &twin.first_seen));
        } else {
            cause.may_have_been_masked =
                twin.is_none() && (older.may_mask(signs) || id.is_some_and(|id| earlier.hides(&id)));
        }
        taken.extend(signs.keys.iter().cloned());
    }
    for old in &open {
        let id = match old.id() {
            Some(id) if later.shown.contains_key(&id) => continue,
            Some(id) => Some(id),
            None if taken.contains(&old.key) || older.is_second_key(old) => continue,
            None => older_reports::identify(old),
        };
        let is_fixed = row.json.unknown.is_empty()
            && id.is_some_and(|id| comparison.is_gone(&id) && row.evidence.rules_out(&id));
        let state = if is_fixed { CauseStateV1::Fixed } else { CauseStateV1::NotChecked };
        row.json.causes.push(ClusterCauseV1 { state, may_have_been_masked: false, ..(*old).clone() });
    }
    row.json.causes.sort_by_key(|cause| cause.state);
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
