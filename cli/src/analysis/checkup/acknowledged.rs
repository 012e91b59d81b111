//! Finds the problems that `[[acknowledge]]` keeps off the list, so that reports can compare them.

use std::sync::atomic::AtomicBool;

use callboard_sim::verdict::diagnosis::Known;
use callboard_validator::finding::{Finding, Severity};
use callboard_validator::rule::{Implication, RuleEffect};

use super::Checkup;
use crate::analysis::findings::is_problem;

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

impl Checkup {
    /// Lists the warnings that `[[acknowledge]]` has turned into notes.
    pub(crate) fn acknowledged_warnings(&self) -> impl Iterator<Item = &Finding> {
        self.exam.findings.iter().filter(|finding| finding.is_acknowledged_warning)
    }

    /// Examines the estate as if it acknowledged nothing; `None` if that could show no further problem.
    pub(crate) fn without_acknowledgments(&self, stop: &AtomicBool) -> Option<Checkup> {
        let restore = |finding: &Finding| Finding {
            severity: if finding.is_acknowledged_warning { Severity::Warning } else { finding.severity },
            acknowledged: None,
            ..finding.clone()
        };
        if !self.acknowledged_warnings().any(|finding| may_show_problem(&restore(finding))) {
            return None;
        }

        let findings = Vec::from_iter(self.exam.findings.iter().map(restore));
        let known = Known { is_quick: true, ..Known::default() };
        Some(Checkup::new(&self.exam.estate, &findings, known, || None, stop))
    }
}
