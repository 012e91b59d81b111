//! Prepares an estate for sampling, by turning each possible failure and repair into a script step.

use crate::model::estate::Estate;
use crate::model::rates::Failure;
use crate::model::scenario::{Action, Scenario, ScriptStep};
use crate::model::time::{Millis, SimTime};
use crate::sample::watch::Availability;
use crate::world::World;
use crate::world::queue;

/// An estate that is prepared for sampling.
#[derive(Debug, Clone)]
pub struct SampledEstate {
    /// The estate, with a script that lists every failure and repair. The sampler schedules those steps
    /// itself.
    pub scenario: Scenario,
    /// The definition of availability to measure.
    pub watch: Availability,
    pub(crate) failures: Vec<FaultsOfFailure>,
    pub(crate) distinct_fault_count: usize,
}

/// The effects of one recurring failure, as script steps.
#[derive(Debug, Clone)]
pub(crate) struct FaultsOfFailure {
    pub(crate) faults: Vec<InjectableFault>,
}

/// One fault that a failure causes, with its repair.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct InjectableFault {
    /// The index of this fault among the distinct faults that all failures cause. Two failures may cause the
    /// same fault.
    pub(crate) index: usize,
    /// The index of the script step that causes the fault.
    pub(crate) fault_step: u16,
    /// The index of the script step that repairs the fault; `None` if it needs no repair.
    pub(crate) repair_step: Option<u16>,
}

/// The reason why an estate cannot be sampled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CannotSample {
    /// The estate has no failure rates.
    NothingFails,
    /// The failures and repairs need this many script steps, which is more than a script can hold.
    TooMuchFails(usize),
    /// The failure with this index is not exponentially distributed, so importance sampling cannot accelerate
    /// it.
    NotMemoryless(usize),
    /// The estate's behavior depends on the time of day, so its states never repeat.
    TellsTime,
    /// A run of this length exceeds the time range of the simulation.
    TooLong(Millis),
}

impl SampledEstate {
    /// Returns the state in which each run begins.
    pub(super) fn initial_world(&self) -> World {
        let mut world = World::unscripted(&self.scenario);
        world.loops.is_off = true;
        world
    }

    /// Prepares an estate for runs of the given length.
    pub fn of(estate: &Estate, watch: Availability, length: Millis) -> Result<SampledEstate, CannotSample> {
        if estate.rates.failures.is_empty() {
            return Err(CannotSample::NothingFails);
        }
        if length.0 >= queue::MAX_EVENT_TIME.0 {
            return Err(CannotSample::TooLong(length));
        }
        let mut script = ScriptBuilder::default();
        let failures: Vec<FaultsOfFailure> =
            estate.rates.failures.iter().map(|failure| script.add_failure(failure)).collect();
        if script.steps.len() > usize::from(u16::MAX) {
            return Err(CannotSample::TooMuchFails(script.steps.len()));
        }
        let steps = script.steps.into_iter().map(|action| ScriptStep { at: SimTime::START, action });
        let scenario = Scenario {
            script: steps.collect(),
            horizon: SimTime::START + length,
            ..Scenario::without_script(estate.clone())
        };
        Ok(SampledEstate { scenario, watch, failures, distinct_fault_count: script.faults.len() })
    }

    /// Returns the simulated length of each run.
    pub fn length(&self) -> Millis {
        self.scenario.horizon.since(SimTime::START)
    }

    /// Returns the names of the failures, in the order of `Tally::causes`.
    pub fn failure_names(&self) -> impl Iterator<Item = &str> {
        self.scenario.estate.rates.failures.iter().map(|failure| failure.name.as_str())
    }
}

#[derive(Default)]
struct ScriptBuilder {
    steps: Vec<Action>,
    faults: Vec<InjectableFault>,
}

impl ScriptBuilder {
    fn add_failure(&mut self, failure: &Failure) -> FaultsOfFailure {
        let repairs = failure.mends.iter().map(Some).chain(std::iter::repeat(None));
        FaultsOfFailure {
            faults: failure
                .strikes
                .iter()
                .zip(repairs)
                .map(|(fault, repair)| self.intern_fault(fault, repair))
                .collect(),
        }
    }

    fn intern_fault(&mut self, fault: &Action, repair: Option<&Action>) -> InjectableFault {
        let same = |effect: &&InjectableFault| self.steps[usize::from(effect.fault_step)] == *fault;
        if let Some(known) = self.faults.iter().find(same) {
            return *known;
        }
        let fault = self.push_step(fault);
        let repair = repair.map(|repair| self.push_step(repair));
        let effect = InjectableFault { index: self.faults.len(), fault_step: fault, repair_step: repair };
        self.faults.push(effect);
        effect
    }

    /// Appends a fault or repair to the script and returns its index. If the script grows too long for the
    /// index, that is reported later, once the total is known.
    fn push_step(&mut self, action: &Action) -> u16 {
        self.steps.push(action.clone());
        u16::try_from(self.steps.len() - 1).unwrap_or(u16::MAX)
    }
}
