//! A chain of calls in words: its entry in JSON, and the clauses and facts that only answers and pages need.

use callboard_sim::call_chain::{ChainFault, Odds};
use callboard_sim::model::logon_check::CheckKind;

use crate::json::chains::{ChainDefaultV1, ChainV1, ErrorCauseV1};
use crate::json::parts::{CommandV1, StepV1};

#[derive(Debug, Clone)]
pub(crate) struct DescribedChain {
    pub(crate) json: ChainV1,
    pub(crate) clauses: ChainClauses,
    /// The causes of the message of `--error`, the likeliest first.
    pub(crate) error_causes: Vec<DescribedCause>,
    /// The assumptions against which the estate or a source speaks.
    pub(crate) doubts: Vec<String>,
    /// The defaults that are often wrong, worded without their keys.
    pub(crate) doubtful_defaults: Vec<ChainDefaultV1>,
    /// Whether one of the warnings may stop the logon.
    pub(crate) is_at_risk: bool,
    /// Whether the call arrives without credentials at a service that rejects anonymous callers outright.
    pub(crate) opens_no_session: bool,
    /// Whether the next question is about the cause, and not only about what the fix rests on.
    pub(crate) is_cause_open: bool,
}

/// The clauses from which both the sentences of a [`ChainV1`] and the statements of an answer are drawn.
#[derive(Debug, Clone, Default)]
pub(crate) struct ChainClauses {
    pub(crate) summary: String,
    /// The causes, each with the command that settles it, if there is one.
    pub(crate) causes: Vec<FaultClause>,
    pub(crate) fixes: Vec<FixClauses>,
    pub(crate) kerberos_fix: Option<FixClauses>,
    /// The faults that would give another message than that of `--error`.
    pub(crate) other_faults: Vec<FaultClause>,
    /// The failed checks that stop the chain.
    pub(crate) failed_checks: Vec<ErrorCauseV1>,
    /// Whether the safest fix is held back until a port is known.
    pub(crate) awaits_port: bool,
    /// Whether an undocumented behavior or a missing fact is among the causes.
    pub(crate) has_doubt: bool,
    /// Whether only the collector can settle one of the causes.
    pub(crate) needs_collector: bool,
}

/// A fault of a chain in words, and how far the estate shows it.
#[derive(Debug, Clone)]
pub(crate) struct FaultClause {
    pub(crate) fault: ChainFault,
    pub(crate) text: String,
    /// The command that settles it, if it is a doubt.
    pub(crate) command: Option<CommandV1>,
    pub(crate) is_read: bool,
    pub(crate) is_fact: bool,
}

/// The clauses behind a [`ChainFixV1`].
#[derive(Debug, Clone)]
pub(crate) struct FixClauses {
    /// The changes, followed by the restarts and ticket purges.
    pub(crate) steps: Vec<StepV1>,
    /// All changes in one clause.
    pub(crate) change: String,
    pub(crate) result: String,
    pub(crate) cautions: Vec<String>,
    pub(crate) who: Vec<String>,
    pub(crate) premises: Vec<PremiseClauses>,
    pub(crate) allows_protocol_transition: bool,
}

/// An unread fact on which a fix rests.
#[derive(Debug, Clone)]
pub(crate) struct PremiseClauses {
    /// Its kind in a few words.
    pub(crate) noun: &'static str,
    pub(crate) odds: Odds,
    pub(crate) assumed: String,
    /// The output of the command that confirms the assumption, where a reader would expect the opposite.
    pub(crate) good_output: Option<&'static str>,
    pub(crate) command: String,
    pub(crate) run_on: Option<String>,
}

/// A possible cause of an error message, with the facts by which an answer weighs it.
#[derive(Debug, Clone)]
pub(crate) struct DescribedCause {
    pub(crate) json: ErrorCauseV1,
    pub(crate) kind: CauseKind,
    pub(crate) odds: Odds,
    /// Whether the estate states the wrong setting, which may still be the cause only on a condition.
    pub(crate) is_read: bool,
    /// The risks of its cure.
    pub(crate) caution_clauses: Vec<String>,
}

/// What settles a cause of an error message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CauseKind {
    /// A key with which the chain gives the message as it is, so that the chain's fixes are for this cause.
    Simulated,
    /// A key that would have to differ from its default.
    Key,
    Check(Option<CheckKind>),
    /// The message itself.
    Message,
}
