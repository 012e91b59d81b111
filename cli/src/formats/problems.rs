//! Presents the problems of a cluster as findings, so that every format for tools carries them.

use callboard_validator::finding::{Finding, Grade, Severity, Subject};
use callboard_validator::rule::{HarmDemonstration, Rule, RuleEffect};
use callboard_validator::rules::RULES;

use crate::answer::checkup::DescribedProblems;
use crate::answer::model::unquote;

/// The rule that tools show for a problem. It checks nothing itself, so it is not in the table of rules.
pub(super) static PROBLEM: Rule = Rule {
    code: "PROBLEM",
    name: "cluster-problem",
    severity: Severity::Warning,
    subject: Subject::Cluster,
    summary: "a cluster should work now, and survive the failures that it is built for",
    grade: Grade::Derived,
    sources: &[],
    page: "# PROBLEM · cluster-problem\n\n\
           Something is broken now, or a simulated failover fails. `callboard report` has the details.",
    harm: HarmDemonstration::None("`report` shows it"),
    checks: &[],
    implies: &[],
    effect: RuleEffect::None,
    hides: &[],
    fixed_with: None,
    needs: &[],
    incomplete_without: None,
};

/// Iterates over the rules that an output can name.
pub(super) fn all_rules() -> impl Iterator<Item = &'static Rule> {
    RULES.iter().copied().chain([&PROBLEM])
}

/// Returns a finding for each problem that the text lists. If problems fail the command, all of them are errors.
pub(crate) fn to_findings(file: &str, problems: &DescribedProblems, fails: bool) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (is_broken_now, list) in [true, false].into_iter().zip(problems.shown()) {
        for problem in list.iter().filter(|one| fails || is_broken_now || one.says_more_than_findings()) {
            let lead = if is_broken_now { "broken now: " } else { "" };
            let object = problem.json.role.clone().unwrap_or_else(|| file.to_owned());
            let mut finding =
                Finding::new(&PROBLEM, object, None, format!("{lead}{}", unquote(&problem.json.text)));
            finding
                .severity(if fails { Severity::Error } else { Severity::Warning })
                .help(&problem.json.advice);
            findings.push(finding);
        }
    }
    findings
}
