//! A lesson as text: explanations, questions and answers.

use std::io::{self, Write};

use callboard_validator::lesson::{Lesson, LessonStep, Question};

use super::in_brackets;
use crate::analysis::lessons::{Answer, Fact, Situation, cited, letter};
use crate::library::shipped_name;
use crate::text::printable;
use crate::text::prose::{paragraphs, wrapped};

/// Lines end before this column.
const WIDTH: usize = 100;
/// What belongs to a step stands this far in.
const MARGIN: usize = 3;

/// Every lesson, a line each.
pub fn list<'a>(lessons: impl Iterator<Item = (&'a str, &'a Lesson)>, out: &mut dyn Write) -> io::Result<()> {
    for (name, lesson) in lessons {
        writeln!(out, "{name:17} {}", lesson.title)?;
    }
    writeln!(out, "\nTo start one: callboard lesson NAME")
}

/// The title and the words.
pub fn opening(lesson: &Lesson, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}\n{}\n", lesson.title, "=".repeat(lesson.title.chars().count()))?;
    for line in wrapped(&lesson.about, WIDTH) {
        writeln!(out, "{line}")?;
    }
    writeln!(out, "\nTerms")?;
    let column = lesson.terms.iter().map(|(name, _)| name.chars().count()).max().unwrap_or_default() + 2;
    for (name, says) in &lesson.terms {
        hanging(&format!("{name:column$}"), says, out)?;
    }
    Ok(())
}

/// What a step explains.
pub fn step(number: usize, step: &LessonStep, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\n{number}. {}", step.heading)?;
    if !step.text.is_empty() {
        writeln!(out)?;
    }
    indented(&paragraphs(&step.text, WIDTH - MARGIN), out)
}

/// What a step asks, with who is where and what will be done.
pub fn question(question: &Question, stage: &Situation, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\n{:MARGIN$}Setup:", "")?;
    for part in &stage.parts {
        hanging("  ", &printable(part), out)?;
    }
    if !stage.done.is_empty() {
        writeln!(out, "\n{:MARGIN$}Actions:", "")?;
    }
    for fact in &stage.done {
        let on = if fact.node.is_empty() { String::new() } else { format!("{}: ", fact.node) };
        hanging(&format!("  {:>12}  ", fact.at), &printable(&format!("{on}{}", fact.text)), out)?;
    }
    writeln!(out)?;
    indented(&wrapped(&format!("Question: {}", question.text), WIDTH - MARGIN), out)?;
    for (number, choice) in question.choices.iter().enumerate() {
        hanging(&format!("  {}) ", letter(number)), &choice.text, out)?;
    }
    Ok(())
}

/// What came, when, and why.
pub fn answer(question: &Question, answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    let right = format!("{}) {}", letter(answer.choice), question.choices[answer.choice].text);
    indented(&wrapped(&right, WIDTH - MARGIN), out)?;
    writeln!(out)?;
    hanging("file    ", &printable(&format!("{} ({})", shipped_name(&answer.played), answer.title)), out)?;
    hanging("result  ", &printable(&answer.result), out)?;
    writeln!(out)?;
    timeline(&answer.timeline, out)?;
    writeln!(out)?;
    indented(&wrapped(&answer.because, WIDTH - MARGIN), out)?;
    writeln!(out)?;
    for id in &question.rules {
        let said = cited(id).map_or(String::new(), |cited| match cited.grade {
            Some(grade) => format!("{} ({})", cited.says, grade.name()),
            None => cited.says.to_owned(),
        });
        hanging(&format!("{id:18}"), &said, out)?;
    }
    Ok(())
}

/// Time runs down the page.
fn timeline(facts: &[Fact], out: &mut dyn Write) -> io::Result<()> {
    let column = facts.iter().map(|fact| fact.at.chars().count()).max().unwrap_or_default();
    let bar = format!("{:MARGIN$}{:column$}  |", "", "");
    writeln!(out, "{:MARGIN$}{:column$} time", "", "")?;
    writeln!(out, "{bar}")?;
    for fact in facts {
        let node = if fact.node.is_empty() { String::new() } else { format!("{}: ", fact.node) };
        let rules = in_brackets(&fact.rules);
        let text = format!("{}{}{rules}", printable(&node), printable(&fact.text));
        for (number, line) in wrapped(&text, WIDTH - MARGIN - column - 6).iter().enumerate() {
            match number {
                0 => writeln!(out, "{:MARGIN$}{:>column$}  +-- {line}", "", fact.at)?,
                _ => writeln!(out, "{bar}   {line}")?,
            }
        }
    }
    writeln!(out, "{bar}")?;
    writeln!(out, "{:MARGIN$}{:column$}  v", "", "")
}

/// A text beside a label that stands once.
fn hanging(label: &str, text: &str, out: &mut dyn Write) -> io::Result<()> {
    let column = label.chars().count();
    for (number, line) in wrapped(text, WIDTH - MARGIN - column).iter().enumerate() {
        let label = if number == 0 { label } else { "" };
        writeln!(out, "{:MARGIN$}{label:column$}{line}", "")?;
    }
    Ok(())
}

fn indented(lines: &[String], out: &mut dyn Write) -> io::Result<()> {
    for line in lines {
        if line.is_empty() {
            writeln!(out)?;
        } else {
            writeln!(out, "{:MARGIN$}{line}", "")?;
        }
    }
    Ok(())
}

/// The whole lesson as a page: the questions, and at the end the answers, if they are wanted.
pub fn page(lesson: &Lesson, answers: &[Option<Answer>], shown: bool, out: &mut dyn Write) -> io::Result<()> {
    opening(lesson, out)?;
    for (number, (one, came)) in lesson.steps.iter().zip(answers).enumerate() {
        step(number + 1, one, out)?;
        if let (Some(asked), Some(came)) = (&one.question, came) {
            question(asked, &came.stage, out)?;
        }
    }
    if !shown {
        return writeln!(
            out,
            "\nWrite down your predictions. Then add `--answers` to simulate each question and see the result."
        );
    }
    writeln!(out, "\nAnswers")?;
    for (number, (one, came)) in lesson.steps.iter().zip(answers).enumerate() {
        if let (Some(asked), Some(came)) = (&one.question, came) {
            writeln!(out, "\n{}. {}\n", number + 1, one.heading)?;
            answer(asked, came, out)?;
        }
    }
    Ok(())
}
