//! The `lesson` command: lists the built-in lessons, prints one, or teaches it interactively.

use std::io::{BufRead, Read};
use std::path::{Path, PathBuf};

use callboard_diagnosis::lessons::{self, Answer, letter};
use callboard_validator::lesson::Lesson;
use clap::ValueEnum;

use super::options::output_name::save_result;
use super::report::prepare_html_file;
use crate::disk::STANDARD_INPUT;
use crate::disk::write::PendingWrite;
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::lesson::LessonV1;
use crate::json::write_json;
use crate::library::BuiltInFileReader;
use crate::render;
use crate::render::lesson::LessonWriter;
use crate::report::lab;

/// The file to which the interactive HTML page of the `double-hop` lesson is written if standard output is a
/// terminal.
const INTERACTIVE_PAGE_FILE: &str = "double-hop.html";
const LESSON_STOPPED_NOTICE: &str = "Lesson stopped. ";

/// Learn how a cluster behaves: predict a result, then see it simulated
///
/// On a terminal, the lesson waits for each prediction. Otherwise it prints all its steps and questions.
/// Every answer comes from a simulation.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard lesson                           # list the lessons
  callboard lesson quorum
  callboard lesson double-hop --from ssis
  callboard lesson double-hop -o lab.html    # a lab for the browser")]
pub(crate) struct Args {
    /// Name of the lesson (default: list the lessons)
    name: Option<String>,
    /// Print the whole lesson, followed by the answers
    #[arg(long, requires = "name")]
    answers: bool,
    /// Start at the first section whose heading has this word, such as `ssis`
    #[arg(long, value_name = "WORD", requires = "name")]
    from: Option<String>,
    /// Output format [default: text; for -o NAME.html, html]
    #[arg(long, value_enum)]
    format: Option<LessonFormat>,
    #[arg(from_global)]
    output: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum LessonFormat {
    /// Text for people.
    Text,
    /// JSON for programs.
    Json,
    /// An interactive page that opens in a browser without a network; only for the lesson `double-hop`.
    Html,
}

impl Args {
    fn effective_format(&self) -> LessonFormat {
        let is_page = self.output.as_deref().is_some_and(inputs::is_html_file);
        let has_lab = self
            .name
            .as_deref()
            .is_some_and(|name| lessons::parse_lesson_name(name.trim()) == lab::LAB_LESSON_NAME);
        self.format.unwrap_or(if is_page && has_lab { LessonFormat::Html } else { LessonFormat::Text })
    }
}

/// Runs `callboard lesson`: lists the lessons, prints one, or teaches it interactively.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Some(name) = &args.name else { return print_lesson_list(args.effective_format(), io) };
    let name = lessons::parse_lesson_name(name.trim());
    let mut lesson = load_lesson(name)?;
    if let Some(word) = &args.from {
        skip_to_section(&mut lesson, word, args.effective_format())?;
    }
    match args.effective_format() {
        LessonFormat::Html => write_interactive_page(name, &lesson, io)?,
        LessonFormat::Json => {
            write_json(
                &LessonV1::from_lesson(name, &lesson, &simulate_lesson_answers(name, &lesson)?, args.answers),
                io.out,
            )?;
        }
        LessonFormat::Text => {
            let (answers, mut writer) =
                (simulate_lesson_answers(name, &lesson)?, LessonWriter::new(io.out, io.width));
            match io.asked.as_mut().filter(|_| !args.answers) {
                Some(input) => {
                    InteractiveLesson { writer, input, pauses_between_steps: io.width.is_some() }
                        .teach_lesson(&lesson, &answers)?;
                }
                None => writer.write_lesson(&lesson, &answers, args.answers)?,
            }
        }
    }
    Ok(Exit::Ok)
}

fn skip_to_section(lesson: &mut Lesson, word: &str, format: LessonFormat) -> Result<(), Error> {
    if format == LessonFormat::Html {
        return Err(Error::Usage {
            what: "--from",
            help: "the page has no sections; leave out `--from`, and choose an experiment on the page"
                .to_owned(),
        });
    }
    let headings = Vec::from_iter(lesson.steps.iter().map(|step| step.heading.as_str()));
    let start = headings.iter().position(|heading| heading.to_lowercase().contains(&word.to_lowercase()));
    let start = start.ok_or_else(|| Error::unknown_name("section", word, &headings))?;
    lesson.steps.drain(..start);
    Ok(())
}

fn print_lesson_list(format: LessonFormat, io: &mut Io<'_>) -> Result<Exit, Error> {
    let lessons = lessons::names().map(|name| Ok((name, load_lesson(name)?)));
    let lessons: Vec<(&str, Lesson)> = lessons.collect::<Result<_, Error>>()?;
    let lessons = lessons.iter().map(|(name, lesson)| (*name, lesson));
    match format {
        LessonFormat::Json => write_json(&LessonV1::list(lessons), io.out)?,
        LessonFormat::Text => {
            render::lesson::list(lessons.map(|(name, lesson)| (lessons::listed_name(name), lesson)), io.out)?;
        }
        LessonFormat::Html => return Err(no_interactive_page_error()),
    }
    Ok(Exit::Ok)
}

fn write_interactive_page(name: &str, lesson: &Lesson, io: &mut Io<'_>) -> Result<(), Error> {
    if name != lab::LAB_LESSON_NAME {
        return Err(no_interactive_page_error());
    }
    let bytes =
        lab::render_page(&lesson.terms).map_err(|why| defective_lesson_error(name, &why))?.into_bytes();
    if io.width.is_none() {
        return Ok(io.out.write_all(&bytes)?);
    }
    let file = prepare_html_file(Path::new(INTERACTIVE_PAGE_FILE), false, io)?;
    save_result(&PendingWrite { bytes, ..file }, io)
}

fn no_interactive_page_error() -> Error {
    let help = "only one lesson has a page: `callboard lesson double-hop --format html`".to_owned();
    Error::Usage { what: "--format html", help }
}

fn load_lesson(name: &str) -> Result<Lesson, Error> {
    match lessons::load_lesson(name) {
        Some(read) => read.map_err(|unreadable| defective_lesson_error(name, &unreadable.to_string())),
        None => Err(Error::unknown_name(
            "lesson",
            name,
            &lessons::names().map(lessons::listed_name).collect::<Vec<_>>(),
        )),
    }
}

/// Simulates the answer to each step's question, in the order of the steps. A step without a question gets
/// `None`.
fn simulate_lesson_answers(name: &str, lesson: &Lesson) -> Result<Vec<Option<Answer>>, Error> {
    let answer = |question| {
        lessons::answer(&BuiltInFileReader, question)
            .map_err(|why| defective_lesson_error(name, &why.to_string()))
    };
    lesson.steps.iter().map(|step| step.question.as_ref().map(answer).transpose()).collect()
}

/// Builds the error for a built-in lesson that cannot be read or disagrees with the simulation.
fn defective_lesson_error(name: &str, why: &str) -> Error {
    Error::Unreadable { name: lessons::file(name), why: format!("the lesson has a defect: {why}") }
}

/// The terminal input and output of a lesson that waits for the learner's predictions.
struct InteractiveLesson<'a> {
    writer: LessonWriter<'a>,
    input: &'a mut dyn BufRead,
    /// Whether to wait for Enter before each step, so that the previous step does not scroll off the screen.
    pauses_between_steps: bool,
}

impl InteractiveLesson<'_> {
    fn teach_lesson(&mut self, lesson: &Lesson, answers: &[Option<Answer>]) -> Result<(), Error> {
        self.writer.write_introduction(lesson)?;
        let (mut asked, mut correct, mut ending) = (0, 0, "");
        for (number, (step, answer)) in (1..).zip(lesson.steps.iter().zip(answers)) {
            if self.pauses_between_steps && self.prompt_learner("Press Enter to go on")?.is_none() {
                ending = LESSON_STOPPED_NOTICE;
                break;
            }
            self.writer.write_step(number, step)?;
            let (Some(question), Some(answer)) = (&step.question, answer) else { continue };
            self.writer.write_question(question, &answer.stage)?;
            let Some(predicted) = self.ask_for_prediction(question.choices.len())? else {
                ending = LESSON_STOPPED_NOTICE;
                break;
            };
            asked += 1;
            correct += usize::from(predicted == answer.choice);
            let grade =
                if predicted == answer.choice { "Correct." } else { "Not quite. This is what happens:" };
            writeln!(self.writer.out, "\n   {grade}")?;
            self.writer.write_answer(question, answer)?;
        }
        Ok(writeln!(self.writer.out, "\n{ending}{correct} of {asked} correct.")?)
    }

    /// Returns the index of the chosen answer; `None` if the learner quits.
    fn ask_for_prediction(&mut self, choices: usize) -> Result<Option<usize>, Error> {
        let last = letter(choices - 1);
        while let Some(word) = self.prompt_learner(&format!("Your prediction, a to {last}"))? {
            match (0..choices).find(|choice| word == letter(*choice).to_string()) {
                Some(choice) => return Ok(Some(choice)),
                None => writeln!(self.writer.out, "   Type a letter from a to {last}.")?,
            }
        }
        Ok(None)
    }

    /// Prints a prompt, and returns the reply in lower case; `None` if the learner quits or the input ends.
    fn prompt_learner(&mut self, text: &str) -> Result<Option<String>, Error> {
        write!(self.writer.out, "\n   {text} (q to quit): ")?;
        self.writer.out.flush()?;
        let word =
            read_line(self.input)?.map(|line| line.trim().trim_end_matches([')', '.']).to_ascii_lowercase());
        Ok(word.filter(|word| !["q", "quit", "exit"].contains(&word.as_str())))
    }
}

/// Reads the next line of input; `None` at the end. Very long lines are read in pieces.
fn read_line(input: &mut dyn BufRead) -> Result<Option<String>, Error> {
    const MAX_LINE_BYTES: u64 = 1024;
    let mut bytes = Vec::new();
    let read = input.take(MAX_LINE_BYTES).read_until(b'\n', &mut bytes);
    match read {
        Ok(0) => Ok(None),
        Ok(_) => Ok(Some(String::from_utf8_lossy(&bytes).into_owned())),
        Err(error) => Err(Error::Unreadable { name: STANDARD_INPUT.to_owned(), why: error.to_string() }),
    }
}
