//! The options of `new` as questions, for a terminal and for the form of `callboard.html`.

use callboard_sim::model::version::WindowsVersion;
use clap::builder::PossibleValue;
use clap::{Arg, Command};
use serde::Serialize;

use super::draft::Draft;
use crate::error::Error;

/// A set of options that describes an estate. An answer may depend only on those before it.
pub(in crate::commands) trait Answers: clap::Args + Default + PartialEq {
    /// The subcommand of `new`.
    const COMMAND: &str;

    /// Returns the meaning of a skipped question, or `None` if it needs an answer.
    fn default_of(option: &str) -> Option<&'static str>;

    /// Says what becomes of the reply "don't know".
    fn if_unknown(_option: &str) -> IfUnknown {
        IfUnknown::UseDefault
    }

    /// Returns false for a question that the earlier answers make pointless.
    fn applies(&self, option: &str) -> bool;

    /// Makes the estate. `windows` is the global option. An error names the later of two conflicting options.
    fn to_draft(&self, windows: Option<WindowsVersion>) -> Result<Draft, Error>;
}

/// The ways to go on after the reply "don't know".
pub(in crate::commands) enum IfUnknown {
    UseDefault,
    /// The option gets the reply, so that the estate can list its default as an assumption.
    PassOn,
    /// No default is safe. The text says how to find the answer.
    AskAgain(&'static str),
}

#[derive(Debug, Serialize)]
pub(crate) struct Question {
    /// The option that takes the answer, such as `--servers`.
    pub(super) option: String,
    pub(super) label: String,
    /// An answer that shows the form.
    pub(super) example: String,
    pub(super) is_needed: bool,
    pub(super) default: Option<&'static str>,
    /// The possible answers; empty for free text.
    pub(super) choices: Vec<Choice>,
}

#[derive(Debug, Serialize)]
pub(super) struct Choice {
    pub(super) value: String,
    pub(super) label: String,
    #[serde(skip)]
    pub(super) spellings: PossibleValue,
}

pub(super) fn command<A: Answers>() -> Command {
    A::augment_args(Command::new("new").no_binary_name(true))
}

pub(in crate::commands) fn list<A: Answers>() -> Vec<Question> {
    command::<A>().get_arguments().map(Question::of::<A>).collect()
}

/// Adds the default of each option to its help.
pub(super) fn with_default_in_help<A: Answers>(argument: Arg) -> Arg {
    let Question { label, default, .. } = Question::of::<A>(&argument);
    argument.help(match default {
        Some(default) => format!("{label} [default: {default}]"),
        None => format!("{label} [required]"),
    })
}

impl Question {
    fn of<A: Answers>(argument: &Arg) -> Question {
        let choices = argument.get_possible_values().into_iter().map(|choice| Choice {
            value: choice.get_name().to_owned(),
            label: choice.get_help().map_or_else(|| choice.get_name().to_owned(), ToString::to_string),
            spellings: choice,
        });
        let option = format!("--{}", argument.get_long().unwrap_or_default());
        let default = A::default_of(&option);
        Question {
            option,
            label: argument.get_help().map_or_default(ToString::to_string),
            example: argument.get_value_names().unwrap_or_default().iter().map(ToString::to_string).collect(),
            is_needed: default.is_none(),
            default,
            choices: choices.collect(),
        }
    }
}
