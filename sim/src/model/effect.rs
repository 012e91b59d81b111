//! The effect of a changed setting on a running cluster.

/// The moment at which the new value of a cluster setting takes effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum SettingEffect {
    /// The new value of the setting applies immediately, and nothing has to restart.
    AppliesImmediately,
    /// Windows stores the new value (code 5024), and the resource reads it when it next comes online.
    AppliesAtNextStart,
    /// Changing the setting takes the resource offline, and nothing starts it again.
    StopsResource,
    /// The simulation continues with the new value, but does not model any interruption that the change
    /// causes.
    #[default]
    InterruptionNotSimulated,
}

impl SettingEffect {
    /// Returns whether the resource must go offline once before the new value applies.
    pub fn needs_restart(self) -> bool {
        matches!(self, SettingEffect::AppliesAtNextStart | SettingEffect::StopsResource)
    }
}

/// A cluster property that the cluster or SQL Server also overwrites at runtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are the names of properties")]
pub enum RuntimeProperty {
    PersistentState,
    DefaultOwner,
    PreferredOwners,
    PossibleOwners,
}

/// The side effects of changing a setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct SettingSideEffects {
    /// The moment at which the new value of the setting takes effect.
    pub when_applied: SettingEffect,
    /// The property, if any, that the cluster also overwrites at runtime (such as DefaultOwner) and that
    /// changing the setting resets, even if the estate already had the new value.
    pub overwritten_property: Option<RuntimeProperty>,
    /// Whether a person must also create folders or move files, which is not simulated.
    #[doc(hidden)]
    pub moves_files: bool,
}
