//! Line 1 of the answer of `plan`.

use callboard_plan::model::{PlanDocument, ScriptStep};
use callboard_sim::model::time::Millis;
use callboard_text::count_with_noun;
use callboard_text::phrases::{rough_duration, singular_or_plural};

use crate::answer::{Headline, checkup};
use crate::json::answer::Verdict;
use crate::json::parts::ToneV1;

pub(super) fn headline(plan: &PlanDocument, verdict: Verdict) -> Headline {
    if !plan.gate.open {
        return if verdict == Verdict::Unknown {
            Headline::new(ToneV1::Unknown, "NOT READY").saying("blocked until a missing fact is collected")
        } else {
            Headline::new(ToneV1::Bad, "NOT READY").saying("blocked by a safety check; do not run this plan")
        };
    }
    let tone = Headline::of_verdict(verdict).tone;
    if plan.steps.is_empty() {
        if let Some(left_out) = plan.left_out.count_settings() {
            return Headline::new(tone, "NO STEPS").saying(format!("the plan {left_out} that you edited"));
        }
        let clause = match &plan.origin.problems {
            _ if !plan.follow_ups.is_empty() => "nothing to change by script; the rest is manual work",
            Some(problems) => checkup::describe_empty_plan(problems),
            None if !plan.left_out.omitted.is_empty() => "the cluster has all that the desired estate states",
            None => "the cluster is already in the desired state",
        };
        return Headline::new(tone, if verdict == Verdict::Yes { "NOTHING TO DO" } else { "NO STEPS" })
            .saying(clause);
    }
    let summary = match plan.left_out.count_settings() {
        Some(left_out) => format!("{left_out}; {}", summarize(plan)),
        None => summarize(plan),
    };
    if verdict == Verdict::Unknown {
        Headline::of_verdict(verdict).continued(format!("whether the plan is safe: {summary}"))
    } else if plan.gate.overridden.is_some() {
        Headline::new(ToneV1::Caution, "OVERRIDDEN").saying(summary)
    } else {
        Headline::new(tone, "READY").saying(summary)
    }
}

fn summarize(plan: &PlanDocument) -> String {
    let outage = if !plan.interruptions.is_empty() {
        "with an outage"
    } else if plan.steps.iter().all(|step| step.simulated) {
        if plan.restarts_ssis {
            "restarts SSIS"
        } else if plan.left_out.settings.is_empty() {
            "no outage"
        } else {
            "no outage from the steps"
        }
    } else {
        "outage unknown"
    };
    if plan.origin.dr_test.is_some() {
        return format!(
            "DR test in {}, {outage}, ends where it began",
            count_with_noun(plan.steps.len(), "step")
        );
    }
    let can_be_undone =
        plan.steps.iter().all(|step| step.undo_obstacle().is_none() && step.not_restored.is_empty());
    let mut facts = vec![count_with_noun(plan.steps.len(), "step"), outage.to_owned()];
    facts.extend(fixed_time(plan).map(|time| format!("takes {}", rough_duration(time))));
    facts.push(if can_be_undone { "can be rolled back" } else { "no full rollback" }.to_owned());
    let kind = if plan.origin.desired.is_none() { "rolling patch in " } else { "" };
    format!("{kind}{}{}", facts.join(", "), count_remaining(plan))
}

/// Counts the problems that a fix plan leaves, or ends only in part.
fn count_remaining(plan: &PlanDocument) -> String {
    let problems = plan.origin.problems.iter().flat_map(|problems| problems.shown()).flatten();
    match problems.filter(|one| !one.is_planned() || one.outlasts_plan).count() {
        0 => String::new(),
        count => format!(
            "; {} {}",
            count_with_noun(count, "problem"),
            singular_or_plural(count, "remains", "remain")
        ),
    }
}

/// Returns the time of a plan that waits for no person, update or copy.
fn fixed_time(plan: &PlanDocument) -> Option<Millis> {
    let is_timed = |step: &ScriptStep| step.is_timed() && !step.is_manual();
    plan.steps.iter().all(is_timed).then(|| Millis::seconds(plan.steps.iter().map(|step| step.seconds).sum()))
}
