//! CLU063: read-only routing should work on each replica that can take over by itself.

use callboard_sim::model::availability_group::{PrimaryConnections, SecondaryConnections};

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::replicas::ReplicaFacts;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU063",
    name: "routing-ends-at-failover",
    severity: Severity::Warning,
    subject: Resource,
    summary: "read-only routing should work on each replica that can take over by itself",
    grade: Grade::Documented,
    sources: &["ag:AG-134"],
    page: include_str!("routing_ends_at_failover.md"),
    harm: HarmDemonstration::None("readers are not simulated; `what-if` says where they land"),
    checks: &[Check::Estate(check_routing)],
    effect: None,
};

fn check_routing(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        if survey.replicas_of(group).all(|replica| replica.routing_list.is_empty()) {
            continue;
        }
        for replica in
            survey.initial_primary(group).into_iter().chain(survey.automatic_failover_partners(group))
        {
            let Some((fault, harm)) = find_fault(survey, replica) else { continue };
            let name = &survey.resources[group].name.value;
            let message = format!(
                "replica `{}` of `{name}` {fault}: while it is the primary, read-only sessions {harm}",
                replica.name.value
            );
            findings
                .report(name, replica.name.place, message)
                .help("give it a `read-only-routing-list` with a replica that has an address and allows connections");
        }
    }
}

/// Returns what is wrong with the routing of a replica, and what that does to readers.
fn find_fault(survey: &Survey, replica: &ReplicaFacts) -> Option<(&'static str, &'static str)> {
    let takes_readers = replica.primary_connections == PrimaryConnections::All;
    if replica.routing_list.is_empty() {
        return Some(("has no routing list", if takes_readers { "land on it" } else { "are refused" }));
    }
    let mut members =
        replica.routing_list.iter().flatten().map(|at| survey.replica_at(replica.availability_group, *at));
    let is_readable = |member: &ReplicaFacts| {
        if member.document_index == replica.document_index {
            takes_readers
        } else {
            member.secondary_connections != SecondaryConnections::No
        }
    };
    if members.any(is_readable) {
        None
    } else {
        Some(("routes to no replica that can be read", "are refused"))
    }
}
