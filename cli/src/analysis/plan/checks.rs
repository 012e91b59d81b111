//! How a cluster stands: its findings, its promises, what its clients can do, and its votes.

use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use callboard_sim::decisions::{clients, quorum};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::object::Object;
use callboard_sim::model::promise::Condition;
use callboard_sim::model::scenario::{Request, RequestAction, StoreName};
use callboard_sim::sweep::{Settings, explore, vocabulary};
use callboard_validator::change::LiveCluster;
use callboard_validator::finding::{Finding, Severity};

/// How far promises are tried.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Depth {
    /// Between steps: each single fault.
    Single,
    /// Before and after the plan: up to two faults, if a promise covers them.
    Full,
}

#[derive(Default)]
pub(crate) struct Checks {
    /// Errors and warnings.
    pub(crate) findings: Vec<Finding>,
    pub(crate) kept_promises: BTreeSet<String>,
    pub(crate) broken_promises: BTreeSet<String>,
    /// Promises that cover more faults than were tried.
    pub(crate) open_promises: BTreeSet<String>,
    /// What clients can't do.
    pub(crate) refusals: BTreeSet<String>,
    /// Held, in all, and needed.
    pub(crate) votes: [u32; 3],
}

impl Checks {
    pub(super) fn of(cluster: &LiveCluster, depth: Depth) -> Checks {
        let (estate, world) = (cluster.estate(), cluster.simulation().world());
        let report = cluster.snapshot().report();
        let members = world.working_members();
        let mut checks = Checks {
            findings: report
                .findings
                .into_iter()
                .filter(|finding| finding.severity > Severity::Info)
                .collect(),
            votes: [
                world.votes.held_by(members, quorum::holds_witness(estate, world, members)),
                world.votes.total(),
                world.votes.needed(),
            ],
            ..Checks::default()
        };
        for (id, client) in estate.clients.pairs() {
            for (store, place) in [(StoreName::Msdb, "msdb"), (StoreName::FileSystem, "the file system")] {
                if clients::ask(
                    estate,
                    world,
                    id,
                    Request { action: RequestAction::List, store, package: None },
                )
                .verdict
                .is_refusal()
                {
                    checks.refusals.insert(format!("{} cannot list the packages in {place}", client.name));
                }
            }
        }
        if let Some(estate) = report.estate.filter(|estate| !estate.promises.is_empty()) {
            checks.try_promises(&estate, depth);
        }
        checks
    }

    fn try_promises(&mut self, estate: &Estate, depth: Depth) {
        let classes: &[FaultClass] = if estate.promises.iter().all(|promise| promise.after.only_losses) {
            &[FaultClass::Nodes]
        } else {
            &FaultClass::ALL
        };
        let faults =
            if depth == Depth::Full && estate.promises.iter().any(|promise| promise.after.most != Some(1)) {
                2
            } else {
                1
            };
        let found = vocabulary::with_interruptions(estate, classes).ok().map(|mut scenario| {
            let roles = promised_roles(estate);
            scenario.script.retain(|line| !matches!(line.action.target().0, Object::Resource(one) if depth == Depth::Single && !roles.contains(&estate.resources[one].group)));
            let settings = Settings { faults, most_states: MOST_STATES, ..Settings::default() };
            explore(&scenario, &settings, &AtomicBool::new(false))
        });
        for (at, promise) in estate.promises.iter().enumerate() {
            if found.as_ref().is_some_and(|found| found.breach_of(at).is_some()) {
                self.broken_promises.insert(promise.text.clone());
                continue;
            }
            self.kept_promises.insert(promise.text.clone());
            if !found.as_ref().is_some_and(|found| found.is_complete())
                || promise.after.most.is_none_or(|most| most > faults)
            {
                self.open_promises.insert(promise.text.clone());
            }
        }
    }

    /// Only what is worse than before.
    pub(super) fn since(mut self, before: &Checks) -> Checks {
        // A message may change with a name in it, so findings are counted by rule and object; those that read the same go first.
        let mut earlier: Vec<&Finding> = before.findings.iter().collect();
        for reads_the_same in [true, false] {
            self.findings.retain(|new| {
                let is_same = |old: &&Finding| {
                    (old.code, old.severity) == (new.code, new.severity)
                        && if reads_the_same { old.message == new.message } else { old.object == new.object }
                };
                earlier.iter().position(is_same).map(|at| earlier.swap_remove(at)).is_none()
            });
        }
        self.broken_promises = &self.broken_promises - &before.broken_promises;
        self.refusals = &self.refusals - &before.refusals;
        self
    }
}

/// Keeps a plan within seconds. `sweep` goes further.
const MOST_STATES: usize = 5_000;

/// The roles whose own faults are tried between steps.
fn promised_roles(estate: &Estate) -> BTreeSet<GroupId> {
    let mut roles: BTreeSet<GroupId> = estate.core_group().into_iter().collect();
    for condition in estate.promises.iter().flat_map(|promise| &promise.conditions) {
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
                    .filter(|(id, one)| one.is_database() || estate.intended(*id).is_some())
                    .map(|(_, one)| one.group),
            ),
        }
    }
    roles
}
