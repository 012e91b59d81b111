//! Groups the faults that `callboard sweep` simulated one at a time by the component that fails.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::{Action, Fault};
use callboard_sim::record_text::object_name;
use callboard_sim::sweep::Exploration;
use callboard_sim::sweep::weak_points::WeakPoint;
use callboard_sim::verdict::Assessment;
use schemars::JsonSchema;
use serde::Serialize;

use super::replay::FailureTimelineV1;

/// The kinds of components that can fail, in the order of the failure table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "PartKind")]
pub(super) enum ComponentKind {
    /// A node that loses power or freezes.
    Server,
    Site,
    /// A cluster network, the adapters of a node, the witness, DNS or the domain controllers.
    Network,
    Disk,
    Program,
    /// An IP address or a network name.
    Address,
}

impl ComponentKind {
    pub(super) fn is_server_or_site(self) -> bool {
        self <= ComponentKind::Site
    }
}

/// The effect of a fault on a role, from the mildest to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "Damage")]
pub(super) enum RoleDamageKind {
    /// The role comes back online by itself.
    Outage,
    /// The role stays failed until the cluster's later retry succeeds.
    UntilRetry,
    /// The role comes back with a wrong configuration.
    Wrong,
    /// The role stays offline until somebody acts.
    Offline,
}

/// The worst effect of one fault on one role, over all outcomes that `callboard sweep` simulated.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RoleDamage {
    pub(super) kind: RoleDamageKind,
    /// The longest outage of the role that ends by itself; zero if the role stays offline.
    pub(super) longest_outage: Millis,
    /// The role's resources that suffer the worst damage.
    pub(super) affected_resources: BTreeSet<ResourceId>,
}

pub(super) type DamageByRole = BTreeMap<GroupId, RoleDamage>;

/// A group of faults of one component that have the same effect on the roles.
pub(super) struct SameEffectFaults<'a> {
    /// The first fault of the group, which represents the others.
    pub(super) representative_fault: &'a Action,
    pub(super) role_damage: DamageByRole,
    pub(super) what_if_result: Option<WhatIfResult>,
}

/// The result of simulating one fault with `what-if`.
pub(super) struct WhatIfResult {
    /// The number by which the report refers to this simulation's timeline, counted from 1 in each estate.
    pub(super) timeline_number: usize,
    pub(super) assessment: Assessment,
    pub(super) timeline: FailureTimelineV1,
}

/// A component that can fail, or several of one kind whose faults have the same worst effect.
pub(super) struct FailingComponent<'a> {
    pub(super) kind: ComponentKind,
    pub(super) component_names: Vec<String>,
    /// The component's faults that interrupt a role. Each comes with the number of equivalent faults that it
    /// represents.
    pub(super) interrupting_faults: Vec<(&'a Action, usize)>,
    /// The worst effect of any of the component's faults on each role.
    pub(super) role_damage: DamageByRole,
    /// The faults of the first of the merged components, grouped by their effect on the roles, the worst
    /// first. Never empty.
    pub(super) faults_by_effect: Vec<SameEffectFaults<'a>>,
}

impl<'a> FailingComponent<'a> {
    fn new(kind: ComponentKind, name: &str) -> Self {
        FailingComponent {
            kind,
            component_names: vec![name.to_owned()],
            interrupting_faults: Vec::new(),
            role_damage: DamageByRole::new(),
            faults_by_effect: Vec::new(),
        }
    }

    fn add_fault(&mut self, fault: &'a Action, equivalent_count: usize, hits: DamageByRole) {
        self.interrupting_faults.extend((!hits.is_empty()).then_some((fault, equivalent_count)));
        hits.iter().for_each(|(role, hit)| hit.clone().merge_into_damage_map(&mut self.role_damage, *role));
        if self.faults_by_effect.iter().all(|case| case.role_damage != hits) {
            self.faults_by_effect.push(SameEffectFaults {
                representative_fault: fault,
                role_damage: hits,
                what_if_result: None,
            });
        }
    }

    /// Counts the component's faults that interrupt a role.
    pub(super) fn fault_count(&self) -> usize {
        self.interrupting_faults.iter().map(|(_, alike)| alike).sum()
    }
}

impl RoleDamage {
    fn from_sweep_outcome(point: &WeakPoint) -> RoleDamage {
        let damage = match (point.outage, point.outage_until_retry, point.wrong) {
            (None, None, _) => RoleDamageKind::Offline,
            (.., Some(_)) => RoleDamageKind::Wrong,
            (None, ..) => RoleDamageKind::UntilRetry,
            _ => RoleDamageKind::Outage,
        };
        let longest = point.outage.or(point.outage_until_retry).unwrap_or(Millis::ZERO);
        RoleDamage { kind: damage, longest_outage: longest, affected_resources: [point.resource].into() }
    }

    fn merge_into_damage_map(mut self, hits: &mut DamageByRole, role: GroupId) {
        if let Some(known) = hits.remove(&role) {
            let (lesser, mut worse) = if known.kind < self.kind { (known, self) } else { (self, known) };
            if lesser.kind == worse.kind {
                worse.affected_resources.extend(lesser.affected_resources);
            }
            worse.longest_outage = if worse.kind == RoleDamageKind::Offline {
                Millis::ZERO
            } else {
                worse.longest_outage.max(lesser.longest_outage)
            };
            self = worse;
        }
        hits.insert(role, self);
    }
}

/// Returns the worst damage and the longest outage of any role.
pub(super) fn worst_damage_and_outage(hits: &DamageByRole) -> (Option<RoleDamageKind>, Millis) {
    let longest = hits.values().map(|hit| hit.longest_outage).max().unwrap_or(Millis::ZERO);
    (hits.values().map(|hit| hit.kind).max(), longest)
}

/// Returns true if a role stays offline, waits for a later retry, or comes back with a wrong configuration.
pub(super) fn has_lasting_damage(hits: &DamageByRole) -> bool {
    worst_damage_and_outage(hits).0 > Some(RoleDamageKind::Outage)
}

pub(super) fn is_power_loss(fault: &Action) -> bool {
    matches!(fault, Action::NodePowerOff(_) | Action::SiteLoss(_))
}

/// Groups simulated faults by the component that fails: those that interrupt a role, and every loss of a node
/// or site. Within each kind, the component with the worst effect comes first.
pub(super) fn group_by_component<'a>(
    vocabulary: &'a Scenario,
    found: &Exploration,
) -> Vec<FailingComponent<'a>> {
    let estate = &vocabulary.estate;
    let mut by_fault: BTreeMap<usize, (usize, DamageByRole)> = BTreeMap::new();
    for point in found.weak_points.iter().filter(|point| impact::is_needed_by_clients(estate, point.resource))
    {
        let (_, hits) =
            by_fault.entry(usize::from(point.fault)).or_insert((point.alike, DamageByRole::new()));
        RoleDamage::from_sweep_outcome(point)
            .merge_into_damage_map(hits, estate.resources[point.resource].group);
    }
    // The sweep simulates only one of several interchangeable nodes. The others have no result, and must not
    // be reported as harmless.
    let nodes_are_folded = by_fault
        .iter()
        .any(|(line, (alike, _))| *alike > 1 && is_power_loss(&vocabulary.script[*line].action));
    let mut by_part: BTreeMap<(ComponentKind, String), FailingComponent<'a>> = BTreeMap::new();
    for (line, ScriptStep { action: fault, .. }) in vocabulary.script.iter().enumerate() {
        let harmless = (is_power_loss(fault) && !nodes_are_folded).then(|| (0, DamageByRole::new()));
        let Some((alike, hits)) = by_fault.remove(&line).or(harmless) else { continue };
        let part = by_part
            .entry(failing_component(estate, fault))
            .or_insert_with_key(|(kind, name)| FailingComponent::new(*kind, name));
        part.add_fault(fault, alike, hits);
    }
    let mut parts = merge_equivalent_components(by_part.into_values());
    parts.sort_by_key(|part| (part.kind, Reverse(worst_damage_and_outage(&part.role_damage))));
    parts
}

/// Sorts each component's groups of faults, and merges components of one kind that have the same worst
/// effect. Servers and sites are never merged.
fn merge_equivalent_components<'a>(
    separate: impl Iterator<Item = FailingComponent<'a>>,
) -> Vec<FailingComponent<'a>> {
    let (mut parts, mut positions) = (Vec::<FailingComponent<'a>>::new(), BTreeMap::new());
    for mut part in separate {
        part.faults_by_effect.sort_by_key(|case| {
            Reverse((
                worst_damage_and_outage(&case.role_damage).0,
                is_power_loss(case.representative_fault),
                worst_damage_and_outage(&case.role_damage).1,
            ))
        });
        let first = *positions.entry((part.kind, part.role_damage.clone())).or_insert(parts.len());
        match parts.get_mut(first).filter(|_| !part.kind.is_server_or_site()) {
            Some(known) => {
                known.component_names.append(&mut part.component_names);
                known.interrupting_faults.append(&mut part.interrupting_faults);
            }
            None => parts.push(part),
        }
    }
    parts
}

/// Returns the kind and the name of the component that a fault affects.
fn failing_component(estate: &Estate, fault: &Action) -> (ComponentKind, String) {
    let target = fault.target().0;
    let kind = match (fault, target) {
        (Action::Interruption { fault, .. }, _) => return failing_component(estate, fault),
        (Action::SiteLoss(site), _) => {
            return (ComponentKind::Site, estate.cluster.sites[*site].name.clone());
        }
        (Action::WitnessLoss, _) => return (ComponentKind::Network, "Witness".to_owned()),
        (Action::Fault(Fault::DnsLoss), _) => return (ComponentKind::Network, "DNS".to_owned()),
        (Action::Fault(Fault::AdLoss), _) => {
            return (ComponentKind::Network, "Domain controllers".to_owned());
        }
        (Action::NetworkCut(_), Object::Node(_)) => {
            return (ComponentKind::Network, format!("Network of {}", object_name(estate, target)));
        }
        (Action::ClusterServiceKill(_) | Action::Fault(Fault::ClusterServiceHang(_)), _) => {
            return (ComponentKind::Program, format!("Cluster service of {}", object_name(estate, target)));
        }
        (_, Object::Service(service)) => {
            let service = &estate.services[service];
            return (
                ComponentKind::Program,
                format!("{} on {}", service.name, estate.cluster.nodes[service.node].name),
            );
        }
        (_, Object::Node(_)) => ComponentKind::Server,
        (Action::NetworkCut(_), _) => ComponentKind::Network,
        (_, Object::Resource(resource)) => match estate.resources[resource].kind {
            ResourceKind::PhysicalDisk => ComponentKind::Disk,
            ResourceKind::IpAddress { .. } | ResourceKind::NetworkName { .. } => ComponentKind::Address,
            _ => ComponentKind::Program,
        },
        _ => ComponentKind::Program,
    };
    (kind, object_name(estate, target))
}
