//! Reads `guide.toml`, and says which of its questions finds each fault.

use callboard_sim::call_chain::ChainFault;
use serde::{Deserialize, Serialize};

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Guide {
    #[serde(rename(deserialize = "check"))]
    checks: Vec<CheckText>,
    #[serde(rename(deserialize = "term"))]
    terms: Vec<Term>,
    #[serde(rename(deserialize = "case"))]
    cases: Vec<Case>,
}

/// One of the questions with which a learner finds the cause of any failure.
#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Check {
    Hops,
    Ticket,
    Key,
    Delegation,
    User,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct CheckText {
    id: Check,
    question: String,
    rule: String,
    symptom: String,
    command: String,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct Term {
    name: String,
    says: String,
}

/// A failure that no chain of the lab has.
#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct Case {
    story: String,
    answer: String,
}

impl Guide {
    /// Reads the guide, and sorts the further terms of the lesson among its own.
    pub(super) fn with_terms(terms: &[(String, String)]) -> Result<Guide, String> {
        let mut guide: Guide =
            toml::from_str(include_str!("guide.toml")).map_err(|error| error.to_string())?;
        guide.terms.extend(terms.iter().cloned().map(|(name, says)| Term { name, says }));
        guide.terms.sort_by_key(|term| term.name.to_lowercase());
        guide.terms.dedup_by_key(|term| term.name.to_lowercase());
        Ok(guide)
    }
}

impl Check {
    pub(super) fn that_finds(fault: &ChainFault) -> Check {
        match fault {
            ChainFault::NoKerberos(_) | ChainFault::NoProtocolTransition { .. } => Check::Ticket,
            ChainFault::WrongDecryptionKey { .. } => Check::Key,
            ChainFault::TgtWithheld { reason: Some(_), .. }
            | ChainFault::SensitiveAccount { .. }
            | ChainFault::InProtectedUsers { .. } => Check::User,
            _ => Check::Delegation,
        }
    }
}
