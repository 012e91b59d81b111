//! From a tree to an estate, a scenario or a line of a script.

use serde::de::DeserializeOwned;

use super::Reader;
use crate::document::spelling::respell;
use crate::finding::{Finding, Severity};
use crate::source::Located;
use crate::syntax::decode::decode_in_detail;
use crate::syntax::tree::Tree;

impl Reader<'_> {
    /// Decodes a document, however its values are spelled.
    pub(crate) fn document<T: DeserializeOwned + Default>(&mut self, mut tree: Tree) -> T {
        let mut unseen = Vec::new();
        respell("", &mut tree, &mut unseen);
        unseen.into_iter().for_each(|character| self.report_unseen(character));
        let (document, mut complaints) = decode_in_detail(tree);
        self.refused_keys.append(&mut complaints.refused_keys);
        self.complain(complaints.into_list());
        document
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
