//! One thing of a description: the keys that it states, addressed by [`Key`], and what is known of it beside them.

use std::collections::BTreeMap;
use std::ops::{Index, IndexMut};

use serde_json::{Value as Json, json};

use crate::document::keys::Key;
use crate::words::names::same_name;

/// A node, network, role or resource, or one of the single tables of an estate.
#[derive(Debug, Clone, Default)]
pub(super) struct Thing {
    /// Its table in the estate. Null is a key that is left out.
    pub(super) keys: Json,
    pub(super) notes: Notes,
}

/// Facts about a thing that no key holds. They are written to no file.
#[derive(Debug, Clone, Default)]
pub(super) struct Notes {
    /// The value of a property while its key is left out, where the table of keys does not give it.
    pub(super) defaults: BTreeMap<Key, Json>,
    /// The NodeID of a node, whether or not it is stated.
    pub(super) node_id: Option<u64>,
    /// The networks that an evicted node is connected to.
    pub(super) networks: Option<Vec<String>>,
    /// Whether a node has been updated and restarted.
    pub(super) is_updated: bool,
    /// Whether the configuration file of SSIS came onto a node with its service, and so goes with it.
    pub(super) has_ssis_from_setup: bool,
    /// Whether the owner node of a role was chosen for it, and not stated.
    pub(super) is_placed: bool,
    /// Whether a role is left out of the estate while it is empty.
    pub(super) is_implied: bool,
    /// Whether a spare resource has been in the cluster, so that a disk still has its files.
    pub(super) was_removed: bool,
    /// The folders of a node or disk that the estate did not list, by canonical path.
    pub(super) new_folders: BTreeMap<String, FolderOrigin>,
    pub(super) extras: Extras,
}

/// How a folder came to be listed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FolderOrigin {
    /// A command created it.
    Created,
    /// Its last file was deleted.
    Emptied,
}

/// State of Windows that a command can set and read back, and that has no effect on the simulation.
#[derive(Debug, Clone, Default)]
pub struct Extras {
    /// The Id of the thing, where it does not follow from its name.
    pub id: Option<String>,
    /// Common properties that have no key, by their names in Windows.
    pub common: BTreeMap<String, Json>,
    /// Private properties that have no key.
    pub private: BTreeMap<String, Json>,
    /// The updates that are installed on a node, if a command has named any.
    pub updates: Option<Vec<String>>,
    /// When a node was last restarted.
    pub restarted: Option<String>,
    /// Whether a node waits for a restart.
    pub is_restart_pending: bool,
}

impl Thing {
    pub(super) fn new(keys: Json) -> Thing {
        Thing { keys, notes: Notes::default() }
    }
}

/// The value of a key in a table of an estate; null if it is left out.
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

/// A table with these keys.
pub(super) fn table<const N: usize>(entries: [(Key, Json); N]) -> Json {
    Json::Object(entries.into_iter().map(|(key, value)| (key.name().to_owned(), value)).collect())
}

pub(super) fn text(json: &Json) -> &str {
    json.as_str().unwrap_or_default()
}

/// An estate may state a list of one text without its brackets.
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

/// The table of a list in which a key has this value. It is added if it is missing.
pub(super) fn entry<'a>(list: &'a mut Json, key: Key, name: &str) -> &'a mut Json {
    let list = items_mut(list);
    let at = list.iter().position(|table| same_name(text(&table[key]), name)).unwrap_or(list.len());
    if at == list.len() {
        list.push(table([(key, json!(name))]));
    }
    &mut list[at]
}
