//! One object of a cluster description: its estate keys, and metadata that no key holds.

use std::collections::BTreeMap;
use std::ops::{Index, IndexMut};

use serde_json::{Value as Json, json};

use crate::document::keys::Key;
use crate::words::names::same_name;

/// A node, network, role or resource, or a singleton table such as `[cluster]`.
#[derive(Debug, Clone, Default)]
pub(super) struct ClusterObject {
    /// The object's table in the estate. A null value means that the key is omitted.
    pub(super) keys: Json,
    pub(super) notes: Notes,
}

/// In-memory metadata about an object, which is not written to the estate file.
#[derive(Debug, Clone, Default)]
pub(super) struct Notes {
    /// Object-specific defaults for omitted keys, where the key table does not give the value.
    pub(super) defaults: BTreeMap<Key, Json>,
    /// The NodeID of a node, whether or not it is stated.
    pub(super) node_id: Option<u64>,
    /// The networks that an evicted node is connected to.
    pub(super) networks: Option<Vec<String>>,
    /// Whether a node has been updated and restarted.
    pub(super) is_updated: bool,
    /// Whether installing the SSIS service added the node's configuration file, so that uninstalling removes
    /// it.
    pub(super) has_ssis_from_setup: bool,
    /// Whether callboard chose the owner node of a role, because the estate states none.
    pub(super) is_placed: bool,
    /// Whether a role is left out of the estate while it is empty.
    pub(super) is_implied: bool,
    /// Whether a spare resource has been in the cluster, so that a disk still has its files.
    pub(super) was_removed: bool,
    /// The folders of a node or disk that the estate did not list, by canonical path.
    pub(super) new_folders: BTreeMap<String, FolderOrigin>,
    pub(super) extras: Extras,
}

/// The reason why a folder was added to the description.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FolderOrigin {
    /// A command created it.
    Created,
    /// The folder's last file was deleted, so the folder must be listed explicitly.
    Emptied,
}

/// State of Windows that a command can set and read back, and that has no effect on the simulation.
#[derive(Debug, Clone, Default)]
pub struct Extras {
    /// The Id of the object, if it is not derived from its name.
    pub id: Option<String>,
    /// Common properties that have no estate key, by their names in Windows.
    pub common: BTreeMap<String, Json>,
    /// Private properties that have no estate key, by their names in Windows.
    pub private: BTreeMap<String, Json>,
    /// The updates that are installed on a node, if a command has named any.
    pub updates: Option<Vec<String>>,
    /// When a node was last restarted.
    pub restarted: Option<String>,
    /// Whether a node waits for a restart.
    pub is_restart_pending: bool,
}

impl ClusterObject {
    pub(super) fn new(keys: Json) -> ClusterObject {
        ClusterObject { keys, notes: Notes::default() }
    }
}

/// Looks up a key in a table of an estate. Gives null if the key is omitted.
impl Index<Key> for Json {
    type Output = Json;

    fn index(&self, key: Key) -> &Json {
        &self[key.name()]
    }
}

impl IndexMut<Key> for Json {
    fn index_mut(&mut self, key: Key) -> &mut Json {
        &mut self[key.name()]
    }
}

/// Builds a JSON table from keys and values.
pub(super) fn table<const N: usize>(entries: [(Key, Json); N]) -> Json {
    Json::Object(entries.into_iter().map(|(key, value)| (key.name().to_owned(), value)).collect())
}

pub(super) fn text(json: &Json) -> &str {
    json.as_str().unwrap_or_default()
}

/// Returns the items of a list. A single string counts as a list of one.
pub(super) fn items(json: &Json) -> &[Json] {
    match json {
        Json::Array(items) => items,
        Json::String(_) => std::slice::from_ref(json),
        _ => &[],
    }
}

pub(super) fn items_mut(json: &mut Json) -> &mut Vec<Json> {
    if !json.is_array() {
        *json = json!(items(json));
    }
    json.as_array_mut().expect("it has just become a list")
}

pub(super) fn texts(json: &Json) -> Vec<String> {
    items(json).iter().map(|item| text(item).to_owned()).collect()
}

/// Finds the table in a list whose `key` equals `name`, and adds it if it is missing.
pub(super) fn entry<'a>(list: &'a mut Json, key: Key, name: &str) -> &'a mut Json {
    let list = items_mut(list);
    let at = list.iter().position(|table| same_name(text(&table[key]), name)).unwrap_or(list.len());
    if at == list.len() {
        list.push(table([(key, json!(name))]));
    }
    &mut list[at]
}
