//! Finds the problems whose harm outlasts the fix plan, because something that is broken now stays so.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, NodeSet};
use callboard_sim::verdict::diagnosis::{Defect, intended_partner};

use super::{Problem, Reach, Remedy, Symptom};

/// Cures are simulated as if every node and replica were ready.
pub(super) fn mark(problems: &mut [Problem], estate: &Estate) {
    let open = problems.iter().filter(|one| !matches!(one.remedy, Remedy::Change(_)));
    let left = Vec::from_iter(open.filter_map(|one| {
        if let Symptom::Defect(defect) = one.lead() { Some(defect.clone()) } else { None }
    }));
    for problem in problems {
        let lead = problem.lead();
        let is_about_failover =
            matches!(lead, Symptom::Harm(..) | Symptom::UnfitTarget(_) | Symptom::BrokenPromise(_));
        let has_no_target = |role| {
            let ready = left.iter().fold(targets(estate, problem, role), |ready, defect| {
                ready.difference(unready_nodes(estate, defect, Some(role)))
            });
            !left.is_empty() && ready.is_empty()
        };
        problem.outlasts_plan = is_about_failover
            && matches!(&problem.remedy, Remedy::Change(cure)
                if problem.outlasts_plan || cure.reach == Reach::Partial || lead.role(estate).is_some_and(has_no_target));
    }
}

/// Returns the nodes of which one must take the role over.
fn targets(estate: &Estate, problem: &Problem, role: GroupId) -> NodeSet {
    let named = problem.symptoms.iter().fold(NodeSet::EMPTY, |all, one| all.union(one.nodes(estate)));
    match estate.availability_group_in_role(role).and_then(|group| intended_partner(estate, group)) {
        _ if !named.is_empty() => named,
        Some(partner) => estate.replica_nodes(partner),
        None => estate.cluster.all_nodes().difference(NodeSet::of(estate.groups[role].owner_node)),
    }
}

/// Returns the nodes to which a defect keeps a role from failing over.
pub fn unready_nodes(estate: &Estate, defect: &Defect, role: Option<GroupId>) -> NodeSet {
    if let Defect::NodeDown(node) | Defect::NodePaused(node) = *defect {
        NodeSet::of(node)
    } else if let Defect::ReplicaWithoutData(replica) | Defect::ReplicaBehind(replica) = *defect
        && role == Some(estate.resources[estate.replicas[replica].availability_group].group)
    {
        estate.replica_nodes(replica)
    } else {
        NodeSet::EMPTY
    }
}
