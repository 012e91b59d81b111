//! Tracks the availability level after each step, without scanning every resource of a large cluster.

use super::sampled_estate::SampledEstate;
use super::watch::{Availability, AvailabilityLevel};
use crate::decisions::ssis::{self, EffectiveConfig};
use crate::model::estate::Estate;
use crate::model::ids::{IdVec, ResourceId};
use crate::run::{AvailabilitySnapshot, possibly_changed_resources};
use crate::world::World;

/// The number of watched resources up to which scanning all is cheaper than finding the changed ones.
const MAX_RESOURCES_FOR_FULL_SCAN: usize = 64;

/// Tracks whether the cluster is available after each simulation step. It gives the same result as
/// [`Availability::level`], but checks only the resources that may have changed.
#[derive(Clone)]
pub(super) struct AvailabilityTracker<'a> {
    availability_definition: &'a Availability,
    /// For each resource, whether it must work for the cluster to count as available; `None` unless many
    /// resources must.
    is_resource_watched: Option<IdVec<ResourceId, bool>>,
    /// The resources that were working when the tracker last searched for changed resources.
    last_resource_snapshot: Option<AvailabilitySnapshot>,
    /// The required resources that were down in the last snapshot of the cluster and have not been seen up
    /// since.
    down_resources: Vec<ResourceId>,
    /// The watched resources that were down in the last snapshot and have come up since. They must be checked
    /// again, because a comparison with the snapshot would miss a second outage.
    recovered_resources: Vec<ResourceId>,
}

impl<'a> AvailabilityTracker<'a> {
    pub(super) fn new(sampled: &'a SampledEstate) -> Self {
        let is_watched = match &sampled.watch {
            Availability::Every(resources) if resources.len() > MAX_RESOURCES_FOR_FULL_SCAN => {
                let mut is_watched = IdVec::from_vec(vec![false; sampled.scenario.estate.resources.len()]);
                resources.iter().for_each(|resource| is_watched[*resource] = true);
                Some(is_watched)
            }
            _ => None,
        };
        AvailabilityTracker {
            availability_definition: &sampled.watch,
            is_resource_watched: is_watched,
            last_resource_snapshot: None,
            down_resources: Vec::new(),
            recovered_resources: Vec::new(),
        }
    }

    pub(super) fn current_availability(&mut self, estate: &Estate, world: &World) -> AvailabilityLevel {
        let Some(is_watched) = &self.is_resource_watched else {
            return self.availability_definition.level(estate, world);
        };
        // One resource that is still down decides the level.
        while let Some(resource) = self.down_resources.pop_if(|resource| world.serving(estate, *resource)) {
            self.recovered_resources.push(resource);
        }
        if self.down_resources.is_empty() {
            let changed = match &self.last_resource_snapshot {
                Some(seen) => possibly_changed_resources(estate, world, seen),
                None => world.resources.ids().collect(),
            };
            self.last_resource_snapshot.get_or_insert_with(|| AvailabilitySnapshot::new(world)).update(world);
            let candidates = changed.into_iter().chain(self.recovered_resources.drain(..));
            self.down_resources.extend(
                candidates.filter(|resource| is_watched[*resource] && !world.serving(estate, *resource)),
            );
            self.down_resources.sort_unstable();
            self.down_resources.dedup();
        }
        if !self.down_resources.is_empty() {
            return AvailabilityLevel { lacking: 1, looks_well: false };
        }
        let mut services =
            estate.intended.iter().map(|intended| intended.resource).filter(|service| is_watched[*service]);
        let looks_well = services.any(|service| {
            ssis::effective_config(estate, world, service).is_some_and(EffectiveConfig::is_wrong)
        });
        AvailabilityLevel { lacking: u16::from(looks_well), looks_well }
    }
}
