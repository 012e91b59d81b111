//! Tracks the downtime of workloads by name, so that tracking continues when the estate changes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::impact::services;
use crate::model::estate::Estate;
use crate::model::ids::{IdVec, ResourceId, ServiceId};
use crate::model::resource::ResourceKind;
use crate::model::time::{Millis, SimTime};
use crate::run::{AvailabilitySnapshot, possibly_changed_resources};
use crate::world::World;

/// A resource or service that clients use, identified by name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Workload {
    /// A cluster resource, by name.
    Resource(String),
    /// A Windows service by its lowercase name, on any node, inside or outside the cluster.
    Service(String),
    /// A supporting resource of a role: a network name or a SQL Server Agent. The cluster's own name is one
    /// too.
    SupportingResource(String),
}

#[derive(Debug)]
enum ResourceOrServices {
    Resource(ResourceId),
    AnyService(Vec<ServiceId>),
}

impl ResourceOrServices {
    fn is_available(&self, estate: &Estate, world: &World) -> bool {
        match self {
            ResourceOrServices::Resource(resource) => world.serving(estate, *resource),
            ResourceOrServices::AnyService(services) => services
                .iter()
                .filter_map(|service| world.services[*service])
                .any(|running| running.by.is_none_or(|resource| world.serving(estate, resource))),
        }
    }
}

#[derive(Debug, Clone, Default)]
struct WorkloadDowntime {
    finished_outages_duration: Millis,
    offline_since: Option<SimTime>,
}

/// The outages of every workload (a resource or service that clients use) that has been available at some
/// time.
#[derive(Debug, Clone, Default)]
pub struct WorkloadAvailability {
    tracked_workloads: Arc<Vec<(Workload, ResourceOrServices)>>,
    /// The position of each resource in `tracked_workloads`, where the services come last.
    positions: Arc<IdVec<ResourceId, Option<usize>>>,
    is_available: Vec<bool>,
    /// The state that `is_available` describes.
    observed: Option<AvailabilitySnapshot>,
    outages: Arc<BTreeMap<Workload, WorkloadDowntime>>,
}

impl WorkloadAvailability {
    /// The workloads (resources and services that clients use) that were available, still exist, and are
    /// unavailable now.
    pub fn offline(&self) -> impl Iterator<Item = &Workload> {
        self.outages
            .iter()
            .filter(|(_, outages)| outages.offline_since.is_some())
            .map(|(workload, _)| workload)
    }

    /// The workloads (resources and services that clients use) that are available now.
    pub fn online(&self) -> impl Iterator<Item = &Workload> {
        self.tracked_workloads
            .iter()
            .zip(&self.is_available)
            .filter(|(_, works)| **works)
            .map(|((workload, _), _)| workload)
    }

    /// The total downtime of each workload up to `now`.
    pub fn downtimes(&self, now: SimTime) -> impl Iterator<Item = (&Workload, Millis)> {
        self.outages.iter().map(move |(workload, outages)| {
            (workload, outages.finished_outages_duration + now.since(outages.offline_since.unwrap_or(now)))
        })
    }

    /// Switches to tracking the downtime of the resources and services of the given estate.
    pub(super) fn track_estate(&mut self, estate: &Estate, world: &World) {
        let mut installed: BTreeMap<String, Vec<ServiceId>> = BTreeMap::new();
        for (id, service) in estate.services.pairs() {
            installed.entry(service.name.to_lowercase()).or_default().push(id);
        }
        let used: BTreeSet<ResourceId> =
            estate.groups.ids().flat_map(|role| services(estate, role)).collect();
        let auxiliary = estate.resources.pairs().filter(|(id, one)| {
            matches!(one.kind, ResourceKind::NetworkName { .. } | ResourceKind::SqlServerAgent)
                && !used.contains(id)
        });
        let mut positions: IdVec<_, _> = estate.resources.iter().map(|_| None).collect();
        let mut watched = Vec::new();
        for id in used.iter().copied().chain(auxiliary.map(|(id, _)| id)) {
            let workload = if used.contains(&id) { Workload::Resource } else { Workload::SupportingResource };
            positions[id] = Some(watched.len());
            watched.push((workload(estate.resources[id].name.clone()), ResourceOrServices::Resource(id)));
        }
        watched.extend(
            installed
                .into_iter()
                .map(|(name, all)| (Workload::Service(name), ResourceOrServices::AnyService(all))),
        );
        self.is_available =
            watched.iter().map(|(_, provider)| provider.is_available(estate, world)).collect();
        let unavailable = || watched.iter().zip(&self.is_available).filter(|(_, works)| !**works);
        for (workload, outages) in Arc::make_mut(&mut self.outages) {
            if outages.offline_since.is_some() && unavailable().all(|((known, _), _)| known != workload) {
                outages.end_outage(world.now);
            }
        }
        (self.tracked_workloads, self.positions) = (Arc::new(watched), Arc::new(positions));
        self.observed = Some(AvailabilitySnapshot::new(world));
    }

    pub(super) fn observe(&mut self, estate: &Estate, world: &World) {
        let (Some(observed), tracked) = (&mut self.observed, &self.tracked_workloads) else { return };
        let resources = possibly_changed_resources(estate, world, observed).into_iter();
        let services =
            (0..tracked.len()).rev().take_while(|at| matches!(tracked[*at].0, Workload::Service(_)));
        for at in resources.filter_map(|resource| self.positions[resource]).chain(services) {
            let (workload, provider) = &tracked[at];
            let works = provider.is_available(estate, world);
            let worked = std::mem::replace(&mut self.is_available[at], works);
            if worked && !works {
                Arc::make_mut(&mut self.outages).entry(workload.clone()).or_default().offline_since =
                    Some(world.now);
            } else if works
                && !worked
                && let Some(outages) = Arc::make_mut(&mut self.outages).get_mut(workload)
            {
                outages.end_outage(world.now);
            }
        }
        observed.update(world);
    }
}

impl WorkloadDowntime {
    fn end_outage(&mut self, now: SimTime) {
        self.finished_outages_duration =
            self.finished_outages_duration + now.since(self.offline_since.take().unwrap_or(now));
    }
}
