//! The `sample` command: estimates yearly downtime by Monte Carlo simulation.

use std::path::PathBuf;
use std::sync::atomic::Ordering;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::rates::PackageRuns;
use callboard_sim::model::scenario::ServiceTarget;
use callboard_sim::model::time::Millis;
use callboard_sim::sample::estimate::Confidence;
use callboard_sim::sample::rare;
use callboard_sim::sample::sampled_estate::{CannotSample, SampledEstate};
use callboard_sim::sample::simulated_run::{RunSimulator, TracedRun};
use callboard_validator::finding::Report;
use clap::ValueEnum;

use super::read_estate;
use crate::answer;
use crate::commands::options::view::{AnswerOrLinesFormat, VerbosityOptions, set_show_values};
use crate::error::Error;
use crate::exit::Exit;
use crate::formats::lines;
use crate::inputs;
use crate::io::Io;
use crate::json::sample::{RareOutageEstimateV1, SampleV1, SingleRunV1};
use crate::json::shard::{SampleParametersV1, ShardV1, per_mille};
use crate::json::write_json_line;
use crate::render;
use crate::sampling::simulate::{self, SamplingOptions};
use crate::sampling::subject::resolve_availability_subject;
use crate::sampling::{fingerprint, shard_range};

/// Maximum number of trace records that `--run` shows.
const MAX_TRACE_RECORDS: usize = 200_000;

/// Estimate downtime per year: how often roles fail, for how long and why
///
/// Failure and repair times come from `[rates]` in the estate. Each run starts with every component working.
/// The same seed gives the same result on any number of threads.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", set_show_values(render::sample::SECTION_NAMES)))]
#[command(after_help = "Examples:
  callboard sample shipped:ssis-with-rates --runs 20 --years 10")]
pub(crate) struct Args {
    /// The estate file
    estate: PathBuf,
    /// Number of runs to simulate
    #[arg(long, default_value_t = 1000)]
    runs: u64,
    /// Length of each run, in years of 365 days
    #[arg(long, default_value_t = 1.0)]
    years: f64,
    /// Seed for random times and choices
    #[arg(long, default_value_t = 0)]
    seed: u64,
    /// What must be available: roles, resources, `quorum` or `nodes` (default: every role)
    #[arg(long = "of", value_name = "NAME")]
    names: Vec<String>,
    /// Count the time as available while at least one of the roles or resources of `--of` is online
    #[arg(long)]
    any: bool,
    /// Confidence level in percent
    #[arg(long, value_enum, default_value_t)]
    confidence: ConfidenceLevel,
    /// Stop as soon as the downtime is known to within this percentage
    #[arg(long, value_name = "PERCENT", conflicts_with = "shard", value_parser = parse_percent)]
    precision: Option<f64>,
    /// For rare outages: simulate more failures than normal, then correct the result. A run is 1,000 cycles
    /// of failure and repair; `--years` is ignored
    #[arg(long, conflicts_with_all = ["shard", "run"])]
    rare: bool,
    /// Show the run with this number instead of the statistics
    #[arg(long, value_name = "I", conflicts_with_all = ["shard", "precision", "threads"])]
    run: Option<u64>,
    /// Number of threads; the result is the same (default: one per core)
    #[arg(long)]
    threads: Option<usize>,
    /// Simulate part I of N, counted from 0, and write it for `merge`. With `/N` alone, I comes from
    /// SLURM_ARRAY_TASK_ID or JOB_COMPLETION_INDEX
    #[arg(long, value_name = "I/N")]
    shard: Option<String>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerOrLinesFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// The supported confidence levels, in percent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum ConfidenceLevel {
    #[value(name = "90")]
    P90,
    #[default]
    #[value(name = "95")]
    P95,
    #[value(name = "99")]
    P99,
    #[value(name = "99.9")]
    P999,
}

impl From<ConfidenceLevel> for Confidence {
    fn from(level: ConfidenceLevel) -> Confidence {
        match level {
            ConfidenceLevel::P90 => Confidence::P90,
            ConfidenceLevel::P95 => Confidence::P95,
            ConfidenceLevel::P99 => Confidence::P99,
            ConfidenceLevel::P999 => Confidence::P999,
        }
    }
}

/// Runs `callboard sample`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let path = inputs::resolve_estate(&args.estate, io)?;
    let shard = args.shard.as_deref().map(shard_range::parse).transpose()?;
    let (estate, report) = read_estate(&path, io)?;
    let subject = resolve_availability_subject(&estate, &args.names, args.any)?;
    let length = if args.rare { rare::RUN_TIME_LIMIT } else { years_to_run_length(args.years)? };
    let study = SampledEstate::of(&estate, subject.watch, length)
        .map_err(|reason| cannot_sample_error(&path, reason))?;
    let parameters = sample_parameters(args, &path, (&estate, &report), &study, subject.text);
    if let Some(number) = args.run {
        return print_single_run(args, number, &study, &parameters, io);
    }
    let Some(format) = args.format.answer_format() else {
        return Err(Error::Usage {
            what: "--format lines",
            help: "it shows one run: choose it with `--run`".to_owned(),
        });
    };
    let options = SamplingOptions {
        lives: shard_range::runs_of_shard(args.runs, shard.unwrap_or([0, 1])),
        seed: args.seed,
        threads: args.threads,
        precision: args.precision.map(|percent| percent / 100.0),
        confidence: args.confidence.into(),
    };

    if args.rare {
        if args.runs < 2 {
            return Err(Error::Usage { what: "--runs", help: "`--rare` needs 2 or more".to_owned() });
        }
        let sampled = simulate::sample_rare_outages(&options, &study, io)
            .map_err(|reason| cannot_sample_error(&path, reason))??;
        let rare = RareOutageEstimateV1::of(&parameters, options.confidence, &sampled.sum, sampled.complete)
            .ok_or_else(|| no_runs_error(path, io))?;
        args.view.write_answer(
            format,
            &answer::sample::rare_outage_answer(&rare, &parameters),
            || &rare,
            (&["statistics"], &|_, out| render::sample::print_rare_outage_statistics(&rare, out)),
            io,
        )?;
        return Ok(Exit::Ok);
    }
    let sampled = simulate::runs(&options, &study, io)?;
    if args.view.verbose {
        // The cache size depends on the thread count, so it is kept out of the result.
        writeln!(io.err, "cache {} kB", sampled.cache_bytes.div_ceil(1024))?;
    }
    if let Some(shard) = shard {
        let line = ShardV1::of(parameters, shard, sampled.complete, &sampled.sum);
        write_json_line(&line, io.out)?;
        return Ok(Exit::Ok);
    }
    let Some(sample) = SampleV1::of(&parameters, options.confidence, &sampled.sum, sampled.complete) else {
        return Err(no_runs_error(path, io));
    };
    args.view.write_answer(
        format,
        &answer::sample::sample_answer(&sample, &parameters),
        || &sample,
        (render::sample::SECTION_NAMES, &|name, out| render::sample::print_section(&sample, name, out)),
        io,
    )?;
    Ok(Exit::Ok)
}

/// Simulates the single run that `--run` selects, and prints its trace.
fn print_single_run(
    args: &Args,
    number: u64,
    study: &SampledEstate,
    parameters: &SampleParametersV1,
    io: &mut Io<'_>,
) -> Result<Exit, Error> {
    io.stop_when_interrupted();
    let TracedRun { tally, trace, last, cut_at } =
        RunSimulator::of(study).trace(args.seed, number, MAX_TRACE_RECORDS, &io.stop);
    let parameters = &SampleParametersV1 {
        length_ms: cut_at.map_or(parameters.length_ms, |at| at.0),
        ..parameters.clone()
    };
    let estate = study.scenario.estate_version(last.estate);
    let result = |trace| SingleRunV1 {
        complete: cut_at.is_none(),
        ..SingleRunV1::of(parameters, number, estate, &tally, trace)
    };
    match args.format.answer_format() {
        None => lines::write(estate, &trace, io.out)?,
        Some(format) => args.view.write_answer(
            format,
            &answer::sample::single_run_answer(&result(&[]), parameters.parts),
            || result(&trace),
            (&["timeline"], &|_, out| {
                render::sample::print_run(
                    parameters,
                    number,
                    estate,
                    (&tally, &trace),
                    args.view.detail(),
                    out,
                )
            }),
            io,
        )?,
    }
    if let Some(at) = cut_at {
        writeln!(
            io.err,
            "INCOMPLETE: stopped at {at}, after {} records; a run shows at most {MAX_TRACE_RECORDS}",
            trace.len()
        )?;
    }
    Ok(Exit::Ok)
}

fn parse_percent(text: &str) -> Result<f64, String> {
    let number = text.trim_end_matches('%').trim().replace(',', ".").parse::<f64>().ok();
    number
        .filter(|number| number.is_finite() && *number >= 0.0)
        .ok_or_else(|| "write a percentage, such as 5".to_owned())
}

fn no_runs_error(name: String, io: &Io<'_>) -> Error {
    if io.stop.load(Ordering::Relaxed) { Error::StoppedEarly { name } } else { Error::NothingLived { name } }
}

fn years_to_run_length(years: f64) -> Result<Millis, Error> {
    let length = years * Millis::hours(24 * 365).0 as f64;
    match length.is_finite() && length >= 1.0 {
        true => Ok(Millis(length.round() as u64)),
        false => Err(Error::Usage {
            what: "--years",
            help: "write the length of a run, such as 1 or 0.5".to_owned(),
        }),
    }
}

fn cannot_sample_error(path: &str, reason: CannotSample) -> Error {
    match reason {
        CannotSample::NothingFails => Error::NothingToMeasure {
            name: path.to_owned(),
            lacks: "no failure rates: add `[rates]` with `mttf` and `mttr`",
        },
        CannotSample::TooMuchFails(count) => Error::TooMany {
            name: path.to_owned(),
            found: format!("{count} different failures and repairs, and the limit is {}", u16::MAX),
            help: "remove some from `[rates]`",
        },
        CannotSample::NotMemoryless(_) => {
            Error::Usage { what: "--rare", help: "it needs every `mttf` to be exponential".to_owned() }
        }
        CannotSample::TellsTime => Error::Usage {
            what: "--rare",
            help: "it does not work with failback windows, which depend on the time of day".to_owned(),
        },
        CannotSample::TooLong(_) => Error::Usage {
            what: "--years",
            help: "a run is at most 139 years; ask for more `--runs`".to_owned(),
        },
    }
}

fn sample_parameters(
    args: &Args,
    path: &str,
    (estate, report): (&Estate, &Report),
    study: &SampledEstate,
    of: String,
) -> SampleParametersV1 {
    SampleParametersV1 {
        path: path.to_owned(),
        estate: estate.name.clone(),
        fingerprint: fingerprint::estate_fingerprint(&report.sources),
        of,
        runs: args.runs,
        length_ms: study.length().0,
        seed: args.seed,
        confidence: per_mille(args.confidence.into()),
        parts: study.watch.parts(estate),
        failures: study.failure_names().map(str::to_owned).collect(),
        packages: estate
            .rates
            .package_runs
            .iter()
            .map(|runs| package_and_runner_names(estate, runs))
            .collect(),
        caveats: answer::checkup::existing_problems::existing_problems_without_paths(estate, report),
        present_outages: answer::checkup::existing_problems::outages_for_headline(estate),
    }
}

/// Returns the name of an SSIS package, and the name of the resource or service that runs it.
fn package_and_runner_names(estate: &Estate, runs: &PackageRuns) -> [String; 2] {
    let runner = match runs.service {
        ServiceTarget::Resource(resource) => estate.resources[resource].name.clone(),
        ServiceTarget::Service(service) => {
            let service = &estate.services[service];
            format!("{} on {}", service.name, estate.cluster.nodes[service.node].name)
        }
    };
    [estate.packages[runs.package].clone(), runner]
}
