//! Finds the computer and the calls that each measurement is about.

use std::collections::BTreeSet;
use std::net::IpAddr;

use callboard_check::document::keys::Key;
use callboard_check::survey::directory::account_name;
use callboard_check::words::accounts::Account;
use callboard_check::words::names::{same_name, short_computer_name};
use callboard_sim::call_chain::CheckedCall;
use callboard_sim::model::logon_check::{CallEnd, CheckKind, LogonCheck};
use callboard_sim::model::service_type::ServiceType;

use super::calls::host_of;
use super::checks::{forget_sqlcheck, record, record_if_notable};
use super::domains::Domains;
use super::editor::Editor;
use super::readings::{CallWriter, describe_undecided};
use super::same_host;
use crate::chain::facts::prefers_ntlm;
use crate::chain::facts::{Facts, LoginMapping};
use crate::chain::measurement::{CheckSite, Measurement, Reading};
use crate::chain::read::klist;

/// `calls` has each call of the estate once for each user.
pub(super) fn write_measurements(
    editor: &mut Editor<'_>,
    domains: &Domains,
    calls: &[CheckedCall<'_>],
    facts: &Facts,
) {
    if facts.is_whole_sqlcheck {
        forget_sqlcheck(editor, &facts.computer.name);
    }
    let mut remarks = BTreeSet::new();
    for measurement in &facts.measurements {
        remarks.extend(write_measurement(editor, domains, calls, measurement));
    }
    remarks.into_iter().for_each(|remark| editor.report(remark));
    for call in calls {
        write_side_results(editor, *call, facts);
    }
}

/// Returns a remark if it is not clear what was measured.
fn write_measurement(
    editor: &mut Editor<'_>,
    domains: &Domains,
    calls: &[CheckedCall<'_>],
    measurement: &Measurement,
) -> Option<String> {
    let Measurement { site, computer, reading } = measurement;
    if let Reading::Undecided(reason) = reading {
        return Some(describe_undecided(reason));
    }
    // Windows cuts the name of a computer to 15 characters.
    let known =
        || calls.iter().flat_map(|call| [call.computer(CallEnd::Caller), call.computer(CallEnd::Server)]);
    let computer = computer.as_deref().map(|name| known().find(|own| same_host(own, name)).unwrap_or(name));
    let end = if *site == CheckSite::Server { CallEnd::Server } else { CallEnd::Caller };
    let mut fitting: Vec<CheckedCall<'_>> = calls
        .iter()
        .copied()
        .filter(|call| is_about(reading, *call, domains) && (*site != CheckSite::Middle || call.hop > 0))
        .collect();
    if *site == CheckSite::Anywhere {
        fitting
            .into_iter()
            .take(1)
            .for_each(|call| CallWriter { editor, domains, call, computer: None }.write(reading));
        return None;
    }
    // It can be a node that does not own the role at present.
    if let (Some(computer), Reading::Result(check)) = (computer, reading) {
        record(
            editor,
            &LogonCheck { computer: Some(short_computer_name(computer).to_owned()), ..check.clone() },
        );
        return None;
    }
    if computer.is_none() && *site == CheckSite::Caller && fitting.iter().any(|call| call.hop == 0) {
        fitting.retain(|call| call.hop == 0);
    }
    if let (Reading::RequestedHost(host), 2..) = (reading, fitting.len()) {
        fitting.retain(|call| call.goes_to(host));
    }
    let Some(chosen) = computer.or(fitting.first().map(|call| call.computer(end))) else {
        return Some("a check was left out, because it is about no call of the chain".to_owned());
    };
    let chosen = short_computer_name(chosen);
    let is_on = |call: &CheckedCall<'_>, end| same_host(call.computer(end), chosen);
    let mut remark = None;
    if computer.is_none() && !fitting.iter().all(|call| is_on(call, end)) {
        let advice = format!(
            "the output does not say on which computer it was made; end its command line with `# on {chosen}` or another name"
        );
        // A good result must not clear the wrong computer, and a bad one must not get lost.
        if !matches!(reading, Reading::Result(LogonCheck { passed: false, .. }) | Reading::RefusedLogons(_)) {
            return Some(advice);
        }
        remark = Some(advice);
    }
    let is_of_either_end = matches!(reading, Reading::Ciphers(_));
    for call in
        fitting.iter().filter(|call| is_on(call, end) || is_of_either_end && is_on(call, CallEnd::Caller))
    {
        CallWriter { editor, domains, call: *call, computer: Some(chosen) }.write(reading);
    }
    remark
}

fn is_about(reading: &Reading, call: CheckedCall<'_>, domains: &Domains) -> bool {
    use CheckKind::*;

    let kind = call.to.service.service_type;
    let goes_to_sql = kind.properties().has_sql_logins;
    let has_account = |account: &str| {
        let trusts = &call.route.trusts;
        let name = account_name(trusts, &domains.key(account));
        call.route.directory.account(&name).is_some()
    };
    match reading {
        Reading::Result(LogonCheck {
            kind: ExtendedProtection | DatabaseState | SqlLogin | ConnectionString,
            ..
        })
        | Reading::Redirections(SqlAlias, _)
        | Reading::Logins(_)
        | Reading::Mappings(_)
        | Reading::LinkedServers(_) => goes_to_sql,
        Reading::Result(LogonCheck { kind: WindowsAuthentication | ProviderOrder, .. })
        | Reading::Setting(Key::UseKernelMode | Key::UseAppPoolCredentials, _) => {
            matches!(kind, ServiceType::Iis | ServiceType::AspNetCore)
        }
        Reading::Result(check) => {
            check.target.as_ref().is_none_or(|target| call.goes_to(target))
                && check.account.as_deref().is_none_or(has_account)
        }
        Reading::Setting(Key::AcceptedAuthentication | Key::AutomaticLogon, _)
        | Reading::DelegationAllowlist(_) => kind.is_web_site(),
        Reading::AllowedHosts(Loopback, _) => call.outcome.is_local,
        Reading::AllowedHosts(Credssp, _) => kind == ServiceType::WinRm,
        Reading::Undecided(_) => false,
        Reading::Resolved { host: target, .. }
        | Reading::LocallyResolved(target)
        | Reading::Realm { spn: target, .. } => call.goes_to(target),
        Reading::State { account, .. } | Reading::AesKeys { account, .. } => has_account(account),
        Reading::User(_) => call.hop == 0,
        Reading::Services(facts) => goes_to_sql || facts.sql_ports.is_empty(),
        Reading::AllowedHosts(..)
        | Reading::Redirections(..)
        | Reading::RequestedHost(_)
        | Reading::Trusts(..)
        | Reading::Ciphers(_)
        | Reading::RefusedLogons(_)
        | Reading::Setting(..) => true,
    }
}

/// Records what a file shows about a call besides the settings that it was made for.
fn write_side_results(editor: &mut Editor<'_>, call: CheckedCall<'_>, facts: &Facts) {
    let host = call.host();
    let check = |kind, end, passed| LogonCheck {
        computer: Some(short_computer_name(call.computer(end)).to_owned()),
        ..LogonCheck::new(kind, passed)
    };
    let resolution = |passed| check(CheckKind::NameResolution, CallEnd::Caller, passed).for_target(&host);
    // A name that DNS does not know can be a SQL alias.
    let may_be_alias = call.to.type_info().has_sql_logins && !same_host(&host, &call.to.service.host);
    for read in facts.calls.iter().filter(|read| read.index == call.route.legs[call.hop].call.index_in_file) {
        let is_resolved = read.canonical_host.is_some() || host.parse::<IpAddr>().is_ok();
        if call.goes_to(host_of(&read.typed)) && (is_resolved || !may_be_alias && read.port.is_none()) {
            record(editor, &resolution(is_resolved));
        }
        if let Some(mapping) = &read.mapping {
            record_if_notable(
                editor,
                &check(CheckKind::LoginMapping, CallEnd::Caller, *mapping != LoginMapping::Missing)
                    .for_target(&host),
            );
        }
        if read.use_kernel_mode.is_some() {
            let is_in_order = !prefers_ntlm(read.providers.iter().map(String::as_str));
            record_if_notable(editor, &check(CheckKind::ProviderOrder, CallEnd::Server, is_in_order));
            record_if_notable(
                editor,
                &check(CheckKind::WindowsAuthentication, CallEnd::Server, !read.providers.is_empty()),
            );
        }
    }
    let is_caller = same_host(call.computer(CallEnd::Caller), &facts.computer.name);
    let has_alias = facts.sql_aliases.iter().any(|alias| call.goes_to(&alias.name));
    if let Some(name) = facts.dns.iter().find(|name| is_caller && !has_alias && call.goes_to(&name.name)) {
        record(editor, &resolution(!name.is_missing));
    }
    if call.hop == 0
        && facts.computer.name.is_empty()
        && let Some(cache) = klist::parse(facts.tickets.iter().map(String::as_str))
    {
        let user = call.calling_account();
        let is_own = cache
            .tickets
            .first()
            .is_none_or(|ticket| same_name(Account::of(&ticket.client).name, Account::of(&user).name));
        if is_own {
            record(editor, &check(CheckKind::Tgt, CallEnd::Caller, !cache.tickets.is_empty()));
        }
    }
}
