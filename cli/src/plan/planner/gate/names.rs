//! Warns of network names that do not serve clients after a plan as one would expect.

use callboard_validator::change::{Key, LiveCluster};
use callboard_validator::words::names::same_name;
use callboard_validator::words::resource_types::ResourceType;

use super::SafetyGate;
use super::reasons::PlanWarning;
use crate::plan::planner::differences::Differences;

fn dns_name<'a>(cluster: &'a LiveCluster, resource: &'a str) -> &'a str {
    cluster.description().text_value(resource, Key::DnsName).unwrap_or(resource)
}

impl SafetyGate {
    pub(super) fn check_names(&mut self, differences: &Differences) {
        let Differences { current, desired, .. } = differences;
        let estate = desired.estate();
        let type_of = |name: &str| ResourceType::named(desired.description().type_of(name));
        for resource in estate.resources.iter() {
            let (name, role) = (resource.name.as_str(), &estate.groups[resource.group]);
            let has_instance =
                || role.resources.iter().any(|id| type_of(&estate.resources[*id].name) == ResourceType::SqlServer);
            match (type_of(name), current.resource(name).is_ok()) {
                (ResourceType::NetworkName, true) if has_instance() => {
                    let (old, new) = (dns_name(current, name), dns_name(desired, name));
                    if !same_name(old, new) {
                        self.warnings.push(PlanWarning::InstanceRenamed { old: old.to_owned(), new: new.to_owned() });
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
