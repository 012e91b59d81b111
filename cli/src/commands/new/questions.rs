//! The options of `new` as questions, for a terminal and for the form of `callboard.html`.

use clap::{Arg, Command};
use serde::Serialize;

use super::invalid;
use crate::error::Error;
use crate::io::Io;

/// The heading in `--help` of the options without which there is no estate.
pub(super) const NEEDED: &str = "Needed";

#[derive(Debug, Serialize)]
pub(crate) struct Question {
    /// The option that takes the answer, such as `--servers`.
    option: String,
    label: String,
    /// An answer that shows the form.
    example: String,
    is_needed: bool,
    /// The possible answers; empty for free text.
    choices: Vec<Choice>,
}

#[derive(Debug, Serialize)]
struct Choice {
    value: String,
    label: String,
}

fn command<Answers: clap::Args>() -> Command {
    Answers::augment_args(Command::new("new").no_binary_name(true))
}

pub(crate) fn list<Answers: clap::Args>() -> Vec<Question> {
    command::<Answers>().get_arguments().map(Question::of).collect()
}

/// Asks each question in the terminal.
pub(super) fn ask<Answers: clap::Args>(io: &mut Io<'_>) -> Result<Answers, Error> {
    writeln!(io.err, "Press Enter to skip a question. The result names what it assumes.")?;
    let mut arguments = Vec::new();
    for question in list::<Answers>() {
        arguments.extend(question.ask(io)?.map(|answer| format!("{}={answer}", question.option)));
    }
    let matches = command::<Answers>().try_get_matches_from(arguments);
    matches
        .and_then(|matches| Answers::from_arg_matches(&matches))
        .map_err(|error| invalid("new", &error.to_string()))
}

impl Question {
    fn of(option: &Arg) -> Question {
        let choices = option.get_possible_values().into_iter().map(|choice| Choice {
            value: choice.get_name().to_owned(),
            label: choice.get_help().map_or_else(|| choice.get_name().to_owned(), ToString::to_string),
        });
        Question {
            option: format!("--{}", option.get_long().unwrap_or_default()),
            label: option.get_help().map(ToString::to_string).unwrap_or_default(),
            example: option.get_value_names().unwrap_or_default().iter().map(ToString::to_string).collect(),
            is_needed: option.get_help_heading() == Some(NEEDED),
            choices: choices.collect(),
        }
    }

    /// Asks until the answer is valid; `None` if it is skipped.
    fn ask(&self, io: &mut Io<'_>) -> Result<Option<String>, Error> {
        writeln!(io.err, "\n{}", self.label)?;
        for (number, choice) in (1..).zip(&self.choices) {
            writeln!(io.err, "  {number}  {}", choice.label)?;
        }
        let hint = if self.choices.is_empty() {
            format!("such as {}", self.example)
        } else {
            format!("1 to {}", self.choices.len())
        };
        loop {
            write!(io.err, "({hint}) > ")?;
            io.err.flush()?;
            let mut line = String::new();
            if io.asked.as_mut().map_or(Ok(0), |input| input.read_line(&mut line))? == 0 {
                return Err(invalid(
                    "new",
                    "the input ended before the last question, so nothing was written",
                ));
            }
            let typed = line.trim();
            if typed.is_empty() && !self.is_needed {
                return Ok(None);
            }
            if !typed.is_empty() && self.choices.is_empty() {
                return Ok(Some(typed.to_owned()));
            }
            let is_meant = |(number, choice): &(usize, &Choice)| {
                typed.parse() == Ok(*number) || choice.value.eq_ignore_ascii_case(typed)
            };
            if let Some((_, choice)) = (1..).zip(&self.choices).find(is_meant) {
                return Ok(Some(choice.value.clone()));
            }
        }
    }
}
