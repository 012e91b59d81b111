//! The output folder of an import: the saved state of the previous import, and the user's edits since then.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::source::files::{Files, MemoryFiles, resolve};
use callboard_check::source::text::{decode, encode};
use callboard_check::words::names::same_name;
use serde::{Deserialize, Serialize};

use super::estate::ESTATE_FILE_NAME;
use super::instances::{Links, Listing, Roster};
use super::inventory::{COLLECTION_TIME_PROPERTY, Inventory, InventoryObject};
use super::names::{NameIndexEntry, ObjectNameIndex};
use super::notes::Notes;
use super::outage::Present;
use super::record::ObjectKind;
use super::warnings::FileWarning;
use super::{answers, kept, leftovers, update};

/// The name of the file that stores the state of the previous import.
pub const STATE_FILE_NAME: &str = "last-import.state";
const STATE_FILE_SCHEMA: &str = "import-state/1";

/// A function that reads a file of the output folder by name, and returns `None` if it does not exist.
pub type OutputFolderReader<'a> = &'a dyn Fn(&str) -> Result<Option<Vec<u8>>, String>;

/// The state that an import saves in its output folder, so that the next one can tell the user's edits from
/// changes to the cluster.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct LastImport {
    schema: String,
    /// All cluster objects that the previous import knew, with their property values.
    things: Vec<InventoryObject>,
    pub(super) names: Vec<NameIndexEntry>,
    listed: BTreeSet<ObjectKind>,
    complete: BTreeSet<ObjectKind>,
    /// The files that the previous import generated, by name, before the user's edits were merged in. Each
    /// character of the content encodes one byte.
    files: BTreeMap<String, String>,
    /// The logins, jobs and other rows of each replica, with which a new result of another is compared.
    #[serde(default)]
    pub(super) listings: Vec<Listing>,
    #[serde(default)]
    pub(super) warnings: Vec<FileWarning>,
    #[serde(default)]
    pub(super) roster: Roster,
    #[serde(default)]
    pub(super) links: Links,
    /// The answers of `callboard new`, if the estate began with them.
    #[serde(default)]
    answers: Option<String>,
}

/// Returns the files that the last import wrote beside an estate file, without the user's edits; `None` if that
/// folder has no record of an import.
pub fn files_as_imported(files: &dyn Files, estate: &str) -> Option<MemoryFiles> {
    let state = decode(files.read_named(&resolve(estate, STATE_FILE_NAME)).ok()?).ok()?;
    let last: LastImport = serde_json::from_str(&state.text).ok()?;
    let to_bytes = |text: String| text.chars().map(|byte| byte as u8).collect();
    Some(MemoryFiles(last.files.into_iter().map(|(name, text)| (name, to_bytes(text))).collect()))
}

impl LastImport {
    /// Loads the saved state of the previous import. The state is ignored if the folder's estate has been
    /// deleted.
    pub(super) fn load(read_output_file: OutputFolderReader<'_>) -> Result<LastImport, String> {
        let (Some(_), Some(bytes)) =
            (read_output_file(ESTATE_FILE_NAME)?, read_output_file(STATE_FILE_NAME)?)
        else {
            return Ok(LastImport::default());
        };
        let last = decode(bytes)
            .ok()
            .and_then(|file| serde_json::from_str::<LastImport>(&file.text).ok())
            .filter(|last| last.schema == STATE_FILE_SCHEMA);
        last.ok_or_else(|| format!("`{STATE_FILE_NAME}` is damaged or of a later version; without it, everything in the estate counts as written by hand"))
    }

    /// Renames the accounts that were imported before the estate had several domains.
    pub(super) fn add_domains_to_accounts(&mut self, index: &ObjectNameIndex) {
        for account in self.things.iter_mut().filter(|object| object.kind == ObjectKind::Account) {
            account.names = vec![index.with_domain(account.name(), account.text_fact("DistinguishedName"))];
        }
    }

    /// Returns the cluster name of the previous import, or else that of a hand-written estate in the folder.
    fn cluster_name(&self, read_output_file: OutputFolderReader<'_>) -> Option<String> {
        let imported = self
            .things
            .iter()
            .find(|object| object.kind == ObjectKind::Cluster)
            .and_then(|object| object.text_fact("name"));
        imported.map(str::to_owned).or_else(|| {
            let estate: toml_edit::DocumentMut =
                decode(read_output_file(ESTATE_FILE_NAME).ok()??).ok()?.text.parse().ok()?;
            Some(estate.get("cluster")?.get("name")?.as_str()?.to_owned())
        })
    }

    /// Fails if the exports describe another cluster than the output folder does: the names differ, or they
    /// share no node.
    pub(super) fn require_same_cluster(
        &self,
        inventory: &Inventory,
        read_output_file: OutputFolderReader<'_>,
    ) -> Result<(), String> {
        let old_nodes: Vec<&str> = self
            .things
            .iter()
            .filter(|object| object.kind == ObjectKind::Node)
            .map(InventoryObject::name)
            .collect();
        let new_nodes: Vec<&str> =
            inventory.objects_of_kind(ObjectKind::Node).into_iter().map(InventoryObject::name).collect();
        let has_common_node = old_nodes.iter().any(|node| inventory.get(ObjectKind::Node, &[node]).is_some());
        let (new, old) = match (
            inventory.cluster_name().zip(self.cluster_name(read_output_file)),
            &new_nodes[..],
            &old_nodes[..],
        ) {
            (Some((new, old)), ..) if !same_name(new, &old) => (new.to_owned(), old),
            (None, [a, b, ..], [c, d, ..]) if !has_common_node => {
                (format!("a cluster with {a}, {b}"), format!("one with {c}, {d}"))
            }
            _ => return Ok(()),
        };
        Err(format!("the files describe {new}, but the folder holds {old}; choose another folder with -o"))
    }

    /// Takes the objects of exports from before an outage as if they had been imported by themselves.
    pub(super) fn add_earlier_exports(&mut self, mut earlier: Inventory, notes: &mut Notes) {
        self.add_previous_facts(&mut earlier, notes);
        self.things = earlier.to_objects();
        self.listed = earlier.listed_object_kinds;
        self.complete = earlier.fully_listed_kinds;
    }

    pub(super) fn forget_outdated_states(&mut self, present: &Present) {
        present.forget_outdated_states(&mut self.things);
    }

    /// Adds the cluster objects and property values of the previous import to those of the new exports.
    pub(super) fn add_previous_facts(&self, inventory: &mut Inventory, notes: &mut Notes) {
        let newest = inventory
            .objects_of_kind(ObjectKind::Node)
            .into_iter()
            .max_by_key(|node| node.number_fact(COLLECTION_TIME_PROPERTY));
        let before =
            self.things.iter().filter_map(|object| object.number_fact(COLLECTION_TIME_PROPERTY)).max();
        if let Some(node) = newest.filter(|node| node.number_fact(COLLECTION_TIME_PROPERTY) < before)
            && let Some(time) = node.facts.get(COLLECTION_TIME_PROPERTY)
        {
            let text = "this file is older than one that was imported before, and replaces its values; import both together";
            notes.push_unreliable_data_finding(&time.at, text.to_owned());
        }
        inventory.merge_previous_objects(&self.things);
        inventory.listed_object_kinds.extend(&self.listed);
        inventory.fully_listed_kinds.extend(&self.complete);
    }

    /// Completes a generated estate with the answers of `callboard new`. They count as generated from now on, so
    /// that an export can replace them. `present` is the estate in the folder.
    pub(super) fn add_answers(&mut self, present: &str, files: &mut MemoryFiles, inventory: &Inventory) {
        if self.answers.is_none()
            && let Some(answers) = answers::extract(present)
        {
            self.files.insert(ESTATE_FILE_NAME.to_owned(), answers.bytes().map(char::from).collect());
            self.answers = Some(answers);
        }
        if let Some((answers, estate)) = self.answers.as_ref().zip(files.0.get_mut(ESTATE_FILE_NAME))
            && let Some(filled) = answers::fill_gaps(answers, &String::from_utf8_lossy(estate), inventory)
        {
            *estate = filled.into_bytes();
        }
    }

    /// Merges the user's edits into the generated files, and adds the state file for the next import.
    pub(super) fn merge_user_edits(
        self,
        files: &mut MemoryFiles,
        inventory: &Inventory,
        names: ObjectNameIndex,
        read_output_file: OutputFolderReader<'_>,
        notes: &mut Notes,
    ) -> Result<(), String> {
        let mut edited_files = BTreeMap::new();
        for (name, new) in &files.0 {
            let is_generated = |file: &Vec<u8>| {
                kept::is_same_text(file, new) || kept::is_same_text(file, &self.generated_file(name))
            };
            let file = read_output_file(name)?.filter(|file| name == ESTATE_FILE_NAME || !is_generated(file));
            edited_files.extend(file.map(|file| (name.clone(), file)));
        }

        let last_estate = self.generated_file(ESTATE_FILE_NAME);
        let edited_estate = edited_files.remove(ESTATE_FILE_NAME).filter(|estate| *estate != last_estate);
        let last_estate = String::from_utf8_lossy(&last_estate);
        kept::record_files(edited_files.keys(), files, notes);
        if let Some(estate) = &edited_estate {
            kept::record_values(&last_estate, estate, files);
        }

        let this = LastImport {
            schema: STATE_FILE_SCHEMA.to_owned(),
            things: inventory.to_objects(),
            listings: self.listings,
            warnings: self.warnings,
            roster: self.roster,
            links: self.links,
            answers: self.answers,
            names: names.into_entries_in_inventory(inventory),
            listed: inventory.listed_object_kinds.clone(),
            complete: inventory.fully_listed_kinds.clone(),
            files: files
                .0
                .iter()
                .map(|(name, bytes)| (name.clone(), bytes.iter().copied().map(char::from).collect()))
                .collect(),
        };

        if let Some(estate) = edited_estate.filter(|estate| Some(estate) != files.0.get(ESTATE_FILE_NAME)) {
            let merged = merge_estate_file(&last_estate, estate, files, inventory, notes)
                .ok_or_else(|| format!("`{ESTATE_FILE_NAME}` is not valid TOML; correct it first"))?;
            files.0.insert(ESTATE_FILE_NAME.to_owned(), merged);
        }
        files.0.extend(edited_files);
        files.0.insert(STATE_FILE_NAME.to_owned(), serde_json::to_vec(&this).expect("its keys are text"));
        Ok(())
    }

    /// Returns a file as the previous import generated it, which is empty if it did not.
    fn generated_file(&self, name: &str) -> Vec<u8> {
        self.files.get(name).into_iter().flat_map(|text| text.chars()).map(|byte| byte as u8).collect()
    }
}

/// Merges the generated estate into the user's file, keeping its encoding and line ends. Returns `None` if
/// the user's file is not TOML.
fn merge_estate_file(
    last: &str,
    edited: Vec<u8>,
    generated: &MemoryFiles,
    inventory: &Inventory,
    notes: &mut Notes,
) -> Option<Vec<u8>> {
    let file = decode(edited).ok()?;
    let edited = file.text.replace("\r\n", "\n");
    let new = String::from_utf8_lossy(generated.0.get(ESTATE_FILE_NAME)?);
    let (mut text, disagreements) = if edited == last {
        (new.into_owned(), Vec::new())
    } else {
        update::merge_three_way(last, &edited, &new)?
    };
    leftovers::append_dropped_user_comments(last, &edited, &mut text);
    if inventory.cluster().is_some() && !inventory.has_only_accounts() {
        answers::update_header(&mut text);
    }
    let removals = leftovers::comment_out_dangling_references(generated, &edited, &mut text);
    let removed: BTreeSet<&String> =
        removals.iter().filter_map(|removal| removal.table_name.as_ref()).collect();
    for conflict in disagreements {
        let text = conflict.describe("the export");
        let update::MergeConflict { object_name: name, key, .. } = conflict;
        // A table that has become a comment does not stay after all.
        if removed.contains(&name) {
            continue;
        }
        let objects: Vec<&InventoryObject> = [
            ObjectKind::Resource,
            ObjectKind::Group,
            ObjectKind::Node,
            ObjectKind::Network,
            ObjectKind::Account,
        ]
        .into_iter()
        .filter_map(|kind| inventory.get(kind, &[&name]))
        .chain(inventory.cluster())
        .collect();
        let at = objects
            .iter()
            .find_map(|object| Some(&object.facts.get(&key)?.at))
            .or(objects.first().map(|object| &object.at));
        notes.push_finding(
            at.map_or(ESTATE_FILE_NAME, String::as_str),
            format!("in {ESTATE_FILE_NAME}, {text}"),
        );
    }
    removals.into_iter().for_each(|removal| {
        notes.push_finding(&format!("{ESTATE_FILE_NAME}:{}", removal.line), removal.message);
    });
    Some(encode(&if file.text.contains("\r\n") { text.replace('\n', "\r\n") } else { text }, file.encoding))
}
