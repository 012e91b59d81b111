//! One object of a cluster description: its estate keys, and metadata that no key holds.

use std::collections::BTreeMap;

use callboard_check::document::keys::Key;
use callboard_check::words::names::same_name;
use callboard_sim::model::version::WindowsVersion;
use serde_json::{Value as Json, json};

/// A node, network, role or resource, or a singleton table such as `[cluster]`.
#[derive(Debug, Clone, Default)]
pub(super) struct ClusterObject {
    /// The object's table in the estate. A null value means that the key is omitted.
    pub(super) estate_table: Json,
    pub(super) metadata: ObjectMetadata,
}

/// In-memory metadata about a cluster object, which is not written to the estate file.
#[derive(Debug, Clone, Default)]
pub(super) struct ObjectMetadata {
    /// The default values that apply only to this object, for omitted estate keys that have no general
    /// default.
    pub(super) default_values: BTreeMap<Key, Json>,
    /// The NodeID of a node, whether or not the estate states it.
    pub(super) node_id: Option<u64>,
    /// The networks that an evicted node is connected to.
    pub(super) networks_before_eviction: Option<Vec<String>>,
    /// The release of Windows Server that an evicted node runs.
    pub(super) windows_before_eviction: Option<WindowsVersion>,
    /// Whether a node has had its updates installed and has been restarted.
    pub(super) has_installed_updates: bool,
    /// Whether installing the SSIS service added the node's configuration file, so that uninstalling removes
    /// it.
    pub(super) has_setup_configuration_file: bool,
    /// Whether callboard chose the owner node of a role, because the estate states none.
    pub(super) has_assumed_owner: bool,
    /// Whether a role is left out of the estate while it is empty.
    pub(super) is_omitted_while_empty: bool,
    /// Whether a resource was removed from the cluster earlier, so that a disk that is added again still has
    /// its files.
    pub(super) was_removed: bool,
    /// Whether a command has added the resource, so that it is not the one that Windows made for the cluster.
    pub(super) was_added: bool,
    /// The folders of a node or disk that the estate did not list, by canonical path.
    pub(super) new_folders: BTreeMap<String, FolderOrigin>,
    pub(super) unsimulated_state: UnsimulatedState,
}

/// The reason why a folder that the estate did not list was added to a node or disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FolderOrigin {
    /// A command created the folder.
    CreatedByCommand,
    /// The folder's last file was deleted, so the folder must be listed explicitly.
    LastFileDeleted,
}

/// State of Windows that a command can set and read back, and that has no effect on the simulation.
#[derive(Debug, Clone, Default)]
pub struct UnsimulatedState {
    /// The `Id` property of the cluster object, if it is not derived from its name.
    pub id: Option<String>,
    /// Common properties that have no estate key, by their names in Windows.
    pub common_properties: BTreeMap<String, Json>,
    /// Private properties that have no estate key, by their names in Windows.
    pub private_properties: BTreeMap<String, Json>,
    /// The updates that are installed on a node, if a command has named any.
    pub installed_updates: Option<Vec<String>>,
    /// The time at which a node was last restarted.
    pub last_restart_time: Option<String>,
    /// Whether a node waits for a restart.
    pub is_restart_pending: bool,
    /// The tempdb folders that a command has created on a node, each after its service. An estate names those of a
    /// stand-alone instance only while they are missing.
    #[doc(hidden)]
    pub tempdb_folders: Vec<[String; 2]>,
    /// The packages and other data files that commands have written to a node or disk, by canonical path. Each has its
    /// path as written and its bytes in Base64, or `None` after it was deleted.
    #[doc(hidden)]
    pub data_files: BTreeMap<String, Option<[String; 2]>>,
}

impl ClusterObject {
    pub(super) fn new(keys: Json) -> ClusterObject {
        ClusterObject { estate_table: keys, metadata: ObjectMetadata::default() }
    }

    pub(super) fn text(&self, key: Key) -> &str {
        text_or_empty(&self.estate_table[key])
    }
}

/// Builds a JSON table from keys and values.
pub(super) fn json_table<const N: usize>(entries: [(Key, Json); N]) -> Json {
    Json::Object(entries.into_iter().map(|(key, value)| (key.name().to_owned(), value)).collect())
}

pub(super) fn text_or_empty(json: &Json) -> &str {
    json.as_str().unwrap_or_default()
}

/// Returns the items of a list. A single string counts as a list of one.
pub(super) fn list_items(json: &Json) -> &[Json] {
    match json {
        Json::Array(items) => items,
        Json::String(_) => std::slice::from_ref(json),
        _ => &[],
    }
}

pub(super) fn list_items_mut(json: &mut Json) -> &mut Vec<Json> {
    if !json.is_array() {
        *json = json!(list_items(json));
    }
    json.as_array_mut().expect("it has just become a list")
}

/// Adds a name to a list, or takes it off.
pub(super) fn set_listed(list: &mut Json, name: &str, is_listed: bool) {
    let items = list_items_mut(list);
    items.retain(|item| !same_name(text_or_empty(item), name));
    items.extend(is_listed.then(|| json!(name)));
}

pub(super) fn list_as_strings(json: &Json) -> Vec<String> {
    list_items(json).iter().map(|item| text_or_empty(item).to_owned()).collect()
}

/// Finds the table in a list whose `key` equals `name`, and adds it if it is missing.
pub(super) fn find_or_insert_table<'a>(list: &'a mut Json, key: Key, name: &str) -> &'a mut Json {
    let list = list_items_mut(list);
    let at = list.iter().position(|table| same_name(text_or_empty(&table[key]), name)).unwrap_or(list.len());
    if at == list.len() {
        list.push(json_table([(key, json!(name))]));
    }
    &mut list[at]
}
