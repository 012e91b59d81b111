//! Keeps what `.xel` files measure all day, in a few bytes each. Which minutes matter shows only in other files.

use std::collections::BTreeSet;

use super::{Clue, Load};

/// The limit on the measurements of all files. One server writes about 2,600 a day.
const MAX_MEASUREMENTS: usize = 1 << 19;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Measure {
    Load(Load),
    Clue(Clue),
    End(Clue),
    /// A lease ended this long before its server got to say so.
    LeaseEnded {
        ago_ms: u32,
    },
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Measurement {
    pub(crate) utc_ms: i64,
    pub(crate) file_index: usize,
    pub(crate) event_number: usize,
    pub(crate) measure: Measure,
}

#[derive(Debug, Default)]
pub(crate) struct Measurements {
    pub(super) all: Vec<Measurement>,
    pub(crate) has_dropped_oldest: bool,
}

impl Measurements {
    pub(crate) fn add(&mut self, measurement: Measurement) {
        if self.all.len() == MAX_MEASUREMENTS {
            self.sort();
            let excess = self.all.len().saturating_sub(MAX_MEASUREMENTS / 4 * 3);
            self.all.drain(..excess);
            self.has_dropped_oldest |= excess > 0;
        }
        self.all.push(measurement);
    }

    /// Forgets a file that could not be read to its end, because the next file gets its index.
    pub(crate) fn forget(&mut self, file_index: usize) {
        self.all.retain(|one| one.file_index != file_index);
    }

    /// Lists the indexes of the files that have any.
    pub(crate) fn files(&self) -> impl Iterator<Item = usize> {
        BTreeSet::from_iter(self.all.iter().map(|one| one.file_index)).into_iter()
    }

    /// Sorts them by time, and drops what a file repeats.
    pub(crate) fn sort(&mut self) {
        self.all.sort_unstable_by_key(|one| (one.utc_ms, one.file_index, one.event_number));
        self.all.dedup_by_key(|one| (one.utc_ms, one.file_index, one.measure));
    }
}
