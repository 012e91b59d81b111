//! Simulates one fault in two estates, for every outcome of the random choices: the new owner of a role, and
//! the node that loses its quorum vote.
//!
//! Each resource and each client is compared by its worst outcome in either estate. If those are equally bad,
//! it is compared by its best outcome.

use std::collections::BTreeMap;
use std::rc::Rc;

use callboard_sim::clients::RequestVerdict;
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::model::availability_group::DataLoss;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{IdVec, NodeId, ResourceId};
use callboard_sim::model::object::Object;
use callboard_sim::model::scenario::{Action, Request, RequestAction, StoreName};
use callboard_sim::model::states::ResourceState;
use callboard_sim::model::time::Millis;
use callboard_sim::run::Run;
use callboard_sim::second_hop::follow::decide_request;
use callboard_sim::ssis::{self, EffectiveConfig};
use callboard_sim::sweep::interchangeable::like_faults::{LikeFault, LikeFaults};
use callboard_sim::verdict::availability::worst_data_loss;
use callboard_sim::verdict::trial::{Budget, Coverage, Harm, Pace, Trial};
use callboard_sim::world::{Machine, World};
use callboard_validator::words::names::same_name;

use super::compare::common_entries;
use super::{EndState, FinalResourceState, NO_COPY_LEFT};

/// Maximum number of simulations per fault, each with other random choices, such as a role's new owner node.
const MAX_OUTCOMES_PER_FAULT: usize = 512;

/// The faults of an estate by their text, which is also the order in which they are tried.
type Faults = BTreeMap<String, Option<Action>>;

/// The state at the end of one run, with resources indexed by id.
#[derive(Clone)]
pub(super) struct IndexedEndState {
    resources: IdVec<ResourceId, ResourceEndState>,
    client_verdicts: BTreeMap<String, RequestVerdict>,
}

#[derive(Clone, Copy, PartialEq)]
struct ResourceEndState {
    state: ResourceState,
    node: NodeId,
    ssis_configuration: Option<EffectiveConfig>,
    /// The total outage time; `None` if the resource is still offline at the end.
    outage_time: Option<Millis>,
    /// The data of an availability group that is lost or at risk.
    data_loss: DataLoss,
}

impl ResourceEndState {
    /// Returns a sort key for a resource's end state, by which a greater value is worse.
    fn severity_key(&self) -> (Harm, DataLoss, u64) {
        let harm = match self.state {
            ResourceState::Online if self.ssis_configuration.is_some_and(EffectiveConfig::is_wrong) => {
                Harm::WrongConfiguration
            }
            ResourceState::Online => Harm::Outage,
            _ => Harm::while_down(false, self.data_loss),
        };
        (harm, self.data_loss, self.outage_time.map_or(u64::MAX, |outage| outage.0))
    }

    fn add_to_end_state(&self, end: &mut EndState, estate: &Estate, id: ResourceId) {
        let name = &estate.resources[id].name;
        let resource = FinalResourceState {
            state: self.state.name().to_owned(),
            node: estate.cluster.nodes[self.node].name.clone(),
            effective: self.ssis_configuration.map(|effective| effective.name().to_owned()),
        };
        end.resources.insert(name.clone(), resource);
        if self.outage_time != Some(Millis::ZERO) {
            end.add_outage(name, self.outage_time.map(|outage| outage.0));
        }
        if self.data_loss != DataLoss::None {
            end.data_loss.insert(estate.groups[estate.resources[id].group].name.clone(), self.data_loss);
        }
        end.alternatives.extend(estate.is_alternative(id).then(|| name.clone()));
    }
}

/// Returns a sort key by which a greater value is a worse verdict for the client.
fn verdict_severity_key(verdict: RequestVerdict) -> (bool, bool) {
    (verdict.is_refusal(), verdict != RequestVerdict::Allowed)
}

impl IndexedEndState {
    pub(super) fn to_end_state(&self, estate: &Estate) -> EndState {
        let clients =
            self.client_verdicts.iter().map(|(name, verdict)| (name.clone(), verdict.name().to_owned()));
        let mut end = EndState { clients: clients.collect(), ..EndState::default() };
        self.resources.pairs().for_each(|(id, resource)| resource.add_to_end_state(&mut end, estate, id));
        end
    }

    fn swapped(&self, estate: &Estate, copy: LikeFault) -> IndexedEndState {
        let mut end = self.clone();
        for id in copy.roles.iter().flat_map(|role| &estate.groups[*role].resources) {
            end.resources[*id] = self.resources[copy.swap(estate, *id)];
        }
        end
    }

    /// Returns whether the other like groups all end the same, so that neither their order nor their lag matters.
    fn treats_alike(&self, estate: &Estate, copies: &[LikeFault]) -> bool {
        let [first, _, ..] = copies else { return false };
        estate.groups[first.roles[0]].resources.iter().all(|id| {
            let other = self.resources[first.swap(estate, *id)];
            other.data_loss == self.resources[*id].data_loss
                && copies.iter().all(|copy| self.resources[copy.swap(estate, *id)] == other)
        })
    }

    /// Merges `other` into this end state, keeping for each resource and client the worse result (if
    /// `direction` is `Greater`) or the better one (if `Less`).
    fn keep_worst_or_best(&mut self, other: &IndexedEndState, direction: std::cmp::Ordering) {
        for (own, other) in self.resources.iter_mut().zip(other.resources.iter()) {
            if other.severity_key().cmp(&own.severity_key()) == direction {
                *own = *other;
            }
        }
        for (own, other) in self.client_verdicts.values_mut().zip(other.client_verdicts.values()) {
            if verdict_severity_key(*other).cmp(&verdict_severity_key(*own)) == direction {
                *own = *other;
            }
        }
    }
}

pub(super) fn end_of_run(estate: &Estate, run: &Run) -> IndexedEndState {
    let world = &run.last;
    let resources = world.resources.pairs().map(|(id, resource)| ResourceEndState {
        state: resource.state,
        node: world.owner_of(estate, id),
        ssis_configuration: ssis::effective_config(estate, world, id),
        outage_time: Some(Millis::ZERO),
        data_loss: DataLoss::None,
    });
    let mut end = IndexedEndState { resources: resources.collect(), client_verdicts: BTreeMap::new() };
    for (group, loss) in worst_data_loss(estate, run) {
        end.resources[group].data_loss = loss;
    }
    for view in AvailabilityGroupView::all(estate, world) {
        // A replica that is only cut off still has its copy.
        let is_off = |node| world.nodes[node].machine == Machine::Off;
        if view
            .group
            .replicas
            .iter()
            .all(|id| estate.replica_nodes(*id).iter().all(is_off) && !view.has_node_left(*id))
        {
            end.resources[view.group.resource].data_loss = NO_COPY_LEFT;
        }
    }
    for outage in &run.outages {
        let sum = &mut end.resources[outage.resource].outage_time;
        *sum = sum.zip(outage.to).map(|(sum, to)| sum + to.since(outage.from));
    }
    for (id, client) in estate.clients.pairs().filter(|(_, client)| !client.is_assumed) {
        for (store, name) in [(StoreName::Msdb, "msdb"), (StoreName::FileSystem, "file-system")] {
            let request = Request { action: RequestAction::List, store, package: None };
            end.client_verdicts.insert(
                format!("{} to {name}", client.name),
                decide_request(estate, world, id, request).answer.verdict,
            );
        }
    }
    end
}

/// The worst and the best end state of each resource and client after one fault, over the cluster's random
/// choices, such as a role's new owner node.
struct WorstAndBestStates {
    worst: IndexedEndState,
    best: IndexedEndState,
    covers_all_outcomes: bool,
}

impl WorstAndBestStates {
    fn after(trial: &mut Trial, fault: Option<&Action>) -> WorstAndBestStates {
        // Without a witness, the failure of a resource cannot change the quorum votes.
        let varies_votes = trial.estate().cluster.witness.is_some()
            || fault.is_none_or(|fault| !matches!(fault.target().0, Object::Resource(_)));
        let budget = Budget { outcomes: MAX_OUTCOMES_PER_FAULT, varies_votes, tries_each_node: false };
        let mut ends: Option<(IndexedEndState, IndexedEndState)> = None;
        trial.set_up(fault, Pace::Together);
        let coverage = trial.each_outcome(budget, |outcome| {
            let end = end_of_run(&outcome.what_if.scenario.estate, &outcome.simulated.run);
            match &mut ends {
                None => ends = Some((end.clone(), end)),
                Some((worst, best)) => {
                    worst.keep_worst_or_best(&end, std::cmp::Ordering::Greater);
                    best.keep_worst_or_best(&end, std::cmp::Ordering::Less);
                }
            }
        });
        let (worst, best) = ends.expect("the typical outcome is always tried");
        WorstAndBestStates { worst, best, covers_all_outcomes: coverage == Coverage::Complete }
    }
}

/// Gives a fault of one availability group the result of the same fault in a like group.
struct LikeResults {
    faults: Vec<Action>,
    like: LikeFaults,
    /// By the position of a fault that need not be simulated: its relation to the model, and the result of that.
    known: BTreeMap<usize, (LikeFault, Rc<WorstAndBestStates>)>,
}

impl LikeResults {
    fn new(trial: &Trial, faults: &Faults) -> LikeResults {
        let estate = trial.estate();
        // A client tells its own group from the others.
        let applies = estate.availability_groups.len() > 1 && estate.clients.is_empty();
        let faults = Vec::from_iter(faults.values().flatten().filter(|_| applies).cloned());
        let like = LikeFaults::find(estate, &World::unscripted(&trial.what_if().scenario), &faults);
        LikeResults { faults, like, known: BTreeMap::new() }
    }

    fn after(&mut self, trial: &mut Trial, fault: Option<&Action>) -> Rc<WorstAndBestStates> {
        let position = self.faults.iter().position(|one| Some(one) == fault);
        if let Some((copy, model)) = position.and_then(|at| self.known.remove(&at)) {
            let [worst, best] = [&model.worst, &model.best].map(|end| end.swapped(trial.estate(), copy));
            return Rc::new(WorstAndBestStates {
                worst,
                best,
                covers_all_outcomes: model.covers_all_outcomes,
            });
        }
        let found = Rc::new(WorstAndBestStates::after(trial, fault));
        let copies = position.map_or(&[][..], |at| self.like.copies_of(at));
        if [&found.worst, &found.best].iter().all(|end| end.treats_alike(trial.estate(), copies)) {
            self.known.extend(copies.iter().map(|copy| (copy.position, (*copy, Rc::clone(&found)))));
        }
        found
    }
}

/// The final states of two compared estates after the same fault, reduced to the resources that differ.
pub(super) struct DifferingEndStates {
    pub(super) end_states: [EndState; 2],
    /// Whether the fault was simulated for every outcome of the cluster's random choices.
    pub(super) covers_all_outcomes: bool,
}

/// Two estates, with their resources and nodes matched by name.
pub(super) struct EstatePair {
    pub(super) trials: [Trial; 2],
    like_results: [LikeResults; 2],
    matched_resources: Vec<(ResourceId, ResourceId)>,
    /// Maps each node of the first estate to the node of the same name in the second.
    matched_nodes: IdVec<NodeId, Option<NodeId>>,
}

impl EstatePair {
    pub(super) fn new(a: Estate, b: Estate, faults: [&Faults; 2], left_out: &[String]) -> EstatePair {
        let [of_a, of_b] = [&a, &b].map(|estate| {
            let kept = estate.resources.pairs().filter(|(_, resource)| !left_out.contains(&resource.name));
            kept.map(|(id, resource)| (resource.name.clone(), id)).collect::<BTreeMap<_, _>>()
        });
        let nodes = a
            .cluster
            .nodes
            .iter()
            .map(|node| b.cluster.nodes.find(|other| same_name(&node.name, &other.name)));
        let matched_nodes = nodes.collect();
        let trials = [a, b].map(Trial::new);
        EstatePair {
            matched_resources: common_entries(&of_a, &of_b).map(|(_, (a, b))| (*a, *b)).collect(),
            matched_nodes,
            like_results: [0, 1].map(|side| LikeResults::new(&trials[side], faults[side])),
            trials,
        }
    }

    /// Simulates the same fault in both estates. `faults` has one action per estate, because their ids
    /// differ.
    pub(super) fn simulate_fault(&mut self, faults: [Option<&Action>; 2]) -> DifferingEndStates {
        let [a, b] = [0, 1].map(|side| self.like_results[side].after(&mut self.trials[side], faults[side]));
        let [mut of_a, mut of_b] = [EndState::default(), EndState::default()];
        for &(in_a, in_b) in &self.matched_resources {
            let [worst, best] = [(&a.worst, &b.worst), (&a.best, &b.best)]
                .map(|(a, b)| (a.resources[in_a], b.resources[in_b]));
            let differ = |(a, b): (ResourceEndState, ResourceEndState)| a.severity_key() != b.severity_key();
            let (one, other) = if !differ(worst) && differ(best) { best } else { worst };
            if self.matched_nodes[one.node].map(|node| ResourceEndState { node, ..one }) != Some(other) {
                one.add_to_end_state(&mut of_a, self.trials[0].estate(), in_a);
                other.add_to_end_state(&mut of_b, self.trials[1].estate(), in_b);
            }
        }
        for ([in_a, in_b], (one, other)) in common_entries(&a.worst.client_verdicts, &b.worst.client_verdicts)
        {
            let (one, other) = if one == other {
                (a.best.client_verdicts[in_a], b.best.client_verdicts[in_b])
            } else {
                (*one, *other)
            };
            of_a.clients.insert(in_a.clone(), one.name().to_owned());
            of_b.clients.insert(in_b.clone(), other.name().to_owned());
        }
        DifferingEndStates {
            end_states: [of_a, of_b],
            covers_all_outcomes: a.covers_all_outcomes && b.covers_all_outcomes,
        }
    }
}
