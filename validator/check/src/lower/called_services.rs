//! Converts each `[[service]]` of an estate to the simulator's model: its type, where it runs, and under
//! which account.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::call_chain::ServiceEndpoint;
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::delegation::trust::Trusts;
use callboard_sim::model::call::{CalledService, ProcessIdentity, short_host_name};
use callboard_sim::model::domain::StatedAccount;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::{Id, NodeId, ResourceId, ServiceId};
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::model::service::{NetworkIdentity, ServiceKind};
use callboard_sim::model::service_type::{
    AcceptedProtocols, SERVICE_TYPES, ServiceType, TicketDecryptionAccount,
};

use super::{Lowering, indexes_in_id_order};
use crate::document::call::CalledServiceDocument;
use crate::finding::Severity;
use crate::reader::names::report_unknown_name;
use crate::source::{Located, Place};
use crate::survey::listeners::Listener;
use crate::survey::{ResourceType, folded, same_name};
use crate::words::accounts::Account;
use crate::words::names::DEFAULT_INSTANCE;

const DEFAULT_SQL_PORT: u16 = 1433;

impl Lowering<'_, '_> {
    /// Converts one `[[service]]` table of an estate to the simulator's model, or reports an error and
    /// returns `None`.
    pub(super) fn lower_called_service(
        &mut self,
        service: &Located<CalledServiceDocument>,
        estate: &Estate,
    ) -> Option<CalledService> {
        let document = &service.value;
        let Some(name) = document.name.text().map(str::trim).filter(|name| !name.is_empty()) else {
            let help = "add a `name`, by which calls refer to it";
            self.reader.report_missing(&["name"], "service", service.place, "a service has no `name`", help);
            return None;
        };
        let service_type = self.parse_service_type(document, name, service.place)?;
        let stated_class = document.service_class.text().map(str::trim).filter(|class| !class.is_empty());
        let Some(service_class) = stated_class.or(service_type.properties().spn_class) else {
            self.report_missing_service_key(
                name,
                service.place,
                "service-class",
                "set it to the part of its SPN before the slash",
            );
            return None;
        };
        let mut lowered = CalledService {
            name: name.to_owned(),
            service_type,
            host: self.parse_host_name(&document.computer).unwrap_or_default(),
            role: None,
            resource: None,
            is_listener: false,
            inferred_resource: None,
            identity_per_node: vec![ProcessIdentity::COMPUTER_ACCOUNT],
            identity_is_assumed: true,
            accepted_protocols: self
                .parse_optional_keyword(&document.authentication, &AcceptedProtocols::NAMED),
            port: document.port.value().copied(),
            instance_name: document.instance.text().and_then(non_default_instance_name),
            service_class: service_class.to_owned(),
            use_kernel_mode: document.use_kernel_mode.value().map(|flag| flag.0),
            use_app_pool_credentials: document.use_app_pool_credentials.value().map(|flag| flag.0),
        };
        if let Some(listener) = self.survey.listener_of_service(document)
            && document.resource.0.is_none()
        {
            self.fill_service_from_listener(&mut lowered, &listener, document.account.text(), estate)?;
            return Some(lowered);
        }
        match (document.computer.0.is_some(), document.resource.located()) {
            (true, None) => {}
            (false, Some(resource)) => self.fill_service_from_resource(&mut lowered, resource, estate)?,
            (true, Some(resource)) => {
                let message = format!("the service `{name}` has both `computer` and `resource`");
                self.reader.report("SYN003", name, resource.place, message).help("remove one of them");
            }
            (false, None) => {
                let help = "set `computer` to where it runs, or `resource` to a resource of the cluster";
                self.report_missing_service_key(name, service.place, "computer", help);
            }
        }
        if let Some(account) =
            document.account.text().or_else(|| self.stand_alone_sql_account(&lowered, estate))
        {
            (lowered.identity_per_node, lowered.identity_is_assumed) =
                (vec![parse_process_identity(account, &lowered.host, &self.survey.trusts)], false);
        } else if let Some(name) = self.holder_of_searched_spn(&lowered, estate) {
            lowered.identity_per_node = vec![ProcessIdentity::DomainAccount { name, domain: None }];
        }
        Some(lowered)
    }

    /// Returns the service account on which a search of the directory found the SPN of a service. It is a
    /// likelier default than the computer, for which a fix would move an SPN that is in its right place.
    fn holder_of_searched_spn(&self, service: &CalledService, estate: &Estate) -> Option<String> {
        let decrypts = service.service_type.properties().ticket_decryption_account;
        if estate.domain.searched_spns.is_empty()
            || service.role.is_some()
            || decrypts != TicketDecryptionAccount::ServiceAccount
        {
            return None;
        }
        let (identity, dns_name) = (&ProcessIdentity::COMPUTER_ACCOUNT, estate.domain.dns_name.as_deref());
        let own = ServiceEndpoint::new(service, identity, dns_name, &estate.domain.trusts).canonical_spn();
        estate.domain.searched_spns.iter().find(|searched| same_name(searched, &own))?;
        let has = |account: &StatedAccount, wanted: &dyn Fn(&String) -> bool| {
            account.spns.iter().flatten().any(wanted)
        };
        let holders: Vec<_> =
            estate.domain.stated.iter().filter(|one| has(one, &|spn| same_name(spn, &own))).collect();
        let is_computer = |one: &&StatedAccount| {
            one.name.ends_with('$') && has(one, &|spn| folded(spn).starts_with("host/"))
        };
        holders.iter().map(|one| &one.name).min().filter(|_| !holders.iter().any(is_computer)).cloned()
    }

    fn parse_service_type(
        &mut self,
        document: &CalledServiceDocument,
        name: &str,
        place: Place,
    ) -> Option<ServiceType> {
        let words: Vec<(&str, ServiceType)> =
            SERVICE_TYPES.iter().map(|row| (row.name, row.service_type)).collect();
        if document.kind.0.is_none() {
            let names: Vec<&str> = words.iter().map(|(word, _)| *word).collect();
            self.report_missing_service_key(name, place, "kind", &format!("one of: {}", names.join(", ")));
        }
        let service_type = self.parse_optional_keyword(&document.kind, &words)?;
        let iis_key_place = document.use_kernel_mode.place().or(document.use_app_pool_credentials.place());
        if let Some(place) = iis_key_place.filter(|_| {
            service_type.properties().ticket_decryption_account != TicketDecryptionAccount::KernelMode
        }) {
            let message = format!(
                "this key has no effect on a service of the kind `{}`",
                service_type.properties().name
            );
            let finding = self.reader.report("SYN003", name, place, message);
            finding.severity(Severity::Warning).help("remove it; only IIS has a kernel mode");
        }
        Some(service_type)
    }

    fn report_missing_service_key(&mut self, service: &str, place: Place, key: &str, help: &str) {
        let message = format!("the service `{service}` has no `{key}`");
        self.reader.report_missing(&[key], service, place, message, help);
    }

    /// Lets a service that is called through a listener follow the primary replica. Its `account` counts for its
    /// own computer, and for each replica whose account is not stated.
    fn fill_service_from_listener(
        &mut self,
        service: &mut CalledService,
        listener: &Listener<'_>,
        account: Option<&str>,
        estate: &Estate,
    ) -> Option<()> {
        let survey = self.survey;
        let resource = &survey.resources[listener.group].name;
        let computer = service.host.clone();
        self.fill_service_from_resource(service, resource.as_ref(), estate)?;
        listener.host.clone_into(&mut service.host);
        service.inferred_resource = Some(resource.value.clone());

        let Some(account) = account else { return Some(()) };
        let group = estate.availability_group(self.ids.resources[listener.group]);
        for (identity, (id, node)) in service.identity_per_node.iter_mut().zip(estate.cluster.nodes.pairs()) {
            let is_own = same_name(short_host_name(&node.name), short_host_name(&computer));
            let has_replica = group.is_none_or(|group| estate.replica_able_to_run_on(group, id).is_some());
            if is_own || has_replica && matches!(identity, ProcessIdentity::UnknownSqlAccount(_)) {
                *identity = parse_process_identity(account, &node.name, &survey.trusts);
            }
        }
        Some(())
    }

    /// Takes the host, the accounts and the endpoint of a clustered service from its resource.
    fn fill_service_from_resource(
        &mut self,
        service: &mut CalledService,
        name: Located<&String>,
        estate: &Estate,
    ) -> Option<()> {
        let survey = self.survey;
        let Some(index) = survey.resource(name.value) else {
            report_unknown_name(
                self.reader,
                "resource",
                name,
                survey.resources.iter().map(|resource| resource.name.value.as_str()),
            );
            return None;
        };
        let id = self.ids.resources[index];
        let resource = &estate.resources[id];
        let mut host = self.role_host_name(index);
        if let ResourceKind::SqlServer { virtual_server_name, instance_name, tcp_port, .. } = &resource.kind {
            host = Some(virtual_server_name.clone()).filter(|name| !name.is_empty()).or(host);
            service.port = service.port.or(*tcp_port);
            service.instance_name =
                service.instance_name.take().or_else(|| non_default_instance_name(instance_name));
        }
        let Some(host) = host else {
            let message = format!("the role of `{}` has no network name by which to call it", name.value);
            let help = "add its Network Name resource, or use `computer` instead of `resource`";
            self.reader.report("SYN003", name.value, name.place, message).help(help);
            return None;
        };
        service.is_listener = survey.resources[index].kind == ResourceType::AvailabilityGroup;
        let is_sql_server = service.is_listener || matches!(resource.kind, ResourceKind::SqlServer { .. });
        let instance = service.instance_name.as_deref();
        let accounts: Vec<Option<&str>> = estate
            .cluster
            .nodes
            .ids()
            .map(|node| self.resource_account_on_node(node, index, id, instance, estate))
            .collect();
        // The nodes of a failover cluster instance share one account; the replicas of an availability group
        // need not.
        let shared = accounts.iter().flatten().next().copied().filter(|_| !service.is_listener);
        let identities =
            accounts.iter().zip(estate.cluster.nodes.iter()).map(|(account, node)| {
                match account.or(shared) {
                    Some(account) => parse_process_identity(account, &node.name, &survey.trusts),
                    None if is_sql_server => {
                        ProcessIdentity::UnknownSqlAccount(format!("account of {}", resource.name))
                    }
                    None => ProcessIdentity::COMPUTER_ACCOUNT,
                }
            });
        service.identity_per_node = identities.collect();
        service.identity_is_assumed = !is_sql_server && shared.is_none();
        (service.host, service.role, service.resource) = (host, Some(resource.group), Some(id));
        Some(())
    }

    /// Returns the network name that a resource is or depends on, or else any network name in its role.
    fn role_host_name(&self, resource: usize) -> Option<String> {
        let survey = self.survey;
        let is_name = |candidate: &usize| {
            matches!(
                survey.resources[*candidate].kind,
                ResourceType::NetworkName | ResourceType::DistributedNetworkName
            )
        };
        let names: Vec<usize> =
            survey.resources_in(survey.resources[resource].group?).filter(is_name).collect();
        let own = names.iter().find(|name| **name == resource || survey.requires(resource, **name));
        let name = *own.or(names.first())?;
        Some(survey.dns_name(name).unwrap_or_else(|| survey.resources[name].name.value.clone()))
    }

    /// Returns the stated account of the process that runs a resource on one node.
    fn resource_account_on_node<'e>(
        &'e self,
        node: NodeId,
        index: usize,
        id: ResourceId,
        instance: Option<&str>,
        estate: &'e Estate,
    ) -> Option<&'e str> {
        if let Some(group) = estate.availability_group(id) {
            return estate.replicas[estate.replica_able_to_run_on(group, node)?].account.as_deref();
        }
        let is_matching_instance =
            |service: &ServiceId| match (&estate.services[*service].kind, &estate.resources[id].kind) {
                (
                    ServiceKind::SqlServer { instance: installed },
                    ResourceKind::SqlServer { instance_name, .. },
                ) => same_name(installed, instance_name),
                (ServiceKind::SqlServer { instance: installed }, _) => {
                    self.survey.resources[index].kind == ResourceType::AvailabilityGroup
                        && instance.is_none_or(|wanted| same_name(wanted, installed))
                }
                _ => false,
            };
        let service =
            estate.service_of(id, node).or_else(|| estate.services_on(node).find(is_matching_instance));
        let resource_account = self.survey.document.resource[index].value.service_account.text();
        resource_account.or_else(|| self.explicit_service_account(node, service?))
    }

    /// Returns the service account that `[[node.service]]` states for a `[[service]]` that is a stand-alone
    /// SQL Server on a cluster node.
    fn stand_alone_sql_account(&self, service: &CalledService, estate: &Estate) -> Option<&str> {
        let is_stand_alone = service.service_type.properties().has_sql_logins && service.role.is_none();
        let node = self.ids.nodes[self.survey.node(&service.host).filter(|_| is_stand_alone)?];
        let wanted = service.instance_name.as_deref().unwrap_or(DEFAULT_INSTANCE);
        let installed = estate.stand_alone_instances_on(node).find(|candidate| {
            matches!(&estate.services[*candidate].kind, ServiceKind::SqlServer { instance } if same_name(instance, wanted))
        })?;
        self.explicit_service_account(node, installed)
    }

    /// Returns the account that the estate file states for a service on a node. The simulator's model cannot
    /// answer this, because it fills in a default account.
    fn explicit_service_account(&self, node: NodeId, service: ServiceId) -> Option<&str> {
        let node = indexes_in_id_order(&self.ids.nodes)[node.index()];
        let position = self.ids.services[node].iter().position(|known| *known == service)?;
        self.survey.document.node[node].value.service[position].value.account.text()
    }
}

/// Gives an SSIS catalog and a SQL Server on one computer and port the account that either states, because they are
/// one instance.
pub(super) fn share_accounts_of_instances(services: &mut [CalledService]) {
    let instance = |service: &CalledService| {
        let name = service.instance_name.as_deref().filter(|_| service.port.is_none()).map(folded);
        let endpoint = (folded(&service.host), service.port.unwrap_or(DEFAULT_SQL_PORT), name);
        (service.service_type.properties().has_sql_logins && service.role.is_none()).then_some(endpoint)
    };
    let with_catalog: BTreeSet<_> = services
        .iter()
        .filter(|one| one.service_type.properties().runs_packages)
        .filter_map(instance)
        .collect();
    let stated = services.iter().filter(|service| !service.identity_is_assumed);
    let accounts: BTreeMap<_, _> = stated
        .filter_map(|one| {
            Some((instance(one).filter(|key| with_catalog.contains(key))?, one.identity_per_node.clone()))
        })
        .collect();
    for service in services.iter_mut().filter(|service| service.identity_is_assumed) {
        if let Some(account) = instance(service).and_then(|key| accounts.get(&key)) {
            (service.identity_per_node, service.identity_is_assumed) = (account.clone(), false);
        }
    }
}

/// Gives a named instance of SQL Server the port that the directory shows for it, because drivers ask for the port
/// (`chains:Y-30`).
pub(super) fn infer_ports(services: &mut [CalledService], estate: &Estate) {
    let stated = &estate.domain.stated;
    for service in services {
        let is_named_instance =
            service.service_type.properties().has_sql_logins && service.instance_name.is_some();
        if !is_named_instance || service.port.is_some() {
            continue;
        }
        let account =
            estate.domain.trusts.account_of(service.identity(None), &service.host).unwrap_or_default();
        let own = stated.iter().find(|one| same_name(&one.name, &account)).and_then(|one| one.spns.as_ref());
        service.port = match own {
            Some(spns) => only_port(service, &mut spns.iter()),
            None => only_port(service, &mut stated.iter().flat_map(|one| &one.allowed_to_delegate_to)),
        };
    }
}

/// Returns the port in the SPNs of a named instance's host, unless it could be that of another instance.
fn only_port(service: &CalledService, spns: &mut dyn Iterator<Item = &String>) -> Option<u16> {
    let mut ports = BTreeSet::new();
    let mut has_own_name = false;
    let mut has_default_instance = false;
    for spn in spns.filter_map(|spn| SpnParts::parse(spn)) {
        if !same_name(spn.class, &service.service_class)
            || !same_name(spn.short_host(), short_host_name(&service.host))
        {
            continue;
        }
        let Some(suffix) = spn.port_or_instance else {
            has_default_instance = true;
            continue;
        };
        if let Ok(port) = suffix.parse() {
            ports.insert(port);
        } else if same_name(suffix, service.instance_name.as_ref()?) {
            has_own_name = true;
        } else {
            return None;
        }
    }
    if has_default_instance || !has_own_name || ports.len() > 1 {
        ports.remove(&DEFAULT_SQL_PORT);
    }
    if ports.len() == 1 { ports.pop_first() } else { None }
}

fn non_default_instance_name(name: &str) -> Option<String> {
    (!same_name(name, DEFAULT_INSTANCE)).then(|| name.trim().to_owned())
}

/// Classifies the account of a process on `computer` as a domain, computer or local identity (`chains:C-02`).
pub(super) fn parse_process_identity(written: &str, computer: &str, trusts: &Trusts) -> ProcessIdentity {
    let Account { domain, name } = Account::of(written);
    let local_name = written.contains('\\').then(|| written.trim().to_owned());
    if same_name(name, "ApplicationPoolIdentity") || same_name(domain, "IIS APPPOOL") {
        return ProcessIdentity::ComputerAccount { local_name };
    }
    let is_local_user = !domain.is_empty() && same_name(domain, short_host_name(computer));
    if is_local_user || NetworkIdentity::is_outside_domain(written) {
        let is_local_service = same_name(&name.replace(' ', ""), "LocalService");
        return if is_local_service {
            ProcessIdentity::LocalService
        } else {
            ProcessIdentity::LocalUser(written.trim().to_owned())
        };
    }
    match trusts.identity_of(written) {
        NetworkIdentity::Machine => ProcessIdentity::ComputerAccount { local_name },
        NetworkIdentity::Account(name) => {
            let is_netbios_name = local_name.is_some() && !domain.contains('.') && !name.contains('\\');
            ProcessIdentity::DomainAccount { name, domain: is_netbios_name.then(|| domain.to_owned()) }
        }
    }
}
