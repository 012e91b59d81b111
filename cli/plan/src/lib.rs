//! Change plans: from two estates to rehearsed steps, a script and a check list. Begin with [`planner::Plan`] and
//! [`model::PlanDocument`].
//!
//! `planner` finds and rehearses the steps. `commands` has the PowerShell for each change, and `document`
//! combines both into the types of `model`. `summary` chooses what people are told of that, for `script`, `checklist`
//! and the page. `file` defines `plan/1`, and `stored` reads it back.
//!
//! `commands` also has the T-SQL. `script` writes and verifies `apply.ps1`, whose runner is in
//! `cli/plan/apply`. `stops` decides where a change that has begun may stop. `advice` is the gate that proves each fix.
//!
//! Most titles of steps are in `planner/tasks`; those of repairs are in `callboard_text::repairs`. The instruction of a
//! manual step is in `commands`.
//!
//! This crate uses the simulator, the validator, `callboard-diagnosis` and `callboard-text`.

#![allow(missing_docs, reason = "only callboard's own crates use these items")]

pub mod advice;
pub mod catching_up;
pub mod checklist;
mod commands;
pub mod document;
pub mod export_age;
pub mod file;
pub mod model;
pub mod outages;
pub mod outcome;
pub mod planner;
pub mod script;
pub mod stops;
pub mod stored;
pub mod summary;

pub use self::commands::fixes::{fix_call, only_command};
