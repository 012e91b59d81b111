//! CLU066: the disks of a failover cluster instance should be online before it starts.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU066",
    name: "database-disk-may-be-absent",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the disks of a failover cluster instance should be online before it starts",
    grade: Grade::Derived,
    sources: &["start:T-17", "start:T-18"],
    page: include_str!("database_disk_may_be_absent.md"),
    harm: HarmDemonstration::None("it depends on which disk comes online first, so `what-if` answers UNKNOWN"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode, BreaksFailover],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "may come up without its databases", |kind, _| {
        matches!(
            kind,
            FlawKind::SystemDiskNotRequired | FlawKind::DataDiskStaysBehind | FlawKind::DataOnLocalDrive
        )
    });
}
