//! SSIS017: the registry value that locates the SSIS configuration file must be the full path of the shared
//! file.

use callboard_sim::model::version::SSIS_RELEASE_NAMES;

use super::version_skew::is_from_page;
use crate::artefact::registry_export::RegistryExport;
use crate::finding::suggestion::Edit;
use crate::finding::{Finding, Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::Survey;
use crate::survey::files::FileLocation;
use crate::survey::paths::{self, PathKind, Volumes, canonical, file_name};
use crate::survey::registry::{RegistryValue, values};
use crate::survey::ssis::ConfigurationPathValue;

pub(super) static RULE: Rule = rule! {
    code: "SSIS017",
    name: "registry-entry-misses-file",
    severity: Severity::Error,
    subject: Resource,
    summary: "the registry entry must be the full path of the shared configuration file",
    grade: Grade::Documented,
    sources: &["seed:030", "seed:072", "seed:079", "seed:082", "ssis:S-17"],
    page: include_str!("registry_entry_misses_file.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/entry-without-file-name.toml"),
    checks: &[
        Check::Estate(check_configuration_entry),
        Check::Registry(check_registry_export),
        Check::NeedsEstateForRegistry,
    ],
    effect: WrongConfiguration,
    implies: [ConcernsSsis],
};

/// Checks the entries that somebody has changed for SSIS outside the cluster. SSIS012 reports those on a clustered disk.
fn check_unclustered_entries(survey: &Survey, findings: &mut Findings<'_>) {
    for (node, version) in survey.unclustered_ssis_services() {
        let Some(value) = survey.path_value(node, version) else { continue };
        if paths::is_same_setup_path(&value.data, &version.default_configuration_file())
            || survey.stand_alone_file(node, version).is_some()
            || matches!(survey.path_kind(&value.data), PathKind::Disk(_))
        {
            continue;
        }

        let found = ConfigurationPathValue { node, value, named: !value.name.is_empty() };
        if let Some(finding) = check_configuration_path(survey, &found, findings) {
            finding.severity(Severity::Warning).help(
                "set the entry to the full path of a configuration file on this node, then restart the SSIS \
                 service; if the file exists, list it in the estate",
            );
        }
    }
}

fn check_configuration_entry(survey: &Survey, findings: &mut Findings<'_>) {
    if survey.ssis_resources().is_empty() {
        check_unclustered_entries(survey, findings);
    }
    for resource in survey.ssis_resources() {
        let name = &survey.resources[resource].name;
        let Some(version) = survey.intended_version(resource) else { continue };
        let owners = &survey.resources[resource].owners;
        if owners.iter().all(|node| !survey.nodes[*node].registry_known) {
            findings.not_checked(&name.value, SkipReason::Unknown, "the estate has no registry exports");
            continue;
        }
        let values = survey.configuration_path_values(resource, version);
        let correct_path = survey.right_configuration_path(resource);
        let unchanged = values.iter().all(|found| is_default_or_blank(&found.value.data));
        let advice = survey.how_to_set_entry(resource, correct_path);
        let key = version.ssis_names().configuration_key;
        let elsewhere: Vec<_> =
            owners.iter().flat_map(|node| survey.misplaced_path_values(*node, key)).collect();
        let edited = elsewhere
            .iter()
            .find(|(value, _)| !is_default_or_blank(&value.data) && is_from_page(&value.key))
            .map(|(value, _)| value.place);
        let remark = if edited.is_some() { "; the path was set in the key of SQL Server 2008" } else { "" };

        match values.first() {
            None => {
                let message = format!(
                    "no node has the registry entry `{key}`, so SSIS loads each node's local configuration \
                     file{remark}"
                );
                let place = elsewhere.first().map_or(name.place, |(value, _)| value.place);
                let finding =
                    findings.report(&name.value, place, message).help(advice).blame_outdated_page(edited);
                for (value, label) in elsewhere {
                    finding.add_related(value.place, label);
                }
            }
            Some(found) if unchanged => {
                let message = match found.value.data.trim().is_empty() {
                    true => "the ServiceConfigFile entry is empty, so SSIS loads each node's local file \
                             (event 274)"
                        .to_owned(),
                    false => format!(
                        "the ServiceConfigFile entry is still `{}`, so SSIS loads each node's local file",
                        found.value.data
                    ),
                };
                let finding = findings.report(&name.value, found.value.place, message + remark).help(advice);
                finding.blame_outdated_page(edited);
                suggest_correct_path(finding, &values, correct_path);
            }
            Some(_) => {
                for found in values.iter().filter(|found| !is_default_or_blank(&found.value.data)) {
                    if let Some(finding) = check_configuration_path(survey, found, findings) {
                        let hint = finding.help.take().filter(|_| correct_path.is_none());
                        finding.help(hint.map_or(advice.clone(), |hint| format!("{hint}; then, {advice}")));
                        suggest_correct_path(finding, &values, correct_path);
                    }
                }
            }
        }
    }
}

/// Returns whether the path of the SSIS configuration file is blank or the default, so that SSIS reads the
/// file on the local node.
fn is_default_or_blank(path: &str) -> bool {
    path.trim().is_empty() || Survey::release_of_default_file(path).is_some()
}

/// Adds suggested edits to a finding, which correct the path of the SSIS configuration file on every node
/// where it is wrong.
fn suggest_correct_path(
    finding: &mut Finding,
    values: &[ConfigurationPathValue<'_>],
    correct_path: Option<&str>,
) {
    for (found, correct_path) in values.iter().zip(std::iter::repeat(correct_path)) {
        let differs = |correct_path: &&str| canonical(correct_path) != canonical(&found.value.data);
        finding.suggest(
            correct_path
                .filter(differs)
                .map(|correct_path| Edit::registry_data(found.value.place, correct_path)),
        );
    }
}

/// Reports what is wrong with a non-default configuration path, and returns the finding if it is an error.
fn check_configuration_path<'f>(
    survey: &Survey,
    found: &ConfigurationPathValue<'_>,
    findings: &'f mut Findings<'_>,
) -> Option<&'f mut Finding> {
    let node = &survey.nodes[found.node].name.value;
    let (path, place) = (&found.value.data, found.value.place);
    let kind = survey.path_kind(path);
    let is_folder = survey.folders.iter().any(|folder| canonical(&folder.path.value) == canonical(path));
    let with_name = format!(r"add the file name: `{}\MsDtsSrvr.ini.xml`", path.trim_end_matches('\\'));
    let (message, help) = if !found.value.is_text {
        let message = format!("the ServiceConfigFile entry on `{node}` is not a string (REG_SZ): `{path}`");
        (message, "create the value again as a string; do not delete its key".to_owned())
    } else if path.trim() != path {
        let message =
            format!("the ServiceConfigFile entry on `{node}` starts or ends with a blank: `{path}`");
        (message, "write the path without blanks around it".to_owned())
    } else if path.contains('"') {
        let message = format!("the ServiceConfigFile entry on `{node}` contains quotation marks: `{path}`");
        (message, "remove the quotation marks".to_owned())
    } else if kind == PathKind::Relative {
        let message = format!("the ServiceConfigFile entry on `{node}` is not a full path: `{path}`");
        (message, "start the path with the drive letter of the shared disk".to_owned())
    } else if is_folder || path.ends_with(['\\', '/']) || !file_name(path).contains('.') {
        (format!("the ServiceConfigFile entry on `{node}` names a folder, not a file: `{path}`"), with_name)
    } else if is_file_missing(survey, kind, path, found.node) {
        let message = format!(
            "the ServiceConfigFile entry on `{node}` names the missing file `{path}`, so SSIS uses its \
             defaults (event 272)"
        );
        (message, "put the file on a shared disk of the role".to_owned())
    } else if !file_name(path).eq_ignore_ascii_case("MsDtsSrvr.ini.xml") {
        let message =
            format!("the configuration file is named `{}`, not `MsDtsSrvr.ini.xml`", file_name(path));
        let finding = findings.report_about(Subject::Node, node, place, message);
        finding.severity(Severity::Info).help("nothing to do, because any file name works");
        return None;
    } else {
        return None;
    };
    Some(findings.report_about(Subject::Node, node, place, message).help(help))
}

/// Returns whether a file is certainly missing. That is known only if the estate lists the files of its
/// volume.
fn is_file_missing(survey: &Survey, kind: PathKind, path: &str, node: usize) -> bool {
    let at = match kind {
        PathKind::Disk(disk) => FileLocation::Disk(disk),
        PathKind::Local => FileLocation::Local(node),
        PathKind::Unc => FileLocation::Share,
        PathKind::ClusterStorage | PathKind::Empty | PathKind::Relative => return false,
    };
    // Outside the cluster no other rule objects to a local path, and the simulation does not find an unlisted file.
    let is_own_file = kind == PathKind::Local && survey.ssis_resources().is_empty();
    survey.was_looked_for(at, path).unwrap_or_else(|| is_own_file || survey.has_complete_file_list(at))
        && !survey.may_have_unlisted_file(at, path)
        && survey.file_at(path, node).is_none()
}

/// Returns whether a value holds the SSIS configuration path of any release, in the 32-bit or 64-bit
/// registry.
fn is_configuration_path_of_any_release(value: &RegistryValue) -> bool {
    let key = value.key.to_lowercase().replace(r"software\wow6432node\", r"software\");
    SSIS_RELEASE_NAMES
        .iter()
        .flat_map(|row| Survey::configuration_path_entries(row.version))
        .any(|(entry, name)| entry.eq_ignore_ascii_case(&key) && name.eq_ignore_ascii_case(&value.name))
}

/// Checks a registry export without an estate: reports where the configuration path is stored, and any
/// obvious error in it.
fn check_registry_export(export: &RegistryExport, findings: &mut Findings<'_>) {
    let values = values(export);
    let mut checked: Vec<Place> = Vec::new();
    if !values.iter().any(is_configuration_path_of_any_release) {
        let message = "the export has no ServiceConfigFile entry, so SSIS loads its default file (event \
                       274, normal after setup)";
        findings.report_about(Subject::Other, "ServiceConfigFile", export.keys.first().map(|key| key.path.place), message)
            .severity(Severity::Info)
            .help(r"check that you exported the SSIS key, for SQL Server 2016 `HKLM\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS`");
    }
    for row in &SSIS_RELEASE_NAMES {
        let [key, named] = Survey::configuration_path_entries(row.version);
        let of_32_bit = key.0.replacen(r"SOFTWARE\", r"SOFTWARE\WOW6432Node\", 1);
        let is_there = values.iter().any(|value| {
            value.has_key_and_name(&key.0, &key.1) || value.has_key_and_name(&named.0, &named.1)
        });
        for value in values.iter().filter(|value| value.has_key_and_name(&of_32_bit, "") && !is_there) {
            let message = "the ServiceConfigFile entry is only in the 32-bit registry, which the 64-bit \
                           service does not read";
            findings
                .report_about(Subject::Other, &*value.key, value.place, message)
                .severity(Severity::Warning)
                .grade(Grade::Derived)
                .help(format!("set the entry in `{}`", key.0));
        }
        for (is_key, (path, name)) in [(true, key), (false, named)] {
            if let Some(value) = values.iter().find(|value| value.has_key_and_name(&path, &name))
                && !checked.contains(&value.place)
            {
                checked.push(value.place);
                check_exported_value(value, is_key, findings);
            }
        }
    }
}

fn check_exported_value(value: &RegistryValue, is_key: bool, findings: &mut Findings<'_>) {
    let shape = match is_key {
        true => format!("the configuration path (default value of the key `{}`)", value.key),
        false => format!("the configuration path (value `{}` of the key `{}`)", value.name, value.key),
    };
    let data = value.data.trim();
    let fault = if data.is_empty() {
        Some("it is empty, so SSIS loads its default file (event 274)")
    } else if data.contains('"') {
        Some("it contains quotation marks")
    } else if paths::kind(data, &Volumes::new()) == PathKind::Relative {
        Some("it is not a full path")
    } else if data.ends_with(['\\', '/']) || !file_name(data).contains('.') {
        Some("it names a folder, not a file")
    } else {
        None
    };
    let message = match fault {
        Some(fault) => format!("{shape} is `{data}`: {fault}"),
        None => format!("{shape} is `{data}`"),
    };
    let finding = findings.report_about(Subject::Other, &*value.key, value.place, message);
    match (fault, is_key) {
        (Some(_), _) => finding.help("set the entry to the full path of the file on the shared disk"),
        (None, true) => finding
            .severity(Severity::Info)
            .help("if SSIS is a cluster resource, use this key for its registry checkpoint"),
        (None, false) => finding
            .severity(Severity::Info)
            .grade(Grade::Derived)
            .help("add the registry checkpoint for the parent key, because a checkpoint cannot name a value"),
    };
}
