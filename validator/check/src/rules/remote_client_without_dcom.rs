//! SSIS020: remote users should have DCOM access to SSIS on every possible owner.

use callboard_sim::model::client::Access;

use crate::finding::{Findings, Grade, Severity, SkipReason, Subject};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::server_names::split_server_name;
use crate::survey::workstation::ASSUMED_WORKSTATION;
use crate::survey::{ClientFacts, ResourceType, Survey, same_name};
use crate::words::accounts::is_unresolved_sid;

pub(super) static RULE: Rule = rule! {
    code: "SSIS020",
    name: "remote-client-without-dcom",
    severity: Severity::Warning,
    subject: Node,
    summary: "remote users should have DCOM access to SSIS on every possible owner",
    grade: Grade::Derived,
    sources: &["seed:036", "seed:037", "ssis:S-20"],
    page: include_str!("remote_client_without_dcom.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/client-access/s25-dcom-granted-on-one-node.toml"),
    checks: &[Check::Estate(check_dcom_access)],
    effect: Refusal,
    implies: [ConcernsSsis],
};

fn check_dcom_access(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.ssis_resources() {
        for node in survey.due_owners(resource) {
            check_node_dcom_access(survey, resource, node, findings);
        }
    }
}

fn check_node_dcom_access(survey: &Survey, resource: usize, node: usize, findings: &mut Findings<'_>) {
    let facts = &survey.nodes[node];
    let remote: Vec<&ClientFacts> = survey
        .clients_with_explicit_user()
        .chain(survey.assumed_workstation())
        .filter(|client| client.node != Some(node) && can_reach_node(survey, client, resource, node))
        .collect();
    if remote.is_empty() {
        return;
    }
    let Some(allowed) = &facts.dcom else {
        findings.not_checked(
            &facts.name.value,
            SkipReason::Unknown,
            "the estate does not list its DCOM permissions",
        );
        return;
    };
    if let Some(client) = remote.iter().find(|client| client.dcom_access(allowed) == Access::NotStated) {
        let sids = Vec::from_iter(allowed.iter().map(String::as_str).filter(|name| is_unresolved_sid(name)));
        let doubt = format!(
            "whether {} has DCOM access through the unresolved SID {}",
            client.user,
            sids.join(" or ")
        );
        findings.not_checked(&facts.name.value, SkipReason::Unknown, doubt);
    }

    let mut locked_out: Vec<&str> = remote
        .iter()
        .filter(|client| client.dcom_access(allowed) == Access::Denied)
        .map(|client| client.user.as_str())
        .collect();
    locked_out.sort_unstable();
    locked_out.dedup();
    if locked_out.is_empty() {
        return;
    }
    let place = survey.document.node[node].value.dcom_access.place().unwrap_or(facts.name.place);
    let who = match survey.assumed_workstation() {
        Some(_) => format!("administrators cannot connect from {ASSUMED_WORKSTATION}"),
        None => format!("{} cannot connect from another computer", locked_out.join(", ")),
    };
    let message = format!("while `{}` owns SSIS, {who} (DCOM: \"Access is denied\")", facts.name.value);
    let finding = match survey.assumed_workstation() {
        Some(client) => findings
            .report_about(Subject::Client, &client.name.value, place, message)
            .severity(Severity::Info),
        None => findings.report(&facts.name.value, place, message),
    };
    for user in locked_out {
        let message =
            format!("while `{}` owns SSIS, {user} cannot connect from another computer", facts.name.value);
        finding.add_part(finding.own_cause().about(user), message);
    }
    finding
        .help("on every node, add the users to Distributed COM Users and grant launch, activation and access for SSIS in dcomcnfg")
        .add_related(survey.resources[resource].name.place, "can run on that node");
}

/// Returns whether the server name that a client connects to can lead to the SSIS service on this node.
fn can_reach_node(survey: &Survey, client: &ClientFacts, resource: usize, node: usize) -> bool {
    let Some(typed) = &client.connects_to else { return true };
    let (typed, _) = split_server_name(&typed.value);
    let group = survey.resources[resource].group;
    let is_name = |name: &usize| {
        survey.resources[*name].group == group
            && survey.dns_name(*name).is_some_and(|dns| same_name(&dns, &typed))
    };
    same_name(&survey.nodes[node].name.value, &typed)
        || survey.resources_of_type(ResourceType::NetworkName).any(|name| is_name(&name))
}
