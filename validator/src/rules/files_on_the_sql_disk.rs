//! SSIS029: the disks of SQL Server should not hold other files or shares.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, Harm, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = Rule {
    code: "SSIS029",
    name: "files-on-the-sql-disk",
    severity: Severity::Info,
    summary: "the disks of SQL Server should not hold other files or shares",
    grade: Grade::Documented,
    sources: &["ssis:D-07"],
    page: include_str!("files_on_the_sql_disk.md"),
    harm: Harm::None("this is advice on disk layout, and causes no failure by itself"),
    checks: &[Check::Estate(check)],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    let disks = disks_of_sql(survey);
    for resource in survey.ssis_resources() {
        for (disk, what) in survey.needed_disks(resource) {
            if disks.contains(&disk) {
                report(survey, resource, disk, &format!("keeps its {what} on"), Severity::Info, findings);
            }
        }
    }
    for share in survey.of_kind(ResourceType::FileServer) {
        for disk in disks.iter().filter(|disk| survey.requires(share, **disk)) {
            report(survey, share, *disk, "shares folders on", Severity::Warning, findings);
        }
    }
}

fn disks_of_sql(survey: &Survey) -> Vec<usize> {
    let servers =
        |group| survey.resources_in(group).filter(|of| survey.resources[*of].kind == ResourceType::SqlServer);
    survey
        .of_kind(ResourceType::PhysicalDisk)
        .filter(|disk| {
            let group = survey.resources[*disk].group;
            group.is_some_and(|group| servers(group).any(|sql| survey.requires(sql, *disk)))
        })
        .collect()
}

fn report(
    survey: &Survey,
    of: usize,
    disk: usize,
    does: &str,
    severity: Severity,
    findings: &mut Findings<'_>,
) {
    let (name, disk) = (&survey.resources[of].name, &survey.resources[disk].name);
    let message = format!("`{}` {does} `{}`, a disk of SQL Server", name.value, disk.value);
    findings
        .report(&name.value, name.place, message)
        .severity(severity)
        .help("move these files to a separate disk, as Microsoft recommends")
        .also(disk.place, "the disk");
}
