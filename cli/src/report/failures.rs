//! Groups the single faults of a sweep by the part that fails.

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

use super::replay::ReplayV1;

/// The kinds of parts that can fail, in the order of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum PartKind {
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

impl PartKind {
    pub(super) fn has_nodes(self) -> bool {
        self <= PartKind::Site
    }
}

/// The effect of a fault on a role, from the least to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Damage {
    /// The role comes back by itself.
    Outage,
    /// The cluster gives up, and succeeds when it tries again later.
    UntilRetry,
    /// The role comes back with a wrong configuration.
    Wrong,
    /// The role stays offline until somebody acts.
    Offline,
}

/// The worst that a sweep found for one fault and one role.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Hit {
    pub(super) damage: Damage,
    /// The longest interruption that ends.
    pub(super) longest: Millis,
    /// The resources with that damage.
    pub(super) resources: BTreeSet<ResourceId>,
}

pub(super) type Hits = BTreeMap<GroupId, Hit>;

/// Faults of one part that have the same effect.
pub(super) struct Case<'a> {
    /// The first of them.
    pub(super) fault: &'a Action,
    pub(super) hits: Hits,
    pub(super) replay: Option<Replayed>,
}

/// The result of `what-if` for a fault.
pub(super) struct Replayed {
    /// Its number among the replays of the estate, from 1.
    pub(super) number: usize,
    pub(super) assessment: Assessment,
    pub(super) replay: ReplayV1,
}

/// One part, or several of one kind whose faults do the same at worst.
pub(super) struct Part<'a> {
    pub(super) kind: PartKind,
    pub(super) names: Vec<String>,
    /// Their faults that interrupt a role, each with the number of interchangeable faults that it stands for.
    pub(super) faults: Vec<(&'a Action, usize)>,
    /// The worst effect on each role.
    pub(super) hits: Hits,
    /// The cases of the first name, the worst first. Never empty.
    pub(super) cases: Vec<Case<'a>>,
}

impl<'a> Part<'a> {
    fn new(kind: PartKind, name: &str) -> Self {
        Part { kind, names: vec![name.to_owned()], faults: Vec::new(), hits: Hits::new(), cases: Vec::new() }
    }

    fn add(&mut self, fault: &'a Action, alike: usize, hits: Hits) {
        self.faults.extend((!hits.is_empty()).then_some((fault, alike)));
        hits.iter().for_each(|(role, hit)| hit.clone().add_to(&mut self.hits, *role));
        if self.cases.iter().all(|case| case.hits != hits) {
            self.cases.push(Case { fault, hits, replay: None });
        }
    }

    /// The number of faults that interrupt a role.
    pub(super) fn fault_count(&self) -> usize {
        self.faults.iter().map(|(_, alike)| alike).sum()
    }
}

impl Hit {
    fn of(point: &WeakPoint) -> Hit {
        let damage = match (point.outage, point.until_retry, point.wrong) {
            (None, None, _) => Damage::Offline,
            (.., Some(_)) => Damage::Wrong,
            (None, ..) => Damage::UntilRetry,
            _ => Damage::Outage,
        };
        let longest = point.outage.or(point.until_retry).unwrap_or(Millis::ZERO);
        Hit { damage, longest, resources: [point.resource].into() }
    }

    fn add_to(mut self, hits: &mut Hits, role: GroupId) {
        if let Some(known) = hits.remove(&role) {
            let (lesser, mut worse) = if known.damage < self.damage { (known, self) } else { (self, known) };
            if lesser.damage == worse.damage {
                worse.resources.extend(lesser.resources);
            }
            worse.longest = if worse.damage == Damage::Offline {
                Millis::ZERO
            } else {
                worse.longest.max(lesser.longest)
            };
            self = worse;
        }
        hits.insert(role, self);
    }
}

/// The worst damage and the longest interruption of any role.
pub(super) fn worst(hits: &Hits) -> (Option<Damage>, Millis) {
    let longest = hits.values().map(|hit| hit.longest).max().unwrap_or(Millis::ZERO);
    (hits.values().map(|hit| hit.damage).max(), longest)
}

/// Whether a role does not simply come back.
pub(super) fn is_lasting(hits: &Hits) -> bool {
    worst(hits).0 > Some(Damage::Outage)
}

pub(super) fn is_power_loss(fault: &Action) -> bool {
    matches!(fault, Action::NodePowerOff(_) | Action::SiteLoss(_))
}

/// Groups the faults that interrupt a role, and the loss of each node and site. The worst part of each kind comes first.
pub(super) fn parts<'a>(vocabulary: &'a Scenario, found: &Exploration) -> Vec<Part<'a>> {
    let estate = &vocabulary.estate;
    let mut by_fault: BTreeMap<usize, (usize, Hits)> = BTreeMap::new();
    for point in found.weak_points.iter().filter(|point| impact::is_used(estate, point.resource)) {
        let (_, hits) = by_fault.entry(usize::from(point.fault)).or_insert((point.alike, Hits::new()));
        Hit::of(point).add_to(hits, estate.resources[point.resource].group);
    }
    // A node that an interchangeable one stands for has no result of its own, and must not pass for harmless.
    let nodes_are_folded = by_fault
        .iter()
        .any(|(line, (alike, _))| *alike > 1 && is_power_loss(&vocabulary.script[*line].action));
    let mut by_part: BTreeMap<(PartKind, String), Part<'a>> = BTreeMap::new();
    for (line, ScriptStep { action: fault, .. }) in vocabulary.script.iter().enumerate() {
        let harmless = (is_power_loss(fault) && !nodes_are_folded).then(|| (0, Hits::new()));
        let Some((alike, hits)) = by_fault.remove(&line).or(harmless) else { continue };
        let part =
            by_part.entry(part_of(estate, fault)).or_insert_with_key(|(kind, name)| Part::new(*kind, name));
        part.add(fault, alike, hits);
    }
    let mut parts = merge_alike(by_part.into_values());
    parts.sort_by_key(|part| (part.kind, Reverse(worst(&part.hits))));
    parts
}

/// Sorts the cases of each part, and merges the parts of one kind that do the same at worst. Servers and sites stay apart.
fn merge_alike<'a>(separate: impl Iterator<Item = Part<'a>>) -> Vec<Part<'a>> {
    let (mut parts, mut positions) = (Vec::<Part<'a>>::new(), BTreeMap::new());
    for mut part in separate {
        part.cases.sort_by_key(|case| {
            Reverse((worst(&case.hits).0, is_power_loss(case.fault), worst(&case.hits).1))
        });
        let first = *positions.entry((part.kind, part.hits.clone())).or_insert(parts.len());
        match parts.get_mut(first).filter(|_| !part.kind.has_nodes()) {
            Some(known) => {
                known.names.append(&mut part.names);
                known.faults.append(&mut part.faults);
            }
            None => parts.push(part),
        }
    }
    parts
}

/// The kind and the name of the part that a fault is about.
fn part_of(estate: &Estate, fault: &Action) -> (PartKind, String) {
    let target = fault.target().0;
    let kind = match (fault, target) {
        (Action::Interruption { fault, .. }, _) => return part_of(estate, fault),
        (Action::SiteLoss(site), _) => return (PartKind::Site, estate.cluster.sites[*site].name.clone()),
        (Action::WitnessLoss, _) => return (PartKind::Network, "Witness".to_owned()),
        (Action::Fault(Fault::DnsLoss), _) => return (PartKind::Network, "DNS".to_owned()),
        (Action::Fault(Fault::AdLoss), _) => return (PartKind::Network, "Domain controllers".to_owned()),
        (Action::NetworkCut(_), Object::Node(_)) => {
            return (PartKind::Network, format!("Network of {}", object_name(estate, target)));
        }
        (Action::ClusterServiceKill(_) | Action::Fault(Fault::ClusterServiceHang(_)), _) => {
            return (PartKind::Program, format!("Cluster service of {}", object_name(estate, target)));
        }
        (_, Object::Service(service)) => {
            let service = &estate.services[service];
            return (
                PartKind::Program,
                format!("{} on {}", service.name, estate.cluster.nodes[service.node].name),
            );
        }
        (_, Object::Node(_)) => PartKind::Server,
        (Action::NetworkCut(_), _) => PartKind::Network,
        (_, Object::Resource(resource)) => match estate.resources[resource].kind {
            ResourceKind::PhysicalDisk => PartKind::Disk,
            ResourceKind::IpAddress { .. } | ResourceKind::NetworkName { .. } => PartKind::Address,
            _ => PartKind::Program,
        },
        _ => PartKind::Program,
    };
    (kind, object_name(estate, target))
}
