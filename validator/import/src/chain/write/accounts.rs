//! Writes accounts, and who has the SPNs that the chain asks for.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::document::estate::AccountDocument;
use callboard_check::document::keys::Key;
use callboard_check::words::names::{folded, same_name};
use callboard_sim::call_chain::CallRoute;
use callboard_sim::delegation::account::UserAccountControl;
use callboard_sim::delegation::spn::{self, SpnParts};
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};
use callboard_sim::second_hop::placement::RolePlacement;

use super::checks::record_if_notable;
use super::domains::Domains;
use super::editor::{DIRECTORY, Editor, Entry, Kind};
use crate::chain::facts::{Account, Facts, Lookup};

pub(super) const FLAGS: &str = "user-account-control";
const LOCKOUT: u32 = 0x10;
const USE_DES_KEY_ONLY: u32 = 0x20_0000;
const PASSWORD_EXPIRED: u32 = 0x80_0000;
const EXISTS: &str = "exists";
pub(super) const SPNS: &str = "service-principal-name";
const DELEGATES_TO: &str = "ms-ds-allowed-to-delegate-to";
pub(super) const ACCEPTS_FROM: &str = "ms-ds-allowed-to-act-on-behalf-of-other-identity";
/// The name that stands for an account which has an SPN, and which the file does not name.
pub const OTHER_ACCOUNT: &str = "OTHER-ACCOUNT";

/// The tables of the estate's accounts, by their names as [`Domains::key`] writes them, in lower case.
pub(super) struct AccountTables(BTreeMap<String, Entry>);

impl AccountTables {
    pub(super) fn new(editor: &Editor<'_>, domains: &Domains) -> AccountTables {
        let keyed = |entry| (folded(&domains.key(editor.text(entry, "name"))), entry);
        AccountTables(editor.all(Kind::Account).into_iter().map(keyed).collect())
    }

    /// Finds the table of an account, also of a computer that is written without its `$`.
    pub(super) fn find(&self, key: &str) -> Option<Entry> {
        let key = folded(key);
        self.0.get(&key).or_else(|| self.0.get(key.strip_suffix('$')?)).copied()
    }

    pub(super) fn find_or_add(&mut self, editor: &mut Editor<'_>, key: &str) -> Entry {
        *self.0.entry(folded(key)).or_insert_with(|| editor.add(Kind::Account, &[("name", key)]))
    }
}

/// Returns the names of the accounts that were written.
pub(super) fn write_accounts(editor: &mut Editor<'_>, domains: &Domains, facts: &Facts) -> BTreeSet<String> {
    let mut tables = AccountTables::new(editor, domains);
    let read: BTreeSet<String> =
        facts.accounts.iter().map(|account| folded(&domains.key(&account.name))).collect();
    let (mut written, mut strangers) = (BTreeSet::new(), BTreeSet::new());
    for account in &facts.accounts {
        let (key, domain) = (domains.key(&account.name), domains.of(&account.name));
        if !domains.is_in_estate(editor, domain) {
            strangers.insert(domain);
            continue;
        }
        // People leave the `$` of a computer out.
        if let Some(short) = folded(&key).strip_suffix('$').filter(|short| !read.contains(*short))
            && !tables.0.contains_key(&folded(&key))
            && let Some(entry) = tables.0.remove(short)
        {
            editor.put(entry, "name", key.as_str().into());
            tables.0.insert(folded(&key), entry);
        }
        let entry = tables.find_or_add(editor, &key);
        write_account(editor, entry, domains, account, facts.is_complete("accounts"));
        editor.remove(entry, EXISTS);
        editor.update_list(entry, "unknown", &[], &[AccountDocument::UNKNOWN_NAME.to_owned()]);
        written.insert(folded(&key));
    }
    for name in facts.missing_accounts() {
        let key = domains.key(&name);
        if domains.is_in_estate(editor, domains.of(&name)) && !read.contains(&folded(&key)) {
            let entry = tables.find_or_add(editor, &key);
            editor.set(entry, EXISTS, false);
        }
    }
    for domain in strangers {
        editor.report(format!(
            "the accounts of {domain} were left out, because the estate's domain is {} and no trust names the other",
            domains.own
        ));
    }
    for (_, entry) in tables.0.iter().filter(|(key, _)| !written.contains(*key)) {
        let (gone, kept): (Vec<_>, Vec<_>) =
            editor.list(*entry, SPNS).into_iter().partition(|spn| was_searched(facts, spn));
        if !gone.is_empty() {
            editor.set_list(*entry, SPNS, &kept);
        }
    }
    if !written.is_empty() {
        write_spns_of_others(editor, facts);
    }
    written
}

fn write_account(
    editor: &mut Editor<'_>,
    entry: Entry,
    domains: &Domains,
    account: &Account,
    is_complete: bool,
) {
    if folded(&account.class).ends_with("managedserviceaccount") {
        editor.set(entry, "kind", "managed-service-account");
    }
    if let Some(control) = account.control.map(UserAccountControl::from_bits) {
        let flags = UserAccountControl::NAMED.iter().filter(|(_, flag)| control.has(*flag));
        editor.set_list(entry, FLAGS, &flags.map(|(name, _)| (*name).to_owned()).collect::<Vec<_>>());
    }
    write_states(editor, entry, account);
    let keys = |names: &Option<Vec<String>>| {
        names.as_ref().map(|names| names.iter().map(|name| domains.key(name)).collect())
    };
    let lists: [(&str, Option<Vec<String>>); 5] = [
        (SPNS, account.spns.clone()),
        (DELEGATES_TO, account.delegates_to.clone()),
        (ACCEPTS_FROM, keys(&account.accepts_delegation_from)),
        ("allowed-to-authenticate", keys(&account.allowed_to_authenticate)),
        ("member-of", keys(&account.groups)),
    ];
    for (key, items) in lists {
        match items {
            Some(items) => {
                editor.set_list(entry, key, &items);
                // An account of a domain that the script does not know has only its SID.
                let is_partial =
                    key == ACCEPTS_FROM && items.iter().any(|name| name.starts_with("S-1-5-21-"));
                let key = [key.to_owned()];
                editor.update_list(entry, "unknown", if is_partial { &key } else { &[] }, &key);
            }
            // This list exists, or was refused. For any other that was not read, `hop` names its default.
            None if key == DELEGATES_TO || key == ACCEPTS_FROM && !is_complete => {
                editor.update_list(entry, "unknown", &[key.to_owned()], &[]);
            }
            None => {}
        }
    }
    if let Some(types) = account.encryption_types {
        editor.set(entry, "ms-ds-supported-encryption-types", i64::from(types));
    }
    if account.password_is_older_than_aes {
        editor.set(entry, "has-aes-keys", false);
    } else if !account.class.is_empty()
        && editor.get(entry, "has-aes-keys").and_then(|old| old.as_bool()) == Some(false)
    {
        editor.report(format!(
            "the password of {} is newer than the domain's support for AES; remove `has-aes-keys = false` unless you know better",
            editor.label(entry)
        ));
    }
}

/// Active Directory sets two of these bits only in the computed attribute, so their absence elsewhere says nothing.
fn write_states(editor: &mut Editor<'_>, entry: Entry, account: &Account) {
    let has = |bit: u32| {
        let computed = account.computed_control.map(|bits| bits & bit != 0);
        computed.or(account.control.filter(|bits| bits & bit != 0).map(|_| true))
    };
    let states = [
        (Key::LockedOut, has(LOCKOUT)),
        (Key::AccountExpired, account.is_expired),
        (Key::PasswordExpired, has(PASSWORD_EXPIRED)),
    ];
    for (key, is_set) in states {
        is_set.into_iter().for_each(|is_set| editor.set(entry, key.name(), is_set));
    }
    if let Some(bits) = account.control {
        let check = LogonCheck::new(CheckKind::DesOnly, bits & USE_DES_KEY_ONLY == 0)
            .for_account(editor.text(entry, "name"));
        record_if_notable(editor, &check);
    }
}

fn write_spns_of_others(editor: &mut Editor<'_>, facts: &Facts) {
    let present = editor.named(Kind::Account, OTHER_ACCOUNT);
    // Another file may have named the account.
    let read: BTreeSet<String> =
        facts.accounts.iter().map(|one| folded(one.name.rsplit('\\').next().unwrap_or_default())).collect();
    let others = editor
        .all(Kind::Account)
        .into_iter()
        .filter(|entry| Some(*entry) != present && !read.contains(&folded(editor.text(*entry, "name"))));
    let named: BTreeSet<String> =
        others.flat_map(|entry| editor.list(entry, SPNS)).map(|spn| folded(&spn)).collect();
    let spns: Vec<String> =
        facts.spns_of_others.iter().filter(|spn| !named.contains(&folded(spn))).cloned().collect();
    if !spns.is_empty() {
        editor.report(format!(
            "an account that the report does not name has {}. The estate calls it {OTHER_ACCOUNT}; the chain collector finds its name",
            spns.join(" and ")
        ));
    }
    let Some(entry) =
        present.or_else(|| spns.first().map(|_| editor.add(Kind::Account, &[("name", OTHER_ACCOUNT)])))
    else {
        return;
    };
    // A newer report about the same accounts settles their SPNs anew.
    let settled: Vec<String> =
        facts.accounts.iter().flat_map(|one| one.spns.iter().flatten()).cloned().collect();
    editor.update_list(entry, SPNS, &spns, &settled);
    if editor.list(entry, SPNS).is_empty() {
        editor.delete(entry);
    }
}

/// Whether the file has every account with this SPN, in each forest that it knows.
fn was_searched(facts: &Facts, spn: &str) -> bool {
    let Some(parts) = SpnParts::parse(spn) else { return false };
    let has_any_port = |lookup: &Lookup| matches!((lookup, spn.rsplit_once(':')), (Lookup::SearchedPorts(searched), Some((own, _))) if same_name(searched, own));
    if facts.lookups.iter().any(has_any_port) {
        return true;
    }
    let start = format!("{}/{}", parts.class, parts.short_host());
    let covers = |forest: &str| {
        let mut searches = facts.spn_searches.iter().filter(|search| same_name(&search.forest, forest));
        searches.any(|search| search.starts.iter().any(|known| spn::same(known, &start)))
    };
    !facts.domains.is_empty()
        && facts.is_complete("domains")
        && facts.domains.iter().all(|domain| covers(&domain.forest))
}

/// Notes for which of the chains' SPNs the estate now lists every account.
pub(super) fn write_searched_spns(editor: &mut Editor<'_>, routes: &[CallRoute], facts: &Facts) {
    let mut spns = BTreeSet::new();
    for route in routes {
        for (hop, leg) in route.legs.iter().enumerate() {
            let endpoint = route.endpoint(hop, &RolePlacement::default());
            for asked in endpoint.requested_spn(&leg.call).into_iter().chain([endpoint.canonical_spn()]) {
                spns.extend(spn::covering_host_spn(&asked));
                spns.insert(asked);
            }
        }
    }
    let searched: Vec<String> = spns.into_iter().filter(|spn| was_searched(facts, spn)).collect();
    editor.update_list(DIRECTORY, "searched-spns", &searched, &[]);
}
