//! `[directory]` and its accounts.

use std::collections::BTreeSet;

use callboard_sim::delegation::account::UserAccountControl;
use callboard_sim::delegation::spn;
use callboard_sim::model::service::NetworkIdentity;
use callboard_sim::second_hop::names::of_host;

use super::Draft;
use super::section::Section;
use crate::import::inventory::{DUPLICATE_SPNS, Setting, Thing};
use crate::import::read::directory::dns_domain;
use crate::import::record::Kind;
use crate::words::accounts::{Account, plain_spelling};
use crate::words::names::{after, folded, same_name};

/// An export with more accounts is a whole domain, of which only the accounts that matter to the estate are kept.
const MAX_UNFILTERED: usize = 500;
const SPNS: &str = "service-principal-name";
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
    /// Adds the directory of a cluster, and marks it as unknown if the files show only a part of it.
    pub(super) fn add_accounts(&mut self) {
        let accounts = self.inventory.all(Kind::Account);
        let is_complete = |account: &&Thing| DELEGATION.iter().chain(&[SPNS]).all(|key| account.has(key));
        if accounts.is_empty() || self.lacks_a_service_account() || !accounts.iter().all(is_complete) {
            self.sections[0].needs(&["directory"]);
        }
        self.add_directory(&self.own_accounts());
    }

    /// Adds only the directory, for an estate whose other tables were written by hand.
    pub(super) fn add_accounts_for(&mut self, estate: &str) {
        let words = estate.split(|c: char| !c.is_alphanumeric() && !"-_.".contains(c));
        let names = words.flat_map(|word| [word, word.split('.').next().unwrap_or(word)]);
        self.add_directory(&names.flat_map(|name| [folded(name), folded(name) + "$"]).collect());
        let accounts = self.inventory.all(Kind::Account);
        if !accounts
            .iter()
            .any(|account| account.has("UserAccountControl") || DELEGATION.iter().any(|key| account.has(key)))
        {
            let text = "no account may delegate, unless the estate says so. The files do not show it; the output of \
                        `Get-ADUser NAME -Properties *` or `Get-ADComputer NAME -Properties *` does";
            self.notes.assume(text.to_owned());
        }
    }

    /// `used` has the folded names of the accounts that the estate refers to.
    fn add_directory(&mut self, used: &BTreeSet<String>) {
        let accounts = self.inventory.all(Kind::Account);
        let mut directory = Section::new("[directory]", "");
        let of_cluster = self.inventory.cluster().and_then(|cluster| cluster.text("Domain"));
        directory.put_text("domain", of_cluster.or(common_domain(&accounts).as_deref()));
        self.sections.push(directory);
        let is_whole_domain = accounts.len() > MAX_UNFILTERED;
        for account in accounts {
            if is_whole_domain && !is_relevant(account, used) {
                self.notes.skip(&account.at, "an account that has nothing to do with the estate".to_owned());
                continue;
            }
            let mut section = Section::of("[[directory.account]]", account);
            section.put("user-account-control", Setting::List(flags(account)));
            if account.has(DUPLICATE_SPNS) && !account.has(SPNS) {
                section.put(SPNS, Setting::List(known_spns(account)));
                let name = account.name();
                let text = format!(
                    "`{name}` has no SPNs but its duplicates; import the output of `setspn -L` for it"
                );
                self.notes.assume(text);
            }
            if account.has("DistinguishedName")
                && !account.has("SamAccountName")
                && !account.name().ends_with('$')
            {
                let name = account.name();
                self.notes.assume(format!(
                    "the logon name of `{name}` is the same as its common name (CN), which is all that the file has. If not, import the output with its command"
                ));
            }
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

/// The domain in the distinguished names, if all have the same.
fn common_domain(accounts: &[&Thing]) -> Option<String> {
    let mut domains = accounts.iter().filter_map(|account| dns_domain(account.text("DistinguishedName")?));
    let first = domains.next()?;
    domains.all(|other| same_name(&other, &first)).then_some(first)
}

/// Whether the estate uses an account or one of its SPNs, or it serves SQL Server, or it takes part in delegation.
fn is_relevant(account: &Thing, used: &BTreeSet<String>) -> bool {
    let is_used = |name: &str| used.contains(&folded(name));
    let matters = |name: &String| {
        after(name, "MSSQLSvc/").is_some()
            || spn::Parts::of(name).is_some_and(|parts| is_used(&format!("{}$", parts.short_host())))
    };
    is_used(account.name())
        || account.has(DUPLICATE_SPNS)
        || account.list(SPNS).unwrap_or_default().iter().any(matters)
        || DELEGATION.iter().any(|key| !account.list(key).unwrap_or_default().is_empty())
}

/// The SPNs of an account that only `setspn -X` shows: its duplicates, and the `HOST/` names that every computer has.
fn known_spns(account: &Thing) -> Vec<String> {
    let mut spns = account.list(DUPLICATE_SPNS).unwrap_or_default().to_vec();
    if let Some(computer) = account.name().strip_suffix('$').filter(|_| !account.has("kind")) {
        let domain = account.text("DistinguishedName").and_then(dns_domain);
        spns.extend(of_host(computer, domain.as_deref()));
    }
    spns.sort_by_cached_key(|name| folded(name));
    spns.dedup_by(|one, other| spn::same(one, other));
    spns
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
