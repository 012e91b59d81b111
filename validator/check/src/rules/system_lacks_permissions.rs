//! CLU043: `NT AUTHORITY\SYSTEM` should have the SQL Server permissions that automatic failover needs, on
//! every replica.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::availability_group::SystemPermission;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::words::accounts::{LOCAL_SYSTEM_LOGIN, LOCAL_SYSTEM_SID};

pub(super) static RULE: Rule = rule! {
    code: "CLU043",
    name: "system-lacks-permissions",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the local system account should have its three permissions on every replica",
    grade: Grade::Documented,
    sources: &["ag:AG-90"],
    page: include_str!("system_lacks_permissions.md"),
    harm: HarmDemonstration::Scenario("scenarios/availability-groups/ag-90-system-lacks-permissions.toml"),
    checks: &[Check::Estate(check_system_permissions)],
    effect: None,
    implies: [NoFailoverTarget, BreaksFailover],
};

fn check_system_permissions(survey: &Survey, findings: &mut Findings<'_>) {
    for replica in &survey.replicas {
        let Some(missing) = replica.missing_permissions.as_ref().filter(|missing| !missing.is_empty()) else {
            continue;
        };
        let named = SystemPermission::NAMED.iter().filter(|(_, permission)| missing.contains(permission));
        let permissions = named.map(|(name, _)| *name).collect::<Vec<_>>().join(", ");
        let (group, name) = (&survey.resources[replica.availability_group].name.value, &replica.name.value);
        let message = format!(
            r"`{group}` cannot come online on replica `{name}`, because NT AUTHORITY\SYSTEM lacks {permissions} there"
        );
        findings
            .report(
                group,
                survey.document.replica[replica.document_index].value.granted_to_system.place(),
                message,
            )
            .caused_by([CauseId::new(CauseKind::NoPermissions).on(name)])
            .help(format!(
                "run this on that instance, with the name from SUSER_SNAME({LOCAL_SYSTEM_SID}) if Windows is \
                 not English: GRANT {permissions} TO [{LOCAL_SYSTEM_LOGIN}]"
            ));
    }
}
