//! Lists the logon errors in a pasted text, which often has several messages, and chooses the one to explain.

use callboard_sim::call_chain::{ChainAnswer, ReportedError, Symptom};
use callboard_sim::model::service_type::ServiceType;

use super::causes::rank_causes;
use crate::reference::messages::find::search_messages;
use crate::reference::messages::logon::recognize;

/// Beyond so many sentences, a text is only searched as a whole.
const MAX_SENTENCES: usize = 100;

/// Returns the errors, the best match first. A text without any gives one of [`Symptom::Unknown`].
pub fn logon_errors_in(text: &str) -> Vec<ReportedError> {
    let best = recognize(text);
    if best.symptom == Symptom::Unknown {
        return vec![best];
    }
    let mut others = Vec::new();
    let mut found = search_messages(text);
    while !found.matches.is_empty() {
        others.push(found.logon_error(text));
        found.matches.remove(0);
    }
    // A specific message hides the general one that it contains, such as "Access is denied".
    let sentences = text.lines().flat_map(|line| line.split(". "));
    others.extend(sentences.take(MAX_SENTENCES).map(recognize));
    let mut errors = vec![best];
    for error in others.into_iter().filter(|error| error.symptom != Symptom::Unknown) {
        if !errors.iter().any(|known| (known.symptom, known.targets) == (error.symptom, error.targets)) {
            errors.push(error);
        }
    }
    errors.sort_by_key(is_dropped_connection);
    errors
}

/// Analysis Services refuses an anonymous caller by closing the connection, which says less than any other error.
fn is_dropped_connection(error: &ReportedError) -> bool {
    error.symptom == Symptom::Anonymous && error.targets == [ServiceType::AnalysisServices]
}

/// How well a chain supports one meaning of a message. An earlier field counts more.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Support {
    is_read: bool,
    /// Whether the chain gives the message as it is.
    gives_message: bool,
    has_simulated_cause: bool,
    /// False for a double hop on a chain of one call.
    fits_layout: bool,
}

/// Returns the best support that any chain has for an error; `None` if none has a cause of it.
pub fn support(error: &ReportedError, chains: &[ChainAnswer]) -> Option<Support> {
    let of_chain = |answer: &ChainAnswer| {
        let trace = answer.error_trace.as_ref()?;
        let causes = rank_causes(error, answer, trace);
        let first = causes.first()?;
        Some(Support {
            is_read: first.is_read(),
            gives_message: trace.simulated_at.is_some(),
            has_simulated_cause: first.is_simulated(),
            fits_layout: error.symptom != Symptom::Anonymous || trace.hops != [0],
        })
    };
    chains.iter().filter_map(of_chain).max()
}
