//! Finds how long the steps of a plan may keep a replica without data, before a log is full.

use std::collections::BTreeSet;

use callboard_sim::impact::SideEffect;
use callboard_sim::impact::headroom::{Headroom, HeldLog};
use callboard_sim::model::assumptions::Assumption;
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::model::ids::NodeSet;

use super::SafetyGate;
use super::reasons::PlanWarning;
use crate::planner::rehearsal::side_effects::StepSideEffect;
use crate::planner::step::PlanStep;

/// A log that a step holds.
#[derive(Clone, PartialEq)]
pub struct StepHeldLog {
    pub step: usize,
    pub held: HeldLog,
}

/// A limit that is reached sooner than `tolerable-absence`.
#[derive(PartialEq)]
pub struct ShortLog {
    pub(crate) steps: Vec<usize>,
    /// All volumes and databases that are short in these steps. Which comes first can differ from day to day.
    pub(crate) subjects: BTreeSet<String>,
    pub(crate) primaries: BTreeSet<String>,
    /// The shortest of their estimates.
    pub(crate) headroom: Headroom,
}

impl SafetyGate {
    pub(super) fn check_held_logs(&mut self, steps: &[PlanStep], effects: &[StepSideEffect]) {
        let Some(first) = steps.first() else { return };
        let tolerable = first.cluster_before().estate().assumptions.time(Assumption::TolerableAbsence);
        let all = find(steps, effects);
        let mut short: Vec<ShortLog> = Vec::new();
        for StepHeldLog { step, held } in &all {
            let Some(headroom) =
                held.headroom.as_ref().filter(|one| one.shorter_than(tolerable).next().is_some())
            else {
                break;
            };
            let primary = held.primary.clone();
            let subjects = headroom.shorter_than(tolerable).map(|one| one.limit.subject().to_owned());
            if let Some(known) = short.iter_mut().find(|known| known.headroom.limit() == headroom.limit()) {
                known.steps.push(*step);
                known.subjects.extend(subjects);
                known.primaries.insert(primary);
            } else {
                short.push(ShortLog {
                    steps: vec![*step],
                    subjects: subjects.collect(),
                    primaries: [primary].into(),
                    headroom: headroom.clone(),
                });
            }
        }
        // The warning of a move would say the same without the time.
        self.warnings.retain(|warning| {
            let flaw = warning.flaw().filter(|flaw| flaw.kind == FlawKind::LogRoomShort);
            flaw.is_none_or(|flaw| short.iter().all(|one| one.headroom.limit().subject() != flaw.subject))
        });
        self.held_log = all.into_iter().next().filter(|_| short.is_empty());
        self.warnings.extend(short.into_iter().map(|one| PlanWarning::ShortLog(Box::new(one))));
    }
}

/// Lists the logs that the steps hold, the most urgent first.
fn find(steps: &[PlanStep], effects: &[StepSideEffect]) -> Vec<StepHeldLog> {
    let holding = effects.iter().filter(|one| matches!(one.effect, SideEffect::LogHeld(_)));
    let holding = BTreeSet::from_iter(holding.map(|one| one.step));
    let mut all = Vec::new();
    for (number, step) in (1..).zip(steps) {
        let [before, after] = [step.cluster_before(), step.cluster_after()];
        let held = if let Some(Ok(node)) =
            step.last_change().setting.serviced_node().map(|name| before.node(name))
        {
            HeldLog::after_loss(before.estate(), before.simulation().world(), NodeSet::of(node))
        } else if holding.contains(&number) {
            // Without figures, the warning about a suspended or older replica says all there is.
            let held = HeldLog::now(after.estate(), after.simulation().world());
            held.into_iter().filter(|one| one.headroom.is_some()).collect()
        } else {
            continue;
        };
        all.extend(held.into_iter().map(|held| StepHeldLog { step: number, held }));
    }
    all.sort_by_key(|one| one.held.urgency());
    all
}
