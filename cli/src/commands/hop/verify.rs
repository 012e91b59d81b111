//! `hop verify`: compares simulated delegation with a table of recorded cases.

use std::path::PathBuf;

use callboard_sim::delegation::mode::KdcMode;
use callboard_validator::recorded::{self, CaseTable};

use super::KdcOption;
use crate::commands::Format;
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::verify::DelegationVerificationV1;
use crate::json::write_json;
use crate::render;

/// Simulate recorded delegation cases and compare the results with the record
///
/// A case says how the directory is set up, what is tried, what KDCs answered, and what the published rules
/// say that Windows does. Parts that a case lacks are not compared.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard hop verify tests/kdc-lab/truth.json")]
pub(crate) struct Args {
    /// The table of recorded delegation cases, as JSON; `-` for standard input
    file: PathBuf,
    /// Compare this KDC only; may be repeated
    #[arg(long = "mode", value_enum, value_name = "MODE", value_delimiter = ',')]
    modes: Vec<KdcOption>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: Format,
}

/// Runs `callboard hop verify`: simulates each recorded case, and prints where the results differ.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let name = inputs::resolve_file(&args.file, io)?;
    let table = read_recorded_cases(&name, io)?;
    render::verify::print_case_file_problems(&table, io.err)?;
    if !table.complaints.is_empty() {
        return Ok(Exit::CouldNot);
    }
    let is_selected = |mode: &KdcMode| args.modes.is_empty() || args.modes.contains(&KdcOption(*mode));
    let modes: Vec<KdcMode> = KdcMode::ALL.into_iter().filter(is_selected).collect();
    let verified = recorded::verify(&table, &modes);
    match args.format {
        Format::Json => write_json(&DelegationVerificationV1::of(&table, &verified), io.out)?,
        Format::Text => render::verify::render(&table, &verified, io.out)?,
    }
    match (verified.is_empty(), verified.total().failed) {
        (true, _) => Err(Error::NothingFound { name, what: "recorded case to compare" }),
        (false, 0) => Ok(Exit::Ok),
        (false, _) => Ok(Exit::Failed),
    }
}

fn read_recorded_cases(name: &str, io: &Io<'_>) -> Result<CaseTable, Error> {
    let unreadable = |why: String| Error::Unreadable { name: name.to_owned(), why };
    let bytes = inputs::read_file_bytes(name, io)?;
    recorded::read(name, bytes).map_err(|undecodable| {
        unreadable(format!("it is not text at byte {}: {}", undecodable.offset, undecodable.reason))
    })
}
