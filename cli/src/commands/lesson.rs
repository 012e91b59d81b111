//! `lesson`.

use std::io::{BufRead, Read};
use std::path::{Path, PathBuf};

use callboard_validator::lesson::Lesson;
use clap::ValueEnum;

use super::report::reserve_page;
use crate::analysis::lessons::{self, Answer, letter};
use crate::disk::write::{self, PendingWrite};
use crate::disk::{STANDARD_INPUT, name_of};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::lesson::LessonV1;
use crate::json::write_json;
use crate::library::Library;
use crate::render;
use crate::render::lesson::LessonWriter;
use crate::report::lab;

/// The file that gets the lab if standard output is a terminal.
const LAB_FILE: &str = "double-hop.html";
const STOPPED: &str = "Lesson stopped. ";

/// Learn how a cluster behaves: predict a result, then see it simulated
///
/// On a terminal, the lesson waits for each prediction. Otherwise it prints all its steps and questions. Every answer
/// comes from a simulation.
///
/// Example: callboard lesson double-hop --format html -o lab.html
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Name of the lesson (default: list the lessons)
    name: Option<String>,
    /// Print the whole lesson, followed by the answers
    #[arg(long, requires = "name")]
    answers: bool,
    /// Output format [default: text; for -o NAME.html, html]
    #[arg(long, value_enum)]
    format: Option<LessonFormat>,
    #[arg(from_global)]
    output: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum LessonFormat {
    /// For people.
    Text,
    /// For programs.
    Json,
    /// The lab of `double-hop`: one page that opens in a browser without a network.
    Html,
}

impl Args {
    fn format(&self) -> LessonFormat {
        let is_page =
            self.output.as_ref().is_some_and(|path| inputs::ends_with(&name_of(path), &["html", "htm"]));
        let has_lab = self.name.as_deref().is_some_and(|name| lessons::name_in(name.trim()) == lab::LESSON);
        self.format.unwrap_or(if is_page && has_lab { LessonFormat::Html } else { LessonFormat::Text })
    }
}

/// Lists the lessons, prints one, or teaches it.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Some(name) = &args.name else { return list(args.format(), io) };
    let name = lessons::name_in(name.trim());
    let lesson = lesson(name)?;
    match args.format() {
        LessonFormat::Html => write_lab(name, &lesson, io)?,
        LessonFormat::Json => {
            write_json(&LessonV1::whole(name, &lesson, &answers(name, &lesson)?, args.answers), io.out)?;
        }
        LessonFormat::Text => {
            let (answers, mut writer) = (answers(name, &lesson)?, LessonWriter::new(io.out, io.width));
            match io.asked.as_mut().filter(|_| !args.answers) {
                Some(input) => {
                    Dialog { writer, input, pauses: io.width.is_some() }.teach(&lesson, &answers)?;
                }
                None => writer.page(&lesson, &answers, args.answers)?,
            }
        }
    }
    Ok(Exit::Ok)
}

fn list(format: LessonFormat, io: &mut Io<'_>) -> Result<Exit, Error> {
    let lessons = lessons::names().map(|name| Ok((name, lesson(name)?)));
    let lessons: Vec<(&str, Lesson)> = lessons.collect::<Result<_, Error>>()?;
    let lessons = lessons.iter().map(|(name, lesson)| (*name, lesson));
    match format {
        LessonFormat::Json => write_json(&LessonV1::list(lessons), io.out)?,
        LessonFormat::Text => render::lesson::list(lessons, io.out)?,
        LessonFormat::Html => return Err(no_lab()),
    }
    Ok(Exit::Ok)
}

fn write_lab(name: &str, lesson: &Lesson, io: &mut Io<'_>) -> Result<(), Error> {
    if name != lab::LESSON {
        return Err(no_lab());
    }
    let bytes = lab::page(&lesson.terms).map_err(|why| defect(name, &why))?.into_bytes();
    if io.width.is_none() {
        return Ok(io.out.write_all(&bytes)?);
    }
    write::write(&[PendingWrite { bytes, ..reserve_page(Path::new(LAB_FILE), false, io)? }])?;
    Ok(writeln!(io.out, "Wrote {LAB_FILE}; open it in a browser.")?)
}

fn no_lab() -> Error {
    let help = "only one lesson has a page: `callboard lesson double-hop --format html`".to_owned();
    Error::Usage { what: "--format html", help }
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

/// An interactive lesson.
struct Dialog<'a> {
    writer: LessonWriter<'a>,
    input: &'a mut dyn BufRead,
    /// Whether to wait before each step, so that the last one does not scroll off the screen.
    pauses: bool,
}

impl Dialog<'_> {
    fn teach(&mut self, lesson: &Lesson, answers: &[Option<Answer>]) -> Result<(), Error> {
        self.writer.opening(lesson)?;
        let (mut asked, mut correct, mut ending) = (0, 0, "");
        for (number, (step, answer)) in (1..).zip(lesson.steps.iter().zip(answers)) {
            if self.pauses && self.prompt("Press Enter to go on")?.is_none() {
                ending = STOPPED;
                break;
            }
            self.writer.step(number, step)?;
            let (Some(question), Some(answer)) = (&step.question, answer) else { continue };
            self.writer.question(question, &answer.stage)?;
            let Some(predicted) = self.ask_for_prediction(question.choices.len())? else {
                ending = STOPPED;
                break;
            };
            asked += 1;
            correct += usize::from(predicted == answer.choice);
            let grade =
                if predicted == answer.choice { "Correct." } else { "Not quite. This is what happens:" };
            writeln!(self.writer.out, "\n   {grade}")?;
            self.writer.answer(question, answer)?;
        }
        Ok(writeln!(self.writer.out, "\n{ending}{correct} of {asked} correct.")?)
    }

    /// Returns the index of the chosen answer; `None` if the learner quits.
    fn ask_for_prediction(&mut self, choices: usize) -> Result<Option<usize>, Error> {
        let last = letter(choices - 1);
        while let Some(word) = self.prompt(&format!("Your prediction, a to {last}"))? {
            match (0..choices).find(|choice| word == letter(*choice).to_string()) {
                Some(choice) => return Ok(Some(choice)),
                None => writeln!(self.writer.out, "   Type a letter from a to {last}.")?,
            }
        }
        Ok(None)
    }

    /// Returns the reply in lower case; `None` if the learner quits or the input ends.
    fn prompt(&mut self, text: &str) -> Result<Option<String>, Error> {
        write!(self.writer.out, "\n   {text} (q to quit): ")?;
        self.writer.out.flush()?;
        let word =
            read_line(self.input)?.map(|line| line.trim().trim_end_matches([')', '.']).to_ascii_lowercase());
        Ok(word.filter(|word| !["q", "quit", "exit"].contains(&word.as_str())))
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
