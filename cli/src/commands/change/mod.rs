//! The commands that change a cluster: `plan`, `apply` and `gate`.

pub(crate) mod apply;
pub(crate) mod gate;
pub(crate) mod plan;
mod powershell;
pub(super) mod stored;
