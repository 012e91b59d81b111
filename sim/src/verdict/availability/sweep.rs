//! Searches for the faults and pairs of faults after which an availability group stays down.
//!
//! The general sweep keeps only what breaks a promise. This search keeps each result, with its data loss and
//! recovery.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicBool;

use super::data_loss::{roles_to_restore, worst_data_loss};
use super::effects::worst_failovers;
use crate::decisions::availability::AvailabilityGroupView;
use crate::history::record::RecordKind;
use crate::impact::{self, RunConsequences};
use crate::model::availability_group::{DataLoss, ReplicaInstance};
use crate::model::estate::Estate;
use crate::model::fault_class::FaultClass;
use crate::model::ids::{GroupId, ResourceId};
use crate::model::object::Object;
use crate::model::scenario::Scenario;
use crate::model::time::Millis;
use crate::model::verb::Action;
use crate::run::Failover;
use crate::sweep::interchangeable::like_faults::LikeFaults;
use crate::sweep::{Mode, Settings};
use crate::verdict::causes::{self, OfflineCause};
use crate::verdict::completed_run::CompletedRun;
use crate::verdict::evaluated::with_temporary_script;
use crate::verdict::recovery::Recovery;
use crate::verdict::trial::{Budget, Coverage, Harm, MAX_OUTCOMES, Outcome, Pace, Search, Trial};
use crate::world::World;

/// The effects of permanent faults on the availability groups with replicas.
#[derive(Debug, Clone, Default)]
pub struct AvailabilityGroupSweep {
    /// The distinct ways in which an availability group stays down, the worst first.
    pub downtimes: Vec<AvailabilityGroupDowntime>,
    /// The longest interruption of an availability group that a failover or a restart ends.
    pub longest_outage: Option<Millis>,
    /// The number of fault sequences that were simulated.
    pub tried_sequence_count: usize,
    /// The number of fault sequences that were skipped, for lack of budget or because the search was stopped.
    pub skipped_sequence_count: usize,
    /// The number of simulated sequences that have more random outcomes than were tried.
    pub(crate) partial_sequence_count: usize,
}

/// A sequence of one or two faults.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultSequence {
    /// The faults of the sequence, in the order in which they happen.
    pub faults: Vec<Action>,
    /// Whether two faults happen at the same time, rather than the second after the cluster has settled.
    pub is_simultaneous: bool,
}

/// One way in which an availability group stays down, with the faults that cause it.
#[derive(Debug, Clone, PartialEq)]
pub struct AvailabilityGroupDowntime {
    /// The cluster resource of the availability group.
    pub availability_group: ResourceId,
    /// The fault sequences that leave the availability group down. A pair is listed only if it is worse than
    /// each of its faults alone.
    pub fault_sequences: Vec<FaultSequence>,
    /// The longest time until the cluster's own retry brings the availability group back; `None` if a person
    /// must act.
    pub recovers_after: Option<Millis>,
    /// The reason why the availability group stays down.
    pub cause: OfflineCause,
    /// The manual failover that the availability group needs, if any.
    pub required_failover: Option<Failover>,
    /// The data that the best recovery loses if no failed component returns.
    pub data_loss: DataLoss,
    /// Whether no replica is left that can take over, so that only a backup has the data.
    pub is_stranded: bool,
    /// Whether the same faults do less harm if a random choice, such as the failover target, turns out
    /// differently.
    pub depends_on_chance: bool,
}

impl AvailabilityGroupDowntime {
    /// Simulates the first fault sequence again, and searches for the ways to bring the group back. Returns
    /// `None` if the outcome that left it down does not come up again.
    pub fn find_recovery(&self, trial: &mut Trial) -> Option<Recovery> {
        let (sequence, group) = (self.fault_sequences.first()?, self.availability_group);
        trial.set_up(&sequence.faults, if sequence.is_simultaneous { Pace::Together } else { Pace::InTurn });
        let (mut worst, budget) = (None, Budget::of(if self.depends_on_chance { MAX_OUTCOMES } else { 1 }));
        // An outcome that is left out was not seen by the sweep either.
        let _ = trial.each_outcome(
            Budget { tries_each_node: false, ..budget },
            |Outcome { what_if, simulated, .. }| {
                let estate = &what_if.scenario.estate;
                let loss = worst_data_loss(estate, &simulated.run).get(&group).copied();
                if !simulated.run.last.serving(estate, group)
                    && worst.as_ref().is_none_or(|(known, _)| loss > *known)
                {
                    worst = Some((loss, simulated.run));
                }
            },
        );
        let ((_, run), estate) = (worst?, trial.estate());
        let view =
            AvailabilityGroupView { estate, world: &run.last, group: estate.availability_group(group)? };
        Recovery::find(&trial.what_if().scenario, &run, &roles_to_restore(view))
    }

    fn harm(&self) -> Harm {
        Harm::while_down(self.recovers_after.is_some(), self.data_loss)
    }

    /// Returns whether two downtimes of one availability group need the same remedy.
    fn has_same_remedy(&self, other: &AvailabilityGroupDowntime) -> bool {
        let is_same_recovery = match (&self.cause, &other.cause) {
            (OfflineCause::AvailabilityGroupDown(a), OfflineCause::AvailabilityGroupDown(b)) => {
                (a.cause_name(), a.recovery_procedure, &a.unavailable_replicas)
                    == (b.cause_name(), b.recovery_procedure, &b.unavailable_replicas)
            }
            (a, b) => a == b,
        };
        let result = |one: &Self| (one.harm(), one.is_stranded, one.depends_on_chance);
        is_same_recovery && result(self) == result(other)
    }
}

impl AvailabilityGroupSweep {
    /// Simulates each permanent fault that concerns an availability group, and pairs of them if the settings
    /// allow more than one fault.
    pub fn run(fault_list: &Scenario, settings: &Settings, stop: &AtomicBool) -> AvailabilityGroupSweep {
        let estate = &fault_list.estate;
        if estate.availability_groups.is_empty() {
            return AvailabilityGroupSweep::default();
        }
        let faults = faults_affecting_replicas(fault_list);
        let mut search =
            DowntimeSearch { trials: Search::new(estate, settings, stop), result: Self::default() };
        search.trials.budget.tries_each_node = false;
        let single_fault_results = search.try_single_faults(fault_list, &faults);
        // Pairs of early faults come first, so that the budget goes to nodes and sites.
        for second in (0..faults.len()).filter(|_| settings.faults > 1) {
            for first in 0..=second {
                let (known, is_repeated) =
                    ([&single_fault_results[first], &single_fault_results[second]], first == second);
                let orders = [
                    ([first, second], true, settings.mode != Mode::Settled && !is_repeated),
                    ([first, second], false, settings.mode != Mode::Stormy),
                    ([second, first], false, settings.mode != Mode::Stormy && !is_repeated),
                ];
                for (pair, at_once, _) in orders.into_iter().filter(|(.., is_wanted)| *is_wanted) {
                    let pair = pair.map(|one| faults[one]);
                    let downtimes = search.simulate(&pair, at_once);
                    search.record(&pair, at_once, &downtimes, &known);
                }
            }
        }
        let mut found = search.result;
        found
            .downtimes
            .sort_by_key(|one| (one.fault_sequences[0].faults.len(), std::cmp::Reverse(one.harm())));
        found
    }
}

/// Returns the permanent faults that can affect an availability group. Losses of nodes and sites come first.
fn faults_affecting_replicas(fault_list: &Scenario) -> Vec<&Action> {
    let estate = &fault_list.estate;
    let is_relevant = |fault: &&Action| match (fault, fault.target().0) {
        (Action::Interruption { .. }, _) => false,
        (_, Object::Resource(one)) => hosts_replicas(estate, estate.resources[one].group),
        _ => true,
    };
    let mut faults: Vec<&Action> =
        fault_list.script.iter().map(|step| &step.action).filter(is_relevant).collect();
    faults.sort_by_key(|fault| match FaultClass::of(fault) {
        Some(FaultClass::Nodes | FaultClass::Sites) => 0,
        Some(FaultClass::Witness | FaultClass::Services) => 1,
        Some(FaultClass::Networks) => 2,
        _ => 3,
    });
    faults
}

/// Returns whether a role has an availability group with replicas, or a failover cluster instance that is one
/// of them.
fn hosts_replicas(estate: &Estate, role: GroupId) -> bool {
    estate.replicas.iter().any(|replica| {
        estate.resources[replica.availability_group].group == role
            || matches!(replica.instance, ReplicaInstance::Clustered(one) if estate.resources[one].group == role)
    })
}

/// Whether a replica of the second role needs more time for redo than its counterpart in the first.
fn redoes_longer(estate: &Estate, roles: [GroupId; 2]) -> bool {
    let [first, second] = roles.map(|role| {
        let replicas = estate.availability_group_in_role(role).into_iter().flat_map(|group| &group.replicas);
        replicas.map(|id| estate.replicas[*id].redo_time)
    });
    first.zip(second).any(|(first, second)| second > first)
}

type HarmByGroup = BTreeMap<ResourceId, Harm>;

struct DowntimeSearch<'a> {
    trials: Search<'a>,
    result: AvailabilityGroupSweep,
}

impl DowntimeSearch<'_> {
    /// Returns the harm of each fault. It is not repeated for like groups once its target is known not to matter:
    /// it leaves nothing down, or two targets have had the same result, as when the instance of all groups crashes.
    fn try_single_faults(&mut self, fault_list: &Scenario, faults: &[&Action]) -> Vec<HarmByGroup> {
        let estate = &fault_list.estate;
        let like = LikeFaults::find(estate, &World::unscripted(fault_list), faults.iter().copied());
        let mut model_of = BTreeMap::new();
        // For each model, the result that was simulated last, and whether that is the result of every copy.
        let mut samples: BTreeMap<usize, (Vec<AvailabilityGroupDowntime>, bool)> = BTreeMap::new();
        let mut results = Vec::new();
        for (position, fault) in faults.iter().enumerate() {
            // A longer redo could make the longest outage longer.
            let copies = like.copies_of(position).iter().filter(|copy| !redoes_longer(estate, copy.roles));
            model_of.extend(copies.map(|copy| (copy.position, position)));
            let model = model_of.get(&position).copied().unwrap_or(position);
            let (downtimes, holds_for_all) = samples.entry(model).or_default();
            if *holds_for_all {
                self.result.tried_sequence_count += 1;
            } else {
                let doubts = self.result.doubtful_count();
                let found = self.simulate(&[fault], false);
                *holds_for_all = found == *downtimes && self.result.doubtful_count() == doubts;
                *downtimes = found;
            }
            self.record(&[fault], false, downtimes, &[]);
            results.push(downtimes.iter().map(|one| (one.availability_group, one.harm())).collect());
        }
        results
    }

    /// Returns the worst downtime that a fault sequence can cause to each availability group.
    fn simulate(&mut self, faults: &[&Action], at_once: bool) -> Vec<AvailabilityGroupDowntime> {
        let mut outcomes: Vec<Vec<AvailabilityGroupDowntime>> = Vec::new();
        let pace = if at_once { Pace::Together } else { Pace::InTurn };
        match self
            .trials
            .try_faults(faults, pace, |outcome| outcomes.push(self.result.find_downtimes(outcome)))
        {
            None => self.result.skipped_sequence_count += 1,
            Some(coverage) => {
                self.result.tried_sequence_count += 1;
                self.result.partial_sequence_count += usize::from(coverage == Coverage::Partial);
            }
        }
        let mut worst: BTreeMap<ResourceId, &AvailabilityGroupDowntime> = BTreeMap::new();
        for downtime in outcomes.iter().flatten() {
            let known = worst.entry(downtime.availability_group).or_insert(downtime);
            if downtime.harm() > known.harm() {
                *known = downtime;
            }
        }
        Vec::from_iter(worst.into_iter().map(|(group, downtime)| {
            let is_as_bad = |one: &AvailabilityGroupDowntime| {
                one.availability_group == group && one.harm() == downtime.harm()
            };
            let depends_on_chance = !outcomes.iter().all(|outcome| outcome.iter().any(is_as_bad));
            AvailabilityGroupDowntime { depends_on_chance, ..downtime.clone() }
        }))
    }

    /// Records each group that a fault sequence leaves worse off than each of its faults does `alone`.
    fn record(
        &mut self,
        faults: &[&Action],
        at_once: bool,
        downtimes: &[AvailabilityGroupDowntime],
        alone: &[&HarmByGroup],
    ) {
        for downtime in downtimes {
            if alone
                .iter()
                .all(|known| known.get(&downtime.availability_group).copied() < Some(downtime.harm()))
            {
                let sequence = FaultSequence {
                    faults: faults.iter().copied().cloned().collect(),
                    is_simultaneous: at_once,
                };
                self.result.record_downtime(AvailabilityGroupDowntime {
                    fault_sequences: vec![sequence],
                    ..downtime.clone()
                });
            }
        }
    }
}

impl AvailabilityGroupSweep {
    /// Returns the availability groups that one run leaves down; empty if one of its faults can't happen.
    fn find_downtimes(
        &mut self,
        Outcome { what_if, simulated, .. }: Outcome<'_>,
    ) -> Vec<AvailabilityGroupDowntime> {
        let run = &simulated.run;
        if run.trace.iter().any(|record| matches!(record.what, RecordKind::Refused { .. })) {
            return Vec::new();
        }
        let estate = &what_if.scenario.estate;
        let mut down = Vec::new();
        for hit in impact::downtime_per_role(estate, run) {
            let group = estate
                .availability_group_in_role(hit.role)
                .filter(|group| hit.resources.contains(&group.resource));
            match (group, hit.downtime()) {
                (Some(group), None) => down.push((group.resource, hit)),
                (Some(_), outage) => self.longest_outage = self.longest_outage.max(outage),
                (None, _) => {}
            }
        }
        if down.is_empty() {
            return Vec::new();
        }
        let script = what_if.script(&simulated.starts);
        with_temporary_script(&mut what_if.scenario, script, |scenario| {
            let mut aftermath = RunConsequences::default();
            aftermath.observe_later_recovery(scenario, run);
            let (observed, failovers) =
                (CompletedRun { scenario, simulation_result: &simulated }, worst_failovers(run));
            let losses = worst_data_loss(&scenario.estate, run);
            let downtime = |(group, hit): (ResourceId, impact::RoleImpact)| {
                let data_loss = losses.get(&group).copied().unwrap_or(DataLoss::None);
                // A failover that loses more than the best recovery is not required.
                let failover = failovers.iter().copied().find(|one| {
                    one.availability_group == group && one.at.is_none() && one.data_loss <= data_loss
                });
                let began = run.offline_since(group);
                let estate = &scenario.estate;
                let is_stranded = estate.availability_group(group).is_some_and(|group| {
                    AvailabilityGroupView { estate, world: &run.last, group }.is_stranded()
                });
                AvailabilityGroupDowntime {
                    availability_group: group,
                    fault_sequences: Vec::new(),
                    recovers_after: aftermath
                        .back_later
                        .get(&group)
                        .zip(began)
                        .map(|(back, began)| back.since(began)),
                    cause: causes::find_offline_cause(&observed, &hit),
                    data_loss: if is_stranded { DataLoss::Possible { estimate: None } } else { data_loss },
                    is_stranded,
                    required_failover: failover,
                    depends_on_chance: false,
                }
            };
            down.into_iter().map(downtime).collect()
        })
    }

    fn doubtful_count(&self) -> usize {
        self.skipped_sequence_count + self.partial_sequence_count
    }

    fn record_downtime(&mut self, new: AvailabilityGroupDowntime) {
        match self
            .downtimes
            .iter_mut()
            .find(|known| known.availability_group == new.availability_group && known.has_same_remedy(&new))
        {
            Some(known) => {
                known.fault_sequences.extend(new.fault_sequences);
                known.recovers_after = known.recovers_after.max(new.recovers_after);
                if new.data_loss > known.data_loss {
                    (known.data_loss, known.required_failover) = (new.data_loss, new.required_failover);
                }
            }
            None => self.downtimes.push(new),
        }
    }
}
