//! A copy-on-write vector. Clones share unchanged chunks, so the cost of a clone depends on what changes
//! afterwards.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::{Index, IndexMut, Range};
use std::sync::Arc;

use super::write_log::{LogReader, WriteLog};
use crate::model::ids::Id;

/// The number of items in a chunk, which is the unit that a write copies. The last chunk is padded with
/// copies of the last item.
const CHUNK_LEN: usize = 8;
/// The number of chunks that are compared at once.
const BLOCK_LEN: usize = 16;

/// Counts the chunks at the start of two lists that they share. This runs after every event and nearly all
/// are shared, so whole blocks are compared without a branch, which compiles to vector instructions.
#[inline]
fn count_shared<T>(these: &[Arc<T>], those: &[Arc<T>]) -> usize {
    // Up to eight nodes, networks or services are one chunk.
    match (these, those) {
        ([], _) => 0,
        ([one], [other]) => usize::from(Arc::ptr_eq(one, other)),
        _ => count_shared_by_blocks(these, those),
    }
}

fn count_shared_by_blocks<T>(these: &[Arc<T>], those: &[Arc<T>]) -> usize {
    let difference = |(a, b): (&Arc<T>, &Arc<T>)| Arc::as_ptr(a).addr() ^ Arc::as_ptr(b).addr();
    let blocks = these.as_chunks::<BLOCK_LEN>().0.iter().zip(those.as_chunks::<BLOCK_LEN>().0);
    let skipped = BLOCK_LEN
        * blocks
            .take_while(|(a, b)| a.iter().zip(*b).fold(0, |all, pair| all | difference(pair)) == 0)
            .count();
    skipped + these[skipped..].iter().zip(&those[skipped..]).take_while(|pair| difference(*pair) == 0).count()
}

/// A copy-on-write vector indexed by an id. Clones share each chunk until one of them writes to it.
pub struct CowIdVec<I, T> {
    chunks: Vec<Arc<[T; CHUNK_LEN]>>,
    len: usize,
    writes: WriteLog,
    id_type: std::marker::PhantomData<fn(I) -> I>,
}

impl<I: Id, T> CowIdVec<I, T> {
    /// The number of items.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Whether the vector has no items.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The memory used by the items, in bytes, ignoring sharing.
    pub(crate) fn size(&self) -> usize {
        self.len * size_of::<T>()
    }

    /// Iterates over the ids of all items, in ascending order.
    pub fn ids(&self) -> impl DoubleEndedIterator<Item = I> + use<I, T> {
        (0..self.len).map(I::from_index)
    }

    /// Iterates over all items, in id order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.chunks.iter().enumerate().flat_map(|(number, chunk)| self.chunk_items(number, chunk))
    }

    /// The items of a chunk, without padding.
    fn chunk_items<'a>(&self, number: usize, chunk: &'a Arc<[T; CHUNK_LEN]>) -> &'a [T] {
        &chunk[..(self.len - number * CHUNK_LEN).min(CHUNK_LEN)]
    }

    /// Iterates over the ids with their items, in id order.
    pub fn pairs(&self) -> impl Iterator<Item = (I, &T)> {
        self.ids().zip(self.iter())
    }

    /// The ids of the items that satisfy `wanted`, in ascending order.
    pub(crate) fn positions(&self, wanted: impl Fn(&T) -> bool) -> Vec<I> {
        let mut found = Vec::new();
        for (chunk, items) in self.chunks.iter().enumerate() {
            for (at, item) in self.chunk_items(chunk, items).iter().enumerate() {
                if wanted(item) {
                    found.push(I::from_index(chunk * CHUNK_LEN + at));
                }
            }
        }
        found
    }

    /// The ids of the items that may differ from those in `other`. All other items are equal.
    pub(crate) fn changed_since<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = I> + use<'a, I, T> {
        let next_changed = move |from: usize| {
            let number =
                from + count_shared(self.chunks.get(from..)?, other.chunks.get(from..).unwrap_or_default());
            (number < self.chunks.len()).then_some(number)
        };
        std::iter::successors(next_changed(0), move |number| next_changed(number + 1))
            .flat_map(|number| number * CHUNK_LEN..self.len.min((number + 1) * CHUNK_LEN))
            .map(I::from_index)
    }

    /// Returns a range with the index of every item that has changed since `reader` last asked.
    pub(crate) fn take_writes(&mut self, reader: &mut LogReader) -> Range<usize> {
        self.writes.take(reader, self.len)
    }

    /// Whether the two copy-on-write vectors still share all their data: one is a clone of the other, and
    /// neither was written to since.
    #[inline]
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        count_shared(&self.chunks, &other.chunks) == self.chunks.len()
    }
}

impl<I, T> Clone for CowIdVec<I, T> {
    fn clone(&self) -> Self {
        CowIdVec {
            chunks: self.chunks.clone(),
            len: self.len,
            writes: WriteLog::default(),
            id_type: self.id_type,
        }
    }

    /// Copies `other` into `self`, skipping the chunks that they already share.
    fn clone_from(&mut self, other: &Self) {
        self.writes.record_all();
        self.len = other.len;
        self.chunks.truncate(other.chunks.len());
        let missing = self.chunks.len()..;
        let mut number = count_shared(&self.chunks, &other.chunks);
        while number < self.chunks.len() {
            self.chunks[number] = Arc::clone(&other.chunks[number]);
            number += 1 + count_shared(&self.chunks[number + 1..], &other.chunks[number + 1..]);
        }
        self.chunks.extend_from_slice(&other.chunks[missing]);
    }
}

impl<I: Id, T> Index<I> for CowIdVec<I, T> {
    type Output = T;
    #[inline]
    fn index(&self, id: I) -> &T {
        &self.chunks[id.index() / CHUNK_LEN][id.index() % CHUNK_LEN]
    }
}

impl<I: Id, T: Clone> IndexMut<I> for CowIdVec<I, T> {
    #[inline]
    fn index_mut(&mut self, id: I) -> &mut T {
        self.writes.record(id.index());
        &mut Arc::make_mut(&mut self.chunks[id.index() / CHUNK_LEN])[id.index() % CHUNK_LEN]
    }
}

impl<I: Id, T: Clone> FromIterator<T> for CowIdVec<I, T> {
    fn from_iter<It: IntoIterator<Item = T>>(items: It) -> Self {
        let mut items = items.into_iter().peekable();
        let (mut chunks, mut len) = (Vec::new(), 0);
        while let Some(first) = items.peek() {
            let mut last = first.clone();
            let next = |_| {
                if let Some(item) = items.next() {
                    len += 1;
                    last = item;
                }
                last.clone()
            };
            chunks.push(Arc::new(std::array::from_fn(next)));
        }
        CowIdVec { chunks, len, writes: WriteLog::default(), id_type: std::marker::PhantomData }
    }
}

impl<I: Id, T: PartialEq> PartialEq for CowIdVec<I, T> {
    fn eq(&self, other: &Self) -> bool {
        let same = |(number, (mine, theirs)): (usize, (&Arc<_>, &Arc<_>))| {
            Arc::ptr_eq(mine, theirs) || self.chunk_items(number, mine) == other.chunk_items(number, theirs)
        };
        self.len == other.len && self.chunks.iter().zip(&other.chunks).enumerate().all(same)
    }
}

impl<I: Id, T: Eq> Eq for CowIdVec<I, T> {}

impl<I: Id, T: Hash> Hash for CowIdVec<I, T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len.hash(state);
        self.iter().for_each(|item| item.hash(state));
    }
}

impl<I: Id, T: fmt::Debug> fmt::Debug for CowIdVec<I, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::model::ids::ResourceId;

    fn id(index: usize) -> ResourceId {
        ResourceId::from_index(index)
    }

    #[test]
    fn a_copy_shares_what_neither_has_written_to() {
        let first: CowIdVec<ResourceId, usize> = (0..20).collect();
        let mut copy = first.clone();
        assert!(copy.is_same(&first));
        copy[id(9)] = 90;
        assert_eq!(first[id(9)], 9);
        assert_eq!(copy[id(9)], 90);
        assert_eq!(copy.changed_since(&first).collect::<Vec<_>>(), (8..16).map(id).collect::<Vec<_>>());
        assert_ne!(copy, first);
        copy[id(9)] = 9;
        assert_eq!(copy, first);
        assert!(!copy.is_same(&first), "equal items in a piece of its own");
    }

    #[test]
    fn changes_are_found_in_every_block_and_beyond_the_other_end() {
        let first: CowIdVec<ResourceId, usize> = (0..600).collect();
        let mut copy = first.clone();
        (copy[id(255)], copy[id(599)]) = (0, 0);
        let changed: Vec<_> = copy.changed_since(&first).collect();
        assert_eq!(changed, (248..256).chain(592..600).map(id).collect::<Vec<_>>());
        assert_eq!(first.changed_since(&(0..8).collect()).count(), 600);
        copy.clone_from(&first);
        assert!(copy.is_same(&first));
    }

    #[test]
    fn items_come_in_the_order_of_their_ids() {
        let items: CowIdVec<ResourceId, usize> = (100..117).collect();
        assert_eq!(items.len(), 17);
        assert_eq!(items.iter().copied().collect::<Vec<_>>(), (100..117).collect::<Vec<_>>());
        assert!(items.pairs().all(|(at, item)| *item == at.index() + 100));
        assert!((0..0).collect::<CowIdVec<ResourceId, usize>>().is_empty());
    }
}
