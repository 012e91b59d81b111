//! Text output for people. Renderers only format results; they decide nothing.

pub(crate) mod about;
pub(crate) mod answer;
pub(crate) mod brief;
pub(crate) mod chains;
pub(crate) mod comparison;
pub(crate) mod diff;
pub(crate) mod entries;
pub mod findings;
pub(crate) mod fitting;
pub(crate) mod hops;
pub(crate) mod import;
pub(crate) mod incident;
pub(crate) mod layout;
pub mod lesson;
pub mod message;
mod notices;
pub(crate) mod page;
pub(crate) mod parts;
pub(crate) mod placement;
pub(crate) mod plan;
pub(crate) mod recovery;
pub(crate) mod run;
pub(crate) mod sample;
pub(crate) mod sequence;
pub(crate) mod source;
pub(crate) mod state;
pub(crate) mod status;
pub(crate) mod suite;
pub(crate) mod sweep;
pub(crate) mod trace;
pub(crate) mod verify;
pub mod what_if;

use std::io::{self, Write};

pub use callboard_text::{printable, printable_lines};

/// Formats rule ids in brackets with a leading space. Returns an empty string if there are none.
fn format_rule_ids(rules: &[&str]) -> String {
    if rules.is_empty() { String::new() } else { format!(" [{}]", rules.join(" ")) }
}

/// A function that writes one detailed section of a result, given its `--show` name.
pub(crate) type SectionPrinter<'a> = &'a dyn Fn(&str, &mut dyn Write) -> io::Result<()>;

/// Writes the named `--show` sections of a result, with an empty line between the non-empty ones.
pub(crate) fn print_sections(
    names: &[&str],
    section: SectionPrinter<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut gap = "";
    for name in names {
        let mut text = Vec::new();
        section(name, &mut text)?;
        let text = String::from_utf8_lossy(&text);
        if !text.trim().is_empty() {
            writeln!(out, "{}{}", std::mem::replace(&mut gap, "\n"), text.trim_matches('\n'))?;
        }
    }
    Ok(())
}

/// Prints the list of topics that the simulation does not cover.
fn print_not_simulated(topics: &[impl AsRef<str>], out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nnot simulated")?;
    topics.iter().try_for_each(|topic| writeln!(out, "  {}", printable(topic.as_ref())))
}
