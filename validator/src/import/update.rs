//! A three-way merge of the previously generated estate, the user's edited copy, and the newly generated estate.

use std::collections::{BTreeMap, BTreeSet};

use toml_edit::{ArrayOfTables, DocumentMut, Item, Table, Value};

use crate::survey::directory::without_domain;
use crate::words::names::folded;

/// The keys that identify a table in an array of tables.
const IDENTITY: [&str; 7] =
    ["name", "path", "resource", "key", "to", "availability-group", "replica-server-name"];

/// A conflict between a user's edit and the new exports.
pub(super) struct Disagreement {
    /// The name of the object; empty for the cluster.
    pub(super) name: String,
    pub(super) key: String,
    pub(super) text: String,
}

impl Disagreement {
    fn new(table: &Table, key: &str, text: String) -> Self {
        Disagreement {
            name: table.get("name").and_then(Item::as_str).unwrap_or_default().to_owned(),
            key: key.to_owned(),
            text,
        }
    }
}

/// Returns the merged estate and the conflicts, in which the user's edit wins. Returns `None` if `theirs` is not TOML.
pub(super) fn estate(last: &str, theirs: &str, new: &str) -> Option<(String, Vec<Disagreement>)> {
    let [last, theirs, new] = [last, theirs, new].map(|text| text.parse::<DocumentMut>().ok());
    let (mut theirs, mut disagreements) = (theirs?, Vec::new());
    merge(&last.unwrap_or_default(), &mut theirs, new?.as_table(), "the estate", &mut disagreements);
    Some((theirs.to_string(), disagreements))
}

fn merge(last: &Table, theirs: &mut Table, new: &Table, of: &str, disagreements: &mut Vec<Disagreement>) {
    let keys: Vec<&str> =
        new.iter().chain(last.iter().filter(|(key, _)| !new.contains_key(key))).map(|(key, _)| key).collect();
    for key in keys {
        let (was, will) = (last.get(key), new.get(key));
        let sample = will.or(was).unwrap_or(&Item::None);
        let mut item = theirs.get(key).cloned().unwrap_or_default();
        if sample.is_table() {
            let [was, mut table, will] = [was, Some(&item), will]
                .map(|item| item.and_then(|item| item.clone().into_table().ok()).unwrap_or_default());
            merge(&was, &mut table, &will, &format!("[{key}]"), disagreements);
            item = if table.is_empty() { Item::None } else { Item::Table(table) };
        } else if [was, Some(&item), will].into_iter().flatten().any(Item::is_array_of_tables) {
            // An empty list is written as `file = []`, and becomes an array of tables once it has an entry.
            let empty = will.filter(|will| will.is_value()).cloned().unwrap_or_default();
            let [was, list, will] = [was, Some(&item), will].map(|item| {
                item.and_then(|item| item.clone().into_array_of_tables().ok()).unwrap_or_default()
            });
            let merged = merge_list(&was, list, &will, key, disagreements);
            // The whitespace around a key differs between `key = []` and `[[key]]`.
            if item.is_value() != merged.is_empty()
                && let Some(mut key) = theirs.key_mut(key)
            {
                key.leaf_decor_mut().clear();
            }
            item = if merged.is_empty() { empty } else { Item::ArrayOfTables(merged) };
        } else if key == "name" && of.starts_with("account ") && !item.is_none() {
            // The tables were matched by it, so both spellings mean one account.
            continue;
        } else if key == "unknown" {
            // A key that the user removed from `unknown` stays known, and so does everything in a hand-written table.
            let [was, mut open, will] = [was, Some(&item), will].map(|item| -> BTreeSet<String> {
                item.and_then(Item::as_array)
                    .into_iter()
                    .flatten()
                    .filter_map(Value::as_str)
                    .map(str::to_owned)
                    .collect()
            });
            if was == will || last.is_empty() && !theirs.is_empty() {
                continue;
            }
            open.retain(|key| will.contains(key) || !was.contains(key));
            open.extend(&will - &was);
            let mut list: Value = open.iter().collect();
            list.decor_mut().clone_from(&item.as_value().map(Value::decor).cloned().unwrap_or_default());
            item = if open.is_empty() { Item::None } else { Item::Value(list) };
        } else {
            let [before, now, after] = [was, Some(&item), will].map(shown);
            if same(&now, &after) {
                continue;
            }
            if !same(&now, &before) {
                disagreements.push(Disagreement::new(
                    new,
                    key,
                    format!("`{key}` of {of} stays {now}, but the export has {after}"),
                ));
                continue;
            }
            let comment = item
                .as_value()
                .map(|value| value.decor().clone())
                .filter(|decor| Some(decor) != was.and_then(Item::as_value).map(Value::decor));
            item = will.cloned().unwrap_or_default();
            if let (Some(value), Some(comment)) = (item.as_value_mut(), comment) {
                *value.decor_mut() = comment;
            }
        }
        // Indexing keeps the comment above the key.
        theirs[key] = item;
    }
}

fn merge_list(
    last: &ArrayOfTables,
    theirs: ArrayOfTables,
    new: &ArrayOfTables,
    kind: &str,
    disagreements: &mut Vec<Disagreement>,
) -> ArrayOfTables {
    let exported: BTreeSet<String> =
        new.iter().filter_map(|table| table.get("name")?.as_str()).map(folded).collect();
    let name = |table: &Table| {
        let name = IDENTITY.iter().filter_map(|key| table.get(key)?.as_str()).collect::<Vec<_>>().join(" ");
        if kind == "account" { account_name(&name, &exported) } else { name }
    };
    let [last, mut unseen] = [last, new]
        .map(|list| list.iter().map(|table| (folded(&name(table)), table)).collect::<BTreeMap<_, _>>());
    let mut merged = ArrayOfTables::new();
    for mut table in theirs {
        let (id, of) = (folded(&name(&table)), format!("{kind} `{}`", name(&table)));
        match (last.get(&id), unseen.remove(&id)) {
            (was, Some(will)) => {
                merge(was.copied().unwrap_or(&Table::new()), &mut table, will, &of, disagreements);
            }
            (Some(was), None) if values(was) == values(&table) => continue,
            (Some(_), None) => disagreements.push(Disagreement::new(
                &table,
                "",
                format!("{of} stays because it was changed by hand, but the export does not have it"),
            )),
            (None, None) => {}
        }
        merged.push(table);
    }
    for (id, table) in unseen {
        match last.contains_key(&id) {
            true => disagreements.push(Disagreement::new(
                table,
                "",
                format!("{kind} `{}` stays removed, but the export has it", name(table)),
            )),
            false => merged.push(unplaced(table.clone())),
        }
    }
    merged
}

/// The name under which an export has an account that people wrote with its domain, or without its `$`.
fn account_name(written: &str, exported: &BTreeSet<String>) -> String {
    let name = without_domain(written);
    let has = |name: &str| exported.contains(&folded(name));
    if name.ends_with('$') || has(&name) || !has(&format!("{name}$")) { name } else { name + "$" }
}

/// Returns the content of a table and of those below it, without comments and layout.
fn values(table: &Table) -> Option<toml::Table> {
    DocumentMut::from(table.clone()).to_string().parse().ok()
}

/// Clears the position of a table from another document, so that it is written after its predecessor.
fn unplaced(mut table: Table) -> Table {
    table.set_position(None);
    for list in table.iter_mut().filter_map(|(_, item)| item.as_array_of_tables_mut()) {
        *list = std::mem::take(list).into_iter().map(unplaced).collect();
    }
    table
}

/// Formats a value without its comments and in canonical quoting, for comparison and messages.
fn shown(item: Option<&Item>) -> String {
    let value = item
        .and_then(Item::as_value)
        .and_then(|value| value.clone().decorated("", "").to_string().parse::<toml::Value>().ok());
    value.map_or("no value".to_owned(), |value| value.to_string())
}

fn same(a: &str, b: &str) -> bool {
    folded(a) == folded(b)
}
