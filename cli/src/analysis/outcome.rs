//! Reads and simulates a scenario, and checks the result against the scenario's expectations.

use callboard_sim::choices::FixedChoices;
use callboard_sim::choices::Seeded;
use callboard_sim::judge::Judgement;
use callboard_sim::run::{self, Run, RunVerdict};
use callboard_sim::verdict::Assessment;
use callboard_sim::world::World;
use callboard_validator::finding::Finding;

use callboard_validator::check::{
    LoadedScenario, RejectedScenario, ScenarioLoadResult, judge_findings, try_load_scenario,
};
use callboard_validator::files::Files;
use callboard_validator::finding::{Report, Severity};

use super::recovery::WaysOut;

/// The result of validating and simulating one scenario file.
#[derive(Debug)]
pub struct Outcome {
    /// The path of the scenario file.
    pub path: String,
    /// The findings of the validation that precedes the simulation.
    pub report: Report,
    /// The scenario's simulated run, or the reason why it was not simulated.
    pub course: SimulationResult,
    /// The results of checking the actual validation findings against those that the scenario expects.
    pub on_findings: Vec<Judgement>,
}

/// Whether a scenario was simulated or rejected.
#[derive(Debug)]
pub enum SimulationResult {
    /// The scenario was simulated.
    Played(Box<SimulatedScenario>),
    /// The scenario was not simulated, because Windows clustering would reject its estate.
    Refused(RejectedScenario),
}

/// A scenario together with its simulated run.
#[derive(Debug)]
pub struct SimulatedScenario {
    /// The parsed scenario with its expectations.
    pub rehearsal: LoadedScenario,
    /// The trace and final state of the simulation.
    pub run: Run,
}

/// Options for simulating a scenario and checking its result.
#[derive(Debug, Clone, Copy, Default)]
pub struct RunOptions {
    /// The seed for random times and choices; `None` uses typical values.
    pub seed: Option<u64>,
    /// The lowest severity at which an unexpected finding fails the scenario.
    pub fail_on: Severity,
}

impl Outcome {
    /// Reads and simulates a scenario. Returns the validation report as the error if the file cannot be read.
    #[expect(clippy::result_large_err, reason = "the signature is released")]
    pub fn of(files: &dyn Files, path: &str, options: RunOptions) -> Result<Outcome, Report> {
        let (report, stage) = try_load_scenario(files, path);
        let expected = match &stage {
            ScenarioLoadResult::Unreadable => return Err(report),
            ScenarioLoadResult::Ready(rehearsal) => &rehearsal.expected,
            ScenarioLoadResult::Refused(refusal) => &refusal.expected,
        };
        let on_findings = judge_findings(&report, expected, options.fail_on);
        let course = match stage {
            ScenarioLoadResult::Ready(mut rehearsal) => {
                rehearsal.scenario.expect.findings.clone_from(&on_findings);
                SimulationResult::Played(Box::new(simulate_scenario(*rehearsal, options.seed)))
            }
            ScenarioLoadResult::Refused(refusal) => SimulationResult::Refused(refusal),
            ScenarioLoadResult::Unreadable => unreachable!("its report was given back"),
        };
        let on_findings = on_findings.iter().map(Judgement::from).collect();
        Ok(Outcome { path: path.to_owned(), report, course, on_findings })
    }

    /// Returns the scenario's short id, if it has one.
    pub fn id(&self) -> Option<&str> {
        match &self.course {
            SimulationResult::Played(simulated) => simulated.rehearsal.id.as_deref(),
            SimulationResult::Refused(refusal) => refusal.id.as_deref(),
        }
    }

    /// Returns true if the scenario expects a finding with this rule code.
    pub fn expects(&self, code: &str) -> bool {
        let expected = match &self.course {
            SimulationResult::Played(simulated) => &simulated.rehearsal.expected,
            SimulationResult::Refused(refusal) => &refusal.expected,
        };
        expected.iter().any(|expected| expected.code == code)
    }

    /// Returns the title from the scenario file.
    pub fn title(&self) -> &str {
        match &self.course {
            SimulationResult::Played(simulated) => &simulated.rehearsal.scenario.title,
            SimulationResult::Refused(refusal) => &refusal.title,
        }
    }

    /// Returns the scenario's `lesson` text, which says what it teaches.
    pub fn lesson(&self) -> Option<&str> {
        match &self.course {
            SimulationResult::Played(simulated) => simulated.rehearsal.lesson.as_deref(),
            SimulationResult::Refused(refusal) => refusal.lesson.as_deref(),
        }
    }

    /// Returns the result of checking each expectation of the scenario.
    pub fn judgements(&self) -> Vec<Judgement> {
        let refusal = match &self.course {
            SimulationResult::Played(simulated) => return simulated.run.judgements.clone(),
            SimulationResult::Refused(refusal) => refusal,
        };
        let wanted = refusal.wants_run.then(|| Judgement {
            text: "a rehearsal".to_owned(),
            held: false,
            at: None,
            detail: "not simulated: Windows would reject this cluster".to_owned(),
        });
        self.on_findings.iter().cloned().chain(wanted).collect()
    }

    /// Returns the line of the scenario file that states the expectation with this index in
    /// [`Outcome::judgements`].
    pub(crate) fn line_of_expectation(&self, number: usize) -> Option<usize> {
        let SimulationResult::Played(simulated) = &self.course else { return None };
        let places = &simulated.rehearsal.places;
        // All promises share the last recorded position.
        let place = places.get(number.checked_sub(self.on_findings.len())?).or(places.last())?;
        Some(self.report.sources.position(*place).line)
    }

    /// Returns `pass` or `fail`, or `unknown` if the simulation hit its step limit.
    pub fn verdict(&self) -> &'static str {
        let given_up = matches!(
            &self.course,
            SimulationResult::Played(simulated)
                if simulated.run.verdict() == RunVerdict::Unknown
        );
        match self.judgements().iter().all(|judgement| judgement.held) {
            _ if given_up => "unknown",
            true => "pass",
            false => "fail",
        }
    }

    /// Returns true if every expectation was met.
    pub fn passed(&self) -> bool {
        self.verdict() == "pass"
    }
}

fn simulate_scenario(rehearsal: LoadedScenario, seed: Option<u64>) -> SimulatedScenario {
    let run = match seed {
        None => rehearsal.simulate(),
        Some(seed) => run::run(&rehearsal.scenario, &mut Seeded::new(seed)),
    };
    SimulatedScenario { rehearsal, run }
}

/// The verdict on the run of a scenario, and the ways out of its harm.
pub(crate) struct ScenarioImpact {
    pub(crate) assessment: Assessment,
    pub(crate) ways_out: WaysOut,
}

impl Outcome {
    /// Returns `None` if the scenario was not simulated. `seed` must be the one that it was simulated with.
    pub(crate) fn impact(&self, seed: Option<u64>) -> Option<ScenarioImpact> {
        let SimulationResult::Played(simulated) = &self.course else { return None };
        let scenario = &simulated.rehearsal.scenario;
        let assessment = simulated.assess_impact(seed, &self.report.findings);
        let ways_out = WaysOut::find(scenario, &World::new(scenario), &simulated.run, &assessment);
        Some(ScenarioImpact { assessment, ways_out })
    }
}

impl SimulatedScenario {
    /// Assesses the impact of the run. `seed` must be the one that the run was simulated with.
    fn assess_impact(&self, seed: Option<u64>, findings: &[Finding]) -> Assessment {
        let scenario = &self.rehearsal.scenario;
        let suspects = super::findings::roles_with_unsimulated_problems(&scenario.estate, findings);
        match seed {
            None => Assessment::from_run(
                scenario,
                &self.run,
                &mut FixedChoices::new(&scenario.choices),
                &suspects,
            ),
            Some(seed) => Assessment::from_run(scenario, &self.run, &mut Seeded::new(seed), &suspects),
        }
    }
}

renamed! { Course => SimulationResult, Played => SimulatedScenario, Terms => RunOptions }
