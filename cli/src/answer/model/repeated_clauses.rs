//! Keeps a short answer from repeating the long words of another line.

use std::collections::BTreeSet;

use super::Statement;
use super::layout::Group;
use super::like_lines::{are_like_texts, is_long};
use super::statement::NOT_SIMULATED;
use crate::json::parts::LabelV1;
use crate::text::prose::mask_names;

/// The words that begin an explanation, and what is left of one that the reader knows already.
const EXPLANATIONS: [(&str, &str); 3] = [(", so ", ""), (", which ", ""), (", with ", " in the same way")];
const CLAUSE_STARTS: [&str; 5] = [", but ", ", ", ": ", "; ", ". "];
const CLAUSE_ENDS: [&str; 5] = [", ", ": ", "; ", ". ", " ("];
/// So few words, such as "broken now", say nothing without what follows them.
const MAX_INTRODUCTION_WORDS: usize = 4;

/// A fact, and the words after it that explain it.
struct Explained {
    fact: String,
    explanation: String,
}

/// Shortens what an earlier line has said. The groups must be in the order in which they are printed.
pub(super) fn remove(groups: &mut Vec<Group>, headline: &str) {
    remove_cautions_of_headline(groups, headline);
    remove_known_warnings(groups);
    refer_to_causes(groups);
    remove_repeated_messages(groups);

    let mut known = Vec::new();
    let mut last_advice = (LabelV1::Fix, String::new());
    let mut side_effects = BTreeSet::new();

    for statement in groups.iter_mut().flatten().filter(|one| one.label != LabelV1::Next) {
        if [LabelV1::Fix, LabelV1::ToDo].contains(&statement.label) {
            let (label, earlier) =
                std::mem::replace(&mut last_advice, (statement.label, statement.clause.clone()));
            let can_refer = label == statement.label && statement.commands.is_empty();
            if let Some(short) = refer_to_fix(&earlier, &statement.clause).filter(|_| can_refer) {
                statement.clause = short;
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

/// Returns the short form of a fix that begins like the one above it.
fn refer_to_fix(earlier: &str, fix: &str) -> Option<String> {
    const NEXT_STEP: &str = ", then ";
    let after = |beginning: &str| fix.strip_prefix(beginning).filter(|_| is_long(beginning));

    let mut wholes = [earlier, earlier.trim_end_matches(NOT_SIMULATED)].into_iter().filter_map(after);
    if let Some(rest) = wholes.find(|rest| rest.is_empty() || rest.starts_with("; ")) {
        return Some(format!("the same as above{rest}"));
    }

    let (first_step, _) = earlier.split_once(NEXT_STEP)?;
    after(first_step).filter(|rest| rest.starts_with(NEXT_STEP)).map(|rest| format!("begin as above{rest}"))
}

/// Returns a text without the quotes and punctuation in which its wordings differ.
fn letters(text: &str) -> String {
    text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "")
}

/// Removes a caution that line 1 has in full.
fn remove_cautions_of_headline(groups: &mut Vec<Group>, headline: &str) {
    let headline = letters(headline);
    groups.retain(|group| match &group[..] {
        [only] if only.label == LabelV1::Caution && only.remarks.is_empty() && only.commands.is_empty() => {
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

/// Takes the reason out of a problem whose cause follows at once, and out of a warning below that cause.
fn refer_to_causes(groups: &mut [Group]) {
    let mut statements = Vec::from_iter(groups.iter_mut().flatten());
    for at in 0..statements.len() {
        let (above, [cause, below @ ..]) = statements.split_at_mut(at) else { continue };
        if cause.label != LabelV1::Cause || !is_long(&cause.clause) {
            continue;
        }

        for problem in above.iter_mut().rev().take_while(|one| one.label == LabelV1::Problem) {
            replace_ending(problem, &format!(", because {}", cause.clause), "");
        }
        for warning in below.iter_mut().filter(|one| one.label == LabelV1::Warning) {
            replace_ending(warning, &format!(": {}", cause.clause), ", from the cause above");
        }
    }
}

fn replace_ending(statement: &mut Statement, ending: &str, replacement: &str) {
    for text in [&mut statement.clause].into_iter().chain(&mut statement.remarks) {
        let effect =
            text.strip_suffix(ending).filter(|effect| effect.split(' ').count() > MAX_INTRODUCTION_WORDS);
        if let Some(effect) = effect {
            *text = format!("{effect}{replacement}");
        }
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fix_refers_to_the_steps_that_it_shares_with_the_one_above() {
        let start = "look in the error log of N1 for why it stopped, and start it";
        let longer = format!("{start}; then resume Orders{NOT_SIMULATED}");
        assert_eq!(
            refer_to_fix(&format!("{start}{NOT_SIMULATED}"), &longer).as_deref(),
            Some("the same as above; then resume Orders (not simulated)")
        );

        let restore = |node, name| format!("find the cause in the error log of {node}, then restore {name}");
        assert_eq!(
            refer_to_fix(&restore("N1", "Orders"), &restore("N1", "Stock")).as_deref(),
            Some("begin as above, then restore Stock")
        );
        assert_eq!(refer_to_fix(&restore("N1", "Orders"), &restore("N10", "Orders")), None);
    }
}
