//! SSIS016: `StorePath` must be the full path of the package folder on a shared disk.

use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::service_configuration::{FolderKind, unused_folder_name};
use crate::finding::Finding;
use crate::finding::suggestion::Edit;
use crate::finding::{ACCEPT_IT, Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::package_stores::{Existence, FileFolder, PathForm, ResolvedConfiguration, StoreServer};
use crate::survey::paths::{PathKind, Volumes, canonical, expand, kind, path_behind_administrative_share};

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
    }

    for configuration in survey.ssis_configurations() {
        check_configuration(survey, configuration, findings);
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

/// The reason why a `StorePath` is unsuitable.
struct PathProblem {
    severity: Severity,
    /// The end of the message, which begins with the path.
    predicate: String,
    /// Whether a fix may change the path. Other services may use a share, or the disk of another role.
    may_be_replaced: bool,
}

impl PathProblem {
    fn replaceable(predicate: impl Into<String>) -> PathProblem {
        PathProblem { severity: Severity::Error, predicate: predicate.into(), may_be_replaced: true }
    }

    fn for_a_person(severity: Severity, predicate: impl Into<String>) -> PathProblem {
        PathProblem { severity, predicate: predicate.into(), may_be_replaced: false }
    }
}

fn check_configuration(survey: &Survey, configuration: &ResolvedConfiguration, findings: &mut Findings<'_>) {
    let folders = &configuration.file_folders;
    let is_unused = |path: &str| !folders.iter().any(|folder| folder.resolved.leads_to(path));
    let problems: Vec<_> = match configuration.resource {
        Some(ssis) => {
            let usual = survey.only_packages_folder(ssis).map(|path| UsualFolder {
                path,
                is_unused: is_unused(path),
                has_packages: has_packages(survey, path),
            });
            folders.iter().map(|folder| problem_in_role(survey, ssis, folder, usual)).collect()
        }
        None => {
            let names = survey.access_points_of_unclustered_ssis();
            folders.iter().map(|folder| problem_outside_cluster(survey, &names, folder)).collect()
        }
    };
    if problems.iter().all(Option::is_none) {
        check_main_folder_is_listed(survey, configuration, findings);
    }

    let is_further_folder = configuration.resource.is_none() || problems.iter().any(Option::is_none);
    // Two folders with one path would show the same packages, so only one folder can get the usual path.
    let mut free_path = configuration
        .resource
        .and_then(|ssis| survey.usual_packages_folder(ssis))
        .filter(|path| is_unused(path));

    let mut unlisted = unlisted_packages_folder(survey, configuration);
    for (folder, problem) in folders.iter().zip(problems) {
        let Some(problem) = problem else { continue };
        let written = &folder.written;
        let message = match folder.resolved.form {
            PathForm::Empty => format!("`StorePath` {}", problem.predicate),
            _ => format!("`StorePath` `{}` {}", written.value, problem.predicate),
        };
        let finding = findings
            .report_about(Subject::File, &configuration.file.name, written.place, message)
            .caused_by(configuration.causes(survey, RULE.code, &folder.title, &configuration.nodes))
            .severity(if is_further_folder { Severity::Warning } else { problem.severity });

        if is_spare_default(survey, configuration, folder) {
            finding.severity(Severity::Warning).help(format!(
                "check that the folder is empty on each node, remove its entry, then {}",
                configuration.restart_advice()
            ));
            continue;
        }
        if let Some(path) = path_on_own_disk(survey, configuration, folder).filter(|path| is_unused(path)) {
            free_path.take_if(|free| canonical(free) == canonical(&path));
            finding.help(format!("set `StorePath` to `{path}`, then {}", configuration.restart_advice()));
            finding.suggest(Edit::element_text(written.place, &path));
            continue;
        }
        if let Some(path) = unlisted.take() {
            let all = configuration.file.configuration.as_ref().map_or(&[][..], |file| &file.folders);
            let title = unused_folder_name("File System", all);
            finding.message += &format!(", and the role's own folder `{path}` is not listed");
            finding.help(format!(
                "add a folder whose `StorePath` is `{path}`, then {}",
                configuration.restart_advice()
            ));
            finding.suggest(Edit::add_folder(folder.start_tag, FolderKind::FileSystem, &title, path));
            continue;
        }
        let Some(path) = free_path.take_if(|_| problem.may_be_replaced) else {
            advise_person(finding, configuration, folder);
            continue;
        };
        let nodes = if folder.resolved.shared().is_some() { "" } else { " on each node" };
        let stays_served =
            configuration.resource.is_some_and(|ssis| is_served_by_its_role(survey, ssis, folder));
        let copy = (may_have_packages(configuration, folder) && !stays_served)
            .then(|| format!("copy the packages from `{}`{nodes} to `{path}`", written.value));
        let edit = match &copy {
            Some(copy) => format!("{copy}, set `StorePath` to that folder"),
            None => format!("set `StorePath` to `{path}`"),
        };
        finding.help(format!("{edit}, then {}", configuration.restart_advice()));
        finding.suggest(Edit::element_text(written.place, &path)).manual_step = copy;
    }
}

/// Returns the path of a folder on a disk of the SSIS role, if `StorePath` reaches it through a node, as in `\\N1\S$`.
fn path_on_own_disk(
    survey: &Survey,
    configuration: &ResolvedConfiguration,
    folder: &FileFolder,
) -> Option<String> {
    let PathForm::Share(StoreServer::Node(_)) = folder.resolved.form else { return None };
    let path = path_behind_administrative_share(&folder.resolved.shared()?.path)?;
    let behind = survey.resolve_store_path(&path);
    let PathForm::Disk(disk) = behind.form else { return None };
    let exists = behind.shared()?.existence != Existence::Missing;
    (exists && survey.shares_group(disk, configuration.resource?)).then_some(path)
}

/// Names a folder with packages that a file leaves out, although all its own folders are right.
fn check_main_folder_is_listed(
    survey: &Survey,
    configuration: &ResolvedConfiguration,
    findings: &mut Findings<'_>,
) {
    let file = &configuration.file;
    let Some(ssis) = configuration.resource.filter(|_| file.problems.is_empty()) else { return };
    if !configuration.file_folders.iter().all(|folder| survey.fails_over_with(ssis, folder)) {
        return;
    }

    let Some(path) = survey.main_package_folder(ssis, Some(file)) else { return };
    let is_stated =
        survey.intended_configuration_for(ssis).is_some_and(|intent| intent.store_path.text().is_some());
    let is_listed = configuration.file_folders.iter().any(|folder| folder.resolved.leads_to(&path));
    if is_stated || is_listed || !has_packages(survey, &path) {
        return;
    }

    let message = format!("`{path}` holds packages, but no `StorePath` leads to it");
    findings.report_about(Subject::File, &file.name, file.place(), message).severity(Severity::Warning).help(
        format!(
            "add a folder whose `StorePath` is `{path}`, then {}; or move the packages to a listed store",
            configuration.restart_advice()
        ),
    );
}

/// Returns the `Packages` folder of the role, if SSIS is meant to serve it but lists only shares of other servers.
fn unlisted_packages_folder<'a>(
    survey: &'a Survey,
    configuration: &ResolvedConfiguration,
) -> Option<&'a str> {
    let ssis = configuration.resource?;
    let path = survey.only_packages_folder(ssis).filter(|path| has_packages(survey, path))?;
    let is_stated =
        survey.intended_configuration_for(ssis).is_some_and(|one| one.store_path.text().is_some());
    let is_other_share = |one: &FileFolder| {
        matches!(one.resolved.form, PathForm::Share(server) if !matches!(server, StoreServer::Node(_)))
            && !one.resolved.leads_to(path)
    };
    let folders = &configuration.file_folders;
    (!is_stated && folders.iter().all(is_other_share) && !survey.is_old_copy(ssis, path, folders))
        .then_some(path)
}

fn has_packages(survey: &Survey, path: &str) -> bool {
    survey.folders.iter().any(|folder| folder.path.value == path && folder.has_packages())
}

/// Whether a folder is Setup's unused one, beside another that fails over and is all that SSIS must serve.
fn is_spare_default(survey: &Survey, configuration: &ResolvedConfiguration, folder: &FileFolder) -> bool {
    let Some(ssis) = configuration.resource.filter(|ssis| survey.is_unused_setup_folder(*ssis, folder))
    else {
        return false;
    };
    let stated = survey.intended_configuration_for(ssis).and_then(|intent| intent.store_path.text());
    let main =
        stated.map(str::to_owned).or_else(|| survey.main_package_folder(ssis, Some(&configuration.file)));
    let mut working = configuration.file_folders.iter().filter(|other| survey.fails_over_with(ssis, other));
    main.is_some_and(|path| {
        working.any(|other| other.written.value == path || other.resolved.leads_to(&path))
    })
}

/// Whether a folder could hold packages. A typed estate rarely lists the local folders of its nodes.
fn may_have_packages(configuration: &ResolvedConfiguration, folder: &FileFolder) -> bool {
    matches!(folder.resolved.form, PathForm::Local | PathForm::Relative)
        || configuration.nodes.iter().any(|node| folder.resolved.existence_on(*node) != Existence::Missing)
}

/// Whether a folder is on the disk of another role, whose own SSIS lists it. Its packages belong to that role.
fn is_served_by_its_role(survey: &Survey, ssis: usize, folder: &FileFolder) -> bool {
    let PathForm::Disk(disk) = folder.resolved.form else { return false };
    let mut listed = survey.configurations_in_other_role(ssis, disk).flat_map(|other| &other.file_folders);
    listed.any(|other| other.resolved.leads_to(&folder.written.value))
}

/// Adds the advice for a path that no automatic fix may change.
fn advise_person(finding: &mut Finding, configuration: &ResolvedConfiguration, folder: &FileFolder) {
    const TARGET: &str = "a folder of their own on a shared disk of the role";
    let edit = match folder.resolved.form {
        PathForm::Share(StoreServer::AccessPoint(_) | StoreServer::Outside | StoreServer::Unknown) => {
            finding.help(
                format!("use a folder on a shared disk of the role, or check the share with `callboard hop` and {ACCEPT_IT}")
            );
            return;
        }
        _ if may_have_packages(configuration, folder) => {
            format!("copy the packages to {TARGET}, set `StorePath` to its full path")
        }
        _ => "set `StorePath` to the full path of an existing folder, or remove the entry".to_owned(),
    };
    finding.help(format!("{edit}, then {}", configuration.restart_advice()));
}

/// The existing folder `Packages` on the disks of the SSIS role.
#[derive(Clone, Copy)]
struct UsualFolder<'a> {
    path: &'a str,
    /// Whether no `StorePath` of the file leads to the folder.
    is_unused: bool,
    has_packages: bool,
}

fn problem_in_role(
    survey: &Survey,
    ssis: usize,
    folder: &FileFolder,
    usual: Option<UsualFolder<'_>>,
) -> Option<PathProblem> {
    Some(match folder.resolved.form {
        PathForm::Empty | PathForm::Quoted | PathForm::DriveRelative | PathForm::Variable => {
            problem_in_any_layout(survey, folder)?
        }
        // Such a folder is as local as any other on that node.
        PathForm::Share(StoreServer::Node(_)) => {
            PathProblem { may_be_replaced: true, ..problem_in_any_layout(survey, folder)? }
        }
        PathForm::Relative => {
            PathProblem::replaceable("is relative, so each node has its own package folder")
        }
        PathForm::Local => PathProblem::replaceable(format!(
            "is on a local disk ({}), so the packages do not fail over",
            survey.describe_missing_volume(&expand(&folder.written.value))
        )),
        PathForm::Share(_) => PathProblem::for_a_person(
            Severity::Warning,
            "is a network path, which Microsoft's procedure does not cover",
        ),
        PathForm::SharedVolume => return None,
        PathForm::Disk(disk) if !survey.shares_group(disk, ssis) => {
            let disk = &survey.resources[disk].name.value;
            PathProblem {
                severity: Severity::Error,
                predicate: format!(
                    "is on `{disk}`, which is in another role, so SSIS can open it only while both roles run on one node"
                ),
                may_be_replaced: is_served_by_its_role(survey, ssis, folder),
            }
        }
        PathForm::Disk(disk) => wrong_folder_problem(&survey.resources[disk].name.value, folder, usual?)?,
    })
}

/// Checks a folder of unclustered services, whose users connect to the network names in `names`.
///
/// A local folder is right for a single server. Where a failover leaves it behind, the simulation shows that.
fn problem_outside_cluster(survey: &Survey, names: &[usize], folder: &FileFolder) -> Option<PathProblem> {
    let PathForm::Disk(disk) = folder.resolved.form else { return problem_in_any_layout(survey, folder) };
    let name = names.first().filter(|_| !names.iter().any(|name| survey.shares_group(*name, disk)))?;

    let disk = &survey.resources[disk].name.value;
    let predicate = format!("is on `{disk}`, which does not move with `{}`", survey.host_name_of(*name)?);
    Some(PathProblem::for_a_person(Severity::Warning, predicate))
}

fn problem_in_any_layout(survey: &Survey, folder: &FileFolder) -> Option<PathProblem> {
    Some(match folder.resolved.form {
        PathForm::Empty => PathProblem::for_a_person(Severity::Error, "is empty"),
        PathForm::Quoted => PathProblem::replaceable("contains quotation marks"),
        PathForm::DriveRelative => {
            PathProblem::replaceable("is relative, because it has no backslash after the drive letter")
        }
        PathForm::Variable => PathProblem::for_a_person(
            Severity::Error,
            "is no full path, and callboard cannot tell where its variable leads",
        ),
        PathForm::Share(StoreServer::Node(node)) if survey.nodes.len() > 1 => {
            let node = &survey.nodes[node].name.value;
            let predicate = format!("is on the node `{node}`, so the packages are unavailable when it fails");
            PathProblem::for_a_person(Severity::Error, predicate)
        }
        PathForm::Relative
        | PathForm::Local
        | PathForm::Disk(_)
        | PathForm::SharedVolume
        | PathForm::Share(_) => return None,
    })
}

/// Detects a `StorePath` that points past the role's existing `Packages` folder. If there is no such folder, rule
/// SSIS013 reports a missing one instead.
fn wrong_folder_problem(disk: &str, folder: &FileFolder, usual: UsualFolder<'_>) -> Option<PathProblem> {
    let resolved = folder.resolved.shared()?;
    let missed = usual.path;
    let is_root = canonical(&resolved.path).ends_with(':');

    let predicate = match resolved.existence {
        Existence::Listed(_) | Existence::Unverified => return None,
        Existence::Implied | Existence::Assumed if !usual.is_unused || !usual.has_packages => return None,
        _ if is_root => format!("is the root of `{disk}`, not the folder `{missed}`"),
        Existence::Implied | Existence::Assumed => format!("is not the package folder `{missed}`"),
        Existence::Missing if usual.is_unused => {
            format!("does not exist on `{disk}`; the package folder is `{missed}`")
        }
        Existence::Missing => format!("does not exist on `{disk}`"),
    };
    Some(PathProblem::replaceable(predicate))
}
