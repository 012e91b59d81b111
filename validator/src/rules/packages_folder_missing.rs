//! SSIS013: the package folder must exist on the shared disk.

use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::stores::StoreFolder;
use crate::survey::{ORIGINAL_PROCEDURE_PROFILE, Survey};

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
    for resource in survey.ssis_resources() {
        let stores = survey.store_folders(resource);
        if stores
            .iter()
            .all(|store| store.folder.is_none() && !survey.would_list_folder(store.disk, store.path))
        {
            let name = &survey.resources[resource].name.value;
            findings.not_checked(
                name,
                SkipReason::Unknown,
                "the estate lists no folders on the disks of its role",
            );
        }
        let has_documented_name = stores.iter().any(|store| has_documented_folder_name(store));
        for store in stores {
            check_package_folder(survey, resource, &store, has_documented_name, findings);
        }
    }
}

fn has_documented_folder_name(store: &StoreFolder<'_>) -> bool {
    store.folder.is_some() && store.name().eq_ignore_ascii_case(DOCUMENTED_FOLDER_NAME)
}

fn check_package_folder(
    survey: &Survey,
    ssis: usize,
    store: &StoreFolder<'_>,
    has_documented_name: bool,
    findings: &mut Findings<'_>,
) {
    let disk = &survey.resources[store.disk].name;
    match store.folder {
        Some(folder) if !has_documented_name => {
            let message = format!(
                "the package folder `{}` is not named `{DOCUMENTED_FOLDER_NAME}`, as in Microsoft's procedure",
                store.path
            );
            let strict = survey.profile_for(ssis) == Some(ORIGINAL_PROCEDURE_PROFILE);
            let severity = if strict { Severity::Error } else { Severity::Info };
            let help =
                "any name works if `StorePath` matches; only the profile seed-strict requires `Packages`";
            findings.report(store.path, folder.path.place, message).severity(severity).help(help);
        }
        Some(_) => {}
        // A folder `Packages` exists elsewhere, so `StorePath` is wrong, which SSIS016 reports.
        None if survey.only_packages_folder(ssis).is_some() => {}
        None if !survey.would_list_folder(store.disk, store.path) => {}
        None => {
            let message = format!("the package folder `{}` does not exist on `{}`", store.path, disk.value);
            let place: Place = store.place;
            let finding = findings.report(store.path, place, message);
            finding.help(missing_folder_help(survey, store)).add_related(disk.place, "the disk");
        }
    }
}

fn missing_folder_help(survey: &Survey, store: &StoreFolder<'_>) -> String {
    let there: Vec<&str> = survey.folders_on(store.disk).map(|folder| folder.path.value.as_str()).collect();
    match there.is_empty() {
        true => format!("create `{}` on the shared disk", store.path),
        false => format!(
            "create `{}` on the shared disk, or set `StorePath` to an existing folder ({})",
            store.path,
            there.join(", ")
        ),
    }
}
