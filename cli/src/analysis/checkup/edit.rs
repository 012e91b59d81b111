//! The changes of an estate that cures are made of.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode, SynchronizationState};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::flaw::{Flaw, FlawKind};
use callboard_sim::model::ids::{GroupId, NodeId, ReplicaId, ResourceId};
use callboard_sim::model::platform::Platform;
use callboard_sim::model::service::StartType;
use callboard_validator::change::{ClusterDescription, Key, Repair};
use callboard_validator::finding::{Finding, Subject};
use serde_json::{Value as Json, json};

use crate::analysis::shared_objects::Gaps;

/// The `RestartAction` that restarts a resource, and then fails its role over.
const RESTART_AND_FAIL_OVER: u8 = 2;
const MEDIUM_PRIORITY: u16 = 2000;

/// One change of an estate. None adds or removes a node, role or resource, so ids stay valid.
#[derive(Clone, PartialEq)]
pub(crate) enum Edit {
    /// The automatic fix of a finding.
    Suggestion(Box<Finding>),
    AllowOwner(ResourceId, NodeId),
    /// Leaves the possible owners of an availability group to SQL Server.
    ResetOwners(ResourceId),
    Synchronous(ReplicaId),
    Automatic(ReplicaId),
    GrantPermissions(ReplicaId),
    RequiredSecondaries(ResourceId, u8),
    /// Gives a service on a node a start type.
    StartType(NodeId, String, &'static str),
    Install(NodeId, String),
    FailoverThreshold(GroupId, u32),
    RestartAndFailOver(ResourceId),
    AutoStart(GroupId),
    RelaxAntiAffinity,
    Vote(NodeId),
    DynamicQuorum,
    /// Lets the nodes vote beside the witness disk.
    NodeAndDiskMajority,
    /// Gives the instance of a replica the objects that its group needs, and that harm no other group.
    Supply(ReplicaId),
    /// Replaces those that another group may use as they are. A person must then adapt that group.
    Replace(ReplicaId),
    FixFlaw(ResourceId, Flaw),
    /// The repair of something that is broken now.
    Repair(Repair),
    BringOnline(ResourceId),
}

impl Edit {
    /// Returns the edited estate; `None` if the edit would overwrite a fact that was not read.
    pub(super) fn apply(&self, estate: &Estate, to: &ClusterDescription) -> Option<ClusterDescription> {
        let node = |id: &NodeId| estate.cluster.nodes[*id].name.as_str();
        let resource = |id: &ResourceId| estate.resources[*id].name.as_str();
        let role = |id: &GroupId| estate.groups[*id].name.as_str();
        let set_replica = |to: &ClusterDescription, id: &ReplicaId, key, value| {
            let replica = &estate.replicas[*id];
            to.with_replica_value(resource(&replica.availability_group), &replica.server_name, key, value)
        };
        match self {
            Edit::Suggestion(finding) => {
                to.with_suggestions(|one| one.severity == finding.severity && one.is_same(finding))
            }
            Edit::AllowOwner(id, owner) => {
                let mut owners = to.text_values(resource(id), Key::PossibleOwners);
                owners.push(node(owner).to_owned());
                to.with_value(resource(id), Key::PossibleOwners, json!(owners))
            }
            Edit::ResetOwners(id) => to.with_value(resource(id), Key::PossibleOwners, Json::Null),
            Edit::Synchronous(id) => {
                let mode = json!(AvailabilityMode::SynchronousCommit.name());
                // SYNCHRONIZING is normal under asynchronous commit, but would now mean a lag for good.
                let catching_up = replicas_catching_up(estate, *id);
                Some(catching_up.fold(set_replica(to, id, Key::AvailabilityMode, mode), |next, one| {
                    set_replica(&next, &one, Key::SynchronizationState, Json::Null)
                }))
            }
            Edit::Automatic(id) => {
                Some(set_replica(to, id, Key::FailoverMode, json!(FailoverMode::Automatic.name())))
            }
            Edit::RequiredSecondaries(id, count) => {
                to.with_value(resource(id), Key::RequiredSynchronizedSecondaries, json!(count))
            }
            Edit::StartType(id, service, start_type) => {
                to.with_service_value(node(id), service, Key::StartType, json!(start_type))
            }
            Edit::Install(id, service) => {
                to.with_service_value(node(id), service, Key::StartType, json!("Manual"))
            }
            Edit::FailoverThreshold(id, limit) => {
                to.with_value(role(id), Key::FailoverThreshold, json!(limit))
            }
            Edit::RestartAndFailOver(id) => {
                to.with_value(resource(id), Key::RestartAction, json!(RESTART_AND_FAIL_OVER))
            }
            Edit::AutoStart(id) => to.with_value(role(id), Key::Priority, json!(MEDIUM_PRIORITY)),
            Edit::RelaxAntiAffinity => to.with_value("", Key::EnforcedAntiAffinity, json!(0)),
            Edit::Supply(id) => {
                let group = resource(&estate.replicas[*id].availability_group);
                Some(to.with_supplied(group, &Gaps::of(estate, *id).harmless))
            }
            Edit::Replace(id) => {
                let group = resource(&estate.replicas[*id].availability_group);
                Some(to.with_supplied(group, &Gaps::of(estate, *id).shared))
            }
            Edit::BringOnline(id) => to.with_value(resource(id), Key::ResourceState, Json::Null)?.with_value(
                resource(id),
                Key::ResourcePersistentState,
                Json::Null,
            ),
            Edit::FixFlaw(id, flaw) if self.repair(estate).is_none() => {
                to.with_flaw_fixed(resource(id), node(&flaw.node), flaw)
            }
            Edit::FixFlaw(..) | Edit::GrantPermissions(_) | Edit::Repair(_) => {
                Some(to.with_repair(estate, &self.repair(estate)?))
            }
            Edit::Vote(id) => to.with_value(node(id), Key::NodeWeight, json!(1)),
            Edit::DynamicQuorum => to.with_value("", Key::DynamicQuorum, json!(1)),
            Edit::NodeAndDiskMajority => to.with_value("", Key::QuorumType, json!("NodeAndDiskMajority")),
        }
    }

    /// Returns the repair that the edit is, if any.
    pub(crate) fn repair(&self, estate: &Estate) -> Option<Repair> {
        if let Edit::FixFlaw(resource, flaw) = self {
            Repair::of_flaw(estate, *resource, flaw)
        } else if let Edit::GrantPermissions(replica) = self {
            Repair::of_system(estate, *replica)
        } else if let Edit::Repair(repair) = self {
            Some(repair.clone())
        } else {
            None
        }
    }

    /// Returns whether the edit makes a Manual instance in a cloud start with Windows. With tempdb on a temporary
    /// disk, Microsoft has a task create the folder first, and then start the service. Tasks are not collected.
    pub(crate) fn may_bypass_startup_task(&self, estate: &Estate) -> bool {
        let Edit::Suggestion(finding) = self else { return false };
        let mut manual = estate.services.iter().filter(|service| service.start_type == StartType::Manual);
        estate.cluster.platform != Platform::OnPremises
            && manual.any(|service| {
                let host = &estate.cluster.nodes[service.node].name;
                finding
                    .causes()
                    .contains(&CauseId::new(CauseKind::Rule("CLU048")).on(host).about(&service.name))
            })
    }

    /// Returns whether a person must decide on the edit, because it needs software or hardware, or changes
    /// the design.
    pub(crate) fn is_decision(&self, estate: &Estate) -> bool {
        let is_remote_from_role = |resource: ResourceId, node| {
            !are_near(estate, estate.groups[estate.resources[resource].group].owner_node, node)
        };
        match *self {
            Edit::AllowOwner(resource, node) => {
                estate.resources[resource].is_disk() && is_remote_from_role(resource, node)
            }
            Edit::Synchronous(replica) => {
                let group = estate.replicas[replica].availability_group;
                // A primary that becomes synchronous waits for every synchronous secondary.
                let peers = estate.replicas.pairs().filter(|(id, one)| {
                    *id == replica
                        || one.availability_group == group
                            && one.modes.is_synchronous()
                            && is_primary(estate, replica)
                });
                peers
                    .flat_map(|(id, _)| estate.replica_nodes(id).iter())
                    .any(|node| is_remote_from_role(group, node))
            }
            Edit::Vote(node) => {
                !estate.cluster.weighted_nodes().iter().any(|voter| are_near(estate, voter, node))
            }
            Edit::FixFlaw(_, ref flaw) => match self.repair(estate) {
                Some(repair) => !repair.is_reachable(estate),
                None => !is_fixed_by_settings(estate, flaw),
            },
            Edit::StartType(node, ..) => !estate.cluster.nodes[node].starts_up,
            // No step changes what a client does.
            Edit::Suggestion(ref finding) => {
                finding.subject == Subject::Client || self.may_bypass_startup_task(estate)
            }
            Edit::Replace(_)
            | Edit::Install(..)
            | Edit::RequiredSecondaries(..)
            | Edit::RelaxAntiAffinity => true,
            Edit::ResetOwners(_)
            | Edit::Automatic(_)
            | Edit::GrantPermissions(_)
            | Edit::FailoverThreshold(..)
            | Edit::RestartAndFailOver(_)
            | Edit::AutoStart(_)
            | Edit::DynamicQuorum
            | Edit::NodeAndDiskMajority
            | Edit::Supply(_)
            | Edit::Repair(_)
            | Edit::BringOnline(_) => false,
        }
    }
}

/// Returns whether a start type or a dependency fixes a flaw. The disk of another role may be in use there.
fn is_fixed_by_settings(estate: &Estate, flaw: &Flaw) -> bool {
    let is_unassigned = || {
        estate
            .resources
            .iter()
            .any(|disk| disk.name == flaw.subject && estate.groups[disk.group].is_available_storage)
    };
    flaw.kind == FlawKind::AgentDisabled && estate.cluster.nodes[flaw.node].starts_up
        || flaw.kind == FlawKind::SystemDiskNotRequired
        || matches!(flaw.kind, FlawKind::SystemDiskStaysBehind | FlawKind::DataDiskStaysBehind)
            && is_unassigned()
}

/// Returns whether two nodes are in one site and one subnet.
pub(super) fn are_near(estate: &Estate, a: NodeId, b: NodeId) -> bool {
    let place = |node: NodeId| (&estate.cluster.nodes[node].site, estate.cluster.nodes[node].subnet);
    place(a) == place(b)
        && estate.cluster.networks_of(a).any(|one| estate.cluster.networks[one].nodes.contains(b))
}

pub(crate) fn is_primary(estate: &Estate, replica: ReplicaId) -> bool {
    estate.availability_groups.iter().any(|group| group.initial_primary == replica)
}

/// Lists the SYNCHRONIZING replicas whose commits become synchronous with those of `changed`.
fn replicas_catching_up(estate: &Estate, changed: ReplicaId) -> impl Iterator<Item = ReplicaId> {
    estate.replicas.ids().filter(move |id| {
        let replica = &estate.replicas[*id];
        replica.synchronization_state == SynchronizationState::Synchronizing
            && replica.availability_group == estate.replicas[changed].availability_group
            && (*id == changed || replica.modes.is_synchronous() && is_primary(estate, changed))
    })
}
