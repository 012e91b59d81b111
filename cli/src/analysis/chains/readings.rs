//! Lists the logon errors in a pasted text, which often has several messages.

use callboard_sim::call_chain::{ReportedError, Symptom};
use callboard_sim::model::service_type::ServiceType;

use crate::reference::messages::find::search_messages;
use crate::reference::messages::logon::recognize;

/// Beyond so many sentences, a text is only searched as a whole.
const MAX_SENTENCES: usize = 100;

/// Returns the errors, the best match first. A text without any gives one of [`Symptom::Unknown`].
pub(crate) fn logon_errors_in(text: &str) -> Vec<ReportedError> {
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
