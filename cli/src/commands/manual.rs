//! The `completions` and `man` commands.

use clap::Command;
use clap_complete::Shell;

use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;

/// Print the script for tab completion in a shell
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard completions powershell -o completions.ps1")]
pub(crate) struct CompletionsArgs {
    /// The shell to generate the script for
    shell: Shell,
}

/// Print the man page
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  callboard man what-if -o callboard-what-if.1")]
pub(crate) struct ManArgs {
    /// The page of this command (default: the overview)
    command: Option<String>,
}

pub(crate) fn print_completions(
    args: &CompletionsArgs,
    mut program: Command,
    io: &mut Io<'_>,
) -> Result<Exit, Error> {
    // The generator panics on a write error, so it writes to memory first.
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut program, "callboard", &mut script);
    io.out.write_all(&script)?;
    Ok(Exit::Ok)
}

pub(crate) fn print_man_page(args: &ManArgs, mut program: Command, io: &mut Io<'_>) -> Result<Exit, Error> {
    program.build();
    let page = match &args.command {
        None => &program,
        Some(name) => program.find_subcommand(name).ok_or_else(|| {
            Error::unknown_name(
                "command",
                name,
                &program.get_subcommands().map(Command::get_name).collect::<Vec<_>>(),
            )
        })?,
    };
    clap_mangen::Man::new(page.clone()).render(io.out)?;
    Ok(Exit::Ok)
}
