//! `run`.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use crate::analysis::outcome::{Outcome, Terms};
use callboard_validator::check;
use callboard_validator::files::{Files, Origin};
use callboard_validator::finding::Severity;
use clap::ValueEnum;

use super::FailOn;
use crate::disk::name_of;
use crate::error::Error;
use crate::exit::Exit;
use crate::export::junit_of_runs;
use crate::inputs::{self, InFolder, Input};
use crate::io::Io;
use crate::output::runs::RunsV1;
use crate::output::write_json;
use crate::render;

/// Rehearse scenarios and judge what they expect
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Scenario files, `-` for standard input; a folder is a suite
    #[arg(required = true)]
    scenarios: Vec<PathBuf>,
    /// Draw what is left to chance from this seed; without it everything takes its textbook course
    #[arg(long)]
    seed: Option<u64>,
    /// A finding of this severity or above that the scenario does not expect fails it
    #[arg(long, value_enum, default_value_t)]
    fail_on: FailOn,
    /// How results are written
    #[arg(long, value_enum, default_value_t)]
    format: RunsFormat,
}

/// How rehearsals are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum RunsFormat {
    /// For people.
    #[default]
    Text,
    /// For programs.
    Json,
    /// JUnit XML, for build servers: a suite for each scenario, a case for each expectation.
    Junit,
}

/// Reads, simulates, judges, renders.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let (names, in_folders) = names(args, io)?;
    let mut progress = Progress::new(names.len(), io.watched);
    let terms = Terms { seed: args.seed, fail_on: args.fail_on.into() };
    let mut outcomes = Vec::new();
    let mut unreadable = Vec::new();
    for name in names {
        progress.at(&name, io)?;
        let is_typed = !in_folders.contains(&name);
        let in_folder = InFolder(io.files.as_ref());
        let files: &dyn Files = if is_typed { io.files.as_ref() } else { &in_folder };
        match Outcome::of(files, &name, terms) {
            Ok(outcome) => outcomes.push(outcome),
            Err(report) => {
                if let Some(error) = Error::unreadable(&report, &name).filter(|_| is_typed) {
                    progress.done(io)?;
                    return Err(error);
                }
                unreadable.push((name, report));
            }
        }
    }
    progress.done(io)?;
    match args.format {
        RunsFormat::Json => write_json(&RunsV1::of(&outcomes).with_unreadable(&unreadable), io.out)?,
        RunsFormat::Junit => junit_of_runs::write(&outcomes, &unreadable, io.out)?,
        RunsFormat::Text if outcomes.len() == 1 && unreadable.is_empty() => {
            render::run::render(&outcomes[0], io)?;
        }
        RunsFormat::Text => render::suite::render(&outcomes, &unreadable, io)?,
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

/// The scenarios, and those of them that a folder holds. One of these that can't be read does not stop the others.
fn names(args: &Args, io: &mut Io<'_>) -> Result<(Vec<String>, BTreeSet<String>), Error> {
    let mut names = Vec::new();
    let mut in_folders = BTreeSet::new();
    for path in &inputs::expanded(&args.scenarios) {
        let mut files = match Input::of(path, io)? {
            Input::File(name) => {
                names.push(name);
                continue;
            }
            Input::Folder(files) => files,
        };
        files.retain(|name| inputs::ends_with(name, &["toml"]));
        let before = names.len();
        for name in inputs::ours(files, io)? {
            let text = inputs::text(&name, Origin::Named, io);
            if text.map_or(true, |text| check::is_scenario_text(&text)) {
                in_folders.insert(name.clone());
                names.push(name);
            }
        }
        if names.len() == before {
            return Err(Error::NothingFound { name: name_of(path), what: "scenario" });
        }
    }
    Ok((names, in_folders))
}

/// One line on a terminal, once a suite takes longer than a second.
struct Progress {
    total: usize,
    count: usize,
    started: Instant,
    shown: bool,
    watched: bool,
}

impl Progress {
    const PATIENCE: Duration = Duration::from_secs(1);

    fn new(total: usize, watched: bool) -> Self {
        Progress { total, count: 0, started: Instant::now(), shown: false, watched }
    }

    fn at(&mut self, name: &str, io: &mut Io<'_>) -> Result<(), Error> {
        self.count += 1;
        if self.watched && self.started.elapsed() > Self::PATIENCE {
            self.shown = true;
            write!(io.err, "\r\x1b[2K{}/{} {}", self.count, self.total, render::printable(name))?;
            io.err.flush()?;
        }
        Ok(())
    }

    fn done(&mut self, io: &mut Io<'_>) -> Result<(), Error> {
        if self.shown {
            write!(io.err, "\r\x1b[2K")?;
        }
        Ok(())
    }
}
