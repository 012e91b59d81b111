//! Reads and writes files on disk, and reads standard input.

pub(crate) mod copies;
pub(crate) mod journal;
mod names;
pub(crate) mod repository;
pub(crate) mod restricted;
pub(crate) mod wildcards;
pub(crate) mod write;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use callboard_validator::files::{FileNameOrigin, Files, OpenFile};
use callboard_validator::finding::ACCEPTED_FILE_NAME;
use callboard_validator::source::input;
use callboard_validator::source::today::Today;

pub use names::portable_file_name;

pub(crate) use names::{canonical_path, path_from_portable_name};

/// The file name that stands for standard input.
pub(crate) const STANDARD_INPUT: &str = "-";

/// A file reader for the disk, where `-` is standard input. It stops reading shortly past the validator's
/// size limit.
#[derive(Debug, Clone, Copy)]
pub struct DiskFiles;

impl Files for DiskFiles {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Named)
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        let mut options = fs::OpenOptions::new();
        match origin {
            FileNameOrigin::Typed if name == STANDARD_INPUT => {
                return Ok(OpenFile { bytes: Box::new(std::io::stdin().lock()), size: None });
            }
            FileNameOrigin::Named if cfg!(windows) && is_windows_device(name) => {
                return Err("it is a device or a pipe".to_owned());
            }
            // Opening a pipe blocks until it has a writer, and some system files block every reader.
            #[cfg(unix)]
            FileNameOrigin::Named => {
                std::os::unix::fs::OpenOptionsExt::custom_flags(
                    &mut options,
                    rustix::fs::OFlags::NONBLOCK.bits().cast_signed(),
                );
            }
            _ => {}
        }
        let path = path_from_portable_name(name);
        let file = options.read(true).open(&path).map_err(|error| describe_io_error(&path, &error))?;
        let size = match file.metadata() {
            Ok(about) if about.is_file() => Some(about.len()),
            Ok(about) if about.is_dir() || origin == FileNameOrigin::Named => {
                return Err(describe_non_regular_file(&about).to_owned());
            }
            Err(error) if origin == FileNameOrigin::Named => return Err(describe_io_error(&path, &error)),
            _ => None,
        };
        Ok(OpenFile { bytes: Box::new(file), size })
    }
}

/// Reads a whole file through [`Files::open`]. Implements [`Files::read`] for readers that override `open`.
pub(crate) fn read_to_end(files: &dyn Files, name: &str, origin: FileNameOrigin) -> Result<Vec<u8>, String> {
    input::read_whole_file(files, name, origin).map_err(|error| error.to_string())
}

/// A file reader that caches standard input and pipes, so that they can be read more than once.
pub(crate) struct CachedInput<'a> {
    inner_reader: Box<dyn Files + 'a>,
    cached_pipes: RefCell<BTreeMap<String, Result<Vec<u8>, String>>>,
}

impl<'a> CachedInput<'a> {
    /// Wraps a reader, with an empty cache.
    pub(crate) fn new(files: Box<dyn Files + 'a>) -> Self {
        CachedInput { inner_reader: files, cached_pipes: RefCell::default() }
    }
}

impl Files for CachedInput<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Named)
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        let is_pipe = || {
            name == STANDARD_INPUT
                || fs::metadata(path_from_portable_name(name)).is_ok_and(|about| !about.is_file())
        };
        if origin == FileNameOrigin::Named || !is_pipe() {
            return self.inner_reader.open(name, origin);
        }
        let mut pipes = self.cached_pipes.borrow_mut();
        pipes
            .entry(name.to_owned())
            .or_insert_with(|| self.inner_reader.read(name))
            .clone()
            .map(OpenFile::from)
    }

    fn today(&self) -> Option<Today> {
        self.inner_reader.today()
    }
}

/// Returns true if Windows treats the name as a device or a pipe, such as `NUL` in any folder.
fn is_windows_device(name: &str) -> bool {
    const WINDOWS_DEVICE_NAMES: [&str; 6] = ["CON", "PRN", "AUX", "NUL", "CONIN$", "CONOUT$"];
    let name = name.replace('\\', "/").to_uppercase();
    let is_pipe = name.starts_with("//") && name.split('/').nth(3) == Some("PIPE");
    let last = name.rsplit('/').next().unwrap_or(&name);
    let stem = last.split(['.', ':']).next().unwrap_or(last).trim_end();
    let port = stem.strip_prefix("COM").or_else(|| stem.strip_prefix("LPT"));
    let is_port = port.is_some_and(|number| {
        matches!(number, "\u{b9}" | "\u{b2}" | "\u{b3}") || matches!(number.as_bytes(), [b'1'..=b'9'])
    });
    is_pipe || name.starts_with("//./") || is_port || WINDOWS_DEVICE_NAMES.contains(&stem)
}

fn describe_io_error(name: &Path, error: &std::io::Error) -> String {
    match error.kind() {
        std::io::ErrorKind::NotFound => "there is no such file".to_owned(),
        // Windows refuses to open a folder as a file with "access denied", although it can be listed.
        _ if name.read_dir().is_ok() => "it is a folder".to_owned(),
        std::io::ErrorKind::PermissionDenied => "permission denied".to_owned(),
        _ => error.to_string(),
    }
}

/// Returns the error text for a path that is not a regular file.
fn describe_non_regular_file(metadata: &fs::Metadata) -> &'static str {
    if metadata.is_dir() { "it is a folder" } else { "it is not a regular file" }
}

/// The names of the file of accepted causes. Notepad appends `.txt` to a new file, and Explorer hides that.
pub(crate) const ACCEPTED_FILE_NAMES: [&str; 2] = [ACCEPTED_FILE_NAME, "callboard-accepted.toml.txt"];

/// Returns whether a file lists accepted causes. It lies among the inputs, but is neither an estate nor an export.
pub(crate) fn is_accepted_file(path: &Path) -> bool {
    path.file_name()
        .is_some_and(|name| ACCEPTED_FILE_NAMES.iter().any(|known| name.eq_ignore_ascii_case(known)))
}

/// Returns whether a file has the name for accepted causes, apart from a slip such as `callboard_accepted (1).toml`.
pub(crate) fn resembles_accepted_file(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    name.replace(|letter: char| !letter.is_alphabetic(), "").starts_with("callboardaccept")
}

/// Lists the files below a folder that have one of these extensions, sorted by path.
///
/// Unreadable folders are included, so that they get reported. Dangling links are skipped, because editors
/// use them as lock files.
pub fn files_below(folder: &Path, extensions: &[&str]) -> Vec<PathBuf> {
    let wanted = |path: &Path| {
        let extension = path.extension().unwrap_or_default();
        extensions.iter().any(|wanted| extension.eq_ignore_ascii_case(wanted))
            && !resembles_accepted_file(path)
    };
    files_below_where(folder, &wanted)
}

/// Lists files like [`files_below`], chosen by any test of their path.
pub(crate) fn files_below_where(folder: &Path, wanted: &dyn Fn(&Path) -> bool) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(folder) = folders.pop() {
        let Ok(entries) = fs::read_dir(&folder) else {
            found.push(folder);
            continue;
        };
        for entry in entries.flatten() {
            let path = entry.path();
            match entry.file_type() {
                Ok(kind) if kind.is_dir() => folders.push(path),
                // macOS keeps the attributes of a file in one with this prefix and the same extension.
                Ok(_) if entry.file_name().as_encoded_bytes().starts_with(b"._") => {}
                Ok(_) if is_accepted_file(&path) => {}
                Ok(_) if wanted(&path) && !is_dangling_link(&path) => found.push(path),
                _ => {}
            }
        }
    }
    found.sort();
    found
}

fn is_dangling_link(path: &Path) -> bool {
    fs::metadata(path).is_err_and(|error| error.kind() == std::io::ErrorKind::NotFound)
}

#[cfg(test)]
mod thorough_tests {
    use super::is_windows_device;

    #[test]
    fn windows_device_names_are_detected_in_any_folder() {
        for name in ["CON", "k2/nul.reg", r"k2\com1.reg", r"\\.\pipe\x", r"\\server\pipe\x", "aux .reg"] {
            assert!(is_windows_device(name), "{name}");
        }
        for name in
            ["k2/n1.reg", "pipe/x.reg", "console.reg", "com.reg", "com10.reg", "//server/share/pipe/x.reg"]
        {
            assert!(!is_windows_device(name), "{name}");
        }
    }
}
