//! Renders a short answer as text, and as `--format brief` for programs and assistants.

use std::io::{self, Write};

use clap::builder::styling::{AnsiColor, Style};

use super::layout::Layout;
use crate::json::answer::{AnswerV1, TableV1, Verdict};
use crate::text::phrases::cut;
use crate::text::plural;

const MAX_UNKNOWN_FACTS: usize = 3;
/// The number of lines that an answer should fit into. Table rows are dropped to get there.
const SCREEN_LINES: usize = 25;
const MIN_ROWS: usize = 6;
const BRIEF_LINES: usize = 30;
const BRIEF_CHARACTERS: usize = 2_000;

/// Prints the sentences, the advice, the table and the closing line. `sections` are the names to suggest for
/// `--show`.
pub(crate) fn text(answer: &AnswerV1, sections: &[&str], layout: &mut Layout<'_>) -> io::Result<()> {
    sentences(answer, layout)?;
    to_do(answer, layout)?;
    if !answer.table.rows.is_empty() {
        // The 6 other lines are two empty ones, the headings, the count of further rows, and two closing
        // lines.
        let taken =
            answer.sentences.len() + answer.to_do.len() + answer.unknown.len().min(MAX_UNKNOWN_FACTS) + 6;
        writeln!(layout.out)?;
        table(&answer.table, SCREEN_LINES.saturating_sub(taken).max(MIN_ROWS), layout)?;
    }
    writeln!(layout.out)?;
    basis(answer, sections, layout)
}

pub(super) fn sentences(answer: &AnswerV1, layout: &mut Layout<'_>) -> io::Result<()> {
    let color = answer.verdict.map(|verdict| match verdict {
        Verdict::Yes => AnsiColor::Green,
        Verdict::YesIf | Verdict::Unknown => AnsiColor::Yellow,
        Verdict::No => AnsiColor::Red,
    });
    let mut style = Style::new().bold().fg_color(color.map(Into::into));
    answer
        .sentences
        .iter()
        .try_for_each(|sentence| layout.paragraph("", std::mem::take(&mut style), sentence))
}

pub(super) fn to_do(answer: &AnswerV1, layout: &mut Layout<'_>) -> io::Result<()> {
    for (at, step) in answer.to_do.iter().enumerate() {
        layout.paragraph(if at == 0 { "To do: " } else { "       " }, Style::new().bold(), step)?;
    }
    answer
        .unknown
        .iter()
        .take(MAX_UNKNOWN_FACTS)
        .try_for_each(|fact| layout.paragraph("Unknown: ", AnsiColor::Yellow.on_default(), fact))
}

pub(super) fn table(table: &TableV1, most: usize, layout: &mut Layout<'_>) -> io::Result<()> {
    let shown = TableV1 { columns: table.columns.clone(), ..TableV1::of(&[], table.rows.clone(), most) };
    if !shown.rows.is_empty() {
        layout.table(&shown)?;
    }
    match table.more + shown.more {
        0 => Ok(()),
        more => writeln!(layout.out, "... and {} (-v)", plural(more, "more row")),
    }
}

pub(super) fn basis(answer: &AnswerV1, sections: &[&str], layout: &mut Layout<'_>) -> io::Result<()> {
    let counts = [
        ("Assumed", answer.assumed.len(), "value"),
        ("Unknown", answer.unknown.len().saturating_sub(MAX_UNKNOWN_FACTS), "more fact"),
    ];
    let counts: String = counts
        .into_iter()
        .filter(|(_, count, _)| *count > 0)
        .map(|(label, count, what)| format!(" {label}: {}.", plural(count, what)))
        .collect();
    if !sections.is_empty() {
        layout.paragraph(
            "",
            Style::new().dimmed(),
            &format!("More: -v, or --show {}", sections.join(",")),
        )?;
    }
    layout.paragraph("", Style::new().dimmed(), &format!("{}{counts}", answer.basis))
}

/// Prints the answer with its verdict in front. To fit the size limits, it drops table rows and then
/// truncates long lines.
pub(crate) fn brief(answer: &AnswerV1, out: &mut dyn Write) -> io::Result<()> {
    let mut answer = answer.clone();
    if let Some(verdict) = answer.verdict {
        answer.sentences[0].insert_str(0, &format!("{}: ", verdict.name()));
    }
    let mut rows = answer.table.rows.len();
    let mut longest = BRIEF_CHARACTERS;
    loop {
        let mut text = Vec::new();
        let layout = &mut Layout::plain(&mut text);
        sentences(&answer, layout)?;
        table(&answer.table, rows, layout)?;
        to_do(&answer, layout)?;
        basis(&answer, &[], layout)?;
        let text = String::from_utf8_lossy(&text);
        let lines: Vec<&str> = text.lines().collect();
        let short: String = lines.iter().take(BRIEF_LINES).map(|line| cut(line, longest) + "\n").collect();
        match (lines.len() <= BRIEF_LINES, short.chars().count() <= BRIEF_CHARACTERS, rows) {
            (true, true, _) | (false, true, 0) => return out.write_all(short.as_bytes()),
            (.., 0) => longest -= longest / 4,
            _ => rows -= 1,
        }
    }
}
