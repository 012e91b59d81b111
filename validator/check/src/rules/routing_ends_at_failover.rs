//! CLU063: read-only routing should work on each replica that can take over by itself.

use callboard_sim::model::availability_group::{PrimaryConnections, SecondaryConnections};

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::replicas::ReplicaFacts;
use crate::survey::{ResourceType, Survey};
use crate::words::names::{same_name, split_endpoint_url};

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
    checks: &[Check::Estate(check_routing), Check::Estate(check_addresses)],
    effect: None,
    implies: [MinorLeftBehind],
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
                .only_for(&replica.name.value, "")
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

fn check_addresses(survey: &Survey, findings: &mut Findings<'_>) {
    for group in survey.resources_of_type(ResourceType::AvailabilityGroup) {
        for (position, replica) in survey.replicas_of(group).enumerate() {
            let is_target = survey
                .replicas_of(group)
                .any(|one| one.routing_list.iter().flatten().any(|at| *at == position));
            let url = survey.document.replica[replica.document_index].value.read_only_routing_url.located();
            let Some(url) = url.filter(|_| is_target) else { continue };
            let Some(fault) = find_address_fault(survey, replica, url.value) else { continue };
            let name = &survey.resources[group].name.value;
            let message = format!(
                "the read-only routing URL of replica `{}` of `{name}` {fault}, so readers do not reach that replica",
                replica.name.value
            );
            findings.report(name, url.place, message).on(&replica.name.value).about("url")
                .only_for(&replica.name.value, "url")
                .help("set READ_ONLY_ROUTING_URL to the replica's own host, and the port on which its clients connect");
        }
    }
}

/// A host that is not known may be an alias of the replica.
fn find_address_fault(survey: &Survey, replica: &ReplicaFacts, url: &str) -> Option<&'static str> {
    let (host, port) = split_endpoint_url(url)?;
    let endpoint = survey.document.replica[replica.document_index].value.endpoint_url.text();
    let is_host = |one: &ReplicaFacts| same_name(one.name.value.split('\\').next().unwrap_or_default(), host);
    let is_listener = |one: usize| {
        survey.resources[one].kind == ResourceType::NetworkName
            && survey.dns_name(one).is_some_and(|name| same_name(&name, host))
    };
    if endpoint.and_then(split_endpoint_url).is_some_and(|(_, own)| own == port) {
        Some("has the port of its mirroring endpoint")
    } else if is_host(replica) {
        None
    } else if survey.replicas_of(replica.availability_group).any(is_host) {
        Some("names another replica")
    } else {
        survey
            .transitive_dependencies(replica.availability_group)
            .into_iter()
            .any(is_listener)
            .then_some("names the listener")
    }
}
