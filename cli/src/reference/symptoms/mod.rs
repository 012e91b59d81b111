//! Logon errors: how each is recognized, and those of its causes that no key of an estate states. `hop --error`
//! lists the causes that fit a chain, and `explain` all that are common.

mod causes;
mod recognize;
mod situation;

pub(crate) use causes::{CAUSES, Cause, Place, READ_IIS_AUTHENTICATION, TRACE_KERBEROS};
pub(crate) use recognize::recognize;
pub(crate) use situation::Situation;
