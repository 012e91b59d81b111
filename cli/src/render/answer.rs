//! Renders a command's short answer in whole sentences, for `CALLBOARD_SENTENCES`.

use std::io;
use std::mem::take;

use clap::builder::styling::{AnsiColor, Style};

use super::layout::LayoutWriter;
use crate::json::answer::{AnswerV1, TableV1, Verdict};
use crate::text::count_with_noun;

const MAX_LISTED_MISSING_FACTS: usize = 3;
/// The number of lines that a command's summary should fit into. Rows of its table are dropped to make it
/// fit.
const MAX_ANSWER_LINES: usize = 25;
const MIN_TABLE_ROWS: usize = 6;

/// Prints a command's short answer: its sentences, advice, table and footer. `sections` are the names to
/// suggest for `--show`.
pub(crate) fn print_answer(
    answer: &AnswerV1,
    sections: &[&str],
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    print_answer_sentences(answer, layout)?;
    print_advice(answer, layout)?;
    if !answer.table.rows.is_empty() {
        // The 6 other lines are two empty ones, the headings, the count of further rows, and two closing
        // lines.
        let other_lines = answer.sentences.len()
            + answer.to_do.len()
            + answer.unknown.len().min(MAX_LISTED_MISSING_FACTS)
            + 6;
        writeln!(layout.out)?;
        let fitting = MAX_ANSWER_LINES.saturating_sub(other_lines).max(MIN_TABLE_ROWS);
        print_table(&answer.table, if layout.is_complete { usize::MAX } else { fitting }, layout)?;
    }
    writeln!(layout.out)?;
    print_footer(answer, sections, layout)
}

pub(super) fn print_answer_sentences(answer: &AnswerV1, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    let color = answer.verdict.map(|verdict| match verdict {
        Verdict::Yes => AnsiColor::Green,
        Verdict::YesIf | Verdict::Unknown => AnsiColor::Yellow,
        Verdict::No => AnsiColor::Red,
    });
    let mut style = Style::new().bold().fg_color(color.map(Into::into));
    answer.sentences.iter().try_for_each(|sentence| layout.print_paragraph("", take(&mut style), sentence))
}

/// Prints the "To do" lines of an answer, and the first few facts that the estate lacks.
pub(super) fn print_advice(answer: &AnswerV1, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    for (at, step) in answer.to_do.iter().enumerate() {
        layout.print_paragraph(if at == 0 { "To do: " } else { "       " }, Style::new().bold(), step)?;
    }
    print_unknown(answer, layout)
}

fn fact_limit(layout: &LayoutWriter<'_>) -> usize {
    if layout.is_complete { usize::MAX } else { MAX_LISTED_MISSING_FACTS }
}

pub(super) fn print_unknown(answer: &AnswerV1, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    let mut facts = answer.unknown.iter().take(fact_limit(layout));
    facts.try_for_each(|fact| layout.print_paragraph("Unknown: ", AnsiColor::Yellow.on_default(), fact))
}

pub(super) fn print_table(table: &TableV1, max_rows: usize, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    let mut shown =
        TableV1 { columns: table.columns.clone(), ..TableV1::of(&[], table.rows.clone(), max_rows) };
    // A timeline without its end would suggest another one, so it loses rows in the middle.
    if table.columns.is_empty() && shown.more > 0 && max_rows > 0 {
        let (start, end) = (max_rows / 2, max_rows / 2 + shown.more);
        let gap =
            vec![String::new(), format!("... {} (-v)", count_with_noun(take(&mut shown.more), "more row"))];
        shown.rows = [&table.rows[..start], &[gap], &table.rows[end..]].concat();
    }
    if !shown.rows.is_empty() {
        layout.print_table(&shown)?;
    }
    match table.more + shown.more {
        0 => Ok(()),
        more => writeln!(layout.out, "... and {} (-v)", count_with_noun(more, "more row")),
    }
}

pub(super) fn print_footer(
    answer: &AnswerV1,
    sections: &[&str],
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let counts = [
        ("Assumed", answer.assumed.len(), "value"),
        ("Unknown", answer.unknown.len().saturating_sub(fact_limit(layout)), "more fact"),
    ];
    let counts: String = counts
        .into_iter()
        .filter(|(_, count, _)| *count > 0)
        .map(|(label, count, noun)| format!(" {label}: {}.", count_with_noun(count, noun)))
        .collect();
    if !sections.is_empty() {
        layout.print_paragraph(
            "",
            Style::new().dimmed(),
            &format!("More: -v, or --show {}", sections.join(",")),
        )?;
    }
    layout.print_paragraph("", Style::new().dimmed(), &format!("{}{counts}", answer.basis))
}
