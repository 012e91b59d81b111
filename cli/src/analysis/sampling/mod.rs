//! Samples: many simulated runs, shared among the cores, until they are enough or somebody interrupts.

pub(crate) mod fingerprint;
pub mod shard_range;
pub mod simulate;
pub mod subject;
pub mod worker_pool;

use callboard_sim::sample::rare::RareTally;
use callboard_sim::sample::tally::Tally;

// Earlier names.
pub use shard_range as part;
pub use simulate as drawing;
pub use worker_pool as crowd;

impl worker_pool::Sum for Tally {
    fn merge(&mut self, other: &Tally) {
        Tally::merge(self, other);
    }

    fn lives(&self) -> u64 {
        self.lives
    }
}

impl worker_pool::Sum for RareTally {
    fn merge(&mut self, other: &RareTally) {
        RareTally::merge(self, other);
    }

    fn lives(&self) -> u64 {
        self.runs
    }
}
