//! Tracks the availability level after each step, without scanning every resource of a large cluster.

use super::sampled_estate::SampledEstate;
use super::watch::{Availability, Level};
use crate::decisions::ssis::{self, Effective};
use crate::model::estate::Estate;
use crate::model::ids::{IdVec, ResourceId};
use crate::run::{ServingSnapshot, possibly_changed};
use crate::world::World;

/// Up to this many watched resources, scanning all is cheaper than finding those that have changed.
const MAX_SCANNED: usize = 64;

/// Computes [`Availability::level`] incrementally.
#[derive(Clone)]
pub(super) struct LevelTracker<'a> {
    watch: &'a Availability,
    /// Whether each resource is watched; `None` unless many resources must all be available.
    is_watched: Option<IdVec<ResourceId, bool>>,
    /// The snapshot taken at the last search for changes.
    seen: Option<ServingSnapshot>,
    /// The watched resources that were down in the snapshot and have not been seen up since.
    lacking: Vec<ResourceId>,
    /// The resources that have been seen up since. They may be down again, and then look unchanged from the
    /// snapshot.
    returned: Vec<ResourceId>,
}

impl<'a> LevelTracker<'a> {
    pub(super) fn of(sampled: &'a SampledEstate) -> Self {
        let is_watched = match &sampled.watch {
            Availability::Every(resources) if resources.len() > MAX_SCANNED => {
                let mut is_watched = IdVec::from_vec(vec![false; sampled.scenario.estate.resources.len()]);
                resources.iter().for_each(|resource| is_watched[*resource] = true);
                Some(is_watched)
            }
            _ => None,
        };
        LevelTracker {
            watch: &sampled.watch,
            is_watched,
            seen: None,
            lacking: Vec::new(),
            returned: Vec::new(),
        }
    }

    pub(super) fn level(&mut self, estate: &Estate, world: &World) -> Level {
        let Some(is_watched) = &self.is_watched else { return self.watch.level(estate, world) };
        // One resource that is still down decides the level.
        while let Some(resource) = self.lacking.pop_if(|resource| world.serving(estate, *resource)) {
            self.returned.push(resource);
        }
        if self.lacking.is_empty() {
            let changed = match &self.seen {
                Some(seen) => possibly_changed(estate, world, seen),
                None => world.resources.ids().collect(),
            };
            self.seen.get_or_insert_with(|| ServingSnapshot::of(world)).update(world);
            let candidates = changed.into_iter().chain(self.returned.drain(..));
            self.lacking.extend(
                candidates.filter(|resource| is_watched[*resource] && !world.serving(estate, *resource)),
            );
            self.lacking.sort_unstable();
            self.lacking.dedup();
        }
        if !self.lacking.is_empty() {
            return Level { lacking: 1, looks_well: false };
        }
        let mut services =
            estate.intended.iter().map(|intended| intended.resource).filter(|service| is_watched[*service]);
        let looks_well =
            services.any(|service| ssis::effective(estate, world, service).is_some_and(Effective::is_wrong));
        Level { lacking: u16::from(looks_well), looks_well }
    }
}
