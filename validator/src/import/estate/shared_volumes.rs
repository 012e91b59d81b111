//! Cluster Shared Volumes. Windows keeps each in a hidden role, so the estate gives each a role named after the disk.

use super::Draft;
use super::artefacts::{Contents, Location};
use super::section::Section;
use crate::import::inventory::{Setting, Thing};
use crate::import::record::Kind;
use crate::words::names::folded;

/// Marks a disk as a Cluster Shared Volume whose folder is in no file.
const UNKNOWN_FOLDER: &str = r"C:\ClusterStorage";
/// The number of volumes that the remark names.
const MAX_NAMED: usize = 3;

/// Whether a resource is a Cluster Shared Volume whose role is in no file.
fn lacks_role(resource: &Thing) -> bool {
    resource.is_shared_volume() && !resource.has("group")
}

/// Gives a Cluster Shared Volume the path by which an estate tells it from other disks.
pub(super) fn mark(disk: &Thing, section: &mut Section) {
    let has_folder =
        section.keys.get("volumes").is_some_and(|volumes| volumes.value != Setting::List(Vec::new()));
    if disk.is_shared_volume() && !has_folder {
        section.put("volumes", Setting::List(vec![UNKNOWN_FOLDER.to_owned()]));
    }
}

impl Draft<'_> {
    pub(super) fn add_shared_volumes(&mut self, contents: &mut Contents) {
        let mut volumes = self.inventory.all(Kind::Resource);
        volumes.retain(|resource| resource.is_shared_volume());
        for volume in volumes.iter().filter(|volume| lacks_role(volume)) {
            let name = match self.inventory.get(Kind::Group, &[volume.name()]) {
                Some(_) => format!("{} (shared volume)", volume.name()),
                None => volume.name().to_owned(),
            };
            let mut role = Section::new("[[group]]", &volume.at);
            role.put_text("name", Some(&name));
            role.put_text("owner-node", volume.text("OwnerNode"));
            role.needs(&["owner-node"]);
            let mut disk = self.resource(volume, false);
            disk.put("group", Setting::Text(name));
            // A Cluster Shared Volume can't depend on another resource.
            disk.unknown.remove("depends-on");
            let files = contents.take(&Location::Disk(folded(volume.name())), &mut disk);
            self.sections.extend([role, disk].into_iter().chain(files));
        }
        if !volumes.is_empty() {
            let mut names: Vec<String> =
                volumes.iter().take(MAX_NAMED).map(|one| format!("`{}`", one.name())).collect();
            names.extend((volumes.len() > MAX_NAMED).then(|| format!("{} more", volumes.len() - MAX_NAMED)));
            let remark = format!(
                "each Cluster Shared Volume is a disk in a role of its own ({}); what its failure or move does to the roles that use it is not simulated",
                names.join(", ")
            );
            self.notes.remarks.insert(0, remark);
        }
    }
}
