//! Chains of calls: follows a user's credentials from a client through any number of services.
//!
//! [`evaluate_chains`] is the entry point. It simulates each [`CallRoute`] of an estate with
//! [`simulate_chain`], in each placement of its roles. It searches for [`CallChainFix`]es by changing the
//! route and simulating it again. [`crate::delegation`] performs the Kerberos and NTLM exchanges. The only
//! text that this module produces is the error messages of other programs.
//!
//! * `defaults` tries other values for each key that the file leaves out.
//! * `doubts` follows each way in which an undocumented behavior or a missing fact can turn out.
//! * `trace` finds the values that lead to a given error message, and `masked` the faults and doubts that do.
//! * `supposed` builds the chains on which `trace` tries those values.
//! * `hazards` finds the harm that a fix can do outside the file.
//! * `premises` finds the unread facts on which a fix depends.
//! * `checks` applies what was measured (`[[logon-check]]`).
//!
//! The kinds of service are one table, in `model/service_type.rs`.

mod accounts;
mod across;
mod answer;
mod assumption;
mod browser;
mod change;
mod checks;
mod connect;
mod defaults;
mod delegate;
mod diagnose;
mod doubts;
mod endpoint;
mod failover;
mod farms;
mod fault;
mod follow;
mod hazards;
mod logon;
mod masked;
mod message;
mod observed;
mod outcome;
mod premises;
mod protocols;
mod remedies;
mod repair;
mod route;
mod side_effects;
mod supposed;
mod symptom;
mod trace;

pub use crate::delegation::change::AccountChange;
pub use answer::{ChainAnswer, ChainQuery, MAX_FIX_SEARCHES, MAX_SIMULATIONS_PER_QUERY, evaluate_chains};
pub use assumption::ChainAssumption;
pub use change::{CallChange, ClientChange, RouteChange, ServiceChange, TrustChange};
pub use checks::CheckedCall;
pub use defaults::{DecidingDefault, OTHER_ACCOUNT, Odds, Variant};
pub use doubts::ChainBranch;
pub use endpoint::ServiceEndpoint;
pub use failover::ChainRegression;
pub(crate) use failover::count_broken_chains;
pub(crate) use failover::{
    regressions_after_change, regressions_after_failover, regressions_on_other_owners,
};
pub use farms::PROPOSED_FARM_ACCOUNT;
pub use fault::{
    ChainFault, FailureCause, MissingTicketReason, NoKerberosReason, NtlmBlocker, UnknownOutcomeReason,
};
pub use follow::simulate_chain;
pub use hazards::{FixHazard, SpnRemoval};
pub use masked::{LaterFault, UnmaskedChain};
pub use outcome::{CallChainOutcome, ChainVerdict, HopOutcome, HopProtocol};
pub use premises::FixPremise;
pub use remedies::{FixApproach, proposed_alias};
pub use repair::CallChainFix;
pub use route::{CallRoute, RouteLeg, all_routes};
pub use side_effects::ChainRepair;
pub use symptom::{ReportedError, Symptom};
pub use trace::{ErrorTrace, TracedCause, UnguessedChain};
