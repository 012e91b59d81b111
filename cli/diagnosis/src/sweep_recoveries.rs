//! The recoveries from the downtimes that a sweep found for availability groups.

use callboard_sim::model::scenario::Scenario;
use callboard_sim::sweep::interchangeable::like_availability_groups;
use callboard_sim::verdict::availability::AvailabilityGroupDowntime;
use callboard_sim::verdict::recovery::Recovery;
use callboard_sim::verdict::trial::Trial;
use callboard_sim::world::World;

/// The limit on searches for a recovery times resources.
const MAX_SEARCH_WORK: usize = 4_000;
/// The kinds of downtime that get a search however large the estate is. An answer lists that many.
pub const MIN_SEARCHED_DOWNTIMES: usize = 4;

/// Returns the recovery from each downtime, as far as the budget goes.
pub fn find(scenario: &Scenario, downtimes: &[AvailabilityGroupDowntime]) -> Vec<Option<Recovery>> {
    if downtimes.is_empty() {
        return Vec::new();
    }
    let (estate, world) = (&scenario.estate, &World::unscripted(scenario));
    let like = like_availability_groups(estate, world);
    let budget = (MAX_SEARCH_WORK / estate.resources.len().max(1)).max(MIN_SEARCHED_DOWNTIMES);
    let mut trial = Trial::new(estate.clone());
    let mut kinds = Vec::new();
    let mut found = Vec::new();
    for downtime in downtimes {
        let role = estate.resources[downtime.availability_group].group;
        let kind = (like[role], downtime.fault_sequences.first());
        let is_new = kinds.len() < budget && !kinds.contains(&kind);
        kinds.extend(is_new.then_some(kind));
        let is_searched = is_new || found.len() < budget;
        found.push(if is_searched { downtime.find_recovery(&mut trial) } else { None });
    }
    found
}
