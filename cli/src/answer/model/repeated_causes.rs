//! Keeps a short answer from stating one cause twice, however many problems and findings show it.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::CauseId;

use super::layout::Group;
use super::statement::{Citation, Mention, Statement};
use crate::json::parts::LabelV1;

/// A finding that has lost its line to the statement that describes its cause.
pub(super) struct OmittedFinding {
    cause: CauseId,
    citation: Citation,
}

/// Leaves at most one description, one reason and one fix for each cause.
///
/// A problem says more than the finding that shows it, so that finding goes, and with it the help of its rule.
pub(super) fn remove(groups: &mut Vec<Group>) -> Vec<OmittedFinding> {
    let described = BTreeSet::from_iter(groups.iter().flatten().flat_map(described_causes).cloned());
    let mut omitted = Vec::new();
    for group in groups.iter_mut() {
        let count = omitted.len();
        group.retain(|statement| {
            let omission = find_omission(statement, &described);
            let is_kept = omission.is_none();
            omitted.extend(omission);
            is_kept
        });
        // Findings can share a fix, which stays as long as one of them does.
        if omitted.len() > count && group.iter().all(|statement| statement.citation.is_none()) {
            group.clear();
        }
    }

    let mut explained = BTreeSet::new();
    let mut fixed = BTreeSet::new();
    for group in groups.iter_mut() {
        group.retain(|statement| match &statement.mention {
            Mention::Reason(causes) => adds_to(&mut explained, causes),
            Mention::Fix(causes) => adds_to(&mut fixed, causes),
            Mention::None | Mention::Description(_) | Mention::Finding { .. } => true,
        });
    }
    move_reason_to_cause(groups);
    remove_explained_reasons(groups);

    // A run finds some reasons by itself that a problem gives too.
    let of_problems = groups.iter().flatten().filter(|statement| statement.mention != Mention::None);
    let given = Vec::from_iter(of_problems.filter_map(|statement| statement.explains.clone()));
    groups.retain(|group| match &group[..] {
        [Statement { mention: Mention::None, explains: Some(reason), .. }] => !given.contains(reason),
        _ => !group.is_empty(),
    });

    groups.iter_mut().flatten().for_each(Statement::shorten);
    omitted
}

/// Returns what is left of a finding if a problem describes all its causes, or a state that it follows from.
fn find_omission(statement: &Statement, described: &BTreeSet<CauseId>) -> Option<OmittedFinding> {
    let Mention::Finding { causes, follows_from } = &statement.mention else { return None };
    let is_described = causes.iter().all(|cause| described.contains(cause));
    let mut covering = causes.iter().filter(|_| is_described).chain(follows_from);
    let cause = covering.find(|cause| described.contains(cause))?;

    Some(OmittedFinding { cause: cause.clone(), citation: statement.citation.clone()? })
}

fn described_causes(statement: &Statement) -> impl Iterator<Item = &CauseId> {
    let causes = if let Mention::Description(causes) = &statement.mention { Some(causes) } else { None };
    causes.into_iter().flatten()
}

/// Records some causes, and returns whether any is new. An effect without a known cause is always new.
fn adds_to(known: &mut BTreeSet<CauseId>, causes: &BTreeSet<CauseId>) -> bool {
    let is_new = causes.is_empty() || !causes.is_subset(known);
    known.extend(causes.iter().cloned());
    is_new
}

/// Moves the reason of the only problem to the line of the cause that would repeat it.
pub(super) fn move_reason_to_cause(groups: &mut [Group]) {
    let (mut problems, others): (Vec<_>, Vec<_>) =
        groups.iter_mut().flatten().partition(|one| one.label == LabelV1::Problem);
    let [problem] = &mut problems[..] else { return };
    let Some(halves) = problem.halves.take() else { return };
    if let Some(cause) = others.into_iter().find(|one| one.explains.as_ref() == Some(&halves.subject)) {
        (problem.brief, cause.brief) = (None, None);
        problem.clause = halves.effect;
        cause.clause = halves.reason;
        cause.is_verbatim = problem.is_verbatim;
    }
}

/// Leaves only the effect of each problem whose reason has a line as a cause.
fn remove_explained_reasons(groups: &mut [Group]) {
    let causes = groups.iter().flatten().filter(|one| one.label == LabelV1::Cause);
    let explained = BTreeSet::from_iter(causes.flat_map(described_causes).cloned());

    for problem in groups.iter_mut().flatten() {
        if let Some(halves) = &problem.halves
            && !halves.causes.is_empty()
            && halves.causes.is_subset(&explained)
        {
            problem.clause.clone_from(&halves.effect);
        }
    }
}

/// Names the rule and the place of each omitted finding beside its cause, so that the reader can still look it up.
pub(super) fn cite(groups: &mut [Group], omitted: &[OmittedFinding]) {
    let mut waiting = Vec::from_iter(omitted);
    for group in groups {
        let Some(first) = group.iter().position(|one| described_causes(one).next().is_some()) else {
            continue;
        };
        let causes = BTreeSet::from_iter(group.iter().flat_map(described_causes).cloned());
        let own = Vec::from_iter(waiting.extract_if(.., |one| causes.contains(&one.cause)));

        let mut codes = BTreeSet::new();
        let cited = own.iter().map(|one| &one.citation).filter(|citation| codes.insert(citation.code));
        let (quoted, others): (Vec<_>, Vec<_>) =
            cited.partition(|citation| group[first].quoted_rules.contains(citation.code));
        let others = Vec::from_iter(others.into_iter().map(Citation::to_text));
        let lines = Vec::from_iter(quoted.into_iter().filter_map(Citation::line));

        let last_fact = group.iter().rposition(|one| one.label == LabelV1::Cause).unwrap_or(first);
        if !others.is_empty() {
            group[last_fact].clause += &format!(" ({})", others.join(", "));
        }
        if !lines.is_empty() {
            group[last_fact].remarks.push(format!("see {}", lines.join(", ")));
        }
    }
}
