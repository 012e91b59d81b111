//! Reads what SQLCHECK has found about logons on its computer, beyond accounts, SPNs and ports.

use std::net::IpAddr;

use callboard_check::words::names::{folded, same_name};
use callboard_sim::delegation::encryption::EncTypes;
use callboard_sim::model::logon_check::CheckKind;

use super::printed::domain::audit_state;
use super::sqlcheck::value;
use crate::chain::measurement::{CheckSite, Measurement, Reading};

/// A warning is about a logon if it has one of these. The others are about drivers, disks and adapters.
const LOGON_WORDS: [&str; 22] = [
    "kerberos",
    "ntlm",
    "spn",
    "lanman",
    "loopback",
    "delegat",
    "domain",
    "account",
    "password",
    "log in",
    "login",
    "logon",
    "authentic",
    "credential",
    "token",
    "trust",
    "extended protection",
    "hosts",
    "alias",
    "rc4",
    "aes",
    "audit",
];

pub(super) fn read_findings(lines: &[&str], computer: &str) -> Vec<Measurement> {
    let number = |label| value(lines, label)?.split(' ').next()?.parse::<u32>().ok();
    let audit = number("Crash on Audit Fail:");
    let mut readings = Vec::from_iter(audit.map(audit_state));
    readings.extend(domain_connection(lines));
    readings.extend(number("Kerberos local Encryption:").into_iter().flat_map(ciphers));
    readings.extend(extended_protection(lines));
    readings.extend(hosts_entries(lines));
    let is_new = |line: &&&str| audit != Some(2) || !line.contains("CrashOnAuditFail");
    readings.extend(lines.iter().filter(is_new).filter_map(|line| message(line)));
    readings.into_iter().map(|reading| reading.at(CheckSite::Server, computer)).collect()
}

fn domain_connection(lines: &[&str]) -> Option<Reading> {
    value(lines, "Connected to Domain:")?;
    let label = ["Joined to Domain:", "Connected to Domain:"]
        .into_iter()
        .find(|label| value(lines, label) == Some("False"));
    Some(Reading::unless_found(
        CheckKind::DomainController,
        label.map(|label| format!("SQLCHECK: {label} False")).as_deref(),
    ))
}

fn warning(text: &str) -> Reading {
    Reading::unless_found(CheckKind::SqlcheckWarning, Some(text))
}

fn ciphers(bits: u32) -> Vec<Reading> {
    let lacks_rc4 = bits != 0 && bits & EncTypes::RC4.bits() == 0;
    let remark = lacks_rc4
        .then(|| warning("its Kerberos encryption types exclude RC4, so every account needs AES keys"));
    [Reading::Ciphers(bits)].into_iter().chain(remark).collect()
}

fn extended_protection(lines: &[&str]) -> Option<Reading> {
    let levels = lines.iter().filter_map(|line| value(&[line], "Extended Protection:"));
    let is_on = |level: &&str| !["Off", "False", "0"].iter().any(|off| same_name(level, off));
    let levels = Vec::from_iter(levels);
    let Some(level) = levels.iter().copied().find(is_on) else {
        return levels.first().map(|_| Reading::of(CheckKind::ExtendedProtection, true));
    };
    // "Allowed" admits old drivers, and the level of one instance says nothing about another.
    Some(if levels.iter().all(|level| level.contains("Required")) {
        Reading::unless_found(CheckKind::ExtendedProtection, Some(level))
    } else {
        warning(&format!("an instance has Extended Protection set to {level}"))
    })
}

/// The report lists the entries that lead to its own computer, in the line of its heading or below it.
fn hosts_entries(lines: &[&str]) -> Option<Reading> {
    let at = lines.iter().position(|line| folded(line).contains("hosts file") && message(line).is_none())?;
    if lines[at].trim_start().starts_with("No ") {
        return None;
    }
    let has_address = |line: &&&str| line.split_whitespace().any(|word| word.parse::<IpAddr>().is_ok());
    let below = lines[at + 1..]
        .iter()
        .take_while(|line| line.is_empty() || line.starts_with(' ') || has_address(line));
    let words = lines[at..=at]
        .iter()
        .chain(below)
        .flat_map(|line| line.split_whitespace())
        .filter(|word| !word.starts_with("--"));
    Some(warning(&Vec::from_iter(words).join(" ")))
}

fn message(line: &str) -> Option<Reading> {
    let (severity, text) = line.trim().split_once(": ")?;
    let kind = match severity {
        "Critical" => CheckKind::SqlcheckCritical,
        "Warning" | "Exception" => CheckKind::SqlcheckWarning,
        _ => return None,
    };
    let is_about_logon = LOGON_WORDS.iter().any(|word| folded(text).contains(word));
    is_about_logon.then(|| Reading::unless_found(kind, Some(text.trim().trim_end_matches('.'))))
}
