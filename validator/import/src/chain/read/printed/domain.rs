//! Reads the checks of a computer's connection to its domain: the secure channel, the clock, ports and tickets.

use callboard_check::words::names::same_name;
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};

use super::{Readings, Run};
use crate::chain::measurement::Reading;
use crate::chain::read::klist;
use crate::chain::read::table::Table;

const ACCESS_DENIED: u32 = 5;
const NO_SUCH_DOMAIN: u32 = 1355;
/// The errors of Netlogon for a domain controller that does not answer.
const UNREACHABLE: [u32; 5] = [53, 1311, NO_SUCH_DOMAIN, 1722, 1727];
/// The bits of AES128 and AES256 among encryption types.
const AES: u32 = 0x18;

/// Reads one of the lines in which the questions and the collector report the same checks.
pub(in crate::chain::read) fn health((name, value): (&str, &str)) -> Readings {
    let is_open = || value.to_lowercase().parse().ok();
    match name {
        "channel" => channel_status(value),
        "clock" => Some(vec![Reading::Result(LogonCheck::of_clock(CheckKind::Clock, offset(value)?))]),
        "port-88" => Some(vec![Reading::of(CheckKind::KerberosPort, is_open()?)]),
        "port-389" => Some(vec![Reading::of(CheckKind::LdapPort, is_open()?)]),
        "crash-on-audit-fail" => Some(vec![audit_state(value.parse().ok()?)]),
        _ => None,
    }
}

/// Windows changes CrashOnAuditFail from 1 to 2 once it could not write an audit.
pub(in crate::chain::read) fn audit_state(value: u32) -> Reading {
    Reading::unless_found(CheckKind::SecurityLog, (value == 2).then_some("CrashOnAuditFail is 2"))
}

fn status_code(status: &str) -> Option<u32> {
    status.split_whitespace().next()?.parse().ok()
}

/// Reads a status such as `1311 0x51f ERROR_NO_LOGON_SERVERS`.
fn channel_status(status: &str) -> Readings {
    let code = status_code(status)?;
    let error = status.split_whitespace().last().filter(|_| code != 0);
    Some(if UNREACHABLE.contains(&code) {
        vec![Reading::unless_found(CheckKind::DomainController, error)]
    } else {
        vec![
            Reading::of(CheckKind::DomainController, true),
            Reading::unless_found(CheckKind::SecureChannel, error),
        ]
    })
}

pub(super) fn secure_channel(run: &Run<'_>) -> Readings {
    // With /sc_verify, a good connection can be followed by a failed verification.
    let lines = run.output.iter().filter(|line| line.to_lowercase().contains("status = "));
    let line = lines.min_by_key(|line| line.rsplit("= ").next().and_then(status_code) == Some(0))?;
    let status = line.rsplit_once("= ")?.1;
    // The query itself fails in a window that is not elevated, and for a misspelled domain.
    if line.contains("I_NetLogonControl") && [ACCESS_DENIED, NO_SUCH_DOMAIN].contains(&status_code(status)?) {
        return None;
    }
    channel_status(status)
}

pub(super) fn located_controller(run: &Run<'_>) -> Readings {
    let error = run.line_with(&["status = "]).and_then(|line| line.split_whitespace().last());
    (error.is_some() || run.mentions(&[r": \\"]))
        .then(|| vec![Reading::unless_found(CheckKind::DomainController, error)])
}

pub(super) fn tested_channel(run: &Run<'_>) -> Readings {
    let verdict = run.output.iter().find_map(|line| line.to_lowercase().parse().ok())?;
    Some(vec![Reading::of(CheckKind::SecureChannel, verdict)])
}

/// Finds an offset such as `-412.0312s`, in whole seconds. `d:` marks the delay, which is none.
fn offset(line: &str) -> Option<i32> {
    let mut words = line.split_whitespace().map(|word| word.trim_start_matches("o:"));
    let word = words.find(|word| word.starts_with(['+', '-']) && word.ends_with('s'))?;
    word.split(['.', ',', 's']).next()?.parse().ok()
}

fn largest_offset(run: &Run<'_>, kind: CheckKind) -> Readings {
    let largest =
        run.output.iter().filter_map(|line| offset(line)).max_by_key(|seconds| seconds.unsigned_abs())?;
    Some(vec![Reading::Result(LogonCheck::of_clock(kind, largest))])
}

pub(super) fn clock(run: &Run<'_>) -> Readings {
    largest_offset(run, CheckKind::Clock)
}

pub(super) fn controller_clocks(run: &Run<'_>) -> Readings {
    largest_offset(run, CheckKind::ControllerClocks)
}

pub(super) fn port(run: &Run<'_>) -> Readings {
    let verdict = run.line_with(&["tcptestsucceeded"]).or(run.output.last().copied())?;
    health((&format!("port-{}", run.word_after("-Port")?), verdict.split_whitespace().last()?))
}

pub(super) fn missing_tgt(run: &Run<'_>) -> Option<Reading> {
    let line = run.line_with(&["klist: ", "kvno: "])?.to_lowercase();
    (line.contains("credentials cache") && line.contains("found")).then(|| Reading::of(CheckKind::Tgt, false))
}

/// Reads `klist get` and `kvno`. Their ticket does not show that the failing call has used one.
pub(super) fn requested_ticket(run: &Run<'_>) -> Readings {
    let spn = *run.words().last()?;
    if run.mentions(&["0xc000005e", "cannot contact any kdc", "cannot find kdc"]) {
        return Some(vec![Reading::of(CheckKind::DomainController, false)]);
    }
    if let Some(missing) = missing_tgt(run) {
        return Some(vec![missing]);
    }
    let cached = klist::parse(run.output.iter().copied())
        .into_iter()
        .flat_map(|cache| cache.tickets)
        .find(|ticket| same_name(&ticket.spn, spn));
    let is_unknown = run.mentions(&["0xc000018b", "not found in kerberos database"]);
    let is_refused = is_unknown || run.mentions(&["klist failed", "kvno: "]);
    if !is_refused && cached.is_none() && !run.mentions(&["kvno = ", "retrieved successfully"]) {
        return None;
    }
    let mut readings = vec![Reading::Result(LogonCheck::new(CheckKind::Ticket, !is_refused).for_target(spn))];
    readings.extend((is_unknown || !is_refused).then(|| Reading::of(CheckKind::DomainController, true)));
    let of_kvno = || Some(run.line_with(&["kvno"])?.split_once('@')?.1.split([':', ' ']).next()?.to_owned());
    let realm = cached.map(|ticket| ticket.realm).or_else(of_kvno).filter(|realm| !realm.is_empty());
    readings.extend(realm.map(|realm| Reading::Realm { spn: spn.to_owned(), realm }));
    Some(readings)
}

/// Reads which SPN a program has asked MIT Kerberos for last.
pub(super) fn trace(run: &Run<'_>) -> Readings {
    let is_request = |line: &&str| line.contains("Getting credentials ") && !line.contains("-> krbtgt/");
    let last = &run.output[run.output.iter().rposition(is_request)?..];
    let spn = last[0].split_once("-> ")?.1.split(['@', ' ']).next()?;
    let (class, host) = spn.split_once('/')?;
    let has_port = host.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
    let is_unusual = same_name(class, "WSMAN") || same_name(class, "MSSQLSvc") && !has_port;
    let is_granted =
        last.iter().any(|line| line.contains("Received creds") || line.contains("Creating authenticator"));
    Some(vec![
        Reading::unless_found(CheckKind::SpnForm, (is_unusual && !is_granted).then_some(spn)),
        Reading::RequestedHost(host.split(':').next()?.to_owned()),
    ])
}

pub(super) fn trust_encryption(run: &Run<'_>) -> Readings {
    let fields = run.fields()?;
    let first = fields.first()?.0;
    let read = |trust: &[(&str, String)]| {
        let value = |wanted| trust.iter().find(|(name, _)| same_name(name, wanted)).map(|(_, value)| value);
        let bits: u32 =
            value("msDS-SupportedEncryptionTypes").and_then(|bits| bits.parse().ok()).unwrap_or(0);
        Some((value("Name")?.clone(), bits & AES != 0))
    };
    let trusts = fields.chunk_by(|_, next| next.0 != first).map(read).collect::<Option<_>>()?;
    Some(vec![Reading::Trusts(CheckKind::TrustEncryption, trusts)])
}

pub(super) fn trust_authentication(run: &Run<'_>) -> Readings {
    let table = Table::with_column(run.result()?, "selectiveauthentication")?;
    let read = |row: &Vec<String>| {
        let is_selective: bool = table.cell(row, "selectiveauthentication").to_lowercase().parse().ok()?;
        Some((table.cell(row, "name").to_owned(), !is_selective))
    };
    Some(vec![Reading::Trusts(
        CheckKind::TrustAuthentication,
        table.rows.iter().map(read).collect::<Option<_>>()?,
    )])
}
