//! CLU064: a clustered service should be able to start on every possible owner.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU064",
    name: "service-cannot-start",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a clustered service should be able to start on every possible owner",
    grade: Grade::Documented,
    sources: &["start:T-06", "start:T-07", "start:T-12", "start:T-15", "start:T-17", "start:T-24"],
    page: include_str!("service_cannot_start.md"),
    harm: HarmDemonstration::None("`what-if shipped:second-node lose SQL1` shows it"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode, NoFailoverTarget, BreaksFailover, Unworkable],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "would not start", |kind, of| {
        kind.stops_start() && of != ResourceType::AvailabilityGroup
    });
}
