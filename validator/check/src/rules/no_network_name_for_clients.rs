//! SSIS026: SSIS in a separate role must have a network name for clients.

use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "SSIS026",
    name: "no-network-name-for-clients",
    severity: Severity::Error,
    subject: Resource,
    summary: "SSIS in a separate role must have a network name for clients",
    grade: Grade::Documented,
    sources: &["seed:017", "seed:042", "ssis:S-21"],
    page: include_str!("no_network_name_for_clients.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/no-network-name-for-clients.toml"),
    checks: &[Check::Estate(check_role_has_network_name)],
    effect: None,
    needs: [("type", SameRole), ("resource", WholeEstate)],
};

fn check_role_has_network_name(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let name = &survey.resources[resource].name;
        let in_its_group = |kind: ResourceType| {
            survey.resources_of_type(kind).any(|other| survey.shares_group(other, resource))
        };
        let is_core = survey.resources[resource].group.is_some_and(|group| survey.groups[group].is_core());
        if in_its_group(ResourceType::SqlServer) || is_core {
            let why = "its role already has a network name";
            findings.not_checked(&name.value, SkipReason::NotApplicable, why);
            continue;
        }
        if in_its_group(ResourceType::NetworkName) {
            continue;
        }
        let message = format!(
            "role `{}` has no Network Name, so clients cannot find `{}` after a failover",
            survey.group_name(resource),
            name.value
        );
        findings
            .report(&name.value, name.place, message)
            .help("add an IP Address and a Network Name to the role, and let SSIS depend on the name");
    }
}
