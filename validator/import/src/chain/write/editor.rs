//! Reads and sets the keys of an estate file, and keeps its comments.

use std::collections::BTreeSet;

use callboard_check::words::accounts::same_account;
use callboard_check::words::names::{folded, same_name};
use toml_edit::{Array, DocumentMut, Item, Table, TableLike, Value};

use crate::notes::Notes;

/// A position behind every table of a file, so that the user's own tables stay at the top.
const END_OF_FILE: isize = isize::MAX;
/// The length above which a list has one entry on each line.
const MAX_LIST_WIDTH: usize = 80;

/// The kinds of table that facts are written to. An estate has one `Directory`, and many of the others.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Directory,
    Account,
    Trust,
    Client,
    Service,
    Call,
    Check,
}

impl Kind {
    fn path(self) -> &'static [&'static str] {
        match self {
            Kind::Directory => &["directory"],
            Kind::Account => &["directory", "account"],
            Kind::Trust => &["directory", "trust"],
            Kind::Client => &["client"],
            Kind::Service => &["service"],
            Kind::Call => &["call"],
            Kind::Check => &["logon-check"],
        }
    }
}

/// One table of the estate: its kind, and its position among those of that kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Entry(pub(super) Kind, pub(super) usize);

pub(super) const DIRECTORY: Entry = Entry(Kind::Directory, 0);

pub(super) struct Editor<'a> {
    pub(super) document: &'a mut DocumentMut,
    pub(super) notes: &'a mut Notes,
    /// The name of the file whose facts are being written.
    pub(super) source: &'a str,
    /// The keys that the files decide, whether or not their values have changed.
    pub(super) decided: BTreeSet<(Entry, &'static str)>,
}

impl Editor<'_> {
    fn table(&self, Entry(kind, at): Entry) -> Option<&dyn TableLike> {
        let item = kind.path().iter().try_fold(self.document.as_item(), |item, key| item.get(key))?;
        if kind == Kind::Directory { item } else { item.get(at)? }.as_table_like()
    }

    /// Returns `[directory]` or a list of tables, in the form with headings. Anything else in its place is an
    /// error of the file, which is left to `validate`.
    fn container(&mut self, kind: Kind) -> Option<&mut Item> {
        let mut item = self.document.as_item_mut();
        for key in kind.path() {
            let parent = item.as_table_mut()?;
            let is_table = *key == "directory";
            let is_empty = parent.get(key).is_none_or(|item| item.as_array().is_some_and(Array::is_empty));
            let converted = match parent.get(key).filter(|item| item.is_value()).cloned() {
                _ if is_empty => Some(if is_table { toml_edit::table() } else { toml_edit::array() }),
                Some(inline) if is_table => inline.into_table().ok().map(Item::Table),
                Some(inline) => inline.into_array_of_tables().ok().map(Item::ArrayOfTables),
                None => None,
            };
            if let Some(converted) = converted {
                parent.remove(key);
                parent.insert(key, converted);
            }
            item = parent.get_mut(key)?;
        }
        Some(item)
    }

    fn table_mut(&mut self, Entry(kind, at): Entry) -> Option<&mut Table> {
        let item = self.container(kind)?;
        if kind == Kind::Directory { item.as_table_mut() } else { item.as_array_of_tables_mut()?.get_mut(at) }
    }

    pub(super) fn all(&self, kind: Kind) -> Vec<Entry> {
        (0..).map(|at| Entry(kind, at)).take_while(|entry| self.table(*entry).is_some()).collect()
    }

    pub(super) fn named(&self, kind: Kind, name: &str) -> Option<Entry> {
        self.all(kind).into_iter().find(|entry| same_name(self.text(*entry, "name"), name))
    }

    /// Lists the calls whose `from` or `to` is a client or service.
    pub(super) fn calls(&self, end: &str, party: Entry) -> Vec<Entry> {
        let is_own = |call: &Entry| same_name(self.text(*call, end), self.text(party, "name"));
        self.all(Kind::Call).into_iter().filter(is_own).collect()
    }

    pub(super) fn get(&self, entry: Entry, key: &str) -> Option<&Value> {
        self.table(entry)?.get(key)?.as_value()
    }

    /// Returns the text of a key; empty if the key is left out.
    pub(super) fn text(&self, entry: Entry, key: &str) -> &str {
        self.get(entry, key).and_then(Value::as_str).unwrap_or_default().trim()
    }

    pub(super) fn list(&self, entry: Entry, key: &str) -> Vec<String> {
        let values = self.get(entry, key).and_then(Value::as_array).into_iter().flatten();
        values.filter_map(Value::as_str).map(str::to_owned).collect()
    }

    /// Adds a table with the keys that identify it.
    pub(super) fn add(&mut self, kind: Kind, keys: &[(&str, &str)]) -> Entry {
        let entry = Entry(kind, self.all(kind).len());
        let mut table: Table = keys.iter().copied().collect();
        table.set_position(Some(END_OF_FILE));
        if let Some(tables) = self.container(kind).and_then(Item::as_array_of_tables_mut) {
            tables.push(table);
        }
        entry
    }

    pub(super) fn delete(&mut self, Entry(kind, at): Entry) {
        if let Some(tables) = self.container(kind).and_then(Item::as_array_of_tables_mut) {
            tables.remove(at);
        }
    }

    /// Sets a key to a fact, and reports it if the estate had another value.
    pub(super) fn set(&mut self, entry: Entry, key: &'static str, value: impl Into<Value>) {
        let value = value.into();
        self.decided.insert((entry, key));
        match self.get(entry, key) {
            Some(old) if is_same(old, &value) => return,
            Some(old) => {
                let change = describe_change(old, &value);
                self.report(format!("`{key}` of {} {change}", self.label(entry)));
            }
            None => {}
        }
        self.put(entry, key, value);
    }

    pub(super) fn set_list(&mut self, entry: Entry, key: &'static str, items: &[String]) {
        self.set(entry, key, list_value(items));
    }

    /// Sets a key without a report.
    pub(super) fn put(&mut self, entry: Entry, key: &str, mut value: Value) {
        if let Some(old) = self.get(entry, key) {
            *value.decor_mut() = old.decor().clone();
        }
        if let Some(table) = self.table_mut(entry) {
            table.set_implicit(false);
            // Indexing keeps the comment above the key.
            table[key] = Item::Value(value);
        }
    }

    /// Adds entries to a list and removes others, without a report. An empty list is left out.
    pub(super) fn update_list(&mut self, entry: Entry, key: &str, add: &[String], remove: &[String]) {
        let mut items = self.list(entry, key);
        items.retain(|item| !add.iter().chain(remove).any(|other| same_name(item, other)));
        items.extend_from_slice(add);
        if items.is_empty() { self.remove(entry, key) } else { self.put(entry, key, list_value(&items)) }
    }

    pub(super) fn remove(&mut self, entry: Entry, key: &str) {
        if self.get(entry, key).is_some()
            && let Some(table) = self.table_mut(entry)
        {
            table.remove(key);
        }
    }

    pub(super) fn report(&mut self, text: String) {
        self.notes.push_finding(self.source, text);
    }

    /// Names a table for a message.
    pub(super) fn label(&self, entry: Entry) -> String {
        let text = |key| self.text(entry, key);
        match entry.0 {
            Kind::Directory => "[directory]".to_owned(),
            Kind::Account => format!("account {}", text("name")),
            Kind::Trust => format!("the trust of {} in {}", text("trusting"), text("trusted")),
            Kind::Client => format!("client {}", text("name")),
            Kind::Service => format!("service \"{}\"", text("name")),
            Kind::Check => format!("the check `{}`", text("kind")),
            Kind::Call => format!("the call from \"{}\" to \"{}\"", text("from"), text("to")),
        }
    }
}

fn list_value(items: &[String]) -> Value {
    let mut list: Array = items.iter().collect();
    if items.len() > 1 && items.iter().map(|item| item.len() + 4).sum::<usize>() > MAX_LIST_WIDTH {
        list.iter_mut().for_each(|item| item.decor_mut().set_prefix("\n    "));
        list.set_trailing_comma(true);
        list.set_trailing("\n");
    }
    list.into()
}

/// Lists the entries of one list that another lacks.
fn missing_from<'a>(other: &Array, list: &'a Array) -> Vec<&'a str> {
    let known: BTreeSet<String> = other.iter().filter_map(Value::as_str).map(folded).collect();
    list.iter().filter_map(Value::as_str).filter(|item| !known.contains(&folded(item))).collect()
}

fn is_same(old: &Value, new: &Value) -> bool {
    match (old, new) {
        (Value::Array(old), Value::Array(new)) => {
            missing_from(old, new).is_empty() && missing_from(new, old).is_empty()
        }
        (Value::String(old), Value::String(new)) => {
            same_name(old.value(), new.value()) || same_account(old.value(), new.value())
        }
        (Value::Integer(old), Value::Boolean(new)) => *old.value() == i64::from(*new.value()),
        _ => plain(old) == plain(new),
    }
}

fn describe_change(old: &Value, new: &Value) -> String {
    let (Value::Array(old), Value::Array(new)) = (old, new) else {
        return format!("is {}, not {}", plain(new), plain(old));
    };
    match (missing_from(old, new).join(", "), missing_from(new, old).join(", ")) {
        (added, removed) if removed.is_empty() => format!("also has {added}"),
        (added, removed) if added.is_empty() => format!("does not have {removed}"),
        (added, removed) => format!("has {added}, and not {removed}"),
    }
}

fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.clone().decorated("", "").to_string(), str::to_owned)
}
