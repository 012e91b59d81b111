//! Folds what happened alike to several roles into one row.

use std::collections::BTreeMap;

use callboard_text::count_with_noun;

use super::described::{DescribedChange, DescribedRecord};

/// The most roles that a cell names.
const MAX_NAMED_ROLES: usize = 2;

/// The changes of one incident that went the same way.
pub(crate) struct ChangeRow<'a> {
    /// The one with the longest downtime.
    pub(crate) change: &'a DescribedChange,
    pub(crate) roles: Vec<&'a str>,
}

/// Groups items by a key, in the order in which the keys first occur.
pub(crate) fn group_by<T, K: Ord>(items: impl IntoIterator<Item = T>, key: impl Fn(&T) -> K) -> Vec<Vec<T>> {
    let mut positions = BTreeMap::new();
    let mut groups: Vec<Vec<T>> = Vec::new();
    for item in items {
        let position = *positions.entry(key(&item)).or_insert(groups.len());
        match groups.get_mut(position) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
}

/// Returns the row of each event. Roles that were down for minutes longer get a row of their own.
pub(crate) fn fold_changes<'a>(changes: impl IntoIterator<Item = &'a DescribedChange>) -> Vec<ChangeRow<'a>> {
    const LONG_MS: u64 = 300_000;
    let groups = group_by(changes, |&one| {
        let differs = one.simulated.as_ref().is_some_and(|replay| replay.differs);
        (one.route(), differs, one.downtime_ms() > Some(LONG_MS))
    });
    let rows = groups.into_iter().filter_map(|alike| {
        let change = alike.iter().copied().rev().max_by_key(|one| one.downtime_ms())?;
        let mut roles = Vec::from_iter(alike.into_iter().map(|one| one.found.role.as_str()));
        roles.dedup();
        Some(ChangeRow { change, roles })
    });
    rows.collect()
}

pub(crate) fn name_roles(roles: &[&str]) -> String {
    match roles {
        [first, rest @ ..] if roles.len() > MAX_NAMED_ROLES => format!("{first} and {} more", rest.len()),
        _ => roles.join(", "),
    }
}

/// A record, which may stand for the same record of other roles.
pub(crate) struct RecordRow<'a> {
    pub(crate) record: &'a DescribedRecord,
    pub(crate) count: usize,
}

impl RecordRow<'_> {
    pub(crate) fn text(&self) -> String {
        match self.count - 1 {
            0 => self.record.text.clone(),
            more => format!("{} (and {})", self.record.text, count_with_noun(more, "more role")),
        }
    }
}

/// Returns some records in their order, and the number of those left out. If they are too many, they are folded,
/// and those that are only background are dropped first.
pub(crate) fn most_telling(records: &[DescribedRecord], limit: usize) -> (Vec<RecordRow<'_>>, usize) {
    let is_long = records.len() > limit;
    let mut groups =
        group_by(0..records.len(), |at| records[*at].event.as_ref().filter(|_| is_long).ok_or(*at));
    groups.sort_by_cached_key(|alike| {
        (!alike.iter().any(|at| records[*at].is_decisive), !records[alike[0]].is_sign && alike[0] > 0)
    });
    let more = groups.iter().skip(limit).map(Vec::len).sum();
    groups.truncate(limit);
    groups.sort_unstable();
    (groups.iter().map(|alike| RecordRow { record: &records[alike[0]], count: alike.len() }).collect(), more)
}
