//! DEL002: the package folder should not be on another server (double hop).

use crate::artefact::service_configuration::FolderKind;
use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::paths::{PathKind, unc_host};
use crate::survey::{ResourceType, Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "DEL002",
    name: "another-second-hop",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the package folder should not be on another server (double hop)",
    grade: Grade::Derived,
    sources: &["seed:038", "ssis:S-16", "ssis:F-06", "delegation:D-51"],
    page: include_str!("another_second_hop.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/another-second-hop.toml"),
    checks: &[Check::Estate(check_remote_package_folders)],
    effect: None,
    implies: [ClientRefused],
};

fn check_remote_package_folders(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let name = &survey.resources[resource].name.value;
        let mut applies = false;
        for file in survey.shared_configurations(resource) {
            for path in file.folders(FolderKind::FileSystem).filter_map(|folder| folder.location.as_ref()) {
                let remote = survey.path_kind(&path.value) == PathKind::Unc;
                let host = unc_host(&path.value).unwrap_or_default();
                // SSIS016 reports a share on a cluster node.
                let is_node = survey.node_of_share(&path.value).is_some();
                if !remote || is_node || is_network_name_of_role(survey, resource, &host) {
                    continue;
                }
                applies = true;
                let message = format!(
                    "users on {} cannot open the packages in `{}`: `{name}` cannot pass credentials to `{host}` (double hop)",
                    survey.describe_client_computers(),
                    path.value
                );
                findings.report(name, path.place, message).help(
                    "use a folder on a shared disk of the role, or run Management Studio on the node that owns SSIS",
                );
            }
        }
        if !applies {
            findings.not_checked(
                name,
                SkipReason::NotApplicable,
                "none of its package folders is on another server",
            );
        }
    }
}

/// Returns whether `host` is a network name in the role of SSIS, and so always on the same node.
fn is_network_name_of_role(survey: &Survey, ssis: usize, host: &str) -> bool {
    let host = host.split('.').next().unwrap_or(host);
    survey
        .resources_of_type(ResourceType::NetworkName)
        .filter(|name| survey.shares_group(*name, ssis))
        .any(|name| survey.dns_name(name).is_some_and(|dns| same_name(&dns, host)))
}
