//! The simulator of callboard: the [`model`] of a Windows failover cluster, and the engine that simulates it.
//!
//! An *estate* is the description of one cluster with its roles, services and clients. A *scenario* adds a
//! script of faults and commands, and expectations. A *world* is the simulation state at one moment. A
//! *group* is Windows' API name for a clustered role. Ids such as `wsfc:W-HB-01` name the rules listed in
//! `docs/contributing/fidelity.md`.
//!
//! Entry points:
//!
//! * [`run::run`] simulates a scenario; [`run::Run::verdict`] says whether its expectations were met.
//! * [`chain::simulate`] simulates a what-if.
//! * [`working::condition`] says whether a role works in a state.
//! * [`verdict::Assessment`] evaluates a run for every outcome of its random choices.
//! * [`call_chain::evaluate_chains`] follows a user's credentials through chains of calls.
//! * [`live::Simulation`] takes one command at a time, and continues when the estate changes.
//! * [`sweep::explore`] searches for fault sequences that break the estate's promises.
//! * [`sample::simulated_run::RunSimulator`] estimates downtime from random failures over years.
//!
//! These, and the types that they take and return, are meant for your programs. The other public items serve
//! callboard's own crates and tests.
//!
//! `callboard_validator` reads estates and scenarios from files. `docs/contributing/library.md` has complete
//! programs. All entry points drive one transition function, [`step::step`]. Nothing here reads a file, a
//! clock or the environment, and nothing prints.

pub mod call_chain;
pub mod chain;
pub mod containers;
pub mod decisions;
pub mod delegation;
mod engine;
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
pub mod working;
pub mod world;

// Short paths for library users.
pub use decisions::{
    clients, eligibility, placement, polls, properties, quiescence, quorum, ssis, status, why,
};
pub use engine::{canonical, due, step};
pub use history::{record, record_text};
pub use judge::promise;
pub use model::states;
pub use world::{choices, event, queue, reason};
