//! Completes a fresh export with what an earlier estate knows and the export does not show.

use std::sync::Arc;

use callboard_check::document::keys::{ChangedBy, Key};
use callboard_check::survey::server_names::split_server_name;
use callboard_check::words::names::{DEFAULT_INSTANCE, same_name};
use callboard_sim::model::service::engine_service_name;

use super::description::{ClusterDescription, Kind};
use super::object::{list_items, text_or_empty};
use super::unread::is_search_record;

impl ClusterDescription {
    /// Returns a copy that takes from `earlier` the settings that were not collected: the keys under `unknown`,
    /// the replicas if it lists none, and the registries that it lacks.
    #[doc(hidden)]
    pub fn with_unread_settings_from(&self, earlier: &ClusterDescription) -> ClusterDescription {
        let mut completed = self.with_keys_from(earlier, |name, key| {
            self.is_marked_unknown(name, key) || key == Key::Replicas && !self.has_explicit_value(name, key)
        });
        // The account that an instance reports today replaces the one that its service had.
        for replica in list_items(self.value("", Key::Replicas))
            .iter()
            .filter(|replica| !replica[Key::ReplicaAccount].is_null())
        {
            let (host, instance) = split_server_name(text_or_empty(&replica[Key::ReplicaServerName]));
            if self.is_marked_unknown(&host, Key::Services) {
                let engine = engine_service_name(instance.as_deref().unwrap_or(DEFAULT_INSTANCE));
                let services = completed.table_mut(Kind::Node, &host)[Key::Services]
                    .as_array_mut()
                    .into_iter()
                    .flatten();
                for service in services
                    .filter(|service| same_name(text_or_empty(&service[Key::InstalledService]), &engine))
                {
                    service[Key::ServiceAccount] = replica[Key::ReplicaAccount].clone();
                }
            }
        }
        for (node, registry) in earlier.registries.iter().filter(|(node, _)| self.has(Kind::Node, node)) {
            completed.registries.entry(node.clone()).or_insert_with(|| Arc::clone(registry));
        }
        completed
    }

    /// Returns a copy that takes from `earlier` the keys that are no settings of Windows, such as times,
    /// clients and promises, unless it has its own.
    #[doc(hidden)]
    pub fn with_annotations_from(&self, earlier: &ClusterDescription) -> ClusterDescription {
        self.with_keys_from(earlier, |name, key| {
            let is_about_source = matches!(key, Key::FromAnswers | Key::OnlyAvailabilityGroups | Key::ReadAt);
            key.row().changed_by == ChangedBy::Nobody
                && !is_about_source
                && !is_search_record(key)
                && !self.has_explicit_value(name, key)
        })
    }

    /// Returns a copy with the objects of `earlier` that it lacks and `is_unread` selects.
    #[doc(hidden)]
    pub fn with_objects_from(
        &self,
        earlier: &ClusterDescription,
        is_unread: impl Fn(Kind, &str) -> bool,
    ) -> ClusterDescription {
        let mut completed = self.clone();
        for (id, object) in earlier.objects.iter().filter(|((kind, name), _)| is_unread(*kind, name)) {
            completed.objects.entry(id.clone()).or_insert_with(|| Arc::clone(object));
        }
        let checkpoints = earlier.checkpoints.iter().filter(|one| is_unread(Kind::Resource, &one.resource));
        completed.checkpoints.extend(checkpoints.cloned());
        completed.file_contents.extend(earlier.file_contents.clone());
        completed
    }

    /// Returns a copy with the changes from `old` to `new` in the keys that are no settings of Windows.
    #[doc(hidden)]
    pub fn with_changed_annotations(
        &self,
        old: &ClusterDescription,
        new: &ClusterDescription,
    ) -> ClusterDescription {
        self.with_keys_from(new, |name, key| {
            key.row().changed_by == ChangedBy::Nobody && old.value(name, key) != new.value(name, key)
        })
    }

    fn with_keys_from(
        &self,
        earlier: &ClusterDescription,
        is_missing: impl Fn(&str, Key) -> bool,
    ) -> ClusterDescription {
        let mut completed = self.clone();
        for (kind, name) in self.objects.keys().filter(|id| earlier.objects.contains_key(id)) {
            let is_listed = |key: Key| Kind::NAMED.iter().any(|named| named.table_key() == Some(key));
            for key in kind.keys().filter(|key| !is_listed(*key) && is_missing(name, *key)) {
                if !earlier.is_marked_unknown(name, key) {
                    completed.set_and_mark_known(name, key, earlier.value(name, key).clone());
                }
            }
        }
        completed.file_contents.extend(earlier.file_contents.clone());
        completed
    }
}
