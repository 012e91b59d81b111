//! The `sweep` command: searches all fault sequences for weak points and broken promises.

use std::path::{Path, PathBuf};

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::Review;
use callboard_diagnosis::findings::roles_with_unsimulated_problems;
use callboard_diagnosis::sweep::{SweepResult, steps_that_break_first_promise, sweep_with_other_assumptions};
use callboard_diagnosis::sweep_recoveries;
use callboard_plan::advice::with_proofs;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::sweep::counter_example::CounterExample;
use callboard_sim::sweep::vocabulary::{self, MAX_FAULTS, TooManyFaults};
use callboard_sim::sweep::{Mode, Settings, explore};
use callboard_sim::verdict::availability::AvailabilityGroupSweep;
use callboard_sim::verdict::diagnosis::Known;
use callboard_sim::verdict::{CallChainSweep, SweepUncertainty, WitnessSiteRisk};
use callboard_validator::change::ClusterDescription;
use callboard_validator::finding::Report;
use clap::ValueEnum;

use super::accepted::Accepted;
use super::read_estate;
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::cluster_exports::unimported;
use crate::commands::options::view::{AnswerOrLinesFormat, VerbosityOptions, set_show_values};
use crate::disk::{STANDARD_INPUT, portable_file_name, write};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::progress::ProgressLine;
use crate::report::estate::EstateAnalysis;
use crate::scenarios::counter_example;
use crate::{answer, inputs, render};

const DEFAULT_MAX_STATES: usize = 1_000_000;

/// Find the faults that hurt most, and test your recovery objectives
///
/// Each next fault is tried at every step of the recovery, and again after it, with every random outcome. A
/// missed objective (`[[promise]]`) comes with the shortest sequence that violates it.
#[derive(Debug, Default, clap::Args)]
#[command(mut_arg("show", set_show_values(render::sweep::SECTION_NAMES)))]
#[command(after_help = "Examples:
  callboard sweep shipped:replica-pair
  callboard sweep shipped:replica-pair --faults 2 --only nodes,witness")]
pub(crate) struct Args {
    /// The estate; `-` for standard input
    estate: PathBuf,
    /// Maximum number of faults in a sequence (default: as many as the objectives cover)
    #[arg(long, value_name = "K", value_parser = clap::value_parser!(u8).range(1..=16))]
    faults: Option<u8>,
    /// Only faults of these classes, separated by commas
    #[arg(long, value_enum, value_delimiter = ',', value_name = "CLASSES")]
    only: Vec<FaultClassOption>,
    /// When each further fault of a sequence happens, relative to the recovery from the previous one
    #[arg(long, value_enum, default_value_t)]
    mode: NextFaultTiming,
    /// Use only typical durations and choices, instead of every random outcome
    #[arg(long = "typical", visible_alias = "textbook")]
    textbook: bool,
    /// Test the objectives again with other values for each assumption that matters
    #[arg(long)]
    assumptions: bool,
    /// Save a scenario that misses the objective to this file; more are saved next to it
    #[arg(long, value_name = "FILE")]
    counterexample: Option<PathBuf>,
    #[arg(from_global)]
    force: bool,
    /// Maximum number of states to check; the result says what was skipped. A higher value also raises the
    /// limits on memory and work
    #[arg(long, value_name = "N", default_value_t = DEFAULT_MAX_STATES)]
    max_states: usize,
    /// Also end with exit code 1 on this result, and not only on an objective that is missed or not fully tested
    #[arg(long, value_enum, value_delimiter = ',', value_name = "WHAT")]
    fail_on: Vec<SweepFailOn>,
    /// Number of threads; the result is the same (default: one per core)
    #[arg(long, value_name = "N")]
    threads: Option<usize>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerOrLinesFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// Wraps a `FaultClass` so that clap can parse it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct FaultClassOption(FaultClass);

impl ValueEnum for FaultClassOption {
    fn value_variants<'a>() -> &'a [Self] {
        const ALL: [FaultClassOption; FaultClass::ALL_WITH_SITES.len()] = {
            let mut all = [FaultClassOption(FaultClass::Nodes); FaultClass::ALL_WITH_SITES.len()];
            let mut index = 0;
            while index < all.len() {
                all[index] = FaultClassOption(FaultClass::ALL_WITH_SITES[index]);
                index += 1;
            }
            all
        };
        &ALL
    }

    fn to_possible_value(&self) -> Option<clap::builder::PossibleValue> {
        Some(clap::builder::PossibleValue::new(self.0.name()))
    }
}

/// A result that makes `sweep` fail, in addition to a broken promise.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum SweepFailOn {
    /// Some faults were skipped.
    Incomplete,
}

/// The moments at which the next fault of a sequence is injected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum NextFaultTiming {
    /// After the recovery from the previous fault.
    Settled,
    /// At every step of the recovery from the previous fault.
    During,
    /// The same as `during`.
    Stormy,
    /// During and after the recovery from the previous fault.
    #[default]
    Both,
}

impl From<NextFaultTiming> for Mode {
    fn from(mode: NextFaultTiming) -> Mode {
        match mode {
            NextFaultTiming::Settled => Mode::Settled,
            NextFaultTiming::During | NextFaultTiming::Stormy => Mode::Stormy,
            NextFaultTiming::Both => Mode::Both,
        }
    }
}

/// Runs `callboard sweep`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if let Some(file) = &args.counterexample {
        inputs::ensure_not_built_in(&portable_file_name(file))?;
    }
    io.is_check = !args.fail_on.is_empty();
    let path = inputs::resolve_estate(&args.estate, io)?;
    let (estate, report) = read_estate(&path, io)?;
    if !io.is_check && !estate.promises.is_empty() {
        unimported::refuse(&args.estate, io)?;
    }
    if let Some(file) = &args.counterexample {
        let max_files = estate.promises.len().max(1);
        let files: Vec<PathBuf> =
            (0..max_files).map(|number| counter_example::numbered_path(file, number)).collect();
        inputs::remove_stale_temp_files(files.iter().map(PathBuf::as_path), io)?;
        write::check_writable(file, args.force)
            .map_err(|why| Error::Unwritable { name: portable_file_name(file), why })?;
    }
    let mut sweep = run_sweep(args, path, &estate, &report, io)?;
    sweep.recoveries = sweep_recoveries::find(&sweep.vocabulary, &sweep.availability_groups.downtimes);
    let saved = match &args.counterexample {
        Some(first) => {
            let files: Vec<PathBuf> = (0..sweep.examples.len())
                .map(|number| counter_example::numbered_path(first, number))
                .collect();
            counter_example::save_all_files(&files, &sweep.scenarios, args.force).map(|()| files)
        }
        None => Ok(Vec::new()),
    };
    super::options::output_name::note_written(saved.as_deref().unwrap_or_default(), io)?;
    let result = answer::sweep::sweep_to_json(&sweep);
    match args.format.answer_format() {
        None => render::sweep::lines(&sweep, io.out)?,
        Some(format) => {
            let mut answer = answer::sweep::sweep_answer(&sweep, &result, &report);
            let accepted = Accepted::read(&sweep.path, io);
            answer::checkup::accepted::add_all(&mut answer, accepted.as_ref().map(|one| &one.words));
            // Each candidate repeats the search, which is quick only for single faults.
            let is_quick = estate.promises.iter().all(|promise| promise.after.most == Some(1));
            if !sweep.found.broken.is_empty() && is_quick && sweep.found.is_complete() {
                let describe = || ClusterDescription::read(io.files.as_ref(), &sweep.path);
                let mut checkup = with_proofs(
                    Checkup::new(&estate, &report.findings, Known::default(), describe, &io.stop),
                    PLAN_WORDING,
                    &io.stop,
                );
                if let Some(accepted) = accepted {
                    Review::new(&checkup, accepted.review.acceptances).withhold_fix_plan(&mut checkup);
                }
                answer::checkup::add_cures_of_promises(&mut answer, &sweep.path, &checkup);
            }
            args.view.write_answer(
                format,
                &answer.finish(),
                || &result,
                (render::sweep::available_sections(&sweep), &|name, out| {
                    render::sweep::print_section(&sweep, &result, name, out)
                }),
                io,
            )?;
        }
    }
    // The search was expensive, so its result is printed before a failure to save is reported.
    saved?;
    let has_open_objective = result.promises.iter().any(|promise| promise.held.is_none());
    let fails = !sweep.found.broken.is_empty()
        || has_open_objective
        || !result.complete && args.fail_on.contains(&SweepFailOn::Incomplete);
    Ok(if fails { Exit::Failed } else { Exit::Ok })
}

/// Searches an estate's fault sequences as `callboard sweep` does without options, or with `--faults` alone.
pub(super) fn sweep_with_defaults(
    path: String,
    estate: &Estate,
    report: Report,
    faults: Option<u8>,
    threads: Option<usize>,
    io: &mut Io<'_>,
) -> Result<EstateAnalysis, Error> {
    let args = Args { faults, threads, max_states: DEFAULT_MAX_STATES, ..Args::default() };
    let sweep = match run_sweep(&args, path.clone(), estate, &report, io) {
        // Single faults need a far smaller list. Promises about more faults are then reported as unknown.
        Err(Error::TooMany { .. }) => {
            run_sweep(&Args { faults: Some(1), ..args }, path, estate, &report, io)?
        }
        other => other?,
    };
    let result = answer::sweep::sweep_to_json(&sweep);
    Ok(EstateAnalysis {
        sweep_summary: answer::sweep::sweep_answer(&sweep, &result, &report),
        validation_report: report,
        fault_sweep_result: sweep,
        sweep_json: result,
    })
}

fn run_sweep(
    args: &Args,
    path: String,
    estate: &Estate,
    report: &Report,
    io: &mut Io<'_>,
) -> Result<SweepResult, Error> {
    let classes = selected_fault_classes(args, estate);
    let settings = search_settings(args, estate);
    let (vocabulary, idle_paths) = injectable_faults(estate, &classes, &settings, &path)?;
    io.stop_when_interrupted();
    let _progress = ProgressLine::start("trying faults (Ctrl-C shows the result so far)", &io.progress);
    let found = explore(&vocabulary, &settings, &io.stop);
    let varied = match args.assumptions {
        true if path == STANDARD_INPUT => {
            let why = "it is read once for each combination of assumptions: name a file".to_owned();
            return Err(Error::Unreadable { name: path, why });
        }
        true => {
            let files = io.files.as_ref();
            Some(sweep_with_other_assumptions(
                files,
                &path,
                &classes,
                &settings,
                (&vocabulary, &found),
                &io.stop,
            ))
        }
        false => None,
    };
    let suspects = roles_with_unsimulated_problems(estate, &report.findings);
    let evidence = SweepUncertainty::from_sweep(&vocabulary, &settings, &found, &suspects, &io.stop);
    let to_example = |broken| CounterExample::of(&vocabulary, settings.textbook, &found, broken);
    let examples: Vec<CounterExample> = found.broken.iter().map(to_example).collect();
    let scenarios = counter_example_scenarios(args, &path, &examples, io);
    let share_site = WitnessSiteRisk::evaluate(&vocabulary, &settings, &found, &io.stop);
    let groups = AvailabilityGroupSweep::run(&vocabulary, &settings, &io.stop);
    let chains = CallChainSweep::run(&vocabulary, &settings, &io.stop);
    Ok(SweepResult {
        // Only `sweep` shows these. A report takes its recoveries from its replays.
        recoveries: groups.downtimes.iter().map(|_| None).collect(),
        what_if_steps: steps_that_break_first_promise(&vocabulary.estate, &found, &examples),
        path,
        classes,
        settings,
        vocabulary,
        skipped_path_faults: idle_paths,
        witness_site_risk: share_site,
        found,
        evidence,
        availability_groups: groups,
        chains,
        examples,
        scenarios,
        varied,
    })
}

fn selected_fault_classes(args: &Args, estate: &Estate) -> Vec<FaultClass> {
    let all = FaultClass::ALL_WITH_SITES
        .into_iter()
        .filter(|class| *class != FaultClass::Sites || !estate.cluster.sites.is_empty());
    all.filter(|class| args.only.is_empty() || args.only.contains(&FaultClassOption(*class))).collect()
}

fn search_settings(args: &Args, estate: &Estate) -> Settings {
    let cores = || std::thread::available_parallelism().map_or(1, usize::from);
    let faults = args.faults.map_or_else(|| max_faults_in_promises(estate), usize::from);
    Settings {
        faults,
        mode: args.mode.into(),
        textbook: args.textbook,
        most_states: args.max_states,
        threads: args.threads.unwrap_or_else(cores),
        ..Settings::default()
    }
}

/// Returns the largest number of faults that any `[[promise]]` of the estate claims to survive. A promise
/// without a limit counts as two.
fn max_faults_in_promises(estate: &Estate) -> usize {
    const DEFAULT_FAULTS_PER_PROMISE: usize = 2;
    estate
        .promises
        .iter()
        .map(|promise| promise.after.most.unwrap_or(DEFAULT_FAULTS_PER_PROMISE))
        .max()
        .unwrap_or(1)
}

fn injectable_faults(
    estate: &Estate,
    classes: &[FaultClass],
    settings: &Settings,
    path: &str,
) -> Result<(Scenario, usize), Error> {
    let (scenario, left_out) = vocabulary::scenario_for_sweep(estate, classes, settings.faults).map_err(
        |TooManyFaults(count)| Error::TooMany {
            name: path.to_owned(),
            found: format!("{count} possible faults, and the limit is {MAX_FAULTS}"),
            help: "choose some with --only",
        },
    )?;
    if scenario.script.is_empty() {
        return Err(Error::NothingFound { name: path.to_owned(), what: "fault of these classes" });
    }
    Ok((scenario, left_out))
}

/// Returns the text of a scenario file for each fault sequence that breaks a promise.
fn counter_example_scenarios(
    args: &Args,
    estate: &str,
    examples: &[CounterExample],
    io: &Io<'_>,
) -> Vec<String> {
    let path = args.counterexample.as_deref().unwrap_or(Path::new("counter-example.toml"));
    let scenario = |(number, example)| {
        let path = counter_example::numbered_path(path, number);
        counter_example::text(io.files.as_ref(), example, estate, &path)
    };
    examples.iter().enumerate().map(scenario).collect()
}
