//! Tests the data of the symptoms against their own examples.

use super::recognize::{Description, Recognition};
use super::similarity::{Class, INDEX};
use super::vocabulary::VOCABULARY;
use super::{Complaint, all_causes};
use crate::reference::messages::entries;

/// Lists the examples that get a wrong answer once they are left out of the data, the patterns that no example needs,
/// the stems that two terms share, and the names that lead nowhere.
pub fn audit_symptoms() -> Vec<String> {
    let mut faults = VOCABULARY.shared_stems();
    let mut unneeded = Vec::from_iter(Complaint::all().iter().flat_map(|one| &one.patterns));
    for (at, &(class, text)) in INDEX.examples.iter().enumerate() {
        let description = Description::read(text, Some(at));
        if !is_right(class, text, description.as_ref().map(|one| one.decide(None))) {
            faults.push(format!("wrong answer: {text}"));
        } else if let Some(description) = description {
            unneeded.retain(|pattern| {
                !pattern.matches(&description.terms)
                    || is_right(class, text, Some(description.decide(Some(*pattern))))
            });
        }
    }
    faults.extend(unneeded.iter().map(|pattern| format!("no example needs: {}", pattern.text)));
    faults.extend(
        all_causes()
            .filter(|one| one.advice().is_none_or(|text| text.is_empty()))
            .map(|one| format!("no advice: {}", one.id)),
    );
    faults.extend(unknown_names().into_iter().map(|name| format!("unknown name: {name}")));
    faults
}

fn is_right(class: Class, text: &str, answer: Option<Recognition>) -> bool {
    let own = match class {
        Class::Symptom(at) => &Complaint::all()[at],
        Class::Unlisted => return matches!(answer, Some(Recognition::Choice(_))),
        Class::OtherSubject => return answer.is_none(),
    };
    match answer {
        Some(Recognition::Sure(one)) => one.name == own.name,
        Some(Recognition::Choice(offered)) => {
            own.vague.iter().any(|one| one == text) && offered.iter().any(|one| one.name == own.name)
        }
        None => false,
    }
}

fn unknown_names() -> Vec<&'static String> {
    let patterns = Complaint::all()
        .iter()
        .flat_map(|one| &one.patterns)
        .chain(all_causes().flat_map(|one| &one.restates));
    let terms = patterns.flat_map(|one| one.terms()).chain(all_causes().flat_map(|one| &one.about));
    let messages = all_causes()
        .flat_map(|one| &one.messages)
        .chain(Complaint::all().iter().flat_map(|one| &one.messages))
        .filter(|id| entries().all(|entry| entry.id != id.as_str()));
    terms.filter(|term| !VOCABULARY.has_term(term)).chain(messages).collect()
}
