//! Renders the documentation page of a validation rule.

use std::io::{self, Write};

use callboard_diagnosis::reference::{EXAMPLE_COMMANDS_NOTE, source_page};
use callboard_validator::rule::{HarmDemonstration, Rule};

/// The Markdown heading that ends the section about the fix on a validation rule's documentation page.
const HEADING_AFTER_FIX_SECTION: &str = "**What people see.**";

/// Prints the documentation page of a validation rule, followed by its summary and severity.
pub(crate) fn render(rule: &Rule, out: &mut dyn Write) -> io::Result<()> {
    for line in rule.page.trim_end().lines() {
        if line.starts_with(HEADING_AFTER_FIX_SECTION) && rule.page.contains("```powershell") {
            writeln!(out, "{EXAMPLE_COMMANDS_NOTE}\n")?;
        }
        writeln!(out, "{}", strip_test_directives(line))?;
    }
    writeln!(out, "\nrule      {}", rule.summary)?;
    writeln!(out, "severity  {}", rule.severity.name())?;
    if let HarmDemonstration::Scenario(_) = rule.harm {
        writeln!(out, "\n`callboard validate --show-harm {}` simulates what goes wrong.", rule.code)?;
    }
    Ok(())
}

/// Prints the ids of the documented statements that a validation rule cites, for `-v`.
pub(crate) fn print_source_ids(rule: &Rule, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nids       {}", rule.sources.join(", "))?;
    if rule.sources.iter().any(|source| source.starts_with("seed:")) {
        writeln!(
            out,
            "seed      Microsoft's page \"{}\" ({})",
            source_page::TITLE,
            source_page::PAGE_ASSET_ID
        )?;
    }
    Ok(())
}

/// Reduces the opening line of a Markdown code fence to its language, dropping the words after it that tell
/// the tests how to check the example.
fn strip_test_directives(line: &str) -> &str {
    if line.starts_with("```") { line.split(' ').next().unwrap_or(line) } else { line }
}
