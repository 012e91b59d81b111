//! `what-if`.

use std::io::{BufWriter, Write};
use std::path::PathBuf;

use callboard_sim::chain::{self, Chain, ChainOutcome};
use callboard_sim::choices::{Nominal, Seeded};
use callboard_sim::model::verb::{TargetKind, VERBS, VerbInfo};
use callboard_validator::asked::RequestedAction;
use callboard_validator::what_if::{self, InvalidArgument, Until, WhatIfError};
use clap::ValueEnum;

use super::options::verbs::Verbs;
use super::{cannot_simulate, warn_of_misreadings};
use crate::analysis::difference::lasting_changes;
use crate::error::Error;
use crate::exit::Exit;
use crate::export::lines;
use crate::inputs;
use crate::io::Io;
use crate::output::what_if::{WhatIfV1, asked};
use crate::output::write_json;
use crate::render;
use crate::text::quoted_words;

/// Play orders and faults on an estate, and show what they would do
///
/// The verbs are those of a scenario's script. Each `--then` follows once the cluster has settled after what came
/// before it, or at its own `--at`. Nothing is judged: what the files get wrong is `callboard validate`'s.
#[derive(Debug, clap::Args)]
#[command(after_long_help = verbs())]
pub struct Args {
    /// Estate file, `-` for standard input
    estate: PathBuf,
    #[command(flatten)]
    verbs: Verbs,
    /// Play on until then (6h), at rest or not; without it until the cluster is at rest, at most a day
    #[arg(long, value_name = "T")]
    horizon: Option<String>,
    /// Draw what is left to chance from this seed; without it everything takes its textbook course
    #[arg(long)]
    seed: Option<u64>,
    /// Show only what differs between before and after
    #[arg(long)]
    diff: bool,
    /// How results are written
    #[arg(long, value_enum, default_value_t)]
    format: WhatIfFormat,
}

/// The verbs, with what they take.
fn verbs() -> String {
    let line = |info: &VerbInfo| {
        let target = if info.target == TargetKind::None { "" } else { " TARGET" };
        let needed: String = info.required.iter().map(|key| format!(" {key}=...")).collect();
        let more: String = info.optional.iter().map(|key| format!(" [{key}=...]")).collect();
        format!("  {}{target}{needed}{more}\n", info.name)
    };
    format!("Verbs:\n{}", VERBS.iter().map(line).collect::<String>())
}

/// How a what-if is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum WhatIfFormat {
    /// For people.
    #[default]
    Text,
    /// For programs.
    Json,
    /// A line for each action, for `grep`.
    Lines,
}

/// Reads, simulates, shows.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.keep_input();
    let name = inputs::file(&args.estate, io)?;
    let chain = chain(&name, &args.verbs.0, until("--horizon", args.horizon.as_deref()), io)?;
    let played = play(&chain, &args.verbs.0, args.seed)?;
    // A terminal's writer passes every line on; a report has thousands.
    let mut out = BufWriter::with_capacity(1 << 16, &mut *io.out);
    let requested = asked(&args.verbs.0, &chain, &played);
    match args.format {
        WhatIfFormat::Json => {
            write_json(&WhatIfV1::of(&name, &args.verbs.0, &chain, &played, args.diff), &mut out)?;
        }
        WhatIfFormat::Lines if args.diff => {
            lines::write(&chain.scenario.estate, &lasting_changes(&chain, &played), &mut out)?;
        }
        WhatIfFormat::Lines => lines::write(&chain.scenario.estate, &played.run.trace, &mut out)?,
        WhatIfFormat::Text if args.diff => {
            render::what_if::differences(&chain, &requested, &played, &mut out)?;
        }
        WhatIfFormat::Text => render::what_if::render(&chain, &requested, &played, &mut out)?,
    }
    out.flush()?;
    Ok(Exit::Ok)
}

/// Until when to simulate, as an option says it.
pub(super) fn until<'a>(option: &'static str, text: Option<&'a str>) -> Option<Until<'a>> {
    text.map(|text| Until { option, text })
}

/// Reads an estate and what is asked of it.
pub(super) fn chain(
    name: &str,
    asked: &[RequestedAction],
    until: Option<Until<'_>>,
    io: &mut Io<'_>,
) -> Result<Chain, Error> {
    let (chain, report) = what_if::read_with_warnings(io.files.as_ref(), name, asked, until).map_err(
        |refusal| match refusal {
            WhatIfError::Words(said) => Error::Misspoken { said },
            WhatIfError::Estate(report) => cannot_simulate(&report, name, io),
        },
    )?;
    warn_of_misreadings(&report, &chain.scenario.estate, io)?;
    Ok(chain)
}

/// Simulates it.
pub(super) fn play(
    chain: &Chain,
    asked: &[RequestedAction],
    seed: Option<u64>,
) -> Result<ChainOutcome, Error> {
    let played = match seed {
        None => chain::play(chain, &mut Nominal),
        Some(seed) => chain::play(chain, &mut Seeded::new(seed)),
    };
    played.map_err(|overtaken| {
        let verb = asked.get(overtaken.turn).map_or(String::new(), |asked| quoted_words(&asked.words));
        let message =
            format!("at {} the cluster has not settled yet for what comes before `{verb}`", overtaken.at);
        let help = "leave its `--at` out, or give what comes before it a moment of its own";
        Error::Misspoken { said: vec![InvalidArgument::new(message, help)] }
    })
}
