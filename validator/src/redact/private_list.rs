//! The list that translates an answer about a redacted copy back.

use std::collections::{BTreeSet, HashMap};

use serde::{Deserialize, Serialize};

/// Far beyond any stand-in. It bounds the work that an edited list can ask for.
const LONGEST_STAND_IN: usize = 80;

/// What each stand-in of one copy stands for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrivateList {
    /// `private-list/1`.
    pub schema: String,
    /// One for each name.
    pub replacements: Vec<Replacement>,
}

/// A name and its stand-in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replacement {
    /// What the copy says.
    pub stand_in: String,
    /// What the original says, in one of its spellings.
    pub original: String,
}

impl PrivateList {
    pub(super) fn of(replacements: Vec<Replacement>) -> PrivateList {
        PrivateList { schema: "private-list/1".to_owned(), replacements }
    }

    /// A text with the originals in place of their stand-ins, in any letter case. `escape` fits an original to the text's format.
    pub fn restore(&self, text: &str, escape: &dyn Fn(&str) -> String) -> String {
        let usable =
            self.replacements.iter().filter(|one| (1..=LONGEST_STAND_IN).contains(&one.stand_in.len()));
        let originals: HashMap<String, String> =
            usable.map(|one| (one.stand_in.to_ascii_lowercase(), escape(&one.original))).collect();
        let lengths: BTreeSet<usize> = originals.keys().map(String::len).collect();
        let lower = text.to_ascii_lowercase();
        let (mut restored, mut done) = (String::new(), 0);
        for start in (0..text.len()).filter(|start| begins_word(&lower.as_bytes()[..*start])) {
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

/// Whether a word can begin after these bytes. In JSON, a line begins after `\n`.
fn begins_word(before: &[u8]) -> bool {
    !before.last().is_some_and(u8::is_ascii_alphanumeric) || before.ends_with(br"\n")
}
