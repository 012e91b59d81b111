//! `sweep`.

use std::path::{Path, PathBuf};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::sweep::counter_example::CounterExample;
use callboard_sim::sweep::vocabulary::{self, MOST_FAULTS, TooMany};
use callboard_sim::sweep::{Mode, Settings, explore};
use clap::ValueEnum;

use super::playable;
use crate::analysis::counter_example;
use crate::analysis::sweep::{SweepResult, under_assumptions};
use crate::disk::{STANDARD_INPUT, name_of, write};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::output::sweep::SweepV1;
use crate::output::write_json;
use crate::render;

// Earlier name.
#[deprecated(note = "renamed to `SweepResult`")]
pub use crate::analysis::sweep::SweepResult as Swept;

/// Try every sequence of faults against what an estate promises
///
/// Each fault strikes at every state that the faults before it lead to: once everything is at rest, and at every moment
/// of the recovery. Chance takes every course. For each promise that is broken there is a shortest counter-example.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The estate; `-` for standard input
    estate: PathBuf,
    /// The most faults of a sequence; without it as many as the promises speak of
    #[arg(long, value_name = "K", value_parser = clap::value_parser!(u8).range(1..=16))]
    faults: Option<u8>,
    /// Only faults of these classes, separated by commas
    #[arg(long, value_enum, value_delimiter = ',', value_name = "CLASSES")]
    only: Vec<FaultClassOption>,
    /// When a fault strikes after another one
    #[arg(long, value_enum, default_value_t)]
    mode: SweepMode,
    /// Chance takes its textbook course only
    #[arg(long)]
    textbook: bool,
    /// Repeat the verdicts under every combination of the assumptions that decide anything
    #[arg(long)]
    assumptions: bool,
    /// Write the counter-example of each broken promise as a scenario: to this file, further ones beside it
    #[arg(long, value_name = "FILE")]
    counterexample: Option<PathBuf>,
    /// Overwrite files that are there already
    #[arg(long, requires = "counterexample")]
    force: bool,
    /// The most states that are visited; what is left out then is said. More than the default raises the limits on memory and
    /// work in proportion
    #[arg(long, value_name = "N", default_value_t = 1_000_000)]
    max_states: usize,
    /// Threads that share the work; it changes nothing but the time
    #[arg(long, value_name = "N")]
    threads: Option<usize>,
    /// How results are written
    #[arg(long, value_enum, default_value_t)]
    format: SweepFormat,
}

/// How results are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum SweepFormat {
    /// For people.
    #[default]
    Text,
    /// For programs.
    Json,
    /// A line for each thing found, to be searched.
    Lines,
}

/// A class of faults, as an option.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct FaultClassOption(FaultClass);

impl ValueEnum for FaultClassOption {
    fn value_variants<'a>() -> &'a [Self] {
        const ALL: [FaultClassOption; 9] = {
            let mut all = [FaultClassOption(FaultClass::Nodes); 9];
            let mut index = 0;
            while index < all.len() {
                all[index] = FaultClassOption(FaultClass::ALL[index]);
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

/// A mode, as an option.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum SweepMode {
    /// Once everything has come to rest.
    Settled,
    /// At every moment of the recovery.
    Stormy,
    /// Both.
    #[default]
    Both,
}

impl From<SweepMode> for Mode {
    fn from(mode: SweepMode) -> Mode {
        match mode {
            SweepMode::Settled => Mode::Settled,
            SweepMode::Stormy => Mode::Stormy,
            SweepMode::Both => Mode::Both,
        }
    }
}

/// Reads, explores, renders.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if let Some(file) = &args.counterexample {
        inputs::refuse_shipped(&name_of(file))?;
    }
    let path = inputs::file(&args.estate, io)?;
    let estate = playable(&path, io)?;
    if let Some(file) = &args.counterexample {
        let most = estate.promises.len().max(1);
        let files: Vec<PathBuf> = (0..most).map(|number| counter_example::numbered(file, number)).collect();
        inputs::clean(files.iter().map(PathBuf::as_path), io)?;
        write::can_write(file, args.force).map_err(|why| Error::Unwritable { name: name_of(file), why })?;
    }
    let classes = classes(args);
    let settings = settings(args, &estate);
    let vocabulary = vocabulary(&estate, &classes, &path)?;
    io.stop_when_interrupted();
    let found = explore(&vocabulary, &settings, &io.stop);
    let varied = match args.assumptions {
        true if path == STANDARD_INPUT => {
            let why = "it is read once for each combination of assumptions: name a file".to_owned();
            return Err(Error::Unreadable { name: path, why });
        }
        true => {
            let files = io.files.as_ref();
            Some(under_assumptions(files, &path, &classes, &settings, (&vocabulary, &found), &io.stop))
        }
        false => None,
    };
    let of = |broken| CounterExample::of(&vocabulary, settings.textbook, &found, broken);
    let examples: Vec<CounterExample> = found.broken.iter().map(of).collect();
    let (files, scenarios) = scenarios(args, &path, &examples, io);
    let saved = match &args.counterexample {
        Some(_) => counter_example::save_all(&files, &scenarios, args.force),
        None => Ok(()),
    };
    let swept = SweepResult { path, classes, settings, vocabulary, found, examples, scenarios, varied };
    match args.format {
        SweepFormat::Json => write_json(&SweepV1::of(&swept), io.out)?,
        SweepFormat::Lines => render::sweep::lines(&swept, io.out)?,
        SweepFormat::Text => render::sweep::render(&swept, io.out)?,
    }
    // What was found took long: it is told even when it can't be kept.
    saved?;
    Ok(if swept.found.broken.is_empty() { Exit::Ok } else { Exit::Failed })
}

fn classes(args: &Args) -> Vec<FaultClass> {
    let all = FaultClass::ALL.into_iter();
    all.filter(|class| args.only.is_empty() || args.only.contains(&FaultClassOption(*class))).collect()
}

fn settings(args: &Args, estate: &Estate) -> Settings {
    let cores = || std::thread::available_parallelism().map_or(1, usize::from);
    let faults = args.faults.map_or_else(|| promised_faults(estate), usize::from);
    Settings {
        faults,
        mode: args.mode.into(),
        textbook: args.textbook,
        most_states: args.max_states,
        threads: args.threads.unwrap_or_else(cores),
        ..Settings::default()
    }
}

/// As many faults as the promises speak of; two where they speak of any number.
fn promised_faults(estate: &Estate) -> usize {
    const ANY: usize = 2;
    estate.promises.iter().map(|promise| promise.after.most.unwrap_or(ANY)).max().unwrap_or(1)
}

fn vocabulary(estate: &Estate, classes: &[FaultClass], path: &str) -> Result<Scenario, Error> {
    let scenario = vocabulary::scenario(estate, classes).map_err(|TooMany(count)| Error::TooMany {
        name: path.to_owned(),
        found: format!("{count} faults that could strike; {MOST_FAULTS} at most are tried"),
        help: "choose some with --only",
    })?;
    if scenario.script.is_empty() {
        return Err(Error::NothingFound { name: path.to_owned(), what: "fault of these classes" });
    }
    Ok(scenario)
}

/// The counter-examples as scenarios: where each is to be written, and its text.
fn scenarios(
    args: &Args,
    estate: &str,
    examples: &[CounterExample],
    io: &Io<'_>,
) -> (Vec<PathBuf>, Vec<String>) {
    let path = args.counterexample.as_deref().unwrap_or(Path::new("counter-example.toml"));
    let scenario = |(number, example)| {
        let path = counter_example::numbered(path, number);
        let text = counter_example::text(io.files.as_ref(), example, estate, &path);
        (path, text)
    };
    examples.iter().enumerate().map(scenario).unzip()
}
