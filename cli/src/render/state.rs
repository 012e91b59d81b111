//! Renders the explanation of why a node, role or resource is in its state.

use std::io::{self, Write};

use callboard_sim::model::time::SimTime;
use callboard_text::printable;

use super::format_rule_ids;
use crate::answer::phrases::wording::spell_out_states;
use crate::json::graded;
use crate::json::state::{StateV1, StatesV1};

/// Prints the state of each object with the requested name, with its reasons, pending events and history.
/// `histories` has a sentence for each recent event of each state.
pub(crate) fn render(
    explanation: &StatesV1,
    histories: &[Vec<String>],
    out: &mut dyn Write,
) -> io::Result<()> {
    for (index, state) in explanation.states.iter().enumerate() {
        let gap = if index == 0 { "" } else { "\n" };
        let (name, state_name) = (printable(&state.name), spell_out_states(&printable(&state.state)));
        writeln!(
            out,
            "{gap}{} {name} at {}: {state_name}",
            state.kind.replace("group", "role"),
            SimTime(explanation.at_ms).human_readable()
        )?;
        print_state_details(state, &histories[index], out)?;
    }
    Ok(())
}

fn print_state_details(state: &StateV1, history: &[String], out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nbecause")?;
    if state.because.is_empty() {
        writeln!(out, "  no problem found")?;
    }
    for because in &state.because {
        writeln!(out, "  {}{}", printable(&because.text), graded::format_graded_rules(&because.rules))?;
    }
    if !state.due.is_empty() {
        writeln!(out, "\nnext")?;
    }
    for due in &state.due {
        let rules = format_rule_ids(&due.rules);
        writeln!(out, "  {:>8}  {}{rules}", SimTime(due.at_ms).human_readable(), printable(&due.text))?;
    }
    if !state.facts.is_empty() {
        writeln!(out, "\nhistory")?;
    }
    for (fact, told) in state.facts.iter().zip(history) {
        let rules = format_rule_ids(&fact.rules);
        let node = printable(fact.node.as_deref().unwrap_or_default());
        writeln!(out, "  {:>8}  {node:4} {}{rules}", SimTime(fact.t_ms).human_readable(), printable(told))?;
    }
    Ok(())
}
