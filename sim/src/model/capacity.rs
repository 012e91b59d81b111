//! The capacity of nodes and the load of resources, in units of the user's choice.

/// Amounts of CPU and memory; `None` where the estate gives none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Units {
    /// The amount of processing power, in a unit of the user's choice.
    pub cpu: Option<u32>,
    /// The amount of memory, in a unit of the user's choice.
    pub memory: Option<u32>,
}

/// A function that reads the CPU or the memory amount from [`Units`].
pub type CpuOrMemoryGetter = fn(&Units) -> Option<u32>;

impl Units {
    /// The estate file keys `cpu` and `memory`, each with the function that reads its amount.
    pub const NAMED: [(&'static str, CpuOrMemoryGetter); 2] =
        [("cpu", |units| units.cpu), ("memory", |units| units.memory)];
}
