//! A three-way merge of the previously generated estate, the user's edited copy, and the newly generated
//! estate.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::survey::directory::account_name;
use callboard_check::survey::trusts;
use callboard_check::words::names::folded;
use callboard_sim::delegation::trust::Trusts;
use toml_edit::{ArrayOfTables, DocumentMut, Item, Table, Value};

use super::instances::DIFFERENCE_KEYS;

/// The estate keys that identify one TOML table among those of an array, such as `[[node]]`.
const IDENTIFYING_KEYS: [&str; 7] =
    ["name", "path", "resource", "key", "to", "availability-group", "replica-server-name"];

const SERVER_OBJECT: &str = "server-object";
const NEEDED: &str = "needed";
pub(super) const IMPORT_WARNING: &str = "import-warning";

/// A conflict between a user's edit and the new exports.
pub(super) struct MergeConflict {
    /// The name of the object that the conflict is about. Empty for the cluster.
    pub(super) object_name: String,
    pub(super) key: String,
    /// What stays in the estate, as a clause.
    ours: String,
    /// What the source of the new estate says instead, without a subject.
    theirs: String,
    pub(super) kind: ConflictKind,
}

/// The side on which a conflict began.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ConflictKind {
    /// The user has overruled what the exports still say.
    Overruled,
    /// The exports have changed since, so the edit hides something that the user has not seen.
    ExportChanged,
    /// The user has edited an `[[import-warning]]`, which is no fact about the cluster.
    Warning,
}

impl MergeConflict {
    fn new(table: &Table, key: &str, kind: ConflictKind, ours: String, theirs: String) -> Self {
        MergeConflict {
            object_name: table.get("name").and_then(Item::as_str).unwrap_or_default().to_owned(),
            key: key.to_owned(),
            ours,
            theirs,
            kind: if table.contains_key("source") && table.contains_key("text") {
                ConflictKind::Warning
            } else {
                kind
            },
        }
    }

    /// Words the conflict. `source` is what the new estate was made of, such as "the export".
    pub(super) fn describe(&self, source: &str) -> String {
        format!("{}, but {source} {}", self.ours, self.theirs)
    }
}

/// Applies the changes between two generated estates to the user's `edited` copy. Returns the result and the
/// conflicts, in which the user's edit wins, or `None` if `edited` is not TOML.
pub(super) fn merge_three_way(last: &str, edited: &str, new: &str) -> Option<(String, Vec<MergeConflict>)> {
    let domains = [new, edited].into_iter().map(trusts::of_text).find(|domains| !domains.is_one_domain());
    let mut domains = domains.unwrap_or_default();
    let [last, edited, new] = [last, edited, new].map(|text| text.parse::<DocumentMut>().ok());
    let (mut edited, new, mut disagreements) = (edited?, new?, Vec::new());
    let accounts = new.get("directory").and_then(|directory| directory.get("account")?.as_array_of_tables());
    for name in accounts.into_iter().flatten().filter_map(|account| account.get("name")?.as_str()) {
        trusts::add_domain_of_account(&mut domains, name);
    }
    merge_tables(
        &last.unwrap_or_default(),
        &mut edited,
        new.as_table(),
        None,
        "the estate",
        &domains,
        &mut disagreements,
    );
    Some((edited.to_string(), disagreements))
}

fn merge_tables(
    last: &Table,
    edited: &mut Table,
    new: &Table,
    array_key: Option<&str>,
    table_label: &str,
    domains: &Trusts,
    disagreements: &mut Vec<MergeConflict>,
) {
    let was_written_by_hand = last.is_empty() && !edited.is_empty();
    let keys: Vec<&str> =
        new.iter().chain(last.iter().filter(|(key, _)| !new.contains_key(key))).map(|(key, _)| key).collect();
    for key in keys {
        let (old_item, new_item) = (last.get(key), new.get(key));
        let sample = new_item.or(old_item).unwrap_or(&Item::None);
        let mut item = edited.get(key).cloned().unwrap_or_default();
        if sample.is_table() {
            let [old_item, mut table, new_item] = [old_item, Some(&item), new_item]
                .map(|item| item.and_then(|item| item.clone().into_table().ok()).unwrap_or_default());
            merge_tables(&old_item, &mut table, &new_item, None, &format!("[{key}]"), domains, disagreements);
            item = if table.is_empty() { Item::None } else { Item::Table(table) };
        } else if [old_item, Some(&item), new_item].into_iter().flatten().any(Item::is_array_of_tables) {
            // An empty list is written as `file = []`, and becomes an array of tables once it has an entry.
            let empty = new_item.filter(|new_item| new_item.is_value()).cloned().unwrap_or_default();
            let [old_item, list, new_item] = [old_item, Some(&item), new_item].map(|item| {
                item.and_then(|item| item.clone().into_array_of_tables().ok()).unwrap_or_default()
            });
            let merged = merge_table_arrays(&old_item, list, &new_item, key, domains, disagreements);
            // The whitespace around a key differs between `key = []` and `[[key]]`.
            if item.is_value() != merged.is_empty()
                && let Some(mut key) = edited.key_mut(key)
            {
                key.leaf_decor_mut().clear();
            }
            item = if merged.is_empty() { empty } else { Item::ArrayOfTables(merged) };
        } else if key == "name" && array_key == Some("account") && !item.is_none() {
            // The tables were matched by it, so both spellings mean one account.
            continue;
        } else if key == NEEDED && array_key == Some(SERVER_OBJECT) {
            // An import can find evidence that an object is needed, but none that it is not.
            if new_item.is_some() && !last.contains_key("unknown")
                || format_value(Some(&item)) != format_value(old_item)
            {
                continue;
            }
            item = new_item.cloned().unwrap_or_default();
        } else if key == "unknown" {
            // A key that the user removed from `unknown` stays known, and so does everything in a
            // hand-written table.
            let [old_item, mut unknown_keys, new_item] =
                [old_item, Some(&item), new_item].map(|item| -> BTreeSet<String> {
                    item.and_then(Item::as_array)
                        .into_iter()
                        .flatten()
                        .filter_map(Value::as_str)
                        .map(str::to_owned)
                        .collect()
                });
            // The lists of an account come from the export even there.
            let is_by_hand = was_written_by_hand && array_key != Some("account");
            if old_item == new_item || is_by_hand {
                continue;
            }
            unknown_keys.retain(|key| new_item.contains(key) || !old_item.contains(key));
            unknown_keys.extend(&new_item - &old_item);
            let mut list: Value = unknown_keys.iter().collect();
            list.decor_mut().clone_from(&item.as_value().map(Value::decor).cloned().unwrap_or_default());
            item = if unknown_keys.is_empty() { Item::None } else { Item::Value(list) };
        } else {
            let [before, now, after] = [old_item, Some(&item), new_item].map(format_value);
            if eq_ignore_case(&now, &after) {
                continue;
            }
            if !eq_ignore_case(&now, &before) {
                let has_changed = !last.is_empty() && !eq_ignore_case(&before, &after);
                disagreements.push(MergeConflict::new(
                    new,
                    key,
                    if has_changed { ConflictKind::ExportChanged } else { ConflictKind::Overruled },
                    format!("`{key}` of {table_label} stays {now}"),
                    format!("has {after}"),
                ));
                continue;
            }
            let comment = item
                .as_value()
                .map(|value| value.decor().clone())
                .filter(|decor| Some(decor) != old_item.and_then(Item::as_value).map(Value::decor));
            item = new_item.cloned().unwrap_or_default();
            if let (Some(value), Some(comment)) = (item.as_value_mut(), comment) {
                *value.decor_mut() = comment;
            }
        }
        // Indexing keeps the comment above the key.
        edited[key] = item;
    }
    // A key that a person has listed as unknown is known once an export has it.
    if let Some(unknown) =
        edited.get_mut("unknown").and_then(Item::as_array_mut).filter(|_| !new.contains_key("unknown"))
    {
        unknown
            .retain(|key| key.as_str().is_none_or(|key| !new.contains_value(key) || last.contains_key(key)));
        if unknown.is_empty() {
            edited.remove("unknown");
        }
    }
}

fn merge_table_arrays(
    last: &ArrayOfTables,
    edited: ArrayOfTables,
    new: &ArrayOfTables,
    kind: &str,
    domains: &Trusts,
    disagreements: &mut Vec<MergeConflict>,
) -> ArrayOfTables {
    let exported: BTreeSet<String> = new
        .iter()
        .filter_map(|table| table.get("name")?.as_str())
        .map(|name| folded(&account_name(domains, name)))
        .collect();
    let name = |table: &Table| {
        let name =
            IDENTIFYING_KEYS.iter().filter_map(|key| table.get(key)?.as_str()).collect::<Vec<_>>().join(" ");
        let text = |key| table.get(key).and_then(Item::as_str).unwrap_or_default();
        match kind {
            "account" => exported_account_name(&name, &exported, domains),
            "call" => format!("{} to {name}", text("from")),
            SERVER_OBJECT => format!("{} {name}", text("kind")),
            IMPORT_WARNING => text("text").to_owned(),
            "direct-client" => format!("{} {name}", text("host")),
            "logon-check" => ["kind", "computer", "target", "account"].map(text).join(" "),
            "trust" => format!("{} {}", text("trusted"), text("trusting")),
            _ => name,
        }
    };
    // Namesakes are matched in their order, so that none is lost.
    let ids = |list: &ArrayOfTables| -> Vec<(String, usize)> {
        let mut counts = BTreeMap::new();
        let number =
            |name: String| (name.clone(), *counts.entry(name).and_modify(|count| *count += 1).or_insert(0));
        list.iter().map(|table| folded(&name(table))).map(number).collect()
    };
    let [last, mut unseen] =
        [last, new].map(|list| ids(list).into_iter().zip(list).collect::<BTreeMap<_, _>>());
    let mut merged = ArrayOfTables::new();
    for (id, mut table) in ids(&edited).into_iter().zip(edited) {
        let table_label = format!("{kind} `{}`", name(&table));
        match (last.get(&id), unseen.remove(&id)) {
            (old_table, Some(new_table)) => {
                merge_tables(
                    old_table.copied().unwrap_or(&Table::new()),
                    &mut table,
                    new_table,
                    Some(kind),
                    &table_label,
                    domains,
                    disagreements,
                );
            }
            (Some(old_table), None) if table_values(old_table) == table_values(&table) => continue,
            // The difference is gone, but the person's word on `needed` holds for the next one.
            (Some(_), None) if kind == SERVER_OBJECT => {
                table.retain(|key, _| !DIFFERENCE_KEYS.contains(&key));
            }
            (Some(_), None) => disagreements.push(MergeConflict::new(
                &table,
                "",
                ConflictKind::ExportChanged,
                format!("{table_label} stays because it was changed by hand"),
                "does not have it".to_owned(),
            )),
            (None, None) => {}
        }
        merged.push(table);
    }
    for (id, table) in unseen {
        match last.contains_key(&id) {
            // Deleting a warning accepts it.
            true if kind == IMPORT_WARNING => {}
            true => disagreements.push(MergeConflict::new(
                table,
                "",
                ConflictKind::Overruled,
                format!("{kind} `{}` stays removed", name(table)),
                "has it".to_owned(),
            )),
            false => merged.push(clear_document_position(table.clone())),
        }
    }
    merged
}

/// Returns the exports' name for an account that the user wrote with its domain, or without its `$`.
fn exported_account_name(written: &str, exported: &BTreeSet<String>, domains: &Trusts) -> String {
    let name = account_name(domains, written);
    let has = |name: &str| exported.contains(&folded(name));
    if name.ends_with('$') || has(&name) || !has(&format!("{name}$")) { name } else { name + "$" }
}

/// Returns the content of a TOML table and its subtables, without comments and layout.
fn table_values(table: &Table) -> Option<toml::Table> {
    DocumentMut::from(table.clone()).to_string().parse().ok()
}

/// Clears the position that a TOML table had in another document, so that it is written after the table
/// before it in this one.
fn clear_document_position(mut table: Table) -> Table {
    table.set_position(None);
    for list in table.iter_mut().filter_map(|(_, item)| item.as_array_of_tables_mut()) {
        *list = std::mem::take(list).into_iter().map(clear_document_position).collect();
    }
    table
}

/// Formats a value without its comments and in canonical quoting, for comparison and messages.
fn format_value(item: Option<&Item>) -> String {
    let value = item
        .and_then(Item::as_value)
        .and_then(|value| value.clone().decorated("", "").to_string().parse::<toml::Value>().ok());
    value.map_or("no value".to_owned(), |value| value.to_string())
}

fn eq_ignore_case(a: &str, b: &str) -> bool {
    folded(a) == folded(b)
}
