//! The verdict on a simulated run, with its reasons as data.
//!
//! [`RunEffects`] describes one run. [`Assessment`] repeats the run for the other outcomes of its random
//! choices and for other values of the settings that were not imported ("unread"), and says `yes` only if all
//! of them end well. Every search for harm runs its faults through a [`trial::Trial`], and [`survival`] sums
//! up all single faults. [`recovery`] finds the way out of the harm. Nothing here formats text.

mod absences;
mod assessment;
pub mod availability;
mod causes;
mod chain_sweep;
pub mod diagnosis;
mod doubts;
mod effects;
mod evaluated;
mod evidence;
mod locations;
mod next_failure;
mod orders;
pub mod recovery;
pub mod survival;
mod takeover;
pub mod trial;
mod unread;
mod variants;
mod witness_site;

pub use absences::{Absence, ReplicaAbsence};
pub use assessment::{Assessment, AssessmentOptions, CiFailureConditions, DecidingRandomChoice};
pub use causes::{OfflineCause, ResourceFailure};
pub use chain_sweep::{CallChainBreak, CallChainSweep};
pub use effects::{ClusterStop, HarmedObject, MissingEvidence, OfflineRole, RunEffects};
pub use evidence::{SweepUncertainty, lacks_quorum, list_unknown_settings};
pub use orders::{CommandFailure, CommandFailureCause, FailedCommand};
pub use takeover::RoleTakeover;
pub use unread::{SettingInfluence, UnknownSetting, roles_without_resources, unknown_settings_for_state};
pub use witness_site::WitnessSiteRisk;

/// Whether the cluster survives a simulated fault or command, ordered from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Everything works after the simulated fault or command, however the simulation's random choices turn
    /// out.
    Yes,
    /// Everything works afterwards, provided that nothing in
    /// [`Aftermath::risks`](crate::impact::Aftermath::risks) fails too.
    YesUnlessAnotherFailure,
    /// The result depends on a random choice or missing information, or something that matters is not
    /// simulated.
    Unknown,
    /// However the simulation's random choices turn out, clients lose a service, a wrong configuration comes
    /// online, committed data can be lost, or a command fails.
    No,
}
