//! Changes the drive letter of a clustered disk, and updates the paths of its files.

use callboard_check::document::keys::Key;
use callboard_check::survey::paths;
use callboard_check::words::names::strip_prefix_ignore_case;
use serde_json::json;

use super::cluster::{LiveCluster, Refusal};
use super::description::Kind;
use super::setting::Volume;

impl LiveCluster {
    /// Changes a drive letter, such as `L:`, on the node on which its disk is online.
    pub fn change_drive_letter(&mut self, node: &str, old: &str, new: &str) -> Result<(), Refusal> {
        let Volume::Disk(disk) = self.volume_of(node, old)? else {
            return Err(Refusal(format!("no clustered disk has the drive letter {old}")));
        };
        if paths::normalize_volume_path(new) == "c:"
            || matches!(self.volume_of(node, new), Ok(Volume::Disk(_)))
        {
            return Err(Refusal(format!("the drive letter {new} is in use on {node}")));
        }
        let relettered = |path: &str| {
            strip_prefix_ignore_case(path, old).map_or_else(|| path.to_owned(), |rest| format!("{new}{rest}"))
        };
        let roots: Vec<String> =
            self.description.mount_points(&disk).iter().map(|root| relettered(root)).collect();
        let mut next = self.snapshot();
        next.set_value(&disk, Key::Volumes, json!(roots));
        for list in [Key::DiskFiles, Key::DiskFolders] {
            let entries =
                next.table_mut(Kind::Resource, &disk).get_mut(list.name()).and_then(|all| all.as_array_mut());
            for entry in entries.into_iter().flatten() {
                entry[Key::FilePath] = json!(relettered(entry[Key::FilePath].as_str().unwrap_or_default()));
            }
        }

        let files = &mut next.metadata_mut(Kind::Resource, &disk).unsimulated_state.data_files;
        for (path, file) in std::mem::take(files) {
            let file = file.map(|[path, bytes]| [relettered(&path), bytes]);
            files.insert(paths::canonical(&relettered(&path)), file);
        }
        self.commit_description(next)
    }
}
