//! Writes what the answers to the questions of `hop --error` say about single calls.

use std::net::IpAddr;

use callboard_check::words::names::{same_name, short_computer_name, strip_prefix_ignore_case};

use super::editor::{Editor, Entry, Kind};
use super::observations::OBSERVED;
use super::{called_service, is_on, is_sql_server, service_type};
use crate::chain::facts::{CallFacts, Facts, LoginMapping, protocols};

pub(super) fn write_calls(editor: &mut Editor<'_>, facts: &Facts) {
    for read in &facts.calls {
        let call = Entry(Kind::Call, read.index);
        let Some(service) = called_service(editor, call) else {
            editor.report(format!("it is about call {}, which the file does not have", read.index + 1));
            continue;
        };
        write_address(editor, call, service, read);
        write_web_settings(editor, service, read);
        match &read.mapping {
            Some(LoginMapping::Caller) => {
                editor.set(call, "as", "caller");
                editor.remove(call, "login");
            }
            Some(LoginMapping::RemoteLogin(login)) => {
                editor.set(call, "as", "stored-login");
                editor.set(call, "login", login.as_str());
            }
            Some(LoginMapping::Missing) | None => {}
        }
    }
}

/// Writes the protocols. They overrule `klist`, whose ticket can be left over from another connection.
pub(super) fn write_schemes(editor: &mut Editor<'_>, facts: &Facts) {
    for read in &facts.calls {
        let call = Entry(Kind::Call, read.index);
        let Some(scheme @ ("kerberos" | "ntlm")) = read.scheme.as_deref() else { continue };
        if called_service(editor, call).is_some_and(|service| is_on(editor, service, facts)) {
            editor
                .report("it ran on the server itself, where NTLM is normal; run it on the client".to_owned());
        } else {
            editor.set(call, OBSERVED, scheme);
        }
    }
}

pub(super) fn write_address(editor: &mut Editor<'_>, call: Entry, service: Entry, read: &CallFacts) {
    let (typed, host) = (without_protocol(&read.typed), host_of(&read.typed));
    if host.is_empty() {
        return;
    }
    if service_type(editor, service).is_some_and(is_sql_server) {
        let (server, port) = typed.split_once(',').unwrap_or((typed, ""));
        if let Some(port) = read.port.or_else(|| port.trim().parse().ok()) {
            editor.set(service, "port", i64::from(port));
        }
        if let Some((_, instance)) = server.split_once('\\') {
            editor.set(service, "instance", instance.trim());
        }
    }
    if read.canonical_host.is_none() && host.parse::<IpAddr>().is_err() {
        return editor.report(format!(
            "DNS does not know {host}, so it is a SQL alias or misspelled; the name was not used"
        ));
    }
    editor.set(call, "host", host);
    match read
        .canonical_host
        .as_deref()
        .filter(|name| !same_name(short_computer_name(name), short_computer_name(host)))
    {
        Some(name) => editor.set(call, "cname-of", name),
        None => editor.remove(call, "cname-of"),
    }
}

fn write_web_settings(editor: &mut Editor<'_>, service: Entry, read: &CallFacts) {
    let Some((kernel_mode, pool_credentials)) = read.use_kernel_mode.zip(read.use_app_pool_credentials)
    else {
        return;
    };
    if read.providers.is_empty() {
        return;
    }
    let has = |name: &str| read.providers.iter().any(|known| same_name(known, name));
    editor.set(
        service,
        "authentication",
        protocols(has("Negotiate"), has("Negotiate:Kerberos"), has("NTLM")),
    );
    editor.set(service, "use-kernel-mode", kernel_mode);
    editor.set(service, "use-app-pool-credentials", pool_credentials);
}

fn without_protocol(typed: &str) -> &str {
    let typed = typed.split_once("://").map_or(typed, |(_, rest)| rest);
    strip_prefix_ignore_case(typed, "tcp:").unwrap_or(typed).trim_start_matches('\\')
}

/// Returns the host in a server name, a URL or a path.
pub(super) fn host_of(typed: &str) -> &str {
    without_protocol(typed).split(['\\', '/', ',', ':']).next().unwrap_or_default().trim()
}
