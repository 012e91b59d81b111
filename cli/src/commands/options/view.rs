//! The options that select the output format and level of detail: `--format`, `-v` and `--show`.

use clap::builder::PossibleValuesParser;
use clap::{Arg, ValueEnum};
use serde::Serialize;

use crate::answer::FinishedAnswer;
use crate::error::Error;
use crate::io::Io;
use crate::json::answer::WithAnswer;
use crate::json::write_json;
use crate::render::answer::list_sentences;
use crate::render::parts::{self, Detail};
use crate::render::{self, SectionPrinter};

/// The output formats of a command that gives a short answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum AnswerFormat {
    /// Text for people.
    #[default]
    Text,
    /// The full result as JSON.
    Json,
    /// Only the verdict, its reason and the next step.
    Brief,
}

/// The output formats of a command that also supports `--format lines`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum AnswerOrLinesFormat {
    /// Text for people.
    #[default]
    Text,
    /// The full result as JSON.
    Json,
    /// Only the verdict, its reason and the next step.
    Brief,
    /// One line of key=value pairs for each simulated event or result, for `grep`.
    Lines,
}

impl AnswerOrLinesFormat {
    /// Converts to an [`AnswerFormat`]; `None` for `lines`.
    pub(crate) fn answer_format(self) -> Option<AnswerFormat> {
        match self {
            AnswerOrLinesFormat::Text => Some(AnswerFormat::Text),
            AnswerOrLinesFormat::Json => Some(AnswerFormat::Json),
            AnswerOrLinesFormat::Brief => Some(AnswerFormat::Brief),
            AnswerOrLinesFormat::Lines => None,
        }
    }
}

#[derive(Debug, Clone, Default, clap::Args)]
pub(crate) struct VerbosityOptions {
    /// Show all details and sections
    #[arg(long, short)]
    pub(crate) verbose: bool,
    /// Show this section below the answer
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    show: Vec<String>,
}

/// Returns a function that sets the allowed values of `--show` to a command's section names.
pub(crate) fn set_show_values(names: &'static [&'static str]) -> impl FnOnce(Arg) -> Arg {
    move |show| show.value_parser(PossibleValuesParser::new(names))
}

impl VerbosityOptions {
    /// Returns the options that `--show SECTION` alone would set.
    pub(crate) fn with_section(section: &str) -> VerbosityOptions {
        VerbosityOptions { verbose: false, show: vec![section.to_owned()] }
    }

    /// Writes an answer as JSON with the full result, or as text followed by the requested sections.
    pub(crate) fn write_answer<T: Serialize>(
        &self,
        format: AnswerFormat,
        answer: &FinishedAnswer,
        result: impl FnOnce() -> T,
        (names, section): (&[&str], SectionPrinter<'_>),
        io: &mut Io<'_>,
    ) -> Result<(), Error> {
        parts::announce_verdict(&answer.parts, io)?;
        match format {
            AnswerFormat::Json => write_json(&WithAnswer { answer: Some(answer), result: result() }, io.out),
            AnswerFormat::Brief => Ok(render::brief::print_brief(answer, io)?),
            AnswerFormat::Text => {
                let detail = self.detail();
                parts::print_answer(detail.parts_of(answer), &list_sentences(answer), detail, io)?;
                self.write_sections(names, section, io)
            }
        }
    }

    /// Returns whether the sections leave out what the answer has. One that was asked for by name is whole.
    pub(crate) fn are_sections_supplements(&self) -> bool {
        self.verbose && self.show.is_empty()
    }

    pub(crate) fn detail(&self) -> Detail {
        Detail::of(self.verbose)
    }

    /// Returns true if `-v` or `--show` asks for this section of the output.
    pub(crate) fn is_section_requested(&self, section: &str) -> bool {
        self.verbose || self.show.iter().any(|shown| shown.eq_ignore_ascii_case(section))
    }

    pub(crate) fn write_sections(
        &self,
        names: &[&str],
        section: SectionPrinter<'_>,
        io: &mut Io<'_>,
    ) -> Result<(), Error> {
        let wanted: Vec<&str> =
            names.iter().copied().filter(|name| self.is_section_requested(name)).collect();
        let mut text = Vec::new();
        render::print_sections(&wanted, section, &mut text)?;
        if text.is_empty() && !self.show.is_empty() {
            text = format!("This result has no {}.\n", self.show.join(" or ")).into_bytes();
        }
        if !text.is_empty() {
            writeln!(io.out)?;
        }
        Ok(io.out.write_all(&text)?)
    }
}
