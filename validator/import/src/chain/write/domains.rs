//! Writes the domain and its trusts, and names accounts as the estate does.

use std::collections::{BTreeMap, BTreeSet};

use callboard_check::words::accounts::Account;
use callboard_check::words::names::{folded, same_name};

use super::editor::{DIRECTORY, Editor, Entry, Kind};
use crate::chain::facts::{Facts, Trust};

/// The bits of `trustDirection` and `trustAttributes`, and the `trustType` of Active Directory (MS-ADTS
/// 6.1.6.7).
const INBOUND: u32 = 1;
const OUTBOUND: u32 = 2;
const FOREST: u32 = 0x8;
const SELECTIVE_AUTHENTICATION: u32 = 0x10;
const WITHIN_FOREST: u32 = 0x20;
const NO_TGT_DELEGATION: u32 = 0x4 | 0x200;
const TGT_DELEGATION: u32 = 0x800;
const ACTIVE_DIRECTORY: u32 = 2;

const LOGON_KEYS: [(Kind, &str); 3] =
    [(Kind::Client, "user"), (Kind::Service, "account"), (Kind::Call, "login")];

/// The estate's own domain, and the others that the files and the estate name.
pub(super) struct Domains {
    pub(super) own: String,
    /// The DNS name for each DNS or NetBIOS name, in lower case.
    dns_names: BTreeMap<String, String>,
}

impl Domains {
    pub(super) fn new(editor: &mut Editor<'_>, files: &[(String, Facts)]) -> Domains {
        let read = files.iter().map(|(_, facts)| &facts.computer.domain).find(|name| !name.is_empty());
        if let Some(name) = read.filter(|_| editor.text(DIRECTORY, "domain").is_empty()) {
            editor.set(DIRECTORY, "domain", name.to_lowercase());
        }
        let own = folded(editor.text(DIRECTORY, "domain").trim_matches('.'));
        let read = || files.iter().flat_map(|(_, facts)| &facts.domains);
        let trusts = editor.all(Kind::Trust).into_iter();
        let stated =
            trusts.flat_map(|trust| ["trusted", "trusting"].map(|key| folded(editor.text(trust, key))));
        let partners = files
            .iter()
            .flat_map(|(_, facts)| &facts.trusts)
            .map(|trust| (&trust.netbios_name, &trust.partner));
        let known: Vec<_> =
            partners.chain(read().map(|domain| (&domain.netbios_name, &domain.name))).collect();
        let mut dns_names = BTreeMap::new();
        for name in stated.chain(known.iter().map(|(_, name)| folded(name))).chain([own.clone()]) {
            dns_names.insert(name.split('.').next().unwrap_or_default().to_owned(), name.clone());
            dns_names.insert(name.clone(), name);
        }
        dns_names.extend(known.iter().map(|(short, name)| (folded(short), folded(name))));
        dns_names.remove("");
        Domains { own, dns_names }
    }

    /// Returns the DNS name of an account's domain. Like the estate, it takes an unknown name for its own.
    pub(super) fn of(&self, account: &str) -> &str {
        self.dns_names.get(&folded(Account::of(account).domain)).unwrap_or(&self.own)
    }

    /// Whether an account is certainly in a domain that neither the estate nor a file names, given its DNS name.
    pub(super) fn is_stranger(&self, account: &str) -> bool {
        !self.own.is_empty() && !self.dns_names.contains_key(&folded(Account::of(account).domain))
    }

    /// Writes an account or group without its domain if that is the estate's own, and else with its DNS name.
    pub(super) fn key(&self, account: &str) -> String {
        let (domain, name) = (self.of(account), Account::of(account).name);
        if domain == self.own { name.to_owned() } else { format!(r"{domain}\{name}") }
    }

    /// Writes the account of a user or service so that the estate finds its domain, whose NetBIOS name it
    /// does not know.
    pub(super) fn logon(&self, account: &str) -> String {
        let (domain, written) = (self.of(account), Account::of(account).domain);
        let is_clear =
            domain == self.own || domain.split('.').next().is_some_and(|label| same_name(label, written));
        if is_clear || account.contains('@') { account.to_owned() } else { self.key(account) }
    }

    /// Whether the estate can hold the accounts of a domain.
    pub(super) fn is_in_estate(&self, editor: &Editor<'_>, domain: &str) -> bool {
        let names = |trust: &Entry| {
            ["trusted", "trusting"].iter().any(|key| same_name(editor.text(*trust, key), domain))
        };
        domain == self.own || editor.all(Kind::Trust).iter().any(names)
    }
}

/// Writes the trusts between the domains of the chain. Those of a large organization would
/// bury them.
pub(super) fn write_trusts(editor: &mut Editor<'_>, domains: &Domains, facts: &Facts) {
    let mut used: BTreeSet<String> =
        facts.accounts.iter().map(|account| domains.of(&account.name).to_owned()).collect();
    // The other domain may have refused the script, while this side of the trust was read.
    for (kind, key) in LOGON_KEYS {
        used.extend(editor.all(kind).into_iter().map(|entry| domains.of(editor.text(entry, key)).to_owned()));
    }
    for service in editor.all(Kind::Service) {
        let suffix = editor.text(service, "computer").split_once('.').map(|(_, suffix)| folded(suffix));
        used.extend(suffix.and_then(|suffix| domains.dns_names.get(&suffix)).cloned());
    }
    if used.iter().all(|domain| *domain == domains.own) {
        return;
    }
    used.insert(domains.own.clone());
    for domain in &facts.domains {
        let (name, root) = (folded(&domain.name), folded(&domain.forest));
        if name != root && used.contains(&name) {
            let trust = find_or_add(editor, &name, &root);
            editor.set(trust, "kind", "within-forest");
            used.insert(root);
        }
    }
    let is_used =
        |trust: &&Trust| [&trust.domain, &trust.partner].iter().all(|name| used.contains(&folded(name)));
    let crosses = |trust: &&Trust| trust.r#type == ACTIVE_DIRECTORY && trust.attributes & WITHIN_FOREST == 0;
    for trust in facts.trusts.iter().filter(is_used).filter(crosses) {
        write_trust(editor, trust);
    }
    for (kind, key) in LOGON_KEYS {
        for entry in editor.all(kind) {
            let logon = domains.logon(editor.text(entry, key));
            if logon != editor.text(entry, key) {
                editor.put(entry, key, logon.into());
            }
        }
    }
}

/// Writes what one side knows. The users' side decides about their TGTs and the routing of names, and the
/// servers' side about selective authentication.
fn write_trust(editor: &mut Editor<'_>, trust: &Trust) {
    let (own, partner) = (folded(&trust.domain), folded(&trust.partner));
    let has = |bits: u32| trust.attributes & bits != 0;
    for (direction, trusted, trusting) in [(INBOUND, &own, &partner), (OUTBOUND, &partner, &own)] {
        if trust.direction & direction == 0 {
            if let Some(entry) = find(editor, trusted, trusting) {
                editor.report(format!("{} does not exist", editor.label(entry)));
                editor.delete(entry);
            }
            continue;
        }
        let entry = find_or_add(editor, trusted, trusting);
        editor.set(entry, "kind", if has(FOREST) { "forest" } else { "external" });
        editor.set(entry, "one-way", trust.direction != INBOUND | OUTBOUND);
        if direction == OUTBOUND {
            editor.set(entry, "selective-authentication", has(SELECTIVE_AUTHENTICATION));
            continue;
        }
        editor.set(entry, "enable-tgt-delegation", has(TGT_DELEGATION) && !has(NO_TGT_DELEGATION));
        if let Some(mut suffixes) = routed_suffixes(&trust.routing) {
            suffixes.retain(|suffix| !same_name(suffix, trusting));
            editor.set_list(entry, "name-suffixes", &suffixes);
        }
    }
}

fn find(editor: &Editor<'_>, trusted: &str, trusting: &str) -> Option<Entry> {
    editor.all(Kind::Trust).into_iter().find(|trust| {
        let stated = Some(editor.text(*trust, "trusting")).filter(|name| !name.is_empty());
        let stated = stated.unwrap_or_else(|| editor.text(DIRECTORY, "domain"));
        same_name(editor.text(*trust, "trusted"), trusted) && same_name(stated, trusting)
    })
}

pub(super) fn find_or_add(editor: &mut Editor<'_>, trusted: &str, trusting: &str) -> Entry {
    find(editor, trusted, trusting)
        .unwrap_or_else(|| editor.add(Kind::Trust, &[("trusted", trusted), ("trusting", trusting)]))
}

/// Returns the enabled top-level names in `msDS-TrustForestTrustInfo` (MS-ADTS 6.1.6.9.3.1).
fn routed_suffixes(numbers: &str) -> Option<Vec<String>> {
    const TOP_LEVEL_NAME: u8 = 0;
    fn with_length(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
        let (length, rest) = bytes.split_first_chunk()?;
        rest.split_at_checked(u32::from_le_bytes(*length).try_into().ok()?)
    }
    let bytes: Vec<u8> = numbers.split(' ').map(|number| number.parse().ok()).collect::<Option<_>>()?;
    let (mut rest, mut names) = (bytes.get(8..)?, Vec::new());
    while !rest.is_empty() {
        let (record, further) = with_length(rest)?;
        // Four bytes of flags, of which each disables the name, and a time come before the type.
        if record.starts_with(&[0; 4]) && record.get(12) == Some(&TOP_LEVEL_NAME) {
            names.push(String::from_utf8_lossy(with_length(&record[13..])?.0).into_owned());
        }
        rest = further;
    }
    Some(names)
}
