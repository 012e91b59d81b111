//! The one list of what is broken in the stated state of a cluster.

use crate::call_chain::count_broken_chains;
use crate::decisions::availability::AvailabilityGroupView;
use crate::impact::fix::is_primary;
use crate::impact::headroom::NearlyFullLog;
use crate::impact::{self, Gap};
use crate::model::availability_group::SynchronizationState;
use crate::model::estate::Estate;
use crate::model::ids::{ReplicaId, ResourceId};
use crate::model::object::Object;
use crate::model::scenario::Scenario;
use crate::model::spelling::same_name;
use crate::model::stall::Excess;
use crate::model::unknown::{UnknownFact, WarningKind};
use crate::second_hop::listed::unserved_now;
use crate::verdict::availability::SYNCHRONIZATION_STATE_KEY;
use crate::verdict::lacks_quorum;
use crate::working::{self, Defect};
use crate::world::World;

impl Defect {
    /// Returns the lockout that some gaps of a replica cause now: they are logins, and the replica is the primary.
    pub fn of_gaps(estate: &Estate, replica: ReplicaId, gaps: &[Gap]) -> Option<Defect> {
        working::lockout(replica, gaps).filter(|_| is_primary(estate, replica))
    }
}

/// Lists what is broken in the stated state, the worst kind first.
pub fn find_defects(estate: &Estate) -> Vec<Defect> {
    if let Some(today) = with_stopped_primaries(estate) {
        return find_defects(&today);
    }
    // Such an export shows the state of no other node, role or replica.
    if !estate.nodes_without_quorum().is_empty() {
        return vec![Defect::NoQuorum];
    }

    let (world, nodes) = (World::new(&Scenario::without_script(estate.clone())), &estate.cluster.nodes);
    let of_roles = estate.groups.ids().flat_map(|role| working::own_defects(estate, &world, role));
    let (mut all, others): (Vec<_>, Vec<_>) = of_roles.partition(|one| matches!(one, Defect::Offline(..)));
    if lacks_quorum(estate) {
        all = vec![Defect::NoQuorum];
    }
    all.extend(others);
    for view in AvailabilityGroupView::all(estate, &world) {
        let logs = NearlyFullLog::find_held(view).into_iter();
        all.extend(logs.map(|log| Defect::LogNearlyFull(view.group.initial_primary, log)));
    }
    // SSIS outside the cluster belongs to no role.
    if estate.intended.is_empty() {
        all.extend(unserved_now(estate, &world).into_iter().map(Defect::PackagesUnserved));
    }
    all.extend(Some(count_broken_chains(estate)).filter(|count| *count > 0).map(Defect::BrokenChains));
    if estate.cluster.starts_forced {
        all.push(Defect::ForcedQuorum);
    }
    all.extend(nodes.ids().filter(|node| !nodes[*node].starts_up).map(Defect::NodeDown));
    let witness = estate.cluster.witness.map(|witness| witness.resource);
    all.extend(witness.filter(|one| !estate.resources[*one].starts_online).map(Defect::WitnessOffline));
    for view in AvailabilityGroupView::all(estate, &world) {
        all.extend(view.secondaries().flat_map(|replica| replica_defects(view, replica)));
    }
    all.extend(stopped_partners(estate));
    let broken = estate.links().filter(|(_, link)| link.is_at_fault());
    all.extend(broken.map(|(group, link)| Defect::BrokenLink(group, link.clone())));
    all.extend(
        nodes.ids().filter(|id| nodes[*id].starts_up && nodes[*id].starts_paused).map(Defect::NodePaused),
    );
    all.sort_by_cached_key(|defect| defect.urgency(estate));
    all
}

/// Without replicas, an estate has only an import warning for a stopped instance.
fn stopped_partners(estate: &Estate) -> impl Iterator<Item = Defect> {
    let states = estate.import_warnings.iter().filter_map(|warning| warning.state.as_ref());
    states.filter(|state| state.kind == WarningKind::Stopped).filter_map(|state| {
        let name = state.availability_group.as_ref()?;
        let group = estate.resources.find(|one| one.is_availability_group() && same_name(&one.name, name))?;
        estate
            .availability_group(group)
            .is_none()
            .then(|| Defect::PartnerStopped(group, state.object.clone()))
    })
}

/// Returns whether an availability group is Online in the stated state, but lacks the secondaries to commit.
pub fn cannot_commit(estate: &Estate, resource: ResourceId) -> bool {
    estate.availability_group(resource).is_some_and(|group| group.required_synchronized_secondaries > 0)
        && World::new(&Scenario::without_script(estate.clone())).cannot_commit(estate, resource)
}

/// Reverses [`Estate::ignore_stopped_primaries`], which must not hide the outage. `None` if nothing changes.
fn with_stopped_primaries(estate: &Estate) -> Option<Estate> {
    let mut today = None;
    for (position, group) in estate.availability_groups.iter().enumerate() {
        if !group.is_primary_stopped() && estate.replicas[group.initial_primary].health.is_instance_stopped {
            let copy = today.get_or_insert_with(|| estate.clone());
            copy.availability_groups[position].stopped_instances.push(group.initial_primary);
        }
    }
    today
}

/// A stopped database, log that has not arrived and log that has not been redone are three defects, each with its own
/// fix.
fn replica_defects(view: AvailabilityGroupView<'_>, replica: ReplicaId) -> Vec<Defect> {
    let is_stopped =
        view.estate.replicas[replica].synchronization_state == SynchronizationState::NotSynchronizing;
    let stop = is_stopped.then_some(Defect::ReplicaWithoutData(replica));
    let Some(state) = view.estate.moving_state(replica) else { return Vec::from_iter(stop) };

    let excess = view.estate.excess_backlog(replica);
    // The redo queue may be that of the stopped database, unless the last commits of the others confirm it.
    let redo = impact::readiness::long_redo(view, replica)
        .filter(|_| !is_stopped || matches!(excess, Some(Excess::RedoLag(_))))
        .map(|_| Defect::LongRedo(replica));
    let lag = match excess {
        _ if state == SynchronizationState::Synchronizing && view.is_synchronous(replica) => {
            Some(Defect::ReplicaBehind(replica))
        }
        Some(Excess::RedoLag(_) | Excess::RedoTime(_)) if redo.is_some() => None,
        Some(_) => Some(Defect::ReplicaFarBehind(replica)),
        None => None,
    };
    [stop, lag, redo].into_iter().flatten().collect()
}

/// Returns the estate with its nodes, witness and replicas repaired; `None` if they need no repair. Roles
/// that are offline stay so, because no other role needs them to fail over, except a shared volume.
pub(super) fn repair(estate: &Estate, defects: &[Defect]) -> Option<Estate> {
    let mut repaired = None;
    for defect in defects {
        match *defect {
            Defect::NodeDown(node) | Defect::NodePaused(node) => {
                let estate = repaired.get_or_insert_with(|| estate.clone());
                let stated = &mut estate.cluster.nodes[node];
                (stated.starts_up, stated.starts_paused) = (true, false);
                let replicas: Vec<ReplicaId> =
                    estate.replicas.ids().filter(|one| estate.replica_nodes(*one).contains(node)).collect();
                replicas.into_iter().for_each(|replica| synchronize(estate, replica));
            }
            Defect::WitnessOffline(witness) => {
                let stated = &mut repaired.get_or_insert_with(|| estate.clone()).resources[witness];
                (stated.starts_online, stated.starts_failed, stated.persistent_state) = (true, false, true);
            }
            Defect::ReplicaWithoutData(replica) | Defect::ReplicaBehind(replica) => {
                synchronize(repaired.get_or_insert_with(|| estate.clone()), replica);
            }
            Defect::Offline(role, ref down)
                if estate.database_disks.shared_volumes.iter().any(|(_, volume)| down.contains(volume)) =>
            {
                let estate = repaired.get_or_insert_with(|| estate.clone());
                estate.groups[role].persistent_state = true;
                for volume in down {
                    let stated = &mut estate.resources[*volume];
                    (stated.starts_online, stated.starts_failed, stated.persistent_state) =
                        (true, false, true);
                }
            }
            Defect::NoQuorum if !estate.nodes_without_quorum().is_empty() => {
                let estate = repaired.get_or_insert_with(|| estate.clone());
                estate.cluster.nodes.iter_mut().for_each(|node| node.starts_up = true);
                estate
                    .resources
                    .iter_mut()
                    .for_each(|one| one.starts_online |= one.persistent_state && !one.starts_failed);
                estate.availability_groups.iter_mut().for_each(|group| group.stopped_instances.clear());
            }
            Defect::ForcedQuorum => {
                repaired.get_or_insert_with(|| estate.clone()).cluster.starts_forced = false;
            }
            Defect::NoQuorum
            | Defect::ReplicaFarBehind(_)
            | Defect::LongRedo(_)
            | Defect::BrokenLink(..)
            | Defect::PartnerStopped(..)
            | Defect::LogFull(..)
            | Defect::LogNearlyFull(..)
            | Defect::LockedOut(..)
            | Defect::DatabaseUnusable(..)
            | Defect::Offline(..)
            | Defect::WrongConfiguration(..)
            | Defect::PackagesUnserved(_)
            | Defect::BrokenChains(_) => {}
        }
    }
    repaired
}

fn synchronize(estate: &mut Estate, replica: ReplicaId) {
    let stated = &mut estate.replicas[replica];
    stated.health.unusable_databases.clear();
    stated.synchronization_state = match stated.modes.is_synchronous() {
        true => SynchronizationState::Synchronized,
        false => SynchronizationState::Synchronizing,
    };
    // SQL Server puts a partner back among the possible owners when it is ready (`ag:AG-42`).
    let groups = estate.availability_groups.iter_mut().filter(|group| group.replicas.contains(&replica));
    groups.for_each(|group| group.initial_possible_owners = None);

    // Its instance then runs, also for the groups of which it is the primary.
    let instance = estate.replicas[replica].instance;
    for group in &mut estate.availability_groups {
        group.stopped_instances.retain(|one| estate.replicas[*one].instance != instance);
    }
}

pub(super) fn unread_states(estate: &Estate) -> Vec<UnknownFact> {
    let replicas = estate.availability_groups.iter().filter(|group| {
        let mut secondaries = group.replicas.iter().filter(|one| **one != group.initial_primary);
        secondaries.any(|one| estate.replicas[*one].synchronization_state_is_unknown)
    });
    let replicas = replicas
        .map(|group| UnknownFact { of: Object::Resource(group.resource), key: SYNCHRONIZATION_STATE_KEY });
    estate.unknown.iter().copied().filter(|fact| fact.key == "state").chain(replicas).collect()
}
