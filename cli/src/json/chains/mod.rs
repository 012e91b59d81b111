//! The `chains` field of `hops/1`: the authentication result of each chain of calls (client to service to
//! service), with explanations and fixes.

pub(crate) mod edits;

use std::collections::BTreeMap;

use callboard_sim::call_chain::{ChainVerdict, HopProtocol};
use schemars::JsonSchema;
use serde::Serialize;

pub(crate) use edits::EstateEditV1;

use super::hops::ProtocolExchangeV1;

/// The result of one chain of calls from a client through services, for one placement of its roles.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct ChainV1 {
    /// The names of the chain's client and services, in call order.
    pub path: Vec<String>,
    /// The owner node of each role that the chain of service calls uses; null if it uses none. If several
    /// placements give this result, it is the first one tried, starting with the placement in the estate.
    pub placement: Option<BTreeMap<String, String>>,
    /// Whether this result is for roles that have moved away from the owner nodes that the estate states.
    pub after_failover: bool,
    /// The identity that the last service sees: `as-user`, `as-service`, `as-stored-login`, `anonymous`,
    /// `refused` or `unknown`.
    #[serde(serialize_with = "super::keyword::serialize")]
    #[schemars(with = "String")]
    pub verdict: ChainVerdict,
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
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub fixes_omitted: bool,
    /// The settings that the estate omits and for which callboard assumed defaults, if they decide the result
    /// of this chain of service calls or its recommended fix.
    pub assumed: Vec<String>,
    /// The keys that the estate leaves out and of which another value would change the result, the likeliest first.
    /// Null if they were not searched for: after a fault, or because the estate has too many chains.
    pub defaults: Option<Vec<ChainDefaultV1>>,
    /// For a chain that works, what no key states and can still make it fail, the likeliest first.
    pub suspects: Vec<String>,
    /// For a chain that works with NTLM, the safest change with which it uses Kerberos.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kerberos_fix: Option<ChainFixV1>,
    /// The key that the estate must state before a further fix is offered, such as one that moves an SPN.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub question: Option<ChainQuestionV1>,
    /// The causes of the message of `--error`, if it can be about this chain.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<ChainErrorV1>,
    /// With `--error`, the question that narrows down the causes, or that the fix rests on.
    /// `--answer` takes its output.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_question: Option<NextQuestionV1>,
    /// The faults that were read and are not among the causes, such as the findings of SQLCHECK.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
    /// The chain's result without the domain change of `--kdc-update` or `--ntlm`; missing without those
    /// options.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before: Option<ChainBaselineV1>,
}

/// A fact that a fix waits for.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct ChainQuestionV1 {
    /// The key that states it.
    pub key: &'static str,
    /// The fact, and why it is needed.
    pub text: String,
    /// A command that shows it, and changes nothing.
    pub command: String,
    /// The computer on which to run it; null for any that has the Active Directory module.
    pub run_on: Option<String>,
}

/// A block of commands that reads facts about a chain of calls, and changes nothing.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct NextQuestionV1 {
    /// `directory`, `protocol` or `names`.
    pub id: &'static str,
    /// What it reads, and where to run it.
    pub text: String,
    /// The lines to paste.
    pub command: String,
    /// The computer on which to run it; null for any in the domain.
    pub run_on: Option<String>,
    /// Whether it calls the script that `hop --collector` writes.
    pub needs_collector: bool,
}

/// The bearing of an error message on a chain of calls.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct ChainErrorV1 {
    /// The numbers of the calls that it can be about, from 1.
    pub hops: Vec<usize>,
    /// Whether the chain gives it as the estate and its defaults have it. Only then, or if a cause is proved,
    /// does the chain have `fixes`.
    pub simulated: bool,
    /// The causes that would give it, the likeliest first. Empty for a message that callboard does not know.
    pub causes: Vec<ErrorCauseV1>,
    /// The faults that the estate states, and that would give another message.
    pub other_faults: Vec<String>,
}

/// A possible cause of an error message.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct ErrorCauseV1 {
    /// The key whose value gives the message or, without a `table`, the name of a cause that no key states.
    pub id: &'static str,
    /// The estate table of the key, as in `defaults`; null if the cause was not simulated.
    pub table: Option<&'static str>,
    /// The `name` of that table, if it has one; for `searched-spns`, the SPN.
    pub name: Option<String>,
    /// The position, from 1, of a `[[call]]` or a `[[directory.trust]]`.
    pub number: Option<usize>,
    /// The number of the call that would give the message, from 1.
    pub hop: usize,
    /// The cause in words.
    pub text: String,
    /// The command that confirms it, and changes nothing; empty if the message itself states the cause.
    pub command: String,
    /// The computer on which to run it; null for any that has the Active Directory module.
    pub run_on: Option<String>,
    /// The message that the simulation gives with this cause, if any.
    pub message: Option<String>,
    /// The cure once it is confirmed. Of the simulated causes, only the likeliest has one.
    pub cure: Option<String>,
    /// The output of `command` that confirms the cause.
    pub confirmed_by: &'static str,
    /// The risks of that cure.
    pub cautions: Vec<String>,
    /// Whether the estate states the cause, and no usual value of an unread setting would remove it.
    #[serde(rename = "stated")]
    pub is_stated: bool,
}

/// A key that the estate leaves out, and whose default decides the result of a chain of calls.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct ChainDefaultV1 {
    /// The estate table that would hold the key, as in the `edits` of a fix, or `directory`.
    pub table: &'static str,
    /// The `name` of that table, if it has one; for `searched-spns`, the SPN.
    pub name: Option<String>,
    /// The position, from 1, of a `[[call]]` or a `[[directory.trust]]`; null for a direction of a trust that has no
    /// table.
    pub number: Option<usize>,
    /// The key.
    pub key: &'static str,
    /// The default, as it is listed in `assumed`.
    pub assumed: String,
    /// The verdict with the likeliest other value.
    pub otherwise: &'static str,
    /// Whether another value changes the verdict. If not, it removes a cause or changes a protocol.
    pub changes_verdict: bool,
    /// A command that shows the real value, and changes nothing.
    pub command: String,
    /// The computer on which to run it; null for any that has the Active Directory module.
    pub run_on: Option<String>,
}

/// One call, from a client or service to the next service, in a chain of calls.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct ChainHopV1 {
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
    /// login, and for calls after the failing one; `unknown` where no source or fact says which it is.
    #[serde(serialize_with = "super::keyword::serialize")]
    #[schemars(with = "String")]
    pub protocol: HopProtocol,
    /// The reason why a logon from another computer uses NTLM.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ntlm_reason: Option<String>,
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
pub(crate) struct ChainBaselineV1 {
    /// The chain's verdict before the domain change, such as `as-user`.
    #[serde(serialize_with = "super::keyword::serialize")]
    #[schemars(with = "String")]
    pub verdict: ChainVerdict,
    /// The authentication protocol of each call before the domain change.
    pub protocols: Vec<&'static str>,
    /// Whether the simulated domain change alters the chain's verdict or the protocol of a call.
    pub changes: bool,
}

/// A chain of calls that works with the current owner nodes, but not after a failover.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct BrokenChainV1 {
    /// The single faults that can cause the failover, as lines of a scenario script. Empty if it takes a move
    /// or several faults.
    pub faults: Vec<String>,
    /// The authentication result of the chain of service calls after the failover. It has no suggested fixes;
    /// `callboard hop` lists those.
    pub chain: ChainV1,
}

/// A set of configuration changes that makes a broken chain of calls work.
#[derive(Debug, Clone, Serialize, JsonSchema)]
#[schemars(rename = "FixV1")]
pub(crate) struct ChainFixV1 {
    /// A description of all changes of the fix, in sentences.
    pub change: String,
    /// The PowerShell commands of all steps; null if there are none. A command without a comment can run on
    /// any computer that has the Active Directory module.
    pub powershell: Option<String>,
    /// The chain's simulated verdict after the fix.
    pub verdict: &'static str,
    /// The account or login that the last service sees after the fix.
    pub arrives_as: Option<String>,
    /// Whether the fix uses unconstrained delegation, CredSSP or RC4, removes a protection from an account,
    /// widens a trust, or lets a server delegate to a domain controller.
    pub weakens_security: bool,
    /// The risks and side effects of the fix, in sentences.
    pub cautions: Vec<String>,
    /// The people who may make the changes.
    pub who: Vec<String>,
    /// The individual changes of the fix, in order, with those that keep other chains working.
    pub steps: Vec<FixStepV1>,
    /// The restarts and ticket purges that make the changes take effect.
    pub afterwards: Option<String>,
    /// The other chains that would be worse off after the fix, each as the names of its client and
    /// services.
    pub breaks: Vec<Vec<String>>,
    /// The changes of the fix as edits of the estate file.
    pub edits: Vec<EstateEditV1>,
    /// The unread facts with whose other values the fix would not work, the likeliest first. Only the first fix has them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rests_on: Vec<ChainQuestionV1>,
}

/// One configuration change in the fix for a chain of calls.
#[derive(Debug, Clone, Serialize, JsonSchema)]
pub(crate) struct FixStepV1 {
    /// A description of the change, in a sentence.
    pub change: String,
    /// The PowerShell commands for the change, one per line; empty if it is made in a program's settings or a
    /// file.
    pub commands: Vec<String>,
    /// The people who may make the change.
    pub who: String,
}
