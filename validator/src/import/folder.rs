//! The output folder of an import: the saved state of the previous import, and the user's edits since then.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::estate::ESTATE;
use super::inventory::{COLLECTED, Inventory, Thing};
use super::names::{Alias, Names};
use super::notes::Notes;
use super::record::Kind;
use super::{leftovers, update};
use crate::source::files::MemoryFiles;
use crate::source::text::{decode, encode};
use crate::words::names::same_name;

/// The name of the file that stores the state of the previous import.
pub const LAST_IMPORT: &str = "last-import.state";
const SCHEMA: &str = "import-state/1";

/// A function that reads a file of the output folder by name, and returns `None` if it does not exist.
pub type Present<'a> = &'a dyn Fn(&str) -> Result<Option<Vec<u8>>, String>;

#[derive(Default, Serialize, Deserialize)]
pub(super) struct LastImport {
    schema: String,
    things: Vec<Thing>,
    pub(super) names: Vec<Alias>,
    listed: BTreeSet<Kind>,
    complete: BTreeSet<Kind>,
    /// The files as generated, before any user edits were merged in. Each character stands for one byte.
    files: BTreeMap<String, String>,
}

impl LastImport {
    /// Loads the saved state. It is ignored if the folder's estate has been deleted.
    pub(super) fn of(present: Present<'_>) -> Result<LastImport, String> {
        let (Some(_), Some(bytes)) = (present(ESTATE)?, present(LAST_IMPORT)?) else {
            return Ok(LastImport::default());
        };
        let last = decode(bytes)
            .ok()
            .and_then(|file| serde_json::from_str::<LastImport>(&file.text).ok())
            .filter(|last| last.schema == SCHEMA);
        last.ok_or_else(|| format!("`{LAST_IMPORT}` is damaged or of a later version; without it, everything in the estate counts as written by hand"))
    }

    /// Returns the cluster name of the previous import, or else that of a hand-written estate in the folder.
    fn cluster(&self, present: Present<'_>) -> Option<String> {
        let imported =
            self.things.iter().find(|thing| thing.kind == Kind::Cluster).and_then(|thing| thing.text("name"));
        imported.map(str::to_owned).or_else(|| {
            let estate: toml_edit::DocumentMut = decode(present(ESTATE).ok()??).ok()?.text.parse().ok()?;
            Some(estate.get("cluster")?.get("name")?.as_str()?.to_owned())
        })
    }

    /// Refuses files of another cluster than the folder's: by its name, or else because no node is in both.
    pub(super) fn require_same_cluster(
        &self,
        inventory: &Inventory,
        present: Present<'_>,
    ) -> Result<(), String> {
        let old_nodes: Vec<&str> =
            self.things.iter().filter(|thing| thing.kind == Kind::Node).map(Thing::name).collect();
        let new_nodes: Vec<&str> = inventory.all(Kind::Node).into_iter().map(Thing::name).collect();
        let has_common_node = old_nodes.iter().any(|node| inventory.get(Kind::Node, &[node]).is_some());
        let (new, old) =
            match (inventory.cluster_name().zip(self.cluster(present)), &new_nodes[..], &old_nodes[..]) {
                (Some((new, old)), ..) if !same_name(new, &old) => (new.to_owned(), old),
                (None, [a, b, ..], [c, d, ..]) if !has_common_node => {
                    (format!("a cluster with {a}, {b}"), format!("one with {c}, {d}"))
                }
                _ => return Ok(()),
            };
        Err(format!("the files describe {new}, but the folder holds {old}; choose another folder with -o"))
    }

    /// Completes the inventory with the facts of the previous import.
    pub(super) fn add_to(&self, inventory: &mut Inventory, notes: &mut Notes) {
        let newest = inventory.all(Kind::Node).into_iter().max_by_key(|node| node.number(COLLECTED));
        let before = self.things.iter().filter_map(|thing| thing.number(COLLECTED)).max();
        if let Some(node) = newest.filter(|node| node.number(COLLECTED) < before)
            && let Some(time) = node.facts.get(COLLECTED)
        {
            let text = "this file is older than one that was imported before, and replaces its values; import both together";
            notes.doubt(&time.at, text.to_owned());
        }
        inventory.fill_in(&self.things);
        inventory.listed.extend(&self.listed);
        inventory.complete.extend(&self.complete);
    }

    /// Merges the user's edits into the generated files, and adds the state file for the next import.
    pub(super) fn update(
        &self,
        files: &mut MemoryFiles,
        inventory: &Inventory,
        names: Names,
        present: Present<'_>,
        notes: &mut Notes,
    ) -> Result<(), String> {
        let this = LastImport {
            schema: SCHEMA.to_owned(),
            things: inventory.things(),
            names: names.still_in(inventory),
            listed: inventory.listed.clone(),
            complete: inventory.complete.clone(),
            files: files
                .0
                .iter()
                .map(|(name, bytes)| (name.clone(), bytes.iter().copied().map(char::from).collect()))
                .collect(),
        };
        let generated = files.clone();
        for (name, new) in &mut files.0 {
            let last: Vec<u8> = self
                .files
                .get(name)
                .into_iter()
                .flat_map(|text| text.chars())
                .map(|byte| byte as u8)
                .collect();
            let Some(theirs) = present(name)?.filter(|theirs| *theirs != last && theirs != new) else {
                continue;
            };
            *new = if name == ESTATE {
                merge_estate(&String::from_utf8_lossy(&last), theirs, &generated, inventory, notes)
                    .ok_or_else(|| format!("`{ESTATE}` is not valid TOML; correct it first"))?
            } else {
                notes.find(name, "it was changed by hand and stays, but the export differs".to_owned());
                theirs
            };
        }
        files.0.insert(LAST_IMPORT.to_owned(), serde_json::to_vec(&this).expect("its keys are text"));
        Ok(())
    }
}

/// Merges the generated estate into the user's, keeping its encoding and line ends. Returns `None` if theirs is not TOML.
fn merge_estate(
    last: &str,
    theirs: Vec<u8>,
    generated: &MemoryFiles,
    inventory: &Inventory,
    notes: &mut Notes,
) -> Option<Vec<u8>> {
    let file = decode(theirs).ok()?;
    let theirs = file.text.replace("\r\n", "\n");
    let (mut text, disagreements) =
        update::estate(last, &theirs, &String::from_utf8_lossy(generated.0.get(ESTATE)?))?;
    leftovers::restore_comments(last, &theirs, &mut text);
    let removals = leftovers::comment_out_dangling(generated, &theirs, &mut text);
    let removed: BTreeSet<&String> = removals.iter().filter_map(|removal| removal.table.as_ref()).collect();
    for update::Disagreement { name, key, text } in disagreements {
        // A table that has become a comment does not stay after all.
        if removed.contains(&name) {
            continue;
        }
        let things: Vec<&Thing> = [Kind::Resource, Kind::Group, Kind::Node, Kind::Network, Kind::Account]
            .into_iter()
            .filter_map(|kind| inventory.get(kind, &[&name]))
            .chain(inventory.cluster())
            .collect();
        let at = things
            .iter()
            .find_map(|thing| Some(&thing.facts.get(&key)?.at))
            .or(things.first().map(|thing| &thing.at));
        notes.find(at.map_or(ESTATE, String::as_str), format!("in {ESTATE}, {text}"));
    }
    removals.into_iter().for_each(|removal| notes.find(&format!("{ESTATE}:{}", removal.line), removal.text));
    Some(encode(&if file.text.contains("\r\n") { text.replace('\n', "\r\n") } else { text }, file.encoding))
}
