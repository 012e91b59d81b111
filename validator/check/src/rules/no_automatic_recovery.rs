//! CLU081: the cluster should notice and repair the failure of each resource of a role.

use std::collections::BTreeSet;

use super::wording::report_restart_action;
use crate::finding::{Findings, Grade, Severity, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU081",
    name: "no-automatic-recovery",
    severity: Severity::Warning,
    subject: Resource,
    summary: "the cluster should notice and repair the failure of each resource of a role",
    grade: Grade::Derived,
    sources: &["wsfc:W-RST-01", "wsfc:W-RST-05"],
    page: include_str!("no_automatic_recovery.md"),
    harm: HarmDemonstration::None("the table of failures in `report` shows it"),
    checks: &[
        Check::Estate(check_restart_actions),
        Check::Estate(check_health_checks),
        Check::Estate(check_persistent_states),
        Check::Estate(check_hang_recovery),
    ],
    effect: None,
};

fn check_restart_actions(survey: &Survey, findings: &mut Findings<'_>) {
    let instances = survey.resources_of_type(ResourceType::SqlServer);
    let parts = instances
        .flat_map(|sql| survey.transitive_dependencies(sql))
        .flat_map(|one| &survey.resources[one].depends_on.parts);
    // An Agent, a listener or one address of several is often set up not to move its role.
    let vital: BTreeSet<usize> =
        parts.filter(|part| part.len() == 1).filter_map(|part| part[0].resource).collect();
    for (resource, facts) in survey.resources.iter().enumerate() {
        // CLU023 reports these.
        let is_database = matches!(facts.kind, ResourceType::SqlServer | ResourceType::AvailabilityGroup);
        // What a resource of another maker needs is not known.
        let is_exempt = is_database || facts.kind == ResourceType::Other || survey.is_telemetry(resource);
        if !is_exempt && survey.should_be_online(resource) != Some(false) {
            // CLU004 advises against letting SSIS move the role.
            let moves_role = vital.contains(&resource) && !survey.is_ssis(resource);
            report_restart_action(survey, resource, if moves_role { 2 } else { 1 }, findings);
        }
    }
}

fn check_health_checks(survey: &Survey, findings: &mut Findings<'_>) {
    for disk in survey.resources_of_type(ResourceType::PhysicalDisk) {
        let mode = survey.document.resource[disk].value.maintenance_mode.located();
        let Some(mode) = mode.filter(|mode| *mode.value != 0) else { continue };
        let name = &survey.resources[disk].name.value;
        let message = format!("`{name}` is in maintenance mode, so the cluster does not notice its failure");
        findings
            .report(name, mode.place, message)
            .about("MaintenanceMode")
            .help("run Resume-ClusterResource when the maintenance is done");
    }
    for sql in survey.resources_of_type(ResourceType::SqlServer) {
        let level = survey.document.resource[sql].value.failure_condition_level.located();
        let Some(level) = level.filter(|level| *level.value == 1) else { continue };
        let name = &survey.resources[sql].name.value;
        let message = format!(
            "the cluster does not notice when `{name}` hangs, because its FailureConditionLevel is 1"
        );
        findings
            .report(name, level.place, message)
            .about("FailureConditionLevel")
            .help("set FailureConditionLevel to 2, or to 3 (the default)");
    }
}

fn check_persistent_states(survey: &Survey, findings: &mut Findings<'_>) {
    for (resource, facts) in survey.resources.iter().enumerate() {
        let stated = &survey.document.resource[resource].value;
        let Some(flag) = stated.persistent_state.located().filter(|flag| !flag.value.0) else { continue };
        let is_needed =
            survey.is_required_by_role(resource, |lost| lost == resource) && !survey.is_telemetry(resource);
        if is_needed && !survey.is_resource_in_state(resource, "Failed") {
            let name = &facts.name.value;
            let message = format!(
                "`{name}` is Online, but stays offline after a failover, because its PersistentState is 0"
            );
            findings
                .report(name, flag.place, message)
                .about("PersistentState")
                .help("set its PersistentState to 1");
        }
    }
}

fn check_hang_recovery(survey: &Survey, findings: &mut Findings<'_>) {
    /// Do nothing, write to the log, and break into a debugger.
    const PASSIVE_ACTIONS: [u32; 3] = [0, 1, 5];
    let cluster = &survey.document.cluster;
    if let Some(action) =
        cluster.hang_recovery_action.located().filter(|action| PASSIVE_ACTIONS.contains(action.value))
    {
        let message = format!(
            "Windows does not end a Cluster service that hangs, because HangRecoveryAction is {}",
            action.value
        );
        findings
            .report_about(Subject::Cluster, cluster.name.text().unwrap_or("cluster"), action.place, message)
            .help("set HangRecoveryAction to its default: 6, or 3 before Windows Server 2019");
    }
}
