//! An estate from `callboard new` is the weakest source of an import: each answer holds until an export covers it.

use std::collections::BTreeSet;

use callboard_check::words::names::{folded, same_name};
use callboard_check::words::resource_types::ResourceType;
use toml_edit::{ArrayOfTables, DocumentMut, Item, Table};

use super::estate::{CORE_GROUP, HEADER_COMMENT};
use super::inventory::Inventory;

const MARK: &str = "from-answers";
/// The first words of such an estate, which mark it if it lacks the key.
const HEADER: &str = "# Written by `callboard new`";

const TOP_LEVEL_KEYS: [&str; 3] = ["name", "windows-server", MARK];
/// The keys that `new cluster` writes, by table. Any other was added by hand, and stays.
const ANSWERED_KEYS: [(&str, &[&str]); 7] = [
    ("quorum", &["quorum-resource", "unknown"]),
    ("node", &["name", "site", "subnet", "node-weight"]),
    ("network", &["name", "nodes"]),
    ("group", &["name", "owner-node"]),
    (
        "resource",
        &["name", "type", "group", "possible-owners", "share-path", "network", "dns-name", "depends-on"],
    ),
    ("share", &["path", "site"]),
    ("replica", &["availability-group", "replica-server-name", "availability-mode", "failover-mode"]),
];

/// Copies keys without their comments, which are the user's.
fn copy_keys(table: &Table, keys: &[&str]) -> Table {
    let values =
        keys.iter().filter_map(|key| Some((*key, table.get(key)?.as_value()?.clone().decorated(" ", ""))));
    values.collect()
}

/// Returns the answers in an estate; `None` if `new cluster` did not write it.
pub(super) fn extract(estate: &str) -> Option<String> {
    let document: DocumentMut = estate.parse().ok()?;
    let is_marked = match document.get(MARK) {
        Some(mark) => mark.as_bool() == Some(true) || mark.as_integer() == Some(1),
        None => estate.starts_with(HEADER),
    };
    if !is_marked || !document.contains_key("node") {
        return None;
    }
    let mut answers = DocumentMut::from(copy_keys(&document, &TOP_LEVEL_KEYS));
    for (kind, keys) in ANSWERED_KEYS {
        answers[kind] = match document.get(kind) {
            Some(Item::Table(table)) => Item::Table(copy_keys(table, keys)),
            Some(Item::ArrayOfTables(list)) => {
                Item::ArrayOfTables(list.iter().map(|table| copy_keys(table, keys)).collect())
            }
            _ => continue,
        };
    }
    Some(answers.to_string())
}

/// Replaces the comment with the assumptions of `new`, once an import has replaced them all.
pub(super) fn update_header(estate: &mut String) {
    if estate.starts_with(HEADER) && !estate.contains(MARK) {
        let is_header =
            |line: &&str| [HEADER, "# Assumed:", "#   - "].iter().any(|start| line.starts_with(start));
        let length: usize = estate.split_inclusive('\n').take_while(is_header).map(str::len).sum();
        estate.replace_range(..length, &format!("{HEADER_COMMENT}\n"));
    }
}

fn tables<'a>(estate: &'a Table, kind: &str) -> impl Iterator<Item = &'a Table> + use<'a> {
    estate.get(kind).and_then(Item::as_array_of_tables).into_iter().flatten()
}

fn text<'a>(table: &'a Table, key: &str) -> &'a str {
    table.get(key).and_then(Item::as_str).unwrap_or_default()
}

fn values(estate: &Table, kind: &str, key: &str) -> BTreeSet<String> {
    tables(estate, kind).map(|table| folded(text(table, key))).collect()
}

fn is_unknown(table: &Table, key: &str) -> bool {
    table.get("unknown").and_then(Item::as_array).into_iter().flatten().any(|name| name.as_str() == Some(key))
}

/// Adds the keys that a table lacks, and returns whether there were any.
fn fill(table: &mut Table, answered: &Table) -> bool {
    let count = table.len();
    for (key, value) in answered {
        table.entry(key).or_insert_with(|| value.clone());
    }
    if let Some(unknown) = table.get_mut("unknown").and_then(Item::as_array_mut) {
        unknown.retain(|key| key.as_str().is_none_or(|key| !answered.contains_key(key)));
    }
    table.len() > count
}

fn forget_unknown(table: &mut Table) {
    table.remove("unknown");
}

/// A generated estate, while the answers that no export covers are added to it.
struct Overlay<'a> {
    answers: &'a Table,
    estate: DocumentMut,
    uses_answers: bool,
}

/// Adds to a generated estate the answers that its exports do not cover.
pub(super) fn fill_gaps(answers: &str, generated: &str, inventory: &Inventory) -> Option<String> {
    let answers: DocumentMut = answers.parse().ok()?;
    let mut overlay = Overlay { answers: &answers, estate: generated.parse().ok()?, uses_answers: false };
    let lacks_cluster = inventory.has_only_accounts();
    let lacks_nodes = lacks_cluster || is_unknown(&overlay.estate, "node");
    let roles = overlay.uncovered_roles(lacks_cluster);
    if !roles.is_empty() && !overlay.estate.contains_key("replica") {
        // The estate still says as a whole that it assumes defaults.
        overlay.estate.remove("unknown");
        for kind in ["cluster", "quorum", "node", "network", "group", "resource"] {
            match overlay.estate.get_mut(kind) {
                Some(Item::Table(table)) => forget_unknown(table),
                Some(Item::ArrayOfTables(list)) => list.iter_mut().for_each(forget_unknown),
                _ => {}
            }
        }
    }
    fill(&mut overlay.estate, &copy_keys(&answers, &["name"]));
    overlay.uses_answers |= fill(&mut overlay.estate, &copy_keys(&answers, &["windows-server"]));
    overlay.add_nodes(lacks_nodes, !roles.is_empty());
    overlay.add_roles(&roles);
    if !inventory.cluster().is_some_and(|cluster| cluster.has_fact("QuorumResource")) && !roles.is_empty() {
        overlay.add_witness();
    }
    overlay.add_replicas();
    let used = values(&overlay.estate, "resource", "share-path");
    let made_up = values(&answers, "resource", "share-path");
    let is_kept = |path: String| used.contains(&path) || !made_up.contains(&path);
    tables(&answers, "share")
        .filter(|share| is_kept(folded(text(share, "path"))))
        .for_each(|share| overlay.add("share", share));
    if overlay.uses_answers {
        overlay.estate[MARK] = toml_edit::value(true);
    }
    Some(overlay.estate.to_string())
}

impl Overlay<'_> {
    /// Adds a table, or its keys to the one of the same name.
    fn add(&mut self, kind: &str, answered: &Table) {
        let list = self.estate.entry(kind).or_insert(Item::ArrayOfTables(ArrayOfTables::new()));
        let Some(list) = list.as_array_of_tables_mut() else { return };
        let is_same = |table: &&mut Table| {
            ["name", "path", "availability-group", "replica-server-name"]
                .iter()
                .all(|key| same_name(text(table, key), text(answered, key)))
        };
        if let Some(table) = list.iter_mut().find(is_same) {
            fill(table, answered);
            return;
        }
        let mut table = answered.clone();
        table.set_position(None);
        list.push(table);
        self.uses_answers |= kind != "share";
    }

    /// Returns the folded names of the described roles that no export shows, under any name.
    fn uncovered_roles(&self, lacks_cluster: bool) -> BTreeSet<String> {
        let may_lack_roles = lacks_cluster
            || is_unknown(&self.estate, "resource")
            || self.estate.contains_key("only-availability-groups");
        if !may_lack_roles {
            return BTreeSet::new();
        }
        let exported = values(&self.estate, "resource", "type");
        let services =
            [ResourceType::AvailabilityGroup, ResourceType::SqlServer].map(|kind| folded(kind.name()));
        let mut roles = values(self.answers, "group", "name");
        roles.remove(&folded(CORE_GROUP));
        for resource in tables(self.answers, "resource") {
            let kind = folded(text(resource, "type"));
            if services.contains(&kind) && exported.contains(&kind) {
                roles.remove(&folded(text(resource, "group")));
            }
        }
        roles
    }

    fn add_nodes(&mut self, lacks_nodes: bool, has_described_roles: bool) {
        let exported = values(&self.estate, "node", "name");
        let are_all_described = exported.is_subset(&values(self.answers, "node", "name"));
        for node in tables(self.answers, "node") {
            let is_exported = exported.contains(&folded(text(node, "name")));
            if lacks_nodes || is_exported && has_described_roles {
                self.add("node", node);
            } else if is_exported && are_all_described {
                // Few exports show where a server stands.
                self.add("node", &copy_keys(node, &["name", "site"]));
            }
        }
    }

    fn add_roles(&mut self, roles: &BTreeSet<String>) {
        if roles.is_empty() {
            return;
        }
        for group in tables(self.answers, "group") {
            if roles.contains(&folded(text(group, "name"))) || text(group, "name") == CORE_GROUP {
                self.add("group", group);
            }
        }
        let resources =
            tables(self.answers, "resource").filter(|one| roles.contains(&folded(text(one, "group"))));
        resources.for_each(|resource| self.add("resource", resource));
        let used = values(&self.estate, "resource", "network");
        let networks =
            tables(self.answers, "network").filter(|one| used.contains(&folded(text(one, "name"))));
        networks.for_each(|network| self.add("network", network));
    }

    fn add_witness(&mut self) {
        let resources = tables(self.answers, "resource").filter(|one| text(one, "group") == CORE_GROUP);
        resources.for_each(|witness| self.add("resource", witness));
        self.estate["quorum"] = self.answers.get("quorum").cloned().unwrap_or_default();
    }

    fn add_replicas(&mut self) {
        let without_replicas = &values(&self.estate, "resource", "name")
            - &values(&self.estate, "replica", "availability-group");
        let hosts = &values(&self.estate, "node", "name") | &values(&self.estate, "resource", "dns-name");
        for replica in tables(self.answers, "replica") {
            if without_replicas.contains(&folded(text(replica, "availability-group")))
                && hosts.contains(&folded(text(replica, "replica-server-name")))
            {
                self.add("replica", replica);
            }
        }
    }
}
