//! CLU077: the replicas should be able to connect to each other again.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU077",
    name: "replica-cannot-reconnect",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the replicas should be able to connect to each other again",
    grade: Grade::Derived,
    sources: &["start:T-52", "start:T-53"],
    page: include_str!("replica_cannot_reconnect.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode, BreaksFailover],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    // A missing CONNECT is a flaw of both sides, and one finding is enough.
    report_flaws(survey, findings, "cannot keep its replicas connected", |kind, _| {
        kind.stops_reconnect() && kind != FlawKind::ConnectMissing
    });
}
