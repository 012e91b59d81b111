//! Finds the new faults of the nodes to which a plan lets a role fail over by itself. No step moves the role there,
//! so the rehearsal does not meet them.

use std::collections::BTreeSet;

use callboard_diagnosis::checkup::causes::{State, Weight, find_twin};
use callboard_diagnosis::checkup::of_replica;
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::impact::readiness::{Gravity, Objection};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::group::Priority;
use callboard_sim::model::ids::{GroupId, NodeId, NodeSet};
use callboard_sim::placement::possible_owners;
use callboard_sim::verdict::diagnosis::grid::Grid;
use callboard_validator::change::LiveCluster;

use super::faults::UnapprovedFaults;
use crate::planner::Plan;

/// A node that the remaining steps make an automatic failover target, with the new faults that a failover would meet.
pub struct FaultyPartner {
    pub role: String,
    pub node: String,
    pub causes: BTreeSet<CauseId>,
}

/// A plan that only restores the modes with which it began makes no partner, and must not be stopped before that.
pub(super) fn find(plan: &Plan, cluster: &LiveCluster, faults: &UnapprovedFaults) -> Vec<FaultyPartner> {
    if faults.changes.is_empty() {
        return Vec::new();
    }
    let end = &plan.final_cluster;
    let estate = faults.today.estate();
    let mut grid = Grid::new(estate);
    let mut all = Vec::new();
    for (role, group) in end.estate().groups.pairs() {
        let owner = end.simulation().world().groups[role].owner;
        for node in automatic_nodes(end, role).iter().filter(|node| *node != owner) {
            let is_partner_in = |other: &LiveCluster| {
                find_twin(end.estate(), other.estate(), role, node)
                    .is_some_and(|(role, node)| automatic_nodes(other, role).contains(node))
            };
            if is_partner_in(&plan.initial_cluster) || is_partner_in(cluster) {
                continue;
            }
            let Some((role, node)) = find_twin(end.estate(), estate, role, node) else { continue };
            let mut causes = problems_of_replica(estate, faults, role, node);
            let objections = grid.row(role, node).objections.into_iter().filter(spoils_failover);
            causes.extend(objections.flat_map(|one| one.causes(estate, role, node)));
            // What belongs to no server, such as a missing log backup, is no worse on the partner.
            causes.retain(|id| !id.server.is_empty() && faults.state_of(id) == Some(State::New));
            if !causes.is_empty() {
                all.push(FaultyPartner {
                    role: group.name.clone(),
                    node: estate.cluster.nodes[node].name.clone(),
                    causes,
                });
            }
        }
    }
    all
}

/// Returns the nodes between which the settings let a role fail over by itself.
pub(crate) fn automatic_nodes(cluster: &LiveCluster, role: GroupId) -> NodeSet {
    let estate = cluster.estate();
    let settings = &estate.groups[role];
    if settings.priority == Priority::NoAutoStart || settings.failover_threshold == Some(0) {
        return NodeSet::EMPTY;
    }
    let Some(group) = estate.availability_group_in_role(role) else { return possible_owners(estate, role) };
    let view = AvailabilityGroupView { estate, world: cluster.simulation().world(), group };
    let is_automatic = |id| view.world.replica(id).modes.is_automatic();
    let partners =
        group.replicas.iter().copied().filter(|id| is_automatic(*id) && is_automatic(view.primary()));
    partners.map(|id| view.replica_node(id)).collect()
}

fn spoils_failover(objection: &Objection) -> bool {
    let meaning = objection.meaning();
    meaning.planned_move.max(meaning.restart) == Gravity::Harm || meaning.needs_approval
}

/// Lists the problems that name a replica of the role. One that only has to catch up is not among them.
fn problems_of_replica(
    estate: &Estate,
    faults: &UnapprovedFaults,
    role: GroupId,
    node: NodeId,
) -> BTreeSet<CauseId> {
    let replica =
        estate.availability_group_in_role(role).and_then(|group| estate.replica_able_to_run_on(group, node));
    let Some(lag) = replica.map(|id| of_replica(estate, CauseKind::Lag, id)) else { return BTreeSet::new() };
    let problems =
        faults.changes.values().filter(|one| one.later >= Some(Weight::Problem)).map(|one| &one.id);
    problems.filter(|id| id.object == lag.object && id.server == lag.server && **id != lag).cloned().collect()
}
