//! Queries about initial states: which resources are meant to be online, and which of them a role needs.

use callboard_sim::model::service::is_telemetry;

use super::unknown::EstateTableRef;
use super::{ResourceType, Survey, same_name};

impl Survey {
    /// Whether the estate explicitly gives a node this initial state.
    pub(crate) fn is_node_in_state(&self, node: usize, state: &str) -> bool {
        self.document.node[node].value.state.text().is_some_and(|stated| same_name(stated, state))
    }

    /// Whether the estate explicitly gives a resource this initial state.
    pub(crate) fn is_resource_in_state(&self, resource: usize, state: &str) -> bool {
        self.document.resource[resource].value.state.text().is_some_and(|stated| same_name(stated, state))
    }

    /// Whether a resource is a telemetry service, which many people turn off.
    pub(crate) fn is_telemetry(&self, resource: usize) -> bool {
        let facts = &self.resources[resource];
        let service = self.service_name(resource).map_or_default(|service| service.value.to_owned());
        facts.kind == ResourceType::GenericService && is_telemetry(&facts.name.value, &service)
    }

    /// Whether a resource is meant to be online; `None` if its state was not read from the real cluster.
    pub(crate) fn should_be_online(&self, resource: usize) -> Option<bool> {
        let document = &self.document.resource[resource].value;
        let is_offline = self.is_resource_in_state(resource, "Offline");
        let by_state = (!self.is_unknown(EstateTableRef::Resource(resource), "state")).then_some(!is_offline);
        match document.persistent_state.value() {
            Some(persistent) if persistent.0 => Some(true),
            _ => by_state,
        }
    }

    /// Whether the role of `resource` is certainly unusable while the resources that `is_lost` selects are
    /// down. False for the core cluster group, and for an IP address that has a working alternative.
    pub(crate) fn is_required_by_role(&self, resource: usize, is_lost: impl Fn(usize) -> bool) -> bool {
        let Some(role) = self.resources[resource].group.filter(|role| !self.groups[*role].is_core()) else {
            return false;
        };
        let mut parts = self
            .resources_in(role)
            .flat_map(|member| &self.resources[member].depends_on.parts)
            .filter(|part| part.iter().any(|provider| provider.resource == Some(resource)))
            .peekable();
        let is_read = |member| !self.is_unknown(EstateTableRef::Resource(member), "depends-on");
        let is_needed = match parts.peek() {
            None => self.resources_in(role).all(is_read),
            Some(_) => parts.any(|part| part.iter().all(|provider| provider.resource.is_some_and(&is_lost))),
        };
        is_needed && self.should_be_online(resource) == Some(true)
    }
}
