//! Runs one scenario on one estate. `run`, `plan`, `apply` and `gate` all come here.

#![expect(clippy::result_large_err, reason = "the signature of `Outcome::of` is documented")]

use callboard_diagnosis::blind_spots::find_blind_spots;
use callboard_diagnosis::checkup::accepted::Review;
use callboard_sim::judge::Judgement;
use callboard_sim::model::expectation::{ImpactCheck, JudgedFinding};
use callboard_sim::verdict::expectations::{AssessedWhatIf, Downtime, Shortfall};
use callboard_validator::change::ClusterDescription;
use callboard_validator::check::{
    LoadedScenario, ScenarioLoadResult, ScenarioReferences, judge_untolerated_findings, load_scenario_on,
};
use callboard_validator::files::Files;
use callboard_validator::finding::{Finding, Report, Severity};

use super::files::WithEstate;
use super::patch_night::plan_patch;
use super::relocation::{Moves, OwnEstate, Placement};
use super::{listeners, second_run};
use crate::answer::phrases::failure_causes::explain_failed_action;
use crate::answer::runs::causes::{RunSummary, describe_downtime, describe_harm_to};
use crate::answer::runs::caveats::{Caveat, describe_blind_spot, describe_slip};
use crate::scenarios::outcome::{
    FaultyEstate, MissedDowntime, Outcome, OutcomeContext, Relocation, RunOptions, ScenarioImpact,
    SimulatedScenario, SimulationResult,
};

impl Outcome {
    /// Reads and simulates a scenario. Returns the validation report as the error if the file cannot be read.
    pub fn of(files: &dyn Files, path: &str, options: RunOptions) -> Result<Outcome, Report> {
        Outcome::on_estate(files, path, None, options)
    }

    /// Like [`Outcome::of`], with the estate file that the scenario's export was imported as.
    pub(crate) fn on_estate(
        files: &dyn Files,
        path: &str,
        estate: Option<&str>,
        options: RunOptions,
    ) -> Result<Outcome, Report> {
        Job { options, ..Job::new(files, path, estate) }.run(&OwnEstate::default())
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Job<'a> {
    pub(crate) files: &'a dyn Files,
    pub(crate) path: &'a str,
    /// The estate file to use in place of the one that the scenario names.
    pub(crate) estate: Option<&'a str>,
    pub(crate) options: RunOptions,
    /// A plan needs the failed steps of every scenario, whatever that expects.
    pub(crate) is_for_plan: bool,
    /// The accepted causes of the estate. Their findings are tolerated, and nothing else changes.
    pub(crate) accepted: Option<&'a Review>,
}

impl<'a> Job<'a> {
    pub(crate) fn new(files: &'a dyn Files, path: &'a str, estate: Option<&'a str>) -> Job<'a> {
        Job { files, path, estate, options: RunOptions::default(), is_for_plan: false, accepted: None }
    }

    /// Judges the scenario with the roles where they run in its `own` estate, and then where they are.
    pub(crate) fn run(self, own: &OwnEstate) -> Result<Outcome, Report> {
        let (mut report, stage) = load_scenario_on(self.files, self.path, self.estate);
        for finding in &mut report.findings {
            finding.accepted = self.accepted.and_then(|review| review.acceptance_of(finding));
        }

        let mut outcome = match stage {
            ScenarioLoadResult::Unreadable => return Err(report),
            ScenarioLoadResult::Refused(refusal) => {
                let judged = judge_untolerated_findings(
                    &report,
                    &refusal.expected,
                    &refusal.tolerated,
                    self.options.fail_on,
                );
                self.to_outcome(
                    report,
                    SimulationResult::Refused(refusal),
                    &judged,
                    OutcomeContext::default(),
                )
            }
            ScenarioLoadResult::Ready(loaded) => self.judge_placements(report, *loaded, &own.owners),
        };
        if let SimulationResult::Played(simulated) = &outcome.course
            && outcome.passed()
        {
            outcome.context.lost_listeners = listeners::find_lost(&own.listeners, simulated);
        }
        outcome.context.estate = self.estate.map(str::to_owned);
        if let Some(faulty) = &mut outcome.context.faulty {
            faulty.path = self.estate_file();
        }
        Ok(outcome)
    }

    fn judge_placements(
        self,
        mut report: Report,
        mut loaded: LoadedScenario,
        written: &Placement,
    ) -> Outcome {
        let mut moves = Moves::needed_by(&loaded, written);
        let mut first = match self.judge_after(&mut moves, &report) {
            Ok(Some(first)) => first,
            Ok(None) => return self.judge(report, loaded),
            Err(why) => {
                loaded.allows_needless_steps = true;
                let mut outcome = self.judge(report, loaded);
                outcome.context.doubts.clear();
                outcome.context.relocation =
                    Some(Relocation::Impossible { placement: moves.describe(), why });
                return outcome;
            }
        };
        if let SimulationResult::Played(simulated) = &first.course
            && first.passed()
        {
            second_run::relax(&mut loaded, simulated, self.options.seed);
            // The first run has judged all findings.
            report.findings.clone_from(&first.report.findings);
            let mut second = self.judge(report, loaded);
            if !second.passed() {
                second.context.relocation = Some(Relocation::Present(moves.describe()));
                return second;
            }
            second.context.not_checked.retain(|phrase| !first.context.not_checked.contains(phrase));
            first.context.not_checked.extend(second.context.not_checked);
        }
        first.context.relocation = Some(Relocation::MovedBack(moves.describe()));
        first
    }

    /// Returns `None` if no role has to move. The findings about the cluster stay those of its `present` state.
    fn judge_after(self, moves: &mut Moves, present: &Report) -> Result<Option<Outcome>, String> {
        let moved = (!moves.is_empty()).then(|| moves.apply(self.files, &self.estate_file())).transpose()?;
        let Some(moved) = moved.filter(|_| !moves.is_empty()) else { return Ok(None) };
        let files = WithEstate::new(self.files, "after the move", &moved);
        let (Report { findings, .. }, stage) = load_scenario_on(&files, self.path, Some(&files.estate));
        let ScenarioLoadResult::Ready(loaded) = stage else {
            let error = findings.into_iter().find(|finding| finding.severity == Severity::Error);
            return Err(error.map_or_default(|error| error.message));
        };
        // The places of the warnings stay valid, because the scenario is the first file of both reports.
        let mut report = present.clone();
        report.findings.retain(|finding| !finding.is_about_scenario());
        report.findings.extend(findings.into_iter().filter(Finding::is_about_scenario));
        Ok(Some(Job { files: &files, estate: Some(&files.estate), ..self }.judge(report, *loaded)))
    }

    pub(crate) fn estate_file(self) -> String {
        let named = || ScenarioReferences::read(self.files, self.path).estate;
        self.estate.map(str::to_owned).or_else(named).unwrap_or_default()
    }

    fn to_outcome(
        self,
        report: Report,
        course: SimulationResult,
        judged: &[JudgedFinding],
        mut context: OutcomeContext,
    ) -> Outcome {
        context.unexpected = judged.iter().map(|one| one.unexpected).collect();
        let on_findings = judged.iter().map(Judgement::from).collect();
        Outcome { path: self.path.to_owned(), report, course, on_findings, context }
    }

    fn judge(self, report: Report, mut loaded: LoadedScenario) -> Outcome {
        let judged =
            judge_untolerated_findings(&report, &loaded.expected, &loaded.tolerated, self.options.fail_on);
        loaded.scenario.expect.findings.clone_from(&judged);
        let mut context = OutcomeContext::default();
        for slip in &loaded.slips {
            let place = format!("{}:{}", self.path, report.sources.position(slip.place).line);
            add_caveat(&mut context, describe_slip(&place, slip.value));
        }
        let can_be_fixed = !loaded.changes_estate && !self.is_for_plan;
        let course = SimulationResult::Played(Box::new(self.simulate(loaded, &report, &mut context)));
        let mut outcome = self.to_outcome(report, course, &judged, context);
        add_summary_of_run(&mut outcome, self.options.seed);
        outcome.explain_refused_step();
        if can_be_fixed && !outcome.passed() {
            let path = self.estate_file();
            let description = ClusterDescription::read(self.files, &path);
            outcome.context.faulty = description.map(|one| FaultyEstate { path, files: one.files() });
        }
        outcome
    }

    fn simulate(
        self,
        mut rehearsal: LoadedScenario,
        report: &Report,
        context: &mut OutcomeContext,
    ) -> SimulatedScenario {
        let seed = self.options.seed;
        if let Some(seed) = seed {
            rehearsal.pace_for_seed(seed);
        }
        let needs_assessment = self.is_for_plan
            || rehearsal.expects_impact()
            || report.findings.iter().any(Finding::is_refused_step);
        let mut assessed = needs_assessment.then(|| rehearsal.assess(seed)).flatten();
        if let Some(assessed) = &mut assessed {
            let of_plan = rehearsal.is_patch_night.then(|| self.ask_patch_plan(assessed)).flatten();
            explain_shortfalls(&rehearsal, assessed, of_plan.as_deref(), context);
        }
        let run = rehearsal.simulate_with(seed, assessed.as_ref());
        if let Some(assessed) = &assessed {
            explain_failed_steps(&rehearsal, assessed, &run.judgements, context);
            // Where the roles are now, a test need not hit them.
            if run.judgements.iter().all(|one| one.held)
                && !run.judgements.is_empty()
                && !rehearsal.allows_needless_steps
            {
                for spot in find_blind_spots(&rehearsal, assessed) {
                    add_caveat(context, describe_blind_spot(self.path, assessed, &spot));
                }
            }
        }
        // The other expectations are about the run that ends at the horizon, so that is the one to show.
        let impact = assessed.filter(|_| !rehearsal.scenario.expect.impact.is_empty()).map(|assessed| {
            ScenarioImpact {
                outcome: assessed.shown().clone(),
                what_if: assessed.what_if,
                assessment: assessed.assessment,
            }
        });
        SimulatedScenario { rehearsal, run, impact }
    }

    /// Returns the plan's first reason, if it makes the verdict worse.
    fn ask_patch_plan(self, assessed: &mut AssessedWhatIf) -> Option<String> {
        let own_verdict = assessed.assessment.verdict;
        let plan = plan_patch(self.files, &self.estate_file(), &mut assessed.assessment)?;
        let reason = plan.gate.reasons().next().filter(|_| assessed.assessment.verdict > own_verdict)?;
        Some(format!("the patch plan is blocked: {}", reason.text().trim_end_matches('.')))
    }
}

fn add_caveat(context: &mut OutcomeContext, caveat: Caveat) {
    match caveat {
        Caveat::Warning(doubt) => context.doubts.push(doubt),
        Caveat::NotChecked(phrase) => context.not_checked.push(phrase),
    }
}

fn explain_failed_steps(
    rehearsal: &LoadedScenario,
    assessed: &AssessedWhatIf,
    judgements: &[Judgement],
    context: &mut OutcomeContext,
) {
    for step in rehearsal.failed_steps(assessed) {
        let (clause, _) = explain_failed_action(&rehearsal.scenario.estate, step.command);
        let of_run = rehearsal.scenario.expect.findings.len()..judgements.len();
        for number in of_run.filter(|number| step.was_skipped && !judgements[*number].held) {
            context.undecided.remove(&number);
            context.causes.entry(number).or_insert_with(|| clause.clone());
            context.event.get_or_insert_with(|| format!("a step for {} is not carried out", step.object));
        }
        context.failed_steps.entry(step.object).or_insert(clause);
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
        let shortfall = assessed.judge(expected).shortfall;
        if let (ImpactCheck::Downtime { of, at_most }, Some(Shortfall::Harm { .. } | Shortfall::Described)) =
            (&expected.check, &shortfall)
        {
            let downtime = assessed.worst_downtime(*of);
            context.starts_broken |= downtime == Downtime::FromStart && !rehearsal.scenario.script.is_empty();
            let name = of.name(&rehearsal.scenario.estate);
            context.event.get_or_insert_with(|| describe_downtime(name, downtime, *at_most));
            context.missed_downtimes.push(MissedDowntime { number, of: *of, downtime });
        }
        let cause = match shortfall {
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
    context.not_checked.extend(not_checked);
    context.causes.extend(unmet_states.into_iter().filter_map(|number| Some((number, cause.clone()?))));
    context.causes.extend(context.undecided.iter().filter_map(|number| Some((*number, doubt.clone()?))));
}
