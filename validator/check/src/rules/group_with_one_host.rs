//! CLU003: every role should have at least two possible owner nodes.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU003",
    name: "group-with-one-host",
    severity: Severity::Warning,
    subject: Role,
    summary: "every role should have at least two possible owner nodes",
    grade: Grade::Documented,
    sources: &["seed:057", "wsfc:W-PLC-02"],
    page: include_str!("group_with_one_host.md"),
    harm: HarmDemonstration::Scenario("scenarios/failures-and-recovery/group-with-one-host.toml"),
    checks: &[Check::Estate(check_single_possible_owner)],
    effect: None,
    implies: [NoFailoverTarget],
    needs: [("node", WholeEstate)],
    incomplete_without: "possible-owners",
};

fn check_single_possible_owner(survey: &Survey, findings: &mut Findings<'_>) {
    if survey.nodes.len() < 2 {
        return;
    }
    for (group, facts) in survey.groups.iter().enumerate() {
        // CLU042 covers availability groups with replicas.
        if survey.availability_group_in_role(group).is_some() {
            continue;
        }
        let [only] = *survey.possible_owners_of_role(group) else { continue };
        let node = &survey.nodes[only].name.value;
        let message = format!(
            "only `{node}` can own role `{}`: if that node fails, the role cannot fail over",
            facts.name.value
        );
        let finding = findings.report(&facts.name.value, facts.name.place, message);
        // SQL Server overwrites the possible owners of an availability group.
        let mut members = survey.resources_in(group).map(|one| &survey.resources[one]);
        finding.help(match members.find(|one| one.kind == ResourceType::AvailabilityGroup) {
            Some(limit) if limit.owners.len() == 1 => {
                "in SQL Server, give it a synchronous replica with automatic failover, or acknowledge CLU003"
            }
            Some(_) => "allow its listener and addresses on the node of every replica, as SQL Server does",
            None => "make a second node a possible owner of every resource in the role",
        });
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
