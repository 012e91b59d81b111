//! CLU033: disks that can be on one node should have different drive letters.

use std::collections::BTreeMap;

use crate::finding::{Findings, Grade, Severity, SkipReason};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::identifiers::{DuplicateIdentifier, UniqueIdentifierKind};
use crate::survey::unknown::EstateTableRef;

pub(super) static RULE: Rule = rule! {
    code: "CLU033",
    name: "duplicate-drive-letter",
    severity: Severity::Warning,
    subject: Resource,
    summary: "disks that can be on one node should have different drive letters",
    grade: Grade::Derived,
    sources: &["wsfc:W-DISK-03"],
    page: include_str!("duplicate_drive_letter.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/duplicate-drive-letter.toml"),
    checks: &[Check::Estate(check_duplicate_drive_letters)],
    effect: NoStart,
    implies: [Unworkable, Duplicate],
};

fn check_duplicate_drive_letters(survey: &Survey, findings: &mut Findings<'_>) {
    for clash in survey.identifier_problems().duplicates_of_kind(UniqueIdentifierKind::Volume) {
        check_disks_sharing_volume(survey, clash, findings);
    }
}

/// Reports each disk whose drive letter an earlier disk also has, if both can be on the same node.
fn check_disks_sharing_volume(survey: &Survey, clash: &DuplicateIdentifier, findings: &mut Findings<'_>) {
    let mut first_on: BTreeMap<usize, usize> = BTreeMap::new();
    for (position, &disk) in clash.resources.iter().enumerate() {
        let Some(role) = survey.resources[disk].group else { continue };
        let earlier: Vec<(usize, usize)> = survey
            .possible_owners_of_role(role)
            .iter()
            .map(|node| (*node, *first_on.entry(*node).or_insert(position)))
            .filter(|(_, first)| *first != position)
            .collect();
        let is_together = |first: usize| are_on_same_node(survey, clash.resources[first], disk);
        let Some(&(node, first)) = earlier.iter().find(|(_, first)| is_together(*first)).or(earlier.first())
        else {
            continue;
        };
        let (other, volume) = (clash.resources[first], &clash.value);
        let [name, other_name] = [disk, other].map(|one| &survey.resources[one].name.value);
        let wanted = [disk, other].map(|one| survey.should_be_online(one));
        let (severity, consequence) = if wanted.contains(&Some(false)) {
            (Severity::Info, "so they cannot be online on one node".to_owned())
        } else if is_together(first) {
            let severity = if wanted.contains(&None) { Severity::Warning } else { Severity::Error };
            (severity, "and they are on one node, so one of them does not get it".to_owned())
        } else if [disk, other].iter().any(|one| has_unknown_possible_owners(survey, *one)) {
            findings.not_checked(name, SkipReason::Unknown, "`possible-owners` was not read");
            continue;
        } else {
            (
                Severity::Warning,
                format!("so one of them loses it when both are on `{}`", survey.nodes[node].name.value),
            )
        };
        findings
            .report(
                name,
                clash.source_locations[position],
                format!("`{other_name}` and `{name}` both have `{volume}`, {consequence}"),
            )
            .about(volume)
            .severity(severity)
            .add_related(clash.source_locations[first], "also used here")
            .help("give one disk another drive letter, or give their roles different possible owners");
    }
}

/// Returns whether two disks are in one role, or in roles with the same stated owner.
fn are_on_same_node(survey: &Survey, disk: usize, other: usize) -> bool {
    let owner = |one: usize| survey.groups[survey.resources[one].group?].owner;
    survey.shares_group(disk, other) || owner(disk).is_some() && owner(disk) == owner(other)
}

fn has_unknown_possible_owners(survey: &Survey, disk: usize) -> bool {
    let mut members = survey.resources[disk].group.into_iter().flat_map(|role| survey.resources_in(role));
    members.any(|one| survey.is_unknown(EstateTableRef::Resource(one), "possible-owners"))
}
