//! Detects roles that are coupled through timing.
//!
//! A role waits for all roles of a higher priority, and a drain or the end of a run waits for every role.
//! That couples nothing as long as the awaited roles take the same time in each of their outcomes, as they
//! mostly do. So side-by-side runs are recorded, and an awaited role whose times vary is found afterwards.

use std::collections::{BTreeMap, BTreeSet};

use super::side_by_side::SideBySide;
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
    state: Option<ResourceState>,
}

/// The event times of one run.
#[derive(Debug, Clone, Default)]
pub(super) struct Timeline {
    entries: Vec<TimelineEntry>,
    /// The times of the events that a run doesn't wait for, such as a retry. They fire only while something
    /// else keeps the run going.
    timers: Vec<SimTime>,
    /// The time at which the cluster first settled.
    settled: SimTime,
    /// The latest time limit of a promise, and the end of the run.
    judged: Option<(SimTime, SimTime)>,
}

impl Timeline {
    /// Records an event that was just simulated.
    pub(super) fn record(&mut self, estate: &Estate, world: &World, event: Event) {
        if is_timer(event) {
            self.timers.push(world.now);
        }
        if let Some(role) = role_of(estate, event) {
            let state = event.timed_resource().map(|resource| world.resources[resource].state);
            self.entries.push(TimelineEntry { at: world.now, event, role, state });
        }
    }

    /// Records the end of the run.
    pub(super) fn finish(&mut self, world: &World, settled: SimTime, last_limit: Option<SimTime>) {
        self.timers.extend(world.queue.find(is_timer).into_iter().map(|(due, _)| due));
        self.settled = settled;
        self.judged = last_limit.map(|limit| (limit, world.now));
    }
}

fn is_timer(event: Event) -> bool {
    quiescence::of_event(event) == Quiescence::Waiting
}

/// The role that an event concerns, if any.
pub(super) fn role_of(estate: &Estate, event: Event) -> Option<GroupId> {
    match event {
        Event::GroupArrived(role)
        | Event::GroupWaitOver(role)
        | Event::HelpArrived(role)
        | Event::ResiliencyPeriodEnded(role)
        | Event::FailbackWindowOpened(role) => Some(role),
        _ => event.timed_resource().map(|resource| estate.resources[resource].group),
    }
}

/// Compares the event times of the runs of one round.
#[derive(Default)]
pub(super) struct RoundTimes {
    /// The events of each set of coupled roles in the first run.
    first: Option<BTreeMap<GroupId, Vec<TimelineEntry>>>,
    /// The roles of the sets that had different events in a later run.
    varying: BTreeSet<GroupId>,
    /// The lowest priority of a role that started or stopped a resource.
    lowest: Option<Priority>,
    timers: BTreeSet<SimTime>,
    last_settled: SimTime,
    judged: Option<(SimTime, SimTime)>,
}

impl RoundTimes {
    pub(super) fn add(&mut self, estate: &Estate, sets: &SideBySide<'_>, run: Timeline) {
        let mut by_set: BTreeMap<GroupId, Vec<TimelineEntry>> = BTreeMap::new();
        for entry in run.entries {
            let role = &estate.groups[entry.role];
            if entry.state.is_some() && !role.core {
                self.lowest = Some(self.lowest.map_or(role.priority, |lowest| lowest.min(role.priority)));
            }
            if let Some(set) = sets.set_of(entry.role) {
                by_set.entry(set).or_default().push(entry);
            }
        }
        match &self.first {
            None => self.first = Some(by_set),
            Some(first) => {
                for (one, other) in [(first, &by_set), (&by_set, first)] {
                    let differing = one.iter().filter(|(set, entries)| other.get(*set) != Some(*entries));
                    self.varying.extend(differing.flat_map(|(_, entries)| entries).map(|entry| entry.role));
                }
            }
        }
        self.timers.extend(run.timers);
        self.last_settled = self.last_settled.max(run.settled);
        self.judged = self.judged.max(run.judged);
    }

    /// The roles whose times vary although another role waits for them. Only those of the highest priority
    /// are returned, because they may be the reason why the others vary.
    pub(super) fn awaited(&self, estate: &Estate, is_drained: bool) -> Vec<GroupId> {
        let priority = |role: &GroupId| estate.groups[*role].priority;
        let Some(highest) = self.varying.iter().map(priority).max() else { return Vec::new() };
        let is_awaited =
            is_drained || self.end_matters() || self.lowest.is_some_and(|lowest| lowest < highest);
        self.varying.iter().copied().filter(|role| is_awaited && priority(role) == highest).collect()
    }

    /// Whether a timer may or may not fire, depending on how long the slowest role takes.
    fn end_matters(&self) -> bool {
        let is_judged = |due: SimTime| self.judged.is_some_and(|(limit, end)| limit < due && due <= end);
        self.timers.iter().any(|due| *due <= self.last_settled || is_judged(*due))
    }
}
