//! A sparse map by id, for state that only a few objects have.

use crate::model::ids::Id;

/// A map from ids to values, stored as a vector sorted by id.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct SparseIdMap<I, T>(Vec<(I, T)>);

impl<I: Clone, T: Clone> Clone for SparseIdMap<I, T> {
    fn clone(&self) -> Self {
        SparseIdMap(self.0.clone())
    }

    /// Copies `other` into `self`, reusing the existing allocation.
    fn clone_from(&mut self, other: &Self) {
        self.0.clone_from(&other.0);
    }
}

impl<I: Id, T> SparseIdMap<I, T> {
    fn binary_search(&self, id: I) -> Result<usize, usize> {
        // In a map that has every id, the id is the position.
        if self.get_at(id.index(), id).is_some() {
            return Ok(id.index());
        }
        self.0.binary_search_by_key(&id, |(known, _)| *known)
    }

    /// Returns the value for `id`, if any.
    pub fn get(&self, id: I) -> Option<&T> {
        self.binary_search(id).ok().map(|position| &self.0[position].1)
    }

    /// Returns the value for `id` if it is at this position, which spares the search.
    #[inline]
    pub(crate) fn get_at(&self, position: usize, id: I) -> Option<&T> {
        match self.0.get(position) {
            Some((known, value)) if *known == id => Some(value),
            _ => None,
        }
    }

    /// Returns a mutable reference to the value for `id`, if any.
    pub fn get_mut(&mut self, id: I) -> Option<&mut T> {
        self.binary_search(id).ok().map(|position| &mut self.0[position].1)
    }

    /// Whether the map has a value for `id`.
    pub fn has(&self, id: I) -> bool {
        self.binary_search(id).is_ok()
    }

    /// Inserts or replaces the value for `id`.
    pub fn set(&mut self, id: I, value: T) {
        match self.binary_search(id) {
            Ok(position) => self.0[position].1 = value,
            Err(position) => self.0.insert(position, (id, value)),
        }
    }

    /// Returns the value for `id`, inserting the default if there is none.
    pub fn entry(&mut self, id: I) -> &mut T
    where
        T: Default,
    {
        let position = self.binary_search(id).unwrap_or_else(|position| {
            self.0.insert(position, (id, T::default()));
            position
        });
        &mut self.0[position].1
    }

    /// Removes and returns the value for `id`.
    pub fn take(&mut self, id: I) -> Option<T> {
        self.binary_search(id).ok().map(|position| self.0.remove(position).1)
    }

    /// Keeps only the entries for which `keeps` returns `true`.
    pub fn retain(&mut self, mut keeps: impl FnMut(I, &mut T) -> bool) {
        self.0.retain_mut(|(id, value)| keeps(*id, value));
    }

    /// The ids that have a value, in ascending order.
    pub fn ids(&self) -> impl Iterator<Item = I> + '_ {
        self.0.iter().map(|(id, _)| *id)
    }

    /// Iterates over the values, in id order.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.0.iter().map(|(_, value)| value)
    }

    /// Mutable references to the values, in id order.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.0.iter_mut().map(|(_, value)| value)
    }

    /// Whether the map has no entries.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl<I, T> Default for SparseIdMap<I, T> {
    fn default() -> Self {
        SparseIdMap(Vec::new())
    }
}

renamed! { Sparse => SparseIdMap }
