//! CLU027: SQL Server should depend on the disks of its databases.

use std::collections::BTreeSet;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::paths::PathKind;
use crate::survey::{ResourceType, Survey};
use crate::syntax::nearest::join_names;

pub(super) static RULE: Rule = rule! {
    code: "CLU027",
    name: "disks-outside-the-role",
    severity: Severity::Warning,
    subject: Resource,
    summary: "SQL Server should depend on the disks of its databases",
    grade: Grade::Derived,
    sources: &["wsfc:W-DISK-01"],
    page: include_str!("disks_outside_the_role.md"),
    harm: HarmDemonstration::None("an estate does not say on which disk a database is"),
    checks: &[Check::Estate(check_disks_outside_role)],
    effect: None,
    implies: [UnsimulatedFailure, HiddenDiskDependency],
    needs: [("depends-on", SameRole), ("type", SameRole), ("quorum-resource", WholeEstate)],
};

fn check_disks_outside_role(survey: &Survey, findings: &mut Findings<'_>) {
    let unused = unused_disks(survey);
    if unused.is_empty() {
        return;
    }
    for sql in survey.resources_of_type(ResourceType::SqlServer) {
        if survey.depends_on_disk(sql) {
            continue;
        }
        let outside: Vec<_> = unused
            .iter()
            .filter(|disk| !survey.shares_group(**disk, sql) && survey.may_hold_databases(sql, **disk))
            .map(|disk| &survey.resources[*disk].name)
            .collect();
        if outside.is_empty() {
            continue;
        }
        let name = &survey.resources[sql].name;
        let message = format!(
            "`{}` depends on no disk, and disks with volumes outside its role do not move with it: {}",
            name.value,
            join_names(&mut outside.iter().map(|disk| disk.value.as_str()))
        );
        let place = survey.document.resource[sql].value.depends_on.place().unwrap_or(name.place);
        let finding = findings.report(&name.value, place, message);
        finding.help("move the disks of its databases into its role, and make it depend on each");
        for disk in outside {
            finding.add_related(disk.place, "stays behind");
            let message = format!("`{}` does not move with `{}`", disk.value, name.value);
            finding.add_part(finding.own_cause().about(&disk.value), message);
        }
    }
}

/// Returns the disks with volumes that nothing depends on. Cluster Shared Volumes are excluded, because every
/// node can reach them.
fn unused_disks(survey: &Survey) -> Vec<usize> {
    let providers = survey
        .resources
        .iter()
        .flat_map(|one| one.depends_on.providers())
        .filter_map(|provider| provider.resource);
    let used: BTreeSet<usize> = providers.chain(survey.quorum_resource()).collect();
    let has_volume = |disk: &usize| {
        survey.document.resource[*disk]
            .value
            .volumes
            .iter()
            .any(|volume| survey.path_kind(&volume.value) != PathKind::ClusterStorage)
    };
    survey
        .resources_of_type(ResourceType::PhysicalDisk)
        .filter(|disk| !used.contains(disk))
        .filter(has_volume)
        .collect()
}
