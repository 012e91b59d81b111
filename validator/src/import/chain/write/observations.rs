//! Writes what tickets and connections show. They are results, so `hop` compares them with its simulation.

use callboard_sim::call_chain::CallRoute;
use callboard_sim::delegation::spn::{self, SpnParts};
use callboard_sim::second_hop::placement::RolePlacement;

use super::accounts::{AccountTables, FLAGS};
use super::callers::is_user_of;
use super::domains::Domains;
use super::editor::{Editor, Entry, Kind};
use super::{is_on, is_sql_server, service_type};
use crate::import::chain::facts::Facts;
use crate::import::chain::read::klist::{self, Ticket, TicketCache};
use crate::words::names::{same_name, short_computer_name};

pub(super) const OBSERVED: &str = "observed-authentication";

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
            editor.report(format!("nothing was taken from it: the tickets belong to {user}, who must be the `user` of exactly one client"));
        }
        return;
    };
    if editor.get(client, "user").is_none() {
        editor.set(client, "user", user.as_str());
    }
    write_tgt(editor, domains, client, &cache);
    let name = editor.text(client, "name").to_owned();
    let mut own: Vec<&CallRoute> =
        routes.iter().filter(|route| same_name(&route.client.name, &name)).collect();
    own.dedup_by_key(|route| route.legs[0].call.index_in_file);
    for route in own {
        write_first_hop(editor, domains, route, &cache);
    }
}

fn write_tgt(editor: &mut Editor<'_>, domains: &Domains, client: Entry, cache: &TicketCache) {
    if cache.is_mit {
        editor.set(client, "system", "linux");
    }
    match cache.is_forwardable() {
        // Windows always asks for a forwardable TGT, so the domain controller has refused it.
        Some(false) if !cache.is_mit => {
            let user = domains.key(editor.text(client, "user"));
            let account = AccountTables::new(editor, domains).find_or_add(editor, &user);
            if editor.get(account, FLAGS).is_none() {
                editor.set_list(account, FLAGS, &["NOT_DELEGATED".to_owned()]);
                editor.notes.push_assumption(format!(
                    "{user} is a sensitive account, because the TGT is not forwardable. Membership in Protected Users has the same effect"
                ));
            }
        }
        Some(is_forwardable) => editor.set(client, "forwardable", is_forwardable),
        None => {}
    }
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
            Some(other) => format!("klist has a ticket for {}, but {} asks for {asked}; correct its `host` or the `port`", other.spn, editor.label(call)),
            None => format!(
                "klist has no ticket for {asked}. If {} had just called \"{}\", that call did not use Kerberos: then write `{OBSERVED} = \"ntlm\"` in it",
                route.client.name, leg.service.name
            ),
        });
    };
    editor.set(call, OBSERVED, "kerberos");
    if ticket.is_ok_as_delegate() == Some(true)
        && let ([owner], _) | (_, Some(owner)) =
            (&route.spn_owners(&asked).1[..], endpoint.decrypting_account().as_ref())
    {
        let account = AccountTables::new(editor, domains).find_or_add(editor, &domains.key(owner));
        let flag = "TRUSTED_FOR_DELEGATION".to_owned();
        if editor.get(account, FLAGS).is_none() {
            editor.set_list(account, FLAGS, &[flag]);
        } else if !editor.list(account, FLAGS).contains(&flag) {
            editor.report(format!("the ticket for {asked} allows unconstrained delegation, but {owner} does not; it may be old, so run klist purge"));
        }
    }
}

pub(super) fn write_connections(editor: &mut Editor<'_>, facts: &Facts) {
    let Some(first) = facts.connections.first() else { return };
    let remote: Vec<_> =
        facts.connections.iter().filter(|row| !row.is_local && row.scheme != "SQL").collect();
    let scheme = match remote[..] {
        [row, ..] if remote.iter().all(|other| other.scheme == row.scheme) => row.scheme.to_lowercase(),
        [] => return editor.report("nothing was taken from it: a local connection or a SQL login says nothing about Kerberos. Connect from another computer with Windows authentication".to_owned()),
        _ => return editor.report("nothing was taken from it: some connections use Kerberos and others NTLM. Select the one row of the caller".to_owned()),
    };
    let is_sql = |service: &Entry| service_type(editor, *service).is_some_and(is_sql_server);
    let mut servers: Vec<Entry> = editor.all(Kind::Service).into_iter().filter(is_sql).collect();
    if let Some((host, instance)) =
        first.server.as_deref().map(|name| name.split_once('\\').unwrap_or((name, "")))
    {
        servers.retain(|service| {
            let computer = short_computer_name(editor.text(*service, "computer"));
            computer.is_empty()
                || same_name(computer, host) && same_name(editor.text(*service, "instance"), instance)
        });
    }
    let calls: Vec<Entry> = servers.iter().flat_map(|service| editor.calls("to", *service)).collect();
    match calls[..] {
        [call] => editor.set(call, OBSERVED, scheme),
        [] => editor.report("nothing was taken from it: the estate has no call to this SQL Server".to_owned()),
        _ => editor.report(format!(
            "it is not clear which call this is. Add `@@SERVERNAME AS server_name` to the query, or write `{OBSERVED} = \"{scheme}\"` in the call"
        )),
    }
}
