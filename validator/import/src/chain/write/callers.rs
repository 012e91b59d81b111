//! Writes what the computer of a caller says: its aliases, and the settings of a client.

use callboard_check::words::names::{folded, same_name, short_computer_name};
use callboard_sim::model::service_type::ServiceType;
use callboard_sim::second_hop::names::full_name;

use super::domains::Domains;
use super::editor::{Editor, Entry, Kind};
use super::{called_host, called_service, is_on, is_sql_server, service_type};
use crate::chain::facts::{BrowserPolicy, Facts};

/// Finds the clients on the file's computer. The only client is there too if the estate does not say where
/// it is, and the file is from a workstation.
pub(super) fn find_clients(editor: &mut Editor<'_>, facts: &Facts) -> Vec<Entry> {
    let clients = editor.all(Kind::Client);
    if let [client] = clients[..]
        && facts.browser_policies.is_some()
        && editor.get(client, "computer").is_none()
    {
        editor.set(client, "computer", facts.computer.name.as_str());
    }
    clients.into_iter().filter(|client| is_on(editor, *client, facts)).collect()
}

/// Whether the script ran as the client's user, whose zones and tickets are not those of an administrator.
pub(super) fn is_user_of(editor: &Editor<'_>, domains: &Domains, client: Entry, user: &str) -> bool {
    let stated = editor.text(client, "user");
    stated.is_empty() || same_name(&domains.key(stated), &domains.key(user))
}

pub(super) fn write_aliases(editor: &mut Editor<'_>, domains: &Domains, facts: &Facts) {
    let callers = [Kind::Client, Kind::Service].map(|kind| editor.all(kind)).concat();
    let own: Vec<Entry> = callers
        .into_iter()
        .filter(|one| is_on(editor, *one, facts))
        .flat_map(|one| editor.calls("from", one))
        .collect();
    for call in editor.all(Kind::Call) {
        if own.contains(&call) {
            write_sql_alias(editor, call, facts);
        }
        let full = |host: &str| full_name(host, Some(&domains.own));
        let host = full(&called_host(editor, call));
        let Some(record) =
            facts.dns.iter().find(|record| !record.is_missing && same_name(&full(&record.name), &host))
        else {
            continue;
        };
        if !record.cname_of.is_empty() {
            if editor.get(call, "host").is_none() {
                editor.put(call, "host", host.into());
            }
            editor.set(call, "cname-of", record.cname_of.trim_end_matches('.'));
        } else if editor.get(call, "cname-of").is_some() {
            editor.report(format!("{host} is an A record, not a CNAME of {}", editor.text(call, "cname-of")));
            editor.remove(call, "cname-of");
        }
    }
}

fn write_sql_alias(editor: &mut Editor<'_>, call: Entry, facts: &Facts) {
    let is_sql = |service: &Entry| service_type(editor, *service).is_some_and(is_sql_server);
    let Some(service) = called_service(editor, call).filter(is_sql) else { return };
    let (host, computer) = (called_host(editor, call), &facts.computer.name);
    let aliases: Vec<_> = facts
        .sql_aliases
        .iter()
        .filter(|alias| same_name(short_computer_name(&alias.name), short_computer_name(&host)))
        .collect();
    let Some(alias) = aliases.first() else { return };
    let agree = aliases.iter().all(|other| same_name(&other.target, &alias.target));
    match alias.target.split(',').map(str::trim).collect::<Vec<_>>()[..] {
        [library, target, ref port @ ..]
            if agree && same_name(library, "DBMSSOCN") && same_name(&alias.name, &host) =>
        {
            editor.report(format!(
                "{host} is a SQL alias of {target} on {computer}, so the estate has that name"
            ));
            editor.put(call, "host", target.split('\\').next().unwrap_or(target).into());
            editor.remove(call, "cname-of");
            if let Some(port) = port.first().and_then(|port| port.parse::<u16>().ok()) {
                editor.set(service, "port", i64::from(port));
            }
        }
        _ => {
            let targets: Vec<&str> = aliases.iter().map(|alias| alias.target.as_str()).collect();
            editor.report(format!(
                "{computer} has the SQL alias {} ({}). If {} uses it, write its target as `host`",
                alias.name,
                targets.join(" and "),
                editor.label(call)
            ));
        }
    }
}

pub(super) fn write_client(editor: &mut Editor<'_>, domains: &Domains, client: Entry, facts: &Facts) {
    if let Some(guard) = facts.credential_guard.first() {
        editor.set(client, "credential-guard", guard.is_running);
    }
    let Some(policies) = facts.browser_policies.as_ref().filter(|_| facts.is_complete("browser_policies"))
    else {
        return;
    };
    let user = &facts.computer.user;
    if !is_user_of(editor, domains, client, user) {
        return editor.report(format!(
            "the script ran as {user}, so its zones and tickets are not those of {}; run it as {}",
            editor.label(client),
            editor.text(client, "user")
        ));
    }
    let calls = editor.calls("from", client);
    let is_web = |call: &Entry| {
        let kind = called_service(editor, *call).and_then(|service| service_type(editor, service));
        kind.is_some_and(|kind| {
            kind.properties().spn_class == Some("HTTP")
                && !matches!(kind, ServiceType::WinRm | ServiceType::ReverseProxy)
        })
    };
    let sites: Vec<(Entry, String)> =
        calls.iter().copied().filter(is_web).map(|call| (call, called_host(editor, call))).collect();
    if sites.is_empty() {
        return;
    }
    editor.notes.push_assumption(format!(
        "{} uses a browser with the policies of its computer",
        editor.label(client)
    ));
    for (call, host) in &sites {
        let zones = facts.zones.iter().filter(|zone| same_name(&zone.host, host));
        // A trusted site can have a logon setting of its own.
        let by_zone = unanimous(zones.map(|zone| match zone.zone.as_str() {
            "Intranet" | "MyComputer" => Some(true),
            "Internet" | "Untrusted" => Some(false),
            _ => None,
        }));
        match browsers_allow(policies, ["AuthServerAllowlist", "SPNEGO"], host, by_zone) {
            // Users may type the short name, which is in another zone.
            Some(false) if editor.get(*call, "host").is_none() => editor.report(format!(
                "{host} gets no automatic logon. Write the name that users type as `host` of {}, and collect again",
                editor.label(*call)
            )),
            Some(is_automatic) => editor.set(*call, "automatic-logon", is_automatic),
            None => editor
                .report(format!("whether {host} gets an automatic logon depends on the browser or the URL")),
        }
    }
    let forwards = sites.iter().map(|(_, host)| {
        browsers_allow(policies, ["AuthNegotiateDelegateAllowlist", "Delegated"], host, Some(false))
    });
    if let Some(forwards) = unanimous(forwards).filter(|_| sites.len() == calls.len()) {
        editor.set(client, "forwards-ticket", if forwards { "if-trusted" } else { "never" });
    }
    for policy in policies {
        let lacks_kerberos = policy.name == "AuthSchemes" && !folded(&policy.value).contains("negotiate");
        if lacks_kerberos || policy.name == "DisableAuthNegotiateCnameLookup" && policy.value == "1" {
            let advice = if lacks_kerberos {
                "write `authentication = \"ntlm\"` in the client"
            } else {
                "remove `cname-of` from the call"
            };
            editor.report(format!(
                "{} has the policy {} = {}. For that browser, {advice}",
                policy.browser, policy.name, policy.value
            ));
        }
    }
}

fn unanimous(mut answers: impl Iterator<Item = Option<bool>>) -> Option<bool> {
    let first = answers.next()??;
    answers.all(|other| other == Some(first)).then_some(first)
}

/// Says whether a list of hosts in the policies allows a host, if Edge and each browser with policies agree.
/// The lists are that of Edge and Chrome, and that of Firefox. Without its list, Firefox allows nothing.
fn browsers_allow(
    policies: &[BrowserPolicy],
    lists: [&str; 2],
    host: &str,
    without_list: Option<bool>,
) -> Option<bool> {
    let host = folded(host);
    let browsers = policies.iter().map(|policy| policy.browser.as_str()).chain(["Edge"]);
    unanimous(browsers.map(|browser| {
        let is_firefox = browser == "Firefox";
        let covers =
            |entry: &str| match entry.trim().rsplit("://").next().unwrap_or_default().trim_end_matches('/') {
                "" => false,
                end if end.starts_with('*') || end.starts_with('.') => {
                    host.ends_with(end.trim_start_matches('*'))
                }
                name => host == name || is_firefox && host.ends_with(&format!(".{name}")),
            };
        let list = policies
            .iter()
            .find(|policy| policy.browser == browser && policy.name == lists[usize::from(is_firefox)]);
        match list {
            Some(list) => Some(folded(&list.value).split(',').any(covers)),
            None if is_firefox => Some(false),
            None => without_list,
        }
    }))
}
