//! Checks one state of a cluster: validation findings, the estate's promises, client access and quorum votes.

use std::borrow::Cow;
use std::collections::{BTreeSet, VecDeque};
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use callboard_diagnosis::findings::{database_names, excuse_new_databases, roles_with_unsimulated_problems};
use callboard_sim::clients::ConnectOutcome;
use callboard_sim::decisions::quorum;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::object::Object;
use callboard_sim::model::promise::{Condition, Promise};
use callboard_sim::model::scenario::{Request, RequestAction, StoreName};
use callboard_sim::second_hop::follow::decide_request;
use callboard_sim::sweep::{Exploration, Settings, explore_promises, vocabulary};
use callboard_sim::verdict::SweepUncertainty;
use callboard_validator::change::{ClusterDescription, LiveCluster, Setting, StateValidator};
use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::words::names::same_name;

use crate::planner::step::PlanStep;

/// How thoroughly the planner tests an estate's promises.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Depth<'a> {
    /// Tests the estate's promises against each single fault, with typical durations. With a role name, tests
    /// only that role's promises, and skips resource faults in unrelated roles.
    SingleFaults(Option<&'a str>),
    /// Tests the estate's promises against sequences of up to two faults, if a promise covers that many.
    FaultSequences,
    /// Skips the test of the estate's promises.
    Skipped,
}

/// The validation findings, tests of promises, client access and quorum votes of a cluster at one point of a
/// plan.
#[derive(Clone, Default)]
pub(crate) struct Checks {
    /// The errors and warnings of validation. The steps of a series share them.
    pub(crate) findings: Arc<[Finding]>,
    pub(crate) kept_promises: BTreeSet<String>,
    pub(crate) broken_promises: BTreeSet<String>,
    /// The estate's promises that are not fully tested, because they cover longer fault sequences than were
    /// tried or depend on facts that the estate lacks.
    pub(crate) unproven_promises: BTreeSet<String>,
    pub(crate) client_refusals: BTreeSet<RefusedListing>,
    /// The quorum votes: held, total, and needed for a majority.
    pub(crate) quorum_votes: [u32; 3],
    /// The databases in availability groups, which tell a later state's new databases from the old ones.
    pub(crate) databases: Arc<BTreeSet<String>>,
    /// The roles that may not work on another node, whatever the simulation shows.
    pub(super) suspects: Vec<GroupId>,
}

/// A client that cannot list the packages in a store.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct RefusedListing {
    client: String,
    store: StoreName,
}

impl fmt::Display for RefusedListing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let place = if self.store == StoreName::Msdb { "msdb" } else { "the file system" };
        write!(f, "{} cannot list the packages in {place}", self.client)
    }
}

/// One thing that is wrong in a state of the cluster.
#[derive(Clone, Copy)]
pub(crate) enum StateProblem<'a> {
    Error(&'a Finding),
    BrokenPromise(&'a String),
    Refusal(&'a RefusedListing),
}

impl PartialEq for StateProblem<'_> {
    fn eq(&self, other: &Self) -> bool {
        match (*self, *other) {
            (Self::Error(one), Self::Error(other)) => one.covers(other) && other.covers(one),
            (Self::BrokenPromise(one), Self::BrokenPromise(other)) => one == other,
            (Self::Refusal(one), Self::Refusal(other)) => one == other,
            _ => false,
        }
    }
}

/// Checks one state of a cluster after the other. Validation and fault tests take nearly all the time, so
/// they are repeated only if the estate has changed. The restart of a drained node leaves it as it was.
#[derive(Default)]
pub(super) struct Checker<'a> {
    last: Option<Validated<'a>>,
    validator: StateValidator,
    /// Whether steps have passed since `last`.
    is_outdated: bool,
}

/// The state of a cluster as a validated estate.
struct Validated<'a> {
    snapshot: Arc<ClusterDescription>,
    estate: Option<Box<Estate>>,
    /// The findings, and the promises as tested to `depth`.
    results: Checks,
    depth: Depth<'a>,
}

impl<'a> Checker<'a> {
    /// Returns the model of the state before a step, with its suspects. The step must begin in the state that was
    /// checked last, if any. Within a series, the cluster's own model serves if it states the present.
    pub(super) fn before(&mut self, step: &PlanStep) -> Option<(Estate, Vec<GroupId>)> {
        let cluster = step.cluster_before();
        let last = match &self.last {
            Some(last) if !self.is_outdated => last,
            Some(last) if cluster.description().has_same_files(&cluster.snapshot()) => {
                return Some((cluster.estate().clone(), last.results.suspects.clone()));
            }
            _ => self.validate(cluster),
        };
        Some((Estate::clone(last.estate.as_ref()?), last.results.suspects.clone()))
    }

    fn validate(&mut self, cluster: &LiveCluster) -> &mut Validated<'a> {
        self.is_outdated = false;
        let snapshot = Arc::new(cluster.snapshot());
        self.last.take_if(|last| !last.snapshot.has_same_files(&snapshot));
        self.last.get_or_insert_with(|| {
            let Report { mut findings, estate, .. } = self.validator.report(&snapshot);
            findings.retain(|finding| finding.severity > Severity::Info);
            let suspects =
                estate.iter().flat_map(|one| roles_with_unsimulated_problems(one, &findings)).collect();
            let databases = Arc::new(database_names(cluster.estate()));
            let results = Checks { findings: findings.into(), databases, suspects, ..Checks::default() };
            Validated { snapshot, estate, results, depth: Depth::Skipped }
        })
    }

    pub(super) fn check(&mut self, cluster: &LiveCluster, depth: Depth<'a>) -> Checks {
        let Validated { estate, results, depth: tested, .. } = self.validate(cluster);
        if std::mem::replace(tested, depth) != depth {
            let Checks { findings, databases, suspects, .. } = std::mem::take(results);
            *results = Checks { findings, databases, suspects, ..Default::default() };
            if let Some(estate) = estate.as_ref().filter(|_| depth != Depth::Skipped) {
                results.test_promises(estate, depth);
            }
        }
        Checks {
            client_refusals: client_refusals(cluster),
            quorum_votes: quorum_votes(cluster),
            ..results.clone()
        }
    }

    /// Returns the checks of a step within a series, with the findings of the state that was validated last.
    pub(super) fn repeat(&mut self, step: &'a PlanStep) -> Checks {
        let Some(last) = &self.last else { return self.check_step(step) };
        self.is_outdated = true;
        let cluster = step.cluster_after();
        Checks {
            client_refusals: client_refusals(cluster),
            quorum_votes: quorum_votes(cluster),
            ..last.results.clone()
        }
    }

    /// Checks the state after a step, with the promises that the step can affect.
    pub(super) fn check_step(&mut self, step: &'a PlanStep) -> Checks {
        let change = step.last_change();
        let only_role = change.role().filter(|_| !matches!(change.setting, Setting::Resource(_)));
        self.check(step.cluster_after(), Depth::SingleFaults(only_role))
    }
}

pub(super) fn quorum_votes(cluster: &LiveCluster) -> [u32; 3] {
    let world = cluster.simulation().world();
    let members = world.working_members();
    let held = world.votes.held_by(members, quorum::holds_witness(cluster.estate(), world, members));
    [held, world.votes.total(), world.votes.needed()]
}

fn client_refusals(cluster: &LiveCluster) -> BTreeSet<RefusedListing> {
    let (estate, world, mut refusals) = (cluster.estate(), cluster.simulation().world(), BTreeSet::new());
    for (id, client) in estate.clients.pairs() {
        for store in [StoreName::Msdb, StoreName::FileSystem] {
            let request = Request { action: RequestAction::List, store, package: None };
            let answer = decide_request(estate, world, id, request).answer;
            // A shop need not have both kinds of store, and the gate names one that a plan takes away.
            let has_no_such_store = answer.connect == ConnectOutcome::Ok && answer.location.is_none();
            if answer.verdict.is_refusal() && !has_no_such_store {
                refusals.insert(RefusedListing { client: client.name.clone(), store });
            }
        }
    }
    refusals
}

/// Leaves in the results of consecutive steps only the problems that did not exist `before` them.
pub(super) fn keep_new_problems(
    per_step: impl Iterator<Item = Checks>,
    before: &Checks,
) -> impl Iterator<Item = Checks> {
    let mut broken = BTreeSet::new();
    let mut last_findings: Arc<[Finding]> = Arc::default();
    per_step.map(move |checks| {
        let mut checks = checks.without_preexisting_problems(before);
        // Most steps of a long plan have the same findings, which are then kept once.
        if checks.findings == last_findings {
            checks.findings = Arc::clone(&last_findings);
        }
        last_findings = Arc::clone(&checks.findings);

        // A promise that was not tested again keeps its previous result.
        broken = &(&broken - &checks.kept_promises) | &checks.broken_promises;
        Checks { broken_promises: broken.clone(), ..checks }
    })
}

impl Checks {
    pub(crate) fn problems(&self) -> impl Iterator<Item = StateProblem<'_>> {
        let errors = self.findings.iter().filter(|finding| finding.severity == Severity::Error);
        errors
            .map(StateProblem::Error)
            .chain(self.broken_promises.iter().map(StateProblem::BrokenPromise))
            .chain(self.client_refusals.iter().map(StateProblem::Refusal))
    }

    fn test_promises(&mut self, estate: &Estate, depth: Depth<'_>) {
        let mut estate = Cow::Borrowed(estate);
        if let Depth::SingleFaults(Some(role)) = depth {
            let is_about = |promise: &&Promise| {
                roles_covered_by_promise(&estate, promise)
                    .iter()
                    .any(|id| same_name(&estate.groups[*id].name, role))
            };
            let promises: Vec<Promise> = estate.promises.iter().filter(is_about).cloned().collect();
            if promises.is_empty() {
                return;
            }
            estate.to_mut().promises = promises;
        }
        if estate.promises.is_empty() {
            return;
        }
        let (sweeps, open) = test_promises_against_faults(&estate, depth, &self.suspects);
        let tested_depth = sweeps.iter().take_while(|found| found.is_complete()).count();
        for (at, promise) in estate.promises.iter().enumerate() {
            if sweeps.iter().any(|found| found.breach_of(at).is_some()) {
                self.broken_promises.insert(promise.text.clone());
                continue;
            }
            self.kept_promises.insert(promise.text.clone());
            if promise.after.most.is_none_or(|most| most > tested_depth) || open.contains(&at) {
                self.unproven_promises.insert(promise.text.clone());
            }
        }
    }

    /// Removes the findings, broken promises and refused client requests that the earlier state `before`
    /// already had.
    pub(crate) fn without_preexisting_problems(mut self, before: &Checks) -> Checks {
        let mut findings = self.findings.to_vec();
        excuse_new_databases(&mut findings, &before.databases);

        // Each earlier finding excuses only one, because not every rule tells its findings about one object apart.
        // Both lists have the same order, so the match is usually the first that is left.
        let mut earlier = VecDeque::from_iter(before.findings.iter());
        findings.retain(|new| {
            let known = earlier.iter().position(|old| old.severity == new.severity && old.covers(new));
            known.and_then(|at| earlier.remove(at)).is_none()
        });
        self.findings = findings.into();
        self.broken_promises = &self.broken_promises - &before.broken_promises;
        self.client_refusals = &self.client_refusals - &before.client_refusals;
        self
    }
}

/// The work limit for testing promises against pairs of faults, as states × faults × resources. It keeps
/// planning within seconds; `sweep` searches further.
const FAULT_SEARCH_WORK_LIMIT: usize = 4_000_000;

/// Tests the estate's promises against every single fault and, if needed, every pair of faults. Also returns
/// the indexes of the promises whose result depends on facts that the estate lacks.
fn test_promises_against_faults(
    estate: &Estate,
    depth: Depth<'_>,
    suspects: &[GroupId],
) -> (Vec<Exploration>, BTreeSet<usize>) {
    let classes: &[FaultClass] = if estate.promises.iter().all(|promise| promise.after.only_losses) {
        &[FaultClass::Nodes]
    } else {
        &FaultClass::ALL_WITH_SITES
    };
    let faults = if estate.promises.iter().all(|promise| promise.after.most == Some(1)) { 1 } else { 2 };
    let Ok((mut scenario, _)) = vocabulary::scenario_for_sweep(estate, classes, faults) else {
        return Default::default();
    };
    let mut settings = vec![Settings::default()];
    if let Depth::SingleFaults(_) = depth {
        let roles: BTreeSet<GroupId> =
            estate.promises.iter().flat_map(|promise| roles_covered_by_promise(estate, promise)).collect();
        scenario.script.retain(|line| {
            !matches!(
                line.action.target().0,
                Object::Resource(one)
                    if !roles.contains(&estate.resources[one].group)
            )
        });
        settings[0].textbook = true;
    } else if estate.promises.iter().any(|promise| promise.after.most != Some(1)) {
        settings.push(Settings {
            faults: 2,
            most_states: 1 + FAULT_SEARCH_WORK_LIMIT / (1 + scenario.script.len() * estate.resources.len()),
            ..Settings::default()
        });
    }
    let found: Vec<Exploration> =
        settings.iter().map(|settings| explore_promises(&scenario, settings)).collect();
    let open = match depth {
        Depth::FaultSequences => {
            let stop = AtomicBool::new(false);
            SweepUncertainty::from_sweep(&scenario, &settings[0], &found[0], suspects, &stop)
                .uncertain_promises
        }
        Depth::SingleFaults(_) | Depth::Skipped => BTreeSet::new(),
    };
    (found, open)
}

/// Returns the roles whose state decides whether one of the estate's promises holds.
pub(super) fn roles_covered_by_promise(estate: &Estate, promise: &Promise) -> BTreeSet<GroupId> {
    let mut roles: BTreeSet<GroupId> = estate.core_group().into_iter().collect();
    for condition in &promise.conditions {
        match condition {
            Condition::Is(expected) => match expected.subject {
                Subject::Group(role) => roles.extend([role]),
                Subject::Resource(resource) => roles.extend([estate.resources[resource].group]),
                _ => {}
            },
            Condition::Can { .. } => roles.extend(
                estate
                    .resources
                    .pairs()
                    .filter(|(id, one)| {
                        one.is_sql_instance_or_availability_group() || estate.intended_config(*id).is_some()
                    })
                    .map(|(_, one)| one.group),
            ),
        }
    }
    roles
}
