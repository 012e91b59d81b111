//! Decides which violations between the steps block a plan.

use super::SafetyGate;
use super::reasons::{OverridableBlocker, PlanWarning};
use crate::planner::rehearsal::violations::{CopyOrigin, Violation, ViolationKind};

impl SafetyGate {
    pub(super) fn check_violations(&mut self, violations: &[Violation]) {
        for violation in violations.iter().cloned() {
            if blocks(&violation.kind) {
                self.overridable_blockers.push(OverridableBlocker::Violation(violation));
            } else {
                self.warnings.push(PlanWarning::Violation(violation));
            }
        }
    }
}

fn blocks(kind: &ViolationKind) -> bool {
    match kind {
        ViolationKind::AutomaticUpgrade { .. }
        | ViolationKind::MisplacedSpns { .. }
        | ViolationKind::OlderSecondary { .. } => true,
        // What the export shows on another instance may only have the same name.
        ViolationKind::DatabaseElsewhere { copy, is_restoring, .. } => {
            *is_restoring || copy.origin != CopyOrigin::Export
        }
        ViolationKind::LastCopyEvicted { origin, .. } => match origin {
            CopyOrigin::RemovedFromGroup | CopyOrigin::Assumed => true,
            // The desired estate asks for a dropped group, and the plan says so.
            CopyOrigin::GroupDropped | CopyOrigin::Export => false,
        },
    }
}
