//! CLU002: every role must have a node that is a possible owner of all its resources.

use callboard_sim::impact::cause::{CauseId, CauseKind};

use super::wording::AVAILABILITY_GROUP_OWNERS_HELP;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU002",
    name: "group-without-host",
    severity: Severity::Error,
    subject: Role,
    summary: "every role must have a node that is a possible owner of all its resources",
    grade: Grade::Documented,
    sources: &["seed:057", "wsfc:W-PLC-02"],
    page: include_str!("group_without_host.md"),
    harm: HarmDemonstration::Scenario("scenarios/failures-and-recovery/a-group-that-no-node-may-own.toml"),
    checks: &[Check::Estate(check_common_possible_owner)],
    effect: NoStart,
    implies: [NoPossibleOwner],
};

fn check_common_possible_owner(survey: &Survey, findings: &mut Findings<'_>) {
    for (group, facts) in survey.groups.iter().enumerate() {
        if !survey.nodes.is_empty() && survey.possible_owners_of_role(group).is_empty() {
            let message = format!(
                "no node can own role `{}`, because its resources have no possible owner in common",
                facts.name.value
            );
            let finding = findings.report(&facts.name.value, facts.name.place, message);
            finding.help(match survey.has_availability_group(group) {
                true => AVAILABILITY_GROUP_OWNERS_HELP,
                false => "give every resource in the role the same possible owners",
            });
            // The wrong list stays the same fault if its resource changes its role.
            let members = survey.resources_in(group).map(|one| &survey.resources[one]);
            let owner = facts.owner.unwrap_or_default();
            let stopped = members.filter(|one| !one.owners.contains(&owner));
            let first = stopped.map(|one| CauseId::new(CauseKind::Rule(RULE.code)).of(&one.name.value)).min();
            finding.caused_by(first);
            for resource in survey.resources_in(group) {
                if survey.resources[resource].owners.len() < survey.nodes.len() {
                    finding.add_related(
                        survey.resources[resource].name.place,
                        survey.describe_possible_owners(resource),
                    );
                }
            }
        }
    }
}
