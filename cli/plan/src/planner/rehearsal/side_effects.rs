//! Finds what each step costs the availability groups besides their outages.

use std::collections::BTreeSet;

use callboard_sim::impact::{Gap, GroupSideEffect, SideEffect, side_effects_in};
use callboard_sim::model::scenario::{Action, StopKind};
use callboard_sim::world::changes::ChangedRoles;
use callboard_text::side_effects::unused_differences;
use callboard_validator::change::{LiveCluster, Setting};

use crate::planner::changed;
use crate::planner::differences::Differences;
use crate::planner::step::{PlanStep, SettingChange, run_until_stable};

/// A side effect with the steps during which it holds.
#[derive(Clone, PartialEq)]
pub struct StepSideEffect {
    pub(crate) group: String,
    pub(crate) primary: String,
    pub effect: SideEffect,
    /// The objects behind [`SideEffect::OtherDifferences`].
    pub(crate) unused: Vec<Gap>,
    /// The step that brings it.
    pub(crate) step: usize,
    /// The step that ends it; `None` if it outlasts the plan.
    pub(crate) until: Option<usize>,
}

pub(super) fn find(differences: &Differences, steps: &[PlanStep]) -> Vec<StepSideEffect> {
    let mut found = Findings { start: &differences.current, previous: None, all: Vec::new() };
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

    // A listener that is being replaced is an outage, and its clients need no other server.
    found.all.retain(|side_effect| {
        !matches!(side_effect.effect, SideEffect::NoListener(_))
            || side_effect.until.is_none()
            || differences.current.listeners(&side_effect.group).is_empty()
    });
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
    /// The last state, with its side effects.
    previous: Option<(LiveCluster, Vec<GroupSideEffect>)>,
    all: Vec<StepSideEffect>,
}

impl Findings<'_> {
    fn side_effects(&mut self, state: &LiveCluster) -> Vec<GroupSideEffect> {
        let [before, after] = [self.start, state].map(|one| (one.estate(), one.simulation().world()));
        let (roles, mut all) = match self.previous.take() {
            Some((previous, mut all)) => {
                let roles = changed::roles(&previous, state);
                all.retain(|one| !roles.has(previous.estate().resources[one.availability_group].group));
                (roles, all)
            }
            None => (ChangedRoles::All, Vec::new()),
        };
        all.extend(side_effects_in(&roles, before, after));
        all.sort_by_key(|one| one.availability_group);
        self.previous = Some((state.clone(), all.clone()));
        all
    }

    /// Adds the side effects of one state. One that the step before had already is prolonged.
    fn add(
        &mut self,
        state: &LiveCluster,
        step: usize,
        until: Option<usize>,
        counts: fn(&SideEffect) -> bool,
    ) {
        for found in self.side_effects(state) {
            let unused = unused_differences(state.estate(), &found);
            let GroupSideEffect { availability_group, primary, mut effect } = found;
            if !counts(&effect) {
                continue;
            }
            let group = state.estate().resources[availability_group].name.clone();
            let goes_on = |known: &&mut StepSideEffect| {
                known.group == group
                    && known.effect.is_like(&effect)
                    && (known.primary == primary || !matches!(effect, SideEffect::NotWorking(_)))
                    && known.until.is_none_or(|end| end >= step)
            };
            match self.all.iter_mut().find(goes_on) {
                Some(known) => {
                    keep_earlier_gaps(&known.effect, &mut effect);
                    *known = StepSideEffect { group, primary, effect, unused, step: known.step, until };
                }
                None => self.all.push(StepSideEffect { group, primary, effect, unused, step, until }),
            }
        }
    }
}

/// An override accepts the objects that a blocker lists, so a later state must not hide any.
fn keep_earlier_gaps(earlier: &SideEffect, later: &mut SideEffect) {
    if let (SideEffect::NotWorking(earlier), SideEffect::NotWorking(gaps)) = (earlier, later)
        && earlier != gaps
    {
        let listed: BTreeSet<_> = gaps.iter().map(|gap| (gap.kind, gap.name.clone())).collect();
        gaps.extend(earlier.iter().filter(|gap| !listed.contains(&(gap.kind, gap.name.clone()))).cloned());
    }
}
