//! Selects and ranks the causes of a logon error on one chain.

use std::cmp::Reverse;

use callboard_sim::call_chain::{
    CallChainFix, ChainAnswer, ChainFault, ChainVerdict, ErrorTrace, FailureCause, NoKerberosReason, Odds,
    ReportedError, Symptom, TracedCause, UnguessedChain, Variant,
};
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::model::call::Authentication;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::logon_check::CheckKind;
use callboard_validator::document::keys::Key;

use super::conditions::Condition;
use super::{SimulatedChain, later_faults, reason};
use crate::reference::messages::Entry;
use crate::reference::symptoms::{CAUSES, Finding, LogonCause, MISSING_SPN, Proof, Situation, all_causes};

pub struct RankedCause<'a> {
    /// The call that would give the message.
    pub hop: usize,
    pub odds: Odds,
    pub evidence: Evidence<'a>,
}

/// The reason to suspect a cause.
pub enum Evidence<'a> {
    /// The chain gives the message because of a fault or a doubt that it has. A check of the fact confirms that.
    Simulated {
        /// The chain as it is, or without the earlier faults that mask this one.
        chain: SimulatedChain<'a>,
        cause: FailureCause,
        owner: FactOwner,
        fact: ChainFact,
        is_read: bool,
    },
    /// The chain gives the message with another value of a default.
    OtherValue {
        variant: &'a Variant,
        earlier_ntlm_hop: Option<usize>,
        fix: Option<&'a CallChainFix>,
        /// The stated fault that the default hides.
        uncovers: Option<&'a FailureCause>,
    },
    /// The chain gives the message if a service does not run under the account that was guessed from its SPN.
    OtherAccount {
        chain: SimulatedChain<'a>,
        guessed_hop: usize,
        cause: FailureCause,
        owner: FactOwner,
        fact: ChainFact,
    },
    /// The directory has SPNs for another port or name than the assumed one, so the assumption may be what is wrong.
    OtherAddress { owner: FactOwner, fact: ChainFact },
    /// The call fits a known cause that cannot be simulated.
    Row { row: &'static LogonCause, call: Situation<'a>, finding: Finding },
    /// The message states the reason. It takes the id of the general cause that it narrows down, if there is one.
    Message { entry: &'static Entry, id: &'static str },
}

impl<'a> RankedCause<'a> {
    pub(super) fn of_row(row: &'static LogonCause, call: Situation<'a>, odds: Odds) -> Option<Self> {
        let finding = row.finding(&call);
        let odds = if finding.is_proved() { Odds::Expected } else { odds };
        (finding != Finding::RuledOut).then_some(RankedCause {
            hop: call.hop,
            odds,
            evidence: Evidence::Row { row, call, finding },
        })
    }

    pub fn id(&self) -> &'static str {
        match &self.evidence {
            Evidence::Simulated { fact, .. }
            | Evidence::OtherAccount { fact, .. }
            | Evidence::OtherAddress { fact, .. } => Key::of_fact(*fact).name(),
            Evidence::OtherValue { variant, .. } => Key::of_fact(variant.fact).name(),
            Evidence::Row { row, .. } => row.id,
            Evidence::Message { id, .. } => id,
        }
    }

    /// Whether the cause is a fact.
    pub fn is_proved(&self) -> bool {
        self.is_read() && self.condition().is_none()
    }

    pub fn condition(&self) -> Option<Condition> {
        match &self.evidence {
            Evidence::Simulated { chain, cause, .. } => chain.condition_of(cause),
            Evidence::OtherAccount { chain, guessed_hop, .. } => {
                Condition::account_of(chain.situation(*guessed_hop).to)
            }
            Evidence::Row { row, call, .. } if row.id == MISSING_SPN.id => Condition::alias_of(call),
            Evidence::Row { row, call, .. } => {
                let is_about_account = matches!(row.proof, Proof::OfService(_) | Proof::ServiceState(_));
                Condition::account_of(call.to)
                    .filter(|_| is_about_account && call.to.has_domain_account() && self.is_read())
            }
            Evidence::OtherValue { .. } | Evidence::OtherAddress { .. } | Evidence::Message { .. } => None,
        }
    }

    /// Whether the estate states the wrong setting, which may still be the cause only on a condition.
    pub fn is_read(&self) -> bool {
        match &self.evidence {
            Evidence::Simulated { is_read, .. } => *is_read,
            // The missing SPN gives the message only with a second fault.
            Evidence::Row { row, finding, .. } => finding.is_proved() && row.id != MISSING_SPN.id,
            Evidence::OtherValue { .. }
            | Evidence::OtherAccount { .. }
            | Evidence::OtherAddress { .. }
            | Evidence::Message { .. } => false,
        }
    }

    /// Whether the simulation of the estate and its defaults has the cause, as a fault or as a doubt.
    pub fn is_simulated(&self) -> bool {
        matches!(self.evidence, Evidence::Simulated { .. })
    }

    /// Returns the fact that the cause is about, if it is about one.
    pub(super) fn fact(&self) -> Option<(FactOwner, ChainFact)> {
        match &self.evidence {
            Evidence::Simulated { owner, fact, .. }
            | Evidence::OtherAccount { owner, fact, .. }
            | Evidence::OtherAddress { owner, fact } => Some((owner.clone(), *fact)),
            Evidence::OtherValue { variant, .. } => Some((variant.owner.clone(), variant.fact)),
            Evidence::Row { row, call, .. } => row.fact(call),
            Evidence::Message { .. } => None,
        }
    }

    fn repeats(&self, other: &Self) -> bool {
        use Evidence::*;
        match (&self.evidence, &other.evidence) {
            (Simulated { cause, .. }, Simulated { cause: known, .. }) => cause == known,
            (Simulated { cause, .. }, _) | (_, Simulated { cause, .. }) if cause.is_unstated_trust() => false,
            (OtherValue { variant, .. }, OtherAccount { .. })
                if variant.fact == ChainFact::ServiceAccount =>
            {
                other.condition().and_then(|condition| condition.fact()) == self.fact()
            }
            (OtherValue { variant, .. }, OtherValue { variant: known, .. }) => {
                // Another instance has another port, so these two are one cause.
                let is_address = |fact| matches!(fact, ChainFact::Port | ChainFact::Instance);
                variant.owner == known.owner
                    && (variant.fact == known.fact || is_address(variant.fact) && is_address(known.fact))
            }
            (Row { row, call, .. }, Row { row: known, call: earlier, .. }) => {
                // A server in the middle is at the end of one call, and at the start of the next.
                let is_of_same_computer = row.kind() == known.kind()
                    && row.is_about_computer()
                    && call.checked().computer(row.end()) == earlier.checked().computer(known.end());
                is_of_same_computer || row.id == known.id && (self.hop == other.hop || !differs_by_call(row))
            }
            _ => self.fact().is_some_and(|fact| other.fact() == Some(fact)),
        }
    }
}

/// Whether a row has a placeholder for one end of a call. The other rows are about the user or the domain.
fn differs_by_call(row: &LogonCause) -> bool {
    let mut placeholders = row.text.split(['{', '}']).skip(1).step_by(2);
    placeholders.any(|name| !matches!(name, "user" | "arrived"))
}

/// Lists the causes that would give a message, the likeliest first.
pub fn rank_causes<'a>(
    error: &'a ReportedError,
    answer: &'a ChainAnswer,
    trace: &'a ErrorTrace,
) -> Vec<RankedCause<'a>> {
    let mut found = trace.simulated_at.map_or_else(Vec::new, |hop| SimulatedChain::of(answer).causes_at(hop));
    // If the message stays whatever the estate leaves out, its stated facts are the cause.
    let is_certain = trace.simulated_at.is_some()
        && trace.best_outcome == answer.outcome
        && trace.causes.is_empty()
        && trace.without_guesses.is_empty()
        && found.iter().all(RankedCause::is_proved);
    let calls = reached_calls(error, answer, trace);
    found.extend(proved_rows(&calls, trace));
    found.extend(masked_causes(answer, trace));
    found.extend(earlier_ntlm(error.symptom, answer, trace));
    found.extend(doubtful_trusts(error.symptom, answer, trace));
    if !is_certain {
        found.extend(
            trace.doubts.iter().filter_map(|(hop, doubt)| SimulatedChain::of(answer).rank_doubt(*hop, doubt)),
        );
        found.extend(
            calls
                .iter()
                .filter(|call| trace.hops.contains(&call.hop))
                .flat_map(|call| fitting_rows(*call, trace)),
        );
        found.extend(trace.without_guesses.iter().flat_map(|chain| from_other_account(answer, chain)));
        found.extend(trace.causes.iter().map(|cause| from_other_value(error.symptom, answer, cause)));
    }
    if let Some(hop) = answer.outcome.unexplained_ntlm_hop() {
        add_reasons_for_ntlm(
            &mut found,
            Situation {
                error,
                route: &answer.route,
                hop,
                outcome: &answer.outcome.hops[hop],
                to: answer.route.endpoint(hop, &answer.role_placement),
            },
        );
    }
    if trace.simulated_at.is_some() {
        let chain = SimulatedChain::of(answer);
        let is_listed = |wanted: &FactOwner, fact| {
            trace.causes.iter().any(|one| one.variant.owner == *wanted && one.variant.fact == fact)
        };
        for (hop, owner, fact) in
            answer.outcome.failure_causes.iter().filter_map(|cause| chain.doubtful_address(cause))
        {
            if !is_listed(&owner, fact) {
                found.push(RankedCause {
                    hop,
                    odds: Odds::Usual,
                    evidence: Evidence::OtherAddress { owner, fact },
                });
            }
        }
    }
    found.sort_by_cached_key(|cause| Reverse((cause.is_proved(), cause.is_read(), cause.odds)));
    reason::put_first(&mut found, &calls, trace);
    let mut causes = Vec::new();
    for cause in found {
        if !causes.iter().any(|known| cause.repeats(known)) {
            causes.push(cause);
        }
    }
    causes
}

/// Lists the faults that give the message once the earlier ones are out of the way.
fn masked_causes<'a>(answer: &'a ChainAnswer, trace: &'a ErrorTrace) -> Vec<RankedCause<'a>> {
    let Some(unmasked) = &trace.unmasked else { return Vec::new() };
    let chain = SimulatedChain {
        call_route: &unmasked.route,
        outcome: &unmasked.outcome,
        ..SimulatedChain::of(answer)
    };
    let mut causes = chain.causes_at(unmasked.hop);
    // A default counts only if the message cannot come from the call at which the chain stops.
    if answer.outcome.stopped_at_hop.is_some_and(|stop| trace.hops.contains(&stop)) {
        causes.retain(RankedCause::is_read);
    }
    causes
}

/// Lists the stated reasons why an earlier call leaves no ticket to pass on, if a doubt keeps the simulation from blaming them.
fn earlier_ntlm<'a>(symptom: Symptom, answer: &'a ChainAnswer, trace: &ErrorTrace) -> Vec<RankedCause<'a>> {
    let chain = SimulatedChain::of(answer);
    let is_open = answer.outcome.verdict == ChainVerdict::Unknown
        && matches!(symptom, Symptom::Anonymous | Symptom::AccessDenied);
    let causes =
        answer.outcome.ntlm_causes().filter(|cause| is_open && trace.hops.contains(&(cause.hop_index + 1)));
    causes
        .filter_map(|cause| chain.rank_fault(cause.hop_index + 1, cause))
        .filter(RankedCause::is_read)
        .collect()
}

/// Lists the trusts that may give the message, although the simulation stops for another reason or in other words.
fn doubtful_trusts<'a>(
    symptom: Symptom,
    answer: &'a ChainAnswer,
    trace: &ErrorTrace,
) -> Vec<RankedCause<'a>> {
    use Symptom::*;

    let may_be_refusal = matches!(
        symptom,
        SspiContext
            | UntrustedDomain
            | Unauthorized
            | UsesNtlm
            | UnknownSpn
            | AuthenticationFirewall
            | NoController
    );
    let is_about_delegation = matches!(symptom, Anonymous | AccessDenied | ProxyWithoutTicket);
    let own = answer.outcome.failure_causes.iter().filter(|cause| cause.is_unstated_trust());

    let mut found = Vec::new();
    for (chain, doubt) in own.map(|doubt| (SimulatedChain::of(answer), doubt)).chain(later_faults(answer)) {
        if let Some(hop) = trace.hops.iter().find(|hop| **hop >= doubt.hop_index)
            && (is_about_delegation || may_be_refusal && doubt.is_unstated_trust())
        {
            let odds = if is_about_delegation { Odds::Expected } else { Odds::Usual };
            found.extend(chain.rank_doubt(*hop, doubt).map(|cause| RankedCause { odds, ..cause }));
        }
    }
    found
}

/// Adds the rows that explain why a call was seen to use NTLM, and puts the other rows last.
fn add_reasons_for_ntlm<'a>(found: &mut Vec<RankedCause<'a>>, call: Situation<'a>) {
    if !matches!(call.error.symptom, Symptom::Anonymous | Symptom::AccessDenied) {
        return;
    }
    for cause in found.iter_mut().filter(|cause| {
        cause.hop > call.hop && matches!(cause.evidence, Evidence::Row { finding: Finding::Open, .. })
    }) {
        cause.odds = cause.odds.min(Odds::Rare);
    }
    for row in CAUSES.iter().filter(|row| row.kind() != Some(CheckKind::RemoteQuery) && (row.applies)(&call))
    {
        found.extend(row.odds(Symptom::UsesNtlm).and_then(|odds| RankedCause::of_row(row, call, odds)));
    }
}

/// Returns the faults that are no causes of the message: all that the estate states, and those that it cannot avoid.
pub fn other_faults<'a>(
    answer: &'a ChainAnswer,
    trace: &'a ErrorTrace,
    listed: &[RankedCause<'_>],
) -> Vec<(SimulatedChain<'a>, FailureCause)> {
    let chain = SimulatedChain::of(answer);
    let own = if answer.outcome.unexplained_ntlm_hop().is_some() {
        // These remain once the call uses Kerberos.
        let with_kerberos = SimulatedChain { outcome: &trace.best_outcome, ..chain };
        Vec::from_iter(trace.best_outcome.failure_causes.iter().map(|cause| (with_kerberos, cause)))
    } else {
        let fails_anyway = trace.simulated_at.is_none() && trace.best_outcome.stopped_at_hop.is_some();
        let is_shown = |cause: &&FailureCause| {
            fails_anyway || chain.fact_behind(cause).is_some() && chain.is_read(cause)
        };
        Vec::from_iter(answer.outcome.failure_causes.iter().filter(is_shown).map(|cause| (chain, cause)))
    };
    let mut faults = Vec::from_iter(
        own.into_iter().chain(later_faults(answer)).map(|(chain, cause)| (chain, cause.clone())),
    );

    // A duplicate is a fault even where NTLM makes up for it.
    for cause in answer.outcome.ntlm_causes().filter(|cause| !answer.outcome.failure_causes.contains(cause)) {
        if matches!(cause.fault, ChainFault::NoKerberos(NoKerberosReason::SpnDuplicate(_))) {
            faults.push((chain, cause));
        }
    }

    let is_listed = |fault: &FailureCause| {
        listed.iter().any(|one| matches!(&one.evidence, Evidence::Simulated { cause, .. } | &Evidence::OtherValue { uncovers: Some(cause), .. } if cause == fault))
    };
    faults.retain(|(_, fault)| !is_listed(fault));
    faults
}

/// Lists the common causes of a message on any chain, those without a condition first.
pub fn common_rows(symptom: Symptom) -> Vec<&'static LogonCause> {
    let mut rows: Vec<&LogonCause> =
        CAUSES.iter().filter(|row| row.odds(symptom) >= Some(Odds::Common)).collect();
    rows.sort_by_key(|row| (!row.only.is_empty(), Reverse(row.odds(symptom))));
    rows
}

/// Lists the calls up to the last one that the message can be about, and that the user gets to.
fn reached_calls<'a>(
    error: &'a ReportedError,
    answer: &'a ChainAnswer,
    trace: &'a ErrorTrace,
) -> Vec<Situation<'a>> {
    let is_reached = |hop: &usize| trace.best_outcome.stopped_at_hop.is_none_or(|stop| *hop <= stop);
    let last = trace.hops.iter().copied().rfind(is_reached).unwrap_or(trace.hops[0]);
    let chain = SimulatedChain { outcome: &trace.best_outcome, ..SimulatedChain::of(answer) };
    (0..=last).map(|hop| Situation { error, ..chain.situation(hop) }).collect()
}

/// Lists the causes that a check has shown, and that explain the message: first those that are known for it.
fn proved_rows<'a>(calls: &[Situation<'a>], trace: &ErrorTrace) -> Vec<RankedCause<'a>> {
    let mut rows = Vec::new();
    for call in calls {
        let symptom = call.error.symptom;
        // An earlier call has let the user in, but with NTLM it leaves nothing to pass on.
        let may_use_ntlm = symptom == Symptom::Anonymous
            && call.call().observed_authentication != Some(Authentication::Kerberos);
        let explains = |row: &&LogonCause| {
            (trace.hops.contains(&call.hop) || may_use_ntlm && row.is_about_computer())
                && row.explains(symptom)
        };
        rows.extend(all_causes().filter(explains).filter(|row| (row.applies)(call)).map(|row| (row, *call)));
    }
    rows.sort_by_key(|(row, call)| Reverse(row.odds(call.error.symptom)));
    rows.into_iter()
        .filter_map(|(row, call)| RankedCause::of_row(row, call, Odds::Expected))
        .filter(RankedCause::is_read)
        .collect()
}

fn fitting_rows<'a>(call: Situation<'a>, trace: &ErrorTrace) -> Vec<RankedCause<'a>> {
    // A chain that gives the message as it is names its own faults.
    let lacks_spn = trace.simulated_at.is_none() && MISSING_SPN.finding(&call).is_proved();
    let rows = lacks_spn.then_some(&MISSING_SPN).into_iter().chain(CAUSES).filter(|row| (row.applies)(&call));
    rows.filter_map(|row| RankedCause::of_row(row, call, row.odds_at(&call)?)).collect()
}

fn from_other_value<'a>(
    symptom: Symptom,
    answer: &ChainAnswer,
    TracedCause { variant, hop, fix }: &'a TracedCause,
) -> RankedCause<'a> {
    let uses_ntlm_earlier =
        |cause: &&FailureCause| cause.hop_index < *hop && matches!(cause.fault, ChainFault::NoKerberos(_));
    let earlier_ntlm_hop =
        variant.outcome.failure_causes.iter().find(uses_ntlm_earlier).map(|cause| cause.hop_index);
    // The value that was tried for these is made up, and a fix would name it.
    let is_made_up =
        matches!(variant.fact, ChainFact::Host | ChainFact::CnameOf | ChainFact::Port | ChainFact::Instance);
    let fix = fix.as_ref().filter(|_| !is_made_up);

    // A ban on NTLM is rare, but it is all that a stated fault needs in order to give this message.
    let tried = SimulatedChain { outcome: &variant.outcome, ..SimulatedChain::of(answer) };
    let completes_fault = variant.fact == ChainFact::Ntlm
        && matches!(symptom, Symptom::UntrustedDomain | Symptom::Unauthorized)
        && variant
            .outcome
            .faults()
            .any(|cause| !matches!(cause.fault, ChainFault::NtlmBarred(_)) && tried.is_read(cause));
    let is_hidden = |fault: &&FailureCause| later_faults(answer).any(|(_, later)| later == *fault);
    let uncovers = variant
        .outcome
        .faults()
        .find(is_hidden)
        .filter(|_| variant.fact == ChainFact::AcceptedProtocols && variant.odds >= Odds::Usual);
    RankedCause {
        hop: *hop,
        odds: if completes_fault || uncovers.is_some() { Odds::Expected } else { variant.odds },
        evidence: Evidence::OtherValue { variant, earlier_ntlm_hop, fix, uncovers },
    }
}

fn from_other_account<'a>(answer: &'a ChainAnswer, chain: &'a UnguessedChain) -> Vec<RankedCause<'a>> {
    let tried = SimulatedChain {
        call_route: &chain.route,
        outcome: &chain.outcome,
        needed_fact: None,
        ..SimulatedChain::of(answer)
    };
    let rank = |cause: &FailureCause| {
        let (owner, fact) = tried.fact_behind(cause)?;
        let evidence = Evidence::OtherAccount {
            chain: tried,
            guessed_hop: chain.guessed_hop,
            cause: cause.clone(),
            owner,
            fact,
        };
        let is_misplaced = matches!(cause.fault, ChainFault::WrongDecryptionKey { .. })
            && chain.outcome.failure_causes.len() == 1;
        Some(RankedCause {
            hop: chain.hop?,
            odds: if is_misplaced { Odds::Expected } else { Odds::Common },
            evidence,
        })
    };
    chain
        .outcome
        .failure_causes
        .iter()
        .filter(|cause| !answer.outcome.failure_causes.contains(cause))
        .filter_map(rank)
        .collect()
}

impl<'a> SimulatedChain<'a> {
    /// Lists the faults for which the chain gives the message as it is.
    fn causes_at(self, hop: usize) -> Vec<RankedCause<'a>> {
        let faults = match &self.outcome.hops[hop].ntlm_reason {
            Some(reason) if self.outcome.stopped_at_hop != Some(hop) && !self.drops_user() => {
                vec![FailureCause { hop_index: hop, fault: ChainFault::NoKerberos(reason.clone()) }]
            }
            _ => self.outcome.failure_causes.clone(),
        };
        faults.into_iter().filter_map(|cause| self.rank_fault(hop, cause)).collect()
    }

    fn rank_fault(self, hop: usize, cause: FailureCause) -> Option<RankedCause<'a>> {
        let (owner, fact) = self.fact_behind(&cause)?;
        let evidence = Evidence::Simulated { chain: self, is_read: self.is_read(&cause), cause, owner, fact };
        Some(RankedCause { hop, odds: Odds::Expected, evidence })
    }

    fn rank_doubt(self, hop: usize, doubt: &FailureCause) -> Option<RankedCause<'a>> {
        let ((owner, fact), is_read) = self.fact_behind_doubt(doubt)?;
        let evidence = Evidence::Simulated { chain: self, cause: doubt.clone(), owner, fact, is_read };
        Some(RankedCause { hop, odds: Odds::Expected, evidence })
    }

    /// Returns the assumed port or name behind a missing SPN, if the account has an SPN with another.
    fn doubtful_address(self, cause: &FailureCause) -> Option<(usize, FactOwner, ChainFact)> {
        if cause.fault != ChainFault::NoKerberos(NoKerberosReason::SpnNotRegistered) {
            return None;
        }
        let (route, hop) = (self.call_route, cause.hop_index);
        let to = route.endpoint(hop, self.role_placement);
        let asked = SpnParts::parse(self.outcome.hops[hop].spn.as_ref()?)?;
        let account = route.directory.account(&to.decrypting_account()?)?;
        let held = account
            .spns
            .iter()
            .filter_map(|spn| SpnParts::parse(spn))
            .filter(|held| held.class.eq_ignore_ascii_case(asked.class));
        // SQL Server registers a second SPN without a port, which says nothing about the port.
        let held = held.filter(|held| held.port_or_instance.is_some() == asked.port_or_instance.is_some());
        let differences = held.map(|held| {
            if held.port_or_instance == asked.port_or_instance {
                (hop, FactOwner::Call(route.legs[hop].call.index_in_file), ChainFact::Host)
            } else {
                (hop, FactOwner::Service(to.service.name.clone()), ChainFact::Port)
            }
        });
        differences.filter(|(_, owner, fact)| !route.states(owner, *fact)).min_by_key(|(.., fact)| *fact)
    }

    fn drops_user(self) -> bool {
        self.outcome.failure_causes.iter().any(|cause| cause.fault == ChainFault::ServiceDoesNotImpersonate)
    }
}
