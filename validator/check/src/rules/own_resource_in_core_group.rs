//! CLU026: the core group should hold only the cluster's name, addresses and witness.

use callboard_sim::model::resource::is_part_of_windows;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "CLU026",
    name: "own-resource-in-core-group",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the core group should hold only the cluster's name, addresses and witness",
    grade: Grade::Documented,
    sources: &["wsfc:W-GRP-05"],
    page: include_str!("own_resource_in_core_group.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/own-resource-in-core-group.toml"),
    checks: &[Check::Estate(check_core_group_members)],
    effect: None,
    needs: [("type", SameRole), ("quorum-resource", WholeEstate)],
};

fn check_core_group_members(survey: &Survey, findings: &mut Findings<'_>) {
    let witness = survey.document.quorum.quorum_resource.text();
    for group in (0..survey.groups.len()).filter(|group| survey.groups[*group].is_core()) {
        for resource in survey.resources_in(group) {
            let facts = &survey.resources[resource];
            let belongs = match facts.kind {
                ResourceType::IpAddress => true,
                ResourceType::NetworkName | ResourceType::DistributedNetworkName => {
                    !is_extra_network_name(survey, resource)
                }
                ResourceType::FileShareWitness | ResourceType::CloudWitness => witness.is_none(),
                _ => is_of_windows(survey, resource),
            };
            // If no witness is configured, a disk in the core group is probably a former or future witness.
            let spare = facts.kind == ResourceType::PhysicalDisk && witness.is_none();
            if belongs || spare || witness.is_some_and(|witness| same_name(witness, &facts.name.value)) {
                continue;
            }
            let name = &facts.name;
            let message = format!(
                "`{}` is in the core group `{}`, so its failure can move the cluster name and the witness",
                name.value, survey.groups[group].name.value
            );
            findings
                .report(&name.value, survey.place_of_group(resource), message)
                .help("move the resource to another role");
        }
    }
}

fn is_of_windows(survey: &Survey, resource: usize) -> bool {
    let kind = survey.document.resource[resource].value.kind.text();
    kind.is_some_and(|kind| is_part_of_windows(&survey.resources[resource].name.value, kind))
}

/// Returns whether a network name in the core group is an extra one beside the cluster's own name.
fn is_extra_network_name(survey: &Survey, name: usize) -> bool {
    let Some(cluster) = survey.document.cluster.name.text() else { return false };
    let is_clusters = |name: usize| {
        let by_resource = ["Cluster Name", cluster]
            .iter()
            .any(|known| same_name(known, &survey.resources[name].name.value));
        by_resource || survey.dns_name(name).is_some_and(|dns| same_name(&dns, cluster))
    };
    let in_core =
        survey.resources_of_type(ResourceType::NetworkName).filter(|other| survey.shares_group(*other, name));
    !is_clusters(name) && in_core.into_iter().any(is_clusters)
}
