//! `diff`.

use std::collections::BTreeMap;
use std::path::PathBuf;

use crate::analysis::outcome::{Outcome, Terms};
use callboard_sim::model::estate::Estate;
use callboard_sim::sweep::vocabulary::{MOST_FAULTS, TooMany};
use callboard_validator::check;
use callboard_validator::files::Origin;
use callboard_validator::source::input::FileFormat;

use super::{Format, cannot_simulate, what_if};
use crate::analysis::difference::{EndState, estates, runs};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::output::diff::DiffV1;
use crate::output::runs::RunsV1;
use crate::output::write_json;
use crate::render;

/// Compare two estates over every single fault, or two runs: what starts and what stops working
///
/// Estates are compared when nothing happens and after each single fault that `sweep` knows (docs/sweep.md), each time
/// when the cluster is at rest; every client then asks for msdb and for the file system. Runs are two scenarios, or what `run` or `what-if` wrote with `--format json`; those of one
/// title are compared. Differences are no failure: it ends with 0.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// An estate, a scenario, or the JSON of runs
    a: PathBuf,
    /// Another of the same kind
    b: PathBuf,
    /// How results are written
    #[arg(long, value_enum, default_value_t)]
    format: Format,
}

/// What a file is.
enum Compared {
    Estate(Box<Estate>),
    Runs(BTreeMap<String, EndState>),
}

/// Reads both, simulates what is no result yet, compares, shows.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.keep_input();
    let (a, b) = (inputs::file(&args.a, io)?, inputs::file(&args.b, io)?);
    let comparison = match (read(&a, io)?, read(&b, io)?) {
        (Compared::Estate(of_a), Compared::Estate(of_b)) => {
            estates::compare(*of_a, *of_b).map_err(|count| too_many(&a, count))?
        }
        (Compared::Runs(of_a), Compared::Runs(of_b)) => runs::compare(of_a, of_b),
        (Compared::Estate(_), Compared::Runs(_)) => return Err(Error::NotOfAKind { estate: a, run: b }),
        (Compared::Runs(_), Compared::Estate(_)) => return Err(Error::NotOfAKind { estate: b, run: a }),
    };
    if comparison.compared == 0 {
        return Err(Error::NothingInCommon { a, b });
    }
    let answer = DiffV1::of(a, b, comparison);
    match args.format {
        Format::Json => write_json(&answer, io.out)?,
        Format::Text => render::diff::render(&answer, io.out)?,
    }
    Ok(Exit::Ok)
}

fn read(name: &str, io: &mut Io<'_>) -> Result<Compared, Error> {
    let text = inputs::text(name, Origin::Typed, io)?;
    if FileFormat::of(name, &text) == FileFormat::Json {
        return runs::end_states(&text)
            .map(Compared::Runs)
            .map_err(|why| Error::Unreadable { name: name.to_owned(), why });
    }
    if check::is_scenario_text(&text) {
        return scenario(name, io).map(Compared::Runs);
    }
    let chain = what_if::chain(name, &[], None, io)?;
    Ok(Compared::Estate(Box::new(chain.scenario.estate)))
}

/// A scenario is simulated, and its result read as `run` would write it.
fn scenario(name: &str, io: &mut Io<'_>) -> Result<BTreeMap<String, EndState>, Error> {
    match Outcome::of(io.files.as_ref(), name, Terms::default()) {
        Ok(outcome) => {
            let json = serde_json::to_string(&RunsV1::of(&[outcome])).expect("outputs are JSON");
            Ok(runs::end_states(&json).expect("what was just written is runs/1"))
        }
        Err(report) => Err(cannot_simulate(&report, name, io)),
    }
}

fn too_many(path: &str, TooMany(count): TooMany) -> Error {
    Error::TooMany {
        name: path.to_owned(),
        found: format!("{count} faults that could strike; {MOST_FAULTS} at most are played"),
        help: "compare what-ifs of the faults that matter",
    }
}
