//! Merges overrides into a TOML tree. Tables merge by key, arrays of tables merge by name, and other values
//! are replaced.

use std::collections::{HashMap, HashSet, VecDeque};

use super::tree::{Node, Table, Tree};
use super::{Complaint, Complaints};
use crate::words::accounts;
use crate::words::names::folded;

/// The key by which a scenario's override of its estate deletes a whole entry of an array of tables, as in
/// `remove = true`.
const REMOVE_KEY: &str = "remove";
/// The key by which a scenario's override of its estate deletes keys from a table, as in `unset = ["key"]`.
const UNSET_KEY: &str = "unset";

/// Merges the overrides in `change` into the TOML tree `base`. In an entry of an array of tables, `remove =
/// true` deletes the entry and `unset = ["key"]` deletes keys. Returns errors, such as the removal of an
/// entry that does not exist.
pub fn merge_overrides(base: &mut Tree, change: Tree) -> Vec<Complaint> {
    let mut complaints = Complaints::default();
    merge_value(base, change, &mut complaints);
    complaints.into_list()
}

fn merge_value(base: &mut Tree, change: Tree, complaints: &mut Complaints) {
    match (&mut base.node, change.node) {
        (Node::Table(into), Node::Table(from)) => merge_table(into, from, complaints),
        (Node::Array(into), Node::Array(from)) if is_array_of_tables(&from) => {
            merge_entries(into, from, complaints);
        }
        (_, node) => *base = remove_unset_directive(Tree { place: change.place, node }),
    }
}

fn merge_table(into: &mut Table, from: Table, complaints: &mut Complaints) {
    let positions = |into: &Table| -> HashMap<String, usize> {
        into.iter().enumerate().map(|(position, (key, _))| (key.value.clone(), position)).collect()
    };
    let mut known = positions(into);
    for (key, value) in from {
        match known.get(&key.value) {
            Some(position) => merge_value(&mut into[*position].1, value, complaints),
            None if key.value == UNSET_KEY => {
                unset_keys(into, &value, complaints);
                known = positions(into);
            }
            None => {
                known.insert(key.value.clone(), into.len());
                into.push((key, remove_unset_directive(value)));
            }
        }
    }
}

fn is_array_of_tables(items: &[Tree]) -> bool {
    !items.is_empty() && items.iter().all(|item| matches!(item.node, Node::Table(_)))
}

/// Merges two TOML arrays of tables: each entry of `from` is merged into the first entry of `into` with the
/// same name, or else appended.
fn merge_entries(into: &mut Vec<Tree>, from: Vec<Tree>, complaints: &mut Complaints) {
    let mut entries: Vec<Option<Tree>> = std::mem::take(into).into_iter().map(Some).collect();
    let mut named: HashMap<String, VecDeque<usize>> = HashMap::new();
    let add_to_index = |named: &mut HashMap<String, VecDeque<usize>>, entry: &Tree, position| {
        if let Some(identity) = entry_merge_key(entry) {
            named.entry(identity).or_default().push_back(position);
        }
    };
    for (position, entry) in entries.iter().flatten().enumerate() {
        add_to_index(&mut named, entry, position);
    }
    for entry in from {
        let same_named = entry_merge_key(&entry).and_then(|identity| named.get_mut(&identity));
        let removed = matches!(entry.get(REMOVE_KEY), Some(Tree { node: Node::Boolean(true), .. }));
        match same_named
            .and_then(|same_named| if removed { same_named.pop_front() } else { same_named.front().copied() })
        {
            Some(position) if removed => entries[position] = None,
            Some(position) => {
                merge_value(entries[position].as_mut().expect("it has not been removed"), entry, complaints);
            }
            None if removed => complaints.push("SYN006", entry.place, || {
                let help = "use the same name as in the estate";
                ("the estate has no such entry to remove".to_owned(), Some(help.to_owned()))
            }),
            None => {
                add_to_index(&mut named, &entry, entries.len());
                entries.push(Some(remove_unset_directive(entry)));
            }
        }
    }
    into.extend(entries.into_iter().flatten());
}

/// Returns the text by which an override is matched to an entry of an array of tables: its name, its path,
/// the resource and key of a checkpoint, or the group and server of a replica.
fn entry_merge_key(entry: &Tree) -> Option<String> {
    let text = |key: &str| entry.get(key).and_then(Tree::text).map(folded);
    text("name")
        .or_else(|| text("path").map(|path| path.replace('/', "\\").trim_end_matches('\\').to_owned()))
        .or_else(|| Some(format!("{}\n{}", text("resource")?, text("key").unwrap_or_default())))
        .or_else(|| Some(format!("{}\n{}", text("availability-group")?, text("replica-server-name")?)))
        .or_else(|| text("to").map(|to| folded(&accounts::normalize_account(&to))))
}

fn unset_keys(table: &mut Table, keys: &Tree, complaints: &mut Complaints) {
    let Node::Array(keys) = &keys.node else {
        return complaints.push("SYN003", keys.place, || {
            let message = format!("expected an array of keys, found {}", keys.node.kind());
            (message, Some("for example `unset = [\"profile\"]`".to_owned()))
        });
    };
    let keys: HashSet<&str> = keys.iter().filter_map(Tree::text).collect();
    table.retain(|(name, _)| !keys.contains(name.value.as_str()));
}

/// Removes the directive `unset = [...]` from a table that an override adds, because a new table has no keys
/// to delete.
fn remove_unset_directive(mut tree: Tree) -> Tree {
    if let Node::Table(table) = &mut tree.node {
        table.retain(|(name, _)| name.value != UNSET_KEY);
    }
    tree
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::source::Sources;
    use crate::syntax::tree::parse;

    fn parse_tree(text: &str) -> Tree {
        let mut sources = Sources::default();
        let source = sources.add("x.toml", text);
        let (tree, complaints) = parse(source, text);
        assert_eq!(complaints, []);
        tree
    }

    fn overlaid(base: &str, change: &str) -> Tree {
        let mut base = parse_tree(base);
        assert_eq!(merge_overrides(&mut base, parse_tree(change)), []);
        base
    }

    fn entry_names(tree: &Tree, list: &str) -> Vec<String> {
        match tree.get(list).map(|list| &list.node) {
            Some(Node::Array(entries)) => {
                entries.iter().filter_map(|entry| entry.get("name")?.text().map(str::to_owned)).collect()
            }
            _ => Vec::new(),
        }
    }

    const BASE_TOML: &str = "windows = \"2016\"\n[[node]]\nname = \"N1\"\nweight = 1\nregistry = \"a.reg\"\n[[node]]\nname = \"N2\"\n";

    #[test]
    fn a_named_entry_is_merged_and_a_new_one_is_appended() {
        let result = overlaid(
            BASE_TOML,
            "windows = \"2019\"\n[[node]]\nname = \"n1\"\nweight = 0\n[[node]]\nname = \"N3\"\n",
        );
        assert_eq!(entry_names(&result, "node"), ["n1", "N2", "N3"]);
        let Some(Node::Array(nodes)) = result.get("node").map(|list| &list.node) else { panic!() };
        assert_eq!(nodes[0].get("weight").map(|value| &value.node), Some(&Node::Integer(0)));
        assert_eq!(nodes[0].get("registry").and_then(Tree::text), Some("a.reg"));
        assert_eq!(result.get("windows").and_then(Tree::text), Some("2019"));
    }

    #[test]
    fn remove_deletes_an_entry_and_unset_a_key() {
        let result = overlaid(
            BASE_TOML,
            "[[node]]\nname = \"N1\"\nunset = [\"registry\"]\n[[node]]\nname = \"N2\"\nremove = true\n",
        );
        assert_eq!(entry_names(&result, "node"), ["N1"]);
        let Some(Node::Array(nodes)) = result.get("node").map(|list| &list.node) else { panic!() };
        assert!(nodes[0].get("registry").is_none());
        assert!(nodes[0].get("unset").is_none());
    }

    #[test]
    fn removing_a_missing_entry_is_an_error() {
        let mut base = parse_tree(BASE_TOML);
        let complaints = merge_overrides(&mut base, parse_tree("[[node]]\nname = \"N9\"\nremove = true\n"));
        assert_eq!(complaints.len(), 1);
        assert_eq!(entry_names(&base, "node"), ["N1", "N2"]);
    }

    #[test]
    fn a_list_of_plain_values_is_replaced() {
        let result = overlaid("depends-on = [\"a\", \"b\"]", "depends-on = [\"c\"]");
        let Some(Node::Array(items)) = result.get("depends-on").map(|list| &list.node) else { panic!() };
        assert_eq!(items.iter().filter_map(Tree::text).collect::<Vec<_>>(), ["c"]);
    }
}
