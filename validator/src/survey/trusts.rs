//! Resolves `[[directory.trust]]`, and finds the domains that an estate shows without stating a trust.

use callboard_sim::delegation::trust::{MAX_TRUSTS, Trust, TrustDirection, TrustKind, Trusts};
use callboard_sim::model::call::short_host_name;
use callboard_sim::model::service::NetworkIdentity;

use super::same_name;
use crate::document::estate::{EstateDocument, TrustDocument};
use crate::document::values::Flag;
use crate::reader::Reader;
use crate::syntax::field::Field;
use crate::words::accounts::Account;

pub(super) fn resolve(document: &EstateDocument, reader: &mut Reader<'_>) -> Trusts {
    let tables = &document.directory.trust;
    let Some(own) = dns_name(&document.directory.domain) else {
        if let Some(first) = tables.first() {
            let help = "set `directory.domain` to the DNS name of the domain in which names without one are";
            reader.report("SYN005", "trust", first.place, "a trust needs `directory.domain`").help(help);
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
            Err((code, message, help)) => {
                reader.report(code, "trust", table.place, message).help(help);
            }
        }
    }
    let mut trusts = Trusts::new(&own, valid);
    add_shown_domains(&mut trusts, &own, document);
    trusts
}

/// The code, message and help of a finding about a trust.
type TrustProblem = (&'static str, String, &'static str);

fn read_trust(table: &TrustDocument, own: &str) -> Result<Trust, TrustProblem> {
    const KINDS: &str = "set `kind` to \"within-forest\", \"forest\" or \"external\"";
    let missing = |key: &str, help| ("SYN005", format!("a trust has no `{key}`"), help);
    let trusted = dns_name(&table.trusted)
        .ok_or_else(|| missing("trusted", "set it to the DNS name of the users' domain"))?;
    let word = table.kind.text().ok_or_else(|| missing("kind", KINDS))?;
    let Some((_, kind)) = TrustKind::NAMED.into_iter().find(|(name, _)| same_name(name, word)) else {
        return Err(("SYN003", format!("`{word}` is not a kind of trust"), KINDS));
    };
    let trusting = dns_name(&table.trusting).unwrap_or_else(|| own.to_owned());
    if let Some(name) = [&trusted, &trusting].into_iter().find(|name| name.contains(['\\', '/', '@', ' '])) {
        return Err((
            "SYN003",
            format!("`{name}` is not the DNS name of a domain"),
            "write it like west.example",
        ));
    }
    if trusted == trusting {
        let help = "set `trusted` to the users' domain, and `trusting` to the servers'";
        return Err(("SYN003", format!("both ends of the trust are `{trusted}`"), help));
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
        return Err(("SYN003", message, "list each direction once"));
    }
    if earlier.iter().any(|other| other.direction == opposite && other.kind != trust.kind) {
        let message = format!("the two directions between `{trusted}` and `{trusting}` differ in `kind`");
        return Err(("SYN003", message, "give both the same kind"));
    }
    Ok(trust)
}

/// Adds each domain that both the account and the computer of a service show. One of the two alone does not, because
/// a domain can have another NetBIOS name, and its computers other DNS suffixes.
fn add_shown_domains(trusts: &mut Trusts, own: &str, document: &EstateDocument) {
    let is_own = |prefix: &str| same_name(prefix, short_host_name(own)) || same_name(prefix, own);
    let services = || document.service.iter().map(|service| &service.value);
    let mut accounts = services()
        .map(|service| &service.account)
        .chain(document.client.iter().map(|client| &client.value.user));
    let knows_own_prefix =
        accounts.any(|account| account.text().is_some_and(|text| is_own(Account::of(text).domain)));
    for service in services() {
        let Some((computer, account)) = service.computer.text().zip(service.account.text()) else { continue };
        let Some((host, suffix)) = computer.trim().split_once('.') else { continue };
        let (suffix, prefix) = (normalize(suffix), Account::of(account).domain);
        let is_in_own_domain =
            matches!(trusts.identity_of(account), NetworkIdentity::Account(name) if !name.contains('\\'));
        let is_address = suffix.starts_with(|c: char| c.is_ascii_digit());
        let is_other_prefix = !(prefix.is_empty() || is_own(prefix) || same_name(prefix, host))
            && (same_name(short_host_name(prefix), short_host_name(&suffix))
                || knows_own_prefix && !prefix.contains('.'));
        let has_room = trusts.domain_names().count() < MAX_TRUSTS;
        if is_in_own_domain && is_other_prefix && suffix != own && !is_address && has_room {
            trusts.add_domain(own, &suffix, short_host_name(prefix));
        }
    }
}

fn dns_name(field: &Field<String>) -> Option<String> {
    field.text().map(normalize).filter(|name| !name.is_empty())
}

fn normalize(dns_name: &str) -> String {
    dns_name.trim().trim_matches('.').to_lowercase()
}
