//! Finds the role and the nodes of a logged change in an estate, and the faults that can have its cause.

use callboard_sim::impact::services;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::model::resource::ResourceKind;
use callboard_validator::logs::{Cause, Change, Host, Incident, Observation, Outcome, SystemEvent};

use super::{ManualReplica, Skip};

/// The words of one step of `what-if`.
pub(crate) type Step = Vec<String>;

/// The objects of an estate that a change is about.
pub(super) struct Stage<'a> {
    estate: &'a Estate,
    pub(super) role: GroupId,
    pub(super) from: NodeId,
    pub(super) to: Option<NodeId>,
}

fn step(words: &[&str]) -> Step {
    words.iter().map(|word| (*word).to_owned()).collect()
}

/// An error log names a group or an instance, and cluster.log its role.
fn find_role(estate: &Estate, name: &str) -> Option<GroupId> {
    let network_name = name.split('\\').next().unwrap_or(name);
    let by_resource = estate.resources.iter().find(|resource| {
        resource.name.eq_ignore_ascii_case(name)
            || matches!(&resource.kind, ResourceKind::SqlServer { virtual_server_name, .. } if virtual_server_name.eq_ignore_ascii_case(network_name))
    });
    let by_name = estate.groups.ids().find(|role| estate.groups[*role].name.eq_ignore_ascii_case(name));
    by_name.or(by_resource.map(|resource| resource.group))
}

fn find_node(estate: &Estate, host: Option<&Host>) -> Result<Option<NodeId>, Skip> {
    let Some(host @ Host::Named(name)) = host else { return Ok(None) };
    let node = estate.cluster.nodes.ids().find(|node| host.is_on(&estate.cluster.nodes[*node].name));
    node.map(Some).ok_or_else(|| Skip::NoSuchNode(name.clone()))
}

impl<'a> Stage<'a> {
    pub(super) fn new(estate: &'a Estate, change: &Change) -> Result<Stage<'a>, Skip> {
        let role = find_role(estate, &change.role).ok_or(Skip::NoSuchRole)?;
        let named = find_node(estate, change.from.as_ref())?;
        let to = find_node(estate, change.to.as_ref())?;
        let is_pair = estate.cluster.nodes.len() == 2 && change.outcome == Outcome::Moved;
        let partner = estate.cluster.nodes.ids().find(|node| is_pair && to.is_some_and(|to| to != *node));
        Ok(Stage { estate, role, from: named.or(partner).ok_or(Skip::OwnerUnknown)?, to })
    }

    pub(super) fn name(&self, node: NodeId) -> &'a str {
        &self.estate.cluster.nodes[node].name
    }

    fn move_to(&self, node: Option<NodeId>) -> Step {
        let mut words = match self.estate.availability_group_in_role(self.role) {
            Some(group) => step(&["failover", &self.estate.resources[group.resource].name]),
            None => step(&["move", &self.estate.groups[self.role].name]),
        };
        words.extend(node.map(|node| format!("to={}", self.name(node))));
        words
    }

    pub(super) fn loss_of(&self, node: NodeId) -> Vec<Step> {
        vec![step(&["node-power-off", self.name(node)])]
    }

    /// Lists the replicas whose modes rule out any automatic failover from the old primary.
    pub(super) fn manual_replicas(&self) -> Vec<ManualReplica> {
        let Some(group) = self.estate.availability_group_in_role(self.role) else { return Vec::new() };
        if self.estate.unknown.iter().any(|fact| ["availability-mode", "failover-mode"].contains(&fact.key)) {
            return Vec::new();
        }
        let replicas = self.estate.replicas.iter().filter(|one| one.availability_group == group.resource);
        let (own, others): (Vec<_>, Vec<_>) =
            replicas.partition(|one| Host::Named(one.server_name.clone()).is_on(self.name(self.from)));
        let sides = [own, others].into_iter().filter(|side| side.iter().all(|one| !one.modes.is_automatic()));
        sides
            .flatten()
            .map(|one| ManualReplica {
                name: one.server_name.clone(),
                is_asynchronous: !one.modes.is_synchronous(),
            })
            .collect()
    }

    /// Returns the step that brings the role to where the log has it. An export shows another day.
    pub(super) fn preparation(&self) -> Option<Step> {
        (self.estate.groups[self.role].owner_node != self.from).then(|| self.move_to(Some(self.from)))
    }

    /// Lists the sequences of steps that a log shows as this incident, the likeliest first. It does not tell
    /// how long a fault lasted, or whether a process or its whole node was hit.
    pub(super) fn faults(&self, incident: &Incident, change: &Change) -> Vec<Vec<Step>> {
        let estate = self.estate;
        let Some(service) = services(estate, self.role).first().map(|id| estate.resources[*id].name.as_str())
        else {
            return Vec::new();
        };
        let node = self.name(self.from);
        let once = |words: &[&str]| vec![step(words)];
        // The cluster restarts a resource in place before it moves its role.
        let twice = |words: &[&str]| vec![step(words), step(words)];
        match incident.cause {
            // No estate has the earlier failures that used up the threshold.
            _ if incident.has_waited()
                && incident.consequences.contains(&Cause::FailoverThresholdReached) =>
            {
                Vec::new()
            }
            _ if incident.system_event == Some(SystemEvent::WindowsCrash) => {
                vec![once(&["node-power-off", node])]
            }
            _ if incident.system_event == Some(SystemEvent::ServiceCrash) => {
                vec![once(&["service-kill", service])]
            }
            Cause::AdminMove => vec![vec![self.move_to(self.to)]],
            Cause::NodeStopped if incident.timeline.iter().any(Observation::shows_windows_shutdown) => {
                vec![once(&["node-reboot", node]), once(&["node-stop", node, "how=shutdown"])]
            }
            Cause::NodeStopped => {
                vec![once(&["node-stop", node]), once(&["node-stop", node, "how=shutdown"])]
            }
            Cause::NetworkLost | Cause::HeartbeatsLost | Cause::QuorumLost => {
                let mut faults = vec![once(&["network-cut", node]), once(&["node-power-off", node])];
                if incident.cause == Cause::QuorumLost || incident.consequences.contains(&Cause::QuorumLost) {
                    let nodes = estate.cluster.nodes.iter().map(|one| one.name.as_str());
                    faults.push(once(&Vec::from_iter(["network-cut"].into_iter().chain(nodes))));
                }
                faults
            }
            Cause::Crashed => vec![once(&["service-kill", service]), once(&["node-power-off", node])],
            Cause::SqlStopped => vec![once(&["service-kill", service])],
            Cause::LeaseExpired | Cause::HealthCheckTimeout => {
                vec![once(&["service-hang", service]), once(&["node-hang", node]), once(&["fail", service])]
            }
            Cause::SqlUnhealthy | Cause::RhsDeadlock => {
                vec![twice(&["fail", service]), once(&["fail", service])]
            }
            Cause::StorageLost => {
                let resources = estate.groups[self.role].resources.iter().map(|id| &estate.resources[*id]);
                let disks = resources.filter(|one| matches!(one.kind, ResourceKind::PhysicalDisk));
                let named = disks.filter(|disk| {
                    incident.resource.as_ref().is_none_or(|name| name.eq_ignore_ascii_case(&disk.name))
                });
                named
                    .take(1)
                    .map(|disk| once(&["disk-path-loss", &disk.name, &format!("node={node}")]))
                    .collect()
            }
            // Whatever made the role leave, the question is whether its target can take it.
            _ if change.outcome == Outcome::Failed => vec![vec![self.move_to(self.to)]],
            _ if incident.has_waited() => vec![self.loss_of(self.from)],
            Cause::WitnessLost
            | Cause::AddressConflict
            | Cause::NetworkNameFailed
            | Cause::SystemPermissionsMissing
            | Cause::ReplicaNotSynchronized
            | Cause::FailoverThresholdReached
            | Cause::Quarantined
            | Cause::StartFailed
            | Cause::Unknown => Vec::new(),
        }
    }
}
