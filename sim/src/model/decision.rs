//! The random choices made during a run.

use super::time::Millis;

/// The kind of a random choice in the simulation, such as a node's boot time or a group's next owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ChoicePoint {
    /// The random moment within its heartbeat interval at which a node crashed (`wsfc:W-HB-02`).
    HeartbeatPhase,
    /// The random choice of which node loses its vote to make the total odd (`wsfc:W-Q-10`).
    TieBreakerVote,
    /// The random choice of which eligible node takes a group (`wsfc:W-PLC-05`, `W-PLC-08`).
    Placement,
    /// The random time that a resource takes to come online.
    OnlineTime,
    /// The random time that a resource takes to go offline.
    OfflineTime,
    /// The random time that a node takes to boot.
    NodeBoot,
    /// The random choice of whether a group whose owner node is lost fails over without an administrator.
    Failover,
    /// The random time that an administrator takes to bring a group online.
    ManualRestart,
    /// The random choice of whether a failed resource restarts successfully on the same node.
    Restart,
}

impl ChoicePoint {
    /// Every kind of random choice, with its name in scenario files.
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

    /// Returns the name of this kind of random choice in scenario files.
    pub fn name(self) -> &'static str {
        let named = Self::NAMED.iter().find(|(_, point)| *point == self);
        named.expect("every site has a name").0
    }
}

/// The outcome of one random choice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Decision {
    /// A random choice among options, with the index of the option that was picked.
    Picked(ChoicePoint, usize),
    /// A random duration, with the value that was drawn.
    Lasted(ChoicePoint, Millis),
}

/// A random choice whose outcome a scenario file fixes with `[[choice]]`, instead of leaving it at its
/// default.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FixedRandomChoice {
    /// The zero-based position of the choice among all random choices of the run.
    pub number: usize,
    /// The outcome that the random choice is forced to have.
    pub decision: Decision,
}
