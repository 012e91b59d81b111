//! Says what a change is for.

use callboard_text::phrases::to_sentence;
use callboard_validator::change::Setting;

use super::{join_in_order, procedure, releases, setting_changes};
use crate::file::PlanInputsV1;
use crate::file::checkup::ProblemV1;
use crate::planner::{Plan, PlanKind};

pub(super) fn describe(plan: &Plan, origin: &PlanInputsV1) -> Vec<String> {
    if let Some(problems) = &origin.problems {
        return problems.planned().flat_map(list_causes).collect();
    }
    let sentence = match plan.kind {
        PlanKind::Patch => return vec![describe_patch(plan, origin)],
        PlanKind::DrTest(_) => {
            "It tests whether the applications work after a failover, and ends where it began."
        }
        PlanKind::Change if procedure::created_ssis_resource(plan).is_some() => {
            "It makes Integration Services (SSIS) fail over with its role, so that users find the same packages \
             under one name, whichever node runs it."
        }
        PlanKind::Change if origin.ssis.is_some() || procedure::sets_up_ssis(plan) => {
            "It gives Integration Services (SSIS) the same configuration on each node, so that users find the same \
             packages after a failover."
        }
        PlanKind::Change if releases::upgrade_title(plan).is_some() => {
            "It brings the servers to the versions in the desired estate file."
        }
        PlanKind::Change => "It gives the cluster the settings in the desired estate file.",
    };
    vec![sentence.to_owned()]
}

/// Says in one sentence what a fix plan ends of a problem.
pub fn describe_cure(problem: &ProblemV1) -> String {
    format!("It fixes {}.", problem.solved_part().unwrap_or_else(|| format!("a problem: {}", problem.text)))
}

/// Gives each cause of a problem a sentence of its own, if it has several.
fn list_causes(problem: &ProblemV1) -> Vec<String> {
    const MAX_CAUSES: usize = 8;
    if problem.further_causes.is_empty() || problem.outlasts_plan {
        return vec![describe_cure(problem)];
    }

    let first = problem.cause.iter().map(|cause| format!("Cause: {cause}."));
    let mut sentences =
        Vec::from_iter(first.chain(problem.further_causes.iter().map(|cause| to_sentence(cause))));
    if sentences.len() > MAX_CAUSES {
        let more = sentences.split_off(MAX_CAUSES - 1).len();
        sentences.push(format!("It has {more} more causes."));
    }
    sentences.insert(0, format!("It fixes a problem: {}.", problem.summary));
    sentences
}

fn describe_patch(plan: &Plan, origin: &PlanInputsV1) -> String {
    let nodes = setting_changes(plan).filter_map(|change| {
        if let Setting::Update(node) = &change.setting { Some(node.clone()) } else { None }
    });
    let nodes = join_in_order(&Vec::from_iter(nodes));
    let way = "one node at a time, so that the roles can run on another node meanwhile";
    match &origin.update {
        Some(update) => format!("It installs the update {update} on {nodes}, {way}."),
        None => {
            format!("It installs updates on {nodes}, {way}. The plan does not say which updates.")
        }
    }
}
