//! The commands that change a cluster: `plan`, `apply` and `gate`.

pub(crate) mod apply;
pub(crate) mod gate;
pub(crate) mod plan;
mod powershell;
mod progress;
mod retest;
pub(super) mod stored;
