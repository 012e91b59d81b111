//! Renders the recoveries of an answer as numbered steps, with their commands.

use std::io::{self, Write};

use callboard_text::phrases::quote_argument;
use callboard_text::printable;

use crate::json::advice::{AdviceCommandV1, AdviceV1};

pub(crate) fn print_recoveries(advice: &[AdviceV1], out: &mut dyn Write) -> io::Result<()> {
    for (number, way) in (1..).zip(advice.iter().filter(|advice| !advice.commands.is_empty())) {
        writeln!(
            out,
            "\nrecovery {number}{}",
            if way.loses_data { " (can lose committed data)" } else { "" }
        )?;
        print_steps(&way.commands, &way.actions, out)?;
        if let Some(back) = &way.way_back {
            writeln!(out, "\nfailback after recovery {number}")?;
            print_steps(&back.commands, &back.actions, out)?;
        }
    }
    Ok(())
}

fn print_steps(commands: &[AdviceCommandV1], actions: &[Vec<String>], out: &mut dyn Write) -> io::Result<()> {
    for (number, step) in (1..).zip(commands) {
        writeln!(out, "  {number:>2}. {}{}", step.text, if step.simulated { "" } else { " Not simulated." })?;
        if let Some((server, command)) = step.server.as_ref().zip(step.command.as_ref()) {
            writeln!(out, "      on {}: {command}", printable(server))?;
        }
    }
    if actions.is_empty() {
        return Ok(());
    }

    let words = actions.iter().flat_map(|words| {
        std::iter::once("--then".to_owned()).chain(words.iter().map(|word| quote_argument(word)))
    });
    writeln!(out, "  To replay it, add: {}", printable(&words.collect::<Vec<_>>().join(" ")))
}
