//! Draws the parts of an answer in a terminal. Text is wrapped to its width; a command never is.

use std::io;

use callboard_text::phrases::to_sentence;
use callboard_text::printable;
use clap::builder::styling::{AnsiColor, Style};
use unicode_width::UnicodeWidthStr;

use super::layout::LayoutWriter;
use crate::answer::FinishedAnswer;
use crate::cluster_exports::without_needless_suffix;
use crate::io::Io;
use crate::json::parts::{BlockV1, CommandV1, LabelV1, LineV1, PartsV1, ToneV1};
use crate::library::with_listed_names;

/// The width of the column of labels, with the gap after it.
const LABEL_WIDTH: usize = 9;
/// The further indent of a command, and of the rest of a wrapped line.
const INDENT: usize = 2;

/// How much of an answer was asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Detail {
    /// The parts, of a command that has no `-v`.
    Only,
    Short,
    /// The parts with their details.
    Verbose,
}

impl Detail {
    pub(crate) fn of(is_verbose: bool) -> Detail {
        if is_verbose { Detail::Verbose } else { Detail::Short }
    }

    pub(crate) fn parts_of(self, answer: &FinishedAnswer) -> &PartsV1 {
        if self == Detail::Verbose { &answer.detailed } else { &answer.parts }
    }
}

/// Prints an answer to standard output: its parts, or its sentences for those who prefer them.
pub(crate) fn print_answer(
    parts: &PartsV1,
    sentences: &[String],
    detail: Detail,
    io: &mut Io<'_>,
) -> io::Result<()> {
    if io.prefers_sentences {
        return sentences.iter().try_for_each(|sentence| writeln!(io.out, "{}", printable(sentence)));
    }

    let parts = &as_shown(parts, io);
    io.shown.get_or_init(|| serde_json::json!(parts));
    print_parts(parts, detail, &mut LayoutWriter::for_standard_output(io))
}

/// Moves the pending warnings about the input into an answer, and gives files the names that a person types.
pub(crate) fn as_shown(parts: &PartsV1, io: &mut Io<'_>) -> PartsV1 {
    let mut parts = parts.clone();
    if let Some(pending) = &mut io.notices {
        super::notices::add_to(&mut parts, &pending.take_for_answer());
    }
    with_typed_names(parts)
}

/// JSON has the file name of an estate that was imported in memory, or is built in. A person gets the name to type.
fn with_typed_names(mut parts: PartsV1) -> PartsV1 {
    let lines = parts.blocks.iter_mut().flat_map(|block| match block {
        BlockV1::Lines { lines } => &mut lines[..],
        BlockV1::Table { .. } => &mut [],
    });
    let texts = lines
        .chain([&mut parts.next])
        .flat_map(|line| line.commands.iter_mut().map(|command| &mut command.text).chain([&mut line.text]));
    for text in texts.chain([&mut parts.clause, &mut parts.closing]) {
        *text = with_listed_names(without_needless_suffix(text));
    }
    parts
}

pub(crate) fn print_parts(parts: &PartsV1, detail: Detail, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    print_headline(parts, layout)?;
    let width = label_width(parts.lines());
    for block in &parts.blocks {
        writeln!(layout.out)?;
        match block {
            BlockV1::Lines { lines } => print_in_column(lines, width, layout)?,
            BlockV1::Table { table } => layout.print_counted_table(table)?,
        }
    }
    writeln!(layout.out)?;
    if parts.has_next_step() {
        print_in_column([&parts.next], width, layout)?;
    }
    let hint = if detail == Detail::Short { " More: -v" } else { "" };
    let dim = Style::new().dimmed();
    layout.print_hanging(("", dim), (&format!("{}{hint}", parts.closing), dim), 0)
}

/// Prints the refusal of `gate` to standard error. Pipelines look for its first words.
pub(crate) fn print_refusal(parts: &PartsV1, io: &mut Io<'_>) -> io::Result<()> {
    let parts = as_shown(parts, io);
    writeln!(io.err, "No go. {}\n", printable(&to_sentence(&parts.clause)))?;
    print_lines(parts.lines().chain([&parts.next]), &mut LayoutWriter::without_wrapping(io.err))
}

/// Says the verdict on standard error, if the result goes to a file.
pub(crate) fn announce_verdict(parts: &PartsV1, io: &mut Io<'_>) -> io::Result<()> {
    if io.is_redirected && !io.prefers_sentences {
        print_headline(&with_typed_names(parts.clone()), &mut LayoutWriter::without_wrapping(io.err))
    } else {
        Ok(())
    }
}

fn print_headline(parts: &PartsV1, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    let color = match parts.tone {
        ToneV1::Good => Some(AnsiColor::Green),
        ToneV1::Neutral => None,
        ToneV1::Caution | ToneV1::Unknown => Some(AnsiColor::Yellow),
        ToneV1::Bad => Some(AnsiColor::Red),
    };
    let bold = Style::new().bold();
    let word = format!("{}  ", printable(&parts.word));
    layout.print_hanging((&word, bold.fg_color(color.map(Into::into))), (&parts.clause, bold), 0)
}

pub(super) fn print_lines<'a>(
    lines: impl IntoIterator<Item = &'a LineV1>,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let lines = Vec::from_iter(lines);
    let width = label_width(lines.iter().copied());
    print_in_column(lines, width, layout)
}

fn label_width<'a>(lines: impl Iterator<Item = &'a LineV1>) -> usize {
    let long = lines.map(|line| line.label.title().len()).filter(|length| *length >= LABEL_WIDTH);
    long.max().map_or(LABEL_WIDTH, |length| length + INDENT)
}

fn print_in_column<'a>(
    lines: impl IntoIterator<Item = &'a LineV1>,
    width: usize,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let mut previous = None;
    for line in lines {
        let mut title = line.label.title();
        if previous.replace(line.label) == Some(line.label) && title.len() < LABEL_WIDTH {
            title.clear();
        }
        print_line(&format!("{title:width$}"), line, layout)?;
    }
    Ok(())
}

fn print_line(label: &str, line: &LineV1, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    let (style, blank) = (label_style(line.label), " ".repeat(label.len()));
    // The label goes in front of whatever comes first.
    let mut margins = std::iter::once(label).chain(std::iter::repeat(blank.as_str()));
    let mut margin = || margins.next().unwrap_or_default();
    let mut indent = 0;
    if !line.text.is_empty() {
        let has_more = !line.commands.is_empty() || !line.steps.is_empty();
        layout.print_hanging(
            (margin(), style),
            (&introducing(&line.text, has_more), Style::new()),
            INDENT,
        )?;
        indent = INDENT;
    }
    for command in &line.commands {
        print_command((margin(), style), indent, command, layout)?;
    }
    for (number, step) in (1..).zip(&line.steps) {
        let start = format!("{}{number} ", margin());
        let text = introducing(&step.text, !step.commands.is_empty());
        layout.print_hanging((&start, style), (&text, Style::new()), 0)?;
        for command in &step.commands {
            print_command((&blank, style), start.width() - label.len() + INDENT, command, layout)?;
        }
    }
    Ok(())
}

fn introducing(text: &str, has_more: bool) -> String {
    format!("{text}{}", if has_more { ":" } else { "" })
}

fn print_command(
    (margin, style): (&str, Style),
    indent: usize,
    command: &CommandV1,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let style = layout.style_if_colored(style);
    let color = layout.style_if_colored(AnsiColor::Cyan.on_default());
    writeln!(layout.out, "{style}{margin}{style:#}{:indent$}{color}{}{color:#}", "", printable(&command.text))
}

fn label_style(label: LabelV1) -> Style {
    use LabelV1::*;
    let color = match label {
        Problem | Error => Some(AnsiColor::Red),
        Warning | Caution | Risk | Unknown => Some(AnsiColor::Yellow),
        Fix | Recover | Try | Cures | Next => Some(AnsiColor::Green),
        _ => None,
    };
    Style::new().bold().fg_color(color.map(Into::into))
}
