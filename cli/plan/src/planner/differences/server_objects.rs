//! Finds the logins, jobs and other objects that a replica lacks today, and has in the desired estate.

use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact::Gap;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::ReplicaId;
use callboard_sim::model::server_object::{Cost, Difference};
use callboard_text::phrases::name_few;
use callboard_text::side_effects::Cure;
use callboard_validator::change::LiveCluster;

use super::replicas::{availability_group_name, availability_groups, matching_replica};

/// A gap that the desired estate closes.
pub(in crate::planner) struct ClosedGap {
    pub(in crate::planner) gap: Gap,
    pub(in crate::planner) cost: Cost,
    /// Whether the desired estate has the object, but disabled.
    pub(in crate::planner) stays_disabled: bool,
}

fn all_gaps(estate: &Estate, replica: ReplicaId) -> Vec<(Cost, Gap)> {
    let costs = [Cost::NotWorking, Cost::ManualStep, Cost::NoneKnown];
    costs
        .into_iter()
        .flat_map(|cost| Gap::find(estate, replica, cost).into_iter().map(move |gap| (cost, gap)))
        .collect()
}

/// Returns the gaps of a replica that the desired estate closes. It says nothing about a kind that it has not
/// compared, unless it lists the object.
pub(in crate::planner) fn closed_gaps(
    group: AvailabilityGroupView<'_>,
    replica: ReplicaId,
    desired: &LiveCluster,
) -> Vec<ClosedGap> {
    let Some(new) = matching_replica(group, replica, desired) else { return Vec::new() };
    let remaining = all_gaps(desired.estate(), new);
    let closed = |(cost, gap): (Cost, Gap)| {
        let is_stated = desired.estate().replicas[new].compared.contains(&gap.kind)
            || desired.description().lists_server_object(availability_group_name(group), &gap);
        let wanted =
            remaining.iter().map(|(_, one)| one).find(|one| one.kind == gap.kind && one.name == gap.name);
        let is_dropped =
            desired.description().has_user_edits() && leaves_with_its_replica(group, &gap, desired);
        let is_closed =
            is_stated && !is_dropped && wanted.is_none_or(|one| one.difference == Difference::Disabled);
        is_closed.then_some(ClosedGap { gap, cost, stays_disabled: wanted.is_some() })
    };
    all_gaps(group.estate, replica).into_iter().filter_map(closed).collect()
}

/// Returns whether a gap ends because the replicas that have the object leave. A new export would have no table for
/// it either, so deleting the table asks for no copy.
fn leaves_with_its_replica(group: AvailabilityGroupView<'_>, gap: &Gap, desired: &LiveCluster) -> bool {
    let staying = Vec::from_iter(
        group.group.replicas.iter().filter(|id| matching_replica(group, **id, desired).is_some()),
    );
    if staying.len() == group.group.replicas.len() {
        return false;
    }

    let object = group.group.server_objects.iter().find(|one| one.kind == gap.kind && one.name == gap.name);
    object.is_some_and(|one| {
        !one.is_needed
            && !one.is_need_unknown
            && staying.iter().all(|id| one.difference_on(**id) == Some(gap.difference))
    }) && !desired.description().lists_server_object(availability_group_name(group), gap)
}

/// Names the objects that the replicas which stay do not get.
pub(super) fn describe_leaving_objects(current: &LiveCluster, desired: &LiveCluster) -> Vec<String> {
    let describe = |group: AvailabilityGroupView<'_>| {
        let staying =
            group.group.replicas.iter().find(|id| matching_replica(group, **id, desired).is_some())?;
        let mut gaps = Gap::find(group.estate, *staying, Cost::NoneKnown);
        gaps.retain(|gap| leaves_with_its_replica(group, gap, desired));

        let source = gaps.first()?.source.clone()?;
        let names = name_few(gaps.into_iter().map(|gap| gap.name).collect(), "and");
        Some(format!("Save what you still want from {source}. No step copies what only it has: {names}."))
    };
    availability_groups(current).filter_map(describe).collect()
}

/// Says how to create the jobs of change data capture that secondaries lack. No step can do that, because their
/// databases are read-only.
pub(super) fn postponed_cdc_jobs(current: &LiveCluster, desired: &LiveCluster) -> Vec<String> {
    let closed = availability_groups(current)
        .flat_map(|group| group.secondaries().flat_map(move |replica| closed_gaps(group, replica, desired)));
    let describe = |one: ClosedGap| {
        let Cure { step, command, .. } = Cure::of(&one.gap);
        format!("After a failover, {step}: {}", command.unwrap_or_default())
    };
    closed.filter(|one| one.gap.cdc_job().is_some()).map(describe).collect()
}
