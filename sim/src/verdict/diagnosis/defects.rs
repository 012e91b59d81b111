//! The one list of what is broken in the stated state of a cluster, and which of its entries are outages.

use crate::call_chain::count_broken_chains;
use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::served::UnservedStore;
use crate::decisions::ssis::EffectiveConfig;
use crate::impact::fix::is_primary;
use crate::impact::headroom::{FullLog, NearlyFullLog};
use crate::impact::{self, Gap};
use crate::model::availability_group::SynchronizationState;
use crate::model::distributed::Link;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use crate::model::object::Object;
use crate::model::resource::ResourceKind;
use crate::model::scenario::Scenario;
use crate::model::server_object::{Cost, ServerObjectKind};
use crate::model::spelling::same_name;
use crate::model::stall::{Excess, Stall};
use crate::model::unknown::{UnknownFact, WarningKind};
use crate::second_hop::listed::unserved_now;
use crate::verdict::availability::SYNCHRONIZATION_STATE_KEY;
use crate::verdict::lacks_quorum;
use crate::world::World;

/// Something that is wrong before any further failure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Defect {
    /// The nodes that run have no quorum.
    NoQuorum,
    /// Clients can't use these resources of a role.
    Offline(GroupId, Vec<ResourceId>),
    /// A service is Online with a wrong configuration.
    WrongConfiguration(ResourceId, EffectiveConfig),
    /// This many chains of calls fail.
    BrokenChains(usize),
    /// A node is down.
    NodeDown(NodeId),
    /// The witness has no vote.
    WitnessOffline(ResourceId),
    /// A secondary replica gets no data.
    ReplicaWithoutData(ReplicaId),
    /// A synchronous replica has not caught up.
    ReplicaBehind(ReplicaId),
    /// A node takes no roles.
    NodePaused(NodeId),
    /// The cluster runs without a majority, because somebody has forced quorum.
    ForcedQuorum,
    /// A replica was further behind than the assumption `tolerable-lag`, or had too long a queue.
    ReplicaFarBehind(ReplicaId),
    /// A synchronous replica needed longer for its redo queue than the assumption `tolerable-redo`.
    LongRedo(ReplicaId),
    /// A link of this availability group to another cluster is disconnected, unhealthy or far behind.
    BrokenLink(ResourceId, Link),
    /// A log on this primary is full and cannot grow.
    LogFull(ReplicaId, FullLog),
    /// A log on this primary is nearly full, and the next log backup will not free it.
    LogNearlyFull(ReplicaId, NearlyFullLog),
    /// These logins are needed, and do not work on this primary.
    LockedOut(ReplicaId, Vec<Gap>),
    /// This database is suspect, or otherwise not online, on this primary.
    DatabaseUnusable(ReplicaId, String),
    /// SSIS does not serve this store on the node to which its clients connect.
    PackagesUnserved(UnservedStore),
    /// This instance is stopped. It is the failover partner of a group whose replicas were not read.
    PartnerStopped(ResourceId, String),
}

/// The order in which answers list defects.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub enum Urgency {
    /// Two primaries lose more data with every commit.
    SplitBrain,
    Outage,
    /// An outage that somebody may have intended.
    TakenOffline,
    Other,
}

impl Defect {
    /// Returns whether clients cannot connect, log in or write now.
    pub fn is_outage(&self, estate: &Estate) -> bool {
        match self {
            Defect::NoQuorum | Defect::LogFull(..) | Defect::LockedOut(..) | Defect::DatabaseUnusable(..) => {
                true
            }
            Defect::Offline(..) => !self.resources_missed_by_clients(estate).is_empty(),
            Defect::WrongConfiguration(..)
            | Defect::PackagesUnserved(_)
            | Defect::BrokenChains(_)
            | Defect::NodeDown(_)
            | Defect::NodePaused(_)
            | Defect::WitnessOffline(_)
            | Defect::ForcedQuorum
            | Defect::ReplicaWithoutData(_)
            | Defect::PartnerStopped(..)
            | Defect::ReplicaBehind(_)
            | Defect::ReplicaFarBehind(_)
            | Defect::LongRedo(_)
            | Defect::BrokenLink(..)
            | Defect::LogNearlyFull(..) => false,
        }
    }

    /// Lists the offline resources that clients use. They do not use SQL Server Agent, or the cluster's own name.
    pub fn resources_missed_by_clients(&self, estate: &Estate) -> Vec<ResourceId> {
        let Defect::Offline(_, resources) = self else { return Vec::new() };
        let is_used = |one: &ResourceId| {
            impact::is_needed_by_clients(estate, *one)
                && estate.resources[*one].kind != ResourceKind::SqlServerAgent
        };
        resources.iter().copied().filter(is_used).collect()
    }

    #[doc(hidden)]
    pub fn urgency(&self, estate: &Estate) -> Urgency {
        let is_stopped = |one: &ResourceId| !estate.resources[*one].persistent_state;
        let has_failed = |one: &ResourceId| estate.resources[*one].starts_failed;

        if self.replica().is_some_and(|id| estate.stalls(id).contains(&Stall::SecondPrimary)) {
            Urgency::SplitBrain
        } else if !self.is_outage(estate) {
            Urgency::Other
        } else if let Defect::Offline(role, resources) = self
            && resources.iter().all(is_stopped)
            && !estate.groups[*role].resources.iter().any(has_failed)
        {
            Urgency::TakenOffline
        } else {
            Urgency::Outage
        }
    }

    /// Returns the role that is broken; `None` for a defect of a node or of the whole cluster.
    pub fn role(&self, estate: &Estate) -> Option<GroupId> {
        let resource = match *self {
            Defect::Offline(role, _) => return Some(role),
            Defect::WrongConfiguration(resource, _)
            | Defect::BrokenLink(resource, _)
            | Defect::PartnerStopped(resource, _) => resource,
            Defect::ReplicaWithoutData(replica)
            | Defect::ReplicaBehind(replica)
            | Defect::ReplicaFarBehind(replica)
            | Defect::LongRedo(replica)
            | Defect::LogFull(replica, _)
            | Defect::LogNearlyFull(replica, _)
            | Defect::LockedOut(replica, _)
            | Defect::DatabaseUnusable(replica, _) => estate.replicas[replica].availability_group,
            Defect::NoQuorum
            | Defect::ForcedQuorum
            | Defect::WitnessOffline(_)
            | Defect::PackagesUnserved(_)
            | Defect::BrokenChains(_)
            | Defect::NodeDown(_)
            | Defect::NodePaused(_) => return None,
        };
        Some(estate.resources[resource].group)
    }

    /// Returns the database on the primary that is broken, if it is one.
    pub fn database(&self) -> Option<&str> {
        if let Defect::LogFull(_, FullLog { database, .. })
        | Defect::LogNearlyFull(_, NearlyFullLog { log: FullLog { database, .. }, .. })
        | Defect::DatabaseUnusable(_, database) = self
        {
            Some(database)
        } else {
            None
        }
    }

    /// Returns the lockout that some gaps of a replica cause now: they are logins, and the replica is the primary.
    pub fn of_gaps(estate: &Estate, replica: ReplicaId, gaps: &[Gap]) -> Option<Defect> {
        if !is_primary(estate, replica) {
            return None;
        }
        let logins = Vec::from_iter(gaps.iter().filter(|gap| gap.kind == ServerObjectKind::Login).cloned());
        (!logins.is_empty()).then_some(Defect::LockedOut(replica, logins))
    }

    /// Returns the replica that is broken, if it is one.
    pub fn replica(&self) -> Option<ReplicaId> {
        match *self {
            Defect::ReplicaWithoutData(replica)
            | Defect::ReplicaBehind(replica)
            | Defect::LongRedo(replica)
            | Defect::ReplicaFarBehind(replica) => Some(replica),
            _ => None,
        }
    }
}

/// Lists what is broken in the stated state, the worst kind first.
pub fn find_defects(estate: &Estate) -> Vec<Defect> {
    if let Some(today) = with_stopped_primaries(estate) {
        return find_defects(&today);
    }

    let (world, nodes) = (World::new(&Scenario::without_script(estate.clone())), &estate.cluster.nodes);
    let mut all = Vec::new();
    if lacks_quorum(estate) {
        all.push(Defect::NoQuorum);
    } else {
        all.extend(estate.groups.ids().filter_map(|role| offline_resources(estate, &world, role)));
    }
    all.extend(AvailabilityGroupView::all(estate, &world).flat_map(primary_defects));
    let wrong = impact::wrong_configurations(estate, &world).into_iter();
    all.extend(wrong.map(|(service, effective)| Defect::WrongConfiguration(service, effective)));
    all.extend(unserved_now(estate, &world).into_iter().map(Defect::PackagesUnserved));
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

/// Lists what keeps clients from the databases of a group, or soon will, whatever the state of its resource.
fn primary_defects(view: AvailabilityGroupView<'_>) -> Vec<Defect> {
    let estate = view.estate;
    let primary = view.group.initial_primary;
    let health = &estate.replicas[primary].health;

    let full = FullLog::find(&view.group.logs, &health.disk_space);
    let mut all = Vec::from_iter(full.into_iter().map(|log| Defect::LogFull(primary, log)));
    // The databases of a group that is offline wait for it in RECOVERY_PENDING.
    if estate.resources[view.group.resource].starts_online {
        let unusable = health.unusable_databases.iter();
        all.extend(unusable.map(|(name, _)| Defect::DatabaseUnusable(primary, name.clone())));
    }
    all.extend(Defect::of_gaps(estate, primary, &Gap::find(estate, primary, Cost::NotWorking)));
    all.extend(NearlyFullLog::find_held(view).into_iter().map(|log| Defect::LogNearlyFull(primary, log)));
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
        if !group.is_primary_stopped && estate.replicas[group.initial_primary].health.is_instance_stopped {
            today.get_or_insert_with(|| estate.clone()).availability_groups[position].is_primary_stopped =
                true;
        }
    }
    today
}

fn offline_resources(estate: &Estate, world: &World, role: GroupId) -> Option<Defect> {
    let group = &estate.groups[role];
    let is_down = |one: &ResourceId| !world.serving(estate, *one) && !estate.is_helper(*one);
    let mut down: Vec<ResourceId> = impact::services(estate, role).into_iter().filter(is_down).collect();
    if down.is_empty() {
        let is_wanted = |one: &ResourceId| {
            let resource = &estate.resources[*one];
            (resource.starts_failed || resource.persistent_state)
                && !estate.is_alternative(*one)
                && estate.cluster.witness.is_none_or(|witness| witness.resource != *one)
        };
        down.extend(group.resources.iter().copied().filter(is_wanted).filter(is_down));
    }
    for agent in idle_agents(estate, world, role) {
        if !down.contains(&agent) {
            down.push(agent);
        }
    }
    (!down.is_empty() && !group.is_available_storage).then_some(Defect::Offline(role, down))
}

/// Without its Agent, a running instance takes no backups, also if somebody has stopped that on purpose.
fn idle_agents(estate: &Estate, world: &World, role: GroupId) -> impl Iterator<Item = ResourceId> {
    let members = estate.groups[role].resources.iter().copied();
    let has_running_instance = members.clone().any(|one| {
        matches!(estate.resources[one].kind, ResourceKind::SqlServer { .. }) && world.serving(estate, one)
    });
    members.filter(move |one| {
        let agent = &estate.resources[*one];
        has_running_instance
            && agent.kind == ResourceKind::SqlServerAgent
            && !agent.starts_online
            && !agent.starts_failed
    })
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
        group.is_primary_stopped &= estate.replicas[group.initial_primary].instance != instance;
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
