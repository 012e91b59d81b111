//! What a run means for the people who use the cluster: which roles they lose, for how long, and what must not fail next.

mod aftermath;
mod coin_toss;
mod next_failure;
mod roles;

pub use aftermath::Aftermath;
pub use next_failure::Risk;
pub use roles::{RoleImpact, is_used, lost_access, roles, services, wrong_configurations};
