//! What starts and what stops working, for people.

use std::io::{self, Write};

use callboard_sim::model::time::Millis;

use crate::answer::diff::setting;
use crate::answer::wording::states;
use crate::json::diff::{AwayV1, ChangeV1, DiffV1, DifferenceV1};
use crate::text::phrases::duration;
use crate::text::{plural, printable};

/// The whole: what only one has, what differs, how much does not.
pub fn render(answer: &DiffV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "a  {}\nb  {}", printable(&answer.a), printable(&answer.b))?;
    for (side, names) in [("a", &answer.only_in_a), ("b", &answer.only_in_b)] {
        for name in names {
            writeln!(out, "only in {side}  {}", printable(name))?;
        }
    }
    answer.differences.iter().try_for_each(|difference| one(answer.kind, difference, out))?;
    let what = if answer.kind == "estates" { "case" } else { "run" };
    writeln!(out, "\nno difference in {} of {}", answer.same, plural(answer.compared, what))
}

/// Every setting that differs.
pub(crate) fn settings(answer: &DiffV1, out: &mut dyn Write) -> io::Result<()> {
    answer
        .settings
        .iter()
        .try_for_each(|changed| writeln!(out, "{}", printable(&setting(changed, usize::MAX))))
}

fn one(kind: &str, difference: &DifferenceV1, out: &mut dyn Write) -> io::Result<()> {
    let word = if kind == "estates" { "when" } else { "in" };
    writeln!(out, "\n{word} {}", printable(&difference.when.join(", ")))?;
    changes("starts working", &difference.starts_working, out)?;
    changes("stops working", &difference.stops_working, out)?;
    changes("changes", &difference.changes, out)?;
    changes("data loss", &difference.data_loss, out)?;
    changes("client", &difference.clients, out)?;
    for AwayV1 { object, a_ms, b_ms } in &difference.outages {
        writeln!(out, "  {:14}  {} {} -> {}", "outage", printable(object), length(*a_ms), length(*b_ms))?;
    }
    Ok(())
}

fn changes(what: &str, changes: &[ChangeV1], out: &mut dyn Write) -> io::Result<()> {
    changes.iter().try_for_each(|ChangeV1 { object, a, b }| {
        writeln!(
            out,
            "  {what:14}  {} {} -> {}",
            printable(object),
            states(&printable(a)),
            states(&printable(b))
        )
    })
}

fn length(ms: Option<u64>) -> String {
    ms.map_or("to the end".to_owned(), |ms| duration(Millis(ms)))
}
