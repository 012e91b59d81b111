//! Writes the results of commands that read one thing in the directory.

use callboard_check::words::accounts::Account;
use callboard_check::words::names::{folded, same_name};

use super::accounts::{ACCEPTS_FROM, AccountTables, SPNS};
use super::domains::{Domains, find_or_add};
use super::editor::{DIRECTORY, Editor, Entry, Kind};
use crate::chain::facts::{Facts, Lookup};

/// Returns the names of the accounts that were written.
pub(super) fn write_lookups(editor: &mut Editor<'_>, domains: &Domains, facts: &Facts) -> Vec<String> {
    let mut written = Vec::new();
    let mut tables = AccountTables::new(editor, domains);
    let mut table_of = |editor: &mut Editor<'_>, account: &str| {
        let key = domains.key(account);
        written.push(folded(&key));
        tables.find(&key).unwrap_or_else(|| tables.find_or_add(editor, &key))
    };
    for lookup in &facts.lookups {
        match lookup {
            Lookup::List { account, key, items } => {
                let entry = table_of(editor, account);
                let name = |item: &String| if item.contains('\\') { domains.key(item) } else { item.clone() };
                editor.set_list(entry, key, &items.iter().map(name).collect::<Vec<_>>());
                editor.update_list(entry, "unknown", &[], &[(*key).to_owned()]);
                if *key == ACCEPTS_FROM {
                    doubt_common_names(editor, entry, items);
                }
            }
            Lookup::EncryptionTypes { account, bits } => {
                let entry = table_of(editor, account);
                editor.set(entry, "ms-ds-supported-encryption-types", i64::from(*bits));
            }
            Lookup::PasswordDate { account } => editor.report(format!(
                "{account} has AES keys if this date is after the domain's upgrade to Windows Server 2008; \
                 `hop --collector` compares the two"
            )),
            Lookup::Trust { trusted, trusting, key, value } => {
                let entry = find_or_add(editor, trusted, trusting);
                editor.set(entry, key, *value);
            }
            Lookup::NameSuffixes { trusted, trusting, suffixes } => {
                let entry = find_or_add(editor, trusted, trusting);
                editor.set_list(entry, "name-suffixes", suffixes);
            }
            Lookup::Holders { spn, accounts } => {
                let is_known = |account: &String| domains.is_in_estate(editor, domains.of(account));
                if domains.is_in_estate(editor, domains.of(&format!(r"{}\", facts.computer.domain)))
                    && accounts.iter().all(is_known)
                {
                    let holders: Vec<Entry> =
                        accounts.iter().map(|account| table_of(editor, account)).collect();
                    set_holders(editor, spn, &holders);
                }
            }
            Lookup::SearchedSpn(spn) => mark_as_searched(editor, spn),
            // Only the chains say which SPNs it covers.
            Lookup::SearchedPorts(_) => {}
        }
    }
    written
}

/// Leaves a list for resource-based delegation open if an entry may be the common name of a caller's account.
fn doubt_common_names(editor: &mut Editor<'_>, account: Entry, entries: &[String]) {
    let bare = |name: &str| folded(Account::of(name).name.trim_end_matches('$'));
    let keys = [(Kind::Account, "name"), (Kind::Service, "account"), (Kind::Service, "computer")];
    let is_known = |name: &&String| {
        keys.iter().any(|(kind, key)| {
            editor.all(*kind).into_iter().any(|table| bare(editor.text(table, key)) == bare(name))
        })
    };
    let calls_as_user = |service: Entry| {
        let written = editor.text(service, "account");
        written.contains(['\\', '@']) && !written.ends_with('$') && !editor.calls("from", service).is_empty()
    };

    if let Some(name) = entries.iter().find(|name| !is_known(name))
        && editor.all(Kind::Service).into_iter().any(calls_as_user)
    {
        editor.update_list(account, "unknown", &[ACCEPTS_FROM.to_owned()], &[]);
        editor.report(format!(
            "{} is only a common name (CN); `hop --collector` reads whose it is",
            Account::of(name).name
        ));
    }
}

fn set_holders(editor: &mut Editor<'_>, spn: &str, holders: &[Entry]) {
    for account in editor.all(Kind::Account) {
        let (gone, kept): (Vec<_>, Vec<_>) =
            editor.list(account, SPNS).into_iter().partition(|one| same_name(one, spn));
        match (holders.contains(&account), gone.is_empty()) {
            (true, true) => editor.update_list(account, SPNS, &[spn.to_owned()], &[]),
            (false, false) => editor.set_list(account, SPNS, &kept),
            (true, false) | (false, true) => {}
        }
    }
    mark_as_searched(editor, spn);
}

fn mark_as_searched(editor: &mut Editor<'_>, spn: &str) {
    editor.update_list(DIRECTORY, "searched-spns", &[spn.to_owned()], &[]);
    editor.decided.insert((DIRECTORY, "searched-spns"));
}
