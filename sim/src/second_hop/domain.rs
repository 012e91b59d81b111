//! Builds the Active Directory accounts of an estate: those that it lists, and default ones for its nodes,
//! network names, services and users.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use super::names;
use crate::delegation::account::{Account, AccountKind};
use crate::delegation::directory::Directory;
use crate::model::domain::{DirectoryWithDefaults, StatedAccount};
use crate::model::estate::Estate;
use crate::model::resource::{Resource, ResourceKind};
use crate::model::service::NetworkIdentity;
use crate::model::service::ServiceKind;
use crate::model::storage::{StoreKind, Volume};

/// Returns the estate's domain accounts and the assumptions made about them. The result is cached.
pub fn directory_with_assumptions(estate: &Estate) -> &DirectoryWithDefaults {
    estate.domain.full_directory(|| build_directory(estate))
}

/// Returns the Active Directory accounts of an estate, including the default ones.
pub fn directory(estate: &Estate) -> &Directory {
    &directory_with_assumptions(estate).directory
}

fn build_directory(estate: &Estate) -> DirectoryWithDefaults {
    let mut expected = default_accounts(estate);
    expected.drop_stated_spns(&estate.domain.stated);
    let mut accounts: Vec<Account> = estate
        .domain
        .stated
        .iter()
        .map(|stated| merge_with_defaults(stated, expected.get(&stated.name)))
        .collect();
    let states_spns: BTreeMap<String, bool> = estate
        .domain
        .stated
        .iter()
        .map(|stated| (normalize_name(&stated.name), stated.spns.is_some()))
        .collect();
    let mut assumed = Vec::new();
    for default in expected.accounts {
        let stated = states_spns.get(&normalize_name(&default.name));
        if stated != Some(&true) {
            assumed.extend(default.assumption_text);
        }
        if stated.is_none() {
            accounts.push(Account { spns: default.spns, ..Account::new(default.name, default.kind) });
        }
    }
    assumed.extend(estate.resources.iter().filter_map(unregistered_spn_assumption));
    assumed.extend(no_delegation_assumption(&accounts));
    assumed.extend((!estate.domain.trusts.is_one_domain()).then(|| {
        "Kerberos works across a trust wherever no source rules it out; only chains of calls are `unknown` there"
            .to_owned()
    }));
    DirectoryWithDefaults { directory: Directory { accounts }, assumed }
}

fn merge_with_defaults(stated: &StatedAccount, default: Option<&DefaultAccount>) -> Account {
    let default_kind = default.map_or_else(|| guess_account_kind(&stated.name), |default| default.kind);
    let mut account = Account::new(stated.name.clone(), stated.kind.unwrap_or(default_kind));
    account.flags = account.flags.with(stated.flags);
    let spns = || default.map_or_default(|default| default.spns.clone());
    account.spns = stated.spns.clone().unwrap_or_else(spns);
    account.allowed_to_delegate_to.clone_from(&stated.allowed_to_delegate_to);
    account.allowed_to_act.clone_from(&stated.allowed_to_act);
    account.protected = stated.protected;
    account.states.clone_from(&stated.states);
    account.groups.extend_from_slice(&stated.groups);
    account.enc_types = stated.encryption_types.or(account.enc_types);
    account.has_aes_keys = stated.has_aes_keys.unwrap_or(true);
    account.token_groups_readable = stated.token_groups_readable.unwrap_or(true);
    account.allowed_to_authenticate.clone_from(&stated.allowed_to_authenticate);
    account
}

/// The attributes that an account is assumed to have unless the estate states them.
struct DefaultAccount {
    name: String,
    kind: AccountKind,
    spns: Vec<String>,
    assumption_text: Option<String>,
}

/// The default accounts of an estate, indexed by lowercase name.
#[derive(Default)]
struct DefaultAccounts {
    accounts: Vec<DefaultAccount>,
    index_by_name: BTreeMap<String, usize>,
}

impl DefaultAccounts {
    fn get(&self, name: &str) -> Option<&DefaultAccount> {
        self.index_by_name.get(&normalize_name(name)).map(|at| &self.accounts[*at])
    }

    /// Stops assuming the SPNs that another account lists: an SPN belongs to one account unless the estate
    /// says otherwise.
    fn drop_stated_spns(&mut self, stated: &[StatedAccount]) {
        let listed: BTreeSet<String> = stated
            .iter()
            .flat_map(|account| account.spns.iter().flatten())
            .map(|spn| normalize_name(spn))
            .collect();
        for account in &mut self.accounts {
            let count = account.spns.len();
            account.spns.retain(|spn| !listed.contains(&normalize_name(spn)));
            account.assumption_text.take_if(|_| account.spns.len() < count);
        }
    }

    /// Adds a default account, or adds the SPNs to an existing one of the same name.
    fn insert_or_merge(
        &mut self,
        name: String,
        kind: AccountKind,
        spns: Vec<String>,
        assumed: Option<String>,
    ) {
        match self.index_by_name.entry(normalize_name(&name)) {
            Entry::Occupied(at) => {
                let known = &mut self.accounts[*at.get()];
                known.spns.extend(spns);
                known.assumption_text = known.assumption_text.take().or(assumed);
            }
            Entry::Vacant(at) => {
                at.insert(self.accounts.len());
                self.accounts.push(DefaultAccount { name, kind, spns, assumption_text: assumed });
            }
        }
    }
}

/// Lists the accounts that a domain would have for the estate's nodes, network names, services and users.
fn default_accounts(estate: &Estate) -> DefaultAccounts {
    let domain = estate.domain.dns_name.as_deref();
    let mut expected = DefaultAccounts::default();
    for node in estate.cluster.nodes.iter() {
        let spns = names::host_spns(&node.name, domain);
        expected.insert_or_merge(format!("{}$", node.name), AccountKind::Computer, spns, None);
    }
    for resource in estate.resources.iter() {
        add_resource_account(resource, domain, &mut expected);
    }
    for service in estate.services.iter() {
        if let NetworkIdentity::Account(account) = estate.domain.trusts.identity_of(&service.account) {
            let node = &estate.cluster.nodes[service.node].name;
            let spn = match &service.kind {
                ServiceKind::SqlServer { instance } => {
                    Some(names::requested_sql_spn(node, instance, None, domain))
                }
                _ => None,
            };
            let assumed = spn
                .as_ref()
                .map(|spn| format!("the SPN of SQL Server on `{node}` is registered for `{account}`: {spn}"));
            expected.insert_or_merge(
                account.clone(),
                guess_account_kind(&account),
                Vec::from_iter(spn),
                assumed,
            );
        }
    }
    for client in estate.clients.iter() {
        expected.insert_or_merge(client.credentials.user.clone(), AccountKind::User, Vec::new(), None);
    }
    for store in estate.stores.iter() {
        let host = match &store.kind {
            StoreKind::Folder { volume: Volume::Share, path, .. } => names::file_server(path),
            StoreKind::UnlistedMsdb(server) => Some(server.computer.as_str()),
            StoreKind::Folder { .. } | StoreKind::ClusteredMsdb(_) | StoreKind::LocalMsdb(_) => None,
        };
        let Some(host) = host else { continue };
        let name = names::computer_account(host);
        if expected.get(&name).is_none() {
            let assumed = matches!(store.kind, StoreKind::UnlistedMsdb(_))
                .then(|| format!("SQL Server on `{host}` runs as the computer account"));
            expected.insert_or_merge(name, AccountKind::Computer, names::host_spns(host, domain), assumed);
        }
    }
    expected
}

fn add_resource_account(resource: &Resource, domain: Option<&str>, expected: &mut DefaultAccounts) {
    match &resource.kind {
        ResourceKind::NetworkName { dns_name } => {
            let kind = AccountKind::VirtualComputerObject;
            expected.insert_or_merge(format!("{dns_name}$"), kind, names::host_spns(dns_name, domain), None);
        }
        ResourceKind::SqlServer {
            identity: NetworkIdentity::Account(account), virtual_server_name, ..
        } => {
            let spns = names::instance_spns(resource, domain);
            let assumed = format!(
                "the SPNs of SQL Server on `{virtual_server_name}` are registered for `{account}`: {}",
                spns.join(", ")
            );
            expected.insert_or_merge(account.clone(), guess_account_kind(account), spns, Some(assumed));
        }
        _ => {}
    }
}

/// Describes the assumption that a SQL Server running as the computer account has no SPNs. In reality it
/// would register them at startup (`delegation:D-35`).
fn unregistered_spn_assumption(resource: &Resource) -> Option<String> {
    match &resource.kind {
        ResourceKind::SqlServer { identity: NetworkIdentity::Machine, virtual_server_name, .. } => {
            Some(format!(
                "no account has the SPNs of SQL Server on `{virtual_server_name}`: it runs as the computer account, and callboard does not simulate automatic SPN registration"
            ))
        }
        _ => None,
    }
}

fn guess_account_kind(account: &str) -> AccountKind {
    if account.ends_with('$') { AccountKind::ManagedServiceAccount } else { AccountKind::User }
}

fn no_delegation_assumption(accounts: &[Account]) -> Option<String> {
    let is_bare = |account: &Account| {
        account.allowed_to_delegate_to.is_empty()
            && account.allowed_to_act.is_empty()
            && !account.is_trusted_for_delegation()
            && !account.is_trusted_to_auth()
    };
    let has_no_rights = accounts.iter().all(is_bare);
    has_no_rights.then(|| "no account has delegation rights, which is the default after setup".to_owned())
}

fn normalize_name(name: &str) -> String {
    name.trim().to_lowercase()
}
