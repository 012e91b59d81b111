//! The listeners of availability groups: the services that are called through them, and who holds their SPNs.

use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::model::call::short_host_name;
use callboard_sim::model::service_type::SERVICE_TYPES;

use super::directory::DeclaredSpn;
use super::replicas::ReplicaFacts;
use super::{ResourceType, Survey, same_name};
use crate::document::call::{CallDocument, CalledServiceDocument};
use crate::document::keys::Key;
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

    /// Whether drivers ask for this SPN over TCP. Any port fits if that of the listener is not stated.
    fn needs(&self, spn: SpnParts<'_>) -> bool {
        let port = spn.port_or_instance.and_then(|port| port.parse::<u32>().ok());
        same_name(spn.class, "MSSQLSvc")
            && self.has_name(spn.host)
            && port.is_some_and(|port| self.port.is_none_or(|own| own == port))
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

    /// Returns whether a `[[service]]` stands for an availability group, so that its logons are simulated.
    pub(crate) fn is_called_group(&self, group: usize) -> bool {
        self.document.service.iter().any(|service| match service.value.resource.text() {
            Some(resource) => self
                .resource(resource)
                .is_some_and(|resource| self.resources[resource].group == self.resources[group].group),
            None => self.listener_of_service(&service.value).is_some_and(|listener| listener.group == group),
        })
    }

    /// Returns an SPN of a group's listener for which clients get tickets. They get none for a duplicate.
    pub(crate) fn listener_spn(&self, group: usize) -> Option<DeclaredSpn<'_>> {
        let domain = self.document.directory.domain.text();
        let mut spns = self.declared_spns();
        spns.retain(|entry| {
            SpnParts::parse(entry.spn.value).is_some_and(|spn| {
                spn.is_in_domain(domain) && self.listeners_of(group).any(|listener| listener.needs(spn))
            })
        });

        let unique = spns.iter().position(|entry| {
            let mut copies = spns.iter().filter(|other| same_name(other.spn.value, entry.spn.value));
            copies.all(|copy| same_name(&copy.owner_account, &entry.owner_account))
        })?;
        Some(spns.swap_remove(unique))
    }

    /// Returns whether clients use NTLM for a group's listener, whichever replica is the primary: the SPNs of all
    /// replicas were read, and the listener has none that works.
    pub(super) fn listener_uses_ntlm(&self, group: usize) -> bool {
        self.replicas_of(group).all(|replica| self.has_read_spns(replica))
            && self.listener_spn(group).is_none()
    }

    fn has_read_spns(&self, replica: &ReplicaFacts) -> bool {
        let Some(own) = self.replica_account(replica) else { return false };
        let names = self.account_names();
        self.document.directory.account.iter().map(|account| &account.value).any(|account| {
            account.service_principal_name.value().is_some()
                && !account.unknown.iter().any(|key| same_name(&key.value, Key::ServicePrincipalName.name()))
                && names.resolve_account(account).is_some_and(|name| same_name(&name, &own))
        })
    }

    /// Returns the account in the directory whose key a replica uses, if its service account is stated.
    pub(crate) fn replica_account(&self, replica: &ReplicaFacts) -> Option<String> {
        let node = &self.nodes[self.initial_replica_node(replica)?].name.value;
        Some(self.trusts.identity_of(&replica.service_account.as_ref()?.value).on(node))
    }
}
