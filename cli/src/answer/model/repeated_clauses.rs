//! Keeps a short answer from explaining a second object in the same long words as the first.

use std::collections::BTreeSet;

use super::layout::Group;
use super::like_lines::{are_like_texts, is_long};
use crate::json::parts::LabelV1;
use crate::text::prose::mask_names;

/// The words that begin an explanation, and what is left of one that the reader knows already.
const EXPLANATIONS: [(&str, &str); 3] = [(", so ", ""), (", which ", ""), (", with ", " in the same way")];
const CLAUSE_STARTS: [&str; 5] = [", but ", ", ", ": ", "; ", ". "];
const CLAUSE_ENDS: [&str; 5] = [", ", ": ", "; ", ". ", " ("];

/// A fact, and the words after it that explain it.
struct Explained {
    fact: String,
    explanation: String,
}

/// Shortens what an earlier line has said. The groups must be in the order in which they are printed.
pub(super) fn remove(groups: &mut [Group]) {
    let mut known = Vec::new();
    let mut last_fix = String::new();
    let mut side_effects = BTreeSet::new();

    for statement in groups.iter_mut().flatten().filter(|one| one.label != LabelV1::Next) {
        if statement.label == LabelV1::Fix {
            let earlier = std::mem::replace(&mut last_fix, statement.clause.clone());
            if earlier == statement.clause && is_long(&earlier) && statement.commands.is_empty() {
                "the same as above".clone_into(&mut statement.clause);
            }
        }
        // A plan makes all its fixes, so each side effect comes once.
        if statement.label == LabelV1::Cures {
            statement.remarks.retain(|remark| !is_long(remark) || side_effects.insert(remark.clone()));
        }
        for text in [&mut statement.clause].into_iter().chain(&mut statement.remarks) {
            remove_known_explanations(text, &mut known);
        }
    }
}

/// Removes each explanation that a fact with other names has had, and adds the rest to `known`.
fn remove_known_explanations(text: &mut String, known: &mut Vec<Explained>) {
    for (lead, replacement) in EXPLANATIONS {
        let mut from = 0;
        loop {
            let masked = mask_names(text);
            let Some(at) = masked[from..].find(lead).map(|at| from + at) else { break };
            let starts = CLAUSE_STARTS.iter().filter_map(|mark| Some(masked[..at].rfind(mark)? + mark.len()));
            let ends = CLAUSE_ENDS.iter().filter_map(|mark| Some(at + 1 + masked[at + 1..].find(mark)?));
            let end = ends.min().unwrap_or(masked.trim_end_matches('.').len());

            let fact = text[starts.max().unwrap_or(0)..at].to_owned();
            let explanation = text[at + ", ".len()..end].to_owned();
            let is_known =
                known.iter().any(|one| one.explanation == explanation && are_like_texts(&one.fact, &fact));
            if is_known {
                text.replace_range(at..end, replacement);
                from = at;
            } else {
                known.extend(is_long(&explanation).then_some(Explained { fact, explanation }));
                from = end;
            }
        }
    }
}
