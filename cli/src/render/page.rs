//! Renders the documentation page of a validation rule.

use std::io::{self, Write};

use callboard_validator::rule::{Harm, Rule};

use crate::reference::{ABOUT_COMMANDS, source_page};

/// The heading that follows the fix and its commands on a rule's page.
const HEADING_AFTER_FIX: &str = "**What people see.**";

/// Prints the rule's page, followed by its summary, severity and sources.
pub fn render(rule: &Rule, out: &mut dyn Write) -> io::Result<()> {
    for line in rule.page.trim_end().lines() {
        if line.starts_with(HEADING_AFTER_FIX) && rule.page.contains("```powershell") {
            writeln!(out, "{ABOUT_COMMANDS}\n")?;
        }
        writeln!(out, "{}", strip_test_directives(line))?;
    }
    writeln!(out, "\nrule      {}", rule.summary)?;
    writeln!(out, "severity  {}", rule.severity.name())?;
    let statements: Vec<&str> =
        rule.sources.iter().filter_map(|source| source.strip_prefix("seed:")).collect();
    if !statements.is_empty() {
        let (title, numbers) = (source_page::TITLE, statements.join(", "));
        writeln!(
            out,
            "seed      Microsoft's page \"{title}\" ({}), statement {numbers}",
            source_page::ASSET
        )?;
    }
    if let Harm::Scenario(_) = rule.harm {
        writeln!(out, "\n`callboard validate --show-harm {}` simulates what goes wrong.", rule.code)?;
    }
    Ok(())
}

/// Strips the test directives from the opening line of a code fence, and keeps the language.
fn strip_test_directives(line: &str) -> &str {
    if line.starts_with("```") { line.split(' ').next().unwrap_or(line) } else { line }
}
