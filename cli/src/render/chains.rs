//! Renders chains of calls between services as text. Commands are never wrapped, so that they can be pasted.

use std::io::{self, Write};

use callboard_plan::advice::Proved;
use callboard_text::printable;
use clap::builder::styling::Style;

use super::format_rule_ids;
use super::layout::LayoutWriter;
use super::parts::print_lines;
use crate::answer::Statement;
use crate::answer::chains::described::DescribedChain;
use crate::answer::chains::wording::format_chain_path;
use crate::answer::chains::{chain_summary, describe_owner_nodes};
use crate::answer::hop::LeadChain;
use crate::answer::hop::statements::{defaults, fix_with_warnings, handover, message_and_assumptions};
use crate::answer::hop::tables::hop_table;
use crate::json::parts::LabelV1;

/// Prints the `--show` section `chains`, `fixes` or `exchanges` for each call chain. Other names print
/// nothing. It leaves out what the answer has said of `lead`.
pub(crate) fn print_section(
    chains: &[DescribedChain],
    lead: Option<LeadChain<'_>>,
    name: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    let layout = &mut LayoutWriter::without_wrapping(out);
    for chain in chains {
        match name {
            "chains" => print_chain_details(chain, lead, layout)?,
            "fixes" if !chain.json.fixes.is_empty() => print_fixes(chain, lead, layout)?,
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

fn print_chain_details(
    chain: &DescribedChain,
    lead: Option<LeadChain<'_>>,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let explained = lead.filter(|lead| lead.has_causes).map(|lead| lead.chain);
    let is_explained = explained.is_some_and(|lead| std::ptr::eq(lead, chain));
    let title = if is_explained { format_chain_title(chain) } else { chain_summary(chain) };
    layout.print_paragraph("", Style::new(), &title)?;

    // With other owner nodes, the same chain mostly has the same faults.
    let stated = explained
        .filter(|lead| lead.json.path == chain.json.path)
        .map_or(&[][..], |lead| &lead.clauses.causes);
    for (at, sentence) in chain.json.causes.iter().enumerate() {
        if chain.clauses.causes.get(at).is_none_or(|cause| stated.iter().all(|one| one.fault != cause.fault))
        {
            layout.print_paragraph("", Style::new(), sentence)?;
        }
    }

    layout.print_table(&hop_table(chain).shown)?;
    print_statements(&if is_explained { defaults(chain) } else { message_and_assumptions(chain) }, layout)
}

fn print_fixes(
    chain: &DescribedChain,
    lead: Option<LeadChain<'_>>,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    layout.print_paragraph(
        "",
        Style::new(),
        &format!("Fixes for {}, the safest first", format_chain_title(chain)),
    )?;
    for (number, fix) in (1..).zip(&chain.clauses.fixes) {
        if lead.and_then(|lead| lead.fix).is_some_and(|shown| std::ptr::eq(shown, fix)) {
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
