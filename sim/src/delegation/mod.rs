//! Delegation: whether a service can connect to another server as the user and, if not, which exchange fails with which
//! error.
//!
//! [`play::play`] simulates a [`hop::Hop`] against a [`directory::Directory`] as one of three KDCs would
//! ([`mode::Mode`]). Each exchange of the protocols has its own module with a pure decision; every step of the result
//! names the rules that decided it. This is what a KDC does: that Microsoft does not support delegation by the SSIS
//! service at all is another statement (`delegation:D-71`, `D-77`), which stands beside it.

pub mod account;
pub mod ap_exchange;
pub mod as_exchange;
pub mod directory;
pub mod encryption;
pub(crate) mod exchanges;
pub mod forwarded_tgt;
pub mod hop;
pub mod kdc;
pub mod local;
pub mod message;
pub mod mode;
pub mod ntlm;
pub mod play;
pub mod played;
pub mod policy;
pub mod refusal;
pub mod rules;
pub mod s4u2proxy;
pub mod s4u2self;
pub mod spn;
pub mod step;
pub mod tgs_exchange;
pub mod ticket;
