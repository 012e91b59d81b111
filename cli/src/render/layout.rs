//! Wraps lines and tables to the terminal's width. In a pipe nothing is wrapped or cut, and color never
//! carries information of its own.

use std::io::{self, Write};

use callboard_text::prose::{wrapped, wrapped_around_spans};
use callboard_text::{count_with_noun, printable};
use clap::builder::styling::Style;
use unicode_width::UnicodeWidthStr;

use crate::io::Io;
use crate::json::answer::TableV1;

/// Minimum column width. A narrower column is harder to read than an overlong line.
const MIN_COLUMN_WIDTH: usize = 12;
const COLUMN_GAP: &str = "  ";

/// A writer that knows the terminal's width and color support, and escapes all text that it prints.
pub(crate) struct LayoutWriter<'a> {
    pub(crate) out: &'a mut dyn Write,
    terminal_width: Option<usize>,
    use_color: bool,
}

impl<'a> LayoutWriter<'a> {
    pub(crate) fn for_standard_output(io: &'a mut Io<'_>) -> Self {
        LayoutWriter { out: io.out, terminal_width: io.width, use_color: io.colour }
    }

    pub(crate) fn without_wrapping(out: &'a mut dyn Write) -> Self {
        LayoutWriter { out, terminal_width: None, use_color: false }
    }

    /// Creates a writer without colors for a terminal of this width.
    pub(super) fn with_width(out: &'a mut dyn Write, columns: usize) -> Self {
        LayoutWriter { terminal_width: Some(columns), ..Self::without_wrapping(out) }
    }

    pub(super) fn style_if_colored(&self, style: Style) -> Style {
        if self.use_color { style } else { Style::new() }
    }

    /// Prints a label followed by wrapped text with a hanging indent. The style applies to the label, or to
    /// the text if the label is empty.
    pub(crate) fn print_paragraph(&mut self, label: &str, style: Style, text: &str) -> io::Result<()> {
        let (style, indent) = (self.style_if_colored(style), label.width());
        for (at, line) in
            wrap_to_width(&printable(text), self.terminal_width.map(|width| width.saturating_sub(indent)))
                .iter()
                .enumerate()
        {
            match (label, at) {
                ("", _) => writeln!(self.out, "{style}{line}{style:#}")?,
                (_, 0) => writeln!(self.out, "{style}{label}{style:#}{line}")?,
                _ => writeln!(self.out, "{:indent$}{line}", "")?,
            }
        }
        Ok(())
    }

    /// Prints a margin and a text, each in its style. Further lines hang `indent` columns deeper than the text.
    pub(super) fn print_hanging(
        &mut self,
        (margin, margin_style): (&str, Style),
        (text, style): (&str, Style),
        indent: usize,
    ) -> io::Result<()> {
        let margin_style = self.style_if_colored(margin_style);
        let style = self.style_if_colored(style);
        let text = printable(text);
        let indents = [margin.width(), margin.width() + indent];
        let lines = match self.terminal_width {
            Some(width) if indents[0] + text.width() > width => wrapped_around_spans(
                &text,
                indents.map(|one| width.saturating_sub(one).max(MIN_COLUMN_WIDTH)),
            ),
            _ => vec![text.into_owned()],
        };
        write!(self.out, "{margin_style}{margin}{margin_style:#}")?;
        for (at, line) in lines.iter().enumerate() {
            let blanks = if at == 0 { 0 } else { indents[1] };
            writeln!(self.out, "{:blanks$}{style}{line}{style:#}", "")?;
        }
        Ok(())
    }

    /// Prints a table, and the number of rows that it leaves out.
    pub(super) fn print_counted_table(&mut self, table: &TableV1) -> io::Result<()> {
        self.print_table(table)?;
        match table.more {
            0 => Ok(()),
            more => writeln!(self.out, "... and {} (-v)", count_with_noun(more, "more row")),
        }
    }

    /// Prints a table. A table without headings is a timeline, whose first column is right-aligned.
    pub(crate) fn print_table(&mut self, table: &TableV1) -> io::Result<()> {
        let is_timeline = table.columns.is_empty();
        let rows = [&table.columns].into_iter().filter(|_| !is_timeline).chain(&table.rows);
        let rows: Vec<Vec<_>> = rows.map(|row| row.iter().map(|cell| printable(cell)).collect()).collect();
        let widest = |measure: fn(&str) -> usize| -> Vec<usize> {
            (0..)
                .map_while(|column| {
                    rows.iter().filter_map(|row| row.get(column)).map(|cell| measure(cell)).max()
                })
                .collect()
        };
        let widths = self.fit_column_widths(
            widest(str::width),
            &widest(|cell| cell.split(' ').map(str::width).fold(MIN_COLUMN_WIDTH, usize::max)),
        );
        for (number, row) in rows.iter().enumerate() {
            let style = self.style_if_colored(if number == 0 && !is_timeline {
                Style::new().dimmed()
            } else {
                Style::new()
            });
            let cells: Vec<Vec<String>> =
                row.iter().zip(&widths).map(|(cell, width)| wrap_to_width(cell, Some(*width))).collect();
            for at in 0..cells.iter().map(Vec::len).max().unwrap_or_default() {
                let padded = cells.iter().zip(&widths).enumerate().map(|(column, (cell, width))| {
                    let text = cell.get(at).map_or("", String::as_str);
                    let blanks = " ".repeat(width.saturating_sub(text.width()));
                    if is_timeline && column == 0 { blanks + text } else { format!("{text}{blanks}") }
                });
                writeln!(
                    self.out,
                    "{style}{}{style:#}",
                    padded.collect::<Vec<_>>().join(COLUMN_GAP).trim_end()
                )?;
            }
        }
        Ok(())
    }

    /// Shrinks the widest columns until the table fits the terminal, but not below `min_widths`.
    fn fit_column_widths(&self, mut widths: Vec<usize>, min_widths: &[usize]) -> Vec<usize> {
        let total = widths
            .iter()
            .map(|width| width + COLUMN_GAP.len())
            .sum::<usize>()
            .saturating_sub(COLUMN_GAP.len());
        for _ in self.terminal_width.unwrap_or(total)..total {
            if let Some((widest, _)) =
                widths.iter_mut().zip(min_widths).filter(|(width, min)| **width > **min).max()
            {
                *widest -= 1;
            }
        }
        widths
    }
}

fn wrap_to_width(text: &str, width: Option<usize>) -> Vec<String> {
    match width {
        Some(width) if text.width() > width => wrapped(text, width.max(MIN_COLUMN_WIDTH)),
        _ => vec![text.to_owned()],
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn wide_characters_are_aligned_and_only_a_terminal_wraps() {
        let table = TableV1::of(
            &["ROLE", "WHY"],
            vec![vec!["倉庫倉庫".into(), "no other node is a possible owner".into()]],
            1,
        );
        let shown = |width, color| {
            let mut out = Vec::new();
            let mut layout = LayoutWriter { out: &mut out, terminal_width: width, use_color: color };
            layout.print_table(&table).unwrap();
            layout.print_paragraph("To do: ", Style::new().bold(), "make another node an owner").unwrap();
            String::from_utf8(out).unwrap()
        };
        assert_eq!(
            shown(None, false),
            "ROLE      WHY\n倉庫倉庫  no other node is a possible owner\nTo do: make another node an owner\n"
        );
        assert_eq!(
            shown(Some(26), false),
            "ROLE      WHY\n倉庫倉庫  no other node is\n          a possible owner\nTo do: make another node\n       an owner\n"
        );
        assert_eq!(
            shown(Some(43), true),
            "\x1b[2mROLE      WHY\x1b[0m\n倉庫倉庫  no other node is a possible owner\n\x1b[1mTo do: \x1b[0mmake another node an owner\n"
        );
    }
}
