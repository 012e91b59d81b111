//! Tells whose cluster, log or backup a description is about. No list has all other products, but a product
//! stands beside the noun that it owns, as in "the Acme cluster is down".

use super::similarity::INDEX;
use super::vocabulary::{VOCABULARY, lowercase_words};

/// Words with these endings describe a thing, and do not own it.
const DESCRIBING_ENDINGS: [&str; 7] = ["ly", "ed", "ing", "est", "ous", "ive", "able"];

/// Whether a text names another product or an unknown owner, and nothing that only our subject has.
pub(super) fn may_be_foreign(text: &str, left_out: Option<usize>) -> bool {
    // The vocabulary takes any instance for a SQL Server.
    let terms = VOCABULARY.read(&text.to_lowercase().replace("instance", "server"));
    if VOCABULARY.unmistakable.iter().any(|pattern| pattern.matches(&terms)) {
        return false;
    }
    if VOCABULARY.foreign_owner.iter().any(|pattern| pattern.matches(&terms)) {
        return true;
    }
    let clause = lowercase_words(text.split([',', ';', ':']).next().unwrap_or(text));
    word_before_subject(&clause).into_iter().chain(places(&clause)).any(|word| is_strange(word, left_out))
}

/// Finds the owner in "the log of my thermostat" and in "replica lag in Acme".
fn places(words: &[String]) -> impl Iterator<Item = &String> {
    let after_my =
        words.windows(3).filter(|three| ["of", "on", "in"].contains(&three[0].as_str()) && three[1] == "my");
    let at_end = words.last_chunk().filter(|[before, _]| before == "in").map(|[_, last]| last);
    after_my.map(|three| &three[2]).chain(at_end)
}

/// Returns the word before the first noun that many products have, or the one that is said to fail over.
fn word_before_subject(words: &[String]) -> Option<&String> {
    /// The subject of a sentence is near its start.
    const MAX_POSITION: usize = 7;
    let term_at = |at: usize| {
        let is_filler = VOCABULARY.split(&words[at]).is_empty();
        (!is_filler).then(|| VOCABULARY.read(&words[at..words.len().min(at + 2)].join(" "))[0])
    };
    let at = (0..words.len().min(MAX_POSITION))
        .find(|at| term_at(*at).is_some_and(|term| VOCABULARY.shared_nouns.matches(&[term])))?;
    let is_verb = term_at(at) == Some("failover") && words.get(at + 1).is_some_and(|next| next == "over");
    let before =
        (0..at).rev().find(|at| !is_verb || !matches!(term_at(*at), None | Some("not" | "often")))?;
    // In "we had to force quorum", it is a verb.
    (before == 0 || words[before - 1] != "to").then(|| &words[before])
}

fn is_strange(word: &str, left_out: Option<usize>) -> bool {
    !DESCRIBING_ENDINGS.iter().any(|ending| word.ends_with(ending))
        && !VOCABULARY.is_ordinary(word)
        && VOCABULARY.unlisted_stems(word).iter().any(|stem| !INDEX.has_stem(stem, left_out))
}
