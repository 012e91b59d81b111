//! SSIS012: the configuration file must be on a shared disk in the role of SSIS.

use crate::finding::suggestion::Edit;
use crate::finding::{Finding, Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::Survey;
use crate::survey::paths::{PathKind, canonical};
use crate::survey::ssis::ConfigurationPathValue;

pub(super) static RULE: Rule = rule! {
    code: "SSIS012",
    name: "configuration-file-off-group-disk",
    severity: Severity::Error,
    subject: Resource,
    summary: "the configuration file must be on a shared disk in the role of SSIS",
    grade: Grade::Documented,
    sources: &["seed:064", "seed:067", "seed:030", "ssis:S-11", "ssis:F-06"],
    page: include_str!("configuration_file_off_group_disk.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/configuration-file/s12a-file-on-a-local-disk.toml"),
    checks: &[Check::Estate(check_configuration_location), Check::NeedsEstateForRegistry],
    effect: WrongConfiguration,
    implies: [ConcernsSsis],
    // These check what the file says.
    hides: ["SSIS007", "SSIS013", "SSIS014", "SSIS015", "SSIS016"],
    needs: [("volumes", SameRole)],
};

fn check_configuration_location(survey: &Survey, findings: &mut Findings<'_>) {
    if survey.ssis_resources().is_empty() {
        check_unclustered_ssis(survey, findings);
    }
    for resource in survey.ssis_resources() {
        let Some(version) = survey.intended_version(resource) else { continue };
        if survey.configuration_path_values(resource, version).is_empty() {
            let name = &survey.resources[resource].name.value;
            findings.not_checked(
                name,
                SkipReason::Unknown,
                "the path of the configuration file is not known for any node",
            );
        }
        let mut checked: Vec<String> = Vec::new();
        for found in survey.configuration_path_values(resource, version) {
            let path = &found.value.data;
            let canonical = canonical(path);
            if Survey::release_of_default_file(path).is_some() || checked.contains(&canonical) {
                continue;
            }
            checked.push(canonical);
            check_configuration_path(survey, resource, &found, findings);
        }
        if checked.iter().all(|path| survey.path_kind(path) != PathKind::Unc) {
            check_unregistered_file(survey, resource, findings);
        }
    }
}

/// The share is a risk before the entry leads to it, so correcting the entry brings no new warning.
fn check_unregistered_file(survey: &Survey, resource: usize, findings: &mut Findings<'_>) {
    let path = survey.right_configuration_path(resource);
    let file =
        path.filter(|path| survey.path_kind(path) == PathKind::Unc).and_then(|path| survey.file_at(path, 0));
    if let Some(file) = file {
        report_share(survey, resource, &file.path.value, file.path.place, findings);
    }
}

fn report_share(survey: &Survey, resource: usize, path: &str, place: Place, findings: &mut Findings<'_>) {
    let message =
        format!("the configuration file `{path}` is on a file share, which the cluster does not monitor");
    findings
        .report(&survey.resources[resource].name.value, place, message)
        .severity(Severity::Warning)
        .help(advise_copy(survey, resource));
}

fn advise_copy(survey: &Survey, resource: usize) -> String {
    let entry = survey.how_to_set_entry(resource, survey.only_configuration_file(resource));
    format!("copy the file to a shared disk of the role; then, {entry}")
}

fn check_configuration_path(
    survey: &Survey,
    resource: usize,
    found: &ConfigurationPathValue<'_>,
    findings: &mut Findings<'_>,
) {
    let facts = &survey.resources[resource];
    let (path, place) = (&found.value.data, found.value.place);
    let correct_path = survey.only_configuration_file(resource);
    let advice = advise_copy(survey, resource);
    match survey.path_kind(path) {
        PathKind::Local => {
            let message = format!(
                "the configuration file `{path}` is on a local disk ({}), so it does not fail over",
                survey.describe_missing_volume(path)
            );
            findings
                .report(&facts.name.value, place, message)
                .help(advice)
                .suggest(correct_path.map(|correct_path| Edit::registry_data(place, correct_path)));
        }
        PathKind::Disk(disk) if !survey.shares_group(disk, resource) => {
            let disk = &survey.resources[disk];
            let group = disk.group.map_or("another role", |group| &survey.groups[group].name.value);
            let message = format!(
                "the configuration file `{path}` is on `{}` in role `{group}`, not in the role of `{}`",
                disk.name.value, facts.name.value
            );
            let finding = findings.report(&facts.name.value, place, message);
            finding.help(advice).add_related(disk.name.place, "the disk");
            suggest_own_file(survey, resource, path, finding);
        }
        PathKind::Unc if survey.node_of_share(path).is_some() => {
            let message = format!(
                "the configuration file `{path}` is on a node's share, which is lost when that node fails"
            );
            findings
                .report(&facts.name.value, place, message)
                .help(advice)
                .suggest(correct_path.map(|correct_path| Edit::registry_data(place, correct_path)));
        }
        PathKind::Unc => report_share(survey, resource, path, place, findings),
        PathKind::Disk(_) | PathKind::ClusterStorage | PathKind::Relative | PathKind::Empty => {}
    }
}

/// Points a resource that reads the file of another SSIS to its own file, which a copy would overwrite.
fn suggest_own_file(survey: &Survey, resource: usize, wrong: &str, finding: &mut Finding) {
    let own =
        survey.ssis_configuration_in_other_role(resource).and(survey.right_configuration_path(resource));
    let Some((own, version)) = own.zip(survey.intended_version(resource)) else { return };
    finding.help(survey.how_to_set_entry(resource, Some(own)));

    // Two resources of one version share the entry, which is then right for the other one.
    let mut all = survey.ssis_resources().into_iter();
    if all.any(|other| other != resource && survey.intended_version(other) == Some(version)) {
        return;
    }
    let entries =
        survey.resources[resource].owners.iter().filter_map(|node| survey.path_value(*node, version));
    for entry in entries.filter(|entry| canonical(&entry.data) == canonical(wrong)) {
        finding.suggest(Edit::registry_data(entry.place, own));
    }
}

/// Reports an unclustered SSIS service whose configuration file is on a clustered disk, which only the owner
/// node can read.
fn check_unclustered_ssis(survey: &Survey, findings: &mut Findings<'_>) {
    for (node, version) in survey.unclustered_ssis_services() {
        let Some(entry) = survey.path_value(node, version) else { continue };
        let PathKind::Disk(disk) = survey.path_kind(&entry.data) else { continue };
        let (name, disk) = (&survey.nodes[node].name.value, &survey.resources[disk].name);
        let message = format!(
            "SSIS on `{name}` runs outside the cluster, and can read `{}` only while `{name}` owns `{}`",
            entry.data, disk.value
        );
        findings
            .report_about(Subject::Node, name, entry.place, message)
            .severity(Severity::Warning)
            .grade(Grade::Derived)
            .help("copy the file to a local disk of every node, set the ServiceConfigFile entry to that copy, then \
                 restart the SSIS service")
            .add_related(disk.place, "the clustered disk");
    }
}
