//! Whether one node can take one role over. It collects what the model and the decisions know, so that every
//! command gets the same result.

pub use super::objection::{
    ConditionState, FlawCheck, FlawMeaning, Gravity, Listing, Meaning, Objection, Occasion, Scope,
    meaning_of_flaw,
};
use super::{Gap, services};
use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::placement::possible_owners;
use crate::model::assumptions::Assumption;
use crate::model::availability_group::{ReplicaInstance, SynchronizationState};
use crate::model::estate::Estate;
use crate::model::flaw::{FlawKind, TakeoverCondition};
use crate::model::ids::{GroupId, NodeId, NodeSet, ReplicaId, ResourceId};
use crate::model::object::Object;
use crate::model::resource::ResourceKind;
use crate::model::server_object::Cost;
use crate::model::service::StartType;
use crate::model::time::Millis;
use crate::world::World;

const UNREAD_OWNERS: Objection = Objection::Unread(TakeoverCondition::MayRun, "possible-owners");

/// An objection that a role meets on a node, and that the simulation does not show by itself.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MetObjection {
    pub role: GroupId,
    pub node: NodeId,
    pub objection: Objection,
    pub gravity: Gravity,
}

impl MetObjection {
    /// Lists what a role meets on a node. `world` is the state before the occasion.
    pub fn find(
        estate: &Estate,
        world: &World,
        role: GroupId,
        node: NodeId,
        occasion: Occasion,
    ) -> Vec<MetObjection> {
        let mut all = Vec::new();
        let objections = Readiness::of(estate, world, role, node).objections;
        // No client needs the core group, and a node that lacks something may well be no possible owner.
        let may_be_spared = estate.groups[role].core || objections.contains(&UNREAD_OWNERS);
        for objection in objections {
            let meaning = objection.meaning();
            let gravity = meaning.on(occasion);
            // A move takes nothing from a service that is down already.
            let is_harmless = matches!(objection, Objection::NoService(service) if !world.serving(estate, service))
                || may_be_spared && matches!(objection, Objection::NoService(_) | Objection::NoAddress);
            if !meaning.is_simulated && gravity > Gravity::Irrelevant && !is_harmless {
                all.push(MetObjection { role, node, objection, gravity });
            }
        }
        all
    }

    /// Lists what the replicas on a node meet when it restarts.
    pub fn on_restart(estate: &Estate, world: &World, node: NodeId) -> Vec<MetObjection> {
        let groups = estate
            .availability_groups
            .iter()
            .filter(|group| estate.replica_able_to_run_on(group, node).is_some());
        let roles = groups.map(|group| estate.resources[group.resource].group);
        roles.flat_map(|role| MetObjection::find(estate, world, role, node, Occasion::Restart)).collect()
    }
}

/// The six conditions for one role on one node.
#[derive(Debug, Clone)]
pub struct Readiness {
    pub role: GroupId,
    pub node: NodeId,
    pub objections: Vec<Objection>,
    /// The state of each condition if nothing objects.
    evidence: [ConditionState; 6],
    /// Whether Agent jobs take the log backups of the role's availability group.
    has_backup_jobs: bool,
}

impl Readiness {
    /// Judges each role for clients on each other node that is meant to run it.
    pub fn all(estate: &Estate, world: &World) -> Vec<Readiness> {
        let mut all = Vec::new();
        for (role, group) in estate.groups.pairs() {
            if !group.is_available_storage && !services(estate, role).is_empty() {
                let nodes = targets(estate, world, role);
                all.extend(nodes.iter().map(|node| Readiness::of(estate, world, role, node)));
            }
        }
        all
    }

    pub fn of(estate: &Estate, world: &World, role: GroupId, node: NodeId) -> Readiness {
        let mut objections = Vec::new();
        for (resource, flaw) in estate.flaws_of(role).filter(|(_, flaw)| flaw.node == node) {
            if flaw.kind.stops_start() && estate.resources[resource].is_availability_group() {
                objections.push(Objection::NoRestart(flaw.clone()));
            } else {
                objections.push(Objection::Flaw(resource, flaw.clone()));
            }
        }
        let mut result = Readiness {
            role,
            node,
            objections,
            evidence: [ConditionState::NotApplicable; 6],
            has_backup_jobs: false,
        };
        result.cover(TakeoverCondition::MayRun, true);
        result.object_if(!world.is_alive(node), Objection::NodeDown);
        result.object_if(world.nodes[node].paused, Objection::NodePaused);
        for resource in estate.required_resources(role).filter(|one| !estate.is_helper(*one)) {
            result.check_resource(estate, resource);
        }
        let group = estate.availability_group_in_role(role);
        match group.and_then(|group| Some((group, estate.replica_able_to_run_on(group, node)?))) {
            Some((group, replica)) => {
                let view = AvailabilityGroupView { estate, world, group };
                result.check_failover(view, replica);
                result.check_instance(view, replica);
            }
            None => result.check_placement(estate),
        }
        result
    }

    pub fn state(&self, condition: TakeoverCondition) -> ConditionState {
        let states = self.objections_to(condition).map(|objection| objection.judge().1);
        states.max().unwrap_or(self.evidence[condition as usize])
    }

    pub fn objections_to(&self, condition: TakeoverCondition) -> impl Iterator<Item = &Objection> {
        let needs_agent = condition == TakeoverCondition::StaysProtected && self.has_backup_jobs;
        self.objections.iter().filter(move |objection| {
            objection.judge().0 == condition || needs_agent && stops_agent(objection)
        })
    }

    pub fn object_if(&mut self, holds: bool, objection: Objection) {
        if holds && !self.objections.contains(&objection) {
            self.objections.push(objection);
        }
    }

    /// Notes that a condition applies. It passes only if all of its facts were read.
    pub fn cover(&mut self, condition: TakeoverCondition, is_read: bool) {
        let state = if is_read { ConditionState::Passed } else { ConditionState::NotChecked };
        let known = &mut self.evidence[condition as usize];
        *known = state.max(*known);
    }

    fn check_placement(&mut self, estate: &Estate) {
        let Readiness { role, node, .. } = *self;
        self.object_if(!possible_owners(estate, role).contains(node), Objection::NotPossibleOwner);
        self.object_if(!has_address_on(estate, role, node), Objection::NoAddress);
        let mut members = estate.groups[role].resources.iter();
        let is_unread = members.any(|one| estate.is_unknown(Object::Resource(*one), "possible-owners"));
        self.object_if(is_unread, UNREAD_OWNERS);
    }

    fn check_resource(&mut self, estate: &Estate, id: ResourceId) {
        use TakeoverCondition::{ClientsConnect, HasData, Starts, StaysProtected, Works};
        let resource = &estate.resources[id];
        let node = self.node;
        self.object_if(resource.unreachable_on.contains(node), Objection::OutOfReach);
        match &resource.kind {
            ResourceKind::SqlServer { .. } => {
                let checked = resource.checked_on;
                self.cover(Starts, checked.start.contains(node));
                self.cover(HasData, checked.data.contains(node));
                self.cover(StaysProtected, checked.build.contains(node));
            }
            ResourceKind::GenericService { installed, .. } => {
                let service = installed[node].map(|service| &estate.services[service]);
                let is_unusable = service.is_none_or(|service| service.start_type == StartType::Disabled);
                self.object_if(is_unusable, Objection::NoService(id));
                self.object_if(
                    service.is_some_and(|one| one.is_assumed),
                    Objection::Unread(Starts, "service"),
                );
                self.cover(Starts, true);
                self.cover(Works, estate.intended_config(id).is_some());
            }
            ResourceKind::AvailabilityGroup if estate.availability_group(id).is_none() => {
                TakeoverCondition::ALL.into_iter().for_each(|condition| self.cover(condition, false));
            }
            ResourceKind::NetworkName { .. } => self.cover(ClientsConnect, true),
            ResourceKind::PhysicalDisk => self.cover(HasData, true),
            ResourceKind::Other => {
                self.cover(Starts, false);
                self.cover(Works, false);
            }
            ResourceKind::AvailabilityGroup
            | ResourceKind::IpAddress { .. }
            | ResourceKind::SqlServerAgent => {}
        }
    }

    fn check_failover(&mut self, view: AvailabilityGroupView<'_>, id: ReplicaId) {
        let replica = &view.estate.replicas[id];
        let primary = &view.estate.replicas[view.primary()];
        self.objections.extend(view.all_unfitness(id).map(|why| Objection::Unfit(id, why)));
        let is_automatic = replica.modes.is_automatic() && primary.modes.is_automatic();
        self.object_if(!is_automatic, Objection::ManualFailover);
        self.cover(TakeoverCondition::HasData, true);
        let is_behind = match replica.synchronization_state {
            SynchronizationState::Synchronized => false,
            SynchronizationState::Synchronizing => view.is_synchronous(id),
            SynchronizationState::NotSynchronizing => true,
        };
        let is_cut_off = !view.world.is_alive(self.node) || view.is_older_than_primary(id);
        self.object_if(is_behind || is_cut_off, Objection::NotSynchronized);
        self.object_if(!view.is_synchronous(id), Objection::Asynchronous);
        let unread = Objection::Unread(TakeoverCondition::HasData, "synchronization-state");
        self.object_if(replica.synchronization_state_is_unknown, unread);
        self.objections.extend(long_redo(view, id).map(Objection::LongRedo));
    }

    fn check_instance(&mut self, view: AvailabilityGroupView<'_>, id: ReplicaId) {
        let AvailabilityGroupView { estate, group, .. } = view;
        let replica = &estate.replicas[id];
        let primary = &estate.replicas[view.primary()];
        if matches!(replica.instance, ReplicaInstance::StandAlone(_)) {
            let checked = estate.resources[group.resource].checked_on;
            self.cover(TakeoverCondition::Starts, checked.start.contains(self.node));
        }
        let is_compared = |kind| replica.compared.contains(&kind) && primary.compared.contains(&kind);
        self.cover(TakeoverCondition::Works, group.kinds_left_behind().all(is_compared));
        let gaps = |cost| Some(Gap::find(estate, id, cost)).filter(|gaps| !gaps.is_empty());
        self.objections.extend(gaps(Cost::NotWorking).map(Objection::Gaps));
        self.objections.extend(gaps(Cost::ManualStep).map(Objection::JobsDisabled));
        self.objections.extend(gaps(Cost::NoneKnown).map(Objection::OtherDifferences));
        self.object_if(group.lacks_listener, Objection::NoListener);
        let has_direct_clients = group.direct_clients.iter().any(|one| one.connects_to == view.primary());
        self.object_if(has_direct_clients, Objection::DirectClients);
        self.object_if(changes_listener_account(estate, view.primary(), id), Objection::OtherListenerAccount);
        self.has_backup_jobs = group.replicas.iter().any(|member| estate.replicas[*member].has_backup_job);
        self.cover(
            TakeoverCondition::StaysProtected,
            replica.has_backup_job && replica.product_version.is_some(),
        );
        let is_newer = view.release(view.primary()).is_some_and(|old| Some(old) < view.release(id));
        self.object_if(is_newer, Objection::NewerVersion);
    }
}

/// Returns whether SQL Server Agent does not run on the node, or will not after a restart.
fn stops_agent(objection: &Objection) -> bool {
    objection.flaw().is_some_and(|flaw| {
        matches!(meaning_of_flaw(flaw.kind).counts_as, FlawKind::AgentStopped | FlawKind::AgentCannotLogOn)
    })
}

/// Returns the other nodes that are meant to run a role. One short list of possible owners is more often an
/// oversight than a wish, so a role that has nowhere to go is judged wherever one of its resources may run.
fn targets(estate: &Estate, world: &World, role: GroupId) -> NodeSet {
    if let Some(group) = estate.availability_group_in_role(role) {
        let view = AvailabilityGroupView { estate, world, group };
        return view.secondaries().map(|replica| view.replica_node(replica)).collect();
    }
    let owner = NodeSet::of(world.groups[role].owner);
    let others = possible_owners(estate, role).difference(owner);
    if !others.is_empty() {
        return others;
    }
    let members = estate.groups[role].resources.iter().map(|one| estate.resources[*one].possible_owners);
    members.fold(NodeSet::EMPTY, NodeSet::union).difference(owner)
}

pub(crate) fn has_address_on(estate: &Estate, role: GroupId, node: NodeId) -> bool {
    let fits = |resource: ResourceId| !estate.is_outside_subnet(resource, node);
    estate.required_resources(role).all(|one| fits(one) && estate.resources[one].depends_on.satisfied(fits))
}

/// Returns the redo time of a synchronous replica, if it is too long for a failover target.
pub(crate) fn long_redo(view: AvailabilityGroupView<'_>, replica: ReplicaId) -> Option<Millis> {
    let limit = view.estate.assumptions.time(Assumption::TolerableRedo);
    view.estate.replicas[replica].redo_time.filter(|time| *time > limit && view.is_synchronous(replica))
}

/// Returns whether a failover takes the listener to another account than the one with its SPN (`ag:AG-80`).
/// Where the estate states calls to the role, they are simulated instead.
pub(crate) fn changes_listener_account(estate: &Estate, from: ReplicaId, to: ReplicaId) -> bool {
    let (from, to) = (&estate.replicas[from], &estate.replicas[to]);
    let role = estate.resources[from.availability_group].group;
    from.listener_account.zip(to.listener_account).is_some_and(|(a, b)| a != b)
        && estate.call_graph.service_roles().all(|called| called != role)
}
