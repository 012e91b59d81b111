//! The verdict on a simulated run, with its reasons as data.
//!
//! [`Effects`] describes one run. [`Assessment`] repeats the run for the other outcomes of its random choices and for
//! other values of the facts that were not read, and says `yes` only if all of them end well. Nothing here makes a
//! sentence.

mod assessment;
pub mod availability;
mod causes;
mod effects;
mod evidence;
mod next_failure;
mod orders;
mod outcomes;
mod takeover;
mod trial;
mod unread;
mod variants;

pub use assessment::{Assessment, Chance, Concerns, Options};
pub use causes::{Failure, OfflineCause};
pub use effects::{ClusterStop, Effects, LostRole, MissingEvidence};
pub use evidence::{SweepEvidence, lacks_quorum, unread_facts};
pub use orders::{FailedOrder, OrderCause, OrderFailure};
pub use takeover::Takeover;
pub use unread::{Influence, Unread, roles_without_resources, unread_state};

/// Whether the cluster gets through what was asked. The best comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Everything works afterwards, in every outcome.
    Yes,
    /// The same, provided that nothing in [`Aftermath::risks`](crate::impact::Aftermath::risks) fails too.
    YesIf,
    /// A random choice or a missing fact decides, or something that matters is not simulated.
    Unknown,
    /// In every outcome clients lose something, a wrong configuration comes online, committed data can be lost, or an order fails.
    No,
}
