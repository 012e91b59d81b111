//! Change plans: from two estates to rehearsed steps, a script and a check list.
//!
//! `planner` finds and rehearses the steps. `commands` has the PowerShell for each change, and `document`
//! combines both into the types of `model`. `summary` chooses what people are told of that, for `script`, `checklist`
//! and the page. `file` defines `plan/1`, and `stored` reads it back.
//!
//! `commands` also has the T-SQL. `script` writes and verifies `apply.ps1`, whose runner is in
//! `cli/powershell/apply`. `stops` decides where a change that has begun may stop.

pub(crate) mod catching_up;
pub(crate) mod checklist;
mod commands;
pub(crate) mod document;
pub(crate) mod export_age;
pub(crate) mod file;
pub(crate) mod model;
pub(crate) mod outages;
pub(crate) mod outcome;
pub(crate) mod planner;
pub(crate) mod script;
pub(crate) mod stops;
pub(crate) mod stored;
pub(crate) mod summary;

pub(crate) use self::commands::fixes::{fix_call, only_command};
