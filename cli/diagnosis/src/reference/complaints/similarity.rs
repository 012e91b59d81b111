//! Compares a text with the example sentences: the cosine of TF-IDF vectors over groups of letters and terms.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::TABLE;
use super::vocabulary::{VOCABULARY, is_telling};

const LETTERS_IN_GROUP: usize = 4;
/// A word has several groups of letters, each with the weight 1, and at most one term.
const TERM_WEIGHT: f64 = 3.5;
const TERM_PAIR_WEIGHT: f64 = 1.5;
/// The weight of each example of a class, relative to the next nearer one.
const DECAY: f64 = 0.75;

pub(super) static INDEX: LazyLock<Index> = LazyLock::new(Index::new);

/// What an example stands for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Class {
    /// Holds its position in the table.
    Symptom(usize),
    Unlisted,
    OtherSubject,
}

pub(super) struct Index {
    pub(super) examples: Vec<(Class, &'static str)>,
    /// For each feature, the examples that have it, with its weight there.
    postings: BTreeMap<String, Vec<(usize, f64)>>,
    /// For each stem, the examples about clusters that have it.
    stems: BTreeMap<String, Vec<usize>>,
}

impl Index {
    fn new() -> Index {
        let mut examples = Vec::new();
        for (at, symptom) in TABLE.symptom.iter().enumerate() {
            examples.extend(
                symptom.plain.iter().chain(&symptom.vague).map(|text| (Class::Symptom(at), text.as_str())),
            );
        }
        examples.extend(TABLE.unlisted.iter().map(|text| (Class::Unlisted, text.as_str())));
        examples.extend(TABLE.other_subjects.iter().map(|text| (Class::OtherSubject, text.as_str())));

        let mut postings: BTreeMap<String, Vec<(usize, f64)>> = BTreeMap::new();
        let mut stems: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (at, &(class, text)) in examples.iter().enumerate() {
            for (feature, weight) in features(text, &VOCABULARY.read(text)) {
                postings.entry(feature).or_default().push((at, weight));
            }
            if class != Class::OtherSubject {
                for stem in VOCABULARY.unlisted_stems(text) {
                    stems.entry(stem).or_default().push(at);
                }
            }
        }
        let mut squares = vec![0.0_f64; examples.len()];
        for posting in postings.values_mut() {
            let rarity = rarity(posting.len(), examples.len());
            for (at, weight) in posting {
                *weight *= rarity;
                squares[*at] += weight.powi(2);
            }
        }
        for (at, weight) in postings.values_mut().flatten() {
            *weight /= squares[*at].sqrt();
        }
        Index { examples, postings, stems }
    }

    /// Scores each class. Only the ratios of the scores have a meaning.
    pub(super) fn score(&self, text: &str, terms: &[&str], left_out: Option<usize>) -> BTreeMap<Class, f64> {
        let mut nearness = Vec::from_iter(self.examples.iter().map(|(class, _)| (*class, 0.0_f64)));
        for (feature, weight) in features(text, terms) {
            let Some(posting) = self.postings.get(&feature) else { continue };
            let weight = weight * rarity(posting.len(), self.examples.len());
            for (at, own) in posting.iter().filter(|(at, _)| Some(*at) != left_out) {
                nearness[*at].1 += weight * own;
            }
        }
        nearness.sort_by(|one, other| one.1.total_cmp(&other.1));
        let mut scores: BTreeMap<Class, f64> = BTreeMap::new();
        for (class, value) in nearness {
            let score = scores.entry(class).or_default();
            *score = *score * DECAY + value;
        }
        scores
    }

    pub(super) fn has_stem(&self, stem: &str, left_out: Option<usize>) -> bool {
        self.stems.get(stem).is_some_and(|examples| examples.iter().any(|at| Some(*at) != left_out))
    }
}

/// The inverse document frequency.
fn rarity(count: usize, total: usize) -> f64 {
    ((total + 1) as f64 / count as f64).ln()
}

fn features(text: &str, terms: &[&str]) -> BTreeMap<String, f64> {
    let mut all = BTreeMap::new();
    for word in VOCABULARY.split(text) {
        let letters = Vec::from_iter(format!(" {word} ").chars());
        all.extend(letters.windows(LETTERS_IN_GROUP).map(|group| (String::from_iter(group), 1.0)));
    }
    let terms = Vec::from_iter(terms.iter().copied().filter(|term| is_telling(term)));
    all.extend(terms.iter().map(|term| (format!("<{term}>"), TERM_WEIGHT)));
    all.extend(terms.windows(2).map(|pair| (format!("<{}>", pair.join(" ")), TERM_PAIR_WEIGHT)));
    all
}
