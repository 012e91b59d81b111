//! Words why a move of a plan ends badly, or why its target is not ready.

use callboard_sim::verdict::HarmKind;
use callboard_text::line::{GROUP, Line, STEPS, Steps};
use callboard_text::phrases::to_sentence;
use callboard_text::takeover::{describe_fix_and_alternative, describe_flaw, describe_objection_on};

use super::Wording;
use super::reasons::{plan_wide_safety_problem, safety_problem_at_step};
use crate::model::{PlanReason, ReasonParts};
use crate::planner::gate::reasons::{MoveHarm, UnreadyTarget};

pub(super) fn describe_target(target: &UnreadyTarget) -> PlanReason {
    let UnreadyTarget { step, cluster, met } = target;
    let estate = cluster.estate();
    let role = target.role();
    let node = target.node();
    let start_flaw = met.objection.flaw().filter(|flaw| flaw.kind.stops_start());
    let effect = match start_flaw {
        Some(flaw) if flaw.kind.stops_reconnect() => {
            format!("{GROUP} would stay disconnected after a restart of {node} ({STEPS})")
        }
        Some(_) => format!("{GROUP} would not start again on {node} ({STEPS})"),
        None => format!(
            "{STEPS} takes {GROUP} to {node}, but {}",
            describe_objection_on(estate, met.node, &met.objection)
        ),
    };
    let start_flaw = start_flaw.map(|flaw| describe_flaw(estate, flaw));
    let [fix, alternative] = describe_fix_and_alternative(estate, met.role, met.node, &met.objection);

    let to_line = |template| Line::sentence(role, template).with_steps([Steps::single(*step)]);
    let why = start_flaw.as_ref().map_or_default(|flaw| format!(": {flaw}"));
    let line = to_line(format!("{effect}{why}. To fix it, {fix}{alternative}."));
    let pointer =
        if start_flaw.is_some() { String::new() } else { format!(" Make the fix below{alternative}.") };
    let causes = met.objection.causes(estate, met.role, met.node);
    PlanReason {
        parts: ReasonParts::Unready { effect: to_line(format!("{effect}.{pointer}")), causes },
        ..safety_problem_at_step(*step, met.objection.meaning().keyword, &[role, node], line)
    }
}

pub(super) fn describe_harm(harm: &MoveHarm, wording: Wording) -> PlanReason {
    let keyword = match harm.kind {
        HarmKind::ClusterStops | HarmKind::TwoClusters => "quorum-lost",
        HarmKind::Objection => "cannot-take-over",
        HarmKind::RoleOffline => "left-offline",
        HarmKind::CommandFails => "move-fails",
        HarmKind::DataLoss => "data-loss",
        HarmKind::WrongConfiguration => "wrong-configuration",
        HarmKind::NotWorking => "not-working",
        HarmKind::ChainBreaks | HarmKind::ClientRefused => "client-refused",
    };
    let mut clauses = clauses_of_what_if(harm, wording);
    if let Some(first) = clauses.first_mut() {
        first.insert_str(0, &format!("in step {}, ", harm.step));
    }

    let text = join_causes(&clauses);
    PlanReason {
        parts: ReasonParts::Clauses { clauses, repeats_what_if: true },
        ..safety_problem_at_step(harm.step, keyword, &Vec::from_iter(&harm.victims), text)
    }
}

pub(super) fn describe_refusal(title: &str, harm: &MoveHarm, wording: Wording) -> PlanReason {
    let refusal = format!("the step \"{title}\" cannot be done");
    let mut clauses = clauses_of_what_if(harm, wording);
    let text = format!("{} {}", to_sentence(&refusal), join_causes(&clauses));
    clauses.insert(0, refusal);

    // A what-if drains the node, and may fail in another way than the plan's step.
    let parts = ReasonParts::Clauses { clauses, repeats_what_if: false };
    PlanReason { parts, ..plan_wide_safety_problem("step-refused", &[], text) }
}

/// Returns the harm of a move and then its causes, in the words of `what-if`.
fn clauses_of_what_if(harm: &MoveHarm, wording: Wording) -> Vec<String> {
    let MoveHarm { cluster, effects, kind, .. } = harm;
    (wording.harm)(cluster.estate(), cluster.simulation().world(), effects, *kind)
}

fn join_causes(clauses: &[String]) -> String {
    to_sentence(&clauses.join(". Cause: "))
}
