//! The `explain` command and its subcommands.

mod arguments;
mod checks;
mod clocks;
pub(crate) mod code_or_message;
mod input;
mod logon;
mod logs;
pub(crate) mod moment;
pub(crate) mod placement;
pub(crate) mod state;
mod text;

use callboard_validator::files::BUILT_IN_FILE_PREFIX;
use clap::Subcommand;

use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;

pub(crate) use code_or_message::rule;

/// Explain a message, a code or a rule, or find the first cause of a failover in logs
///
/// A message may be a part of it or a whole pasted dialog; numbers may be events, Win32 errors, HRESULT or
/// NTSTATUS values, decimal or hexadecimal. A log may be cluster.log, SQL Server's error log, an .xel file, or an
/// event log as text. A folder or ZIP with the logs of all servers gives every change of the primary.
/// `explain placement` and `explain state` explain an estate instead.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard explain \"Cannot generate SSPI context\"
  callboard explain \"event 1069\"
  callboard explain \"the AG did not fail over\" prod
  callboard explain SSIS010
  callboard explain logs                    # every failover in the logs of this folder
  callboard explain logs prod               # and what the simulation of your cluster does in each case
  callboard explain \"why did Sales fail over\" logs prod
  callboard explain logs -o history.html    # the same as a page; try it with shipped:logs")]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub(crate) struct Args {
    #[command(subcommand)]
    subcommand: Option<ExplainSubcommand>,
    #[command(flatten)]
    words: code_or_message::Args,
}

impl Args {
    /// Returns true for `explain shipped:NAME`, whose result has only one format.
    pub(crate) fn prints_shipped_file(&self) -> bool {
        self.words.words.first().filter(|_| self.words.words.len() == 1).is_some_and(|word| {
            word.trim().starts_with(BUILT_IN_FILE_PREFIX) && input::shipped_logs(word).is_none()
        })
    }
}

#[derive(Debug, Subcommand)]
enum ExplainSubcommand {
    Placement(placement::Args),
    State(state::Args),
}

/// Runs the subcommand, or explains the text or files of the command line.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    match &args.subcommand {
        Some(ExplainSubcommand::Placement(args)) => placement::run(args, io),
        Some(ExplainSubcommand::State(args)) => state::run(args, io),
        None => code_or_message::run(&args.words, io),
    }
}
