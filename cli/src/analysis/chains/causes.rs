//! Selects and ranks the causes of a logon error on one chain.

use std::cmp::Reverse;

use callboard_sim::call_chain::{
    CallChainFix, ChainAnswer, ChainFault, ErrorTrace, FailureCause, NoKerberosReason, Odds, ReportedError,
    Symptom, TracedCause, UnguessedChain, Variant,
};
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::model::call::{Authentication, CalledService};
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::model::logon_check::CheckKind;
use callboard_sim::model::service_type::TicketDecryptionAccount;
use callboard_validator::document::keys::Key;

use super::SimulatedChain;
use super::reason;
use crate::reference::messages::Entry;
use crate::reference::symptoms::{CAUSES, Finding, LogonCause, MISSING_SPN, Situation, all_causes};

pub(crate) struct RankedCause<'a> {
    /// The call that would give the message.
    pub(crate) hop: usize,
    pub(crate) odds: Odds,
    pub(crate) evidence: Evidence<'a>,
}

/// The reason to suspect a cause.
pub(crate) enum Evidence<'a> {
    /// The chain gives the message because of a fault or a doubt that it has. A check of the fact confirms that.
    Simulated {
        /// The chain as it is, or without the earlier faults that mask this one.
        chain: SimulatedChain<'a>,
        cause: FailureCause,
        owner: FactOwner,
        fact: ChainFact,
        is_stated: bool,
        service_without_account: Option<&'a CalledService>,
    },
    /// The chain gives the message with another value of a default.
    OtherValue { variant: &'a Variant, earlier_ntlm_hop: Option<usize>, fix: Option<&'a CallChainFix> },
    /// The chain gives the message if its services do not run under the accounts that were guessed from SPNs.
    OtherAccount { chain: &'a UnguessedChain, cause: FailureCause, owner: FactOwner, fact: ChainFact },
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

    pub(crate) fn id(&self) -> &'static str {
        match &self.evidence {
            Evidence::Simulated { fact, .. }
            | Evidence::OtherAccount { fact, .. }
            | Evidence::OtherAddress { fact, .. } => Key::of_fact(*fact).name(),
            Evidence::OtherValue { variant, .. } => Key::of_fact(variant.fact).name(),
            Evidence::Row { row, .. } => row.id,
            Evidence::Message { id, .. } => id,
        }
    }

    /// Whether the estate shows the cause.
    pub(crate) fn is_proved(&self) -> bool {
        match &self.evidence {
            Evidence::Simulated { is_stated, .. } => *is_stated,
            // The missing SPN gives the message only with a second fault.
            Evidence::Row { row, finding, .. } => finding.is_proved() && row.id != MISSING_SPN.id,
            Evidence::OtherValue { .. }
            | Evidence::OtherAccount { .. }
            | Evidence::OtherAddress { .. }
            | Evidence::Message { .. } => false,
        }
    }

    /// Whether the simulation of the estate and its defaults has the cause, as a fault or as a doubt.
    pub(crate) fn is_simulated(&self) -> bool {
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
pub(crate) fn rank_causes<'a>(
    error: &'a ReportedError,
    answer: &'a ChainAnswer,
    trace: &'a ErrorTrace,
) -> Vec<RankedCause<'a>> {
    let mut found = trace.simulated_at.map_or_else(Vec::new, |hop| SimulatedChain::of(answer).causes_at(hop));
    // If the message stays whatever the estate leaves out, its stated facts are the cause.
    let is_certain = trace.simulated_at.is_some()
        && trace.best_outcome == answer.outcome
        && trace.causes.is_empty()
        && trace.without_guesses.is_none()
        && found.iter().all(|cause| matches!(cause.evidence, Evidence::Simulated { is_stated: true, .. }));
    let calls = reached_calls(error, answer, trace);
    found.extend(proved_rows(&calls, trace));
    found.extend(masked_causes(answer, trace));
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
        found.extend(trace.causes.iter().map(from_other_value));
        found.extend(trace.without_guesses.iter().flat_map(|chain| from_other_account(answer, chain)));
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
    found.sort_by_key(|cause| Reverse((cause.is_proved(), cause.odds)));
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
        causes.retain(RankedCause::is_proved);
    }
    causes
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

/// Returns the faults that the estate states, and that would give another message.
pub(crate) fn other_faults<'a>(
    answer: &'a ChainAnswer,
    trace: &'a ErrorTrace,
    listed: &[RankedCause<'_>],
) -> Vec<&'a FailureCause> {
    let outcome = if answer.outcome.unexplained_ntlm_hop().is_some() {
        // These remain once the call uses Kerberos.
        &trace.best_outcome
    } else if trace.simulated_at.is_none() && trace.best_outcome.stopped_at_hop.is_some() {
        &answer.outcome
    } else {
        return Vec::new();
    };

    let is_listed = |fault: &FailureCause| {
        listed.iter().any(|one| matches!(&one.evidence, Evidence::Simulated { cause, .. } if cause == fault))
    };
    outcome.failure_causes.iter().filter(|fault| !is_listed(fault)).collect()
}

/// Lists the common causes of a message on any chain, those without a condition first.
pub(crate) fn common_rows(symptom: Symptom) -> Vec<&'static LogonCause> {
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
        .filter(RankedCause::is_proved)
        .collect()
}

fn fitting_rows<'a>(call: Situation<'a>, trace: &ErrorTrace) -> Vec<RankedCause<'a>> {
    // A chain that gives the message as it is names its own faults.
    let lacks_spn = trace.simulated_at.is_none() && MISSING_SPN.finding(&call).is_proved();
    let rows = lacks_spn.then_some(&MISSING_SPN).into_iter().chain(CAUSES).filter(|row| (row.applies)(&call));
    rows.filter_map(|row| RankedCause::of_row(row, call, row.odds(call.error.symptom)?)).collect()
}

fn from_other_value(TracedCause { variant, hop, fix }: &TracedCause) -> RankedCause<'_> {
    let uses_ntlm_earlier =
        |cause: &&FailureCause| cause.hop_index < *hop && matches!(cause.fault, ChainFault::NoKerberos(_));
    let earlier_ntlm_hop =
        variant.outcome.failure_causes.iter().find(uses_ntlm_earlier).map(|cause| cause.hop_index);
    // The value that was tried for these is made up, and a fix would name it.
    let is_made_up =
        matches!(variant.fact, ChainFact::Host | ChainFact::CnameOf | ChainFact::Port | ChainFact::Instance);
    let fix = fix.as_ref().filter(|_| !is_made_up);
    RankedCause {
        hop: *hop,
        odds: variant.odds,
        evidence: Evidence::OtherValue { variant, earlier_ntlm_hop, fix },
    }
}

fn from_other_account<'a>(answer: &'a ChainAnswer, chain: &'a UnguessedChain) -> Vec<RankedCause<'a>> {
    let tried =
        SimulatedChain { call_route: &chain.route, outcome: &chain.outcome, ..SimulatedChain::of(answer) };
    let rank = |cause: &FailureCause| {
        let (owner, fact) = tried.fact_behind(cause)?;
        let evidence = Evidence::OtherAccount { chain, cause: cause.clone(), owner, fact };
        Some(RankedCause { hop: chain.hop?, odds: Odds::Common, evidence })
    };
    chain.outcome.failure_causes.iter().filter_map(rank).collect()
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
        let rank = |cause: FailureCause| {
            let (owner, fact) = self.fact_behind(&cause)?;
            let evidence = Evidence::Simulated {
                chain: self,
                is_stated: !self.rests_on_default(&cause),
                service_without_account: self.assumed_user_of(&owner),
                cause,
                owner,
                fact,
            };
            Some(RankedCause { hop, odds: Odds::Expected, evidence })
        };
        faults.into_iter().filter_map(rank).collect()
    }

    fn rank_doubt(self, hop: usize, doubt: &FailureCause) -> Option<RankedCause<'a>> {
        let ((owner, fact), is_stated) = self.fact_behind_doubt(doubt)?;
        let evidence = Evidence::Simulated {
            chain: self,
            cause: doubt.clone(),
            owner,
            fact,
            is_stated,
            service_without_account: None,
        };
        Some(RankedCause { hop, odds: Odds::Expected, evidence })
    }

    /// Returns the service that has this account only by default. If that guess is wrong, so is the check.
    fn assumed_user_of(self, owner: &FactOwner) -> Option<&'a CalledService> {
        let FactOwner::Account(account) = owner else { return None };
        let has_account = |hop| {
            let to = self.call_route.endpoint(hop, self.role_placement);
            to.service.service_type.properties().ticket_decryption_account
                != TicketDecryptionAccount::Computer
                && to.network_account().is_some_and(|own| own.eq_ignore_ascii_case(account))
        };
        let mut services = self.call_route.legs.iter().map(|leg| &leg.service).enumerate();
        services
            .find(|(hop, service)| service.identity_is_assumed && has_account(*hop))
            .map(|(_, service)| service)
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
