//! CLU034: a network name must differ from every other name, node and the cluster.

use super::wording::report_duplicate_identifier;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::identifiers::UniqueIdentifierKind;

pub(super) static RULE: Rule = rule! {
    code: "CLU034",
    name: "duplicate-dns-name",
    severity: Severity::Error,
    subject: Resource,
    summary: "a network name must differ from every other name, node and the cluster",
    grade: Grade::Documented,
    sources: &["wsfc:W-NN-01"],
    page: include_str!("duplicate_dns_name.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/duplicate-dns-name.toml"),
    checks: &[Check::Estate(check_duplicate_dns_names)],
    effect: NoStart,
    implies: [Unworkable, Duplicate],
};

fn check_duplicate_dns_names(survey: &Survey, findings: &mut Findings<'_>) {
    for found in survey.identifier_problems().duplicates_of_kind(UniqueIdentifierKind::DnsName) {
        report_duplicate_identifier(
            survey,
            found,
            "give each network name a `dns-name` that no other computer has",
            findings,
        );
    }
}
