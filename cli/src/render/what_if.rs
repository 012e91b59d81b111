//! A what-if for people: status before, what was asked, what happened, status after, what is still due.

use std::io::{self, Write};

use callboard_sim::chain::{Chain, ChainOutcome};
use callboard_sim::due;
use callboard_sim::judge::state_text;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::time::SimTime;
use callboard_sim::quiescence::Quiescence;
use callboard_sim::telling::votes_text;
use callboard_sim::world::World;

use super::in_brackets;
use super::run::outages;
use super::run::section_of_run;
use crate::answer::wording::states;
use crate::json::answer::RiskV1;
use crate::json::what_if::AskedV1;
use crate::text::printable;

/// What `--show` can name.
pub(crate) const SECTIONS: &[&str] = &["before", "timeline", "after", "risks", "limits"];

/// Every section.
pub fn render(
    chain: &Chain,
    asked: &[AskedV1],
    played: &ChainOutcome,
    out: &mut dyn Write,
) -> io::Result<()> {
    super::sections(SECTIONS, &|name, out| section((chain, asked, played), &[], name, out), out)
}

pub(crate) fn section(
    (chain, asked, played): (&Chain, &[AskedV1], &ChainOutcome),
    risks: &[RiskV1],
    name: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    let shared =
        |out: &mut dyn Write| section_of_run(&chain.scenario, &played.before, &played.run, name, out);
    match name {
        "risks" => risks.iter().try_for_each(|one| risk(one, out)),
        "timeline" => request(asked, out).and_then(|()| shared(out)),
        "after" => shared(out).and_then(|()| ending(chain, played, out)),
        _ => shared(out),
    }
}

fn risk(risk: &RiskV1, out: &mut dyn Write) -> io::Result<()> {
    let parts =
        [("without", &risk.while_away), ("offline:", &risk.offline), ("wrong configuration:", &risk.wrong)];
    let parts: String = parts
        .iter()
        .filter(|(_, names)| !names.is_empty())
        .map(|(label, names)| format!("; {label} {}", names.join(", ")))
        .collect();
    writeln!(out, "risk  {}{}", printable(&risk.fault), printable(&parts))
}

/// Only what is not the same before and after.
pub fn differences(
    chain: &Chain,
    asked: &[AskedV1],
    played: &ChainOutcome,
    out: &mut dyn Write,
) -> io::Result<()> {
    let (scenario, run) = (&chain.scenario, &played.run);
    let (first, last) = (scenario.in_force(played.before.estate), scenario.in_force(run.last.estate));
    request(asked, out)?;
    writeln!(out, "\nwhat differs")?;
    let is_same = differing(first, &played.before, last, &run.last, out)?;
    if is_same {
        writeln!(out, "  nothing")?;
    }
    outages(&scenario.estate, run, out)?;
    ending(chain, played, out)
}

fn request(asked: &[AskedV1], out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nsteps")?;
    for asked in asked {
        let at = asked.at_ms.map_or("skipped".to_owned(), |at| SimTime(at).spoken());
        let note = match (asked.once_settled, asked.at_ms) {
            (true, Some(_)) => " (when the cluster was stable)",
            (true, None) => " (the cluster was not stable yet)",
            (false, _) => "",
        };
        writeln!(out, "  {at:>8}  {}{note}", printable(&asked.text))?;
    }
    Ok(())
}

/// A line for everything whose state differs; whether there was none.
fn differing(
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
        let (was, is) = (state_text(first, before, subject), state_text(last, after, subject));
        if was != is {
            is_same = false;
            writeln!(
                out,
                "  {kind:8} {} {was} -> {is}",
                printable(name),
                was = states(&printable(&was)),
                is = states(&printable(&is))
            )?;
        }
    }
    if before.votes != after.votes {
        is_same = false;
        let (was, is) = (votes_text(first, before.votes), votes_text(last, after.votes));
        writeln!(out, "  quorum   {} -> {}", printable(&was), printable(&is))?;
    }
    Ok(is_same)
}

/// Whether the cluster is when the cluster is stable, and what is still to come by itself.
fn ending(chain: &Chain, played: &ChainOutcome, out: &mut dyn Write) -> io::Result<()> {
    let (estate, run) = (chain.scenario.in_force(played.run.last.estate), &played.run);
    let due = due::all(estate, &run.last);
    match played.rest {
        _ if run.given_up => {
            writeln!(out, "\nstopped at {}: the cluster keeps changing state", run.last.now.spoken())?;
        }
        Quiescence::UnderWay => writeln!(out, "\nstill changing at {}", chain.scenario.horizon.spoken())?,
        Quiescence::Waiting => writeln!(out, "\nstable after {}; next:", run.last.now.spoken())?,
        Quiescence::Settled => return writeln!(out, "\nstable after {}", run.last.now.spoken()),
    }
    for due in &due {
        let rules = in_brackets(due::rules(due.event));
        writeln!(out, "  {:>8}  {}{rules}", due.at.spoken(), printable(&due::text(estate, due)))?;
    }
    Ok(())
}
