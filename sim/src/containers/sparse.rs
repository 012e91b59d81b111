//! A sparse map by id, for state that only a few objects have.

use std::fmt;
use std::ops::Range;

use super::write_log::{LogReader, WriteLog};
use crate::model::ids::Id;

/// A map from ids to values, stored as a vector sorted by id.
#[derive(PartialEq, Eq, Hash)]
pub struct SparseIdMap<I, T> {
    entries: Vec<(I, T)>,
    writes: WriteLog,
}

impl<I: fmt::Debug, T: fmt::Debug> fmt::Debug for SparseIdMap<I, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("SparseIdMap").field(&self.entries).finish()
    }
}

impl<I: Clone, T: Clone> Clone for SparseIdMap<I, T> {
    fn clone(&self) -> Self {
        SparseIdMap { entries: self.entries.clone(), writes: WriteLog::default() }
    }

    /// Copies `other` into `self`, reusing the existing allocation.
    fn clone_from(&mut self, other: &Self) {
        let entries = self.entries_mut();
        if !std::mem::needs_drop::<T>() {
            return entries.clone_from(&other.entries);
        }
        // A tuple does not pass `clone_from` on to its values, so they would allocate again.
        entries.truncate(other.entries.len());
        let (common, rest) = other.entries.split_at(entries.len());
        for ((id, value), (other_id, other_value)) in entries.iter_mut().zip(common) {
            id.clone_from(other_id);
            value.clone_from(other_value);
        }
        entries.extend_from_slice(rest);
    }
}

impl<I, T> SparseIdMap<I, T> {
    fn entries_mut(&mut self) -> &mut Vec<(I, T)> {
        self.writes.record_all();
        &mut self.entries
    }

    fn value_mut(&mut self, position: usize) -> &mut T {
        self.writes.record(position);
        &mut self.entries[position].1
    }

    /// Returns a range with the position of every entry that has changed since `reader` last asked.
    pub(crate) fn take_writes(&mut self, reader: &mut LogReader) -> Range<usize> {
        self.writes.take(reader, self.entries.len())
    }
}

impl<I: Id, T> SparseIdMap<I, T> {
    fn binary_search(&self, id: I) -> Result<usize, usize> {
        // In a map that has every id, the id is the position.
        if self.get_at(id.index(), id).is_some() {
            return Ok(id.index());
        }
        self.entries.binary_search_by_key(&id, |(known, _)| *known)
    }

    /// Returns the value for `id`, if any.
    pub fn get(&self, id: I) -> Option<&T> {
        self.binary_search(id).ok().map(|position| &self.entries[position].1)
    }

    /// Returns the value for `id` if it is at this position, which spares the search.
    #[inline]
    pub(crate) fn get_at(&self, position: usize, id: I) -> Option<&T> {
        match self.entries.get(position) {
            Some((known, value)) if *known == id => Some(value),
            _ => None,
        }
    }

    /// Returns a mutable reference to the value for `id`, if any.
    pub(crate) fn get_mut(&mut self, id: I) -> Option<&mut T> {
        self.binary_search(id).ok().map(|position| self.value_mut(position))
    }

    /// Whether the map has a value for `id`.
    pub(crate) fn has(&self, id: I) -> bool {
        self.binary_search(id).is_ok()
    }

    /// Inserts or replaces the value for `id`.
    pub(crate) fn set(&mut self, id: I, value: T) {
        match self.binary_search(id) {
            Ok(position) => *self.value_mut(position) = value,
            Err(position) => self.entries_mut().insert(position, (id, value)),
        }
    }

    /// Returns the value for `id`, inserting the default if there is none.
    pub(crate) fn entry(&mut self, id: I) -> &mut T
    where
        T: Default,
    {
        let position = self.binary_search(id).unwrap_or_else(|position| {
            self.entries_mut().insert(position, (id, T::default()));
            position
        });
        self.value_mut(position)
    }

    /// Removes and returns the value for `id`.
    pub(crate) fn take(&mut self, id: I) -> Option<T> {
        self.binary_search(id).ok().map(|position| self.entries_mut().remove(position).1)
    }

    /// Keeps only the entries for which `keeps` returns `true`.
    pub(crate) fn retain(&mut self, mut keeps: impl FnMut(I, &mut T) -> bool) {
        self.entries_mut().retain_mut(|(id, value)| keeps(*id, value));
    }

    /// The ids that have a value, in ascending order.
    pub fn ids(&self) -> impl Iterator<Item = I> + '_ {
        self.entries.iter().map(|(id, _)| *id)
    }

    /// Iterates over the values, in id order.
    pub(crate) fn values(&self) -> impl Iterator<Item = &T> {
        self.entries.iter().map(|(_, value)| value)
    }

    /// Mutable references to the values, in id order.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.entries_mut().iter_mut().map(|(_, value)| value)
    }

    /// Whether the map has no entries.
    pub(crate) fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }
}

impl<I, T> Default for SparseIdMap<I, T> {
    fn default() -> Self {
        SparseIdMap { entries: Vec::new(), writes: WriteLog::default() }
    }
}
