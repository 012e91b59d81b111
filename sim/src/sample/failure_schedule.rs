//! Schedules the random failures and repairs of a sampled run.

use std::collections::VecDeque;

use rand_chacha::ChaCha12Rng;

use crate::model::rates::{Rates, Repair};
use crate::model::time::{Millis, SimTime, Timing};
use crate::sample::durations::draw;
use crate::sample::sampled_estate::{FailureEffect, SampledEstate};

/// The pending failures and repairs of one run, and the components that are down.
#[derive(Clone)]
pub(crate) struct FailureSchedule<'a> {
    sampled: &'a SampledEstate,
    rates: &'a Rates,
    /// The next occurrence or repair of each failure, sorted with the soonest last.
    due: Vec<(SimTime, u32, NextChange)>,
    /// The number of active failures per effect.
    active_failures: Vec<u32>,
    /// For each effect, whether a multi-part failure caused it and it has its own pending repair.
    broken: Vec<bool>,
    crews: Option<u32>,
    waiting: VecDeque<(u32, NextChange)>,
    weights: LikelihoodRatio,
}

/// The next event of a recurring failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NextChange {
    Occurs,
    /// The repair of all its effects at once.
    IsRepaired,
    /// The separate repair of the effect with this index.
    PartIsRepaired(u16),
}

/// One occurrence or repair of a recurring failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct FailureOrRepair {
    /// The index of the failure in the estate's rates.
    pub(crate) failure: u32,
    /// Whether the failure occurs, rather than being repaired.
    pub(crate) strikes: bool,
}

impl<'a> FailureSchedule<'a> {
    /// Creates a schedule in which everything works, and draws the first time of each failure.
    pub(crate) fn new(sampled: &'a SampledEstate, random: &mut ChaCha12Rng) -> FailureSchedule<'a> {
        let rates = &sampled.scenario.estate.rates;
        let mut schedule = FailureSchedule {
            sampled,
            rates,
            due: Vec::with_capacity(rates.failures.len()),
            active_failures: vec![0; sampled.kinds],
            broken: vec![false; sampled.kinds],
            crews: rates.crews,
            waiting: VecDeque::new(),
            weights: LikelihoodRatio::default(),
        };
        for failure in 0..rates.failures.len() {
            schedule.on_repaired(SimTime::START, failure as u32, random);
        }
        schedule
    }

    /// The time of the next failure or repair.
    pub(crate) fn next(&self) -> SimTime {
        self.due.last().map_or(SimTime(u64::MAX), |(at, ..)| *at)
    }

    /// Processes the next failure or repair, and passes the script steps to simulate to the callback. Returns
    /// `None` if everything that it would break is already broken.
    pub(crate) fn advance(
        &mut self,
        random: &mut ChaCha12Rng,
        mut schedule_step: impl FnMut(u16),
    ) -> Option<FailureOrRepair> {
        let (at, failure, change) = self.due.pop()?;
        self.weights.advance_to(at, change == NextChange::Occurs, failure, self.rates);
        let sampled = self.sampled;
        let kinds = &sampled.failures[failure as usize].strikes;
        let happens = match change {
            NextChange::Occurs => self.occur(at, failure, random, schedule_step),
            NextChange::IsRepaired => {
                kinds.iter().for_each(|kind| self.deactivate_effect(*kind, &mut schedule_step));
                self.on_repaired(at, failure, random);
                self.free_a_crew(at, random);
                true
            }
            NextChange::PartIsRepaired(part) => {
                let kind = kinds[usize::from(part)];
                self.broken[kind.number] = false;
                self.deactivate_effect(kind, &mut schedule_step);
                self.free_a_crew(at, random);
                true
            }
        };
        happens.then_some(FailureOrRepair { failure, strikes: change == NextChange::Occurs })
    }

    /// Applies a failure, and returns whether anything changed. A target with its own repair cannot fail
    /// again before that repair; a failure with a joint repair keeps its targets down regardless of other
    /// failures.
    fn occur(
        &mut self,
        at: SimTime,
        failure: u32,
        random: &mut ChaCha12Rng,
        mut schedule_step: impl FnMut(u16),
    ) -> bool {
        let kinds = &self.sampled.failures[failure as usize].strikes;
        let info = &self.rates.failures[failure as usize];
        let each = info.repair == Repair::Each && info.mttr.is_some();
        let mut strikes = false;
        for (part, kind) in kinds.iter().enumerate() {
            let is_down = if each { self.active_failures[kind.number] > 0 } else { self.broken[kind.number] };
            if is_down && (each || kinds.len() == 1) {
                continue;
            }
            strikes = true;
            self.activate_effect(*kind, &mut schedule_step);
            if each {
                self.broken[kind.number] = true;
                self.queue_repair(at, (failure, NextChange::PartIsRepaired(part as u16)), random);
            }
        }
        if strikes && info.mttr.is_some() && !each {
            self.queue_repair(at, (failure, NextChange::IsRepaired), random);
        } else {
            self.on_repaired(at, failure, random);
        }
        strikes
    }

    fn activate_effect(&mut self, kind: FailureEffect, schedule_step: &mut impl FnMut(u16)) {
        let is_held = self.active_failures[kind.number] > 0;
        if kind.repair.is_some() {
            self.active_failures[kind.number] += 1;
        }
        if !is_held {
            schedule_step(kind.fault);
        }
    }

    fn deactivate_effect(&mut self, kind: FailureEffect, schedule_step: &mut impl FnMut(u16)) {
        self.active_failures[kind.number] -= 1;
        if let Some(line) = kind.repair.filter(|_| self.active_failures[kind.number] == 0) {
            schedule_step(line);
        }
    }

    fn on_repaired(&mut self, at: SimTime, failure: u32, random: &mut ChaCha12Rng) {
        self.weights.on_repaired(failure, self.rates);
        let lasts = self.weights.accelerate(self.rates.failures[failure as usize].mttf);
        let lasts = draw(lasts, random);
        self.insert_due((at + lasts, failure, NextChange::Occurs));
    }

    /// Whether nothing is broken.
    pub(crate) fn all_repaired(&self) -> bool {
        self.due.iter().all(|(.., change)| *change == NextChange::Occurs) && self.waiting.is_empty()
    }

    /// Multiplies the failure rates from now on and redraws the next failure times.
    pub(crate) fn accelerate(&mut self, now: SimTime, factor: f64, random: &mut ChaCha12Rng) {
        self.weights.advance_to(now, false, 0, self.rates);
        // The time up to the last scheduled event is already included in the likelihood ratio.
        let now = now.max(self.weights.until);
        self.weights.factor = factor;
        let working_rate = self.due.iter().filter(|(.., change)| *change == NextChange::Occurs);
        self.weights.working_rate =
            working_rate.map(|(_, failure, _)| LikelihoodRatio::rate(*failure, self.rates)).sum();
        let (strikes, others): (Vec<_>, Vec<_>) =
            self.due.iter().partition(|(.., change)| *change == NextChange::Occurs);
        self.due = others;
        for (_, failure, change) in strikes {
            let lasts = draw(self.weights.accelerate(self.rates.failures[failure as usize].mttf), random);
            self.insert_due((now + lasts, failure, change));
        }
    }

    /// The likelihood ratio of the run up to `now`: its probability under the true rates over that under the
    /// accelerated ones.
    pub(crate) fn weight(&mut self, now: SimTime) -> f64 {
        self.weights.advance_to(now, false, 0, self.rates);
        self.weights.logarithm.exp()
    }

    fn insert_due(&mut self, due: (SimTime, u32, NextChange)) {
        let place = self.due.partition_point(|other| *other > due);
        self.due.insert(place, due);
    }

    fn queue_repair(&mut self, at: SimTime, job: (u32, NextChange), random: &mut ChaCha12Rng) {
        match &mut self.crews {
            Some(0) => self.waiting.push_back(job),
            Some(free) => {
                *free -= 1;
                self.begin_repair(at, job, random);
            }
            None => self.begin_repair(at, job, random),
        }
    }

    fn free_a_crew(&mut self, at: SimTime, random: &mut ChaCha12Rng) {
        match (self.waiting.pop_front(), &mut self.crews) {
            (Some(next), _) => self.begin_repair(at, next, random),
            (None, Some(free)) => *free += 1,
            (None, None) => {}
        }
    }

    fn begin_repair(&mut self, at: SimTime, (failure, change): (u32, NextChange), random: &mut ChaCha12Rng) {
        let mttr = self.rates.failures[failure as usize].mttr.expect("only what can be repaired is");
        let lasts = draw(mttr, random);
        self.insert_due((at + lasts, failure, change));
    }
}

/// The importance sampling weight of a run: its likelihood under the true failure rates over that under the
/// accelerated ones.
#[derive(Debug, Clone)]
struct LikelihoodRatio {
    factor: f64,
    /// The total true failure rate per millisecond of all working components, while rates are accelerated.
    working_rate: f64,
    until: SimTime,
    logarithm: f64,
}

impl Default for LikelihoodRatio {
    fn default() -> Self {
        LikelihoodRatio { factor: 1.0, working_rate: 0.0, until: SimTime::START, logarithm: 0.0 }
    }
}

impl LikelihoodRatio {
    fn rate(failure: u32, rates: &Rates) -> f64 {
        1.0 / rates.failures[failure as usize].mttf.nominal().0 as f64
    }

    /// Updates the ratio for the time up to `at`, and for a failure at that time if one occurs.
    fn advance_to(&mut self, at: SimTime, strikes: bool, failure: u32, rates: &Rates) {
        if self.factor != 1.0 {
            self.logarithm += (self.factor - 1.0) * self.working_rate * at.since(self.until).0 as f64;
            if strikes {
                self.logarithm -= self.factor.ln();
                self.working_rate -= Self::rate(failure, rates);
            }
        }
        self.until = self.until.max(at);
    }

    fn on_repaired(&mut self, failure: u32, rates: &Rates) {
        if self.factor != 1.0 {
            self.working_rate += Self::rate(failure, rates);
        }
    }

    fn accelerate(&self, mttf: Timing) -> Timing {
        match mttf {
            Timing::Exponential(mean) if self.factor != 1.0 => {
                Timing::Exponential(Millis((mean.0 as f64 / self.factor).round().max(1.0) as u64))
            }
            other => other,
        }
    }
}
