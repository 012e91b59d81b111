//! CLU021: a clustered service should be installed on every possible owner.

use callboard_sim::impact::cause::CauseId;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU021",
    name: "service-not-installed",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a clustered service should be installed on every possible owner",
    grade: Grade::Documented,
    sources: &["wsfc:W-GS-02", "wsfc:W-GS-07"],
    page: include_str!("service_not_installed.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/service-not-installed.toml"),
    checks: &[Check::Estate(check_service_installation)],
    effect: NoStart,
    implies: [NoFailoverTarget, BreaksFailover],
    needs: [("possible-owners", SameRole), ("service-name", SameResource)],
    incomplete_without: "service",
};

fn check_service_installation(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in
        survey.resources_of_type(ResourceType::GenericService).filter(|resource| !survey.is_ssis(*resource))
    {
        let facts = &survey.resources[resource];
        let Some(service) = survey.service_name(resource) else {
            let message = format!("`{}` has no `service-name`, so it cannot come online", facts.name.value);
            findings
                .report(&facts.name.value, facts.name.place, message)
                .severity(Severity::Error)
                .help("set `service-name` to the name that `Get-Service` shows, not the display name");
            continue;
        };
        let installed = survey.installations_on_owners(resource);
        let lacks = |owner: &&usize| !installed.iter().any(|(node, _)| node == *owner);
        let without: Vec<usize> = facts.owners.iter().filter(lacks).copied().collect();
        if without.is_empty() {
            continue;
        }
        let names: Vec<&str> = without.iter().map(|node| survey.nodes[*node].name.value.as_str()).collect();
        let nowhere = without.len() == facts.owners.len();
        let message = format!(
            "the service `{}` of `{}` is not installed on {}",
            service.value,
            facts.name.value,
            names.join(", ")
        );
        findings
            .report(&facts.name.value, service.place, message)
            .caused_by(names.iter().map(|node| CauseId::no_service(node, service.value)))
            .severity(if nowhere { Severity::Error } else { Severity::Warning })
            .help("install it there, correct the name, or remove those nodes from the possible owners")
            .add_related(survey.nodes[without[0]].name.place, "has no such service");
    }
}
