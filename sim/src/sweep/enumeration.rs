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

pub(super) struct Enumeration<'a> {
    estate: &'a Estate,
    /// The state before the fault.
    world: &'a World,
    fault: &'a Action,
    /// The side-by-side enumeration; `None` if every combination must be tried.
    sets: Option<SideBySide<'a>>,
    /// The event times of this round, while roles are varied side by side.
    round: Option<RoundTimes>,
    /// The states that earlier runs have reached, while every combination is tried.
    pub(super) seen: Visited,
}

impl<'a> Enumeration<'a> {
    pub(super) fn new(
        estate: &'a Estate,
        coupling: Option<&'a Coupling>,
        world: &'a World,
        fault: &'a Action,
    ) -> Self {
        Enumeration {
            estate,
            world,
            fault,
            sets: coupling.map(SideBySide::new),
            round: None,
            seen: Visited::default(),
        }
    }

    /// Whether the next run varies roles side by side, and so must record a timeline.
    pub(super) fn is_side_by_side(&self) -> bool {
        self.round.is_some()
    }

    /// The choices of the run after this one; `None` when every outcome was tried.
    pub(super) fn next(&mut self, run: &mut SweepRun<'_>) -> Option<Exhaustive> {
        let (estate, world, choices) = (self.estate, self.world, &run.choices);
        let Some(sets) = &mut self.sets else { return choices.next() };
        let Some(round) = &mut self.round else {
            if sets.has_several_sets(choices) {
                let hung = world.resources.positions(|resource| resource.faults.dll_hangs.is_some());
                let hung = hung.into_iter().map(|resource| estate.resources[resource].group);
                hung.chain(role_with_hung_monitor(estate, self.fault)).for_each(|role| sets.share(role));
            }
            if !sets.has_several_sets(choices) {
                return choices.next();
            }
            (self.round, self.seen) = (Some(RoundTimes::default()), Visited::default());
            return Some(choices.again_with([]));
        };
        round.add(estate, sets, run.timeline.take().expect("a run side by side has a timeline"));
        if let Some(next) = sets.next_in_round(choices) {
            return Some(next);
        }
        let is_drained = !world.drains.is_empty() || FaultClass::of(self.fault).is_none();
        let awaited = std::mem::take(round).awaited(estate, is_drained);
        if awaited.is_empty() {
            return sets.next_round(choices);
        }
        awaited.into_iter().for_each(|role| sets.share(role));
        self.round = None;
        Some(choices.again_with([]))
    }

    /// The roles whose outcomes were multiplied in a run.
    pub(super) fn coupled_roles(&self, run: &Exhaustive) -> Vec<GroupId> {
        self.sets.as_ref().map_or_else(Vec::new, |sets| sets.coupled_roles(run))
    }
}
