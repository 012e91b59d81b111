//! Schedules the random failures and repairs of a sampled run.

use std::collections::VecDeque;

use rand_chacha::ChaCha12Rng;

use crate::model::rates::{Rates, Repair};
use crate::model::time::{Millis, SimTime, Timing};
use crate::sample::durations::draw_duration;
use crate::sample::sampled_estate::{InjectableFault, SampledEstate};

/// The pending failures and repairs of one run, and the components that are down.
#[derive(Clone)]
pub(crate) struct FailureSchedule<'a> {
    sampled_estate: &'a SampledEstate,
    failure_rates: &'a Rates,
    /// The next occurrence or repair of each failure, sorted with the soonest last.
    upcoming_failures_and_repairs: Vec<(SimTime, u32, FailureEventKind)>,
    /// For each fault that failures can cause, the number of unrepaired failures that cause it now.
    active_failures_by_fault: Vec<u32>,
    /// For each distinct fault, such as one node's power loss, whether it is waiting for a repair of its own
    /// rather than one shared with other faults.
    awaits_repair_by_fault: Vec<bool>,
    /// The number of idle repair crews; `None` if crews are unlimited.
    free_repair_crews: Option<u32>,
    /// The repairs that wait for a free crew, oldest first.
    queued_repairs: VecDeque<(u32, FailureEventKind)>,
    likelihood_ratio: LikelihoodRatio,
}

/// The next event of a recurring failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FailureEventKind {
    Failure,
    /// One repair that ends all the faults that a failure caused.
    RepairOfAllFaults,
    /// The separate repair of one of the faults that a failure caused, given by its index.
    RepairOfOneFault(u16),
}

/// One occurrence or repair of a recurring failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct FailureOrRepair {
    /// The index of the failure in the estate's list of failure rates.
    pub(crate) failure_index: u32,
    /// Whether the event is a failure, rather than a repair.
    pub(crate) is_failure: bool,
}

impl<'a> FailureSchedule<'a> {
    /// Creates a schedule in which everything works, and draws the first time of each failure.
    pub(crate) fn new(sampled: &'a SampledEstate, random: &mut ChaCha12Rng) -> FailureSchedule<'a> {
        let rates = &sampled.scenario.estate.rates;
        let mut schedule = FailureSchedule {
            sampled_estate: sampled,
            failure_rates: rates,
            upcoming_failures_and_repairs: Vec::with_capacity(rates.failures.len()),
            active_failures_by_fault: vec![0; sampled.distinct_fault_count],
            awaits_repair_by_fault: vec![false; sampled.distinct_fault_count],
            free_repair_crews: rates.crews,
            queued_repairs: VecDeque::new(),
            likelihood_ratio: LikelihoodRatio::default(),
        };
        for failure in 0..rates.failures.len() {
            schedule.schedule_next_failure(SimTime::START, failure as u32, random);
        }
        schedule
    }

    /// Returns the time of the next failure or repair.
    pub(crate) fn next_event_time(&self) -> SimTime {
        self.upcoming_failures_and_repairs.last().map_or(SimTime(u64::MAX), |(at, ..)| *at)
    }

    /// Processes the next failure or repair, and passes the script steps to simulate to the callback. Returns
    /// `None` if a failure finds all its targets already broken.
    pub(crate) fn advance(
        &mut self,
        random: &mut ChaCha12Rng,
        mut schedule_step: impl FnMut(u16),
    ) -> Option<FailureOrRepair> {
        let (at, failure, change) = self.upcoming_failures_and_repairs.pop()?;
        self.likelihood_ratio.advance_to(
            at,
            change == FailureEventKind::Failure,
            failure,
            self.failure_rates,
        );
        let sampled = self.sampled_estate;
        let effects = &sampled.failures[failure as usize].faults;
        let happens = match change {
            FailureEventKind::Failure => self.apply_failure(at, failure, random, schedule_step),
            FailureEventKind::RepairOfAllFaults => {
                effects.iter().for_each(|effect| self.deactivate_fault(*effect, &mut schedule_step));
                self.schedule_next_failure(at, failure, random);
                self.release_repair_crew(at, random);
                true
            }
            FailureEventKind::RepairOfOneFault(part) => {
                let effect = effects[usize::from(part)];
                self.awaits_repair_by_fault[effect.index] = false;
                self.deactivate_fault(effect, &mut schedule_step);
                self.release_repair_crew(at, random);
                true
            }
        };
        happens.then_some(FailureOrRepair {
            failure_index: failure,
            is_failure: change == FailureEventKind::Failure,
        })
    }

    /// Applies a failure, and returns whether anything changed. A target with its own repair cannot fail
    /// again before that repair; a failure with a joint repair keeps its targets down regardless of other
    /// failures.
    fn apply_failure(
        &mut self,
        at: SimTime,
        failure: u32,
        random: &mut ChaCha12Rng,
        mut schedule_step: impl FnMut(u16),
    ) -> bool {
        let effects = &self.sampled_estate.failures[failure as usize].faults;
        let info = &self.failure_rates.failures[failure as usize];
        let repairs_separately = info.repair == Repair::Each && info.mttr.is_some();
        let mut has_effect = false;
        for (part, effect) in effects.iter().enumerate() {
            let is_down = if repairs_separately {
                self.active_failures_by_fault[effect.index] > 0
            } else {
                self.awaits_repair_by_fault[effect.index]
            };
            if is_down && (repairs_separately || effects.len() == 1) {
                continue;
            }
            has_effect = true;
            self.activate_fault(*effect, &mut schedule_step);
            if repairs_separately {
                self.awaits_repair_by_fault[effect.index] = true;
                self.queue_repair(at, (failure, FailureEventKind::RepairOfOneFault(part as u16)), random);
            }
        }
        if has_effect && info.mttr.is_some() && !repairs_separately {
            self.queue_repair(at, (failure, FailureEventKind::RepairOfAllFaults), random);
        } else {
            self.schedule_next_failure(at, failure, random);
        }
        has_effect
    }

    fn activate_fault(&mut self, effect: InjectableFault, schedule_step: &mut impl FnMut(u16)) {
        let is_active = self.active_failures_by_fault[effect.index] > 0;
        if effect.repair_step.is_some() {
            self.active_failures_by_fault[effect.index] += 1;
        }
        if !is_active {
            schedule_step(effect.fault_step);
        }
    }

    fn deactivate_fault(&mut self, effect: InjectableFault, schedule_step: &mut impl FnMut(u16)) {
        self.active_failures_by_fault[effect.index] -= 1;
        if let Some(repair_step) =
            effect.repair_step.filter(|_| self.active_failures_by_fault[effect.index] == 0)
        {
            schedule_step(repair_step);
        }
    }

    fn schedule_next_failure(&mut self, at: SimTime, failure: u32, random: &mut ChaCha12Rng) {
        self.likelihood_ratio.restore_failure_rate(failure, self.failure_rates);
        let delay =
            self.likelihood_ratio.accelerated_mttf(self.failure_rates.failures[failure as usize].mttf);
        let delay = draw_duration(delay, random);
        self.insert_event((at + delay, failure, FailureEventKind::Failure));
    }

    /// Returns whether no repair is running or waiting for a crew.
    pub(crate) fn is_all_repaired(&self) -> bool {
        self.upcoming_failures_and_repairs.iter().all(|(.., change)| *change == FailureEventKind::Failure)
            && self.queued_repairs.is_empty()
    }

    /// Sets the failure rates to `factor` times their true values from now on, for importance sampling, and
    /// draws the next failure times again.
    pub(crate) fn accelerate_failure_rates(&mut self, now: SimTime, factor: f64, random: &mut ChaCha12Rng) {
        self.likelihood_ratio.advance_to(now, false, 0, self.failure_rates);
        // The time up to the last scheduled event is already included in the likelihood ratio.
        let now = now.max(self.likelihood_ratio.updated_until);
        self.likelihood_ratio.failure_rate_factor = factor;
        let pending_failures = self
            .upcoming_failures_and_repairs
            .iter()
            .filter(|(.., change)| *change == FailureEventKind::Failure);
        self.likelihood_ratio.total_failure_rate = pending_failures
            .map(|(_, failure, _)| LikelihoodRatio::failure_rate(*failure, self.failure_rates))
            .sum();
        let (failures, repairs): (Vec<_>, Vec<_>) = self
            .upcoming_failures_and_repairs
            .iter()
            .partition(|(.., change)| *change == FailureEventKind::Failure);
        self.upcoming_failures_and_repairs = repairs;
        for (_, failure, change) in failures {
            let delay = draw_duration(
                self.likelihood_ratio.accelerated_mttf(self.failure_rates.failures[failure as usize].mttf),
                random,
            );
            self.insert_event((now + delay, failure, change));
        }
    }

    /// Returns the likelihood ratio of the run up to `now`: its probability under the true failure rates
    /// divided by its probability under the accelerated ones.
    pub(crate) fn likelihood_ratio_at(&mut self, now: SimTime) -> f64 {
        self.likelihood_ratio.advance_to(now, false, 0, self.failure_rates);
        self.likelihood_ratio.log_ratio.exp()
    }

    fn insert_event(&mut self, due: (SimTime, u32, FailureEventKind)) {
        let place = self.upcoming_failures_and_repairs.partition_point(|other| *other > due);
        self.upcoming_failures_and_repairs.insert(place, due);
    }

    fn queue_repair(&mut self, at: SimTime, job: (u32, FailureEventKind), random: &mut ChaCha12Rng) {
        match &mut self.free_repair_crews {
            Some(0) => self.queued_repairs.push_back(job),
            Some(free) => {
                *free -= 1;
                self.begin_repair(at, job, random);
            }
            None => self.begin_repair(at, job, random),
        }
    }

    fn release_repair_crew(&mut self, at: SimTime, random: &mut ChaCha12Rng) {
        match (self.queued_repairs.pop_front(), &mut self.free_repair_crews) {
            (Some(next), _) => self.begin_repair(at, next, random),
            (None, Some(free)) => *free += 1,
            (None, None) => {}
        }
    }

    fn begin_repair(
        &mut self,
        at: SimTime,
        (failure, change): (u32, FailureEventKind),
        random: &mut ChaCha12Rng,
    ) {
        let mttr = self.failure_rates.failures[failure as usize].mttr.expect("only what can be repaired is");
        let delay = draw_duration(mttr, random);
        self.insert_event((at + delay, failure, change));
    }
}

/// The importance sampling weight of a run: its likelihood under the true failure rates divided by its
/// likelihood under the accelerated ones.
#[derive(Debug, Clone)]
struct LikelihoodRatio {
    failure_rate_factor: f64,
    /// The total true failure rate per millisecond of all working components, while rates are accelerated.
    total_failure_rate: f64,
    updated_until: SimTime,
    log_ratio: f64,
}

impl Default for LikelihoodRatio {
    fn default() -> Self {
        LikelihoodRatio {
            failure_rate_factor: 1.0,
            total_failure_rate: 0.0,
            updated_until: SimTime::START,
            log_ratio: 0.0,
        }
    }
}

impl LikelihoodRatio {
    fn failure_rate(failure: u32, rates: &Rates) -> f64 {
        1.0 / rates.failures[failure as usize].mttf.nominal().0 as f64
    }

    /// Updates the likelihood ratio for the time up to `at`, and for a failure at that time if one occurs.
    fn advance_to(&mut self, at: SimTime, is_failure: bool, failure: u32, rates: &Rates) {
        if self.failure_rate_factor != 1.0 {
            self.log_ratio += (self.failure_rate_factor - 1.0)
                * self.total_failure_rate
                * at.since(self.updated_until).0 as f64;
            if is_failure {
                self.log_ratio -= self.failure_rate_factor.ln();
                self.total_failure_rate -= Self::failure_rate(failure, rates);
            }
        }
        self.updated_until = self.updated_until.max(at);
    }

    fn restore_failure_rate(&mut self, failure: u32, rates: &Rates) {
        if self.failure_rate_factor != 1.0 {
            self.total_failure_rate += Self::failure_rate(failure, rates);
        }
    }

    fn accelerated_mttf(&self, mttf: Timing) -> Timing {
        match mttf {
            Timing::Exponential(mean) if self.failure_rate_factor != 1.0 => Timing::Exponential(Millis(
                (mean.0 as f64 / self.failure_rate_factor).round().max(1.0) as u64,
            )),
            other => other,
        }
    }
}
