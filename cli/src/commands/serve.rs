//! The `serve` command: a simulated cluster that answers the PowerShell module.

use std::io::{BufRead, Read};
use std::path::PathBuf;

use callboard_mock::{CmdletServer, JournalError, module};
use callboard_text::phrases::quote_argument;
use callboard_text::printable;
use callboard_validator::change::LiveCluster;

use super::{read_editable_estate, write_files_to_folder};
use crate::disk::portable_file_name;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::write_json_line;

/// Maximum size of a request in bytes. It is far above the size of any configuration file that a script
/// writes.
const MAX_REQUEST_BYTES: u64 = 16 << 20;

/// Be a simulated cluster for PowerShell scripts
///
/// The module FailoverClusters that `--module` writes starts this command by itself. They talk in lines of
/// JSON on standard input and output; no port is opened.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example, in PowerShell 7 on Linux or macOS:
  callboard serve --module modules
  $env:CALLBOARD_CLUSTER = 'shipped:contoso'; Import-Module ./modules/FailoverClusters
  Move-ClusterGroup Finance")]
pub(crate) struct Args {
    /// An estate, or the exports of a cluster (for the module: CALLBOARD_CLUSTER)
    #[arg(required_unless_present = "module")]
    estate: Option<PathBuf>,
    /// Write the PowerShell modules into this folder, and exit
    #[arg(long, value_name = "FOLDER", conflicts_with = "estate")]
    module: Option<PathBuf>,
    /// Record all requests in this file, so that other PowerShell processes see the same cluster
    /// (CALLBOARD_STATE)
    #[arg(long, value_name = "FILE")]
    state: Option<PathBuf>,
    /// An estate with extra nodes and disks that scripts can add to the cluster (CALLBOARD_SPARE)
    #[arg(long, value_name = "ESTATE")]
    spare: Option<PathBuf>,
    /// Write the cluster of --state as an estate into this folder, and exit
    #[arg(long, value_name = "FOLDER", requires = "state")]
    export: Option<PathBuf>,
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    if let Some(folder) = &args.module {
        write_files_to_folder(
            folder,
            module::module_files(),
            &|_| false,
            module::may_overwrite_module_file,
            io,
        )?;
        let path =
            quote_argument(&portable_file_name(&std::path::absolute(folder.join("FailoverClusters"))?));
        writeln!(
            io.out,
            "In PowerShell 7: $env:CALLBOARD_CLUSTER = 'estate.toml'; Import-Module {}",
            printable(&path)
        )?;
    }
    let Some(estate) = &args.estate else { return Ok(Exit::Ok) };
    let spare =
        args.spare.as_ref().map(|path| read_editable_estate(path, io)).transpose()?.unwrap_or_default();
    if let Some(state) = args.state.as_ref().filter(|state| args.export.is_some() && !state.exists()) {
        return Err(Error::Unreadable {
            name: portable_file_name(state),
            why: "there is no such file".to_owned(),
        });
    }
    let name_state = |error| {
        let name = args.state.as_deref().map_or_default(portable_file_name);
        match error {
            JournalError::Unreadable(why) => Error::Unreadable { name, why: why.to_string() },
            JournalError::Unwritable(why) => Error::Unwritable { name, why: why.to_string() },
        }
    };
    let mut server =
        CmdletServer::new(LiveCluster::new(read_editable_estate(estate, io)?, spare)?, args.state.as_deref())
            .map_err(name_state)?;
    if let Some(folder) = &args.export {
        let export = server.export();
        write_files_to_folder(
            folder,
            export.files().0.into_iter().collect(),
            &|_| export.may_hold_password(),
            |_, _| Err("an export never replaces an estate: name an empty folder"),
            io,
        )?;
        return Ok(Exit::Ok);
    }
    if io.asked.is_some() {
        writeln!(
            io.err,
            "note: waiting for requests of the PowerShell module; `callboard serve --help` shows how \
             to load it"
        )?;
    }
    let mut input = std::io::stdin().lock();
    loop {
        let mut line = Vec::new();
        match input.by_ref().take(MAX_REQUEST_BYTES).read_until(b'\n', &mut line)? as u64 {
            0 => return Ok(Exit::Ok),
            MAX_REQUEST_BYTES => {
                return Err(Error::Refused {
                    why: format!("a request is longer than {} MiB", MAX_REQUEST_BYTES >> 20),
                });
            }
            _ => {
                write_json_line(
                    &server
                        .handle_request(&serde_json::from_slice(&line).unwrap_or_default())
                        .map_err(name_state)?,
                    io.out,
                )?;
            }
        }
    }
}
