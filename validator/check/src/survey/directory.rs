//! The accounts that an estate states in `[directory]`, and the accounts that its services run as.

use std::collections::BTreeSet;
use std::sync::Arc;

use callboard_sim::delegation::trust::Trusts;
use callboard_sim::model::service::NetworkIdentity;
use callboard_sim::model::service::engine_service_name;

use super::{ResourceType, Survey, folded, same_name};
use crate::document::estate::AccountDocument;
use crate::source::Located;

/// A Kerberos service principal name (SPN) that the estate lists for an account.
#[derive(Debug, Clone)]
pub(crate) struct DeclaredSpn<'a> {
    pub(crate) spn: Located<&'a str>,
    /// The `sAMAccountName` of the account on which the SPN is registered.
    pub(crate) owner_account: String,
    /// Whether `owner_account` is only a common name (CN), which any account can have.
    pub(crate) has_common_name: bool,
}

/// Resolves account names as people write them to `sAMAccountName`s.
///
/// Active Directory Users and Computers shows computers and managed service accounts without their `$`. A
/// name therefore gets one if the estate uses the account with `$` and has no account without it.
#[derive(Debug)]
pub(crate) struct AccountNameResolver {
    /// The lowercase names of the accounts for which the estate shows whether they end in `$`, as those of
    /// computers and managed service accounts do.
    unambiguous_account_names: BTreeSet<String>,
    trusts: Arc<Trusts>,
}

impl AccountNameResolver {
    /// Returns the `sAMAccountName` that an entry in a list of accounts and groups refers to.
    pub(crate) fn resolve_name(&self, written: &str) -> String {
        let name = account_name(&self.trusts, written);
        let with_dollar = format!("{name}$");
        let is_known = |name: &str| self.unambiguous_account_names.contains(&folded(name));
        if is_known(&with_dollar) && !is_known(&name) { with_dollar } else { name }
    }

    /// Returns the `sAMAccountName` of an account in `[directory]`, or `None` if the account has no name.
    pub(crate) fn resolve_account(&self, account: &AccountDocument) -> Option<String> {
        let written = account.name.text().filter(|name| !name.trim().is_empty())?;
        Some(unambiguous_account_name(&self.trusts, account).unwrap_or_else(|| self.resolve_name(written)))
    }
}

impl Survey {
    pub(crate) fn account_names(&self) -> AccountNameResolver {
        let document = &self.document;
        let nodes = self.nodes.iter().map(|node| node.name.value.clone());
        let network_names =
            self.resources_of_type(ResourceType::NetworkName).filter_map(|name| self.dns_name(name));
        let workstations = self.clients.iter().map(|client| client.computer.clone());
        let servers =
            document.service.iter().filter_map(|service| service.value.computer.text()).map(str::to_owned);
        let computers = nodes.chain(network_names).chain(workstations).chain(servers);
        let computers = computers.map(|name| self.trusts.computer_account(&name));
        let services =
            document.node.iter().flat_map(|node| &node.value.service).map(|service| &service.value.account);
        let services = services
            .chain(document.resource.iter().map(|resource| &resource.value.service_account))
            .chain(document.replica.iter().map(|replica| &replica.value.account))
            .chain(document.service.iter().map(|service| &service.value.account));
        let users = self.clients.iter().map(|client| client.user.as_str());
        let logons = services
            .filter_map(|account| account.text())
            .chain(users)
            .map(|name| account_name(&self.trusts, name));
        let stated = document
            .directory
            .account
            .iter()
            .filter_map(|account| unambiguous_account_name(&self.trusts, &account.value));
        AccountNameResolver {
            trusts: Arc::clone(&self.trusts),
            unambiguous_account_names: computers
                .chain(logons)
                .chain(stated)
                .map(|name| folded(&name))
                .collect(),
        }
    }

    /// Returns every service principal name (SPN) in `[directory]`, in file order.
    pub(crate) fn declared_spns(&self) -> Vec<DeclaredSpn<'_>> {
        let (accounts, mut stated) = (&self.document.directory.account, Vec::new());
        if accounts.is_empty() {
            return stated;
        }
        let names = self.account_names();
        for account in accounts {
            let Some(owner) = names.resolve_account(&account.value) else { continue };
            for spn in account.value.service_principal_name.value().into_iter().flatten() {
                stated.push(DeclaredSpn {
                    spn: Located::new(spn.value.trim(), spn.place),
                    owner_account: owner.clone(),
                    has_common_name: account.value.has_only_common_name(),
                });
            }
        }
        stated
    }

    /// Returns the service account of a SQL Server failover cluster instance, as written on its resource or
    /// else on its service on a node.
    pub(crate) fn clustered_sql_account(&self, resource: usize, instance: &str) -> Option<&str> {
        let owners = &self.resources[resource].owners;
        let installed = self
            .installations_of(&engine_service_name(instance))
            .iter()
            .filter(|(node, _)| owners.contains(node));
        let mut on_nodes = installed.filter_map(|(node, service)| {
            self.document.node[*node].value.service[*service].value.account.text()
        });
        self.document.resource[resource].value.service_account.text().or_else(|| on_nodes.next())
    }
}

/// Returns the `sAMAccountName` of an account name that may include a domain.
pub(crate) fn strip_domain(written: &str) -> String {
    account_name(&Trusts::default(), written)
}

/// Returns the simulator's name of an account or group: its `sAMAccountName`, after a prefix if it is in another
/// domain.
pub fn account_name(trusts: &Trusts, written: &str) -> String {
    match trusts.identity_of(written) {
        NetworkIdentity::Account(account) => account,
        NetworkIdentity::Machine => written.trim().to_owned(),
    }
}

/// Returns the `sAMAccountName` of an account, if its name, kind or flags show whether the name ends in `$`.
fn unambiguous_account_name(trusts: &Trusts, account: &AccountDocument) -> Option<String> {
    let name = account_name(trusts, account.name.text()?);
    let flags = account.user_account_control.value();
    let has = |flag: &str| flags.is_some_and(|flags| flags.iter().any(|set| same_name(&set.value, flag)));
    let kind = account.kind.text();
    if name.ends_with('$') || has("NORMAL_ACCOUNT") || kind.is_some_and(|kind| same_name(kind, "user")) {
        return Some(name);
    }
    (kind.is_some() || has("WORKSTATION_TRUST_ACCOUNT")).then(|| format!("{name}$"))
}
