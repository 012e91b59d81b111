//! The causes of logon errors that no key of an estate states. `hop --error`
//! lists the causes that fit a chain, and `explain` all that are common.

mod cause;
mod causes;
pub mod commands;
mod findings;
mod proved;
mod situation;

use callboard_sim::delegation::account_state::AccountState;

pub use cause::{Finding, LogonCause, Place, Proof, Restart};

pub(crate) use causes::CAUSES;
pub(crate) use proved::{MISSING_SPN, PROVED_CAUSES};
pub use situation::Situation;

pub(crate) fn all_causes() -> impl Iterator<Item = &'static LogonCause> + Clone {
    CAUSES.iter().chain(PROVED_CAUSES)
}

/// Returns what is said of an account in a state.
pub fn describe_state(state: AccountState) -> &'static str {
    match state {
        AccountState::Disabled => "is disabled",
        AccountState::LockedOut => "is locked out",
        AccountState::Expired => "has expired",
        AccountState::PasswordExpired => "has a password that has expired or must be changed",
    }
}
