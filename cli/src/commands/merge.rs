//! The `merge` command: adds up the partial results (shards) that `sample --shard` wrote.

use std::collections::BTreeSet;
use std::io::{BufRead, Read};
use std::path::PathBuf;

use callboard_sim::sample::tally::Tally;
use callboard_validator::files::FileNameOrigin;
use callboard_validator::source::input::{self, FileFormat, ReadError};
use serde::Deserialize;

use crate::answer;
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::sample::SampleV1;
use crate::json::shard::{SCHEMA, SampleParametersV1, ShardV1};
use crate::render;

/// Combine the parts of a sample that ran on several computers
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", set_show_values(render::sample::SECTION_NAMES)))]
#[command(after_help = "Examples:
  callboard sample shipped:ssis-with-rates --runs 20 --shard 0/2 -o part0.json
  callboard sample shipped:ssis-with-rates --runs 20 --shard 1/2 -o part1.json
  callboard merge part0.json part1.json")]
pub(crate) struct Args {
    /// Files with the lines that `sample --shard` has written; `-` for standard input
    #[arg(required = true)]
    shards: Vec<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// One partial result (shard) of `sample --shard`, with its parsed totals and the name of its file.
struct LoadedShard {
    file_name: String,
    shard: ShardV1,
    totals: Tally,
}

impl LoadedShard {
    fn error(&self, why: String) -> Error {
        Error::Unreadable { name: self.file_name.clone(), why }
    }
}

/// Runs `callboard merge`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let mut shards = Vec::new();
    for path in &inputs::expand_path_arguments(&args.shards) {
        let name = inputs::resolve_file(path, io)?;
        shards.extend(read_shards(&name, io)?);
    }
    let Some(first) = shards.first() else {
        return Err(Error::NothingFound { name: portable_file_name(&args.shards[0]), what: "shard" });
    };
    let study = first.shard.study.clone();
    let confidence =
        study.confidence().ok_or_else(|| first.error("its confidence level is not supported".to_owned()))?;
    let (tally, complete) = sum_shards(&shards)?;
    let Some(sample) = SampleV1::of(&study, confidence, &tally, complete) else {
        return Err(Error::NothingLived { name: study.path });
    };
    args.view.write_answer(
        args.format,
        &answer::sample::sample_answer(&sample, &study),
        || &sample,
        (render::sample::SECTION_NAMES, &|name, out| render::sample::print_section(&sample, name, out)),
        io,
    )?;
    Ok(Exit::Ok)
}

/// Reads all partial results (shards) of a sample from a file, which holds JSON lines or pretty-printed JSON
/// values.
fn read_shards(name: &str, io: &Io<'_>) -> Result<Vec<LoadedShard>, Error> {
    let unreadable = |why: String| Error::Unreadable { name: name.to_owned(), why };
    let text = input::stream_utf8(io.files.as_ref(), name, FileNameOrigin::Typed)
        .map_err(|why| unreadable(why.to_string()))?;
    let mut text = text.take(FileFormat::Json.limit() as u64);
    let mut shards = Vec::new();
    while skip_json_separators(&mut text).map_err(|why| unreadable(why.to_string()))? {
        let number = shards.len() + 1;
        let shard = match ShardV1::deserialize(&mut serde_json::Deserializer::from_reader(&mut text)) {
            Ok(shard) => shard,
            Err(_) if text.limit() == 0 => break,
            Err(why) => {
                return Err(unreadable(format!("entry {number} is not what `sample --shard` writes: {why}")));
            }
        };
        if shard.schema != SCHEMA {
            return Err(unreadable(format!(
                "entry {number} is `{}`, and this version reads `{SCHEMA}`",
                shard.schema
            )));
        }
        let tally = shard
            .tally()
            .ok_or_else(|| unreadable(format!("entry {number}: its figures contradict each other")))?;
        shards.push(LoadedShard { file_name: name.to_owned(), shard, totals: tally });
    }
    if text.limit() == 0 {
        Err(unreadable(ReadError::TooLarge(FileFormat::Json).to_string()))
    } else {
        Ok(shards)
    }
}

/// Skips whitespace, byte order marks, end-of-file marks and JSON array punctuation. Returns true if more
/// input follows.
fn skip_json_separators(text: &mut impl BufRead) -> std::io::Result<bool> {
    while let Some(byte) = text.fill_buf()?.first() {
        if !" \t\r\n[,]\u{feff}\u{1a}".as_bytes().contains(byte) {
            return Ok(true);
        }
        text.consume(1);
    }
    Ok(false)
}

/// Adds up the partial results (shards) of a sample. Returns the totals and whether they are complete, or an
/// error if the shards do not belong together.
fn sum_shards(shards: &[LoadedShard]) -> Result<(Tally, bool), Error> {
    let first = &shards[0].shard;
    let mut tally = Tally::empty(first.study.failures.len(), first.study.packages.len());
    let mut seen = BTreeSet::new();
    for part in shards {
        let shard = &part.shard;
        let [number, shard_count] = shard.shard;
        // The path of the estate may differ between computers, so it is not compared.
        let study = SampleParametersV1 { path: first.study.path.clone(), ..shard.study.clone() };
        if study != first.study || shard_count != first.shard[1] {
            return Err(part.error(format!(
                "shard {number}/{shard_count} belongs to a different sample than shard {}/{}",
                first.shard[0], first.shard[1]
            )));
        }
        if !seen.insert(number) {
            return Err(part.error(format!("shard {number}/{shard_count} is there twice")));
        }
        tally.merge(&part.totals);
    }
    let is_complete = shards.iter().all(|part| part.shard.complete) && seen.len() as u64 == first.shard[1];
    let is_complete = is_complete && tally.lives == first.study.runs;
    Ok((tally, is_complete))
}
