//! Remembers what an answer has said, so that the sections of `-v` do not say it again.

use crate::json::parts::{CommandV1, LineV1, PartsV1};

/// The texts of a printed answer. The default has none, as for a section that was asked for by name.
#[derive(Default)]
pub(crate) struct Said(Vec<String>);

impl Said {
    pub(crate) fn of(parts: &PartsV1) -> Said {
        let lines = parts.lines().chain([&parts.next]).flat_map(texts_of);
        Said(lines.chain([&parts.clause]).map(|text| words_of(text)).collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether one line of the answer has all of this text.
    pub(crate) fn has(&self, text: &str) -> bool {
        let words = words_of(text);
        self.0.iter().any(|line| line.contains(&words))
    }

    pub(crate) fn has_line(&self, line: &LineV1) -> bool {
        texts_of(line).into_iter().all(|text| self.has(text))
    }
}

fn texts_of(line: &LineV1) -> Vec<&String> {
    let commands = line.commands.iter().chain(line.steps.iter().flat_map(|step| &step.commands));
    let mut texts = vec![&line.text];
    texts.extend(line.steps.iter().map(|step| &step.text));
    texts.extend(commands.map(|CommandV1 { text, .. }| text));
    texts
}

/// A line and a sentence differ in their capitals, quotes and periods. The blanks keep `N1` from matching `N10`.
fn words_of(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.fold(" ".to_owned(), |all, word| all + &word.to_lowercase() + " ")
}
