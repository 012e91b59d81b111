//! The actions that may help in a state. Only a simulation shows whether they do.

use crate::decisions::availability::AvailabilityGroupView;
use crate::decisions::{affinity, placement};
use crate::model::availability_group::ReplicaInstance;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeId, NodeSet, ReplicaId};
use crate::model::network::LinkSelection;
use crate::model::replica_health::ReportedRole;
use crate::model::resource::ResourceKind;
use crate::model::scenario::ScriptStep;
use crate::model::verb::{Action, Fault, ResumeFailback, ServiceTarget, StartKind};
use crate::world::{ClusterService, Machine, World};

/// A state of the cluster, as a source of candidates.
#[derive(Clone, Copy)]
pub(super) struct Candidates<'a> {
    pub(super) estate: &'a Estate,
    pub(super) world: &'a World,
    /// The state in which the recovery began.
    pub(super) start: (&'a Estate, &'a World),
    /// The nodes to which no role is to go.
    pub(super) avoided: NodeSet,
}

impl<'a> Candidates<'a> {
    /// Returns the repairs of everything but nodes. The script and the estate name what has failed.
    pub(super) fn repairs(self, script: &[ScriptStep]) -> Vec<Action> {
        let mut repairs = Vec::new();
        let scripted = script.iter().filter_map(|step| step.action.action_ending_fault());
        for end in self.repairs_of_stated_adapters().into_iter().chain(scripted) {
            let applies = match end {
                Action::NetworkHeal(_) => !self.world.links.is_intact(),
                // A person ends a hung service instead.
                Action::FaultEnds(fault) => !matches!(fault, Fault::ServiceHang(_)),
                _ => false,
            };
            if applies && !repairs.contains(&end) {
                repairs.push(end);
            }
        }
        repairs.extend((!self.world.witness_reachable).then_some(Action::WitnessReturn));
        repairs
    }

    fn repairs_of_stated_adapters(self) -> Vec<Action> {
        let mut links = Vec::new();
        for (id, network) in self.estate.cluster.networks.pairs() {
            let failed = network.failed_adapters;
            if failed.len() > 1 && failed == network.nodes {
                links.push(LinkSelection::Network(id));
            } else {
                links.extend(failed.iter().map(|node| LinkSelection::Adapters { node, on: Some(id) }));
            }
        }
        links.into_iter().map(Action::NetworkHeal).collect()
    }

    pub(super) fn power_ons(self, how: StartKind) -> Vec<Action> {
        let off = self.world.nodes.pairs().filter(|(_, state)| state.machine == Machine::Off);
        off.map(|(node, _)| Action::NodeStart { node, how }).collect()
    }

    pub(super) fn cluster_service_starts(self) -> Vec<Action> {
        // The export shows that these nodes get no quorum without the others.
        let without_quorum = self.estate.nodes_without_quorum();
        if without_quorum == self.running_machines()
            && without_quorum != self.estate.cluster.all_nodes()
            && self.world.working_members().is_empty()
        {
            return Vec::new();
        }
        let start = |node: NodeId| {
            let state = &self.world.nodes[node];
            let how = state.quarantined_until.map_or(StartKind::Normal, |_| StartKind::ClearQuarantine);
            (state.cluster == ClusterService::Stopped).then_some(Action::NodeStart { node, how })
        };
        self.running_machines().iter().filter_map(start).collect()
    }

    pub(super) fn node_resumes(self) -> Vec<Action> {
        let paused = self
            .world
            .working_members()
            .difference(self.avoided)
            .iter()
            .filter(|node| self.world.nodes[*node].paused);
        paused.map(|node| Action::Resume { node, failback: Some(ResumeFailback::No) }).collect()
    }

    pub(super) fn kills_of_hung_services(self) -> Vec<Action> {
        let (estate, world) = (self.estate, self.world);
        let services = world.services.pairs().filter_map(|(service, running)| {
            let running = running.filter(|running| running.hung)?;
            Some(running.by.map_or(ServiceTarget::Service(service), ServiceTarget::Resource))
        });
        let resources = world.resources.pairs().filter(|(resource, state)| {
            state.diagnostics.hung && estate.availability_group(*resource).is_none()
        });
        let resources = resources.map(|(resource, _)| ServiceTarget::Resource(resource));
        services.chain(resources).map(Action::ServiceKill).collect()
    }

    /// Returns the starts of the stand-alone instances of SQL Server, which the cluster does not start.
    pub(super) fn instance_starts(self) -> Vec<Action> {
        let (estate, world, machines) = (self.estate, self.world, self.running_machines());
        let mut services: Vec<_> = (estate.replicas.iter())
            .filter_map(|replica| match replica.instance {
                ReplicaInstance::StandAlone(service) => Some(service),
                ReplicaInstance::Clustered(_) => None,
            })
            .filter(|service| {
                world.services[*service].is_none() && machines.contains(estate.services[*service].node)
            })
            .collect();
        services.sort_unstable();
        services.dedup();
        let unlisted = world.replication.stopped_instances.ids().map(ServiceTarget::Resource);
        services.into_iter().map(ServiceTarget::Service).chain(unlisted).map(Action::ServiceStart).collect()
    }

    /// Returns the resumes of data movement that lose nothing.
    pub(super) fn replica_resumes(self) -> Vec<Action> {
        self.resumes_of(|replica| !self.world.replica(replica).has_diverged)
    }

    /// Returns the resumes of data movement that roll back what the new primary lacks.
    pub(super) fn rollbacks(self) -> Vec<Action> {
        self.resumes_of(|replica| self.world.replica(replica).has_diverged)
    }

    fn resumes_of(self, is_wanted: impl Fn(ReplicaId) -> bool) -> Vec<Action> {
        let mut resumes = Vec::new();
        for view in AvailabilityGroupView::all(self.estate, self.world) {
            let suspended = (view.secondaries()).filter(|one| {
                self.world.replica(*one).is_suspended
                    && view.is_replica_up(*one)
                    && !view.needs_more_than_resume(*one)
                    && !self.estate.is_disconnected_without_reason(*one)
                    && !view.has_damaged_database(*one)
                    && is_wanted(*one)
            });
            resumes.extend(suspended.map(|one| Action::ResumeReplica {
                availability_group: view.group.resource,
                node: view.replica_node(one),
            }));
        }
        resumes
    }

    /// Returns the start of a role, unless a fault is certain to fail it on every node.
    pub(super) fn online(self, role: GroupId) -> Option<Action> {
        let mut members = self.world.working_members().iter();
        members.any(|node| self.may_run_on(role, node)).then_some(Action::OnlineGroup(role))
    }

    /// Returns the move of a role to a node and its start there, after the roles that anti-affinity keeps it
    /// apart from have left. The role of an availability group with replicas is moved by SQL Server only.
    pub(super) fn start_on(self, role: GroupId, node: NodeId) -> Option<Vec<Action>> {
        let (estate, world) = (self.estate, self.world);
        if self.group_in(role).is_some() || !self.may_run_on(role, node) {
            return None;
        }
        let is_forbidden = placement::is_forbidden_by_anti_affinity(estate, world, role, node);
        let mut rivals = if is_forbidden { world.groups_of(NodeSet::of(node)) } else { Vec::new() };
        rivals.retain(|other| *other != role && affinity::share_anti_affinity_class(estate, role, *other));
        let mut actions: Vec<_> = rivals.into_iter().map(|group| Action::Move { group, to: None }).collect();
        actions.extend(
            (world.groups[role].owner != node).then_some(Action::Move { group: role, to: Some(node) }),
        );
        (!actions.is_empty()).then(|| [actions, vec![Action::OnlineGroup(role)]].concat())
    }

    /// Returns the failovers of a role's availability group that SQL Server accepts, the safest first.
    pub(super) fn failovers(self, role: GroupId, is_forced: bool, allows_loss: bool) -> Vec<Action> {
        let Some(view) = self.group_in(role) else { return Vec::new() };
        let mut replicas = view.group.replicas.clone();
        replicas.retain(|one| {
            (allows_loss || view.has_all_commits(*one))
                && !view.has_damaged_database(*one)
                && view.check_manual_failover(*one, is_forced).is_ok()
                && self.may_run_on(role, view.replica_node(*one))
        });
        // A replica that was resumed since the primary failed has received nothing.
        let at_start = self.at_start(view);
        let best = self.best_survivor(view);
        replicas.sort_by_key(|&one| {
            let loses_data = !view.has_all_commits(one);
            (loses_data, loses_data && Some(one) != best, at_start.risk_of_going_on_with(one))
        });
        let failover = |replica| Action::Failover {
            availability_group: view.group.resource,
            to: Some(view.replica_node(replica)),
            allow_data_loss: is_forced,
        };
        replicas.into_iter().map(failover).collect()
    }

    /// Returns the best failover without loss to a replica that the estate shows as RESOLVING.
    pub(super) fn failover_to_resolving(self, role: GroupId) -> Option<Action> {
        let view = self.group_in(role)?;
        // A listener that has failed would fail on the other node too.
        let mut members = self.estate.groups[role].resources.iter();
        if members.any(|one| *one != view.group.resource && self.estate.resources[*one].starts_failed) {
            return None;
        }
        let is_resolving = |replica: ReplicaId| {
            self.estate.replicas[replica].health.reported_role == Some(ReportedRole::Resolving)
        };
        self.failovers(role, false, false).into_iter().find(|action| {
            matches!(*action, Action::Failover { to: Some(node), .. } if view.replica_on_node(node).is_some_and(is_resolving))
        })
    }

    /// Returns the replica whose data loss an answer states.
    pub(super) fn best_survivor(self, view: AvailabilityGroupView<'a>) -> Option<ReplicaId> {
        Some(self.at_start(view).recovery_procedure()?.replica)
    }

    fn at_start(self, view: AvailabilityGroupView<'a>) -> AvailabilityGroupView<'a> {
        let (estate, world) = self.start;
        AvailabilityGroupView { estate, world, group: view.group }
    }

    /// Returns the nodes on which quorum can be forced, the best first: those with the best replica of one of
    /// `roles`, then those with the newest cluster database.
    pub(super) fn nodes_to_force(self, roles: impl Iterator<Item = GroupId>) -> Vec<NodeId> {
        let best: NodeSet = (roles.filter_map(|role| self.group_in(role)))
            .filter_map(|view| Some(view.replica_node(view.recovery_procedure()?.replica)))
            .collect();
        let mut nodes: Vec<NodeId> = self.running_machines().iter().collect();
        nodes.retain(|node| !self.world.nodes[*node].cut_off);
        nodes.sort_by_key(|node| (!best.contains(*node), !self.world.database.contains(*node)));
        nodes
    }

    /// Returns whether a role's availability group is Online, but lacks the secondaries to commit.
    pub(super) fn waits_for_secondaries(self, role: GroupId) -> bool {
        self.group_in(role).is_some_and(|view| {
            view.has_active_primary() && self.world.resources[view.group.resource].faults.is_commit_blocked
        })
    }

    pub(super) fn group_in(self, role: GroupId) -> Option<AvailabilityGroupView<'a>> {
        let group = self.estate.availability_group_in_role(role)?;
        Some(AvailabilityGroupView { estate: self.estate, world: self.world, group })
    }

    fn running_machines(self) -> NodeSet {
        let on = self.world.nodes.pairs().filter(|(_, state)| state.machine == Machine::On);
        on.map(|(node, _)| node).collect::<NodeSet>().difference(self.world.links.frozen_nodes)
    }

    /// Returns false where the role is certain to fail. Such attempts are the most expensive to simulate,
    /// because the role then tries every other node.
    fn may_run_on(self, role: GroupId, node: NodeId) -> bool {
        let (estate, world) = (self.estate, self.world);
        let mut volumes = estate.database_disks.shared_volumes.iter();
        volumes.all(|(user, volume)| estate.resources[*user].group != role || world.serving(estate, *volume))
            && placement::possible_owners(estate, role).difference(self.avoided).contains(node)
            && estate.required_resources(role).all(|resource| {
                let faults = &world.resources[resource].faults;
                let lacks_network = match estate.resources[resource].kind {
                    ResourceKind::IpAddress { network: Some(network) } => {
                        world.networks[network].failed.contains(node)
                    }
                    ResourceKind::IpAddress { network: None } => {
                        !world.links.is_intact() && world.lacks_client_interface(estate, node)
                    }
                    _ => false,
                };
                !(faults.corrupt || faults.no_path.contains(node) || lacks_network)
            })
    }
}
