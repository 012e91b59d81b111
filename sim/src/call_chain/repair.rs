//! Searches for fixes: applies a remedy, simulates the chain again, and goes on until it works.
//!
//! The first fix takes the safest remedy at every step. Each further fix takes another approach at the first
//! step that offers it, so the number of simulations grows with the length of the chain and not with the
//! combinations. A remedy that later ones make unnecessary is taken out again.

use std::collections::BTreeMap;

use super::change::{CallChange, RouteChange};
use super::checks::failed_checks;
use super::fault::FailureCause;
use super::follow::follow_calls;
use super::hazards::{self, FixHazard};
use super::outcome::CallChainOutcome;
use super::premises::FixPremise;
use super::remedies::{CandidateRemedy, FixApproach, propose_remedies};
use super::route::CallRoute;
use super::side_effects::{self, ChainRepair};
use crate::delegation::account::Account;
use crate::delegation::change::AccountChange;
use crate::delegation::hop::Mechanism;
use crate::delegation::mode::KdcMode;
use crate::model::call::short_host_name;
use crate::model::service_type::ServiceType;
use crate::second_hop::placement::RolePlacement;

/// The maximum number of partial fixes that are tried for a chain which no single strategy repairs.
const MAX_MIXED_DRAFTS: usize = 64;

/// A set of changes that makes a call chain work, verified by simulation.
#[derive(Debug, Clone)]
pub struct CallChainFix {
    /// The kind of fix, such as moving an SPN. If its changes are of several kinds, the least safe one.
    pub approach: FixApproach,
    /// The configuration changes that make up the fix, in the order in which to make them.
    pub changes: Vec<RouteChange>,
    /// The call chain with the changes applied.
    pub fixed_route: CallRoute,
    /// The simulated result of the call chain after the fix.
    pub outcome_after_fix: CallChainOutcome,
    /// The other call chains that would be worse off after the fix and its repairs, each as the names of
    /// its client and services.
    pub newly_broken_chains: Vec<Vec<String>>,
    /// The further changes that keep working what `changes` alone would break.
    pub repairs: Vec<ChainRepair>,
    /// The harm that the fix can do to what the estate leaves out.
    pub hazards: Vec<FixHazard>,
    /// The failed checks that would still stop the changed chain. Their repair is part of the fix.
    pub failed_checks: Vec<FailureCause>,
    /// The unread facts with whose other values the fix would not work, likeliest first. They are searched for
    /// the recommended fix only.
    pub premises: Vec<FixPremise>,
}

/// A chain as it is today, which a fix must not make worse.
pub(super) struct Bystander<'a> {
    pub(super) route: &'a CallRoute,
    pub(super) placement: &'a RolePlacement,
    pub(super) outcome: CallChainOutcome,
}

/// Finds the fixes for a call chain, safest first. Each works for all `placements` (assignments of roles to
/// owner nodes), and reports its outcome for the first of them.
pub(super) fn find_fixes(
    route: &CallRoute,
    placements: &[&RolePlacement],
    bystanders: &[Bystander<'_>],
    mode: KdcMode,
) -> Vec<CallChainFix> {
    let verdict = follow_calls(route, placements[0], mode).verdict;
    let mut search = FixSearch {
        role_placements: placements,
        kdc_mode: mode,
        requires_user_identity: verdict.is_success(),
        drafts_by_skipped_approach: BTreeMap::new(),
    };
    let mut drafts = Vec::from_iter(search.complete_draft(DraftFix::new(route), None));
    for (approach, draft) in std::mem::take(&mut search.drafts_by_skipped_approach) {
        drafts.extend(search.complete_draft(draft, Some(approach)));
    }
    if drafts.is_empty() && verdict.is_broken() {
        drafts.extend(search.mix_approaches(route));
    }
    let mut all: Vec<CallChainFix> = Vec::new();
    for draft in drafts {
        let DraftFix { remedies, changes, route: fixed_route } =
            search.remove_redundant_remedies(route, draft);
        if !all.iter().any(|known| known.changes.iter().all(|change| changes.contains(change))) {
            let outcome = follow_calls(&fixed_route, placements[0], mode);
            let exposure = delegates_to_domain_controller(&fixed_route, placements[0], &outcome, &changes)
                .then_some(FixApproach::DelegateToDomainController);
            let approach = remedies.iter().map(|remedy| remedy.approach).chain(exposure).max();
            let mut fix = CallChainFix {
                approach: approach.unwrap_or(FixApproach::CorrectSettings),
                hazards: hazards::find(route, &fixed_route, placements[0], &changes),
                failed_checks: failed_checks(&fixed_route, placements[0], &outcome),
                premises: Vec::new(),
                changes,
                fixed_route,
                outcome_after_fix: outcome,
                newly_broken_chains: Vec::new(),
                repairs: Vec::new(),
            };
            side_effects::add_to_fix(&mut fix, placements, bystanders, mode);
            all.push(fix);
        }
    }
    let renames = |fix: &CallChainFix| {
        fix.changes.iter().any(|change| changes_client_facing_host(route, placements[0], change))
    };
    all.sort_by_key(|fix| {
        let touches_others = fix.repairs.iter().any(|repair| repair.is_for_chain && repair.works_today);
        (
            fix.approach.weakens_security(),
            !fix.newly_broken_chains.is_empty(),
            touches_others,
            renames(fix),
            fix.approach,
        )
    });
    all
}

/// Finds the safest changes with which a broken chain works for the same account as before, and which undo
/// nothing of `made`.
pub(super) fn find_repair(
    route: &CallRoute,
    placement: &RolePlacement,
    made: &[RouteChange],
    mode: KdcMode,
) -> Option<(Vec<RouteChange>, CallRoute)> {
    let mut search = FixSearch {
        role_placements: &[placement],
        kdc_mode: mode,
        requires_user_identity: false,
        drafts_by_skipped_approach: BTreeMap::new(),
    };
    let start = DraftFix { changes: made.to_vec(), ..DraftFix::new(route) };
    let DraftFix { mut changes, route, remedies } = search.complete_draft(start, None)?;
    let changes = changes.split_off(made.len());
    let outcome = follow_calls(&route, placement, mode);
    let is_safe = remedies.iter().all(|remedy| remedy.approach <= FixApproach::ResourceBasedDelegation)
        && !delegates_to_domain_controller(&route, placement, &outcome, &changes);
    if is_safe && !changes.is_empty() { Some((changes, route)) } else { None }
}

/// Whether changes allow the constrained delegation by which a chain reaches a domain controller. Whoever
/// controls the delegating server can then act there as any user who is not protected.
fn delegates_to_domain_controller(
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
    changes: &[RouteChange],
) -> bool {
    outcome.hops.iter().enumerate().skip(1).any(|(index, hop)| {
        let (from, to) = (route.endpoint(index - 1, placement), route.endpoint(index, placement));
        let allows = |change: &RouteChange| match change {
            RouteChange::Account(_, AccountChange::AllowDelegationTo(spn)) => hop.spn.as_ref() == Some(spn),
            RouteChange::Account(name, AccountChange::AcceptDelegationFrom(_)) => *name == to.host_account(),
            RouteChange::Account(name, AccountChange::AllowProtocolTransition) => {
                *name == from.computer_account() || from.network_account().as_ref() == Some(name)
            }
            _ => false,
        };
        let is_controller = to.service.service_type == ServiceType::Ldap
            || to
                .decrypting_account()
                .and_then(|key| route.directory.account(&key))
                .is_some_and(Account::is_domain_controller);
        is_controller
            && hop.delegation_mechanism.is_some_and(|mechanism| mechanism != Mechanism::ForwardedTgt)
            && changes.iter().any(allows)
    })
}

/// Whether a change makes users connect to another host name. Replacing an IP address does not count, because
/// an address never gets a ticket, and neither does completing a short name.
fn changes_client_facing_host(route: &CallRoute, placement: &RolePlacement, change: &RouteChange) -> bool {
    let call = &route.legs[0].call;
    let is_new = |host: &str| call.target_host.as_deref() != Some(short_host_name(host));
    matches!(change, RouteChange::Call(position, CallChange::UseHost(host)) if *position == call.index_in_file && is_new(host))
        && route.endpoint(0, placement).requested_spn(call).is_some()
}

/// A partial fix for a call chain: the remedies (sets of configuration changes) applied so far, and the
/// changed chain.
#[derive(Clone)]
struct DraftFix {
    remedies: Vec<CandidateRemedy>,
    /// The configuration changes of all remedies in the partial fix, without duplicates.
    changes: Vec<RouteChange>,
    route: CallRoute,
}

impl DraftFix {
    fn new(route: &CallRoute) -> DraftFix {
        DraftFix { remedies: Vec::new(), changes: Vec::new(), route: route.clone() }
    }

    /// Returns the partial fix extended by the new changes of a remedy. Returns `None` if there are none or
    /// one undoes an earlier change, because the search would then loop.
    fn with_remedy(mut self, remedy: &CandidateRemedy) -> Option<DraftFix> {
        let before = self.changes.len();
        for change in &remedy.changes {
            if self.changes.iter().any(|earlier| change.undoes_change(earlier)) {
                return None;
            }
            if !self.changes.contains(change) {
                change.apply(&mut self.route);
                self.changes.push(change.clone());
            }
        }
        self.remedies.push(remedy.clone());
        (self.changes.len() > before).then_some(self)
    }
}

struct FixSearch<'a> {
    role_placements: &'a [&'a RolePlacement],
    kdc_mode: KdcMode,
    /// Whether the chain already works under a service's account, so that the goal is to pass on the user's
    /// identity.
    requires_user_identity: bool,
    /// The starting points for alternative fixes: for each kind of remedy that the safest fix did not choose,
    /// a partial fix that uses it as early as possible.
    drafts_by_skipped_approach: BTreeMap<FixApproach, DraftFix>,
}

impl FixSearch<'_> {
    fn is_chain_fixed(&self, outcome: &CallChainOutcome) -> bool {
        if self.requires_user_identity {
            outcome.failure_causes.is_empty()
        } else {
            outcome.verdict.is_success()
        }
    }

    /// Proposes remedies for the first placement under which a chain fails; `None` if it works under all.
    fn next_remedies(&self, route: &CallRoute) -> Option<Vec<CandidateRemedy>> {
        self.role_placements.iter().find_map(|placement| {
            let outcome = follow_calls(route, placement, self.kdc_mode);
            (!self.is_chain_fixed(&outcome)).then(|| propose_remedies(route, placement, &outcome))
        })
    }

    /// Searches depth first, safest first, for a fix that needs several fallbacks, such as a proxy and a new trust.
    fn mix_approaches(&self, route: &CallRoute) -> Option<DraftFix> {
        let mut open = vec![DraftFix::new(route)];
        for _ in 0..MAX_MIXED_DRAFTS {
            let draft = open.pop()?;
            let Some(remedies) = self.next_remedies(&draft.route) else { return Some(draft) };
            open.extend(remedies.iter().rev().filter_map(|remedy| draft.clone().with_remedy(remedy)));
        }
        None
    }

    /// Adds remedies to a partial fix until the call chain works on all owner nodes under test, choosing the
    /// strategy `preferred` where possible. It terminates because each step adds a new change, and a chain
    /// has finitely many.
    fn complete_draft(&mut self, mut draft: DraftFix, preferred: Option<FixApproach>) -> Option<DraftFix> {
        loop {
            let Some(mut remedies) = self.next_remedies(&draft.route) else { return Some(draft) };
            // A fix drops the user's identity or weakens security only if that is its declared strategy.
            let is_fallback = |approach: FixApproach| approach >= FixApproach::ConnectAsServiceAccount;
            let chosen = remedies.iter().position(|remedy| Some(remedy.approach) == preferred);
            let chosen = chosen.or_else(|| remedies.iter().position(|remedy| !is_fallback(remedy.approach)));
            let chosen = chosen.map(|at| remedies.remove(at));
            for other in remedies.iter().filter(|_| preferred.is_none()) {
                if !self.drafts_by_skipped_approach.contains_key(&other.approach) {
                    let alternative = draft.clone().with_remedy(other);
                    self.drafts_by_skipped_approach
                        .extend(alternative.map(|alternative| (other.approach, alternative)));
                }
            }
            draft = draft.with_remedy(&chosen?)?;
        }
    }

    /// Removes from a fix each remedy (a set of changes for one cause) without which the call chain works
    /// too. A remedy is kept or removed as a whole, because some of its changes serve callers outside this
    /// chain.
    fn remove_redundant_remedies(&self, original: &CallRoute, mut draft: DraftFix) -> DraftFix {
        loop {
            let outcome = |placement: &&RolePlacement| follow_calls(&draft.route, placement, self.kdc_mode);
            let wanted: Vec<CallChainOutcome> = self.role_placements.iter().map(outcome).collect();
            let without = |skipped: usize| {
                let mut kept = draft.remedies.iter().enumerate().filter(|(at, _)| *at != skipped);
                kept.try_fold(DraftFix::new(original), |shorter, (_, remedy)| shorter.with_remedy(remedy))
            };
            let is_as_good = |shorter: &DraftFix| {
                self.role_placements.iter().zip(&wanted).all(|(placement, wanted)| {
                    let outcome = follow_calls(&shorter.route, placement, self.kdc_mode);
                    self.is_chain_fixed(&outcome)
                        && outcome.same_verdict_and_protocols(wanted)
                        && (wanted.uses_forwarded_tgt() || !outcome.uses_forwarded_tgt())
                })
            };
            // The last remedy is the one that reached the goal.
            let shorter = (0..draft.remedies.len().saturating_sub(1)).filter_map(without).find(is_as_good);
            match shorter {
                Some(shorter) => draft = shorter,
                None => return draft,
            }
        }
    }
}
