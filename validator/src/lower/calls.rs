//! Lowers `[[call]]` and the clients that make calls.

use std::collections::HashMap;
use std::net::IpAddr;

use callboard_sim::model::call::{ActsAs, Authentication, Call, CallGraph, Caller, Identity, Origin};
use callboard_sim::model::estate::Estate;

use super::Lowering;
use super::call_limits;
use super::called_services::identity;
use crate::document::call::CallDocument;
use crate::document::estate::ClientDocument;
use crate::reader::names::unknown_name;
use crate::source::{Located, Place};
use crate::survey::{folded, same_name};
use crate::syntax::field::Field;
use crate::words::accounts::Account;

/// The words of `as`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AsWord {
    Caller,
    Service,
    StoredLogin,
}

const AS_WORDS: [(&str, AsWord); 3] =
    [("caller", AsWord::Caller), ("service", AsWord::Service), ("stored-login", AsWord::StoredLogin)];

/// Clients and services by their folded names. `None` is a service with an error that has been reported.
type Parties = HashMap<String, Option<Origin>>;

impl Lowering<'_, '_> {
    /// Lowers the clients, services and calls of an estate that has everything else.
    pub(super) fn call_graph(&mut self, estate: &Estate) -> CallGraph {
        let survey = self.survey;
        let mut graph = CallGraph {
            clients: survey.callers.iter().map(|client| self.caller(&client.value)).collect(),
            services: survey
                .document
                .service
                .iter()
                .filter_map(|one| self.called_service(one, estate))
                .collect(),
            ..CallGraph::default()
        };
        graph.clients.sort_by_cached_key(|client| folded(&client.name));
        graph.services.sort_by_cached_key(|service| folded(&service.name));
        let parties = self.parties(&graph);
        let calls = survey.document.call.iter().enumerate();
        graph.calls = calls.filter_map(|(position, call)| self.call(position, call, &parties)).collect();
        graph.calls.sort_by_key(|call| (call.from, call.to, call.position));
        graph.netbios_name = netbios_name(&graph, estate.domain.dns_name.as_deref());
        call_limits::check(&graph, &survey.document.call, self.reader);
        graph
    }

    fn caller(&mut self, document: &ClientDocument) -> Caller {
        let name = document.name.text().unwrap_or_default().trim();
        let computer = document.computer.text().unwrap_or(name).trim();
        let user = document.user.text().unwrap_or(name);
        let is_protected =
            |group: &Located<String>| same_name(Account::of(&group.value).name, "Protected Users");
        Caller {
            name: name.to_owned(),
            computer: computer.to_owned(),
            user: identity(user, computer),
            is_protected: document.groups.iter().any(is_protected),
            credentials: self.credentials(user, document),
        }
    }

    /// Indexes the names, and reports those that stand twice: `from` can name a client as well as a service.
    fn parties(&mut self, graph: &CallGraph) -> Parties {
        let survey = self.survey;
        let mut parties = Parties::new();
        let clients = survey.callers.iter().map(|client| &client.value.name);
        let names = clients.chain(survey.document.service.iter().map(|service| &service.value.name));
        for name in names.filter_map(Field::located) {
            if parties.insert(folded(name.value), None).is_some() {
                let message = format!("more than one client or service is named `{}`", name.value);
                self.reader
                    .report("SYN003", name.value, name.place, message)
                    .help("give each a name of its own");
            }
        }
        let clients = graph.clients.iter().zip(0..).map(|(client, at)| (&client.name, Origin::Client(at)));
        let services =
            graph.services.iter().zip(0..).map(|(service, at)| (&service.name, Origin::Service(at)));
        parties.extend(clients.chain(services).map(|(name, origin)| (folded(name), Some(origin))));
        parties
    }

    fn call(&mut self, position: usize, call: &Located<CallDocument>, parties: &Parties) -> Option<Call> {
        let document = &call.value;
        let (Some(from), Some(to)) = (document.from.located(), document.to.located()) else {
            let help = "set `from` to a client or a service, and `to` to a service";
            self.reader.report("SYN005", "call", call.place, "a call needs `from` and `to`").help(help);
            return None;
        };
        let (from, to) = (self.origin(from, parties), self.target(to, parties));
        Some(Call {
            position,
            host: self.host_name(&document.host),
            cname_of: self.host_name(&document.cname_of),
            acts_as: self.acts_as(document, call.place, matches!(from, Some(Origin::Client(_)))),
            authentication: self.stated_word(&document.authentication, &Authentication::NAMED),
            include_port_in_spn: self.flag(&document.include_port_in_spn, false),
            from: from?,
            to: to?,
        })
    }

    fn origin(&mut self, name: Located<&String>, parties: &Parties) -> Option<Origin> {
        let survey = self.survey;
        let found = parties.get(&folded(name.value));
        if found.is_none() {
            let clients =
                survey.callers.iter().chain(&survey.document.client).map(|client| &client.value.name);
            let names = clients.chain(survey.document.service.iter().map(|service| &service.value.name));
            unknown_name(self.reader, "client or service", name, names.filter_map(Field::text));
        }
        *found?
    }

    fn target(&mut self, name: Located<&String>, parties: &Parties) -> Option<usize> {
        match parties.get(&folded(name.value)) {
            Some(Some(Origin::Service(service))) => Some(*service),
            Some(None) => None,
            Some(Some(Origin::Client(_))) | None => {
                let names =
                    self.survey.document.service.iter().filter_map(|service| service.value.name.text());
                unknown_name(self.reader, "service", name, names);
                None
            }
        }
    }

    fn acts_as(&mut self, document: &CallDocument, place: Place, is_from_client: bool) -> Option<ActsAs> {
        let word = self.stated_word(&document.acts_as, &AS_WORDS);
        let login = document.login.text().map(str::trim).filter(|login| !login.is_empty());
        let (code, message, help) = match (word, login) {
            (None, None) => return None,
            (None | Some(AsWord::StoredLogin), Some(login)) if login.contains(['\\', '@']) => {
                return Some(ActsAs::WindowsLogin(identity(login, "")));
            }
            (None | Some(AsWord::StoredLogin), Some(login)) => {
                return Some(ActsAs::SqlLogin(login.to_owned()));
            }
            (Some(AsWord::Caller), None) => return Some(ActsAs::Caller),
            (Some(AsWord::Service), None) if !is_from_client => return Some(ActsAs::Service),
            (Some(AsWord::Service), None) => (
                "SYN003",
                "a client has no service account to call with",
                "use \"caller\" or \"stored-login\"",
            ),
            (Some(AsWord::StoredLogin), None) => {
                ("SYN005", "the call has no `login`", r"set `login` to a SQL login, or to 'DOMAIN\user'")
            }
            (Some(_), Some(_)) => (
                "SYN003",
                "the call has a `login` and does not use it",
                "set `as` to \"stored-login\", or remove `login`",
            ),
        };
        self.reader.report(code, "call", document.acts_as.place().unwrap_or(place), message).help(help);
        None
    }

    /// A host name or address. A URL or a connection string would give an SPN that no client asks for.
    pub(super) fn host_name(&mut self, field: &Field<String>) -> Option<String> {
        let written = field.located()?;
        let host = written.value.trim().trim_start_matches('\\').trim_end_matches('.');
        if host.parse::<IpAddr>().is_err() && (host.is_empty() || host.contains(['/', '\\', ':', ','])) {
            let message = format!("`{}` is not a host name", written.value);
            let help = "write only the name or the address; `port` and `instance` are keys of the service";
            self.reader.report("SYN003", written.value, written.place, message).help(help);
        }
        Some(host.to_owned())
    }

    /// One of some words, or `None` if the key is left out.
    pub(super) fn stated_word<T: Copy>(&mut self, field: &Field<String>, words: &[(&str, T)]) -> Option<T> {
        let words: Vec<(&str, Option<T>)> = words.iter().map(|(word, value)| (*word, Some(*value))).collect();
        self.word(field, &words, None)
    }
}

/// The domain name that the accounts are written with, else the first label of the DNS name.
fn netbios_name(graph: &CallGraph, dns_name: Option<&str>) -> Option<String> {
    let identities = graph.services.iter().flat_map(|service| &service.identities);
    let written: Vec<&str> = identities
        .chain(graph.clients.iter().map(|client| &client.user))
        .filter_map(|identity| match identity {
            Identity::Domain { domain, .. } => domain.as_deref(),
            _ => None,
        })
        .collect();
    let labels = || dns_name.into_iter().flat_map(|name| name.split('.'));
    let matching = written.iter().find(|domain| labels().any(|label| same_name(label, domain)));
    matching.or(written.first()).copied().or_else(|| labels().next()).map(str::to_uppercase)
}
