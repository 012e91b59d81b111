//! Tells whether an error log is in English. In another language, only what is never translated can be read.

/// The words of which nearly every English message has one, and which other languages lack.
const ENGLISH_WORDS: [&str; 20] = [
    "the", "is", "was", "has", "have", "to", "of", "for", "and", "not", "by", "with", "from", "are", "be",
    "this", "up", "on", "at", "using",
];
/// The length from which a sentence without any of those words counts as translated.
const MIN_WORDS: usize = 4;
const MIN_NON_LATIN_LETTERS: usize = 8;
/// A translated server writes English too, at its start and for messages that have no translation.
const ENGLISH_PER_TRANSLATED: usize = 4;
/// The number of sentences after which the language of a log is clear.
const MAX_SENTENCES: usize = 2_000;

/// The sentences of one log, by language.
#[derive(Debug, Default)]
pub(super) struct LanguageTally {
    english: usize,
    translated: usize,
    /// Whether a message came translated whose English text is known.
    has_proof: bool,
}

impl LanguageTally {
    pub(super) fn add(&mut self, text: &str) {
        if self.english + self.translated >= MAX_SENTENCES {
            return;
        }
        let words = || text.split_whitespace().map(|word| word.trim_end_matches(['.', ',']));
        if words().any(|word| ENGLISH_WORDS.iter().any(|known| known.eq_ignore_ascii_case(word))) {
            self.english += 1;
            return;
        }
        let has_words = words().filter(|word| word.chars().all(char::is_alphabetic)).count() >= MIN_WORDS;
        // English headings and reports lack those words too, but they have the English endings of verbs.
        let has_english_verb = words().any(|word| word.ends_with("ed") || word.ends_with("ing"));
        let has_other_script =
            text.chars().filter(|letter| !letter.is_ascii()).count() >= MIN_NON_LATIN_LETTERS;
        if (has_words || has_other_script) && !has_english_verb && text.ends_with(['.', '。']) {
            self.add_translated();
        }
    }

    pub(super) fn add_translated(&mut self) {
        self.translated += 1;
    }

    pub(super) fn add_proof(&mut self) {
        self.has_proof = true;
    }

    pub(super) fn is_translated(&self) -> bool {
        self.has_proof || self.translated * ENGLISH_PER_TRANSLATED > self.english
    }
}
