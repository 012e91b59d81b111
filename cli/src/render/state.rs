//! Why things are as they are, for people.

use std::io::{self, Write};

use callboard_sim::model::time::SimTime;

use super::in_brackets;
use crate::answer::wording::spell_out_states;
use crate::json::graded;
use crate::json::state::{StateV1, StatesV1};
use crate::text::printable;

/// Everything of the name that was asked for.
pub fn render(told: &StatesV1, out: &mut dyn Write) -> io::Result<()> {
    for (index, state) in told.states.iter().enumerate() {
        let gap = if index == 0 { "" } else { "\n" };
        let (name, is) = (printable(&state.name), spell_out_states(&printable(&state.state)));
        writeln!(
            out,
            "{gap}{} {name} at {}: {is}",
            state.kind.replace("group", "role"),
            SimTime(told.at_ms).spoken()
        )?;
        one(state, out)?;
    }
    Ok(())
}

fn one(state: &StateV1, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nbecause")?;
    if state.because.is_empty() {
        writeln!(out, "  no problem found")?;
    }
    for because in &state.because {
        writeln!(out, "  {}{}", printable(&because.text), graded::in_brackets(&because.rules))?;
    }
    if !state.due.is_empty() {
        writeln!(out, "\nnext")?;
    }
    for due in &state.due {
        let rules = in_brackets(&due.rules);
        writeln!(out, "  {:>8}  {}{rules}", SimTime(due.at_ms).spoken(), printable(&due.text))?;
    }
    if !state.facts.is_empty() {
        writeln!(out, "\nhistory")?;
    }
    for (fact, told) in state.facts.iter().zip(&state.told) {
        let rules = in_brackets(&fact.rules);
        let node = printable(fact.node.as_deref().unwrap_or_default());
        writeln!(out, "  {:>8}  {node:4} {}{rules}", SimTime(fact.t_ms).spoken(), printable(told))?;
    }
    Ok(())
}
