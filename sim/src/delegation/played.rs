//! The result of a simulated double hop.

use super::forwarded_tgt::TgtWithheldReason;
use super::hop::Mechanism;
use super::step::{HopStep, StepKind};

/// The identity that reaches the target service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum IdentityAtTarget {
    /// The target sees this account: the user's, or the middle service's if that does not impersonate.
    As(String),
    /// Nothing reaches the target, because the middle service only requested a ticket to itself.
    TicketToItself,
    /// An anonymous logon reaches the target and is refused.
    Anonymous,
    /// The double hop fails before it reaches the target service.
    Never,
}

/// The exchanges and the result of a simulated double hop.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HopTrace {
    /// The delegation mechanism that the middle service used, if the hop got that far.
    pub mechanism: Option<Mechanism>,
    /// The reason why the client did not forward its TGT.
    pub withheld: Option<TgtWithheldReason>,
    /// The Kerberos and NTLM exchanges, in order.
    pub steps: Vec<HopStep>,
    /// The identity that reaches the target service.
    pub arrival: IdentityAtTarget,
    /// The index in `steps` of the step at which the hop failed, if it did.
    pub(super) failed_step_index: Option<usize>,
}

impl HopTrace {
    /// Whether every exchange of the double hop succeeded.
    pub fn is_ok(&self) -> bool {
        self.failed_step_index.is_none()
    }

    /// Returns the protocol exchange at which the double hop failed, if it did.
    pub fn failed_step(&self) -> Option<&HopStep> {
        self.failed_step_index.map(|index| &self.steps[index])
    }

    /// Returns the first protocol exchange of the given kind, if the double hop has one.
    pub fn step(&self, kind: StepKind) -> Option<&HopStep> {
        self.steps.iter().find(|step| step.kind == kind)
    }
}
