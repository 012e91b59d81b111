//! Tells `explain` what the output of a check shows, without a chain file.

use super::{auth_scheme, klist};

/// One thing that the output of `klist` or of the `auth_scheme` query shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CheckResult {
    /// A connection from another computer uses NTLM, or the result does not say where it comes from.
    Ntlm,
    /// A connection uses Kerberos.
    Kerberos,
    /// A connection from the server itself uses NTLM.
    LocalNtlm,
    /// A connection uses a SQL login.
    SqlLogin,
    /// The logon session has no ticket.
    NoTickets,
    /// The user's TGT is not forwardable.
    NotForwardable,
    /// The logon session has only TGTs.
    NoServiceTickets,
    /// The logon session has tickets for services.
    ServiceTickets,
}

/// The content of the output of `klist` or of the `auth_scheme` query.
#[derive(Debug, Clone, Default)]
pub struct CheckOutput {
    /// What it shows, the most telling first.
    pub results: Vec<CheckResult>,
    /// The user whose tickets are listed.
    pub user: Option<String>,
    /// The SPN of each service ticket, and whether its account is trusted for unconstrained delegation.
    pub service_tickets: Vec<(String, bool)>,
}

/// Reads the output of `klist` or of the `auth_scheme` query. Returns `None` for any other text.
pub fn describe_check(text: &str) -> Option<CheckOutput> {
    let mut output = CheckOutput::default();
    output.results.extend(auth_scheme::parse(text).iter().map(|row| match row.scheme.as_str() {
        "KERBEROS" => CheckResult::Kerberos,
        "NTLM" if row.is_local => CheckResult::LocalNtlm,
        "NTLM" => CheckResult::Ntlm,
        _ => CheckResult::SqlLogin,
    }));
    if let Some(cache) = klist::parse(text.lines()) {
        let services = cache.tickets.iter().filter(|ticket| !ticket.is_tgt());
        output.service_tickets =
            services.map(|ticket| (ticket.spn.clone(), ticket.is_ok_as_delegate() == Some(true))).collect();
        output.user = cache.tickets.first().map(|ticket| ticket.client.clone());
        output.results.push(match (&output.user, output.service_tickets.is_empty()) {
            (None, _) => CheckResult::NoTickets,
            (_, true) => CheckResult::NoServiceTickets,
            (_, false) => CheckResult::ServiceTickets,
        });
        output.results.extend((cache.is_forwardable() == Some(false)).then_some(CheckResult::NotForwardable));
    }
    output.results.sort();
    output.results.dedup();
    (!output.results.is_empty()).then_some(output)
}
