//! CLU031: an IP address must be a host address of its network.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::identifiers::AddressError;

pub(super) static RULE: Rule = rule! {
    code: "CLU031",
    name: "invalid-address",
    severity: Severity::Error,
    subject: Resource,
    summary: "an IP address must be a host address of its network",
    grade: Grade::Documented,
    sources: &["wsfc:W-IP-01"],
    page: include_str!("invalid_address.md"),
    harm: HarmDemonstration::Scenario("scenarios/validation/invalid-address.toml"),
    checks: &[Check::Estate(check_ip_addresses)],
    effect: NoStart,
    implies: [Unworkable],
};

fn check_ip_addresses(survey: &Survey, findings: &mut Findings<'_>) {
    let invalid = &survey.identifier_problems().invalid_addresses;
    let is_invalid = |resource| invalid.binary_search_by_key(&resource, |(one, _)| *one).is_ok();
    for &(resource, flaw) in invalid {
        let (name, document) = (&survey.resources[resource].name, &survey.document.resource[resource].value);
        let written =
            if flaw == AddressError::MalformedMask { &document.subnet_mask } else { &document.address };
        let text = written.text().unwrap_or_default().trim();
        let free_address = "use a free address of its network".to_owned();
        let (fact, help) = match flaw {
            AddressError::Malformed => (
                format!("`{text}` is not an IP address"),
                "write the address alone, such as 192.0.2.20".to_owned(),
            ),
            AddressError::MalformedMask => (
                format!("`{text}` is not a subnet mask"),
                "use the mask of its network, such as 255.255.255.0".to_owned(),
            ),
            AddressError::ReservedAddress => {
                (format!("{text} is a loopback, multicast or broadcast address"), free_address)
            }
            AddressError::NotAHostInSubnet { network, subnet } => (
                format!(
                    "{text} is not a host address of network `{}`, {subnet}",
                    survey.networks[network].name.value
                ),
                format!(
                    "use a free address after {} and before {}, or name the network that has this one",
                    subnet.network_address,
                    subnet.broadcast_address()
                ),
            ),
            AddressError::OutsideClientNetworks => {
                (format!("{text} is not a host address of any client network"), free_address)
            }
        };
        let message = format!("`{}` cannot come online, because {fact}", name.value);
        let severity = if survey.is_required_by_role(resource, is_invalid) {
            Severity::Error
        } else {
            Severity::Warning
        };
        findings
            .report(&name.value, written.place().unwrap_or(name.place), message)
            .severity(severity)
            .help(help);
    }
}
