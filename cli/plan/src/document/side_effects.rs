//! Words what the steps of a plan cost an availability group besides its outages.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::CauseId;
use callboard_sim::impact::{Gap, SideEffect};
use callboard_sim::model::flaw::FlawKind;
use callboard_text::count_with_noun;
use callboard_text::headroom;
use callboard_text::line::{GROUP, Line, STEPS, Steps};
use callboard_text::phrases::{display_host, join_list, quoted_name, singular_or_plural, to_sentence};
use callboard_text::side_effects::{self, Cure};

use super::join_with_and;
use super::reasons::safety_problem_at_step;
use crate::model::{PlanReason, ReasonParts, WarningWeight};
use crate::planner::Plan;
use crate::planner::gate::held_logs::{ShortLog, StepHeldLog};
use crate::planner::gate::reasons::PlanWarning;
use crate::planner::rehearsal::side_effects::StepSideEffect;

pub(super) fn weight(one: &StepSideEffect) -> WarningWeight {
    match one.effect {
        SideEffect::NotWorking(_)
        | SideEffect::JobsDisabled(_)
        | SideEffect::ClientsLeftBehind { .. }
        | SideEffect::ReadersRefused
        | SideEffect::ReadersLoseReplica(_)
        | SideEffect::BackupsEnd { .. }
        | SideEffect::ReplicationWaits { .. }
        | SideEffect::BackupsSkipped => WarningWeight::Harm,
        SideEffect::NoListener(_)
        | SideEffect::Redo(_)
        | SideEffect::ReadersOnPrimary
        | SideEffect::LogHeld(_) => WarningWeight::Caution,
        SideEffect::OtherDifferences(_) | SideEffect::NotCompared(_) => WarningWeight::Note,
    }
}

pub(super) fn describe(one: &StepSideEffect) -> PlanReason {
    let StepSideEffect { group, primary, effect, unused, step, until } = one;
    let clause = side_effects::describe(effect, GROUP, primary, unused);
    let (lead, steps) = match until {
        None => (format!("From {STEPS} on"), Steps::single(*step)),
        Some(until) if until == step => (format!("During {STEPS}"), Steps::single(*step)),
        Some(until) => (STEPS.to_owned(), Steps::period(*step, *until)),
    };
    let to_line = |words: &str| Line::sentence(group, format!("{lead}, {words}")).with_steps([steps]);

    let (line, parts) = match effect {
        SideEffect::NotWorking(gaps) => {
            let advice = advise_on_gaps(gaps, primary);
            let [effect, mut why] =
                side_effects::describe_effect_and_gaps(GROUP, &display_host(primary), gaps);
            if gaps.iter().all(|gap| gap.cdc_job().is_some()) {
                why = format!("{why}. {advice}");
            }
            // Only this text says that a CDC job must wait for the failover.
            let has_other_gap = gaps.iter().any(|gap| gap.cdc_job().is_none());
            let causes = gaps.iter().filter(|_| has_other_gap).map(CauseId::from_gap).collect();
            let parts = ReasonParts::Gaps { effect: to_line(&effect), server: primary.clone(), why, causes };
            (to_line(&format!("{clause}. {advice}")), parts)
        }
        _ if weight(one) == WarningWeight::Note => {
            (Line::sentence(group, to_sentence(&clause)), ReasonParts::Whole)
        }
        _ => (to_line(&format!("{clause}.")), ReasonParts::Whole),
    };
    PlanReason { parts, ..safety_problem_at_step(*step, side_effects::keyword(effect), &[group], line) }
}

fn advise_on_gaps(gaps: &[Gap], primary: &str) -> String {
    if let Some(first) = gaps.iter().find(|gap| gap.cdc_job().is_none()) {
        return format!("First {}.", Cure::of(first).step);
    }
    let commands: Vec<String> = gaps.iter().filter_map(|gap| Cure::of(gap).command).collect();
    format!("That can be fixed only after the failover, on {primary}: {}", commands.join("; "))
}

/// Names the first clients that cannot reach their group after step `id`, in sentences that each begin with a space.
pub(super) fn describe_clients_cut_off(plan: &Plan, id: usize) -> String {
    const MAX_SENTENCES: usize = 2;
    let mut sentences = plan.safety_gate.warnings.iter().filter_map(|warning| {
        let PlanWarning::SideEffect(StepSideEffect { group, primary, effect, unused, step, until }) = warning
        else {
            return None;
        };
        let is_in_effect = *step <= id && until.is_none_or(|until| id < until);
        (is_in_effect && matches!(effect, SideEffect::ClientsLeftBehind { .. } | SideEffect::NoListener(_)))
            .then(|| format!(" {}", to_sentence(&side_effects::describe(effect, group, primary, unused))))
    });

    let first = String::from_iter(sentences.by_ref().take(MAX_SENTENCES));
    match sentences.count() {
        0 => first,
        more => format!("{first} The plan has {} about clients.", count_with_noun(more, "more warning")),
    }
}

pub(super) fn describe_short_log(ShortLog { steps, primaries, headroom, .. }: &ShortLog) -> PlanReason {
    let steps = BTreeSet::from_iter(steps.iter().copied());
    let text = format!(
        "While a replica gets no data in {} {}, {}. That is {}. First {}.",
        singular_or_plural(steps.len(), "step", "steps"),
        join_with_and(&steps),
        headroom::describe(headroom, &join_list(primaries.iter().map(|name| display_host(name)), "or")),
        headroom::describe_basis(headroom),
        headroom.limit().describe_fix(quoted_name)
    );
    let first = steps.first().copied().unwrap_or_default();
    safety_problem_at_step(first, FlawKind::LogRoomShort.info().keyword, &Vec::from_iter(primaries), text)
}

pub(super) fn describe_held_log(StepHeldLog { step, held }: &StepHeldLog) -> String {
    let Some(estimate) = &held.headroom else { return to_sentence(&headroom::describe_unmeasured()) };
    to_sentence(&format!(
        "in step {step}, {}; {}",
        headroom::describe_allowance(&headroom::name_absent(held), estimate, &display_host(&held.primary)),
        headroom::describe_basis(estimate)
    ))
}
