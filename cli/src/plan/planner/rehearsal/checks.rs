//! Checks one state of a cluster: validation findings, the estate's promises, client access and quorum votes.

use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use callboard_sim::decisions::{clients, quorum};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::object::Object;
use callboard_sim::model::promise::{Condition, Promise};
use callboard_sim::model::scenario::{Request, RequestAction, StoreName};
use callboard_sim::sweep::{Exploration, Settings, explore_promises, vocabulary};
use callboard_sim::verdict::SweepUncertainty;
use callboard_validator::change::{LiveCluster, Setting};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::words::names::same_name;

use crate::analysis::findings::roles_with_unsimulated_problems;
use crate::plan::planner::step::PlanStep;

/// How thoroughly the planner tests an estate's promises.
#[derive(Clone, Copy)]
pub(super) enum PromiseTestDepth<'a> {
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
pub(crate) struct StateCheckResults {
    /// The errors and warnings of validation.
    pub(crate) findings: Vec<Finding>,
    pub(crate) kept_promises: BTreeSet<String>,
    pub(crate) broken_promises: BTreeSet<String>,
    /// The estate's promises that are not fully tested, because they cover longer fault sequences than were
    /// tried or depend on facts that the estate lacks.
    pub(crate) unproven_promises: BTreeSet<String>,
    /// A sentence for each client request that is refused.
    pub(crate) client_refusals: BTreeSet<String>,
    /// The quorum votes: held, total, and needed for a majority.
    pub(crate) quorum_votes: [u32; 3],
}

impl StateCheckResults {
    pub(super) fn run_without_fault_tests(cluster: &LiveCluster) -> StateCheckResults {
        StateCheckResults::run(cluster, PromiseTestDepth::Skipped)
    }

    pub(super) fn run(cluster: &LiveCluster, depth: PromiseTestDepth<'_>) -> StateCheckResults {
        let (estate, world) = (cluster.estate(), cluster.simulation().world());
        let report = cluster.snapshot().report();
        let members = world.working_members();
        let mut checks = StateCheckResults {
            findings: report
                .findings
                .into_iter()
                .filter(|finding| finding.severity > Severity::Info)
                .collect(),
            quorum_votes: [
                world.votes.held_by(members, quorum::holds_witness(estate, world, members)),
                world.votes.total(),
                world.votes.needed(),
            ],
            ..StateCheckResults::default()
        };
        for (id, client) in estate.clients.pairs() {
            for (store, place) in [(StoreName::Msdb, "msdb"), (StoreName::FileSystem, "the file system")] {
                if clients::evaluate_client_request(
                    estate,
                    world,
                    id,
                    Request { action: RequestAction::List, store, package: None },
                )
                .verdict
                .is_refusal()
                {
                    checks
                        .client_refusals
                        .insert(format!("{} cannot list the packages in {place}", client.name));
                }
            }
        }
        if let Some(estate) = report.estate.filter(|_| !matches!(depth, PromiseTestDepth::Skipped)) {
            let suspects = roles_with_unsimulated_problems(&estate, &checks.findings);
            checks.test_promises(*estate, depth, &suspects);
        }
        checks
    }

    fn test_promises(&mut self, mut estate: Estate, depth: PromiseTestDepth<'_>, suspects: &[GroupId]) {
        if let PromiseTestDepth::SingleFaults(Some(role)) = depth {
            let is_about = |promise: &&Promise| {
                roles_covered_by_promise(&estate, promise)
                    .iter()
                    .any(|id| same_name(&estate.groups[*id].name, role))
            };
            estate.promises = estate.promises.iter().filter(is_about).cloned().collect();
        }
        if estate.promises.is_empty() {
            return;
        }
        let (sweeps, open) = test_promises_against_faults(&estate, depth, suspects);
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

    /// Returns, for each step, the problems that exist after it but did not exist before the plan.
    pub(super) fn run_after_each_step(steps: &[PlanStep]) -> Vec<StateCheckResults> {
        let Some(first) = steps.first() else { return Vec::new() };
        let before = StateCheckResults::run(first.cluster_before(), PromiseTestDepth::SingleFaults(None));
        let mut broken = BTreeSet::new();
        steps
            .iter()
            .map(|step| {
                let changes_role = matches!(step.last_change().setting, Setting::Resource(_));
                let mut checks = StateCheckResults::run(
                    step.cluster_after(),
                    PromiseTestDepth::SingleFaults(step.last_change().role().filter(|_| !changes_role)),
                )
                .without_preexisting_problems(&before);
                // A promise that was not tested again keeps its previous result.
                broken = &(&broken - &checks.kept_promises) | &checks.broken_promises;
                checks.broken_promises.clone_from(&broken);
                checks
            })
            .collect()
    }

    /// Removes the findings, broken promises and refused client requests that the earlier state `before`
    /// already had.
    pub(crate) fn without_preexisting_problems(mut self, before: &StateCheckResults) -> StateCheckResults {
        // A message can change when it contains a name. So findings are matched by identical message first,
        // and then by object.
        let mut earlier: Vec<&Finding> = before.findings.iter().collect();
        for by_message in [true, false] {
            self.findings.retain(|new| {
                let is_same = |old: &&Finding| {
                    (old.code, old.severity) == (new.code, new.severity)
                        && if by_message { old.message == new.message } else { old.object == new.object }
                };
                earlier.iter().position(is_same).map(|at| earlier.swap_remove(at)).is_none()
            });
        }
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
    depth: PromiseTestDepth<'_>,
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
    if let PromiseTestDepth::SingleFaults(_) = depth {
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
        PromiseTestDepth::FaultSequences => {
            SweepUncertainty::from_sweep(
                &scenario,
                &settings[0],
                &found[0],
                suspects,
                &AtomicBool::new(false),
            )
            .uncertain_promises
        }
        PromiseTestDepth::SingleFaults(_) | PromiseTestDepth::Skipped => BTreeSet::new(),
    };
    (found, open)
}

/// Returns the roles whose state decides whether one of the estate's promises holds.
fn roles_covered_by_promise(estate: &Estate, promise: &Promise) -> BTreeSet<GroupId> {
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
