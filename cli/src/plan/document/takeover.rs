//! Words why a node to which a step takes a role is not ready for it.

use callboard_sim::model::flaw::Flaw;
use callboard_sim::model::time::Millis;

use super::reasons::safety_problem_at_step;
use crate::json::plan::SafetyCheckProblemV1;
use crate::plan::planner::gate::reasons::UnreadyTarget;
use crate::text::phrases::{display_duration, quoted_name};

pub(super) fn describe_flaw(target: &UnreadyTarget<Flaw>) -> SafetyCheckProblemV1 {
    let UnreadyTarget { step, role, node, why } = target;
    let info = why.kind.info();
    let subject = quoted_name(&why.subject);
    let lead = if why.kind.stops_start() {
        format!("{role} would not start again on {node} (step {step}):")
    } else {
        format!("Step {step} takes {role} to {node}, but")
    };
    let text =
        format!("{lead} {}. To fix it, {}.", (info.problem)(&subject, node), (info.fix)(&subject, node));
    safety_problem_at_step(*step, info.keyword, &[role, node], text)
}

pub(super) fn describe_redo(target: &UnreadyTarget<Millis>) -> SafetyCheckProblemV1 {
    let UnreadyTarget { step, role, node, why } = target;
    let text = format!(
        "Step {step} fails {role} over to {node}, whose databases would open only after about {} of redo. Let \
         the redo queue drain, and import again.",
        display_duration(*why)
    );
    safety_problem_at_step(*step, "redo", &[role, node], text)
}
