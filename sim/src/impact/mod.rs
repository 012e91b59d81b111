//! What a run means for the people who use the cluster: which roles they lose, for how long, and what must not fail next.

mod aftermath;
mod coin_toss;
mod next_failure;
mod overload;
mod roles;

pub use aftermath::Aftermath;
pub use next_failure::Risk;
pub use overload::{Overload, overloads, overloads_during};
pub use roles::{
    RoleImpact, RoleOutage, is_used, lost_access, role_outages, roles, services, wrong_configurations,
};
