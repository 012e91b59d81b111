//! Tracks the downtime of workloads by name, so that tracking continues when the estate changes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::impact::services;
use crate::model::estate::Estate;
use crate::model::ids::{ResourceId, ServiceId};
use crate::model::resource::ResourceKind;
use crate::model::time::{Millis, SimTime};
use crate::world::World;

/// A resource or service that clients use, identified by name.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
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
    is_available: Vec<bool>,
    outages: BTreeMap<Workload, WorkloadDowntime>,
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
        let mut watched: Vec<_> = used
            .iter()
            .copied()
            .map(|id| {
                (Workload::Resource(estate.resources[id].name.clone()), ResourceOrServices::Resource(id))
            })
            .collect();
        let auxiliary = estate.resources.pairs().filter(|(id, one)| {
            matches!(one.kind, ResourceKind::NetworkName { .. } | ResourceKind::SqlServerAgent)
                && !used.contains(id)
        });
        watched.extend(auxiliary.map(|(id, one)| {
            (Workload::SupportingResource(one.name.clone()), ResourceOrServices::Resource(id))
        }));
        watched.extend(
            installed
                .into_iter()
                .map(|(name, all)| (Workload::Service(name), ResourceOrServices::AnyService(all))),
        );
        self.is_available =
            watched.iter().map(|(_, provider)| provider.is_available(estate, world)).collect();
        for (workload, outages) in &mut self.outages {
            if !watched.iter().zip(&self.is_available).any(|((known, _), works)| !works && known == workload)
            {
                outages.end_outage(world.now);
            }
        }
        self.tracked_workloads = Arc::new(watched);
    }

    pub(super) fn observe(&mut self, estate: &Estate, world: &World) {
        for ((workload, provider), worked) in self.tracked_workloads.iter().zip(&mut self.is_available) {
            match (std::mem::replace(worked, provider.is_available(estate, world)), *worked) {
                (true, false) => {
                    self.outages.entry(workload.clone()).or_default().offline_since = Some(world.now);
                }
                (false, true) => {
                    self.outages
                        .get_mut(workload)
                        .into_iter()
                        .for_each(|outages| outages.end_outage(world.now));
                }
                _ => {}
            }
        }
    }
}

impl WorkloadDowntime {
    fn end_outage(&mut self, now: SimTime) {
        self.finished_outages_duration =
            self.finished_outages_duration + now.since(self.offline_since.take().unwrap_or(now));
    }
}
