//! CLU085: a log should wait for replication only if something reads it.

use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::server_object::{CdcJob, Difference};
use callboard_sim::model::version::SqlVersion;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::replicas::ReplicaFacts;
use crate::survey::{ResourceType, Survey};
use crate::words::names::same_name;

pub(super) static RULE: Rule = rule! {
    code: "CLU085",
    name: "log-waits-for-no-reader",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a log should wait for replication only if something reads it",
    grade: Grade::Derived,
    sources: &["ag:AG-132"],
    page: include_str!("log_waits_for_no_reader.md"),
    harm: HarmDemonstration::None("it is a state of the cluster, which `report` shows"),
    checks: &[Check::Estate(check_waits)],
    effect: None,
};

fn check_waits(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        let Some(primary) = survey.initial_primary(group) else { continue };
        let stated = &survey.document.replica[primary.document_index].value;
        let Some(wait) = stated.log_reuse_waits.iter().find(|wait| same_name(&wait.value, "REPLICATION"))
        else {
            continue;
        };
        let name = &survey.resources[group].name.value;
        if let Some((job, database)) = find_idle_capture_job(survey, group, primary) {
            let server = &primary.name.value;
            let message = format!(
                "the log of `{database}` waits for REPLICATION and keeps growing, because `{job}` does not run on `{server}`"
            );
            findings
                .report(name, wait.place, message)
                .help(format!("enable and start `{job}` on `{server}`"));
            continue;
        }

        let are_readers_known =
            stated.checked.iter().any(|check| same_name(&check.value, ReplicaCheck::Settings.name()));
        let replicated = &survey.document.resource[group].value.replicated_databases;
        let may_be_read = replicated.iter().any(|read| {
            stated.held_logs.is_empty()
                || stated.held_logs.iter().any(|held| same_name(&held.value, &read.value))
        });
        if !are_readers_known || may_be_read {
            continue;
        }

        let mut message = format!(
            "a log in `{name}` waits for REPLICATION, but its database is neither published nor captured, \
             so it keeps growing"
        );
        let mut remedy = "and remove what is left of its replication";
        // Mirroring to Fabric waits under the same name, and the query does not read it.
        if survey.replica_release(primary) >= Some(SqlVersion::Sql2025) {
            message += " unless it is mirrored to Microsoft Fabric";
            remedy =
                "and remove what is left of its replication only if is_data_lake_replication_enabled is 0";
        }
        findings
            .report(name, wait.place, message)
            .help(format!("find it by log_reuse_wait_desc in sys.databases, {remedy}"));
    }
}

/// Returns a capture job that is disabled on the primary, with its database.
fn find_idle_capture_job<'a>(
    survey: &'a Survey,
    group: usize,
    primary: &ReplicaFacts,
) -> Option<(&'a str, &'a str)> {
    let position = survey.replicas_of(group).position(|one| one.document_index == primary.document_index)?;
    let held_logs = &survey.document.replica[primary.document_index].value.held_logs;

    survey.jobs_differing_on(group, position).find_map(|(name, difference)| {
        let job = CdcJob::named(name).filter(|job| job.job_type == "capture")?;
        let is_held =
            held_logs.is_empty() || held_logs.iter().any(|held| same_name(&held.value, job.database));
        (difference == Difference::Disabled && is_held).then_some((name, job.database))
    })
}
