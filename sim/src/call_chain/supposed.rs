//! The chains that an estate may describe, if what it leaves out is in order. The causes of a message are searched on
//! these, because a default that breaks a chain hides every fault behind it.

use super::answer::ChainAnswer;
use super::change::account_mut;
use super::checks::CheckedCall;
use super::doubts::in_one_forest;
use super::fault::FailureCause;
use super::follow::follow_calls;
use super::masked::MAX_REPAIRS;
use super::remedies::{CandidateRemedy, FixApproach, remedies_for_cause};
use super::route::CallRoute;
use crate::delegation::account::UserAccountControl;
use crate::delegation::mode::KdcMode;
use crate::model::call::ProcessIdentity;
use crate::model::fact::{ChainFact, FactOwner};
use crate::second_hop::placement::RolePlacement;

/// Returns the chain with the settings that it lacks only by default, or `None` if there are none.
pub(super) fn best_case(answer: &ChainAnswer, mode: KdcMode) -> Option<CallRoute> {
    let mut fixes = answer.fixes.iter().flatten().chain(&answer.kerberos_fix);
    match fixes.find(|fix| fix.changes.iter().all(|change| change.may_be_in_place(&answer.route))) {
        Some(fix) => Some(fix.fixed_route.clone()),
        None if answer.outcome.unexplained_ntlm_hop().is_some() => None,
        None => with_unread_settings(&answer.route, &answer.role_placement, mode),
    }
}

/// Repairs the faults that a chain has only by default, and leaves the others. Returns `None` if there are none.
pub(super) fn with_unread_settings(
    start: &CallRoute,
    placement: &RolePlacement,
    mode: KdcMode,
) -> Option<CallRoute> {
    let may_be_in_place = |remedy: &CandidateRemedy| {
        remedy.approach <= FixApproach::ResourceBasedDelegation
            && !remedy.changes.is_empty()
            && remedy.changes.iter().all(|change| change.may_be_in_place(start))
    };
    let before = follow_calls(start, placement, mode);
    let mut route = start.clone();
    let mut outcome = before.clone();
    let mut best = None;

    for _ in 0..MAX_REPAIRS {
        let causes = outcome.failure_causes.iter().cloned().chain(outcome.ntlm_causes());
        let remedy = causes
            .flat_map(|cause| remedies_for_cause(&route, placement, &outcome, &cause))
            .find(may_be_in_place);
        let Some(remedy) = remedy else { break };

        remedy.changes.iter().for_each(|change| change.apply(&mut route));
        outcome = follow_calls(&route, placement, mode);
        if !outcome.is_worse_than(&before) {
            best = Some(route.clone());
        }
    }
    best
}

/// Returns the chain as people usually set it up, where that differs from its defaults: a pool uses its own key, an
/// alias without an SPN is a CNAME, the holder of an SPN runs the service, and the domains are in one forest.
pub(super) fn usual_setup(answer: &ChainAnswer, mode: KdcMode) -> Option<CallRoute> {
    let stated = &answer.route;
    let lacks_trust = answer.outcome.failure_causes.iter().any(FailureCause::is_unstated_trust);
    let mut route = if lacks_trust { in_one_forest(stated.clone()) } else { stated.clone() };
    let mut is_changed = lacks_trust;

    for hop in 0..stated.legs.len() {
        let call = CheckedCall::new(stated, &answer.role_placement, &answer.outcome, hop);
        let Some((spn, account)) = call.outcome.spn.as_ref().zip(call.to.network_account()) else { continue };
        match &stated.spn_owners(spn).1[..] {
            [] if call.has_unresolved_alias()
                && stated.states(&FactOwner::Spn(spn.clone()), ChainFact::SpnHolders) =>
            {
                route.legs[hop].call.cname_target = Some(call.to.full_name());
                is_changed = true;
            }
            [holder] if stated.may_be_same_account(holder, &account) => {
                account_mut(&mut route, &account).spns =
                    std::mem::take(&mut account_mut(&mut route, holder).spns);
                is_changed = true;
            }
            [holder]
                if call.to.has_assumed_account()
                    && !call.to.decrypting_accounts().iter().any(|key| key.eq_ignore_ascii_case(holder)) =>
            {
                route.legs[hop].service.identity_per_node =
                    vec![ProcessIdentity::DomainAccount { name: holder.clone(), domain: None }];
                is_changed = true;
            }
            _ => {}
        }
        if route.endpoint(hop, &answer.role_placement).may_use_pool_key() {
            route.legs[hop].service.use_app_pool_credentials = Some(true);
            is_changed = true;
        }
    }
    is_changed.then(|| with_unread_settings(&route, &answer.role_placement, mode).unwrap_or(route))
}

/// Returns the chain with the computer account for one service, if its account was guessed from an SPN.
pub(super) fn without_guessed_account(route: &CallRoute, hop: usize) -> Option<CallRoute> {
    let service = &route.legs[hop].service;
    if !service.identity_is_assumed
        || !matches!(service.identity_per_node[..], [ProcessIdentity::DomainAccount { .. }])
    {
        return None;
    }

    let mut route = route.clone();
    route.legs[hop].service.identity_per_node = vec![ProcessIdentity::COMPUTER_ACCOUNT];
    Some(route)
}

/// Returns the chain with constrained delegation to the named instances whose ports are unknown. No fix proposes that.
pub(super) fn with_lists_for_instances(start: &CallRoute, placement: &RolePlacement) -> Option<CallRoute> {
    let mut route = None;
    for hop in 1..start.legs.len() {
        let to = start.endpoint(hop, placement);
        let call = &start.legs[hop].call;
        if let Some(front) = start.endpoint(hop - 1, placement).network_account()
            && to.lacks_port(call)
            && !start.states(&FactOwner::Account(front.clone()), ChainFact::AllowedToDelegateTo)
        {
            let route = route.get_or_insert_with(|| start.clone());
            account_mut(route, &front).allowed_to_delegate_to.extend(to.requested_spn(call));
        }
    }
    route
}

/// Returns the chain with only unconstrained delegation in the middle, unless the estate rules that out.
pub(super) fn with_unconstrained_delegation(answer: &ChainAnswer, start: &CallRoute) -> Option<CallRoute> {
    let name = start.endpoint(0, &answer.role_placement).decrypting_account()?;
    let has_list =
        answer.route.directory.account(&name).is_some_and(|one| !one.allowed_to_delegate_to.is_empty());
    if start.legs.len() < 2
        || has_list
        || start.states(&FactOwner::Account(name.clone()), ChainFact::AccountControl)
    {
        return None;
    }

    let mut route = start.clone();
    let account = account_mut(&mut route, &name);
    account.allowed_to_delegate_to.clear();
    account.flags = account.flags.with(UserAccountControl::TRUSTED_FOR_DELEGATION);
    // The best case may rest on resource-based delegation, which would hide a missing TGT.
    if let Some(target) = route.endpoint(1, &answer.role_placement).decrypting_account() {
        let stated = answer.route.directory.account(&target).map(|one| one.allowed_to_act.clone());
        account_mut(&mut route, &target).allowed_to_act = stated.unwrap_or_default();
    }
    Some(route)
}
