//! The registry entry that locates the configuration file of SSIS.

use callboard_check::survey::Survey;
use callboard_check::survey::paths::canonical;
use callboard_sim::model::version::SqlVersion;

use crate::{ClusterDescription, Registry, RegistryData};

/// Looks the entry up in the registry of a node, or in the saved values of a checkpoint.
pub(super) fn find_entry(registry: &Registry, version: SqlVersion) -> Option<&RegistryData> {
    Survey::configuration_path_entries(version).iter().find_map(|(key, name)| registry.get(key, name))
}

/// SSIS takes the entry literally, so it must be a string without blanks around it.
pub(super) fn names_file(entry: &RegistryData, path: &str) -> bool {
    [RegistryData::STRING, RegistryData::EXPAND_STRING].contains(&entry.kind)
        && entry.text.trim() == entry.text
        && canonical(&entry.text) == canonical(path)
}

impl ClusterDescription {
    pub(super) fn ssis_entry(&self, node: &str, version: SqlVersion) -> Option<&RegistryData> {
        find_entry(self.registry(node)?, version)
    }

    /// Sets the default value of the key, which the checkpoint covers, and the other form of the entry if it exists.
    pub(super) fn set_ssis_entry(&mut self, node: &str, version: SqlVersion, path: &str) {
        let registry = self.registry_mut(node);
        let data = RegistryData { kind: RegistryData::STRING, text: path.to_owned() };
        for (key, name) in Survey::configuration_path_entries(version) {
            if name.is_empty() || registry.get(&key, &name).is_some() {
                registry.set_value(&key, &name, Some(data.clone()));
            }
        }
    }

    /// Returns the path of the file that the service of a node tries to read.
    pub(super) fn named_configuration(&self, node: &str, version: SqlVersion) -> String {
        let named = self.ssis_entry(node, version).filter(|entry| !entry.text.trim().is_empty());
        named.map_or_else(|| self.file_of_setup(node, version), |entry| entry.text.clone())
    }
}
