//! Renders the detailed sections of one simulated scenario: validation findings, states before and after,
//! timeline, expectations, and limits of the simulation.

use std::io::{self, Write};

use crate::answer::phrases::wording;
use crate::answer::phrases::wording::spell_out_states;
use crate::scenarios::outcome::{Outcome, SimulationResult};
use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::*;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::run::Run;
use callboard_sim::world::World;
use callboard_text::phrases::display_duration;
use callboard_text::printable;
use callboard_validator::finding::{Finding, Grade, Severity};

use super::parts::Detail;
use super::status::{print_cluster_status, print_estate_summary};
use super::trace;
use crate::json::runs::not_modelled;

/// The section names that `--show` accepts.
pub(crate) const SECTION_NAMES: &[&str] =
    &["findings", "before", "timeline", "after", "expectations", "limits"];

pub(crate) fn print_section(
    outcome: &Outcome,
    name: &str,
    detail: Detail,
    out: &mut dyn Write,
) -> io::Result<()> {
    match (name, &outcome.course) {
        ("findings", _) => print_findings(outcome, out),
        ("expectations", _) => print_expectations(outcome, out),
        (_, SimulationResult::Played(simulated)) => {
            let scenario = &simulated.rehearsal.scenario;
            print_simulation_section(scenario, &World::new(scenario), &simulated.run, name, detail, out)
        }
        (_, SimulationResult::Refused(_)) => Ok(()),
    }
}

/// Prints one of the `--show` sections that the commands `run` and `what-if` have in common.
pub(super) fn print_simulation_section(
    scenario: &Scenario,
    before: &World,
    run: &Run,
    name: &str,
    detail: Detail,
    out: &mut dyn Write,
) -> io::Result<()> {
    let estate = &scenario.estate;
    match name {
        "before" => {
            print_estate_summary(estate, out)?;
            writeln!(out, "\nbefore")?;
            print_cluster_status(scenario.estate_version(before.estate), before, out)
        }
        "timeline" => trace::print_timeline(estate, &run.trace, detail, out),
        "after" => {
            writeln!(out, "after")?;
            print_cluster_status(scenario.estate_version(run.last.estate), &run.last, out)?;
            print_outages(estate, run, out)
        }
        _ => {
            print_assumptions(estate, run, out)?;
            super::print_not_simulated(&not_modelled(estate, run), out)
        }
    }
}

/// Prints the validation findings of a scenario. Those of severity note are only counted, unless the scenario
/// expects or acknowledges them.
fn print_findings(outcome: &Outcome, out: &mut dyn Write) -> io::Result<()> {
    let is_shown = |finding: &&Finding| {
        finding.severity > Severity::Info || finding.acknowledged.is_some() || outcome.expects(finding.code)
    };
    let (shown, counted): (Vec<_>, Vec<_>) = outcome.report.findings.iter().partition(is_shown);
    for finding in shown {
        let grade_note = match finding.grade {
            Grade::Documented => String::new(),
            grade => format!(" ({})", grade.name()),
        };
        writeln!(
            out,
            "{} {}: {}{grade_note}",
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

/// Prints the service outages, split-brain periods and aborted packages of a run.
pub(super) fn print_outages(estate: &Estate, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let is_service =
        |resource: ResourceId| impact::services(estate, estate.resources[resource].group).contains(&resource);
    for outage in run.outages.iter().filter(|outage| is_service(outage.resource)) {
        let until = outage.to.map_or("the end".to_owned(), |to| {
            format!("{}, for {}", to.human_readable(), display_duration(to.since(outage.from)))
        });
        writeln!(
            out,
            "  outage  {} from {} to {until}",
            printable(&estate.resources[outage.resource].name),
            outage.from.human_readable()
        )?;
    }
    for overlap in &run.overlaps {
        let (role, node) = (
            printable(&estate.groups[overlap.role].name),
            printable(&estate.cluster.nodes[overlap.node].name),
        );
        let online = overlap
            .online_from
            .map_or(String::new(), |from| format!("; online on both sides from {}", from.human_readable()));
        writeln!(
            out,
            "  split   {role} also runs on {node} from {} to {}{online}",
            overlap.from.human_readable(),
            overlap.to.map_or("the end".to_owned(), |to| to.human_readable())
        )?;
    }
    for (record, package, since) in run.interrupted_packages() {
        let package = printable(&estate.packages[package]);
        writeln!(
            out,
            "  lost    package {package}, started at {}, aborted at {}",
            since.human_readable(),
            record.at.human_readable()
        )?;
    }
    Ok(())
}

fn print_expectations(outcome: &Outcome, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "expectations")?;
    for judgement in outcome.judgements() {
        let mark = if judgement.held { "met    " } else { "NOT MET" };
        let detail = if judgement.held { String::new() } else { format!(" ({})", judgement.detail) };
        writeln!(out, "  {mark} {}", printable(&(spell_out_states(&judgement.text) + &detail)))?;
    }
    Ok(())
}

/// Prints the assumptions that influenced a simulation run.
pub(super) fn print_assumptions(estate: &Estate, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let untimed = wording::describe_assumed_times(estate, run);
    if run.assumptions.is_empty() && untimed.is_empty() {
        return Ok(());
    }
    writeln!(out, "\nassumed")?;
    for assumption in &run.assumptions {
        let assumed = wording::format_assumption(estate, *assumption);
        writeln!(out, "  {assumed}: {} [{}]", assumption.info().meaning, assumption.info().rule)?;
    }
    untimed.iter().try_for_each(|times| writeln!(out, "  {times}: state yours in [timings]"))
}
