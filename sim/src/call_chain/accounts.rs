//! Completes the directory of an estate with the default accounts and SPNs of its clients and services.

use std::collections::{BTreeMap, BTreeSet};

use super::endpoint::ServiceEndpoint;
use super::route::RouteLeg;
use crate::delegation::account::{Account, AccountKind};
use crate::delegation::directory::Directory;
use crate::delegation::spn;
use crate::delegation::trust::Trusts;
use crate::model::call::{Call, CallAccount, CalledService, Caller, ProcessIdentity, short_host_name};
use crate::model::estate::Estate;
use crate::second_hop::{domain, names};

/// The accounts of a domain, indexed by lowercase account name and by host name.
pub(super) struct AccountIndex {
    accounts: Vec<Account>,
    index_by_name: BTreeMap<String, usize>,
    /// For each short host name, the indexes of the accounts that have an SPN with it.
    indexes_by_host: BTreeMap<String, Vec<usize>>,
}

impl AccountIndex {
    pub(super) fn from_estate(estate: &Estate) -> AccountIndex {
        let list = domain::directory(estate).accounts.clone();
        let by_name = list.iter().zip(0..).map(|(account, at)| (account.name.to_lowercase(), at)).collect();
        let mut accounts =
            AccountIndex { accounts: list, index_by_name: by_name, indexes_by_host: BTreeMap::new() };
        let graph = &estate.call_graph;
        for service in &graph.services {
            accounts.add_service(service, estate);
        }
        for client in &graph.clients {
            accounts.add_user(client, &estate.domain.trusts);
        }
        for login in graph.calls.iter().filter_map(stored_login_account) {
            accounts.get_or_insert(login);
        }
        accounts.override_with_stated_accounts(estate);
        for (account, at) in accounts.accounts.iter().zip(0..) {
            for host in account.spns.iter().filter_map(|spn| spn_short_host(spn)).collect::<BTreeSet<_>>() {
                accounts.indexes_by_host.entry(host).or_default().push(at);
            }
        }
        accounts
    }

    /// Returns only the accounts that can affect one call chain. Lookups are linear, so a small directory
    /// keeps them fast.
    pub(super) fn directory_for_chain(
        &self,
        client: &Caller,
        legs: &[RouteLeg],
        nodes: &[String],
        trusts: &Trusts,
    ) -> Directory {
        let mut names = Vec::from_iter(trusts.account_of(&client.user, &client.computer));
        let mut hosts: Vec<&str> = Vec::new();
        if client.role.is_some() {
            hosts.extend(nodes.iter().map(String::as_str));
        }
        for RouteLeg { call, service } in legs {
            names.extend(
                service.identity_per_node.iter().filter_map(|one| trusts.account_of(one, &service.host)),
            );
            names.extend(stored_login_account(call).map(str::to_owned));
            hosts.push(&service.host);
            hosts.extend(call.target_host.iter().chain(&call.cname_target).map(String::as_str));
            hosts.extend(nodes.iter().filter(|_| service.role.is_some()).map(String::as_str));
        }
        names.extend(hosts.iter().map(|host| trusts.computer_account(host)));
        let named = names.iter().filter_map(|name| self.index_by_name.get(&name.to_lowercase()));
        let owners =
            hosts.iter().filter_map(|host| self.indexes_by_host.get(&short_host_name(host).to_lowercase()));
        let wanted: BTreeSet<&usize> = named.chain(owners.flatten()).collect();
        Directory { accounts: wanted.into_iter().map(|at| self.accounts[*at].clone()).collect() }
    }

    pub(super) fn get(&self, name: &str) -> Option<&Account> {
        Some(&self.accounts[*self.index_by_name.get(&name.to_lowercase())?])
    }

    fn add_service(&mut self, service: &CalledService, estate: &Estate) {
        let trusts = &*estate.domain.trusts;
        let dns_name = trusts.domain_of_host(&service.host).or(estate.domain.dns_name.as_deref());
        let computer = self.get_or_insert(&trusts.computer_account(&service.host));
        if service.role.is_none() {
            computer.kind = AccountKind::Computer;
        }
        computer.add_spns(names::host_spns(short_host_name(&service.host), dns_name));
        computer.add_spns(names::host_spns(&service.host, dns_name));
        for identity in &service.identity_per_node {
            let endpoint = ServiceEndpoint::new(service, identity, dns_name, trusts);
            if let Some(account) = trusts.account_of(identity, &service.host) {
                self.get_or_insert(&account);
            }
            // In a cluster, only one domain account can have the SPNs of the network name.
            let registers = service.role.is_none()
                || endpoint.has_domain_account() && !self.has_spn(&endpoint.canonical_spn());
            if let Some(account) = endpoint.decrypting_account().filter(|_| registers) {
                self.get_or_insert(&account).add_spns(endpoint.default_spns());
            }
        }
    }

    fn add_user(&mut self, client: &Caller, trusts: &Trusts) {
        if let Some(user) = trusts.account_of(&client.user, &client.computer) {
            let account = self.get_or_insert(&user);
            account.protected |= client.is_protected_user;
            account.groups.extend_from_slice(&client.groups);
        }
    }

    /// Replaces the default accounts with those that the estate lists. An account that lists its SPNs has
    /// exactly those. No other account gets one of them by default, nor an SPN that was searched for.
    fn override_with_stated_accounts(&mut self, estate: &Estate) {
        let stated = || estate.domain.stated.iter();
        let listed = stated().flat_map(|one| one.spns.iter().flatten()).chain(&estate.domain.searched_spns);
        let listed: BTreeSet<String> = listed.map(|spn| spn.to_lowercase()).collect();
        for account in &mut self.accounts {
            account.spns.retain(|spn| !listed.contains(&spn.to_lowercase()));
        }
        for one in stated() {
            let account = self.get_or_insert(&one.name);
            account.kind = one.kind.unwrap_or(account.kind);
            if let Some(spns) = &one.spns {
                account.spns.clone_from(spns);
            }
        }
    }

    fn has_spn(&self, wanted: &str) -> bool {
        self.accounts.iter().flat_map(|account| &account.spns).any(|known| spn::same(known, wanted))
    }

    fn get_or_insert(&mut self, name: &str) -> &mut Account {
        let at = *self.index_by_name.entry(name.to_lowercase()).or_insert_with(|| {
            self.accounts.push(default_account(name));
            self.accounts.len() - 1
        });
        &mut self.accounts[at]
    }
}

/// Creates an account with default settings, guessing its kind from its name.
pub(super) fn default_account(name: &str) -> Account {
    Account::new(
        name,
        if name.ends_with('$') { AccountKind::ManagedServiceAccount } else { AccountKind::User },
    )
}

/// Returns the short host name in an SPN, in lowercase.
pub(super) fn spn_short_host(spn: &str) -> Option<String> {
    let (_, rest) = spn.split_once('/')?;
    rest.split(['.', ':', '/']).next().map(str::to_lowercase)
}

fn stored_login_account(call: &Call) -> Option<&str> {
    match &call.calling_account {
        Some(CallAccount::WindowsLogin(ProcessIdentity::DomainAccount { name, .. })) => Some(name),
        _ => None,
    }
}
