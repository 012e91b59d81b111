//! SSIS027: a resource in the SQL Server role should have its own network name and IP address.

use crate::finding::{ACCEPT_IT, Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "SSIS027",
    name: "no-name-of-its-own",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a resource in the SQL Server role should have its own network name and IP address",
    grade: Grade::Documented,
    sources: &["ssis:D-04", "tension:T16"],
    page: include_str!("no_name_of_its_own.md"),
    harm: HarmDemonstration::None("callboard does not simulate SQL Server setup or updates"),
    checks: &[Check::Estate(check_own_network_name)],
    effect: None,
    needs: [("depends-on", SameRole)],
};

fn check_own_network_name(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let name = &survey.resources[resource].name;
        let Some(sql) =
            survey.resources_of_type(ResourceType::SqlServer).find(|sql| survey.shares_group(*sql, resource))
        else {
            findings.not_checked(&name.value, SkipReason::NotApplicable, "its role has no SQL Server");
            continue;
        };
        let is_own = |network_name: &usize| {
            survey.requires(resource, *network_name) && !survey.requires(sql, *network_name)
        };
        if survey.resources_of_type(ResourceType::NetworkName).any(|network_name| is_own(&network_name)) {
            continue;
        }
        let message = format!(
            "`{}` shares the network name of `{}`, but one Microsoft page asks for a separate name",
            name.value, survey.resources[sql].name.value
        );
        findings
            .report(&name.value, name.place, message)
            .help(format!("let SSIS depend on a Network Name with an IP Address of its own, or {ACCEPT_IT}"))
            .add_related(survey.resources[sql].name.place, "the SQL Server of the role");
    }
}
