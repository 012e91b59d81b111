//! The order in which a sweep tries the random outcomes of one fault.
//!
//! It begins with every combination, ending each run at a state that an earlier run has reached. As soon as a
//! run shows that the outcomes of independent roles would multiply, it restarts and varies those [side by
//! side](super::side_by_side). If they turn out to be coupled through [time](super::timing), it restarts once
//! more.

use super::coupling::{Coupling, role_with_hung_monitor};
use super::exhaustive::Exhaustive;
use super::side_by_side::SideBySide;
use super::sweep_run::SweepRun;
use super::timing::RoundTimes;
use super::visited::Visited;
use crate::model::estate::Estate;
use crate::model::fault_class::FaultClass;
use crate::model::ids::GroupId;
use crate::model::scenario::Action;
use crate::world::World;

/// The progress of a sweep through the random outcomes of one fault.
pub(super) struct OutcomeEnumeration<'a> {
    estate: &'a Estate,
    /// The state before the fault.
    world: &'a World,
    fault: &'a Action,
    /// The enumeration that varies independent roles in the same run; `None` if every combination must be
    /// tried.
    side_by_side: Option<SideBySide<'a>>,
    /// The event times of the runs that share the cluster-wide choices, while independent roles are varied in
    /// the same run.
    round_times: Option<RoundTimes>,
    /// The states that earlier runs of the same fault have reached. Only used while every combination is
    /// tried.
    pub(super) reached_states: Visited,
}

impl<'a> OutcomeEnumeration<'a> {
    pub(super) fn new(
        estate: &'a Estate,
        coupling: Option<&'a Coupling>,
        world: &'a World,
        fault: &'a Action,
    ) -> Self {
        OutcomeEnumeration {
            estate,
            world,
            fault,
            side_by_side: coupling.map(SideBySide::new),
            round_times: None,
            reached_states: Visited::default(),
        }
    }

    /// Returns whether the next run varies several independent roles at once, and so must record its event
    /// times.
    pub(super) fn is_side_by_side(&self) -> bool {
        self.round_times.is_some()
    }

    /// Returns the random choices for the run after this one; `None` when every outcome was tried.
    pub(super) fn next_choices(&mut self, run: &mut SweepRun<'_>) -> Option<Exhaustive> {
        let (estate, world, choices) = (self.estate, self.world, &run.choices);
        let Some(sets) = &mut self.side_by_side else { return choices.next() };
        let Some(round) = &mut self.round_times else {
            if sets.has_several_sets(choices) {
                let hung = world.resources.positions(|resource| resource.faults.dll_hangs.is_some());
                let hung = hung.into_iter().map(|resource| estate.resources[resource].group);
                hung.chain(role_with_hung_monitor(estate, self.fault))
                    .for_each(|role| sets.mark_cluster_wide(role));
            }
            if !sets.has_several_sets(choices) {
                return choices.next();
            }
            (self.round_times, self.reached_states) = (Some(RoundTimes::default()), Visited::default());
            return Some(choices.restart_with([]));
        };
        round.add_run(estate, sets, run.timeline.take().expect("a run side by side has a timeline"));
        if let Some(next) = sets.next_in_round(choices) {
            return Some(next);
        }
        let is_drained = !world.drains.is_empty() || FaultClass::of(self.fault).is_none();
        let awaited = std::mem::take(round).awaited_varying_roles(estate, is_drained);
        if awaited.is_empty() {
            return sets.next_round(choices);
        }
        awaited.into_iter().for_each(|role| sets.mark_cluster_wide(role));
        self.round_times = None;
        Some(choices.restart_with([]))
    }

    /// Returns the roles whose random outcomes had to be tried in every combination in a run.
    pub(super) fn coupled_roles(&self, run: &Exhaustive) -> Vec<GroupId> {
        self.side_by_side.as_ref().map_or_else(Vec::new, |sets| sets.coupled_roles(run))
    }
}
