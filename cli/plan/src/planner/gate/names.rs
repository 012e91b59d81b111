//! Warns of network names that do not serve clients after a plan as one would expect.

use callboard_validator::change::{Key, LiveCluster};
use callboard_validator::words::names::same_name;
use callboard_validator::words::resource_types::ResourceType;

use super::SafetyGate;
use super::reasons::{GroupWarning, PlanWarning};
use crate::planner::differences::Differences;

fn dns_name<'a>(cluster: &'a LiveCluster, resource: &'a str) -> &'a str {
    cluster.description().text_value(resource, Key::DnsName).unwrap_or(resource)
}

/// Returns whether DNS has all addresses of a name. That is the default only for a listener.
fn registers_all_addresses(cluster: &LiveCluster, resource: &str) -> bool {
    let (described, key) = (cluster.description(), Key::RegisterAllProvidersIp);
    if described.has_explicit_value(resource, key) {
        key.to_windows_number(described.value(resource, key)) == Some(1)
    } else {
        cluster.availability_group_in_role(described.role_of(resource)).is_some()
    }
}

/// Returns whether DNS lists an address of a name that is offline, because it belongs to another subnet.
fn registers_idle_address(cluster: &LiveCluster, resource: &str) -> bool {
    registers_all_addresses(cluster, resource)
        && cluster.description().dependencies(resource).iter().any(|alternatives| alternatives.len() > 1)
}

impl SafetyGate {
    fn warns_of_listener(&self, name: &str) -> bool {
        self.warnings.iter().any(|one| matches!(one, PlanWarning::Group { warning: GroupWarning::ListenerGone(gone), .. } if same_name(gone, name)))
    }

    pub(super) fn check_names(&mut self, differences: &Differences) {
        let Differences { current, desired, .. } = differences;
        let estate = desired.estate();
        let type_of = |name: &str| ResourceType::named(desired.description().type_of(name));
        for resource in estate.resources.iter() {
            let (name, role) = (resource.name.as_str(), &estate.groups[resource.group]);
            let count = |wanted: ResourceType| {
                role.resources.iter().filter(|id| type_of(&estate.resources[**id].name) == wanted).count()
            };
            if type_of(name) == ResourceType::NetworkName
                && current.resource(name).is_ok()
                && registers_all_addresses(current, name)
                && !registers_all_addresses(desired, name)
                && count(ResourceType::IpAddress) > 1
            {
                self.warnings.push(PlanWarning::OneAddressInDns(dns_name(desired, name).to_owned()));
            }
            if type_of(name) == ResourceType::NetworkName
                && current.resource(name).is_ok()
                && !registers_idle_address(current, name)
                && registers_idle_address(desired, name)
            {
                self.warnings.push(PlanWarning::SeveralAddressesInDns(dns_name(desired, name).to_owned()));
            }
            match (type_of(name), current.resource(name).is_ok()) {
                (ResourceType::NetworkName, true) if !self.warns_of_listener(dns_name(current, name)) => {
                    let (old, new) = (dns_name(current, name), dns_name(desired, name));
                    if !same_name(old, new) {
                        self.warnings
                            .push(PlanWarning::InstanceRenamed { old: old.to_owned(), new: new.to_owned() });
                    }
                }
                (ResourceType::DistributedNetworkName, false)
                    if desired.availability_group_in_role(&role.name).is_some() =>
                {
                    self.warnings.push(PlanWarning::NewDistributedName(dns_name(desired, name).to_owned()));
                }
                _ => {}
            }
        }
    }
}
