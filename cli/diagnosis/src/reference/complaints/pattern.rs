//! Patterns over the terms of a description. `messages/README.md` explains their notation.

use serde::Deserialize;

/// The term for the end of a clause, which no sequence crosses.
pub(super) const CLAUSE_END: &str = "stop-mark";

#[derive(Clone, PartialEq, Deserialize)]
#[serde(from = "String")]
pub(super) struct Pattern {
    pub(super) text: String,
    required: Vec<Vec<Step>>,
    forbidden: Vec<Vec<Step>>,
}

#[derive(Clone, PartialEq)]
struct Step {
    /// The most terms between the previous step and this one.
    gap: usize,
    alternatives: Vec<String>,
}

impl From<String> for Pattern {
    fn from(text: String) -> Pattern {
        let parts = text.split(" + ");
        Pattern {
            required: parts.clone().filter(|part| !part.starts_with('!')).map(parse_sequence).collect(),
            forbidden: parts.filter_map(|part| part.strip_prefix('!')).map(parse_sequence).collect(),
            text,
        }
    }
}

impl Pattern {
    pub(super) fn terms(&self) -> impl Iterator<Item = &String> {
        self.required.iter().chain(&self.forbidden).flatten().flat_map(|step| &step.alternatives)
    }

    pub(super) fn matches(&self, terms: &[&str]) -> bool {
        self.required.iter().all(|steps| occurs(steps, terms))
            && !self.forbidden.iter().any(|steps| occurs(steps, terms))
    }
}

fn parse_sequence(text: &str) -> Vec<Step> {
    let mut steps = Vec::new();
    let mut gap = 0;
    for word in text.split_whitespace() {
        match word.parse() {
            Ok(number) => gap = number,
            Err(_) => steps.push(Step {
                gap: std::mem::take(&mut gap),
                alternatives: word.split('/').map(str::to_owned).collect(),
            }),
        }
    }
    steps
}

fn occurs(steps: &[Step], terms: &[&str]) -> bool {
    let is_first = |at: &usize| steps[0].alternatives.iter().any(|one| one == terms[*at]);
    (0..terms.len()).filter(is_first).any(|at| begins(&steps[1..], &terms[at + 1..]))
}

fn begins(steps: &[Step], terms: &[&str]) -> bool {
    let Some((step, rest)) = steps.split_first() else { return true };
    let reach = terms.iter().take(step.gap + 1).take_while(|term| **term != CLAUSE_END);
    reach
        .enumerate()
        .any(|(at, term)| step.alternatives.iter().any(|one| one == term) && begins(rest, &terms[at + 1..]))
}
