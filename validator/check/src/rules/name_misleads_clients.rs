//! CLU083: a network name should lead clients to its role, also right after a failover.

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::{ResourceType, Survey};

pub(super) static RULE: Rule = rule! {
    code: "CLU083",
    name: "name-misleads-clients",
    severity: Severity::Warning,
    subject: Resource,
    summary: "a network name should lead clients to its role, also right after a failover",
    grade: Grade::Derived,
    sources: &["wsfc:W-NN-02", "ag:AG-80"],
    page: include_str!("name_misleads_clients.md"),
    harm: HarmDemonstration::None("the role is Online, and only its clients fail"),
    checks: &[Check::Estate(check_names)],
    effect: None,
};

/// The HostRecordTTL of Windows, and the one that Microsoft and AWS recommend, in seconds.
const DEFAULT_TTL: u32 = 1200;
const RECOMMENDED_TTL: u32 = 300;

fn check_names(survey: &Survey, findings: &mut Findings<'_>) {
    for resource in survey.resources_of_type(ResourceType::NetworkName) {
        let facts = &survey.resources[resource];
        let name = &facts.name.value;
        let stated = &survey.document.resource[resource].value;
        if let Some(flag) = stated.lacks_port.located().filter(|flag| flag.value.0)
            && stated.port.value().is_none()
        {
            let message = format!("the listener `{name}` has no port, so SQL Server does not listen for it");
            findings
                .report(name, flag.place, message)
                .about("port")
                .help("set its port with ALTER AVAILABILITY GROUP and MODIFY LISTENER");
        }
        let ttl = stated.host_record_ttl.value().copied().unwrap_or(DEFAULT_TTL);
        if let Some(flag) = stated.register_all_providers_ip.located().filter(|flag| !flag.value.0)
            && ttl > RECOMMENDED_TTL
            && facts.group.is_some_and(|role| !survey.groups[role].is_core())
            && changes_subnet(survey, resource)
        {
            let message = format!(
                "after a failover to another subnet, clients of `{name}` keep its old address for up to {ttl} s (HostRecordTTL), because DNS has only the active one"
            );
            findings
                .report(name, flag.place, message)
                .about("HostRecordTTL")
                .help(format!("set HostRecordTTL to {RECOMMENDED_TTL} or less, and restart the name"));
        }
    }
}

/// Returns whether some node that has an address for the name cannot use one of its others.
fn changes_subnet(survey: &Survey, name: usize) -> bool {
    let providers = survey.resources[name].depends_on.providers().filter_map(|provider| provider.resource);
    let addresses =
        Vec::from_iter(providers.filter(|one| survey.resources[*one].kind == ResourceType::IpAddress));
    (0..survey.nodes.len()).any(|node| {
        let usable = addresses.iter().filter(|one| survey.address_fits_node(**one, node)).count();
        (1..addresses.len()).contains(&usable)
    })
}
