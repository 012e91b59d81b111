//! CLU020: a service with UseNetworkName should depend on a network name.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU020",
    name: "use-network-name-without-name",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a service with UseNetworkName should depend on a network name",
    grade: Grade::Documented,
    sources: &["wsfc:W-GS-06", "ssis:D-08"],
    page: include_str!("use_network_name_without_name.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/use-network-name-without-name.toml"),
    checks: &[Check::Estate(check_use_network_name)],
    effect: None,
    needs: [("depends-on", SameResource), ("type", SameRole)],
};

fn check_use_network_name(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.resources_of_type(ResourceType::GenericService) {
        let written = &survey.document.resource[resource].value.use_network_name;
        let uses = written.value().is_some_and(|flag| flag.0);
        let is_name = |kind: ResourceType| {
            matches!(kind, ResourceType::NetworkName | ResourceType::DistributedNetworkName)
        };
        let providers = survey.resources[resource].depends_on.providers();
        let direct =
            providers.filter_map(|provider| provider.resource).any(|to| is_name(survey.resources[to].kind));
        if !uses
            || direct
            || survey.resources_of_type(ResourceType::NetworkName).any(|name| survey.requires(resource, name))
        {
            continue;
        }
        let name = &survey.resources[resource].name;
        let message = format!(
            "`{}` has UseNetworkName 1, which cannot work because it depends on no Network Name",
            name.value
        );
        findings
            .report(&name.value, written.place().unwrap_or(name.place), message)
            .help("add a Network Name to its dependencies and restart it, or set UseNetworkName to 0");
    }
}
