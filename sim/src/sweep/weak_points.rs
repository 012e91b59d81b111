//! Measures the damage of each single fault: a temporary outage, a permanent one, or a wrong configuration.

use std::collections::BTreeMap;

use super::exhaustive::Exhaustive;
use super::sweep_run::SweepRun;
use crate::decisions::ssis::{self, EffectiveConfig};
use crate::model::estate::Estate;
use crate::model::ids::*;
use crate::model::resource::ResourceKind;
use crate::model::time::{Millis, SimTime};
use crate::run::{AvailabilitySnapshot, possibly_changed_resources};
use crate::world::World;

/// The worst effect of one fault on one resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WeakPoint {
    /// The index of the injected fault in the list of all faults that the search tries (the scenario's
    /// script).
    pub fault: u16,
    /// The resource that the fault takes offline or leaves with a wrong configuration.
    pub resource: ResourceId,
    /// The resource's longest outage after the fault; `None` if it is still down when the cluster has
    /// settled.
    pub outage: Option<Millis>,
    /// The outage until a timer of the cluster, such as a retry, brings back a resource that was still down
    /// when the cluster settled; `None` if no timer does, or none is needed.
    pub outage_until_retry: Option<Millis>,
    /// The total time for which any service of the resource's role is down, as a what-if counts it. With
    /// `outage_until_retry`, it includes the wait for that retry.
    pub role_outage: Millis,
    /// The number of faults that this result stands for: the simulated one, and the same fault on
    /// interchangeable nodes or groups.
    pub alike: usize,
    /// The wrong configuration that the resource ends Online with, if it had the intended one before.
    pub wrong: Option<EffectiveConfig>,
}

impl WeakPoint {
    pub(crate) fn is_lasting(&self) -> bool {
        self.outage.is_none() || self.wrong.is_some()
    }

    /// Returns a sort key, worst first: a wrong configuration, then a permanent outage, then by outage
    /// length.
    pub(crate) fn rank(&self) -> impl Ord + use<> {
        let outage = self.outage.map_or(u64::MAX, |outage| outage.0);
        (std::cmp::Reverse((self.wrong.is_some(), outage)), self.fault, self.resource)
    }

    /// Combines two results for the same fault and resource, keeping the worse of each value.
    pub(crate) fn merge_keeping_worst(self, other: WeakPoint) -> WeakPoint {
        let outage = self.outage.zip(other.outage).map(|(one, other)| one.max(other));
        let total_outage = |point: &WeakPoint| point.outage.or(point.outage_until_retry);
        let until_retry = total_outage(&self)
            .zip(total_outage(&other))
            .map(|(one, other)| one.max(other))
            .filter(|_| outage.is_none());
        let role_outage = self.role_outage.max(other.role_outage);
        WeakPoint {
            outage,
            outage_until_retry: until_retry,
            role_outage,
            wrong: self.wrong.max(other.wrong),
            ..self
        }
    }
}

/// Reduces a list of outages and wrong configurations to the worst entry for each pair of fault and resource.
pub(super) fn keep_worst_weak_points(points: &mut Vec<WeakPoint>) {
    points.sort_by_key(|point| (point.fault, point.resource));
    points.dedup_by(|later, kept| {
        let is_same = (later.fault, later.resource) == (kept.fault, kept.resource);
        if is_same {
            *kept = kept.merge_keeping_worst(*later);
        }
        is_same
    });
}

/// Returns the resources whose outages are measured: databases, file servers and other services. In a group
/// without any, it is the resources that nothing depends on.
pub(crate) fn resources_to_watch(estate: &Estate) -> Vec<ResourceId> {
    let serves = |resource: &ResourceId| {
        let info = &estate.resources[*resource];
        matches!(info.kind, ResourceKind::SqlServer { .. } | ResourceKind::GenericService { .. })
            || info.is_service() && !estate.groups[info.group].core
    };
    let has_no_dependents = |resource: &ResourceId| estate.resources[*resource].dependents.is_empty();
    let of_group = |group: GroupId| -> Vec<ResourceId> {
        let all = estate.groups[group].resources.iter().copied();
        let services: Vec<ResourceId> = all.clone().filter(serves).collect();
        if services.is_empty() { all.filter(has_no_dependents).collect() } else { services }
    };
    estate.groups.ids().flat_map(of_group).collect()
}

/// Tracks the outages of some resources during a run.
#[derive(Debug, Clone)]
pub(crate) struct OutageWatch<'a> {
    resources: &'a [ResourceId],
    outages: Vec<ResourceOutages>,
    roles: Vec<RoleOutages>,
    /// The data for checking only the resources that changed: the last snapshot of the cluster, and each
    /// resource's index among the watched ones; `None` if so few are watched that all are scanned.
    change_detection_state: Option<(AvailabilitySnapshot, IdVec<ResourceId, Option<u16>>)>,
}

/// The number of watched resources up to which scanning all is cheaper than finding the changed ones.
const MAX_RESOURCES_FOR_FULL_SCAN: usize = 32;

#[derive(Debug, Clone, Copy)]
struct ResourceOutages {
    had_intended_configuration: bool,
    was_ever_up: bool,
    down_since: Option<SimTime>,
    longest_outage: Millis,
    /// The index in `roles`. A helper has an entry of its own, because its outage is not the role's.
    role: usize,
}

#[derive(Debug, Clone, Copy, Default)]
struct RoleOutages {
    /// The number of services that are down, and the time since which there has been one.
    down: Option<(usize, SimTime)>,
    ended: Millis,
}

impl RoleOutages {
    fn total(&self, now: SimTime) -> Millis {
        self.ended + self.down.map_or(Millis::ZERO, |(_, since)| now.since(since))
    }
}

impl ResourceOutages {
    fn observe(&mut self, now: SimTime, serves: bool, roles: &mut [RoleOutages]) {
        let role = &mut roles[self.role];
        match (self.down_since, serves) {
            (None, false) if self.was_ever_up => {
                self.down_since = Some(now);
                role.down.get_or_insert((0, now)).0 += 1;
            }
            (Some(since), true) => {
                self.longest_outage = self.longest_outage.max(now.since(since));
                self.down_since = None;
                match &mut role.down {
                    Some((count @ 2.., _)) => *count -= 1,
                    _ => *role = RoleOutages { down: None, ended: role.total(now) },
                }
            }
            _ => {}
        }
        self.was_ever_up |= serves;
    }
}

impl<'a> OutageWatch<'a> {
    /// Starts tracking the outages of `resources`, from the state before the fault.
    pub(crate) fn new(estate: &Estate, resources: &'a [ResourceId], world: &World) -> Self {
        let mut slots = BTreeMap::new();
        let mut slot = |resource: ResourceId| {
            let (next, helper) = (slots.len(), estate.is_helper(resource).then_some(resource));
            *slots.entry((estate.resources[resource].group, helper)).or_insert(next)
        };
        let state = |resource: &ResourceId| ResourceOutages {
            role: slot(*resource),
            had_intended_configuration: ssis::effective_config(estate, world, *resource)
                .is_some_and(|found| !found.is_wrong()),
            was_ever_up: world.serving(estate, *resource),
            down_since: None,
            longest_outage: Millis::ZERO,
        };
        let changes = (resources.len() > MAX_RESOURCES_FOR_FULL_SCAN).then(|| {
            let mut positions = IdVec::from_vec(vec![None; estate.resources.len()]);
            (0..).zip(resources).for_each(|(position, resource)| positions[*resource] = Some(position));
            (AvailabilitySnapshot::new(world), positions)
        });
        OutageWatch {
            resources,
            outages: resources.iter().map(state).collect(),
            roles: vec![RoleOutages::default(); slots.len()],
            change_detection_state: changes,
        }
    }

    /// Makes this watch equal to another one of the same resources, copying only what differs.
    pub(super) fn reset_to(&mut self, other: &Self) {
        self.outages.clone_from(&other.outages);
        self.roles.clone_from(&other.roles);
        if let Some(((own, _), (other, _))) =
            self.change_detection_state.as_mut().zip(other.change_detection_state.as_ref())
        {
            own.reset_to(other);
        }
    }

    /// Updates the outages with the current state.
    pub(crate) fn observe(&mut self, estate: &Estate, world: &World) {
        let Some((seen, positions)) = &mut self.change_detection_state else {
            for (resource, state) in self.resources.iter().zip(&mut self.outages) {
                state.observe(world.now, world.serving(estate, *resource), &mut self.roles);
            }
            return;
        };
        for resource in possibly_changed_resources(estate, world, seen) {
            if let Some(position) = positions[resource] {
                self.outages[usize::from(position)].observe(
                    world.now,
                    world.serving(estate, resource),
                    &mut self.roles,
                );
            }
        }
        seen.update(world);
    }

    /// Returns the computing effort of one call to [`Self::observe`], in work units (about one per resource
    /// looked at).
    pub(super) fn observation_cost(&self) -> u64 {
        (2 * self.resources.len().min(MAX_RESOURCES_FOR_FULL_SCAN)
            + self.resources.len() / MAX_RESOURCES_FOR_FULL_SCAN * 8) as u64
    }

    /// Returns the effects of the fault on the watched resources, once the cluster has settled.
    pub(crate) fn weak_points(
        &self,
        estate: &Estate,
        fault: u16,
        alike: usize,
        run: &SweepRun<'_>,
    ) -> Vec<WeakPoint> {
        let all_points = self.resources.iter().zip(&self.outages).map(|(resource, state)| {
            let wrong = (state
                .had_intended_configuration
                .then(|| ssis::effective_config(estate, &run.world, *resource)))
            .flatten()
            .filter(|effective| effective.is_wrong());
            let outage = if state.down_since.is_some() { None } else { Some(state.longest_outage) };
            let role_outage = self.roles[state.role].total(run.world.now);
            WeakPoint {
                fault,
                resource: *resource,
                outage,
                outage_until_retry: None,
                role_outage,
                alike,
                wrong,
            }
        });
        let mut points: Vec<WeakPoint> =
            all_points.filter(|point| point.outage != Some(Millis::ZERO) || point.wrong.is_some()).collect();
        if points.iter().any(|point| point.outage.is_none()) && !run.world.queue.is_empty() {
            let later = self.clone_after_pending_timers(estate, run);
            for point in points.iter_mut().filter(|point| point.outage.is_none()) {
                let position = later.position(point.resource);
                let state = later.outages[position.expect("a point is about a watched resource")];
                point.outage_until_retry = state.down_since.is_none().then_some(state.longest_outage);
                point.role_outage = point.role_outage.max(later.roles[state.role].ended);
            }
        }
        points
    }

    fn position(&self, resource: ResourceId) -> Option<usize> {
        match &self.change_detection_state {
            Some((_, positions)) => positions[resource].map(usize::from),
            None => self.resources.iter().position(|one| *one == resource),
        }
    }

    /// Simulates ahead until all pending timers, such as retries, have fired, with default random choices.
    /// Returns a copy of this outage tracker as it would be then.
    fn clone_after_pending_timers(&self, estate: &Estate, run: &SweepRun<'_>) -> Self {
        let (mut watch, mut run) = (self.clone(), run.clone());
        (run.choices, run.timeline) = (Exhaustive::with_prefix(true, &[]), None);
        let last = run.world.queue.find(|_| true).last().map(|(due, _)| *due);
        while run.world.queue.next_due().is_some_and(|due| Some(due) <= last) || !run.has_cluster_settled() {
            if run.run_next_due_events().is_err() {
                return self.clone();
            }
            watch.observe(estate, &run.world);
        }
        watch
    }

    /// Returns the outages that have already ended. A run that is cut short at a state that an earlier run
    /// reached has the same future as that run, but not the same past outages.
    pub(super) fn ended_outages(&self, fault: u16, alike: usize) -> impl Iterator<Item = WeakPoint> {
        let interrupted =
            self.resources.iter().zip(&self.outages).filter(|(_, state)| state.longest_outage > Millis::ZERO);
        interrupted.map(move |(resource, state)| WeakPoint {
            fault,
            resource: *resource,
            outage: Some(state.longest_outage),
            role_outage: self.roles[state.role].ended.max(state.longest_outage),
            outage_until_retry: None,
            alike,
            wrong: None,
        })
    }

    /// Returns how long each role has been down, which may have begun with a service that is back; `None` if
    /// no role has several services.
    pub(super) fn ongoing_role_outages(&self, now: SimTime) -> Option<Vec<Option<u64>>> {
        let ongoing = self.roles.iter().map(|role| role.down.map(|(_, since)| now.since(since).0));
        (self.roles.len() < self.resources.len()).then(|| ongoing.collect())
    }

    /// Returns, for each watched resource, whether it was ever up and for how many milliseconds it has been
    /// down. Two runs count as duplicates only if they agree in this too.
    pub(crate) fn ongoing_outages(&self, now: SimTime) -> Vec<(bool, Option<u64>)> {
        self.outages
            .iter()
            .map(|state| (state.was_ever_up, state.down_since.map(|since| now.since(since).0)))
            .collect()
    }
}
