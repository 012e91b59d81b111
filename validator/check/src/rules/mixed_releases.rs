//! CLU049: an upgrade should not stay half done.

use callboard_sim::impact::cause::{CauseId, CauseKind};

use crate::finding::{Findings, Grade, Severity, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU049",
    name: "mixed-releases",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the nodes of a cluster, and the replicas of a group, should have one release",
    grade: Grade::Documented,
    sources: &["ag:AG-101", "upgrade:SC-42", "upgrade:SC-48"],
    page: include_str!("mixed_releases.md"),
    harm: HarmDemonstration::Scenario("scenarios/availability-groups/ag-101-an-older-secondary.toml"),
    checks: &[Check::Estate(check_windows), Check::Estate(check_replicas), Check::Estate(check_instances)],
    effect: OlderRelease,
    implies: [BreaksFailover],
};

const HELP: &str =
    "finish the upgrade; for the steps, give `callboard plan` a desired estate with the new version";

fn check_windows(survey: &Survey, findings: &mut Findings<'_>) {
    let Some(level) = survey.windows else { return };
    let newer =
        survey.nodes.iter().find_map(|node| Some((&node.name, node.windows.filter(|own| *own > level)?)));
    let Some((node, release)) = newer else { return };
    let message = format!(
        "{} runs Windows Server {release} in a cluster of {level}, and this mixed mode should last four weeks at most",
        node.value
    );
    findings.report_about(Subject::Node, &node.value, node.place, message).help(HELP);
}

fn check_replicas(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let Some(primary) = survey.initial_primary(group).and_then(|one| survey.replica_release(one)) else {
            continue;
        };
        let name = &survey.resources[group].name.value;
        for replica in survey.replicas_of(group) {
            let Some(own) = survey.replica_release(replica).filter(|own| *own != primary) else { continue };
            let effect = match own < primary {
                true => "so it receives nothing",
                false => "so a failover to it upgrades the databases for good",
            };
            let message = format!(
                "replica `{}` of `{name}` runs SQL Server {own} and the primary {primary}, {effect}",
                replica.name.value
            );
            // Which replicas differ changes with the primary, and which are behind does not.
            let newest = own.max(primary);
            let behind = survey
                .replicas_of(group)
                .filter(|one| survey.replica_release(one).is_some_and(|release| release < newest));
            let causes = behind.map(|one| CauseId::new(CauseKind::Rule(RULE.code)).on(&one.name.value));
            findings.report(name, replica.name.place, message).caused_by(causes).help(HELP);
        }
    }
}

fn check_instances(survey: &Survey, findings: &mut Findings<'_>) {
    let release = |node: usize| survey.nodes[node].sql_server.or(survey.sql);
    for instance in survey.resources_of_type(ResourceType::SqlServer) {
        let Some(role) = survey.resources[instance].group else { continue };
        let owners = survey.possible_owners_of_role(role);
        let Some(own) = survey.groups[role].owner.or(owners.first().copied()).and_then(release) else {
            continue;
        };
        let other =
            owners.iter().find_map(|node| Some((*node, release(*node).filter(|other| *other != own)?)));
        let (Some((node, other)), name) = (other, &survey.resources[instance].name) else { continue };
        let message = format!(
            "`{}` runs SQL Server {own}, so it cannot fail over to {}, which has {other}",
            name.value, survey.nodes[node].name.value
        );
        findings.report(&name.value, name.place, message).help(HELP);
    }
}
