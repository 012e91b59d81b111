//! Lists an estate's call chains, each from a client through services that call one another, with all data
//! needed to simulate it.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::accounts::AccountIndex;
use super::checks::CheckIndex;
use super::endpoint::ServiceEndpoint;
use super::farms::Farms;
use crate::delegation::account::{Account, AccountKind};
use crate::delegation::directory::Directory;
use crate::delegation::policy::DomainPolicy;
use crate::delegation::spn;
use crate::delegation::trust::Trusts;
use crate::model::call::{
    Call, CallGraph, CallOrigin, CalledService, Caller, NameDoubt, SqlDriver, short_host_name,
};
use crate::model::estate::Estate;
use crate::model::fact::{ChainFact, FactOwner, FactSet};
use crate::model::ids::{GroupId, Id};
use crate::second_hop::placement::RolePlacement;

/// The maximum number of listed accounts that are tried for a user or a service whose account is left out.
const MAX_SPARE_ACCOUNTS: usize = 8;

/// A path of calls from a client to a service that calls no further.
///
/// It owns copies of its services and accounts, so a change can be tried on it without touching the estate.
#[derive(Debug, Clone)]
pub struct CallRoute {
    /// The client that makes the first call.
    pub client: Caller,
    /// The calls of the chain, in order. Never empty.
    pub legs: Vec<RouteLeg>,
    /// The domain accounts that can affect the chain.
    pub directory: Directory,
    /// The settings of the domain controllers.
    pub domain_policy: DomainPolicy,
    /// The other domains, and the trusts with them.
    pub trusts: Arc<Trusts>,
    pub(super) context: Arc<RouteContext>,
}

/// One call of a chain, with the service that it goes to.
#[derive(Debug, Clone)]
pub struct RouteLeg {
    /// The settings of this call to a service, as the estate states them.
    pub call: Call,
    /// The service that is called.
    pub service: CalledService,
}

/// The data that all call chains of an estate share: the names of the domain and the nodes, and which
/// accounts and SPNs the estate lists.
#[derive(Debug)]
pub(super) struct RouteContext {
    pub(super) dns_domain: Option<String>,
    netbios_name: Option<String>,
    node_names: Vec<String>,
    /// The accounts that the estate lists, in lower case.
    listed_accounts: BTreeSet<String>,
    /// The accounts whose SPNs the estate lists, in lowercase.
    accounts_with_stated_spns: BTreeSet<String>,
    /// Whether the import from Active Directory could not read some accounts.
    pub(super) directory_is_partial: bool,
    pub(super) stated_facts: FactSet,
    pub(super) unread_facts: FactSet,
    /// Listed accounts that a user or a service could have.
    pub(super) spare_accounts: Vec<Account>,
    /// The accounts that a search did not find, in lowercase.
    missing_accounts: BTreeSet<String>,
    /// The accounts from which some account accepts resource-based delegation, in lowercase.
    pub(super) accepted_fronts: BTreeSet<String>,
    /// The accounts whose names are in doubt, in lowercase.
    doubtful_names: BTreeSet<(String, NameDoubt)>,
    pub(super) farms: Farms,
    pub(super) checks: CheckIndex,
}

impl RouteContext {
    fn from_estate(estate: &Estate, accounts: &AccountIndex) -> RouteContext {
        let stated = || estate.domain.stated.iter();
        let spare = stated()
            .filter(|one| !one.is_missing)
            .filter_map(|one| accounts.get(&one.name))
            .filter(|one| matches!(one.kind, AccountKind::User | AccountKind::ManagedServiceAccount));
        RouteContext {
            dns_domain: estate.domain.dns_name.clone(),
            netbios_name: estate.call_graph.netbios_name.clone(),
            node_names: estate.cluster.nodes.iter().map(|node| node.name.clone()).collect(),
            listed_accounts: stated().map(|account| account.name.to_lowercase()).collect(),
            accounts_with_stated_spns: stated()
                .filter(|one| one.spns.is_some())
                .map(|one| one.name.to_lowercase())
                .collect(),
            directory_is_partial: estate.unknown.iter().any(|fact| fact.key == "directory"),
            stated_facts: estate.call_graph.stated_facts.clone(),
            unread_facts: estate.call_graph.unread_facts.clone(),
            spare_accounts: spare.take(MAX_SPARE_ACCOUNTS).cloned().collect(),
            missing_accounts: stated()
                .filter(|one| one.is_missing)
                .map(|one| one.name.to_lowercase())
                .collect(),
            accepted_fronts: stated()
                .flat_map(|one| &one.allowed_to_act)
                .map(|name| name.to_lowercase())
                .collect(),
            doubtful_names: estate
                .call_graph
                .doubtful_names
                .iter()
                .map(|(name, doubt)| (name.to_lowercase(), *doubt))
                .collect(),
            farms: Farms::of(estate),
            checks: CheckIndex::new(&estate.call_graph.checks),
        }
    }

    pub(super) fn is_node_name(&self, host: &str) -> bool {
        self.node_names.iter().any(|node| short_host_name(node).eq_ignore_ascii_case(short_host_name(host)))
    }

    pub(super) fn is_missing(&self, account: &str) -> bool {
        !self.missing_accounts.is_empty() && self.missing_accounts.contains(&account.to_lowercase())
    }

    pub(super) fn is_account_listed(&self, account: &str) -> bool {
        self.listed_accounts.contains(&account.to_lowercase())
    }

    pub(super) fn has_stated_spns(&self, account: &str) -> bool {
        self.accounts_with_stated_spns.contains(&account.to_lowercase())
    }
}

impl CallRoute {
    /// Iterates over the names of the client and the services, in call order.
    pub fn client_and_service_names(&self) -> impl Iterator<Item = &str> {
        let services = self.legs.iter().map(|leg| leg.service.name.as_str());
        std::iter::once(self.client.name.as_str()).chain(services)
    }

    /// Returns the name of the client or service that makes the call with index `hop`.
    pub fn caller_name(&self, hop: usize) -> &str {
        hop.checked_sub(1).map_or(&self.client.name, |before| &self.legs[before].service.name)
    }

    /// Returns the computer of the client: for one that moves with a role, the node that `placement` gives.
    pub fn client_computer(&self, placement: &RolePlacement) -> &str {
        let node = self.client.role.and_then(|role| placement.owner(role));
        node.map_or(&self.client.computer, |node| &self.context.node_names[node.index()])
    }

    /// Whether a call is made on Linux, or another system with MIT Kerberos.
    pub fn is_called_from_linux(&self, hop: usize) -> bool {
        hop == 0 && self.client.runs_linux()
            || matches!(self.legs[hop].call.driver, SqlDriver::OdbcOnLinux | SqlDriver::SqlClientOnLinux)
    }

    /// Whether a host has a DNS suffix that is no domain of the estate, and no listed account shows it as a member.
    pub fn has_foreign_suffix(&self, host: &str) -> bool {
        let (Some((_, suffix)), Some(own)) = (host.split_once('.'), &self.context.dns_domain) else {
            return false;
        };
        let routed = self.trusts.all().iter().flat_map(|trust| &trust.name_suffixes);
        let mut known = self.trusts.domain_names().chain(routed.chain([own]).map(String::as_str));
        !known.any(|domain| domain.eq_ignore_ascii_case(suffix))
            && host.parse::<std::net::IpAddr>().is_err()
            && !self.context.has_stated_spns(&self.trusts.computer_account(host))
    }

    /// Returns the cluster roles that run the chain's client and services, in ascending order.
    pub fn roles(&self) -> Vec<GroupId> {
        let roles: BTreeSet<GroupId> =
            self.legs.iter().filter_map(|leg| leg.service.role).chain(self.client.role).collect();
        roles.into_iter().collect()
    }

    /// Returns the service that a call goes to, on the node that `placement` assigns to its role.
    pub fn endpoint(&self, hop: usize, placement: &RolePlacement) -> ServiceEndpoint<'_> {
        let service = &self.legs[hop].service;
        let node = service.role.and_then(|role| placement.owner(role));
        let own_domain = self.context.dns_domain.as_deref();
        ServiceEndpoint {
            computer: node.map_or(&service.host, |node| &self.context.node_names[node.index()]),
            ..ServiceEndpoint::new(service, service.identity(node), own_domain, &self.trusts)
        }
    }

    /// Iterates over a clustered service on each node of the cluster. Any other service has no such endpoints.
    pub(super) fn endpoints_on_nodes(&self, hop: usize) -> impl Iterator<Item = ServiceEndpoint<'_>> {
        let nodes = (0..self.context.node_names.len()).map(Id::from_index);
        let placements = nodes.filter_map(move |node| Some(vec![(self.legs[hop].service.role?, node)]));
        placements.map(move |owners| self.endpoint(hop, &RolePlacement(owners)))
    }

    /// Returns the SPN under which `spn` is registered (`spn` itself, or the `HOST/` SPN that covers it), and
    /// the accounts that have that SPN.
    pub fn spn_owners(&self, spn: &str) -> (String, Vec<String>) {
        let owners = |wanted: &str| -> Vec<String> {
            let has_it = |account: &&Account| account.spns.iter().any(|known| spn::same(known, wanted));
            self.directory.accounts.iter().filter(has_it).map(|account| account.name.clone()).collect()
        };
        match (owners(spn), spn::covering_host_spn(spn)) {
            (direct, Some(host_form)) if direct.is_empty() => (host_form.clone(), owners(&host_form)),
            (direct, _) => (spn.to_owned(), direct),
        }
    }

    /// Whether the estate explains that the domain `realm` issues the ticket for a call: the account of the
    /// service is there, or one that has the SPN.
    pub fn explains_realm(&self, hop: usize, placement: &RolePlacement, realm: &str) -> bool {
        let to = self.endpoint(hop, placement);
        let owners = to.requested_spn(&self.legs[hop].call).map(|spn| self.spn_owners(&spn).1);
        owners.into_iter().flatten().chain(to.decrypting_account()).any(|account| {
            let domain = self.trusts.domain_of_account(&account).or(self.context.dns_domain.as_deref());
            domain.is_none_or(|domain| domain.eq_ignore_ascii_case(realm))
        })
    }

    /// Whether the estate states a fact in full, so that no default stands in for it.
    pub fn states(&self, owner: &FactOwner, fact: ChainFact) -> bool {
        self.context.stated_facts.contains(owner, fact)
    }

    /// Whether a list of an account exists, and was not read in full.
    pub fn has_unread_list(&self, account: &str, list: ChainFact) -> bool {
        self.context.unread_facts.contains(&FactOwner::Account(account.to_owned()), list)
    }

    /// Whether the name of an account is in doubt for this reason.
    pub fn doubts_name(&self, account: &str, doubt: NameDoubt) -> bool {
        self.context.doubtful_names.contains(&(account.to_lowercase(), doubt))
    }

    /// Whether the holder of an SPN may be `account` under its common name. The SPNs of `account` would tell.
    pub fn may_be_same_account(&self, holder: &str, account: &str) -> bool {
        self.doubts_name(holder, NameDoubt::CommonName)
            && self.directory.account(account).is_some_and(|listed| {
                matches!(listed.kind, AccountKind::User | AccountKind::ManagedServiceAccount)
            })
            && !self.states(&FactOwner::Account(account.to_owned()), ChainFact::Spns)
    }

    /// Whether the estate lists an account.
    pub fn lists_account(&self, account: &str) -> bool {
        self.context.is_account_listed(account)
    }

    /// Whether a search of the directory did not find an account.
    pub fn lacks_account(&self, account: &str) -> bool {
        self.context.is_missing(account)
    }

    /// Formats an account as `DOMAIN\name`, if the name of the domain is known.
    pub fn qualified_account_name(&self, account: &str) -> String {
        match &self.context.netbios_name {
            Some(domain) if !account.contains('\\') => format!(r"{domain}\{account}"),
            _ => account.to_owned(),
        }
    }
}

/// Lists every call chain of an estate, sorted by the names on its path.
pub fn all_routes(estate: &Estate) -> Vec<CallRoute> {
    routes_through_roles(estate, |_| true)
}

/// Lists the call chains that have a client or a service for whose role `is_wanted` holds.
pub(super) fn routes_through_roles(
    estate: &Estate,
    is_wanted: impl Fn(Option<GroupId>) -> bool,
) -> Vec<CallRoute> {
    let graph = &estate.call_graph;
    let mut paths = Vec::new();
    for client in 0..graph.clients.len() {
        visit_complete_routes(graph, CallOrigin::Client(client), &mut Vec::new(), &mut |calls| {
            let roles = calls.iter().map(|call| graph.services[call.target_service_index].role);
            if roles.chain([graph.clients[client].role]).any(&is_wanted) {
                paths.push((client, calls.to_vec()));
            }
        });
    }
    if paths.is_empty() {
        return Vec::new();
    }
    let accounts = AccountIndex::from_estate(estate);
    let (context, trusts) = (Arc::new(RouteContext::from_estate(estate, &accounts)), &estate.domain.trusts);
    let route = |(client, calls): (usize, Vec<&Call>)| {
        let leg = |call: &Call| RouteLeg {
            call: call.clone(),
            service: graph.services[call.target_service_index].clone(),
        };
        let (client, legs) = (graph.clients[client].clone(), calls.into_iter().map(leg).collect::<Vec<_>>());
        let directory = accounts.directory_for_chain(&client, &legs, &context.node_names, trusts);
        CallRoute {
            client,
            legs,
            directory,
            domain_policy: estate.domain.controller_policy,
            trusts: Arc::clone(trusts),
            context: Arc::clone(&context),
        }
    };
    paths.into_iter().map(route).collect()
}

/// Calls `found` with each complete call chain that begins with `path`. The limit on the length of a chain
/// bounds the recursion.
fn visit_complete_routes<'a>(
    graph: &'a CallGraph,
    end: CallOrigin,
    path: &mut Vec<&'a Call>,
    found: &mut dyn FnMut(&[&'a Call]),
) {
    let calls = graph.calls_from(end);
    if calls.is_empty() && !path.is_empty() {
        found(path);
    }
    for call in calls {
        path.push(call);
        visit_complete_routes(graph, CallOrigin::Service(call.target_service_index), path, found);
        path.pop();
    }
}
