//! A lesson as text: explanations, questions and answers.

use std::io::{self, Write};

use callboard_validator::lesson::{Lesson, LessonStep, Question};

use crate::analysis::lessons::{Answer, Fact, Situation, cited, letter};
use crate::library::shipped_name;
use crate::reference::citations::{self, Citation};
use crate::text::printable;
use crate::text::prose::{paragraphs, wrapped};

/// The width of a lesson in a file, and its greatest width on a terminal.
const MAX_WIDTH: usize = 100;
/// The least width that leaves room for text beside the labels.
const MIN_WIDTH: usize = 40;
/// The indentation of everything below a heading.
const MARGIN: usize = 3;

/// Lists the lessons, one per line.
pub fn list<'a>(lessons: impl Iterator<Item = (&'a str, &'a Lesson)>, out: &mut dyn Write) -> io::Result<()> {
    for (name, lesson) in lessons {
        writeln!(out, "{name:17} {}", lesson.title)?;
    }
    writeln!(out, "\nTo start one: callboard lesson NAME")?;
    writeln!(out, "For the lab in a browser: callboard lesson double-hop --format html -o lab.html")
}

/// Writes the title and the terms.
pub fn opening(lesson: &Lesson, out: &mut dyn Write) -> io::Result<()> {
    LessonWriter::new(out, None).opening(lesson)
}

/// Writes the heading and the explanation of a step.
pub fn step(number: usize, step: &LessonStep, out: &mut dyn Write) -> io::Result<()> {
    LessonWriter::new(out, None).step(number, step)
}

/// Writes a question with its setup and its choices.
pub fn question(question: &Question, stage: &Situation, out: &mut dyn Write) -> io::Result<()> {
    LessonWriter::new(out, None).question(question, stage)
}

/// Writes the simulated answer with its timeline and its reasons.
pub fn answer(question: &Question, answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    LessonWriter::new(out, None).answer(question, answer)
}

/// Writes the whole lesson. If `shown`, the answers follow at the end.
pub fn page(lesson: &Lesson, answers: &[Option<Answer>], shown: bool, out: &mut dyn Write) -> io::Result<()> {
    LessonWriter::new(out, None).page(lesson, answers, shown)
}

/// Writes the parts of a lesson in lines that fit a terminal.
pub(crate) struct LessonWriter<'a> {
    pub(crate) out: &'a mut dyn Write,
    width: usize,
}

impl<'a> LessonWriter<'a> {
    /// `columns` is the width of the terminal; `None` in a pipe or a file.
    pub(crate) fn new(out: &'a mut dyn Write, columns: Option<usize>) -> Self {
        LessonWriter { out, width: columns.map_or(MAX_WIDTH, |columns| columns.clamp(MIN_WIDTH, MAX_WIDTH)) }
    }

    pub(crate) fn opening(&mut self, lesson: &Lesson) -> io::Result<()> {
        writeln!(self.out, "{}\n{}\n", lesson.title, "=".repeat(lesson.title.chars().count()))?;
        self.paragraph(&lesson.about)?;
        writeln!(self.out, "\nTerms")?;
        let column = lesson.terms.iter().map(|(name, _)| name.chars().count()).max().unwrap_or_default() + 2;
        lesson.terms.iter().try_for_each(|(name, says)| self.hanging(&format!("{name:column$}"), says))
    }

    pub(crate) fn step(&mut self, number: usize, step: &LessonStep) -> io::Result<()> {
        writeln!(self.out)?;
        self.paragraph(&format!("{number}. {}", step.heading))?;
        if !step.text.is_empty() {
            writeln!(self.out)?;
        }
        for line in paragraphs(&step.text, self.width - MARGIN) {
            let margin = if line.is_empty() { 0 } else { MARGIN };
            writeln!(self.out, "{:margin$}{line}", "")?;
        }
        Ok(())
    }

    pub(crate) fn question(&mut self, question: &Question, situation: &Situation) -> io::Result<()> {
        writeln!(self.out, "\n{:MARGIN$}Setup:", "")?;
        for part in &situation.parts {
            self.hanging("  ", &printable(part))?;
        }
        if !situation.done.is_empty() {
            writeln!(self.out, "\n{:MARGIN$}Actions:", "")?;
        }
        for fact in &situation.done {
            self.hanging(&format!("  {:>12}  ", fact.at), &with_node(fact))?;
        }
        writeln!(self.out)?;
        self.hanging("", &format!("Question: {}", question.text))?;
        for (number, choice) in question.choices.iter().enumerate() {
            self.hanging(&format!("  {}) ", letter(number)), &choice.text)?;
        }
        Ok(())
    }

    pub(crate) fn answer(&mut self, question: &Question, answer: &Answer) -> io::Result<()> {
        self.hanging("", &format!("{}) {}", letter(answer.choice), question.choices[answer.choice].text))?;
        writeln!(self.out)?;
        self.hanging(
            "file    ",
            &printable(&format!("{} ({})", shipped_name(&answer.played), answer.title)),
        )?;
        self.hanging("result  ", &printable(&answer.result))?;
        writeln!(self.out)?;
        self.timeline(&answer.timeline)?;
        writeln!(self.out)?;
        self.hanging("", &answer.because)?;
        writeln!(self.out)?;
        for id in &question.rules {
            let statement = cited(id).map_or(String::new(), |cited| match cited.grade {
                Some(grade) => format!("{} ({})", cited.says, grade.name()),
                None => cited.says.to_owned(),
            });
            // Readers can look up the code of a rule. The id of a source is only in JSON.
            let code = if id.contains(':') { String::new() } else { format!("{id}: ") };
            self.hanging("rule    ", &format!("{code}{statement}"))?;
        }
        for page in citations::merged(question.rules.iter().map(String::as_str)) {
            let address = page.address;
            self.hanging("source  ", &Citation { address: None, ..page }.to_string())?;
            // An address is not wrapped, so that a terminal can open it.
            if let Some(address) = address {
                writeln!(self.out, "{:MARGIN$}        {address}", "")?;
            }
        }
        Ok(())
    }

    pub(crate) fn page(
        &mut self,
        lesson: &Lesson,
        answers: &[Option<Answer>],
        with_answers: bool,
    ) -> io::Result<()> {
        self.opening(lesson)?;
        for (number, (step, answer)) in (1..).zip(lesson.steps.iter().zip(answers)) {
            self.step(number, step)?;
            if let (Some(question), Some(answer)) = (&step.question, answer) {
                self.question(question, &answer.stage)?;
            }
        }
        writeln!(self.out)?;
        if !with_answers {
            return self.paragraph("Write down your predictions. Then add `--answers` to simulate each question and see the result.");
        }
        writeln!(self.out, "Answers")?;
        for (number, (step, answer)) in (1..).zip(lesson.steps.iter().zip(answers)) {
            if let (Some(question), Some(answer)) = (&step.question, answer) {
                writeln!(self.out)?;
                self.paragraph(&format!("{number}. {}", step.heading))?;
                writeln!(self.out)?;
                self.answer(question, answer)?;
            }
        }
        Ok(())
    }

    /// Writes the facts beside an arrow that points down the page.
    fn timeline(&mut self, facts: &[Fact]) -> io::Result<()> {
        let column = facts.iter().map(|fact| fact.at.chars().count()).max().unwrap_or_default();
        let bar = format!("{:MARGIN$}{:column$}  |", "", "");
        writeln!(self.out, "{:MARGIN$}{:column$} time\n{bar}", "", "")?;
        for fact in facts {
            let text = with_node(fact);
            for (number, line) in
                wrapped(&text, self.width.saturating_sub(MARGIN + column + 6)).iter().enumerate()
            {
                match number {
                    0 => writeln!(self.out, "{:MARGIN$}{:>column$}  +-- {line}", "", fact.at)?,
                    _ => writeln!(self.out, "{bar}   {line}")?,
                }
            }
        }
        writeln!(self.out, "{bar}\n{:MARGIN$}{:column$}  v", "", "")
    }

    /// Writes an indented text beside a label, which only the first line has.
    fn hanging(&mut self, label: &str, text: &str) -> io::Result<()> {
        let column = label.chars().count();
        for (number, line) in wrapped(text, self.width.saturating_sub(MARGIN + column)).iter().enumerate() {
            let label = if number == 0 { label } else { "" };
            writeln!(self.out, "{:MARGIN$}{label:column$}{line}", "")?;
        }
        Ok(())
    }

    fn paragraph(&mut self, text: &str) -> io::Result<()> {
        wrapped(text, self.width).iter().try_for_each(|line| writeln!(self.out, "{line}"))
    }
}

fn with_node(fact: &Fact) -> String {
    let node = if fact.node.is_empty() { String::new() } else { format!("{}: ", fact.node) };
    format!("{}{}", printable(&node), printable(&fact.text))
}
