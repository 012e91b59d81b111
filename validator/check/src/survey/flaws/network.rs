//! The flaws on the way of clients to a role: adapters, and the registrations of its name.

use callboard_sim::model::flaw::FlawKind;

use super::{FlawSearch, Placement};
use crate::document::estate::NetworkDocument;
use crate::source::Located;
use crate::survey::computer_names::is_label;
use crate::survey::replicas::ReplicaFacts;
use crate::survey::{ResourceType, same_name};
use crate::words::names::{same_computer, short_computer_name, strip_prefix_ignore_case};

/// The Windows errors that a network name commonly reports.
const NAME_ERRORS: [(u32, &str); 10] = [
    (5, "access denied"),
    (1326, "wrong password"),
    (1331, "account disabled"),
    (1355, "domain not reached"),
    (1460, "timeout"),
    (8240, "no such object"),
    (9002, "DNS server failure"),
    (9005, "DNS operation refused"),
    (9017, "DNS bad key"),
    (9852, "no DNS server"),
];

fn describe_error(status: u32) -> String {
    /// The upper half of an HRESULT that wraps a Windows error.
    const WIN32_FAILURE: u32 = 0x8007;
    let code = if status >> 16 == WIN32_FAILURE { status & 0xFFFF } else { status };
    match NAME_ERRORS.iter().find(|(known, _)| *known == code) {
        Some((_, text)) => format!("error {code} ({text})"),
        None => format!("error {code}"),
    }
}

impl<'a> FlawSearch<'a> {
    /// Returns the networks of a node that an address can be in: the one that it names, or else each for clients.
    fn networks_of_address(&self, at: Placement) -> Vec<&'a NetworkDocument> {
        let survey = self.survey;
        let named = survey.network_of_address(at.resource);
        let networks = survey.document.network.iter().enumerate();
        networks
            .filter(|(index, _)| named.map_or(survey.is_client_network(*index), |named| named == *index))
            .filter(|(index, _)| survey.networks[*index].nodes.contains(&at.node))
            .map(|(_, network)| &network.value)
            .collect()
    }

    fn find_node(&self, names: &'a [Located<String>], node: usize) -> Option<&'a Located<String>> {
        names.iter().find(|name| self.survey.node(&name.value) == Some(node))
    }

    fn lacks_adapter(&self, at: Placement) -> bool {
        self.survey.resources[at.resource].kind == ResourceType::IpAddress
            && self
                .networks_of_address(at)
                .iter()
                .all(|network| self.find_node(&network.failed_adapters, at.node).is_some())
    }

    pub(super) fn check_adapters(&mut self, resource: usize, role: usize) {
        let survey = self.survey;
        if survey.document.network.iter().all(|network| network.value.failed_adapters.is_empty()) {
            return;
        }
        for node in survey.failover_target_nodes(role) {
            let at = Placement { resource, node };
            if let Some(network) = self.networks_of_address(at).first()
                && let Some(adapter) = self.find_node(&network.failed_adapters, node)
                && self.lacks_adapter(at)
                && survey.is_required_by_role(resource, |resource| {
                    self.lacks_adapter(Placement { resource, node })
                })
            {
                self.add(at, FlawKind::AdapterFailed, network.name.text().unwrap_or_default(), adapter.place);
            }
        }
    }

    /// The status of a name that is not online is left over from its last start.
    pub(super) fn check_name_status(&mut self, resource: usize, role: usize) {
        /// Success, and the documented default of a name that has no status yet.
        const NO_ERROR: [u32; 2] = [0, u32::MAX];
        let survey = self.survey;
        let name = &survey.document.resource[resource].value;
        if name.state.text().is_some_and(|state| !same_name(state, "Online")) {
            return;
        }
        for (kind, status) in
            [(FlawKind::DnsFailed, &name.status_dns), (FlawKind::KerberosFailed, &name.status_kerberos)]
        {
            let Some(status) = status.located().filter(|status| !NO_ERROR.contains(status.value)) else {
                continue;
            };
            for node in survey.failover_target_nodes(role) {
                self.add(Placement { resource, node }, kind, &describe_error(*status.value), status.place);
            }
        }
    }

    /// Finds a `VirtualServerName` of an instance or its Agent that is empty, or none of the names in their role, as
    /// after a half-finished renaming.
    pub(super) fn check_virtual_server_name(&mut self, resource: usize, role: usize) {
        let survey = self.survey;
        let members = |kinds: &'static [ResourceType]| {
            survey.resources_in(role).filter(move |one| kinds.contains(&survey.resources[*one].kind))
        };
        let table = |one: usize| &survey.document.resource[one].value;

        for one in std::iter::once(resource).chain(members(&[ResourceType::SqlServerAgent])) {
            let Some(empty) =
                table(one).virtual_server_name.located().filter(|stated| stated.value.is_empty())
            else {
                continue;
            };
            let name = &survey.resources[one].name.value;
            for node in survey.failover_target_nodes(role) {
                self.add(Placement { resource, node }, FlawKind::VirtualServerNameEmpty, name, empty.place);
            }
        }

        // A name that was not read may be the right one.
        let names: Option<Vec<&str>> =
            members(&[ResourceType::NetworkName, ResourceType::DistributedNetworkName])
                .map(|one| {
                    let (name, _) = survey.dns_name_with_place(one)?;
                    Some(short_computer_name(name.trim())).filter(|name| !name.is_empty() && !is_label(name))
                })
                .collect();
        let Some(names) = names.filter(|names| !names.is_empty()) else { return };

        let stale = std::iter::once(resource)
            .chain(members(&[ResourceType::SqlServerAgent]))
            .filter_map(|one| table(one).virtual_server_name.located())
            .filter(|stated| !stated.value.is_empty())
            .find(|stated| !names.iter().any(|name| same_computer(name, short_computer_name(stated.value))));
        let Some(stale) = stale else { return };

        for node in survey.failover_target_nodes(role) {
            self.add(
                Placement { resource, node },
                FlawKind::VirtualServerNameStale,
                stale.value,
                stale.place,
            );
        }
    }

    /// Lists the SPNs of SQL Server for a host, each with its port if it has one.
    fn sql_spns(&self, host: &str) -> Vec<(&'a Located<String>, Option<u32>)> {
        let accounts = self.survey.document.directory.account.iter();
        let spns = accounts.filter_map(|account| account.value.service_principal_name.value()).flatten();
        spns.filter_map(|spn| {
            let address = strip_prefix_ignore_case(&spn.value, "MSSQLSvc/")?;
            let (own, port) = address.split_once(':').unwrap_or((address, ""));
            same_computer(short_computer_name(own), host).then(|| (spn, port.parse().ok()))
        })
        .collect()
    }

    /// SQL Server registers the SPN of its instance, but never that of a listener. Stated calls are simulated instead.
    pub(super) fn check_listener_spns(&mut self, at: Placement, primary: &ReplicaFacts) {
        const DEFAULT_PORT: u32 = 1433;
        let survey = self.survey;
        if !survey.document.call.is_empty() {
            return;
        }
        let of_instance = self.sql_spns(primary.name.value.split('\\').next().unwrap_or_default());
        // An import leaves the default out, which it knows only from the query.
        let default_port = self.table_of(primary).read_at.value().map(|_| DEFAULT_PORT);
        let providers =
            survey.resources[at.resource].depends_on.providers().filter_map(|provider| provider.resource);
        for listener in providers.filter(|one| survey.resources[*one].kind == ResourceType::NetworkName) {
            let Some(name) = survey.dns_name(listener) else { continue };
            let port = survey.document.resource[listener].value.port.value().copied().or(default_port);
            let spns = self.sql_spns(&name);
            if let Some((spn, _)) = spns.first() {
                if port.is_some() && spns.iter().all(|(_, own)| *own != port) {
                    self.add(at, FlawKind::SpnWithOtherPort, &name, spn.place);
                }
            } else if let Some((spn, _)) = of_instance.first() {
                self.add(at, FlawKind::ListenerWithoutSpn, &name, spn.place);
            }
        }
    }
}
