//! Writes what tickets and connections show. They are results, so `hop` compares them with its simulation.

use callboard_check::words::names::{same_name, short_computer_name};
use callboard_sim::call_chain::{CallRoute, CheckedCall};
use callboard_sim::delegation::spn::{self, SpnParts};
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};
use callboard_sim::second_hop::placement::RolePlacement;

use super::accounts::{AccountTables, FLAGS};
use super::callers::is_user_of;
use super::checks::record;
use super::domains::Domains;
use super::editor::{Editor, Entry, Kind};
use super::{is_on, is_sql_server, service_type};
use crate::chain::facts::Facts;
use crate::chain::read::klist::{self, Ticket, TicketCache};

pub(super) const OBSERVED: &str = "observed-authentication";
const OBSERVED_REALM: &str = "observed-realm";
const SENSITIVE: &str = "NOT_DELEGATED";
const UNCONSTRAINED: &str = "TRUSTED_FOR_DELEGATION";
const MAY_BE_OLD: &str = "If the ticket is older than a change, run klist purge and try again";

pub(super) fn write_tickets(editor: &mut Editor<'_>, domains: &Domains, routes: &[CallRoute], facts: &Facts) {
    let Some(cache) = klist::parse(facts.tickets.iter().map(String::as_str)) else { return };
    let is_pasted = facts.computer.name.is_empty();
    let Some(user) = cache.tickets.first().map(|ticket| &ticket.client) else {
        return editor.report(
            "klist lists no ticket, not even a TGT. Run it as the user, in a window that is not elevated"
                .to_owned(),
        );
    };
    let fits = |client: &Entry| {
        (is_pasted || is_on(editor, *client, facts)) && is_user_of(editor, domains, *client, user)
    };
    let clients: Vec<Entry> = editor.all(Kind::Client).into_iter().filter(fits).collect();
    let [client] = clients[..] else {
        if is_pasted {
            editor.report(format!(
                "nothing was taken from it: the tickets belong to {user}, who must be the `user` of exactly \
                 one client"
            ));
        }
        return;
    };
    if domains.is_stranger(user) {
        return editor.report(format!(
            "its tickets were left out: they belong to {user}, but the estate's domain is {} and no trust \
             names the other. If that is the user, correct `user` and add the [[directory.trust]]",
            domains.own
        ));
    }
    if editor.get(client, "user").is_none() {
        editor.set(client, "user", user.as_str());
    }
    let name = editor.text(client, "name").to_owned();
    let mut own: Vec<&CallRoute> =
        routes.iter().filter(|route| same_name(&route.client.name, &name)).collect();
    own.dedup_by_key(|route| route.legs[0].call.index_in_file);
    write_tgt(editor, domains, client, own.first().copied(), &cache);
    // SQL Server has said which protocol the call uses, so a missing ticket needs no remark.
    own.retain(|route| {
        !facts
            .calls
            .iter()
            .any(|call| call.index == route.legs[0].call.index_in_file && call.scheme.is_some())
    });
    for route in own {
        write_first_hop(editor, domains, route, &cache);
    }
}

fn write_tgt(
    editor: &mut Editor<'_>,
    domains: &Domains,
    client: Entry,
    route: Option<&CallRoute>,
    cache: &TicketCache,
) {
    if cache.is_mit {
        editor.set(client, "system", "linux");
    }
    let Some(is_forwardable) = cache.is_forwardable() else { return };
    let user = domains.key(editor.text(client, "user"));
    let account = route.and_then(|route| {
        route.directory.account(&route.trusts.account_of(&route.client.user, &route.client.computer)?)
    });
    let is_barred = account.is_some_and(|account| account.protected || account.is_sensitive());
    if is_forwardable || cache.is_mit {
        editor.set(client, "forwardable", is_forwardable);
    } else if !is_barred {
        // Windows always asks for a forwardable TGT, so the domain controller has refused it.
        mark_as_sensitive(editor, domains, &user);
    }
    if is_forwardable && is_barred {
        editor.report(format!(
            "the TGT is forwardable, but by the estate {user} cannot be delegated. {MAY_BE_OLD}"
        ));
    }
}

fn mark_as_sensitive(editor: &mut Editor<'_>, domains: &Domains, user: &str) {
    let account = AccountTables::new(editor, domains).find_or_add(editor, user);
    if editor.decided.contains(&(account, FLAGS)) {
        return editor.report(format!(
            "the TGT is not forwardable, but the directory does not mark {user} as sensitive. {MAY_BE_OLD}"
        ));
    }
    let mut flags = editor.list(account, FLAGS);
    flags.retain(|flag| !same_name(flag, SENSITIVE));
    flags.push(SENSITIVE.to_owned());
    editor.set_list(account, FLAGS, &flags);
    editor.notes.push_assumption(format!(
        "{user} is a sensitive account, because the TGT is not forwardable. Membership in Protected Users \
         has the same effect"
    ));
}

fn write_first_hop(editor: &mut Editor<'_>, domains: &Domains, route: &CallRoute, cache: &TicketCache) {
    let (leg, endpoint) = (&route.legs[0], route.endpoint(0, &RolePlacement::default()));
    let (call, Some(asked)) = (Entry(Kind::Call, leg.call.index_in_file), endpoint.requested_spn(&leg.call))
    else {
        return;
    };
    let Some(ticket) = cache.tickets.iter().find(|ticket| spn::same(&ticket.spn, &asked)) else {
        let class_and_host = |spn: &str| {
            SpnParts::parse(spn).map(|parts| (parts.class.to_lowercase(), parts.short_host().to_lowercase()))
        };
        let is_similar = |ticket: &&Ticket| class_and_host(&ticket.spn) == class_and_host(&asked);
        return editor.report(match cache.tickets.iter().find(is_similar) {
            Some(other) => format!(
                "klist has a ticket for {}, but {} asks for {asked}; correct its `host` or the `port`",
                other.spn,
                editor.label(call)
            ),
            None => format!(
                "klist has no ticket for {asked}. If {} had just called \"{}\", that call did not use \
                 Kerberos: then write `{OBSERVED} = \"ntlm\"` in it",
                route.client.name, leg.service.name
            ),
        });
    };
    editor.set(call, OBSERVED, "kerberos");
    if !ticket.realm.is_empty() && !route.explains_realm(0, &RolePlacement::default(), &ticket.realm) {
        editor.set(call, OBSERVED_REALM, ticket.realm.as_str());
        return editor.report(format!(
            "the ticket for {asked} comes from {}, but by the estate the account of \"{}\" is in another \
             domain",
            ticket.realm, leg.service.name
        ));
    }
    editor.remove(call, OBSERVED_REALM);
    if let ([owner], _) | (_, Some(owner)) =
        (&route.spn_owners(&asked).1[..], endpoint.decrypting_account().as_ref())
    {
        write_unconstrained(editor, domains, route, ticket, owner);
    }
}

/// Compares the flag ok-as-delegate with the account that has the SPN. A ticket can be old, so it overrules the
/// estate only to say that delegation fails, and never overrules what was just read from the directory.
fn write_unconstrained(
    editor: &mut Editor<'_>,
    domains: &Domains,
    route: &CallRoute,
    ticket: &Ticket,
    owner: &str,
) {
    let (mut tables, key, spn) = (AccountTables::new(editor, domains), domains.key(owner), &ticket.spn);
    let stated = tables.find(&key);
    let has_flag =
        |account: &Entry| editor.list(*account, FLAGS).iter().any(|flag| same_name(flag, UNCONSTRAINED));
    let user = route.trusts.account_of(&route.client.user, &route.client.computer).unwrap_or_default();
    let path = route.trusts.path(&user, owner);
    match (ticket.is_ok_as_delegate(), stated.filter(has_flag)) {
        (Some(true), None) => {
            let account = stated.unwrap_or_else(|| tables.find_or_add(editor, &key));
            if editor.get(account, FLAGS).is_none() {
                editor.set_list(account, FLAGS, &[UNCONSTRAINED.to_owned()]);
            } else {
                editor.report(format!(
                    "the ticket for {spn} allows unconstrained delegation, but {owner} does not; it may be \
                     old, so run klist purge"
                ));
            }
        }
        // A trust that lets no TGT cross removes the flag (`chains:T-11`).
        (Some(false), Some(account)) if path.lets_tgts_cross() => {
            let start = format!("the ticket for {spn} does not allow unconstrained delegation");
            if editor.decided.contains(&(account, FLAGS)) {
                return editor
                    .report(format!("{start}, but the directory trusts {owner} for it. {MAY_BE_OLD}"));
            }
            editor.update_list(account, FLAGS, &[], &[UNCONSTRAINED.to_owned()]);
            let other = if path.crossing().is_some() {
                " A trust without TGT delegation has the same effect."
            } else {
                ""
            };
            editor
                .report(format!("{start}, so {UNCONSTRAINED} was removed from {owner}.{other} {MAY_BE_OLD}"));
        }
        _ => {}
    }
}

pub(super) fn write_connections(editor: &mut Editor<'_>, checked: &[CheckedCall<'_>], facts: &Facts) {
    let Some(first) = facts.connections.first() else { return };
    let remote: Vec<_> =
        facts.connections.iter().filter(|row| !row.is_local && row.scheme != "SQL").collect();
    let calls = calls_to_instance(editor, first.server.as_deref());
    let is_only =
        |call: &&CheckedCall<'_>| calls == [Entry(Kind::Call, call.route.legs[call.hop].call.index_in_file)];
    if let Some(call) = checked.iter().find(is_only).filter(|_| first.is_over_pipe.is_some()) {
        let mut note = |kind, passed| record(editor, &LogonCheck::new(kind, passed).for_target(&call.host()));
        let has_ntlm =
            |is_local| facts.connections.iter().any(|row| row.scheme == "NTLM" && row.is_local == is_local);
        note(CheckKind::RemoteQuery, has_ntlm(false) || !has_ntlm(true));
        if !remote.is_empty() {
            note(
                CheckKind::Transport,
                !remote.iter().any(|row| row.is_over_pipe == Some(true) && row.scheme == "NTLM"),
            );
        }
    }
    let scheme = match remote[..] {
        [row, ..] if remote.iter().all(|other| other.scheme == row.scheme) => row.scheme.to_lowercase(),
        [] => {
            return editor.report(
                "a local connection or a SQL login says nothing about Kerberos. Connect from another \
                 computer with Windows authentication"
                    .to_owned(),
            );
        }
        _ => {
            return editor.report(
                "some connections use Kerberos and others NTLM. Select the one row of the caller".to_owned(),
            );
        }
    };
    match calls[..] {
        [call] => editor.set(call, OBSERVED, scheme),
        [] => {
            editor.report("nothing was taken from it: the estate has no call to this SQL Server".to_owned());
        }
        _ => editor.report(format!(
            "it is not clear which call this is. Add `@@SERVERNAME AS server_name` to the query, or write \
             `{OBSERVED} = \"{scheme}\"` in the call"
        )),
    }
}

/// Lists the calls to the SQL Server with a name, or to any.
fn calls_to_instance(editor: &Editor<'_>, name: Option<&str>) -> Vec<Entry> {
    let is_sql = |service: &Entry| service_type(editor, *service).is_some_and(is_sql_server);
    let mut servers: Vec<Entry> = editor.all(Kind::Service).into_iter().filter(is_sql).collect();
    if let Some((host, instance)) = name.map(|name| name.split_once('\\').unwrap_or((name, ""))) {
        servers.retain(|service| {
            let computer = short_computer_name(editor.text(*service, "computer"));
            computer.is_empty()
                || same_name(computer, host) && same_name(editor.text(*service, "instance"), instance)
        });
    }
    servers.iter().flat_map(|service| editor.calls("to", *service)).collect()
}
