//! What is known of a message: the cause and the fix, then its texts and rules.

use std::io::{self, Write};

use callboard_validator::rules::by_code;

use super::layout::Layout;
use crate::reference::messages::{Code, Entry, SECTIONS};
use crate::reference::{ABOUT_COMMANDS, citations};
use crate::text::{plural, printable};
use clap::builder::styling::Style;

/// The column at which everything beside a label begins.
const MARGIN: usize = 10;

/// Shows the entries that answer, the best first.
pub fn render(query: &str, entries: &[&Entry], out: &mut dyn Write) -> io::Result<()> {
    fitted(query, entries, &mut Layout::plain(out))
}

/// The same in the width of a terminal.
pub(crate) fn fitted(query: &str, entries: &[&Entry], layout: &mut Layout<'_>) -> io::Result<()> {
    if entries.len() > 1 {
        let asked = query.lines().next().unwrap_or_default();
        let more = if asked.len() < query.trim_end().len() { " ..." } else { "" };
        let count = plural(entries.len(), "answer");
        writeln!(layout.out, "{count} to `{}{more}`, the most likely first\n", printable(asked))?;
    }
    for (position, entry) in entries.iter().enumerate() {
        if position > 0 {
            writeln!(layout.out)?;
        }
        entry_page(entry, layout)?;
    }
    Ok(())
}

/// Shows the known messages of a log below its incidents: the best in full, the others by their titles.
pub(crate) fn in_log(entries: &[&Entry], layout: &mut Layout<'_>) -> io::Result<()> {
    let Some((best, others)) = entries.split_first() else { return Ok(()) };
    writeln!(layout.out, "\nKnown messages in these lines:\n\n{} · {}", best.id, best.title)?;
    labeled("cause", [best.cause.to_owned()], layout)?;
    labeled("fix", [best.fix.to_owned()], layout)?;
    others.iter().try_for_each(|entry| writeln!(layout.out, "{} · {}", entry.id, entry.title))
}

fn entry_page(entry: &Entry, layout: &mut Layout<'_>) -> io::Result<()> {
    writeln!(layout.out, "{} · {}\n", entry.id, entry.title)?;
    cause_and_fix(entry, layout)?;
    labeled("message", entry.texts.iter().map(|text| (*text).to_owned()), layout)?;
    let codes: Vec<String> = entry.codes.iter().map(|code| spelled(*code)).collect();
    labeled("codes", (!codes.is_empty()).then(|| codes.join(", ")), layout)?;
    let rules = entry.rules.iter().filter_map(|code| by_code(code));
    labeled("rules", rules.map(|rule| format!("{} {}", rule.code, rule.summary)), layout)?;
    let pages: Vec<String> =
        citations::merged(entry.sources.iter().copied()).iter().map(ToString::to_string).collect();
    let pages = if pages.is_empty() { "none published".to_owned() } else { pages.join("\n") };
    labeled("sources", [format!("{pages} ({})", entry.grade.name())], layout)
}

/// The answer, then its commands. These are never wrapped, so that they can be pasted.
pub(super) fn cause_and_fix(entry: &Entry, layout: &mut Layout<'_>) -> io::Result<()> {
    labeled("cause", [entry.cause.to_owned()], layout)?;
    labeled("fix", [entry.fix.to_owned()], layout)?;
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

/// A code as a person would say it.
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

/// Paragraphs beside a label on the first line.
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

/// Every entry, a line each.
pub fn list(out: &mut dyn Write) -> io::Result<()> {
    for (section, entries) in SECTIONS {
        for entry in entries {
            writeln!(out, "{section:9} {:29} {}", entry.id, entry.title)?;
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
