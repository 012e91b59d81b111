//! The answer of `diff`: which results improve and which get worse.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::time::Millis;

use super::phrases::wording::{format_access_verdict, simulation_disclaimer, spell_out_states};
use super::phrases::{data_loss, validation};
use super::simulation::uncertainty;
use super::{Answer, Headline, OldWeight, broken_chains};
use crate::analysis::difference::comparison::UnmatchedItemKind;
use crate::analysis::difference::summary::{ChangeDirection, ChangeRow, ComparedValue, ComparisonSummary};
use crate::analysis::findings::FindingChanges;
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::diff::{DiffV1, SettingDifferenceV1};
use crate::json::parts::{LabelV1, ToneV1};
use crate::text::count_with_noun;
use crate::text::phrases::{display_duration, join_list, quoted_name, singular_or_plural, truncate_chars};

const MAX_TABLE_ROWS: usize = 14;
const MAX_LISTED_CHANGED_SETTINGS: usize = 5;

/// Builds the answer for two clusters or two sets of runs. The gaps are sentences on what a replica lacks in only
/// one of them. `unread` has the estates that lack facts.
pub(crate) fn diff_answer(
    diff: &DiffV1,
    summary: &ComparisonSummary,
    changes: &FindingChanges,
    [old_gaps, new_gaps]: [Vec<String>; 2],
    unread: &[(String, Box<Estate>)],
) -> AnswerV1 {
    let compared =
        count_with_noun(diff.compared, if diff.kind == "estates" { "simulated case" } else { "run" });
    let (a, b) = (&diff.a, &diff.b);
    let result = match (summary.better_case_count, summary.worse_case_count) {
        (0, 0) if diff.differences.is_empty() && !diff.settings.is_empty() => {
            format!("{b} has other settings than {a}, and the same results in {compared}.")
        }
        (0, 0) if diff.differences.is_empty() => format!("No difference between {a} and {b} in {compared}."),
        (0, 0) => format!(
            "{b} is neither better nor worse than {a}; details differ in {} of {compared}.",
            diff.compared - diff.same
        ),
        (better, 0) => format!("{b} is better than {a} in {better} of {compared}, and worse in none."),
        (0, worse) => format!("{b} is worse than {a} in {worse} of {compared}, and better in none."),
        (better, worse) => {
            format!(
                "{b} is partly better and partly worse than {a}: of {compared}, {better} show a gain and \
                 {worse} a loss."
            )
        }
    };
    let findings = validation::describe_finding_changes(changes, a, b);
    let mut answer = open_answer(diff, [&new_gaps[..], &old_gaps[..], &findings[..]].concat(), &result);
    let is_worse = summary.worse_case_count > 0
        || !new_gaps.is_empty()
        || !changes.new_errors.is_empty()
        || changes.first_new_finding.is_some()
        || !changes.lost_coordinators.is_empty();
    let is_better =
        summary.better_case_count > 0 || changes.first_corrected_finding.is_some() || !old_gaps.is_empty();
    answer.head(headline(diff, is_worse, is_better));
    for (path, estate) in unread {
        uncertainty::add_comparison_caveat(&mut answer, path, estate);
    }
    if !diff.incomplete.is_empty() {
        let faults = count_with_noun(diff.incomplete.len(), "fault");
        let caution = format!("INCOMPLETE: not every random outcome was tried for {faults}.");
        answer.say_as(LabelV1::Caution, OldWeight::Note, [caution]);
    }
    for (file, only) in [a, b].into_iter().zip(&summary.unmatched_items).filter(|(_, only)| !only.is_empty())
    {
        let (faults, named): (Vec<_>, Vec<_>) =
            only.iter().partition(|(item, _)| *item == UnmatchedItemKind::Fault);
        let named = named
            .iter()
            .map(|(item, item_name)| format!("{}{}", item.label_prefix(), quoted_name(item_name)));
        let faults = (!faults.is_empty()).then(|| count_with_noun(faults.len(), "fault"));
        answer.note(format!("Only in {file}, so not compared: {}.", join_list(named.chain(faults), "and")));
    }
    answer.say_as(LabelV1::Change, OldWeight::Note, describe_changed_settings(&diff.settings));
    if !changes.excluded_resources.is_empty() {
        answer.note(format!(
            "Not compared, because one estate lacks the dependency on the disks: {}.",
            join_list(changes.excluded_resources.iter().map(|one| quoted_name(one)), "and")
        ));
    }
    answer.table = TableV1::of(
        &["", "WHAT", "BEFORE", "AFTER", "WHEN"],
        summary.rows.iter().map(change_table_row).collect(),
        MAX_TABLE_ROWS,
    );
    if summary.worse_case_count > 0 {
        answer.advise("Check the rows marked worse before you make this change.");
    }
    answer.finish()
}

/// Builds the answer for two estates of which at least one has no cluster.
pub(crate) fn unclustered_diff_answer(diff: &DiffV1) -> AnswerV1 {
    let (a, b, chains) = (&diff.a, &diff.b, count_with_noun(diff.compared, "chain"));
    let result = match diff.settings.is_empty() {
        true => format!("No difference between {a} and {b}."),
        false => format!("{b} has other settings than {a}, and the same results in {chains}."),
    };
    let mut answer = open_answer(diff, Vec::new(), &result);
    answer.head(headline(diff, false, false));
    answer.say_as(LabelV1::Change, OldWeight::Note, describe_changed_settings(&diff.settings));
    answer.finish()
}

/// Chooses the verdict. `is_worse` and `is_better` are about the cluster, without its chains of calls.
fn headline(diff: &DiffV1, is_worse: bool, is_better: bool) -> Headline {
    let is_worse = is_worse || diff.chains.iter().any(|chain| chain.is_worse);
    let is_same = diff.differences.is_empty() && diff.chains.is_empty() && diff.settings.is_empty();
    match (is_worse, is_better) {
        (true, true) => Headline::new(ToneV1::Bad, "PARTLY WORSE"),
        (true, false) => Headline::new(ToneV1::Bad, "WORSE"),
        (false, true) => Headline::new(ToneV1::Good, "BETTER"),
        (false, false) => Headline::new(ToneV1::Neutral, if is_same { "SAME" } else { "DIFFERENT" }),
    }
}

/// Begins an answer with what no simulated fault shows, chains of calls and `findings`, and then the `result`.
fn open_answer(diff: &DiffV1, findings: Vec<String>, result: &str) -> Answer {
    let mut answer = Answer::default();
    broken_chains::add_chains_to_diff(&mut answer, diff);
    let apart = if findings.is_empty() { "" } else { "Apart from that: " };
    // If only chains differ, they are the headline: it would otherwise say that all results are the same.
    let only_chains = diff.differences.is_empty() && !diff.chains.is_empty();
    let result = (!only_chains).then(|| format!("{apart}{result}"));
    answer.say(OldWeight::Headline, findings.into_iter().chain(result));
    answer.basis = simulation_disclaimer("both files");
    answer
}

/// Returns a heading with the number of changed settings, followed by the first few of them.
fn describe_changed_settings(changed: &[SettingDifferenceV1]) -> Vec<String> {
    let count = changed.len();
    let heading = match count {
        0 => return Vec::new(),
        1..=MAX_LISTED_CHANGED_SETTINGS => format!(
            "{} {}:",
            count_with_noun(count, "setting"),
            singular_or_plural(count, "differs", "differ")
        ),
        _ => format!("{count} settings differ (--show settings), such as:"),
    };
    let lines = changed
        .iter()
        .take(MAX_LISTED_CHANGED_SETTINGS)
        .map(|setting| format!("- {}", describe_changed_setting(setting, 60)));
    std::iter::once(heading).chain(lines).collect()
}

/// Formats a changed setting on one line, with names and values truncated to `max_chars` characters.
pub(crate) fn describe_changed_setting(
    SettingDifferenceV1 { object, key, a, b }: &SettingDifferenceV1,
    max_chars: usize,
) -> String {
    let object = truncate_chars(object, max_chars);
    let value = |value: &Option<String>| truncate_chars(value.as_deref().unwrap_or("not stated"), max_chars);
    match key {
        Some(key) if a == b => format!("{object}: {} changes", truncate_chars(key, max_chars)),
        Some(key) => format!("{object}: {} = {} -> {}", truncate_chars(key, max_chars), value(a), value(b)),
        None => format!("{object} is {}", if a.is_some() { "removed" } else { "added" }),
    }
}

fn change_table_row(row: &ChangeRow) -> Vec<String> {
    let direction = match row.direction() {
        ChangeDirection::Worse => "worse",
        ChangeDirection::Better => "better",
        ChangeDirection::Neither => "differs",
    };
    let [a, b] = row.compared_values.each_ref().map(|condition| match condition {
        ComparedValue::ResourceState(text) => spell_out_states(text),
        ComparedValue::WrongConfiguration => "wrong configuration".to_owned(),
        ComparedValue::OutageTime(None) => "stays offline".to_owned(),
        ComparedValue::OutageTime(Some(Millis::ZERO)) => "no outage".to_owned(),
        ComparedValue::OutageTime(Some(length)) => format!("offline {}", display_duration(*length)),
        ComparedValue::DataLoss(loss) => data_loss::data_loss_label(*loss),
        ComparedValue::ClientVerdict(verdict) => format_access_verdict(verdict),
    });
    let a = if matches!(row.compared_values[0], ComparedValue::ClientVerdict(_)) {
        format!("access: {a}")
    } else {
        a
    };
    let more = if row.case_count > 1 { format!(", and {} more", row.case_count - 1) } else { String::new() };
    vec![
        direction.to_owned(),
        quoted_name(&row.object_name),
        a,
        b,
        truncate_chars(&row.most_significant_case, 60) + &more,
    ]
}
