//! Renders known Windows and SQL Server messages as text: the cause and the fix, then the texts, codes, rules
//! and sources.

use std::io::{self, Write};

use callboard_diagnosis::reference::messages::explanation::Explanation;
use callboard_diagnosis::reference::messages::find::MessageSearchResult;
use callboard_diagnosis::reference::messages::{Code, Entry, SECTIONS};
use callboard_diagnosis::reference::{EXAMPLE_COMMANDS_NOTE, citations};
use callboard_text::phrases::truncate_chars;
use callboard_text::{count_with_noun, printable};
use callboard_validator::rules::by_code;

use super::layout::LayoutWriter;
use crate::answer::phrases::known_message::{doubts, format_title};
use clap::builder::styling::Style;

/// The width of the label column, in characters.
const LABEL_WIDTH: usize = 10;

/// Maximum message texts that one explanation quotes.
const MAX_QUOTED_MESSAGE_TEXTS: usize = 6;
const MAX_QUOTED_TEXT_LENGTH: usize = 200;

/// Prints the known messages that explain a query, in the given order.
pub fn render(query: &str, entries: &[&Entry], out: &mut dyn Write) -> io::Result<()> {
    let explanations = Vec::from_iter(entries.iter().copied().map(Explanation::of));
    print_known_messages(query, &explanations, &mut LayoutWriter::without_wrapping(out))
}

/// Prints each match of a search in full. Of an ambiguous message, the special meanings are only listed.
pub(crate) fn print_search_result(
    query: &str,
    found: &MessageSearchResult,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let is_special =
        |one: &Explanation| found.is_ambiguous_message && one.entry.refines.contains(&found.matches[0].id);
    let (special, others): (Vec<_>, Vec<_>) = found.explanations().into_iter().partition(is_special);
    print_known_messages(query, &others, layout)?;
    print_labeled_paragraphs(
        "note",
        doubts(found).iter().map(|doubt| printable(&doubt.to_sentence()).to_string()),
        layout,
    )?;
    if !special.is_empty() {
        writeln!(
            layout.out,
            "\nIn a known context the answer is more exact. Give one of these ids to `callboard explain`:"
        )?;
    }
    special.iter().try_for_each(|one| writeln!(layout.out, "{}", format_title(&one.entry, "")))
}

fn print_known_messages(
    query: &str,
    entries: &[Explanation],
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    if entries.len() > 1 {
        let asked = query.trim().lines().next().unwrap_or_default();
        let more = if asked.len() < query.trim().len() { " ..." } else { "" };
        let count = count_with_noun(entries.len(), "answer");
        writeln!(
            layout.out,
            "{count} to `{}{more}`, the most likely first\n",
            truncate_chars(&printable(asked), 60)
        )?;
    }
    for (position, entry) in entries.iter().enumerate() {
        if position > 0 {
            writeln!(layout.out)?;
        }
        print_known_message(query, entry, layout)?;
    }
    Ok(())
}

fn print_known_message(
    query: &str,
    explanation: &Explanation,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let entry = &explanation.entry;
    writeln!(layout.out, "{}\n", format_title(entry, query))?;
    print_cause_and_fix(entry, layout)?;
    if let Some(advice) = explanation.destructive {
        print_labeled_paragraphs("or", [advice.action.to_owned()], layout)?;
        for command in advice.command.lines() {
            writeln!(layout.out, "{:LABEL_WIDTH$}    {command}", "")?;
        }
        print_labeled_paragraphs("risk", [advice.loss.to_owned()], layout)?;
        if !advice.command.is_empty() && entry.powershell.is_empty() {
            print_labeled_paragraphs("note", [EXAMPLE_COMMANDS_NOTE.to_owned()], layout)?;
        }
    }
    print_reference(entry, layout)
}

/// Prints what an answer leaves out: the texts and sources of the best match, and the other matches.
/// `has_advice` says whether the answer has the cause and the fix of the best match, where those apply.
pub(crate) fn print_details(
    query: &str,
    found: &MessageSearchResult,
    has_advice: bool,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    for (rank, explanation) in found.explanations().into_iter().enumerate() {
        writeln!(layout.out)?;
        if rank == 0 && has_advice && found.advice_applies(&explanation.entry) {
            let has_commands = !explanation.entry.powershell.is_empty()
                || explanation.destructive.is_some_and(|advice| !advice.command.is_empty());
            print_labeled_paragraphs("note", has_commands.then(|| EXAMPLE_COMMANDS_NOTE.to_owned()), layout)?;
            let commands = [("check", explanation.entry.check), ("rehearse", explanation.entry.rehearse)];
            for (label, command) in commands.into_iter().filter(|(_, command)| !command.is_empty()) {
                print_labeled_paragraphs(label, [command.to_owned()], layout)?;
            }
            print_reference(&explanation.entry, layout)?;
        } else {
            print_known_message(query, &explanation, layout)?;
        }
    }
    Ok(())
}

fn print_reference(entry: &Entry, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    print_labeled_paragraphs(
        "message",
        entry
            .texts
            .iter()
            .take(MAX_QUOTED_MESSAGE_TEXTS)
            .map(|text| truncate_chars(text, MAX_QUOTED_TEXT_LENGTH)),
        layout,
    )?;
    let codes: Vec<String> = entry.codes.iter().map(|code| describe_code(*code)).collect();
    print_labeled_paragraphs("codes", (!codes.is_empty()).then(|| codes.join(", ")), layout)?;
    let rules = entry.rules.iter().filter_map(|code| by_code(code));
    print_labeled_paragraphs("rules", rules.map(|rule| format!("{} {}", rule.code, rule.summary)), layout)?;
    let pages: Vec<String> =
        citations::pages_for_sources(entry.sources.iter().copied()).iter().map(ToString::to_string).collect();
    let pages = if pages.is_empty() { "none published".to_owned() } else { pages.join("\n") };
    print_labeled_paragraphs("sources", [format!("{pages} ({})", entry.grade.name())], layout)
}

/// Prints the cause and the fix of a known message, with its commands. Commands are never wrapped, so that
/// they can be pasted.
pub(super) fn print_cause_and_fix(entry: &Entry, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    print_labeled_paragraphs("cause", [entry.cause.to_owned()], layout)?;
    print_labeled_paragraphs("fix", [entry.fix.to_owned()], layout)?;
    for (label, command) in [("check", entry.check), ("rehearse", entry.rehearse)] {
        if !command.is_empty() {
            writeln!(layout.out, "{label:LABEL_WIDTH$}{command}")?;
        }
    }
    for block in entry.powershell {
        let mut lines = block.lines();
        writeln!(layout.out)?;
        print_labeled_paragraphs(
            "",
            lines.next().map(|caption| caption.trim_start_matches("# ").to_owned()),
            layout,
        )?;
        for command in lines {
            writeln!(layout.out, "{:LABEL_WIDTH$}    {command}", "")?;
        }
    }
    if !entry.powershell.is_empty() {
        writeln!(layout.out)?;
        print_labeled_paragraphs("note", [EXAMPLE_COMMANDS_NOTE.to_owned()], layout)?;
    }
    Ok(())
}

/// Formats an error code with its kind, such as "event 1069 of FailoverClustering".
fn describe_code(code: Code) -> String {
    let value = code.value();
    match code {
        Code::Event(source, _) => format!("event {value} of {source}"),
        Code::Win32(_) => format!("error {value}"),
        Code::Sql(_) => format!("SQL Server error {value}"),
        Code::Kerberos(number) => format!("Kerberos error {value} (0x{number:x})"),
        Code::Bugcheck(_) => format!("stop code {value}"),
        Code::Hresult(_) | Code::NtStatus(_) | Code::Name(_) => value,
    }
}

/// Prints paragraphs, with a label before the first line.
fn print_labeled_paragraphs(
    mut label: &str,
    paragraphs: impl IntoIterator<Item = String>,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    for paragraph in paragraphs {
        for line in paragraph.lines() {
            layout.print_paragraph(
                &format!("{:LABEL_WIDTH$}", std::mem::take(&mut label)),
                Style::new(),
                line,
            )?;
        }
    }
    Ok(())
}

/// Prints the section, id and title of each known message on one line.
pub(crate) fn list(out: &mut dyn Write) -> io::Result<()> {
    for (section, entries) in SECTIONS {
        for entry in entries {
            writeln!(out, "{section:9} {:32} {}", entry.id, entry.title)?;
        }
    }
    Ok(())
}

/// Prints the sources (web addresses or citation ids) that the explanations of known messages cite, for `-v`.
pub(crate) fn print_source_ids(entries: &[&Entry], out: &mut dyn Write) -> io::Result<()> {
    for entry in entries {
        let ids: Vec<&str> =
            entry.sources.iter().copied().filter(|source| !source.starts_with("https://")).collect();
        if !ids.is_empty() {
            writeln!(out, "{:LABEL_WIDTH$}{}: {}", "ids", entry.id, ids.join(", "))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn what_was_asked_reaches_the_terminal_as_text() {
        let entry: Vec<&Entry> = callboard_diagnosis::reference::messages::entries().take(2).collect();
        let mut out = Vec::new();
        render("\u{1b}[31mred\nsecond", &entry, &mut out).unwrap();
        assert!(String::from_utf8(out).unwrap().starts_with("2 answers to `\\u{1b}[31mred ...`"));
    }
}
