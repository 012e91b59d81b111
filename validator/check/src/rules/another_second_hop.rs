//! DEL002: the package folder should not be on another server (double hop).

use std::collections::BTreeSet;

use crate::finding::{Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::package_stores::{DoubleHop, EntryPoint, Existence, FileFolder, PathForm, StoreServer};
use crate::survey::paths::{canonical, unc_host};
use crate::survey::workstation::ASSUMED_WORKSTATION;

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
    implies: [SecondHop, ClientRefused],
};

fn check_remote_package_folders(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let name = &survey.resources[resource].name.value;
        let mut remote = remote_folders(survey, EntryPoint::Resource(resource));
        // SSIS016 reports a share on a cluster node as an error.
        remote.retain(|(folder, _)| !matches!(folder.resolved.form, PathForm::Share(StoreServer::Node(_))));
        if remote.is_empty() {
            findings.not_checked(
                name,
                SkipReason::NotApplicable,
                "none of its package folders is on another server",
            );
        }

        let users = survey.describe_client_computers();
        for (folder, when) in remote {
            findings
                .report(name, folder.written.place, describe(folder, when, &users, &format!("`{name}`")))
                .help("keep the packages on a disk of the role, or manage them on its owner node");
        }
    }

    for (client, entry) in survey.clients_of_unclustered_ssis() {
        let users = if client.is_assumed { ASSUMED_WORKSTATION } else { &client.name.value };
        for (folder, when) in remote_folders(survey, entry) {
            let message = describe(folder, when, users, "SSIS");
            findings
                .report_about(Subject::Client, &client.name.value, folder.written.place, message)
                .about(&folder.title)
                .severity(if client.is_assumed { Severity::Info } else { Severity::Warning })
                .help("run Management Studio on the node whose SSIS service you connect to");
        }
    }
}

/// Lists each share behind a double hop once.
fn remote_folders(survey: &Survey, entry: EntryPoint) -> Vec<(&FileFolder, DoubleHop)> {
    let mut remote = Vec::new();
    let mut seen = BTreeSet::new();
    for configuration in survey.ssis_configurations() {
        for folder in &configuration.file_folders {
            let PathForm::Share(server) = folder.resolved.form else { continue };
            let hop = entry
                .nodes_with(configuration)
                .find_map(|node| survey.double_hop_to_server(entry, node, server));
            remote.extend(
                hop.filter(|_| seen.insert(canonical(&folder.written.value))).map(|when| (folder, when)),
            );
        }
    }
    remote
}

fn describe(folder: &FileFolder, when: DoubleHop, users: &str, ssis: &str) -> String {
    let share = folder.resolved.shared();
    let host = share.and_then(|one| unc_host(&one.path)).unwrap_or_default();
    let is_unverified = share.is_some_and(|one| one.existence == Existence::Unverified);

    let doubt = if is_unverified { "; callboard cannot tell whether that share exists" } else { "" };
    let reason = format!("{ssis} cannot pass credentials to `{host}`{} (double hop)", when.condition());
    format!("users on {users} cannot open the packages in `{}`: {reason}{doubt}", folder.written.value)
}
