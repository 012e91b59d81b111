//! The global options: where the result is written, and which files may be read.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use callboard_sim::model::version::WindowsVersion;
use callboard_validator::words::releases;

use super::output_name::{format_named_by, save_scanned_result};
use super::overwrite::{Protected, describes_cluster, is_binary_file};
use crate::disk::restricted::RestrictedFiles;
use crate::disk::write::{self, PendingWrite};
use crate::disk::{STANDARD_INPUT, is_accepted_file, path_from_portable_name, portable_file_name};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::library::BuiltInOverlayReader;
use crate::progress::ProgressClock;

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Files")]
pub(crate) struct FileOptions {
    /// Write the result to this file, as UTF-8; `>` of Windows PowerShell changes the encoding
    #[arg(long, short, global = true, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Let -o replace a file without keeping it as NAME.old, and `sweep` overwrite its scenarios
    #[arg(long, global = true)]
    force: bool,
    /// Begin the result with a byte order mark, which Excel needs to read a CSV file as UTF-8
    // The help of the CSV format names it.
    #[arg(long, global = true, hide = true)]
    bom: bool,
    /// Refuse files outside this folder that an estate names or a link leads to; for builds that check other
    /// people's files
    #[arg(long, global = true, value_name = "FOLDER")]
    confine_to: Option<PathBuf>,
    /// The Windows Server version, such as 2019, for `new` and for exports that don't name it
    #[arg(long, global = true, value_name = "VERSION", value_parser = parse_windows_release)]
    windows_server: Option<WindowsVersion>,
}

impl FileOptions {
    /// Clears `--output`, for a command that handles that option itself.
    pub(crate) fn without_output(self) -> FileOptions {
        FileOptions { output: None, ..self }
    }

    /// Returns the value of `--format` that the name after `--output` asks for.
    pub(crate) fn named_format(&self) -> Option<&'static str> {
        format_named_by(self.output.as_deref()?)
    }

    /// Runs a command with file access restricted as the options say, and redirects its result to `--output`.
    pub(crate) fn run_command(
        &self,
        command: &dyn Fn(&mut Io<'_>) -> Result<Exit, Error>,
        io: &mut Io<'_>,
    ) -> Result<Exit, Error> {
        let clock = io.clock.or_from_environment()?;
        io.is_forced = self.force;
        let output = self.output.as_deref().filter(|path| *path != Path::new(STANDARD_INPUT));
        let file = output.map(|path| prepare_output_file(path, io)).transpose()?;
        let folder = self.confine_to.as_deref().map(canonical_folder).transpose()?;
        let output_was_read = AtomicBool::new(false);
        let files = RestrictedFiles {
            inner_reader: io.files.as_ref(),
            allowed_folder: folder.clone(),
            output_was_read: &output_was_read,
            today: clock.today(None),
            output_file: output.and_then(|path| path.canonicalize().ok()),
        };
        let mut result = Vec::new();
        let bom = if self.bom { "\u{feff}" } else { "" };
        let first: &mut dyn Write = if file.is_some() { &mut result } else { &mut *io.out };
        write!(first, "{bom}")?;
        let progress = ProgressClock::start(io.watched);
        let mut out = progress.beside_answer(io.out);
        let mut err = progress.beside_messages(io.err);
        let mut command_io = Io {
            out: if file.is_some() { &mut result } else { &mut out },
            err: &mut err,
            files: Box::new(BuiltInOverlayReader(Box::new(files))),
            colour: io.colour && file.is_none(),
            watched: io.watched,
            width: io.width.filter(|_| file.is_none()),
            stop: Arc::clone(&io.stop),
            interruptible: io.interruptible,
            confined_to: folder,
            prefers_sentences: io.prefers_sentences,
            is_redirected: file.is_some(),
            shown: Arc::clone(&io.shown),
            answer_file: None,
            clock,
            is_forced: self.force,
            is_check: false,
            is_result_private: false,
            notices: None,
            progress: progress.clone(),
            windows: self.windows_server.or(io.windows),
            asked: io.asked.as_mut().filter(|_| file.is_none()).map(|input| Box::new(input) as _),
        };
        let done = command(&mut command_io);
        let is_private = command_io.is_result_private;
        drop(command_io);
        progress.stop();
        // If the command failed without output, an existing result file is kept.
        if let Some(file) =
            file.filter(|_| !matches!(done, Err(_) | Ok(Exit::CouldNot)) || result.len() > bom.len())
        {
            let file = PendingWrite { bytes: result, is_private, ..file };
            if let Err(not_written) = save_scanned_result(&file, output_was_read.into_inner(), io) {
                io.out.write_all(&file.bytes)?;
                return Err(not_written);
            }
        }
        done
    }
}

fn canonical_folder(path: &Path) -> Result<PathBuf, Error> {
    let real =
        path_from_portable_name(&portable_file_name(path)).canonicalize().ok().filter(|real| real.is_dir());
    real.ok_or_else(|| Error::Unreadable {
        name: portable_file_name(path),
        why: "there is no such folder".to_owned(),
    })
}

/// Checks before any work is done that the output file is writable and is not one of the user's input files.
pub(crate) fn prepare_output_file(path: &Path, io: &mut Io<'_>) -> Result<PendingWrite, Error> {
    let name = portable_file_name(path);
    let refused = |why| Error::Unwritable { name: name.clone(), why };
    inputs::ensure_not_built_in(&name)?;
    if is_accepted_file(path) {
        return Err(refused("it is for the causes that you accept: name another file".to_owned()));
    }
    inputs::remove_stale_temp_files([path].into_iter(), io)?;
    write::check_writable(path, true).map_err(refused)?;
    if !io.is_forced && is_binary_file(path) {
        return Err(refused(Protected::Binary.describe()));
    }
    let replaces = write::read_file_to_replace(path, false).map_err(refused)?;
    if replaces.as_ref().is_some_and(|bytes| describes_cluster(path, bytes)) {
        return Err(refused(Protected::Estate.describe()));
    }
    Ok(PendingWrite {
        path: path.to_owned(),
        bytes: Vec::new(),
        expected_old_content: replaces,
        is_named_by_user: false,
        is_private: false,
    })
}

fn parse_windows_release(written: &str) -> Result<WindowsVersion, String> {
    releases::parse_windows_release(written)
        .ok_or_else(|| format!("one of: {}", WindowsVersion::ALL.map(|(_, name)| name).join(", ")))
}
