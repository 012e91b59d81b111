//! Remembers the availability groups whose replicas have nothing to react to.
//!
//! The engine compares the replicas with the rest of the world after each step, but most steps concern one
//! role. A group is idle if that comparison has changed nothing, and stays so while its inputs are the same.

use crate::containers::shared::CowIdVec;
use crate::model::availability_group::AvailabilityGroup;
use crate::model::estate::Estate;
use crate::model::ids::{EstateId, GroupId, NodeId, NodeSet, ReplicaId, ServiceId};
use crate::world::diagnostics::HealthCheckMode;
use crate::world::links::Links;
use crate::world::replicas::{AvailabilityGroupWorld, ReplicaWorld};
use crate::world::{NodeWorld, ResourceState, RunningService, World};

/// A cache that changes no result. Groups go by their position in [`Estate::availability_groups`].
#[derive(Debug, Clone, Default)]
pub(crate) struct IdleGroups {
    shared: Option<Box<SharedInputs>>,
    groups: Vec<GroupInputs>,
    /// Whether no handler has run since the groups were last compared with their inputs.
    pub(crate) is_current: bool,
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
}

impl RoleInputs {
    #[inline]
    fn read(world: &World, at: usize, group: &AvailabilityGroup, role: GroupId) -> RoleInputs {
        let resource = &world.resources[group.resource];
        let stored = world.replication.availability_groups.get_at(at, group.resource);
        RoleInputs {
            owner: world.groups[role].owner,
            state: resource.state,
            is_broken: resource.broken,
            is_hung: resource.diagnostics.hung,
            is_commit_blocked: resource.faults.is_commit_blocked,
            group: *stored.unwrap_or_else(|| world.availability_group(group.resource)),
        }
    }
}

impl IdleGroups {
    /// Returns whether groups are skipped in this world. A run with every health check skips nothing, so that
    /// tests can compare the two.
    #[inline]
    pub(crate) fn applies(estate: &Estate, world: &World) -> bool {
        estate.availability_groups.len() > 1 && matches!(world.polls, HealthCheckMode::Skipped)
    }

    pub(crate) fn wake_all(&mut self) {
        self.groups.iter_mut().for_each(|group| group.is_idle = false);
    }

    /// Wakes all groups if a node, a service, a link or a setting has changed.
    pub(crate) fn check_shared_inputs(&mut self, estate: &Estate, world: &World) {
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

    /// Returns whether a group was idle when it was last looked at.
    #[inline]
    pub(crate) fn was_idle(&self, at: usize) -> bool {
        self.groups.get(at).is_some_and(|group| group.is_idle)
    }

    /// Returns whether a group is idle, provided that the shared inputs have just been checked.
    #[inline]
    pub(crate) fn is_idle(&self, world: &World, at: usize, group: &AvailabilityGroup) -> bool {
        let known = &self.groups[at];
        known.is_idle
            && known.role.is_some_and(|(role, inputs)| inputs == RoleInputs::read(world, at, group, role))
            && known.replicas.iter().all(|(id, state)| world.replica(*id) == state)
    }

    /// Stores the inputs of a group before its update. If that changes any, the group is not idle.
    pub(crate) fn begin_update(&mut self, estate: &Estate, world: &World, at: usize) {
        let group = &estate.availability_groups[at];
        let role = estate.resources[group.resource].group;
        let known = &mut self.groups[at];
        known.role = Some((role, RoleInputs::read(world, at, group, role)));
        known.replicas.clear();
        known.replicas.extend(group.replicas.iter().map(|id| (*id, *world.replica(*id))));
        known.is_idle = true;
        known.update_count += 1;
    }

    /// `may_rest` says that the next update would read nothing but the inputs that are stored here.
    pub(crate) fn end_update(&mut self, estate: &Estate, world: &World, at: usize, may_rest: bool) {
        self.groups[at].is_idle = may_rest && self.is_idle(world, at, &estate.availability_groups[at]);
        self.check_shared_inputs(estate, world);
    }

    /// Returns a number that stays the same for as long as a group is idle; `None` if it is not.
    #[inline]
    pub(crate) fn idle_period(&self, at: usize) -> Option<u64> {
        self.groups.get(at).filter(|group| group.is_idle).map(|group| group.update_count)
    }
}
