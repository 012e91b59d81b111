//! Read-only queries on the simulation state: which node may own a group, which nodes have quorum, which
//! clients can connect.
//!
//! `double_hop` is the one place that decides whether SSIS needs a double hop. The validator calls it too.

pub(crate) mod affinity;
pub mod availability;
pub mod clients;
pub mod double_hop;
pub mod eligibility;
pub mod placement;
pub mod polls;
pub mod properties;
pub mod quiescence;
pub mod quorum;
#[doc(hidden)]
pub mod served;
pub mod ssis;
pub(crate) mod start_failures;
pub mod status;
pub(crate) mod transitions;
pub mod why;
