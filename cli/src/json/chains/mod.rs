//! The `chains` of `hops/1`: the typed results of `call_chain`, with their sentences and commands.

mod causes;
mod edits;
mod fixes;
mod steps;
pub(crate) mod wording;

use std::collections::BTreeMap;

use callboard_sim::call_chain::{ChainAnswer, ChainOutcome, ChainVerdict, HopOutcome, Route};
use callboard_sim::delegation::hop::Mechanism;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::placement::Placement;
use callboard_sim::verdict::ChainBreak;
use callboard_validator::written;
use schemars::JsonSchema;
use serde::Serialize;

pub use edits::EditV1;
pub use fixes::{FixStepV1, FixV1};

use super::hops::{StepV1, step};
use wording::Wording;

/// One chain of calls, in one placement of its roles.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct ChainV1 {
    /// The names of the client and the services.
    pub path: Vec<String>,
    /// Role to node: the first placement with this result, beginning with the stated one. Null if the chain
    /// uses no role.
    pub placement: Option<BTreeMap<String, String>>,
    /// Whether the roles are on other nodes than the estate states.
    pub after_failover: bool,
    /// Who arrives at the end: `as-user`, `as-service`, `as-stored-login`, `anonymous`, `refused` or
    /// `unknown`.
    pub verdict: &'static str,
    /// The first hop at which nobody or ANONYMOUS LOGON arrives; 1 is the first call.
    pub failing_hop: Option<usize>,
    /// The first hop to repair, which can be an earlier one.
    pub cause_hop: Option<usize>,
    /// The result in one sentence.
    pub summary: String,
    /// The reasons why the user does not arrive, the first to repair first.
    pub causes: Vec<String>,
    /// One element for each call.
    pub hops: Vec<ChainHopV1>,
    /// The error message that people see. With `as-service` they see it only if that account has no
    /// permission.
    pub message: Option<String>,
    /// Changes that make the chain work, each simulated, the safest first.
    pub fixes: Vec<FixV1>,
    /// Whether no fixes were searched for, because too many chains need one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub fixes_omitted: bool,
    /// The defaults that decide the result.
    pub assumed: Vec<String>,
    /// With `--kdc-update` or `--ntlm`: the result without that change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before: Option<ChainBeforeV1>,
    /// `verdict` as a type.
    #[serde(skip)]
    pub(crate) arrival: ChainVerdict,
    /// Whether the verdict is `anonymous` at a service that opens no session for such a caller.
    #[serde(skip)]
    pub(crate) opens_no_session: bool,
}

/// One call of a chain.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct ChainHopV1 {
    /// The client or service that calls.
    pub from: String,
    /// The service that is called.
    pub to: String,
    /// The computer that calls.
    pub from_computer: String,
    /// The computer that is called; for a clustered service, the owner node.
    pub to_computer: String,
    /// The SPN that the caller asks for; null if the call needs none.
    pub spn: Option<String>,
    /// `kerberos`, `ntlm` or `credssp`; `none` for a form or a SQL login, and behind the failing hop.
    pub protocol: &'static str,
    /// Whether the call stays within one computer.
    pub local: bool,
    /// The kind of delegation that is used or tried: `forwarded-tgt`, `s4u2proxy` or `s4u2self+s4u2proxy`.
    pub delegation: Option<&'static str>,
    /// An account, a login, `NT AUTHORITY\ANONYMOUS LOGON`, or null for nobody.
    pub arrives_as: Option<String>,
    /// The rules that decide the hop.
    pub rules: Vec<&'static str>,
    /// The exchanges, in order.
    pub steps: Vec<StepV1>,
}

/// The result of a chain before a change to the domain.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct ChainBeforeV1 {
    /// Who arrives at the end.
    pub verdict: &'static str,
    /// The protocol of each hop.
    pub protocols: Vec<&'static str>,
    /// Whether the change alters the verdict or a protocol.
    pub changes: bool,
    /// `verdict` as a type.
    #[serde(skip)]
    pub(crate) arrival: ChainVerdict,
}

/// A chain that works today and not after a failover.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub struct BrokenChainV1 {
    /// The single faults that can lead to it, as lines of a script. Empty if it takes a move or several
    /// faults.
    pub faults: Vec<String>,
    /// The chain after the failover. `hop` has its fixes.
    pub chain: ChainV1,
}

impl BrokenChainV1 {
    pub(super) fn of(estate: &Estate, ChainBreak { change, faults }: &ChainBreak) -> BrokenChainV1 {
        let chain = ChainV1::without_fixes(estate, &change.route, &change.placement, &change.outcome);
        BrokenChainV1 {
            faults: faults.iter().map(|fault| written::line(estate, fault)).collect(),
            chain: ChainV1 { after_failover: true, ..chain },
        }
    }
}

impl ChainV1 {
    /// Words one result of [`callboard_sim::call_chain::answers`].
    pub fn of(estate: &Estate, answer: &ChainAnswer) -> ChainV1 {
        let ChainAnswer { route, placement, outcome, .. } = answer;
        let before = answer.before.as_ref().map(|before| ChainBeforeV1 {
            verdict: before.verdict.name(),
            protocols: before.hops.iter().map(|hop| hop.protocol.name()).collect(),
            changes: !before.behaves_like(outcome),
            arrival: before.verdict,
        });
        ChainV1 {
            after_failover: !answer.is_stated,
            fixes: answer.fixes.iter().flatten().map(|fix| FixV1::of(answer, fix)).collect(),
            fixes_omitted: answer.fixes.is_none(),
            before,
            ..ChainV1::without_fixes(estate, route, placement, outcome)
        }
    }

    /// Words one result of [`callboard_sim::call_chain::follow`].
    pub fn without_fixes(
        estate: &Estate,
        route: &Route,
        placement: &Placement,
        outcome: &ChainOutcome,
    ) -> ChainV1 {
        let wording = Wording { route, placement, outcome };
        let owners = placement.0.iter();
        let owners = owners.map(|(role, node)| {
            (estate.groups[*role].name.clone(), estate.cluster.nodes[*node].name.clone())
        });
        let hop = |(index, hop): (usize, &HopOutcome)| ChainHopV1 {
            from: route.origin_name(index).to_owned(),
            to: route.legs[index].service.name.clone(),
            from_computer: hop.from_computer.clone(),
            to_computer: hop.to_computer.clone(),
            spn: hop.spn.clone(),
            protocol: hop.protocol.name(),
            local: hop.is_local,
            delegation: hop.mechanism.map(Mechanism::name),
            arrives_as: hop.arrives_as.clone(),
            rules: hop.rules.clone(),
            steps: hop.steps.iter().map(step).collect(),
        };
        ChainV1 {
            path: route.path().map(str::to_owned).collect(),
            placement: (!placement.0.is_empty()).then(|| owners.collect()),
            after_failover: false,
            verdict: outcome.verdict.name(),
            failing_hop: outcome.failing_hop().map(|index| index + 1),
            cause_hop: outcome.cause_hop().map(|index| index + 1),
            summary: wording.summary(),
            causes: outcome.causes.iter().map(|cause| wording.cause(cause)).collect(),
            hops: outcome.hops.iter().enumerate().map(hop).collect(),
            message: outcome.message.clone(),
            fixes: Vec::new(),
            fixes_omitted: false,
            assumed: outcome.assumptions.iter().map(|one| wording.assumption(one)).collect(),
            before: None,
            arrival: outcome.verdict,
            opens_no_session: wording.opens_no_session(),
        }
    }
}
