//! Registry values and checkpoints of an estate.

use crate::finding::suggestion::{Edit, EstateTable};
use crate::source::Located;

pub(crate) use crate::artefact::registry_values::relative_to_hklm;
pub(crate) use crate::artefact::registry_values::values;
pub use crate::artefact::registry_values::{RegistryValue, RegistryValues};

/// A registry checkpoint, with its resource resolved.
#[derive(Debug, Clone)]
pub struct CheckpointFacts {
    /// The index among the estate's `[[checkpoint]]` tables. `None` if a script added the checkpoint.
    pub position: Option<usize>,
    /// The index of the resource that has the registry checkpoint, if the estate names a valid one.
    pub resource: Option<usize>,
    /// The registry key as written in the file.
    pub key: Located<String>,
    /// The registry values that the checkpoint has saved, if the estate provides them.
    pub copy: Option<RegistryValues>,
}

impl CheckpointFacts {
    /// Creates a suggested edit to the estate file that changes this checkpoint's registry key. `None` if the
    /// checkpoint comes from a script step instead of the estate file.
    pub(crate) fn edit_to_change_key(&self, key: &str) -> Option<Edit> {
        Some(Edit::set(EstateTable::Listed("checkpoint", self.position?), "key", key))
    }
}
