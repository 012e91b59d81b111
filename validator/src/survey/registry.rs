//! Registry values and checkpoints of an estate.

use crate::finding::suggestion::{Edit, EstateTable};
use crate::source::Located;

#[allow(deprecated, reason = "the former name stays")]
pub use crate::artefact::registry_values::Values;
pub use crate::artefact::registry_values::{RegistryValue, RegistryValues, relative_to_hklm, values};

/// A checkpoint.
#[derive(Debug, Clone)]
pub struct CheckpointFacts {
    /// Its position among the estate's checkpoints; `None` for one that a script adds.
    pub position: Option<usize>,
    /// The resource, when it is known.
    pub resource: Option<usize>,
    /// The key as written.
    pub key: Located<String>,
    /// The saved values, when the estate has them.
    pub copy: Option<RegistryValues>,
}

impl CheckpointFacts {
    /// The checkpoint with another key, where the estate states it.
    pub fn with_key(&self, key: &str) -> Option<Edit> {
        Some(Edit::set(EstateTable::Listed("checkpoint", self.position?), "key", key))
    }
}
