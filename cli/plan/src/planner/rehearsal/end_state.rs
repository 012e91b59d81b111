//! Tries moves and the loss of nodes and sites on the cluster that the plan leaves, and keeps what has become worse.

use std::collections::BTreeSet;

use callboard_sim::model::cluster::FaultDomain;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::SiteId;
use callboard_sim::model::scenario::Action;
use callboard_sim::sweep::interchangeable::like_availability_groups;
use callboard_sim::verdict::diagnosis::grid::Grid;
use callboard_validator::change::{Kind, LiveCluster};

use super::failures::offline_after_loss;
use crate::planner::databases::is_newer_than_primary;
use crate::planner::step::{PlanStep, run_until_stable};
use crate::planner::workloads::WorkloadIndex;

/// A node that accepts a role, although one of the role's resources does not work there.
#[derive(Clone, PartialEq)]
pub(crate) struct BadOwner {
    pub(crate) role: String,
    pub(crate) node: String,
    pub(crate) resource: String,
    pub(crate) problem: ProblemAfterMove,
}

/// A problem that a resource has after its role moves to another node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ProblemAfterMove {
    Offline,
    /// The group requires synchronized secondaries, and the others are too old to get its data.
    TooNewToCommit,
    WrongConfiguration,
}

/// Moves each affected role to each of its possible owners, and keeps the harm that the same move does not do today.
pub(super) fn new_bad_owners(start: &LiveCluster, steps: &[PlanStep], end: &LiveCluster) -> Vec<BadOwner> {
    let estate = end.estate();
    let with_ssis =
        estate.intended.iter().map(|ssis| estate.groups[estate.resources[ssis.resource].group].name.as_str());
    let roles: BTreeSet<&str> = steps
        .iter()
        .flat_map(|step| &step.changes)
        .filter_map(|change| change.role())
        .chain(with_ssis)
        .collect();
    let mut found = find_bad_owners(end, &roles);
    let today = find_bad_owners(start, &found.iter().map(|bad| bad.role.as_str()).collect());
    found.retain(|bad| !today.contains(bad));
    found
}

fn find_bad_owners(cluster: &LiveCluster, roles: &BTreeSet<&str>) -> Vec<BadOwner> {
    if roles.is_empty() {
        return Vec::new();
    }
    let snapshot = cluster.snapshot().report().estate;
    let estate: &Estate = snapshot.as_deref().unwrap_or(cluster.estate());
    let mut grid = Grid::new(estate);
    let mut found = Vec::new();
    let like = like_availability_groups(cluster.estate(), cluster.simulation().world());
    // A group that runs on every node stands for those that are like it.
    let mut sound = BTreeSet::new();
    for (role, group) in estate.groups.pairs().filter(|(_, group)| roles.contains(group.name.as_str())) {
        let class = cluster.role(&group.name).ok().map(|live| like[live]);
        if class.is_some_and(|class| sound.contains(&class)) {
            continue;
        }
        let known = found.len();
        for (id, node) in estate.cluster.nodes.pairs() {
            let result = grid.try_move(role, id);
            let offline = result.offline.map(|one| (one, explain_offline(cluster, &group.name, &node.name)));
            let misconfigured = result.misconfigured.map(|one| (one, ProblemAfterMove::WrongConfiguration));
            found.extend(offline.or(misconfigured).map(|(resource, problem)| BadOwner {
                role: group.name.clone(),
                node: node.name.clone(),
                resource: estate.resources[resource].name.clone(),
                problem,
            }));
        }
        sound.extend(class.filter(|_| found.len() == known));
    }
    found
}

fn explain_offline(cluster: &LiveCluster, role: &str, node: &str) -> ProblemAfterMove {
    let place = cluster.availability_group_in_role(role).zip(cluster.node(node).ok());
    let is_too_new = place.is_some_and(|(view, node)| {
        view.group.required_synchronized_secondaries > 0
            && view.replica_on_node(node).is_some_and(|id| is_newer_than_primary(view, id))
    });
    if is_too_new { ProblemAfterMove::TooNewToCommit } else { ProblemAfterMove::Offline }
}

/// Returns each node whose loss takes workloads down that survive it today, with those workloads.
pub(super) fn new_weak_nodes(
    start: &LiveCluster,
    end: &LiveCluster,
    workloads: &WorkloadIndex,
) -> Vec<(String, Vec<String>)> {
    let offline = workloads.offline(end);
    let weakness = |node: String| {
        // A workload that depends on its present owner has only taken that weakness along to another node.
        let survives_today = |name: &String| {
            let nodes = [Some(node.as_str()), start.owner(start.description().role_of(name))];
            nodes.into_iter().flatten().all(|node| !offline_after_loss(start, node, workloads).contains(name))
        };
        let lost = &offline_after_loss(end, &node, workloads) - &offline;
        let lost: Vec<String> = lost.into_iter().filter(survives_today).collect();
        (!lost.is_empty()).then_some((node, lost))
    };
    end.description().names(Kind::Node).into_iter().filter_map(weakness).collect()
}

/// Like [`new_weak_nodes`], for the sites that have several nodes, but not all.
pub(super) fn new_weak_sites(
    start: &LiveCluster,
    end: &LiveCluster,
    workloads: &WorkloadIndex,
) -> Vec<(String, Vec<String>)> {
    let offline_without = |cluster: &LiveCluster, site: SiteId| {
        let mut cluster = cluster.clone();
        // The action is refused if the site is down already, which is fine.
        let _ = cluster.start_action(&Action::SiteLoss(site));
        run_until_stable(&mut cluster);
        workloads.offline(&cluster)
    };
    let runs_in = |cluster: &LiveCluster, site: &FaultDomain, workload: &str| {
        let owner = cluster.owner(cluster.description().role_of(workload));
        owner.and_then(|node| cluster.node(node).ok()).is_some_and(|node| site.nodes.contains(node))
    };
    let (before, after) = (&start.estate().cluster, &end.estate().cluster);
    let sites =
        after.stated_sites().filter(|(_, site)| site.nodes.len() > 1 && site.nodes != after.all_nodes());
    let weakness = |(id, site): (SiteId, &FaultDomain)| {
        let mut lost = &offline_without(end, id) - &workloads.offline(end);
        for (old_id, old) in before.stated_sites() {
            let is_concerned = |name: &String| {
                old.name == site.name || runs_in(start, old, name) && runs_in(end, site, name)
            };
            if lost.iter().any(is_concerned) {
                let today = offline_without(start, old_id);
                lost.retain(|name| !(today.contains(name) && is_concerned(name)));
            }
        }
        (!lost.is_empty()).then(|| (site.name.clone(), lost.into_iter().collect()))
    };
    sites.filter_map(weakness).collect()
}
