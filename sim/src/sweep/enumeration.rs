//! The order in which a sweep tries the outcomes of one fault.
//!
//! It begins with every combination, where a run ends at a state that an earlier run has passed. As soon as a run shows that
//! independent roles would be multiplied, it begins again with those [side by side](super::side_by_side). If they turn out
//! to be coupled through [time](super::timing), it begins once more.

use super::coupling::{Coupling, role_with_hung_monitor};
use super::course::Course;
use super::exhaustive::Exhaustive;
use super::side_by_side::SideBySide;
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
    /// `None` if every combination is wanted.
    sets: Option<SideBySide<'a>>,
    /// The times of this round, while roles are tried side by side.
    round: Option<RoundTimes>,
    /// The states that earlier runs have passed, while every combination is tried.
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

    /// Whether the next run is one side by side, and needs a timeline.
    pub(super) fn is_side_by_side(&self) -> bool {
        self.round.is_some()
    }

    /// The choices of the run after this one; `None` when every outcome was tried.
    pub(super) fn next(&mut self, run: &mut Course<'_>) -> Option<Exhaustive> {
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
