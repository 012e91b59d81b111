//! Delegation: whether a service can connect to another server as the user and, if not, which exchange fails
//! with which error.
//!
//! [`play::simulate_hop`] simulates a [`hop::Hop`] against a [`directory::Directory`], for one of three
//! implementations of a Kerberos key distribution center ([`mode::KdcMode`]). Each protocol exchange is a
//! pure function in its own module, and every step of the result names the rules that decided it.
//!
//! The result says only what a KDC would allow. Whatever it is, Microsoft does not support delegation by the
//! SSIS service (`delegation:D-71`, `D-77`).

pub mod account;
#[doc(hidden)]
pub mod account_state;
pub(crate) mod ap_exchange;
pub(crate) mod as_exchange;
pub(crate) mod change;
pub mod directory;
pub mod encryption;
pub(crate) mod exchanges;
pub mod forwarded_tgt;
pub mod hop;
pub mod kdc;
pub(crate) mod local;
pub mod message;
pub mod mode;
pub mod ntlm;
pub mod play;
pub mod played;
pub mod policy;
pub mod referral;
pub mod refusal;
pub mod rules;
pub(crate) mod s4u2proxy;
pub mod s4u2self;
pub mod spn;
pub mod step;
pub(crate) mod tgs_exchange;
pub mod ticket;
pub mod trust;
