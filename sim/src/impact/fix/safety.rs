//! Decides whether a fix may be made without asking anybody.

#![deny(clippy::wildcard_enum_match_arm, reason = "a new fix must say who may make it")]

use super::{Fix, Repair};
use crate::impact::cause::same_name;
use crate::model::estate::Estate;
use crate::model::flaw::{Flaw, FlawKind};
use crate::model::ids::{NodeId, NodeSet, ReplicaId, ResourceId};
use crate::model::platform::Platform;
use crate::model::service::{ServiceKind, StartType};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Safety {
    /// A fix plan makes it.
    Routine,
    Decision(Concern),
    /// It lets a failover reach this node, which then upgrades the databases.
    Irreversible(NodeId),
}

/// The reason why a person must decide.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Concern {
    /// It makes the cluster rely on another site or subnet.
    Distance,
    /// It gives up a protection, or something that another group uses.
    TradeOff,
    /// It takes software, hardware, a secret, or a machine that no script reaches.
    ManualWork,
    /// With tempdb on a temporary disk, Microsoft has a task create the folder first, and then start the service.
    /// Tasks are not collected.
    StartupTask,
    RestartPending,
    /// It would open automatic failover to this replica, whose instance was stopped and may be in an upgrade.
    UnreadVersion(ReplicaId),
}

impl Fix {
    pub fn safety(&self, estate: &Estate) -> Safety {
        match self.opened_upgrades(estate).first() {
            Some(failover) => Safety::Irreversible(failover.node),
            None => self.concern(estate).map_or(Safety::Routine, Safety::Decision),
        }
    }

    pub fn is_routine(&self, estate: &Estate) -> bool {
        self.safety(estate) == Safety::Routine
    }

    /// Returns why a person must decide on this fix, apart from any upgrade that it would open.
    pub fn concern(&self, estate: &Estate) -> Option<Concern> {
        let nodes = &estate.cluster.nodes;
        let is_remote_from_role = |resource: ResourceId, node| {
            !are_near(estate, estate.groups[estate.resources[resource].group].owner_node, node)
        };
        // A person starts a stopped instance. Until then it takes no T-SQL, and its Agent cannot run.
        let is_stopped = |replica: ReplicaId| estate.replicas[replica].health.is_instance_stopped;

        match self {
            Fix::AllowOwner(resource, node) => (estate.resources[*resource].is_disk()
                && is_remote_from_role(*resource, *node))
            .then_some(Concern::Distance),
            Fix::Synchronous(replica) => {
                let awaited =
                    secondaries_of(estate, *replica, |one| estate.replicas[one].modes.is_synchronous());
                let group = estate.replicas[*replica].availability_group;
                let mut pair = awaited.union(estate.replica_nodes(*replica)).iter();
                pair.any(|node| is_remote_from_role(group, node)).then_some(Concern::Distance)
            }
            Fix::Automatic(replica) => find_unread_version(estate, *replica).map(Concern::UnreadVersion),
            Fix::Vote(node) => {
                let mut voters = estate.cluster.weighted_nodes().iter();
                voters.all(|voter| !are_near(estate, voter, *node)).then_some(Concern::Distance)
            }
            Fix::StartType(node, service, _) if may_have_startup_task(estate, *node, service) => {
                Some(Concern::StartupTask)
            }
            Fix::StartType(node, ..) => (!nodes[*node].starts_up).then_some(Concern::ManualWork),
            Fix::Repair(Repair::ResumeNode { node }) => nodes
                .iter()
                .any(|one| one.name == *node && one.has_restart_pending)
                .then_some(Concern::RestartPending),
            Fix::Repair(repair) => (!repair.is_reachable(estate)).then_some(Concern::ManualWork),
            Fix::RemoveFlaw(resource, flaw) => {
                let group = estate.availability_group(*resource);
                let replica = group.and_then(|group| estate.replica_able_to_run_on(group, flaw.node));
                (!is_fixed_by_settings(estate, flaw) || replica.is_some_and(is_stopped))
                    .then_some(Concern::ManualWork)
            }
            Fix::Supply(replica) => is_stopped(*replica).then_some(Concern::ManualWork),
            Fix::Suggestion(suggestion) => suggestion.is_for_client.then_some(Concern::ManualWork),
            Fix::Install(..) | Fix::Provide(_) => Some(Concern::ManualWork),
            Fix::Replace(_) | Fix::RequiredSecondaries(..) | Fix::RelaxAntiAffinity => {
                Some(Concern::TradeOff)
            }
            Fix::ResetOwners(_)
            | Fix::FailoverThreshold(..)
            | Fix::RestartAndFailOver(_)
            | Fix::AutoStart(_)
            | Fix::DynamicQuorum
            | Fix::NodeAndDiskMajority
            | Fix::SsisEntries(_)
            | Fix::BringOnline(_) => None,
        }
    }
}

/// Returns the nodes of the secondaries for which a new mode takes effect. That of a primary does for all that have it.
fn secondaries_of(estate: &Estate, changed: ReplicaId, has_mode: impl Fn(ReplicaId) -> bool) -> NodeSet {
    let Some(group) = estate.availability_groups.iter().find(|group| group.initial_primary == changed) else {
        return estate.replica_nodes(changed);
    };
    let secondaries = group.replicas.iter().filter(|one| **one != changed && has_mode(**one));
    secondaries.flat_map(|one| estate.replica_nodes(*one).iter()).collect()
}

/// Finds an end of the new automatic failover whose version was not collected, because its instance did not run.
fn find_unread_version(estate: &Estate, changed: ReplicaId) -> Option<ReplicaId> {
    let group = estate.availability_group(estate.replicas[changed].availability_group)?;
    let is_read = |id: &ReplicaId| estate.replicas[*id].product_version.is_some();
    if !group.replicas.iter().any(is_read) {
        return None;
    }

    let takes_part = |id: &ReplicaId| {
        [changed, group.initial_primary].contains(id)
            || changed == group.initial_primary && estate.replicas[*id].modes.is_automatic()
    };
    let is_silent = |id: &ReplicaId| {
        estate.replicas[*id].health.is_instance_stopped
            || estate.replica_nodes(*id).iter().all(|node| !estate.cluster.nodes[node].starts_up)
    };
    group.replicas.iter().copied().find(|id| takes_part(id) && is_silent(id) && !is_read(id))
}

fn may_have_startup_task(estate: &Estate, node: NodeId, name: &str) -> bool {
    estate.cluster.platform != Platform::OnPremises
        && estate.services.iter().any(|service| {
            (service.node, service.start_type) == (node, StartType::Manual)
                && matches!(service.kind, ServiceKind::SqlServer { .. })
                && same_name(&service.name, name)
        })
}

/// Returns whether a start type or a dependency fixes a flaw. The disk of another role may be in use there.
fn is_fixed_by_settings(estate: &Estate, flaw: &Flaw) -> bool {
    let is_unassigned = || {
        estate
            .resources
            .iter()
            .any(|disk| disk.name == flaw.subject && estate.groups[disk.group].is_available_storage)
    };
    matches!(flaw.kind, FlawKind::AgentDisabled | FlawKind::AgentNotStarted)
        && estate.cluster.nodes[flaw.node].starts_up
        || matches!(flaw.kind, FlawKind::SystemDiskNotRequired | FlawKind::DataDiskNotRequired)
        || matches!(flaw.kind, FlawKind::SystemDiskStaysBehind | FlawKind::DataDiskStaysBehind)
            && is_unassigned()
}

/// Returns whether two nodes are in one site and one subnet.
pub fn are_near(estate: &Estate, a: NodeId, b: NodeId) -> bool {
    let place = |node: NodeId| (&estate.cluster.nodes[node].site, estate.cluster.nodes[node].subnet);
    place(a) == place(b)
        && estate.cluster.networks_of(a).any(|one| estate.cluster.networks[one].nodes.contains(b))
}

pub fn is_primary(estate: &Estate, replica: ReplicaId) -> bool {
    estate.availability_groups.iter().any(|group| group.initial_primary == replica)
}
