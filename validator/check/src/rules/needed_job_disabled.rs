//! CLU059: a job that a group needs should be enabled on each replica.

use callboard_sim::model::server_object::Cost;

use super::wording::quoted_list;
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU059",
    name: "needed-job-disabled",
    severity: Severity::Warning,
    subject: ServerObject,
    summary: "a job that a group needs should be enabled on each replica",
    grade: Grade::Documented,
    sources: &["ag:AG-130"],
    page: include_str!("needed_job_disabled.md"),
    harm: HarmDemonstration::None("jobs are not simulated; `what-if` names those that do not run"),
    checks: &[Check::Estate(check_jobs)],
    effect: None,
    implies: [LeftBehind],
};

fn check_jobs(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        for job in survey.server_objects_of(group) {
            let disabled = job.differences_costing(Cost::ManualStep);
            let replicas: Vec<&String> =
                disabled.map(|(on, _)| &survey.replica_at(group, on).name.value).collect();
            if replicas.is_empty() {
                continue;
            }
            let name = &survey.resources[group].name.value;
            let primary = survey.initial_primary(group).filter(|_| !survey.is_primary_unknown(group));
            let when = match primary.map(|one| &one.name.value).filter(|one| replicas.contains(one)) {
                Some(primary) => format!("now, because `{primary}` is the primary of `{name}`"),
                None => format!("while `{name}` is there"),
            };
            let message = format!(
                "job `{}` is disabled on {}: it does not run {when}",
                job.name.value,
                quoted_list(replicas.into_iter())
            );
            findings
                .report(&job.name.value, job.name.place, message)
                .help("enable the job after each failover; or enable it everywhere, and let its first step check for the primary role");
        }
    }
}
