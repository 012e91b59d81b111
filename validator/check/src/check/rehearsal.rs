//! Runs the validation rules that need a simulation. They share one run, in which random times take typical
//! values.

use callboard_sim::choices::Nominal;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::run;
use callboard_sim::world::World;

use crate::finding::Findings;
use crate::reader::Reader;
use crate::rules::RULES;
use crate::rules::rule::{Check, ScenarioWithRun, VotesAtStart};
use crate::source::Place;
use crate::survey::Survey;
use crate::survey::script::Script;

pub(super) fn run_simulation_rules(
    survey: &Survey,
    script: &Script,
    scenario: Option<&Scenario>,
    expectation_places: &[Place],
    reader: &mut Reader<'_>,
) {
    let Some(scenario) = scenario else { return };
    let world = World::new(scenario);
    let start = VotesAtStart::of(scenario, &world);
    let run = run::run_from(world, scenario, &mut Nominal);
    let rehearsed =
        ScenarioWithRun { survey, script, scenario, start: &start, run: &run, expectation_places };
    for rule in RULES {
        for check in rule.checks {
            if let Check::Rehearsal(check) = check {
                check(
                    &rehearsed,
                    &mut Findings::new(
                        rule.finding_defaults(),
                        &mut reader.findings,
                        &mut reader.not_checked,
                    ),
                );
            }
        }
    }
}

/// Runs the validation rules for `[[service]]` and `[[call]]`, which describe calls from clients to services
/// and between services.
pub(super) fn run_call_rules(survey: &Survey, estate: Option<&Estate>, reader: &mut Reader<'_>) {
    let Some(estate) = estate.filter(|estate| !estate.call_graph.services.is_empty()) else { return };
    for rule in RULES {
        for check in rule.checks {
            if let Check::Calls(check) = check {
                check(
                    survey,
                    estate,
                    &mut Findings::new(
                        rule.finding_defaults(),
                        &mut reader.findings,
                        &mut reader.not_checked,
                    ),
                );
            }
        }
    }
}
