//! Asks the questions of `new` in a terminal, and checks each answer before the next question.

use callboard_text::phrases::quote_argument;
use callboard_text::printable;

use super::questions::{self, Answers, Choice, IfUnknown, Question};
use super::replies::Reply;
use super::{invalid, refuse_invalid};
use crate::error::Error;
use crate::io::Io;

const BACK: &str = "<";
/// The choice or the default that "no" selects from a list.
const NONE: &str = "none";

/// One entry for each question that is done: its argument, or `None` if it was skipped.
#[derive(Default)]
pub(super) struct Interview(Vec<Option<String>>);

impl Interview {
    pub(super) fn ask<A: Answers>(&mut self, io: &mut Io<'_>) -> Result<A, Error> {
        writeln!(io.err, "Press Enter to accept a default. Type {BACK} to go back one question.")?;
        let questions = questions::list::<A>();
        let mut answered = Vec::new();
        while let Some(question) = questions.get(self.0.len()) {
            let position = self.0.len();
            if !self.parse::<A>(&[])?.applies(&question.option) {
                self.0.push(None);
                continue;
            }
            let typed = prompt(question, io)?;
            if typed == BACK {
                self.0.truncate(answered.pop().unwrap_or_default());
                continue;
            }
            let checked = interpret::<A>(question, &typed).and_then(|value| {
                self.0.push(value.map(|value| format!("{}={value}", question.option)));
                self.check::<A>(&questions[position + 1..], io)
            });
            match checked {
                Ok(()) => {
                    if let Some(default) = question.default
                        && reply_to(question, &typed) == Some(Reply::DoNotKnow)
                    {
                        writeln!(io.err, "Using the default: {default}.")?;
                    }
                    answered.push(position);
                }
                Err(why) => {
                    self.0.truncate(position);
                    writeln!(io.err, "error: {}", printable(&why))?;
                }
            }
        }
        self.parse(&[])
    }

    /// Prints the answers so far as a command, so that they outlive an error.
    pub(super) fn print_as_command<A: Answers>(&self, io: &mut Io<'_>) -> Result<(), Error> {
        let arguments: Vec<_> = self.0.iter().flatten().map(|argument| quote_argument(argument)).collect();
        if !arguments.is_empty() {
            let line = format!("callboard new {} {}", A::COMMAND, arguments.join(" "));
            writeln!(io.err, "\nYour answers so far, as a command:\n  {}", printable(&line))?;
        }
        Ok(())
    }

    /// Parses the answers. The required questions among `later` are answered with their examples.
    fn parse<A: Answers>(&self, later: &[Question]) -> Result<A, Error> {
        let required = later.iter().filter(|question| question.is_needed);
        let examples = required.map(|question| format!("{}={}", question.option, question.example));
        questions::command::<A>()
            .try_get_matches_from(self.0.iter().flatten().cloned().chain(examples))
            .and_then(|matches| A::from_arg_matches(&matches))
            .map_err(|error| invalid("new", &error.to_string()))
    }

    /// Makes the whole estate on trial, so that a prompt has exactly the checks of the options.
    fn check<A: Answers>(&self, later: &[Question], io: &Io<'_>) -> Result<(), String> {
        let draft = self.parse::<A>(later).and_then(|answers| answers.to_draft(io.windows));
        match draft.and_then(|draft| refuse_invalid(&draft)) {
            Err(Error::Usage { what, .. }) if later.iter().any(|question| question.option == what) => Ok(()),
            Err(Error::Usage { help, .. }) => Err(help),
            other => other.map_err(|error| error.to_string()),
        }
    }
}

fn prompt(question: &Question, io: &mut Io<'_>) -> Result<String, Error> {
    writeln!(io.err, "\n{}", question.label)?;
    for (number, choice) in (1..).zip(&question.choices) {
        writeln!(io.err, "  {number}  {}", choice.label)?;
    }
    let form = match question.choices.len() {
        0 => format!("such as {}", question.example),
        count => format!("1 to {count}"),
    };
    let default = question.default.map_or_default(|default| format!("; default: {default}"));
    write!(io.err, "({form}{default}) > ")?;
    io.err.flush()?;
    let mut line = String::new();
    if io.asked.as_mut().map_or(Ok(0), |input| input.read_line(&mut line))? == 0 {
        let why = "the input ended before the last question, so nothing was written".to_owned();
        return Err(Error::Refused { why });
    }
    Ok(line.trim().to_owned())
}

/// Returns the value for the option, or `None` for its default.
fn interpret<A: Answers>(question: &Question, typed: &str) -> Result<Option<String>, String> {
    let reply = reply_to(question, typed);
    let is_meant = |(number, choice): &(usize, &Choice)| {
        typed.parse() == Ok(*number)
            || choice.spellings.matches(typed, true)
            || choice.label.eq_ignore_ascii_case(typed)
            || reply == Some(Reply::No) && choice.value == NONE
    };
    if let Some((_, choice)) = (1..).zip(&question.choices).find(is_meant) {
        return Ok(Some(choice.value.clone()));
    }

    let asks_for_name = question.choices.is_empty();
    let is_skipped = match reply {
        Some(Reply::DoNotKnow) => match A::if_unknown(&question.option) {
            IfUnknown::UseDefault => true,
            IfUnknown::PassOn => return Ok(Some(typed.to_owned())),
            IfUnknown::AskAgain(help) => return Err(format!("the result depends on this answer; {help}")),
        },
        Some(Reply::No) => asks_for_name || question.default == Some(NONE),
        Some(Reply::Yes) => false,
        None => typed.is_empty(),
    };
    match question.default {
        Some(default) if is_skipped || typed.eq_ignore_ascii_case(default) => Ok(None),
        None if typed.is_empty() => Err("this question needs an answer".to_owned()),
        _ if asks_for_name && reply.is_some() => {
            Err(format!("this question needs a name, such as {}", question.example))
        }
        _ if asks_for_name => Ok(Some(typed.to_owned())),
        _ => Err(format!("`{typed}` is not in the list; type a number from 1 to {}", question.choices.len())),
    }
}

/// Recognizes a reply that names nothing. At a prompt, "y" and "n" do too, unless it asks for a drive letter.
fn reply_to(question: &Question, typed: &str) -> Option<Reply> {
    let asks_for_letter = question.example.len() == 1;
    match typed {
        "y" | "Y" if !asks_for_letter => Some(Reply::Yes),
        "n" | "N" if !asks_for_letter => Some(Reply::No),
        _ => Reply::recognize(typed),
    }
}
