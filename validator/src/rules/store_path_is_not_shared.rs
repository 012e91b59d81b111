//! SSIS016: `StorePath` must be the full path of the package folder on a shared disk.

use callboard_sim::impact::cause::{CauseId, CauseKind};

use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::service_configuration::{Folder, FolderKind};
use crate::finding::suggestion::Edit;
use crate::finding::{Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::paths::{PathKind, Volumes, canonical, has_drive, kind};

pub(super) static RULE: Rule = rule! {
    code: "SSIS016",
    name: "store-path-is-not-shared",
    severity: Severity::Error,
    subject: Resource,
    summary: "`StorePath` must be the full path of the package folder on a shared disk",
    grade: Grade::Documented,
    sources: &["seed:031", "seed:071", "ssis:S-16", "ssis:F-06"],
    page: include_str!("store_path_is_not_shared.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/package-folder/s14-relative-store-path.toml"),
    checks: &[
        Check::Estate(check_store_paths),
        Check::Alone(check_file_without_estate),
        Check::NeedsEstateForConfiguration,
    ],
    effect: WrongConfiguration,
    implies: [ConcernsSsis],
    // These check the intended package folder.
    hides: ["SSIS007", "SSIS013", "SSIS014"],
    needs: [("volumes", SameRole)],
};

fn check_store_paths(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        if survey
            .ssis_configuration_in_other_role(resource)
            .is_some_and(|file| file.folders(FolderKind::FileSystem).next().is_some())
        {
            let name = &survey.resources[resource].name;
            findings
                .report(
                    &name.value,
                    name.place,
                    format!(
                        "`{}` is pointed at the file of another SSIS resource, and so at its package folder",
                        name.value
                    ),
                )
                .help(
                    "give it its own configuration file on a disk of its role, and leave this one as it is",
                );
        }
        if survey.shared_configurations(resource).next().is_none() {
            let name = &survey.resources[resource].name.value;
            findings.not_checked(name, SkipReason::Unknown, "its configuration file is not in the estate");
        }
        for file in survey.shared_configurations(resource) {
            check_configuration_file(survey, resource, file, findings);
        }
    }
}

/// Notes a relative `StorePath` in a file without an estate. It can be correct, so this is only information.
fn check_file_without_estate(file: &ConfigurationFile, findings: &mut Findings<'_>) {
    for path in file.folders(FolderKind::FileSystem).filter_map(|folder| folder.location.as_ref()) {
        if kind(&path.value, &Volumes::default()) == PathKind::Relative {
            let message =
                format!("`StorePath` `{}` is relative, so each node has its own package folder", path.value);
            findings
                .report_about(Subject::File, &file.name, path.place, message)
                .severity(Severity::Info)
                .help("if SSIS is a cluster resource, write the full path of the folder on the shared disk");
        }
    }
}

/// The severity, message and help for an unsuitable `StorePath`.
struct PathProblem {
    severity: Severity,
    message: String,
    help: String,
}

fn check_configuration_file(
    survey: &Survey,
    ssis: usize,
    file: &ConfigurationFile,
    findings: &mut Findings<'_>,
) {
    let located: Vec<&Folder> =
        file.folders(FolderKind::FileSystem).filter(|folder| folder.location.is_some()).collect();
    let path = |folder: &Folder| folder.location.as_ref().map_or("", |path| &path.value).to_owned();
    let has_valid_path =
        located.iter().any(|folder| store_path_problem(survey, ssis, &path(folder)).is_none());
    let usual = survey.usual_packages_folder(ssis);
    let cause = CauseId::new(CauseKind::Rule(RULE.code)).of(&survey.resources[ssis].name.value);
    for folder in &located {
        let Some(fault) = store_path_problem(survey, ssis, &path(folder)) else { continue };
        let place = folder.location.as_ref().map_or(folder.place, |path| path.place);
        let severity = if has_valid_path { fault.severity.min(Severity::Warning) } else { fault.severity };
        let correct_path = usual.as_deref().filter(|_| !path(folder).trim().is_empty());
        let help = match correct_path {
            Some(correct_path) => {
                format!("set `StorePath` to `{correct_path}`, then restart the SSIS resource")
            }
            None => fault.help,
        };
        findings
            .report_about(Subject::File, &file.name, place, fault.message)
            .caused_by([cause.clone().about(folder.title())])
            .severity(severity)
            .help(help)
            .suggest(correct_path.map(|correct_path| Edit::element_text(place, correct_path)));
    }
}

fn store_path_problem(survey: &Survey, ssis: usize, path: &str) -> Option<PathProblem> {
    let error = |fact: String, help: &str| {
        Some(PathProblem { severity: Severity::Error, message: fact, help: help.to_owned() })
    };
    let advice =
        "set `StorePath` to a full path on a shared disk of the role, then restart the SSIS resource";
    match survey.path_kind(path) {
        _ if path.contains('"') => error(format!("`StorePath` `{path}` contains quotation marks"), advice),
        PathKind::Empty => error("`StorePath` is empty".to_owned(), advice),
        PathKind::Relative if has_drive(path.trim()) => error(
            format!("`StorePath` `{path}` is relative, because it has no backslash after the drive letter"),
            advice,
        ),
        PathKind::Relative => error(
            format!("`StorePath` `{path}` is relative, so each node has its own package folder"),
            advice,
        ),
        PathKind::Local => error(
            format!(
                "`StorePath` `{path}` is on a local disk ({}), so the packages do not fail over",
                survey.describe_missing_volume(path)
            ),
            advice,
        ),
        PathKind::Unc => unc_path_problem(survey, path),
        PathKind::ClusterStorage => None,
        PathKind::Disk(disk) if !survey.shares_group(disk, ssis) => {
            let disk = &survey.resources[disk].name.value;
            error(format!("`StorePath` `{path}` is on `{disk}`, which is in another role"), advice)
        }
        PathKind::Disk(disk) => wrong_folder_problem(survey, ssis, disk, path),
    }
}

fn unc_path_problem(survey: &Survey, path: &str) -> Option<PathProblem> {
    match survey.node_of_share(path) {
        Some(node) => Some(PathProblem {
            severity: Severity::Error,
            message: format!(
                "`StorePath` `{path}` is on the node `{}`, so the packages are unavailable when it fails",
                survey.nodes[node].name.value
            ),
            help: "use a folder on a shared disk of the role".to_owned(),
        }),
        None => Some(PathProblem {
            severity: Severity::Warning,
            message: format!(
                "`StorePath` `{path}` is a network path, which Microsoft's procedure does not cover"
            ),
            help: "use a folder on a shared disk of the role, or check who can reach it with `callboard hop`"
                .to_owned(),
        }),
    }
}

/// Detects a `StorePath` that points somewhere other than the role's existing `Packages` folder. If there is
/// no such folder, rule SSIS013 reports that instead.
fn wrong_folder_problem(survey: &Survey, ssis: usize, disk: usize, path: &str) -> Option<PathProblem> {
    let is_or_holds = |folder: &str| {
        let (folder, path) = (canonical(folder), canonical(path));
        path.strip_prefix(&folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('\\'))
    };
    if survey.folders_on(disk).any(|folder| is_or_holds(&folder.path.value)) {
        return None;
    }
    let missed = survey.only_packages_folder(ssis)?;
    let disk = &survey.resources[disk].name.value;
    let fact = match canonical(path).len() {
        2 => format!("`StorePath` `{path}` is the root of `{disk}`, not the folder `{missed}`"),
        _ => format!("`StorePath` `{path}` does not exist on `{disk}`; the package folder is `{missed}`"),
    };
    let help = format!("set `StorePath` to `{missed}`");
    Some(PathProblem { severity: Severity::Error, message: fact, help })
}
