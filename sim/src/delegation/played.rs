//! The result of a hop.

use super::forwarded_tgt::Withheld;
use super::hop::Mechanism;
use super::step::{HopStep, StepKind};

/// The identity that reaches the target service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Arrival {
    /// This account: the user, or the service itself when it does not impersonate.
    As(String),
    /// Nothing reaches the target, because the middle service only requested a ticket to itself.
    TicketToItself,
    /// An anonymous logon reaches the target and is refused.
    Anonymous,
    /// The hop fails before it reaches the target.
    Never,
}

/// A hop that was simulated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Played {
    /// The way the front service went on, when it came to that.
    pub mechanism: Option<Mechanism>,
    /// The reason why the client did not forward its TGT.
    pub withheld: Option<Withheld>,
    /// The exchanges, in order.
    pub steps: Vec<HopStep>,
    /// The identity that reaches the target service.
    pub arrival: Arrival,
    /// The step that ended it, among `steps`.
    pub(super) ended_at: Option<usize>,
}

impl Played {
    /// Whether everything that was tried went well.
    pub fn is_ok(&self) -> bool {
        self.ended_at.is_none()
    }

    /// The step that ended it.
    pub fn failed(&self) -> Option<&HopStep> {
        self.ended_at.map(|index| &self.steps[index])
    }

    /// The step of that kind, when it came to it.
    pub fn step(&self, kind: StepKind) -> Option<&HopStep> {
        self.steps.iter().find(|step| step.kind == kind)
    }
}
