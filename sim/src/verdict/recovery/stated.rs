//! The recovery from the outages that an estate states, such as an export that was taken during one.

use std::collections::BTreeSet;

use super::Recovery;
use super::search::is_usable;
use crate::chain::{self, WhatIfSequence};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, NodeSet, ResourceId};
use crate::model::resource::ResourceKind;
use crate::model::scenario::Scenario;
use crate::run::Run;
use crate::working::{Condition, Defect, condition, services};
use crate::world::choices::Nominal;
use crate::world::{ResourceState, World};

impl Recovery {
    /// Searches for the ways out of the stated state. `None` if no role that should run is down in `outages`.
    #[doc(hidden)]
    pub fn of_stated(estate: &Estate, outages: &[&Defect]) -> Option<Recovery> {
        if outages.is_empty() {
            return None;
        }
        // The cluster only settles, as on a failed adapter. No retry heals what the export shows as failed.
        let idle = WhatIfSequence::idle(estate.clone());
        let settled = chain::simulate(&idle, &mut Nominal).ok()?;
        Recovery::find_with_outages(&idle.scenario, &settled.run, &[], outages)
    }

    /// Like [`Recovery::find`], but also ends those of the stated `outages` that outlast the run. If nothing is known
    /// of the other nodes, no step can be simulated, and the recovery has no ways.
    #[doc(hidden)]
    pub fn find_with_outages(
        scenario: &Scenario,
        run: &Run,
        roles: &[GroupId],
        outages: &[&Defect],
    ) -> Option<Recovery> {
        let estate = &scenario.estate;
        if estate.is_known_only_without_quorum() && run.last.working_members().is_empty() {
            return Some(Recovery { ways: Vec::new(), unrestored: Vec::new(), is_for_stated_outage: true });
        }

        let start = World::unscripted(scenario);
        let mut older =
            Vec::from_iter(outages.iter().flat_map(|outage| missed_resources(estate, &start, outage)));
        older.retain(|one| !is_usable(scenario.estate_version(run.last.estate), &run.last, *one));
        let recovery = Recovery::find_with(scenario, run, roles, &older)?;

        // The start of such a service would only hide that its configuration must be corrected first.
        let misconfigured = recovery.misconfigured_roles();
        let count = older.len();
        older.retain(|one| {
            let resource = &estate.resources[*one];
            !(misconfigured.contains(&resource.group)
                && matches!(resource.kind, ResourceKind::GenericService { .. }))
        });
        if older.len() == count { Some(recovery) } else { Recovery::find_with(scenario, run, roles, &older) }
    }

    fn misconfigured_roles(&self) -> BTreeSet<GroupId> {
        let is_wrong =
            |defect: &Defect| matches!(defect, Defect::WrongConfiguration(..) | Defect::PackagesUnserved(_));
        let shortcomings = self.ways.iter().flat_map(|way| &way.shortcomings);
        shortcomings
            .filter(|(_, condition)| matches!(condition, Condition::Broken(defects) if defects.iter().any(is_wrong)))
            .map(|(role, _)| *role)
            .collect()
    }
}

/// Lists the resources that a recovery must bring back to end an outage. A role that somebody has taken offline as a
/// whole stays so.
fn missed_resources(estate: &Estate, start: &World, outage: &Defect) -> Vec<ResourceId> {
    let should_run = |role: &GroupId| {
        let group = &estate.groups[*role];
        !group.is_available_storage && condition(estate, start, *role) != Condition::Off
    };
    match outage {
        Defect::NoQuorum => {
            let all = estate.groups.ids().filter(should_run).flat_map(|role| services(estate, role));
            all.filter(|one| {
                start.resources[*one].wanted || start.resources[*one].state == ResourceState::Failed
            })
            .collect()
        }
        Defect::Offline(role, _) if should_run(role) => outage.resources_missed_by_clients(estate),
        Defect::DatabaseUnusable(primary, _) => vec![estate.replicas[*primary].availability_group],
        // No start and no failover ends these.
        Defect::Offline(..)
        | Defect::WrongConfiguration(..)
        | Defect::BrokenChains(_)
        | Defect::NodeDown(_)
        | Defect::WitnessOffline(_)
        | Defect::ReplicaWithoutData(_)
        | Defect::ReplicaBehind(_)
        | Defect::NodePaused(_)
        | Defect::ForcedQuorum
        | Defect::ReplicaFarBehind(_)
        | Defect::LongRedo(_)
        | Defect::BrokenLink(..)
        | Defect::LogFull(..)
        | Defect::LogNearlyFull(..)
        | Defect::LockedOut(..)
        | Defect::PackagesUnserved(_)
        | Defect::PartnerStopped(..) => Vec::new(),
    }
}

/// Returns whether a resource is a group that the estate shows as down without listing its replicas, and that may not be
/// able to start. The simulation starts such a group anywhere. SQL Server starts it only on its last primary, so every
/// possible owner must be able to take it. After forced quorum it takes a failover: the steps add one if they force
/// quorum themselves.
pub(super) fn may_await_primary(estate: &Estate, world: &World, resource: ResourceId) -> bool {
    let stated = &estate.resources[resource];
    if stated.starts_online || !estate.is_group_without_replicas(resource) {
        return false;
    }

    let owner = estate.groups[stated.group].owner_node;
    let is_open =
        |node| world.working_members().contains(node) && (node == owner || !world.nodes[node].paused);
    estate.cluster.starts_forced || !world.forced && !stated.possible_owners.iter().all(is_open)
}

/// Returns the nodes of which any may have the primary of a group that is down. No export shows which it was, so a
/// way that waits for one must wait for all.
pub(super) fn possible_primaries(estate: &Estate) -> NodeSet {
    if !estate.nodes_without_quorum().is_empty() {
        return estate.cluster.all_nodes();
    }

    let mut nodes = NodeSet::EMPTY;
    for group in
        estate.availability_groups.iter().filter(|group| !estate.resources[group.resource].starts_online)
    {
        let mode = |id| estate.replicas[id].modes.availability_mode;
        for id in group.replicas.iter().copied().filter(|id| mode(*id) == mode(group.initial_primary)) {
            nodes = nodes.union(estate.replica_nodes(id));
        }
    }
    nodes
}
