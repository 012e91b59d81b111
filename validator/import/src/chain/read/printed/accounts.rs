//! Reads the checks of who logs on, and of the state of that account.

use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::model::logon_check::{CheckKind, LogonCheck};

use super::{Readings, Run, undecided};
use crate::chain::facts::{Facts, WindowsService};
use crate::chain::measurement::{Reading, RefusedLogon};
use crate::chain::read::table::Table;
use crate::read::directory::dns_domain;
use crate::record::{ExportRecord, ObjectKind};

/// The SIDs of SYSTEM, LOCAL SERVICE and NETWORK, which are the same in every language.
const WITHOUT_CREDENTIALS: [(&str, &str); 3] =
    [("S-1-5-18", "SYSTEM"), ("S-1-5-19", "LOCAL SERVICE"), ("S-1-5-2", "the group NETWORK")];

/// The logon types of a call: Network, and NetworkCleartext.
const NETWORK_LOGON_TYPES: [&str; 2] = ["3", "8"];

pub(super) fn user(run: &Run<'_>) -> Readings {
    let [name] = run.result()? else { return None };
    name.contains(['\\', '@']).then(|| vec![Reading::User((*name).to_owned())])
}

pub(super) fn token(run: &Run<'_>) -> Readings {
    run.line_with(&["s-1-5-"])?;
    let has = |sid: &str| run.output.iter().any(|line| line.split_whitespace().any(|word| word == sid));
    let found = WITHOUT_CREDENTIALS.iter().find(|(sid, _)| has(sid));
    Some(vec![Reading::unless_found(CheckKind::OwnCredentials, found.map(|(_, name)| *name))])
}

pub(super) fn refused_logons(run: &Run<'_>) -> Readings {
    if run.mentions(&["no events were found", "nomatchingeventsfound"]) {
        return undecided(
            "a window that is not elevated finds no events, and neither does a server that audits no failed logons",
        );
    }
    run.line_with(&["0xc0000"])?;
    let events =
        run.output.chunk_by(|_, next| !next.starts_with("Message") && !next.contains("failed to log on"));
    Some(vec![Reading::RefusedLogons(events.filter_map(refused_network_logon).collect())])
}

fn refused_network_logon(event: &[&str]) -> Option<RefusedLogon> {
    let value = |lines: &[&str], label: &str| {
        lines.iter().find_map(|line| Some(line.split_once(label)?.1.split_whitespace().next()?.to_owned()))
    };
    if value(event, "Logon Type:").is_some_and(|kind| !NETWORK_LOGON_TYPES.contains(&kind.as_str())) {
        return None;
    }
    // The subject above it is the account that has reported the failure.
    let refused =
        &event[event.iter().position(|line| line.contains("For Which Logon Failed")).unwrap_or(0)..];
    Some(RefusedLogon {
        words: refused.iter().flat_map(|line| line.split_whitespace()).map(str::to_lowercase).collect(),
        domain: value(refused, "Account Domain:").filter(|domain| domain != "-"),
    })
}

fn state(run: &Run<'_>, state: AccountState) -> Readings {
    Some(vec![Reading::State { account: run.account()?, state, is_set: run.is_true()? }])
}

pub(super) fn expiry(run: &Run<'_>) -> Readings {
    state(run, AccountState::Expired)
}

pub(super) fn lockout(run: &Run<'_>) -> Readings {
    state(run, AccountState::LockedOut)
}

pub(super) fn aes_keys(run: &Run<'_>) -> Readings {
    Some(vec![Reading::AesKeys { account: run.account()?, are_present: !run.is_true()? }])
}

pub(super) fn service_password(run: &Run<'_>) -> Readings {
    let check = LogonCheck::new(CheckKind::ServicePassword, !run.is_true()?);
    Some(vec![Reading::Result(check.for_account(&run.account()?))])
}

pub(super) fn services(run: &Run<'_>) -> Readings {
    let table = Table::with_column(run.result()?, "startname")?;
    let service = |row: &Vec<String>| WindowsService {
        name: table.cell(row, "name").to_owned(),
        account: table.cell(row, "startname").to_owned(),
    };
    let services = Some(table.rows.iter().map(service).collect());
    Some(vec![Reading::Services(Box::new(Facts { services, ..Facts::default() }))])
}

/// Reads the states from the output of `Get-ADUser` in any form. Unlike its settings, they replace what the estate says.
pub(super) fn states_of_record(record: &ExportRecord) -> Readings {
    let name =
        record.get_text("samaccountname").filter(|_| record.infer_kind() == Some(ObjectKind::Account))?;
    let domain = record.get_text("distinguishedname").and_then(dns_domain);
    let account = domain.map_or_else(|| name.to_owned(), |domain| format!(r"{domain}\{name}"));
    let switch = |column| record.get_text(column)?.to_lowercase().parse::<bool>().ok();
    let expires = record.get_text("accountexpirationdate");
    let never_expires = record.get("accountexpirationdate").is_some() && expires.is_none();
    let states = [
        (AccountState::Disabled, switch("enabled").map(|is_enabled| !is_enabled)),
        (AccountState::LockedOut, switch("lockedout")),
        (AccountState::PasswordExpired, switch("passwordexpired")),
        (AccountState::Expired, never_expires.then_some(false)),
    ];
    let states = states.into_iter().filter_map(|(state, is_set)| {
        Some(Reading::State { account: account.clone(), state, is_set: is_set? })
    });
    // The output does not say on which day it was made.
    let doubt = expires
        .map(|date| LogonCheck::new(CheckKind::ExpirationDate, false).for_account(&account).showing(date));
    Some(states.chain(doubt.map(Reading::Result)).collect())
}
