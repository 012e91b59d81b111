//! From a tree to an estate, a scenario or a line of a script.

use serde::de::DeserializeOwned;

use super::Reader;
use crate::document::spelling::respell;
use crate::finding::{Finding, Severity};
use crate::source::Located;
use crate::syntax::decode::decode_in_detail;
use crate::syntax::tree::{Node, Tree};

impl Reader<'_> {
    /// Decodes a document, however its values are spelled.
    pub(crate) fn document<T: DeserializeOwned + Default>(&mut self, mut tree: Tree) -> T {
        let mut unseen = Vec::new();
        respell("", &mut tree, &mut unseen);
        unseen.into_iter().for_each(|character| self.report_unseen(character));
        self.note_what_is_stated(&mut tree);
        let (document, mut complaints) = decode_in_detail(tree);
        self.refused_keys.append(&mut complaints.refused_keys);
        self.complain(complaints.into_list());
        document
    }

    /// Takes out of `unknown` what has been filled in since. A list of tables stays there: it may be incomplete.
    /// So does `directory`, which is such a list beside the name of the domain.
    fn note_what_is_stated(&mut self, tree: &mut Tree) {
        if tree.get("file").or_else(|| tree.get("folder")).is_some() {
            self.tables_with_files.insert(tree.place);
        }
        if let Some(Tree { node: Node::Array(keys), place }) = tree.get("unknown") {
            let is_open =
                |key: &&Tree| match key.text().and_then(|key| tree.get(key)).map(|value| &value.node) {
                    Some(Node::Array(items)) => items.iter().any(|item| matches!(item.node, Node::Table(_))),
                    stated => stated.is_none() || key.text() == Some("directory"),
                };
            let open =
                Tree { place: *place, node: Node::Array(keys.iter().filter(is_open).cloned().collect()) };
            tree.put(Located::new("unknown".to_owned(), open.place), open);
        }
        let mut descend = |inner: &mut Tree| {
            if matches!(inner.node, Node::Table(_) | Node::Array(_)) {
                self.note_what_is_stated(inner);
            }
        };
        match &mut tree.node {
            Node::Table(entries) => entries.iter_mut().for_each(|(_, value)| descend(value)),
            Node::Array(items) => items.iter_mut().for_each(descend),
            _ => {}
        }
    }

    fn report_unseen(&mut self, Located { value: character, place }: Located<char>) {
        let (kind, help) = match character.is_control() {
            true => (
                "control",
                r"in double quotes, `\b`, `\n` and `\t` are escapes: put accounts and paths in single quotes",
            ),
            false => ("invisible", "it usually comes with pasted text: type the value again"),
        };
        let message = format!("this value has the {kind} character U+{:04X}", u32::from(character));
        let file = self.sources.get(place.source).name.clone();
        self.report("SYN003", file, place, message).severity(Severity::Warning).help(help);
    }

    /// Whether a finding misses a key that is there, with a value that has been refused.
    pub(crate) fn misses_refused_key(&self, finding: &Finding) -> bool {
        let is_about =
            |key: &&str| finding.object == *key || finding.message.split(['`', '=']).any(|part| part == *key);
        finding.code == "SYN005" && self.refused_keys.iter().filter(|key| !key.is_empty()).any(is_about)
    }
}
