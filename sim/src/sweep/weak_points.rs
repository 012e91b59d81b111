//! Points of failure: what each single fault costs, in time, for ever, or in being right.

use super::course::Course;
use super::exhaustive::Exhaustive;
use crate::decisions::ssis::{self, Effective};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::time::{Millis, SimTime};
use crate::run::{Seen, may_differ};
use crate::world::World;

/// The worst that one fault does to one resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WeakPoint {
    /// The fault: a line of the vocabulary.
    pub fault: u16,
    /// The resource.
    pub resource: ResourceId,
    /// The longest interruption; `None` when it is not back once everything is at rest.
    pub outage: Option<Millis>,
    /// Where it is not back at rest: the interruption until a timer of the cluster, such as a retry, brings it back.
    pub until_retry: Option<Millis>,
    /// How many interchangeable faults this one stands for, itself included.
    pub alike: usize,
    /// The configuration it then works with, Online, when that is not the intended one and was before.
    pub wrong: Option<Effective>,
}

impl WeakPoint {
    /// From the worst to the least: wrong and green, not back, long, short.
    pub fn rank(&self) -> impl Ord + use<> {
        let outage = self.outage.map_or(u64::MAX, |outage| outage.0);
        (std::cmp::Reverse((self.wrong.is_some(), outage)), self.fault, self.resource)
    }

    /// The worse of two findings about the same.
    pub fn or_worse(self, other: WeakPoint) -> WeakPoint {
        let outage = self.outage.zip(other.outage).map(|(one, other)| one.max(other));
        let whole = |point: &WeakPoint| point.outage.or(point.until_retry);
        let until_retry =
            whole(&self).zip(whole(&other)).map(|(one, other)| one.max(other)).filter(|_| outage.is_none());
        WeakPoint { outage, until_retry, wrong: self.wrong.max(other.wrong), ..self }
    }
}

/// Leaves one point for each fault and resource: the worst.
pub(super) fn keep_worst(points: &mut Vec<WeakPoint>) {
    points.sort_by_key(|point| (point.fault, point.resource));
    points.dedup_by(|later, kept| {
        let is_same = (later.fault, later.resource) == (kept.fault, kept.resource);
        if is_same {
            *kept = kept.or_worse(*later);
        }
        is_same
    });
}

/// The resources that people wait for: databases, file servers and other services; in a group that has none of them,
/// whatever nothing depends on.
pub fn watched(estate: &Estate) -> Vec<ResourceId> {
    let serves = |resource: &ResourceId| {
        let kind = &estate.resources[*resource].kind;
        matches!(kind, ResourceKind::SqlServer { .. } | ResourceKind::GenericService { .. })
            || *kind == ResourceKind::Other && !estate.groups[estate.resources[*resource].group].core
    };
    let tops = |resource: &ResourceId| estate.resources[*resource].dependents.is_empty();
    let of_group = |group: GroupId| -> Vec<ResourceId> {
        let all = estate.groups[group].resources.iter().copied();
        let services: Vec<ResourceId> = all.clone().filter(serves).collect();
        if services.is_empty() { all.filter(tops).collect() } else { services }
    };
    estate.groups.ids().flat_map(of_group).collect()
}

/// Watches the resources while a run is simulated.
#[derive(Debug, Clone)]
pub struct OutageWatch<'a> {
    resources: &'a [ResourceId],
    state: Vec<Watched>,
    /// Where many are watched: the last world, and the position of each resource among the watched.
    changes: Option<(Seen, IdVec<ResourceId, Option<u16>>)>,
}

/// Up to so many watched resources, it is cheaper to look at all than to find those that have changed.
const MAX_SCANNED: usize = 32;

#[derive(Debug, Clone, Copy)]
struct Watched {
    was_right: bool,
    served: bool,
    since: Option<SimTime>,
    longest: Millis,
}

impl Watched {
    fn observe(&mut self, now: SimTime, serves: bool) {
        match (self.since, serves) {
            (None, false) if self.served => self.since = Some(now),
            (Some(since), true) => {
                self.longest = self.longest.max(now.since(since));
                self.since = None;
            }
            _ => {}
        }
        self.served |= serves;
    }
}

impl<'a> OutageWatch<'a> {
    /// Begins before the fault.
    pub fn new(estate: &Estate, resources: &'a [ResourceId], world: &World) -> Self {
        let state = |resource: &ResourceId| Watched {
            was_right: ssis::effective(estate, world, *resource).is_some_and(|found| !found.is_wrong()),
            served: world.serving(estate, *resource),
            since: None,
            longest: Millis::ZERO,
        };
        let changes = (resources.len() > MAX_SCANNED).then(|| {
            let mut positions = IdVec::from_vec(vec![None; estate.resources.len()]);
            (0..).zip(resources).for_each(|(position, resource)| positions[*resource] = Some(position));
            (Seen::of(world), positions)
        });
        OutageWatch { resources, state: resources.iter().map(state).collect(), changes }
    }

    /// A moment has passed.
    pub fn observe(&mut self, estate: &Estate, world: &World) {
        let Some((seen, positions)) = &mut self.changes else {
            for (resource, state) in self.resources.iter().zip(&mut self.state) {
                state.observe(world.now, world.serving(estate, *resource));
            }
            return;
        };
        for resource in may_differ(estate, world, seen) {
            if let Some(position) = positions[resource] {
                self.state[usize::from(position)].observe(world.now, world.serving(estate, resource));
            }
        }
        seen.update(world);
    }

    /// The work of one observation, in the unit of `limits.rs`.
    pub(super) fn work(&self) -> u64 {
        (2 * self.resources.len().min(MAX_SCANNED) + self.resources.len() / MAX_SCANNED * 8) as u64
    }

    /// Everything is at rest: what the fault cost.
    pub fn conclude(&self, estate: &Estate, fault: u16, alike: usize, course: &Course<'_>) -> Vec<WeakPoint> {
        let told = self.resources.iter().zip(&self.state).map(|(resource, state)| {
            let effective = ssis::effective(estate, &course.world, *resource);
            let wrong = effective.filter(|effective| state.was_right && effective.is_wrong());
            let outage = if state.since.is_some() { None } else { Some(state.longest) };
            WeakPoint { fault, resource: *resource, outage, until_retry: None, alike, wrong }
        });
        let mut points: Vec<WeakPoint> =
            told.filter(|point| point.outage != Some(Millis::ZERO) || point.wrong.is_some()).collect();
        if points.iter().any(|point| point.outage.is_none()) && !course.world.queue.is_empty() {
            let later = self.after_timers(estate, course);
            for point in points.iter_mut().filter(|point| point.outage.is_none()) {
                let position = later.resources.iter().position(|resource| *resource == point.resource);
                let state = later.state[position.expect("a point is about a watched resource")];
                point.until_retry = state.since.is_none().then_some(state.longest);
            }
        }
        points
    }

    /// The watch once each timer that is pending at rest has fired, with typical outcomes.
    fn after_timers(&self, estate: &Estate, course: &Course<'_>) -> Self {
        let (mut watch, mut course) = (self.clone(), course.clone());
        (course.choices, course.timeline) = (Exhaustive::given(true, &[]), None);
        let last = course.world.queue.find(|_| true).last().map(|(due, _)| *due);
        while course.world.queue.next_due().is_some_and(|due| Some(due) <= last) || !course.is_at_rest() {
            if course.next_moment().is_err() {
                return self.clone();
            }
            watch.observe(estate, &course.world);
        }
        watch
    }

    /// The outages that are over. A run that joins an earlier one shares its future, not these.
    pub(super) fn so_far(&self, fault: u16, alike: usize) -> impl Iterator<Item = WeakPoint> {
        let interrupted =
            self.resources.iter().zip(&self.state).filter(|(_, state)| state.longest > Millis::ZERO);
        interrupted.map(move |(resource, state)| WeakPoint {
            fault,
            resource: *resource,
            outage: Some(state.longest),
            until_retry: None,
            alike,
            wrong: None,
        })
    }

    /// What of it the future depends on: how long each resource has been away, and whether it was ever there.
    pub fn open(&self, now: SimTime) -> Vec<(bool, Option<u64>)> {
        self.state.iter().map(|state| (state.served, state.since.map(|since| now.since(since).0))).collect()
    }
}

/// [`OutageWatch`].
#[deprecated(note = "renamed: `OutageWatch`")]
pub type Watch<'a> = OutageWatch<'a>;
