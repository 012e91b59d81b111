//! The level of availability after each step of a run, without looking at every resource of a large cluster.

use super::sampled_estate::SampledEstate;
use super::watch::{Availability, Level};
use crate::decisions::ssis::{self, Effective};
use crate::model::estate::Estate;
use crate::model::ids::{IdVec, ResourceId};
use crate::run::{Seen, may_differ};
use crate::world::World;

/// Up to so many watched resources, it is cheaper to look at all than to find those that have changed.
const MAX_SCANNED: usize = 64;

/// Gives what [`Availability::level`] gives.
#[derive(Clone)]
pub(super) struct Gauge<'a> {
    watch: &'a Availability,
    /// Where many resources must all serve: whether each is one of them.
    is_watched: Option<IdVec<ResourceId, bool>>,
    /// The last world in which changes were looked for.
    seen: Option<Seen>,
    /// The watched resources that did not serve then, without those that were seen to serve since.
    lacking: Vec<ResourceId>,
    /// Those that were seen to serve since; they may have stopped again and be as they were.
    returned: Vec<ResourceId>,
}

impl<'a> Gauge<'a> {
    pub(super) fn of(study: &'a SampledEstate) -> Self {
        let is_watched = match &study.watch {
            Availability::Every(resources) if resources.len() > MAX_SCANNED => {
                let mut is_watched = IdVec::from_vec(vec![false; study.scenario.estate.resources.len()]);
                resources.iter().for_each(|resource| is_watched[*resource] = true);
                Some(is_watched)
            }
            _ => None,
        };
        Gauge { watch: &study.watch, is_watched, seen: None, lacking: Vec::new(), returned: Vec::new() }
    }

    pub(super) fn level(&mut self, estate: &Estate, world: &World) -> Level {
        let Some(is_watched) = &self.is_watched else { return self.watch.level(estate, world) };
        // One resource that still lacks decides the level.
        while let Some(resource) = self.lacking.pop_if(|resource| world.serving(estate, *resource)) {
            self.returned.push(resource);
        }
        if self.lacking.is_empty() {
            let changed = match &self.seen {
                Some(seen) => may_differ(estate, world, seen),
                None => world.resources.ids().collect(),
            };
            self.seen.get_or_insert_with(|| Seen::of(world)).update(world);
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
