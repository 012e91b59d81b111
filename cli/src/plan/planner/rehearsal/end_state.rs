//! Tries moves and the loss of nodes and sites on the cluster that the plan leaves, and keeps what has become worse.

use std::collections::BTreeSet;

use callboard_sim::impact::{services, wrong_configurations};
use callboard_sim::model::cluster::FaultDomain;
use callboard_sim::model::ids::SiteId;
use callboard_sim::model::scenario::Action;
use callboard_validator::change::{Kind, LiveCluster};

use super::failures::offline_after_loss;
use crate::plan::planner::step::{PlanStep, run_until_stable};
use crate::plan::planner::workloads::WorkloadIndex;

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
    WrongConfiguration,
}

/// Moves each affected role to each of its possible owners, because being online on one node proves nothing
/// about the others.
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
    let moves =
        roles.into_iter().flat_map(|role| estate.cluster.nodes.iter().map(move |node| (role, &node.name)));
    moves
        .filter_map(|(role, node)| try_owner(end, role, node))
        .filter(|bad| try_owner(start, &bad.role, &bad.node).as_ref() != Some(bad))
        .collect()
}

/// Moves a role to a node, and returns the first resource that fails or is wrongly configured there. A
/// refused move counts as harmless.
fn try_owner(cluster: &LiveCluster, role: &str, node: &str) -> Option<BadOwner> {
    let (group, mut moved) = (cluster.role(role).ok()?, cluster.clone());
    moved.start_action(&Action::Move { group, to: Some(cluster.node(node).ok()?) }).ok()?;
    run_until_stable(&mut moved);
    let (estate, before, after) =
        (cluster.estate(), cluster.simulation().world(), moved.simulation().world());
    let is_lost = |one: &_| before.serving(estate, *one) && !after.serving(estate, *one);
    let (resource, problem) = match services(estate, group).into_iter().find(is_lost) {
        Some(lost) => (lost, ProblemAfterMove::Offline),
        None => {
            let mut wrong = wrong_configurations(estate, after).into_iter().map(|(one, _)| one);
            (wrong.find(|one| estate.resources[*one].group == group)?, ProblemAfterMove::WrongConfiguration)
        }
    };
    let resource = estate.resources[resource].name.clone();
    Some(BadOwner { role: role.to_owned(), node: node.to_owned(), resource, problem })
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
