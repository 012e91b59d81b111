//! Cuts an answer that would push its verdict off the console. `-v` has what is cut, which is never a danger.

use unicode_width::UnicodeWidthStr;

use super::layout::LayoutWriter;
use super::parts::{Detail, print_parts};
use crate::json::parts::{BlockV1, LabelV1, PartsV1};

/// The size of the default console of Windows.
const COLUMNS: usize = 120;
const ROWS: usize = 30;

/// Whether an answer fits the console, above the line that names the written file.
pub(crate) fn fits_console(parts: &PartsV1) -> bool {
    // A terminal gets wrapped lines. A pipe gets whole ones, which the console breaks like a long command.
    [COLUMNS, usize::MAX].into_iter().all(|width| {
        let mut text = Vec::new();
        let printed = print_parts(parts, Detail::Short, &mut LayoutWriter::with_width(&mut text, width));
        let rows: usize =
            String::from_utf8_lossy(&text).lines().map(|line| line.width().div_ceil(COLUMNS).max(1)).sum();
        printed.is_ok() && rows < ROWS
    })
}

/// Whether an answer fits without its numbered steps and its scripts, which nobody has to see at once.
fn fits_without_steps(parts: &PartsV1) -> bool {
    let mut rest = parts.clone();
    for block in &mut rest.blocks {
        let BlockV1::Lines { lines } = block else { continue };
        lines.retain(|line| !line.is_step);
        for line in lines {
            line.steps.clear();
            line.commands.retain(|command| command.is_callboard);
        }
    }
    fits_console(&rest)
}

/// Repeats a cut until the answer fits. If that does not help, the answer stays whole.
fn fit(parts: &PartsV1, cut: impl Fn(&mut PartsV1) -> Option<()>) -> PartsV1 {
    let shorten = |fits: fn(&PartsV1) -> bool| {
        let mut shorter = parts.clone();
        while !fits(&shorter) {
            cut(&mut shorter)?;
        }
        Some(shorter)
    };
    shorten(fits_console).or_else(|| shorten(fits_without_steps)).unwrap_or_else(|| parts.clone())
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
