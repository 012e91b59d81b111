//! Cuts an answer that would push its verdict off the console. `-v` has what is cut, which is never a danger.

use unicode_width::UnicodeWidthStr;

use super::layout::LayoutWriter;
use super::parts::{Detail, print_parts};
use crate::json::parts::{BlockV1, LabelV1, LineV1, PartsV1, ToneV1};

/// The size of the default console of Windows.
const COLUMNS: usize = 120;
const ROWS: usize = 30;

/// Whether an answer fits the console, above the line that names the written file.
pub(crate) fn fits_console(parts: &PartsV1) -> bool {
    count_rows(parts) < ROWS
}

fn count_rows(parts: &PartsV1) -> usize {
    // A terminal gets wrapped lines. A pipe gets whole ones, which the console breaks like a long command.
    let [wrapped, whole] = [COLUMNS, usize::MAX].map(|width| {
        let mut text = Vec::new();
        let printed = print_parts(parts, Detail::Short, &mut LayoutWriter::with_width(&mut text, width));
        let text = String::from_utf8_lossy(&text);
        printed.map_or(usize::MAX, |()| text.lines().map(|line| line.width().div_ceil(COLUMNS).max(1)).sum())
    });
    wrapped.max(whole)
}

/// Counts an answer without its numbered steps and its scripts, which nobody has to see at once.
fn count_rows_without_steps(parts: &PartsV1) -> usize {
    let mut rest = parts.clone();
    for block in &mut rest.blocks {
        let BlockV1::Lines { lines } = block else { continue };
        lines.retain(|line| !line.is_step);
        for line in lines {
            line.steps.clear();
            line.commands.retain(|command| command.is_callboard);
        }
    }
    count_rows(&rest)
}

/// Repeats a cut until the answer fits. As a last resort it also cuts asides, and uses the last row. If that does not
/// help, the answer stays whole.
fn fit(parts: &PartsV1, cut: impl Fn(&mut PartsV1) -> Option<()>) -> PartsV1 {
    let shorten = |fits: fn(&PartsV1) -> bool, cut: &dyn Fn(&mut PartsV1) -> Option<()>| {
        let mut shorter = parts.clone();
        while !fits(&shorter) {
            cut(&mut shorter)?;
        }
        Some(shorter)
    };
    let cut_more = |shorter: &mut PartsV1| cut(shorter).or_else(|| cut_aside(shorter));

    shorten(fits_console, &cut)
        .or_else(|| shorten(|parts| count_rows_without_steps(parts) < ROWS, &cut))
        .or_else(|| shorten(|parts| count_rows_without_steps(parts) <= ROWS, &cut_more))
        .unwrap_or_else(|| parts.clone())
}

/// Cuts the last instruction for collecting a fact, whose own line stays, or an assumption of a bad verdict.
fn cut_aside(parts: &mut PartsV1) -> Option<()> {
    let BlockV1::Lines { lines } = parts.blocks.last_mut()? else { return None };
    let is_aside = |[before, line]: &[LineV1; 2]| {
        [before.label, line.label] == [LabelV1::Unknown; 2] && !line.commands.is_empty()
            || line.label == LabelV1::Assumed && parts.tone == ToneV1::Bad
    };
    lines.remove(lines.array_windows().rposition(is_aside)? + 1);
    Some(())
}

/// Cuts the closing table, the harmless rows first. `subject` says what its rows are.
pub(crate) fn with_fitting_table(parts: &PartsV1, subject: &str) -> PartsV1 {
    fit(parts, |shorter| {
        let BlockV1::Table { table } = shorter.blocks.last_mut()? else { return None };
        if table.rows.len() > 1 {
            let harmless = table.harmless_rows.pop();
            table.rows.remove(harmless.unwrap_or(table.rows.len() - 1));
            table.more += 1;
        } else {
            shorter.blocks.pop();
            shorter.closing += &format!(" The table of {subject} is left out.");
        }
        Some(())
    })
}

/// Cuts the fixes of the last warnings of `validate`.
pub(crate) fn with_fitting_fixes(parts: &PartsV1) -> PartsV1 {
    fit(parts, |shorter| {
        let BlockV1::Lines { lines } = shorter.blocks.first_mut()? else { return None };
        let end = lines.iter().rposition(|line| line.label.is_fix())?;
        let start = lines[..end].iter().rposition(|line| !line.label.is_fix())? + 1;

        // A fix can be that of an error or a problem above the warning.
        let mut owners = lines[..start].iter().rev().take_while(|line| !line.label.is_fix());
        owners.all(|line| line.label == LabelV1::Warning || line.label == LabelV1::Caution).then_some(())?;
        lines.drain(start..=end);

        shorter.closing = format!("{} The fixes of the last warnings are left out.", parts.closing);
        Some(())
    })
}
