//! Chains of calls: follows a user's credentials from a client through any number of services.
//!
//! [`answers`] is the entry point. It takes each [`Route`] of an estate, simulates it with [`follow`] for
//! each placement of its roles, and searches for [`Fix`]es by changing the route and simulating it again. The
//! exchanges themselves are those of [`crate::delegation`]. Nothing here makes a sentence, except for the
//! error messages of other programs.

mod accounts;
mod answer;
mod assumption;
mod change;
mod connect;
mod delegate;
mod diagnose;
mod endpoint;
mod failover;
mod fault;
mod follow;
mod logon;
mod message;
mod outcome;
mod protocols;
mod remedies;
mod repair;
mod route;

pub use accounts::directory;
pub use answer::{ChainAnswer, MAX_REPAIRED, MAX_SIMULATIONS, Query, answers};
pub use assumption::ChainAssumption;
pub use change::{AccountChange, CallChange, Change, ClientChange, ServiceChange};
pub use endpoint::Endpoint;
pub use failover::{ChainChange, worse_after, worse_after_change, worse_elsewhere};
pub use fault::{Cause, Fault, MissingTicket, NoKerberos, NtlmBar, Uncertainty};
pub use follow::follow;
pub use outcome::{ChainOutcome, ChainVerdict, HopOutcome, HopProtocol};
pub use remedies::Approach;
pub use repair::Fix;
pub use route::{Leg, Route, routes};
