//! Words why a move of a plan ends badly, or why its target is not ready.

use callboard_sim::verdict::HarmKind;

use super::Wording;
use super::reasons::safety_problem_at_step;
use crate::json::plan::SafetyCheckProblemV1;
use crate::plan::planner::gate::reasons::{MoveHarm, UnreadyTarget};
use crate::text::takeover::{describe_flaw, describe_objection_on, describe_remedy};

pub(super) fn describe_target(target: &UnreadyTarget) -> SafetyCheckProblemV1 {
    let UnreadyTarget { step, cluster, met } = target;
    let estate = cluster.estate();
    let role = target.role();
    let node = target.node();
    let problem = match met.objection.flaw().filter(|flaw| flaw.kind.stops_start()) {
        Some(flaw) => {
            format!("{role} would not start again on {node} (step {step}): {}", describe_flaw(estate, flaw))
        }
        None => format!(
            "Step {step} takes {role} to {node}, but {}",
            describe_objection_on(estate, met.node, &met.objection)
        ),
    };
    let text = format!("{problem}. To fix it, {}.", describe_remedy(estate, met.node, &met.objection));
    safety_problem_at_step(*step, met.objection.meaning().keyword, &[role, node], text)
}

pub(super) fn describe_harm(harm: &MoveHarm, wording: Wording) -> SafetyCheckProblemV1 {
    let keyword = match harm.kind {
        HarmKind::ClusterStops => "quorum-lost",
        HarmKind::Objection => "cannot-take-over",
        HarmKind::RoleOffline => "left-offline",
        HarmKind::CommandFails => "move-fails",
        HarmKind::DataLoss => "data-loss",
        HarmKind::WrongConfiguration => "wrong-configuration",
        HarmKind::NotWorking => "not-working",
        HarmKind::ChainBreaks | HarmKind::ClientRefused => "client-refused",
    };
    let text = format!("In step {}, {}", harm.step, describe_with_cause(harm, wording));
    safety_problem_at_step(harm.step, keyword, &Vec::from_iter(&harm.victims), text)
}

/// Returns the words of `what-if` for a harm, from a lower-case clause to the last period.
pub(super) fn describe_with_cause(harm: &MoveHarm, wording: Wording) -> String {
    let MoveHarm { cluster, effects, kind, .. } = harm;
    (wording.harm)(cluster.estate(), cluster.simulation().world(), effects, *kind).join(". Cause: ") + "."
}
