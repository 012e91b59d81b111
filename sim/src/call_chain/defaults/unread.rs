//! Lists of accounts that were not read in full, such as those that PowerShell has cut off.

use super::accounts::{delegating_accounts, serving_accounts};
use crate::call_chain::change::account_mut;
use crate::call_chain::doubts::{self, ChainBranch};
use crate::call_chain::fault::{ChainFault, FailureCause, UnknownOutcomeReason};
use crate::call_chain::follow::follow_calls;
use crate::call_chain::outcome::{CallChainOutcome, ChainVerdict, HopProtocol};
use crate::call_chain::route::CallRoute;
use crate::delegation::change::AccountChange;
use crate::delegation::mode::KdcMode;
use crate::model::fact::{ChainFact, FactOwner};
use crate::second_hop::placement::RolePlacement;

/// Makes the outcome of a broken chain unknown, if it can work with the entries that its unread lists may have.
pub(in crate::call_chain) fn doubt_unread_lists(
    route: &CallRoute,
    placement: &RolePlacement,
    mode: KdcMode,
    mut outcome: CallChainOutcome,
) -> CallChainOutcome {
    let unread = &route.context.unread_facts;
    let Some(stop) = outcome.failing_hop().filter(|_| !unread.is_empty()) else { return outcome };
    let mut entries: Vec<_> =
        (0..route.legs.len()).flat_map(|hop| helpful_entries(route, placement, &outcome, hop)).collect();
    entries.retain(|(account, fact, _)| unread.contains(&FactOwner::Account(account.clone()), *fact));

    // An entry can also do harm, so the chain is tried after each.
    let mut completed = route.clone();
    let mut doubt = None;
    let mut branches = Vec::new();
    for (account, fact, change) in entries {
        change.apply(account_mut(&mut completed, &account));
        let tried = follow_calls(&completed, placement, mode);
        if tried.failing_hop().is_none_or(|hop| hop > stop) {
            let fault = ChainFault::OutcomeUnknown(UnknownOutcomeReason::ListNotRead { account, fact });
            doubt.get_or_insert(FailureCause { hop_index: stop, fault });
            branches.push(ChainBranch { doubts: Vec::new(), outcome: tried });
        }
    }
    let Some(doubt) = doubt else { return outcome };
    branches.push(ChainBranch { doubts: vec![doubt.clone()], outcome: outcome.clone() });

    outcome.hops[stop].authenticated_account = None;
    outcome.hops[stop].protocol = HopProtocol::Unknown;
    let open = CallChainOutcome {
        verdict: ChainVerdict::Unknown,
        failure_causes: vec![doubt],
        error_message: None,
        ..outcome
    };
    doubts::merge(open, branches)
}

/// Lists the entries that could help a call, each with its account and its list.
fn helpful_entries(
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
    hop: usize,
) -> Vec<(String, ChainFact, AccountChange)> {
    let (mut entries, target) = (Vec::new(), route.endpoint(hop, placement));
    let Some((spn, key)) = outcome.hops[hop].spn.as_ref().zip(target.decrypting_account()) else {
        return entries;
    };
    if route.spn_owners(spn).0 != *spn || route.spn_owners(spn).1.is_empty() {
        entries.push((key.clone(), ChainFact::Spns, AccountChange::AddSpn(spn.clone())));
    }
    for front in delegating_accounts(route, placement, hop) {
        entries.push((
            front.clone(),
            ChainFact::AllowedToDelegateTo,
            AccountChange::AllowDelegationTo(spn.clone()),
        ));
        entries.push((key.clone(), ChainFact::AllowedToAct, AccountChange::AcceptDelegationFrom(front)));
    }
    if let Some(user) = route.trusts.account_of(&route.client.user, &route.client.computer) {
        let grant = |server| {
            (server, ChainFact::AllowedToAuthenticate, AccountChange::AllowToAuthenticate(user.clone()))
        };
        entries.extend(serving_accounts(route, placement, hop).into_iter().map(grant));
    }
    entries
}
