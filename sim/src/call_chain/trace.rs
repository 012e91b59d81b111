//! Traces an error message to the facts that would give it, by trying the other values of each default.
//!
//! Defaults break most chains, because nobody delegates by default, and one fault hides the next. So the values are
//! tried on the chain as it would be if all that the estate leaves out were in order.

use std::cmp::Reverse;

use super::answer::ChainAnswer;
use super::defaults::{Judge, Odds, Variant, try_other_values};
use super::fault::{ChainFault, FailureCause, UnknownOutcomeReason};
use super::follow::follow_calls;
use super::masked::{self, UnmaskedChain};
use super::message::{Rejection, rejection};
use super::observed;
use super::outcome::{CallChainOutcome, ChainVerdict, HopProtocol};
use super::repair::{Bystander, CallChainFix, find_fixes};
use super::route::CallRoute;
use super::supposed::{self, best_case, without_guessed_account};
use super::symptom::{ReportedError, Symptom};
use crate::delegation::mode::KdcMode;
use crate::delegation::ntlm::ANONYMOUS_LOGON;
use crate::model::call::{Authentication, SqlDriver};
use crate::model::fact::{ChainFact, FactOwner};
use crate::model::service_type::{AcceptedProtocols, ServiceType};

/// The bearing of an error message on a chain that it can be about.
#[derive(Debug, Clone)]
pub struct ErrorTrace {
    /// The calls that the message can be about. Never empty.
    pub hops: Vec<usize>,
    /// The call at which the chain gives the message as the estate and its defaults have it, if it does.
    pub simulated_at: Option<usize>,
    /// The result of the chain, with the message taken as a fact.
    pub outcome: CallChainOutcome,
    /// The result of the chain if all that the estate leaves out is in order.
    pub best_outcome: CallChainOutcome,
    /// The other values of defaults that give the message, likeliest first.
    pub causes: Vec<TracedCause>,
    /// The chains that fit the message with a computer account in place of one that was guessed.
    pub without_guesses: Vec<UnguessedChain>,
    /// The chain without its earlier faults, if it then gives the message.
    pub unmasked: Option<Box<UnmaskedChain>>,
    /// The doubts that give the message if they turn out badly, each with the call that then gives it.
    pub doubts: Vec<(usize, FailureCause)>,
}

/// A chain without an account that was guessed from an SPN. It works, or gives the message for other reasons.
#[derive(Debug, Clone)]
#[doc(hidden)]
pub struct UnguessedChain {
    pub route: CallRoute,
    pub outcome: CallChainOutcome,
    /// The call that gives the message; `None` if the chain works.
    pub hop: Option<usize>,
    /// The call to the service whose account was guessed.
    pub guessed_hop: usize,
}

impl UnguessedChain {
    fn of(
        error: &ReportedError,
        answer: &ChainAnswer,
        guessed_hop: usize,
        mode: KdcMode,
    ) -> Option<UnguessedChain> {
        let placement = &answer.role_placement;
        let route = without_guessed_account(&answer.route, guessed_hop)?;
        let route = supposed::with_unread_settings(&route, placement, mode).unwrap_or(route);
        let outcome = follow_calls(&route, placement, mode);

        let hop = error.hop_in(&route, &outcome);
        let is_plausible = hop.is_some() || outcome.verdict == ChainVerdict::AsUser;
        let differs = outcome.failure_causes != answer.outcome.failure_causes;
        (is_plausible && differs).then_some(UnguessedChain { route, outcome, hop, guessed_hop })
    }
}

/// A value of a fact with which a chain gives a message.
#[derive(Debug, Clone)]
pub struct TracedCause {
    /// The fact, and the chain with that value.
    pub variant: Variant,
    /// The call that gives the message.
    pub hop: usize,
    /// The safest fix if this is the cause. It is searched for the likeliest cause only.
    pub fix: Option<CallChainFix>,
}

/// Sets the defaults that a message settles: only a caller without NTLM says that an SPN is unknown.
pub(super) fn apply_implied_facts(error: &ReportedError, route: &mut CallRoute) {
    if error.symptom != Symptom::UnknownSpn
        || route.legs.iter().any(|leg| !leg.call.driver.falls_back_to_ntlm())
    {
        return;
    }
    let is_driver_stated =
        route.states(&FactOwner::Call(route.legs[0].call.index_in_file), ChainFact::Driver);
    let first = &mut route.legs[0];
    if !first.service.service_type.properties().has_sql_logins {
        first.call.authentication.get_or_insert(Authentication::Kerberos);
    } else if !is_driver_stated {
        first.call.driver = SqlDriver::OdbcOnLinux;
    }
}

/// Takes a message as a fact about a chain, without its causes. Returns `None` if it cannot be about the chain.
/// `is_only_chain` says that it can be about no other.
pub(super) fn locate(
    error: &ReportedError,
    answer: &ChainAnswer,
    is_only_chain: bool,
    mode: KdcMode,
) -> Option<ErrorTrace> {
    let route = &answer.route;
    let simulated_at = error.hop_in(route, &answer.outcome);
    let mut hops: Vec<usize> = (0..route.legs.len()).filter(|hop| error.can_be_about(route, *hop)).collect();
    // A client has its own credentials, so a later call is the one that lacks them.
    if error.symptom == Symptom::Anonymous && hops.len() > 1 && simulated_at != Some(0) {
        hops.retain(|hop| *hop > 0);
    }
    let has_windows_logon = |hop: &usize| {
        route.endpoint(*hop, &answer.role_placement).accepted_protocols() != AcceptedProtocols::None
    };
    if hops.iter().any(has_windows_logon) {
        hops.retain(has_windows_logon);
    }
    let best_outcome =
        follow_calls(best_case(answer, mode).as_ref().unwrap_or(route), &answer.role_placement, mode);
    let hop = simulated_at.or(hops.first().copied())?;
    let unmasked = masked::unmask(error, answer, mode).map(Box::new);
    let doubts = masked::doubts_behind(error, answer);

    let outcome = if simulated_at.is_some() && answer.outcome.verdict != ChainVerdict::AsUser {
        answer.outcome.clone()
    } else {
        // Earlier calls have let somebody in.
        let gets_there = answer.outcome.stopped_at_hop.is_none_or(|stop| stop >= hop);
        let start = if gets_there {
            &answer.outcome
        } else {
            unmasked.as_ref().map_or(&best_outcome, |chain| &chain.outcome)
        };
        observed::with_observed_ntlm(
            route,
            end_with_error(start, hop, error.symptom, is_only_chain && hops.len() == 1),
        )
    };
    let without_guesses = (0..route.legs.len())
        .filter_map(|guessed| UnguessedChain::of(error, answer, guessed, mode))
        .collect();
    Some(ErrorTrace {
        hops,
        simulated_at,
        outcome,
        best_outcome,
        causes: Vec::new(),
        without_guesses,
        unmasked,
        doubts,
    })
}

fn end_with_error(
    start: &CallChainOutcome,
    hop: usize,
    symptom: Symptom,
    is_certain: bool,
) -> CallChainOutcome {
    let mut outcome = observed::unknown_from(start, hop, UnknownOutcomeReason::ErrorReported);
    if !is_certain {
        return outcome;
    }
    let call = &mut outcome.hops[hop];
    match symptom {
        Symptom::Unknown => {}
        Symptom::UsesNtlm => call.protocol = HopProtocol::Ntlm,
        Symptom::Anonymous => {
            call.protocol = HopProtocol::Ntlm;
            call.authenticated_account = Some(ANONYMOUS_LOGON.to_owned());
            outcome.verdict = ChainVerdict::Anonymous;
        }
        _ => outcome.verdict = ChainVerdict::Refused,
    }
    outcome
}

/// Lists the other values of defaults with which a chain gives a message, likeliest first.
pub(super) fn find_causes(
    error: &ReportedError,
    answer: &ChainAnswer,
    bystanders: &[Bystander<'_>],
    mode: KdcMode,
) -> Vec<TracedCause> {
    let placement = &answer.role_placement;
    let ntlm_hop = answer.outcome.unexplained_ntlm_hop();
    let mut search = Search { error, found: Vec::new(), supposes_unconstrained: false };
    let over_ntlm = ntlm_hop.map(|hop| {
        let mut route = answer.route.clone();
        route.legs[hop].call.authentication = Some(Authentication::Ntlm);
        route
    });
    let best = best_case(answer, mode);
    let usual = supposed::usual_setup(answer, mode);
    let in_order = || [best.as_ref().unwrap_or(&answer.route)].into_iter().chain(&usual);
    let mut others = Vec::from_iter(over_ntlm);
    others.extend((0..answer.route.legs.len()).filter_map(|hop| without_guessed_account(&answer.route, hop)));
    others.extend(in_order().filter_map(|start| supposed::with_lists_for_instances(start, placement)));
    let unconstrained =
        Vec::from_iter(in_order().filter_map(|start| supposed::with_unconstrained_delegation(answer, start)));

    let starts =
        [&answer.route].into_iter().chain(&best).chain(&usual).chain(&others).map(|start| (start, false));
    for (start, is_supposed) in starts.chain(unconstrained.iter().map(|start| (start, true))) {
        let outcome = follow_calls(start, placement, mode);
        search.supposes_unconstrained = is_supposed;
        // Where the message is there already, every value would seem to give it, unless it must also explain NTLM.
        let lacks_ntlm = ntlm_hop.is_some_and(|hop| outcome.hops[hop].protocol == HopProtocol::Kerberos);
        if lacks_ntlm || error.hop_in(start, &outcome).is_none() {
            try_other_values(start, placement, mode, &outcome, &mut search);
        }
    }
    let mut causes = search.found;
    causes.sort_by_key(|cause| Reverse(cause.variant.odds));
    if let Some(first) = causes.first_mut().filter(|cause| !cause.variant.outcome.failure_causes.is_empty()) {
        let mut fixes = find_fixes(&first.variant.route, &[placement], bystanders, mode).into_iter();
        first.fix =
            fixes.next().filter(|fix| fix.hazards.iter().all(|hazard| hazard.needed_fact().is_none()));
    }
    causes
}

struct Search<'a> {
    error: &'a ReportedError,
    found: Vec<TracedCause>,
    /// Whether the values are tried with unconstrained delegation that the estate does not state.
    supposes_unconstrained: bool,
}

impl Judge for Search<'_> {
    fn tries_faults_of_other_accounts(&self) -> bool {
        true
    }

    fn is_settled(&self, _owner: &FactOwner, fact: ChainFact, _odds: Odds) -> bool {
        // Across domains, only a forwarded TGT gets a ticket for the wrong holder of an SPN.
        let needs_unconstrained = matches!(
            fact,
            ChainFact::CredentialGuard
                | ChainFact::ForwardsTicket
                | ChainFact::ImpersonationLevel
                | ChainFact::SpnHolders
        );
        self.supposes_unconstrained && !needs_unconstrained
    }

    fn judge(&mut self, mut variant: Variant) {
        let Some(hop) = self.error.hop_in(&variant.route, &variant.outcome) else { return };
        if contradicts_observation(&variant) || only_uncovers_default(&variant) {
            return;
        }
        variant.odds = self.odds_with_message(&variant, hop);
        let is_same = |known: &&mut TracedCause| {
            known.variant.fact == variant.fact && known.variant.owner == variant.owner
        };
        match self.found.iter_mut().find(is_same) {
            Some(known) if known.variant.odds >= variant.odds => {}
            Some(known) => *known = TracedCause { variant, hop, fix: None },
            None => self.found.push(TracedCause { variant, hop, fix: None }),
        }
    }
}

impl Search<'_> {
    /// Corrects how often a value is found at all to how often it is behind this message.
    fn odds_with_message(&self, variant: &Variant, hop: usize) -> Odds {
        let is_wrong_key =
            matches!(rejection(&variant.route, &variant.outcome), Some((_, Rejection::WrongKey)));
        let kind = variant.route.legs[hop].service.service_type;
        let is_of_earlier_call = variant.outcome.first_hop_to_repair().is_some_and(|at| at < hop);

        match variant.fact {
            fact if self.supposes_unconstrained && fact != ChainFact::SpnHolders => {
                variant.odds.min(Odds::Common)
            }
            _ if is_wrong_key && self.error.symptom == Symptom::AccessDenied => variant.odds.min(Odds::Rare),
            // Microsoft calls this the usual cause.
            ChainFact::SpnHolders if is_wrong_key => Odds::Expected,
            // An earlier call more often uses NTLM for another reason than a duplicate.
            ChainFact::SpnHolders if self.error.symptom == Symptom::Anonymous && is_of_earlier_call => {
                Odds::Occasional
            }
            // The search for the holders of the SPN shows this too.
            ChainFact::Spns if is_wrong_key => Odds::Remote,
            // A SQL driver has no such setting.
            ChainFact::OfferedProtocol if kind == ServiceType::SqlServer => Odds::Remote,
            // These need an SPN or a list that was made for the default, so two things would be amiss.
            ChainFact::ServiceAccount | ChainFact::Port | ChainFact::Instance if !is_wrong_key => {
                variant.odds.min(Odds::Occasional)
            }
            ChainFact::Host if self.error.symptom == Symptom::Anonymous && !is_of_earlier_call => {
                Odds::Occasional
            }
            // Those who ask are administrators, whose accounts are often protected.
            ChainFact::AccountControl | ChainFact::MemberOf if variant.odds == Odds::Occasional => {
                Odds::Common
            }
            ChainFact::LockedOut | ChainFact::PasswordExpired if hop == 0 => match self.error.symptom {
                Symptom::UntrustedDomain | Symptom::AccountBlocked => Odds::Usual,
                Symptom::Unauthorized => Odds::Occasional,
                _ => Odds::Rare,
            },
            ChainFact::AccountExpired | ChainFact::AccountControl
                if self.error.symptom == Symptom::AccountBlocked =>
            {
                Odds::Common
            }
            ChainFact::CnameOf => variant.odds.min(Odds::Common),
            _ => variant.odds,
        }
    }
}

/// Whether a call would use another protocol than it was seen to use.
fn contradicts_observation(variant: &Variant) -> bool {
    variant.route.legs.iter().zip(&variant.outcome.hops).any(|(leg, hop)| {
        match leg.call.observed_authentication {
            Some(Authentication::Kerberos) => hop.ntlm_reason.is_some(),
            Some(Authentication::Ntlm) => hop.protocol == HopProtocol::Kerberos,
            _ => false,
        }
    })
}

/// Whether a value that is no fault itself only lets the chain get as far as a missing right to delegate.
fn only_uncovers_default(variant: &Variant) -> bool {
    let lacks_right =
        |fault: &ChainFault| matches!(fault, ChainFault::NotAllowedToDelegate { has_list: false, .. });
    matches!(variant.fact, ChainFact::Spns | ChainFact::AppPoolCredentials | ChainFact::KernelMode)
        && variant.outcome.verdict.is_broken()
        && variant.outcome.faults().all(|cause| lacks_right(&cause.fault))
}
