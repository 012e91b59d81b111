//! Gives a `patch` of all nodes the verdict of its plan, in `what-if` and in a scenario.

use std::sync::Arc;

use callboard_plan::file::PlanInputsV1;
use callboard_plan::model::PlanDocument;
use callboard_plan::planner::{PlanGoal, build_plan};
use callboard_sim::verdict::{Assessment, SettingInfluence, Verdict};
use callboard_validator::change::ClusterDescription;
use callboard_validator::files::Files;

use crate::answer::simulation::harms::PLAN_WORDING;

/// Plans the patch night that was simulated, so that both commands give one verdict. Returns the plan if it
/// has something to add: a closed gate, or a worse verdict, which `assessment` then gets.
pub(crate) fn plan_patch(files: &dyn Files, name: &str, assessment: &mut Assessment) -> Option<PlanDocument> {
    let current = ClusterDescription::read(files, name)?;
    let goal = PlanGoal::PatchNodes { can_be_removed: false, needs_replicas: false, fails_back: false };
    let plan = build_plan(current.clone(), &goal).ok()?;
    if plan.safety_gate.allows_plan_to_run(false) {
        let verdict = plan.verdict(false, true);
        if verdict <= assessment.verdict {
            return None;
        }
        assessment.verdict = verdict;
        let unread = plan.assessed_moves.iter().flat_map(|one| &one.assessment.unknown_settings);
        for fact in unread.filter(|fact| fact.influence == SettingInfluence::DecidesVerdict) {
            assessment.unknown_settings.retain(|known| known.object_and_key != fact.object_and_key);
            assessment.unknown_settings.push(*fact);
        }
    } else if plan.safety_gate.blocks_for_harm() && assessment.verdict < Verdict::Unknown {
        assessment.verdict = Verdict::No;
    }
    let origin = PlanInputsV1::for_patch_night(&current);
    Some(PlanDocument::from_plan(&Arc::new(plan), origin, PLAN_WORDING))
}
