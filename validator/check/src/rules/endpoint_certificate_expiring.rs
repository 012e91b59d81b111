//! CLU078: the certificate of an endpoint should be replaced before it expires.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU078",
    name: "endpoint-certificate-expiring",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the certificate of an endpoint should be replaced before it expires",
    grade: Grade::Derived,
    sources: &["start:T-53"],
    page: include_str!("endpoint_certificate_expiring.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check)],
    effect: None,
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "needs a new certificate", |kind, _| {
        kind == FlawKind::EndpointCertificateExpiring
    });
}
