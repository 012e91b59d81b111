//! The answer of `diff`: which results improve and which get worse.

use callboard_sim::model::time::Millis;

use super::availability::data_loss;
use super::wording::{simulated_from, spell_out_states, yes_or_no};
use crate::analysis::difference::comparison::Item;
use crate::analysis::difference::summary::{ChangeRow, Direction, ObjectResult, Summary};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::diff::{DiffV1, SettingV1};
use crate::text::phrases::{agree, cut, duration, list, name};
use crate::text::plural;

const MAX_ROWS: usize = 14;
const MAX_SETTINGS: usize = 5;

pub(crate) fn of(diff: &DiffV1, summary: &Summary) -> AnswerV1 {
    let all = plural(diff.compared, if diff.kind == "estates" { "simulated case" } else { "run" });
    let (a, b) = (&diff.a, &diff.b);
    let mut answer = AnswerV1::new(match (summary.better, summary.worse) {
        (0, 0) if diff.differences.is_empty() && !diff.settings.is_empty() => {
            format!("{b} has other settings than {a}, and the same results in {all}.")
        }
        (0, 0) if diff.differences.is_empty() => format!("No difference between {a} and {b} in {all}."),
        (0, 0) => format!(
            "{b} is neither better nor worse than {a}; details differ in {} of {all}.",
            diff.compared - diff.same
        ),
        (better, 0) => format!("{b} is better than {a} in {better} of {all}, and worse in none."),
        (0, worse) => format!("{b} is worse than {a} in {worse} of {all}, and better in none."),
        (better, worse) => {
            format!(
                "{b} is partly better and partly worse than {a}: of {all}, {better} show a gain and \
                 {worse} a loss."
            )
        }
    });
    if !diff.incomplete.is_empty() {
        answer.sentences.push(format!(
            "INCOMPLETE: not every random outcome was tried for {}.",
            plural(diff.incomplete.len(), "fault")
        ));
    }
    for (file, only) in [a, b].into_iter().zip(&summary.unmatched).filter(|(_, only)| !only.is_empty()) {
        let (faults, named): (Vec<_>, Vec<_>) = only.iter().partition(|(item, _)| *item == Item::Fault);
        let named = named.iter().map(|(item, called)| format!("{}{}", item.prefix(), name(called)));
        answer.sentences.push(format!(
            "Only in {file}, so not compared: {}.",
            list(named.chain((!faults.is_empty()).then(|| plural(faults.len(), "fault"))), "and")
        ));
    }
    answer.sentences.extend(describe_settings(&diff.settings));
    answer.table = TableV1::of(
        &["", "WHAT", "BEFORE", "AFTER", "WHEN"],
        summary.rows.iter().map(table_row).collect(),
        MAX_ROWS,
    );
    if summary.worse > 0 {
        answer.to_do.push("Check the rows marked worse before you make this change.".to_owned());
    }
    answer.basis = simulated_from("both files");
    answer
}

/// Returns a heading with the number of changed settings, followed by the first few of them.
pub(super) fn describe_settings(changed: &[SettingV1]) -> Vec<String> {
    let count = changed.len();
    let heading = match count {
        0 => return Vec::new(),
        1..=MAX_SETTINGS => format!("{} {}:", plural(count, "setting"), agree(count, "differs", "differ")),
        _ => format!("{count} settings differ (--show settings), such as:"),
    };
    let lines = changed.iter().take(MAX_SETTINGS).map(|one| format!("- {}", describe_setting(one, 60)));
    std::iter::once(heading).chain(lines).collect()
}

/// Formats a changed setting on one line, with names and values truncated to `most` characters.
pub(crate) fn describe_setting(SettingV1 { object, key, a, b }: &SettingV1, most: usize) -> String {
    let object = cut(object, most);
    let value = |value: &Option<String>| cut(value.as_deref().unwrap_or("not stated"), most);
    match key {
        Some(key) if a == b => format!("{object}: {} changes", cut(key, most)),
        Some(key) => format!("{object}: {} = {} -> {}", cut(key, most), value(a), value(b)),
        None => format!("{object} is {}", if a.is_some() { "removed" } else { "added" }),
    }
}

fn table_row(row: &ChangeRow) -> Vec<String> {
    let direction = match row.direction() {
        Direction::Worse => "worse",
        Direction::Better => "better",
        Direction::Neither => "differs",
    };
    let [a, b] = row.conditions.each_ref().map(|condition| match condition {
        ObjectResult::State(text) => spell_out_states(text),
        ObjectResult::WrongConfiguration => "wrong configuration".to_owned(),
        ObjectResult::Outage(None) => "stays offline".to_owned(),
        ObjectResult::Outage(Some(Millis::ZERO)) => "no outage".to_owned(),
        ObjectResult::Outage(Some(length)) => format!("offline {}", duration(*length)),
        ObjectResult::Data(loss) => data_loss::short_label(*loss),
        ObjectResult::Access(verdict) => yes_or_no(verdict),
    });
    let a = if matches!(row.conditions[0], ObjectResult::Access(_)) { format!("access: {a}") } else { a };
    let more = if row.cases > 1 { format!(", and {} more", row.cases - 1) } else { String::new() };
    vec![direction.to_owned(), name(&row.object), a, b, cut(&row.when, 60) + &more]
}
