//! Decides which violations between the steps block a plan.

use super::SafetyGate;
use super::reasons::{OverridableBlocker, PlanWarning};
use crate::plan::planner::differences::Differences;
use crate::plan::planner::rehearsal::violations::{CopyOrigin, Violation, ViolationKind};

impl SafetyGate {
    pub(super) fn check_violations(&mut self, differences: &Differences, violations: &[Violation]) {
        for violation in violations.iter().cloned() {
            if blocks(&violation.kind, !differences.checks_each_step()) {
                self.overridable_blockers.push(OverridableBlocker::Violation(violation));
            } else {
                self.warnings.push(PlanWarning::Violation(violation));
            }
        }
    }
}

/// A plan that was approved without these checks is stopped only by what cannot be reversed.
fn blocks(kind: &ViolationKind, is_earlier_plan: bool) -> bool {
    match kind {
        ViolationKind::AutomaticUpgrade { .. } => true,
        ViolationKind::MisplacedSpns { .. } | ViolationKind::OlderSecondary { .. } => !is_earlier_plan,
        // What the export shows on another instance may only have the same name.
        ViolationKind::DatabaseElsewhere { copy, is_restoring, .. } => {
            *is_restoring || !is_earlier_plan && copy.origin != CopyOrigin::Export
        }
        ViolationKind::LastCopyEvicted { origin, .. } => match origin {
            CopyOrigin::RemovedFromGroup | CopyOrigin::Assumed => true,
            // The desired estate asks for this, and a new plan says so.
            CopyOrigin::GroupDropped => is_earlier_plan,
            CopyOrigin::Export => false,
        },
    }
}
