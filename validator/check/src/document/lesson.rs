//! The keys of a lesson file: terms, then steps that explain and ask. The file does not mark the right
//! answer: each choice names a result, and a simulation decides which one occurs.

use serde::Deserialize;

use super::values::Quantity;
use crate::source::Located;
use crate::syntax::field::Field;

/// An interactive lesson with explanations and multiple-choice questions.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct LessonDocument {
    /// The title of the lesson.
    pub title: Field<String>,
    /// A summary of what the lesson teaches.
    pub about: Field<String>,
    /// The ids of the statements in Microsoft's documentation that the lesson teaches, such as `seed:059`.
    pub sources: Vec<Located<String>>,
    /// The terms that the lesson defines before it uses them.
    pub term: Vec<Located<TermDocument>>,
    /// The steps of the lesson, in order.
    pub step: Vec<Located<StepDocument>>,
}

/// A glossary entry of a lesson.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct TermDocument {
    /// The term that is defined.
    pub name: Field<String>,
    /// The definition of the glossary term.
    pub says: Field<String>,
}

/// One step of a lesson: an explanation and an optional question.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct StepDocument {
    /// The heading of the lesson step.
    pub heading: Field<String>,
    /// The explanation that is shown before the question.
    pub text: Field<String>,
    /// The multiple-choice question of this lesson step, if it has one.
    pub question: Field<QuestionDocument>,
}

/// A multiple-choice question whose answer comes from a simulation.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct QuestionDocument {
    /// The wording of the question.
    pub text: Field<String>,
    /// The path of the scenario that is simulated to find the answer, relative to the lesson file.
    pub scenario: Field<String>,
    /// The path of a file of recorded delegation cases to use instead of a scenario, relative to the lesson
    /// file.
    pub table: Field<String>,
    /// The id of the recorded Kerberos delegation test case that the question is about.
    pub case: Field<String>,
    /// The path of an estate with one chain of service calls to use instead of a scenario, relative to the
    /// lesson file.
    pub estate: Field<String>,
    /// TOML text whose keys override those of the estate file that the question is simulated on.
    pub change: Field<String>,
    /// The client whose last request the question asks about.
    pub client: Field<String>,
    /// The node, role or resource whose state the question asks about.
    pub state_of: Field<String>,
    /// The simulated time at which the state in `state-of` is read. Default: the end.
    pub at: Field<Quantity>,
    /// The names of the nodes, roles and resources that the timeline shows with the answer.
    pub watch: Vec<Located<String>>,
    /// The ids of the documented Windows and SQL Server behaviors that the answer's explanation is based on.
    pub rules: Vec<Located<String>>,
    /// The answers from which the learner chooses.
    pub choice: Vec<Located<ChoiceDocument>>,
}

/// One possible answer to a question.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct ChoiceDocument {
    /// The text of the multiple-choice answer, as the learner sees it.
    pub text: Field<String>,
    /// The simulation result that makes this multiple-choice answer the right one, spelled as the simulator
    /// reports it.
    pub means: Field<String>,
    /// The explanation that the learner sees if this multiple-choice answer is the right one.
    pub because: Field<String>,
}
