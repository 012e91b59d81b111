//! The effect of a changed setting on a running cluster.

/// When a new value of a setting takes effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Effect {
    /// It counts from now on, and nothing has to restart.
    AtOnce,
    /// Windows stores it (code 5024), and the resource reads it when it next comes online.
    NextStart,
    /// The change takes the resource offline, and nothing starts it again.
    StopsResource,
    /// The simulation goes on with the new value, but does not know what the change itself interrupts.
    #[default]
    NotSimulated,
}

impl Effect {
    /// Whether the resource has to be offline once before the new value counts.
    pub fn needs_restart(self) -> bool {
        matches!(self, Effect::NextStart | Effect::StopsResource)
    }
}

/// A property that the cluster or SQL Server also writes while it runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are the names of properties")]
pub enum Maintained {
    PersistentState,
    DefaultOwner,
    PreferredOwners,
    PossibleOwners,
}

/// What a change of a setting does, beside giving it another value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Consequence {
    /// When the value takes effect.
    pub effect: Effect,
    /// The property whose running value it replaces, even if the estate has had the new value all along.
    pub replaces: Option<Maintained>,
}
