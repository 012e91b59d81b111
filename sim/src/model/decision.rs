//! The random choices made during a run.

use super::time::Millis;

/// A place in the simulation where a random choice is made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ChoicePoint {
    /// When, within its heartbeat interval, a node crashed (`wsfc:W-HB-02`).
    HeartbeatPhase,
    /// Which node loses its vote to make the total odd (`wsfc:W-Q-10`).
    TieBreakerVote,
    /// Which eligible node takes a group (`wsfc:W-PLC-05`, `W-PLC-08`).
    Placement,
    /// How long a resource takes to come online.
    OnlineTime,
    /// How long a resource takes to go offline.
    OfflineTime,
    /// How long a node takes to boot.
    NodeBoot,
    /// Whether a group whose owner is lost fails over without an administrator.
    Failover,
    /// How long an administrator takes to bring a group online.
    ManualRestart,
    /// Whether a restart on the same node succeeds.
    Restart,
}

impl ChoicePoint {
    /// Every choice point, with its name in files.
    pub const NAMED: [(&'static str, ChoicePoint); 9] = [
        ("heartbeat-phase", ChoicePoint::HeartbeatPhase),
        ("tie-breaker-vote", ChoicePoint::TieBreakerVote),
        ("placement", ChoicePoint::Placement),
        ("online-time", ChoicePoint::OnlineTime),
        ("offline-time", ChoicePoint::OfflineTime),
        ("node-boot", ChoicePoint::NodeBoot),
        ("failover", ChoicePoint::Failover),
        ("manual-restart", ChoicePoint::ManualRestart),
        ("restart", ChoicePoint::Restart),
    ];

    /// The name used in scenario files.
    pub fn name(self) -> &'static str {
        let named = Self::NAMED.iter().find(|(_, site)| *site == self);
        named.expect("every site has a name").0
    }
}

/// The outcome of one random choice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Decision {
    /// The option with this index was picked.
    Picked(ChoicePoint, usize),
    /// This duration was drawn.
    Lasted(ChoicePoint, Millis),
}

/// An outcome that a scenario fixes with `[[choice]]`, instead of the typical one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Chosen {
    /// The zero-based position among all random choices of the run.
    pub number: usize,
    /// The outcome to use.
    pub decision: Decision,
}

/// Former name of [`ChoicePoint`].
#[deprecated(note = "renamed: `ChoicePoint`")]
#[doc(hidden)]
pub use self::ChoicePoint as Site;
