//! The `chains` field of `hops/1`: the authentication result of each chain of calls (client to service to
//! service), with explanations and fixes.

mod causes;
mod edits;
mod fixes;
mod steps;
pub(crate) mod wording;

use std::collections::BTreeMap;

use callboard_sim::call_chain::{
    CallChainOutcome, CallRoute, ChainAnswer, ChainAssumption, ChainVerdict, HopOutcome,
};
use callboard_sim::delegation::hop::Mechanism;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_sim::verdict::CallChainBreak;
use callboard_validator::written;
use schemars::JsonSchema;
use serde::Serialize;

pub use edits::EstateEditV1;
pub use fixes::{ChainFixV1, FixStepV1};

use super::hops::{ProtocolExchangeV1, protocol_exchange_to_json};
use wording::CallChainDescriber;

/// The result of one chain of calls from a client through services, for one placement of its roles.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct ChainV1 {
    /// The names of the chain's client and services, in call order.
    pub path: Vec<String>,
    /// The owner node of each role that the chain of service calls uses; null if it uses none. If several
    /// placements give this result, it is the first one tried, starting with the placement in the estate.
    pub placement: Option<BTreeMap<String, String>>,
    /// Whether this result is for roles that have moved away from the owner nodes that the estate states.
    pub after_failover: bool,
    /// The identity that the last service sees: `as-user`, `as-service`, `as-stored-login`, `anonymous`,
    /// `refused` or `unknown`.
    pub verdict: &'static str,
    /// The number of the first call that is refused or arrives as ANONYMOUS LOGON, from 1.
    pub failing_hop: Option<usize>,
    /// The number of the first call in the chain that needs a configuration fix. It can precede the call that
    /// fails.
    pub cause_hop: Option<usize>,
    /// The chain's result in one sentence.
    pub summary: String,
    /// The reasons why the user's identity does not reach the last service, in the order in which to fix
    /// them.
    pub causes: Vec<String>,
    /// The result of each call of the chain, in order.
    pub hops: Vec<ChainHopV1>,
    /// The error message that users see. If the last service sees a service account instead of the user
    /// (`as-service`), they see it only if that account has no permission.
    pub message: Option<String>,
    /// Changes that make the chain work, each simulated, the safest first.
    pub fixes: Vec<ChainFixV1>,
    /// Whether the search for fixes was skipped, because too many chains of calls are broken.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub fixes_omitted: bool,
    /// The settings that the estate omits and for which callboard assumed defaults, if they decide the result
    /// of this chain of service calls or its recommended fix.
    pub assumed: Vec<String>,
    /// The chain's result without the domain change of `--kdc-update` or `--ntlm`; missing without those
    /// options.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before: Option<ChainBaselineV1>,
    /// The authentication result of the chain of service calls. It is the typed form of the `verdict` string.
    #[serde(skip)]
    pub(crate) arrival: ChainVerdict,
    /// Whether the call arrives without credentials at a service that rejects anonymous callers outright.
    #[serde(skip)]
    pub(crate) opens_no_session: bool,
}

/// One call, from a client or service to the next service, in a chain of calls.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct ChainHopV1 {
    /// The client or service that makes the call.
    pub from: String,
    /// The service that is called.
    pub to: String,
    /// The computer from which the call is made.
    pub from_computer: String,
    /// The computer that is called; for a clustered service, the owner node.
    pub to_computer: String,
    /// The SPN that the caller asks for; null if the call needs none.
    pub spn: Option<String>,
    /// The authentication protocol: `kerberos`, `ntlm` or `credssp`. It is `none` for a web form or a SQL
    /// login, and for calls after the failing one.
    pub protocol: &'static str,
    /// Whether the call stays within one computer.
    pub local: bool,
    /// The kind of delegation that is used or tried: `forwarded-tgt`, `s4u2proxy` or `s4u2self+s4u2proxy`.
    pub delegation: Option<&'static str>,
    /// The identity that the called service sees: an account, a login or `NT AUTHORITY\ANONYMOUS LOGON`; null
    /// if the call does not arrive.
    pub arrives_as: Option<String>,
    /// The ids of the Kerberos and NTLM rules that decide the result of this call to a service.
    pub rules: Vec<&'static str>,
    /// The protocol exchanges of the call, in order.
    pub steps: Vec<ProtocolExchangeV1>,
}

/// The result of a chain of calls without the domain change that `--kdc-update` or `--ntlm` simulates.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "ChainBeforeV1")]
pub struct ChainBaselineV1 {
    /// The chain's verdict before the domain change, such as `as-user`.
    pub verdict: &'static str,
    /// The authentication protocol of each call before the domain change.
    pub protocols: Vec<&'static str>,
    /// Whether the simulated domain change alters the chain's verdict or the protocol of a call.
    pub changes: bool,
    /// The authentication result before the simulated change to the domain. It is the typed form of the
    /// `verdict` string.
    #[serde(skip)]
    pub(crate) arrival: ChainVerdict,
}

/// A chain of calls that works with the current owner nodes, but not after a failover.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct BrokenChainV1 {
    /// The single faults that can cause the failover, as lines of a scenario script. Empty if it takes a move
    /// or several faults.
    pub faults: Vec<String>,
    /// The authentication result of the chain of service calls after the failover. It has no suggested fixes;
    /// `callboard hop` lists those.
    pub chain: ChainV1,
}

impl BrokenChainV1 {
    pub(super) fn from_broken_chain(
        estate: &Estate,
        CallChainBreak { regression: change, causing_faults: faults }: &CallChainBreak,
    ) -> BrokenChainV1 {
        let chain = ChainV1::from_outcome(
            estate,
            &change.route,
            &change.owners_after_failover,
            &change.outcome_after_failover,
        );
        BrokenChainV1 {
            faults: faults.iter().map(|fault| written::describe_fault(estate, fault)).collect(),
            chain: ChainV1 { after_failover: true, ..chain },
        }
    }
}

impl ChainV1 {
    /// Converts the result of a chain of calls to JSON, with its sentences and fixes.
    pub(crate) fn from_answer(estate: &Estate, answer: &ChainAnswer) -> ChainV1 {
        let ChainAnswer { route, role_placement: placement, outcome, .. } = answer;
        let before = answer.baseline_outcome.as_ref().map(|before| ChainBaselineV1 {
            verdict: before.verdict.name(),
            protocols: before.hops.iter().map(|hop| hop.protocol.name()).collect(),
            changes: !before.same_verdict_and_protocols(outcome),
            arrival: before.verdict,
        });
        // The recommended fix can rely on an SPN that the failing chain never got far enough to need.
        let best_fix = answer.fixes.iter().flatten().next();
        let spns_for_fix =
            best_fix.iter().flat_map(|fix| &fix.outcome_after_fix.assumptions).filter(|assumption| {
                matches!(assumption, ChainAssumption::AccountHasServiceSpns { .. })
                    && !outcome.assumptions.contains(assumption)
            });
        let wording = CallChainDescriber { call_route: route, role_placement: placement, outcome };
        let assumptions = outcome.assumptions.iter().chain(spns_for_fix);
        ChainV1 {
            assumed: assumptions.map(|assumption| wording.describe_assumption(assumption)).collect(),
            after_failover: !answer.is_placement_from_estate,
            fixes: answer.fixes.iter().flatten().map(|fix| ChainFixV1::from_fix(answer, fix)).collect(),
            fixes_omitted: answer.fixes.is_none(),
            before,
            ..ChainV1::from_outcome(estate, route, placement, outcome)
        }
    }

    /// Converts the simulated outcome of a chain of calls to JSON, without fixes.
    pub(crate) fn from_outcome(
        estate: &Estate,
        route: &CallRoute,
        placement: &RolePlacement,
        outcome: &CallChainOutcome,
    ) -> ChainV1 {
        let wording = CallChainDescriber { call_route: route, role_placement: placement, outcome };
        let owners = placement.0.iter();
        let owners = owners.map(|(role, node)| {
            (estate.groups[*role].name.clone(), estate.cluster.nodes[*node].name.clone())
        });
        let hop = |(index, hop): (usize, &HopOutcome)| ChainHopV1 {
            from: route.caller_name(index).to_owned(),
            to: route.legs[index].service.name.clone(),
            from_computer: hop.from_computer.clone(),
            to_computer: hop.to_computer.clone(),
            spn: hop.spn.clone(),
            protocol: hop.protocol.name(),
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
            before: None,
            arrival: outcome.verdict,
            opens_no_session: wording.rejects_anonymous_session(),
        }
    }
}
