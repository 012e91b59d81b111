//! The dependencies that a resource type requires (`wsfc:W-DEP-08`).

use super::{ResourceType, Survey};

/// Each required dependency as (dependent type, required type, display name of the required type).
const REQUIRED_DEPENDENCIES: [(ResourceType, ResourceType, &str); 3] = [
    (ResourceType::NetworkName, ResourceType::IpAddress, "IP Address"),
    (ResourceType::DistributedTransactionCoordinator, ResourceType::NetworkName, "Network Name"),
    (ResourceType::DistributedTransactionCoordinator, ResourceType::PhysicalDisk, "Physical Disk"),
];

impl Survey {
    /// Lists the resource types that a resource must depend on, but does not. A dependency on an unknown name
    /// is given the benefit of the doubt: it may be of any type.
    pub(crate) fn missing_dependency_types(&self, resource: usize) -> impl Iterator<Item = &'static str> {
        let facts = &self.resources[resource];
        let has = move |required: ResourceType| {
            facts.depends_on.providers().any(|provider| {
                provider.resource.map(|provider| self.resources[provider].kind).is_none_or(|kind| {
                    kind == required
                        || (required, kind)
                            == (ResourceType::NetworkName, ResourceType::DistributedNetworkName)
                })
            })
        };
        REQUIRED_DEPENDENCIES
            .into_iter()
            .filter(move |(kind, required, _)| *kind == facts.kind && !has(*required))
            .map(|(.., name)| name)
    }
}
