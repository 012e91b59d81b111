//! The order in which an exhaustive fault search (sweep) tries the random outcomes of one fault.
//!
//! It begins with every combination, ending each run at a state that an earlier run has reached. As soon as a
//! run shows that the outcomes of independent roles would multiply, it restarts and varies those [side by
//! side](super::side_by_side). If they turn out to be coupled through [time](super::timing), it restarts once
//! more.

use super::coupling::{RoleCoupling, role_with_hung_dll};
use super::exhaustive::Exhaustive;
use super::side_by_side::IndependentRolesEnumerator;
use super::sweep_run::SweepRun;
use super::timing::EventTimeComparison;
use super::visited::Visited;
use crate::model::estate::Estate;
use crate::model::fault_class::FaultClass;
use crate::model::ids::GroupId;
use crate::model::scenario::Action;
use crate::world::World;

/// An iterator-like cursor over the combinations of random choices that can follow one fault.
pub(super) struct OutcomeEnumeration<'a> {
    estate: &'a Estate,
    /// The state before the fault.
    world_before_fault: &'a World,
    fault: &'a Action,
    /// The enumerator that saves runs by varying the random choices of independent roles in the same run;
    /// `None` if every combination of choices must be tried.
    independent_roles_enumerator: Option<IndependentRolesEnumerator<'a>>,
    /// The comparison of event times across runs, which detects roles that affect each other through timing;
    /// `None` unless several independent roles are varied in each run.
    event_time_comparison: Option<EventTimeComparison>,
    /// The simulation states that earlier runs of the same fault have reached, so that a later run can stop
    /// at one. Only used while every combination of random choices is tried.
    pub(super) reached_states: Visited,
}

impl<'a> OutcomeEnumeration<'a> {
    pub(super) fn new(
        estate: &'a Estate,
        coupling: Option<&'a RoleCoupling>,
        world: &'a World,
        fault: &'a Action,
    ) -> Self {
        OutcomeEnumeration {
            estate,
            world_before_fault: world,
            fault,
            independent_roles_enumerator: coupling.map(IndependentRolesEnumerator::new),
            event_time_comparison: None,
            reached_states: Visited::default(),
        }
    }

    /// Returns whether the next run varies the random choices of several independent roles at once. It must
    /// then record its event times, to detect roles that wait for each other.
    pub(super) fn varies_roles_concurrently(&self) -> bool {
        self.event_time_comparison.is_some()
    }

    /// Returns the random choices that the run after `run` must make; `None` once every random outcome of the
    /// fault was tried.
    pub(super) fn next_choices(&mut self, run: &mut SweepRun<'_>) -> Option<Exhaustive> {
        let (estate, world, choices) = (self.estate, self.world_before_fault, &run.choices);
        let Some(sets) = &mut self.independent_roles_enumerator else { return choices.next() };
        let Some(round) = &mut self.event_time_comparison else {
            if sets.involves_several_role_sets(choices) {
                let hung = world.resources.positions(|resource| resource.faults.dll_hangs.is_some());
                let hung = hung.into_iter().map(|resource| estate.resources[resource].group);
                hung.chain(role_with_hung_dll(estate, self.fault))
                    .for_each(|role| sets.mark_role_cluster_wide(role));
            }
            if !sets.involves_several_role_sets(choices) {
                return choices.next();
            }
            (self.event_time_comparison, self.reached_states) =
                (Some(EventTimeComparison::default()), Visited::default());
            return Some(choices.restart_with_options([]));
        };
        round.add_run(estate, sets, run.timeline.take().expect("a run side by side has a timeline"));
        if let Some(next) = sets.next_role_choices(choices) {
            return Some(next);
        }
        let is_drained = !world.drains.is_empty() || FaultClass::of(self.fault).is_none();
        let awaited = std::mem::take(round).awaited_roles_with_varying_times(estate, is_drained);
        if awaited.is_empty() {
            return sets.next_cluster_wide_choices(choices);
        }
        awaited.into_iter().for_each(|role| sets.mark_role_cluster_wide(role));
        self.event_time_comparison = None;
        Some(choices.restart_with_options([]))
    }

    /// Returns the roles that affect each other in a run, so that every combination of their random choices
    /// (such as the failover target) had to be simulated.
    pub(super) fn coupled_roles(&self, run: &Exhaustive) -> Vec<GroupId> {
        self.independent_roles_enumerator.as_ref().map_or_else(Vec::new, |sets| sets.coupled_roles(run))
    }
}
