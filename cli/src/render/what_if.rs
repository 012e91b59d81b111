//! Renders the detailed sections of `what-if`: states before and after, steps, timeline, risks and pending
//! events.

use std::io::{self, Write};

use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::due;
use callboard_sim::judge::describe_state;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::time::SimTime;
use callboard_sim::quiescence::Quiescence;
use callboard_sim::record_text::votes_text;
use callboard_sim::world::World;
use callboard_text::printable;

use super::format_rule_ids;
use super::parts::Detail;
use super::run::print_outages;
use super::run::print_simulation_section;
use crate::answer::FinishedAnswer;
use crate::json::answer::RiskV1;
use crate::json::what_if::RequestedActionV1;

/// The section names that `--show` accepts.
pub(crate) const SECTION_NAMES: &[&str] = &["before", "timeline", "after", RECOVERY, "risks", "limits"];
const RECOVERY: &str = "recovery";

/// Returns the names of the sections that go with an answer. Few have a recovery.
pub(crate) fn section_names(answer: &FinishedAnswer) -> Vec<&'static str> {
    let has_recovery = answer.advice.iter().any(|advice| !advice.commands.is_empty());
    SECTION_NAMES.iter().copied().filter(|name| has_recovery || *name != RECOVERY).collect()
}

/// Prints all detailed sections of `callboard what-if`.
pub fn render(
    chain: &WhatIfSequence,
    asked: &[RequestedActionV1],
    outcome: &WhatIfSequenceOutcome,
    out: &mut dyn Write,
) -> io::Result<()> {
    super::print_sections(
        SECTION_NAMES,
        &|name, out| {
            print_section((chain, asked, outcome), &FinishedAnswer::default(), name, Detail::Verbose, out)
        },
        out,
    )
}

pub(crate) fn print_section(
    (chain, asked, outcome): (&WhatIfSequence, &[RequestedActionV1], &WhatIfSequenceOutcome),
    answer: &FinishedAnswer,
    name: &str,
    detail: Detail,
    out: &mut dyn Write,
) -> io::Result<()> {
    let shared = |out: &mut dyn Write| {
        print_simulation_section(&chain.scenario, &outcome.before, &outcome.run, name, detail, out)
    };
    match name {
        RECOVERY => super::recovery::print_recoveries(&answer.advice, out),
        "risks" => answer.risks.iter().try_for_each(|risk| print_fault_risk(risk, out)),
        "timeline" => print_requested_actions(asked, out).and_then(|()| shared(out)),
        "after" => shared(out).and_then(|()| print_end_state(chain, outcome, out)),
        _ => shared(out),
    }
}

fn print_fault_risk(risk: &RiskV1, out: &mut dyn Write) -> io::Result<()> {
    let parts = [
        ("without", &risk.while_away),
        ("offline:", &risk.offline),
        ("wrong configuration:", &risk.wrong),
        ("calls break through:", &risk.broken_chains),
    ];
    let parts: String = parts
        .iter()
        .filter(|(_, names)| !names.is_empty())
        .map(|(label, names)| format!("; {label} {}", names.join(", ")))
        .collect();
    writeln!(out, "risk  {}{}", printable(&risk.fault), printable(&parts))
}

/// Prints `what-if --diff`: only the states that differ between before and after.
pub(crate) fn differences(
    chain: &WhatIfSequence,
    asked: &[RequestedActionV1],
    outcome: &WhatIfSequenceOutcome,
    out: &mut dyn Write,
) -> io::Result<()> {
    let (scenario, run) = (&chain.scenario, &outcome.run);
    let (first, last) =
        (scenario.estate_version(outcome.before.estate), scenario.estate_version(run.last.estate));
    print_requested_actions(asked, out)?;
    writeln!(out, "\nwhat differs")?;
    let is_same = print_changed_states(first, &outcome.before, last, &run.last, out)?;
    if is_same {
        writeln!(out, "  nothing")?;
    }
    print_outages(&scenario.estate, run, out)?;
    print_end_state(chain, outcome, out)
}

fn print_requested_actions(asked: &[RequestedActionV1], out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nsteps")?;
    for asked in asked {
        let at = asked.at_ms.map_or("skipped".to_owned(), |at| SimTime(at).human_readable());
        let note = match (asked.once_settled, asked.at_ms) {
            (true, Some(_)) => " (when the cluster was stable)",
            (true, None) => " (the cluster was not stable yet)",
            (false, _) => "",
        };
        writeln!(out, "  {at:>8}  {}{note}", printable(&asked.text))?;
    }
    Ok(())
}

/// Prints a line for each node, role, resource or quorum whose state changed. Returns true if none did.
fn print_changed_states(
    first: &Estate,
    before: &World,
    last: &Estate,
    after: &World,
    out: &mut dyn Write,
) -> io::Result<bool> {
    let nodes = first.cluster.nodes.pairs().map(|(id, node)| ("node", &node.name, Subject::Node(id)));
    let groups = first.groups.pairs().map(|(id, group)| ("role", &group.name, Subject::Group(id)));
    let resources =
        first.resources.pairs().map(|(id, resource)| ("resource", &resource.name, Subject::Resource(id)));
    let mut is_same = true;
    for (kind, name, subject) in nodes.chain(groups).chain(resources) {
        let (old, new) = (describe_state(first, before, subject), describe_state(last, after, subject));
        if old != new {
            is_same = false;
            writeln!(
                out,
                "  {kind:8} {} {old} -> {new}",
                printable(name),
                old = printable(&old),
                new = printable(&new)
            )?;
        }
    }
    if before.votes != after.votes {
        is_same = false;
        let (old, new) = (votes_text(first, before.votes), votes_text(last, after.votes));
        writeln!(out, "  quorum   {} -> {}", printable(&old), printable(&new))?;
    }
    Ok(is_same)
}

/// Prints whether the cluster is stable at the end, and the events that are still pending.
fn print_end_state(
    chain: &WhatIfSequence,
    outcome: &WhatIfSequenceOutcome,
    out: &mut dyn Write,
) -> io::Result<()> {
    let (estate, run) = (chain.scenario.estate_version(outcome.run.last.estate), &outcome.run);
    let due = due::all(estate, &run.last);
    match outcome.rest {
        _ if run.given_up => {
            writeln!(
                out,
                "\nstopped at {}: the cluster keeps changing state",
                run.last.now.human_readable()
            )?;
        }
        Quiescence::UnderWay => {
            writeln!(out, "\nstill changing at {}", chain.scenario.horizon.human_readable())?;
        }
        Quiescence::Waiting => writeln!(out, "\nstable after {}; next:", run.last.now.human_readable())?,
        Quiescence::Settled => return writeln!(out, "\nstable after {}", run.last.now.human_readable()),
    }
    for due in &due {
        let rules = format_rule_ids(due::rules(due.event));
        writeln!(out, "  {:>8}  {}{rules}", due.at.human_readable(), printable(&due::text(estate, due)))?;
    }
    Ok(())
}
