//! The effect of a changed setting on a running cluster.

/// When a new value of a setting takes effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Effect {
    /// The value applies immediately, and nothing has to restart.
    AtOnce,
    /// Windows stores it (code 5024), and the resource reads it when it next comes online.
    NextStart,
    /// The change takes the resource offline, and nothing starts it again.
    StopsResource,
    /// The simulation continues with the new value, but does not model any interruption that the change
    /// causes.
    #[default]
    NotSimulated,
}

impl Effect {
    /// Whether the resource must go offline once before the new value applies.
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

/// The side effects of changing a setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Consequence {
    /// When the value takes effect.
    pub effect: Effect,
    /// The property whose runtime value is overwritten, even if the estate already had the new value.
    pub replaces: Option<Maintained>,
}
