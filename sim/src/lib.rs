//! The domain of callboard: what an estate is ([`model`]), and how it behaves.
//!
//! Begin with
//!
//! * [`run::run`]: simulates a scenario; [`run::Run::verdict`] says whether everything that it expects held.
//! * [`chain::play`]: simulates a what-if.
//! * [`verdict::Assessment`]: says what a run means, for every outcome of its random choices.
//! * [`live::Simulation`]: takes one order after the other, and goes on when the estate changes.
//! * [`sweep::explore`]: looks for faults that break what an estate promises.
//! * [`sample::simulated_run::RunSimulator`]: draws failures and repairs over years.
//!
//! Estates and scenarios are read from files by `callboard_validator`. `docs/library.md` in the project has complete
//! programs. There is one transition function, [`step::step`]; all of these drive it. Nothing here reads a file, a clock or
//! the environment, and nothing prints.

pub mod chain;
pub mod containers;
pub mod decisions;
pub mod delegation;
pub mod engine;
pub mod history;
pub mod impact;
pub mod judge;
pub mod live;
pub mod model;
pub mod run;
pub mod sample;
pub mod second_hop;
pub mod sweep;
pub mod trade_off;
pub mod verdict;
pub mod world;

// Paths that programs use.
pub use containers::{shared, sparse};
pub use decisions::{
    affinity, clients, eligibility, placement, polls, properties, quiescence, quorum, ssis, status,
    transitions, why,
};
pub use engine::{canonical, due, step};
pub use history::{record, telling, windows_events};
pub use judge::promise;
pub use model::states;
pub use world::{
    choices, connectivity, diagnostics, event, failovers, faults, links, partition, queue, reason, restarts,
};
