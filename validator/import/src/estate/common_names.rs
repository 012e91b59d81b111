//! Identifies the accounts of which an export has only the common name (CN), as that of `setspn -Q` does.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::document::estate::AccountDocument;
use callboard_check::words::accounts::Account;
use callboard_check::words::names::folded;

use super::accounts::SPNS_KEY;
use crate::inventory::InventoryObject;

pub(super) fn has_only_common_name(account: &InventoryObject) -> bool {
    account.has_fact("DistinguishedName")
        && !account.has_fact("SamAccountName")
        && !account.name().ends_with('$')
}

/// What the estate and the other exports say about common names. All names are in lower case.
#[derive(Default)]
pub(super) struct CommonNames<'a> {
    /// The names that the estate has as logon names.
    logon_names: BTreeSet<String>,
    /// The common names of the accounts that are also known by another name.
    repeated: BTreeSet<String>,
    /// For a logon name, the SPNs that were read under its common name.
    spns: BTreeMap<String, &'a [String]>,
}

impl<'a> CommonNames<'a> {
    /// `used` has the words of the text `estate`.
    pub(super) fn new(estate: &str, used: &BTreeSet<String>, accounts: &[&'a InventoryObject]) -> Self {
        let mut names = CommonNames { logon_names: used.clone(), ..CommonNames::default() };
        let exported = BTreeSet::from_iter(accounts.iter().map(|account| bare(account.name())));
        let mut others_by_spns: BTreeMap<BTreeSet<String>, Vec<String>> = BTreeMap::new();
        for table in account_tables(estate) {
            let name = bare(table.get("name").and_then(toml::Value::as_str).unwrap_or_default());
            if folded_list(&table, "unknown").contains(AccountDocument::UNKNOWN_NAME) {
                names.logon_names.remove(&name);
            } else if exported.contains(&name) {
                names.logon_names.insert(name);
            } else {
                others_by_spns.entry(folded_list(&table, SPNS_KEY)).or_default().push(name);
            }
        }

        let path = |account: &InventoryObject| account.text_fact("DistinguishedName").map(folded);
        let named = accounts.iter().filter(|account| account.has_fact("SamAccountName"));
        let by_path = BTreeMap::from_iter(named.map(|account| (path(account), account.name())));
        for account in accounts.iter().filter(|account| has_only_common_name(account)) {
            let spns = account.list_fact(SPNS_KEY).unwrap_or_default();
            if let Some(logon_name) = by_path.get(&path(account)) {
                names.repeated.insert(folded(account.name()));
                names.spns.insert(folded(logon_name), spns);
            } else if !spns.is_empty()
                && names.is_in_doubt(account)
                && others_by_spns
                    .get_mut(&BTreeSet::from_iter(spns.iter().map(|spn| folded(spn))))
                    .and_then(Vec::pop)
                    .is_some()
            {
                // A search lists every holder, so it has listed the estate's account with these very SPNs.
                names.repeated.insert(folded(account.name()));
            }
        }
        names
    }

    pub(super) fn is_repeated(&self, account: &InventoryObject) -> bool {
        self.repeated.contains(&folded(account.name()))
    }

    pub(super) fn is_in_doubt(&self, account: &InventoryObject) -> bool {
        has_only_common_name(account) && !self.logon_names.contains(&bare(account.name()))
    }

    /// Returns the SPNs of an account, if they were read only under its common name.
    pub(super) fn spns_of(&self, account: &InventoryObject) -> Option<&'a [String]> {
        self.spns
            .get(&folded(account.name()))
            .copied()
            .filter(|spns| !spns.is_empty() && !account.has_fact(SPNS_KEY))
    }
}

fn bare(name: &str) -> String {
    folded(Account::of(name).name)
}

fn account_tables(estate: &str) -> Vec<toml::Value> {
    let document: toml::Table = estate.parse().unwrap_or_default();
    document
        .get("directory")
        .and_then(|directory| directory.get("account")?.as_array())
        .cloned()
        .unwrap_or_default()
}

fn folded_list(table: &toml::Value, key: &str) -> BTreeSet<String> {
    table
        .get(key)
        .and_then(toml::Value::as_array)
        .into_iter()
        .flatten()
        .filter_map(toml::Value::as_str)
        .map(folded)
        .collect()
}
