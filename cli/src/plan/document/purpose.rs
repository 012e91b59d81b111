//! Says what a change is for.

use callboard_validator::change::Setting;

use super::{join_in_order, procedure, releases, setting_changes};
use crate::json::plan::PlanInputsV1;
use crate::plan::planner::{Plan, PlanKind};

pub(super) fn describe(plan: &Plan, origin: &PlanInputsV1) -> Vec<String> {
    if let Some(problems) = &origin.problems {
        let solved = problems
            .planned()
            .map(|one| one.solved_part().unwrap_or_else(|| format!("a problem: {}", one.text)));
        return solved.map(|what| format!("It fixes {what}.")).collect();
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

fn describe_patch(plan: &Plan, origin: &PlanInputsV1) -> String {
    let nodes = setting_changes(plan).filter_map(|change| {
        if let Setting::Update(node) = &change.setting { Some(node.clone()) } else { None }
    });
    let nodes = join_in_order(&Vec::from_iter(nodes));
    let way = "one node at a time, so that the roles can run on another node meanwhile";
    match &origin.update {
        Some(update) => format!("It installs the update {update} on {nodes}, {way}."),
        None => {
            format!("It installs updates on {nodes}, {way}. The plan does not say which updates (--update).")
        }
    }
}
