//! CLU015: every preferred owner of a role should be a possible owner of all its resources.

use super::wording::AVAILABILITY_GROUP_OWNERS_HELP;
use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU015",
    name: "preferred-owner-cannot-own",
    severity: Severity::Warning,
    subject: Role,
    summary: "every preferred owner of a role should be a possible owner of all its resources",
    grade: Grade::Documented,
    sources: &["wsfc:W-PLC-01", "wsfc:W-PLC-02"],
    page: include_str!("preferred_owner_cannot_own.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/preferred-owner-cannot-own.toml"),
    checks: &[Check::Estate(check_preferred_owners)],
    effect: None,
};

fn check_preferred_owners(survey: &Survey, findings: &mut Findings<'_>) {
    for (group, facts) in survey.groups.iter().enumerate() {
        let written = survey.document.group[group].value.preferred_owners.value();
        let hosts = survey.possible_owners_of_role(group);
        for node in facts.preferred.iter().filter(|node| !hosts.contains(node)) {
            let name = &survey.nodes[*node].name.value;
            let place = written
                .and_then(|listed| listed.iter().find(|listed| survey.node(&listed.value) == Some(*node)))
                .map_or(facts.name.place, |listed| listed.place);
            let message = format!(
                "role `{}` cannot run on its preferred owner `{name}`, which is not a possible owner of all its resources",
                facts.name.value
            );
            let finding = findings.report(&facts.name.value, place, message).only_for(name, "");
            if survey.has_availability_group(group) {
                finding.help(AVAILABILITY_GROUP_OWNERS_HELP);
                continue;
            }
            finding.help(
                "remove the node from the preferred owners, or make it a possible owner of every resource",
            );
            let rest = facts.preferred.iter().filter(|node| hosts.contains(node));
            let rest = rest.map(|node| survey.nodes[*node].name.value.clone()).collect();
            finding.suggest(Edit::list(EstateTable::Listed("group", group), "preferred-owners", rest));
            for resource in survey.resources_in(group) {
                let resource = &survey.resources[resource];
                if !resource.owners.contains(node) {
                    finding.add_related(resource.name.place, "is not allowed there");
                }
            }
        }
    }
}
