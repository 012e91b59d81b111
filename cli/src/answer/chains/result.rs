//! Fills the JSON types of a chain of calls with its result and the sentences about it.

use callboard_sim::call_chain::{
    CallChainOutcome, CallRoute, ChainAnswer, ChainAssumption, ChainRegression, HopOutcome, RouteChange,
    ServiceChange,
};
use callboard_sim::delegation::hop::Mechanism;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_sim::verdict::CallChainBreak;
use callboard_validator::written;

use super::fixes::fix_to_json;
use super::wording::CallChainDescriber;
use crate::json::chains::{BrokenChainV1, ChainBaselineV1, ChainHopV1, ChainV1};
use crate::json::hops::protocol_exchange_to_json;

pub(crate) fn from_break(estate: &Estate, broken: &CallChainBreak) -> BrokenChainV1 {
    BrokenChainV1 {
        faults: broken.causing_faults.iter().map(|fault| written::describe_fault(estate, fault)).collect(),
        chain: ChainV1 { after_failover: true, ..from_regression(estate, &broken.regression) },
    }
}

pub(crate) fn from_regression(estate: &Estate, change: &ChainRegression) -> ChainV1 {
    from_outcome(estate, &change.route, &change.owners_after_failover, &change.outcome_after_failover)
}

/// Converts the result of a chain of calls to JSON, with its sentences and fixes.
pub(crate) fn from_answer(estate: &Estate, answer: &ChainAnswer) -> ChainV1 {
    let ChainAnswer { route, role_placement: placement, outcome, .. } = answer;
    let before = answer.baseline_outcome.as_ref().map(|before| ChainBaselineV1 {
        verdict: before.verdict.name(),
        protocols: before.hops.iter().map(|hop| hop.protocol.name()).collect(),
        changes: !before.same_verdict_and_protocols(outcome),
        arrival: before.verdict,
    });
    let wording = CallChainDescriber { call_route: route, role_placement: placement, outcome };
    let defaults: Option<Vec<_>> = answer
        .deciding_defaults
        .as_ref()
        .map(|all| all.iter().map(|one| wording.describe_default(one)).collect());
    let mut assumed: Vec<String> = defaults.iter().flatten().map(|default| default.assumed.clone()).collect();
    for text in other_assumptions(answer).map(|assumption| wording.describe_assumption(assumption)) {
        if !assumed.iter().any(|known| known.starts_with(&text)) {
            assumed.push(text);
        }
    }
    ChainV1 {
        assumed,
        defaults,
        suspects: wording.list_suspects(),
        after_failover: !answer.is_placement_from_estate,
        fixes: answer.fixes.iter().flatten().map(|fix| fix_to_json(answer, fix)).collect(),
        fixes_omitted: answer.fixes.is_none(),
        before,
        ..from_outcome(estate, route, placement, outcome)
    }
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

/// Converts the simulated outcome of a chain of calls to JSON, without fixes.
fn from_outcome(
    estate: &Estate,
    route: &CallRoute,
    placement: &RolePlacement,
    outcome: &CallChainOutcome,
) -> ChainV1 {
    let wording = CallChainDescriber { call_route: route, role_placement: placement, outcome };
    let owners = placement.0.iter();
    let owners = owners
        .map(|(role, node)| (estate.groups[*role].name.clone(), estate.cluster.nodes[*node].name.clone()));
    let hop = |(index, hop): (usize, &HopOutcome)| ChainHopV1 {
        from: route.caller_name(index).to_owned(),
        to: route.legs[index].service.name.clone(),
        from_computer: hop.from_computer.clone(),
        to_computer: hop.to_computer.clone(),
        spn: hop.spn.clone(),
        protocol: hop.protocol.name(),
        over: hop.protocol,
        local: hop.is_local,
        delegation: hop.delegation_mechanism.map(Mechanism::name),
        arrives_as: hop.authenticated_account.clone(),
        rules: hop.rule_ids.clone(),
        steps: hop.auth_steps.iter().map(protocol_exchange_to_json).collect(),
    };
    ChainV1 {
        path: route.client_and_service_names().map(str::to_owned).collect(),
        placement: (!placement.0.is_empty()).then(|| owners.collect()),
        after_failover: false,
        verdict: outcome.verdict.name(),
        failing_hop: outcome.failing_hop().map(|index| index + 1),
        cause_hop: outcome.first_hop_to_repair().map(|index| index + 1),
        summary: wording.summarize_outcome(),
        causes: outcome.failure_causes.iter().map(|cause| wording.describe_cause(cause)).collect(),
        hops: outcome.hops.iter().enumerate().map(hop).collect(),
        message: outcome.error_message.clone(),
        fixes: Vec::new(),
        fixes_omitted: false,
        assumed: outcome.assumptions.iter().map(|one| wording.describe_assumption(one)).collect(),
        defaults: None,
        suspects: Vec::new(),
        disputed: outcome
            .assumptions
            .iter()
            .find(|one| matches!(one, ChainAssumption::DefaultKeepsRc4(_)))
            .map(|one| {
                format!(
                    "whether {}; Microsoft says so, and one published measurement found the opposite",
                    wording.describe_assumption(one)
                )
            }),
        before: None,
        arrival: outcome.verdict,
        opens_no_session: wording.rejects_anonymous_session(),
    }
}
