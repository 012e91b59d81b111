//! The options that select the output format and level of detail: `--format`, `-v` and `--show`.

use clap::builder::PossibleValuesParser;
use clap::{Arg, ValueEnum};
use serde::Serialize;

use crate::error::Error;
use crate::io::Io;
use crate::json::answer::{AnswerV1, Answered};
use crate::json::write_json;
use crate::render::layout::Layout;
use crate::render::{self, Section};

/// The output formats of a command that gives a short answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum AnswerFormat {
    /// Text for people.
    #[default]
    Text,
    /// The full result as JSON.
    Json,
    /// Only the answer, in at most 30 lines.
    Brief,
}

/// The output formats of a command that also supports `--format lines`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum LinesFormat {
    /// Text for people.
    #[default]
    Text,
    /// The full result as JSON.
    Json,
    /// Only the answer, in at most 30 lines.
    Brief,
    /// One line of key=value for each fact, for `grep`.
    Lines,
}

impl LinesFormat {
    /// Converts to an [`AnswerFormat`]; `None` for `lines`.
    pub(crate) fn answer_format(self) -> Option<AnswerFormat> {
        match self {
            LinesFormat::Text => Some(AnswerFormat::Text),
            LinesFormat::Json => Some(AnswerFormat::Json),
            LinesFormat::Brief => Some(AnswerFormat::Brief),
            LinesFormat::Lines => None,
        }
    }
}

#[derive(Debug, Default, clap::Args)]
pub(crate) struct View {
    /// Show everything below the answer
    #[arg(long, short)]
    pub(crate) verbose: bool,
    /// Show this section below the answer
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    show: Vec<String>,
}

/// Returns a function that sets the allowed values of `--show` to a command's section names.
pub(crate) fn sections(names: &'static [&'static str]) -> impl FnOnce(Arg) -> Arg {
    move |show| show.value_parser(PossibleValuesParser::new(names))
}

impl View {
    /// Returns the view that `--show SECTION` selects.
    pub(crate) fn showing(section: &str) -> View {
        View { verbose: false, show: vec![section.to_owned()] }
    }

    /// Writes an answer as JSON with the full result, or as text followed by the requested sections.
    pub(crate) fn write<T: Serialize>(
        &self,
        format: AnswerFormat,
        answer: &AnswerV1,
        result: impl FnOnce() -> T,
        (names, section): (&[&str], Section<'_>),
        io: &mut Io<'_>,
    ) -> Result<(), Error> {
        match format {
            AnswerFormat::Json => write_json(&Answered { answer: Some(answer), result: result() }, io.out),
            AnswerFormat::Brief => Ok(render::answer::brief(answer, io.out)?),
            AnswerFormat::Text => {
                render::answer::text(answer, self.offered(names), &mut Layout::of(io))?;
                self.write_sections(names, section, io)
            }
        }
    }

    /// The sections to point out below an answer: none if some are shown already.
    pub(crate) fn offered<'a>(&self, names: &'a [&'a str]) -> &'a [&'a str] {
        if self.verbose || !self.show.is_empty() { &[] } else { names }
    }

    /// Whether a section is requested.
    pub(crate) fn shows(&self, section: &str) -> bool {
        self.verbose || self.show.iter().any(|shown| shown.eq_ignore_ascii_case(section))
    }

    pub(crate) fn write_sections(
        &self,
        names: &[&str],
        section: Section<'_>,
        io: &mut Io<'_>,
    ) -> Result<(), Error> {
        let wanted: Vec<&str> = names.iter().copied().filter(|name| self.shows(name)).collect();
        let mut text = Vec::new();
        render::sections(&wanted, section, &mut text)?;
        if text.is_empty() && !self.show.is_empty() {
            text = format!("This result has no {}.\n", self.show.join(" or ")).into_bytes();
        }
        if !text.is_empty() {
            writeln!(io.out)?;
        }
        Ok(io.out.write_all(&text)?)
    }
}
