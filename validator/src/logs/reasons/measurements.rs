//! Keeps what `.xel` files measure all day, in a few bytes each. Which minutes matter shows only in other files.

use std::collections::BTreeSet;

use super::{Clue, Load};

/// The limit on the measurements of all files. One server writes about 2,600 a day.
const MAX_MEASUREMENTS: usize = 1 << 19;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(in crate::logs) enum Measure {
    Load(Load),
    Clue(Clue),
    End(Clue),
    /// A lease ended this long before its server got to say so.
    LeaseEnded {
        ago_ms: u32,
    },
}

#[derive(Debug, Clone, Copy)]
pub(in crate::logs) struct Measurement {
    pub(in crate::logs) utc_ms: i64,
    pub(in crate::logs) file_index: usize,
    pub(in crate::logs) event_number: usize,
    pub(in crate::logs) measure: Measure,
}

#[derive(Debug, Default)]
pub(in crate::logs) struct Measurements {
    pub(super) all: Vec<Measurement>,
    pub(in crate::logs) has_dropped_oldest: bool,
}

impl Measurements {
    pub(in crate::logs) fn add(&mut self, measurement: Measurement) {
        if self.all.len() == MAX_MEASUREMENTS {
            self.sort();
            let excess = self.all.len().saturating_sub(MAX_MEASUREMENTS / 4 * 3);
            self.all.drain(..excess);
            self.has_dropped_oldest |= excess > 0;
        }
        self.all.push(measurement);
    }

    /// Forgets a file that could not be read to its end, because the next file gets its index.
    pub(in crate::logs) fn forget(&mut self, file_index: usize) {
        self.all.retain(|one| one.file_index != file_index);
    }

    /// Lists the indexes of the files that have any.
    pub(in crate::logs) fn files(&self) -> impl Iterator<Item = usize> {
        BTreeSet::from_iter(self.all.iter().map(|one| one.file_index)).into_iter()
    }

    /// Sorts them by time, and drops what a file repeats.
    pub(in crate::logs) fn sort(&mut self) {
        self.all.sort_unstable_by_key(|one| (one.utc_ms, one.file_index, one.event_number));
        self.all.dedup_by_key(|one| (one.utc_ms, one.file_index, one.measure));
    }
}
