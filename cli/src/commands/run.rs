//! The `run` command: simulates scenario files and checks their expectations.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use crate::answer;
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::progress::ProgressLine;
use crate::scenarios::outcome::{Outcome, RunOptions, ScenarioImpact, SimulationResult};
use callboard_text::phrases::quote_argument;
use callboard_validator::files::FileNameOrigin;
use callboard_validator::finding::Report;
use callboard_validator::finding::Severity;
use clap::ValueEnum;

use super::accepted::Accepted;
use super::{FailOn, read_estate};
use crate::cluster_exports::unimported;
use crate::error::Error;
use crate::exit::Exit;
use crate::formats::junit_of_runs;
use crate::inputs;
use crate::io::Io;
use crate::json::runs::RunsV1;
use crate::notices::{CONDITIONS, NoticeKind};
use crate::render;
use crate::report::runs::render_runs_page;
use crate::scenarios::files::{EstateResolver, TypedOnly, find_scenarios};
use crate::scenarios::relocation::OwnEstate;
use crate::scenarios::runner::Job;

/// Run scenarios: repeatable failover tests of your cluster
///
/// A scenario is a file with faults or commands and the results that you expect. `what-if --save-scenario` writes
/// one, and `plan --scenarios` runs them before a change. The exit code is 1 if one fails, 2 if one has errors,
/// and 4 if none expects anything.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard what-if shipped:tutorial/after.json lose SQL1 --save-scenario tests/lose-sql1.toml
  callboard run tests
  callboard run tests --estate shipped:tutorial/before.json -o tests.html")]
#[command(mut_arg("show", set_show_values(render::run::SECTION_NAMES)))]
pub(crate) struct Args {
    /// Scenario files, `-` for standard input; a folder is a suite
    #[arg(required = true)]
    scenarios: Vec<PathBuf>,
    /// Run them on this estate, export or folder of exports, instead of the one that each file names
    #[arg(long)]
    estate: Option<PathBuf>,
    /// Seed for random times and choices (default: typical values)
    #[arg(long)]
    seed: Option<u64>,
    /// Fail a scenario on unexpected findings of this severity or above
    #[arg(long, value_enum, default_value_t)]
    fail_on: FailOn,
    /// Output format; `-o NAME.html` and `-o NAME.json` choose it too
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
    /// An HTML page that replays the simulations.
    Html,
}

/// Runs `callboard run`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.cache_standard_input();
    io.is_check = true;
    let names = find_scenarios(&args.scenarios, io)?;
    let given = args.estate.as_ref().map(|path| read_given_estate(path, io)).transpose()?;
    let mut resolver = EstateResolver::default();
    let mut estates = Vec::new();
    for (name, origin) in &names {
        estates.push(if given.is_some() {
            (given.clone(), resolver.own_estate(name, *origin, io)?)
        } else {
            (resolver.resolve(name, io)?, OwnEstate::default())
        });
    }
    let named = estates.iter().filter_map(|(estate, _)| estate.as_deref()).filter(|_| given.is_none());
    for folder in BTreeSet::from_iter(named.filter_map(|estate| Path::new(estate).parent())) {
        unimported::refuse(folder, io)?;
    }
    let (progress, all) = (ProgressLine::start("simulating scenarios", &io.progress), names.len() as u64);
    let options = RunOptions { seed: args.seed, fail_on: args.fail_on.into() };
    let mut outcomes = Vec::new();
    let mut unreadable = Vec::new();
    let mut accepted_by_estate = BTreeMap::new();
    for (((name, origin), (estate, own)), done) in names.into_iter().zip(estates).zip(0..) {
        progress.set_position(done, all);
        let is_typed = origin == FileNameOrigin::Typed;
        let files =
            TypedOnly { files: io.files.as_ref(), typed: [is_typed.then_some(&name), given.as_deref()] };
        let job = Job { options, ..Job::new(&files, &name, estate.as_deref()) };
        // Only a warning can be accepted.
        let accepted = (options.fail_on < Severity::Error).then(|| {
            &*accepted_by_estate
                .entry(job.estate_file())
                .or_insert_with_key(|file| Accepted::read_from(&files, file, io))
        });
        let job = Job { accepted: accepted.and_then(Option::as_ref).map(|one| &one.review), ..job };
        match job.run(&own) {
            Ok(outcome) => outcomes.push(outcome),
            Err(report) => {
                if let Some(error) = Error::unreadable(&report, &name).filter(|_| is_typed) {
                    return Err(error);
                }
                if all == 1 && args.format == RunsFormat::Text {
                    refuse_estate(&name, &report)?;
                }
                unreadable.push((name, report));
            }
        }
    }
    drop(progress);
    accepted_by_estate.values().flatten().try_for_each(|accepted| accepted.notify(io))?;
    let mut write = |format| write_outcomes(&args.view, format, (&outcomes, &unreadable), args.seed, io);
    match args.format {
        RunsFormat::Text => write(AnswerFormat::Text)?,
        RunsFormat::Json => write(AnswerFormat::Json)?,
        RunsFormat::Brief => write(AnswerFormat::Brief)?,
        RunsFormat::Junit => junit_of_runs::write_with_seed(&outcomes, &unreadable, args.seed, io.out)?,
        RunsFormat::Html => {
            let (page, parts) = render_runs_page(&outcomes, &unreadable, args.seed);
            render::parts::announce_verdict(&parts, io)?;
            io.out.write_all(page.as_bytes())?;
        }
    }
    for (_, report) in &unreadable {
        render::findings::diagnostics(report, Severity::Error, io.colour, io.err)?;
    }
    Ok(match (unreadable.is_empty(), outcomes.iter().all(Outcome::passed)) {
        (false, _) => Exit::CouldNot,
        (true, true) if outcomes.iter().all(Outcome::is_untested) => {
            // The text says so in its first line.
            if !matches!(args.format, RunsFormat::Text | RunsFormat::Brief) {
                writeln!(io.err, "error: no scenario expects anything, so nothing was tested")?;
            }
            Exit::NothingMatched
        }
        (true, true) => Exit::Ok,
        (true, false) => Exit::Failed,
    })
}

/// Reports the errors of `--estate` once, and not for each scenario.
fn read_given_estate(path: &Path, io: &mut Io<'_>) -> Result<String, Error> {
    let name = inputs::resolve_estate(path, io)?;
    read_estate(&name, io)?;
    Ok(name)
}

/// Fails in one line if the file is no scenario at all.
fn refuse_estate(name: &str, report: &Report) -> Result<(), Error> {
    if !matches!(&report.findings[..], [only] if only.code == "SYN005" && only.object == name) {
        return Ok(());
    }
    let file = quote_argument(name);
    let why = format!(
        "it is not a scenario; to test an estate, use `callboard run SCENARIOS --estate {file}` or \
         `callboard validate {file}`"
    );
    Err(Error::Unreadable { name: name.to_owned(), why })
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
        ([one], []) => {
            let answer = answer::runs::scenario_answer(
                one,
                one.impact(seed).as_ref().map(ScenarioImpact::with_ways_out),
            );
            // An answer with the problems of the cluster says all that its export shows.
            if let Some(pending) = &mut io.notices {
                pending.answered = match one.course {
                    _ if answer.problems.is_some() => CONDITIONS,
                    SimulationResult::Played(_) => &[NoticeKind::ImportWarning],
                    SimulationResult::Refused(_) => &[],
                };
            }
            let print_section: &dyn Fn(&str, &mut dyn std::io::Write) -> std::io::Result<()> =
                &|name, out| render::run::print_section(one, name, view.detail(), out);
            view.write_answer(
                format,
                &answer.finish(),
                result,
                (render::run::SECTION_NAMES, print_section),
                io,
            )
        }
        _ => view.write_answer(
            format,
            &answer::runs::scenario_suite_answer(outcomes, unreadable, seed).finish(),
            result,
            (&["expectations"], &|_, out| render::suite::print_section(outcomes, unreadable, out)),
            io,
        ),
    }
}
