//! Writes the `[directory]` table of an estate, with its Active Directory accounts.

use std::collections::BTreeSet;

use callboard_check::document::estate::AccountDocument;
use callboard_check::words::accounts::{Account, normalize_account};
use callboard_check::words::names::{folded, same_name, strip_prefix_ignore_case};
use callboard_sim::delegation::account::UserAccountControl;
use callboard_sim::delegation::spn;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::service::NetworkIdentity;
use callboard_sim::second_hop::names::host_spns;

use super::EstateBuilder;
use super::common_names::{CommonNames, has_only_common_name};
use super::section::EstateSection;
use crate::inventory::{DECIDING_LISTS, DUPLICATE_SPNS_PROPERTY, FactValue, InventoryObject, MORE_ENTRIES};
use crate::read::directory::dns_domain;
use crate::record::ObjectKind;

/// The largest number of accounts that is imported in full. A larger export counts as a whole domain, and
/// only the accounts relevant to the cluster are kept.
const MAX_ACCOUNTS_IMPORTED_IN_FULL: usize = 500;
pub(super) const SPNS_KEY: &str = "service-principal-name";
const DELEGATION_KEYS: [&str; 2] =
    ["ms-ds-allowed-to-delegate-to", "ms-ds-allowed-to-act-on-behalf-of-other-identity"];
const LISTS_AND_FLAGS: [&str; 5] = {
    let [spns, delegates_to, accepts_from, groups] = DECIDING_LISTS;
    [spns, delegates_to, accepts_from, groups, "user-account-control"]
};
/// The boolean account properties that each map to one `userAccountControl` flag, with the value that sets
/// the flag.
const ACCOUNT_FLAG_PROPERTIES: [(&str, i64, UserAccountControl); 4] = [
    ("Enabled", 0, UserAccountControl::ACCOUNTDISABLE),
    ("TrustedForDelegation", 1, UserAccountControl::TRUSTED_FOR_DELEGATION),
    ("TrustedToAuthForDelegation", 1, UserAccountControl::TRUSTED_TO_AUTH_FOR_DELEGATION),
    ("AccountNotDelegated", 1, UserAccountControl::NOT_DELEGATED),
];

/// The properties that keep an account from logging on, each with its estate key and the value that does.
const LOGON_FAILURES: [(&str, &str, bool); 4] = [
    ("LockedOut", "locked-out", true),
    ("AccountExpired", "expired", true),
    ("PasswordExpired", "password-expired", true),
    ("Exists", "exists", false),
];

impl EstateBuilder<'_> {
    /// Adds the `[directory]` table, and marks it as unknown if the exports lack accounts or attributes.
    pub(super) fn add_accounts(&mut self) {
        let accounts = self.inventory.objects_of_kind(ObjectKind::Account);
        let is_complete = |account: &&InventoryObject| {
            account.number_fact("Exists") == Some(0)
                || DELEGATION_KEYS
                    .iter()
                    .chain(&[SPNS_KEY])
                    .all(|key| account.facts.get(*key).is_some_and(|fact| !fact.value.is_cut_list()))
        };
        if accounts.is_empty() || self.lacks_a_service_account() || !accounts.iter().all(is_complete) {
            self.toml_sections[0].mark_unknown_if_missing(&["directory"]);
        }
        self.add_directory_table(&self.cluster_account_names(), None, None);
    }

    /// Adds only the `[directory]` table, for the text of an estate whose other tables were written by hand.
    pub(super) fn add_accounts_to_existing_estate(&mut self, estate: &str, own_domain: Option<&str>) {
        let words = estate.split(|c: char| !c.is_alphanumeric() && !"-_.".contains(c));
        let names = words.flat_map(|word| [word, word.split('.').next().unwrap_or(word)]);
        self.add_directory_table(
            &names.flat_map(|name| [folded(name), folded(name) + "$"]).collect(),
            own_domain,
            Some(estate),
        );
        let accounts = self.inventory.objects_of_kind(ObjectKind::Account);
        if !accounts.iter().any(|account| {
            account.has_fact("UserAccountControl") || DELEGATION_KEYS.iter().any(|key| account.has_fact(key))
        }) {
            let text = "no account may delegate, unless the estate says so. The files do not show it; the output of \
                        `Get-ADUser NAME -Properties *` or `Get-ADComputer NAME -Properties *` does";
            self.notes.push_assumption(text.to_owned());
        }
    }

    /// Adds the `[directory]` table and its accounts. `used` has the lowercase names of the accounts that the
    /// estate refers to. For the text of a `chain` file, what was read and is empty or false is a fact, and only what is
    /// missing a default.
    fn add_directory_table(
        &mut self,
        used: &BTreeSet<String>,
        own_domain: Option<&str>,
        chain: Option<&str>,
    ) {
        let is_for_chain = chain.is_some();
        let mut accounts = self.inventory.objects_of_kind(ObjectKind::Account);
        let common_names = CommonNames::new(chain.unwrap_or_default(), used, &accounts);
        accounts.retain(|account| !common_names.is_repeated(account));

        let mut directory = EstateSection::new("[directory]", "");
        let cluster_domain = self.inventory.cluster().and_then(|cluster| cluster.text_fact("Domain"));
        directory.set_text("domain", own_domain.or(cluster_domain).or(common_domain(&accounts).as_deref()));
        self.toml_sections.push(directory);
        let is_whole_domain = accounts.len() > MAX_ACCOUNTS_IMPORTED_IN_FULL;
        for account in accounts {
            if is_whole_domain && !is_relevant_account(account, used) {
                self.notes.push_skipped_input(
                    &account.at,
                    "an account that has nothing to do with the estate".to_owned(),
                );
                continue;
            }
            let mut section = EstateSection::from_object("[[directory.account]]", account);
            section.set_value("user-account-control", FactValue::List(account_control_flags(account)));
            if is_for_chain {
                let has_all_flags =
                    ACCOUNT_FLAG_PROPERTIES.iter().all(|(property, ..)| account.has_fact(property));
                section.stated_if_empty = if has_all_flags { &LISTS_AND_FLAGS } else { &DECIDING_LISTS };
            }
            for (property, key, value) in LOGON_FAILURES {
                if account.number_fact(property) == Some(value.into()) {
                    section.set_value(key, FactValue::Flag(value));
                } else if is_for_chain && value && account.has_fact(property) {
                    section.set_value(key, FactValue::Flag(false));
                }
            }
            self.mark_cut_lists(&mut section, account);
            if let Some(spns) = common_names.spns_of(account) {
                section.set_value(SPNS_KEY, FactValue::List(spns.to_vec()));
            }
            if common_names.is_in_doubt(account) {
                section.unknown_keys.insert(AccountDocument::UNKNOWN_NAME.to_owned());
            }
            if account.has_fact(DUPLICATE_SPNS_PROPERTY) && !account.has_fact(SPNS_KEY) {
                section.set_value(SPNS_KEY, FactValue::List(duplicate_and_host_spns(account)));
                let name = account.name();
                let text = format!(
                    "`{name}` has no SPNs but its duplicates; import the output of `setspn -L` for it"
                );
                self.notes.push_assumption(text);
            }
            if has_only_common_name(account) {
                let name = account.name();
                self.notes.push_assumption(format!(
                    "the logon name of `{name}` is the same as its common name (CN), which is all that the file has. If not, import `setspn -L LOGON-NAME` with its command line"
                ));
            }
            self.toml_sections.push(section);
        }
    }

    /// Lists under `unknown` the lists of an account that the exports show only in part.
    fn mark_cut_lists(&mut self, section: &mut EstateSection, account: &InventoryObject) {
        for key in DECIDING_LISTS {
            let Some(fact) = section.keys.get_mut(key).filter(|fact| fact.value.is_cut_list()) else {
                continue;
            };
            let mut entries = account.list_fact(key).unwrap_or_default().to_vec();
            entries.retain(|entry| entry != MORE_ENTRIES);
            fact.value = if entries.is_empty() { FactValue::LeftOut } else { FactValue::List(entries) };
            section.unknown_keys.insert(key.to_owned());
            let text = format!(
                "the export shows `{key}` of `{}` only in part, so it is listed under `unknown`. To get all of it, end the command with `| ConvertTo-Json`",
                account.name()
            );
            self.notes.push_unreliable_data_finding(&fact.at, text);
        }
    }

    /// Whether a service logs on as a domain account that is in none of the exports.
    fn lacks_a_service_account(&self) -> bool {
        let accounts = self.inventory.objects_of_kind(ObjectKind::Account);
        let exported: BTreeSet<String> =
            accounts.iter().map(|account| folded(logon_name(account.name()))).collect();
        self.inventory.objects_of_kind(ObjectKind::Service).into_iter().any(|service| {
            let account = normalize_account(service.text_fact("account").unwrap_or_default());
            !same_name(Account::of(&account).domain, service.parent_name())
                && matches!(NetworkIdentity::of(&account), NetworkIdentity::Account(name) if !exported.contains(&folded(&name)))
        })
    }

    fn cluster_account_names(&self) -> BTreeSet<String> {
        let inventory = self.inventory;
        let computers =
            inventory.objects_of_kind(ObjectKind::Node).into_iter().map(InventoryObject::name).chain(
                inventory
                    .objects_of_kind(ObjectKind::Resource)
                    .into_iter()
                    .filter_map(|object| object.text_fact("dns-name")),
            );
        let services = inventory.objects_of_kind(ObjectKind::Service).into_iter().filter_map(|object| {
            Some(NetworkIdentity::of(object.text_fact("account")?).on(object.parent_name()))
        });
        computers.map(|name| format!("{name}$")).chain(services).map(|name| folded(&name)).collect()
    }
}

/// Returns the DNS domain in the accounts' distinguished names, if all have the same one.
fn common_domain(accounts: &[&InventoryObject]) -> Option<String> {
    let mut domains =
        accounts.iter().filter_map(|account| dns_domain(account.text_fact("DistinguishedName")?));
    let first = domains.next()?;
    domains.all(|other| same_name(&other, &first)).then_some(first)
}

/// Whether an account is worth importing: the estate uses it or the host of one of its SPNs, or it has a SQL
/// Server SPN, a duplicate SPN or delegation settings.
fn is_relevant_account(account: &InventoryObject, used: &BTreeSet<String>) -> bool {
    let is_used = |name: &str| used.contains(&folded(name));
    let is_relevant_spn = |name: &String| {
        strip_prefix_ignore_case(name, "MSSQLSvc/").is_some()
            || spn::SpnParts::parse(name).is_some_and(|parts| is_used(&format!("{}$", parts.short_host())))
    };
    is_used(logon_name(account.name()))
        || account.has_fact(DUPLICATE_SPNS_PROPERTY)
        || account.list_fact(SPNS_KEY).unwrap_or_default().iter().any(is_relevant_spn)
        || DELEGATION_KEYS.iter().any(|key| !account.list_fact(key).unwrap_or_default().is_empty())
}

/// Returns the service principal names (SPNs) of an account that is known only from `setspn -X`: the
/// duplicate SPNs listed there, and the `HOST/` names that every computer has.
fn duplicate_and_host_spns(account: &InventoryObject) -> Vec<String> {
    let mut spns = account.list_fact(DUPLICATE_SPNS_PROPERTY).unwrap_or_default().to_vec();
    if let Some(computer) = logon_name(account.name()).strip_suffix('$').filter(|_| !account.has_fact("kind"))
    {
        let domain = account.text_fact("DistinguishedName").and_then(dns_domain);
        spns.extend(host_spns(computer, domain.as_deref()));
    }
    spns.sort_by_cached_key(|name| folded(name));
    spns.dedup_by(|one, other| spn::same(one, other));
    spns
}

fn account_control_flags(account: &InventoryObject) -> Vec<String> {
    let stated = UserAccountControl::from_bits(
        account.number_fact("UserAccountControl").and_then(|bits| bits.try_into().ok()).unwrap_or(0),
    );
    let all = ACCOUNT_FLAG_PROPERTIES
        .iter()
        .filter(|(key, sets, _)| account.number_fact(key) == Some(*sets))
        .fold(stated, |all, (.., bit)| all.with(*bit));
    UserAccountControl::NAMED
        .iter()
        .filter(|(_, bit)| all.has(*bit))
        .map(|(name, _)| (*name).to_owned())
        .collect()
}
