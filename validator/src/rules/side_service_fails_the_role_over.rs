//! CLU030: a failure of a side service should not fail over the main service of its role.

use std::collections::BTreeSet;

use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, Harm, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = Rule {
    code: "CLU030",
    name: "side-service-fails-the-role-over",
    severity: Severity::Warning,
    summary: "a failure of a side service should not fail over the main service of its role",
    grade: Grade::Documented,
    sources: &["wsfc:W-RST-06"],
    page: include_str!("side_service_fails_the_role_over.md"),
    harm: Harm::Scenario(
        "scenarios/failures-and-recovery/ordinary-clusters/side-service-fails-the-role-over.toml",
    ),
    checks: &[Check::Estate(check_side_services)],
};

/// The importance of a service within its role, lowest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ServiceImportance {
    Program,
    Server,
    Database,
}

fn check_side_services(survey: &Survey, findings: &mut Findings<'_>) {
    for role in 0..survey.groups.len() {
        let services =
            || survey.resources_in(role).filter_map(|one| Some((service_importance(survey, one)?, one)));
        let Some((highest, main)) = services().max() else { continue };
        let mut sides = services()
            .filter(|(rank, _)| *rank < highest)
            .filter_map(|(_, side)| Some((side, survey.failover_reason(side)?)))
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

/// Returns the importance of a resource that is a service. SSIS and SQL Server Agent are left to CLU004 and
/// SSIS028. Unknown types are skipped, because they may be storage.
fn service_importance(survey: &Survey, resource: usize) -> Option<ServiceImportance> {
    match survey.resources[resource].kind {
        ResourceType::SqlServer | ResourceType::AvailabilityGroup => Some(ServiceImportance::Database),
        ResourceType::FileServer | ResourceType::DistributedTransactionCoordinator => {
            Some(ServiceImportance::Server)
        }
        ResourceType::GenericService | ResourceType::GenericApplication if !survey.is_ssis(resource) => {
            Some(ServiceImportance::Program)
        }
        _ => None,
    }
}
