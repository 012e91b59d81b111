//! The memory and work limits of a sweep. Both are counted, never measured, so that a truncated sweep ends at
//! the same place on every computer and with any number of threads.

use super::Settings;

/// The default state limit. A higher one raises all other limits in proportion.
pub(super) const DEFAULT_MAX_STATES: usize = 1_000_000;

const MIB: usize = 1 << 20;

/// The work limit for up to two faults. One unit is about the cost of looking at one resource or one pending
/// event.
const BASE_WORK_LIMIT: u64 = 8_000_000_000;

/// The factor by which each fault beyond the second raises the work limit.
const WORK_PER_FAULT: u64 = 20;

/// The limits of one sweep; memory is in bytes.
#[derive(Debug, Clone, Copy)]
pub(super) struct Limits {
    /// Memory for the initial states.
    pub(super) starts: usize,
    /// Memory for the visited states.
    pub(super) visited: usize,
    /// Memory for the cached outcomes of the last faults.
    pub(super) cache: usize,
    /// Memory for the states that one batch of jobs finds, until they are merged.
    pub(super) found: usize,
    /// Memory per thread for the states reached by the random outcomes of one fault.
    pub(super) chance: usize,
    pub(super) work: u64,
}

impl Limits {
    pub(super) fn of(settings: &Settings) -> Limits {
        let scale = settings.most_states.div_ceil(DEFAULT_MAX_STATES).max(1);
        let mib = |count: usize| (count * MIB).saturating_mul(scale);
        let work = (2..settings.faults).fold(BASE_WORK_LIMIT.saturating_mul(scale as u64), |work, _| {
            work.saturating_mul(WORK_PER_FAULT)
        });
        Limits { starts: mib(32), visited: mib(128), cache: mib(48), found: mib(96), chance: mib(16), work }
    }
}

/// The work and memory budget of one job.
#[derive(Debug, Clone, Copy)]
pub(super) struct JobBudget {
    /// The work limit up to which untypical random outcomes are tried.
    pub(super) chance: u64,
    /// The work limit after which no further fault is tried.
    pub(super) work: u64,
    /// The memory limit for the states that the job finds, in bytes.
    pub(super) memory: usize,
}

impl JobBudget {
    /// Computes the budget per job of a batch, from the work and the jobs left in the level.
    pub(super) fn of(limits: &Limits, work_left: u64, batch: usize, jobs_left: usize) -> JobBudget {
        /// Most jobs need little, so one may take this many times its share.
        const MAX_SHARE_FACTOR: usize = 16;
        JobBudget {
            chance: work_left / batch.max(jobs_left / MAX_SHARE_FACTOR) as u64,
            work: (limits.work / batch as u64).max(work_left / 8),
            memory: limits.found / batch,
        }
    }
}

/// Rounds a work count down to its three leading bits, so that few cached outcomes differ only by it.
pub(super) fn round_work(work: u64) -> u64 {
    let dropped = work.checked_ilog2().unwrap_or_default().saturating_sub(2);
    work >> dropped << dropped
}
