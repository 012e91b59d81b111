//! Renders chains of calls between services as text. Commands are never wrapped, so that they can be pasted.

use std::io::{self, Write};

use callboard_plan::advice::Proved;
use callboard_text::printable;
use clap::builder::styling::Style;

use super::format_rule_ids;
use super::layout::LayoutWriter;
use super::parts::print_lines;
use super::said::Said;
use crate::answer::Statement;
use crate::answer::chains::described::DescribedChain;
use crate::answer::chains::wording::format_chain_path;
use crate::answer::chains::{chain_summary, describe_owner_nodes};
use crate::answer::hop::statements::{fix_with_warnings, handover, message_and_assumptions};
use crate::answer::hop::tables::hop_table;
use crate::json::parts::LabelV1;

/// Prints the `--show` section `chains`, `fixes` or `exchanges` for each call chain. Other names print
/// nothing.
pub(crate) fn print_section(
    chains: &[DescribedChain],
    said: &Said,
    name: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    let layout = &mut LayoutWriter::without_wrapping(out);
    for chain in chains {
        match name {
            "chains" => print_chain_details(chain, said, layout)?,
            "fixes" if !chain.json.fixes.is_empty() => print_fixes(chain, said, layout)?,
            "exchanges" => print_auth_exchanges(chain, layout.out)?,
            _ => continue,
        }
        writeln!(layout.out)?;
    }
    Ok(())
}

fn format_chain_title(chain: &DescribedChain) -> String {
    let placement = describe_owner_nodes(chain).map(|placement| format!(", with {placement}"));
    format_chain_path(&chain.json.path) + &placement.unwrap_or_default()
}

fn print_chain_details(chain: &DescribedChain, said: &Said, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    let summary = chain_summary(chain);
    let title = if said.has(&summary) { format_chain_title(chain) } else { summary };
    for sentence in [&title].into_iter().chain(chain.json.causes.iter().filter(|cause| !said.has(cause))) {
        layout.print_paragraph("", Style::new(), sentence)?;
    }
    layout.print_table(&hop_table(chain))?;
    let mut statements = message_and_assumptions(chain);
    statements.retain(|one| !is_said(one, said));
    print_statements(&statements, layout)
}

fn is_said(statement: &Statement, said: &Said) -> bool {
    statement.to_lines().iter().all(|line| said.has_line(line))
}

fn print_fixes(chain: &DescribedChain, said: &Said, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    layout.print_paragraph(
        "",
        Style::new(),
        &format!("Fixes for {}, the safest first", format_chain_title(chain)),
    )?;
    for (number, fix) in (1..).zip(&chain.clauses.fixes) {
        if fix_with_warnings(chain, fix, "").iter().all(|one| is_said(one, said)) {
            let pointer =
                Statement::proved(Proved::by_hop(), LabelV1::Fix, format!("option {number} is shown above"));
            print_statements(&[pointer], layout)?;
            continue;
        }

        let mut statements = fix_with_warnings(chain, fix, &format!("option {number}: "));
        statements.push(handover(fix));
        print_statements(&statements, layout)?;
    }
    Ok(())
}

fn print_auth_exchanges(chain: &DescribedChain, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "Exchanges of {}", format_chain_title(chain))?;
    for (number, hop) in (1..).zip(&chain.json.hops) {
        let line = format!("hop {number}: {} to {}{}", hop.from, hop.to, format_rule_ids(&hop.rules));
        writeln!(out, "  {}", printable(&line))?;
        for step in &hop.steps {
            let result = step.error.as_deref().unwrap_or("ok");
            let line =
                format!("{}: {} to {}, as {}: {result}", step.exchange, step.from, step.to, step.acting_as);
            writeln!(out, "    {}", printable(&line))?;
        }
    }
    Ok(())
}

fn print_statements(statements: &[Statement], layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    print_lines(&Vec::from_iter(statements.iter().flat_map(Statement::to_lines)), layout)
}
