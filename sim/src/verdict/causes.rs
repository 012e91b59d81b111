//! The reason why a role is offline at the end of a run.

use super::availability::AvailabilityGroupOutage;
use super::completed_run::CompletedRun;
use super::failures::{ResourceFailure, exceeded_failover_threshold, last_resource_failure};
use crate::decisions::placement::{self, possible_owners};
use crate::decisions::why::{self, StateReason};
use crate::history::record::RecordKind;
use crate::impact::RoleImpact;
use crate::model::effect::SettingEffect;
use crate::model::expectation::Subject;
use crate::model::ids::{GroupId, NodeId, NodeSet, ResourceId};
use crate::model::time::Millis;
use crate::model::verb::{Action, SettingTarget};
use crate::world::reason::Reason;
use crate::world::{MoveCause, ResourceState, World};

/// The reason why a role stays offline.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OfflineCause {
    /// The cluster has lost quorum and stopped.
    NoQuorum,
    /// None of the role's possible owners, listed here, is a member of the cluster.
    NoPossibleOwner(NodeSet),
    /// Only these nodes could take the role, and they are paused.
    CandidateNodesPaused(NodeSet),
    /// Enforced anti-affinity rules out every node that is left.
    BlockedByAntiAffinity,
    /// A resource hangs, and no health check notices.
    ResourceHung(ResourceId),
    /// The role has no address in the subnet of the node that is left.
    NoAddressInSubnet(NodeId),
    /// The role could run again, but it has reached its failover threshold.
    FailoverThresholdReached {
        /// The resource failure after which the failover was refused.
        failure: ResourceFailure,
        /// The role's `FailoverThreshold`: the maximum failovers per period.
        limit: u32,
        /// The role's `FailoverPeriod`, in which failovers are counted.
        period: Millis,
    },
    /// Resources of the role are in the state Failed.
    ResourcesFailed {
        /// The latest failure of a resource of the role.
        failure: ResourceFailure,
        /// The resources that are Failed at the end.
        resources: Vec<ResourceId>,
    },
    /// Setting the named property has stopped this resource.
    StoppedByPropertyChange(ResourceId, String),
    /// The state of the replicas keeps the role's availability group down.
    AvailabilityGroupDown(AvailabilityGroupOutage),
    /// The role is offline for a reason that no other variant covers, derived from the cluster's final state;
    /// `None` if that state shows no reason.
    DerivedFromFinalState(Option<StateReason>),
    /// The role is Online on this node, but a cloud network does not follow its address there.
    OutOfReach(NodeId),
    /// A resource fails again and again, and no threshold ends that.
    KeepsFailing {
        /// The latest failure of the resource.
        failure: ResourceFailure,
        /// Whether the role fails over each time. If not, the resource restarts on its node.
        fails_over: bool,
    },
}

pub(super) fn find_offline_cause(run: &CompletedRun<'_>, impact: &RoleImpact) -> OfflineCause {
    let (estate, world, role) = (run.estate(), run.final_world(), impact.role);
    let owner = world.groups[role].owner;
    if world.is_alive(owner) && impact.resources.iter().all(|one| world.is_out_of_reach(estate, *one)) {
        return OfflineCause::OutOfReach(owner);
    }
    if let Some(outage) = AvailabilityGroupOutage::for_role(run, role) {
        return OfflineCause::AvailabilityGroupDown(outage);
    }
    if world.working_members().is_empty() {
        return OfflineCause::NoQuorum;
    }
    let hung = || {
        let members = &estate.groups[role].resources;
        members.iter().copied().find(|one| world.is_hung(estate, *one)).map(OfflineCause::ResourceHung)
    };
    let state = || {
        let subjects = [Subject::Resource(impact.resources[0]), Subject::Group(role)];
        OfflineCause::DerivedFromFinalState(
            subjects.into_iter().flat_map(|subject| why::reasons_for_state(estate, world, subject)).next(),
        )
    };
    no_eligible_node_cause(run, role)
        .or_else(hung)
        .or_else(|| endless_loop_cause(run, role))
        .or_else(|| failed_resources_cause(run, role))
        .or_else(|| property_change_cause(run, impact))
        .unwrap_or_else(state)
}

pub(super) fn paused_nodes(world: &World, among: NodeSet) -> NodeSet {
    among.iter().filter(|node| world.nodes[*node].paused).collect()
}

fn no_eligible_node_cause(run: &CompletedRun<'_>, role: GroupId) -> Option<OfflineCause> {
    let (estate, world) = (run.estate(), run.final_world());
    let (owner, owners) = (world.groups[role].owner, possible_owners(estate, role));
    let left = owners.intersection(world.working_members());
    if left.is_empty() {
        return (!owners.is_empty()).then_some(OfflineCause::NoPossibleOwner(owners));
    }
    let was_displaced =
        run.lost_nodes().contains(run.initial_world().groups[role].owner) || !left.contains(owner);
    if was_displaced && paused_nodes(world, left) == left {
        return Some(OfflineCause::CandidateNodesPaused(left));
    }
    let is_kept_apart = placement::is_forbidden_by_anti_affinity(estate, world, role, owner)
        || !left.contains(owner) && placement::choose(estate, world, role, MoveCause::NodeDown).blocked;
    is_kept_apart.then_some(OfflineCause::BlockedByAntiAffinity)
}

fn endless_loop_cause(run: &CompletedRun<'_>, role: GroupId) -> Option<OfflineCause> {
    let (resource, reason) = run.trace().iter().rev().find_map(|record| match record.what {
        RecordKind::LoopCutOff { resource } if run.estate().resources[resource].group == role => {
            Some((resource, record.reason))
        }
        _ => None,
    })?;
    if !run.final_world().resources[resource].is_looping {
        return None;
    }
    let mut failures = run.trace().iter().rev().filter_map(ResourceFailure::from_record);
    let failure = failures.find(|failure| failure.resource == resource)?;
    Some(OfflineCause::KeepsFailing { failure, fails_over: reason == Reason::FailsOverWithoutEnd })
}

fn failed_resources_cause(run: &CompletedRun<'_>, role: GroupId) -> Option<OfflineCause> {
    let (estate, world) = (run.estate(), run.final_world());
    let members = estate.groups[role].resources.iter().copied();
    let resources: Vec<ResourceId> =
        members.filter(|one| world.resources[*one].state == ResourceState::Failed).collect();
    let failure = last_resource_failure(run, role, None).filter(|_| !resources.is_empty())?;
    let owner = world.groups[role].owner;
    if !run.lost_nodes().is_empty() && resources.iter().any(|one| estate.is_outside_subnet(*one, owner)) {
        return Some(OfflineCause::NoAddressInSubnet(owner));
    }
    // A resource that can't start reaches the threshold too, but a higher one would not help it.
    Some(match exceeded_failover_threshold(run, role).filter(|_| !failure.is_start_failure) {
        Some(limit) => OfflineCause::FailoverThresholdReached {
            failure,
            limit,
            period: estate.groups[role].failover_period,
        },
        None => OfflineCause::ResourcesFailed { failure, resources },
    })
}

fn property_change_cause(run: &CompletedRun<'_>, impact: &RoleImpact) -> Option<OfflineCause> {
    run.steps().iter().rev().find_map(|step| {
        let Action::Set(setting) = &step.action else { return None };
        let SettingTarget::Resource(resource) = setting.of else { return None };
        let stops = setting.side_effects.when_applied == SettingEffect::StopsResource
            && impact.resources.contains(&resource)
            && run
                .outages()
                .iter()
                .any(|outage| outage.resource == resource && outage.to.is_none() && outage.from >= step.at)
            && run.steps().iter().all(|later| later.at <= step.at || matches!(later.action, Action::Set(_)));
        stops.then(|| OfflineCause::StoppedByPropertyChange(resource, setting.property.clone()))
    })
}
