//! The mapping from pseudonyms back to original names.

use std::collections::{BTreeSet, HashMap};

use serde::{Deserialize, Serialize};

/// The maximum length of a pseudonym. It is far above real ones, and bounds the work for a hand-edited list.
const MAX_PSEUDONYM_LEN: usize = 80;

/// The mapping from the pseudonyms of a redacted copy to the original names. It must not be shared.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrivateList {
    /// The format identifier, `private-list/1`.
    pub(crate) schema: String,
    /// One entry for each replaced name.
    pub replacements: Vec<Replacement>,
}

/// An original name and the pseudonym that replaces it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replacement {
    /// The pseudonym in the redacted copy.
    pub(crate) stand_in: String,
    /// The original name, in one of its spellings.
    pub(crate) original: String,
}

impl PrivateList {
    pub(super) fn new(replacements: Vec<Replacement>) -> PrivateList {
        PrivateList { schema: "private-list/1".to_owned(), replacements }
    }

    /// Replaces the pseudonyms in a text by the original names, ignoring case. `escape` adapts each name to
    /// the text's format.
    pub fn restore(&self, text: &str, escape: &dyn Fn(&str) -> String) -> String {
        let usable =
            self.replacements.iter().filter(|one| (1..=MAX_PSEUDONYM_LEN).contains(&one.stand_in.len()));
        let originals: HashMap<String, String> =
            usable.map(|one| (one.stand_in.to_ascii_lowercase(), escape(&one.original))).collect();
        let lengths: BTreeSet<usize> = originals.keys().map(String::len).collect();
        let lower = text.to_ascii_lowercase();
        let (mut restored, mut done) = (String::new(), 0);
        for start in (0..text.len()).filter(|start| is_word_boundary(&lower.as_bytes()[..*start])) {
            let ends = lengths.iter().rev().map(|length| start + length);
            let mut words =
                ends.filter(|end| !lower.as_bytes().get(*end).is_some_and(u8::is_ascii_alphanumeric));
            if start >= done
                && let Some((end, original)) =
                    words.find_map(|end| Some((end, originals.get(lower.get(start..end)?)?)))
            {
                restored.push_str(&text[done..start]);
                restored.push_str(original);
                done = end;
            }
        }
        restored + &text[done..]
    }
}

/// Whether a new word can start right after the bytes `before`: they do not end in a letter or digit, or they
/// end in the JSON escape `\n`.
fn is_word_boundary(before: &[u8]) -> bool {
    !before.last().is_some_and(u8::is_ascii_alphanumeric) || before.ends_with(br"\n")
}
