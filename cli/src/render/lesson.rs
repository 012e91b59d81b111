//! Renders a lesson as text: explanations, questions and answers.

use std::io::{self, Write};

use callboard_diagnosis::lessons::{Answer, QuestionSetup, TimelineEntry, find_citation, letter};
use callboard_diagnosis::reference::citations::{self, Citation};
use callboard_text::printable;
use callboard_text::prose::{paragraphs, wrapped};
use callboard_validator::finding::Grade;
use callboard_validator::lesson::{Lesson, LessonStep, Question};

use crate::library::shortest_built_in_name;

/// The line width of a lesson in a file or pipe, and its maximum width on a terminal.
const MAX_LINE_WIDTH: usize = 100;
/// Minimum line width of a lesson, which leaves room for text beside the labels.
const MIN_LINE_WIDTH: usize = 40;
/// The indentation of the text below a lesson's headings, in columns.
const INDENT_WIDTH: usize = 3;

/// Writes the name and title of each lesson on one line, then how to start a lesson.
pub(crate) fn list<'a>(
    lessons: impl Iterator<Item = (&'a str, &'a Lesson)>,
    out: &mut dyn Write,
) -> io::Result<()> {
    for (name, lesson) in lessons {
        writeln!(out, "{name:19} {}", lesson.title)?;
    }
    writeln!(out, "\nTo start one: callboard lesson NAME")?;
    writeln!(out, "For the lab in a browser: callboard lesson double-hop -o lab.html")
}

/// Writes a whole lesson. If `with_answers` is true, the answers follow at the end.
pub fn page(
    lesson: &Lesson,
    answers: &[Option<Answer>],
    with_answers: bool,
    out: &mut dyn Write,
) -> io::Result<()> {
    LessonWriter::new(out, None).write_lesson(lesson, answers, with_answers)
}

/// Writes the parts of a lesson, wrapped to the terminal's width.
pub(crate) struct LessonWriter<'a> {
    pub(crate) out: &'a mut dyn Write,
    width: usize,
}

impl<'a> LessonWriter<'a> {
    /// Creates a writer for a terminal that is `columns` wide; `None` stands for a pipe or a file.
    pub(crate) fn new(out: &'a mut dyn Write, columns: Option<usize>) -> Self {
        LessonWriter {
            out,
            width: columns.map_or(MAX_LINE_WIDTH, |columns| columns.clamp(MIN_LINE_WIDTH, MAX_LINE_WIDTH)),
        }
    }

    pub(crate) fn write_introduction(&mut self, lesson: &Lesson) -> io::Result<()> {
        writeln!(self.out, "{}\n{}\n", lesson.title, "=".repeat(lesson.title.chars().count()))?;
        self.write_paragraph(&lesson.about)?;
        writeln!(self.out, "\nTerms")?;
        let column = lesson.terms.iter().map(|(name, _)| name.chars().count()).max().unwrap_or_default() + 2;
        lesson.terms.iter().try_for_each(|(name, definition)| {
            self.write_labeled_paragraph(&format!("{name:column$}"), definition)
        })
    }

    pub(crate) fn write_step(&mut self, number: usize, step: &LessonStep) -> io::Result<()> {
        writeln!(self.out)?;
        self.write_paragraph(&format!("{number}. {}", step.heading))?;
        if !step.text.is_empty() {
            writeln!(self.out)?;
        }
        for line in paragraphs(&step.text, self.width - INDENT_WIDTH) {
            let margin = if line.is_empty() { 0 } else { INDENT_WIDTH };
            writeln!(self.out, "{:margin$}{line}", "")?;
        }
        Ok(())
    }

    pub(crate) fn write_question(
        &mut self,
        question: &Question,
        situation: &QuestionSetup,
    ) -> io::Result<()> {
        writeln!(self.out, "\n{:INDENT_WIDTH$}Setup:", "")?;
        for part in &situation.parts {
            self.write_labeled_paragraph("  ", &printable(part))?;
        }
        if !situation.done.is_empty() {
            writeln!(self.out, "\n{:INDENT_WIDTH$}Actions:", "")?;
        }
        for fact in &situation.done {
            self.write_labeled_paragraph(&format!("  {:>12}  ", fact.at), &format_event_with_node(fact))?;
        }
        writeln!(self.out)?;
        self.write_labeled_paragraph("", &format!("Question: {}", question.text))?;
        for (number, choice) in question.choices.iter().enumerate() {
            self.write_labeled_paragraph(&format!("  {}) ", letter(number)), &choice.text)?;
        }
        Ok(())
    }

    pub(crate) fn write_answer(&mut self, question: &Question, answer: &Answer) -> io::Result<()> {
        self.write_labeled_paragraph(
            "",
            &format!("{}) {}", letter(answer.choice), question.choices[answer.choice].text),
        )?;
        writeln!(self.out)?;
        self.write_labeled_paragraph(
            "file    ",
            &printable(&format!("{} ({})", shortest_built_in_name(&answer.played), answer.title)),
        )?;
        writeln!(self.out)?;
        self.write_timeline(&answer.timeline)?;
        writeln!(self.out)?;
        self.write_labeled_paragraph("", &answer.because)?;
        writeln!(self.out)?;
        for id in &question.rules {
            let statement = find_citation(id).map_or(String::new(), |cited| match cited.grade {
                Some(grade) if grade != Grade::Documented => {
                    format!("{} ({})", cited.says, citations::describe_evidence_grade(grade))
                }
                Some(_) | None => cited.says.to_owned(),
            });
            // Readers can look up the code of a rule. The id of a source is only in JSON.
            let code = if id.contains(':') { String::new() } else { format!("{id}: ") };
            self.write_labeled_paragraph("rule    ", &format!("{code}{statement}"))?;
        }
        for page in citations::pages_for_sources(question.rules.iter().map(String::as_str)) {
            let address = page.url;
            self.write_labeled_paragraph("source  ", &Citation { url: None, ..page }.to_string())?;
            // An address is not wrapped, so that a terminal can open it.
            if let Some(address) = address {
                writeln!(self.out, "{:INDENT_WIDTH$}        {address}", "")?;
            }
        }
        Ok(())
    }

    pub(crate) fn write_lesson(
        &mut self,
        lesson: &Lesson,
        answers: &[Option<Answer>],
        with_answers: bool,
    ) -> io::Result<()> {
        self.write_introduction(lesson)?;
        for (number, (step, answer)) in (1..).zip(lesson.steps.iter().zip(answers)) {
            self.write_step(number, step)?;
            if let (Some(question), Some(answer)) = (&step.question, answer) {
                self.write_question(question, &answer.stage)?;
            }
        }
        writeln!(self.out)?;
        if !with_answers {
            return self.write_paragraph("Write down your predictions. Then add `--answers` to simulate each question and see the result.");
        }
        writeln!(self.out, "Answers")?;
        for (number, (step, answer)) in (1..).zip(lesson.steps.iter().zip(answers)) {
            if let (Some(question), Some(answer)) = (&step.question, answer) {
                writeln!(self.out)?;
                self.write_paragraph(&format!("{number}. {}", step.heading))?;
                writeln!(self.out)?;
                self.write_answer(question, answer)?;
            }
        }
        Ok(())
    }

    /// Writes simulated events beside a vertical time axis.
    fn write_timeline(&mut self, facts: &[TimelineEntry]) -> io::Result<()> {
        let column = facts.iter().map(|fact| time_label(&fact.at).chars().count()).max().unwrap_or_default();
        let bar = format!("{:INDENT_WIDTH$}{:column$}  |", "", "");
        writeln!(self.out, "{:INDENT_WIDTH$}{:column$} time\n{bar}", "", "")?;
        for fact in facts {
            let text = format_event_with_node(fact);
            for (number, line) in
                wrapped(&text, self.width.saturating_sub(INDENT_WIDTH + column + 6)).iter().enumerate()
            {
                match number {
                    0 => writeln!(
                        self.out,
                        "{:INDENT_WIDTH$}{:>column$}  +-- {line}",
                        "",
                        time_label(&fact.at)
                    )?,
                    _ => writeln!(self.out, "{bar}   {line}")?,
                }
            }
        }
        writeln!(self.out, "{bar}\n{:INDENT_WIDTH$}{:column$}  v", "", "")
    }

    /// Writes wrapped text with a hanging indent, and a label before its first line.
    fn write_labeled_paragraph(&mut self, label: &str, text: &str) -> io::Result<()> {
        let column = label.chars().count();
        for (number, line) in
            wrapped(text, self.width.saturating_sub(INDENT_WIDTH + column)).iter().enumerate()
        {
            let label = if number == 0 { label } else { "" };
            writeln!(self.out, "{:INDENT_WIDTH$}{label:column$}{line}", "")?;
        }
        Ok(())
    }

    fn write_paragraph(&mut self, text: &str) -> io::Result<()> {
        wrapped(text, self.width).iter().try_for_each(|line| writeln!(self.out, "{line}"))
    }
}

fn format_event_with_node(fact: &TimelineEntry) -> String {
    let node = if fact.node.is_empty() { String::new() } else { format!("{}: ", fact.node) };
    format!("{}{}", printable(&node), printable(&fact.text))
}

/// Replaces the name of a Kerberos exchange, which is meant for programs, with the stage that it belongs to.
fn time_label(at: &str) -> &str {
    use callboard_sim::delegation::step::StepKind::{self, *};
    match StepKind::ALL.into_iter().find(|kind| kind.name() == at) {
        Some(ClientAs | FrontAs) => "sign-in",
        Some(ClientDcom | ClientTgs | FrontAccept | ClientNtlm | ClientForward) => "hop 1",
        Some(_) => "hop 2",
        None => at,
    }
}
