//! Puts the causes of a symptom in order, by the words that a description shares with their texts.
//!
//! "Duplicate IP" lifts the address conflict to the top, because few other causes of an offline name have those words.
//! In "although DNS is fine", the same rule works against the cause. Words never prove a cause.

use std::collections::{BTreeMap, BTreeSet};

use super::pasted::count_phrases;
use super::vocabulary::{VOCABULARY, is_telling, lowercase_words};
use super::{Complaint, UsualCause};

/// The score from which a cause moves up. One word of its own texts that no other cause has gives 1.
const MIN_SCORE: f64 = 0.9;
/// Advice and messages mention much that is not the cause itself.
const WEIGHT_OF_ADVICE: f64 = 0.35;
/// A term also matches synonyms, which are less certain than the same word.
const WEIGHT_OF_TERM: f64 = 0.6;
/// Words that begin alike count as one, such as "depend" and "dependency".
const LETTERS_OF_WORD: usize = 6;
const MAX_WORDS_AFTER_NEGATION: usize = 3;

const CONJUNCTIONS: [&str; 7] = ["although", "though", "but", "yet", "and", "despite", "however"];
const NEGATIONS: [&str; 8] = ["no", "not", "isnt", "arent", "wasnt", "never", "nothing", "nobody"];
/// These words occur in any description.
const FUNCTION_WORDS: &str = "on in to at for from by with as or and but so than there when while after since because \
    not no cannot fail fails failed work works show shows says see error if up out which where over sql server";

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Feature {
    Word(String),
    Term(&'static str),
}

/// A cause, and whether the user's words point to it.
pub struct OrderedCause {
    pub cause: &'static UsualCause,
    pub has_clue: bool,
}

impl Complaint {
    /// Returns the causes to which a description points, and then the others in their usual order.
    pub fn rank_causes(&self, text: &str) -> Vec<OrderedCause> {
        let text = if Complaint::named(text).is_some() { "" } else { text };
        let (denied, stated): (Vec<_>, Vec<_>) =
            clauses(text).into_iter().partition(|words| rules_out(words));
        let of_symptom = self.own_features();
        let profiles = Vec::from_iter(self.causes().map(profile));

        let [denied, stated] = [denied, stated].map(|clauses| {
            let all = clauses.iter().flat_map(|words| features(&words.join(" ")));
            BTreeSet::from_iter(all.filter(|feature| !of_symptom.contains(feature)))
        });
        let mut scored = Vec::from_iter(self.causes().zip(&profiles).map(|(cause, own)| {
            let balance = score(&stated, own, &profiles) - score(&denied, own, &profiles);
            (cause, if balance.abs() < MIN_SCORE { 0.0 } else { balance })
        }));

        scored.sort_by(|one, other| other.1.total_cmp(&one.1));
        scored.into_iter().map(|(cause, score)| OrderedCause { cause, has_clue: score > 0.0 }).collect()
    }

    /// Returns the words that only state the symptom: those of its title, and those that many of its examples have.
    fn own_features(&self) -> BTreeSet<Feature> {
        const ONE_IN: usize = 5;
        let mut counts = BTreeMap::new();
        for feature in self.plain.iter().chain(&self.vague).flat_map(|text| features(text)) {
            *counts.entry(feature).or_insert(0) += 1;
        }
        counts.retain(|_, count| *count * ONE_IN > self.plain.len() + self.vague.len());
        counts.into_keys().chain(features(&self.title)).chain(features(FUNCTION_WORDS)).collect()
    }
}

/// Adds up the shared features. One that several causes have counts less for each.
fn score(wanted: &BTreeSet<Feature>, own: &BTreeMap<Feature, f64>, all: &[BTreeMap<Feature, f64>]) -> f64 {
    let share = |feature: &Feature| {
        let spread: f64 =
            all.iter().filter_map(|profile| profile.get(feature)).map(|weight| weight.powi(2)).sum();
        let certainty = if matches!(feature, Feature::Term(_)) { WEIGHT_OF_TERM } else { 1.0 };
        Some(certainty * own.get(feature)? / spread.max(1.0).powf(0.75))
    };
    wanted.iter().filter_map(share).sum()
}

/// Returns the features of all texts about a cause, each with its weight.
fn profile(cause: &UsualCause) -> BTreeMap<Feature, f64> {
    let of_messages = cause.known_messages().flat_map(|entry| [entry.id, entry.title]);
    let advice = cause.see.iter().chain(&cause.fix).map(String::as_str).chain(of_messages);
    let own = [&cause.text, &cause.typical].into_iter().chain(&cause.label);

    let mut weights =
        BTreeMap::from_iter(advice.flat_map(features).map(|feature| (feature, WEIGHT_OF_ADVICE)));
    weights.extend(own.flat_map(|text| features(text)).map(|feature| (feature, 1.0)));
    weights
}

fn features(text: &str) -> BTreeSet<Feature> {
    let words = VOCABULARY
        .split(text)
        .into_iter()
        .map(|word| Feature::Word(VOCABULARY.stem(&word).chars().take(LETTERS_OF_WORD).collect()));
    let terms = VOCABULARY.read(text).into_iter().filter(|term| is_telling(term));
    words.chain(terms.map(Feature::Term)).collect()
}

/// Splits a text into the words of its clauses. A conjunction stays with the clause that it begins.
fn clauses(text: &str) -> Vec<Vec<String>> {
    let mut all = Vec::new();
    for part in text.replace(". ", ";").split([';', ',', '?', '!', '(', ')']) {
        let words = lowercase_words(part);
        all.extend(words.chunk_by(|_, next| !CONJUNCTIONS.contains(&next.as_str())).map(<[String]>::to_vec));
    }
    all
}

/// Whether a clause says that its subject is in order.
fn rules_out(words: &[String]) -> bool {
    let is_negation = |word: &String| NEGATIONS.contains(&word.as_str());
    let is_all_clear = |words: &[String]| count_phrases(&words.join(" "), &VOCABULARY.all_clear_phrases) > 0;
    let Some(at) = words.iter().position(is_negation) else {
        return is_all_clear(words) || ["although", "though", "despite"].contains(&words[0].as_str());
    };

    // "DNS is not the cause" rules DNS out, and "DNS is not correct" does not.
    let mut denied = words[at + 1..].iter().take(MAX_WORDS_AFTER_NEGATION);
    denied.any(|word| VOCABULARY.fault_words.split_whitespace().any(|fault| fault == word))
        || is_all_clear(words) && !is_all_clear(&words[at + 1..])
}
