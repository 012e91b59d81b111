//! CLU062: some replica of a group should be preferred for backups.

use callboard_sim::model::availability_group::BackupPreference;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::replicas::ReplicaFacts;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU062",
    name: "no-replica-for-backups",
    severity: Severity::Warning,
    subject: Resource,
    summary: "some replica of a group should be preferred for backups",
    grade: Grade::Documented,
    sources: &["ag:AG-133"],
    page: include_str!("no_replica_for_backups.md"),
    harm: HarmDemonstration::None("backup jobs are not simulated; `what-if` says when they are skipped"),
    checks: &[Check::Estate(check_backups)],
    effect: None,
    implies: [MinorLeftBehind],
};

fn check_backups(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let Some(primary) = survey.initial_primary(group) else { continue };
        let preference = survey.backup_preference(group);
        let has_candidate = |primary: &ReplicaFacts| {
            survey.replicas_of(group).any(|replica| {
                preference
                    .admits(replica.document_index == primary.document_index, survey.backup_priority(replica))
            })
        };
        let mut primaries = [primary].into_iter().chain(survey.automatic_failover_partners(group));
        let Some(unserved) = primaries.find(|one| !has_candidate(one)) else { continue };
        let when = if unserved.document_index == primary.document_index {
            String::new()
        } else {
            format!("after a failover to `{}`, ", unserved.name.value)
        };
        let name = &survey.resources[group].name;
        let candidates = if preference == BackupPreference::SecondaryOnly { "secondary" } else { "replica" };
        let message = format!(
            "{when}no replica of `{}` is preferred for backups, so jobs that honor the preference skip its databases and report success",
            name.value
        );
        let stated = survey.document.resource[group].value.automated_backup_preference.place();
        findings.report(&name.value, stated.unwrap_or(name.place), message).help(format!(
            "give a {candidates} a `backup-priority` above 0, or set `automated-backup-preference` to PRIMARY"
        ));
    }
}
