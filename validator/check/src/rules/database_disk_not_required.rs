//! CLU067: SQL Server should depend on each disk that has user databases.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU067",
    name: "database-disk-not-required",
    severity: Severity::Warning,
    subject: Resource,
    summary: "SQL Server should depend on each disk that has user databases",
    grade: Grade::Derived,
    sources: &["start:T-17", "start:T-18"],
    page: include_str!("database_disk_not_required.md"),
    harm: HarmDemonstration::None("databases are not simulated; `what-if` names the disk"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "lacks a dependency", |kind, _| {
        matches!(kind, FlawKind::DataDiskNotRequired)
    });
}
