//! The impact of a run on users: which roles they lose, for how long, and which further failure would hurt.

mod aftermath;
mod overload;
mod risk;
mod roles;

pub use aftermath::RunConsequences;
pub use overload::{Overload, overloads, overloads_during};
pub use risk::Risk;
pub use roles::{
    RoleImpact, RoleOutage, is_used, lost_access, role_outages, roles, services, wrong_configurations,
};

/// Former name of [`RunConsequences`].
#[deprecated(note = "renamed: `RunConsequences`")]
#[doc(hidden)]
pub use self::RunConsequences as Aftermath;
