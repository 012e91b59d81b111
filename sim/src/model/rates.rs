//! Failure rates and repair times, for sampling.

use super::ids::PackageId;
use super::scenario::{Action, ServiceTarget};
use super::time::{Millis, Timing};

/// A probability in millionths, so that it can be drawn with integer weights.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Chance(u32);

impl Chance {
    /// Probability 1.
    pub const CERTAIN: Chance = Chance(Self::WHOLE);
    /// One, in millionths.
    pub const WHOLE: u32 = 1_000_000;

    /// Creates a probability from millionths; `None` if it exceeds 1.
    pub fn of_millionths(millionths: u32) -> Option<Chance> {
        (millionths <= Self::WHOLE).then_some(Chance(millionths))
    }

    /// The integer weights of success and failure.
    pub fn weights(self) -> [u32; 2] {
        [self.0, Self::WHOLE - self.0]
    }
}

/// The failure rates and repair times of an estate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rates {
    /// The recurring failures in file order, those of nodes first.
    pub failures: Vec<Failure>,
    /// The number of repairs that can run at the same time; `None` is unlimited.
    pub crews: Option<u32>,
    /// The probability that a group whose owner is lost fails over without an administrator.
    pub coverage: Chance,
    /// The time until an administrator brings a group online that did not fail over.
    pub manual_restart: Timing,
    /// The probability that restarting a failed resource on the same node succeeds.
    pub restart_success: Chance,
    /// Recurring packages, in the order of the file.
    pub package_runs: Vec<PackageRuns>,
}

/// A package that runs on a schedule through the SSIS service (`ssis:D-02`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PackageRuns {
    /// The SSIS service, or the resource that controls it.
    pub service: ServiceTarget,
    /// The package to run.
    pub package: PackageId,
    /// The time between starts, whether or not the previous run has finished.
    pub every: Timing,
    /// How long a run takes.
    pub lasts: Timing,
}

/// A recurring failure, with its rate and repair time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// The name under which reports list it as a cause of downtime.
    pub name: String,
    /// The faults that it causes, all at the same time.
    pub strikes: Vec<Action>,
    /// The actions that repair those faults, for faults that need a repair.
    pub mends: Vec<Action>,
    /// The time from the last repair to the next failure.
    pub mttf: Timing,
    /// The repair time, counted from when a crew is free; `None` if no repair is needed.
    pub mttr: Option<Timing>,
    /// Whether its faults are repaired together or one by one.
    pub repair: Repair,
}

/// How the faults of one [`Failure`] are repaired.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Repair {
    /// One repair fixes all faults, and the failure does not recur until then.
    #[default]
    Together,
    /// Each fault has its own repair, and the failure may recur meanwhile. It skips targets that are already
    /// down, and a target cannot fail on its own until it is repaired.
    Each,
}

impl Default for Rates {
    fn default() -> Self {
        Rates {
            failures: Vec::new(),
            crews: None,
            coverage: Chance::CERTAIN,
            manual_restart: Timing::Exponential(Millis::minutes(30)),
            restart_success: Chance::CERTAIN,
            package_runs: Vec::new(),
        }
    }
}
