//! Reads the checks of where a name leads, and of the names that a server accepts.

use std::net::IpAddr;

use callboard_check::document::keys::Key;
use callboard_check::words::names::{same_name, short_computer_name};
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};

use super::{Readings, Run, undecided};
use crate::chain::measurement::Reading;

fn unresolved(host: &str) -> Vec<Reading> {
    vec![Reading::Result(LogonCheck::new(CheckKind::NameResolution, false).for_target(host))]
}

fn resolved(host: &str, canonical: Option<&str>) -> Vec<Reading> {
    let other = canonical.filter(|name| !same_name(short_computer_name(name), short_computer_name(host)));
    vec![Reading::Resolved {
        host: host.to_owned(),
        cname_of: other.map(|name| name.trim_end_matches('.').to_owned()),
    }]
}

fn is_address(word: &str) -> bool {
    word.parse::<IpAddr>().is_ok()
}

pub(super) fn dns(run: &Run<'_>) -> Readings {
    let typed = run.word_after("-Name").or(run.word_after("Resolve-DnsName"));
    if let Some(error) = run.line_with(&["dns name does not exist", "dns_error_rcode_name_error"]) {
        let host = typed.or_else(|| error.split(':').nth(1).map(str::trim))?;
        // An address needs no name in reverse DNS.
        return Some(if is_address(host) { resolved(host, None) } else { unresolved(host) });
    }
    let rows: Vec<Vec<&str>> = run.output.iter().map(|line| line.split_whitespace().collect()).collect();
    if rows.iter().any(|row| row.contains(&"Question")) {
        return undecided(
            "the computer has answered for its own name without DNS; run the check on the caller",
        );
    }
    let is_alias = |row: &&Vec<&str>| matches!(row[..], [_, "CNAME" | "PTR", _, _, _] | ["NameHost", ":", _]);
    let first = rows.iter().find(|row| is_alias(row) || row.last().is_some_and(|last| is_address(last)))?;
    Some(resolved(typed.unwrap_or(first[0]), rows.iter().rfind(is_alias).and_then(|row| row.last().copied())))
}

pub(super) fn getent(run: &Run<'_>) -> Readings {
    let host = run.word_after("hosts")?;
    let Some(line) = run.output.first() else {
        return Some(if is_address(host) { resolved(host, None) } else { unresolved(host) });
    };
    let mut words = line.split_whitespace();
    is_address(words.next()?).then(|| resolved(host, words.next()))
}

pub(super) fn locally_resolved_address(run: &Run<'_>) -> Readings {
    if !run.is_true()? {
        return own_address(run);
    }
    Some(vec![Reading::LocallyResolved(run.word_after("Resolve-DnsName")?.to_owned())])
}

pub(super) fn own_address(run: &Run<'_>) -> Readings {
    if run.is_true()? && run.mentions(&["false"]) {
        return undecided(
            "the name also has an address of another computer, which is normal only for a listener or a farm",
        );
    }
    let check = LogonCheck::new(CheckKind::Address, run.is_true()?);
    Some(vec![Reading::Result(check.for_target(run.word_after("Resolve-DnsName")?))])
}

pub(super) fn hosts_file(run: &Run<'_>) -> Readings {
    let mut entries = Vec::new();
    for line in run.result()? {
        let mut words = line.split('#').next()?.split_whitespace();
        let Some(address) = words.next() else { continue };
        address.split('%').next().filter(|address| is_address(address))?;
        entries.extend(words.map(|name| (name.to_owned(), address.to_owned())));
    }
    Some(vec![Reading::Redirections(CheckKind::HostsFile, entries)])
}

pub(super) fn sql_aliases(run: &Run<'_>) -> Readings {
    let aliases = run
        .fields()?
        .into_iter()
        .filter_map(|(name, value)| Some((name.to_owned(), value.split_once(',')?.1.to_owned())));
    Some(vec![Reading::Redirections(CheckKind::SqlAlias, aliases.collect())])
}

pub(super) fn loopback(run: &Run<'_>) -> Readings {
    let names = run.result()?.iter().map(|name| (!name.contains(' ')).then(|| (*name).to_owned()));
    Some(vec![Reading::AllowedHosts(CheckKind::Loopback, names.collect::<Option<_>>()?)])
}

pub(super) fn certificates(run: &Run<'_>) -> Readings {
    let lists = run.values("DnsNameList")?.join(",");
    let is_cut = lists.contains("...") || lists.contains('\u{2026}');
    let names = lists.split(['{', '}', ',', ' ']).map(str::to_owned);
    (!is_cut).then(|| vec![Reading::AllowedHosts(CheckKind::CertificateName, names.collect())])
}

pub(super) fn credssp(run: &Run<'_>) -> Readings {
    run.line_with(&["delegating fresh credentials", "wsman/"])?;
    let text = run.output.join(" ").to_lowercase();
    let hosts = text.split([' ', ',']).filter_map(|word| word.strip_prefix("wsman/"));
    Some(vec![Reading::AllowedHosts(CheckKind::Credssp, hosts.map(str::to_owned).collect())])
}

pub(super) fn computer(run: &Run<'_>) -> Readings {
    let [name] = run.result()? else { return None };
    (!name.contains(' ')).then(|| vec![Reading::Setting(Key::Computer, (*name).into())])
}
