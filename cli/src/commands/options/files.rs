//! What every command takes: where its result goes, and which files it may read.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use callboard_sim::model::version::WindowsVersion;
use callboard_validator::check;
use callboard_validator::words::releases;

use crate::disk::restricted::Restricted;
use crate::disk::write::{self, NewContent};
use crate::disk::{STANDARD_INPUT, name_of, path_of};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::library::WithLibrary;
use crate::{cluster_exports, inputs};

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Files")]
pub(crate) struct FileOptions {
    /// Write the result to this file, as UTF-8; `>` of Windows PowerShell changes the encoding
    #[arg(long, short, global = true, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Begin the result with a byte order mark, which Excel needs to read a CSV file as UTF-8
    #[arg(long, global = true)]
    bom: bool,
    /// Refuse files outside this folder that an estate names or a link leads to; for builds that check other people's files
    #[arg(long, global = true, value_name = "FOLDER")]
    confine_to: Option<PathBuf>,
    /// The release of Windows Server, such as 2019, for exports that don't name it
    #[arg(long, global = true, value_name = "RELEASE", value_parser = release)]
    windows_server: Option<WindowsVersion>,
}

impl FileOptions {
    /// For a command that has its own use for `--output`.
    pub(crate) fn without_output(self) -> FileOptions {
        FileOptions { output: None, ..self }
    }

    /// Runs a command with the files that it may read, and puts its result where it is wanted.
    pub(crate) fn run(
        &self,
        command: &dyn Fn(&mut Io<'_>) -> Result<Exit, Error>,
        io: &mut Io<'_>,
    ) -> Result<Exit, Error> {
        let output = self.output.as_deref().filter(|path| *path != Path::new(STANDARD_INPUT));
        let file = output.map(|path| reserve(path, io)).transpose()?;
        let folder = self.confine_to.as_deref().map(real_folder).transpose()?;
        let output_was_read = AtomicBool::new(false);
        let files = Restricted {
            files: io.files.as_ref(),
            folder: folder.clone(),
            output_was_read: &output_was_read,

            output: output.and_then(|path| path.canonicalize().ok()),
        };
        let mut result = Vec::new();
        let mut within = Io {
            out: if file.is_some() { &mut result } else { io.out },
            err: io.err,
            files: Box::new(WithLibrary(Box::new(files))),
            colour: io.colour && file.is_none(),
            watched: io.watched,
            width: io.width.filter(|_| file.is_none()),
            stop: Arc::clone(&io.stop),
            interruptible: io.interruptible,
            confined_to: folder,
            windows: self.windows_server.or(io.windows),
            asked: io.asked.as_mut().filter(|_| file.is_none()).map(|person| Box::new(person) as _),
        };
        let mark = if self.bom { "\u{feff}" } else { "" };
        write!(within.out, "{mark}")?;
        let done = command(&mut within);
        drop(within);
        // A command that failed without a result leaves the last one in place.
        if let Some(file) =
            file.filter(|_| !matches!(done, Err(_) | Ok(Exit::CouldNot)) || result.len() > mark.len())
        {
            if output_was_read.into_inner()
                && file.replaces.as_deref().is_some_and(cluster_exports::is_recognized)
            {
                io.out.write_all(&result)?;
                let why = "it is one of the exports, and a result never replaces that: name another file"
                    .to_owned();
                return Err(Error::Unwritable { name: name_of(&file.path), why });
            }

            let files = [NewContent { bytes: result, ..file }];
            if let Err(not_written) = write::write(&files) {
                io.out.write_all(&files[0].bytes)?;
                return Err(not_written.into());
            }
        }
        done
    }
}

fn real_folder(path: &Path) -> Result<PathBuf, Error> {
    let real = path_of(&name_of(path)).canonicalize().ok().filter(|real| real.is_dir());
    real.ok_or_else(|| Error::Unreadable { name: name_of(path), why: "there is no such folder".to_owned() })
}

/// Makes sure, before any work, that the result can be written and replaces nothing that people wrote.
pub(crate) fn reserve(path: &Path, io: &mut Io<'_>) -> Result<NewContent, Error> {
    let name = name_of(path);
    let refused = |why| Error::Unwritable { name: name.clone(), why };
    inputs::refuse_shipped(&name)?;
    inputs::clean([path].into_iter(), io)?;
    write::can_write(path, true).map_err(refused)?;
    let replaces = write::present(path, false).map_err(refused)?;
    if replaces.clone().is_some_and(|bytes| is_state(&bytes) || check::describes_cluster(&name, bytes)) {
        return Err(refused(
            "it describes a cluster, and a result never replaces that: name another file".to_owned(),
        ));
    }
    Ok(NewContent { path: path.to_owned(), bytes: Vec::new(), replaces, is_asked_for: false })
}

/// Of `serve` or `import`.
fn is_state(bytes: &[u8]) -> bool {
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(200)]);
    [r#""schema":"serve-state/"#, r#""schema":"import-state/"#].iter().any(|sign| start.contains(sign))
}

fn release(written: &str) -> Result<WindowsVersion, String> {
    releases::windows(written)
        .ok_or_else(|| format!("one of: {}", WindowsVersion::ALL.map(|(_, name)| name).join(", ")))
}
