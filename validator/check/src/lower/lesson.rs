//! Loads lesson files and validates their structure. Only a simulation shows whether a lesson's answers are
//! right.

use callboard_sim::model::time::SimTime;

use crate::document::lesson::{ChoiceDocument, LessonDocument, QuestionDocument, StepDocument};
use crate::document::values::Unit;
use crate::source::files::resolve;
use crate::source::{Located, Place, Sources};
use crate::syntax::Complaint;
use crate::syntax::decode::decode;
use crate::syntax::field::Field;
use crate::syntax::tree::{self, Tree};

/// An interactive lesson with explanations and multiple-choice questions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lesson {
    /// The title of the lesson.
    pub title: String,
    /// A summary of what the lesson teaches.
    pub about: String,
    /// The ids of the statements in Microsoft's documentation that the lesson teaches, such as `seed:059`.
    pub sources: Vec<String>,
    /// The glossary as (term, definition), in order of first use.
    pub terms: Vec<(String, String)>,
    /// The steps of the lesson, in order.
    pub steps: Vec<LessonStep>,
}

/// One step of a lesson: an explanation and an optional question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LessonStep {
    /// The heading of the lesson step.
    pub heading: String,
    /// The explanation that is shown before the question. It may be empty.
    pub text: String,
    /// The question of this step, if it has one.
    pub question: Option<Question>,
}

/// A multiple-choice question whose answer comes from a simulation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Question {
    /// The wording of the question.
    pub text: String,
    /// The simulation that answers the question, and which of its results the question asks for.
    pub asks: QuestionKind,
    /// The names of the nodes, roles and resources that the timeline shows with the answer.
    pub watch: Vec<String>,
    /// The ids of the documented Windows and SQL Server behaviors that the answer's explanation is based on.
    pub rules: Vec<String>,
    /// The answers to choose from. There are at least two.
    pub choices: Vec<Choice>,
}

/// The simulation behind a lesson's question, and the result that the question asks for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum QuestionKind {
    /// A question about the result of a client's last request in a scenario.
    Client {
        /// The path of the scenario file that is simulated to answer the lesson's question.
        scenario: String,
        /// The name of the client whose request the question is about.
        client: String,
    },
    /// A question about the state of a node, role or resource in a scenario.
    State {
        /// The path of the scenario file that is simulated to answer the lesson's question.
        scenario: String,
        /// The name of the node, role or resource whose state the question asks about.
        object: String,
        /// The simulated time at which the state is read. `None` means the end of the simulation.
        at: Option<SimTime>,
    },
    /// A question about the identity that the second server sees after a Kerberos double hop, as decided by
    /// the domain controller alone.
    Arrival {
        /// The path of the file with recorded Kerberos delegation test cases.
        table: String,
        /// The id of the test case in the file of recorded Kerberos delegation tests.
        case: String,
    },
    /// A question about whether a client's call, passed on from service to service, succeeds. The estate must
    /// describe exactly one such chain of calls.
    CallChainSuccess {
        /// The path of the estate file that describes the chain of calls.
        estate: String,
        /// TOML text whose keys override those of the estate file. It may be empty.
        change: String,
    },
}

/// One possible answer to a lesson's multiple-choice question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choice {
    /// The text of the multiple-choice answer, as the learner sees it.
    pub text: String,
    /// The simulation result that makes this multiple-choice answer the right one.
    pub means: String,
    /// The explanation that the learner sees if this multiple-choice answer is the right one.
    pub because: Option<String>,
}

/// Whether a parsed TOML file is a lesson rather than an estate or a scenario.
pub(crate) fn is_lesson(tree: &Tree) -> bool {
    ["step", "title"].iter().all(|key| tree.get(key).is_some()) && tree.get("estate").is_none()
}

/// Parses a lesson file, or returns all its errors.
pub fn read(name: &str, text: &str) -> Result<Lesson, Vec<Complaint>> {
    let mut sources = Sources::default();
    let source = sources.add(name, text);
    let (tree, mut complaints) = tree::parse(source, text);
    let lesson = lower_lesson(name, Place::new(source, 0..0), tree, &mut complaints);
    if complaints.is_empty() { Ok(lesson) } else { Err(complaints) }
}

/// Returns the errors in a parsed lesson file.
pub(crate) fn find_lesson_errors(name: &str, place: Place, tree: Tree) -> Vec<Complaint> {
    let mut complaints = Vec::new();
    lower_lesson(name, place, tree, &mut complaints);
    complaints
}

fn lower_lesson(name: &str, file_place: Place, tree: Tree, complaints: &mut Vec<Complaint>) -> Lesson {
    let (document, wrong) = decode::<LessonDocument>(tree);
    complaints.extend(wrong);
    let mut reader = LessonReader { file_name: name, errors: complaints };
    let terms = document.term.iter().map(|term| {
        let name = reader.required_text(&term.value.name, term.place, "name");
        (name, reader.required_text(&term.value.says, term.place, "says"))
    });
    let terms = terms.collect();
    if document.step.is_empty() {
        reader.report_error("SYN005", file_place, "a lesson needs a `step`");
    }
    Lesson {
        title: reader.required_text(&document.title, file_place, "title"),
        about: reader.required_text(&document.about, file_place, "about"),
        sources: to_strings(&document.sources),
        terms,
        steps: document.step.iter().map(|step| reader.lower_step(step)).collect(),
    }
}

fn to_strings(located: &[Located<String>]) -> Vec<String> {
    located.iter().map(|text| text.value.clone()).collect()
}

struct LessonReader<'a> {
    file_name: &'a str,
    errors: &'a mut Vec<Complaint>,
}

impl LessonReader<'_> {
    fn report_error(&mut self, code: &'static str, place: Place, message: &str) {
        let message = message.to_owned();
        self.errors.push(Complaint { code, place, message, help: None, times: 1 });
    }

    fn required_text(&mut self, field: &Field<String>, place: Place, key: &str) -> String {
        match field.text() {
            Some(text) => text.to_owned(),
            None => {
                self.report_error("SYN005", place, &format!("`{key}` is missing"));
                String::new()
            }
        }
    }

    fn lower_step(&mut self, step: &Located<StepDocument>) -> LessonStep {
        let question = step.value.question.located();
        LessonStep {
            heading: self.required_text(&step.value.heading, step.place, "heading"),
            text: step.value.text.text().unwrap_or_default().to_owned(),
            question: question.map(|question| self.lower_question(question.value, question.place)),
        }
    }

    fn lower_question(&mut self, question: &QuestionDocument, place: Place) -> Question {
        let choices: Vec<Choice> = question.choice.iter().map(|choice| self.lower_choice(choice)).collect();
        let mut results: Vec<&str> = choices.iter().map(|choice| choice.means.as_str()).collect();
        results.sort_unstable();
        results.dedup();
        if choices.len() < 2 || choices.len() > 8 || results.len() < choices.len() {
            self.report_error(
                "SYN003",
                place,
                "a question needs 2 to 8 choices, each with a different result",
            );
        }
        if choices.iter().filter(|choice| choice.because.is_some()).count() != 1 {
            self.report_error("SYN003", place, "exactly one choice must have `because`");
        }
        Question {
            text: self.required_text(&question.text, place, "text"),
            asks: self.lower_question_kind(question, place),
            watch: to_strings(&question.watch),
            rules: to_strings(&question.rules),
            choices,
        }
    }

    fn lower_choice(&mut self, choice: &Located<ChoiceDocument>) -> Choice {
        Choice {
            text: self.required_text(&choice.value.text, choice.place, "text"),
            means: self.required_text(&choice.value.means, choice.place, "means"),
            because: choice.value.because.text().map(str::to_owned),
        }
    }

    fn lower_question_kind(&mut self, question: &QuestionDocument, place: Place) -> QuestionKind {
        let relative_to_lesson = |file: &str| resolve(self.file_name, file);
        let at = question.at.value().and_then(|at| at.time(Unit::Milliseconds)).map(|at| SimTime(at.0));
        let QuestionDocument { scenario, table, case, client, state_of, .. } = question;
        if let (Some(estate), None, None) = (question.estate.text(), scenario.text(), table.text()) {
            let change = question.change.text().unwrap_or_default().to_owned();
            return QuestionKind::CallChainSuccess { estate: relative_to_lesson(estate), change };
        }
        match (scenario.text(), table.text(), case.text(), client.text(), state_of.text()) {
            (Some(scenario), None, None, Some(client), None) if question.at.value().is_none() => {
                QuestionKind::Client { scenario: relative_to_lesson(scenario), client: client.to_owned() }
            }
            (Some(scenario), None, None, None, Some(object))
                if at.is_some() == question.at.value().is_some() =>
            {
                QuestionKind::State { scenario: relative_to_lesson(scenario), object: object.to_owned(), at }
            }
            (None, Some(table), Some(case), None, None) => {
                QuestionKind::Arrival { table: relative_to_lesson(table), case: case.to_owned() }
            }
            _ => {
                let message = "a question needs `scenario` with `client` or `state-of` (and `at`), or `table` with `case`";
                self.report_error("SYN003", place, message);
                QuestionKind::Arrival { table: String::new(), case: String::new() }
            }
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn error_messages(text: &str) -> Vec<String> {
        read("lessons/x.toml", text).unwrap_err().into_iter().map(|complaint| complaint.message).collect()
    }

    const VALID_LESSON: &str = "title = 't'\nabout = 'a'\n[[step]]\nheading = 'h'\n[step.question]\ntext = 'q'\n\
        scenario = '../s.toml'\nclient = 'C'\n[[step.question.choice]]\ntext = 'x'\nmeans = '1'\nbecause = 'b'\n\
        [[step.question.choice]]\ntext = 'y'\nmeans = '2'\n";

    #[test]
    fn paths_in_a_lesson_are_relative_to_it() {
        let lesson = read("scenarios/lessons/x.toml", VALID_LESSON).unwrap();
        let question = lesson.steps[0].question.as_ref().unwrap();
        let asks = QuestionKind::Client { scenario: "scenarios/s.toml".to_owned(), client: "C".to_owned() };
        assert_eq!(question.asks, asks);
    }

    #[test]
    fn a_question_without_exactly_one_answer_is_rejected() {
        for (from, to) in [
            ("client = 'C'\n", ""),
            ("client = 'C'", "client = 'C'\nstate-of = 'R'"),
            ("means = '2'", "means = '1'"),
            ("because = 'b'\n", ""),
            ("means = '2'", "means = '2'\nbecause = 'c'"),
            ("client = 'C'", "state-of = 'R'\nat = 'soon'"),
        ] {
            assert_eq!(error_messages(&VALID_LESSON.replace(from, to)).len(), 1, "{to}");
        }
        assert_eq!(error_messages("title = 't'\nabout = 'a'\n"), ["a lesson needs a `step`"]);
        assert!(!error_messages("[[step]\n").is_empty());
    }
}
