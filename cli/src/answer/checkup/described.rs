//! A problem in words: its entry in JSON, and the facts behind it that only answers need.

use std::borrow::Borrow;
use std::collections::BTreeSet;

use callboard_diagnosis::proof::SsisPlan;
use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::verb::Action;

use crate::answer::{FixId, Subject};
use crate::json::checkup::{ProblemV1, ProblemsV1};

pub(crate) type DescribedProblems = ProblemsV1<DescribedProblem>;

#[derive(Debug, Clone, Default)]
pub(crate) struct DescribedProblem {
    pub(crate) json: ProblemV1,
    pub(crate) origin: ProblemOrigin,
    /// The fault that `json.fault` describes, in the model of the checkup.
    pub(crate) fault: Option<Action>,
    /// The replica that lacks the server objects which its cause names.
    pub(super) incomplete_replica: Option<String>,
    /// The reason that its cause gives for packages that are not served.
    pub(super) unserved: Option<Subject>,
    /// Whether its fix has the ordered steps that correct all mistakes of SSIS.
    pub(super) is_ssis_remedy: bool,
    /// The plan of `--change ssis`, if that would end it.
    pub(super) ssis_plan: Option<SsisPlan>,
}

impl DescribedProblem {
    /// Takes up a problem of a stored plan, which has only its words.
    pub(crate) fn from_stored(json: &ProblemV1) -> DescribedProblem {
        DescribedProblem { json: json.clone(), ..DescribedProblem::default() }
    }

    pub(crate) fn has_own_finding(&self) -> bool {
        !self.origin.reported.is_empty()
    }

    /// Returns false for a problem that is just a finding, without a fault or another cause behind it.
    pub(crate) fn says_more_than_findings(&self) -> bool {
        !self.has_own_finding() || !self.json.faults.is_empty() || self.json.cause.is_some()
    }
}

impl Borrow<ProblemV1> for DescribedProblem {
    fn borrow(&self) -> &ProblemV1 {
        &self.json
    }
}

/// The causes and findings behind the words of a problem.
#[derive(Debug, Clone, Default)]
pub(crate) struct ProblemOrigin {
    /// The wrong facts that its fix is for.
    pub(crate) causes: BTreeSet<CauseId>,
    /// The work that its advice asks for, as far as another statement can ask for it too.
    pub(crate) fixes: BTreeSet<FixId>,
    /// The facts that its findings report; empty if it has none.
    pub(crate) reported: BTreeSet<CauseId>,
    /// The rules whose findings its words quote, each with its code.
    pub(crate) quoted_rules: BTreeSet<&'static str>,
    pub(crate) has_error: bool,
    /// Whether the rule of a finding knows more about its cause and fix than the checkup does.
    pub(crate) needs_findings: bool,
    /// Whether its summary is the message of a finding.
    pub(crate) is_finding: bool,
    /// Whether the setting behind it may be a choice, such as manual failover.
    pub(crate) may_be_intended: bool,
}

impl ProblemOrigin {
    /// Adds the origin of a problem that shares the words of this one.
    pub(crate) fn extend(&mut self, other: ProblemOrigin) {
        self.causes.extend(other.causes);
        self.fixes.extend(other.fixes);
        self.reported.extend(other.reported);
        self.quoted_rules.extend(other.quoted_rules);
        self.has_error |= other.has_error;
        self.needs_findings |= other.needs_findings;
    }
}
