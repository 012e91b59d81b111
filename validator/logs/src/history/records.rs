//! The records of one timeline, and the ids by which a history refers to them.

use std::ops::{Index, IndexMut};

use crate::observation::{MAX_NEARBY_RECORDS, Observation};

/// The place of a record in [`Records`]. A later record has a greater id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RecordId(u32);

/// Records in order of time. None is added or removed while ids exist.
pub(super) struct Records(Vec<Observation>);

impl Records {
    pub(super) fn new(records: Vec<Observation>) -> Records {
        Records(records)
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = RecordId> + use<> {
        (0..).take(self.0.len()).map(RecordId)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (RecordId, &Observation)> {
        self.ids().zip(&self.0)
    }

    /// Returns the time of a record in milliseconds.
    pub(super) fn time(&self, id: RecordId) -> i64 {
        self[id].millis()
    }

    /// Returns the milliseconds from one record to another.
    pub(super) fn elapsed(&self, from: RecordId, to: RecordId) -> i64 {
        self.time(to) - self.time(from)
    }

    /// Returns the records between two times, both included.
    pub(super) fn between(
        &self,
        start: i64,
        end: i64,
    ) -> impl Iterator<Item = (RecordId, &Observation)> + Clone {
        let first = self.0.partition_point(|record| record.millis() < start);
        let later = (first as u32..).map(RecordId).zip(&self.0[first..]).take(MAX_NEARBY_RECORDS);
        later.take_while(move |(_, record)| record.millis() <= end)
    }

    /// Gives up the ids, and returns the records that are wanted.
    pub(super) fn into_filtered(
        mut self,
        is_wanted: impl Fn(RecordId, &Observation) -> bool,
    ) -> Vec<Observation> {
        let mut ids = self.ids();
        self.0.retain(|record| ids.next().is_some_and(|id| is_wanted(id, record)));
        self.0
    }
}

impl Index<RecordId> for Records {
    type Output = Observation;

    fn index(&self, id: RecordId) -> &Observation {
        &self.0[id.0 as usize]
    }
}

impl IndexMut<RecordId> for Records {
    fn index_mut(&mut self, id: RecordId) -> &mut Observation {
        &mut self.0[id.0 as usize]
    }
}
