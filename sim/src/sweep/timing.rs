//! Detects roles that are coupled through timing.
//!
//! A role waits for all roles of a higher priority, and a drain or the end of a run waits for every role.
//! That couples nothing as long as the awaited roles take the same time in each of their outcomes, as they
//! mostly do. So side-by-side runs are recorded, and an awaited role whose times vary is found afterwards.

use std::collections::{BTreeMap, BTreeSet};

use super::side_by_side::IndependentRolesEnumerator;
use crate::decisions::quiescence::{self, Quiescence};
use crate::model::estate::Estate;
use crate::model::group::Priority;
use crate::model::ids::GroupId;
use crate::model::time::SimTime;
use crate::world::event::Event;
use crate::world::{ResourceState, World};

/// A timed event of one role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct TimelineEntry {
    at: SimTime,
    event: Event,
    role: GroupId,
    /// The state of the event's resource afterwards, if it has one.
    resource_state: Option<ResourceState>,
}

/// The event times of one run.
#[derive(Debug, Clone, Default)]
pub(super) struct Timeline {
    entries: Vec<TimelineEntry>,
    /// The due times of long timers, such as a resource retry, that a run doesn't wait for. They fire only if
    /// other events keep the simulation going until then.
    background_timer_times: Vec<SimTime>,
    /// The time at which the cluster first settled.
    settled_at: SimTime,
    /// The latest deadline of a promise, and the time at which the run ended; `None` if no promise has a
    /// time limit.
    promise_deadline_and_run_end: Option<(SimTime, SimTime)>,
}

impl Timeline {
    /// Records an event that was just simulated.
    pub(super) fn record(&mut self, estate: &Estate, world: &World, event: Event) {
        if is_background_timer(event) {
            self.background_timer_times.push(world.now);
        }
        if let Some(role) = role_of_event(estate, event) {
            let state = event.timed_resource().map(|resource| world.resources[resource].state);
            self.entries.push(TimelineEntry { at: world.now, event, role, resource_state: state });
        }
    }

    /// Records the end of the run.
    pub(super) fn finish(&mut self, world: &World, settled: SimTime, last_limit: Option<SimTime>) {
        self.background_timer_times
            .extend(world.queue.find(is_background_timer).into_iter().map(|(due, _)| due));
        self.settled_at = settled;
        self.promise_deadline_and_run_end = last_limit.map(|limit| (limit, world.now));
    }
}

fn is_background_timer(event: Event) -> bool {
    quiescence::activity_level_of_event(event) == Quiescence::Waiting
}

/// Returns the role that an event concerns, if any.
pub(super) fn role_of_event(estate: &Estate, event: Event) -> Option<GroupId> {
    match event {
        Event::GroupArrived(role)
        | Event::GroupWaitOver(role)
        | Event::HelpArrived(role)
        | Event::ResiliencyPeriodEnded(role)
        | Event::FailbackWindowOpened(role) => Some(role),
        _ => event.timed_resource().map(|resource| estate.resources[resource].group),
    }
}

/// Compares the event times of runs that share the same cluster-wide random choices.
#[derive(Default)]
pub(super) struct EventTimeComparison {
    /// The events of the first run, with which later runs are compared, for each set of roles that affect
    /// each other.
    first_run_events: Option<BTreeMap<GroupId, Vec<TimelineEntry>>>,
    /// The roles whose event times differ between the compared runs, together with the roles that they affect
    /// or are affected by.
    roles_with_varying_times: BTreeSet<GroupId>,
    /// The lowest priority among the roles that started or stopped a resource in the compared runs, not
    /// counting the core group.
    lowest_role_priority: Option<Priority>,
    background_timer_times: BTreeSet<SimTime>,
    latest_settling_time: SimTime,
    promise_deadline_and_run_end: Option<(SimTime, SimTime)>,
}

impl EventTimeComparison {
    pub(super) fn add_run(&mut self, estate: &Estate, sets: &IndependentRolesEnumerator<'_>, run: Timeline) {
        let mut by_set: BTreeMap<GroupId, Vec<TimelineEntry>> = BTreeMap::new();
        for entry in run.entries {
            let role = &estate.groups[entry.role];
            if entry.resource_state.is_some() && !role.core {
                self.lowest_role_priority =
                    Some(self.lowest_role_priority.map_or(role.priority, |lowest| lowest.min(role.priority)));
            }
            if let Some(set) = sets.coupled_set_representative(entry.role) {
                by_set.entry(set).or_default().push(entry);
            }
        }
        match &self.first_run_events {
            None => self.first_run_events = Some(by_set),
            Some(first) => {
                for (one, other) in [(first, &by_set), (&by_set, first)] {
                    let differing = one.iter().filter(|(set, entries)| other.get(*set) != Some(*entries));
                    self.roles_with_varying_times
                        .extend(differing.flat_map(|(_, entries)| entries).map(|entry| entry.role));
                }
            }
        }
        self.background_timer_times.extend(run.background_timer_times);
        self.latest_settling_time = self.latest_settling_time.max(run.settled_at);
        self.promise_deadline_and_run_end =
            self.promise_deadline_and_run_end.max(run.promise_deadline_and_run_end);
    }

    /// Returns the roles whose recovery time differs between runs while something else waits for them. Only
    /// those of the highest priority are returned, because they may be the reason why the others vary.
    pub(super) fn awaited_roles_with_varying_times(&self, estate: &Estate, is_drained: bool) -> Vec<GroupId> {
        let priority = |role: &GroupId| estate.groups[*role].priority;
        let Some(highest) = self.roles_with_varying_times.iter().map(priority).max() else {
            return Vec::new();
        };
        let is_awaited = is_drained
            || self.is_timer_firing_uncertain()
            || self.lowest_role_priority.is_some_and(|lowest| lowest < highest);
        self.roles_with_varying_times
            .iter()
            .copied()
            .filter(|role| is_awaited && priority(role) == highest)
            .collect()
    }

    /// Returns whether a long timer, such as a resource retry, fires in some runs and not in others,
    /// depending on how long the slowest role takes to recover.
    fn is_timer_firing_uncertain(&self) -> bool {
        let is_judged = |due: SimTime| {
            self.promise_deadline_and_run_end.is_some_and(|(limit, end)| limit < due && due <= end)
        };
        self.background_timer_times.iter().any(|due| *due <= self.latest_settling_time || is_judged(*due))
    }
}
