//! Finds the unknown settings that the result of a sweep depends on.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};

use super::availability::unknown_facts;
use super::unread::{Influence, Unread};
use super::variants::{Variant, is_unread, is_varied, variants};
use crate::impact::is_used;
use crate::judge::promise::rests_on_unknown;
use crate::model::estate::Estate;
use crate::model::expectation::Subject;
use crate::model::ids::{GroupId, NodeSet};
use crate::model::object::Object;
use crate::model::promise::{Condition, Promise};
use crate::model::scenario::Scenario;
use crate::model::unknown::UnknownFact;
use crate::run::run;
use crate::sweep::{Exploration, Settings, explore};
use crate::world::choices::Nominal;

/// Work budget for all repeated sweeps, in runs times resources.
const BUDGET: u64 = 4_000_000;
/// Maximum nodes that are varied one by one.
const MAX_NODES_VARIED: usize = 4;

/// The uncertainty in a sweep's result that comes from unknown settings.
#[derive(Debug, Clone, Default)]
pub struct SweepEvidence {
    /// The unknown settings, the strongest influence first. A setting is decisive if another value changes
    /// which faults leave a role offline or breaks a promise, or if there was no budget left to try that.
    pub unread: Vec<Unread>,
    /// The promises that can't be called kept even if no fault broke them, by their position in the estate.
    pub open_promises: BTreeSet<usize>,
}

impl SweepEvidence {
    /// Repeats a sweep with other values of the unknown settings. `suspects` are the roles that may not work
    /// on another node, whatever the simulation shows.
    pub fn of(
        vocabulary: &Scenario,
        settings: &Settings,
        found: &Exploration,
        suspects: &[GroupId],
        stop: &AtomicBool,
    ) -> SweepEvidence {
        let estate = &vocabulary.estate;
        let lacks_things =
            ["node", "resource"].into_iter().any(|key| is_unread(estate, Object::Cluster, key));
        let is_open = |promise: &Promise| {
            lacks_things
                || concerns_roles(estate, promise, suspects)
                || found.starts.iter().any(|start| rests_on_unknown(estate, &start.world, promise))
        };
        let promises = || (0..estate.promises.len()).filter(|promise| found.breach_of(*promise).is_none());
        let mut open_promises: BTreeSet<usize> =
            promises().filter(|one| is_open(&estate.promises[*one])).collect();
        let is_list = |fact: &&UnknownFact| {
            fact.of == Object::Cluster && ["node", "group", "resource"].contains(&fact.key)
        };
        let mut deciding: BTreeSet<UnknownFact> = estate.unknown.iter().filter(is_list).copied().collect();

        let losses = permanent_outages(estate, found);
        let mut sweeps_left = BUDGET / (found.courses * estate.resources.len() as u64).max(1);
        let singled_out: NodeSet = estate.cluster.nodes.ids().take(MAX_NODES_VARIED).collect();
        for variant in variants(estate, singled_out, NodeSet::EMPTY) {
            let has_key = |fact: &UnknownFact| deciding.contains(fact);
            if variant.facts.iter().any(has_key) && promises().all(|one| open_promises.contains(&one)) {
                continue;
            }
            if sweeps_left == 0 || stop.load(Ordering::Relaxed) {
                deciding.extend(variant.facts);
                open_promises.extend(promises());
                continue;
            }
            sweeps_left -= 1;
            let mut varied = vocabulary.clone();
            variant.apply(&mut varied.estate);
            let other = explore(&varied, settings, stop);
            if other.starts.iter().all(|start| start.world.working_members().is_empty()) {
                continue;
            }
            let broken: Vec<usize> = promises().filter(|one| other.breach_of(*one).is_some()).collect();
            let roles = changed_roles(&variant, &losses, &permanent_outages(&varied.estate, &other));
            if !broken.is_empty() || !roles.is_empty() {
                deciding.extend(variant.facts_of(estate, &roles));
            }
            open_promises.extend(broken);
        }
        let listed = unknown_facts(estate).into_iter().filter(UnknownFact::concerns_clustering);
        let mut unread: Vec<Unread> = listed
            .map(|fact| Unread {
                fact,
                influence: if deciding.contains(&fact) { Influence::Verdict } else { Influence::Detail },
            })
            .collect();
        unread.sort_by_key(|one| one.influence);
        SweepEvidence { unread, open_promises }
    }

    /// The unknown settings that can change the result of the sweep.
    pub fn deciding_facts(&self) -> impl Iterator<Item = UnknownFact> {
        self.unread.iter().filter(|one| one.influence == Influence::Verdict).map(|one| one.fact)
    }
}

/// Whether the nodes that an estate states as running have no quorum, so that the cluster is down before anything fails.
pub fn lacks_quorum(estate: &Estate) -> bool {
    let run = run(&Scenario::of_nothing(estate.clone()), &mut Nominal);
    run.last.working_members().is_empty()
}

/// Lists the unknown settings of an estate without simulating other values. Those that can decide a verdict
/// come first.
pub fn unread_facts(estate: &Estate) -> Vec<Unread> {
    let influence = |fact: &UnknownFact| {
        let is_list = fact.of == Object::Cluster && ["group", "resource"].contains(&fact.key);
        if is_list || fact.is_about_votes() || is_varied(estate, fact) {
            Influence::Verdict
        } else {
            Influence::Detail
        }
    };
    let facts = unknown_facts(estate).into_iter().filter(UnknownFact::concerns_clustering);
    let mut all: Vec<Unread> = facts.map(|fact| Unread { fact, influence: influence(&fact) }).collect();
    all.sort_by_key(|one| one.influence);
    all
}

fn concerns_roles(estate: &Estate, promise: &Promise, roles: &[GroupId]) -> bool {
    promise.conditions.iter().any(|condition| match condition {
        Condition::Is(expected) => match expected.subject {
            Subject::Group(role) => roles.contains(&role),
            Subject::Resource(one) => roles.contains(&estate.resources[one].group),
            Subject::Node(_) => false,
        },
        Condition::Can { .. } => false,
    })
}

/// For each role, the number of pairs of a fault and a resource that ends offline or with a wrong configuration.
fn permanent_outages(estate: &Estate, found: &Exploration) -> BTreeMap<GroupId, usize> {
    let mut by_role = BTreeMap::new();
    for point in &found.weak_points {
        if is_used(estate, point.resource) && (point.outage.is_none() || point.wrong.is_some()) {
            *by_role.entry(estate.resources[point.resource].group).or_default() += point.alike;
        }
    }
    by_role
}

/// The roles that a variant makes worse. Fewer outages count as a change only for variants of votes. For
/// others, they come from faults that the variant makes impossible, such as the loss of a node that is down.
fn changed_roles(
    variant: &Variant,
    stated: &BTreeMap<GroupId, usize>,
    varied: &BTreeMap<GroupId, usize>,
) -> BTreeSet<GroupId> {
    let differs = |role: &GroupId| match varied.get(role).cmp(&stated.get(role)) {
        std::cmp::Ordering::Greater => true,
        std::cmp::Ordering::Less => variant.facts.iter().any(|fact| fact.is_about_votes()),
        std::cmp::Ordering::Equal => false,
    };
    stated.keys().chain(varied.keys()).copied().filter(differs).collect()
}
