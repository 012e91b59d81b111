//! The impact of a run on users: which roles they lose, for how long, and which further failure would hurt.

mod aftermath;
mod overload;
mod risk;
mod roles;

pub use aftermath::RunConsequences;
pub use overload::{Overload, overloads, overloads_during};
pub use risk::Risk;
pub use roles::{
    RoleImpact, RoleOutage, downtime_per_role, is_needed_by_clients, lost_access, role_outages, services,
    wrong_configurations,
};

/// Former name of [`RunConsequences`].
#[deprecated(note = "renamed: `RunConsequences`")]
#[doc(hidden)]
pub use self::RunConsequences as Aftermath;

/// Former name of [`downtime_per_role`].
#[deprecated(note = "renamed: `downtime_per_role`")]
#[doc(hidden)]
pub use self::downtime_per_role as roles;

/// Former name of [`is_needed_by_clients`].
#[deprecated(note = "renamed: `is_needed_by_clients`")]
#[doc(hidden)]
pub use self::is_needed_by_clients as is_used;
