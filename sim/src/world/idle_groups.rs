//! Remembers the availability groups whose replicas have nothing to react to.
//!
//! The engine compares the replicas with the rest of the world after each step, but most steps concern one
//! role. A group is idle if that comparison has changed nothing, and stays so while its inputs are the same.
//! Only the inputs that were written to are compared, so a step costs the same for any number of groups.

use crate::containers::shared::CowIdVec;
use crate::containers::write_log::LogReader;
use crate::model::availability_group::AvailabilityGroup;
use crate::model::estate::Estate;
use crate::model::ids::{EstateId, GroupId, Id, NodeId, NodeSet, ReplicaId, ResourceId, ServiceId};
use crate::model::verb::Action;
use crate::world::diagnostics::HealthCheckMode;
use crate::world::links::Links;
use crate::world::replicas::{AvailabilityGroupWorld, ReplicaWorld};
use crate::world::{GroupState, NodeWorld, ResourceState, RunningService, World};

/// A cache that changes no result. Groups go by their position in [`Estate::availability_groups`].
#[derive(Debug, Clone, Default)]
pub(crate) struct IdleGroups {
    shared: Option<Box<SharedInputs>>,
    groups: Vec<GroupInputs>,
    /// The groups that are not idle, in ascending order.
    awake: Vec<usize>,
    readers: Readers,
    last_script_line: Option<u16>,
    /// The owners of groups that are idle only until that node can write to the cluster database again.
    pub(crate) owners_without_quorum: NodeSet,
    /// Whether no handler has run since the groups were last compared with their inputs.
    pub(crate) is_current: bool,
}

/// A reader for each part of the world that holds inputs of single groups.
#[derive(Debug, Clone, Default)]
struct Readers {
    roles: LogReader,
    resources: LogReader,
    groups: LogReader,
    replicas: LogReader,
}

/// A cache is no part of the value that holds it.
impl PartialEq for IdleGroups {
    fn eq(&self, _: &IdleGroups) -> bool {
        true
    }
}

impl Eq for IdleGroups {}

/// The state on which the replicas of all groups depend.
#[derive(Debug, Clone)]
struct SharedInputs {
    estate_address: usize,
    estate: EstateId,
    alive: NodeSet,
    view: NodeSet,
    links: Links,
    nodes: CowIdVec<NodeId, NodeWorld>,
    services: CowIdVec<ServiceId, Option<RunningService>>,
}

#[derive(Debug, Clone, Default)]
struct GroupInputs {
    /// `None` until the first update. Then any write to the group's inputs wakes it.
    role: Option<(GroupId, RoleInputs)>,
    replicas: Vec<(ReplicaId, ReplicaWorld)>,
    is_idle: bool,
    update_count: u64,
}

#[derive(Debug, Clone, Copy, PartialEq)]
struct RoleInputs {
    owner: NodeId,
    state: ResourceState,
    is_broken: bool,
    is_hung: bool,
    is_commit_blocked: bool,
    group: AvailabilityGroupWorld,
    /// Read only during a manual failover.
    destination: Option<NodeId>,
    /// Whether a return to the primary waits for the role.
    is_return_delayed: bool,
}

/// Returns the node that a role is headed for, as long as it is moving, starting or stopping.
pub(crate) fn pending_destination(estate: &Estate, world: &World, role: GroupId) -> Option<NodeId> {
    let state = &world.groups[role];
    let is_pending = state.moving.is_some() || world.group_state(estate, role) == GroupState::Pending;
    is_pending.then(|| state.moving.map_or(state.owner, |moving| moving.to))
}

/// Returns whether a role is moving, starting or stopping, or has a restart pending. A much later retry does not count.
pub(crate) fn is_role_busy(estate: &Estate, world: &World, role: GroupId) -> bool {
    let is_busy = |resource: &ResourceId| {
        let state = &world.resources[*resource];
        state.going_down || state.state == ResourceState::Failed && !state.parked && state.timer.is_some()
    };
    world.groups[role].arriving
        || pending_destination(estate, world, role).is_some()
        || estate.groups[role].resources.iter().any(is_busy)
}

impl RoleInputs {
    #[inline]
    fn read(
        estate: &Estate,
        world: &World,
        at: usize,
        group: &AvailabilityGroup,
        role: GroupId,
    ) -> RoleInputs {
        let resource = &world.resources[group.resource];
        let stored = world.replication.availability_groups.get_at(at, group.resource);
        let stored = *stored.unwrap_or_else(|| world.availability_group(group.resource));
        RoleInputs {
            owner: world.groups[role].owner,
            state: resource.state,
            is_broken: resource.broken,
            is_hung: resource.diagnostics.hung,
            is_commit_blocked: resource.faults.is_commit_blocked,
            group: stored,
            destination: stored.failover_request.and_then(|_| pending_destination(estate, world, role)),
            is_return_delayed: stored.is_move_to_primary_pending && is_role_busy(estate, world, role),
        }
    }
}

impl IdleGroups {
    /// Returns whether groups are skipped in this world. A run with every health check skips nothing, so that
    /// tests can compare the two.
    #[inline]
    pub(crate) fn applies(estate: &Estate, world: &World) -> bool {
        estate.availability_groups.len() > 1
            && matches!(world.polls, HealthCheckMode::Skipped)
            && estate.allows_shortcuts
    }

    /// Returns whether an action writes only to the inputs that are compared here. Any other wakes all groups.
    pub(crate) fn can_follow(action: &Action) -> bool {
        matches!(
            action,
            Action::Failover { .. } | Action::ModifyReplica { .. } | Action::ResumeReplica { .. }
        )
    }

    pub(crate) fn before_script_step(&mut self, line: u16, action: &Action) {
        // Otherwise the cache can be that of another scenario.
        let continues =
            self.last_script_line.replace(line).is_some_and(|last| last.checked_add(1) == Some(line));
        if !continues || !IdleGroups::can_follow(action) {
            self.wake_all();
        }
    }

    /// Reduces the cache to the groups that are awake, which is cheap to keep with each copy of a world.
    pub(crate) fn suspend(&mut self, estate: &Estate, world: &mut World) -> Option<Vec<usize>> {
        (IdleGroups::applies(estate, world) && self.owners_without_quorum.is_empty()).then(|| {
            self.wake_changed(estate, world);
            self.awake.clone()
        })
    }

    /// Continues after [`Self::suspend`], with an estate and a world that have not changed since.
    pub(crate) fn resume(awake: Vec<usize>, estate: &Estate, world: &mut World) -> IdleGroups {
        let mut idle = IdleGroups::default();
        idle.check_shared_inputs(estate, world);
        idle.groups.iter_mut().for_each(|group| group.is_idle = true);
        awake.iter().for_each(|at| idle.groups[*at].is_idle = false);
        idle.awake = awake;
        world.groups.take_writes(&mut idle.readers.roles);
        world.resources.take_writes(&mut idle.readers.resources);
        world.replication.availability_groups.take_writes(&mut idle.readers.groups);
        world.replication.replicas.take_writes(&mut idle.readers.replicas);
        idle
    }

    pub(crate) fn wake_all(&mut self) {
        self.groups.iter_mut().for_each(|group| group.is_idle = false);
        self.owners_without_quorum = NodeSet::EMPTY;
        self.awake.clear();
        self.awake.extend(0..self.groups.len());
    }

    /// Wakes the groups whose inputs have changed.
    pub(crate) fn wake_changed(&mut self, estate: &Estate, world: &mut World) {
        self.check_shared_inputs(estate, world);
        if std::mem::take(&mut self.is_current) || self.awake.len() == self.groups.len() {
            return;
        }
        let groups = &estate.availability_groups;
        let position = |resource: &ResourceId| groups.binary_search_by_key(resource, |one| one.resource).ok();
        let roles = world.groups.take_writes(&mut self.readers.roles).map(GroupId::from_index);
        let resources = world.resources.take_writes(&mut self.readers.resources).map(ResourceId::from_index);
        let mut last = None;
        for role in roles.chain(resources.map(|id| estate.resources[id].group)) {
            if last.replace(role) != Some(role) {
                let members = estate.groups[role].resources.iter();
                for at in
                    members.filter(|id| estate.resources[**id].is_availability_group()).filter_map(position)
                {
                    self.wake_if_changed(estate, world, at);
                }
            }
        }
        // The world has a state for each group and replica, in the order of the estate.
        for at in world.replication.availability_groups.take_writes(&mut self.readers.groups) {
            self.wake_if_changed(estate, world, at);
        }
        let mut last = None;
        for replica in world.replication.replicas.take_writes(&mut self.readers.replicas) {
            let group = estate.replicas[ReplicaId::from_index(replica)].availability_group;
            if last.replace(group) != Some(group)
                && let Some(at) = position(&group)
            {
                self.wake_if_changed(estate, world, at);
            }
        }
    }

    fn wake_if_changed(&mut self, estate: &Estate, world: &World, at: usize) {
        if self.groups[at].is_idle && !self.has_same_inputs(estate, world, at) {
            self.groups[at].is_idle = false;
            self.awake.insert(self.awake.partition_point(|other| *other < at), at);
        }
    }

    /// Wakes all groups if a node, a service, a link or a setting has changed.
    fn check_shared_inputs(&mut self, estate: &Estate, world: &World) {
        let estate_address = std::ptr::from_ref(estate).addr();
        let is_same = self.shared.as_ref().is_some_and(|known| {
            known.estate_address == estate_address
                && known.estate == world.estate
                && known.alive == world.alive
                && known.view == world.view
                && known.nodes.is_same(&world.nodes)
                && known.services.is_same(&world.services)
                && (known.links.is_intact() && world.links.is_intact() || known.links == world.links)
        });
        if is_same && self.groups.len() == estate.availability_groups.len() {
            return;
        }
        self.groups.resize_with(estate.availability_groups.len(), GroupInputs::default);
        self.wake_all();
        self.shared = Some(Box::new(SharedInputs {
            estate_address,
            estate: world.estate,
            alive: world.alive,
            view: world.view,
            links: world.links.clone(),
            nodes: world.nodes.clone(),
            services: world.services.clone(),
        }));
    }

    /// Returns the first position, starting at `from`, that is not known to hold an idle group.
    #[inline]
    pub(crate) fn skip_idle(&self, from: usize) -> usize {
        // While all groups are awake, as after the loss of a node, this spares the search.
        if self.awake.get(from) == Some(&from) {
            return from;
        }
        let next = self.awake.get(self.awake.partition_point(|at| *at < from));
        next.copied().unwrap_or(from.max(self.groups.len()))
    }

    fn has_same_inputs(&self, estate: &Estate, world: &World, at: usize) -> bool {
        let group = &estate.availability_groups[at];
        let known = &self.groups[at];
        known.role.is_some_and(|(role, inputs)| inputs == RoleInputs::read(estate, world, at, group, role))
            && known.replicas.iter().all(|(id, state)| world.replica(*id) == state)
    }

    /// Stores the inputs of a group before its update. If that changes any, the group is not idle.
    pub(crate) fn begin_update(&mut self, estate: &Estate, world: &World, at: usize) {
        let group = &estate.availability_groups[at];
        let role = estate.resources[group.resource].group;
        let known = &mut self.groups[at];
        known.role = Some((role, RoleInputs::read(estate, world, at, group, role)));
        known.replicas.clear();
        known.replicas.extend(group.replicas.iter().map(|id| (*id, *world.replica(*id))));
        known.update_count += 1;
    }

    /// `may_rest` says that the next update would read nothing but the inputs that are stored here.
    pub(crate) fn end_update(&mut self, estate: &Estate, world: &mut World, at: usize, may_rest: bool) {
        if !self.has_same_inputs(estate, world, at) {
            return self.wake_changed(estate, world);
        }
        if may_rest && let Ok(position) = self.awake.binary_search(&at) {
            self.groups[at].is_idle = true;
            self.awake.remove(position);
        }
        self.check_shared_inputs(estate, world);
    }

    /// Returns a number that stays the same for as long as a group is idle; `None` if it is not.
    #[inline]
    pub(crate) fn idle_period(&self, at: usize) -> Option<u64> {
        self.groups.get(at).filter(|group| group.is_idle).map(|group| group.update_count)
    }
}
