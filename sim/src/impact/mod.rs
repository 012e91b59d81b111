//! The impact of a run on users: which roles they lose, for how long, and which further failure would hurt.
//!
//! The impact includes outages of clients, lost SSIS packages, wrong configurations and overloads.
//!
//! `readiness` has the six conditions of a takeover, and `verdict/diagnosis/grid.rs` completes them by moving the
//! role. `fix` has the fixes that all commands share. `headroom` estimates when a transaction log that cannot be
//! truncated is full.

mod aftermath;
#[doc(hidden)]
pub mod cause;
mod coordinators;
#[doc(hidden)]
pub mod fix;
#[doc(hidden)]
pub mod headroom;
#[doc(hidden)]
mod objection;
mod overload;
mod packages;
#[doc(hidden)]
pub mod readiness;
mod retries;
mod risk;
mod roles;
#[doc(hidden)]
pub mod shared_objects;
mod side_effects;
mod upgrades;

pub use aftermath::RunConsequences;
pub use coordinators::{LostCoordinator, lost_coordinators};
pub use overload::{Overload, overloads, overloads_during};
pub(crate) use packages::lost_access;
pub(crate) use packages::nodes_with_unknown_stores;
pub use risk::Risk;
pub(crate) use roles::downtime_per_role;
pub use roles::{RoleImpact, RoleOutage, downtime_beside_lasting_outages, role_outages};
pub use side_effects::side_effects_in;
pub use side_effects::{GroupSideEffect, SideEffect};
pub(crate) use upgrades::upgraded_databases;
pub use upgrades::{UpgradedDatabases, release_of_databases};

pub use crate::working::{Gap, is_needed_by_clients, services, wrong_configurations};
