//! The formats of `validate`, one file each, and JUnit of `run`. They write down what they are given: what counts was decided before.

pub mod csv;
pub mod github;
pub mod junit;
pub mod junit_of_runs;
pub mod lines;
pub(crate) mod patch;
pub mod sarif;

use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rule::Rule;
use callboard_validator::rules::by_code;
use callboard_validator::source::{Place, Position};
use clap::ValueEnum;

use crate::answer;
use crate::disk::repository;
use crate::error::Error;
use crate::io::Io;
use crate::json::answer::Answered;
use crate::json::findings::FindingsV1;
use crate::json::write_json;
use crate::render;

#[deprecated(note = "renamed to `FindingsFormat`")]
pub use FindingsFormat as Format;

/// How findings are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub enum FindingsFormat {
    /// For people.
    #[default]
    Text,
    /// For programs.
    Json,
    /// SARIF 2.1.0, for code scanning.
    Sarif,
    /// JUnit XML, for build servers: a suite for each file, a case for each rule.
    Junit,
    /// Workflow commands of GitHub Actions, which annotate the changed lines.
    Github,
    /// For spreadsheets: a row for each finding and each rule that was not checked.
    Csv,
    /// The answer alone, in at most 30 lines.
    Brief,
}

/// What one call checked and found.
#[derive(Debug, Clone, Copy)]
pub struct Checked<'a> {
    /// The files.
    pub names: &'a [String],
    /// The report on each.
    pub reports: &'a [Report],
    /// The rules that count.
    pub rules: &'a [&'static Rule],
    /// The severity from which on findings fail the command.
    pub fail_on: Severity,
}

impl<'a> Checked<'a> {
    fn files(self) -> impl Iterator<Item = (&'a str, &'a Report)> {
        self.names.iter().map(String::as_str).zip(self.reports)
    }
}

/// The one place that picks the writer.
pub fn write(format: FindingsFormat, checked: Checked<'_>, io: &mut Io<'_>) -> Result<(), Error> {
    let answer = || answer::findings::of(checked.names, checked.reports);
    match format {
        FindingsFormat::Text => render::findings::render(checked.names, checked.reports, io)?,
        FindingsFormat::Json => write_json(
            &Answered { answer: Some(&answer()), result: FindingsV1::of(checked.reports) },
            io.out,
        )?,
        FindingsFormat::Brief => render::answer::brief(&answer(), io.out)?,
        FindingsFormat::Sarif => write_json(&sarif::log(checked), io.out)?,
        FindingsFormat::Junit => junit::write(checked, io.out)?,
        FindingsFormat::Github => github::write(checked, io.out)?,
        FindingsFormat::Csv => csv::write(checked, io.out)?,
    }
    Ok(())
}

/// A place, for people.
#[derive(Debug, Clone, Copy)]
struct SourcePosition<'a> {
    path: &'a str,
    start: Position,
    /// One past the last character.
    end: Position,
}

impl<'a> SourcePosition<'a> {
    fn of(place: Place, report: &'a Report) -> SourcePosition<'a> {
        let source = report.sources.get(place.source);
        let start = source.position(place.start as usize);
        SourcePosition { path: &source.name, start, end: source.position(place.end as usize).max(start) }
    }

    fn of_finding(finding: &Finding, report: &'a Report) -> Option<SourcePosition<'a>> {
        finding.place.map(|place| SourcePosition::of(place, report))
    }
}

impl std::fmt::Display for SourcePosition<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}:{}:{}", self.path, self.start.line, self.start.column)
    }
}

/// `CODE name`.
fn heading(code: &str) -> String {
    by_code(code).map_or(code.to_owned(), |rule| format!("{} {}", rule.code, rule.name))
}

/// A path as the user's own tools write it.
fn tidy(path: &str) -> &str {
    path.strip_prefix("./").unwrap_or(path)
}

/// A path as code scanning and annotations need it: from the top of the repository, wherever in it the job works.
fn in_repository(path: &str) -> String {
    repository::name_from_top(path).unwrap_or_else(|| tidy(path).to_owned())
}
