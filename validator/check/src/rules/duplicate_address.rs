//! CLU032: two resources must not have the same IP address.

use super::wording::report_duplicate_identifier;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::identifiers::UniqueIdentifierKind;

pub(super) static RULE: Rule = rule! {
    code: "CLU032",
    name: "duplicate-address",
    severity: Severity::Error,
    subject: Resource,
    summary: "two resources must not have the same IP address",
    grade: Grade::Documented,
    sources: &["wsfc:W-IP-01"],
    page: include_str!("duplicate_address.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/duplicate-address.toml"),
    checks: &[Check::Estate(check_duplicate_addresses)],
    effect: NoStart,
    implies: [Unworkable, Duplicate],
};

fn check_duplicate_addresses(survey: &Survey, findings: &mut Findings<'_>) {
    for found in survey.identifier_problems().duplicates_of_kind(UniqueIdentifierKind::Address) {
        report_duplicate_identifier(survey, found, "give each resource a free address of its own", findings);
    }
}
