//! How long a primary can keep its log for a replica that gets no data, before writes fail (`ag:AG-132`).
//!
//! `estimate` is the formula, `held` finds the logs to which it applies in a state, and `words` has the clauses that
//! rules and answers share.

mod estimate;
mod held;
mod words;

pub use self::estimate::{Deadline, FullLog, GrowingLogs, Headroom, Limit, NearlyFullLog};
pub use self::held::{HeldLog, ROUTINE_WAITS};
pub use self::words::describe_size;
