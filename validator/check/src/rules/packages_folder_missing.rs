//! SSIS013: the package folder must exist on the shared disk.

use crate::finding::suggestion::Edit;
use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::package_stores::{Existence, FileFolder, PathForm, ResolvedConfiguration};
use crate::survey::stores::StoreFolder;
use crate::survey::{ORIGINAL_PROCEDURE_PROFILE, Survey};
use crate::syntax::nearest::join_names;

pub(super) static RULE: Rule = rule! {
    code: "SSIS013",
    name: "packages-folder-missing",
    severity: Severity::Error,
    subject: Other,
    summary: "the package folder must exist on the shared disk",
    grade: Grade::Documented,
    sources: &["seed:068", "seed:080", "ssis:S-13"],
    page: include_str!("packages_folder_missing.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/package-folder/s13-folder-of-another-name.toml"),
    checks: &[Check::Estate(check_package_folders)],
    effect: WrongConfiguration,
    implies: [ConcernsSsis],
    // That checks the same package folder.
    hides: ["SSIS014"],
};

/// The name of the package folder in Microsoft's procedure (`seed:080`).
const DOCUMENTED_FOLDER_NAME: &str = "Packages";

fn check_package_folders(survey: &Survey, findings: &mut Findings<'_>) {
    for ssis in survey.ssis_resources() {
        let is_judged = |folder: &FileFolder| {
            folder.resolved.shared().is_some_and(|one| one.existence != Existence::Assumed)
        };
        if !survey.configurations_of(Some(ssis)).flat_map(|one| &one.file_folders).any(is_judged) {
            let why = "the estate lists no folders on the disks of its role";
            findings.not_checked(&survey.resources[ssis].name.value, SkipReason::Unknown, why);
        }
        check_folder_names(survey, ssis, findings);
    }

    for configuration in survey.ssis_configurations() {
        let has_usual_folder =
            configuration.resource.and_then(|ssis| survey.only_packages_folder(ssis)).is_some();
        for folder in &configuration.file_folders {
            // SSIS016 reports a path that is wrong whether or not its folder exists.
            let is_wrong_path = match (folder.resolved.form, configuration.resource) {
                (PathForm::Empty | PathForm::Quoted | PathForm::DriveRelative | PathForm::Variable, _)
                | (PathForm::Local | PathForm::Relative, Some(_)) => true,
                (PathForm::Disk(disk), Some(ssis)) => {
                    let is_missing =
                        folder.resolved.shared().is_some_and(|one| one.existence == Existence::Missing);
                    has_usual_folder && is_missing || !survey.shares_group(disk, ssis)
                }
                (PathForm::SharedVolume | PathForm::Share(_), _) | (_, None) => false,
            };
            if !is_wrong_path {
                check_existence(survey, configuration, folder, findings);
            }
        }
    }
}

fn check_folder_names(survey: &Survey, ssis: usize, findings: &mut Findings<'_>) {
    let stores = survey.store_folders(ssis);
    if stores.iter().any(has_documented_folder_name) {
        return;
    }

    let is_strict = survey.profile_for(ssis) == Some(ORIGINAL_PROCEDURE_PROFILE);
    for store in stores {
        let Some(folder) = store.folder else { continue };
        let message = format!(
            "the package folder `{}` is not named `{DOCUMENTED_FOLDER_NAME}`, as in Microsoft's procedure",
            store.path
        );
        findings
            .report(store.path, folder.path.place, message)
            .severity(if is_strict { Severity::Error } else { Severity::Info })
            .help("any name works if `StorePath` matches; only the profile seed-strict requires `Packages`");
    }
}

fn has_documented_folder_name(store: &StoreFolder<'_>) -> bool {
    store.folder.is_some() && store.name().eq_ignore_ascii_case(DOCUMENTED_FOLDER_NAME)
}

fn check_existence(
    survey: &Survey,
    configuration: &ResolvedConfiguration,
    folder: &FileFolder,
    findings: &mut Findings<'_>,
) {
    let path = &folder.written.value;
    let nodes_where = |existence| {
        let nodes =
            configuration.nodes.iter().filter(|node| folder.resolved.existence_on(**node) == existence);
        Vec::from_iter(nodes.map(|node| format!("`{}`", survey.nodes[*node].name.value)))
    };
    if !nodes_where(Existence::Unverified).is_empty() {
        report_doubt(folder, findings);
    }
    let lacking = nodes_where(Existence::Missing);
    if lacking.is_empty() {
        return;
    }

    let missing_on = |place: &str| format!("the package folder `{path}` does not exist on {place}");
    if let PathForm::Disk(disk) = folder.resolved.form {
        let name = &survey.resources[disk].name;
        findings
            .report(path, folder.written.place, missing_on(&format!("`{}`", name.value)))
            .help(missing_folder_help(survey, disk, path))
            .add_related(name.place, "the disk");
        return;
    }

    let (place, severity) = match folder.resolved.form {
        PathForm::SharedVolume => ("a Cluster Shared Volume".to_owned(), Severity::Error),
        PathForm::Share(_) => ("its share".to_owned(), Severity::Error),
        _ => (lacking.join(" and "), Severity::Warning),
    };
    let finding = findings.report(path, folder.written.place, missing_on(&place)).severity(severity);
    match survey.mistyped_folder(folder, &configuration.file_folders).map(|meant| &meant.path.value) {
        Some(meant) => finding
            .help(format!("set `StorePath` to `{meant}`, then {}", configuration.restart_advice()))
            .suggest(Edit::element_text(folder.written.place, meant)),
        None => finding
            .help("create the folder or correct `StorePath`; if the folder exists, list it in the estate"),
    };
}

fn report_doubt(folder: &FileFolder, findings: &mut Findings<'_>) {
    let path = &folder.written.value;
    let why = format!("the estate does not show whether the folder `{path}` exists");
    findings.not_checked(path, SkipReason::Unknown, why);

    if let Some(own) = folder.resolved.shared().and_then(|one| one.similar_server.as_ref()) {
        let message = format!("the server of `{path}` is outside the estate, and looks like `{own}`");
        findings.report(path, folder.written.place, message).severity(Severity::Warning).help(format!(
            "if you meant `{own}`, correct `StorePath`; if not, list the share as a `[[share]]`"
        ));
    }
}

fn missing_folder_help(survey: &Survey, disk: usize, path: &str) -> String {
    let create = format!("create `{path}` on the shared disk");
    let there = join_names(survey.folders_on(disk).map(|folder| folder.path.value.as_str()));
    if there.is_empty() {
        create
    } else {
        format!("{create}, or set `StorePath` to an existing folder ({there}) and restart SSIS")
    }
}
