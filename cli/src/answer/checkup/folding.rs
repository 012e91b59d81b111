//! The problems as answers show them: one entry for all groups that have the same, and for all that one fix ends.

use callboard_diagnosis::checkup::{Checkup, Problem, Symptom};
use callboard_sim::verdict::diagnosis::Defect;

use super::described::DescribedProblem;
use super::statements::ALSO;
use super::{fold_problems, join_problem, ssis, statements};
use crate::json::checkup::{FoldedProblemsV1, ProblemV1};

#[derive(Debug)]
struct Entry {
    is_broken_now: bool,
    shared_fix: Option<usize>,
    /// Whether only the problem that shares its fix knows the wrong setting.
    lacks_cause: bool,
    words: DescribedProblem,
}

/// Returns `None` if that would change nothing.
pub(super) fn fold(checkup: &Checkup) -> Option<FoldedProblemsV1<DescribedProblem>> {
    let Checkup { exam, problems, .. } = checkup;
    let may_be_joined = |one: &Problem| one.is_repetition || one.shared_fix.is_some();
    if exam.estate.availability_groups.len() <= 1 && !problems.iter().any(may_be_joined) {
        return None;
    }
    let mut news = Vec::from_iter(problems.iter().enumerate().filter(|(_, one)| !one.is_repetition));
    // The problem that stands for others has the whole fix, so it comes before them.
    news.sort_by_key(|(at, one)| one.shared_fix.map_or((*at, false), |first| (first, first != *at)));
    let news = Vec::from_iter(news.into_iter().map(|(_, one)| one));
    let to_entry = |one: &Problem, words| Entry {
        is_broken_now: one.is_broken_now(),
        shared_fix: one.shared_fix,
        lacks_cause: matches!(
            one.lead(),
            Symptom::Defect(Defect::WrongConfiguration(..) | Defect::PackagesUnserved(_))
        ),
        words,
    };
    let mut entries: Vec<Entry> = Vec::new();
    for (mut entry, origin) in fold_problems(exam, &news, to_entry) {
        entry.words.origin = origin;
        match entries
            .iter_mut()
            .find(|known| entry.shared_fix.is_some() && known.shared_fix == entry.shared_fix)
        {
            Some(known) if known.words.is_ssis_remedy => {}
            None if entry.words.is_ssis_remedy => {
                entries.extend(ssis::describe_entry(checkup).map(|words| Entry { words, ..entry }));
            }
            Some(known) if known.lacks_cause => explain(&mut known.words, entry.words),
            Some(known) => absorb(&mut known.words, entry.words),
            None => entries.push(entry),
        }
    }
    let is_shorter = entries.len() < problems.len();
    let lists: (Vec<Entry>, Vec<Entry>) = entries.into_iter().partition(|one| one.is_broken_now);
    let [broken_now, mistakes] =
        [lists.0, lists.1].map(|list| Vec::from_iter(list.into_iter().map(|one| one.words)));
    is_shorter.then_some(FoldedProblemsV1 { broken_now, mistakes })
}

/// Gives a wrong configuration the cause and the fix of the mistake behind it.
fn explain(broken: &mut DescribedProblem, mistake: DescribedProblem) {
    let cause = mistake.json.cause.clone().or_else(|| Some(mistake.json.summary.clone()));
    let mut origin = std::mem::take(&mut broken.origin);
    origin.extend(mistake.origin.clone());
    let json = ProblemV1 { summary: std::mem::take(&mut broken.json.summary), cause, ..mistake.json };
    *broken = DescribedProblem { json, origin, ..mistake };
    broken.json.text = join_problem(&broken.json);
    broken.json.advice = statements::fix(broken).to_sentence();
}

fn absorb(first: &mut DescribedProblem, other: DescribedProblem) {
    let further = (other.json.summary != first.json.summary).then(|| format!("{ALSO}{}", other.json.summary));
    for (list, more) in [
        (&mut first.json.further_causes, Vec::from_iter(further)),
        (&mut first.json.price, other.json.price),
        (&mut first.json.findings, other.json.findings),
    ] {
        let new = Vec::from_iter(more.into_iter().filter(|one| !list.contains(one)));
        list.extend(new);
    }
    first.json.breaks_promise |= other.json.breaks_promise;
    first.origin.extend(other.origin);
    first.json.outlasts_plan |= other.json.outlasts_plan;
    first.json.role = first.json.role.take().filter(|role| other.json.role.as_ref() == Some(role));
    first.json.text = join_problem(&first.json);
}
