//! Monte Carlo sampling: simulates runs on all cores until the count or precision is reached, or the user
//! interrupts.
//!
//! A run's number selects its random stream, and tallies merge in any order. So threads (`worker_pool`) and
//! machines (`shard_range`) can divide the runs among them, and the result stays the same.

pub(crate) mod fingerprint;
pub(crate) mod shard_range;
pub(crate) mod simulate;
pub(crate) mod subject;
pub(crate) mod worker_pool;

use callboard_sim::sample::rare::RareTally;
use callboard_sim::sample::tally::Tally;

impl worker_pool::RunAccumulator for Tally {
    fn merge(&mut self, other: &Tally) {
        Tally::merge(self, other);
    }

    fn lives(&self) -> u64 {
        self.lives
    }
}

impl worker_pool::RunAccumulator for RareTally {
    fn merge(&mut self, other: &RareTally) {
        RareTally::merge(self, other);
    }

    fn lives(&self) -> u64 {
        self.runs
    }
}
