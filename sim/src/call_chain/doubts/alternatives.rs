//! The ways in which each kind of doubt can turn out.

use super::Behavior;
use super::best_case::{in_one_forest, with_any_account, with_every_right, with_spn_holder_as_account};
use crate::call_chain::change::{RouteChange, TrustChange, account_mut};
use crate::call_chain::fault::UnknownOutcomeReason;
use crate::call_chain::outcome::{CallChainOutcome, ChainVerdict};
use crate::call_chain::route::CallRoute;
use crate::delegation::change::AccountChange;
use crate::delegation::referral::TrustDoubt;
use crate::delegation::trust::TrustDirection;
use crate::model::call::{Authentication, CallAccount};
use crate::second_hop::placement::RolePlacement;

/// One way in which a chain can go on from a doubt.
pub(super) enum Alternative {
    /// The doubtful step works, and the missing facts have the most helpful values, which this chain has.
    BestCase(CallRoute),
    /// The doubtful step works as it does in this chain.
    Changed(CallRoute),
    /// Windows has this behavior.
    Behaves(Behavior),
    /// The call fails because of the doubt itself.
    Ends(ChainVerdict),
}

/// Lists the alternatives of a doubt at one call. If the chain can work at all, it must work in one of them.
pub(super) fn alternatives(
    route: &CallRoute,
    placement: &RolePlacement,
    open: &CallChainOutcome,
    hop: usize,
    reason: &UnknownOutcomeReason,
) -> Vec<Alternative> {
    use Alternative::{Behaves, BestCase, Changed, Ends};
    use ChainVerdict::{Anonymous, Refused};
    use UnknownOutcomeReason::*;

    let is_delegated = open.hops[hop].delegation_mechanism.is_some();
    let without_ticket = if hop > 0 { Anonymous } else { Refused };
    let target = route.endpoint(hop, placement);
    let mut copy = route.clone();
    match reason {
        KernelModeWithDomainAccount => {
            vec![Behaves(Behavior::PoolDelegates), Behaves(Behavior::ComputerDelegates)]
        }
        ConflictingFileShareDocs | AcrossTrust(TrustDoubt::ClientIgnoresTrust) => {
            vec![BestCase(copy), Behaves(Behavior::FallsBack)]
        }
        AcrossTrust(_) if !is_delegated => vec![Behaves(Behavior::Works), Behaves(Behavior::FallsBack)],
        AcrossTrust(_) | UndocumentedDelegation | PortNotStated => vec![BestCase(copy), Ends(Anonymous)],
        NeedsMatchingLocalAccount(_) => vec![BestCase(copy), Ends(Refused)],
        PackageUnderExecuteAs => {
            if let Some(next) = copy.legs.get_mut(hop + 1)
                && matches!(next.call.calling_account, None | Some(CallAccount::OriginalCaller))
            {
                next.call.calling_account = Some(CallAccount::OwnServiceAccount);
            }
            vec![Behaves(Behavior::Works), Changed(copy), Ends(Refused)]
        }
        RightToAuthenticate { user, accounts } => {
            for account in accounts {
                AccountChange::AllowToAuthenticate(user.clone()).apply(account_mut(&mut copy, account));
            }
            vec![BestCase(copy), Ends(Refused)]
        }
        TrustNotStated(domain) => {
            let own = route.trusts.domain_names().next().unwrap_or_default();
            let direction = TrustDirection { trusted: domain.clone(), trusting: own.to_owned() };
            RouteChange::Trust(direction, TrustChange::CreateForestTrust).apply(&mut copy);
            vec![BestCase(in_one_forest(route.clone())), Changed(copy), Ends(without_ticket)]
        }
        AccountNotStated(service) if *service == target.service.name => {
            vec![BestCase(with_spn_holder_as_account(copy, placement, hop)), Ends(Refused)]
        }
        AccountNotStated(_) => {
            let caller = route.endpoint(hop - 1, placement).network_account().unwrap_or_default();
            vec![BestCase(with_every_right(copy, placement, &caller)), Ends(Anonymous)]
        }
        AccountNotImported(account) => vec![
            BestCase(with_every_right(copy, placement, account)),
            Behaves(Behavior::Works),
            Ends(without_ticket),
        ],
        AccountNotFound(account) => {
            vec![BestCase(with_any_account(copy, placement, account)), Ends(without_ticket)]
        }
        // Either the file or the observation is out of date.
        OtherProtocolObserved(Authentication::Ntlm) => {
            copy.legs[hop].call.authentication = Some(Authentication::Ntlm);
            vec![Behaves(Behavior::Works), Changed(copy), Ends(Refused)]
        }
        OtherProtocolObserved(_) => {
            let key = target.decrypting_account().unwrap_or_default();
            account_mut(&mut copy, &key).add_spns(open.hops[hop].spn.clone());
            vec![BestCase(copy), Ends(Refused)]
        }
        OtherRealmObserved(_) => {
            let key = target.decrypting_account().unwrap_or_default();
            vec![BestCase(with_any_account(copy, placement, &key)), Ends(Refused)]
        }
        // No simulation stops at these. `defaults::unread` tries the entries of a list, and a message is a failure.
        ListNotRead { .. } | ErrorReported => Vec::new(),
    }
}
