//! SSIS029: the disks of SQL Server should not hold other files or shares.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "SSIS029",
    name: "files-on-the-sql-disk",
    severity: Severity::Info,
    subject: Resource,
    summary: "the disks of SQL Server should not hold other files or shares",
    grade: Grade::Documented,
    sources: &["ssis:D-07"],
    page: include_str!("files_on_the_sql_disk.md"),
    harm: HarmDemonstration::None("this is advice on disk layout, and causes no failure by itself"),
    checks: &[Check::Estate(check_files_on_sql_disks)],
    effect: None,
};

fn check_files_on_sql_disks(survey: &Survey, findings: &mut Findings<'_>) {
    let disks = sql_server_disks(survey);
    for resource in survey.ssis_resources() {
        for (disk, what) in survey.needed_disks(resource) {
            if disks.contains(&disk) {
                report_sql_disk_use(
                    survey,
                    resource,
                    disk,
                    &format!("keeps its {what} on"),
                    Severity::Info,
                    findings,
                );
            }
        }
    }
    for share in survey.resources_of_type(ResourceType::FileServer) {
        for disk in disks.iter().filter(|disk| survey.requires(share, **disk)) {
            report_sql_disk_use(survey, share, *disk, "shares folders on", Severity::Warning, findings);
        }
    }
}

fn sql_server_disks(survey: &Survey) -> Vec<usize> {
    let servers =
        |group| survey.resources_in(group).filter(|of| survey.resources[*of].kind == ResourceType::SqlServer);
    survey
        .resources_of_type(ResourceType::PhysicalDisk)
        .filter(|disk| {
            let group = survey.resources[*disk].group;
            group.is_some_and(|group| servers(group).any(|sql| survey.requires(sql, *disk)))
        })
        .collect()
}

fn report_sql_disk_use(
    survey: &Survey,
    resource: usize,
    disk: usize,
    usage: &str,
    severity: Severity,
    findings: &mut Findings<'_>,
) {
    let (name, disk) = (&survey.resources[resource].name, &survey.resources[disk].name);
    let message = format!("`{}` {usage} `{}`, a disk of SQL Server", name.value, disk.value);
    findings
        .report(&name.value, name.place, message)
        .severity(severity)
        .help("move these files to a separate disk, as Microsoft recommends, and update their paths and dependencies")
        .add_related(disk.place, "the disk");
}
