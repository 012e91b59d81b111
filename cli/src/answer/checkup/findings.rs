//! Gives a finding the fix of the problem that it shows. A rule sees one fact, and not why the cluster has it.

use callboard_diagnosis::checkup::{Checkup, Fix, Problem, Remedy, Symptom, WrongSetting};
use callboard_plan::advice::Proved;
use callboard_validator::finding::{ACCEPT_IT, Finding, Severity};
use callboard_validator::rule::{Implication, RuleEffect};

use super::described::{DescribedProblem, DescribedProblems};
use super::statements::{side_effects, steps};
use super::{describe_problem, describe_problems};
use crate::answer::Statement;

/// What the checkup of an estate adds to its findings.
pub(crate) struct ExaminedFile {
    /// The estate that has the problems, if the file is a scenario.
    pub(crate) estate: Option<String>,
    pub(crate) problems: DescribedProblems,
    causes: Vec<(Finding, DescribedProblem)>,
    /// The findings whose own automatic fix is the proved cure of their problem.
    cured: Vec<(Finding, Proved)>,
}

impl ExaminedFile {
    /// Also replaces the help of the findings, so that the answer and its details agree.
    pub(crate) fn new(checkup: &Checkup, findings: &mut [Finding]) -> ExaminedFile {
        let mut causes = Vec::new();
        for problem in checkup.problems.iter().filter(|one| knows_more_than_rule(one)) {
            let words = describe_problem(&checkup.exam, problem);
            for finding in problem.own_findings(&checkup.exam) {
                let mut words = words.clone();
                if let Some(last) = words.json.fix.last_mut().filter(|_| may_be_intended(problem, finding)) {
                    *last += &format!(" (or {ACCEPT_IT}, if this is intended)");
                }
                causes.push((finding.clone(), words));
            }
        }
        let cured = checkup.problems.iter().flat_map(|problem| {
            let own =
                problem.symptoms.iter().filter_map(Symptom::finding).filter(|one| !one.suggestion.is_empty());
            own.filter_map(|finding| Some((finding.clone(), problem.proof?)))
        });
        let examined = ExaminedFile {
            estate: None,
            problems: describe_problems(checkup),
            causes,
            cured: cured.collect(),
        };
        for finding in findings {
            let mut fixes = Vec::from_iter(examined.problems_behind(finding).map(|one| {
                if one.json.fix.is_empty() { vec![one.json.advice.clone()] } else { one.json.fix.clone() }
            }));
            fixes.dedup();
            let mut steps = fixes.concat();
            steps.dedup();
            if !steps.is_empty() {
                finding.help = Some(steps.join("; then "));
            }
        }
        examined
    }

    /// Returns nothing if the help of the rule is the fix.
    pub(crate) fn fixes_of(&self, finding: &Finding) -> Vec<Statement> {
        let state =
            |one: &DescribedProblem| steps("", one).with_remarks(side_effects(&one.json)).without_advice();
        self.problems_behind(finding).map(state).collect()
    }

    /// Returns the proof of the fix that the help of a finding describes.
    pub(crate) fn proof_of(&self, finding: &Finding) -> Option<Proved> {
        self.cured.iter().find(|(known, _)| known.is_same(finding)).map(|(_, proof)| *proof)
    }

    pub(crate) fn has_ssis_remedy_for(&self, finding: &Finding) -> bool {
        self.problems_behind(finding).any(|one| one.is_ssis_remedy)
    }

    fn problems_behind<'a>(&'a self, finding: &'a Finding) -> impl Iterator<Item = &'a DescribedProblem> {
        let own = self
            .causes
            .iter()
            .filter(|(known, _)| finding.severity > Severity::Info && known.is_same(finding));
        own.map(|(_, problem)| problem)
    }
}

/// Returns whether a role lacks its failover target because of a setting that people also choose on purpose.
pub(super) fn may_be_intended(problem: &Problem, finding: &Finding) -> bool {
    use WrongSetting::{Asynchronous, ManualFailover, NotPossibleOwner};
    let is_choice = |one: &Symptom| {
        matches!(one, Symptom::Setting(ManualFailover(_) | Asynchronous(_) | NotPossibleOwner(..)))
    };
    finding.implies(Implication::NoFailoverTarget) && problem.symptoms.iter().any(is_choice)
}

pub(super) fn knows_more_than_rule(problem: &Problem) -> bool {
    matches!(problem.lead(), Symptom::Defect(_))
        || problem.ssis_remedy.is_some()
        || problem.ssis_plan.is_some()
        || matches!(problem.remedy, Remedy::Refuted(..))
        || problem.lead().finding().is_some_and(|one| one.effect() == RuleEffect::Offline)
        || problem.fixes().iter().any(|fix| !matches!(fix, Fix::Suggestion(_)))
}
