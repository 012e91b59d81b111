//! The result of one scenario. [`Outcome::of`] reads, simulates and checks it.

mod expected;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicBool;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::recovery::WaysOut;
use callboard_sim::chain::{WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::choices::FixedChoices;
use callboard_sim::choices::Seeded;
use callboard_sim::judge::Judgement;
use callboard_sim::model::expectation::Workload;
use callboard_sim::run::{Run, RunVerdict};
use callboard_sim::verdict::Assessment;
use callboard_sim::verdict::expectations::Downtime;
use callboard_validator::finding::Finding;

use callboard_validator::change::{ClusterDescription, ESTATE_FILE};
use callboard_validator::check::{self, LoadedScenario, RejectedScenario};
use callboard_validator::files::MemoryFiles;
use callboard_validator::finding::{Report, Severity};

pub(crate) use self::expected::Expected;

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
    #[doc(hidden)]
    pub context: OutcomeContext,
}

/// The facts that explain an [`Outcome`]. Expectations go by their index in [`Outcome::judgements`].
#[derive(Debug, Default)]
pub struct OutcomeContext {
    /// The estate file, unless it is the one that the scenario names.
    pub(crate) estate: Option<String>,
    /// For each of `on_findings`, the position in the report of a finding that the scenario does not mention.
    pub(crate) unexpected: Vec<Option<usize>>,
    /// A clause for the cause of each unmet expectation that has one.
    pub(crate) causes: BTreeMap<usize, String>,
    /// The expectations that are unmet because the simulation cannot tell.
    pub(crate) undecided: BTreeSet<usize>,
    pub(crate) missed_downtimes: Vec<MissedDowntime>,
    /// The phrases that `what-if` has under "Not checked".
    pub(crate) not_checked: Vec<String>,
    /// `None` if the roles run where they did when the scenario was written.
    pub(crate) relocation: Option<Relocation>,
    /// A clause for what happened instead of the first unmet expectation about users.
    pub(crate) event: Option<String>,
    /// Whether a tested role is down before the first of the steps.
    pub(crate) starts_broken: bool,
    /// A clause for each step that fails unexpectedly, by the name of its object.
    pub(crate) failed_steps: BTreeMap<String, String>,
    /// The listeners of the scenario's own estate that this one lacks.
    pub(crate) lost_listeners: Vec<LostListener>,
    /// The probable mistakes in the test that no rule reports.
    pub(crate) doubts: Vec<TestDoubt>,
    /// The cluster of the run, if that fails and the scenario has no `[change]`.
    pub(crate) faulty: Option<FaultyEstate>,
}

/// A probable mistake in a test.
#[derive(Debug)]
pub(crate) struct TestDoubt {
    pub(crate) clause: String,
    /// The causes of a harm that the test overlooks, which the answer about its run has too.
    pub(crate) causes: Vec<String>,
}

impl TestDoubt {
    pub(crate) fn new(clause: String) -> TestDoubt {
        TestDoubt { clause, causes: Vec::new() }
    }

    pub(crate) fn with_causes(&self) -> String {
        self.causes.iter().fold(self.clause.clone(), |text, cause| format!("{text}: {cause}"))
    }
}

/// An unmet expectation about the downtime of a role or resource.
#[derive(Debug)]
pub(crate) struct MissedDowntime {
    pub(crate) number: usize,
    pub(crate) of: Workload,
    pub(crate) downtime: Downtime,
}

/// A listener that the clients of a tested role can no longer use.
#[derive(Debug)]
pub(crate) struct LostListener {
    pub(crate) name: String,
    pub(crate) role: String,
    /// Whether it exists, but stays offline.
    pub(crate) is_offline: bool,
}

impl LostListener {
    fn to_judgement(&self) -> Judgement {
        Judgement {
            text: format!("listener: {} keeps its listener {}", self.role, self.name),
            held: false,
            at: None,
            detail: if self.is_offline { "it is offline" } else { "it is gone" }.to_owned(),
        }
    }
}

/// The files of the estate on which a scenario fails.
#[derive(Debug)]
pub(crate) struct FaultyEstate {
    /// The name of the user's estate, for commands.
    pub(crate) path: String,
    pub(crate) files: MemoryFiles,
}

impl FaultyEstate {
    pub(crate) fn check_up(&self) -> Option<Checkup> {
        let report = check::estate(&self.files, ESTATE_FILE);
        let describe = || ClusterDescription::read(&self.files, ESTATE_FILE);
        Checkup::unasked(report.estate.as_deref()?, &report.findings, describe, &AtomicBool::new(false))
    }
}

/// The run that an outcome shows, if roles have moved. It names their earlier nodes, as in `Sales on N1`.
#[derive(Debug)]
pub(crate) enum Relocation {
    /// The run with the roles moved back. If it passes, so does the one with their present nodes.
    MovedBack(String),
    /// The run with their present nodes, which fails although the other passes.
    Present(String),
    Impossible {
        placement: String,
        why: String,
    },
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
    /// `None` unless an expectation needed it.
    pub impact: Option<ScenarioImpact>,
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
            SimulationResult::Played(simulated) => {
                let implied = self.implied_results().map(|(_, judgement)| judgement);
                return simulated.run.judgements.iter().cloned().chain(implied).collect();
            }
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

    /// Returns the unmet expectations that a scenario has without stating them.
    fn implied_results(&self) -> impl Iterator<Item = (Expected<'_>, Judgement)> {
        let steps = self.refused_steps().map(|judgement| (Expected::Steps, judgement));
        let listeners =
            self.context.lost_listeners.iter().map(|lost| (Expected::Listener(lost), lost.to_judgement()));
        steps.into_iter().chain(self.unplaced_roles()).chain(listeners)
    }

    /// A fault that no longer hits its roles proves nothing about them.
    fn unplaced_roles(&self) -> Option<(Expected<'_>, Judgement)> {
        let Some(Relocation::Impossible { placement, why }) = &self.context.relocation else { return None };
        let text = format!("hit-roles: {placement}");
        Some((Expected::Placement(placement), Judgement { text, held: false, at: None, detail: why.clone() }))
    }

    /// Expectations that are met because nothing happened prove nothing. If one is unmet, it tells more.
    fn refused_steps(&self) -> Option<Judgement> {
        let SimulationResult::Played(simulated) = &self.course else { return None };
        if simulated.run.judgements.iter().any(|one| !one.held) {
            return None;
        }

        self.warnings().find(|finding| finding.is_refused_step())?;
        let detail = "a step is not carried out".to_owned();
        let text = "script: every step is carried out".to_owned();
        Some(Judgement { text, held: false, at: None, detail })
    }

    /// Records why the first such step is not carried out.
    pub(crate) fn explain_refused_step(&mut self) {
        let SimulationResult::Played(simulated) = &self.course else { return };
        let finding = self.refused_steps().and(self.warnings().find(|finding| finding.is_refused_step()));
        let cause =
            finding.map(|one| self.context.failed_steps.get(&one.object).unwrap_or(&one.message).clone());
        self.context.causes.extend(cause.map(|cause| (simulated.run.judgements.len(), cause)));
    }

    /// Returns the line of the scenario file that states the expectation with this index in
    /// [`Outcome::judgements`].
    pub(crate) fn line_of_expectation(&self, number: usize) -> Option<usize> {
        let SimulationResult::Played(simulated) = &self.course else { return None };
        simulated.run.judgements.get(number)?;
        let places = &simulated.rehearsal.places;
        // All promises share the last recorded position.
        let place = places.get(number.checked_sub(self.on_findings.len())?).or(places.last())?;
        Some(self.report.sources.position(*place).line)
    }

    /// Returns `pass` or `fail`, or `unknown` if the simulation cannot tell or hit its step limit.
    pub fn verdict(&self) -> &'static str {
        let given_up = matches!(
            &self.course,
            SimulationResult::Played(simulated)
                if simulated.run.verdict() == RunVerdict::Unknown
        );
        let judgements = self.judgements();
        let unmet = BTreeSet::from_iter((0..judgements.len()).filter(|number| !judgements[*number].held));
        if unmet.is_empty() && !given_up {
            "pass"
        } else if given_up || unmet.is_subset(&self.context.undecided) {
            "unknown"
        } else {
            "fail"
        }
    }

    /// Returns true if every expectation was met.
    pub fn passed(&self) -> bool {
        self.verdict() == "pass"
    }
}

/// A run with its verdict, in the form of a what-if.
#[derive(Debug, Clone)]
pub struct ScenarioImpact {
    pub(crate) what_if: WhatIfSequence,
    pub(crate) outcome: WhatIfSequenceOutcome,
    pub(crate) assessment: Assessment,
}

impl Outcome {
    /// Returns `None` if the scenario was not simulated. `seed` must be the one that it was simulated with.
    pub(crate) fn impact(&self, seed: Option<u64>) -> Option<ScenarioImpact> {
        let SimulationResult::Played(simulated) = &self.course else { return None };
        Some(simulated.impact.clone().unwrap_or_else(|| simulated.assess_impact(seed)))
    }

    /// Whether the scenario passes only because it expects nothing.
    pub(crate) fn is_untested(&self) -> bool {
        self.judgements().is_empty() && self.passed()
    }

    /// Returns the warnings about the test itself that it does not expect.
    pub(crate) fn warnings(&self) -> impl Iterator<Item = &Finding> {
        self.report.findings.iter().filter(|finding| {
            (finding.is_about_scenario() || finding.is_misplaced_key()) && !self.expects(finding.code)
        })
    }
}

impl ScenarioImpact {
    /// Searches for the recoveries that an answer offers.
    pub(crate) fn with_ways_out(&self) -> (&ScenarioImpact, WaysOut) {
        (self, WaysOut::of_what_if(&self.what_if, &self.outcome, &self.assessment))
    }
}

impl SimulatedScenario {
    fn assess_impact(&self, seed: Option<u64>) -> ScenarioImpact {
        let LoadedScenario { scenario, suspects, .. } = &self.rehearsal;
        let assessment = match seed {
            None => {
                Assessment::from_run(scenario, &self.run, &mut FixedChoices::new(&scenario.choices), suspects)
            }
            Some(seed) => Assessment::from_run(scenario, &self.run, &mut Seeded::new(seed), suspects),
        };
        let (what_if, outcome) = WhatIfSequence::of_run(scenario, &self.run);
        ScenarioImpact { what_if, outcome, assessment }
    }
}
