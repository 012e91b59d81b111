//! Resolves `[[directory.trust]]`, and finds the domains that an estate shows without stating a trust.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::delegation::trust::{MAX_TRUSTS, Trust, TrustDirection, TrustKind, Trusts};
use callboard_sim::model::call::short_host_name;
use callboard_sim::model::service::NetworkIdentity;

use super::{folded, same_name};
use crate::document::estate::{EstateDocument, TrustDocument};
use crate::document::values::Flag;
use crate::reader::Reader;
use crate::source::files::MemoryFiles;
use crate::syntax::field::Field;
use crate::words::accounts::Account;

/// Returns the domains of an estate's text, whatever errors it has otherwise.
pub fn of_text(text: &str) -> Trusts {
    const NAME: &str = "estate.toml";
    let files = MemoryFiles(BTreeMap::from([(NAME.to_owned(), text.as_bytes().to_vec())]));
    let mut reader = Reader::new(&files);
    let Some(tree) = reader.load_toml(NAME, None) else { return Trusts::default() };
    let document = reader.deserialize_document::<EstateDocument>(tree);
    resolve(&document, &mut reader)
}

pub(super) fn resolve(document: &EstateDocument, reader: &mut Reader<'_>) -> Trusts {
    let tables = &document.directory.trust;
    let Some(own) = dns_name(&document.directory.domain) else {
        if let Some(first) = tables.first() {
            let help = "set `directory.domain` to the DNS name of the domain in which names without one are";
            reader.report_missing(
                &["domain"],
                "trust",
                first.place,
                "a trust needs `directory.domain`",
                help,
            );
        }
        return Trusts::default();
    };
    if let Some(table) = tables.get(MAX_TRUSTS) {
        let message = format!("the estate has more than {MAX_TRUSTS} trusts");
        reader.report("SYN008", "trust", table.place, message).help("list only those that its calls cross");
    }
    let mut valid: Vec<Trust> = Vec::new();
    for table in tables.iter().take(MAX_TRUSTS) {
        let checked = read_trust(&table.value, &own).and_then(|trust| check_against(trust, &valid));
        match checked {
            Ok(trust) => valid.push(trust),
            Err(TrustProblem::Missing(key, help)) => {
                reader.report_missing(&[key], "trust", table.place, format!("a trust has no `{key}`"), help);
            }
            Err(TrustProblem::Other(code, message, help)) => {
                reader.report(code, "trust", table.place, message).help(help);
            }
        }
    }
    let mut trusts = Trusts::new(&own, valid);
    add_shown_domains(&mut trusts, &own, document);
    trusts
}

enum TrustProblem {
    /// The key, and the help.
    Missing(&'static str, &'static str),
    /// The code, message and help of a finding.
    Other(&'static str, String, &'static str),
}

fn read_trust(table: &TrustDocument, own: &str) -> Result<Trust, TrustProblem> {
    const KINDS: &str = "set `kind` to \"within-forest\", \"forest\" or \"external\"";
    let trusted = dns_name(&table.trusted)
        .ok_or(TrustProblem::Missing("trusted", "set it to the DNS name of the users' domain"))?;
    let word = table.kind.text().ok_or(TrustProblem::Missing("kind", KINDS))?;
    let Some((_, kind)) = TrustKind::NAMED.into_iter().find(|(name, _)| same_name(name, word)) else {
        return Err(TrustProblem::Other("SYN003", format!("`{word}` is not a kind of trust"), KINDS));
    };
    let trusting = dns_name(&table.trusting).unwrap_or_else(|| own.to_owned());
    if let Some(name) = [&trusted, &trusting].into_iter().find(|name| name.contains(['\\', '/', '@', ' '])) {
        return Err(TrustProblem::Other(
            "SYN003",
            format!("`{name}` is not the DNS name of a domain"),
            "write it like west.example",
        ));
    }
    if trusted == trusting {
        let help = "set `trusted` to the users' domain, and `trusting` to the servers'";
        return Err(TrustProblem::Other("SYN003", format!("both ends of the trust are `{trusted}`"), help));
    }
    let is_set = |flag: &Field<Flag>| flag.value().is_some_and(|flag| flag.0);
    let suffixes = table.name_suffixes.value().into_iter().flatten();
    Ok(Trust {
        direction: TrustDirection { trusted, trusting },
        kind,
        is_one_way: is_set(&table.one_way),
        enables_tgt_delegation: is_set(&table.enable_tgt_delegation),
        is_selective: is_set(&table.selective_authentication),
        name_suffixes: suffixes
            .map(|suffix| normalize(suffix.value.trim().trim_start_matches('*')))
            .collect(),
    })
}

fn check_against(trust: Trust, earlier: &[Trust]) -> Result<Trust, TrustProblem> {
    let TrustDirection { trusted, trusting } = &trust.direction;
    let opposite = trust.direction.reversed();
    if earlier.iter().any(|other| other.direction == trust.direction) {
        let message = format!("the trust of `{trusting}` in `{trusted}` is listed twice");
        return Err(TrustProblem::Other("SYN003", message, "list each direction once"));
    }
    if earlier.iter().any(|other| other.direction == opposite && other.kind != trust.kind) {
        let message = format!("the two directions between `{trusted}` and `{trusting}` differ in `kind`");
        return Err(TrustProblem::Other("SYN003", message, "give both the same kind"));
    }
    Ok(trust)
}

/// The account of a client or service, with the domain as it is written, and the computer on which it is used.
struct Logon<'a> {
    domain: &'a str,
    computer: &'a str,
    /// False for a client that only connects to SSIS.
    is_on_chain: bool,
}

/// Lists the logons with domain accounts whose names have a domain.
fn logons(document: &EstateDocument) -> Vec<Logon<'_>> {
    let services = document.service.iter().map(|one| (&one.value.account, &one.value.computer, true));
    let callers =
        BTreeSet::from_iter(document.call.iter().filter_map(|call| call.value.from.text()).map(folded));
    let clients = document.client.iter().map(|client| &client.value).map(|client| {
        (
            &client.user,
            &client.computer,
            client.name.text().is_some_and(|name| callers.contains(&folded(name))),
        )
    });
    let logons = services.chain(clients).filter_map(|(account, computer, is_on_chain)| {
        let (account, computer) = (account.text()?, computer.text().unwrap_or_default().trim());
        let domain = Account::of(account).domain;
        let is_local = NetworkIdentity::of(account) == NetworkIdentity::Machine
            || ["", "IIS APPPOOL", short_host_name(computer)].iter().any(|local| same_name(local, domain));
        (!is_local).then_some(Logon { domain, computer, is_on_chain })
    });
    logons.collect()
}

/// Finds the domains behind the names that no trust explains. What is left is in the estate's own.
fn add_shown_domains(trusts: &mut Trusts, own: &str, document: &EstateDocument) {
    let (own_logons, others): (Vec<_>, Vec<_>) = logons(document)
        .into_iter()
        .partition(|logon| same_name(logon.domain, short_host_name(own)) || same_name(logon.domain, own));
    let (has_trusts, knows_own_prefix) = (!trusts.is_one_domain(), !own_logons.is_empty());
    // Both the account and the computer must show a domain. One of the two alone does not, because a domain can
    // have another NetBIOS name, and its computers other DNS suffixes.
    for Logon { domain, computer, .. } in others.iter().filter(|logon| has_trusts || logon.is_on_chain) {
        let suffix = normalize(computer.split_once('.').map_or("", |(_, suffix)| suffix));
        let is_name = suffix.starts_with(|c: char| !c.is_ascii_digit());
        let is_other = same_name(short_host_name(domain), short_host_name(&suffix))
            || knows_own_prefix && !domain.contains('.');
        if is_name && is_other && suffix != own && !trusts.knows(domain) {
            add_domain(trusts, own, &suffix, domain);
        }
    }
    if trusts.is_one_domain() {
        return;
    }
    for name in account_names(document) {
        add_domain_of_account(trusts, name);
    }
    // A name that is also used at home may be the estate's own NetBIOS name, or one of its UPN suffixes.
    let (at_home, abroad): (Vec<_>, Vec<_>) =
        others.iter().partition(|logon| trusts.domain_of_host(logon.computer) == Some(own));
    let may_be_own = at_home.iter().filter(|logon| !knows_own_prefix || logon.domain.contains('.'));
    let may_be_own: BTreeSet<String> = may_be_own.map(|logon| folded(logon.domain)).collect();
    for logon in
        abroad.into_iter().filter(|logon| !may_be_own.contains(&folded(logon.domain))).take(MAX_TRUSTS)
    {
        trusts.add_alias(logon.domain, logon.computer);
    }
}

/// Lists the names of accounts and groups that the chains of an estate can depend on.
fn account_names(document: &EstateDocument) -> Vec<&str> {
    let mut names = Vec::new();
    names.extend(document.client.iter().filter_map(|client| client.value.user.text()));
    names.extend(document.service.iter().filter_map(|service| service.value.account.text()));
    names.extend(document.call.iter().filter_map(|call| call.value.login.text()));
    for account in document.directory.account.iter().map(|account| &account.value) {
        names.extend(account.name.text());
        for list in [&account.ms_ds_allowed_to_act_on_behalf_of_other_identity, &account.member_of] {
            names.extend(list.value().into_iter().flatten().map(|name| name.value.as_str()));
        }
        let trustees = account.allowed_to_authenticate.value().into_iter().flatten();
        names.extend(trustees.map(|name| name.value.as_str()));
    }
    names
}

/// Adds to several domains one that the name of an account alone proves to be another: a DNS name before a
/// backslash, or a UPN suffix below a foreign domain.
pub fn add_domain_of_account(trusts: &mut Trusts, account: &str) {
    let Some(own) = trusts.domain_names().next().map(str::to_owned) else { return };
    let domain = normalize(Account::of(account).domain);
    let is_foreign = account.contains('\\') || trusts.domain_of_host(&format!("host.{domain}")) != Some(&own);
    if domain.contains('.') && is_foreign && !trusts.knows(&domain) {
        add_domain(trusts, &own, &domain, &domain);
    }
}

fn add_domain(trusts: &mut Trusts, own: &str, dns_name: &str, written: &str) {
    if trusts.domain_names().count() < MAX_TRUSTS {
        trusts.add_domain(own, dns_name, short_host_name(written));
    }
}

fn dns_name(field: &Field<String>) -> Option<String> {
    field.text().map(normalize).filter(|name| !name.is_empty())
}

fn normalize(dns_name: &str) -> String {
    dns_name.trim().trim_matches('.').to_lowercase()
}
