//! The facts of an entry that decide when it is the answer. `messages/README.md` has their keys.

use callboard_sim::call_chain::Symptom;
use callboard_sim::model::service_type::ServiceType;

/// The relations of an entry to others, and the conditions of its advice.
#[derive(Debug, Clone, Copy)]
pub struct Traits {
    pub(crate) kind: MessageKind,
    /// The places at which the message quotes another error.
    pub carries: &'static [InnerPlace],
    /// The inner errors for which the entry's own advice is written.
    pub covers: &'static [&'static str],
    /// Whether its advice holds for any inner error.
    pub covers_any: bool,
    /// The outer messages, if the entry is about a pair.
    pub outer: &'static [&'static str],
    /// The inner errors of the pair: ids, or decimal numbers that have no entry.
    pub inner: &'static [&'static str],
    /// The entries that say more about the cause, if they are in the same text.
    pub yields_to: &'static [&'static str],
    /// Words that identify the message in any wording or language.
    pub phrases: &'static [&'static str],
    /// Words that identify it only in a text that is known to be a logon error.
    pub hints: &'static [&'static str],
    /// The meanings for `hop --error`. The first that fits counts.
    pub symptoms: &'static [LogonSymptom],
    pub reason: Option<StatedReason>,
    pub destructive: Option<DestructiveAdvice>,
}

/// The part that a message has among others, the most telling first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MessageKind {
    Cause,
    /// It says which operation failed, and another message says why.
    Wrapper,
    /// It only follows from an earlier error.
    Consequence,
    /// Healthy servers log it too.
    Routine,
}

#[derive(Debug, Clone, Copy)]
pub struct InnerPlace {
    pub numbering: Numbering,
    /// The words before the inner error.
    pub after: &'static [&'static str],
}

/// The list that a number at an [`InnerPlace`] is from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Numbering {
    Windows,
    /// That of Windows, in hexadecimal even without `0x`.
    Hex,
    Sql,
    /// That of a service. SQL Server exits with its own numbers, and with those of Windows.
    Service,
    /// That of a driver's network provider. Its own small number names no cause.
    Provider,
}

#[derive(Debug, Clone, Copy)]
pub struct LogonSymptom {
    pub symptom: Symptom,
    /// The kinds of service that give the message; empty for all.
    pub targets: &'static [ServiceType],
    /// The phrases of which the text must have one; empty if there is no condition.
    pub(crate) conditions: &'static [&'static str],
}

/// Marks a logon message that says why the logon failed. `hop --error` puts that first.
#[derive(Debug, Clone, Copy)]
pub struct StatedReason {
    /// The meaning for `hop --error`, unless a `symptom` of the text says more.
    pub family: LogonSymptom,
    /// The ids under which `hop` lists the same cause, with the names of a chain and a check.
    pub causes: &'static [&'static str],
}

/// Advice that forces, drops, deletes or evicts something. The entry's `check` confirms that it is needed.
#[derive(Debug, Clone, Copy)]
pub struct DestructiveAdvice {
    pub action: &'static str,
    /// The command for it; may be empty.
    pub command: &'static str,
    pub loss: &'static str,
}
