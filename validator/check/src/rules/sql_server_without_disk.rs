//! CLU035: SQL Server should depend on a disk, if its role has one.

use super::wording::quoted_list;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU035",
    name: "sql-server-without-disk",
    severity: Severity::Warning,
    subject: Resource,
    summary: "SQL Server should depend on a disk, if its role has one",
    grade: Grade::Documented,
    sources: &["wsfc:W-DEP-09"],
    page: include_str!("sql_server_without_disk.md"),
    harm: HarmDemonstration::None("an estate does not say on which disk a database is"),
    checks: &[Check::Estate(check_sql_server_has_disk)],
    effect: None,
    implies: [Unworkable, SystemDatabasesLost, UnsimulatedFailure],
    needs: [("depends-on", SameRole), ("type", SameRole)],
};

fn check_sql_server_has_disk(survey: &Survey, findings: &mut Findings<'_>) {
    for sql in survey.resources_of_type(ResourceType::SqlServer).filter(|sql| !survey.depends_on_disk(*sql)) {
        let Some(role) = survey.resources[sql].group else { continue };
        let mut disks = survey.data_disks_in_role(role);
        disks.retain(|disk| survey.may_hold_databases(sql, *disk));
        if disks.is_empty() {
            continue;
        }
        let name = &survey.resources[sql].name;
        let message = format!(
            "`{}` depends on no disk, so it can start before {} and lose its databases at a move",
            name.value,
            quoted_list(disks.iter().map(|disk| &survey.resources[*disk].name.value))
        );
        let place = survey.document.resource[sql].value.depends_on.place().unwrap_or(name.place);
        let finding = findings
            .report(&name.value, place, message)
            .help("make it depend on each disk that holds its files");
        if let [only] = disks[..] {
            finding.suggest_dependency(survey, sql, only);
        }
    }
}
