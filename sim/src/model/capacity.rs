//! The capacity of nodes and the load of resources, in units of the user's choice.

/// Amounts of CPU and memory; `None` where the estate gives none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Units {
    /// Processing power.
    pub cpu: Option<u32>,
    /// Memory.
    pub memory: Option<u32>,
}

/// An accessor for one field of [`Units`].
pub type UnitOf = fn(&Units) -> Option<u32>;

impl Units {
    /// The estate file key and the accessor of each field.
    pub const NAMED: [(&'static str, UnitOf); 2] =
        [("cpu", |units| units.cpu), ("memory", |units| units.memory)];
}
