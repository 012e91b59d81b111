//! CLU084: an availability group should have a database.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU084",
    name: "group-without-database",
    severity: Severity::Warning,
    subject: Resource,
    summary: "an availability group should have a database",
    grade: Grade::Derived,
    sources: &["ag:AG-01"],
    page: include_str!("group_without_database.md"),
    harm: HarmDemonstration::None("there is no database to simulate"),
    checks: &[Check::Estate(check_databases)],
    effect: None,
};

fn check_databases(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let stated = &survey.document.resource[group].value;
        if let Some(flag) = stated.lacks_databases.located().filter(|flag| flag.value.0)
            && stated.databases.value().is_none_or(Vec::is_empty)
        {
            let name = &survey.resources[group].name.value;
            findings
                .report(name, flag.place, format!("`{name}` has no database, so it protects nothing"))
                .help("add its databases, or remove the group");
        }
    }
}
