//! The commands that change a cluster: `plan`, `apply` and `gate`.
//!
//! On a real cluster, `real_run` collects an export and checks it before the script starts.

pub(crate) mod apply;
mod collector;
mod decisions;
mod evidence;
pub(crate) mod gate;
pub(super) mod layouts;
mod outages;
mod outdated;
pub(crate) mod plan;
mod powershell;
mod progress;
mod real_run;
mod retest;
mod run_record;
mod script_folder;
pub(super) mod stored;
