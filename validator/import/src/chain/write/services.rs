//! Writes what a server says about the services that run on it.

use callboard_check::words::names::{folded, same_name, short_computer_name, strip_prefix_ignore_case};
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};
use callboard_sim::model::service_type::ServiceType;
use toml_edit::Value;

use super::checks::record_if_notable;
use super::domains::Domains;
use super::editor::{Editor, Entry, Kind};
use super::{called_host, is_on, is_sql_server, service_type};
use crate::chain::facts::prefers_ntlm;
use crate::chain::facts::{Facts, WebApplication, WindowsService, protocols};

const DEFAULT_INSTANCE: &str = "MSSQLSERVER";

/// The Windows services of a kind: the names of those without an instance name, and the prefix of the others.
fn windows_names(kind: ServiceType) -> Option<(&'static [&'static str], &'static str)> {
    Some(match kind {
        _ if is_sql_server(kind) => (&[DEFAULT_INSTANCE], "MSSQL$"),
        ServiceType::AnalysisServices => (&["MSSQLServerOLAPService"], "MSOLAP$"),
        ServiceType::ReportServer => {
            (&["ReportServer", "SQLServerReportingServices", "PowerBIReportServer"], "ReportServer$")
        }
        _ => return None,
    })
}

/// Lists the Windows services of a kind, each with the name of its instance.
fn instances(facts: &Facts, kind: ServiceType) -> Vec<(&str, &WindowsService)> {
    let Some((defaults, prefix)) = windows_names(kind) else { return Vec::new() };
    let mut found = Vec::new();
    for service in facts.services.iter().flatten() {
        let is_default = defaults.iter().any(|name| same_name(name, &service.name));
        let instance =
            strip_prefix_ignore_case(&service.name, prefix).or(is_default.then_some(DEFAULT_INSTANCE));
        found.extend(instance.map(|instance| (instance, service)));
    }
    found
}

/// Gives an estate without services the instances of SQL Server, to which the user can add calls.
pub(super) fn add_sql_servers(editor: &mut Editor<'_>, facts: &Facts) {
    let computer = &facts.computer.name;
    for (instance, _) in instances(facts, ServiceType::SqlServer) {
        let is_default = same_name(instance, DEFAULT_INSTANCE);
        let name = if is_default { computer.clone() } else { format!(r"{computer}\{instance}") };
        if editor.named(Kind::Service, &name).is_none() {
            let keys =
                [("name", &*name), ("kind", "sql-server"), ("computer", computer), ("instance", instance)];
            editor.add(Kind::Service, &keys[..if is_default { 3 } else { 4 }]);
        }
    }
}

pub(super) fn write_services(editor: &mut Editor<'_>, domains: &Domains, facts: &Facts) {
    for service in editor.all(Kind::Service) {
        match service_type(editor, service).filter(|_| is_on(editor, service, facts)) {
            Some(ServiceType::Iis | ServiceType::AspNetCore) => {
                write_web_site(editor, domains, service, facts);
            }
            Some(kind)
                if windows_names(kind).is_some()
                    && facts.services.is_some()
                    && facts.is_complete("services") =>
            {
                write_instance(editor, domains, service, kind, facts);
            }
            _ => {}
        }
    }
}

fn ports(facts: &Facts, instance: &str) -> Vec<i64> {
    let rows = facts.sql_ports.iter().filter(|row| same_name(&row.instance, instance) && row.tcp_enabled);
    let ports = rows.flat_map(|row| row.ports.split(',')).filter_map(|port| port.trim().parse::<u16>().ok());
    ports.filter(|port| *port > 0).map(i64::from).collect()
}

fn write_instance(
    editor: &mut Editor<'_>,
    domains: &Domains,
    service: Entry,
    kind: ServiceType,
    facts: &Facts,
) {
    let is_sql = is_sql_server(kind);
    let (stated, port) =
        (editor.text(service, "instance"), editor.get(service, "port").and_then(Value::as_integer));
    let installed = instances(facts, kind);
    let tests: [&dyn Fn(&str) -> bool; 4] = [
        &|name| same_name(name, stated),
        &|name| stated.is_empty() && is_sql && port.is_some_and(|port| ports(facts, name).contains(&port)),
        &|name| stated.is_empty() && same_name(name, DEFAULT_INSTANCE),
        &|_| stated.is_empty(),
    ];
    let fitting =
        tests.iter().map(|test| installed.iter().filter(|(name, _)| test(name)).collect::<Vec<_>>());
    let Some([&(instance, found)]) =
        fitting.into_iter().find(|found| !found.is_empty()).and_then(|found| <[_; 1]>::try_from(found).ok())
    else {
        let names: Vec<&str> = installed.iter().map(|(_, service)| service.name.as_str()).collect();
        let (label, computer) = (editor.label(service), &facts.computer.name);
        return editor.report(match names.is_empty() {
            true => format!("{label} is not installed on {computer}; check its `computer` and `kind`"),
            false => format!("{computer} has {}; say with `instance` which is {label}", names.join(" and ")),
        });
    };
    if !found.account.is_empty() {
        editor.set(service, "account", domains.logon(&found.account));
    }
    if kind != ServiceType::ReportServer && !same_name(instance, DEFAULT_INSTANCE) {
        editor.set(service, "instance", instance);
    }
    if is_sql && (!facts.sql_ports.is_empty() || !facts.computer.domain.is_empty()) {
        write_port(editor, service, facts, instance, port);
    }
    if let Some(server) = facts.report_servers.iter().find(|server| same_name(&server.service, &found.name)) {
        let has = |name: &str| server.types.iter().any(|known| same_name(known, name));
        let (kerberos, ntlm) = (has("RSWindowsKerberos"), has("RSWindowsNTLM"));
        editor.set(service, "authentication", protocols(has("RSWindowsNegotiate"), kerberos, ntlm));
    }
}

fn write_port(editor: &mut Editor<'_>, service: Entry, facts: &Facts, instance: &str, stated: Option<i64>) {
    let (ports, label) = (ports(facts, instance), editor.label(service));
    let is_off = facts.sql_ports.iter().any(|row| same_name(&row.instance, instance) && !row.tcp_enabled);
    match (&ports[..], stated.filter(|port| ports.contains(port))) {
        (&[port], _) | (_, Some(port)) => editor.set(service, "port", port),
        ([], _) if is_off => {
            editor.report(format!("TCP is off for {label}, so callers ask for an SPN without a port"));
        }
        ([], _) => editor.report(format!("the port of {label} was not read; its error log has it")),
        _ => editor
            .report(format!("{label} listens on the ports {ports:?}; say with `port` which its callers use")),
    }
}

/// Finds the applications that a service can be: the one with its name, or else those that IIS would choose
/// for the hosts and the port of its calls.
fn applications_of<'a>(
    editor: &Editor<'_>,
    service: Entry,
    all: &'a [WebApplication],
) -> Vec<&'a WebApplication> {
    let name = editor.text(service, "name");
    let port = editor.get(service, "port").and_then(Value::as_integer).map(|port| port.to_string());
    let hosts: Vec<String> =
        editor.calls("to", service).into_iter().map(|call| called_host(editor, call)).collect();
    let is_bound = |application: &WebApplication, fits: &dyn Fn(&str) -> bool| {
        application.bindings.iter().any(|binding| {
            let mut parts = binding.rsplit(':');
            parts.next().is_some_and(fits) && (port.is_none() || parts.next() == port.as_deref())
        })
    };
    let is_called = |header: &str| {
        let fits = |host: &String| {
            header
                .strip_prefix('*')
                .map_or_else(|| same_name(host, header), |end| folded(host).ends_with(&folded(end)))
        };
        !header.is_empty() && hosts.iter().any(fits)
    };
    let tests: [&dyn Fn(&WebApplication) -> bool; 3] =
        [&|one| same_name(&one.path, name), &|one| is_bound(one, &is_called), &|one| {
            is_bound(one, &str::is_empty)
        }];
    let mut fitting = tests.iter().map(|test| all.iter().filter(|one| test(one)).collect::<Vec<_>>());
    let mut found = fitting.find(|found| !found.is_empty()).unwrap_or_default();
    let has_name =
        |one: &&WebApplication| one.path.rsplit('/').next().is_some_and(|last| same_name(last, name));
    let preferences: [&dyn Fn(&&WebApplication) -> bool; 2] = [&has_name, &|one| one.windows_authentication];
    for is_preferred in preferences {
        if found.iter().any(is_preferred) {
            found.retain(is_preferred);
        }
    }
    found
}

fn write_web_site(editor: &mut Editor<'_>, domains: &Domains, service: Entry, facts: &Facts) {
    let Some(all) = facts.web_applications.as_ref().filter(|_| facts.is_complete("web_applications")) else {
        return;
    };
    let (found, label) = (applications_of(editor, service, all), editor.label(service));
    let settings = |one: &WebApplication| {
        let has = |name: &str| {
            one.windows_authentication && one.providers.iter().any(|known| same_name(known, name))
        };
        let accepts = protocols(has("Negotiate"), has("Negotiate:Kerberos"), has("NTLM"));
        (folded(&one.account), accepts, one.use_kernel_mode, one.use_app_pool_credentials, one.impersonate)
    };
    let Some(one) =
        found.first().filter(|first| found.iter().all(|other| settings(other) == settings(first)))
    else {
        let paths = if found.is_empty() { all.iter().collect() } else { found };
        let paths: Vec<String> = paths.iter().map(|one| format!("\"{}\"", one.path)).collect();
        let computer = short_computer_name(&facts.computer.name);
        return editor.report(format!(
            "it is not clear which application of IIS on {computer} is {label}; give the service its name: {}",
            paths.join(", ")
        ));
    };
    editor.set(service, "account", domains.logon(&one.account));
    editor.set(service, "authentication", settings(one).1);
    editor.set(service, "use-kernel-mode", one.use_kernel_mode);
    editor.set(service, "use-app-pool-credentials", one.use_app_pool_credentials);
    let order =
        LogonCheck::new(CheckKind::ProviderOrder, !prefers_ntlm(one.providers.iter().map(String::as_str)));
    record_if_notable(
        editor,
        &LogonCheck { computer: Some(short_computer_name(&facts.computer.name).to_owned()), ..order },
    );
    if !one.windows_authentication {
        editor.report(format!("Windows authentication is off for {label} ({})", one.path));
    }
    // A program can also impersonate in its code, or use a stored login although it impersonates.
    for call in editor.calls("from", service) {
        if editor.get(call, "as").is_some() || service_type(editor, service) != Some(ServiceType::Iis) {
            continue;
        } else if one.impersonate {
            editor.set(call, "as", "caller");
        } else {
            editor.report(format!(
                "ASP.NET impersonation is off for {label}. Unless its code impersonates, write `as = \"service\"` in {}",
                editor.label(call)
            ));
        }
    }
}
