//! A rule's page.

use std::io::{self, Write};

use callboard_validator::rule::{Harm, Rule};

use crate::reference::{ABOUT_COMMANDS, source_page};

/// The part of a page that follows the fix and its commands.
const AFTER_THE_FIX: &str = "**What people see.**";

/// Shows the page, which starts with the answer, and then what the table of rules knows.
pub fn render(rule: &Rule, out: &mut dyn Write) -> io::Result<()> {
    for line in rule.page.trim_end().lines() {
        if line.starts_with(AFTER_THE_FIX) && rule.page.contains("```powershell") {
            writeln!(out, "{ABOUT_COMMANDS}\n")?;
        }
        writeln!(out, "{}", without_test_words(line))?;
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

/// The first word of a fence says what the block is; the others are for the tests that execute the page.
fn without_test_words(line: &str) -> &str {
    if line.starts_with("```") { line.split(' ').next().unwrap_or(line) } else { line }
}
