//! Changes of replica modes that the simulation has, and the description and the model do not have yet. The engine
//! reads modes from its state, so a series of them needs only one new model.

use std::sync::Arc;

use super::cluster::{LiveCluster, Refusal};
use super::description::ClusterDescription;

/// A new keyword for a key of a replica. `None` omits the key.
#[derive(Debug)]
pub(super) struct ReplicaEdit {
    pub(super) group: String,
    pub(super) replica: String,
    pub(super) key: &'static str,
    pub(super) value: Option<&'static str>,
}

#[derive(Debug, Clone, Default)]
pub(super) struct DeferredModes {
    is_enabled: bool,
    edits: Arc<Vec<Arc<ReplicaEdit>>>,
}

impl DeferredModes {
    pub(super) fn apply_to(&self, description: &mut ClusterDescription) {
        for edit in self.edits.iter() {
            description.set_replica_value(&edit.group, &edit.replica, edit.key, edit.value.into());
        }
    }

    pub(super) fn clear(&mut self) {
        self.edits = Arc::default();
    }
}

impl LiveCluster {
    /// From now on, changed modes reach [`Self::estate`] and [`Self::description`] only with the next other
    /// change, or with [`Self::apply_deferred_modes`]. A snapshot always has them.
    #[doc(hidden)]
    pub fn defer_modes(&mut self) {
        self.deferred_modes.is_enabled = true;
    }

    /// Whether [`Self::defer_modes`] was called.
    #[doc(hidden)]
    pub fn defers_modes(&self) -> bool {
        self.deferred_modes.is_enabled
    }

    /// Builds the model for the modes that were changed since the last one.
    #[doc(hidden)]
    pub fn apply_deferred_modes(&mut self) -> Result<(), Refusal> {
        if self.deferred_modes.edits.is_empty() { Ok(()) } else { self.commit_description(self.snapshot()) }
    }

    pub(super) fn edit_modes(&mut self, edits: Vec<ReplicaEdit>) -> Result<(), Refusal> {
        let before = self.deferred_modes.clone();
        Arc::make_mut(&mut self.deferred_modes.edits).extend(edits.into_iter().map(Arc::new));
        if self.defers_modes() {
            Ok(())
        } else {
            self.apply_deferred_modes().inspect_err(|_| self.deferred_modes = before)
        }
    }
}
