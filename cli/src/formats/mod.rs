//! Output formats for tools: SARIF, JUnit, CSV, GitHub annotations and trace lines. They only serialize; all
//! filtering happens earlier.

pub(crate) mod csv;
pub(crate) mod github;
pub(crate) mod junit;
pub(crate) mod junit_of_runs;
pub(crate) mod lines;
pub(crate) mod patch;
pub(crate) mod problems;
pub(crate) mod sarif;

use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rule::Rule;
use callboard_validator::rules::by_code;
use callboard_validator::source::{Place, Position};
use clap::ValueEnum;

use crate::answer::FinishedAnswer;
use crate::disk::repository;
use crate::error::Error;
use crate::io::Io;
use crate::json::answer::WithAnswer;
use crate::json::findings::FindingsV1;
use crate::json::write_json;
use crate::render::parts::Detail;
use crate::{answer, render};

/// The output formats of `validate`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub enum FindingsFormat {
    /// Text for people.
    #[default]
    Text,
    /// The full result as JSON.
    Json,
    /// SARIF 2.1.0, for code scanning.
    Sarif,
    /// JUnit XML, for build servers: a suite for each file, a case for each rule.
    Junit,
    /// Workflow commands of GitHub Actions, which annotate the changed lines.
    Github,
    /// For spreadsheets: a row for each finding and each rule that was not checked. Excel needs `--bom` too.
    Csv,
    /// Only the verdict, its reason and the next step.
    Brief,
}

/// The inputs and results of one `validate` call.
#[derive(Debug, Clone, Copy)]
pub struct ValidationResults<'a> {
    /// The names of the checked files.
    pub names: &'a [String],
    /// The report for each file in `names`.
    pub reports: &'a [Report],
    /// The rules that were enabled.
    pub rules: &'a [&'static Rule],
    /// The lowest severity that fails the command.
    pub fail_on: Severity,
    /// Whether every file could be read.
    pub is_complete: bool,
}

impl<'a> ValidationResults<'a> {
    fn reports_by_file(self) -> impl Iterator<Item = (&'a str, &'a Report)> {
        self.names.iter().map(String::as_str).zip(self.reports)
    }
}

/// Writes the findings in the given format.
pub fn write(format: FindingsFormat, checked: ValidationResults<'_>, io: &mut Io<'_>) -> Result<(), Error> {
    let answer = answer::findings::validation_answer(checked.names, checked.reports, &[], None, &[]);
    write_with_answer(format, checked, &answer, Detail::Short, io)
}

pub(crate) fn write_with_answer(
    format: FindingsFormat,
    checked: ValidationResults<'_>,
    answer: &FinishedAnswer,
    detail: Detail,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    render::parts::announce_verdict(&answer.parts, io)?;
    match format {
        FindingsFormat::Text => render::findings::print_findings(answer, detail, io)?,
        FindingsFormat::Json => {
            write_json(
                &WithAnswer { answer: Some(answer), result: FindingsV1::of(checked.reports) },
                io.out,
            )?;
        }
        FindingsFormat::Brief => render::brief::print_brief(answer, io)?,
        FindingsFormat::Sarif => write_json(&sarif::build_sarif_log(checked), io.out)?,
        FindingsFormat::Junit => junit::write_junit(checked, io.out)?,
        FindingsFormat::Github => github::write_annotations(checked, io.out)?,
        FindingsFormat::Csv => csv::write_csv(checked, io.out)?,
    }
    Ok(())
}

/// A source span as a file name with lines and columns.
#[derive(Debug, Clone, Copy)]
struct SourcePosition<'a> {
    path: &'a str,
    start: Position,
    /// The position just after the last character.
    end: Position,
}

impl<'a> SourcePosition<'a> {
    fn from_byte_span(place: Place, report: &'a Report) -> SourcePosition<'a> {
        let source = report.sources.get(place.source);
        let start = source.position(place.start as usize);
        SourcePosition { path: &source.name, start, end: source.position(place.end as usize).max(start) }
    }

    fn from_finding(finding: &Finding, report: &'a Report) -> Option<SourcePosition<'a>> {
        finding.place.map(|place| SourcePosition::from_byte_span(place, report))
    }
}

impl std::fmt::Display for SourcePosition<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}:{}:{}", self.path, self.start.line, self.start.column)
    }
}

/// Returns a rule's code followed by its name.
fn rule_heading(code: &str) -> String {
    by_code(code).map_or(code.to_owned(), |rule| format!("{} {}", rule.code, rule.name))
}

/// Strips a leading `./` from a path.
fn strip_dot_slash(path: &str) -> &str {
    path.strip_prefix("./").unwrap_or(path)
}

/// Returns a path relative to the repository root, as code scanning and annotations require.
fn repository_path(path: &str) -> String {
    repository::path_in_repository(path).unwrap_or_else(|| strip_dot_slash(path).to_owned())
}
