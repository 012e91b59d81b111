//! Groups the faults that a sweep simulated one at a time by the component that fails.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::Survives;
use crate::history::record_text::object_name;
use crate::impact;
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::object::Object;
use crate::model::resource::ResourceKind;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::Millis;
use crate::model::verb::{Action, Fault};
use crate::sweep::Exploration;
use crate::sweep::weak_points::WeakPoint;
use crate::verdict::trial::Harm;
use crate::verdict::{Assessment, Verdict};

/// The kinds of components that can fail, in the order of the failure table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ComponentKind {
    /// A node that loses power or freezes.
    Server,
    /// All nodes of a site together.
    Site,
    /// A cluster network, the adapters of a node, the witness, DNS or the domain controllers.
    Network,
    /// A shared disk, or the path to it.
    Disk,
    /// A service or any other resource.
    Program,
    /// An IP address or a network name.
    Address,
}

impl ComponentKind {
    /// Returns whether its failure takes whole nodes away.
    pub fn is_server_or_site(self) -> bool {
        self <= ComponentKind::Site
    }
}

/// The worst effect of one fault on one role, over all outcomes that a sweep simulated.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct RoleDamage {
    /// The worst harm of any of its resources.
    pub harm: Harm,
    /// The longest time for which any of the role's services is down; zero if the role stays offline.
    pub longest_outage: Millis,
    /// The role's resources that suffer the worst damage.
    pub resources: BTreeSet<ResourceId>,
}

/// The damage to each role that is interrupted.
pub type DamageByRole = BTreeMap<GroupId, RoleDamage>;

/// A group of faults of one component that have the same effect on the roles.
pub struct Case<'a, T> {
    /// The first fault of the group, which represents the others.
    pub fault: &'a Action,
    /// The effect that the faults have in common.
    pub damage: DamageByRole,
    /// The verdict of a what-if of the first fault; `None` if none was simulated.
    pub(crate) verdict: Option<Verdict>,
    /// The what-if of the first fault; `None` if the budget did not reach it.
    pub replay: Option<Replay<T>>,
}

/// The what-if of one fault.
pub struct Replay<T> {
    /// Its position among the replays of the estate, from 1.
    pub number: usize,
    /// Its verdict, with the reasons.
    pub assessment: Assessment,
    /// The caller's record of the run.
    pub kept: T,
}

/// A component that can fail, or several of one kind whose faults have the same worst effect.
pub struct Component<'a, T> {
    /// The kind of all merged components.
    pub kind: ComponentKind,
    /// The verdict on all of its faults.
    pub survives: Survives,
    /// The name of each merged component.
    pub names: Vec<String>,
    /// The component's faults that interrupt a role. Each comes with the number of equivalent faults that it
    /// represents.
    pub interrupting_faults: Vec<(&'a Action, usize)>,
    /// The worst effect of any of the component's faults on each role.
    pub damage: DamageByRole,
    /// The faults of the first of the merged components, grouped by their effect on the roles, the worst
    /// first. Never empty.
    pub cases: Vec<Case<'a, T>>,
}

impl<'a, T> Component<'a, T> {
    fn new(kind: ComponentKind, name: &str) -> Self {
        Component {
            kind,
            survives: Survives::Unknown,
            names: vec![name.to_owned()],
            interrupting_faults: Vec::new(),
            damage: DamageByRole::new(),
            cases: Vec::new(),
        }
    }

    fn add_fault(&mut self, fault: &'a Action, equivalent_count: usize, hits: DamageByRole) {
        self.interrupting_faults.extend((!hits.is_empty()).then_some((fault, equivalent_count)));
        hits.iter().for_each(|(role, hit)| hit.clone().merge_into_damage_map(&mut self.damage, *role));
        if self.cases.iter().all(|case| case.damage != hits) {
            self.cases.push(Case { fault, damage: hits, verdict: None, replay: None });
        }
    }

    /// Returns the replay with the worst verdict; the first if several tie.
    pub fn worst_replay(&self) -> Option<&Replay<T>> {
        let replays = self.cases.iter().filter_map(|case| case.replay.as_ref());
        replays.rev().max_by_key(|replay| replay.assessment.verdict.max(Verdict::YesUnlessAnotherFailure))
    }

    /// Returns whether its faults interrupt only a helper of a database, which decides nothing.
    pub fn is_helper(&self, estate: &Estate) -> bool {
        // Its hung DLL can briefly interrupt other roles, so only the worst harm counts.
        let worst = worst_damage_and_outage(&self.damage).0;
        let hits = self.damage.values().filter(|hit| Some(hit.harm) == worst);
        worst.is_some() && hits.flat_map(|hit| &hit.resources).all(|one| estate.is_helper(*one))
    }

    /// Converts what is kept of each replay.
    pub fn map_replays<U>(self, mut convert: impl FnMut(T, &Assessment) -> U) -> Component<'a, U> {
        let Component { kind, survives, names, interrupting_faults, damage, cases } = self;
        let cases = cases.into_iter().map(|Case { fault, damage, verdict, replay }| {
            let replay = replay.map(|Replay { number, assessment, kept }| {
                let kept = convert(kept, &assessment);
                Replay { number, assessment, kept }
            });
            Case { fault, damage, verdict, replay }
        });
        Component { kind, survives, names, interrupting_faults, damage, cases: cases.collect() }
    }

    /// Counts the component's faults that interrupt a role.
    pub fn fault_count(&self) -> usize {
        self.interrupting_faults.iter().map(|(_, alike)| alike).sum()
    }
}

impl RoleDamage {
    fn from_sweep_outcome(point: &WeakPoint) -> RoleDamage {
        let harm = Harm::of(point);
        let longest_outage = if harm == Harm::Offline { Millis::ZERO } else { point.role_outage };
        RoleDamage { harm, longest_outage, resources: [point.resource].into() }
    }

    fn merge_into_damage_map(mut self, hits: &mut DamageByRole, role: GroupId) {
        if let Some(known) = hits.remove(&role) {
            let (lesser, mut worse) = if known.harm < self.harm { (known, self) } else { (self, known) };
            if lesser.harm == worse.harm {
                worse.resources.extend(lesser.resources);
            }
            worse.longest_outage = if worse.harm == Harm::Offline {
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
pub fn worst_damage_and_outage(hits: &DamageByRole) -> (Option<Harm>, Millis) {
    let longest = hits.values().map(|hit| hit.longest_outage).max().unwrap_or(Millis::ZERO);
    (hits.values().map(|hit| hit.harm).max(), longest)
}

/// Returns true if a role stays offline, waits for a later retry, or comes back with a wrong configuration.
pub fn has_lasting_damage(hits: &DamageByRole) -> bool {
    worst_damage_and_outage(hits).0.is_some_and(Harm::lasts)
}

/// Returns whether a fault turns a node or site off.
pub fn is_power_loss(fault: &Action) -> bool {
    matches!(fault, Action::NodePowerOff(_) | Action::SiteLoss(_))
}

/// Returns whether a fault hits a node, or a whole site, that is down in the stated state.
fn is_down_already(estate: &Estate, fault: &Action) -> bool {
    let is_down = |node| !estate.cluster.nodes[node].starts_up;
    match (fault, fault.target().0) {
        (Action::SiteLoss(site), _) => {
            let site = &estate.cluster.sites[*site];
            site.nodes.iter().all(is_down) && site.hosts_witness_share != Some(true)
        }
        (_, Object::Node(node)) => is_down(node),
        _ => false,
    }
}

/// Groups simulated faults by the component that fails: those that interrupt a role, and every loss of a node
/// or site. Within each kind, the component with the worst effect comes first.
pub(super) fn group<'a, T>(vocabulary: &'a Scenario, found: &Exploration) -> Vec<Component<'a, T>> {
    let estate = &vocabulary.estate;
    let mut by_fault: BTreeMap<usize, (usize, DamageByRole)> = BTreeMap::new();
    // A helper is listed only with its own faults, or it would be part of every outage of its database.
    let counts = |point: &&WeakPoint| {
        let target = vocabulary.script[usize::from(point.fault)].action.target().0;
        impact::is_needed_by_clients(estate, point.resource)
            && (!estate.is_helper(point.resource) || target == Object::Resource(point.resource))
    };
    for point in found.weak_points.iter().filter(counts) {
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
    let mut by_part: BTreeMap<(ComponentKind, String), Component<'a, T>> = BTreeMap::new();
    for (line, ScriptStep { action: fault, .. }) in vocabulary.script.iter().enumerate() {
        if is_down_already(estate, fault) {
            continue;
        }
        let harmless = (is_power_loss(fault) && !nodes_are_folded).then(|| (0, DamageByRole::new()));
        let Some((alike, hits)) = by_fault.remove(&line).or(harmless) else { continue };
        let part = by_part
            .entry(failing_component(estate, fault))
            .or_insert_with_key(|(kind, name)| Component::new(*kind, name));
        part.add_fault(fault, alike, hits);
    }
    let mut parts = merge_equivalent_components(by_part.into_values());
    parts.sort_by_key(|part| {
        (part.kind, part.is_helper(estate), Reverse(worst_damage_and_outage(&part.damage)))
    });
    parts
}

/// Sorts each component's groups of faults, and merges components that fail alike and have the same worst
/// effect. Servers and sites are never merged.
fn merge_equivalent_components<'a, T>(
    separate: impl Iterator<Item = Component<'a, T>>,
) -> Vec<Component<'a, T>> {
    let (mut parts, mut positions) = (Vec::<Component<'a, T>>::new(), BTreeMap::new());
    for mut part in separate {
        part.cases.sort_by_key(|case| {
            Reverse((
                worst_damage_and_outage(&case.damage).0,
                is_power_loss(case.fault),
                worst_damage_and_outage(&case.damage).1,
            ))
        });
        // The first of the merged components speaks for all, so they must fail in the same way.
        let fault = part.cases[0].fault;
        let way = (fault.verb().info().name, matches!(fault.target().0, Object::Node(_)));
        let first = *positions.entry((part.kind, way, part.damage.clone())).or_insert(parts.len());
        match parts.get_mut(first).filter(|_| !part.kind.is_server_or_site()) {
            Some(known) => {
                known.names.append(&mut part.names);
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
