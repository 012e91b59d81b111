//! Typed ids, and vectors and sets indexed by them.

use std::fmt;
use std::marker::PhantomData;
use std::ops::{Index, IndexMut};

/// A typed index into an [`IdVec`].
pub trait Id: Copy + Eq + Ord {
    /// Returns the id's position in an [`IdVec`].
    fn index(self) -> usize;
    /// Returns the id for a position in an [`IdVec`].
    fn from_index(index: usize) -> Self;
}

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident)*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(u16);

        impl Id for $name {
            #[inline]
            fn index(self) -> usize {
                usize::from(self.0)
            }
            fn from_index(index: usize) -> Self {
                $name(u16::try_from(index).expect("lowering refuses estates with more than 65 535 things of a kind"))
            }
        }
    )*};
}

ids! {
    /// The id of a cluster node. The ids are in the order of Windows' NodeIDs (`wsfc:W-NODE-16`).
    NodeId
    /// The id of a site.
    SiteId
    /// The id of a cluster network.
    NetworkId
    /// The id of a group (clustered role).
    GroupId
    /// The id of a group set.
    GroupSetId
    /// The id of a cluster resource.
    ResourceId
    /// The id of a Windows service on one node, clustered or not.
    ServiceId
    /// The id of a client of the SSIS service.
    ClientId
    /// The id of a registry value's location (key and value name), which is the same on every node.
    EntryId
    /// The id of the interned data of a registry value.
    DataId
    /// The id of a registry checkpoint that exists at some time in a scenario.
    CheckpointId
    /// The id of a file on one volume.
    FileId
    /// The id of the interned content of an SSIS configuration file.
    ContentId
    /// The id of a folder or msdb database that holds SSIS packages.
    StoreId
    /// The id of an SSIS package.
    PackageId
    /// The id of a version of a scenario's estate: the initial version, or one that a script's property
    /// change produces.
    EstateId
    /// The id of a replica of an availability group.
    ReplicaId
}

/// A vector indexed by an id.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct IdVec<I, T> {
    items: Vec<T>,
    id_type: PhantomData<fn(I) -> I>,
}

impl<I: Id, T> IdVec<I, T> {
    /// Creates an empty vector.
    pub fn new() -> Self {
        Self::from_vec(Vec::new())
    }

    /// Wraps a vector; position `i` becomes id `i`.
    pub fn from_vec(items: Vec<T>) -> Self {
        IdVec { items, id_type: PhantomData }
    }

    /// Appends an item and returns its id.
    pub fn push(&mut self, item: T) -> I {
        self.items.push(item);
        I::from_index(self.items.len() - 1)
    }

    /// Returns the number of items.
    pub fn len(&self) -> usize {
        self.items.len()
    }

    /// Returns whether the vector has no items.
    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Iterates over the ids of all items, in ascending order.
    pub fn ids(&self) -> impl DoubleEndedIterator<Item = I> + use<I, T> {
        (0..self.items.len()).map(I::from_index)
    }

    /// Iterates over the items in id order.
    pub fn iter(&self) -> std::slice::Iter<'_, T> {
        self.items.iter()
    }

    /// Iterates over mutable references to the items, in id order.
    pub fn iter_mut(&mut self) -> std::slice::IterMut<'_, T> {
        self.items.iter_mut()
    }

    /// Iterates over the items with their ids, in id order.
    pub fn pairs(&self) -> impl Iterator<Item = (I, &T)> {
        self.items.iter().enumerate().map(|(index, item)| (I::from_index(index), item))
    }

    /// Returns the items as a slice, in id order.
    pub fn as_slice(&self) -> &[T] {
        &self.items
    }

    /// Returns the id of the first item that satisfies `wanted`.
    pub fn find(&self, wanted: impl Fn(&T) -> bool) -> Option<I> {
        self.items.iter().position(wanted).map(I::from_index)
    }
}

impl<I: Id, T> Default for IdVec<I, T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<I: Id, T> Index<I> for IdVec<I, T> {
    type Output = T;
    #[inline]
    fn index(&self, id: I) -> &T {
        &self.items[id.index()]
    }
}

impl<I: Id, T> IndexMut<I> for IdVec<I, T> {
    #[inline]
    fn index_mut(&mut self, id: I) -> &mut T {
        &mut self.items[id.index()]
    }
}

impl<I: Id, T> FromIterator<T> for IdVec<I, T> {
    fn from_iter<It: IntoIterator<Item = T>>(items: It) -> Self {
        Self::from_vec(items.into_iter().collect())
    }
}

impl<I, T: fmt::Debug> fmt::Debug for IdVec<I, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.items.fmt(f)
    }
}

/// A set of nodes. A cluster has at most 64 (`NodeSet::CAPACITY`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct NodeSet(u64);

impl NodeSet {
    /// The maximum number of nodes in a Windows cluster.
    pub const CAPACITY: usize = 64;
    /// The set without any node.
    pub const EMPTY: NodeSet = NodeSet(0);

    /// Returns the set that contains only `node`.
    pub fn of(node: NodeId) -> NodeSet {
        NodeSet(1 << node.index())
    }

    /// Returns whether the node is in the set.
    pub fn contains(self, node: NodeId) -> bool {
        self.0 >> node.index() & 1 == 1
    }

    /// Adds a node to the set.
    pub fn insert(&mut self, node: NodeId) {
        self.0 |= 1 << node.index();
    }

    /// Removes a node from the set.
    pub fn remove(&mut self, node: NodeId) {
        self.0 &= !(1 << node.index());
    }

    /// Returns the number of nodes in the set.
    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// Returns whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the nodes in both sets.
    pub fn intersection(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & other.0)
    }

    /// Returns the nodes in either set.
    pub fn union(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 | other.0)
    }

    /// Returns the nodes of this set that are not in the other.
    pub fn difference(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & !other.0)
    }

    /// Iterates over the nodes in ascending order.
    pub fn iter(self) -> NodeSetIter {
        NodeSetIter(self)
    }
}

/// An iterator over the nodes of a [`NodeSet`].
#[derive(Debug, Clone, Copy)]
pub struct NodeSetIter(NodeSet);

impl Iterator for NodeSetIter {
    type Item = NodeId;

    fn next(&mut self) -> Option<NodeId> {
        if self.0.is_empty() {
            return None;
        }
        let first = NodeId::from_index(self.0.0.trailing_zeros() as usize);
        self.0.remove(first);
        Some(first)
    }
}

impl DoubleEndedIterator for NodeSetIter {
    fn next_back(&mut self) -> Option<NodeId> {
        let last = NodeId::from_index(self.0.0.checked_ilog2()? as usize);
        self.0.remove(last);
        Some(last)
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<It: IntoIterator<Item = NodeId>>(nodes: It) -> Self {
        let mut set = NodeSet::EMPTY;
        for node in nodes {
            set.insert(node);
        }
        set
    }
}
