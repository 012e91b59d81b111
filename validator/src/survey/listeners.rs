//! The listeners of availability groups: the services that are called through them, and who holds their SPNs.

use callboard_sim::model::call::short_host_name;
use callboard_sim::model::service_type::SERVICE_TYPES;

use super::{ResourceType, Survey, same_name};
use crate::document::call::{CallDocument, CalledServiceDocument};
use crate::words::keywords::same_word;

/// A name by which clients reach the primary replica of an availability group.
pub(crate) struct Listener<'a> {
    /// The resource index of the availability group.
    pub(crate) group: usize,
    pub(crate) host: &'a str,
    port: Option<u32>,
}

impl Listener<'_> {
    fn has_name(&self, host: &str) -> bool {
        same_name(short_host_name(host.trim()), short_host_name(self.host))
    }

    fn takes(&self, call: &CallDocument) -> bool {
        [&call.host, &call.cname_of].iter().filter_map(|host| host.text()).any(|host| self.has_name(host))
    }
}

impl Survey {
    fn listeners_of(&self, group: usize) -> impl Iterator<Item = Listener<'_>> {
        let members = self.resources[group].group.into_iter().flat_map(|role| self.resources_in(role));
        let names = members.filter(|member| {
            matches!(
                self.resources[*member].kind,
                ResourceType::NetworkName | ResourceType::DistributedNetworkName
            )
        });
        names.map(move |name| {
            let table = &self.document.resource[name].value;
            let host = table.dns_name.text().unwrap_or(&self.resources[name].name.value);
            Listener { group, host, port: table.port.value().copied() }
        })
    }

    /// Returns the listener for which a SQL Server with a `computer` stands: that computer is the listener, or it has
    /// a replica and every call to the service names the listener. A service that is also called by the name of its
    /// node stands for that one instance.
    pub(crate) fn listener_of_service(&self, service: &CalledServiceDocument) -> Option<Listener<'_>> {
        let (name, computer, kind) = (service.name.text()?, service.computer.text()?, service.kind.text()?);
        SERVICE_TYPES.iter().find(|row| row.has_sql_logins && same_word(row.name, kind))?;

        let node = self.node(short_host_name(computer.trim()));
        let calls = self.document.call.iter().map(|call| &call.value);
        let calls = Vec::from_iter(calls.filter(|call| call.to.text().is_some_and(|to| same_name(to, name))));
        let groups = self.resources_of_type(ResourceType::AvailabilityGroup);
        groups.flat_map(|group| self.listeners_of(group)).find(|listener| {
            let mut replicas = self.replicas_of(listener.group);
            let has_replica = node.is_some() && replicas.any(|one| self.initial_replica_node(one) == node);
            listener.has_name(computer)
                || has_replica && !calls.is_empty() && calls.iter().all(|call| listener.takes(call))
        })
    }
}
