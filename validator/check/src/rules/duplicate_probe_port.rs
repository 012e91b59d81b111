//! CLU055: each address behind a load balancer should have a probe port of its own.

use std::collections::BTreeMap;

use callboard_sim::impact::cause::{CauseId, CauseKind};

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::unknown::EstateTableRef;
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU055",
    name: "duplicate-probe-port",
    severity: Severity::Warning,
    subject: Resource,
    summary: "each address behind a load balancer should have a probe port of its own",
    grade: Grade::Documented,
    sources: &["cloud:SC-64"],
    page: include_str!("duplicate_probe_port.md"),
    harm: HarmDemonstration::None("the probes of a load balancer are not simulated"),
    checks: &[Check::Estate(check_ports)],
    effect: None,
    implies: [Unworkable, Duplicate, UnsimulatedFailure],
};

/// The most other addresses that one is compared with. It keeps the work in step with the file.
const MAX_COMPARED: usize = 16;

fn check_ports(survey: &Survey, findings: &mut Findings<'_>) {
    let mut by_port: BTreeMap<u16, Vec<usize>> = BTreeMap::new();
    for address in survey.resources_of_type(ResourceType::IpAddress) {
        let port = survey.document.resource[address].value.probe_port.value().copied().unwrap_or(0);
        if port != 0 && !survey.is_unknown(EstateTableRef::Resource(address), "probe-port") {
            by_port.entry(port).or_default().push(address);
        }
    }
    for (port, addresses) in &by_port {
        for address in addresses {
            let mut others = addresses.iter().filter(|other| *other != address).take(MAX_COMPARED);
            let Some(other) = others.find(|other| share_a_subnet(survey, *address, **other)) else {
                continue;
            };
            let name = &survey.resources[*address].name;
            let message = format!(
                "`{}` and `{}` both answer on the probe port {port}, so the load balancer cannot tell which node has which",
                name.value, survey.resources[*other].name.value
            );
            let place = survey.document.resource[*address].value.probe_port.place().unwrap_or(name.place);
            let cause = CauseId::new(CauseKind::Rule(RULE.code)).about(&port.to_string());
            findings.report(&name.value, place, message).caused_by([cause]).help(
                "give each address a port of its own, here and in the probe of its load balancing rule",
            );
        }
    }
}

/// Returns whether two addresses are behind one load balancer, of which each subnet has its own.
fn share_a_subnet(survey: &Survey, one: usize, other: usize) -> bool {
    if let Some((first, second)) = survey.network_of_address(one).zip(survey.network_of_address(other)) {
        return first == second;
    }
    // Where nothing tells them apart, the addresses that one name joins by `or` are those of its subnets.
    let fits_both = |node| survey.address_fits_node(one, node) && survey.address_fits_node(other, node);
    !are_alternatives(survey, one, other) && (0..survey.nodes.len()).any(fits_both)
}

fn are_alternatives(survey: &Survey, one: usize, other: usize) -> bool {
    let resources = survey.resources[one].group.into_iter().flat_map(|role| survey.resources_in(role));
    let mut parts = resources.flat_map(|resource| &survey.resources[resource].depends_on.parts);
    parts.any(|part| [one, other].iter().all(|address| part.iter().any(|it| it.resource == Some(*address))))
}
