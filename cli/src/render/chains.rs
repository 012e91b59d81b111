//! Chains of calls as text. Commands are never wrapped, so that they can be pasted.

use std::io::{self, Write};

use callboard_sim::call_chain::ChainVerdict;
use clap::builder::styling::Style;

use super::in_brackets;
use super::layout::Layout;
use crate::answer::chains::{fix_in_full, hop_table, placement, summary, worst_first};
use crate::json::answer::AnswerV1;
use crate::json::chains::ChainV1;
use crate::json::chains::wording::path;
use crate::text::printable;

const INDENT: &str = "       ";

/// The answer, with the hops, the message and the assumptions of the worst chain.
pub(crate) fn text(
    answer: &AnswerV1,
    chains: &[ChainV1],
    sections: &[&str],
    layout: &mut Layout<'_>,
) -> io::Result<()> {
    let ranked = worst_first(chains);
    super::answer::sentences(answer, layout)?;
    steps("To do: ", &answer.to_do, ranked.first().copied(), layout)?;
    super::answer::to_do(&AnswerV1 { unknown: answer.unknown.clone(), ..AnswerV1::default() }, layout)?;
    if let Some(worst) = ranked.first() {
        if ranked.len() > 1 && !worst.causes.is_empty() {
            writeln!(layout.out)?;
            layout.table(&hop_table(worst))?;
        }
        writeln!(layout.out)?;
        super::answer::table(&answer.table, answer.table.rows.len(), layout)?;
        writeln!(layout.out)?;
        message_and_assumptions(
            worst,
            if worst.causes.is_empty() { &answer.assumed } else { &worst.assumed },
            layout,
        )?;
    }
    super::answer::basis(&AnswerV1 { assumed: Vec::new(), ..answer.clone() }, sections, layout)
}

/// The sections `chains`, `fixes` and `exchanges`.
pub(crate) fn section(chains: &[ChainV1], name: &str, out: &mut dyn Write) -> io::Result<()> {
    let layout = &mut Layout::plain(out);
    for chain in chains {
        match name {
            "chains" => details(chain, layout)?,
            "fixes" if !chain.fixes.is_empty() => fixes(chain, layout)?,
            "exchanges" => exchanges(chain, layout.out)?,
            _ => continue,
        }
        writeln!(layout.out)?;
    }
    Ok(())
}

fn title(chain: &ChainV1) -> String {
    let placement = placement(chain).map(|placement| format!(", with {placement}"));
    path(chain.path.iter().map(String::as_str)) + &placement.unwrap_or_default()
}

fn details(chain: &ChainV1, layout: &mut Layout<'_>) -> io::Result<()> {
    for sentence in [&summary(chain)].into_iter().chain(&chain.causes) {
        layout.paragraph("", Style::new(), sentence)?;
    }
    layout.table(&hop_table(chain))?;
    message_and_assumptions(chain, &chain.assumed, layout)
}

fn fixes(chain: &ChainV1, layout: &mut Layout<'_>) -> io::Result<()> {
    layout.paragraph("", Style::new(), &format!("Fixes for {}, the safest first", title(chain)))?;
    for (number, fix) in (1..).zip(&chain.fixes) {
        let label = format!("{:<1$}", format!("Fix {number}:"), INDENT.len());
        steps(&label, &fix_in_full(chain, fix), Some(chain), layout)?;
    }
    Ok(())
}

fn exchanges(chain: &ChainV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "Exchanges of {}", title(chain))?;
    for (number, hop) in (1..).zip(&chain.hops) {
        let line = format!("hop {number}: {} to {}{}", hop.from, hop.to, in_brackets(&hop.rules));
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

fn steps(label: &str, lines: &[String], chain: Option<&ChainV1>, layout: &mut Layout<'_>) -> io::Result<()> {
    let fixes = || chain.iter().flat_map(|chain| &chain.fixes);
    for (at, line) in lines.iter().enumerate() {
        if fixes().flat_map(|fix| &fix.steps).any(|step| step.commands.contains(line)) {
            writeln!(layout.out, "{INDENT}  {}", printable(line))?;
        } else {
            layout.paragraph(if at == 0 { label } else { INDENT }, Style::new().bold(), line)?;
        }
    }
    Ok(())
}

fn message_and_assumptions(chain: &ChainV1, assumed: &[String], layout: &mut Layout<'_>) -> io::Result<()> {
    const MAX_ASSUMED: usize = 8;
    if let Some(message) = &chain.message {
        let is_conditional = chain.arrival == ChainVerdict::AsService;
        let label = if is_conditional { "If it has no access: " } else { "You would see: " };
        layout.paragraph(label, Style::new().bold(), message)?;
    }
    if assumed.is_empty() {
        return Ok(());
    }
    let (shown, rest) = assumed.split_at(assumed.len().min(MAX_ASSUMED));
    let more = if rest.is_empty() { String::new() } else { format!("; and {} more", rest.len()) };
    layout.paragraph("Assumed: ", Style::new().bold(), &format!("{}{more}.", shown.join("; ")))
}
