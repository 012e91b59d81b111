//! Finds the roles that a scenario is about.

use std::collections::BTreeSet;

use callboard_sim::model::expectation::{ImpactCheck, Subject};
use callboard_sim::model::ids::{GroupId, NodeId};
use callboard_sim::model::object::Object;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::verb::Action;

/// Returns the roles that the expectations name or cover.
pub(super) fn tested_roles(Scenario { estate, expect, .. }: &Scenario) -> BTreeSet<GroupId> {
    let mut roles = BTreeSet::new();
    let mut resources = Vec::from_iter(expect.outages.iter().map(|one| one.resource));
    let mut covers_all = expect.promises.is_some();
    let mut has_clients = !expect.clients.is_empty();
    for expected in &expect.impact {
        match expected.check {
            ImpactCheck::Downtime { of, .. } => roles.extend([of.role(estate)]),
            ImpactCheck::Access(_) => has_clients = true,
            ImpactCheck::Verdict { .. } => covers_all = true,
        }
    }
    for state in expect.last.iter().chain(&expect.never).chain(expect.by.iter().map(|one| &one.what)) {
        match state.subject {
            Subject::Group(role) => roles.extend([role]),
            Subject::Resource(resource) => resources.push(resource),
            Subject::Node(_) => {}
        }
    }
    resources.extend(expect.replicas.iter().map(|one| estate.replicas[one.replica].availability_group));
    if has_clients {
        resources.extend(estate.intended.iter().map(|ssis| ssis.resource));
    }
    if expect.data_loss.is_some() {
        resources.extend(estate.availability_groups.iter().map(|group| group.resource));
    }
    if covers_all {
        roles.extend(estate.groups.pairs().filter(|(_, role)| !role.core).map(|(id, _)| id));
    }
    roles.extend(resources.into_iter().map(|one| estate.resources[one].group));
    roles
}

/// Whether a step acts on a role because it runs on this node.
pub(super) fn is_aimed_at(scenario: &Scenario, role: GroupId, node: NodeId) -> bool {
    scenario.script.iter().any(|step| acts_on(scenario, &step.action, role, node))
}

fn acts_on(scenario: &Scenario, action: &Action, role: GroupId, node: NodeId) -> bool {
    let estate = &scenario.estate;
    match (action, action.target()) {
        (Action::Interruption { fault, .. }, _) => acts_on(scenario, fault, role, node),
        (Action::Move { group, .. }, _) => *group == role,
        (Action::Failover { availability_group, .. }, _) => {
            estate.resources[*availability_group].group == role
        }
        (_, (Object::Node(target), _) | (_, Some(target))) => target == node,
        (_, (Object::Service(service), _)) => estate.services[service].node == node,
        _ => matches!(action, Action::SiteLoss(_) | Action::NetworkCut(_) | Action::OneWayCut(_)),
    }
}
