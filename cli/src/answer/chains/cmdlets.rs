//! The parts of commands that name an account, its domain, or a SQL Server.

use callboard_sim::call_chain::{CallRoute, ServiceEndpoint};
use callboard_sim::delegation::account::AccountKind;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::call::Call;
use callboard_text::powershell::string_literal_for_console as literal;

/// Returns the start of a cmdlet call for an account, such as `Set-ADComputer -Identity 'WEB1'`.
pub(super) fn account_cmdlet(route: &CallRoute, verb: &str, account: &str) -> String {
    let (noun, identity) = account_noun(route, account);
    format!("{verb}-AD{noun} -Identity {}{}", literal(identity), server_option(route, account))
}

/// Returns the noun of the cmdlets for an account, and the name by which they find it.
pub(super) fn account_noun<'a>(route: &CallRoute, account: &'a str) -> (&'static str, &'a str) {
    let name = logon_name(account);
    match route.directory.account(account).map(|account| account.kind) {
        Some(AccountKind::Computer | AccountKind::VirtualComputerObject) => {
            ("Computer", name.trim_end_matches('$'))
        }
        Some(AccountKind::ManagedServiceAccount) => ("ServiceAccount", name),
        None if name.ends_with('$') => ("Computer", name.trim_end_matches('$')),
        Some(AccountKind::User) | None => ("User", name),
    }
}

/// Returns `-Server` with the domain of an account, after a blank; nothing if the estate has only one domain.
pub(super) fn server_option(route: &CallRoute, account: &str) -> String {
    route.trusts.domain_of_account(account).map_or_default(|domain| format!(" -Server {}", literal(domain)))
}

/// Returns an account as `setspn` and `dsacls` take it. Another domain is given by its DNS name, because its NetBIOS
/// name is only a guess.
pub(super) fn account_argument(route: &CallRoute, account: &str) -> String {
    match route.trusts.domain_of_account(account).filter(|_| logon_name(account) != account) {
        Some(domain) => format!(r"{domain}\{}", logon_name(account)),
        None => route.qualified_account_name(account),
    }
}

/// Returns the start of a `dsacls` command for the object of an account, which the command `get` finds.
pub(super) fn dsacls(route: &CallRoute, account: &str, get: &str) -> String {
    let name = format!("({get}).DistinguishedName");
    match route.trusts.domain_of_account(account) {
        Some(domain) => format!("dsacls ({} + {name})", literal(&format!(r"\\{domain}\"))),
        None => format!("dsacls {name}"),
    }
}

/// Returns what `setspn -Q` must search for. Where the name of an instance stands in for its port, that is any port.
pub(super) fn spn_to_search(spn: &str, to: ServiceEndpoint<'_>, call: &Call) -> String {
    match spn.rsplit_once(':') {
        Some((start, suffix))
            if to.lacks_port(call) && to.service.instance_name.as_deref() == Some(suffix) =>
        {
            format!("{start}:*")
        }
        Some(_) | None => spn.to_owned(),
    }
}

pub(super) fn sqlcmd(server: ServiceEndpoint<'_>, query: &str) -> String {
    format!("sqlcmd -S {} -E -N -C -Q '{query}'", literal(&sql_address(server)))
}

/// Returns a SQL Server as a connection string names it.
pub(super) fn sql_address(server: ServiceEndpoint<'_>) -> String {
    let host = server.full_name();
    match (server.service.port, &server.service.instance_name) {
        (Some(port), _) => format!("{host},{port}"),
        (None, Some(instance)) => format!(r"{host}\{instance}"),
        (None, None) => host,
    }
}
