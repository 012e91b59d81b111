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
//! clock or the environment, and nothing prints. This crate uses no other of callboard.
//!
//! # The modules
//!
//! Each uses only those below it.
//!
//! * `live` runs a simulation without a script, which continues when its estate changes.
//! * `verdict` decides the verdict over all outcomes, and finds recovery steps, also from an outage that the estate states.
//! * `trade_off` measures the trade-offs of the SSIS layouts, for `compare`.
//! * `impact` finds the outages in one run, whether a node can take over, and when a transaction log fills.
//! * `sweep` tries every sequence of faults.
//! * `sample` estimates downtime over years of random failures.
//! * `chain` runs a what-if, and `run` a scenario.
//! * `engine` simulates the cluster's behavior, in four layers:
//!   * `operator` carries out commands and injects faults.
//!   * `membership` handles heartbeats, votes and the witness.
//!   * `groups` handles the failover, drain and failback of roles.
//!   * `resources` handles starts, stops, restarts, health checks and checkpoints.
//! * `judge` checks a scenario's expectations and promises.
//! * `working` says whether a role works.
//! * `history` describes the records of a run in words.
//! * `call_chain` finds who arrives at the end of a chain, why a logon fails, and what fixes it.
//! * `second_hop` decides whether each client can use each SSIS package store.
//! * `decisions` has pure functions that say which node gets a role, who has quorum and who can connect.
//!   * `double_hop` alone decides whether SSIS needs a double hop, also for the validator.
//! * `world` holds everything that changes in a run.
//! * `containers` makes a world cheap to copy.
//! * `model` holds an estate and a scenario as typed data that no run changes.
//!   * `spelling` compares names, keywords and paths, also for the validator.
//! * `delegation` simulates Kerberos and NTLM, and knows nothing about clusters.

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
