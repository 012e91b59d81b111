//! `lesson`.

use std::io::{BufRead, Read, Write};

use callboard_validator::lesson::Lesson;

use super::Format;
use crate::analysis::lessons::{self, Answer, letter};
use crate::disk::STANDARD_INPUT;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::lesson::LessonV1;
use crate::json::write_json;
use crate::library::Library;
use crate::render;

/// Learn how a cluster behaves: predict a result, then see it simulated
///
/// On a terminal, the lesson waits for each prediction. Otherwise it prints all its steps and questions. Every answer
/// comes from a simulation.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Name of the lesson (default: list the lessons)
    name: Option<String>,
    /// Print the whole lesson, followed by the answers
    #[arg(long, requires = "name")]
    answers: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: Format,
}

/// Lists, prints or teaches.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Some(name) = &args.name else { return list(args.format, io) };
    let wanted = lessons::name_in(name.trim());
    let lesson = lesson(wanted)?;
    let answers = answers(wanted, &lesson)?;
    match args.format {
        Format::Json => {
            write_json(&LessonV1::whole(wanted, &lesson, &answers, args.answers), io.out)?;
        }
        Format::Text => match io.asked.take().filter(|_| !args.answers) {
            Some(mut asked) => teach(&lesson, &answers, asked.as_mut(), io.out)?,
            None => render::lesson::page(&lesson, &answers, args.answers, io.out)?,
        },
    }
    Ok(Exit::Ok)
}

fn list(format: Format, io: &mut Io<'_>) -> Result<Exit, Error> {
    let lessons = lessons::names().map(|name| Ok((name, lesson(name)?)));
    let lessons: Vec<(&str, Lesson)> = lessons.collect::<Result<_, Error>>()?;
    let lessons = lessons.iter().map(|(name, lesson)| (*name, lesson));
    match format {
        Format::Json => write_json(&LessonV1::list(lessons), io.out)?,
        Format::Text => render::lesson::list(lessons, io.out)?,
    }
    Ok(Exit::Ok)
}

fn lesson(name: &str) -> Result<Lesson, Error> {
    match lessons::named(name) {
        Some(read) => read.map_err(|unreadable| defect(name, &unreadable.to_string())),
        None => Err(Error::unknown_name("lesson", name, &lessons::names().collect::<Vec<_>>())),
    }
}

/// The answer to each step's question, in the order of the steps.
fn answers(name: &str, lesson: &Lesson) -> Result<Vec<Option<Answer>>, Error> {
    let answer = |question| lessons::answer(&Library, question).map_err(|why| defect(name, &why.to_string()));
    lesson.steps.iter().map(|step| step.question.as_ref().map(answer).transpose()).collect()
}

/// A lesson that disagrees with the simulation is refused.
fn defect(name: &str, why: &str) -> Error {
    Error::Unreadable { name: lessons::file(name), why: format!("the lesson has a defect: {why}") }
}

/// Runs the lesson interactively.
fn teach(
    lesson: &Lesson,
    answers: &[Option<Answer>],
    asked: &mut dyn BufRead,
    out: &mut dyn Write,
) -> Result<(), Error> {
    render::lesson::opening(lesson, out)?;
    let (mut questions, mut right) = (0, 0);
    for (number, (step, came)) in lesson.steps.iter().zip(answers).enumerate() {
        render::lesson::step(number + 1, step, out)?;
        let (Some(question), Some(came)) = (&step.question, came) else { continue };
        render::lesson::question(question, &came.stage, out)?;
        let Some(predicted) = ask_for_prediction(question.choices.len(), asked, out)? else {
            writeln!(out, "\nLesson stopped. {right} of {questions} correct.")?;
            return Ok(());
        };
        questions += 1;
        right += usize::from(predicted == came.choice);
        let told = if predicted == came.choice { "Correct." } else { "Not quite. This is what happens:" };
        writeln!(out, "\n   {told}")?;
        render::lesson::answer(question, came, out)?;
    }
    writeln!(out, "\n{right} of {questions} correct.")?;
    Ok(())
}

/// The number of a prediction; none when the person leaves.
fn ask_for_prediction(
    choices: usize,
    asked: &mut dyn BufRead,
    out: &mut dyn Write,
) -> Result<Option<usize>, Error> {
    let last = letter(choices - 1);
    loop {
        write!(out, "\n   Your prediction, a to {last} (q to quit): ")?;
        out.flush()?;
        let Some(line) = read_line(asked)? else { return Ok(None) };
        let word = line.trim().trim_end_matches([')', '.']).to_ascii_lowercase();
        if ["q", "quit", "exit"].contains(&word.as_str()) {
            return Ok(None);
        }
        match (0..choices).find(|choice| word == letter(*choice).to_string()) {
            Some(choice) => return Ok(Some(choice)),
            None => writeln!(out, "   Type a letter from a to {last}.")?,
        }
    }
}

/// The next line; `None` at the end of the input. Very long lines are read in pieces.
fn read_line(asked: &mut dyn BufRead) -> Result<Option<String>, Error> {
    const LONGEST: u64 = 1024;
    let mut bytes = Vec::new();
    let read = asked.take(LONGEST).read_until(b'\n', &mut bytes);
    match read {
        Ok(0) => Ok(None),
        Ok(_) => Ok(Some(String::from_utf8_lossy(&bytes).into_owned())),
        Err(error) => Err(Error::Unreadable { name: STANDARD_INPUT.to_owned(), why: error.to_string() }),
    }
}
