//! Writes Cluster Shared Volumes. Windows keeps each in a hidden role, so the estate gives each a role named
//! after the disk.

use callboard_check::words::names::folded;

use super::EstateBuilder;
use super::artefacts::{FileTablesByLocation, StorageLocation};
use super::section::EstateSection;
use crate::inventory::{FactValue, InventoryObject};
use crate::record::ObjectKind;

/// The mount point written for a Cluster Shared Volume whose real folder is in no export.
const DEFAULT_MOUNT_FOLDER: &str = r"C:\ClusterStorage";
/// The largest number of Cluster Shared Volumes that the import lists by name in its message to the user.
const MAX_VOLUMES_IN_MESSAGE: usize = 3;

/// Whether a resource is a Cluster Shared Volume for which no export names a role.
fn is_shared_volume_without_role(resource: &InventoryObject) -> bool {
    resource.is_shared_volume() && !resource.has_fact("group")
}

/// Gives a Cluster Shared Volume without a known folder the path `C:\ClusterStorage`, which distinguishes it
/// from other disks in an estate.
pub(super) fn set_default_mount_folder(disk: &InventoryObject, section: &mut EstateSection) {
    let has_folder =
        section.keys.get("volumes").is_some_and(|volumes| volumes.value != FactValue::List(Vec::new()));
    if disk.is_shared_volume() && !has_folder {
        section.set_value("volumes", FactValue::List(vec![DEFAULT_MOUNT_FOLDER.to_owned()]));
    }
}

impl EstateBuilder<'_> {
    pub(super) fn add_shared_volumes(&mut self, contents: &mut FileTablesByLocation) {
        let mut volumes = self.inventory.objects_of_kind(ObjectKind::Resource);
        volumes.retain(|resource| resource.is_shared_volume());
        for volume in volumes.iter().filter(|volume| is_shared_volume_without_role(volume)) {
            let name = match self.inventory.get(ObjectKind::Group, &[volume.name()]) {
                Some(_) => format!("{} (shared volume)", volume.name()),
                None => volume.name().to_owned(),
            };
            let mut role = EstateSection::new("[[group]]", &volume.at);
            role.set_text("name", Some(&name));
            role.set_text("owner-node", volume.text_fact("OwnerNode"));
            role.mark_unknown_if_missing(&["owner-node"]);
            let mut disk = self.build_resource_section(volume, false);
            disk.set_value("group", FactValue::Text(name));
            // A Cluster Shared Volume can't depend on another resource.
            disk.unknown_keys.remove("depends-on");
            let files =
                contents.take_tables_for_location(&StorageLocation::Disk(folded(volume.name())), &mut disk);
            self.toml_sections.extend([role, disk].into_iter().chain(files));
        }
        if !volumes.is_empty() {
            let mut names: Vec<String> = volumes
                .iter()
                .take(MAX_VOLUMES_IN_MESSAGE)
                .map(|disk_object| format!("`{}`", disk_object.name()))
                .collect();
            names.extend(
                (volumes.len() > MAX_VOLUMES_IN_MESSAGE)
                    .then(|| format!("{} more", volumes.len() - MAX_VOLUMES_IN_MESSAGE)),
            );
            let remark = format!(
                "each Cluster Shared Volume is a disk in a role of its own ({}); what its failure or move does to the roles that use it is not simulated",
                names.join(", ")
            );
            self.notes.remarks.insert(0, remark);
        }
    }
}
