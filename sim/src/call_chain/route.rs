//! Lists the paths of calls in an estate, each with all that is needed to simulate it.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::accounts::Accounts;
use super::endpoint::Endpoint;
use crate::delegation::account::Account;
use crate::delegation::directory::Directory;
use crate::delegation::policy::DomainPolicy;
use crate::delegation::spn;
use crate::model::call::{Call, CallGraph, CalledService, Caller, Origin, short_name};
use crate::model::estate::Estate;
use crate::model::ids::{GroupId, Id};
use crate::second_hop::placement::Placement;

/// A path of calls from a client to a service that calls no further.
///
/// It owns copies of its services and accounts, so a change can be tried on it without touching the estate.
#[derive(Debug, Clone)]
pub struct Route {
    /// The client that starts it.
    pub client: Caller,
    /// The calls, in order. Never empty.
    pub legs: Vec<Leg>,
    /// The accounts that can affect it.
    pub directory: Directory,
    /// The settings of the domain controllers.
    pub policy: DomainPolicy,
    pub(super) context: Arc<Context>,
}

/// A call and the service that it goes to.
#[derive(Debug, Clone)]
pub struct Leg {
    /// The call.
    pub call: Call,
    /// Its target.
    pub service: CalledService,
}

/// The facts that all routes of an estate share.
#[derive(Debug)]
pub(super) struct Context {
    pub(super) dns_name: Option<String>,
    netbios_name: Option<String>,
    nodes: Vec<String>,
    /// The accounts that the estate lists, in lower case.
    listed: BTreeSet<String>,
    /// The listed accounts that state their SPNs.
    with_spns: BTreeSet<String>,
    /// Whether an import could not read some accounts.
    pub(super) directory_is_partial: bool,
}

impl Context {
    fn of(estate: &Estate) -> Context {
        let stated = || estate.domain.stated.iter();
        Context {
            dns_name: estate.domain.dns_name.clone(),
            netbios_name: estate.calls.netbios_name.clone(),
            nodes: estate.cluster.nodes.iter().map(|node| node.name.clone()).collect(),
            listed: stated().map(|account| account.name.to_lowercase()).collect(),
            with_spns: stated().filter(|one| one.spns.is_some()).map(|one| one.name.to_lowercase()).collect(),
            directory_is_partial: estate.unknown.iter().any(|fact| fact.key == "directory"),
        }
    }

    pub(super) fn is_node(&self, host: &str) -> bool {
        self.nodes.iter().any(|node| short_name(node).eq_ignore_ascii_case(short_name(host)))
    }

    pub(super) fn lists(&self, account: &str) -> bool {
        self.listed.contains(&account.to_lowercase())
    }

    pub(super) fn states_spns_of(&self, account: &str) -> bool {
        self.with_spns.contains(&account.to_lowercase())
    }
}

impl Route {
    /// The names of the client and the services.
    pub fn path(&self) -> impl Iterator<Item = &str> {
        let services = self.legs.iter().map(|leg| leg.service.name.as_str());
        std::iter::once(self.client.name.as_str()).chain(services)
    }

    /// The name of the client or service that makes a call.
    pub fn origin_name(&self, hop: usize) -> &str {
        hop.checked_sub(1).map_or(&self.client.name, |before| &self.legs[before].service.name)
    }

    /// The roles that run its services, in ascending order.
    pub fn roles(&self) -> Vec<GroupId> {
        let roles: BTreeSet<GroupId> = self.legs.iter().filter_map(|leg| leg.service.role).collect();
        roles.into_iter().collect()
    }

    /// The target of a call, on the node that `placement` gives its role.
    pub fn endpoint(&self, hop: usize, placement: &Placement) -> Endpoint<'_> {
        let service = &self.legs[hop].service;
        let node = service.role.and_then(|role| placement.owner(role));
        Endpoint {
            service,
            computer: node.map_or(&service.host, |node| &self.context.nodes[node.index()]),
            identity: service.identity(node),
            dns_name: self.context.dns_name.as_deref(),
        }
    }

    /// The registered SPN that answers for `spn`, which is `spn` itself or its `HOST/` form, and the accounts
    /// that have it.
    pub fn owners_of(&self, spn: &str) -> (String, Vec<String>) {
        let owners = |wanted: &str| -> Vec<String> {
            let has_it = |account: &&Account| account.spns.iter().any(|known| spn::same(known, wanted));
            self.directory.accounts.iter().filter(has_it).map(|account| account.name.clone()).collect()
        };
        match (owners(spn), spn::host_form(spn)) {
            (direct, Some(host_form)) if direct.is_empty() => (host_form.clone(), owners(&host_form)),
            (direct, _) => (spn.to_owned(), direct),
        }
    }

    /// An account as `DOMAIN\name`, if the name of the domain is known.
    pub fn qualified(&self, account: &str) -> String {
        match &self.context.netbios_name {
            Some(domain) => format!(r"{domain}\{account}"),
            None => account.to_owned(),
        }
    }
}

/// Every route of an estate, sorted by the names on it.
pub fn routes(estate: &Estate) -> Vec<Route> {
    routes_where(estate, |_| true)
}

/// The routes that pass through a service for which `is_wanted` holds.
pub(super) fn routes_where(estate: &Estate, is_wanted: impl Fn(&CalledService) -> bool) -> Vec<Route> {
    let graph = &estate.calls;
    let mut paths = Vec::new();
    for client in 0..graph.clients.len() {
        extend_path(graph, Origin::Client(client), &mut Vec::new(), &mut |calls| {
            if calls.iter().any(|call| is_wanted(&graph.services[call.to])) {
                paths.push((client, calls.to_vec()));
            }
        });
    }
    if paths.is_empty() {
        return Vec::new();
    }
    let (accounts, context) = (Accounts::of(estate), Arc::new(Context::of(estate)));
    let route = |(client, calls): (usize, Vec<&Call>)| {
        let leg = |call: &Call| Leg { call: call.clone(), service: graph.services[call.to].clone() };
        let (client, legs) = (graph.clients[client].clone(), calls.into_iter().map(leg).collect::<Vec<_>>());
        let directory = accounts.about(&client, &legs, &context.nodes);
        Route { client, legs, directory, policy: estate.domain.policy, context: Arc::clone(&context) }
    };
    paths.into_iter().map(route).collect()
}

/// Calls `found` for each way to complete `path`. The limit on the length of a chain bounds the recursion.
fn extend_path<'a>(
    graph: &'a CallGraph,
    end: Origin,
    path: &mut Vec<&'a Call>,
    found: &mut dyn FnMut(&[&'a Call]),
) {
    let calls = graph.calls_from(end);
    if calls.is_empty() && !path.is_empty() {
        found(path);
    }
    for call in calls {
        path.push(call);
        extend_path(graph, Origin::Service(call.to), path, found);
        path.pop();
    }
}
