//! Tells what a cluster lacks from what nobody has looked for.

use callboard_check::survey::keys::CONFIGURATION_VALUE;
use callboard_check::survey::paths::{canonical, file_name};
use callboard_check::words::names::same_name;
use callboard_sim::model::registry::is_at_or_below;
use callboard_sim::model::resource::ResourceKind;

use super::ssis::stores::is_made_by_setup;
use super::{ClusterDescription, Key, Kind, LiveCluster, Setting, Volume};

/// Whether a key says what one export has looked for, which is true of no other estate.
pub(super) fn is_search_record(key: Key) -> bool {
    matches!(key, Key::NodeLookedFor | Key::DiskLookedFor | Key::LookedForValues)
}

#[doc(hidden)]
impl ClusterDescription {
    pub fn is_collected(&self) -> bool {
        self.all(Kind::Node).any(|node| !node[Key::ReadAt].is_null())
    }

    /// Whether the estate has only the roles and resources that SQL Server knows of.
    pub fn has_only_availability_groups(&self) -> bool {
        let key = Key::OnlyAvailabilityGroups;
        key.to_windows_number(self.value("", key)) == Some(1)
    }

    /// Whether the estate lacks a file, folder or registry value that the collector did not look for.
    pub fn is_unseen(&self, setting: &Setting) -> bool {
        match setting {
            Setting::Folder(volume, path) | Setting::File(volume, path) => {
                self.file_or_folder_value(setting).is_none()
                    && self.was_looked_for(volume, path) == Some(false)
            }
            Setting::Rights { volume, path, .. } => {
                self.is_unseen(&Setting::Folder(volume.clone(), path.clone()))
            }
            Setting::RegistryValue { node, key, name } => {
                self.registry(node).is_some_and(|registry| registry.get(key, name).is_none())
                    && !self.was_value_looked_for(node, if name.is_empty() { file_name(key) } else { name })
            }
            _ => false,
        }
    }

    /// Returns `None` if the files of the volume were typed.
    pub(super) fn was_looked_for(&self, volume: &Volume, path: &str) -> Option<bool> {
        let name = volume.name();
        let key = if volume.kind() == Kind::Node { Key::NodeLookedFor } else { Key::DiskLookedFor };
        if !self.has_explicit_value(name, key) {
            let is_typed =
                self.lists_files(volume) && !self.is_marked_unknown(name, volume.estate_key_for_files());
            let is_collected = self.has(volume.kind(), name) && self.is_collected();
            return (is_collected && !is_typed).then_some(false);
        }
        let path = canonical(path);
        let covers = |sought: String| {
            sought == path || is_at_or_below(&path, &sought) && !self.has_folder(volume, &sought)
        };
        Some(self.text_values(name, key).iter().map(|sought| canonical(sought)).any(covers))
    }

    fn was_value_looked_for(&self, node: &str, name: &str) -> bool {
        if self.has_explicit_value(node, Key::LookedForValues) {
            return self.text_values(node, Key::LookedForValues).iter().any(|sought| same_name(sought, name));
        }
        !self.has_explicit_value(node, Key::ReadAt) || same_name(name, CONFIGURATION_VALUE)
    }
}

#[doc(hidden)]
impl LiveCluster {
    /// Whether a plan may start from the value of a setting. It may create a file or folder that nobody has seen,
    /// because its script stops before the first change if that exists. Files that SSIS has are sure to exist.
    pub fn is_known_or_checked(&self, setting: &Setting) -> bool {
        let (Setting::Folder(volume, path)
        | Setting::File(volume, path)
        | Setting::Rights { volume, path, .. }) = setting
        else {
            return self.is_known(setting);
        };
        let description = &self.description;
        if !description.is_unseen(setting) {
            return self.is_known(setting);
        }
        let is_named = self.estate().data.iter().any(|named| canonical(named) == canonical(path));
        !is_named
            && match volume {
                Volume::Local(node) => !is_made_by_setup(path) || self.lacks_ssis(node),
                Volume::Disk(disk) => !description.is_marked_unknown(disk, Key::Volumes),
            }
    }

    /// Returns the name of a clustered instance; `None` if it was not read.
    pub fn instance_name(&self, resource: &str) -> Option<&str> {
        let kind = &self.estate().resources[self.resource(resource).ok()?].kind;
        let ResourceKind::SqlServer { instance_name, .. } = kind else { return None };
        let is_read = !self.description.is_marked_unknown(resource, Key::InstanceName);
        is_read.then_some(instance_name)
    }

    /// Whether the services of a node are known, and SSIS is not among them.
    pub(super) fn lacks_ssis(&self, node: &str) -> bool {
        let estate = self.estate();
        !self.description.is_marked_unknown(node, Key::Services)
            && self
                .node(node)
                .is_ok_and(|node| !estate.services_on(node).any(|service| estate.is_ssis(service)))
    }
}
