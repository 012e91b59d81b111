//! Edits the TOML of an estate file while preserving its formatting and comments.

use toml_edit::{Array, DocumentMut, InlineTable, Item, TableLike, value};

use super::edit::{EstateEdit, EstateTable, EstateValue};
use crate::words::dependencies::parse_expression;
use crate::words::lists;
use crate::words::names::same_name;

/// Applies the edits to a text, skipping those whose table is missing. Returns `None` if the text is not
/// TOML.
pub(super) fn apply_edits(text: &str, edits: &[&EstateEdit]) -> Option<String> {
    let mut document: DocumentMut = text.parse().ok()?;
    for edit in edits {
        apply_edit(&mut document, edit);
    }
    Some(restore_line_endings(text, &document.to_string()))
}

/// Restores the original line endings, which `toml_edit` replaces by line feeds. A new line gets its
/// neighbor's ending.
fn restore_line_endings(before: &str, after: &str) -> String {
    let (old, new): (Vec<&str>, Vec<&str>) = (before.lines().collect(), after.lines().collect());
    let ended = before.split_inclusive('\n').filter(|line| line.ends_with('\n'));
    let endings: Vec<&str> = ended.map(|line| if line.ends_with("\r\n") { "\r\n" } else { "\n" }).collect();
    let mut text = String::with_capacity(after.len() + new.len());
    for change in similar::capture_diff_slices(similar::Algorithm::Patience, &old, &new) {
        for (line, was) in new[change.new_range()].iter().zip(change.old_range().start..) {
            text.push_str(line);
            text.push_str(endings.get(was).or(endings.last()).unwrap_or(&"\n"));
        }
    }
    if !before.ends_with('\n') {
        text.truncate(text.trim_end_matches(['\r', '\n']).len());
    }
    text
}

fn apply_edit(document: &mut DocumentMut, edit: &EstateEdit) {
    match edit {
        EstateEdit::Set { table, key, value } => {
            if let Some(table) = find_table(document, *table) {
                set_key(table, key, to_toml_item(value));
            }
        }
        EstateEdit::Unset { table, key } => {
            if let Some(table) = find_table(document, *table) {
                table.remove(key);
            }
        }
        EstateEdit::Depend { resource, on } => {
            if let Some(table) = find_table(document, EstateTable::Listed("resource", *resource)) {
                add_dependency(table, on);
            }
        }
        EstateEdit::Detach { resource, from } => {
            if let Some(table) = find_table(document, EstateTable::Listed("resource", *resource)) {
                remove_dependency(table, from);
            }
        }
        EstateEdit::Rename { resource, from, to } => {
            if let Some(table) = find_table(document, EstateTable::Listed("resource", *resource)) {
                rename_dependency(table, from, to);
            }
        }
        EstateEdit::Checkpoint { resource, key } => add_checkpoint(document, resource, key),
    }
}

/// Sets a key without touching the white space and the comment around the old value.
fn set_key(table: &mut dyn TableLike, key: &str, mut new: Item) {
    if let (Some(old), Some(new)) = (table.get(key).and_then(Item::as_value), new.as_value_mut()) {
        *new.decor_mut() = old.decor().clone();
    }
    table.insert(key, new);
}

fn to_toml_item(new: &EstateValue) -> Item {
    match new {
        EstateValue::Text(text) => value(text.as_str()),
        EstateValue::Number(number) => value(*number),
        EstateValue::List(items) => value(items.iter().map(String::as_str).collect::<Array>()),
    }
}

fn find_table(document: &mut DocumentMut, table: EstateTable) -> Option<&mut dyn TableLike> {
    match table {
        EstateTable::Single(name) => {
            let item = document.entry(name).or_insert_with(toml_edit::table);
            item.as_table_like_mut()
        }
        EstateTable::Listed(list, position) => nth_table(document.get_mut(list)?, position),
        EstateTable::Nested(outer, outer_position, inner, position) => {
            nth_table(nth_table(document.get_mut(outer)?, outer_position)?.get_mut(inner)?, position)
        }
    }
}

/// Returns a table from an array of tables, or from an array of inline tables.
fn nth_table(list: &mut Item, position: usize) -> Option<&mut dyn TableLike> {
    match list {
        Item::ArrayOfTables(tables) => tables.get_mut(position).map(|table| table as &mut dyn TableLike),
        Item::Value(toml_edit::Value::Array(items)) => {
            let item: &mut toml_edit::Value = items.get_mut(position)?;
            item.as_inline_table_mut().map(|table: &mut InlineTable| table as &mut dyn TableLike)
        }
        _ => None,
    }
}

const DEPENDS_ON_KEY: &str = "depends-on";

/// Returns the parts of an expression or a list of names, each with its alternatives.
fn read_parts(written: &str) -> Option<Vec<Vec<String>>> {
    if written.contains('[') {
        parse_expression(written).ok()
    } else {
        Some(lists::items(written).into_iter().map(|name| vec![name.to_owned()]).collect())
    }
}

fn write_parts(table: &mut dyn TableLike, parts: &[Vec<String>]) {
    let write = |part: &Vec<String>| {
        let names = format!("[{}]", part.join("] or ["));
        if part.len() > 1 && parts.len() > 1 { format!("({names})") } else { names }
    };
    set_key(table, DEPENDS_ON_KEY, value(Vec::from_iter(parts.iter().map(write)).join(" and ")));
}

fn add_dependency(table: &mut dyn TableLike, on: &str) {
    match table.get_mut(DEPENDS_ON_KEY).and_then(Item::as_value_mut) {
        Some(toml_edit::Value::Array(names)) => {
            // A name that stands twice may be a slip for the missing one, and Windows accepts each only once.
            let mut seen = Vec::new();
            names.retain(|name| {
                let name = name.as_str().map(str::to_lowercase);
                let is_new = !seen.contains(&name);
                seen.push(name);
                is_new
            });
            if names.iter().all(|name| name.as_str() != Some(on)) {
                names.push(on);
            }
        }
        Some(toml_edit::Value::String(expression)) => {
            let Some(mut parts) = read_parts(expression.value()) else { return };
            // An `or` list with that name is met by it, and Windows lets an expression name a resource only once.
            parts.retain(|part| !part.iter().any(|name| same_name(name, on)));
            parts.push(vec![on.to_owned()]);
            write_parts(table, &parts);
        }
        _ => set_key(table, DEPENDS_ON_KEY, value([on].into_iter().collect::<Array>())),
    }
}

fn remove_dependency(table: &mut dyn TableLike, from: &str) {
    match table.get_mut(DEPENDS_ON_KEY).and_then(Item::as_value_mut) {
        Some(toml_edit::Value::Array(names)) => {
            names.retain(|name| name.as_str() != Some(from));
            if !names.to_string().contains('\n') {
                names.fmt();
            }
        }
        Some(toml_edit::Value::String(expression)) => {
            let Some(mut parts) = read_parts(expression.value()) else { return };
            parts.iter_mut().for_each(|part| part.retain(|name| name != from));
            parts.retain(|part| !part.is_empty());
            write_parts(table, &parts);
        }
        _ => {}
    }
}

fn rename_dependency(table: &mut dyn TableLike, from: &str, to: &str) {
    match table.get_mut(DEPENDS_ON_KEY).and_then(Item::as_value_mut) {
        Some(toml_edit::Value::Array(names)) => {
            for name in names.iter_mut().filter(|name| name.as_str() == Some(from)) {
                let decor = name.decor().clone();
                *name = to.into();
                *name.decor_mut() = decor;
            }
        }
        Some(toml_edit::Value::String(expression)) => {
            let renamed = expression.value().replace(&format!("[{from}]"), &format!("[{to}]"));
            set_key(table, DEPENDS_ON_KEY, value(renamed));
        }
        _ => {}
    }
}

fn add_checkpoint(document: &mut DocumentMut, resource: &str, key: &str) {
    let mut table = toml_edit::Table::new();
    table.insert("resource", value(resource));
    table.insert("key", value(key));
    match document.get_mut("checkpoint") {
        Some(Item::ArrayOfTables(tables)) => tables.push(table),
        Some(Item::Value(toml_edit::Value::Array(items))) => {
            items.push(toml_edit::Value::InlineTable(table.into_inline_table()));
        }
        _ => {
            let mut tables = toml_edit::ArrayOfTables::new();
            tables.push(table);
            document.insert("checkpoint", Item::ArrayOfTables(tables));
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    const ESTATE: &str = "# my cluster\nname = \"K\" # short\n\n[[resource]]\nname = \"A\"\ndepends-on = [\"B\"] # both\n\n[[resource]]\nname = \"B\"\ndepends-on = \"[x] or [y]\"\n";

    fn text_after_edit(edit: &EstateEdit) -> String {
        apply_edits(ESTATE, &[edit]).unwrap()
    }

    #[test]
    fn comments_and_formatting_are_preserved() {
        let edit = EstateEdit::Depend { resource: 0, on: "C".to_owned() };
        assert_eq!(text_after_edit(&edit), ESTATE.replace("[\"B\"]", "[\"B\", \"C\"]"));
        let edit = EstateEdit::Set {
            table: EstateTable::Listed("resource", 0),
            key: DEPENDS_ON_KEY,
            value: EstateValue::List(vec!["D".to_owned()]),
        };
        assert_eq!(text_after_edit(&edit), ESTATE.replace("[\"B\"]", "[\"D\"]"));
    }

    #[test]
    fn a_dependency_expression_stays_an_expression() {
        let edit = EstateEdit::Depend { resource: 1, on: "C".to_owned() };
        assert!(text_after_edit(&edit).contains("\"([x] or [y]) and [C]\""));
        let edit = EstateEdit::Rename { resource: 1, from: "y".to_owned(), to: "z".to_owned() };
        assert!(text_after_edit(&edit).contains("\"[x] or [z]\""));
    }

    #[test]
    fn an_expression_names_no_resource_twice() {
        let [x, y] = ["x", "y"].map(|on| EstateEdit::Depend { resource: 1, on: on.to_owned() });
        assert!(apply_edits(ESTATE, &[&x, &y]).unwrap().contains("\"[x] and [y]\""));
    }

    #[test]
    fn inline_tables_stay_inline() {
        let text = "node = [{ name = \"N1\", service = [{ name = \"S\" }] }]\n";
        let edit = EstateEdit::Set {
            table: EstateTable::Nested("node", 0, "service", 0),
            key: "start-type",
            value: EstateValue::Text("Manual".to_owned()),
        };
        let after = apply_edits(text, &[&edit]).unwrap();
        assert!(after.contains("start-type = \"Manual\""), "{after}");
        assert_eq!(after.lines().count(), 1);
    }

    #[test]
    fn line_endings_are_preserved() {
        let edit = EstateEdit::Depend { resource: 0, on: "C".to_owned() };
        let text = ESTATE.replace('\n', "\r\n");
        assert_eq!(apply_edits(&text, &[&edit]).unwrap(), text.replace("[\"B\"]", "[\"B\", \"C\"]"));
    }

    #[test]
    fn an_edit_of_a_missing_table_is_skipped() {
        let edit = EstateEdit::Unset { table: EstateTable::Listed("resource", 9), key: "name" };
        assert_eq!(text_after_edit(&edit), ESTATE);
    }
}
