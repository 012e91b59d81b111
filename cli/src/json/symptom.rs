//! The parts of `explain/1` about a symptom and its causes.

use callboard_diagnosis::checkup::inquiry::Standing;
use callboard_diagnosis::reference::complaints::{Complaint, UsualCause};
use schemars::JsonSchema;
use serde::Serialize;

/// What a text says about symptoms, and what the files say about its causes.
#[derive(Debug, Default, Serialize, JsonSchema)]
pub(crate) struct InquiryV1 {
    /// The symptom that the query is sure to mean.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) symptom: Option<NamedSymptomV1>,
    /// The possible causes of the symptom: those that the query points to, and then the most usual.
    /// A message has them only with an estate or export.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) causes: Vec<JudgedCauseV1>,
    /// The names of the symptoms to choose from, the likeliest first. Each can be passed to `explain`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) offered: Vec<&'static str>,
    /// All symptoms, for the query `symptoms`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) symptoms: Vec<NamedSymptomV1>,
}

/// A symptom that `explain` knows.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct NamedSymptomV1 {
    /// Its name, such as `no-failover`, which can be passed to `explain`.
    name: &'static str,
    /// The symptom in one clause.
    title: &'static str,
}

/// A possible cause, with what the files say about it.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct JudgedCauseV1 {
    /// Its name, such as `suspended`, or the code of a rule.
    id: String,
    /// The cause in one clause.
    text: String,
    /// Its state at the time of collection.
    state: StandingV1,
    /// The facts that show it.
    facts: Vec<String>,
    /// The general check or fix for it. It was not simulated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    advice: Option<String>,
}

/// What the files say about a cause.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
enum StandingV1 {
    /// A fact shows it. The answer is FOUND if any cause has this state.
    Holds,
    /// A fact shows it, but it only repeats the query.
    Symptom,
    /// Its facts were read, and exclude it.
    RuledOut,
    /// Its facts were not read.
    NotChecked,
    /// It concerns another kind of role, or something else than the query names.
    NotApplicable,
}

impl InquiryV1 {
    pub(crate) fn is_about_symptoms(&self) -> bool {
        self.symptom.is_some() || !self.offered.is_empty() || !self.symptoms.is_empty()
    }
}

impl NamedSymptomV1 {
    pub(crate) fn of(complaint: &'static Complaint) -> NamedSymptomV1 {
        NamedSymptomV1 { name: &complaint.name, title: &complaint.title }
    }
}

impl JudgedCauseV1 {
    /// Describes a cause that `hop` has judged. It holds if there are facts. The simulated fix replaces general advice.
    pub(crate) fn of_hop(id: &str, text: &str, facts: Vec<String>) -> JudgedCauseV1 {
        let state = if facts.is_empty() { StandingV1::NotChecked } else { StandingV1::Holds };
        JudgedCauseV1 { id: id.to_owned(), text: text.to_owned(), state, facts, advice: None }
    }

    pub(crate) fn holds(&self) -> bool {
        matches!(self.state, StandingV1::Holds)
    }

    pub(crate) fn new(cause: &UsualCause, standing: &Standing<'_>, facts: Vec<String>) -> JudgedCauseV1 {
        let state = match standing {
            Standing::Holds(_) => StandingV1::Holds,
            Standing::Restates(_) => StandingV1::Symptom,
            Standing::RuledOut => StandingV1::RuledOut,
            Standing::NotChecked | Standing::OfSomeDatabase(_) | Standing::OfSomeJob(_) => {
                StandingV1::NotChecked
            }
            Standing::NotApplicable => StandingV1::NotApplicable,
        };
        JudgedCauseV1 { id: cause.id.clone(), text: cause.text.clone(), state, facts, advice: cause.advice() }
    }
}
