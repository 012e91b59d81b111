//! Finds what in an estate depends on an account.

use callboard_check::document::keys::Key;
use callboard_check::lower::PROTECTED_USERS_GROUP;
use callboard_check::words::accounts::{Account, acl_entry_names_account};
use callboard_check::words::names::same_name;
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::model::call::short_host_name;

use super::name_of;
use crate::description::{ClusterDescription, Kind};
use crate::object::{list_items, text_or_empty};

#[doc(hidden)]
impl ClusterDescription {
    /// Returns the names of the accounts that `[directory]` lists.
    pub fn account_names(&self) -> impl Iterator<Item = &str> {
        list_items(&self.value("", Key::Directory)[Key::Accounts]).iter().map(name_of)
    }

    pub fn lists_account(&self, account: &str) -> bool {
        super::find_account(self.value("", Key::Directory), account).is_some()
    }

    /// Returns the listed members of Protected Users.
    pub fn protected_accounts(&self) -> impl Iterator<Item = &str> {
        let is_protected = |group| same_name(Account::of(text_or_empty(group)).name, PROTECTED_USERS_GROUP);
        let accounts = list_items(&self.value("", Key::Directory)[Key::Accounts]).iter();
        accounts.filter(move |one| list_items(&one[Key::MemberOf]).iter().any(is_protected)).map(name_of)
    }

    /// Returns whether a listed account has an SPN of SQL Server for a host.
    pub fn has_sql_spn(&self, host: &str) -> bool {
        self.sql_spns()
            .filter_map(|(spn, _)| SpnParts::parse(spn))
            .any(|spn| same_name(spn.short_host(), host))
    }

    /// Names the services that log on with an account, and the node or network name that it stands for.
    pub fn users_of_account(&self, account: &str) -> Vec<String> {
        let is_account = |stated| acl_entry_names_account(text_or_empty(stated), account);
        let mut users = Vec::from_iter(self.holder_of_computer_account(account).map(|(_, name)| name));

        let resources = self.all(Kind::Resource).filter(|one| is_account(&one[Key::SqlServiceAccount]));
        users.extend(resources.map(|one| text_or_empty(&one[Key::ResourceName]).to_owned()));
        for node in self.all(Kind::Node) {
            for service in
                list_items(&node[Key::Services]).iter().filter(|one| is_account(&one[Key::ServiceAccount]))
            {
                users.push(format!(
                    "{} on {}",
                    text_or_empty(&service[Key::InstalledService]),
                    text_or_empty(&node[Key::NodeName])
                ));
            }
        }
        for [list, name, logon] in [
            [Key::Replicas, Key::ReplicaServerName, Key::ReplicaAccount],
            [Key::CalledServices, Key::CalledServiceName, Key::CalledServiceAccount],
        ] {
            let tables = list_items(self.value("", list)).iter().filter(|one| is_account(&one[logon]));
            users.extend(tables.map(|one| text_or_empty(&one[name]).to_owned()));
        }

        users.sort();
        users.dedup();
        users
    }

    /// Returns the node, network name or cluster whose computer account this is.
    pub(super) fn holder_of_computer_account(&self, account: &str) -> Option<(Kind, String)> {
        let host = Account::of(account).name.strip_suffix('$')?;
        if self.has(Kind::Node, host) {
            return Some((Kind::Node, format!("the node {host}")));
        }

        let is_name = self.dns_names().any(|(_, name)| same_name(name, host))
            || self.text_value("", Key::ClusterName).is_some_and(|name| same_name(name, host));
        is_name.then(|| (Kind::Resource, format!("the network name {host}")))
    }

    /// Iterates over the network names, each as its role and its short name in DNS.
    pub fn dns_names(&self) -> impl Iterator<Item = (&str, &str)> {
        self.sorted_objects(Kind::Resource).into_iter().filter_map(|one| {
            let default = || one.metadata.default_values.get(&Key::DnsName)?.as_str();
            Some((
                one.text(Key::OwnerGroup),
                short_host_name(one.estate_table[Key::DnsName].as_str().or_else(default)?),
            ))
        })
    }
}
