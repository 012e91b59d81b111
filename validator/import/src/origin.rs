//! Where a result of the query comes from, and how old it is.

use std::cell::RefCell;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The largest difference in age at which two results describe one state, in seconds.
const MAX_SKEW: i64 = SECONDS_PER_DAY;
pub(super) const SECONDS_PER_DAY: i64 = 24 * 60 * 60;

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Origin {
    pub(super) file: String,
    /// The time that the file states, in Unix seconds.
    pub(super) time: Option<i64>,
    /// The last commit on each replica of each group, by the clock of the primary. A replica can lag, so only
    /// two readings of the same one show which is older.
    pub(super) commits: BTreeMap<String, i64>,
    /// A number that is higher for a later import into the same folder.
    pub(super) import: u32,
}

impl Origin {
    /// Returns how much later this was read than another; `None` if nothing shows it.
    pub(super) fn seconds_after(&self, other: &Origin) -> Option<i64> {
        if let Some((own, other)) = self.time.zip(other.time) {
            return Some(own.saturating_sub(other));
        }
        if std::ptr::eq(self, other) {
            return (!self.commits.is_empty()).then_some(0);
        }
        // A secondary knows only its own commits, which are far fewer to look up.
        if other.commits.len() < self.commits.len() {
            return other.seconds_after(self).map(i64::saturating_neg);
        }
        let difference =
            |(replica, own): (&String, &i64)| Some(own.saturating_sub(*other.commits.get(replica)?));
        self.commits.iter().filter_map(difference).max_by_key(|seconds| seconds.unsigned_abs())
    }

    /// Returns false also if the order is unknown.
    pub(super) fn is_newer_than(&self, other: &Origin) -> bool {
        match self.seconds_after(other) {
            None | Some(0) => self.import > other.import,
            Some(seconds) => seconds > 0,
        }
    }

    /// Returns whether another result is too old to be compared with this one.
    pub(super) fn outdates(&self, other: &Origin) -> bool {
        self.seconds_after(other).is_some_and(|seconds| seconds > MAX_SKEW)
    }

    pub(super) fn place(&self, line: usize) -> String {
        format!("{}:{line}", self.file)
    }
}

/// Compares each pair of results once. A comparison reads the commits of all groups, and each group asks for it.
#[derive(Default)]
pub(super) struct Ages(RefCell<BTreeMap<[*const Origin; 2], Option<i64>>>);

impl Ages {
    /// Like [`Origin::seconds_after`]. Origins go by their address, so they must not move while `self` is used.
    pub(super) fn seconds_after(&self, new: &Origin, old: &Origin) -> Option<i64> {
        *self
            .0
            .borrow_mut()
            .entry([new, old].map(std::ptr::from_ref))
            .or_insert_with(|| new.seconds_after(old))
    }

    pub(super) fn outdates(&self, new: &Origin, old: &Origin) -> bool {
        self.seconds_after(new, old) > Some(MAX_SKEW)
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn with_commits(commits: &[(&str, i64)]) -> Origin {
        let commits = commits.iter().map(|(replica, day)| ((*replica).to_owned(), day * SECONDS_PER_DAY));
        Origin { commits: commits.collect(), ..Origin::default() }
    }

    #[test]
    fn the_result_of_a_lagging_replica_is_not_old() {
        let secondary = with_commits(&[("dr", 7)]);
        assert!(!with_commits(&[("n1", 10), ("dr", 7)]).outdates(&secondary));
        assert!(with_commits(&[("n1", 10), ("dr", 10)]).outdates(&secondary));
    }

    #[test]
    fn the_order_of_imports_decides_only_where_no_time_does() {
        let first = Origin { time: Some(20), ..Origin::default() };
        assert!(first.is_newer_than(&Origin { time: Some(10), import: 1, ..Origin::default() }));
        assert!(Origin { import: 1, ..Origin::default() }.is_newer_than(&first));
        assert!(!first.is_newer_than(&Origin::default()) && !Origin::default().is_newer_than(&first));
    }
}
