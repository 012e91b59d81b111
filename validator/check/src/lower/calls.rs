//! Converts the estate's calls to services (`[[call]]`), and the clients that make them, to the simulator's
//! model.

use std::collections::HashMap;
use std::net::IpAddr;

use callboard_sim::model::call::{
    Authentication, Call, CallAccount, CallGraph, CallOrigin, Caller, ClientSystem, ProcessIdentity,
    SqlDriver, short_host_name,
};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::resource::ResourceKind;

use super::Lowering;
use super::call_limits;
use super::called_services::{infer_ports, parse_process_identity, share_accounts_of_instances};
use crate::document::call::CallDocument;
use crate::document::estate::ClientDocument;
use crate::finding::Severity;
use crate::reader::names::report_unknown_name;
use crate::source::{Located, Place};
use crate::survey::directory::account_name;
use crate::survey::{folded, same_name};
use crate::syntax::field::Field;
use crate::words::accounts::Account;

/// The values of the key `as` of a `[[call]]`, which says under whose identity the call is made.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CallIdentityKeyword {
    Caller,
    Service,
    StoredLogin,
}

const CALL_IDENTITY_KEYWORDS: [(&str, CallIdentityKeyword); 3] = [
    ("caller", CallIdentityKeyword::Caller),
    ("service", CallIdentityKeyword::Service),
    ("stored-login", CallIdentityKeyword::StoredLogin),
];

/// The clients and services that can make a call, by lowercase name. `None` marks an invalid service, whose
/// error has been reported already.
type CallersByName = HashMap<String, Option<CallOrigin>>;

const OBSERVABLE_PROTOCOLS: [(&str, Authentication); 2] =
    [("kerberos", Authentication::Kerberos), ("ntlm", Authentication::Ntlm)];

impl Lowering<'_, '_> {
    /// Converts the estate's clients, services and the calls between them to the simulator's model. The rest
    /// of `estate` must be complete.
    pub(super) fn lower_call_graph(&mut self, estate: &Estate) -> CallGraph {
        let survey = self.survey;
        let roles = if survey.calling_clients.is_empty() { HashMap::new() } else { roles_by_host(estate) };
        let mut graph = CallGraph {
            clients: survey
                .calling_clients
                .iter()
                .map(|client| self.lower_calling_client(&client.value, &roles))
                .collect(),
            services: survey
                .document
                .service
                .iter()
                .filter_map(|service| self.lower_called_service(service, estate))
                .collect(),
            ..CallGraph::default()
        };
        graph.clients.sort_by_cached_key(|client| folded(&client.name));
        graph.services.sort_by_cached_key(|service| folded(&service.name));
        share_accounts_of_instances(&mut graph.services);
        let origins = self.index_clients_and_services(&graph);
        let calls = survey.document.call.iter().enumerate();
        graph.calls =
            calls.filter_map(|(position, call)| self.lower_call(position, call, &origins)).collect();
        graph.calls.sort_by_key(|call| (call.origin, call.target_service_index, call.index_in_file));
        graph.netbios_name = infer_netbios_name(&graph, estate.domain.dns_name.as_deref());
        self.lower_call_facts(&mut graph);
        // A port that is inferred stays a default, so this comes after the facts.
        infer_ports(&mut graph.services, estate);
        self.lower_drivers(&mut graph);
        self.warn_of_idle_keys(&mut graph);
        call_limits::check_call_limits(&graph, &survey.document.call, self.reader);
        graph
    }

    fn lower_drivers(&mut self, graph: &mut CallGraph) {
        for call in &mut graph.calls {
            let document = &self.survey.document.call[call.index_in_file].value;
            let stated = self.parse_optional_keyword(&document.driver, &SqlDriver::NAMED);
            let is_from_linux = matches!(call.origin, CallOrigin::Client(at) if graph.clients[at].system == Some(ClientSystem::Linux));
            if graph.services[call.target_service_index].service_type.properties().has_sql_logins {
                call.driver =
                    stated.unwrap_or(if is_from_linux { SqlDriver::OdbcOnLinux } else { SqlDriver::Windows });
            }
        }
    }

    /// Reports and drops the keys of a call that have no effect on its caller and its target.
    fn warn_of_idle_keys(&mut self, graph: &mut CallGraph) {
        for call in &mut graph.calls {
            let document = &self.survey.document.call[call.index_in_file].value;
            let kind = graph.services[call.target_service_index].service_type;
            let is_browsed = matches!(call.origin, CallOrigin::Client(_)) && kind.is_web_site();
            call.automatic_logon.take_if(|_| !is_browsed);
            for (place, help) in [
                (
                    document.automatic_logon.place().filter(|_| !is_browsed),
                    "remove it; it is for a client's call to a web site",
                ),
                (
                    document.execute_as.place().filter(|_| !kind.properties().runs_packages),
                    "remove it; it is for a call to an `ssis-catalog`",
                ),
                (
                    document.driver.place().filter(|_| !kind.properties().has_sql_logins),
                    "remove it; it is for a call to SQL Server",
                ),
            ] {
                if let Some(place) = place {
                    let finding =
                        self.reader.report("SYN003", "call", place, "this key has no effect on this call");
                    finding.severity(Severity::Warning).help(help);
                }
            }
        }
    }

    fn lower_calling_client(
        &mut self,
        document: &ClientDocument,
        roles: &HashMap<String, GroupId>,
    ) -> Caller {
        let name = document.name.text().unwrap_or_default().trim();
        let computer = document.computer.text().unwrap_or(name).trim();
        let user = document.user.text().unwrap_or(name);
        let is_protected =
            |group: &Located<String>| same_name(Account::of(&group.value).name, "Protected Users");
        Caller {
            name: name.to_owned(),
            computer: computer.to_owned(),
            user: parse_process_identity(user, computer, &self.survey.trusts),
            is_protected_user: document.groups.iter().any(is_protected),
            credentials: self.lower_credentials(user, document),
            groups: document
                .groups
                .iter()
                .filter(|group| !is_protected(group))
                .map(|group| account_name(&self.survey.trusts, &group.value))
                .collect(),
            system: self.parse_optional_keyword(&document.system, &ClientSystem::NAMED),
            role: roles.get(&folded(short_host_name(computer))).copied(),
        }
    }

    /// Indexes clients and services by name, and reports duplicates, because a call's `from` can name either.
    fn index_clients_and_services(&mut self, graph: &CallGraph) -> CallersByName {
        let survey = self.survey;
        let mut origins = CallersByName::new();
        let clients = survey.calling_clients.iter().map(|client| &client.value.name);
        let names = clients.chain(survey.document.service.iter().map(|service| &service.value.name));
        for name in names.filter_map(Field::located) {
            if origins.insert(folded(name.value), None).is_some() {
                let message = format!("more than one client or service is named `{}`", name.value);
                self.reader
                    .report("SYN003", name.value, name.place, message)
                    .help("give each a name of its own");
            }
        }
        let clients =
            graph.clients.iter().zip(0..).map(|(client, at)| (&client.name, CallOrigin::Client(at)));
        let services =
            graph.services.iter().zip(0..).map(|(service, at)| (&service.name, CallOrigin::Service(at)));
        origins.extend(clients.chain(services).map(|(name, origin)| (folded(name), Some(origin))));
        origins
    }

    fn lower_call(
        &mut self,
        position: usize,
        call: &Located<CallDocument>,
        origins: &CallersByName,
    ) -> Option<Call> {
        let document = &call.value;
        let (Some(from), Some(to)) = (document.from.located(), document.to.located()) else {
            let help = "set `from` to a client or a service, and `to` to a service";
            self.reader.report_missing(
                &["from", "to"],
                "call",
                call.place,
                "a call needs `from` and `to`",
                help,
            );
            return None;
        };
        let (from, to) = (self.resolve_call_origin(from, origins), self.resolve_call_target(to, origins));
        Some(Call {
            index_in_file: position,
            target_host: self.parse_host_name(&document.host),
            cname_target: self.parse_host_name(&document.cname_of),
            calling_account: self.parse_call_identity(
                document,
                call.place,
                matches!(from, Some(CallOrigin::Client(_))),
            ),
            authentication: self.parse_optional_keyword(&document.authentication, &Authentication::NAMED),
            include_port_in_spn: self.flag_or_default(&document.include_port_in_spn, false),
            automatic_logon: document.automatic_logon.value().map(|flag| flag.0),
            execute_as: self.flag_or_default(&document.execute_as, false),
            observed_authentication: self
                .parse_optional_keyword(&document.observed_authentication, &OBSERVABLE_PROTOCOLS),
            observed_realm: self.parse_host_name(&document.observed_realm),
            driver: SqlDriver::default(),
            origin: from?,
            target_service_index: to?,
        })
    }

    fn resolve_call_origin(&mut self, name: Located<&String>, origins: &CallersByName) -> Option<CallOrigin> {
        let survey = self.survey;
        let found = origins.get(&folded(name.value));
        if found.is_none() {
            let clients =
                survey.calling_clients.iter().chain(&survey.document.client).map(|client| &client.value.name);
            let names = clients.chain(survey.document.service.iter().map(|service| &service.value.name));
            report_unknown_name(self.reader, "client or service", name, names.filter_map(Field::text));
        }
        *found?
    }

    fn resolve_call_target(&mut self, name: Located<&String>, origins: &CallersByName) -> Option<usize> {
        match origins.get(&folded(name.value)) {
            Some(Some(CallOrigin::Service(service))) => Some(*service),
            Some(None) => None,
            Some(Some(CallOrigin::Client(_))) | None => {
                let names =
                    self.survey.document.service.iter().filter_map(|service| service.value.name.text());
                report_unknown_name(self.reader, "service", name, names);
                None
            }
        }
    }

    fn parse_call_identity(
        &mut self,
        document: &CallDocument,
        place: Place,
        is_from_client: bool,
    ) -> Option<CallAccount> {
        let word = self.parse_optional_keyword(&document.acts_as, &CALL_IDENTITY_KEYWORDS);
        let login = document.login.text().map(str::trim).filter(|login| !login.is_empty());
        let place = document.acts_as.place().unwrap_or(place);
        let (message, help) = match (word, login) {
            (None, None) => return None,
            (None | Some(CallIdentityKeyword::StoredLogin), Some(login)) if login.contains(['\\', '@']) => {
                return Some(CallAccount::WindowsLogin(parse_process_identity(
                    login,
                    "",
                    &self.survey.trusts,
                )));
            }
            (None | Some(CallIdentityKeyword::StoredLogin), Some(login)) => {
                return Some(CallAccount::SqlLogin(login.to_owned()));
            }
            (Some(CallIdentityKeyword::Caller), None) => return Some(CallAccount::OriginalCaller),
            (Some(CallIdentityKeyword::Service), None) if !is_from_client => {
                return Some(CallAccount::OwnServiceAccount);
            }
            (Some(CallIdentityKeyword::Service), None) => {
                ("a client has no service account to call with", "use \"caller\" or \"stored-login\"")
            }
            (Some(CallIdentityKeyword::StoredLogin), None) => {
                let help = r"set `login` to a SQL login, or to 'DOMAIN\user'";
                self.reader.report_missing(&["login"], "call", place, "the call has no `login`", help);
                return None;
            }
            (Some(_), Some(_)) => (
                "the call has a `login` and does not use it",
                "set `as` to \"stored-login\", or remove `login`",
            ),
        };
        self.reader.report("SYN003", "call", place, message).help(help);
        None
    }

    /// Parses a host name or IP address. Reports a URL or connection string, which would give a service
    /// principal name that no client asks for.
    pub(super) fn parse_host_name(&mut self, field: &Field<String>) -> Option<String> {
        let written = field.located()?;
        let host = written.value.trim().trim_start_matches('\\').trim_end_matches('.');
        if host.parse::<IpAddr>().is_err() && (host.is_empty() || host.contains(['/', '\\', ':', ','])) {
            let message = format!("`{}` is not a host name", written.value);
            let help = "write only the name or the address; `port` and `instance` are keys of the service";
            self.reader.report("SYN003", written.value, written.place, message).help(help);
        }
        Some(host.to_owned())
    }

    /// Looks up the text of an optional estate key in `words`, a list of (keyword, value). Returns `None` if
    /// the key is absent, or after reporting an unknown keyword.
    pub(super) fn parse_optional_keyword<T: Copy>(
        &mut self,
        field: &Field<String>,
        words: &[(&str, T)],
    ) -> Option<T> {
        let words: Vec<(&str, Option<T>)> = words.iter().map(|(word, value)| (*word, Some(*value))).collect();
        self.keyword_or_default(field, &words, None)
    }
}

/// Infers the NetBIOS domain name from the way accounts are written, or else from the first label of the
/// domain's DNS name.
fn infer_netbios_name(graph: &CallGraph, dns_name: Option<&str>) -> Option<String> {
    let identities = graph.services.iter().flat_map(|service| &service.identity_per_node);
    let written: Vec<&str> = identities
        .chain(graph.clients.iter().map(|client| &client.user))
        .filter_map(|identity| match identity {
            ProcessIdentity::DomainAccount { domain, .. } => domain.as_deref(),
            _ => None,
        })
        .collect();
    let labels = || dns_name.into_iter().flat_map(|name| name.split('.'));
    let matching = written.iter().find(|domain| labels().any(|label| same_name(label, domain)));
    matching.or(written.first()).copied().or_else(|| labels().next()).map(str::to_uppercase)
}

/// Indexes the roles by their network names, in lower case.
fn roles_by_host(estate: &Estate) -> HashMap<String, GroupId> {
    let named = estate.resources.iter().filter_map(|resource| match &resource.kind {
        ResourceKind::NetworkName { dns_name: host }
        | ResourceKind::SqlServer { virtual_server_name: host, .. } => {
            Some((folded(short_host_name(host)), resource.group))
        }
        _ => None,
    });
    named.collect()
}
