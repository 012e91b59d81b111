//! Renders the explanation of which node would own a role next.

use std::io::{self, Write};

use callboard_sim::model::time::SimTime;
use callboard_text::printable;

use crate::answer::phrases::wording::spell_out_states;
use crate::json::graded::format_graded_rules;
use crate::json::placement::{AlternativeMoveV1, NodeEvaluationV1, PlacementV1};

/// Prints the candidate owner nodes of a role in order, its next owner for other causes of a move, and the
/// role's moves so far.
pub(crate) fn render(answer: &PlacementV1, out: &mut dyn Write) -> io::Result<()> {
    let (group, state) = (printable(&answer.group), spell_out_states(&printable(&answer.state)));
    writeln!(out, "{group} at {}: {state}", SimTime(answer.at_ms).human_readable())?;
    writeln!(out, "\nnext owner when {}{}", answer.cause, format_graded_rules(&answer.order))?;
    answer.nodes.iter().try_for_each(|node| print_candidate_node(node, out))?;
    print_no_owner_or_tie_note(answer, out)?;
    writeln!(out, "\nnext owner in other cases")?;
    answer.otherwise.iter().try_for_each(|other| print_owner_for_other_cause(other, out))?;
    if answer.moves.is_empty() {
        return Ok(());
    }
    writeln!(out, "\nmoves so far")?;
    for moved in &answer.moves {
        let change = |node: &Option<String>| printable(node.as_deref().unwrap_or_default()).into_owned();
        let (from, to) = (change(&moved.from), change(&moved.to));
        writeln!(
            out,
            "  {:>8}  {from} -> {to}: {} [{}]",
            SimTime(moved.t_ms).human_readable(),
            moved.reason,
            moved.rules.join(" ")
        )?;
    }
    Ok(())
}

fn print_candidate_node(node: &NodeEvaluationV1, out: &mut dyn Write) -> io::Result<()> {
    let name = printable(&node.node);
    let verdict = match node.place {
        Some(1) => "chosen".to_owned(),
        Some(place) => format!("place {place}"),
        None => "skipped".to_owned(),
    };
    let reasons = if node.why.is_empty() { String::new() } else { format!(": {}", node.why.join("; ")) };
    writeln!(out, "  {name:8} {verdict}{}{}", printable(&reasons), format_graded_rules(&node.rules))
}

fn print_no_owner_or_tie_note(answer: &PlacementV1, out: &mut dyn Write) -> io::Result<()> {
    let has_no_candidate = answer.nodes.iter().all(|node| node.place.is_none());
    match (answer.blocked, has_no_candidate, answer.drawn_from) {
        (true, ..) => {
            writeln!(out, "  none: enforced anti-affinity excludes every possible owner [wsfc:W-PLC-10]")
        }
        (false, true, _) => writeln!(out, "  none: no other node can own it now [wsfc:W-PLC-07]"),
        (false, false, tied) if tied > 1 => {
            writeln!(
                out,
                "  the cluster picks one of the first {tied} at random; without a seed callboard takes the first"
            )
        }
        _ => Ok(()),
    }
}

fn print_owner_for_other_cause(other: &AlternativeMoveV1, out: &mut dyn Write) -> io::Result<()> {
    let node = other.node.as_deref().unwrap_or("none");
    let drawn = if other.drawn { ", or an equally good node at random" } else { "" };
    writeln!(out, "  {:8} when {}{drawn}{}", printable(node), other.cause, format_graded_rules(&other.order))
}
