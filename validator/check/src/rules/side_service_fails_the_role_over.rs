//! CLU030: a failure of an auxiliary service should not fail over a more important service in its role, such
//! as a database.

use std::collections::BTreeSet;

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU030",
    name: "side-service-fails-the-role-over",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a failure of a side service should not fail over the main service of its role",
    grade: Grade::Documented,
    sources: &["wsfc:W-RST-06"],
    page: include_str!("side_service_fails_the_role_over.md"),
    harm: HarmDemonstration::Scenario(
        "scenarios/failures-and-recovery/ordinary-clusters/side-service-fails-the-role-over.toml",
    ),
    checks: &[Check::Estate(check_auxiliary_services)],
    effect: None,
    needs: [("depends-on", SameRole), ("restart-action", SameResource)],
};

/// The rank of a service when a role has several, lowest first: generic programs, then file servers and DTC,
/// then databases.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ServiceImportance {
    GenericServiceOrApplication,
    FileServerOrDtc,
    Database,
}

fn check_auxiliary_services(survey: &Survey, findings: &mut Findings<'_>) {
    for role in 0..survey.groups.len() {
        let services =
            || survey.resources_in(role).filter_map(|one| Some((service_importance(survey, one)?, one)));
        let Some((highest, main)) = services().max() else { continue };
        let mut sides = services()
            .filter(|(rank, _)| *rank < highest)
            .filter_map(|(_, side)| Some((side, survey.why_failure_causes_failover(side)?)))
            .peekable();
        if sides.peek().is_none() {
            continue;
        }
        let needed: BTreeSet<usize> = services()
            .filter(|(rank, _)| *rank == highest)
            .flat_map(|(_, one)| survey.transitive_dependencies(one))
            .collect();
        for (side, how) in sides.filter(|(side, _)| !needed.contains(side)) {
            let (name, main) = (&survey.resources[side].name, &survey.resources[main].name);
            let message = format!(
                "{how}, repeated failures of `{}` fail over its whole role and interrupt `{}`",
                name.value, main.value
            );
            findings
                .report(
                    &name.value,
                    survey.document.resource[side].value.restart_action.place().unwrap_or(name.place),
                    message,
                )
                .help("set its RestartAction to 1 (`restart-action = 1`), or give it a separate role")
                .suggest(Edit::number(EstateTable::Listed("resource", side), "restart-action", 1))
                .add_related(main.place, "would be interrupted");
        }
    }
}

/// Ranks a resource among the services of its role, by its type; `None` if it is not a service. SSIS and SQL
/// Server Agent are left to CLU004 and SSIS028. Unknown types are skipped, because they may be storage.
fn service_importance(survey: &Survey, resource: usize) -> Option<ServiceImportance> {
    match survey.resources[resource].kind {
        ResourceType::SqlServer | ResourceType::AvailabilityGroup => Some(ServiceImportance::Database),
        ResourceType::FileServer | ResourceType::DistributedTransactionCoordinator => {
            Some(ServiceImportance::FileServerOrDtc)
        }
        ResourceType::GenericService | ResourceType::GenericApplication if !survey.is_ssis(resource) => {
            Some(ServiceImportance::GenericServiceOrApplication)
        }
        _ => None,
    }
}
