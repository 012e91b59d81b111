//! SSIS018: the registry checkpoint and every node must have the same configuration path.

use callboard_sim::model::version::SSIS_RELEASE_NAMES;

use crate::finding::suggestion::Edit;
use crate::finding::{Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, FilesWithoutEstate, HarmDemonstration, Rule};
use crate::survey::files::FileLocation;
use crate::survey::paths::{PathKind, canonical};
use crate::survey::registry::{RegistryValue, values};
use crate::survey::script::{Script, find_overwritten_edits};
use crate::survey::ssis::ConfigurationPathValue;
use crate::survey::{Survey, keys};

pub(super) static RULE: Rule = rule! {
    code: "SSIS018",
    name: "registry-copies-disagree",
    severity: Severity::Error,
    subject: Resource,
    summary: "the registry checkpoint and every node must have the same configuration path",
    grade: Grade::Derived,
    sources: &["seed:032", "seed:072", "tension:T4", "tension:T7", "ssis:S-18", "ssis:D-06", "wsfc:W-CHK-03"],
    page: include_str!("registry_copies_disagree.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/registry-key/s10-steps-to-the-letter.toml"),
    checks: &[
        Check::Estate(check_registry_copies),
        Check::Steps(check_overwritten_edits),
        Check::Together(check_exports_without_estate),
        Check::NeedsEstateForRegistry,
    ],
    effect: WrongConfiguration,
    implies: [ConcernsSsis],
    // The checkpoint that SSIS lacks would also make the registries of its nodes agree.
    fixed_with: "SSIS010",
    needs: [("checkpoint", WholeEstate)],
};

fn check_registry_copies(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        let Some(version) = survey.intended_version(resource) else { continue };
        let values = survey.configuration_path_values(resource, version);
        for node in
            survey.resources[resource].owners.iter().filter(|node| !survey.nodes[**node].registry_known)
        {
            let name = &survey.nodes[*node].name.value;
            findings.not_checked(name, SkipReason::Unknown, "the estate has no registry export for it");
        }
        let key = version.ssis_names().configuration_key;
        let replicated = survey
            .checkpoints_of(resource)
            .any(|checkpoint| keys::checkpoint_covers_key(&checkpoint.key.value, key));
        if let Some(empty) = survey.checkpoint_without_path_value(resource, version) {
            let name = &survey.resources[resource].name.value;
            let message = format!(
                "the checkpoint of `{}` has no configuration path, so SSIS loads its default file (event 274)",
                empty.key.value
            );
            findings
                .report(name, empty.key.place, message)
                .help(survey.how_to_set_entry(resource, survey.right_configuration_path(resource)));
        } else if let Some(copy) = survey.checkpointed_path_value(resource, version) {
            compare_with_checkpoint(survey, resource, copy, &values, findings);
        } else if let Some(reference) = baseline_configuration_path(survey, resource, &values) {
            compare_node_paths(survey, resource, reference, &values, replicated, findings);
        }
    }
}

/// Picks the configuration path that the others are compared with: one on shared storage, or else the owner
/// node's.
fn baseline_configuration_path<'a>(
    survey: &Survey,
    ssis: usize,
    values: &'a [ConfigurationPathValue<'a>],
) -> Option<&'a ConfigurationPathValue<'a>> {
    let shared = |found: &&ConfigurationPathValue<'_>| {
        !matches!(survey.path_kind(&found.value.data), PathKind::Local | PathKind::Empty | PathKind::Relative)
    };
    let owner = survey.resources[ssis].group.and_then(|group| survey.groups[group].owner);
    values.iter().find(shared).or_else(|| values.iter().find(|found| Some(found.node) == owner))
}

fn compare_with_checkpoint(
    survey: &Survey,
    ssis: usize,
    copy: &RegistryValue,
    values: &[ConfigurationPathValue<'_>],
    findings: &mut Findings<'_>,
) {
    let resource = &survey.resources[ssis].name.value;
    let correct_path = survey.right_configuration_path(ssis);
    for found in values.iter().filter(|found| canonical(&found.value.data) != canonical(&copy.data)) {
        let node = &survey.nodes[found.node].name.value;
        let message = format!(
            "the configuration path on `{node}` is {}, but the checkpoint will overwrite it with {}",
            describe_registry_data(&found.value.data),
            describe_registry_data(&copy.data)
        );
        findings
            .report(resource, found.value.place, message)
            .help(survey.how_to_set_entry(ssis, correct_path))
            .suggest(path_correction_edit(found.value, correct_path))
            .suggest(path_correction_edit(copy, correct_path))
            .add_related(copy.place, "the registry checkpoint");
    }
}

/// Describes the data of a registry value for a message.
fn describe_registry_data(data: &str) -> String {
    if data.trim().is_empty() { "an empty value (event 274)".to_owned() } else { format!("`{data}`") }
}

/// Creates a suggested edit that sets a registry value to the correct path of the SSIS configuration file, if
/// that path is known and the value differs from it.
fn path_correction_edit(value: &RegistryValue, correct_path: Option<&str>) -> Option<Edit> {
    let correct_path =
        correct_path.filter(|correct_path| canonical(correct_path) != canonical(&value.data))?;
    Some(Edit::registry_data(value.place, correct_path))
}

fn has_shared_file(survey: &Survey, path: &ConfigurationPathValue<'_>) -> bool {
    survey.file_at(&path.value.data, path.node).is_some_and(|file| !matches!(file.at, FileLocation::Local(_)))
}

fn compare_node_paths(
    survey: &Survey,
    ssis: usize,
    reference: &ConfigurationPathValue<'_>,
    values: &[ConfigurationPathValue<'_>],
    replicated: bool,
    findings: &mut Findings<'_>,
) {
    let resource = &survey.resources[ssis].name;
    let owner = survey.resources[ssis].group.and_then(|group| survey.groups[group].owner);
    let of_owner = survey.how_to_set_entry(ssis, survey.right_configuration_path(ssis));
    let has_other_ssis_path = |node| {
        survey
            .intended_version(ssis)
            .is_some_and(|version| survey.registry_points_at_other_ssis(ssis, version, node))
    };
    for node in survey.resources[ssis]
        .owners
        .iter()
        .filter(|node| survey.nodes[**node].registry_known && !has_other_ssis_path(**node))
    {
        let name = &survey.nodes[*node].name;
        let (severity, help) = match (replicated, Some(*node) == owner) {
            (_, true) => (Severity::Error, of_owner.as_str()),
            (true, false) => (
                Severity::Warning,
                "set the same path on this node, although the checkpoint restores it at the next failover",
            ),
            (false, false) => {
                (Severity::Error, "set the same path on every node, and add a registry checkpoint")
            }
        };
        match values.iter().find(|found| found.node == *node) {
            Some(found) if canonical(&found.value.data) != canonical(&reference.value.data) => {
                let other = &survey.nodes[reference.node].name.value;
                let message = format!(
                    "the configuration path on `{}` is {}, but on `{other}` it is {}",
                    name.value,
                    describe_registry_data(&found.value.data),
                    describe_registry_data(&reference.value.data)
                );
                let finding = findings.report(&resource.value, found.value.place, message);
                finding.severity(severity).add_related(reference.value.place, "the other node's value");

                // The node whose path leads to a shared file is the model for the other.
                if has_shared_file(survey, found) && !has_shared_file(survey, reference) {
                    finding
                        .help(survey.how_to_set_entry(ssis, Some(&found.value.data)))
                        .suggest(Edit::registry_data(reference.value.place, &found.value.data));
                } else {
                    finding.help(help).suggest(Edit::registry_data(found.value.place, &reference.value.data));
                }
            }
            Some(_) => {}
            None => {
                let message =
                    format!("`{}` has no registry entry for the SSIS configuration file", name.value);
                let finding = findings.report(&resource.value, name.place, message);
                finding
                    .severity(severity)
                    .help(help)
                    .add_related(reference.value.place, "the other node's value");
                for (value, label) in survey.misplaced_path_values(*node, &reference.value.key) {
                    finding.add_related(value.place, label);
                }
            }
        }
    }
}

/// Compares registry exports given without an estate, as if they came from the nodes of one cluster.
fn check_exports_without_estate(artefacts: &FilesWithoutEstate<'_>, findings: &mut Findings<'_>) {
    for row in &SSIS_RELEASE_NAMES {
        let entries = Survey::configuration_path_entries(row.version);
        let known: Vec<(&str, RegistryValue)> = artefacts
            .exports
            .iter()
            .filter_map(|(name, export)| {
                let is_entry = |value: &RegistryValue| {
                    entries.iter().any(|(key, of_entry)| value.has_key_and_name(key, of_entry))
                };
                Some((name.as_str(), values(export).iter().find(|value| is_entry(value))?.clone()))
            })
            .collect();
        let Some(((first_name, first), rest)) = known.split_first() else { continue };
        for (name, value) in rest.iter().filter(|(_, value)| canonical(&value.data) != canonical(&first.data))
        {
            let message = format!(
                "the configuration path in `{name}` is `{}`, but in `{first_name}` it is `{}`",
                value.data, first.data
            );
            findings
                .report_about(Subject::Node, *name, value.place, message)
                .severity(Severity::Warning)
                .help("set the same path on every node, unless a registry checkpoint restores it at failover")
                .add_related(first.place, "the other one");
        }
    }
}

/// Reports script steps that edit a checkpointed key while the resource is offline. The checkpoint overwrites
/// such an edit when the resource comes online.
fn check_overwritten_edits(survey: &Survey, script: &Script, findings: &mut Findings<'_>) {
    for ssis in survey.ssis_resources() {
        let name = &survey.resources[ssis].name.value;
        for edit in find_overwritten_edits(survey, script, ssis) {
            let message = format!(
                "`{name}` is offline, so the cluster will overwrite this registry change with its checkpoint"
            );
            findings.report(name, edit, message).help(
                "set the value before you add the checkpoint, or on the owner node while SSIS is online",
            );
        }
    }
}
