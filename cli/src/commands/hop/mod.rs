//! The `hop` command: simulates Kerberos and NTLM double hops.

mod answers;
mod collector;
mod domain_change;
pub(crate) mod estate;
mod message;
mod selection;
pub(crate) mod verify;

use callboard_sim::delegation::mode::KdcMode;
use clap::{Subcommand, ValueEnum};

use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;

/// Show who arrives at the end of a double hop, why not, and the safest fix
///
/// Follows each chain of calls from a client through its services, with the roles on each possible owner. For
/// SSIS, tries each client, and a user on each node, against each msdb, package folder and share.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard hop shipped:iis-to-sql-server
  callboard example linked-server -o my.toml       # copy an example, and put in your names
  callboard hop my.toml --error \"ANONYMOUS LOGON\"  # list the causes of the message that you got
  callboard hop my.toml -o hop.html                # draw the chain
  callboard hop my.toml --collector -o facts.ps1   # get the script that reads the facts")]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Option<HopSubcommand>,
    #[command(flatten)]
    estate: estate::Args,
}

/// Wraps the kind of domain controller (KDC) to simulate, so that clap can parse it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct KdcOption(KdcMode);

impl ValueEnum for KdcOption {
    fn value_variants<'a>() -> &'a [Self] {
        const ALL: [KdcOption; 3] =
            [KdcOption(KdcMode::ALL[0]), KdcOption(KdcMode::ALL[1]), KdcOption(KdcMode::ALL[2])];
        &ALL
    }

    fn to_possible_value(&self) -> Option<clap::builder::PossibleValue> {
        Some(clap::builder::PossibleValue::new(self.0.name()))
    }
}

#[derive(Debug, Subcommand)]
enum HopSubcommand {
    Verify(verify::Args),
}

/// Runs `callboard hop`, or its subcommand `verify`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    match &args.command {
        Some(HopSubcommand::Verify(verify)) => verify::run(verify, io),
        None => estate::run(&args.estate, io),
    }
}
