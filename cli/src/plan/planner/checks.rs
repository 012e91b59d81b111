//! How a cluster stands: its findings, its promises, what its clients can do, and its votes.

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
use callboard_sim::verdict::SweepEvidence;
use callboard_validator::change::{LiveCluster, Setting};
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::words::names::same_name;

use super::step::Step;
use crate::analysis::findings::suspect_roles;

/// How far promises are tried.
#[derive(Clone, Copy)]
pub(super) enum Depth<'a> {
    /// Each single fault, with typical times. With a role, only the promises about it, and of all faults of resources only those that concern them.
    Single(Option<&'a str>),
    /// Up to two faults, if a promise covers them.
    Full,
    /// No promise is tried.
    Skipped,
}

#[derive(Default)]
pub(crate) struct Checks {
    /// Errors and warnings.
    pub(crate) findings: Vec<Finding>,
    pub(crate) kept_promises: BTreeSet<String>,
    pub(crate) broken_promises: BTreeSet<String>,
    /// Promises that cover more faults than were tried, or are about what the estate does not show.
    pub(crate) open_promises: BTreeSet<String>,
    /// What clients can't do.
    pub(crate) refusals: BTreeSet<String>,
    /// Held, in all, and needed.
    pub(crate) votes: [u32; 3],
}

impl Checks {
    pub(super) fn without_promises(cluster: &LiveCluster) -> Checks {
        Checks::of(cluster, Depth::Skipped)
    }

    pub(super) fn of(cluster: &LiveCluster, depth: Depth<'_>) -> Checks {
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
        if let Some(estate) = report.estate.filter(|_| !matches!(depth, Depth::Skipped)) {
            let suspects = suspect_roles(&estate, &checks.findings);
            checks.try_promises(*estate, depth, &suspects);
        }
        checks
    }

    fn try_promises(&mut self, mut estate: Estate, depth: Depth<'_>, suspects: &[GroupId]) {
        if let Depth::Single(Some(role)) = depth {
            let is_about = |promise: &&Promise| {
                promised_roles(&estate, promise).iter().any(|id| same_name(&estate.groups[*id].name, role))
            };
            estate.promises = estate.promises.iter().filter(is_about).cloned().collect();
        }
        if estate.promises.is_empty() {
            return;
        }
        let (sweeps, open) = sweeps(&estate, depth, suspects);
        let tried = sweeps.iter().take_while(|found| found.is_complete()).count();
        for (at, promise) in estate.promises.iter().enumerate() {
            if sweeps.iter().any(|found| found.breach_of(at).is_some()) {
                self.broken_promises.insert(promise.text.clone());
                continue;
            }
            self.kept_promises.insert(promise.text.clone());
            if promise.after.most.is_none_or(|most| most > tried) || open.contains(&at) {
                self.open_promises.insert(promise.text.clone());
            }
        }
    }

    /// After each step, what is worse than before the first.
    pub(super) fn of_each(steps: &[Step]) -> Vec<Checks> {
        let Some(first) = steps.first() else { return Vec::new() };
        let before = Checks::of(first.before(), Depth::Single(None));
        let mut broken = BTreeSet::new();
        steps
            .iter()
            .map(|step| {
                let changes_role = matches!(step.last().setting, Setting::Resource(_));
                let mut checks =
                    Checks::of(step.after(), Depth::Single(step.last().role().filter(|_| !changes_role)))
                        .since(&before);
                // What was not tried again is as it was.
                broken = &(&broken - &checks.kept_promises) | &checks.broken_promises;
                checks.broken_promises.clone_from(&broken);
                checks
            })
            .collect()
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

/// The states after one fault, times the faults and the resources, in which a second fault is tried. It keeps a plan within
/// seconds; `sweep` goes further.
const MOST_WORK: usize = 4_000_000;

/// With one fault, and perhaps with two. Also gives the positions of the promises that unread facts leave open.
fn sweeps(estate: &Estate, depth: Depth<'_>, suspects: &[GroupId]) -> (Vec<Exploration>, BTreeSet<usize>) {
    let classes: &[FaultClass] = if estate.promises.iter().all(|promise| promise.after.only_losses) {
        &[FaultClass::Nodes]
    } else {
        &FaultClass::WITH_SITES
    };
    let faults = if estate.promises.iter().all(|promise| promise.after.most == Some(1)) { 1 } else { 2 };
    let Ok((mut scenario, _)) = vocabulary::for_sequences(estate, classes, faults) else {
        return Default::default();
    };
    let mut settings = vec![Settings::default()];
    if let Depth::Single(_) = depth {
        let roles: BTreeSet<GroupId> =
            estate.promises.iter().flat_map(|promise| promised_roles(estate, promise)).collect();
        scenario.script.retain(|line| !matches!(line.action.target().0, Object::Resource(one) if !roles.contains(&estate.resources[one].group)));
        settings[0].textbook = true;
    } else if estate.promises.iter().any(|promise| promise.after.most != Some(1)) {
        settings.push(Settings {
            faults: 2,
            most_states: 1 + MOST_WORK / (1 + scenario.script.len() * estate.resources.len()),
            ..Settings::default()
        });
    }
    let found: Vec<Exploration> =
        settings.iter().map(|settings| explore_promises(&scenario, settings)).collect();
    let open = match depth {
        Depth::Full => {
            SweepEvidence::of(&scenario, &settings[0], &found[0], suspects, &AtomicBool::new(false))
                .open_promises
        }
        Depth::Single(_) | Depth::Skipped => BTreeSet::new(),
    };
    (found, open)
}

/// The roles that a promise depends on.
fn promised_roles(estate: &Estate, promise: &Promise) -> BTreeSet<GroupId> {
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
                    .filter(|(id, one)| one.is_database() || estate.intended(*id).is_some())
                    .map(|(_, one)| one.group),
            ),
        }
    }
    roles
}
