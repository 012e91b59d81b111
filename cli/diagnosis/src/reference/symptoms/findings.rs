//! The findings that follow from other keys than one `[[logon-check]]`.

use callboard_sim::delegation::account::Account;
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::model::call::short_host_name;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::logon_check::{CallEnd, CheckKind, LogonCheck, MAX_CLOCK_SKEW};

use super::{Finding, Situation};

fn finding(is_measured: bool, is_bad: bool) -> Finding {
    match (is_measured, is_bad) {
        (false, _) => Finding::Open,
        (true, false) => Finding::RuledOut,
        (true, true) => Finding::Proved(None),
    }
}

pub(super) fn missing_spn(call: &Situation<'_>) -> Finding {
    finding(call.is_spn_proved_missing(), true)
}

pub(super) fn outside_domain(call: &Situation<'_>) -> Finding {
    let spn = format!("HOST/{}", call.to.full_name());
    let has_holder = !call.route.spn_owners(&spn).1.is_empty();
    finding(call.route.states(&FactOwner::Spn(spn), ChainFact::SpnHolders), !has_holder)
}

/// An alias may lead to the name of a farm, which the simulation follows. The server's own name may not.
pub(super) fn other_name(call: &Situation<'_>) -> Finding {
    if call.checked().check(CheckKind::NameResolution, CallEnd::Caller, "").is_none() {
        return Finding::Open;
    }
    let is_own =
        |name: &str| short_host_name(name).eq_ignore_ascii_case(short_host_name(&call.to.service.host));
    match &call.call().cname_target {
        Some(other) if is_own(&call.checked().host()) && !is_own(other) => {
            Finding::Proved(Some(other.clone()))
        }
        Some(_) | None => Finding::RuledOut,
    }
}

pub(super) fn service_state(call: &Situation<'_>, state: AccountState) -> Finding {
    let key = call.checked().key_account();
    let is_set = call
        .route
        .directory
        .account(&key)
        .into_iter()
        .flat_map(Account::blocking_states)
        .any(|own| own == state);
    finding(is_set || call.route.states(&FactOwner::Account(key), ChainFact::of_state(state)), is_set)
}

/// Two clocks that are each close enough to the domain controller's can be too far from each other.
pub(super) fn clocks_apart(call: &Situation<'_>) -> Finding {
    let offset =
        |end| call.checked().check(CheckKind::Clock, end, "").filter(|check| check.passed)?.clock_offset();
    match offset(CallEnd::Caller).zip(offset(CallEnd::Server)).map(|(one, other)| one.abs_diff(other)) {
        Some(seconds) if seconds > MAX_CLOCK_SKEW => Finding::Proved(Some(format!("{seconds} s"))),
        // Until both clocks are measured, their own causes stand for this one.
        _ => Finding::RuledOut,
    }
}

/// Only the database that the message names can be its cause.
pub(super) fn database_state(call: &Situation<'_>, check: &LogonCheck) -> Finding {
    let name = &call.error.database;
    let of_all = (check.passed || check.detail.is_none()).then_some(check.passed);
    match name.as_ref().map_or(of_all, |name| check.is_database_online(name)) {
        Some(true) => Finding::RuledOut,
        Some(false) => Finding::Proved(name.clone()),
        None => Finding::Open,
    }
}
