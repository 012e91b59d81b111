//! The verdict on a simulated run, with its reasons as data.
//!
//! [`RunEffects`] describes one run. [`Assessment`] repeats the run for the other outcomes of its random
//! choices and for other values of the settings that were not imported ("unread"), and says `yes` only if all
//! of them end well. Every search for harm runs its faults through a [`trial::Trial`], and [`survival`] sums
//! up all single faults. [`recovery`] finds the way out of the harm. Nothing here formats text.
//!
//! The modules are layers, whose order is listed in the test suite `layers`.
//!
//! The main layers, from the top down:
//!
//! * `diagnosis` tells defects, mistakes and limits apart.
//! * `survival` is the verdict of `report`.
//! * `expectations` judges a scenario's `downtime` over the outcomes of a what-if.
//! * `recovery` finds the steps that bring roles back online.
//! * `assessment` is the verdict of one what-if.
//! * `unread` has the other values of unread facts.
//! * `next_failure` repeats a run with one more failure.
//! * `trial` tries a fault in each of its outcomes.
//! * `effects` describes one `completed_run`.

mod absences;
mod arrivals;
mod assessment;
pub mod availability;
mod causes;
mod chain_sweep;
mod completed_run;
pub mod diagnosis;
mod doubts;
mod effects;
mod evaluated;
#[doc(hidden)]
pub mod expectations;
mod failures;
mod filled_logs;
mod fixes;
mod locations;
mod missing_evidence;
mod next_failure;
mod orders;
pub mod recovery;
pub mod survival;
mod takeover;
pub mod trial;
mod unread;
mod witness_site;

pub use absences::{Absence, ReplicaAbsence};
pub use assessment::waits::{Wait, WaitingRole};
pub use assessment::{Assessment, AssessmentOptions, CiFailureConditions, DecidingRandomChoice, Verdict};
pub use causes::OfflineCause;
pub use chain_sweep::{CallChainBreak, CallChainSweep};
pub use effects::HarmKind;
pub use effects::{ClusterStop, HarmedObject, OfflineRole, RunEffects};
pub use failures::{CommandFailure, ResourceFailure};
pub use missing_evidence::{MissingEvidence, roles_without_resources};
pub use orders::{CommandFailureCause, FailedCommand};
pub use takeover::RoleTakeover;
pub use unread::sweep::{SweepUncertainty, lacks_quorum, list_unknown_settings};
pub use unread::{SettingInfluence, UnknownSetting, unknown_settings_for_state};
pub use witness_site::WitnessSiteRisk;
