//! Renders the detailed sections of `diff`.

use std::io::{self, Write};

use callboard_sim::model::time::Millis;
use callboard_text::phrases::display_duration;
use callboard_text::{count_with_noun, printable};
use callboard_validator::settings::ChangedSetting;

use crate::answer::diff::describe_changed_setting;
use crate::answer::phrases::wording::spell_out_states;
use crate::json::diff::{ChangeV1, DiffV1, DifferenceV1, OutageChangeV1};

/// Prints the details of `callboard diff`: the items that only one input has, every difference, and the
/// number of compared cases in which both inputs behave alike.
pub(crate) fn render(answer: &DiffV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "a  {}\nb  {}", printable(&answer.a), printable(&answer.b))?;
    for (side, names) in [("a", &answer.only_in_a), ("b", &answer.only_in_b)] {
        for name in names {
            writeln!(out, "only in {side}  {}", printable(name))?;
        }
    }
    answer.differences.iter().try_for_each(|difference| print_difference(answer.kind, difference, out))?;
    let noun = if answer.kind == "estates" { "case" } else { "run" };
    writeln!(out, "\nno difference in {} of {}", answer.same, count_with_noun(answer.compared, noun))
}

/// Prints every setting in which two estates differ.
pub(crate) fn print_changed_settings(settings: &[ChangedSetting], out: &mut dyn Write) -> io::Result<()> {
    settings.iter().try_for_each(|changed| {
        writeln!(out, "{}", printable(&describe_changed_setting(changed, usize::MAX)))
    })
}

fn print_difference(kind: &str, difference: &DifferenceV1, out: &mut dyn Write) -> io::Result<()> {
    let word = if kind == "estates" { "when" } else { "in" };
    writeln!(out, "\n{word} {}", printable(&difference.when.join(", ")))?;
    print_changes("starts working", &difference.starts_working, out)?;
    print_changes("stops working", &difference.stops_working, out)?;
    print_changes("changes", &difference.changes, out)?;
    print_changes("data loss", &difference.data_loss, out)?;
    print_changes("client", &difference.clients, out)?;
    for OutageChangeV1 { object, a_ms, b_ms } in &difference.outages {
        writeln!(
            out,
            "  {:14}  {} {} -> {}",
            "outage",
            printable(object),
            format_outage_duration(*a_ms),
            format_outage_duration(*b_ms)
        )?;
    }
    Ok(())
}

fn print_changes(label: &str, changes: &[ChangeV1], out: &mut dyn Write) -> io::Result<()> {
    changes.iter().try_for_each(|ChangeV1 { object, a, b }| {
        writeln!(
            out,
            "  {label:14}  {} {} -> {}",
            printable(object),
            spell_out_states(&printable(a)),
            spell_out_states(&printable(b))
        )
    })
}

fn format_outage_duration(ms: Option<u64>) -> String {
    ms.map_or("to the end".to_owned(), |ms| display_duration(Millis(ms)))
}
