//! The causes of logon errors that no key of an estate states. `hop --error`
//! lists the causes that fit a chain, and `explain` all that are common.

mod causes;
mod situation;

pub(crate) use causes::{CAUSES, Cause, MISSING_SPN, Place, READ_IIS_AUTHENTICATION, TRACE_KERBEROS};
pub(crate) use situation::Situation;
