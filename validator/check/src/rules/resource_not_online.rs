//! CLU040: every resource that is meant to be online should be Online.

use callboard_sim::impact::cause::{CauseId, CauseKind};
use callboard_sim::model::availability_group::SynchronizationState;

use super::wording::quoted_list;
use crate::finding::{Findings, Grade, Severity, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::unknown::EstateTableRef;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU040",
    name: "resource-not-online",
    severity: Severity::Warning,
    subject: Resource,
    summary: "every resource that is meant to be online should be Online",
    grade: Grade::Derived,
    sources: &["wsfc:W-RES-01"],
    page: include_str!("resource_not_online.md"),
    harm: HarmDemonstration::None(
        "it is a state of the cluster; `what-if` shows what one more failure would cost",
    ),
    checks: &[Check::State(check_resources_online)],
    effect: None,
};

fn check_resources_online(survey: &Survey, findings: &mut Findings<'_>) {
    for role in 0..survey.groups.len() {
        check_resource_states(survey, role, findings);
        check_owner_node(survey, role, findings);
    }
    for replica in survey
        .replicas
        .iter()
        .filter(|one| one.synchronization_state == SynchronizationState::NotSynchronizing)
    {
        let group = &survey.resources[replica.availability_group].name.value;
        let (document, name) = (&survey.document.replica[replica.document_index].value, &replica.name.value);
        let cause = CauseId::new(CauseKind::NotSynchronizing).of(group).on(name);
        if let [first, others @ ..] = &document.missing_databases[..] {
            let more = if others.is_empty() { String::new() } else { format!(" and {} more", others.len()) };
            let message =
                format!("replica `{name}` of `{group}` has not joined the database `{}`{more}", first.value);
            findings
                .report(group, first.place, message)
                .caused_by([cause])
                .help("seed or restore each database there, and join it to the group");
            continue;
        }
        let message = format!("replica `{name}` of `{group}` is NOT SYNCHRONIZING, so it gets no changes");
        let finding = findings.report(group, document.synchronization_state.place(), message);
        finding.caused_by([cause]).help(
            "check that its instance runs and is connected, then resume data movement for each database",
        );
        let down = survey.initial_replica_node(replica).filter(|node| survey.is_node_in_state(*node, "Down"));
        finding
            .follows_from
            .extend(down.map(|node| CauseId::new(CauseKind::NodeDown).on(&survey.nodes[node].name.value)));
    }
}

fn check_resource_states(survey: &Survey, role: usize, findings: &mut Findings<'_>) {
    let role_name = &survey.groups[role].name.value;
    let has_failed = survey.resources_in(role).any(|one| survey.is_resource_in_state(one, "Failed"));
    let is_stopped =
        survey.document.group[role].value.persistent_state.value().is_some_and(|online| !online.0);
    for resource in survey.resources_in(role) {
        let (facts, document) = (&survey.resources[resource], &survey.document.resource[resource].value);
        let name = &facts.name.value;
        let Some(state) =
            ["Failed", "Offline"].into_iter().find(|state| survey.is_resource_in_state(resource, state))
        else {
            continue;
        };
        let message = if survey.quorum_resource() == Some(resource) {
            format!("the witness `{name}` is {state}, so it has no vote")
        } else if state == "Failed" {
            format!("`{name}` of role `{role_name}` is Failed")
        } else if has_failed || is_stopped || facts.kind == ResourceType::IpAddress {
            // The resource waits for a failed one, was stopped with its role, or is the address of another
            // subnet.
            continue;
        } else if survey.should_be_online(resource) == Some(true) {
            format!("`{name}` of role `{role_name}` is Offline, but is meant to be online")
        } else if facts.kind == ResourceType::NetworkName && survey.groups[role].is_core() {
            format!("`{name}` is Offline, so no tool reaches the cluster by its name")
        } else {
            continue;
        };
        findings
            .report(name, document.state.place(), message)
            .help("find the cause in the cluster events, correct it, and bring the resource online");
    }
}

/// Reports a role on a node that is not a possible owner of its resources. CLU002 reports a role without any
/// possible owner.
fn check_owner_node(survey: &Survey, role: usize, findings: &mut Findings<'_>) {
    let (facts, hosts) = (&survey.groups[role], survey.possible_owners_of_role(role));
    let Some(owner) = facts.owner.filter(|owner| !hosts.is_empty() && !hosts.contains(owner)) else { return };
    let is_barred = |one: &usize| {
        !survey.resources[*one].owners.contains(&owner)
            && survey.should_be_online(*one) == Some(true)
            && !survey.is_unknown(EstateTableRef::Resource(*one), "possible-owners")
            && survey.is_required_by_role(*one, |lost| !survey.resources[lost].owners.contains(&owner))
    };
    let barred: Vec<&String> =
        survey.resources_in(role).filter(is_barred).map(|one| &survey.resources[one].name.value).collect();
    if barred.is_empty() {
        return;
    }
    let message = format!(
        "role `{}` is on `{}`, which is not a possible owner of {}, so the role cannot be online there",
        facts.name.value,
        survey.nodes[owner].name.value,
        quoted_list(barred.into_iter())
    );
    findings
        .report_about(
            Subject::Role,
            &facts.name.value,
            survey.document.group[role].value.owner_node.place(),
            message,
        )
        .help("move the role to a node that can run it, or correct `owner-node`");
}
