//! Keeps a short answer from giving one long reason in several lines.

use std::collections::BTreeSet;

use super::Statement;
use super::layout::Group;
use super::like_lines::is_long;
use crate::json::parts::LabelV1;
use crate::text::prose::mask_names;

const BECAUSE: &str = ", because ";
/// So few words, such as "broken now", say nothing without what follows them.
const MAX_INTRODUCTION_WORDS: usize = 4;
/// The lines that keep a reason, the best place first, with the words that point to them.
const KEEPERS: [(LabelV1, &str); 3] = [
    (LabelV1::Cause, " (see the cause)"),
    (LabelV1::Problem, " (see the problem)"),
    (LabelV1::Warning, " (see the warning)"),
];
/// The lines that only mention a reason in passing.
const MENTIONS: [LabelV1; 3] = [LabelV1::Effect, LabelV1::Recover, LabelV1::Or];

/// Leaves each reason in one line. The groups must be in the order in which they are printed.
pub(super) fn shorten(groups: &mut [Group]) {
    let mut statements = Vec::from_iter(groups.iter_mut().flatten());
    refer_to_causes(&mut statements);

    for (label, pointer) in KEEPERS {
        let keepers = statements.iter().filter(|one| one.label == label);
        for reason in Vec::from_iter(keepers.flat_map(|one| list_reasons(one))) {
            for mention in statements.iter_mut().filter(|one| MENTIONS.contains(&one.label)) {
                replace_reason(mention, &format!("{BECAUSE}{reason}"), pointer);
            }
        }
    }

    let mut known = BTreeSet::new();
    let lines = statements
        .into_iter()
        .filter(|one| one.label != LabelV1::Next && (!one.is_verbatim || one.citation.is_some()));
    lines.flat_map(Statement::texts_mut).for_each(|text| replace_known_parentheses(text, &mut known));
}

/// Returns the long reasons that a line states. A cause is itself a reason.
fn list_reasons(statement: &Statement) -> Vec<String> {
    let clause = &statement.clause;
    let after_because = mask_names(clause).find(BECAUSE).map(|at| &clause[at + BECAUSE.len()..]);
    let whole = (statement.label == LabelV1::Cause).then_some(clause.as_str());
    whole.into_iter().chain(after_because).filter(|reason| is_long(reason)).map(str::to_owned).collect()
}

/// Takes the reason out of a problem whose cause is the next one, and out of a warning below that cause.
fn refer_to_causes(statements: &mut [&mut Statement]) {
    for at in 0..statements.len() {
        let (above, [cause, below @ ..]) = statements.split_at_mut(at) else { continue };
        if cause.label != LabelV1::Cause {
            continue;
        }

        for reason in list_reasons(cause) {
            for ending in [format!("{BECAUSE}{reason}"), format!(": {reason}")] {
                let unexplained = above
                    .iter_mut()
                    .rev()
                    .take_while(|one| [LabelV1::Problem, LabelV1::ToDo].contains(&one.label));
                for problem in unexplained.filter(|one| one.label == LabelV1::Problem) {
                    replace_reason(problem, &ending, "");
                }
                // A warning in whole sentences quotes a plan, and keeps its words.
                let clauses = below.iter_mut().filter(|one| !one.clause.ends_with('.'));
                for warning in clauses.filter(|one| one.label == LabelV1::Warning) {
                    replace_reason(warning, &ending, ", from the cause above");
                }
            }
        }
    }
}

/// Replaces a reason that ends a sentence or a clause.
fn replace_reason(statement: &mut Statement, reason: &str, replacement: &str) {
    for text in statement.texts_mut() {
        let Some((effect, rest)) = text.split_once(reason) else { continue };
        let is_whole = ["", ".", ":"].contains(&rest)
            || [". ", "; ", ", but "].iter().any(|mark| rest.starts_with(mark));
        if is_whole && effect.split(' ').count() > MAX_INTRODUCTION_WORDS {
            *text = format!("{effect}{replacement}{rest}");
        }
    }
}

/// Shortens each long remark in parentheses that is `known`, such as the message of an error, and records the others.
fn replace_known_parentheses(text: &mut String, known: &mut BTreeSet<String>) {
    const POINTER: &str = "as above";
    let mut from = 0;
    while let Some(remark) = find_parentheses(text, from) {
        from = remark.end;
        // A list, such as the figures of a log, belongs to its own line.
        let is_clause = is_long(&text[remark.clone()]) && !text[remark.clone()].contains(", ");
        if is_clause && !known.insert(text[remark.clone()].to_owned()) {
            from = remark.start + POINTER.len();
            text.replace_range(remark, POINTER);
        }
    }
}

/// Returns the place of the text in the next pair of parentheses, which may contain further pairs.
fn find_parentheses(text: &str, from: usize) -> Option<std::ops::Range<usize>> {
    let masked = mask_names(text);
    let start = from + masked[from..].find(" (")? + " (".len();

    let mut depth = 1;
    let (length, _) = masked[start..].match_indices(['(', ')']).find(|(_, mark)| {
        depth += if *mark == "(" { 1 } else { -1 };
        depth == 0
    })?;
    Some(start..start + length)
}

#[cfg(test)]
mod tests {
    use super::*;

    const REASON: &str = r#"login "app" is missing and job "Purge" is missing"#;

    fn shortened<const N: usize>(lines: [(LabelV1, String); N]) -> [String; N] {
        let mut groups = lines.map(|(label, clause)| vec![Statement::new(label, clause)]);
        shorten(&mut groups);
        groups.map(|group| group[0].clause.clone())
    }

    #[test]
    fn a_mention_points_to_the_warning_that_has_its_reason() {
        let warning = format!("Shop is Online on N2, but not working, because {REASON}");
        let lines = shortened([
            (LabelV1::Effect, format!("Shop would not work yet, because {REASON}; Hr stays offline")),
            (LabelV1::Or, format!("Shop would not work yet, because {REASON} on N3")),
            (LabelV1::Warning, warning.clone()),
        ]);
        assert_eq!(lines[0], "Shop would not work yet (see the warning); Hr stays offline");
        assert!(lines[1].contains(REASON), "another reason stays");
        assert_eq!(lines[2], warning);
    }

    #[test]
    fn a_problem_leaves_its_reason_to_the_cause_below_it() {
        let lines = shortened([
            (LabelV1::Problem, format!("From step 7 on, Shop is not working: {REASON}. First copy it.")),
            (LabelV1::Cause, REASON.to_owned()),
        ]);
        assert_eq!(lines, ["From step 7 on, Shop is not working. First copy it.", REASON]);
    }

    #[test]
    fn a_message_in_parentheses_is_printed_once() {
        let failure = |node| {
            format!("SSIS fails on {node} (the service does not exist as an installed service (1060))")
        };
        let lines = shortened([(LabelV1::Cause, failure("N1")), (LabelV1::Effect, failure("N2"))]);
        assert_eq!(lines, [failure("N1"), "SSIS fails on N2 (as above)".to_owned()]);
    }
}
