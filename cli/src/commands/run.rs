//! The `run` command: simulates scenario files and checks their expectations.

use std::collections::BTreeSet;
use std::path::PathBuf;

use crate::analysis::outcome::{Outcome, RunOptions};
use crate::answer;
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::progress::ProgressLine;
use callboard_validator::check;
use callboard_validator::files::{FileNameOrigin, Files};
use callboard_validator::finding::Report;
use callboard_validator::finding::Severity;
use clap::ValueEnum;

use super::FailOn;
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::exit::Exit;
use crate::formats::junit_of_runs;
use crate::inputs::{self, FolderScanReader, ResolvedPath};
use crate::io::Io;
use crate::json::runs::RunsV1;
use crate::render;

/// Simulate scenarios and check their expected results
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", set_show_values(render::run::SECTION_NAMES)))]
pub struct Args {
    /// Scenario files, `-` for standard input; a folder is a suite
    #[arg(required = true)]
    scenarios: Vec<PathBuf>,
    /// Seed for random times and choices (default: typical values)
    #[arg(long)]
    seed: Option<u64>,
    /// Fail a scenario on unexpected findings of this severity or above
    #[arg(long, value_enum, default_value_t)]
    fail_on: FailOn,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: RunsFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// The output formats of `run`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum RunsFormat {
    /// Text for people.
    #[default]
    Text,
    /// The full result as JSON.
    Json,
    /// Only the answer, in at most 30 lines.
    Brief,
    /// JUnit XML, for build servers: a suite for each scenario, a case for each expectation.
    Junit,
}

/// Runs `callboard run`.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let (names, in_folders) = scenario_files(args, io)?;
    let (progress, all) = (ProgressLine::start("simulating scenarios", io), names.len() as u64);
    let options = RunOptions { seed: args.seed, fail_on: args.fail_on.into() };
    let mut outcomes = Vec::new();
    let mut unreadable = Vec::new();
    for (name, done) in names.into_iter().zip(0..) {
        progress.set_position(done, all);
        let is_typed = !in_folders.contains(&name);
        let in_folder = FolderScanReader(io.files.as_ref());
        let files: &dyn Files = if is_typed { io.files.as_ref() } else { &in_folder };
        match Outcome::of(files, &name, options) {
            Ok(outcome) => outcomes.push(outcome),
            Err(report) => {
                if let Some(error) = Error::unreadable(&report, &name).filter(|_| is_typed) {
                    return Err(error);
                }
                unreadable.push((name, report));
            }
        }
    }
    drop(progress);
    let mut write = |format| write_outcomes(&args.view, format, (&outcomes, &unreadable), args.seed, io);
    match args.format {
        RunsFormat::Text => write(AnswerFormat::Text)?,
        RunsFormat::Json => write(AnswerFormat::Json)?,
        RunsFormat::Brief => write(AnswerFormat::Brief)?,
        RunsFormat::Junit => junit_of_runs::write(&outcomes, &unreadable, io.out)?,
    }
    for (_, report) in &unreadable {
        render::findings::diagnostics(report, Severity::Error, io.colour, io.err)?;
    }
    Ok(match (unreadable.is_empty(), outcomes.iter().all(Outcome::passed)) {
        (false, _) => Exit::CouldNot,
        (true, true) => Exit::Ok,
        (true, false) => Exit::Failed,
    })
}

/// Writes the result of one scenario or of a suite.
pub(super) fn write_outcomes(
    view: &VerbosityOptions,
    format: AnswerFormat,
    (outcomes, unreadable): (&[Outcome], &[(String, Report)]),
    seed: Option<u64>,
    io: &mut Io<'_>,
) -> Result<(), Error> {
    let result = || RunsV1::of(outcomes).with_unreadable(unreadable);
    match (outcomes, unreadable) {
        ([one], []) => view.write_answer(
            format,
            &answer::runs::scenario_answer(one, one.impact(seed).as_ref()).finish(),
            result,
            (render::run::SECTION_NAMES, &|name, out| {
                render::run::print_section(one, name, view.detail(), out)
            }),
            io,
        ),
        _ => view.write_answer(
            format,
            &answer::runs::scenario_suite_answer(outcomes, unreadable).finish(),
            result,
            (&["expectations"], &|_, out| render::suite::print_section(outcomes, unreadable, out)),
            io,
        ),
    }
}

/// Returns all scenario file names, and the subset that was found by scanning a folder. An unreadable file of
/// that subset does not stop the others.
fn scenario_files(args: &Args, io: &mut Io<'_>) -> Result<(Vec<String>, BTreeSet<String>), Error> {
    let mut names = Vec::new();
    let mut scanned = BTreeSet::new();
    for path in &inputs::expand_path_arguments(&args.scenarios) {
        let mut files = match ResolvedPath::from_path(path, io)? {
            ResolvedPath::File(name) => {
                names.push(name);
                continue;
            }
            ResolvedPath::Folder(files) => files,
        };
        files.retain(|name| inputs::has_extension(name, &["toml"]));
        let before = names.len();
        for name in inputs::keep_supported_files(files, io)? {
            let text = inputs::read_text(&name, FileNameOrigin::Named, io);
            if text.map_or(true, |text| check::is_scenario_text(&text)) {
                scanned.insert(name.clone());
                names.push(name);
            }
        }
        if names.len() == before {
            return Err(Error::NothingFound { name: portable_file_name(path), what: "scenario" });
        }
    }
    Ok((names, scanned))
}
