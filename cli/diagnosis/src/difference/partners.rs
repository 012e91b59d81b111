//! Recognizes a planned failover between equal partners. It only changes whose loss interrupts a role, so the two
//! estates are judged with that role on the same node.

use std::collections::BTreeMap;

use callboard_sim::impact::readiness::{Gravity, Readiness};
use callboard_sim::impact::services;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::verdict::diagnosis::grid::Grid;
use callboard_validator::words::names::same_name;

use super::comparison::Comparison;
use super::estates;
use crate::checkup::causes::{IdleJob, find_twin};

type Moves = BTreeMap<GroupId, NodeId>;

/// Two estates, in which each role that has moved to an equal partner is on the same node.
pub struct AfterFailover {
    pub earlier: Estate,
    pub later: Estate,
    /// The name of each such role, and of its new node.
    pub moves: Vec<(String, String)>,
}

impl AfterFailover {
    /// Returns `None` if no role has moved to an equal partner.
    pub fn of(earlier: &Estate, later: &Estate) -> Option<AfterFailover> {
        if moves_between(earlier, later).is_empty() {
            return None;
        }
        let forward = moves_to_equal_partners(earlier, later);
        let moved = with_owners(earlier, later, &forward);

        // The partner may have been repaired first. The later estate, failed back, is then the state after the repair.
        let mut back = moves_between(later, &moved);
        let after_repair = moves_to_equal_partners(&with_owners(later, &moved, &back), later);
        let lost_jobs = IdleJob::lost_between(earlier, later);
        let without_job = Vec::from_iter(
            lost_jobs.iter().map(|job| later.resources[later.replicas[job.replica].availability_group].group),
        );
        back.retain(|role, _| after_repair.contains_key(role) && !without_job.contains(role));

        let moves = Vec::from_iter(name_owners(&moved, &forward).chain(name_owners(later, &back)));
        (!moves.is_empty()).then(|| AfterFailover {
            later: with_owners(later, &moved, &back),
            earlier: moved,
            moves,
        })
    }
}

fn name_owners(estate: &Estate, moves: &Moves) -> impl Iterator<Item = (String, String)> {
    let roles = moves.keys().map(|role| &estate.groups[*role]);
    roles.map(|role| (role.name.clone(), estate.cluster.nodes[role.owner_node].name.clone()))
}

/// Returns the moves that would put the roles of one estate where another has them.
fn moves_between(from: &Estate, to: &Estate) -> Moves {
    let owners = to.groups.pairs().filter_map(|(role, group)| find_twin(to, from, role, group.owner_node));
    owners.filter(|(role, node)| from.groups[*role].owner_node != *node).collect()
}

fn moves_to_equal_partners(from: &Estate, to: &Estate) -> Moves {
    let mut moves = moves_between(from, to);
    let mut grid = Grid::new(from);
    moves.retain(|role, node| are_set_up_alike(from, &grid.row(*role, *node)));
    if moves.is_empty() {
        return moves;
    }

    let Ok(comparison) = estates::compare(from.clone(), with_owners(from, to, &moves)) else {
        return Moves::new();
    };
    moves.retain(|role, _| survives_as_much(from, *role, &comparison));
    moves
}

fn are_set_up_alike(estate: &Estate, target: &Readiness) -> bool {
    let nodes = [estate.groups[target.role].owner_node, target.node];
    let [old, new] = nodes.map(|node| &estate.cluster.nodes[node]);
    let [old_modes, new_modes] = nodes.map(|node| {
        let group = estate.availability_group_in_role(target.role)?;
        Some(estate.replicas[estate.replica_able_to_run_on(group, node)?].modes)
    });
    old.starts_up
        && old.node_weight == new.node_weight
        && old_modes == new_modes
        && target.objections.iter().all(|one| one.meaning().planned_move < Gravity::Harm)
}

/// Returns whether as many single faults stop a role, and as many cost it data, on both sides of a comparison.
fn survives_as_much(estate: &Estate, role: GroupId, comparison: &Comparison) -> bool {
    let names: Vec<&String> =
        services(estate, role).into_iter().map(|one| &estate.resources[one].name).collect();
    let mut stops = [0; 2];
    let mut losses = [0; 2];
    for (cases, difference) in &comparison.differences {
        for (side, stopped) in [&difference.starts, &difference.stops].into_iter().enumerate() {
            if stopped.iter().any(|change| names.contains(&&change.object)) {
                stops[side] += cases.len();
            }
            let mut own = difference.data_loss.iter().filter(|(name, _)| *name == estate.groups[role].name);
            if own.any(|(_, loss)| loss[side] != DataLoss::None) {
                losses[side] += cases.len();
            }
        }
    }
    stops[0] == stops[1] && losses[0] == losses[1]
}

fn with_owners(earlier: &Estate, later: &Estate, moves: &Moves) -> Estate {
    let mut moved = earlier.clone();
    for (&role, &node) in moves {
        let former = std::mem::replace(&mut moved.groups[role].owner_node, node);
        for &address in earlier.groups[role].resources.iter().filter(|one| earlier.is_alternative(**one)) {
            let own = &mut moved.resources[address];
            if let Some(twin) = later.resources.iter().find(|one| same_name(&one.name, &own.name)) {
                own.starts_online = twin.starts_online;
                own.persistent_state = twin.persistent_state;
            }
        }
        if earlier.availability_group_in_role(role).is_some() {
            change_primary(&mut moved, role, former);
        }
    }
    moved
}

/// Lets the replica on the role's owner node and the former primary trade places, as SQL Server does.
fn change_primary(estate: &mut Estate, role: GroupId, former_node: NodeId) {
    let node = estate.groups[role].owner_node;
    let Some(group) = estate.availability_group_in_role(role) else { return };
    let Some(primary) = estate.replica_able_to_run_on(group, node) else { return };
    let former = group.initial_primary;
    let secondary = estate.replicas[primary].clone();
    estate.replicas[primary].synchronization_state = estate.replicas[former].synchronization_state;
    estate.replicas[former].synchronization_state = secondary.synchronization_state;
    estate.replicas[former].estimated_data_loss = estate.replicas[primary].estimated_data_loss.take();
    for group in
        estate.availability_groups.iter_mut().filter(|one| one.resource == secondary.availability_group)
    {
        group.initial_primary = primary;
        group.initial_possible_owners.take_if(|owners| !owners.contains(node));
    }
    let preferred = &mut estate.groups[role].preferred_owners;
    if let [Some(one), Some(other)] =
        [node, former_node].map(|wanted| preferred.iter().position(|it| *it == wanted))
    {
        preferred.swap(one, other);
    }
}
