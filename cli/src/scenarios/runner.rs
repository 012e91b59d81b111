//! Runs one scenario on one estate. `run`, `plan`, `apply` and `gate` all come here.

#![expect(clippy::result_large_err, reason = "the signature of `Outcome::of` is released")]

use callboard_sim::judge::Judgement;
use callboard_sim::verdict::expectations::{AssessedWhatIf, Shortfall};
use callboard_validator::check::{
    LoadedScenario, ScenarioLoadResult, ScenarioReferences, judge_untolerated_findings, load_scenario_on,
};
use callboard_validator::files::Files;
use callboard_validator::finding::{Finding, Report, Severity};

use super::files::WithEstate;
use super::patch_night::plan_patch;
use super::relocation::Moves;
use crate::analysis::outcome::{
    Outcome, OutcomeContext, Relocation, RunOptions, ScenarioImpact, SimulatedScenario, SimulationResult,
};
use crate::answer::runs::causes::{RunSummary, describe_harm_to};

impl Outcome {
    /// Reads and simulates a scenario. Returns the validation report as the error if the file cannot be read.
    pub fn of(files: &dyn Files, path: &str, options: RunOptions) -> Result<Outcome, Report> {
        Outcome::on_estate(files, path, None, options)
    }

    /// Like [`Outcome::of`], with the estate file `estate` in place of the one that the scenario names.
    pub(crate) fn on_estate(
        files: &dyn Files,
        path: &str,
        estate: Option<&str>,
        options: RunOptions,
    ) -> Result<Outcome, Report> {
        let job = Job { files, path, estate, options };
        let mut outcome = job.run()?;
        if let SimulationResult::Played(simulated) = &outcome.course
            && let Some(moves) = Moves::needed_by(&simulated.rehearsal).filter(|_| outcome.passed())
        {
            let placement = moves.describe();
            outcome.context.relocation = Some(match job.run_after(&moves) {
                Ok(second) if second.passed() => {
                    outcome.adopt_remarks_of(second);
                    Relocation::Passed(placement)
                }
                Ok(second) => {
                    outcome = second;
                    Relocation::Failed(placement)
                }
                Err(why) => Relocation::Impossible { placement, why },
            });
        }
        outcome.context.estate = estate.map(str::to_owned);
        Ok(outcome)
    }

    /// The places of the warnings stay valid, because the scenario is the first file of both reports.
    fn adopt_remarks_of(&mut self, mut other: Outcome) {
        let is_known = |place| self.warnings().any(|own| own.place == place);
        let new = Vec::from_iter(other.warnings().filter(|one| !is_known(one.place)).cloned());
        self.report.findings.extend(new);
        other.context.not_checked.retain(|phrase| !self.context.not_checked.contains(phrase));
        self.context.not_checked.extend(other.context.not_checked);
    }
}

#[derive(Clone, Copy)]
struct Job<'a> {
    files: &'a dyn Files,
    path: &'a str,
    estate: Option<&'a str>,
    options: RunOptions,
}

impl Job<'_> {
    fn run(self) -> Result<Outcome, Report> {
        let (report, stage) = load_scenario_on(self.files, self.path, self.estate);
        self.judge(report, stage)
    }

    fn run_after(self, moves: &Moves) -> Result<Outcome, String> {
        let moved = moves.apply(self.files, &self.estate_file())?;
        let files = WithEstate::new(self.files, "after the move", &moved);
        let (mut report, mut stage) = load_scenario_on(&files, self.path, Some(&files.estate));
        // The first run has judged the findings about the cluster, as it really is.
        if let ScenarioLoadResult::Ready(rehearsal) = &mut stage {
            rehearsal.expected.retain(|one| {
                report.findings.iter().any(|found| found.is_about_scenario() && found.code == one.code)
            });
            report.findings.retain(Finding::is_about_scenario);
        }
        let job = Job { files: &files, estate: Some(&files.estate), ..self };
        job.judge(report, stage).map_err(|report| {
            let error = report.findings.into_iter().find(|finding| finding.severity == Severity::Error);
            error.map(|error| error.message).unwrap_or_default()
        })
    }

    fn estate_file(self) -> String {
        let named = || ScenarioReferences::read(self.files, self.path).estate;
        self.estate.map(str::to_owned).or_else(named).unwrap_or_default()
    }

    fn judge(self, report: Report, stage: ScenarioLoadResult) -> Result<Outcome, Report> {
        let fail_on = self.options.fail_on;
        let mut context = OutcomeContext::default();
        let (on_findings, course) = match stage {
            ScenarioLoadResult::Unreadable => return Err(report),
            ScenarioLoadResult::Refused(refusal) => (
                judge_untolerated_findings(&report, &refusal.expected, &refusal.tolerated, fail_on),
                SimulationResult::Refused(refusal),
            ),
            ScenarioLoadResult::Ready(mut rehearsal) => {
                let judged =
                    judge_untolerated_findings(&report, &rehearsal.expected, &rehearsal.tolerated, fail_on);
                rehearsal.scenario.expect.findings.clone_from(&judged);
                (judged, SimulationResult::Played(Box::new(self.simulate(*rehearsal, &mut context))))
            }
        };
        let on_findings = on_findings.iter().map(Judgement::from).collect();
        let mut outcome = Outcome { path: self.path.to_owned(), report, course, on_findings, context };
        add_summary_of_run(&mut outcome, self.options.seed);
        Ok(outcome)
    }

    fn simulate(self, mut rehearsal: LoadedScenario, context: &mut OutcomeContext) -> SimulatedScenario {
        let seed = self.options.seed;
        if let Some(seed) = seed {
            rehearsal.pace_for_seed(seed);
        }
        let mut assessed = rehearsal.expects_impact().then(|| rehearsal.assess(seed)).flatten();
        if let Some(assessed) = &mut assessed {
            let of_plan = rehearsal.is_patch_night.then(|| self.ask_patch_plan(assessed)).flatten();
            explain_shortfalls(&rehearsal, assessed, of_plan.as_deref(), context);
        }
        let run = rehearsal.simulate_with(seed, assessed.as_ref());
        let impact = assessed.map(|assessed| ScenarioImpact {
            outcome: assessed.shown().clone(),
            what_if: assessed.what_if,
            assessment: assessed.assessment,
        });
        SimulatedScenario { rehearsal, run, impact }
    }

    /// Returns the plan's first reason, if it makes the verdict worse.
    fn ask_patch_plan(self, assessed: &mut AssessedWhatIf) -> Option<String> {
        let own_verdict = assessed.assessment.verdict;
        let plan = plan_patch(self.files, &self.estate_file(), &mut assessed.assessment)?;
        let reason = plan.gate.reason_texts().next().filter(|_| assessed.assessment.verdict > own_verdict)?;
        Some(format!("the patch plan is blocked: {}", reason.trim_end_matches('.')))
    }
}

fn explain_shortfalls(
    rehearsal: &LoadedScenario,
    assessed: &AssessedWhatIf,
    reason_of_plan: Option<&str>,
    context: &mut OutcomeContext,
) {
    let expect = &rehearsal.scenario.expect;
    for (number, expected) in (expect.findings.len()..).zip(&expect.impact) {
        let cause = match assessed.judge(expected).shortfall {
            None => None,
            Some(Shortfall::Unknown) => {
                context.undecided.insert(number);
                None
            }
            Some(Shortfall::Harm { kind, role, world, effects }) => {
                describe_harm_to(role, rehearsal.scenario.estate_version(world.estate), world, effects, kind)
            }
            Some(Shortfall::Described) => reason_of_plan.map(str::to_owned),
        };
        context.causes.extend(cause.map(|cause| (number, cause)));
    }
}

/// Keeps what the answer of `what-if` would say, because a suite and a plan do not show that answer.
fn add_summary_of_run(outcome: &mut Outcome, seed: Option<u64>) {
    let SimulationResult::Played(simulated) = &outcome.course else { return };
    let expect = &simulated.rehearsal.scenario.expect;
    let first_state = expect.findings.len() + expect.impact.len();
    let states = first_state..first_state + expect.last.len() + expect.by.len() + expect.never.len();
    let unmet_states = Vec::from_iter(states.filter(|number| !simulated.run.judgements[*number].held));
    let is_needed = simulated.impact.is_some() || !unmet_states.is_empty();
    let Some(impact) = is_needed.then(|| outcome.impact(seed)).flatten() else { return };
    let RunSummary { cause, doubt, not_checked } = RunSummary::of(outcome, &impact);
    let context = &mut outcome.context;
    context.not_checked = not_checked;
    context.causes.extend(unmet_states.into_iter().filter_map(|number| Some((number, cause.clone()?))));
    context.causes.extend(context.undecided.iter().filter_map(|number| Some((*number, doubt.clone()?))));
}
