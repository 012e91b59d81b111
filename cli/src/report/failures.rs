//! Groups the single faults of a sweep by the part that fails, and asks `what-if` about the most important of them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::chain::{Chain, Ends, Start, Turn};
use callboard_sim::impact;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{GroupId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::scenario::{Scenario, ScriptStep};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::model::verb::{Action, Fault};
use callboard_sim::sweep::Exploration;
use callboard_sim::sweep::weak_points::WeakPoint;
use callboard_sim::telling::object_name;
use callboard_sim::verdict::{Assessment, Options};
use callboard_validator::finding::Report;
use schemars::JsonSchema;
use serde::Serialize;

use super::replay::{ReplayV1, SimulatedRun};
use crate::analysis::findings::suspect_roles;
use crate::analysis::sweep::SweepResult;
use crate::answer;

/// Work budget for all replays, in nodes times resources.
const REPLAY_BUDGET: usize = 40_000;
const MIN_REPLAYS: usize = 6;
const MAX_REPLAYS: usize = 24;
/// The time that the cluster gets to become stable, as in `what-if`.
const HORIZON: Millis = Millis::hours(24);

/// The kinds of parts that can fail, in the order of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub(super) enum PartKind {
    Server,
    Site,
    /// A cluster network, the witness, DNS or the domain controllers.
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
    pub(super) faults: usize,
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
    /// The number of their faults that interrupt a role.
    pub(super) faults: usize,
    /// The worst effect on each role.
    pub(super) hits: Hits,
    /// The cases of the first name, the worst first. Never empty.
    pub(super) cases: Vec<Case<'a>>,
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

fn is_power_loss(fault: &Action) -> bool {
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
    let mut by_part: BTreeMap<(PartKind, String), Vec<Case<'a>>> = BTreeMap::new();
    for (line, ScriptStep { action: fault, .. }) in vocabulary.script.iter().enumerate() {
        let harmless = (is_power_loss(fault) && !nodes_are_folded).then(|| (0, Hits::new()));
        let Some((faults, hits)) = by_fault.remove(&line).or(harmless) else { continue };
        let cases = by_part.entry(part_of(estate, fault)).or_default();
        match cases.iter_mut().find(|case| case.hits == hits) {
            Some(case) => case.faults += faults,
            None => cases.push(Case { fault, faults, hits, replay: None }),
        }
    }
    let mut parts: Vec<Part<'a>> = Vec::new();
    for ((kind, name), mut cases) in by_part {
        cases.sort_by_key(|case| {
            Reverse((worst(&case.hits).0, is_power_loss(case.fault), worst(&case.hits).1))
        });
        let mut hits = Hits::new();
        cases.iter().flat_map(|case| &case.hits).for_each(|(role, hit)| hit.clone().add_to(&mut hits, *role));
        let faults = cases.iter().map(|case| case.faults).sum();
        match parts.iter_mut().find(|part| part.kind == kind && !kind.has_nodes() && part.hits == hits) {
            Some(part) => {
                part.names.push(name);
                part.faults += faults;
            }
            None => parts.push(Part { kind, names: vec![name], faults, hits, cases }),
        }
    }
    parts.sort_by_key(|part| (part.kind, Reverse(worst(&part.hits))));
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

/// Simulates as many cases as the budget allows. The worst parts of every kind come first, and servers get the largest share.
pub(super) fn add_replays(parts: &mut [Part<'_>], swept: &SweepResult, report: &Report) {
    let estate = &swept.vocabulary.estate;
    let mut candidates = Vec::new();
    for of_kind in parts.chunk_by_mut(|a, b| a.kind == b.kind) {
        for (rank, part) in of_kind.iter_mut().enumerate() {
            let (first, step) = match (part.kind.has_nodes(), is_lasting(&part.hits)) {
                (true, _) => (rank / 3, 2),
                (false, true) => (rank, 6),
                (false, false) => (rank + 3, 6),
            };
            candidates.extend(
                part.cases.iter_mut().enumerate().map(|(number, case)| (first + step * number, case)),
            );
        }
    }
    candidates.sort_by_key(|(priority, _)| *priority);
    let size = (estate.cluster.nodes.len() * estate.resources.len()).max(1);
    candidates.truncate((REPLAY_BUDGET / size).clamp(MIN_REPLAYS, MAX_REPLAYS));
    let suspects = suspect_roles(estate, &report.findings);
    let mut chain =
        Chain { scenario: Scenario::of_nothing(estate.clone()), turns: Vec::new(), ends: Ends::AtRest };
    for (number, (_, case)) in (1..).zip(candidates) {
        set_fault(&mut chain, case.fault);
        let (played, assessment) =
            Assessment::simulate(&mut chain, Options { suspects: &suspects, skips_risks: false })
                .expect("a single turn can't be overtaken");
        let answer = answer::what_if::of(&swept.path, &chain, &played, &assessment, report, &[]);
        let replay = ReplayV1::of(
            &SimulatedRun { chain: &chain, played: &played, assessment: &assessment, seed: None },
            answer,
        );
        case.replay = Some(Replayed { number, assessment, replay });
    }
}

/// Gives a chain the script that `what-if` makes of a fault: an interruption is two lines.
fn set_fault(chain: &mut Chain, fault: &Action) {
    let step = |after: Millis, action: Action| ScriptStep { at: SimTime::START + after, action };
    let (lasts, script) = match fault {
        Action::Interruption { fault, lasts } => {
            let end = fault.end().map(|end| step(*lasts, end));
            (*lasts, [step(Millis::ZERO, Action::clone(fault))].into_iter().chain(end).collect())
        }
        _ => (Millis::ZERO, vec![step(Millis::ZERO, fault.clone())]),
    };
    chain.turns = vec![Turn { start: Start::At(SimTime::START), lines: (0..).take(script.len()).collect() }];
    (chain.scenario.script, chain.scenario.horizon) = (script, SimTime::START + lasts + HORIZON);
}
