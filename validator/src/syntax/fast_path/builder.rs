//! Builders for TOML tables that later lines can still add to.

use std::collections::HashMap;

use super::super::tree::{Node, Table, Tree};
use crate::source::{Located, Place};

type KeyPositions = HashMap<String, usize>;

/// An ordered list of entries with lookup by key.
pub(super) struct InsertionOrderMap<T> {
    pub(super) entries: Vec<(Located<String>, T)>,
    /// A hash index from key to list position, built only when there are many entries.
    positions_by_key: Option<Box<KeyPositions>>,
}

impl<T> Default for InsertionOrderMap<T> {
    fn default() -> Self {
        InsertionOrderMap { entries: Vec::new(), positions_by_key: None }
    }
}

impl<T> InsertionOrderMap<T> {
    const HASH_INDEX_THRESHOLD: usize = 24;

    pub(super) fn position(&self, key: &str) -> Option<usize> {
        match &self.positions_by_key {
            Some(positions) => positions.get(key).copied(),
            None => self.entries.iter().position(|(known, _)| known.value == key),
        }
    }

    pub(super) fn push(&mut self, key: Located<String>, value: T) -> usize {
        self.entries.push((key, value));
        let count = self.entries.len();
        if count > Self::HASH_INDEX_THRESHOLD {
            let new = if count == Self::HASH_INDEX_THRESHOLD + 1 { 0 } else { count - 1 };
            let new =
                self.entries[new..].iter().enumerate().map(|(at, (key, _))| (key.value.clone(), new + at));
            self.positions_by_key.get_or_insert_default().extend(new);
        }
        count - 1
    }
}

/// A TOML table that later lines can still add to.
pub(super) struct TableBuilder {
    pub(super) place: Place,
    pub(super) origin: TableOrigin,
    pub(super) values: InsertionOrderMap<Tree>,
    /// The subtables that `[header]` lines and dotted keys have created in this table.
    pub(super) subtables: InsertionOrderMap<Subtable>,
}

/// The way in which a table was created, which decides how later lines may add to it.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum TableOrigin {
    Header,
    /// As `a` is by the header `[a.b]`.
    ParentInHeader,
    /// As `a` is by the line `a.b = 1`.
    DottedKey,
}

pub(super) enum Subtable {
    Table(TableBuilder),
    /// An array of tables, created by `[[...]]` headers.
    ArrayOfTables(Place, Vec<TableBuilder>),
}

impl TableBuilder {
    pub(super) fn new(place: Place, origin: TableOrigin) -> Self {
        TableBuilder {
            place,
            origin,
            values: InsertionOrderMap::default(),
            subtables: InsertionOrderMap::default(),
        }
    }

    pub(super) fn is_key_unused(&self, key: &str) -> bool {
        self.values.position(key).is_none() && self.subtables.position(key).is_none()
    }

    /// Adds a subtable and returns its index. Returns `None` if the key is already in use.
    pub(super) fn add_subtable(&mut self, key: Located<String>, part: Subtable) -> Option<usize> {
        self.is_key_unused(&key.value).then(|| self.subtables.push(key, part))
    }

    /// Returns the subtable that a part of a dotted key names. Returns `None` if anything but a dotted key has
    /// used the name.
    pub(super) fn enter_by_dotted_key(&mut self, part: Located<String>) -> Option<&mut TableBuilder> {
        let at = match self.subtables.position(&part.value) {
            Some(at) => at,
            None => {
                let table = TableBuilder::new(part.place, TableOrigin::DottedKey);
                self.add_subtable(part, Subtable::Table(table))?
            }
        };
        Some(self.subtable_mut(at)).filter(|table| table.origin == TableOrigin::DottedKey)
    }

    /// Returns the subtable at an index. For an array of tables, returns the last one.
    pub(super) fn subtable_mut(&mut self, at: usize) -> &mut TableBuilder {
        match &mut self.subtables.entries[at].1 {
            Subtable::Table(table) => table,
            Subtable::ArrayOfTables(_, tables) => tables.last_mut().expect("a header makes the first"),
        }
    }

    pub(super) fn into_table(self) -> Table {
        let mut table = self.values.entries;
        if !self.subtables.entries.is_empty() {
            table.extend(self.subtables.entries.into_iter().map(|(key, part)| (key, part.into_tree())));
            table.sort_by_key(|(key, _)| key.place);
        }
        table
    }

    fn into_tree(self) -> Tree {
        Tree { place: self.place, node: Node::Table(self.into_table()) }
    }
}

impl Subtable {
    fn into_tree(self) -> Tree {
        match self {
            Subtable::Table(table) => table.into_tree(),
            Subtable::ArrayOfTables(place, tables) => {
                Tree { place, node: Node::Array(tables.into_iter().map(TableBuilder::into_tree).collect()) }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// No key is lost when lookup switches from linear search to the hash index.
    #[test]
    fn every_key_is_found_however_many_there_are() {
        let place = Place::from_parts(0, 0, 0);
        let mut keyed = InsertionOrderMap::default();
        for count in 0..3 * InsertionOrderMap::<()>::HASH_INDEX_THRESHOLD {
            keyed.push(Located::new(count.to_string(), place), ());
            let found: Vec<_> = (0..=count).map(|key| keyed.position(&key.to_string())).collect();
            assert_eq!(found, (0..=count).map(Some).collect::<Vec<_>>());
        }
    }
}
