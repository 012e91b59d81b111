//! Decides whether the checkpoint of SSIS must be renewed.
//!
//! A checkpoint follows the registry only while its resource is online, and overwrites it at the next start
//! (`wsfc:W-CHK-03`). No cmdlet shows what it has saved.

use callboard_check::survey::paths::unc_host;
use callboard_check::words::names::same_name;
use callboard_sim::decisions::ssis::effective_config;
use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::version::SSIS_RELEASE_NAMES;

use super::entry::{find_entry, names_file};
use crate::description::CheckpointDescription;
use crate::{LiveCluster, Registry, Setting, Value};

#[doc(hidden)]
impl LiveCluster {
    /// Whether a checkpoint of an offline SSIS can hold other values than the registry, and the estate lacks them.
    pub fn has_unread_checkpoint(&self, resource: &str, key: &str) -> bool {
        self.checkpoint_of_offline_ssis(resource, key).is_some_and(|checkpoint| !checkpoint.is_stated)
    }

    /// Whether a change needs the checkpoint to be removed and added again, which is the only way to correct it.
    pub fn must_renew_checkpoint(&self, desired: &LiveCluster, resource: &str, key: &str) -> bool {
        self.starts_with_old_checkpoint(desired, resource, key)
            || self.has_stale_checkpoint(resource, key) && desired.saves_intended_file(resource, key)
    }

    /// Whether the estate states that a checkpoint has another path than the owner node, and not the intended one.
    fn has_stale_checkpoint(&self, resource: &str, key: &str) -> bool {
        let stated = self.checkpoint(resource, key).filter(|checkpoint| checkpoint.is_stated);
        let Some(saved) = stated.and_then(|checkpoint| checkpoint.saved_values.as_ref()) else {
            return false;
        };
        let Some(own) = self.values_on_owner(resource, key) else { return false };

        !saved.subtree(key).has_same_values(&own) && !self.names_intended_file(resource, &saved.subtree(key))
    }

    /// Whether both a checkpoint and the owner node, from which a renewal takes its values, name the intended file.
    fn saves_intended_file(&self, resource: &str, key: &str) -> bool {
        let saved = self.checkpoint(resource, key).and_then(|checkpoint| checkpoint.saved_values.as_ref());
        saved.is_some_and(|saved| self.names_intended_file(resource, &saved.subtree(key)))
            && self.values_on_owner(resource, key).is_some_and(|own| self.names_intended_file(resource, &own))
    }

    fn names_intended_file(&self, resource: &str, values: &Registry) -> bool {
        let estate = self.estate();
        let file = self.resource(resource).ok().and_then(|id| estate.intended_config(id)?.configuration_file);
        let mut entries = SSIS_RELEASE_NAMES.iter().filter_map(|release| find_entry(values, release.version));
        file.is_some_and(|file| entries.any(|entry| names_file(entry, &estate.files[file].path)))
    }

    fn values_on_owner(&self, resource: &str, key: &str) -> Option<Registry> {
        let owner = self.owner(self.description.role_of(resource))?;
        Some(self.description.registry(owner)?.subtree(key))
    }

    /// Whether a change starts SSIS with a checkpoint that is stale or unread.
    ///
    /// A renewal saves the entry of the owner node. Unless that is known to be right by then, the checkpoint stays,
    /// because it may hold the only right value.
    fn starts_with_old_checkpoint(&self, desired: &LiveCluster, resource: &str, key: &str) -> bool {
        let Some(checkpoint) = self.checkpoint_of_offline_ssis(resource, key) else { return false };
        let owner = self.owner(self.description.role_of(resource));
        let Some(wanted) =
            owner.and_then(|node| desired.description.registry(node)).map(|all| all.subtree(key))
        else {
            return false;
        };

        let is_current = checkpoint.is_stated
            && checkpoint.saved_values.iter().any(|saved| saved.has_same_values(&wanted));
        let mut entries =
            SSIS_RELEASE_NAMES.iter().filter_map(|release| find_entry(&wanted, release.version));
        let names_shared_file = entries.any(|entry| {
            super::choice::disk_with(desired, &entry.text).is_some() || unc_host(&entry.text).is_some()
        });
        let loaded = desired
            .resource(resource)
            .ok()
            .and_then(|id| effective_config(desired.estate(), desired.simulation.world(), id));

        !is_current && names_shared_file && loaded.is_some_and(|one| !one.is_wrong())
    }

    fn checkpoint_of_offline_ssis(&self, resource: &str, key: &str) -> Option<&CheckpointDescription> {
        self.estate().intended_config(self.resource(resource).ok()?)?;
        let is_offline = self.read(&Setting::State(resource.to_owned())) != Value::ONLINE;
        let has_entry =
            SSIS_RELEASE_NAMES.iter().any(|release| is_at_or_below(release.configuration_key, key));

        self.checkpoint(resource, key).filter(|_| is_offline && has_entry)
    }

    fn checkpoint(&self, resource: &str, key: &str) -> Option<&CheckpointDescription> {
        let mut all = self.description.checkpoints.iter();
        all.find(|one| same_name(&one.resource, resource) && same_name(&one.key, key))
    }
}
