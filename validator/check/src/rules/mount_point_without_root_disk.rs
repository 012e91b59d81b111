//! CLU037: a mounted volume should depend on the disk that holds its folder.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::paths::{self, PathKind};

pub(super) static RULE: Rule = rule! {
    code: "CLU037",
    name: "mount-point-without-root-disk",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a mounted volume should depend on the disk that holds its folder",
    grade: Grade::Documented,
    sources: &["wsfc:W-DEP-03"],
    page: include_str!("mount_point_without_root_disk.md"),
    harm: HarmDemonstration::None("the folders of mounted volumes are not simulated"),
    checks: &[Check::Estate(check_mount_points)],
    effect: None,
    implies: [UnsimulatedFailure],
};

fn check_mount_points(survey: &Survey, findings: &mut Findings<'_>) {
    for disk in (0..survey.resources.len()).filter(|one| survey.is_data_disk(*one)) {
        let name = &survey.resources[disk].name.value;
        for volume in &survey.document.resource[disk].value.volumes {
            let Some(root) = root_disk(survey, disk, &volume.value) else { continue };
            let root_name = &survey.resources[root].name.value;
            let (fact, help) = if !survey.shares_group(disk, root) {
                (
                    format!("which is in role `{}` and can be on another node", survey.group_name(root)),
                    "put both disks into one role, and make the mounted one depend on the other",
                )
            } else if survey.dependencies_are_known(disk) && !survey.requires(disk, root) {
                (
                    "but does not depend on it, so its path can be missing while it is online".to_owned(),
                    "make the mounted disk depend on the disk that holds its folder",
                )
            } else {
                continue;
            };
            let message = format!("`{name}` is mounted at `{}` on `{root_name}`, {fact}", volume.value);
            findings.report(name, volume.place, message).help(help);
        }
    }
}

/// Finds the other clustered disk that holds the folder of a mount point. If several have that drive letter,
/// one in the same role is preferred.
fn root_disk(survey: &Survey, disk: usize, mount_point: &str) -> Option<usize> {
    let path = paths::normalize_volume_path(mount_point);
    let (parent, _) = path.rsplit_once('\\')?;
    let PathKind::Disk(root) = survey.path_kind(parent) else { return None };
    let has_parent = |one: &usize| {
        survey.document.resource[*one]
            .value
            .volumes
            .iter()
            .map(|volume| paths::normalize_volume_path(&volume.value))
            .any(|volume| {
                parent.strip_prefix(&volume).is_some_and(|rest| rest.is_empty() || rest.starts_with('\\'))
            })
    };
    let in_role = || survey.resources_in(survey.resources[disk].group?).find(has_parent);
    Some(if survey.shares_group(disk, root) { root } else { in_role().unwrap_or(root) })
        .filter(|root| *root != disk)
}
