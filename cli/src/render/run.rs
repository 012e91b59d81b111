//! One run for people: status before, what happened, status after, expectations, assumptions, limits.

use std::io::{self, Write};

use crate::analysis::outcome::{Course, Outcome};
use crate::answer::wording;
use crate::answer::wording::states;
use crate::text::phrases::duration;
use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::run::Run;
use callboard_sim::world::World;
use callboard_validator::finding::{Finding, Grade, Severity};

use super::status::{setting, status};
use super::trace;
use crate::io::Io;
use crate::json::runs::not_modelled;
use crate::text::printable;

/// What `--show` can name.
pub(crate) const SECTIONS: &[&str] = &["findings", "before", "timeline", "after", "expectations", "limits"];

/// Every section of one run.
pub fn render(outcome: &Outcome, io: &mut Io<'_>) -> io::Result<()> {
    writeln!(io.out, "{}: {}\n", outcome.verdict(), printable(outcome.title()))?;
    super::sections(SECTIONS, &|name, out| section(outcome, name, out), io.out)
}

pub(crate) fn section(outcome: &Outcome, name: &str, out: &mut dyn Write) -> io::Result<()> {
    match (name, &outcome.course) {
        ("findings", _) => findings(outcome, out),
        ("expectations", _) => expectations(outcome, out),
        (_, Course::Played(played)) => {
            let scenario = &played.rehearsal.scenario;
            section_of_run(scenario, &World::new(scenario), &played.run, name, out)
        }
        (_, Course::Refused(_)) => Ok(()),
    }
}

/// The sections that a scenario and a what-if share.
pub(super) fn section_of_run(
    scenario: &Scenario,
    before: &World,
    run: &Run,
    name: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    let estate = &scenario.estate;
    match name {
        "before" => {
            setting(estate, out)?;
            writeln!(out, "\nbefore")?;
            status(scenario.in_force(before.estate), before, out)
        }
        "timeline" => {
            writeln!(out, "\ntimeline, with [rules] and {{events}}")?;
            trace::render(estate, &run.trace, out)
        }
        "after" => {
            writeln!(out, "after")?;
            status(scenario.in_force(run.last.estate), &run.last, out)?;
            outages(estate, run, out)
        }
        _ => {
            assumptions(estate, run, out)?;
            super::not_simulated(&not_modelled(estate, run), out)
        }
    }
}

/// What the run is about; information is counted, `validate` shows it, except where the scenario expects it.
fn findings(outcome: &Outcome, out: &mut dyn Write) -> io::Result<()> {
    let is_shown = |finding: &&Finding| {
        finding.severity > Severity::Info || finding.acknowledged.is_some() || outcome.expects(finding.code)
    };
    let (shown, counted): (Vec<_>, Vec<_>) = outcome.report.findings.iter().partition(is_shown);
    for finding in shown {
        let trust = match finding.grade {
            Grade::Documented => String::new(),
            grade => format!(" ({})", grade.name()),
        };
        writeln!(
            out,
            "{} {}: {}{trust}",
            finding.severity.name(),
            finding.code,
            printable(&finding.message)
        )?;
    }
    if !counted.is_empty() {
        writeln!(out, "info: {} more from `callboard validate`", counted.len())?;
    }
    Ok(())
}

/// How long services were not there, and what was lost with them.
pub(super) fn outages(estate: &Estate, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let of_service =
        |resource: ResourceId| impact::services(estate, estate.resources[resource].group).contains(&resource);
    for outage in run.outages.iter().filter(|outage| of_service(outage.resource)) {
        let until = outage.to.map_or("the end".to_owned(), |to| {
            format!("{}, for {}", to.spoken(), duration(to.since(outage.from)))
        });
        writeln!(
            out,
            "  outage  {} from {} to {until}",
            printable(&estate.resources[outage.resource].name),
            outage.from.spoken()
        )?;
    }
    for overlap in &run.overlaps {
        let (role, node) = (
            printable(&estate.groups[overlap.role].name),
            printable(&estate.cluster.nodes[overlap.node].name),
        );
        let online = overlap
            .online_from
            .map_or(String::new(), |from| format!("; online on both sides from {}", from.spoken()));
        writeln!(
            out,
            "  split   {role} also runs on {node} from {} to {}{online}",
            overlap.from.spoken(),
            overlap.to.map_or("the end".to_owned(), |to| to.spoken())
        )?;
    }
    for (record, package, since) in run.lost_work() {
        let package = printable(&estate.packages[package]);
        writeln!(
            out,
            "  lost    package {package}, started at {}, aborted at {}",
            since.spoken(),
            record.at.spoken()
        )?;
    }
    Ok(())
}

fn expectations(outcome: &Outcome, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "expectations")?;
    for judgement in outcome.judgements() {
        let mark = if judgement.held { "met    " } else { "NOT MET" };
        let detail = if judgement.held { String::new() } else { format!(" ({})", judgement.detail) };
        writeln!(out, "  {mark} {}", states(&printable(&format!("{}{detail}", judgement.text))))?;
    }
    Ok(())
}

/// The named choices that decided something.
pub(super) fn assumptions(estate: &Estate, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let untimed = wording::assumed_times(estate, run);
    if run.assumptions.is_empty() && untimed.is_empty() {
        return Ok(());
    }
    writeln!(out, "\nassumed")?;
    for knob in &run.assumptions {
        let assumed = wording::assumption(estate, *knob);
        writeln!(out, "  {assumed}: {} [{}]", knob.info().meaning, knob.info().rule)?;
    }
    untimed.iter().try_for_each(|times| writeln!(out, "  {times}: state yours in [timings]"))
}
