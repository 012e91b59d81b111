//! Chooses which of the messages in a text is the answer: the most specific one, and the first of a chain.

use std::cmp::Reverse;

use callboard_sim::call_chain::Symptom;
use callboard_sim::model::service_type::ServiceType;

use super::candidate::{Candidate, MatchRank};
use super::codes::ErrorCodeQuery;
use super::codes::has_phrase_with_codes;
use super::traits::MessageKind;
use super::words::{MessageWord, WordSet};
use super::{Code, Entry, entries};

/// "Login failed" comes before or after its reason, as the driver pleases.
const LOGIN_FAILED: Code = Code::Sql(18456);

/// An entry that yields to this one yields to a login that is refused for any reason.
const REFUSED_LOGIN: &str = "delegation:D-43";
/// Words that show a text to be the output of SQL Server, in which the order of the errors is evidence.
const OUTPUT_MARKS: [&str; 4] = ["msg", "severity", "microsoft", "sqlstate"];

/// A message in a text, with the entry that has its cause and its fix.
pub(super) struct Reading {
    pub(super) message: Candidate,
    /// The entry of its pair, that of its inner error, or its own.
    pub(super) entry: &'static Entry,
}

impl Reading {
    fn of(message: &Candidate, all: &[Candidate], query: &WordSet<'_>) -> Reading {
        let inner = message.inner.as_ref().filter(|_| !is_covered(message)).and_then(|inner| inner.entry);
        let entry = find_pair(message, inner.is_some(), all, query).or(inner).unwrap_or(message.entry);
        Reading { message: message.clone(), entry }
    }

    /// Whether the message's own advice is for another inner error than the one that it has.
    pub(super) fn is_own_advice_void(&self) -> bool {
        self.entry.id != self.message.entry.id || !is_covered(&self.message)
    }

    /// Whether this reading says all that another one does, and more.
    fn supersedes(&self, other: &Reading) -> bool {
        let id = other.message.entry.id;
        let has_inside = self.message.inner.as_ref().is_some_and(|inner| inner.is_among(&[id]));
        let accounts_for_it =
            (has_inside || self.entry.traits.inner.contains(&id)) && !other.goes_deeper_than(self);
        let is_preferred = [self.entry.id, self.message.entry.id]
            .iter()
            .any(|own| other.entry.traits.yields_to.contains(own))
            || self.proves_contact()
                && !other.proves_contact()
                && other.entry.traits.yields_to.contains(&REFUSED_LOGIN);
        id != self.message.entry.id && (accounts_for_it || self.goes_deeper_than(other) || is_preferred)
    }

    /// A refused login proves that the server was reached. Analysis Services only closes the connection.
    fn proves_contact(&self) -> bool {
        let mut meanings = self
            .message
            .entry
            .traits
            .symptoms
            .iter()
            .filter(|one| one.targets != [ServiceType::AnalysisServices]);
        meanings.any(|one| {
            matches!(one.symptom, Symptom::LoginFailed | Symptom::Anonymous | Symptom::UntrustedDomain)
        })
    }

    fn is_exact_text(&self) -> bool {
        self.message.is_full && matches!(self.message.rank, MatchRank::Text(_))
    }

    /// Whether this message is the inner error of another, and has an inner error or a detail of its own.
    fn goes_deeper_than(&self, other: &Reading) -> bool {
        other.entry.id == self.message.entry.id
            && (self.entry.id != other.entry.id || self.message.inner.is_some())
    }

    /// Whether it is an error that SQL Server reports in the order of cause and effect.
    fn is_of_chain(&self) -> bool {
        let Entry { codes, traits, .. } = self.message.entry;
        matches!(self.message.rank, MatchRank::Text(_))
            && codes.iter().any(|code| matches!(code, Code::Sql(_)))
            && !codes.contains(&LOGIN_FAILED)
            && !traits.covers_any
    }
}

fn is_covered(message: &Candidate) -> bool {
    let traits = &message.entry.traits;
    traits.covers_any || message.inner.as_ref().is_none_or(|inner| inner.is_among(traits.covers))
}

/// Finds the most specific entry about a message together with its inner error or another detail.
fn find_pair(
    outer: &Candidate,
    has_known_inner: bool,
    all: &[Candidate],
    query: &WordSet<'_>,
) -> Option<&'static Entry> {
    let has_inner = |pair: &Entry| {
        let wanted = pair.traits.inner;
        let is_beside = || all.iter().any(|other| wanted.contains(&other.entry.id));
        match &outer.inner {
            // A pair that only points to the next log gives way to any error that was pasted.
            Some(_) if wanted.is_empty() => !pair.wraps || !has_known_inner,
            Some(inner) => inner.is_among(wanted) || (outer.entry.traits.covers_any && is_beside()),
            None => wanted.is_empty() || is_beside(),
        }
    };
    let has_context = |pair: &Entry| {
        pair.context.is_empty()
            || query.has_any(pair.context)
            || pair.context.iter().any(|phrase| has_phrase_with_codes(query.words, phrase))
    };
    entries()
        .filter(|pair| pair.traits.outer.contains(&outer.entry.id) && has_inner(pair) && has_context(pair))
        .min_by_key(|pair| (pair.traits.inner.is_empty(), pair.context.is_empty()))
}

/// Reads each message, and puts the answer first.
pub(super) fn rank(found: &[Candidate], query: &[MessageWord<'_>], is_single_code: bool) -> Vec<Reading> {
    let words = WordSet::new(query);
    let readings = Vec::from_iter(found.iter().map(|message| Reading::of(message, found, &words)));
    // Two events can share a sentence. The stated number then says which one it is.
    let codes = ErrorCodeQuery::new(query);
    let is_lookalike = |one: &Candidate| {
        let is_numbered = one.entry.codes.iter().any(|code| matches!(code, Code::Event(..) | Code::Sql(_)));
        is_numbered
            && !codes.has_code_number(one.entry)
            && found.iter().any(|stated| {
                codes.states_number_of(stated.entry)
                    && one.words.iter().any(|word| stated.words.contains(word))
            })
    };
    let tier = |reading: &Reading| match reading.entry.traits.kind {
        // The meanings of one number do not wrap each other.
        kind if is_single_code && kind != MessageKind::Routine => (false, MessageKind::Cause),
        kind => {
            (is_lookalike(&reading.message) || readings.iter().any(|other| other.supersedes(reading)), kind)
        }
    };
    let tiers = Vec::from_iter(readings.iter().map(tier));
    let mut ranked = Vec::from_iter(tiers.into_iter().zip(readings));
    ranked.sort_by_key(|(tier, reading)| {
        let tie_break = reading.is_exact_text().then_some(reading.message.entry.id);
        (*tier, !reading.is_exact_text(), Reverse(reading.message.rank), tie_break)
    });
    let is_output = query.iter().any(|word| word.is_one_of(&OUTPUT_MARKS));
    if let Some((best_tier, _)) = ranked.first().filter(|(_, best)| is_output && best.is_of_chain()) {
        let chain =
            ranked.iter().enumerate().filter(|(_, (tier, one))| tier == best_tier && one.is_of_chain());
        let first = chain.min_by_key(|(_, (_, one))| one.message.words.first()).map_or(0, |(at, _)| at);
        ranked[..=first].rotate_right(1);
    }
    ranked.into_iter().map(|(_, reading)| reading).collect()
}
