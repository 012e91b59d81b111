//! The recoveries from the downtimes that a sweep found for availability groups.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::sweep::interchangeable::like_availability_groups;
use callboard_sim::verdict::availability::AvailabilityGroupDowntime;
use callboard_sim::verdict::recovery::{Recovery, Way};
use callboard_sim::verdict::trial::Trial;
use callboard_sim::world::World;

/// The limit on searches for a recovery times resources, where the recovery is only advice.
const MAX_SEARCH_WORK: usize = 4_000;
/// The kinds of downtime that get a search however large the estate is. An answer lists that many.
pub(crate) const MIN_SEARCHED_DOWNTIMES: usize = 4;

/// Returns the recovery from each downtime, and whether a fix ends it without data loss. The budget limits only
/// the first, because the risk to the data depends on the second.
pub(crate) fn find(
    scenario: &Scenario,
    downtimes: &[AvailabilityGroupDowntime],
) -> Vec<(Option<Recovery>, bool)> {
    if downtimes.is_empty() {
        return Vec::new();
    }
    let (estate, world) = (&scenario.estate, &World::unscripted(scenario));
    let like = like_availability_groups(estate, world);
    let has_unfit_replica = |downtime: &AvailabilityGroupDowntime| {
        estate.availability_group(downtime.availability_group).is_some_and(|group| {
            let view = AvailabilityGroupView { estate, world, group };
            group.replicas.iter().any(|replica| view.unfitness(*replica).is_some())
        })
    };
    let budget = (MAX_SEARCH_WORK / estate.resources.len().max(1)).max(MIN_SEARCHED_DOWNTIMES);
    let mut trial = Trial::new(estate.clone());
    let mut kinds: Vec<(_, bool)> = Vec::new();
    let mut found = Vec::new();
    for downtime in downtimes {
        let role = estate.resources[downtime.availability_group].group;
        let kind = (like[role], downtime.fault_sequences.first());
        let known = kinds.iter().find(|(other, _)| *other == kind).map(|(_, has_fix)| *has_fix);
        let is_searched =
            found.len() < budget || known.is_none() && (kinds.len() < budget || has_unfit_replica(downtime));
        let recovery = if is_searched { downtime.find_recovery(&mut trial) } else { None };
        let has_lossless_fix = match is_searched {
            true => recovery.iter().flat_map(|one| &one.ways).any(is_lossless_fix),
            false => known == Some(true),
        };
        if is_searched && known.is_none() {
            kinds.push((kind, has_lossless_fix));
        }
        found.push((recovery, has_lossless_fix));
    }
    found
}

fn is_lossless_fix(way: &Way) -> bool {
    !way.loses_data && !way.path.needs_repair() && way.path.steps.iter().any(|step| step.fix.is_some())
}
