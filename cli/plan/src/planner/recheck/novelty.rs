//! Decides which results of a rehearsal are news on the day. An override covers only what its approver has seen.

#![deny(clippy::wildcard_enum_match_arm, reason = "a kind that is dropped by default would get GO")]

use callboard_sim::impact::readiness::Objection;
use callboard_sim::impact::{Gap, SideEffect};
use callboard_validator::words::names::same_name;

use crate::planner::gate::SafetyGate;
use crate::planner::gate::reasons::{
    HardPlanBlocker, OverridableBlocker, PlanUncertainty, PlanWarning, UnreadyTarget,
};
use crate::planner::rehearsal::side_effects::StepSideEffect;

/// An approved redo time also covers one that is up to this many times as long, because a queue is never the same twice.
const REDO_TOLERANCE: u64 = 2;

/// Whether a kind of result can tell the operator something that the plan did not.
enum Novelty<'a> {
    /// It depends on the cluster of the day. These are its step numbers.
    News(Vec<&'a mut usize>),
    /// It follows from the steps and the desired estate, which have not changed.
    OfThePlan,
    /// The export holds less than the plan's estate did, which is listed as not checked.
    NotChecked,
}

/// Keeps the kinds of result that can be news, and numbers their steps as in a plan of which `done` steps are done.
pub(super) fn keep_news(gate: &mut SafetyGate, done: usize) {
    gate.hard_blockers.retain(HardPlanBlocker::depends_on_state);
    gate.overridable_blockers.retain_mut(|blocker| of_blocker(blocker).renumber_if_news(done));
    gate.uncertainties.retain_mut(|doubt| of_doubt(doubt).renumber_if_news(done));
    gate.warnings.retain_mut(|warning| of_warning(warning).renumber_if_news(done));
    gate.non_blocking_findings.clear();
    gate.lost_readers.splice(..0, std::iter::repeat_with(Vec::new).take(done));
}

impl Novelty<'_> {
    fn renumber_if_news(self, done: usize) -> bool {
        let Novelty::News(steps) = self else { return false };
        steps.into_iter().for_each(|step| *step += done);
        true
    }
}

fn of_blocker(blocker: &mut OverridableBlocker) -> Novelty<'_> {
    use OverridableBlocker::*;
    Novelty::News(match blocker {
        DuplicateIdentifier { step, .. }
        | WrongConfiguration { step, .. }
        | QuorumLost { step }
        | QuorumLeftToChance { step }
        | UnrecoverableStepFailure { step, .. } => vec![step],
        Unready(target) => vec![&mut target.step],
        HarmfulMove(harm) => vec![&mut harm.step],
        NotWorking(effect) => steps_of(effect),
        Edit(_) | Violation(_) => return Novelty::OfThePlan,
        ResourceCannotComeOnline { .. }
        | WorkloadsLeftOffline(_)
        | PromiseBroken(_)
        | NewValidationFinding(_)
        | SubnetMaskDiffers { .. }
        | ServiceDisabled { .. }
        | BadOwner(_)
        | UnsupportedRelease { .. }
        | TooFewSecondaries { .. }
        | ReplicaCannotTakeOver { .. }
        | StandardEdition { .. }
        | PortInUse { .. }
        | ObjectInUse { .. }
        | EndpointNotMoved { .. } => Vec::new(),
    })
}

fn of_doubt(doubt: &mut PlanUncertainty) -> Novelty<'_> {
    use PlanUncertainty::*;
    match doubt {
        RandomPlacement { step, .. } | IncompleteSimulation { step } => Novelty::News(vec![step]),
        Unready(target) => Novelty::News(vec![&mut target.step]),
        UnknownSsisConfiguration(_)
        | DistributedGroup { .. }
        | BrokenLink { .. }
        | AddressNotInDns(_)
        | RoleMayFailOnNode { .. }
        | ListenerAccountChanges { .. } => Novelty::News(Vec::new()),
        UnknownResources(_) | UnknownReplicas(_) | UncomparedSubstitute { .. } => Novelty::NotChecked,
        UnknownSqlRelease(_) | CloudStep { .. } => Novelty::OfThePlan,
    }
}

fn of_warning(warning: &mut PlanWarning) -> Novelty<'_> {
    use PlanWarning::*;
    match warning {
        SideEffect(effect) => of_side_effect(effect),
        Unready(target) => Novelty::News(vec![&mut target.step]),
        NodeOverload { step, .. }
        | PossibleNodeOverload { step, .. }
        | ResourceStartFails { step, .. }
        | FailoverDetour { step, .. }
        | ReducedRedundancy { step, .. } => Novelty::News(vec![step]),
        CommitsWait { steps, .. } => Novelty::News(steps.iter_mut().collect()),
        PromiseNotKept(_)
        | ClientRequestRefused(_)
        | NewSinglePointOfFailure { .. }
        | NewWeakSite { .. }
        | CoordinatorLost(_)
        | SsisdbInAvailabilityGroup(_)
        | PendingFailback(_) => Novelty::News(Vec::new()),
        ShortLog(log) => Novelty::News(log.steps.iter_mut().collect()),
        Edit(_)
        | Violation(_)
        | PossiblyRenamedDisk { .. }
        | Release(_)
        | Group { .. }
        | NoCheckpointCmdlets(_)
        | NoAutomaticFailover { .. }
        | AddressInNewSubnet { .. }
        | RemoteCommitsMeanwhile { .. }
        | TemporaryDuplicate { .. }
        | AddressUnreachable { .. }
        | InstanceRenamed { .. }
        | NewDistributedName(_)
        | OneAddressInDns(_)
        | SeveralAddressesInDns(_)
        | InstancePort { .. } => Novelty::OfThePlan,
    }
}

fn of_side_effect(one: &mut StepSideEffect) -> Novelty<'_> {
    if matches!(one.effect, SideEffect::NotCompared(_)) {
        Novelty::NotChecked
    } else if matches!(one.effect, SideEffect::Redo(_)) {
        // Every failover has some redo. A long one is a blocker.
        Novelty::OfThePlan
    } else {
        Novelty::News(steps_of(one))
    }
}

fn steps_of(effect: &mut StepSideEffect) -> Vec<&mut usize> {
    [&mut effect.step].into_iter().chain(&mut effect.until).collect()
}

/// Removes from `today` what `approved` has too.
pub(super) fn drop_approved(today: &mut SafetyGate, approved: &SafetyGate) {
    today.overridable_blockers.retain_mut(|blocker| is_new_blocker(blocker, approved));
    today.uncertainties.retain(|doubt| !approved.uncertainties.contains(doubt));
    today.deciding_facts.retain(|fact| !approved.deciding_facts.contains(fact));
    today.warnings.retain(|warning| !approved.warnings.iter().any(|known| covers_warning(known, warning)));
}

fn is_new_blocker(blocker: &mut OverridableBlocker, approved: &SafetyGate) -> bool {
    use OverridableBlocker::{NewValidationFinding, NotWorking};
    // One blocker lists all objects that a replica lacks, and one more of them is a new problem.
    if let NotWorking(StepSideEffect { group, effect: SideEffect::NotWorking(gaps), .. }) = blocker {
        for known in &approved.overridable_blockers {
            if let NotWorking(known) = known
                && let SideEffect::NotWorking(accepted) = &known.effect
                && same_name(&known.group, group)
            {
                *gaps = Gap::not_among(gaps, accepted);
            }
        }
        return !gaps.is_empty();
    }
    if let NewValidationFinding(finding) = blocker
        && approved.preexisting_errors.iter().any(|old| old.covers(finding))
    {
        return false;
    }
    !approved.overridable_blockers.iter().any(|known| covers_blocker(known, blocker))
}

/// Compares two blockers without their step numbers and figures. Any other kind must be equal.
fn covers_blocker(approved: &OverridableBlocker, today: &OverridableBlocker) -> bool {
    use OverridableBlocker::*;
    match (approved, today) {
        (Unready(old), Unready(new)) => old == new && !has_much_more_redo(old, new),
        (HarmfulMove(old), HarmfulMove(new)) => old.kind == new.kind && new.victims.is_subset(&old.victims),
        (NewValidationFinding(old), NewValidationFinding(new))
        | (DuplicateIdentifier { finding: old, .. }, DuplicateIdentifier { finding: new, .. }) => {
            old.covers(new)
        }
        (WorkloadsLeftOffline(old), WorkloadsLeftOffline(new))
        | (UnrecoverableStepFailure { offline: old, .. }, UnrecoverableStepFailure { offline: new, .. }) => {
            new.is_subset(old)
        }
        (WrongConfiguration { resource: old, .. }, WrongConfiguration { resource: new, .. }) => {
            same_name(old, new)
        }
        // The last vote moves by itself, so the two turn into each other.
        (QuorumLost { .. } | QuorumLeftToChance { .. }, QuorumLost { .. } | QuorumLeftToChance { .. }) => {
            true
        }
        (old, new) => old == new,
    }
}

fn has_much_more_redo(approved: &UnreadyTarget, today: &UnreadyTarget) -> bool {
    let objections = (&approved.met.objection, &today.met.objection);
    matches!(objections, (Objection::LongRedo(old), Objection::LongRedo(new)) if new.0 > old.0 * REDO_TOLERANCE)
}

fn covers_warning(approved: &PlanWarning, today: &PlanWarning) -> bool {
    use PlanWarning::{ReducedRedundancy, ShortLog, SideEffect};
    match (approved, today) {
        (SideEffect(old), SideEffect(new)) => same_name(&old.group, &new.group) && old.effect == new.effect,
        // The time differs in every export.
        (ShortLog(old), ShortLog(new)) => new.subjects.is_subset(&old.subjects),
        // The nodes and roles at risk vary with the placement of the day.
        (
            ReducedRedundancy { step: old, can_lose_data: could_lose, .. },
            ReducedRedundancy { step: new, can_lose_data, .. },
        ) => old == new && (*could_lose || !can_lose_data),
        (old, new) => old == new,
    }
}
