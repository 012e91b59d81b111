//! Searches for the faults and pairs of faults after which an availability group stays down.
//!
//! The general sweep keeps only what breaks a promise. This search keeps each result, with its data loss and
//! recovery.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};

use super::{data_loss, worst_failovers};
use crate::chain::{self, Chain, ChainOutcome, Ends, Start, Turn};
use crate::history::record::RecordKind;
use crate::impact::{self, Aftermath};
use crate::model::availability_group::{DataLoss, Instance};
use crate::model::estate::Estate;
use crate::model::fault_class::FaultClass;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::object::Object;
use crate::model::scenario::{Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use crate::model::verb::Action;
use crate::run::Failover;
use crate::sweep::{Mode, Settings};
use crate::verdict::causes::{self, OfflineCause};
use crate::verdict::effects::CompletedRun;
use crate::verdict::outcomes::Outcomes;
use crate::verdict::trial::with_script;

/// Work budget, in runs times resources.
const BUDGET: usize = 500_000;
/// Maximum random outcomes tried for one fault sequence.
const MAX_OUTCOMES: usize = 16;
/// The time that the cluster gets to become stable.
const HORIZON: Millis = Millis::hours(24);

/// The effects of permanent faults on the availability groups with replicas.
#[derive(Debug, Clone, Default)]
pub struct GroupSweep {
    /// The different ways in which a group stays down, the worst first.
    pub downtimes: Vec<Downtime>,
    /// The longest interruption of a group that a failover or a restart ends.
    pub longest_outage: Option<Millis>,
    /// The number of sequences that were simulated.
    pub tried: usize,
    /// The number of sequences that were skipped, for lack of budget or because the search was stopped.
    pub untried: usize,
}

/// A sequence of one or two faults.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultSequence {
    /// The faults, in order.
    pub faults: Vec<Action>,
    /// Whether two faults happen at the same time, rather than the second after the cluster has settled.
    pub at_once: bool,
}

/// One way in which a group stays down.
#[derive(Debug, Clone)]
pub struct Downtime {
    /// The resource of the group.
    pub availability_group: ResourceId,
    /// The sequences that lead to it. A pair is listed only if it is worse than each of its faults alone.
    pub sequences: Vec<FaultSequence>,
    /// The longest time until the cluster's own retry brings it back; `None` if a person must act.
    pub back_after: Option<Millis>,
    /// The reason why the group stays down.
    pub cause: OfflineCause,
    /// The manual failover that the group needs, if any.
    pub failover: Option<Failover>,
    /// The data lost by continuing without the failed replica.
    pub loss: DataLoss,
    /// Whether another random choice ends better.
    pub by_chance: bool,
}

/// How bad it is that a group stays down. Greater is worse.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Severity {
    UntilRetry,
    NeedsPerson,
    DataAtRisk,
}

impl Downtime {
    fn severity(&self) -> Severity {
        match (self.back_after, self.loss) {
            (Some(_), _) => Severity::UntilRetry,
            (None, DataLoss::None) => Severity::NeedsPerson,
            (None, _) => Severity::DataAtRisk,
        }
    }

    /// Whether two results concern the same group and need the same remedy.
    fn is_like(&self, other: &Downtime) -> bool {
        let has_same_remedy = match (&self.cause, &other.cause) {
            (OfflineCause::AvailabilityGroup(a), OfflineCause::AvailabilityGroup(b)) => {
                (a.name(), a.recovery, &a.absent) == (b.name(), b.recovery, &b.absent)
            }
            (a, b) => a == b,
        };
        has_same_remedy
            && (self.availability_group, self.severity(), self.by_chance)
                == (other.availability_group, other.severity(), other.by_chance)
    }
}

impl GroupSweep {
    /// Simulates the sweep's permanent faults that concern an availability group, and their pairs if the
    /// sweep allows more than one fault.
    pub fn of(vocabulary: &Scenario, settings: &Settings, stop: &AtomicBool) -> GroupSweep {
        let estate = &vocabulary.estate;
        if estate.availability_groups.is_empty() {
            return GroupSweep::default();
        }
        let faults = relevant_faults(vocabulary);
        let scenario = Scenario { horizon: SimTime::START + HORIZON, ..Scenario::of_nothing(estate.clone()) };
        let mut search = DowntimeSearch {
            chain: Chain { scenario, turns: Vec::new(), ends: Ends::AtRest },
            max_outcomes: if settings.textbook { 1 } else { MAX_OUTCOMES },
            runs_left: BUDGET / estate.resources.len(),
            stop,
            found: GroupSweep::default(),
        };
        let alone: Vec<_> = faults.iter().map(|fault| search.try_sequence(&[fault], false, &[])).collect();
        // Pairs of early faults come first, so that the budget goes to nodes and sites.
        for second in (0..faults.len()).filter(|_| settings.faults > 1) {
            for first in 0..=second {
                let (known, is_repeated) = ([&alone[first], &alone[second]], first == second);
                let orders = [
                    ([first, second], true, settings.mode != Mode::Settled && !is_repeated),
                    ([first, second], false, settings.mode != Mode::Stormy),
                    ([second, first], false, settings.mode != Mode::Stormy && !is_repeated),
                ];
                for (pair, at_once, _) in orders.into_iter().filter(|(.., is_wanted)| *is_wanted) {
                    search.try_sequence(&pair.map(|one| faults[one]), at_once, &known);
                }
            }
        }
        let mut found = search.found;
        found.downtimes.sort_by_key(|one| (one.sequences[0].faults.len(), std::cmp::Reverse(one.severity())));
        found
    }
}

/// The permanent faults, except those of unrelated roles. Losses of nodes and sites come first.
fn relevant_faults(vocabulary: &Scenario) -> Vec<&Action> {
    let estate = &vocabulary.estate;
    let is_relevant = |fault: &&Action| match (fault, fault.target().0) {
        (Action::Interruption { .. }, _) => false,
        (_, Object::Resource(one)) => hosts_replicas(estate, estate.resources[one].group),
        _ => true,
    };
    let mut faults: Vec<&Action> =
        vocabulary.script.iter().map(|step| &step.action).filter(is_relevant).collect();
    faults.sort_by_key(|fault| match FaultClass::of(fault) {
        Some(FaultClass::Nodes | FaultClass::Sites) => 0,
        Some(FaultClass::Witness | FaultClass::Services) => 1,
        Some(FaultClass::Networks) => 2,
        _ => 3,
    });
    faults
}

/// Whether a role has an availability group with replicas, or a failover cluster instance that is one of them.
fn hosts_replicas(estate: &Estate, role: GroupId) -> bool {
    estate.replicas.iter().any(|replica| {
        estate.resources[replica.availability_group].group == role
            || matches!(replica.instance, Instance::Clustered(one) if estate.resources[one].group == role)
    })
}

type Severities = BTreeMap<ResourceId, Severity>;

struct DowntimeSearch<'a> {
    chain: Chain,
    max_outcomes: usize,
    runs_left: usize,
    stop: &'a AtomicBool,
    found: GroupSweep,
}

impl DowntimeSearch<'_> {
    /// Notes each group that a sequence leaves worse off than its faults alone do, in its worst outcome.
    fn try_sequence(&mut self, faults: &[&Action], at_once: bool, alone: &[&Severities]) -> Severities {
        if self.runs_left == 0 || self.stop.load(Ordering::Relaxed) {
            self.found.untried += 1;
            return Severities::new();
        }
        self.found.tried += 1;
        self.set_script(faults, at_once);
        let mut outcomes: Vec<Vec<Downtime>> = Vec::new();
        let max_outcomes = self.max_outcomes;
        Outcomes::of(&self.chain.scenario, true).for_each(max_outcomes, |choices| {
            if outcomes.len() < max_outcomes {
                self.runs_left = self.runs_left.saturating_sub(1);
                let simulated = chain::simulate(&self.chain, choices)
                    .expect("no turn has a moment that another could pass");
                outcomes.push(self.downtimes(&simulated));
            }
        });
        let mut worst: BTreeMap<ResourceId, &Downtime> = BTreeMap::new();
        for downtime in outcomes.iter().flatten() {
            let known = worst.entry(downtime.availability_group).or_insert(downtime);
            if downtime.severity() > known.severity() {
                *known = downtime;
            }
        }
        for (group, downtime) in &worst {
            if alone.iter().all(|known| known.get(group).copied() < Some(downtime.severity())) {
                let is_as_bad = |one: &Downtime| {
                    one.availability_group == *group && one.severity() == downtime.severity()
                };
                let by_chance = !outcomes.iter().all(|outcome| outcome.iter().any(is_as_bad));
                let sequence = FaultSequence { faults: faults.iter().copied().cloned().collect(), at_once };
                self.note(Downtime { by_chance, sequences: vec![sequence], ..Downtime::clone(downtime) });
            }
        }
        worst.into_iter().map(|(group, downtime)| (group, downtime.severity())).collect()
    }

    fn set_script(&mut self, faults: &[&Action], at_once: bool) {
        let step = |fault: &&Action| ScriptStep { at: SimTime::START, action: Action::clone(fault) };
        self.chain.scenario.script = faults.iter().map(step).collect();
        let first = |lines| Turn { start: Start::At(SimTime::START), lines };
        self.chain.turns = match faults.len() {
            1 => vec![first(vec![0])],
            _ if at_once => vec![first(vec![0, 1])],
            _ => vec![first(vec![0]), Turn { start: Start::Settled, lines: vec![1] }],
        };
    }

    /// The groups that one run leaves down; none if one of its faults can't happen.
    fn downtimes(&mut self, simulated: &ChainOutcome) -> Vec<Downtime> {
        let run = &simulated.run;
        if run.trace.iter().any(|record| matches!(record.what, RecordKind::Refused { .. })) {
            return Vec::new();
        }
        let estate = &self.chain.scenario.estate;
        let mut down = Vec::new();
        for hit in impact::roles(estate, run) {
            let group = estate
                .availability_group_in(hit.role)
                .filter(|group| hit.resources.contains(&group.resource));
            match (group, hit.offline) {
                (Some(group), None) => down.push((group.resource, hit)),
                (Some(_), outage) => self.found.longest_outage = self.found.longest_outage.max(outage),
                (None, _) => {}
            }
        }
        if down.is_empty() {
            return Vec::new();
        }
        let script = self.chain.script(&simulated.starts);
        with_script(&mut self.chain.scenario, script, |scenario| {
            let mut aftermath = Aftermath::default();
            aftermath.wait(scenario, run);
            let (observed, failovers) = (CompletedRun { scenario, simulated }, worst_failovers(run));
            let losses = data_loss(&scenario.estate, run);
            let downtime = |(group, hit): (ResourceId, impact::RoleImpact)| {
                let failover =
                    failovers.iter().copied().find(|one| one.availability_group == group && one.at.is_none());
                let began = run
                    .outages
                    .iter()
                    .find(|one| one.resource == group && one.to.is_none())
                    .map(|one| one.from);
                Downtime {
                    availability_group: group,
                    sequences: Vec::new(),
                    back_after: aftermath
                        .back_later
                        .get(&group)
                        .zip(began)
                        .map(|(back, began)| back.since(began)),
                    cause: causes::of_role(&observed, &hit),
                    loss: losses.get(&group).copied().unwrap_or(DataLoss::None),
                    failover,
                    by_chance: false,
                }
            };
            down.into_iter().map(downtime).collect()
        })
    }

    fn note(&mut self, new: Downtime) {
        match self.found.downtimes.iter_mut().find(|known| known.is_like(&new)) {
            Some(known) => {
                known.sequences.extend(new.sequences);
                known.back_after = known.back_after.max(new.back_after);
                if new.loss > known.loss {
                    (known.loss, known.failover) = (new.loss, new.failover);
                }
            }
            None => self.found.downtimes.push(new),
        }
    }
}
