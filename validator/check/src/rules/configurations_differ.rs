//! SSIS032: an unclustered SSIS service should list the same SQL Server instances in its configuration on
//! every node.

use std::collections::BTreeMap;

use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::service_configuration::FolderKind;
use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, FilesWithoutEstate, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::Survey;
use crate::survey::server_names::comparable_server_name;

pub(super) static RULE: Rule = rule! {
    code: "SSIS032",
    name: "configurations-differ",
    severity: Severity::Warning,
    subject: File,
    summary: "outside the cluster, SSIS should list the same instances on every node",
    grade: Grade::Documented,
    sources: &["ssis:D-16"],
    page: include_str!("configurations_differ.md"),
    harm: HarmDemonstration::None("a service outside the cluster does not fail over"),
    checks: &[Check::Estate(check_node_configurations), Check::Together(check_files_without_estate)],
    effect: None,
    implies: [ConcernsSsis],
};

fn check_node_configurations(survey: &Survey, findings: &mut Findings<'_>) {
    if !survey.ssis_resources().is_empty() {
        return;
    }
    let mut known: Vec<ConfiguredSqlInstances<'_>> = Vec::new();
    for node in survey.ssis_nodes() {
        let name = &survey.nodes[node].name;
        match survey.ssis_configurations().iter().find(|configuration| configuration.nodes.contains(&node)) {
            Some(configuration) => {
                let folders = configuration.msdb_folders.iter();
                known.push(ConfiguredSqlInstances {
                    source_name: &name.value,
                    source_location: configuration.file.place(),
                    instances: folders
                        .map(|one| (one.resolved.identity.clone(), one.written.value.as_str()))
                        .collect(),
                });
            }
            None => {
                findings.not_checked(
                    &name.value,
                    SkipReason::Unknown,
                    "its configuration file is not in the estate",
                );
            }
        }
    }
    report_missing_instances(&known, findings);
}

/// Compares configuration files given without an estate, as if they came from the nodes of one cluster.
fn check_files_without_estate(artefacts: &FilesWithoutEstate<'_>, findings: &mut Findings<'_>) {
    let known: Vec<ConfiguredSqlInstances<'_>> = artefacts
        .configurations
        .iter()
        .filter(|file| file.configuration.is_some())
        .map(|file| ConfiguredSqlInstances::new(&file.name, file.place(), file))
        .collect();
    report_missing_instances(&known, findings);
}

/// The SQL Server instances that one node's SSIS configuration lists.
struct ConfiguredSqlInstances<'a> {
    source_name: &'a str,
    source_location: Place,
    /// The listed SQL Server instances, as a map from the normalized name to its spelling in the file.
    instances: BTreeMap<String, &'a str>,
}

impl<'a> ConfiguredSqlInstances<'a> {
    fn new(owner: &'a str, place: Place, file: &'a ConfigurationFile) -> Self {
        let names = file.folders(FolderKind::SqlServer).filter_map(|folder| folder.location.as_ref());
        let instances =
            names.map(|name| (comparable_server_name(&name.value), name.value.as_str())).collect();
        ConfiguredSqlInstances { source_name: owner, source_location: place, instances }
    }
}

fn report_missing_instances(known: &[ConfiguredSqlInstances<'_>], findings: &mut Findings<'_>) {
    for one in known {
        let lacks = |other: &ConfiguredSqlInstances<'_>| -> Vec<String> {
            let missing =
                other.instances.iter().filter(|(instance, _)| !one.instances.contains_key(*instance));
            missing.map(|(_, written)| format!("`{written}`")).collect()
        };
        let Some((other, missing)) =
            known.iter().map(|other| (other, lacks(other))).find(|(_, missing)| !missing.is_empty())
        else {
            continue;
        };
        let message = format!(
            "the SSIS configuration of `{}` does not list {}, but that of `{}` does",
            one.source_name,
            missing.join(", "),
            other.source_name
        );
        let finding = findings.report(one.source_name, one.source_location, message);
        finding.help("use the same file on every node, with one folder for each instance");
        let others = known.iter().filter(|other| !lacks(other).is_empty());
        for other in others.take(MAX_RELATED_FILES) {
            finding.add_related(other.source_location, "another configuration");
        }
    }
}

/// The maximum number of other files that a finding points to.
const MAX_RELATED_FILES: usize = 3;
