//! The memory and work limits of a sweep. Both are counted, never measured, so that a truncated sweep ends at
//! the same place on every computer and with any number of threads.

use super::Settings;

/// The default limit on the states that a sweep visits. A higher one raises all other limits in proportion.
pub(super) const DEFAULT_MAX_STATES: usize = 1_000_000;

const MIB: usize = 1 << 20;

/// The work limit of a sweep with up to two faults. One unit is about the cost of looking at one resource or
/// one pending event.
const BASE_WORK_LIMIT: u64 = 8_000_000_000;

/// The factor by which the limit on computing effort grows with each fault in a sequence beyond the second.
const WORK_FACTOR_PER_FAULT: u64 = 20;

/// The memory limits, in bytes, and the work limit of one sweep.
#[derive(Debug, Clone, Copy)]
pub(super) struct SweepLimits {
    /// The memory limit for the initial states of a sweep.
    pub(super) max_initial_states_bytes: usize,
    /// The memory limit for the set of visited states.
    pub(super) max_visited_states_bytes: usize,
    /// The memory limit for the cache of fault outcomes, which saves repeated simulations of a sequence's
    /// last fault.
    pub(super) max_cache_bytes: usize,
    /// The memory limit for the states that one batch of jobs finds, until they are merged.
    pub(super) max_batch_bytes: usize,
    /// The memory limit per thread for the states reached by the random outcomes of one fault.
    pub(super) max_state_bytes_per_fault: usize,
    pub(super) max_work_units: u64,
}

impl SweepLimits {
    pub(super) fn from_settings(settings: &Settings) -> SweepLimits {
        let scale = settings.most_states.div_ceil(DEFAULT_MAX_STATES).max(1);
        let mib = |count: usize| (count * MIB).saturating_mul(scale);
        let work = (2..settings.faults).fold(BASE_WORK_LIMIT.saturating_mul(scale as u64), |work, _| {
            work.saturating_mul(WORK_FACTOR_PER_FAULT)
        });
        SweepLimits {
            max_initial_states_bytes: mib(32),
            max_visited_states_bytes: mib(128),
            max_cache_bytes: mib(48),
            max_batch_bytes: mib(96),
            max_state_bytes_per_fault: mib(16),
            max_work_units: work,
        }
    }
}

/// The limits on computing effort and memory for one job of a sweep: a few faults that one thread tries at
/// one state.
#[derive(Debug, Clone, Copy)]
pub(super) struct JobBudget {
    /// The computing effort after which a job tries only the default outcome of each fault's random choices.
    pub(super) max_random_outcome_work: u64,
    /// The computing effort after which a thread skips the remaining faults of its job.
    pub(super) max_work_units: u64,
    /// The memory limit for the states that the job finds, in bytes.
    pub(super) max_bytes: usize,
}

impl JobBudget {
    /// Computes the limits for each of the next `batch` jobs, by dividing the remaining computing effort and
    /// the memory among them and the jobs that follow.
    pub(super) fn for_batch(
        limits: &SweepLimits,
        work_left: u64,
        batch: usize,
        jobs_left: usize,
    ) -> JobBudget {
        /// The factor by which one job may exceed an equal share of the remaining computing effort. It can be
        /// large, because most jobs need little.
        const MAX_MULTIPLE_OF_EVEN_SHARE: usize = 16;
        JobBudget {
            max_random_outcome_work: work_left / batch.max(jobs_left / MAX_MULTIPLE_OF_EVEN_SHARE) as u64,
            max_work_units: (limits.max_work_units / batch as u64).max(work_left / 8),
            max_bytes: limits.max_batch_bytes / batch,
        }
    }
}

/// Rounds an amount of computing effort down to its three leading bits, so that few cached outcomes differ
/// only in their cost.
pub(super) fn round_down_work_units(work: u64) -> u64 {
    let dropped = work.checked_ilog2().unwrap_or_default().saturating_sub(2);
    work >> dropped << dropped
}
