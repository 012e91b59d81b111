//! CLU082: SQL Server, its Agent and its groups should keep the dependencies that they were set up with.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU082",
    name: "setup-dependency-missing",
    severity: Severity::Warning,
    subject: Resource,
    summary: "SQL Server, its Agent and its groups should keep the dependencies that they were set up with",
    grade: Grade::Derived,
    sources: &["wsfc:W-DEP-09", "ag:AG-80"],
    page: include_str!("setup_dependency_missing.md"),
    harm: HarmDemonstration::None("the result depends on which resource starts first"),
    checks: &[Check::Estate(check_dependencies), Check::Estate(check_virtual_server_names)],
    effect: None,
    needs: [("depends-on", SameRole), ("type", SameRole)],
};

/// Each dependent with its provider, and the harm without it.
const DEPENDENCIES: [(ResourceType, ResourceType, &str); 3] = [
    (ResourceType::SqlServer, ResourceType::NetworkName, "it may start without listening on that name"),
    (ResourceType::SqlServerAgent, ResourceType::SqlServer, "it can start too early at a failover, and fail"),
    (
        ResourceType::AvailabilityGroup,
        ResourceType::NetworkName,
        "SQL Server does not use that name as its listener",
    ),
];

fn check_dependencies(survey: &Survey, findings: &mut Findings<'_>) {
    for (dependent, provider, harm) in DEPENDENCIES {
        let is_provider = |one: &usize| survey.resources[*one].kind == provider;
        let may_provide = |one: &usize| {
            is_provider(one)
                || survey.resources[*one].kind == ResourceType::DistributedNetworkName
                || !survey.dependencies_are_known(*one)
        };
        for resource in survey.resources_of_type(dependent) {
            let facts = &survey.resources[resource];
            let members = facts.group.into_iter().flat_map(|role| survey.resources_in(role));
            let candidates = Vec::from_iter(members.filter(is_provider));
            let Some(first) = candidates.first().map(|one| &survey.resources[*one].name.value) else {
                continue;
            };
            if survey.transitive_dependencies(resource).iter().any(may_provide) {
                continue;
            }
            let place =
                survey.document.resource[resource].value.depends_on.place().unwrap_or(facts.name.place);
            let message = format!("`{}` does not depend on `{first}`, so {harm}", facts.name.value);
            let finding = findings
                .report(&facts.name.value, place, message)
                .only_for("", provider.name())
                .help(format!("make it depend on its {} resource", provider.name()));
            if let [only] = candidates[..] {
                finding.suggest_dependency(survey, resource, only);
            }
        }
    }
}

fn check_virtual_server_names(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "may be only half renamed", |kind, _| {
        kind == FlawKind::VirtualServerNameStale
    });
    report_flaws(survey, findings, "lacks a parameter", |kind, _| kind == FlawKind::VirtualServerNameEmpty);
}
