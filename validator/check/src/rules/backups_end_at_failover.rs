//! CLU070: each replica that can be preferred for backups should have the backup jobs.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU070",
    name: "backups-end-at-failover",
    severity: Severity::Warning,
    subject: Resource,
    summary: "each replica that can be preferred for backups should have the backup jobs",
    grade: Grade::Derived,
    sources: &["start:T-38"],
    page: include_str!("backups_end_at_failover.md"),
    harm: HarmDemonstration::None("jobs are not simulated; `what-if` says when backups move"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "may lose its backups", |kind, _| matches!(kind, FlawKind::NoBackupJob));
}
