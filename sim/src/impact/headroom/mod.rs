//! How long a primary can keep its log for a replica that gets no data, before writes fail (`ag:AG-132`).
//!
//! `working::log_space` has the formula, `held` finds the logs to which it applies in a state, and `words` has the clauses that
//! rules and answers share.

mod held;
mod words;

pub use self::held::{HeldLog, ROUTINE_WAITS};
pub use self::words::describe_size;
pub use crate::working::log_space::{Deadline, FullLog, GrowingLogs, Headroom, Limit, NearlyFullLog};
