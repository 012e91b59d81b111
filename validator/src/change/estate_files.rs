//! From a description back to the files of an estate, and to what the validator makes of them.

use std::collections::BTreeSet;

use serde_json::{Value as Json, json};

use super::description::{AVAILABLE_STORAGE, Description, Kind, items, text, texts};
use crate::check;
use crate::finding::{Report, Severity};
use crate::source::files::{Files, MemoryFiles};
use crate::source::text::{Encoding, declared_encoding, encode};
use crate::survey::ONLY_NETWORK;
use crate::survey::paths::canonical;
use crate::syntax::quoted;

/// The name of the estate among the files of a description.
pub const ESTATE_FILE: &str = "estate.toml";

#[derive(Default)]
struct Writer {
    toml: String,
    files: MemoryFiles,
    /// The name of each kept file, and its path on the cluster.
    paths: Vec<(String, String)>,
    /// Where each part lies that may refer to something that is gone, or not there yet.
    optional: Vec<std::ops::Range<usize>>,
    left_out: BTreeSet<usize>,
}

impl Description {
    /// The estate and its artifacts. A promise, a client or the like is left out while it names something that is not there.
    pub fn files(&self) -> MemoryFiles {
        self.checked(check::model).0
    }

    /// The findings of `callboard validate`.
    pub fn report(&self) -> Report {
        self.checked(check::estate).1
    }

    pub(super) fn checked(&self, check: fn(&dyn Files, &str) -> Report) -> (MemoryFiles, Report) {
        let mut left_out = BTreeSet::new();
        loop {
            let mut writer = Writer { left_out, ..Writer::default() };
            writer.estate(self);
            writer.files.0.insert(ESTATE_FILE.to_owned(), writer.toml.into_bytes());
            let mut report = check(&writer.files, ESTATE_FILE);
            let errors = report
                .findings
                .iter()
                .filter(|finding| finding.severity == Severity::Error && finding.code.starts_with("SYN"));
            let places = errors
                .filter_map(|finding| finding.place)
                .filter(|place| report.sources.get(place.source).name == ESTATE_FILE);
            let dangling: Vec<usize> = places
                .filter_map(|place| {
                    writer.optional.iter().position(|part| part.contains(&(place.start as usize)))
                })
                .collect();
            if dangling.is_empty() {
                // Nobody has seen the names of these files.
                for finding in report.findings.iter_mut().filter(|finding| finding.message.contains("files/"))
                {
                    for (name, path) in &writer.paths {
                        finding.message = finding.message.replace(name, path);
                    }
                }
                return (writer.files, report);
            }
            left_out = writer.left_out;
            left_out.extend(dangling);
        }
    }
}

impl Writer {
    fn estate(&mut self, description: &Description) {
        let top = description.get(Kind::Estate, "");
        let (tables, plain): (Vec<_>, Vec<_>) =
            keys(top).partition(|(_, value)| value.is_object() || value[0].is_object());
        plain.into_iter().for_each(|(key, value)| self.line(key, value));
        self.table("[cluster]", description.get(Kind::Cluster, ""));
        self.table("[quorum]", description.get(Kind::Quorum, ""));
        for kind in Kind::NAMED {
            let names = description.names(kind);
            for (position, name) in (1..).zip(&names) {
                let thing = description.get(kind, name);
                let is_implied = match kind {
                    Kind::Network => names == [ONLY_NETWORK] && keys(thing).count() == 1,
                    Kind::Role => {
                        thing["Implied"] == true
                            && description
                                .names(Kind::Resource)
                                .iter()
                                .all(|one| description.role_of(one) != AVAILABLE_STORAGE)
                    }
                    _ => false,
                };
                if !is_implied {
                    self.table(&format!("[[{}]]", kind.table()), thing);
                }
                if kind == Kind::Node {
                    self.rest_of_node(description, thing, position);
                }
            }
        }
        self.checkpoints(description);
        for (key, value) in tables {
            for table in items(value) {
                self.optional(&|writer| writer.table(&format!("[[{key}]]"), table));
            }
            if value.is_object() {
                self.optional_keys(key, value);
            }
        }
    }

    fn rest_of_node(&mut self, description: &Description, node: &Json, position: u64) {
        if node["node-id"].is_null() && node["Number"] != position {
            self.line("node-id", &node["Number"]);
        }
        if let Some(registry) = description.registry(text(&node["name"])) {
            let file = self.keep("reg", encode(&registry.exported(), Encoding::Utf16Le));
            self.line("registry", &file);
        }
    }

    fn checkpoints(&mut self, description: &Description) {
        for (resource, key, copy) in description.checkpoints() {
            let owner = description.get(Kind::Role, description.role_of(resource))["owner-node"].as_str();
            let of_owner =
                owner.map(|node| description.registry(node).map(|all| all.below(key)).unwrap_or_default());
            let copy = copy.filter(|copy| of_owner.is_none_or(|values| !values.has_values_of(copy)));
            let copy = copy.map(|copy| self.keep("reg", encode(&copy.exported(), Encoding::Utf16Le)));
            self.table("[[checkpoint]]", &json!({ "resource": resource, "key": key, "copy": copy }));
        }
    }

    fn optional(&mut self, write: &dyn Fn(&mut Writer)) {
        let start = self.toml.len();
        if !self.left_out.contains(&self.optional.len()) {
            write(self);
        }
        self.optional.push(start..self.toml.len());
    }

    fn optional_keys(&mut self, heading: &str, table: &Json) {
        self.toml += &format!("\n[{heading}]\n");
        let (inner, plain): (Vec<_>, Vec<_>) =
            keys(table).partition(|(key, _)| ["online", "offline", "intended"].contains(key));
        for (key, value) in plain {
            self.optional(&|writer| writer.line(key, value));
        }
        for (name, table) in inner {
            self.toml += &format!("\n[{heading}.{name}]\n");
            for (key, value) in table.as_object().into_iter().flatten() {
                self.optional(&|writer| writer.line(&quoted(key), value));
            }
        }
    }

    fn table(&mut self, heading: &str, table: &Json) {
        self.toml.extend(["\n", heading, "\n"]);
        if table["name"].is_string() {
            self.line("name", &table["name"]);
        }
        for (key, value) in keys(table) {
            match key {
                "name" => {}
                "depends-on" if value[0].is_array() => self.line(key, &expression(value)),
                "folder" => {
                    let listed: Vec<Json> =
                        items(value).iter().filter(|folder| !is_implied(folder, table)).cloned().collect();
                    if !listed.is_empty() || table["file"].is_null() {
                        self.line(key, &listed.into());
                    }
                }
                _ => self.line(key, value),
            }
        }
    }

    fn line(&mut self, key: &str, value: &Json) {
        let value = self.inline(value);
        self.toml.extend([key, " = ", &value, "\n"]);
    }

    fn inline(&mut self, value: &Json) -> String {
        match value {
            Json::String(text) => quoted(text),
            Json::Array(list) => {
                format!("[{}]", list.iter().map(|item| self.inline(item)).collect::<Vec<_>>().join(", "))
            }
            Json::Object(_) => {
                let from = value["Text"].as_str().map(|text| self.keep_text(text, value["Utf16"] == true));
                self.paths.extend(
                    from.as_ref().map(|name| (text(name).to_owned(), text(&value["path"]).to_owned())),
                );
                let all = keys(value).chain(from.as_ref().map(|name| ("from", name)));
                format!(
                    "{{ {} }}",
                    all.map(|(key, value)| format!("{key} = {}", self.inline(value)))
                        .collect::<Vec<_>>()
                        .join(", ")
                )
            }
            _ => value.to_string(),
        }
    }

    fn keep_text(&mut self, text: &str, is_utf16: bool) -> Json {
        let mut text = text.to_owned();
        // A code page can't be kept, so the file must not claim one.
        if let Some(name) = declared_encoding(&text)
            .filter(|name| !text.is_ascii() && !text[name.clone()].starts_with(['u', 'U']))
        {
            text.replace_range(name, "utf-8");
        }
        self.keep("ini.xml", encode(&text, if is_utf16 { Encoding::Utf16Le } else { Encoding::Utf8 }))
    }

    fn keep(&mut self, ending: &str, bytes: Vec<u8>) -> Json {
        let known = self.files.0.iter().find(|(_, known)| **known == bytes).map(|(name, _)| name.clone());
        let name = known.unwrap_or_else(|| format!("files/{}.{ending}", self.files.0.len() + 1));
        self.files.0.insert(name.clone(), bytes);
        name.into()
    }
}

/// The keys of the format that a table states.
fn keys(table: &Json) -> impl Iterator<Item = (&str, &Json)> {
    table
        .as_object()
        .into_iter()
        .flatten()
        .map(|(key, value)| (key.as_str(), value))
        .filter(|(key, value)| !value.is_null() && key.starts_with(char::is_lowercase))
}

/// An estate lists package folders. One that only holds files goes without saying.
fn is_implied(folder: &Json, volume: &Json) -> bool {
    let inside = format!("{}\\", canonical(text(&folder["path"])));
    let holds_something = || {
        items(&volume["file"])
            .iter()
            .chain(items(&volume["folder"]))
            .any(|other| canonical(text(&other["path"])).starts_with(&inside))
    };
    keys(folder).count() == 1 && (folder["Implied"] == true || folder["Made"] == true && holds_something())
}

/// A list where that will do, because an expression can't hold a name with a bracket.
fn expression(parts: &Json) -> Json {
    let parts: Vec<Vec<String>> = items(parts).iter().map(texts).collect();
    if parts.iter().all(|any| any.len() == 1) {
        return parts.concat().into();
    }
    parts.iter().map(|any| format!("([{}])", any.join("] or ["))).collect::<Vec<_>>().join(" and ").into()
}
