//! Files, folders and their rights, on nodes and on clustered disks.

use callboard_sim::model::registry::is_at_or_below;
use serde_json::{Value as Json, json};

use super::cluster::{LiveCluster, Refusal};
use super::description::{Description, Kind, entry, items, items_mut, text, texts};
use super::setting::{Setting, TextFile, Value, Volume};
use crate::survey::paths::{self, canonical};
use crate::words::accounts::same_account;
use crate::words::keywords::{READ_AND_EXECUTE, RIGHTS, plain};

/// The letters of `icacls`, and the words of an estate for them.
const LETTERS: [(&str, &[&str]); 6] = [
    ("F", &["Full Control"]),
    ("M", &["Modify"]),
    ("RX", &["List Folders", "Read"]),
    ("R", &["Read"]),
    ("RD", &["List Folders"]),
    ("W", &["Write"]),
];

/// Rights in words or letters, as the fewest letters of `icacls`: `RX,W`.
pub fn rights_in_letters(rights: &[String]) -> String {
    let words: Vec<&str> = rights
        .iter()
        .filter_map(|right| {
            if right.eq_ignore_ascii_case("RD") { Some("List Folders") } else { plain(right, RIGHTS) }
        })
        .collect();
    let highest = LETTERS.iter().find(|(letters, needs)| {
        needs.iter().all(|word| words.contains(word)) || *letters == "RX" && words.contains(&READ_AND_EXECUTE)
    });
    match highest.map_or("", |(letters, _)| letters) {
        reads if reads.starts_with('R') && words.contains(&"Write") => format!("{reads},W"),
        letters => letters.to_owned(),
    }
}

/// The folder that holds a file or folder, unless that is a drive.
pub fn parent_of(path: &str) -> Option<&str> {
    path.trim_end_matches('\\')
        .rsplit_once('\\')
        .map(|(parent, _)| parent)
        .filter(|parent| parent.contains('\\'))
}

fn is_at(table: &Json, path: &str) -> bool {
    canonical(text(&table["path"])) == canonical(path)
}

fn is_within(table: &Json, folder: &str) -> bool {
    is_at_or_below(&canonical(text(&table["path"])), &canonical(folder))
}

/// The table of a path in a list, made if it is missing.
fn entry_at<'a>(list: &'a mut Json, path: &str) -> &'a mut Json {
    let spelled = items(list)
        .iter()
        .find(|table| is_at(table, path))
        .map_or(path, |table| text(&table["path"]))
        .to_owned();
    entry(list, "path", &spelled)
}

impl Description {
    fn listed(&self, volume: &Volume, list: &str) -> &[Json] {
        items(&self.get(volume.kind(), volume.name())[list])
    }

    fn folder(&self, volume: &Volume, path: &str) -> &Json {
        self.listed(volume, "folder").iter().find(|folder| is_at(folder, path)).unwrap_or(&Json::Null)
    }

    fn has_folder(&self, volume: &Volume, path: &str) -> bool {
        self.listed(volume, "folder")
            .iter()
            .chain(self.listed(volume, "file"))
            .any(|table| is_within(table, path))
    }

    /// The packages in a folder.
    pub fn packages(&self, volume: &Volume, path: &str) -> Vec<String> {
        texts(&self.folder(volume, path)["packages"])
    }

    /// Whether the estate says which files a volume has.
    pub fn lists_files(&self, volume: &Volume) -> bool {
        let holder = self.get(volume.kind(), volume.name());
        !holder["file"].is_null() || !holder["folder"].is_null()
    }

    /// The folders of a volume with their rights, and its files.
    pub fn contents(&self, volume: &Volume) -> Vec<Setting> {
        let path = |table: &Json| {
            paths::expand(text(&table["path"])).replace('/', "\\").trim_end_matches('\\').to_owned()
        };
        let mut all = Vec::new();
        for folder in self.listed(volume, "folder") {
            all.push(Setting::Folder(volume.clone(), path(folder)));
            all.extend(items(&folder["grant"]).iter().map(|grant| Setting::Rights {
                volume: volume.clone(),
                path: path(folder),
                account: text(&grant["to"]).to_owned(),
            }));
        }
        all.extend(self.listed(volume, "file").iter().map(|file| Setting::File(volume.clone(), path(file))));
        all
    }

    /// What one of [`Description::contents`] holds, whether or not its disk is online.
    pub fn content(&self, setting: &Setting) -> Option<Value> {
        match setting {
            Setting::Folder(volume, path) => self.has_folder(volume, path).then_some(Value::PRESENT),
            Setting::File(volume, path) => {
                self.listed(volume, "file").iter().find(|file| is_at(file, path)).map(|file| {
                    Value::File(TextFile {
                        text: text(&file["Text"]).to_owned(),
                        is_utf16: file["Utf16"] == true,
                    })
                })
            }
            Setting::Rights { volume, path, account } => items(&self.folder(volume, path)["grant"])
                .iter()
                .find(|grant| same_account(text(&grant["to"]), account))
                .map(|grant| Value::Text(rights_in_letters(&texts(&grant["rights"])))),
            _ => None,
        }
    }

    pub(super) fn knows_rights(&self, volume: &Volume, path: &str) -> bool {
        !self.has_folder(volume, path) || !self.folder(volume, path)["grant"].is_null()
    }

    /// The drive letters and mount points of a disk.
    pub fn mount_points(&self, disk: &str) -> Vec<String> {
        texts(&self.get(Kind::Resource, disk)["volumes"]).iter().map(|root| paths::volume(root)).collect()
    }
}

impl LiveCluster {
    /// The node on which a volume can be used.
    pub fn mounted_on<'a>(&'a self, volume: &'a Volume) -> Result<&'a str, Refusal> {
        match volume {
            Volume::Local(node) => Ok(node),
            Volume::Disk(disk) => self
                .owner(self.description.role_of(disk))
                .filter(|_| self.read(&Setting::State(disk.clone())) == Value::ONLINE)
                .ok_or_else(|| Refusal(format!("the disk {disk} is not online"))),
        }
    }

    /// The volume that a path lies on, as a node sees it.
    pub fn volume_of(&self, node: &str, path: &str) -> Result<Volume, Refusal> {
        let path = canonical(path);
        let disks = self.estate().resources.iter().filter(|resource| resource.is_disk());
        let roots = disks.flat_map(|disk| {
            self.description.mount_points(&disk.name).into_iter().map(|root| (root, &disk.name))
        });
        let disk = roots.filter(|(root, _)| is_at_or_below(&path, root)).max_by_key(|(root, _)| root.len());
        let volume =
            disk.map_or_else(|| Volume::Local(node.to_owned()), |(_, disk)| Volume::Disk(disk.clone()));
        match self.mounted_on(&volume)? {
            owner if self.node(owner) == self.node(node) => Ok(volume),
            owner => Err(Refusal(format!("the disk {} is online on {owner}, not on {node}", volume.name()))),
        }
    }

    fn edit_volume(&mut self, volume: &Volume, path: &str, edit: &dyn Fn(&mut Json)) -> Result<(), Refusal> {
        self.reach(self.mounted_on(volume)?)?;
        let mut next = self.snapshot();
        edit(next.edit(volume.kind(), volume.name()));
        // The folder stays when its last file goes.
        if let Some(parent) = parent_of(path).filter(|parent| !next.has_folder(volume, parent)) {
            entry_at(&mut next.edit(volume.kind(), volume.name())["folder"], parent)["Implied"] = json!(true);
        }
        self.commit(next)
    }

    pub(super) fn set_folder(&mut self, volume: &Volume, path: &str, exists: bool) -> Result<(), Refusal> {
        self.edit_volume(volume, path, &|holder| {
            if exists {
                entry_at(&mut holder["folder"], path)["Made"] = json!(true);
            } else {
                for list in ["file", "folder"] {
                    items_mut(&mut holder[list]).retain(|table| !is_within(table, path));
                }
            }
        })
    }

    pub(super) fn set_file(&mut self, volume: &Volume, path: &str, to: &Value) -> Result<(), Refusal> {
        self.edit_volume(volume, path, &|holder| match to {
            Value::File(file) => {
                *entry_at(&mut holder["file"], path) =
                    json!({ "path": path, "Text": file.text, "Utf16": file.is_utf16 });
            }
            _ => items_mut(&mut holder["file"]).retain(|file| !is_at(file, path)),
        })
    }

    pub(super) fn set_rights(
        &mut self,
        volume: &Volume,
        path: &str,
        account: &str,
        to: &Value,
    ) -> Result<(), Refusal> {
        if !self.description.has_folder(volume, path) {
            return Err(Refusal(format!("there is no folder {path}")));
        }
        let given = to.to_string();
        let words: Vec<&str> = LETTERS
            .iter()
            .filter(|(letters, _)| given.split(',').any(|one| one == *letters))
            .flat_map(|(_, words)| words.iter().copied())
            .collect();
        self.edit_volume(volume, path, &|holder| {
            let grants = items_mut(&mut entry_at(&mut holder["folder"], path)["grant"]);
            grants.retain(|grant| !same_account(text(&grant["to"]), account));
            grants.extend((!words.is_empty()).then(|| json!({ "to": account, "rights": words })));
        })
    }
}
