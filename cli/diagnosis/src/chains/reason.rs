//! Puts first the reason that a message states. Its entry in `messages` has it, for `explain` too.

use callboard_sim::call_chain::{ErrorTrace, Odds, ReportedError};
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::logon_check::CheckKind;
use callboard_validator::document::keys::Key;

use super::causes::{Evidence, RankedCause};
use crate::reference::messages::logon::entry_of_reason;
use crate::reference::symptoms::{Situation, all_causes};

/// Returns the ids of the causes that a message names as its reason.
pub(super) fn named_causes(error: &ReportedError) -> &'static [&'static str] {
    entry_of_reason(error).and_then(|entry| entry.traits.reason).map_or(&[], |reason| reason.causes)
}

pub(super) fn put_first<'a>(causes: &mut Vec<RankedCause<'a>>, calls: &[Situation<'a>], trace: &ErrorTrace) {
    let calls = Vec::from_iter(calls.iter().filter(|call| trace.hops.contains(&call.hop)));
    let Some(entry) = entry_of_reason(calls[0].error) else { return };
    let ids = named_causes(calls[0].error);
    let mut is_decided = calls.iter().any(|call| ids.iter().any(|id| is_stated(call, id)));
    for row in all_causes().filter(|row| ids.contains(&row.id)) {
        for call in calls.iter().filter(|call| (row.applies)(call)) {
            is_decided = true;
            causes.extend(RankedCause::of_row(row, **call, Odds::Expected));
        }
    }
    // Whatever SQL Server has against the account, it was not meant to arrive.
    let is_overridden = |cause: &RankedCause<'_>| matches!(&cause.evidence, Evidence::Row { row, call, .. } if row.kind() == Some(CheckKind::ConnectionString) && call.is_sql_login_overridden());
    for cause in causes.iter_mut().filter(|cause| ids.contains(&cause.id())) {
        cause.odds = Odds::Expected;
        is_decided = true;
    }
    causes.sort_by_key(|cause| (!is_overridden(cause), !ids.contains(&cause.id()), !cause.is_proved()));
    if is_decided {
        return;
    }
    let id = causes.iter().find(|cause| is_general(cause)).map_or("message", RankedCause::id);
    causes.retain(|cause| !is_general(cause));
    let first = causes.iter().take_while(|cause| is_overridden(cause)).count();
    causes.insert(
        first,
        RankedCause { hop: calls[0].hop, odds: Odds::Expected, evidence: Evidence::Message { entry, id } },
    );
}

/// Whether a cause only says that SQL Server has refused a login, which the reason in a message replaces.
fn is_general(cause: &RankedCause<'_>) -> bool {
    matches!(&cause.evidence, Evidence::Row { row, .. } if matches!(row.kind(), Some(CheckKind::Login | CheckKind::SqlLogin)))
}

/// Whether the estate states the key with this name for a call. If the simulation has not listed it, it is in order.
fn is_stated(call: &Situation<'_>, key: &str) -> bool {
    use ChainFact::*;

    let user = FactOwner::Account(call.checked().calling_account());
    let spn = FactOwner::Spn(call.outcome.spn.clone().unwrap_or_default());
    [
        (&user, LockedOut),
        (&user, AccountExpired),
        (&user, PasswordExpired),
        (&user, AccountControl),
        (&spn, SpnHolders),
    ]
    .into_iter()
    .any(|(owner, fact)| Key::of_fact(fact).name() == key && call.route.states(owner, fact))
}
