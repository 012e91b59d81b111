//! Keeps a short answer from repeating the long words of a fix, or of its side effects.

use std::collections::BTreeSet;

use super::Statement;
use super::layout::Group;
use super::like_lines::{find_other_names, is_long};
use super::statement::SIDE_EFFECT;
use crate::json::parts::LabelV1;

const NEXT_STEPS: [&str; 2] = ["; then ", ", then "];

/// Lets advice refer to the words of other advice. The groups must be in the order in which they are printed.
pub(super) fn shorten(groups: &mut [Group]) {
    let mut statements = Vec::from_iter(groups.iter_mut().flatten());
    refer_to_only_fix(&mut statements);
    remove_known_side_effects(&mut statements);

    let mut last = (LabelV1::Fix, String::new());
    for statement in statements.into_iter().filter(|one| one.label.is_fix() || one.label == LabelV1::ToDo) {
        let (label, earlier) = std::mem::replace(&mut last, (statement.label, statement.clause.clone()));
        let can_refer = label == statement.label && statement.commands.is_empty();
        let short = refer_to_fix(&earlier, &statement.clause)
            .or_else(|| without_known_sentence(&earlier, &statement.clause));
        if let Some(short) = short.filter(|_| can_refer) {
            statement.clause = short;
        }
    }
}

/// Shortens a task that offers the only fix of the answer beside another way.
fn refer_to_only_fix(statements: &mut [&mut Statement]) {
    let fixes = statements.iter().enumerate().filter(|(_, one)| one.label.is_fix());
    let [(position, fix)] = Vec::from_iter(fixes)[..] else { return };
    let beginning = format!("{}, or ", fix.clause);
    if !is_long(&fix.clause) {
        return;
    }

    for (at, task) in statements.iter_mut().enumerate().filter(|(_, one)| one.label == LabelV1::ToDo) {
        if let Some(other_way) = task.clause.strip_prefix(&beginning) {
            task.clause =
                format!("make the fix {}, or {other_way}", if at < position { "below" } else { "above" });
        }
    }
}

/// Prints each long side effect once. A plan makes all its fixes, so it need not say which of them share one.
fn remove_known_side_effects(statements: &mut [&mut Statement]) {
    let mut known = BTreeSet::<String>::new();
    for statement in statements {
        if statement.label == LabelV1::Cures {
            statement.remarks.retain(|remark| !is_long(remark) || known.insert(remark.clone()));
        } else if statement.label.is_fix() {
            for remark in statement.remarks.iter_mut().filter(|one| one.starts_with(SIDE_EFFECT)) {
                if is_long(remark) && !known.insert(remark.clone()) {
                    *remark = format!("{SIDE_EFFECT}the same as above");
                }
            }
        } else if statement.label == LabelV1::ToDo {
            let mut effects = known.iter().filter_map(|remark| remark.strip_prefix(SIDE_EFFECT));
            let task = effects.find_map(|effect| statement.clause.strip_suffix(effect)?.strip_suffix("; "));
            if let Some(task) = task {
                statement.clause = format!("{task}, with the side effect above");
            }
        }
    }
}

/// Returns the short form of a fix that begins like the one above it.
fn refer_to_fix(earlier: &str, fix: &str) -> Option<String> {
    let after = |beginning: &str| fix.strip_prefix(beginning).filter(|_| is_long(beginning));

    if let Some(rest) = after(earlier).filter(|rest| rest.is_empty() || rest.starts_with("; ")) {
        return Some(format!("the same as above{rest}"));
    }

    if let Some([(replaced, name)]) = find_other_names(earlier, fix).filter(|_| is_long(fix)).as_deref()
        && earlier.replace(replaced, name) == fix
    {
        return Some(format!("the same as above, with {name} in place of {replaced}"));
    }

    NEXT_STEPS.iter().find_map(|next_step| {
        let rest = after(earlier.split_once(next_step)?.0)?;
        if rest.is_empty() {
            return Some("only the first step above".to_owned());
        }
        rest.starts_with(next_step).then(|| format!("begin as above{rest}"))
    })
}

/// Returns a task without its last sentence, if the task above it ends with the same one.
fn without_known_sentence(earlier: &str, task: &str) -> Option<String> {
    let (beginning, sentence) = task.rsplit_once(". ")?;
    let is_known = is_long(sentence) && earlier.rsplit_once(". ").is_some_and(|(_, last)| last == sentence);
    is_known.then(|| format!("{beginning}. The same applies."))
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: &str = "look in the error log of N1 for why it stopped, and start it";

    #[test]
    fn a_fix_refers_to_the_steps_that_it_shares_with_the_one_above() {
        let [shorter, longer] = ["", "; then resume Orders"].map(|rest| format!("{START}{rest}"));
        assert_eq!(refer_to_fix(&shorter, &longer).as_deref(), Some("the same as above; then resume Orders"));
        assert_eq!(refer_to_fix(&longer, &shorter).as_deref(), Some("only the first step above"));

        let restore = |node, name| format!("find the cause in the error log of {node}, then restore {name}");
        assert_eq!(
            refer_to_fix(&restore("N1", "Orders"), &restore("N1", "Stock")).as_deref(),
            Some("begin as above, then restore Stock")
        );
        assert_eq!(
            refer_to_fix(&restore("N1", "Orders"), &restore("N10", "Orders")).as_deref(),
            Some("the same as above, with N10 in place of N1")
        );
        assert_eq!(refer_to_fix(&restore("N1", "Orders"), &restore("N10", "Stock")), None);
    }

    #[test]
    fn a_task_points_to_the_fix_and_the_side_effect_that_it_repeats() {
        let effect = "a copied job is disabled, so enable it after a failover";
        let mut groups = [
            vec![Statement::to_do(format!("{START}, or remove N1 from the possible owners"))],
            vec![Statement::new(LabelV1::Fix, START).with_remarks([format!("{SIDE_EFFECT}{effect}")])],
            vec![Statement::to_do(format!("copy the job; {effect}"))],
        ];
        shorten(&mut groups);
        assert_eq!(
            groups.map(|group| group[0].clause.clone()),
            [
                "make the fix below, or remove N1 from the possible owners",
                START,
                "copy the job, with the side effect above"
            ]
        );
    }
}
