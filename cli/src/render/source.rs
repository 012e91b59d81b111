//! Renders a documented statement that validation rules cite, for `callboard explain`.

use std::io::{self, Write};

use callboard_diagnosis::reference::coverage::Source;
use callboard_diagnosis::reference::messages::entries;

use super::layout::LayoutWriter;
use super::message::print_cause_and_fix;

/// Prints a statement from the documentation that validation rules rest on, with any advice about it, where
/// it is published, and the rules that cite it.
pub(crate) fn render(source: &Source, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}\n\n{}.", source.id, source.says.trim_end_matches('.'))?;
    if let Some(entry) = entries().find(|entry| entry.id == source.id) {
        writeln!(out)?;
        print_cause_and_fix(entry, &mut LayoutWriter::without_wrapping(out))?;
    }
    if let Some(decided) = source.decided {
        writeln!(out, "\ndecided   {decided}")?;
    }
    if let Some(grade) = source.grade {
        writeln!(out, "\ngrade     {}", grade.name())?;
    }
    for (position, page) in source.citations().iter().enumerate() {
        writeln!(out, "{}{page}", if position == 0 { "\nsources   " } else { "          " })?;
    }
    let rules: Vec<_> = source.citing_rules().collect();
    if !rules.is_empty() {
        writeln!(out, "\nrules")?;
        for rule in rules {
            writeln!(out, "  {:8} {}", rule.code, rule.summary)?;
        }
    }
    Ok(())
}
