//! Renders the results of several scenarios.

use std::io;

use crate::answer::runs::count_results;
use crate::scenarios::outcome::{Outcome, SimulationResult};
use callboard_text::printable;
use callboard_validator::finding::Report;

pub(crate) fn print_section(
    outcomes: &[Outcome],
    unreadable: &[(String, Report)],
    out: &mut dyn io::Write,
) -> io::Result<()> {
    for outcome in outcomes {
        let id = printable(outcome.id().unwrap_or(""));
        writeln!(out, "{:7} {id:5} {}", outcome.verdict(), printable(outcome.title()))?;
    }
    for (path, _) in unreadable {
        writeln!(out, "error         {} can't be simulated", printable(path))?;
    }
    let failed: Vec<&Outcome> = outcomes.iter().filter(|outcome| !outcome.passed()).collect();
    if !failed.is_empty() {
        writeln!(out, "\nfailures")?;
    }
    for outcome in &failed {
        writeln!(out, "  {}", printable(&outcome.path))?;
        if let SimulationResult::Played(simulated) = &outcome.course
            && simulated.run.given_up
        {
            let limit = callboard_sim::run::step_limit(simulated.run.last.resources.len());
            writeln!(out, "    stopped after {limit} steps: the cluster keeps changing state")?;
        }
        for judgement in outcome.judgements().iter().filter(|judgement| !judgement.held) {
            writeln!(out, "    EXP001 {} ({})", printable(&judgement.text), printable(&judgement.detail))?;
        }
    }
    writeln!(out, "\n{}", count_results(outcomes, unreadable.len()))
}
