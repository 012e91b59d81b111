//! `lesson/1`: the JSON output of `lesson`.

use callboard_diagnosis::lessons::{Answer, QuestionSetup, TimelineEntry, find_citation, letter};
use callboard_validator::finding::Grade;
use callboard_validator::lesson::{Lesson, Question};
use schemars::JsonSchema;
use serde::Serialize;

/// The list of built-in lessons, or the content of one lesson.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct LessonV1 {
    /// The format identifier, always `lesson/1`.
    pub schema: &'static str,
    /// A summary of every lesson; empty if the command named a lesson.
    pub lessons: Vec<SummaryV1>,
    /// The content of the lesson that the command named, if any.
    pub lesson: Option<FullLessonV1>,
}

/// The summary of a lesson in the list of lessons.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct SummaryV1 {
    /// The name by which `callboard lesson` selects the lesson.
    pub name: String,
    /// The title of the lesson.
    pub title: String,
    /// The question that the lesson answers.
    pub about: String,
    /// The number of questions in the lesson.
    pub questions: usize,
}

/// The full content of a lesson: its terms, steps and questions.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "WholeV1")]
pub(crate) struct FullLessonV1 {
    /// The name by which `callboard lesson` selects the lesson.
    pub name: String,
    /// The title of the lesson.
    pub title: String,
    /// The question that the lesson answers.
    pub about: String,
    /// The ids of the statements that the lesson demonstrates, from Microsoft's procedure for clustering
    /// SSIS.
    pub sources: Vec<String>,
    /// The technical terms that the lesson defines.
    pub terms: Vec<TermV1>,
    /// The steps of the lesson, in order.
    pub steps: Vec<StepV1>,
}

/// A technical term that a lesson defines.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct TermV1 {
    /// The technical term that is defined.
    pub name: String,
    /// The definition of the term.
    pub says: String,
}

/// One step of a lesson: an explanation, optionally followed by a question.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct StepV1 {
    /// The heading of the lesson's step.
    pub heading: String,
    /// The explanation that precedes the step's question.
    pub text: String,
    /// The question that ends the step, if any.
    pub question: Option<QuestionV1>,
}

/// A multiple-choice question that asks the learner to predict a simulation's result.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct QuestionV1 {
    /// The text of the question.
    pub text: String,
    /// The starting situation of the lesson's question: computers with what runs on them, or accounts with
    /// their rights.
    pub stage: Vec<String>,
    /// The faults and actions whose result the learner must predict.
    pub done: Vec<LessonEventV1>,
    /// The predictions that the learner can choose from.
    pub choices: Vec<ChoiceV1>,
    /// The simulated answer to the question; null without `--answers`.
    pub answer: Option<AnswerV1>,
}

/// One possible prediction in a lesson's multiple-choice question.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct ChoiceV1 {
    /// The letter that the learner types to choose this prediction.
    pub letter: char,
    /// The text of the multiple-choice answer.
    pub text: String,
}

/// The answer to a lesson's question, as the simulation found it.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct AnswerV1 {
    /// The letter of the multiple-choice answer that the simulation confirmed.
    pub letter: char,
    /// The simulated answer to the lesson's question, in the keywords of the JSON output of `callboard run`.
    pub result: String,
    /// The file that was simulated to answer the question.
    pub played: String,
    /// The title of the simulated scenario or case.
    pub title: String,
    /// The simulated events of the objects that the question is about.
    pub timeline: Vec<LessonEventV1>,
    /// The explanation of the simulated result.
    pub because: String,
    /// The rules of cluster behavior and the documented statements that explain the answer to the lesson's
    /// question.
    pub rules: Vec<CitedRuleV1>,
}

/// One simulated event in the timeline of a lesson.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "FactV1")]
pub(crate) struct LessonEventV1 {
    /// The simulated time of the event.
    pub t_ms: u64,
    /// The time of the event as text; in a lesson on Kerberos delegation, the name of the protocol exchange
    /// instead.
    pub at: String,
    /// The node on which the event happened, if any.
    pub node: Option<String>,
    /// A description of the event.
    pub text: String,
    /// The ids of the rules that caused the event.
    pub rules: Vec<String>,
}

/// A rule of cluster behavior, or a statement from documentation, that a lesson's answer cites.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "CitedV1")]
pub(crate) struct CitedRuleV1 {
    /// The id of the cited rule or statement.
    pub id: String,
    /// The text of the cited rule or statement; null if the id is unknown.
    pub says: Option<&'static str>,
    /// The strength of the evidence, such as `documented` or `derived`.
    pub grade: Option<&'static str>,
}

impl LessonV1 {
    /// Creates the output that lists a summary of each lesson.
    pub(crate) fn list<'a>(lessons: impl Iterator<Item = (&'a str, &'a Lesson)>) -> LessonV1 {
        let summary = |(name, lesson): (&str, &Lesson)| SummaryV1 {
            name: name.to_owned(),
            title: lesson.title.clone(),
            about: lesson.about.clone(),
            questions: lesson.steps.iter().filter(|step| step.question.is_some()).count(),
        };
        LessonV1 { schema: "lesson/1", lessons: lessons.map(summary).collect(), lesson: None }
    }

    /// Creates the output for one lesson. The answers to its questions are included if `show_answers` is
    /// true.
    pub(crate) fn from_lesson(
        name: &str,
        lesson: &Lesson,
        answers: &[Option<Answer>],
        show_answers: bool,
    ) -> LessonV1 {
        let steps = lesson.steps.iter().zip(answers).map(|(step, simulated)| StepV1 {
            heading: step.heading.clone(),
            text: step.text.clone(),
            question: step.question.as_ref().zip(simulated.as_ref()).map(|(asked, simulated)| {
                let stage = simulated.stage.clone();
                question_to_json(asked, stage, show_answers.then(|| answer_to_json(asked, simulated)))
            }),
        });
        let term = |(name, says): &(String, String)| TermV1 { name: name.clone(), says: says.clone() };
        let whole = FullLessonV1 {
            name: name.to_owned(),
            title: lesson.title.clone(),
            about: lesson.about.clone(),
            sources: lesson.sources.clone(),
            terms: lesson.terms.iter().map(term).collect(),
            steps: steps.collect(),
        };
        LessonV1 { schema: "lesson/1", lessons: Vec::new(), lesson: Some(whole) }
    }
}

fn question_to_json(asked: &Question, stage: QuestionSetup, answer: Option<AnswerV1>) -> QuestionV1 {
    let choices = asked.choices.iter().enumerate();
    QuestionV1 {
        text: asked.text.clone(),
        stage: stage.parts,
        done: stage.done.iter().map(event_to_json).collect(),
        choices: choices
            .map(|(number, choice)| ChoiceV1 { letter: letter(number), text: choice.text.clone() })
            .collect(),
        answer,
    }
}

fn answer_to_json(asked: &Question, simulated: &Answer) -> AnswerV1 {
    AnswerV1 {
        letter: letter(simulated.choice),
        result: simulated.result.clone(),
        played: simulated.played.clone(),
        title: simulated.title.clone(),
        timeline: simulated.timeline.iter().map(event_to_json).collect(),
        because: simulated.because.clone(),
        rules: asked.rules.iter().map(|id| cited_rule_to_json(id)).collect(),
    }
}

fn event_to_json(fact: &TimelineEntry) -> LessonEventV1 {
    LessonEventV1 {
        t_ms: fact.at_ms,
        at: fact.at.clone(),
        node: (!fact.node.is_empty()).then(|| fact.node.clone()),
        text: fact.text.clone(),
        rules: fact.rules.iter().map(|id| (*id).to_owned()).collect(),
    }
}

fn cited_rule_to_json(id: &str) -> CitedRuleV1 {
    let cited = find_citation(id);
    CitedRuleV1 {
        id: id.to_owned(),
        says: cited.map(|cited| cited.says),
        grade: cited.and_then(|cited| cited.grade).map(Grade::name),
    }
}
