//! Known messages as text: the cause and the fix, then the texts, codes, rules and sources.

use std::io::{self, Write};

use callboard_validator::rules::by_code;

use super::layout::Layout;
use crate::reference::messages::find::Lookup;
use crate::reference::messages::heading::heading;
use crate::reference::messages::{Code, Entry, SECTIONS};
use crate::reference::{ABOUT_COMMANDS, citations};
use crate::text::phrases::cut;
use crate::text::{plural, printable};
use clap::builder::styling::Style;

/// The column at which everything beside a label begins.
const MARGIN: usize = 10;

/// A page quotes at most this many texts, each cut to this length.
const MAX_TEXTS: usize = 6;
const MAX_TEXT_LENGTH: usize = 200;

/// Prints the entries that explain a query, the best first.
pub fn render(query: &str, entries: &[&Entry], out: &mut dyn Write) -> io::Result<()> {
    pages(query, entries, &mut Layout::plain(out))
}

/// Prints the result of a search: its matches, the possible contexts of its one message, or its guesses.
pub(crate) fn lookup(query: &str, found: &Lookup, layout: &mut Layout<'_>) -> io::Result<()> {
    match found.matches.split_first() {
        Some((general, _)) if found.lacks_context => {
            let (contexts, others): (Vec<&Entry>, Vec<&Entry>) =
                found.matches.iter().partition(|entry| entry.refines.contains(&general.id));
            pages(query, &others, layout)?;
            titles(
                "\nIn a known context the answer is more exact. Give one of these ids to `callboard explain`:",
                &contexts,
                layout,
            )
        }
        Some(_) => pages(query, &found.matches, layout),
        None => titles(
            "No known message matches. These are only guesses, and may be unrelated:",
            &found.guesses,
            layout,
        ),
    }
}

fn titles(heading: &str, entries: &[&Entry], layout: &mut Layout<'_>) -> io::Result<()> {
    if !entries.is_empty() {
        writeln!(layout.out, "{heading}")?;
    }
    entries.iter().try_for_each(|entry| writeln!(layout.out, "{} · {}", entry.id, entry.title))
}

fn pages(query: &str, entries: &[&Entry], layout: &mut Layout<'_>) -> io::Result<()> {
    if entries.len() > 1 {
        let asked = query.trim().lines().next().unwrap_or_default();
        let more = if asked.len() < query.trim().len() { " ..." } else { "" };
        let count = plural(entries.len(), "answer");
        writeln!(layout.out, "{count} to `{}{more}`, the most likely first\n", cut(&printable(asked), 60))?;
    }
    for (position, entry) in entries.iter().enumerate() {
        if position > 0 {
            writeln!(layout.out)?;
        }
        entry_page(query, entry, layout)?;
    }
    Ok(())
}

/// Shows the known messages of a log below its incidents: the best in full, the others by their titles.
pub(crate) fn in_log(log: &str, entries: &[&Entry], layout: &mut Layout<'_>) -> io::Result<()> {
    let Some((best, others)) = entries.split_first() else { return Ok(()) };
    writeln!(layout.out, "\nKnown messages in these lines:\n\n{} · {}", heading(best, log), best.title)?;
    labeled("cause", [best.cause.to_owned()], layout)?;
    labeled("fix", [best.fix.to_owned()], layout)?;
    titles("\nAlso:", others, layout)
}

fn entry_page(query: &str, entry: &Entry, layout: &mut Layout<'_>) -> io::Result<()> {
    writeln!(layout.out, "{} · {}\n", heading(entry, query), entry.title)?;
    cause_and_fix(entry, layout)?;
    labeled("message", entry.texts.iter().take(MAX_TEXTS).map(|text| cut(text, MAX_TEXT_LENGTH)), layout)?;
    let codes: Vec<String> = entry.codes.iter().map(|code| spelled(*code)).collect();
    labeled("codes", (!codes.is_empty()).then(|| codes.join(", ")), layout)?;
    let rules = entry.rules.iter().filter_map(|code| by_code(code));
    labeled("rules", rules.map(|rule| format!("{} {}", rule.code, rule.summary)), layout)?;
    let pages: Vec<String> =
        citations::merged(entry.sources.iter().copied()).iter().map(ToString::to_string).collect();
    let pages = if pages.is_empty() { "none published".to_owned() } else { pages.join("\n") };
    labeled("sources", [format!("{pages} ({})", entry.grade.name())], layout)
}

/// Prints the cause, the fix and their commands. Commands are never wrapped, so that they can be pasted.
pub(super) fn cause_and_fix(entry: &Entry, layout: &mut Layout<'_>) -> io::Result<()> {
    labeled("cause", [entry.cause.to_owned()], layout)?;
    labeled("fix", [entry.fix.to_owned()], layout)?;
    for (label, command) in [("check", entry.check), ("rehearse", entry.rehearse)] {
        if !command.is_empty() {
            writeln!(layout.out, "{label:MARGIN$}{command}")?;
        }
    }
    for block in entry.powershell {
        let mut lines = block.lines();
        writeln!(layout.out)?;
        labeled("", lines.next().map(|caption| caption.trim_start_matches("# ").to_owned()), layout)?;
        for command in lines {
            writeln!(layout.out, "{:MARGIN$}    {command}", "")?;
        }
    }
    if !entry.powershell.is_empty() {
        writeln!(layout.out)?;
        labeled("note", [ABOUT_COMMANDS.to_owned()], layout)?;
    }
    Ok(())
}

/// Names a code with its kind, such as "event 1069 of FailoverClustering".
fn spelled(code: Code) -> String {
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
fn labeled(
    mut label: &str,
    paragraphs: impl IntoIterator<Item = String>,
    layout: &mut Layout<'_>,
) -> io::Result<()> {
    for paragraph in paragraphs {
        for line in paragraph.lines() {
            layout.paragraph(&format!("{:MARGIN$}", std::mem::take(&mut label)), Style::new(), line)?;
        }
    }
    Ok(())
}

/// Prints one line for each entry.
pub fn list(out: &mut dyn Write) -> io::Result<()> {
    for (section, entries) in SECTIONS {
        for entry in entries {
            writeln!(out, "{section:9} {:32} {}", entry.id, entry.title)?;
        }
    }
    Ok(())
}

/// Prints the ids of the entries' sources, for `-v`.
pub(crate) fn source_ids(entries: &[&Entry], out: &mut dyn Write) -> io::Result<()> {
    for entry in entries {
        let ids: Vec<&str> =
            entry.sources.iter().copied().filter(|source| !source.starts_with("https://")).collect();
        if !ids.is_empty() {
            writeln!(out, "{:MARGIN$}{}: {}", "ids", entry.id, ids.join(", "))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_asked_reaches_the_terminal_as_text() {
        let entry: Vec<&Entry> = crate::reference::messages::entries().take(2).collect();
        let mut out = Vec::new();
        render("\u{1b}[31mred\nsecond", &entry, &mut out).unwrap();
        assert!(String::from_utf8(out).unwrap().starts_with("2 answers to `\\u{1b}[31mred ...`"));
    }
}
