//! Reports an unknown key with the one that was meant, and keeps what is needed to leave out its consequences.

use std::collections::BTreeSet;

use super::Complaints;
use super::nearest::nearest;
use super::tree::{Node, Table, Tree};
use crate::source::{Located, Place};
use crate::words::keywords::property_to_key;
use crate::words::names::folded;

/// More than the headers of any real list of tables.
const MAX_TYPOS: usize = 10_000;

/// Keys, with the words that people try first. Where a table has several of these keys, the first counts.
const SYNONYMS: [(&str, &[&str]); 15] = [
    ("group", &["role", "roles", "owner-group", "resource-group", "cluster-group"]),
    ("node", &["server", "servers", "host", "hosts", "cluster-node"]),
    ("quorum", &["witness"]),
    ("depends-on", &["dependencies", "dependency", "requires", "needs"]),
    ("type", &["kind", "resource-type"]),
    ("owner-node", &["owner", "node"]),
    ("title", &["name", "description"]),
    ("estate", &["cluster", "export", "exports"]),
    ("script", &["step", "steps"]),
    ("expect", &["expected", "expectation", "expectations", "assert"]),
    ("do", &["verb", "action"]),
    ("at", &["time", "when"]),
    ("object", &["role", "group", "resource", "target", "name"]),
    ("target", &["role", "group", "resource", "object"]),
    ("at-most", &["max", "maximum", "limit", "within"]),
];

/// The keys of single tables that are the plural of the key of a list.
const PLURAL_TABLES: [(&str, &str); 1] = [("nodes", "node")];

/// A misspelled key or value.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Typo {
    /// A part of the file that contains `written`.
    pub(crate) place: Place,
    pub(crate) written: String,
    pub(crate) meant: String,
}

/// The parts of a file that were not read as they were meant.
#[derive(Debug, Clone, Default)]
pub(crate) struct Misread {
    pub(crate) typos: BTreeSet<Typo>,
    has_misspelled_key: bool,
    /// The tables that have a key whose meaning is not known, and their names.
    pub(crate) incomplete_tables: BTreeSet<Place>,
    /// The folded names of the entries below such a key.
    pub(crate) skipped_names: BTreeSet<String>,
}

impl Misread {
    /// After a misspelled key, a name may be unknown only because its table was not read.
    pub(crate) fn add_misspelled_value(&mut self, place: Place, written: &str, meant: &str) {
        if !self.has_misspelled_key {
            self.add_typo(place, written, meant);
        }
    }

    fn add_misspelled_key<'a>(
        &mut self,
        key: &Located<String>,
        tables: impl Iterator<Item = &'a Tree>,
        meant: &str,
    ) {
        self.has_misspelled_key = true;
        self.add_typo(key.place, &key.value, meant);
        // Each further table of a list repeats the key in its header.
        for table in tables.skip(1) {
            self.add_typo(table.place, &format!("{}]]", key.value), &format!("{meant}]]"));
        }
    }

    fn add_typo(&mut self, place: Place, written: &str, meant: &str) {
        if self.typos.len() < MAX_TYPOS {
            self.typos.insert(Typo { place, written: written.to_owned(), meant: meant.to_owned() });
        }
    }

    pub(crate) fn extend(&mut self, other: Misread) {
        self.has_misspelled_key |= other.has_misspelled_key;
        self.typos.extend(other.typos);
        self.incomplete_tables.extend(other.incomplete_tables);
        self.skipped_names.extend(other.skipped_names);
    }
}

/// Reports the keys of the table at `place` that are not `known`.
pub(super) fn report_unknown_keys(
    entries: &Table,
    place: Place,
    known: &[&'static str],
    complaints: &mut Complaints,
) {
    for (key, value) in entries.iter().filter(|(key, _)| !known.contains(&key.value.as_str())) {
        let items: &[Tree] = if let Node::Array(items) = &value.node { items } else { &[] };
        let tables = items.iter().filter(|item| matches!(item.node, Node::Table(_)));
        // Past the limit of errors nothing is looked for, so that a hostile file stays cheap.
        let mut misread = Misread::default();
        complaints.push("SYN002", key.place, || {
            let help = if let Some(meant) =
                find_meant_key(&key.value, tables.clone().count() > 0, known, entries)
            {
                misread.add_misspelled_key(key, tables, meant);
                format!("did you mean `{meant}`?")
            } else {
                let name = entries.iter().find(|(key, _)| key.value == "name");
                misread.incomplete_tables.extend(name.map(|(_, name)| name.place).into_iter().chain([place]));
                misread
                    .skipped_names
                    .extend(tables.filter_map(|table| table.get("name")?.text()).map(folded));
                describe_alternatives(&key.value, known)
            };
            (format!("unknown key `{}`", key.value), Some(help))
        });
        complaints.misread.extend(misread);
    }
}

/// Lists the keys of a small table, or else the few that are closest to an unknown one.
fn describe_alternatives(written: &str, known: &[&str]) -> String {
    const MAX_LISTED: usize = 12;
    const MAX_COMPARED_LETTERS: usize = 64;
    if known.len() <= MAX_LISTED {
        return format!("allowed here: {}", known.join(", "));
    }

    let written = property_to_key(&String::from_iter(written.chars().take(MAX_COMPARED_LETTERS)));
    let likeness = |key: &str| strsim::sorensen_dice(&written, key) + strsim::jaro_winkler(&written, key);
    let mut ranked = Vec::from_iter(known.iter().map(|key| (likeness(key), *key)));
    ranked.sort_by(|one, other| other.0.total_cmp(&one.0));
    let [first, second, third] = [0, 1, 2].map(|at| ranked[at].1);
    format!("the nearest keys are `{first}`, `{second}` and `{third}`; docs/keys.md lists all")
}

/// Reports and removes a list of tables under the plural of its key, where that plural is the key of a single
/// table: `[[nodes]]` for `[[node]]`.
pub(super) fn report_plural_lists(entries: &mut Table, known: &[&'static str], complaints: &mut Complaints) {
    entries.retain(|(key, value)| {
        let Node::Array(tables) = &value.node else { return true };
        let plural = PLURAL_TABLES
            .iter()
            .find(|(plural, meant)| key.value == *plural && known.contains(plural) && known.contains(meant));
        let is_list = tables.first().is_some_and(|first| matches!(first.node, Node::Table(_)));
        let Some((plural, meant)) = plural.filter(|_| is_list) else { return true };
        complaints.misread.add_misspelled_key(key, tables.iter(), meant);
        complaints.push("SYN003", key.place, || {
            (
                format!("`{plural}` is a single table, not a list"),
                Some(format!("did you mean `[[{meant}]]`?")),
            )
        });
        false
    });
}

/// Of two keys that are equally near, a list of tables continues the one that is present. Any other value needs
/// the one that is absent.
fn find_meant_key(
    written: &str,
    is_list: bool,
    known: &[&'static str],
    present: &Table,
) -> Option<&'static str> {
    let written = property_to_key(written);
    let synonym =
        SYNONYMS.iter().find(|(key, words)| known.contains(key) && words.contains(&written.as_str()));
    let is_present =
        |candidate: &str| present.iter().take(known.len()).any(|(key, _)| key.value == candidate);
    let mut candidates = known.to_vec();
    candidates.sort_by_cached_key(|candidate| is_present(candidate) != is_list);
    synonym.map(|(key, _)| *key).or_else(|| nearest(&written, candidates))
}
