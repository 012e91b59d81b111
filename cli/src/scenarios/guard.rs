//! Runs the scenarios of a plan on the cluster as the plan leaves it.

use std::collections::BTreeSet;
use std::path::PathBuf;

use callboard_validator::change::{ClusterDescription, Refusal};
use callboard_validator::check::{self, ScenarioReferences};
use callboard_validator::files::MemoryFiles;

use super::files::{WithEstate, find_scenarios};
use crate::analysis::outcome::{Outcome, RunOptions};
use crate::answer::runs::causes::{
    advise_on_reached_target, describe_finding, describe_load_error, first_failure,
};
use crate::error::Error;
use crate::inputs;
use crate::io::Io;
use crate::json::plan::{
    EmbeddedEstateV1, EmbeddedScenarioV1, PlanInputsV1, PlanScenarioV1, ScenarioResultV1,
};
use crate::plan::planner::Plan;

/// Reads scenarios with the files that they name, so that the plan file stands alone.
pub(crate) fn embed(paths: &[PathBuf], io: &mut Io<'_>) -> Result<Vec<EmbeddedScenarioV1>, Error> {
    let mut seen = BTreeSet::new();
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
        all.push(EmbeddedScenarioV1 { path, files: EmbeddedEstateV1::from_files(files) });
    }
    Ok(all)
}

/// Builds a plan from its inputs, with the results of its scenarios among its safety checks.
pub(crate) fn build_guarded_plan(origin: &PlanInputsV1) -> Result<Plan, Refusal> {
    let mut plan = origin.rebuild_plan()?;
    if !origin.scenarios.is_empty() {
        let end = plan.safety_gate.allows_plan_to_run(true).then(|| plan.final_cluster.snapshot());
        plan.safety_gate.scenarios =
            run_all(&origin.scenarios, plan.initial_cluster.description(), end.as_ref());
    }
    Ok(plan)
}

/// Runs each scenario before and after a change. `end` is `None` if the change cannot be completed.
pub(crate) fn run_all(
    scenarios: &[EmbeddedScenarioV1],
    today: &ClusterDescription,
    end: Option<&ClusterDescription>,
) -> Vec<PlanScenarioV1> {
    let today = today.files();
    let end = end.map(ClusterDescription::files);
    let compare = |scenario: &EmbeddedScenarioV1| {
        let PlanScenarioV1 { path, title, result, .. } = run_one(scenario, "today", &today);
        let after = end.as_ref().map(|end| run_one(scenario, "after the change", end)).unwrap_or_default();
        let title = [&after.title, &title].into_iter().find(|one| !one.is_empty()).unwrap_or(&path).clone();
        PlanScenarioV1 { path, title, today: result, ..after }
    };
    scenarios.iter().map(compare).collect()
}

fn run_one(scenario: &EmbeddedScenarioV1, label: &str, estate: &MemoryFiles) -> PlanScenarioV1 {
    let own = scenario.files.to_memory_files();
    let files = WithEstate::new(&own, label, estate);
    let path = scenario.path.clone();
    let outcome = match Outcome::on_estate(&files, &path, Some(&files.estate), RunOptions::default()) {
        Ok(outcome) => outcome,
        Err(report) => {
            let reasons = vec![describe_load_error(&path, &report)];
            return PlanScenarioV1 {
                path,
                result: ScenarioResultV1::Error,
                reasons,
                ..PlanScenarioV1::default()
            };
        }
    };
    let failure = (!outcome.passed()).then(|| first_failure(&outcome));
    let advice = advise_on_reached_target(&outcome);
    let mut warnings = Vec::new();
    for finding in outcome.warnings() {
        let help = finding.help.as_deref().unwrap_or_default();
        warnings.push(format!("{}; {help}", describe_finding(&outcome.report, finding)));
    }
    if outcome.judgements().is_empty() {
        warnings.push(format!("{path} expects nothing, so it cannot fail"));
    }
    PlanScenarioV1 {
        path,
        title: outcome.title().to_owned(),
        result: match outcome.verdict() {
            "pass" => ScenarioResultV1::Pass,
            "unknown" => ScenarioResultV1::Unknown,
            _ => ScenarioResultV1::Fail,
        },
        today: ScenarioResultV1::NotRun,
        reasons: failure
            .into_iter()
            .flat_map(|one| [Some(one.text), one.cause, advice.map(str::to_owned)])
            .flatten()
            .collect(),
        warnings,
        unmet: outcome.judgements().into_iter().filter(|one| !one.held).map(|one| one.text).collect(),
        not_checked: outcome.context.not_checked,
    }
}

/// Whether a scenario fails in a way that the approver of the plan has not seen.
pub(crate) fn is_worse(now: &PlanScenarioV1, approved: &PlanScenarioV1) -> bool {
    let is_as_approved = now.result == approved.result
        && now.unmet.len() <= approved.unmet.len()
        && now.unmet.iter().all(|one| approved.unmet.contains(one));
    now.result != ScenarioResultV1::Pass && !is_as_approved
}
