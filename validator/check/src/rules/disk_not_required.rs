//! CLU036: SQL Server or another service should depend on each disk of its role.

use std::collections::BTreeSet;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU036",
    name: "disk-not-required",
    severity: Severity::Warning,
    subject: Resource,
    summary: "SQL Server or another service should depend on each disk of its role",
    grade: Grade::Documented,
    sources: &["wsfc:W-DEP-07", "wsfc:W-DEP-09"],
    page: include_str!("disk_not_required.md"),
    harm: HarmDemonstration::None("an estate does not say on which disk a database is"),
    checks: &[Check::Estate(check_disk_dependencies)],
    effect: None,
    needs: [("depends-on", SameRole), ("type", SameRole)],
};

fn check_disk_dependencies(survey: &Survey, findings: &mut Findings<'_>) {
    if !survey.name_problems.is_empty() {
        return;
    }
    for role in 0..survey.groups.len() {
        let sql =
            survey.resources_in(role).find(|one| survey.resources[*one].kind == ResourceType::SqlServer);
        // CLU035 reports an instance that depends on no disk.
        let Some(sql) = sql.filter(|sql| survey.depends_on_disk(*sql)) else { continue };
        let required = resources_needed_by_services(survey, role);
        let has_ssis = survey.resources_in(role).any(|one| survey.is_ssis(one));
        // SSIS007 reports a disk that holds packages.
        let has_packages = |disk: usize| has_ssis && !survey.document.resource[disk].value.folder.is_empty();
        let is_unused = |disk: &usize| {
            !required.contains(disk) && !has_packages(*disk) && survey.may_hold_databases(sql, *disk)
        };
        for disk in survey.data_disks_in_role(role).into_iter().filter(is_unused) {
            let (name, sql_name) = (&survey.resources[disk].name, &survey.resources[sql].name);
            let message = format!(
                "`{}` does not depend on `{}`, so a move can take that disk away while SQL Server writes to it",
                sql_name.value, name.value
            );
            findings
                .report(&name.value, name.place, message)
                .add_related(
                    survey.document.resource[sql].value.depends_on.place(),
                    "the dependencies of SQL Server",
                )
                .help(
                    "make SQL Server depend on the disk, or move the disk out of the role if it is not used",
                );
        }
    }
}

/// Returns the resources of a role that are not disks, and all that they depend on.
fn resources_needed_by_services(survey: &Survey, role: usize) -> BTreeSet<usize> {
    let mut unvisited: Vec<usize> = survey
        .resources_in(role)
        .filter(|one| survey.resources[*one].kind != ResourceType::PhysicalDisk)
        .collect();
    let mut required: BTreeSet<usize> = unvisited.iter().copied().collect();
    while let Some(next) = unvisited.pop() {
        let providers =
            survey.resources[next].depends_on.providers().filter_map(|provider| provider.resource);
        unvisited.extend(providers.filter(|provider| required.insert(*provider)));
    }
    required
}
