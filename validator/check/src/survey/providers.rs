//! The dependencies that a resource type requires (`wsfc:W-DEP-08`).

use super::{ResourceType, Survey};
use crate::words::resource_types::ResourceTypeInfo;

impl Survey {
    pub(crate) fn type_info(&self, resource: usize) -> &'static ResourceTypeInfo {
        ResourceTypeInfo::parse(self.document.resource[resource].value.kind.text().unwrap_or_default())
    }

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
        let required = self.type_info(resource).requires.iter().copied();
        required.filter(move |required| !has(*required)).map(ResourceType::name)
    }
}
