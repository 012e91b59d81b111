//! CLU065: the instance of a replica should be able to start again.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU065",
    name: "replica-cannot-restart",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the instance of a replica should be able to start again",
    grade: Grade::Derived,
    sources: &["start:T-07", "start:T-12", "start:T-15"],
    page: include_str!("replica_cannot_restart.md"),
    harm: HarmDemonstration::None("`what-if ESTATE reboot NODE` shows it for your own replicas"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode, BreaksFailover],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "would lose a replica at the next restart", |kind, of| {
        kind.stops_start() && !kind.stops_reconnect() && of == ResourceType::AvailabilityGroup
    });
}
