//! Failure rates and repair times, from which random runs estimate downtime.

use super::ids::PackageId;
use super::scenario::{Action, ServiceTarget};
use super::time::{Millis, Timing};

/// A probability in millionths, so that it can be drawn with integer weights.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Chance(u32);

impl Chance {
    /// The probability of an outcome that always happens.
    pub const CERTAIN: Chance = Chance(Self::MILLIONTHS_IN_ONE);
    /// The number of millionths in a probability of 1.
    pub(crate) const MILLIONTHS_IN_ONE: u32 = 1_000_000;

    /// Creates a probability from millionths; `None` if it exceeds 1.
    pub fn of_millionths(millionths: u32) -> Option<Chance> {
        (millionths <= Self::MILLIONTHS_IN_ONE).then_some(Chance(millionths))
    }

    /// Returns the probabilities of success and of failure, as integer weights for a random draw.
    pub(crate) fn weights(self) -> [u32; 2] {
        [self.0, Self::MILLIONTHS_IN_ONE - self.0]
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
    /// The SSIS packages that run on a schedule, in file order.
    pub package_runs: Vec<PackageRuns>,
}

/// A package that runs on a schedule through the SSIS service (`ssis:D-02`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PackageRuns {
    /// The SSIS service that runs the package, or the resource that controls that service.
    pub service: ServiceTarget,
    /// The SSIS package that runs on the schedule.
    pub package: PackageId,
    /// The time between two starts of the package, whether or not the previous run has finished.
    pub every: Timing,
    /// The duration of one run of the package.
    pub lasts: Timing,
}

/// A recurring failure, with its rate and repair time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// The name under which reports list the failure as a cause of downtime.
    pub name: String,
    /// The faults, such as a node's power loss, that this recurring failure causes, all at the same time.
    pub strikes: Vec<Action>,
    /// The script actions that undo the faults which this recurring failure causes, such as starting a node
    /// again. Faults that need no repair have none.
    pub mends: Vec<Action>,
    /// The time to failure, counted from the last repair.
    pub mttf: Timing,
    /// The time to repair, counted from when a repair crew is free; `None` if no repair is needed.
    pub mttr: Option<Timing>,
    /// Whether the faults that this recurring failure causes are repaired together or one by one.
    pub repair: Repair,
}

/// How the faults of one [`Failure`] are repaired.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Repair {
    /// One repair fixes all faults that a recurring failure has caused, and the failure does not recur until
    /// then.
    #[default]
    Together,
    /// When one failure takes down several nodes or resources, each is repaired separately, and the failure
    /// may recur meanwhile. It then skips those that are still down, and these cannot fail on their own until
    /// they are repaired.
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
