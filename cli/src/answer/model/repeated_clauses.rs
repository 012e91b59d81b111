//! Keeps a short answer from repeating the long words of another line.

use super::layout::Group;
use super::like_lines::{are_like_texts, is_long};
use super::{repeated_advice, repeated_reasons};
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
pub(super) fn remove(groups: &mut Vec<Group>, headline: &str) {
    remove_lines_of_headline(groups, headline);
    remove_known_warnings(groups);
    repeated_reasons::shorten(groups);
    remove_repeated_messages(groups);
    repeated_advice::shorten(groups);

    let mut known = Vec::new();
    for statement in groups.iter_mut().flatten().filter(|one| one.label != LabelV1::Next) {
        for text in statement.texts_mut() {
            remove_known_explanations(text, &mut known);
        }
    }
}

/// Returns a text without the quotes and punctuation in which its wordings differ.
fn letters(text: &str) -> String {
    text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "")
}

/// Removes a caution or a missing fact that line 1 has in full.
fn remove_lines_of_headline(groups: &mut Vec<Group>, headline: &str) {
    let headline = letters(headline);
    groups.retain(|group| match &group[..] {
        [only] if [LabelV1::Caution, LabelV1::Unknown].contains(&only.label) && only.is_one_line() => {
            !(is_long(&only.clause) && headline.contains(&letters(&only.clause)))
        }
        _ => true,
    });
}

/// Removes a plan's warning about the resulting cluster if a problem, fixed or not, has the same words.
fn remove_known_warnings(groups: &mut Vec<Group>) {
    let problems =
        groups.iter().flatten().filter(|one| [LabelV1::Problem, LabelV1::Cures].contains(&one.label));
    let problems = Vec::from_iter(problems.map(|one| letters(&one.clause)));

    groups.retain(|group| match &group[..] {
        [only] if only.label == LabelV1::Warning && only.remarks.is_empty() && is_long(&only.clause) => {
            let warning = letters(&only.clause);
            !problems.iter().any(|problem| problem.ends_with(&warning))
        }
        _ => true,
    });
}

/// Prints the message of a server once, if neighboring cautions end with it.
fn remove_repeated_messages(groups: &mut [Group]) {
    let mut last = String::new();
    for statement in groups.iter_mut().flatten().filter(|one| one.label == LabelV1::Caution) {
        let (effect, message) = statement.clause.rsplit_once(": ").unwrap_or_default();
        if std::mem::replace(&mut last, message.to_owned()) == message && is_long(message) {
            statement.clause = format!("{effect}, for the same reason");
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
