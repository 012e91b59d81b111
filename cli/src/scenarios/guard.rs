//! Runs the scenarios of a plan on the cluster as the plan leaves it.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use callboard_plan::file::{EmbeddedEstateV1, EmbeddedScenarioV1, PlanInputsV1};
use callboard_plan::planner::Plan;
use callboard_plan::planner::scenarios::{Baseline, ScenarioResult, ScenarioRun};
use callboard_validator::change::{ClusterDescription, Refusal, Setting};
use callboard_validator::check::{self, ScenarioReferences};
use callboard_validator::files::MemoryFiles;

use super::files::{EstateResolver, WithEstate, find_scenarios};
use super::listeners::{Listeners, follow_renames};
use super::relocation::{OwnEstate, read_start};
use super::runner::Job;
use crate::answer::runs::causes::{
    advise_on_placement, describe_finding, describe_load_error, first_failure,
};
use crate::error::Error;
use crate::inputs;
use crate::io::Io;
use crate::scenarios::outcome::{Outcome, TestDoubt};

/// Reads scenarios with the files that they name, so that the plan file stands alone.
pub(crate) fn embed(
    paths: &[PathBuf],
    current: &EmbeddedEstateV1,
    io: &mut Io<'_>,
) -> Result<Vec<EmbeddedScenarioV1>, Error> {
    let mut seen = BTreeSet::new();
    let mut resolver = EstateResolver::default();
    let current = current.to_memory_files();
    let mut all = Vec::new();
    for (path, origin) in find_scenarios(paths, io)?.into_iter().filter(|(path, _)| seen.insert(path.clone()))
    {
        let text = inputs::read_text(&path, origin, io)?;
        if !check::is_scenario_text(&text) {
            return Err(Error::Unreadable { name: path, why: "it is not a scenario".to_owned() });
        }
        let mut files = MemoryFiles([(path.clone(), text.into_bytes())].into());
        for name in ScenarioReferences::read(&files, &path).attachments {
            // A plan is passed around, so it takes no unrelated file. Without it, the scenario cannot run.
            let bytes = io
                .files
                .read_named(&name)
                .ok()
                .filter(|bytes| check::describes_cluster(&name, bytes.clone()));
            files.0.extend(bytes.map(|bytes| (name, bytes)));
        }
        let OwnEstate { owners, listeners } = resolver.own_estate(&path, origin, io)?;
        let is_other =
            |own: &Listeners| !owners.is_empty() && *own != start_on(&files, &path, &current).listeners;
        let listeners = Some(listeners).filter(is_other);
        all.push(EmbeddedScenarioV1 { path, owners, listeners, files: EmbeddedEstateV1::from_files(files) });
    }
    Ok(all)
}

/// Builds a plan from its inputs, with the results of its scenarios among its safety checks.
pub(crate) fn build_guarded_plan(origin: &PlanInputsV1) -> Result<Arc<Plan>, Refusal> {
    let mut plan = origin.rebuild_plan()?;
    if !origin.scenarios.is_empty() {
        let end = plan.safety_gate.allows_plan_to_run(true).then(|| plan.final_cluster.snapshot());
        plan.safety_gate.scenarios =
            run_all(&origin.scenarios, &[], plan.initial_cluster.description(), end.as_ref());
        let is_move = |setting: &Setting| matches!(setting, Setting::Owner(_));
        if plan.is_patch_night() || origin.dr_test.is_some() || plan.changed_settings.iter().all(is_move) {
            plan.safety_gate.scenarios.iter_mut().for_each(deny_cure_by_restart);
        }
    }
    Ok(Arc::new(plan))
}

/// A simulated move starts a failed service again, because the simulation does not know why it has failed.
fn deny_cure_by_restart(scenario: &mut ScenarioRun) {
    if let Some(outage) = scenario.baseline.outage.clone().filter(|_| scenario.result == ScenarioResult::Pass)
    {
        scenario.result = ScenarioResult::Fail;
        scenario.reasons = vec![outage, "the plan only moves the role, which repairs nothing".to_owned()];
    }
}

/// Runs each scenario before and after a change. `end` is `None` if the change cannot be completed.
/// `approved` has their results in the plan, if `today` is a later export.
pub(crate) fn run_all(
    scenarios: &[EmbeddedScenarioV1],
    approved: &[ScenarioRun],
    today: &ClusterDescription,
    end: Option<&ClusterDescription>,
) -> Vec<ScenarioRun> {
    let today = today.files();
    let end = end.map(ClusterDescription::files);
    let compare = |(number, scenario): (usize, &EmbeddedScenarioV1)| {
        let baseline = approved
            .get(number)
            .map_or_else(|| find_baseline(scenario, &today, end.as_ref()), |one| one.baseline.clone());
        let ScenarioRun { path, title, result, baseline, .. } =
            run_one(scenario, baseline, Moment::Today, &today);
        let after = end.as_ref().map_or_default(|end| run_one(scenario, baseline, Moment::AfterChange, end));
        let title = [&after.title, &title].into_iter().find(|one| !one.is_empty()).unwrap_or(&path).clone();
        ScenarioRun { path, title, today: result, ..after }
    };
    scenarios.iter().enumerate().map(compare).collect()
}

fn start_on(own: &MemoryFiles, scenario: &str, estate: &MemoryFiles) -> OwnEstate {
    let files = WithEstate::new(own, "today", estate);
    read_start(&files, scenario, &files.estate)
}

fn find_baseline(scenario: &EmbeddedScenarioV1, start: &MemoryFiles, end: Option<&MemoryFiles>) -> Baseline {
    let own = scenario.files.to_memory_files();
    let OwnEstate { mut owners, listeners: at_start } = start_on(&own, &scenario.path, start);
    owners.extend(scenario.owners.clone());

    let required = scenario.listeners.as_ref().unwrap_or(&at_start);
    let at_end =
        end.filter(|_| !required.is_empty()).map(|end| start_on(&own, &scenario.path, end).listeners);
    let listeners_after = follow_renames(required, &at_start, &at_end.unwrap_or_default());
    Baseline { owners, listeners: [required.clone(), listeners_after], ..Baseline::default() }
}

/// The cluster on which a scenario of a plan runs.
#[derive(Clone, Copy)]
enum Moment {
    Today,
    AfterChange,
}

fn run_one(
    scenario: &EmbeddedScenarioV1,
    mut baseline: Baseline,
    moment: Moment,
    estate: &MemoryFiles,
) -> ScenarioRun {
    let own = scenario.files.to_memory_files();
    let (label, listeners) = match moment {
        Moment::Today => ("today", &baseline.listeners[0]),
        Moment::AfterChange => ("after the change", &baseline.listeners[1]),
    };
    let written = OwnEstate { owners: baseline.owners.clone(), listeners: listeners.clone() };
    let files = WithEstate::new(&own, label, estate);
    let path = &scenario.path;
    let outcome = Job { is_for_plan: true, ..Job::new(&files, path, Some(&files.estate)) }.run(&written);
    let failed_steps = outcome.as_ref().map_or_default(|one| one.context.failed_steps.clone());
    if baseline.failed_steps.is_none() {
        let broken = outcome.as_ref().ok().filter(|one| one.context.starts_broken);
        baseline.outage = broken.map(|one| first_failure(one).text);
    }
    let mut result = match outcome {
        Ok(outcome) => to_result(outcome),
        Err(report) => ScenarioRun {
            path: path.clone(),
            result: ScenarioResult::Error,
            reasons: vec![describe_load_error(path, &report)],
            ..ScenarioRun::default()
        },
    };
    let known = baseline.failed_steps.get_or_insert_with(|| failed_steps.keys().cloned().collect());
    for (object, why) in failed_steps.into_iter().filter(|(object, _)| !known.contains(object)) {
        if result.result != ScenarioResult::Fail {
            result.result = ScenarioResult::Fail;
            result.reasons = vec![format!("{path} has a step that is no longer possible"), why];
        }
        result.unmet.push(format!("step: {object}"));
    }
    ScenarioRun { baseline, ..result }
}

fn to_result(outcome: Outcome) -> ScenarioRun {
    let path = outcome.path.clone();
    let failure = (!outcome.passed()).then(|| first_failure(&outcome));
    let advice = advise_on_placement(&outcome);
    let mut warnings = Vec::from_iter(outcome.context.doubts.iter().map(TestDoubt::with_causes));
    for finding in outcome.warnings() {
        let help = finding.help.as_deref().unwrap_or_default();
        warnings.push(format!("{}; {help}", describe_finding(&outcome.report, finding)));
    }
    if outcome.is_untested() {
        warnings.push(format!("{path} expects nothing, so it cannot fail"));
    }
    ScenarioRun {
        path,
        title: outcome.title().to_owned(),
        result: match outcome.verdict() {
            "pass" if outcome.is_untested() => ScenarioResult::Untested,
            "pass" => ScenarioResult::Pass,
            "unknown" => ScenarioResult::Unknown,
            _ => ScenarioResult::Fail,
        },
        today: ScenarioResult::NotRun,
        reasons: failure
            .into_iter()
            .flat_map(|one| [Some(one.text), one.cause, advice.map(str::to_owned)])
            .flatten()
            .collect(),
        warnings,
        unmet: outcome.judgements().into_iter().filter(|one| !one.held).map(|one| one.text).collect(),
        not_checked: outcome.context.not_checked,
        baseline: Baseline::default(),
    }
}

/// Whether a scenario fails in a way that the approver of the plan has not seen.
pub(crate) fn is_worse(now: &ScenarioRun, approved: &ScenarioRun) -> bool {
    let is_as_approved = now.result == approved.result
        && now.unmet.len() <= approved.unmet.len()
        && now.unmet.iter().all(|one| approved.unmet.contains(one));
    !now.result.allows_plan(false) && !is_as_approved
}
