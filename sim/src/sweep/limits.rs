//! What a sweep may take of memory and work. Both are counted, never measured, so that a sweep that is cut ends at the same
//! place on every computer and with any number of threads.

use super::Settings;

/// The limits below go with so many states. Whoever allows more states raises all of them in proportion.
pub(super) const USUAL_STATES: usize = 1_000_000;

const MIB: usize = 1 << 20;

/// The work for up to two faults. A unit is about what it takes to look at one resource or one pending event.
const WORK: u64 = 8_000_000_000;

/// Whoever asks for more faults expects to wait: each multiplies the work.
const WORK_PER_FAULT: u64 = 20;

/// The limits of one sweep; memory is in bytes.
#[derive(Debug, Clone, Copy)]
pub(super) struct Limits {
    /// For the states in which the estate can start.
    pub(super) starts: usize,
    /// For the visited states.
    pub(super) visited: usize,
    /// For what the last faults came to.
    pub(super) cache: usize,
    /// For the states that one batch of jobs finds, until they are among the visited ones.
    pub(super) found: usize,
    /// For the states that chance leads to after one fault, in each thread.
    pub(super) chance: usize,
    pub(super) work: u64,
}

impl Limits {
    pub(super) fn of(settings: &Settings) -> Limits {
        let scale = settings.most_states.div_ceil(USUAL_STATES).max(1);
        let mib = |count: usize| (count * MIB).saturating_mul(scale);
        let work = (2..settings.faults)
            .fold(WORK.saturating_mul(scale as u64), |work, _| work.saturating_mul(WORK_PER_FAULT));
        Limits { starts: mib(32), visited: mib(128), cache: mib(48), found: mib(96), chance: mib(16), work }
    }
}

/// What one job may take.
#[derive(Debug, Clone, Copy)]
pub(super) struct Allowance {
    /// The limit of work up to which untypical random outcomes are tried.
    pub(super) chance: u64,
    /// Work after which no further fault is tried.
    pub(super) work: u64,
    /// Memory for the states that it finds.
    pub(super) memory: usize,
}

impl Allowance {
    /// For each of a batch of jobs, with so much work and so many jobs left of their level.
    pub(super) fn of(limits: &Limits, work_left: u64, batch: usize, jobs_left: usize) -> Allowance {
        /// Most jobs need little, so one may take this many times its share.
        const GENEROSITY: usize = 16;
        Allowance {
            chance: work_left / batch.max(jobs_left / GENEROSITY) as u64,
            work: (limits.work / batch as u64).max(work_left / 8),
            memory: limits.found / batch,
        }
    }
}

/// Work to its three leading bits, so that few outcomes differ by it.
pub(super) fn rounded(work: u64) -> u64 {
    let dropped = work.checked_ilog2().unwrap_or_default().saturating_sub(2);
    work >> dropped << dropped
}
