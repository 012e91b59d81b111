//! Where a group would go, for people.

use std::io::{self, Write};

use callboard_sim::model::time::SimTime;

use crate::answer::wording::spell_out_states;
use crate::json::graded::in_brackets;
use crate::json::placement::{ConsideredV1, OtherwiseV1, PlacementV1};
use crate::text::printable;

/// The nodes, what made their order, and what would be otherwise.
pub fn render(answer: &PlacementV1, out: &mut dyn Write) -> io::Result<()> {
    let (group, state) = (printable(&answer.group), spell_out_states(&printable(&answer.state)));
    writeln!(out, "{group} at {}: {state}", SimTime(answer.at_ms).spoken())?;
    writeln!(out, "\nnext owner when {}{}", answer.cause, in_brackets(&answer.order))?;
    answer.nodes.iter().try_for_each(|node| considered(node, out))?;
    ending(answer, out)?;
    writeln!(out, "\nnext owner in other cases")?;
    answer.otherwise.iter().try_for_each(|other| otherwise(other, out))?;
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
            SimTime(moved.t_ms).spoken(),
            moved.reason,
            moved.rules.join(" ")
        )?;
    }
    Ok(())
}

fn considered(node: &ConsideredV1, out: &mut dyn Write) -> io::Result<()> {
    let name = printable(&node.node);
    let verdict = match node.place {
        Some(1) => "chosen".to_owned(),
        Some(place) => format!("place {place}"),
        None => "skipped".to_owned(),
    };
    let why = if node.why.is_empty() { String::new() } else { format!(": {}", node.why.join("; ")) };
    writeln!(out, "  {name:8} {verdict}{}{}", printable(&why), in_brackets(&node.rules))
}

fn ending(answer: &PlacementV1, out: &mut dyn Write) -> io::Result<()> {
    let nobody = answer.nodes.iter().all(|node| node.place.is_none());
    match (answer.blocked, nobody, answer.drawn_from) {
        (true, ..) => {
            writeln!(out, "  none: enforced anti-affinity excludes every possible owner [wsfc:W-PLC-10]")
        }
        (false, true, _) => writeln!(out, "  none: no other node can own it now [wsfc:W-PLC-07]"),
        (false, false, equals) if equals > 1 => {
            writeln!(
                out,
                "  the cluster picks one of the first {equals} at random; without a seed callboard takes the first"
            )
        }
        _ => Ok(()),
    }
}

fn otherwise(other: &OtherwiseV1, out: &mut dyn Write) -> io::Result<()> {
    let node = other.node.as_deref().unwrap_or("none");
    let drawn = if other.drawn { ", or an equally good node at random" } else { "" };
    writeln!(out, "  {:8} when {}{drawn}{}", printable(node), other.cause, in_brackets(&other.order))
}
