//! Deserializes a parsed tree into an estate, a scenario or a script step.

use serde::de::DeserializeOwned;

use super::Reader;
use crate::document::spelling::normalize_table;
use crate::finding::{Finding, Severity};
use crate::source::{Located, Place};
use crate::syntax::decode::decode_with_rejected_keys;
use crate::syntax::nearest::nearest;
use crate::syntax::tree::{Node, Tree};
use crate::syntax::unseen;
use crate::words::names::folded;

impl Reader<'_> {
    /// Normalizes the spelling of a tree's values, deserializes it, and reports any errors.
    pub fn deserialize_document<T: DeserializeOwned + Default>(&mut self, mut tree: Tree) -> T {
        let mut invisible = Vec::new();
        normalize_table("", &mut tree, &mut invisible);
        invisible.into_iter().for_each(|character| self.report_invisible_character(character));
        self.prune_unknown_key_lists(&mut tree);
        self.report_misplaced_keys(&tree);
        let (document, mut complaints) = decode_with_rejected_keys(tree);
        self.misread.extend(std::mem::take(&mut complaints.misread));
        self.keys_with_invalid_values.append(&mut complaints.keys_with_invalid_values);
        self.report_complaints(complaints.into_list());
        document
    }

    /// Removes a table that is not deserialized with the rest. A misspelled one is reported, and taken too.
    pub(crate) fn take_table(&mut self, tree: &mut Tree, name: &str) -> Option<Tree> {
        tree.take(name).or_else(|| {
            let Node::Table(entries) = &mut tree.node else { return None };
            let (key, value) =
                entries.extract_if(.., |(key, _)| nearest(&key.value, [name]).is_some()).next()?;
            let file = self.sources.get(key.place.source).name.clone();
            self.report("SYN002", file, key.place, format!("unknown key `{}`", key.value))
                .help(format!("did you mean `{name}`?"));
            Some(value)
        })
    }

    /// Removes from each `unknown` list (the keys that an import could not read from the real cluster) the
    /// keys that the user has since given a value. Arrays of tables and `directory` stay listed, because they
    /// may still be incomplete, and so do the lists of accounts.
    fn prune_unknown_key_lists(&mut self, tree: &mut Tree) {
        if tree.get("file").or_else(|| tree.get("folder")).is_some() {
            self.tables_with_file_lists.insert(tree.place);
        }
        if let Some(Tree { node: Node::Array(keys), place }) = tree.get("unknown") {
            let is_still_unknown =
                |key: &&Tree| match key.text().and_then(|key| tree.get(key)).map(|value| &value.node) {
                    Some(Node::Array(items)) => items.iter().any(|item| matches!(item.node, Node::Table(_))),
                    stated => stated.is_none() || key.text() == Some("directory"),
                };
            let open = Tree {
                place: *place,
                node: Node::Array(keys.iter().filter(is_still_unknown).cloned().collect()),
            };
            tree.put(Located::new("unknown".to_owned(), open.place), open);
        }
        let mut descend = |inner: &mut Tree| {
            if matches!(inner.node, Node::Table(_) | Node::Array(_)) {
                self.prune_unknown_key_lists(inner);
            }
        };
        match &mut tree.node {
            Node::Table(entries) => {
                entries
                    .iter_mut()
                    .filter(|(key, _)| key.value != "account")
                    .for_each(|(_, value)| descend(value));
            }
            Node::Array(items) => items.iter_mut().for_each(descend),
            _ => {}
        }
    }

    fn report_invisible_character(&mut self, Located { value: character, place }: Located<char>) {
        let (message, help) = unseen::explain(character);
        let file = self.sources.get(place.source).name.clone();
        self.report("SYN003", file, place, message).severity(Severity::Warning).help(help);
    }

    /// Whether a finding may only follow from an unknown key, which has its own error.
    pub(crate) fn follows_from_other_error(&self, finding: &Finding) -> bool {
        match finding.code {
            "SYN002" | "SYN003" => false,
            "SYN006" => self.misread.skipped_names.contains(&folded(&finding.object)),
            _ => finding.place.is_some_and(|place| self.misread.incomplete_tables.contains(&place)),
        }
    }

    /// Reports that a table lacks one of `keys`, unless such a key is present and has its own error for its value.
    pub(crate) fn report_missing(
        &mut self,
        keys: &[&str],
        object: &str,
        place: Place,
        message: impl Into<String>,
        help: &str,
    ) {
        if !keys.iter().any(|key| self.keys_with_invalid_values.contains(*key)) {
            self.report("SYN005", object, place, message).help(help);
        }
    }
}
