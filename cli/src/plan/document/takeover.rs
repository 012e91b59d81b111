//! Words why a move of a plan ends badly, or why its target is not ready.

use callboard_sim::verdict::HarmKind;

use super::Wording;
use super::reasons::{plan_wide_safety_problem, safety_problem_at_step};
use crate::plan::file::SafetyCheckProblemV1;
use crate::plan::planner::gate::reasons::{MoveHarm, UnreadyTarget};
use crate::text::line::{GROUP, Line, STEPS, Steps};
use crate::text::phrases::to_sentence;
use crate::text::takeover::{describe_flaw, describe_objection_on, describe_remedy};

pub(super) fn describe_target(target: &UnreadyTarget) -> SafetyCheckProblemV1 {
    let UnreadyTarget { step, cluster, met } = target;
    let estate = cluster.estate();
    let role = target.role();
    let node = target.node();
    let start_flaw = met.objection.flaw().filter(|flaw| flaw.kind.stops_start());
    let problem = match start_flaw {
        Some(flaw) if flaw.kind.stops_reconnect() => {
            format!(
                "{GROUP} would stay disconnected after a restart of {node} ({STEPS}): {}",
                describe_flaw(estate, flaw)
            )
        }
        Some(flaw) => {
            format!("{GROUP} would not start again on {node} ({STEPS}): {}", describe_flaw(estate, flaw))
        }
        None => format!(
            "{STEPS} takes {GROUP} to {node}, but {}",
            describe_objection_on(estate, met.node, &met.objection)
        ),
    };
    let text =
        format!("{problem}. To fix it, {}.", describe_remedy(estate, met.role, met.node, &met.objection));
    let line = Line::sentence(role, text).with_steps([Steps::single(*step)]);
    SafetyCheckProblemV1 {
        start_flaw: start_flaw.map(|flaw| describe_flaw(estate, flaw)),
        ..safety_problem_at_step(*step, met.objection.meaning().keyword, &[role, node], line)
    }
}

pub(super) fn describe_harm(harm: &MoveHarm, wording: Wording) -> SafetyCheckProblemV1 {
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
    let problem = safety_problem_at_step(harm.step, keyword, &Vec::from_iter(&harm.victims), String::new());
    with_words_of_what_if(problem, &format!("in step {}, ", harm.step), harm, wording)
}

pub(super) fn describe_refusal(title: &str, harm: &MoveHarm, wording: Wording) -> SafetyCheckProblemV1 {
    let mut problem = with_words_of_what_if(
        plan_wide_safety_problem("step-refused", &[], String::new()),
        "",
        harm,
        wording,
    );
    let refusal = format!("the step \"{title}\" cannot be done");
    problem.text = format!("{} {}", to_sentence(&refusal), problem.text);
    problem.clauses.insert(0, refusal);
    // A what-if drains the node, and may fail in another way than the plan's step.
    problem.repeats_what_if = false;
    problem
}

fn with_words_of_what_if(
    problem: SafetyCheckProblemV1,
    lead: &str,
    harm: &MoveHarm,
    wording: Wording,
) -> SafetyCheckProblemV1 {
    let MoveHarm { cluster, effects, kind, .. } = harm;
    let mut clauses = (wording.harm)(cluster.estate(), cluster.simulation().world(), effects, *kind);
    if let Some(first) = clauses.first_mut() {
        first.insert_str(0, lead);
    }
    SafetyCheckProblemV1 {
        text: to_sentence(&clauses.join(". Cause: ")),
        clauses,
        repeats_what_if: true,
        ..problem
    }
}
