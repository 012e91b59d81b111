//! One fault in two estates, with every outcome of the random choices: the node for a role, and the toss for a vote.
//!
//! Each resource and each client is compared by its worst outcome in either estate, and where those are equally bad, by its best.

use std::collections::BTreeMap;

use callboard_sim::chain::{self, Chain, Ends, Start, Turn};
use callboard_sim::choices::{Choices, Site};
use callboard_sim::clients::{self, Verdict};
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{IdVec, NodeId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::scenario::{Action, Request, RequestAction, Scenario, ScriptStep, StoreName};
use callboard_sim::model::states::ResourceState;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::ssis::{self, Effective};
use callboard_sim::sweep::coupling::Coupling;
use callboard_sim::sweep::side_by_side::each_outcome;
use callboard_sim::verdict::availability::data_loss;
use callboard_validator::words::names::same_name;

use super::compare::common;
use super::{EndState, Resource};

/// The time that the cluster has to come to rest after a fault.
const HORIZON: Millis = Millis::hours(24);

/// The most outcomes of one fault.
const MAX_RUNS: usize = 512;

/// How a run ended, by id.
#[derive(Clone)]
pub(super) struct End {
    resources: IdVec<ResourceId, ResourceEnd>,
    clients: BTreeMap<String, Verdict>,
}

#[derive(Clone, Copy, PartialEq)]
struct ResourceEnd {
    state: ResourceState,
    node: NodeId,
    effective: Option<Effective>,
    /// The sum of its interruptions; `None` if it was not back at the end.
    outage: Option<Millis>,
    /// The data of an availability group that is lost or at risk.
    loss: DataLoss,
}

impl ResourceEnd {
    /// Greater is worse.
    fn badness(&self) -> (bool, DataLoss, u64) {
        let works = self.state == ResourceState::Online && !self.effective.is_some_and(Effective::is_wrong);
        (!works, self.loss, self.outage.map_or(u64::MAX, |outage| outage.0))
    }

    fn add_to(&self, end: &mut EndState, estate: &Estate, id: ResourceId) {
        let name = &estate.resources[id].name;
        let resource = Resource {
            state: self.state.name().to_owned(),
            node: estate.cluster.nodes[self.node].name.clone(),
            effective: self.effective.map(|effective| effective.name().to_owned()),
        };
        end.resources.insert(name.clone(), resource);
        if self.outage != Some(Millis::ZERO) {
            end.add_outage(name, self.outage.map(|outage| outage.0));
        }
        if self.loss != DataLoss::None {
            end.data_loss.insert(estate.groups[estate.resources[id].group].name.clone(), self.loss);
        }
        end.alternatives.extend(estate.is_alternative(id).then(|| name.clone()));
    }
}

/// Greater is worse.
fn badness(verdict: Verdict) -> (bool, bool) {
    (verdict.is_refusal(), verdict != Verdict::Allowed)
}

impl End {
    pub(super) fn by_name(&self, estate: &Estate) -> EndState {
        let clients = self.clients.iter().map(|(name, verdict)| (name.clone(), verdict.name().to_owned()));
        let mut end = EndState { clients: clients.collect(), ..EndState::default() };
        self.resources.pairs().for_each(|(id, resource)| resource.add_to(&mut end, estate, id));
        end
    }

    /// Takes over what is worse in another end, or what is better.
    fn extend_to(&mut self, other: &End, direction: std::cmp::Ordering) {
        for (own, other) in self.resources.iter_mut().zip(other.resources.iter()) {
            if other.badness().cmp(&own.badness()) == direction {
                *own = *other;
            }
        }
        for (own, other) in self.clients.values_mut().zip(other.clients.values()) {
            if badness(*other).cmp(&badness(*own)) == direction {
                *own = *other;
            }
        }
    }
}

pub(super) fn idle(estate: Estate) -> Chain {
    let scenario = Scenario { horizon: SimTime::START + HORIZON, ..Scenario::of_nothing(estate) };
    Chain { scenario, turns: Vec::new(), ends: Ends::AtRest }
}

/// One run of a fault.
pub(super) fn simulate(chain: &mut Chain, fault: Option<&Action>, choices: &mut impl Choices) -> End {
    let at = SimTime::START;
    chain.scenario.script =
        fault.iter().map(|fault| ScriptStep { at, action: Action::clone(fault) }).collect();
    chain.turns = fault.iter().map(|_| Turn { start: Start::At(at), lines: vec![0] }).collect();
    let run = chain::play(chain, choices).expect("a single turn is overtaken by no other").run;
    let (estate, world) = (&chain.scenario.estate, &run.last);
    let resources = world.resources.pairs().map(|(id, resource)| ResourceEnd {
        state: resource.state,
        node: world.owner_of(estate, id),
        effective: ssis::effective(estate, world, id),
        outage: Some(Millis::ZERO),
        loss: DataLoss::None,
    });
    let mut end = End { resources: resources.collect(), clients: BTreeMap::new() };
    for (group, loss) in data_loss(estate, &run) {
        end.resources[group].loss = loss;
    }
    for outage in &run.outages {
        let sum = &mut end.resources[outage.resource].outage;
        *sum = sum.zip(outage.to).map(|(sum, to)| sum + to.since(outage.from));
    }
    for (id, client) in estate.clients.pairs() {
        for (store, name) in [(StoreName::Msdb, "msdb"), (StoreName::FileSystem, "file-system")] {
            let request = Request { action: RequestAction::List, store, package: None };
            end.clients.insert(
                format!("{} to {name}", client.name),
                clients::ask(estate, world, id, request).verdict,
            );
        }
    }
    end
}

/// The worst and the best end of each resource and client.
struct Range {
    worst: End,
    best: End,
    is_complete: bool,
}

struct Side {
    chain: Chain,
    coupling: Coupling,
}

impl Side {
    fn after(&mut self, fault: Option<&Action>) -> Range {
        let estate = &self.chain.scenario.estate;
        let coupling =
            fault.map_or_else(|| self.coupling.clone(), |fault| self.coupling.after(estate, fault));
        // Without a witness, no resource has a part in the votes.
        let leaves_votes = estate.cluster.witness.is_none()
            && fault.is_some_and(|fault| matches!(fault.target().0, Object::Resource(_)));
        let sites: fn(Site) -> bool = match leaves_votes {
            true => |site| site == Site::Placement,
            false => |site| matches!(site, Site::Placement | Site::TieBreakerVote),
        };
        let mut ends: Option<(End, End)> = None;
        let tried = each_outcome(&coupling, sites, MAX_RUNS, |choices| {
            let end = simulate(&mut self.chain, fault, choices);
            match &mut ends {
                None => ends = Some((end.clone(), end)),
                Some((worst, best)) => {
                    worst.extend_to(&end, std::cmp::Ordering::Greater);
                    best.extend_to(&end, std::cmp::Ordering::Less);
                }
            }
        });
        let (worst, best) = ends.expect("the typical outcome is always tried");
        Range { worst, best, is_complete: tried.is_ok() }
    }
}

/// The ends of both estates, with only the resources that differ.
pub(super) struct Differing {
    pub(super) ends: [EndState; 2],
    /// Whether every outcome was tried.
    pub(super) is_complete: bool,
}

/// Two estates, and what has the same name in both.
pub(super) struct Pair {
    sides: [Side; 2],
    resources: Vec<(ResourceId, ResourceId)>,
    /// For each node of the first estate, the one of the second.
    nodes: IdVec<NodeId, Option<NodeId>>,
}

impl Pair {
    pub(super) fn new(a: Estate, b: Estate, left_out: &[String]) -> Pair {
        let [of_a, of_b] = [&a, &b].map(|estate| {
            let kept = estate.resources.pairs().filter(|(_, resource)| !left_out.contains(&resource.name));
            kept.map(|(id, resource)| (resource.name.clone(), id)).collect::<BTreeMap<_, _>>()
        });
        let nodes = a
            .cluster
            .nodes
            .iter()
            .map(|node| b.cluster.nodes.find(|other| same_name(&node.name, &other.name)));
        Pair {
            resources: common(&of_a, &of_b).map(|(_, (a, b))| (*a, *b)).collect(),
            nodes: nodes.collect(),
            sides: [a, b].map(|estate| Side { coupling: Coupling::of(&estate), chain: idle(estate) }),
        }
    }

    pub(super) fn chains(&mut self) -> [&mut Chain; 2] {
        self.sides.each_mut().map(|side| &mut side.chain)
    }

    /// Simulates a fault, as each of the estates names it.
    pub(super) fn after(&mut self, faults: [Option<&Action>; 2]) -> Differing {
        let (a, b) = (self.sides[0].after(faults[0]), self.sides[1].after(faults[1]));
        let [mut of_a, mut of_b] = [EndState::default(), EndState::default()];
        for &(in_a, in_b) in &self.resources {
            let [worst, best] = [(&a.worst, &b.worst), (&a.best, &b.best)]
                .map(|(a, b)| (a.resources[in_a], b.resources[in_b]));
            let differ = |(a, b): (ResourceEnd, ResourceEnd)| a.badness() != b.badness();
            let (one, other) = if !differ(worst) && differ(best) { best } else { worst };
            if self.nodes[one.node].map(|node| ResourceEnd { node, ..one }) != Some(other) {
                one.add_to(&mut of_a, &self.sides[0].chain.scenario.estate, in_a);
                other.add_to(&mut of_b, &self.sides[1].chain.scenario.estate, in_b);
            }
        }
        for ([in_a, in_b], (one, other)) in common(&a.worst.clients, &b.worst.clients) {
            let (one, other) =
                if one == other { (a.best.clients[in_a], b.best.clients[in_b]) } else { (*one, *other) };
            of_a.clients.insert(in_a.clone(), one.name().to_owned());
            of_b.clients.insert(in_b.clone(), other.name().to_owned());
        }
        Differing { ends: [of_a, of_b], is_complete: a.is_complete && b.is_complete }
    }
}
