//! Renders chains of calls between services as text. Commands are never wrapped, so that they can be pasted.

use std::io::{self, Write};
use std::mem::replace;

use callboard_sim::call_chain::ChainVerdict;
use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use clap::builder::styling::Style;

use super::format_rule_ids;
use super::layout::LayoutWriter;
use crate::answer::chains::checks::place;
use crate::answer::chains::wording::format_chain_path;
use crate::answer::chains::{chain_summary, describe_fix, describe_owner_nodes, hop_table, rank_worst_first};
use crate::json::answer::AnswerV1;
use crate::json::chains::ChainV1;
use crate::text::phrases::quote_argument;
use crate::text::{count_with_noun, printable};

const INDENT: &str = "       ";
const ASSUMED: &str = "Assumed: ";
/// The number of deciding defaults in the short answer.
const LIKELIEST_DEFAULTS: usize = 3;
/// The number of other assumptions in the short answer.
const MAX_OTHER_ASSUMPTIONS: usize = 8;

/// Prints the summary of `callboard hop`, with the calls, the error message and the assumptions of the call
/// chain that has the worst result.
pub(crate) fn print_answer(
    file: &str,
    answer: &AnswerV1,
    chains: &[ChainV1],
    sections: &[&str],
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let ranked = rank_worst_first(chains);
    super::answer::print_answer_sentences(answer, layout)?;
    print_fix_steps("To do: ", &answer.to_do, ranked.first().copied(), layout)?;
    super::answer::print_unknown(answer, layout)?;
    if let Some(worst) = ranked.first() {
        if ranked.len() > 1 && !worst.causes.is_empty() {
            writeln!(layout.out)?;
            layout.print_table(&hop_table(worst))?;
        }
        writeln!(layout.out)?;
        super::answer::print_table(&answer.table, answer.table.rows.len(), layout)?;
        writeln!(layout.out)?;
        print_error_and_assumptions(worst, [LIKELIEST_DEFAULTS, MAX_OTHER_ASSUMPTIONS], layout)?;
        print_further_defaults(file, worst, answer, layout)?;
    }
    super::answer::print_footer(&AnswerV1 { assumed: Vec::new(), ..answer.clone() }, sections, layout)
}

/// Prints the `--show` section `chains`, `fixes` or `exchanges` for each call chain. Other names print
/// nothing.
pub(crate) fn print_section(chains: &[ChainV1], name: &str, out: &mut dyn Write) -> io::Result<()> {
    let layout = &mut LayoutWriter::without_wrapping(out);
    for chain in chains {
        match name {
            "chains" => print_chain_details(chain, layout)?,
            "fixes" if !chain.fixes.is_empty() => print_fixes(chain, layout)?,
            "exchanges" => print_auth_exchanges(chain, layout.out)?,
            _ => continue,
        }
        writeln!(layout.out)?;
    }
    Ok(())
}

fn format_chain_title(chain: &ChainV1) -> String {
    let placement = describe_owner_nodes(chain).map(|placement| format!(", with {placement}"));
    format_chain_path(&chain.path) + &placement.unwrap_or_default()
}

fn print_chain_details(chain: &ChainV1, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    for sentence in [&chain_summary(chain)].into_iter().chain(&chain.causes) {
        layout.print_paragraph("", Style::new(), sentence)?;
    }
    layout.print_table(&hop_table(chain))?;
    print_error_and_assumptions(chain, [usize::MAX; 2], layout)
}

fn print_fixes(chain: &ChainV1, layout: &mut LayoutWriter<'_>) -> io::Result<()> {
    layout.print_paragraph(
        "",
        Style::new(),
        &format!("Fixes for {}, the safest first", format_chain_title(chain)),
    )?;
    for (number, fix) in (1..).zip(&chain.fixes) {
        let label = format!("{:<1$}", format!("Fix {number}:"), INDENT.len());
        print_fix_steps(&label, &describe_fix(chain, fix), Some(chain), layout)?;
    }
    Ok(())
}

fn print_auth_exchanges(chain: &ChainV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "Exchanges of {}", format_chain_title(chain))?;
    for (number, hop) in (1..).zip(&chain.hops) {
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

fn print_fix_steps(
    label: &str,
    lines: &[String],
    chain: Option<&ChainV1>,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let fixes = || chain.iter().flat_map(|chain| chain.fixes.iter().chain(&chain.kerberos_fix));
    for (at, line) in lines.iter().enumerate() {
        if fixes().flat_map(|fix| &fix.steps).any(|step| step.commands.contains(line)) {
            writeln!(layout.out, "{INDENT}  {}", printable(line))?;
        } else {
            layout.print_paragraph(if at == 0 { label } else { INDENT }, Style::new().bold(), line)?;
        }
    }
    Ok(())
}

/// Prints the message of a chain, its likeliest defaults with their commands, and its other assumptions.
fn print_error_and_assumptions(
    chain: &ChainV1,
    [max_defaults, max_others]: [usize; 2],
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    if let Some(message) = &chain.message {
        let is_conditional = chain.arrival == ChainVerdict::AsServiceAccount;
        let label = if is_conditional { "If it has no access: " } else { "You would see: " };
        layout.print_paragraph(label, Style::new().bold(), message)?;
    }
    let (defaults, indent) = (chain.defaults.as_deref().unwrap_or_default(), " ".repeat(ASSUMED.len()));
    let mut label = ASSUMED;
    for default in defaults.iter().take(max_defaults) {
        let text = format!("{}. Check{}:", default.assumed, place(default.run_on.as_deref()));
        layout.print_paragraph(replace(&mut label, &indent), Style::new().bold(), &text)?;
        writeln!(layout.out, "{indent}  {}", printable(&default.command))?;
    }
    let others = &chain.assumed[defaults.len()..];
    match &others[..others.len().min(max_others)] {
        [] => Ok(()),
        others => layout.print_paragraph(label, Style::new().bold(), &format!("{}.", others.join("; "))),
    }
}

/// Counts the assumptions that the short answer leaves out, and says how to replace defaults by facts.
fn print_further_defaults(
    file: &str,
    worst: &ChainV1,
    answer: &AnswerV1,
    layout: &mut LayoutWriter<'_>,
) -> io::Result<()> {
    let defaults = worst.defaults.as_ref().map_or(0, Vec::len);
    let shown =
        defaults.min(LIKELIEST_DEFAULTS) + (worst.assumed.len() - defaults).min(MAX_OTHER_ASSUMPTIONS);
    let more = answer.assumed.len().saturating_sub(shown);
    let offers_collector = defaults > 0 && !file.starts_with(BUILT_IN_FILE_PREFIX);
    let count = (more > 0).then(|| format!("-v lists {}.", count_with_noun(more, "more default")));
    let offer = offers_collector.then(|| "This writes a script that reads the facts:".to_owned());
    let (text, indent) =
        (count.into_iter().chain(offer).collect::<Vec<_>>().join(" "), " ".repeat(ASSUMED.len()));
    if !text.is_empty() {
        layout.print_paragraph(
            if worst.assumed.is_empty() { ASSUMED } else { &indent },
            Style::new().bold(),
            &text,
        )?;
    }
    if offers_collector {
        let command = format!("callboard hop {} --collector -o collect-chain.ps1", quote_argument(file));
        writeln!(layout.out, "{indent}  {}", printable(&command))?;
    }
    Ok(())
}
