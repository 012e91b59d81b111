//! Finds what each step costs the availability groups besides their outages.

use callboard_sim::impact::{GroupSideEffect, SideEffect, side_effects};
use callboard_sim::model::scenario::{Action, StopKind};
use callboard_validator::change::{LiveCluster, Setting};

use crate::plan::planner::differences::Differences;
use crate::plan::planner::step::{PlanStep, SettingChange, run_until_stable};

/// A side effect with the steps during which it holds.
#[derive(Clone, PartialEq)]
pub(crate) struct StepSideEffect {
    pub(crate) group: String,
    pub(crate) primary: String,
    pub(crate) effect: SideEffect,
    /// The step that brings it.
    pub(crate) step: usize,
    /// The step that ends it; `None` if it outlasts the plan.
    pub(crate) until: Option<usize>,
}

pub(super) fn find(differences: &Differences, steps: &[PlanStep]) -> Vec<StepSideEffect> {
    let mut found = Findings { start: &differences.current, all: Vec::new() };
    if found.start.estate().availability_groups.is_empty() {
        return Vec::new();
    }
    for (number, step) in (1..).zip(steps) {
        for state in step.changes.iter().filter_map(while_node_is_down) {
            found.add(&state, number, Some(number), |_| true);
        }
        if number < steps.len() {
            found.add(step.cluster_after(), number, Some(number + 1), |_| true);
        } else {
            found.add(step.cluster_after(), number, None, |_| true);
            // Only the desired estate can say what a new replica lacks.
            found.add(&differences.desired, number, None, |effect| {
                matches!(effect, SideEffect::NotWorking(_))
            });
        }
    }
    found.all
}

/// Returns the state in the middle of a change that restarts a node.
fn while_node_is_down(change: &SettingChange) -> Option<LiveCluster> {
    let Setting::Update(node) = &change.setting else { return None };
    let mut cluster = change.cluster_before.clone();
    let node = cluster.node(node).ok()?;
    cluster.start_action(&Action::NodeStop { node, how: StopKind::Shutdown }).ok()?;
    run_until_stable(&mut cluster);
    Some(cluster)
}

struct Findings<'a> {
    start: &'a LiveCluster,
    all: Vec<StepSideEffect>,
}

impl Findings<'_> {
    /// Adds the side effects of one state. One that the step before had already is prolonged.
    fn add(
        &mut self,
        state: &LiveCluster,
        step: usize,
        until: Option<usize>,
        counts: fn(&SideEffect) -> bool,
    ) {
        let [before, after] = [self.start, state].map(|one| (one.estate(), one.simulation().world()));
        for GroupSideEffect { availability_group, primary, effect } in side_effects(before, after) {
            if !counts(&effect) {
                continue;
            }
            let group = state.estate().resources[availability_group].name.clone();
            let goes_on = |known: &&mut StepSideEffect| {
                known.group == group
                    && known.effect.is_like(&effect)
                    && known.until.is_none_or(|end| end >= step)
            };
            match self.all.iter_mut().find(goes_on) {
                Some(known) => *known = StepSideEffect { group, primary, effect, step: known.step, until },
                None => self.all.push(StepSideEffect { group, primary, effect, step, until }),
            }
        }
    }
}
