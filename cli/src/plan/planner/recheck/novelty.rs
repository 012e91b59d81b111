//! Decides which results of a rehearsal an approver has seen already. An override covers only those.

use callboard_sim::impact::{Gap, SideEffect};
use callboard_sim::model::flaw::Flaw;
use callboard_validator::finding::Finding;
use callboard_validator::words::names::same_name;

use crate::plan::planner::gate::SafetyGate;
use crate::plan::planner::gate::reasons::{
    HardPlanBlocker, OverridableBlocker, PlanUncertainty, PlanWarning, UnreadyTarget,
};

/// An approved redo time also covers one that is up to this many times as long, because a queue is never the same twice.
const REDO_TOLERANCE: u64 = 2;

/// Removes from `today` what `approved` has too, and the warnings and doubts that are not about a takeover.
pub(super) fn drop_approved(today: &mut SafetyGate, approved: &SafetyGate) {
    // The other hard blockers are about the steps and the desired estate, and those have not changed.
    today.hard_blockers.retain(|blocker| {
        use HardPlanBlocker::{NoFailback, ReplicaLost, StepRefused};
        matches!(blocker, StepRefused { .. } | NoFailback { .. } | ReplicaLost { .. })
    });
    today.overridable_blockers.retain_mut(|blocker| is_new_blocker(blocker, approved));
    today.uncertainties.retain(|doubt| match doubt {
        PlanUncertainty::Flaw(target) => !approved
            .uncertainties
            .iter()
            .any(|known| matches!(known, PlanUncertainty::Flaw(known) if is_same_flaw(known, target))),
        PlanUncertainty::RoleMayFailOnNode { .. } | PlanUncertainty::ListenerAccountChanges { .. } => {
            !approved.uncertainties.contains(doubt)
        }
        _ => false,
    });
    today.warnings.retain(|warning| is_new_warning(warning, approved));
    today.non_blocking_findings.clear();
}

fn is_new_blocker(blocker: &mut OverridableBlocker, approved: &SafetyGate) -> bool {
    use OverridableBlocker::*;
    let known = &approved.overridable_blockers;
    match blocker {
        // One blocker lists all objects that a replica lacks, and one more of them is a new problem.
        NotWorking(one) => {
            let SideEffect::NotWorking(gaps) = &mut one.effect else { return true };
            for known in known {
                if let NotWorking(known) = known
                    && let SideEffect::NotWorking(accepted) = &known.effect
                    && same_name(&known.group, &one.group)
                {
                    gaps.retain(|gap| !accepted.iter().any(|accepted| is_same_gap(accepted, gap)));
                }
            }
            !gaps.is_empty()
        }
        NewValidationFinding(finding)
            if approved.preexisting_errors.iter().any(|old| is_same_finding(old, finding)) =>
        {
            false
        }
        _ => !known.iter().any(|known| covers(known, blocker)),
    }
}

/// Compares two blockers without their step numbers and figures.
fn covers(approved: &OverridableBlocker, today: &OverridableBlocker) -> bool {
    use OverridableBlocker::*;
    match (approved, today) {
        (CannotStart(old), CannotStart(new)) => is_same_flaw(old, new),
        (LongRedo(old), LongRedo(new)) => is_same_target(old, new) && new.why.0 <= old.why.0 * REDO_TOLERANCE,
        (NewValidationFinding(old), NewValidationFinding(new))
        | (DuplicateIdentifier { finding: old, .. }, DuplicateIdentifier { finding: new, .. }) => {
            is_same_finding(old, new)
        }
        (WorkloadsLeftOffline(old), WorkloadsLeftOffline(new))
        | (UnrecoverableStepFailure { offline: old, .. }, UnrecoverableStepFailure { offline: new, .. }) => {
            new.is_subset(old)
        }
        (WrongConfiguration { resource: old, .. }, WrongConfiguration { resource: new, .. }) => {
            same_name(old, new)
        }
        (QuorumLost { .. }, QuorumLost { .. }) => true,
        _ => approved == today,
    }
}

fn is_new_warning(warning: &PlanWarning, approved: &SafetyGate) -> bool {
    let mut known = approved.warnings.iter();
    match warning {
        PlanWarning::Flaw(new) => !known.any(|old| matches!(old, PlanWarning::Flaw(old) if is_same_flaw(old, new))),
        // A short redo is a normal lag, and what the export lacks is listed as not checked.
        PlanWarning::SideEffect(new) if matches!(new.effect, SideEffect::Redo(_) | SideEffect::NotCompared(_)) => false,
        PlanWarning::SideEffect(new) => !known.any(|old| {
            matches!(old, PlanWarning::SideEffect(old) if same_name(&old.group, &new.group) && old.effect == new.effect)
        }),
        _ => false,
    }
}

fn is_same_target<T>(one: &UnreadyTarget<T>, other: &UnreadyTarget<T>) -> bool {
    same_name(&one.role, &other.role) && same_name(&one.node, &other.node)
}

fn is_same_flaw(one: &UnreadyTarget<Flaw>, other: &UnreadyTarget<Flaw>) -> bool {
    is_same_target(one, other)
        && one.why.kind == other.why.kind
        && same_name(&one.why.subject, &other.why.subject)
}

fn is_same_gap(one: &Gap, other: &Gap) -> bool {
    one.kind == other.kind && same_name(&one.name, &other.name) && same_name(&one.replica, &other.replica)
}

fn is_same_finding(one: &Finding, other: &Finding) -> bool {
    one.code == other.code && same_name(&one.object, &other.object)
}

/// Turns the numbers of the remaining steps into those of the whole plan, of which `done` steps are done.
pub(super) fn renumber(news: &mut SafetyGate, done: usize) {
    use OverridableBlocker::*;
    let mut numbers: Vec<&mut usize> = Vec::new();
    let mut side_effects = Vec::new();
    for blocker in &mut news.overridable_blockers {
        match blocker {
            DuplicateIdentifier { step, .. }
            | WrongConfiguration { step, .. }
            | QuorumLost { step }
            | UnrecoverableStepFailure { step, .. }
            | CannotStart(UnreadyTarget { step, .. })
            | LongRedo(UnreadyTarget { step, .. }) => numbers.push(step),
            NotWorking(one) => side_effects.push(one),
            _ => {}
        }
    }
    for warning in &mut news.warnings {
        match warning {
            PlanWarning::Flaw(target) => numbers.push(&mut target.step),
            PlanWarning::SideEffect(one) => side_effects.push(one),
            _ => {}
        }
    }
    for doubt in &mut news.uncertainties {
        if let PlanUncertainty::Flaw(target) = doubt {
            numbers.push(&mut target.step);
        }
    }
    for one in side_effects {
        numbers.push(&mut one.step);
        numbers.extend(&mut one.until);
    }
    numbers.into_iter().for_each(|number| *number += done);
}
