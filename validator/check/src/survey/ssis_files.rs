//! Finds the configuration file that clustered SSIS is meant to read, although its registry entry does not lead there.

use super::Survey;
use super::files::{FileFacts, FileLocation};
use super::paths::{PathKind, canonical};

impl Survey {
    /// Returns the files whose path was entered in a wrong place of the registry, or else those on the disks of the
    /// role, or else those on shares. A share does not count if an entry points to a disk of the role.
    pub(super) fn unregistered_configuration_files(&self, ssis: usize) -> Vec<&FileFacts> {
        let on_disks =
            Vec::from_iter(self.files.iter().filter(|file| self.is_configuration_on_own_disk(ssis, file)));
        let on_shares = Vec::from_iter(self.files.iter().filter(|file| {
            self.is_on_lasting_share(file)
                && file.canonical_path.ends_with(".ini.xml")
                && !self.is_file_of_other_version(ssis, file)
        }));

        let both = on_disks.iter().chain(&on_shares).copied();
        let entered = Vec::from_iter(both.filter(|file| self.has_misplaced_entry(ssis, file)));
        if !entered.is_empty() {
            entered
        } else if !on_disks.is_empty() {
            on_disks
        } else if !on_shares.is_empty() && !self.has_entry_for_own_disk(ssis) {
            on_shares
        } else {
            Vec::from_iter(self.file_of_any_name(ssis))
        }
    }

    /// Returns the only file on the disks of the role, if it is an XML file that SSIS accepts.
    fn file_of_any_name(&self, ssis: usize) -> Option<&FileFacts> {
        let file = self.file_at(self.only_configuration_file(ssis)?, 0)?;
        let is_valid = file.content.as_ref().is_some_and(|content| content.configuration.is_some());
        (is_valid && file.canonical_path.ends_with(".xml")).then_some(file)
    }

    /// Returns the path that every registry entry of a resource should have, if only one file fits.
    pub(crate) fn right_configuration_path(&self, ssis: usize) -> Option<&str> {
        match self.shared_configuration_files(ssis)[..] {
            [file] if self.is_on_lasting_share(file) => Some(&file.path.value),
            _ => self.only_configuration_file(ssis),
        }
    }

    /// Whether a file is on a Cluster Shared Volume, or on a file share that outlasts the loss of a node.
    pub(crate) fn is_on_lasting_share(&self, file: &FileFacts) -> bool {
        file.at == FileLocation::Share
            && (self.path_kind(&file.path.value) != PathKind::Unc
                || self.node_of_share(&file.path.value).is_none())
    }

    fn has_entry_for_own_disk(&self, ssis: usize) -> bool {
        self.configured_paths(ssis).iter().any(
            |(_, path)| matches!(self.path_kind(path), PathKind::Disk(disk) if self.shares_group(disk, ssis)),
        )
    }

    fn has_misplaced_entry(&self, ssis: usize, file: &FileFacts) -> bool {
        let Some(version) = self.intended_version(ssis) else { return false };
        let key = version.ssis_names().configuration_key;
        let mut values =
            self.resources[ssis].owners.iter().flat_map(|node| self.misplaced_path_values(*node, key));

        values.any(|(value, _)| canonical(&value.data) == file.canonical_path)
            && !self.is_file_of_other_version(ssis, file)
    }

    /// Whether another installed version of SSIS reads a file on some node.
    fn is_file_of_other_version(&self, ssis: usize, file: &FileFacts) -> bool {
        let own = self.intended_version(ssis).map(|version| version.ssis_names().number);
        (0..self.nodes.len()).any(|node| {
            self.ssis_versions_on(node)
                .filter(|version| Some(version.ssis_names().number) != own)
                .any(|version| canonical(&self.named_path(node, version)) == file.canonical_path)
        })
    }
}
