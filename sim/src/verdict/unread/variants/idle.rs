//! Leaves out the values of unknown settings that nothing in an estate would read. Of the variants of a cluster
//! that is known only through SQL Server, these are three in four.

use super::combinations::MAX_COMBINATIONS;
use super::{UnknownSettingValue, UnknownSettingVariant, VariedKey};
use crate::chain::WhatIfSequenceOutcome;
use crate::history::record::RecordKind;
use crate::impact::is_needed_by_clients;
use crate::model::estate::Estate;
use crate::model::fault_class::FaultClass;
use crate::model::ids::ResourceId;
use crate::model::object::Object;
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Action, Scenario};

/// Removes the idle values from variants, and the variants that then repeat another or one of `tried`.
pub(in crate::verdict) fn without_idle_values(
    scenario: &Scenario,
    variants: Vec<UnknownSettingVariant>,
    tried: &[UnknownSettingVariant],
) -> Vec<UnknownSettingVariant> {
    // A changed setting can give a value its effect, and the length of a list tells that it is cut short.
    if !scenario.later.is_empty() || variants.len() > MAX_COMBINATIONS || !scenario.estate.allows_shortcuts {
        return variants;
    }
    let mut kept = Vec::new();
    for mut variant in variants {
        variant.varied_keys.retain(|key| !is_idle(scenario, key));
        if !variant.varied_keys.is_empty() && !kept.contains(&variant) && !tried.contains(&variant) {
            kept.push(variant);
        }
    }
    kept
}

fn is_idle(scenario: &Scenario, key: &VariedKey) -> bool {
    let estate = &scenario.estate;
    let mut objects = key.settings.iter().map(|fact| fact.of);
    match key.value {
        UnknownSettingValue::ServicesNotInstalled => {
            !estate.resources.iter().any(|one| matches!(one.kind, ResourceKind::GenericService { .. }))
        }
        UnknownSettingValue::OwnerNode(node) => {
            objects.all(|of| matches!(of, Object::Group(role) if estate.groups[role].owner_node == node))
        }
        UnknownSettingValue::InAllAntiAffinityClasses => {
            has_no_choice_of_owner(estate)
                && !scenario.script.iter().any(|step| adds_partner(estate, &step.action))
        }
        _ => false,
    }
}

/// Returns whether only resources of availability groups fail in a run, while the nodes have a majority even without
/// the witness, and no role can notice where the core group is.
pub(in crate::verdict) fn is_quorum_untouched(
    scenario: &Scenario,
    simulated: &WhatIfSequenceOutcome,
) -> bool {
    let estate = &scenario.estate;
    let is_core = |resource: ResourceId| estate.core_group() == Some(estate.resources[resource].group);
    let is_fault_of_role = |action: &Action| {
        FaultClass::of(action).is_some()
            && matches!(action.target().0, Object::Resource(one) if !is_core(one))
    };
    estate.allows_shortcuts
        && scenario.script.iter().all(|step| is_fault_of_role(&step.action))
        && !estate.cluster.disk_only
        && simulated.before.working_members() == estate.cluster.all_nodes()
        && simulated.before.votes.nodes.len() > 1
        && !simulated
            .run
            .trace
            .iter()
            .any(|record| matches!(record.what, RecordKind::NodeStateChanged { .. }))
        && !estate.resources.ids().any(|one| is_core(one) && is_needed_by_clients(estate, one))
        && estate.affinity_rules.is_empty()
        && estate.groups.iter().all(|role| role.set.is_none())
        && has_no_choice_of_owner(estate)
}

/// Returns whether a variant changes nothing but dynamic quorum and the owner of the core group.
pub(in crate::verdict) fn concerns_only_quorum(estate: &Estate, variant: &UnknownSettingVariant) -> bool {
    let core = estate.core_group().map(Object::Group);
    variant.varied_keys.iter().all(|key| {
        key.value == UnknownSettingValue::DynamicQuorumOff
            || matches!(key.value, UnknownSettingValue::OwnerNode(_))
                && key.settings.iter().all(|fact| Some(fact.of) == core)
    })
}

/// Anti-affinity that is not enforced only orders the targets, and a group with one partner has one target.
fn has_no_choice_of_owner(estate: &Estate) -> bool {
    let mut roles = estate.groups.pairs().filter(|(_, role)| !role.core);
    !estate.cluster.enforced_anti_affinity
        && !estate.is_unknown(Object::Cluster, "cluster-enforced-anti-affinity")
        && roles.all(|(role, _)| {
            estate.availability_group_in_role(role).is_some_and(|group| {
                let automatic = group.replicas.iter().filter(|id| estate.replicas[**id].modes.is_automatic());
                group.initial_possible_owners.is_none() && automatic.count() <= 2
            })
        })
}

fn adds_partner(estate: &Estate, action: &Action) -> bool {
    let Action::ModifyReplica { availability_group, node, .. } = *action else { return false };
    let group = estate.availability_group(availability_group);
    let replica = group.and_then(|group| estate.replica_able_to_run_on(group, node));
    replica.is_none_or(|id| !estate.replicas[id].modes.is_automatic())
}
