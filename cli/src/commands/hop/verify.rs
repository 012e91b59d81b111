//! `hop verify`.

use std::path::PathBuf;

use callboard_sim::delegation::mode::Mode;
use callboard_validator::recorded::{self, CaseTable};

use super::Kdc;
use crate::commands::Format;
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::verify::VerifyV1;
use crate::json::write_json;
use crate::render;

/// Simulate recorded delegation cases and compare the results with the record
///
/// A case says how the directory is set up, what is tried, what KDCs answered, and what the published rules say that
/// Windows does. Parts that a case lacks are not compared.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The table, as JSON; `-` for standard input
    file: PathBuf,
    /// Compare this KDC only; may be repeated
    #[arg(long = "mode", value_enum, value_name = "MODE", value_delimiter = ',')]
    modes: Vec<Kdc>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: Format,
}

/// Reads, simulates, compares, renders.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let name = inputs::file(&args.file, io)?;
    let table = read(&name, io)?;
    render::verify::complaints(&table, io.err)?;
    if !table.complaints.is_empty() {
        return Ok(Exit::CouldNot);
    }
    let asked = |mode: &Mode| args.modes.is_empty() || args.modes.contains(&Kdc(*mode));
    let modes: Vec<Mode> = Mode::ALL.into_iter().filter(asked).collect();
    let verified = recorded::verify(&table, &modes);
    match args.format {
        Format::Json => write_json(&VerifyV1::of(&table, &verified), io.out)?,
        Format::Text => render::verify::render(&table, &verified, io.out)?,
    }
    match (verified.is_empty(), verified.total().failed) {
        (true, _) => Err(Error::NothingFound { name, what: "recorded case to compare" }),
        (false, 0) => Ok(Exit::Ok),
        (false, _) => Ok(Exit::Failed),
    }
}

fn read(name: &str, io: &Io<'_>) -> Result<CaseTable, Error> {
    let unreadable = |why: String| Error::Unreadable { name: name.to_owned(), why };
    let bytes = inputs::read(name, io)?;
    recorded::read(name, bytes).map_err(|undecodable| {
        unreadable(format!("it is not text at byte {}: {}", undecodable.offset, undecodable.reason))
    })
}
