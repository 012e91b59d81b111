//! `[directory]` and its accounts.

use std::collections::BTreeSet;

use callboard_sim::delegation::account::UserAccountControl;
use callboard_sim::model::service::NetworkIdentity;

use super::Draft;
use super::section::Section;
use crate::import::inventory::{Setting, Thing};
use crate::import::record::Kind;
use crate::words::accounts::{Account, plain_spelling};
use crate::words::names::{after, folded, same_name};

/// Of a whole domain, only the accounts are kept that can matter to the cluster.
const MOST_UNRELATED: usize = 500;
const DELEGATION: [&str; 2] =
    ["ms-ds-allowed-to-delegate-to", "ms-ds-allowed-to-act-on-behalf-of-other-identity"];
/// The properties that each stand for one bit, with the value that sets it.
const BITS: [(&str, i64, UserAccountControl); 4] = [
    ("Enabled", 0, UserAccountControl::ACCOUNTDISABLE),
    ("TrustedForDelegation", 1, UserAccountControl::TRUSTED_FOR_DELEGATION),
    ("TrustedToAuthForDelegation", 1, UserAccountControl::TRUSTED_TO_AUTH_FOR_DELEGATION),
    ("AccountNotDelegated", 1, UserAccountControl::NOT_DELEGATED),
];

impl Draft<'_> {
    pub(super) fn add_accounts(&mut self) {
        let mut directory = Section::new("[directory]", "");
        directory.put_text("domain", self.inventory.cluster().and_then(|cluster| cluster.text("Domain")));
        self.sections.push(directory);
        let (accounts, own) = (self.inventory.all(Kind::Account), self.own_accounts());
        if accounts.is_empty()
            || self.lacks_a_service_account()
            || !accounts
                .iter()
                .all(|one| DELEGATION.iter().chain(&["service-principal-name"]).all(|key| one.has(key)))
        {
            self.sections[0].needs(&["directory"]);
        }
        for account in &accounts {
            let serves_sql = account
                .list("service-principal-name")
                .unwrap_or_default()
                .iter()
                .any(|spn| after(spn, "MSSQLSvc/").is_some());
            let delegates = DELEGATION.iter().any(|key| !account.list(key).unwrap_or_default().is_empty());
            if accounts.len() > MOST_UNRELATED
                && !serves_sql
                && !delegates
                && !own.contains(&folded(account.name()))
            {
                self.notes.skip(&account.at, "an account that has nothing to do with the cluster".to_owned());
                continue;
            }
            let mut section = Section::of("[[directory.account]]", account);
            section.put("user-account-control", Setting::List(flags(account)));
            self.sections.push(section);
        }
    }

    /// Whether a service logs on as an account of the domain that no file has.
    fn lacks_a_service_account(&self) -> bool {
        self.inventory.all(Kind::Service).into_iter().any(|service| {
            let account = plain_spelling(service.text("account").unwrap_or_default());
            !same_name(Account::of(&account).domain, service.owner())
                && matches!(NetworkIdentity::of(&account), NetworkIdentity::Account(name) if self.inventory.get(Kind::Account, &[&name]).is_none())
        })
    }

    fn own_accounts(&self) -> BTreeSet<String> {
        let inventory = self.inventory;
        let computers = inventory
            .all(Kind::Node)
            .into_iter()
            .map(Thing::name)
            .chain(inventory.all(Kind::Resource).into_iter().filter_map(|one| one.text("dns-name")));
        let services = inventory
            .all(Kind::Service)
            .into_iter()
            .filter_map(|one| Some(NetworkIdentity::of(one.text("account")?).on(one.owner())));
        computers.map(|name| format!("{name}$")).chain(services).map(|name| folded(&name)).collect()
    }
}

fn flags(account: &Thing) -> Vec<String> {
    let stated = UserAccountControl::from_bits(
        account.number("UserAccountControl").and_then(|bits| bits.try_into().ok()).unwrap_or(0),
    );
    let all = BITS
        .iter()
        .filter(|(key, sets, _)| account.number(key) == Some(*sets))
        .fold(stated, |all, (.., bit)| all.with(*bit));
    UserAccountControl::NAMED
        .iter()
        .filter(|(_, bit)| all.has(*bit))
        .map(|(name, _)| (*name).to_owned())
        .collect()
}
