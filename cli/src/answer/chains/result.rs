//! Describes the result of a chain of calls, with its causes and its fixes.

use callboard_diagnosis::chains::causes::{RankedCause, other_faults, rank_causes};
use callboard_diagnosis::chains::conditions::Condition;
use callboard_diagnosis::chains::questions::{Reply, leads_to_fix, next_question};
use callboard_diagnosis::chains::{later_faults, needs_collector, without_repeats};
use callboard_sim::call_chain::{
    ChainAnswer, ChainAssumption, ChainFault, ChainRegression, FailureCause, HopOutcome, ReportedError,
    RouteChange, ServiceChange, UnknownOutcomeReason,
};
use callboard_sim::delegation::hop::Mechanism;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fact::{ChainFact, FactOwner};
use callboard_sim::verdict::CallChainBreak;
use callboard_text::phrases::{capitalize, quoted_name, to_sentence};
use callboard_validator::document::keys::Key;
use callboard_validator::written;

use super::described::{ChainClauses, DescribedChain, FaultClause};
use super::error::{describe_ranked_cause, describe_row};
use super::fixes::describe_fix;
use super::wording::CallChainDescriber;
use crate::json::chains::{
    BrokenChainV1, ChainBaselineV1, ChainErrorV1, ChainHopV1, ChainQuestionV1, ChainV1,
};
use crate::json::hops::protocol_exchange_to_json;

pub(crate) fn from_break(estate: &Estate, broken: &CallChainBreak) -> BrokenChainV1 {
    BrokenChainV1 {
        faults: broken.causing_faults.iter().map(|fault| written::describe_fault(estate, fault)).collect(),
        chain: ChainV1 { after_failover: true, ..from_regression(estate, &broken.regression).json },
    }
}

pub(crate) fn from_regression(estate: &Estate, change: &ChainRegression) -> DescribedChain {
    let wording = CallChainDescriber {
        call_route: &change.route,
        role_placement: &change.owners_after_failover,
        outcome: &change.outcome_after_failover,
        needed_fact: None,
    };
    from_outcome(estate, wording)
}

/// Describes the result of a chain of calls, with a message taken as a fact.
pub(crate) fn with_error(
    estate: &Estate,
    answer: &ChainAnswer,
    reported: &ReportedError,
    replies: &[Reply],
) -> DescribedChain {
    let mut chain = from_answer(estate, answer);
    let Some(trace) = &answer.error_trace else { return chain };
    let wording = CallChainDescriber::of(answer);
    let ranked = rank_causes(reported, answer, trace);
    let others: Vec<FaultClause> = other_faults(answer, trace, &ranked)
        .into_iter()
        .map(|(chain, cause)| CallChainDescriber::of_chain(chain).describe_cause(&cause))
        .collect();
    let causes = Vec::from_iter(ranked.iter().map(|cause| describe_ranked_cause(answer, cause)));
    let error = ChainErrorV1 {
        hops: trace.hops.iter().map(|hop| hop + 1).collect(),
        simulated: trace.simulated_at.is_some(),
        causes: causes.iter().map(|cause| cause.json.clone()).collect(),
        other_faults: others.iter().map(cause_to_sentence).collect(),
    };
    if trace.outcome != answer.outcome {
        let as_stated = chain;
        chain = from_outcome(estate, CallChainDescriber { outcome: &trace.outcome, ..wording });
        chain.json.causes = error.causes.iter().map(|cause| cause.text.clone()).collect();
        chain.json.after_failover = as_stated.json.after_failover;
    }
    // A fix for faults that are only assumed says nothing to a message with another cause.
    let has_proved_fault = answer.outcome.faults().any(|cause| !wording.simulated().rests_on_default(cause));
    let is_simulated = error.simulated || ranked.first().is_some_and(RankedCause::is_simulated);
    if is_simulated || has_proved_fault && leads_to_fix(&ranked) {
        add_fixes(&mut chain, estate, answer, &ranked);
    }
    chain.json.question = chain.json.question.or_else(|| ask_for_account(wording, &ranked));
    chain.clauses.needs_collector = needs_collector(answer) && !replies.contains(&Reply::Collected);
    chain.clauses.other_faults = others;
    chain.json.error = Some(error);
    chain.error_causes = causes;
    let question = next_question(answer, reported, &ranked, replies);
    chain.is_cause_open = question.as_ref().is_some_and(|question| !question.is_for_fix);
    chain.json.next_question = question.map(|question| wording.describe_question(&question));
    wording.with_warnings(chain, &ranked)
}

/// Asks for the account of a service, if the likeliest cause or a stated fault depends on it. No question reads it.
fn ask_for_account(wording: CallChainDescriber<'_>, causes: &[RankedCause<'_>]) -> Option<ChainQuestionV1> {
    let unguessed = causes.first().filter(|first| !first.is_simulated());
    let mut conditions = unguessed
        .into_iter()
        .chain(causes.iter().filter(|cause| cause.is_read()))
        .filter_map(RankedCause::condition);
    let (owner, fact) = conditions.find(Condition::is_about_service_account)?.fact()?;

    let row = wording.describe_fact(&owner, fact);
    Some(ChainQuestionV1 {
        key: Key::of_fact(fact).name(),
        text: format!("whether {}", row.assumed),
        command: row.check.command,
        run_on: row.check.run_on,
    })
}

fn add_fixes(chain: &mut DescribedChain, estate: &Estate, answer: &ChainAnswer, listed: &[RankedCause<'_>]) {
    let describe = |fix| describe_fix(answer, fix, listed, &estate.call_graph.checks);
    (chain.json.fixes, chain.clauses.fixes) = answer.fixes.iter().flatten().map(describe).unzip();
    (chain.json.kerberos_fix, chain.clauses.kerberos_fix) =
        answer.kerberos_fix.as_ref().map(describe).unzip();
    chain.json.question = ask_for_fact(answer);
    chain.clauses.awaits_port = hop_that_awaits_port(answer).is_some();
}

/// Returns the call to the named instance for whose port the safest fix waits.
fn hop_that_awaits_port(answer: &ChainAnswer) -> Option<usize> {
    let (FactOwner::Service(name), ChainFact::Port) = answer.needed_fact.as_ref()? else { return None };
    let route = &answer.route;
    let hop = route.legs.iter().position(|leg| leg.service.name == *name)?;
    route.endpoint(hop, &answer.role_placement).lacks_port(&route.legs[hop].call).then_some(hop)
}

/// Returns the service that refuses the tickets for its own account only if it does not run on Kestrel.
fn site_that_may_be_kestrel(answer: &ChainAnswer) -> Option<&str> {
    let FailureCause { hop_index, fault } = answer.outcome.failure_causes.first()?;
    let ChainFault::WrongDecryptionKey { owner, .. } = fault else { return None };
    let to = answer.route.endpoint(*hop_index, &answer.role_placement);
    (to.may_be_kestrel() && to.network_account()?.eq_ignore_ascii_case(owner)).then_some(&to.service.name)
}

fn cause_to_sentence(cause: &FaultClause) -> String {
    match &cause.command {
        Some(command) => format!("{}: {}", capitalize(&cause.text), command.text),
        None => to_sentence(&cause.text),
    }
}

/// Asks for the fact that a fix waits for: one on which the place of an SPN rests, or the port for a list.
fn ask_for_fact(answer: &ChainAnswer) -> Option<ChainQuestionV1> {
    let wording = CallChainDescriber::of(answer);
    let question = |owner: &FactOwner, fact, text| {
        let check = wording.describe_fact(owner, fact).check;
        ChainQuestionV1 { key: Key::of_fact(fact).name(), text, command: check.command, run_on: check.run_on }
    };
    if let Some((owner, fact)) = &answer.needed_fact {
        let assumed = wording.describe_fact(owner, *fact).assumed;
        let text = match hop_that_awaits_port(answer) {
            Some(hop) => format!(
                "the port of {}, which the fix needs: over TCP, drivers ask for the SPN with the port",
                wording.display_callee(hop)
            ),
            None if *fact == ChainFact::Spns => {
                format!(
                    "whether {assumed}; `setspn -Q` shows only a common name (CN), so no fix moves the SPN yet"
                )
            }
            None => {
                format!("whether {assumed}; if not, the SPN may be where it belongs, so no fix moves it yet")
            }
        };
        return Some(question(owner, *fact, text));
    }
    if let Some(site) = site_that_may_be_kestrel(answer) {
        let text = format!(
            "whether {} uses kernel mode, as IIS and HTTP.sys do; on Kestrel, the SPN is where it belongs",
            quoted_name(site)
        );
        return Some(question(&FactOwner::Service(site.to_owned()), ChainFact::KernelMode, text));
    }
    let needs_port = |cause: &&FailureCause| {
        let hop = cause.hop_index;
        matches!(
            cause.fault,
            ChainFault::NotAllowedToDelegate { .. }
                | ChainFault::OutcomeUnknown(UnknownOutcomeReason::PortNotStated)
        ) && answer.route.endpoint(hop, &answer.role_placement).lacks_port(&answer.route.legs[hop].call)
    };
    let hop = answer.outcome.failure_causes.iter().find(needs_port)?.hop_index;
    let text = format!(
        "the port of {}, which constrained delegation requires; it must not be dynamic",
        wording.display_callee(hop)
    );
    Some(question(&FactOwner::Service(answer.route.legs[hop].service.name.clone()), ChainFact::Port, text))
}

/// Describes the result of a chain of calls, with its sentences and fixes.
pub(crate) fn from_answer(estate: &Estate, answer: &ChainAnswer) -> DescribedChain {
    let outcome = &answer.outcome;
    let before = answer.baseline_outcome.as_ref().map(|before| ChainBaselineV1 {
        verdict: before.verdict,
        protocols: before.hops.iter().map(|hop| hop.protocol.name()).collect(),
        changes: !before.same_verdict_and_protocols(outcome),
    });
    let wording = CallChainDescriber::of(answer);
    let defaults: Option<Vec<_>> = answer
        .deciding_defaults
        .as_ref()
        .map(|all| all.iter().map(|one| wording.describe_default(one)).collect());
    let mut assumed: Vec<String> = defaults.iter().flatten().map(|default| default.assumed.clone()).collect();
    let others = without_repeats(other_assumptions(answer).filter(|one| !is_deciding_default(answer, one)));
    assumed.extend(others.into_iter().map(|one| wording.describe_assumption(one)));
    let mut chain = from_outcome(estate, wording);
    for (repaired, cause) in later_faults(answer).filter(|_| !outcome.verdict.is_success()) {
        let clause = CallChainDescriber::of_chain(repaired).describe_cause(cause);
        let clause = FaultClause { text: format!("once that is fixed: {}", clause.text), ..clause };
        chain.json.causes.push(cause_to_sentence(&clause));
        chain.clauses.causes.push(clause);
    }
    chain.clauses.needs_collector = needs_collector(answer);
    add_fixes(&mut chain, estate, answer, &[]);
    let doubtful = answer.deciding_defaults.iter().flatten().filter(|one| one.is_doubtful);
    chain.doubtful_defaults = doubtful.map(|one| wording.describe_default_without_key(one)).collect();
    chain.json = ChainV1 {
        assumed,
        defaults,
        suspects: wording.simulated().suspects().iter().map(|one| wording.describe_suspect(one)).collect(),
        after_failover: !answer.is_placement_from_estate,
        fixes_omitted: answer.fixes.is_none(),
        before,
        ..chain.json
    };
    chain
}

/// Whether an assumption of the recommended fix is already listed among the deciding defaults.
fn is_deciding_default(answer: &ChainAnswer, assumption: &ChainAssumption) -> bool {
    let (owner, fact) = match assumption {
        ChainAssumption::IisKernelModeAuth(service) => {
            (FactOwner::Service(service.clone()), ChainFact::AppPoolCredentials)
        }
        ChainAssumption::AccountHasServiceSpns { account, .. } => {
            (FactOwner::Account(account.clone()), ChainFact::Spns)
        }
        _ => return false,
    };
    answer.deciding_defaults.iter().flatten().any(|one| one.owner == owner && one.fact == fact)
}

/// Iterates over the assumptions that are no deciding defaults: those that no key states, and those of the
/// recommended fix. If the defaults were not searched for, those that the simulation met stand in for them.
fn other_assumptions(answer: &ChainAnswer) -> impl Iterator<Item = &ChainAssumption> {
    use ChainAssumption::*;
    let best_fix = answer.fixes.iter().flatten().next();
    let changes_iis = best_fix.is_some_and(|fix| {
        fix.changes
            .iter()
            .any(|one| matches!(one, RouteChange::Service(_, ServiceChange::UseAppPoolCredentials)))
    });
    let is_other = move |assumption: &&ChainAssumption| match assumption {
        _ if answer.deciding_defaults.is_none() => true,
        IisKernelModeAuth(_) => changes_iis,
        ServiceImpersonates(_)
        | DoesNotImpersonate(_)
        | RunsAsComputer(_)
        | AcceptsOnlyNtlm(_)
        | AccountHasServiceSpns { .. }
        | OnlyDefaultSpns(_)
        | NoDelegationSettings(_)
        | ForwardsTgt(_)
        | NewestKdcUpdate
        | AliasIsNoCname(_) => false,
        _ => true,
    };
    // The recommended fix can rely on an SPN that the failing chain never got far enough to need.
    let of_fix = best_fix.into_iter().flat_map(|fix| &fix.outcome_after_fix.assumptions);
    answer
        .outcome
        .assumptions
        .iter()
        .filter(is_other)
        .chain(of_fix.filter(|one| matches!(one, AccountHasServiceSpns { .. })))
}

/// Describes the simulated outcome of a chain of calls, without fixes.
fn from_outcome(estate: &Estate, wording: CallChainDescriber<'_>) -> DescribedChain {
    let CallChainDescriber { call_route: route, role_placement: placement, outcome, .. } = wording;
    let mut doubts: Vec<String> =
        outcome.assumptions.iter().filter_map(|one| wording.describe_doubt(one)).collect();
    if outcome.verdict.is_success() {
        doubts.extend((0..route.legs.len()).filter_map(|hop| wording.doubt_driver(hop)));
    }
    let owners = placement.0.iter();
    let owners = owners
        .map(|(role, node)| (estate.groups[*role].name.clone(), estate.cluster.nodes[*node].name.clone()));
    let hop = |(index, hop): (usize, &HopOutcome)| ChainHopV1 {
        from: route.caller_name(index).to_owned(),
        to: route.legs[index].service.name.clone(),
        from_computer: hop.from_computer.clone(),
        to_computer: hop.to_computer.clone(),
        spn: hop.spn.clone(),
        protocol: hop.protocol,
        ntlm_reason: wording.describe_ntlm_reason(index),
        local: hop.is_local,
        delegation: hop.delegation_mechanism.map(Mechanism::name),
        arrives_as: hop.authenticated_account.clone(),
        rules: hop.rule_ids.clone(),
        steps: hop.auth_steps.iter().map(protocol_exchange_to_json).collect(),
    };
    let clauses = ChainClauses {
        summary: wording.summarize_outcome(),
        causes: outcome.failure_causes.iter().map(|cause| wording.describe_cause(cause)).collect(),
        failed_checks: outcome
            .failure_causes
            .iter()
            .filter_map(|cause| wording.simulated().row_of(cause))
            .map(|(row, call)| describe_row(row, &call))
            .collect(),
        has_doubt: outcome.failure_causes.iter().any(FailureCause::is_doubt),
        ..ChainClauses::default()
    };
    let json = ChainV1 {
        path: route.client_and_service_names().map(str::to_owned).collect(),
        placement: (!placement.0.is_empty()).then(|| owners.collect()),
        after_failover: false,
        verdict: outcome.verdict,
        failing_hop: outcome.failing_hop().map(|index| index + 1),
        cause_hop: outcome.first_hop_to_repair().map(|index| index + 1),
        // It begins with a name, which keeps its letter case.
        summary: format!("{}.", clauses.summary),
        causes: clauses.causes.iter().map(cause_to_sentence).collect(),
        hops: outcome.hops.iter().enumerate().map(hop).collect(),
        message: outcome.error_message.clone(),
        fixes: Vec::new(),
        fixes_omitted: false,
        assumed: outcome.assumptions.iter().map(|one| wording.describe_assumption(one)).collect(),
        defaults: None,
        suspects: Vec::new(),
        kerberos_fix: None,
        question: None,
        error: None,
        next_question: None,
        warnings: Vec::new(),
        before: None,
    };
    let chain = DescribedChain {
        json,
        clauses,
        error_causes: Vec::new(),
        doubts,
        doubtful_defaults: Vec::new(),
        is_at_risk: false,
        is_cause_open: false,
        opens_no_session: wording.rejects_anonymous_session(),
    };
    wording.with_warnings(chain, &[])
}
