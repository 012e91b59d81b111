//! Finds the problems that `[[acknowledge]]` keeps off the list, so that reports can compare them.

use std::sync::atomic::AtomicBool;

use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::{Implication, RuleEffect};

use super::Checkup;
use crate::findings::is_problem;

/// The implications by which a mere warning can belong to a problem.
const SIGNS_OF_PROBLEMS: [Implication; 4] = [
    Implication::NoFailoverTarget,
    Implication::QuorumLoss,
    Implication::ClientRefused,
    Implication::NeededObjectDiffers,
];

fn may_show_problem(warning: &Finding) -> bool {
    is_problem(warning)
        || warning.effect() != RuleEffect::None
        || SIGNS_OF_PROBLEMS.into_iter().any(|sign| warning.implies(sign))
}

/// Returns a finding as it would be without its acknowledgment.
fn restore(finding: &Finding) -> Finding {
    Finding {
        severity: if finding.is_acknowledged_warning { Severity::Warning } else { finding.severity },
        acknowledged: None,
        ..finding.clone()
    }
}

impl Checkup {
    /// Lists the warnings that `[[acknowledge]]` has turned into notes.
    pub fn acknowledged_warnings(&self) -> impl Iterator<Item = &Finding> {
        self.exam.findings.iter().filter(|finding| finding.is_acknowledged_warning)
    }

    /// Splits the acknowledged warnings into those that may stand for a problem, and those that are only advice.
    pub fn split_acknowledged(&self) -> (Vec<&Finding>, Vec<&Finding>) {
        self.acknowledged_warnings().partition(|finding| may_show_problem(&restore(finding)))
    }

    /// Examines the estate as if it acknowledged nothing; `None` if that could show no further problem.
    pub fn without_acknowledgments(&self, stop: &AtomicBool) -> Option<Checkup> {
        let (serious, _) = self.split_acknowledged();
        if serious.is_empty() {
            return None;
        }

        let findings = Vec::from_iter(self.exam.findings.iter().map(restore));
        let known = Known { is_quick: true, ..Known::default() };
        Some(Checkup::new(&self.exam.estate, &findings, known, || None, stop))
    }
}
