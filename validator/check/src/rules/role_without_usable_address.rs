//! CLU028: a role must have addresses that can come online on its possible owners.

use std::collections::BTreeSet;

use callboard_sim::impact::cause::{CauseId, CauseKind};

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey, same_name};

pub(super) static RULE: Rule = rule! {
    code: "CLU028",
    name: "role-without-usable-address",
    severity: Severity::Error,
    subject: Role,
    summary: "a role must have addresses that can come online on its possible owners",
    grade: Grade::Documented,
    sources: &["wsfc:W-IP-01", "wsfc:W-DEP-06"],
    page: include_str!("role_without_usable_address.md"),
    harm: HarmDemonstration::Scenario(
        "scenarios/failures-and-recovery/ordinary-clusters/role-without-usable-address.toml",
    ),
    checks: &[Check::Estate(check_usable_addresses)],
    effect: NoStart,
    implies: [NoFailoverTarget, BreaksFailover],
    needs: [("depends-on", SameRole), ("possible-owners", SameRole)],
};

fn check_usable_addresses(survey: &Survey, findings: &mut Findings<'_>) {
    for (role, facts) in survey.groups.iter().enumerate() {
        let owners = survey.failover_target_nodes(role);
        let mut hosts = owners.clone();
        hosts.extend(
            survey
                .wrongly_barred_nodes(role)
                .into_iter()
                .filter(|node| !is_left_out_on_purpose(survey, role, *node)),
        );
        let is_address = |one: &usize| survey.resources[*one].kind == ResourceType::IpAddress;
        let fits_all = |address| hosts.iter().all(|node| survey.address_fits_node(address, *node));
        if survey.resources_in(role).filter(is_address).all(fits_all) {
            continue;
        }
        let barred: Vec<(usize, usize)> =
            hosts.iter().filter_map(|node| Some((*node, unusable_address(survey, role, *node)?))).collect();
        let Some(&(first, address)) = barred.first() else { continue };
        let is_nowhere =
            !owners.is_empty() && owners.iter().all(|owner| barred.iter().any(|(node, _)| node == owner));
        let names: Vec<&str> =
            barred.iter().map(|(node, _)| survey.nodes[*node].name.value.as_str()).collect();
        let on = if is_nowhere { "any node".to_owned() } else { names.join(", ") };
        let name = &survey.resources[address].name;
        let node = &survey.nodes[first].name.value;
        let why = match survey.subnet_without_address(address, first) {
            Some(subnet) => format!("`{}` is not in {subnet}, the subnet of `{node}`", name.value),
            None => format!("`{node}` has no client network for `{}`", name.value),
        };
        let message = format!("role `{}` cannot come online on {on}, because {why}", facts.name.value);
        let place = survey.document.resource[address].value.network.place().unwrap_or(name.place);
        // The core group is only a warning, because other roles keep running without the cluster's name.
        let severity = if is_nowhere && !facts.is_core() { Severity::Error } else { Severity::Warning };
        let help = match survey.has_availability_group(role) {
            true => "give the listener an address in a client network of each replica, joined by `or`",
            false => {
                "give the role an address in a client network of each owner, joined by `or`, or remove those possible owners"
            }
        };
        let causes =
            names.iter().map(|node| CauseId::new(CauseKind::NoAddress).of(&facts.name.value).on(node));
        findings.report(&facts.name.value, place, message).caused_by(causes).severity(severity).help(help);
    }
}

/// The owners of an address or an instance are how an administrator and Setup keep a role in its subnet.
fn is_left_out_on_purpose(survey: &Survey, role: usize, node: usize) -> bool {
    survey.resources_in(role).map(|one| &survey.resources[one]).any(|one| {
        matches!(one.kind, ResourceType::IpAddress | ResourceType::SqlServer) && !one.owners.contains(&node)
    })
}

/// Finds an IP address that a role needs, but that cannot come online on a node.
fn unusable_address(survey: &Survey, role: usize, node: usize) -> Option<usize> {
    let is_barred = |one: &usize| {
        survey.resources[*one].kind == ResourceType::IpAddress && !survey.address_fits_node(*one, node)
    };
    let mut barred: BTreeSet<usize> = survey.resources_in(role).filter(is_barred).collect();
    if barred.is_empty() {
        return None;
    }
    let is_wanted = |one: &usize| {
        !survey.document.resource[*one].value.state.text().is_some_and(|state| same_name(state, "Offline"))
    };
    let mut parts =
        survey.resources_in(role).filter(is_wanted).flat_map(|one| &survey.resources[one].depends_on.parts);
    if let Some(unmet) = parts
        .find(|part| part.iter().all(|provider| provider.resource.is_some_and(|one| barred.contains(&one))))
    {
        return unmet.first()?.resource;
    }
    // The remaining addresses are those that nothing depends on, so no alternative can replace them.
    for provider in survey
        .resources_in(role)
        .flat_map(|one| survey.resources[one].depends_on.providers())
        .filter_map(|provider| provider.resource)
    {
        barred.remove(&provider);
    }
    barred.into_iter().find(is_wanted)
}
